//! Layout of the queues behind the balancer at one instant. Pure geometry.
//!
//! Each card is a request. Waiting requests line up towards the servers, and each server contains the request it is
//! serving.

use faultline_model::topics::queueing::{QueueOutcome, Request, Setup};
use faultline_model::units::tick::Tick;

/// Maximum number of queues drawn.
pub const QUEUES_SHOWN: u16 = 10;
/// The gap between two cards.
const GAP: f64 = 5.0;

/// The fixed bounds of the visualisation, its queues and its servers.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct QueueGeometry {
    pub size: (f64, f64),
    left: f64,
    right: f64,
    top: f64,
    bottom: f64,
    servers: (f64, f64),
    /// Maximum size of a card's cell.
    cell: f64,
}

const WIDE: QueueGeometry = QueueGeometry {
    size: (688.0, 320.0),
    left: 284.0,
    right: 596.0,
    top: 46.0,
    bottom: 298.0,
    servers: (602.0, 666.0),
    cell: 19.0,
};
const NARROW: QueueGeometry = QueueGeometry {
    size: (358.0, 300.0),
    left: 136.0,
    right: 282.0,
    top: 105.0,
    bottom: 295.0,
    servers: (286.0, 338.0),
    cell: 15.0,
};

/// A request's card.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Card {
    pub x: f64,
    pub y: f64,
    pub size: f64,
    /// Whether the request has exceeded the latency target.
    pub is_late: bool,
    pub arrived: Tick,
}

/// A server's box.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Server {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

/// The queue visualisation at one instant.
#[derive(Debug, Clone, PartialEq)]
pub struct QueueViewModel {
    pub layout: QueueGeometry,
    pub cards: Vec<Card>,
    pub servers: Vec<Server>,
    /// The y coordinate of each queue.
    pub lanes: Vec<f64>,
    pub lane_height: f64,
    /// For each overflowing queue, its y coordinate and the number of requests not drawn.
    pub overflow: Vec<(f64, usize)>,
    /// Numbers of waiting and of served requests, including those not drawn.
    pub n_waiting: usize,
    pub n_served: usize,
    /// Number of queues not drawn.
    pub n_hidden: u16,
}

impl QueueViewModel {
    /// Removes the requests from the picture.
    pub fn clear_requests(&mut self) {
        self.cards.clear();
        self.overflow.clear();
    }
}

impl QueueGeometry {
    /// Returns the wide or narrow geometry.
    pub fn new(is_narrow: bool) -> QueueGeometry {
        if is_narrow { NARROW } else { WIDE }
    }

    /// Returns the x range of the links, from the left end of the queues to the servers.
    pub fn link_span(&self) -> (f64, f64) {
        (self.left, self.servers.0)
    }
}

/// Lays out the run at `at` after the end of the warm-up.
pub fn queue_view_model(
    setup: &Setup,
    outcome: &QueueOutcome,
    at: Tick,
    latency_target: Tick,
    layout: QueueGeometry,
) -> QueueViewModel {
    let now = outcome.counted_from + at.min(setup.window_length());
    let present: Vec<&Request> =
        outcome.window.iter().filter(|request| request.arrived <= now && now < request.done).collect();
    let n_waiting = present.iter().filter(|request| request.began > now).count();

    let n_shown = setup.n_queues.min(QUEUES_SHOWN);
    let height = (layout.bottom - layout.top) / f64::from(n_shown);
    let middle = |queue: u16| layout.top + (f64::from(queue) + 0.5) * height;
    let mut vm = QueueViewModel {
        layout,
        cards: Vec::new(),
        servers: Vec::new(),
        lanes: (0..n_shown).map(middle).collect(),
        lane_height: height,
        overflow: Vec::new(),
        n_waiting,
        n_served: present.len() - n_waiting,
        n_hidden: setup.n_queues - n_shown,
    };

    for queue in 0..n_shown {
        let lane = Lane { layout, middle: middle(queue), height, now, latency_target };
        lane.lay_out(queue, &present, setup.n_servers, &mut vm);
    }
    vm
}

/// The horizontal band of one queue.
struct Lane {
    layout: QueueGeometry,
    middle: f64,
    height: f64,
    now: Tick,
    latency_target: Tick,
}

impl Lane {
    /// Adds the servers of `queue` to `vm`, with those of the `present` requests that belong to it.
    fn lay_out(&self, queue: u16, present: &[&Request], n_servers: u16, vm: &mut QueueViewModel) {
        let requests = || present.iter().copied().filter(|request| request.queue == queue);
        let waiting: Vec<&Request> = requests().filter(|request| request.began > self.now).collect();
        if let Some(n_left_out) = self.queue(&waiting, &mut vm.cards) {
            vm.overflow.push((self.middle, n_left_out));
        }

        for server in 0..n_servers {
            let rect = self.server(server, n_servers);
            if let Some(served) = requests().find(|request| request.began <= self.now && request.server == server) {
                vm.cards.push(self.inside(served, &rect));
            }
            vm.servers.push(rect);
        }
    }

