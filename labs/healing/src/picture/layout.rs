//! Positions in the picture, in SVG units, for a wide frame and for a phone.

use faultline_model::topics::kubernetes::KubernetesOutcome;

/// Height of the part of a node that has its name and its heartbeat.
pub const FOOTER: i32 = 40;
/// Margins between a node's edges and its pods.
const SIDE_MARGIN: i32 = 4;
const TOP_MARGIN: i32 = 8;
const CELL_MAX: i32 = 54;

pub struct HealingLayout {
    pub is_narrow: bool,
    /// The font size of names.
    pub font_size: i32,
    /// The line along which requests reach the pods.
    pub bus_y: i32,
    /// Left and right of the row of nodes, which the history shares.
    pub sides: [i32; 2],
    pub node_top: i32,
    pub node_bottom: i32,
    node_gap: i32,
    /// Centres of Observe, Compare and Act.
    pub stage_xs: [i32; 3],
    pub stage_top: i32,
    pub stage_size: [i32; 2],
    /// The line along which the loop returns.
    pub return_y: i32,
    pub history_top: i32,
}

pub const WIDE: HealingLayout = HealingLayout {
    is_narrow: false,
    font_size: 14,
    bus_y: 11,
    sides: [134, 680],
    node_top: 27,
    node_bottom: 139,
    node_gap: 16,
    stage_xs: [243, 407, 571],
    stage_top: 176,
    stage_size: [132, 62],
    return_y: 251,
    history_top: 268,
};

pub const NARROW: HealingLayout = HealingLayout {
    is_narrow: true,
    font_size: 12,
    bus_y: 32,
    sides: [5, 353],
    node_top: 44,
    node_bottom: 144,
    node_gap: 8,
    stage_xs: [74, 179, 284],
    stage_top: 175,
    stage_size: [94, 54],
    return_y: 239,
    history_top: 250,
};

/// The horizontal extent of a node.
#[derive(Debug, Clone, Copy)]
pub struct NodeBox {
    pub left: i32,
    pub width: i32,
}

impl NodeBox {
    pub fn centre(self) -> i32 {
        self.left + self.width / 2
    }
}

/// The arrangement of the pods within every node.
#[derive(Debug, Clone, Copy)]
pub struct Grid {
    columns: i32,
    /// The size of a pod with the gap around it.
    pub cell: [i32; 2],
    top: i32,
}

impl HealingLayout {
    pub fn node(&self, index: usize, n_nodes: usize) -> NodeBox {
        let [left, right] = self.sides;
        let n_nodes = n_nodes as i32;
        let gap = if n_nodes > 3 { self.node_gap * 3 / 4 } else { self.node_gap };
        let pitch = (right - left + gap) / n_nodes;
        NodeBox { left: left + index as i32 * pitch, width: pitch - gap }
    }

    /// Returns the grid with the largest pods that has `n_slots` on each node.
    pub fn grid(&self, n_nodes: usize, n_slots: usize) -> Grid {
        let width = self.node(0, n_nodes).width - 2 * SIDE_MARGIN;
        let top = self.node_top + TOP_MARGIN;
        let height = self.node_bottom - FOOTER - top;
        // Spare slots keep the pods from changing size whenever one comes or goes.
        let n_slots = (n_slots as i32).max((width / 32).clamp(1, 3));
        let with_rows = |rows: i32| {
            let columns = (n_slots + rows - 1) / rows;
            Grid { columns, cell: [(width / columns).min(CELL_MAX), (height / rows).min(CELL_MAX)], top }
        };
        // Of equally good grids, `max_by_key` returns the last, which has the fewest rows.
        let best = (1..=n_slots).rev().map(with_rows).max_by_key(|grid| grid.cell[0].min(grid.cell[1]));
        best.unwrap_or_else(|| with_rows(1))
    }
}

impl Grid {
    /// Returns the centre of a slot.
    pub fn centre(self, node: NodeBox, slot: usize) -> [i32; 2] {
        let [width, height] = self.cell;
        let column = slot as i32 % self.columns;
        let row = slot as i32 / self.columns;
        let left = node.centre() - self.columns * width / 2;
        [left + column * width + width / 2, self.top + row * height + height / 2]
    }

    pub fn pod_size(self) -> [i32; 2] {
        let gap = (self.cell[0].min(self.cell[1]) / 7).max(1);
        self.cell.map(|length| (length - gap).max(1))
    }
}

/// Each pod's slot on its node, by id: the first that was free when it appeared. A pod keeps it for its lifetime.
pub struct Slots(Vec<usize>);

impl Slots {
    pub fn new(outcome: &KubernetesOutcome) -> Slots {
        let mut slots: Vec<usize> = Vec::new();
        for snapshot in &outcome.snapshots {
            let n_known = slots.len();
            for pod in snapshot.pods.iter().skip_while(|pod| usize::from(pod.id) < n_known) {
                let others = snapshot.pods.iter().filter(|other| other.node == pod.node && other.id < pod.id);
                let taken: Vec<usize> = others.map(|other| slots[usize::from(other.id)]).collect();
                // Ids may be skipped by pods that were created and deleted between two snapshots.
                slots.resize(usize::from(pod.id), 0);
                slots.push((0..).find(|slot| !taken.contains(slot)).unwrap_or_default());
            }
        }
        Slots(slots)
    }

    /// Returns the slot of a pod that is in a snapshot.
    pub fn of(&self, id: u16) -> usize {
        self.0[usize::from(id)]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::Run;

    #[test]
    fn every_pod_has_its_own_place_within_its_node() {
        for (n_nodes, n_pods) in [(3, 9), (1, 50), (10, 50), (10, 1)] {
            for incident in ["node", "load", "update"] {
                let run = Run::of(&format!("nodes={n_nodes}&pods={n_pods}&trouble={incident}&scale=80&run=10"));
                let slots = Slots::new(run.outcome());
                for moment in run.moments().step_by(15) {
                    let pods = &moment.snapshot.pods;
                    let n_slots = pods.iter().map(|pod| slots.of(pod.id) + 1).max().unwrap_or_default();
                    for layout in [&WIDE, &NARROW] {
                        let grid = layout.grid(n_nodes, n_slots);
                        let mut centres = Vec::new();
                        for pod in pods {
                            let node = layout.node(pod.node.into(), n_nodes);
                            let [x, y] = grid.centre(node, slots.of(pod.id));
                            assert!(!centres.contains(&[x, y]), "{:?}", run.settings);
                            assert!((node.left..node.left + node.width).contains(&x), "{:?}", run.settings);
                            assert!((layout.node_top..layout.node_bottom - FOOTER).contains(&y), "{:?}", run.settings);
                            centres.push([x, y]);
                        }
                    }
                }
            }
        }
    }
}
