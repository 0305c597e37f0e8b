//! The layout of the quorum lab's live run: Ana on one side, Ben on the other, and the replicas between them.

use crate::lab_kit::live::{Bubble, ClientSlot, ClusterLayout, Participant, Rect};
use crate::viz::cluster::draw::coord;
use crate::viz::cluster::labels::Anchor;
use crate::viz::cluster::layout::Point;

/// Up to this many replicas stand in one column. More stand in rows, each between a bus from Ana and a bus to Ben.
const FAN_MAX: u8 = 5;

/// Returns the layout for `n` replicas. Each has two links, Ana's first.
pub fn cluster_layout(n: u8, is_narrow: bool) -> ClusterLayout {
    let mut layout = match (is_narrow, n <= FAN_MAX) {
        (false, true) => wide(n),
        (true, true) => narrow(n),
        (false, false) => wide_rows(n),
        (true, false) => narrow_rows(n),
    };
    layout.n_cards = 1;
    // A client's cut link does not split the replicas, so it is not labelled as a partition.
    layout.label_spots.extend((0..layout.links.len()).map(|link| (Anchor::Link(link), None)));
    layout
}

/// Returns the wide layout without any replica.
fn wide_clients() -> ClusterLayout {
    let client = |x: f64| {
        let bubble = Bubble::new((x - 75.0, 70.0), (150.0, 72.0), 23.0, (x, 156.0));
        Some(ClientSlot { at: (x, 210.0), scale: 1.15, bubble })
    };
    ClusterLayout {
        size: (856.0, 400.0),
        clients: vec![client(90.0), client(766.0)],
        ports: vec![(154.0, 210.0), (702.0, 210.0)],
        ..ClusterLayout::default()
    }
}

fn wide(n: u8) -> ClusterLayout {
    let step = (380.0 / f64::from(n)).min(122.0);
    let height = (step * 0.78).min(86.0);
    let mut layout = wide_clients();
    for server in 0..n {
        let y = 196.0 + offset(server, n) * step;
        let ana = [(154.0, 210.0), (225.0, 210.0 + (y - 210.0) / 4.0), (239.0, y), (340.0, y)];
        add_server(&mut layout, Rect::new((428.0, y), (176.0, height)), [ana, ana.map(|(x, y)| (856.0 - x, y))]);
        if n > 4 {
            // There is no room between the replicas.
            layout.label_spots.push((Anchor::Server(server), None));
        }
    }
    layout
}

fn narrow(n: u8) -> ClusterLayout {
    let (step, height) = if n <= 3 { (74.0, 48.0) } else { (44.0, 34.0) };
    let size = (390.0, (f64::from(n) * step + 12.0).max(232.0));
    let middle = size.1 / 2.0;
    let client = |x: f64| {
        let bubble =
            Bubble::new(((x - 50.0).clamp(4.0, 286.0), middle - 82.0), (100.0, 54.0), 16.5, (x, middle - 17.0));
        Some(ClientSlot { at: (x, middle + 14.0), scale: 0.7, bubble })
    };
    let port = (72.0, middle + 14.0);
    let mut layout = ClusterLayout {
        is_narrow: true,
        is_across: true,
        size,
        clients: vec![client(40.0), client(350.0)],
        ports: vec![port, (390.0 - port.0, port.1)],
        ..ClusterLayout::default()
    };
    for server in 0..n {
        let y = middle - 6.0 + offset(server, n) * step + if n <= 3 { 0.0 } else { 8.0 };
        let ana = [port, (122.0, port.1), (104.0, y), (151.0, y)];
        add_server(&mut layout, Rect::new((195.0, y), (88.0, height)), [ana, ana.map(|(x, y)| (390.0 - x, y))]);
        // Between the replicas, if there is room.
        layout.label_spots.push((Anchor::Server(server), (n <= 3).then_some((195.0, y + height / 2.0 + 10.0))));
    }
    layout
}

/// Returns the number of columns and rows. Six or nine replicas fill rows of three, as in a grid quorum.
fn grid(n: u8) -> (u8, u8) {
    let n_columns = if matches!(n, 6 | 9) { 3 } else { 4 };
    (n_columns, n.div_ceil(n_columns))
}

