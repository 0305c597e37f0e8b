//! The geometry of the single-leader lab's live picture.

use crate::lab_kit::live::{Bubble, ClientSlot, ClusterLayout, Participant, Rect};

/// Number of log entries shown in the wide and in the tall layout.
pub const N_CARDS: (usize, usize) = (4, 3);

/// Lays out the first replica above the others, with the clients linked to the current leader.
pub fn cluster_layout(n: u8, leader: u8, is_tall: bool) -> ClusterLayout {
    let mut layout = ClusterLayout {
        is_narrow: is_tall,
        n_cards: if is_tall { N_CARDS.1 } else { N_CARDS.0 },
        ..ClusterLayout::default()
    };
    let n_below = f64::from(n - 1);
    let (ana, ben) = (Participant::Client(0), Participant::Client(1));
    let leader_index = usize::from(leader);
    if is_tall {
        let width = if n <= 3 { 150.0 } else { 370.0 / n_below - 8.0 };
        let step = if n <= 3 { 190.0 } else { 370.0 / n_below };
        layout.size = (390.0, if n <= 3 { 302.0 } else { 324.0 });
        layout.clients = vec![
            Some(ClientSlot {
                at: (42.0, 46.0),
                scale: 0.76,
                bubble: Bubble::new((6.0, 110.0), (116.0, 48.0), 16.5, (80.0, 98.0)),
            }),
            Some(ClientSlot {
                at: (348.0, 46.0),
                scale: 0.76,
                bubble: Bubble::new((268.0, 110.0), (116.0, 48.0), 16.5, (310.0, 98.0)),
            }),
        ];
        layout.servers.push(Rect::new((195.0, 60.0), (128.0, 78.0)));
        let below = |node: u8| (195.0 + (f64::from(node) - (n_below - 1.0) / 2.0) * step, 248.0);
        layout.servers.extend((0..n - 1).map(|node| Rect::new(below(node), (width, 78.0))));
        for node in 1..n {
            let (x, from) = (
                layout.servers[usize::from(node)].centre.0,
                170.0 + 50.0 * f64::from(node - 1) / (n_below - 1.0).max(1.0),
            );
            let curve = [(from, 99.0), (from, 150.0), (x, 178.0), (x, 209.0)];
            layout.add_link(Participant::Server(0), Participant::Server(node), curve, true);
        }
        if leader != 0 {
            layout.stems = "M20 80V158M370 80V158".to_owned();
        }
        let to = layout.servers[leader_index].centre;
        let (left, right) = match leader {
            0 => (
                [(78.0, 52.0), (95.0, 52.0), (115.0, 52.0), (131.0, 52.0)],
                [(312.0, 52.0), (295.0, 52.0), (275.0, 52.0), (259.0, 52.0)],
            ),
            _ => (
                [(20.0, 158.0), (20.0, 188.0), (to.0 - 30.0, 178.0), (to.0 - 30.0, 209.0)],
                [(370.0, 158.0), (370.0, 188.0), (to.0 + 30.0, 178.0), (to.0 + 30.0, 209.0)],
            ),
        };
        layout.add_link(ana, Participant::Server(leader), left, false);
        layout.add_link(ben, Participant::Server(leader), right, false);
    } else {
        let (width, step) = if n <= 3 { (250.0, 320.0) } else { (836.0 / n_below - 16.0, 836.0 / n_below) };
        layout.size = (856.0, 392.0);
        layout.clients = vec![
            Some(ClientSlot {
                at: (96.0, 176.0),
                scale: 1.15,
                bubble: Bubble::new((16.0, 36.0), (160.0, 72.0), 23.0, (96.0, 122.0)),
            }),
            Some(ClientSlot {
                at: (760.0, 176.0),
                scale: 1.15,
                bubble: Bubble::new((680.0, 36.0), (160.0, 72.0), 23.0, (760.0, 122.0)),
            }),
        ];
        layout.servers.push(Rect::new((428.0, 76.0), (250.0, 88.0)));
        let below = |node: u8| (428.0 + (f64::from(node) - (n_below - 1.0) / 2.0) * step, 312.0);
        layout.servers.extend((0..n - 1).map(|node| Rect::new(below(node), (width, 88.0))));
        for node in 1..n {
            let (x, from) = (
                layout.servers[usize::from(node)].centre.0,
                378.0 + 100.0 * f64::from(node - 1) / (n_below - 1.0).max(1.0),
            );
            // The outer links end short of the clients' names.
            let x = if (x - 428.0).abs() > 285.0 { x + (width / 2.0 - 8.0).copysign(428.0 - x) } else { x };
            let curve = [(from, 120.0), (from - 10.0, 180.0), (x, 200.0), (x, 268.0)];
            layout.add_link(Participant::Server(0), Participant::Server(node), curve, true);
        }
        layout.ports = vec![(162.0, 180.0), (694.0, 180.0)];
        let to = layout.servers[leader_index].centre;
        let (left, right) = match leader {
            0 => (
                [(162.0, 180.0), (230.0, 180.0), (230.0, 76.0), (303.0, 76.0)],
                [(694.0, 180.0), (626.0, 180.0), (626.0, 76.0), (553.0, 76.0)],
            ),
            // They pass below the handles of A's links.
            _ => (
                [(162.0, 180.0), (230.0, 220.0), (to.0 - 70.0, 215.0), (to.0 - 70.0, 268.0)],
                [(694.0, 180.0), (626.0, 220.0), (to.0 + 70.0, 215.0), (to.0 + 70.0, 268.0)],
            ),
        };
        layout.add_link(ana, Participant::Server(leader), left, false);
        layout.add_link(ben, Participant::Server(leader), right, false);
    }
    link_lower_row(&mut layout, n, leader);
    layout
}

