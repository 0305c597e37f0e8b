//! Pure geometry of the overload timeline, which has one lane of state marks per node.

use faultline_model::placement::overload::{DURATION_S, INCIDENT_S, LATE_MS, NodeSnapshot, OverloadOutcome};

/// Seconds per bin. A bin shows the worst state within it.
const BIN_S: u32 = 10;
pub const LEFT: u32 = 30;
const RIGHT: u32 = 8;
const WIDE: u32 = 640;
const NARROW: u32 = 340;
pub const LANE: u32 = 16;
const TOP: u32 = 4;
/// Space for the time-axis labels.
const BOTTOM: u32 = 18;

/// State of a node, ordered from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodeState {
    Healthy,
    /// Sending or receiving a shard.
    Busy,
    /// Taking more than a second to answer.
    Slow,
    /// Declared dead by the failure detector.
    Suspected,
    Down,
}

impl NodeState {
    fn from_sample(sample: &NodeSnapshot) -> NodeState {
        match *sample {
            NodeSnapshot { wait_ms: None, .. } => NodeState::Down,
            NodeSnapshot { is_suspected: true, .. } => NodeState::Suspected,
            NodeSnapshot { wait_ms: Some(LATE_MS..), .. } => NodeState::Slow,
            NodeSnapshot { is_busy: true, .. } => NodeState::Busy,
            _ => NodeState::Healthy,
        }
    }

    /// Returns the height of the state's mark, so that states differ in more than colour.
    pub fn height(self) -> u32 {
        match self {
            NodeState::Healthy => 1,
            NodeState::Busy => 3,
            NodeState::Slow => 7,
            NodeState::Suspected | NodeState::Down => 13,
        }
    }
}

/// An interval during which a node is in one state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    pub state: NodeState,
    pub x: u32,
    pub width: u32,
    /// Y coordinate of the mark's baseline.
    pub y: u32,
}

/// Geometry of the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lanes {
    /// Marks of each node. The lane of a node that was added starts later.
    pub lanes: Vec<Vec<Mark>>,
    pub width: u32,
    pub height: u32,
    /// X coordinate of the start of the incident.
    pub incident_x: u32,
    /// Time-axis ticks every ten minutes, as (x, label).
    pub ticks: Vec<(u32, String)>,
}

/// Maps a second to its x coordinate in a timeline of the given width.
fn x(second: u32, width: u32) -> u32 {
    LEFT + (width - LEFT - RIGHT) * second / DURATION_S
}

/// Returns the y coordinate of a lane's baseline.
pub fn baseline(node: usize) -> u32 {
    TOP + (node as u32 + 1) * LANE
}

/// Computes the timeline of a run.
pub fn lanes(outcome: &OverloadOutcome, is_narrow: bool) -> Lanes {
    let width = if is_narrow { NARROW } else { WIDE };
    let n_nodes = outcome.moments.last().map_or(0, Vec::len);
    let ticks = (0..=DURATION_S / 600).map(|tick| (x(tick * 600, width), (tick * 10).to_string()));
    Lanes {
        lanes: (0..n_nodes).map(|node| lane(outcome, node, width)).collect(),
        width,
        height: baseline(n_nodes) - LANE + BOTTOM,
        incident_x: x(INCIDENT_S, width),
        ticks: ticks.collect(),
    }
}

fn lane(outcome: &OverloadOutcome, node: usize, width: u32) -> Vec<Mark> {
    let mut marks: Vec<Mark> = Vec::new();
    for (bin, seconds) in outcome.moments.chunks(BIN_S as usize).enumerate() {
        let states = seconds.iter().filter_map(|samples| samples.get(node).map(NodeState::from_sample));
        let Some(state) = states.max() else { continue };
        let from = x(bin as u32 * BIN_S, width);
        let to = x((bin as u32 + 1) * BIN_S, width);
        match marks.last_mut() {
            Some(last) if last.state == state && last.x + last.width == from => last.width = to - last.x,
            _ => marks.push(Mark { state, x: from, width: to - from, y: baseline(node) }),
        }
    }
    marks
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_model::placement::overload::{Decider, Incident, OperatorAction, Overload, run};

    #[test]
    fn lanes_are_contiguous_and_show_node_states() {
        let crash = Overload { trouble: Incident::Crash, load_percent: 50, ..Overload::DEFAULT };
        let geometry = lanes(&run(&crash), true);
        assert_eq!(geometry.lanes.len(), 6);
        for lane in &geometry.lanes {
            assert_eq!(lane.first().map(|mark| mark.x), Some(LEFT));
            assert!(lane.windows(2).all(|pair| pair[0].x + pair[0].width == pair[1].x));
            assert_eq!(lane.last().map(|mark| mark.x + mark.width), Some(NARROW - RIGHT));
        }
        let states: Vec<NodeState> = geometry.lanes[0].iter().map(|mark| mark.state).collect();
        assert_eq!(states, [NodeState::Healthy, NodeState::Down]);
    }

    #[test]
    fn lane_of_an_added_node_starts_later() {
        let add =
            Overload { decider: Decider::Human, order: OperatorAction::AddNode, after_min: 2, ..Overload::DEFAULT };
        let geometry = lanes(&run(&add), false);
        assert_eq!(geometry.lanes.len(), 7);
        assert!(geometry.lanes[6].first().is_some_and(|mark| mark.x > geometry.incident_x));
    }
}