    fn card(&self, request: &Request, x: f64, y: f64, size: f64) -> Card {
        Card { x, y, size, is_late: self.now - request.arrived > self.latency_target, arrived: request.arrived }
    }

    /// Lines up the waiting requests in as many rows as needed. Returns how many do not fit, if any.
    fn queue(&self, waiting: &[&Request], cards: &mut Vec<Card>) -> Option<usize> {
        let QueueGeometry { left, right, cell, .. } = self.layout;
        let cell = cell.min(self.height);
        // Two columns stay free for the overflow count, so that a longer queue never looks shorter.
        let n_columns = ((right - left) / cell) as usize - 2;
        let rows_max = (self.height / cell) as usize;
        let n_rows = waiting.len().div_ceil(n_columns).clamp(1, rows_max.max(1));
        let n_drawn = waiting.len().min(n_columns * n_rows);
        for (at, request) in waiting.iter().take(n_drawn).enumerate() {
            let column = (at / n_rows) as f64;
            let row = (at % n_rows) as f64;
            let x = right - (column + 0.5) * cell;
            let y = self.middle + (row - (n_rows as f64 - 1.0) / 2.0) * cell;
            cards.push(self.card(request, x, y, cell - GAP));
        }
        (n_drawn < waiting.len()).then(|| waiting.len() - n_drawn)
    }

    /// Places one of the queue's servers in a grid that suits the available space.
    fn server(&self, at: u16, n: u16) -> Server {
        let (left, right) = self.layout.servers;
        let width = right - left;
        let n_rows = (1..=n).find(|rows| f64::from(*rows) * f64::from(*rows) * width >= f64::from(n) * self.height);
        let n_rows = n_rows.unwrap_or(n);
        let n_columns = n.div_ceil(n_rows);
        let width = width / f64::from(n_columns);
        let height = (self.height / f64::from(n_rows)).min(130.0);
        let column = f64::from(at / n_rows);
        let row = f64::from(at % n_rows);
        let gap = (height * 0.16).min(10.0);
        Server {
            x: left + column * width,
            y: self.middle + (row - f64::from(n_rows) / 2.0) * height + gap / 2.0,
            width: width - gap,
            height: height - gap,
        }
    }

    /// Places the request that a server is serving.
    fn inside(&self, request: &Request, server: &Server) -> Card {
        let size = (server.height.min(server.width) * 0.62).min(self.layout.cell * 1.8);
        self.card(request, server.x + server.width / 2.0, server.y + server.height / 2.0, size)
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::topics::queueing::run;

    use super::*;

    fn setup(n_queues: u16, n_servers: u16, utilisation_percent: u16) -> Setup {
        Setup { n_queues, n_servers, utilisation_percent, n_requests: 50_000, ..Setup::DEFAULT }
    }

    #[test]
    fn every_request_is_drawn_in_bounds_or_counted() {
        for setup in [setup(1, 1, 95), setup(10, 1, 90), setup(1, 100, 99), setup(100, 1, 95), setup(10, 20, 80)] {
            let outcome = run(&setup);
            for (at, is_narrow) in [(0, true), (3, false), (9, true), (500, false)] {
                let vm = queue_view_model(
                    &setup,
                    &outcome,
                    Tick(at * Tick::SECOND.0),
                    Tick::SECOND,
                    QueueGeometry::new(is_narrow),
                );
                let n_more: usize = vm.overflow.iter().map(|(_, n)| n).sum();
                if vm.n_hidden == 0 {
                    assert_eq!(vm.cards.len() + n_more, vm.n_waiting + vm.n_served, "{setup:?} at {at} s");
                }
                let left_end = vm.cards.iter().map(|card| card.x).fold(f64::INFINITY, f64::min);
                let lane_of = |y: f64| vm.lanes.iter().min_by(|a, b| (*a - y).abs().total_cmp(&(*b - y).abs()));
                for (lane, _) in &vm.overflow {
                    let is_longest = vm.cards.iter().any(|card| card.x == left_end && lane_of(card.y) == Some(lane));
                    assert!(is_longest, "{setup:?} at {at} s");
                }
                let (width, height) = vm.layout.size;
                for Card { x, y, size, .. } in &vm.cards {
                    let is_in = |at: &f64, end: f64| *at - size / 2.0 >= 0.0 && at + size / 2.0 <= end;
                    assert!(*size > 2.0 && is_in(x, width) && is_in(y, height), "{setup:?}: {x} {y} {size}");
                }
            }
        }
    }

    #[test]
    fn a_server_never_idles_while_its_queue_waits() {
        let setup = setup(1, 5, 80);
        let outcome = run(&setup);
        for ms in (0..10_000).step_by(37) {
            let vm = queue_view_model(&setup, &outcome, Tick(ms * 1_000), Tick::SECOND, QueueGeometry::new(false));
            assert!(vm.n_waiting == 0 || vm.n_served == 5, "{} wait at {ms} ms, {} served", vm.n_waiting, vm.n_served);
        }
    }
}