/// Links neighbours directly, and a leader to the others by arcs under the row. All other pairs are linked out of sight.
fn link_lower_row(layout: &mut ClusterLayout, n: u8, leader: u8) {
    for node in 1..n - 1 {
        let (one, other) = (layout.servers[usize::from(node)], layout.servers[usize::from(node) + 1]);
        let y = one.centre.1 + 8.0;
        let third = (other.left() - one.right()) / 3.0;
        let curve = [(one.right(), y), (one.right() + third, y), (other.left() - third, y), (other.left(), y)];
        layout.add_link(Participant::Server(node), Participant::Server(node + 1), curve, true);
    }
    for (one, other) in (1..n).flat_map(|one| (one + 2..n).map(move |other| (one, other))) {
        let ends = (Participant::Server(one), Participant::Server(other));
        if leader == one || leader == other {
            let [(from, y), (to, _)] =
                [one, other].map(|node| layout.servers[usize::from(node)]).map(|it| (it.centre.0, it.bottom()));
            let low = y + 6.0 + 8.0 * f64::from(other - one);
            layout.add_link(ends.0, ends.1, [(from, y), (from, low), (to, low), (to, y)], true);
        } else {
            layout.undrawn_links.push(ends);
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::tick::Tick;

    use super::*;
    use crate::lab_kit::live::{LiveLab, user_actions};
    use crate::lab_kit::settings::setting::Config;
    use crate::lab_kit::sim::live_params::phases;
    use crate::labs::single_leader::settings::LeaderConfig;
    use crate::viz::cluster::labels::{PARTITION, visible_labels};
    use crate::viz::cluster::snapshot::ClusterSnapshot;

    #[test]
    fn the_leader_has_a_link_to_every_follower() {
        for leader in 0..6 {
            let layout = cluster_layout(6, leader, false);
            for follower in (0..6).filter(|node| *node != leader) {
                assert!(layout.find_link(Participant::Server(leader), Participant::Server(follower)).is_some());
            }
        }
    }

    #[test]
    fn a_cut_link_is_no_partition_while_undrawn_links_lead_round_it() {
        for (others, is_partition) in [("r2", false), ("r2 r3 r4 r5", true)] {
            let config =
                LeaderConfig::from_query(&format!("live=3ms&followers=5&do=1 crash r0;2 partition r1 | {others}")).0;
            let (at, layout) = (Tick(3_000), cluster_layout(6, 0, false));
            let model = LeaderConfig::simulate(&phases(&config), at);
            let snapshot = ClusterSnapshot::at(&model.panels[0], &layout, &user_actions(&config), at, at);
            let labels = visible_labels(&[], &layout, &snapshot, &[]);
            assert_eq!(labels.iter().any(|label| *label.term == PARTITION), is_partition, "{others}");
        }
    }
}