fn wide_rows(n: u8) -> ClusterLayout {
    let (mut layout, (n_columns, n_rows)) = (wide_clients(), grid(n));
    let pitch = (384.0 / f64::from(n_rows)).min(168.0);
    for server in 0..n {
        let x = 428.0 + offset(server % n_columns, n_columns) * 500.0 / f64::from(n_columns);
        let y = 200.0 + offset(server / n_columns, n_rows) * pitch;
        add_between_buses(&mut layout, Rect::new((x, y), (94.0, 50.0)), x, pitch / 2.0 - 6.0);
    }
    layout
}

fn narrow_rows(n: u8) -> ClusterLayout {
    let (n_columns, n_rows) = grid(n);
    let height = 152.0 + f64::from(n_rows) * 92.0;
    let ends = [30.0, height - 44.0];
    let client = |y: f64| {
        let bubble = Bubble::new((82.0, y - 26.0), (112.0, 52.0), 16.5, (68.0, y));
        Some(ClientSlot { at: (38.0, y), scale: 0.56, bubble })
    };
    let mut layout = ClusterLayout {
        is_narrow: true,
        size: (390.0, height),
        clients: ends.map(client).into(),
        ports: ends.map(|y| (206.0, y)).into(),
        label_spots: vec![(Anchor::Client(0), Some((290.0, 52.0))), (Anchor::Client(1), Some((290.0, ends[1])))],
        ..ClusterLayout::default()
    };
    for server in 0..n {
        let x = 195.0 + offset(server % n_columns, n_columns) * 360.0 / f64::from(n_columns);
        let y = 122.0 + f64::from(server / n_columns) * 92.0;
        // The W and R tags take the middle of the box's edges.
        add_between_buses(&mut layout, Rect::new((x, y), (76.0, 40.0)), x - 25.0, 42.0);
    }
    layout
}

/// Adds a replica with links at `x` to the buses that run `reach` above and below its centre.
fn add_between_buses(layout: &mut ClusterLayout, rect: Rect, x: f64, reach: f64) {
    let link = |side: f64| {
        let (bus, edge) = (rect.centre.1 + side * reach, rect.centre.1 + side * rect.size.1 / 2.0);
        [0.0, 1.0, 2.0, 3.0].map(|thirds| (x, bus + (edge - bus) * thirds / 3.0))
    };
    layout.label_spots.push((Anchor::Server(layout.servers.len() as u8), None));
    add_server(layout, rect, [link(-1.0), link(1.0)]);
}

/// Returns the paths from Ana's and Ben's ports to their links, if the replicas stand in rows.
pub fn buses(layout: &ClusterLayout) -> Option<[String; 2]> {
    let lowest = layout.links.last().filter(|_| layout.servers.len() > FAN_MAX.into())?.curve[0].1;
    let trunks = if layout.is_narrow { [383.0, 7.0] } else { [170.0, 686.0] };
    Some([0, 1].map(|client: usize| {
        let ((x, y), trunk) = (layout.ports[client], coord(trunks[client]));
        let turn = if layout.is_narrow && client == 1 { lowest } else { y };
        let branches = layout.links.iter().skip(client).step_by(2);
        let branches = branches.map(|link| format!("V{}H{}H{trunk}", coord(link.curve[0].1), coord(link.curve[0].0)));
        format!("M{} {}V{}H{trunk}{}", coord(x), coord(y), coord(turn), branches.collect::<String>())
    }))
}

/// Returns a replica's distance from the middle of the row, in steps.
fn offset(server: u8, n: u8) -> f64 {
    f64::from(server) - f64::from(n - 1) / 2.0
}

/// Adds a replica with its links to Ana and Ben.
fn add_server(layout: &mut ClusterLayout, rect: Rect, curves: [[Point; 4]; 2]) {
    let server = Participant::Server(layout.servers.len() as u8);
    layout.servers.push(rect);
    for (client, curve) in (0..).zip(curves) {
        layout.add_link(Participant::Client(client), server, curve, true);
    }
}
