//! Layout and SVG paths of the pods on their nodes. Each pod is drawn as a cup that is filled to its utilisation and
//! overflows when the pod is overloaded.

use faultline_model::kubernetes::{KubernetesOutcome, PodPhase, PodSnapshot, Settings, Snapshot};

use super::view_model::Layout;

/// Candidate pod sizes, largest first.
const SIZES: [i32; 9] = [44, 34, 26, 20, 16, 12, 9, 6, 4];

/// Position of every pod in a run. A pod keeps its slot for its lifetime.
pub struct PodLayout {
    /// Each pod's slot on its node, indexed by pod id.
    slots: Vec<usize>,
    /// Centres of the nodes.
    pub nodes: Vec<[i32; 2]>,
    pub node_size: [i32; 2],
    size: i32,
    columns: i32,
    rows: i32,
}

/// SVG paths of the pods at one instant.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct PodPaths {
    /// Outlines of running pods. `filled` is their utilisation and `overflow` their overload.
    pub working: String,
    pub filled: String,
    pub overflow: String,
    /// Outlines of starting pods. `unreachable` is for pods on a failed node, and `paused` for those in restart
    /// backoff.
    pub starting: String,
    pub unreachable: String,
    pub paused: String,
    /// Empty slots.
    pub free: String,
    /// Corner marks of pods that run the new version.
    pub new: String,
    /// Hatching of pods that receive requests but cannot answer. `idle` is for unreachable pods that receive none.
    pub failing: String,
    pub idle: String,
}

impl PodLayout {
    pub fn new(settings: &Settings, outcome: &KubernetesOutcome, layout: &Layout) -> PodLayout {
        let [left, right, top, bottom, spacing] = layout.nodes;
        let n = i32::from(settings.n_nodes);
        let spacing = if n > 3 { spacing / 2 } else { spacing };
        let width = (right - left - spacing * (n - 1)) / n;
        let slots = assign_slots(outcome);
        let n_slots = slots.iter().max().map_or(1, |last| last + 1) as i32;
        let margin = if layout.is_tall { 12 } else { 20 };
        let first = usize::from(layout.is_tall) * 2;
        let mut grid = SIZES[first..].iter().map(|size| {
            let fits = |length: i32| ((length - margin + gap(*size)) / (size + gap(*size))).max(1);
            (*size, fits(width), fits(bottom - top))
        });
        let fitting = grid.clone().find(|(_, columns, rows)| columns * rows >= n_slots);
        let (size, columns, rows) = fitting.or(grid.next_back()).unwrap_or((1, 1, 1));
        PodLayout {
            slots,
            nodes: (0..n).map(|at| [left + width / 2 + at * (width + spacing), (top + bottom) / 2]).collect(),
            node_size: [width, bottom - top],
            size,
            columns,
            rows,
        }
    }

    /// Returns the top left corner of a slot on a node.
    fn corner(&self, node: u8, slot: usize) -> [i32; 2] {
        let PodLayout { size, columns, rows, .. } = *self;
        let [x, y] = self.nodes[usize::from(node)];
        let pitch = size + gap(size);
        let slot = slot as i32;
        let at = |nth: i32, n: i32| nth * pitch - (n * pitch - gap(size)) / 2;
        [x + at(slot % columns, columns), y + at(slot / columns, rows)]
    }

    /// Returns the paths of all pods in a snapshot.
    pub fn paths(&self, snapshot: &Snapshot) -> PodPaths {
        let mut paths = PodPaths::default();
        for node in 0..self.nodes.len() as u8 {
            let is_taken = |slot: usize| {
                snapshot.pods.iter().any(|pod| pod.node == node && self.slots[usize::from(pod.id)] == slot)
            };
            for slot in (0..(self.columns * self.rows) as usize).filter(|slot| !is_taken(*slot)) {
                rect(&mut paths.free, self.corner(node, slot), [self.size; 2]);
            }
        }
        snapshot.pods.iter().for_each(|pod| self.add_pod(pod, &mut paths));
        paths
    }

    fn add_pod(&self, pod: &PodSnapshot, paths: &mut PodPaths) {
        let size = self.size;
        let corner = self.corner(pod.node, self.slots[usize::from(pod.id)]);
        let [x, y] = corner;
        let outline = match pod.stage {
            PodPhase::Working => &mut paths.working,
            PodPhase::Starting => &mut paths.starting,
            PodPhase::Unreachable => &mut paths.unreachable,
            PodPhase::Paused => &mut paths.paused,
        };
        rect(outline, corner, [size; 2]);
        match pod.stage {
            PodPhase::Working => {
                let load = i32::from(pod.load_percent);
                let fill_height = size * load.min(100) / 100;
                rect(&mut paths.filled, [x, y + size - fill_height], [size, fill_height]);
                if load > 100 {
                    // Clamp the overflow to the gap above the pod.
                    let overflow = (size * (load - 100) / 100).clamp(size.min(3), gap(size).max(3));
                    rect(&mut paths.overflow, [x - 1, y - overflow], [size + 2, overflow]);
                }
            }
            _ if pod.is_asked => hatch(&mut paths.failing, corner, size),
            PodPhase::Unreachable => hatch(&mut paths.idle, corner, size),
            PodPhase::Paused => {
                // Draw a pause symbol.
                let (third, top) = (size / 3, y + size / 3);
                paths.paused += &format!("M{} {top}v{third}M{} {top}v{third}", x + third + 1, x + size - third - 1);
            }
            PodPhase::Starting => {}
        }
        if pod.is_new {
            let third = size / 3;
            paths.new += &format!("M{} {y}h{third}v{third}z", x + size - third);
        }
    }
}

/// Returns the gap between pods of a given size.
fn gap(size: i32) -> i32 {
    size * 3 / 11
}

fn rect(path: &mut String, [x, y]: [i32; 2], [width, height]: [i32; 2]) {
    *path += &format!("M{x} {y}h{width}v{height}h-{width}z");
}

/// Appends diagonal hatching over a pod.
fn hatch(path: &mut String, [x, y]: [i32; 2], size: i32) {
    let spacing = (size / 6).max(3);
    for at in (spacing..2 * size).step_by(spacing as usize) {
        let (from, to) = ((at - size).max(0), at.min(size));
        *path += &format!("M{} {}L{} {}", x + from, y + to, x + to, y + from);
    }
}

/// Assigns each pod the first slot that was free on its node when it was created. The result is indexed by pod id.
fn assign_slots(outcome: &KubernetesOutcome) -> Vec<usize> {
    let mut slots: Vec<usize> = Vec::new();
    for snapshot in &outcome.moments {
        let n_known = slots.len();
        for pod in snapshot.pods.iter().skip_while(|pod| usize::from(pod.id) < n_known) {
            let others = snapshot.pods.iter().filter(|other| other.node == pod.node && other.id < pod.id);
            let taken: Vec<usize> = others.map(|other| slots[usize::from(other.id)]).collect();
            // Ids may be skipped by pods that were created and deleted within one second.
            slots.resize(usize::from(pod.id), 0);
            slots.push((0..).find(|slot| !taken.contains(slot)).unwrap_or_default());
        }
    }
    slots
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs::healing::view_model::{TALL, WIDE};
    use faultline_model::kubernetes::{Incident, run};

    #[test]
    fn every_pod_has_its_own_slot_within_its_node() {
        for (n_nodes, n_pods) in [(3, 9), (1, 50), (10, 50), (10, 1)] {
            for trouble in [Incident::Silent, Incident::Load, Incident::Update] {
                let settings =
                    Settings { n_nodes, n_pods, trouble, target_percent: Some(80), end_s: 600, ..Settings::DEFAULT };
                let outcome = run(&settings);
                for layout in [&WIDE, &TALL] {
                    let pod_layout = PodLayout::new(&settings, &outcome, layout);
                    for snapshot in &outcome.moments {
                        let mut corners: Vec<[i32; 2]> = Vec::new();
                        for pod in &snapshot.pods {
                            let corner = pod_layout.corner(pod.node, pod_layout.slots[usize::from(pod.id)]);
                            assert!(!corners.contains(&corner), "{settings:?}");
                            corners.push(corner);
                        }
                        let [left, right, top, bottom, _] = layout.nodes;
                        let is_within = |[x, y]: [i32; 2]| {
                            (left..=right - pod_layout.size).contains(&x)
                                && (top..=bottom - pod_layout.size).contains(&y)
                        };
                        assert!(corners.into_iter().all(is_within), "{settings:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn an_overloaded_pod_overflows() {
        let settings = Settings { n_pods: 9, busy_permille: 800, ..Settings::DEFAULT };
        let outcome = run(&settings);
        let pod_layout = PodLayout::new(&settings, &outcome, &WIDE);
        let [before, silent, noticed] = [50, 100, 200].map(|second: usize| pod_layout.paths(&outcome.moments[second]));
        assert!(before.overflow.is_empty() && before.failing.is_empty());
        assert!(!silent.failing.is_empty() && silent.idle.is_empty(), "pods on the failed node still receive requests");
        assert!(noticed.failing.is_empty() && !noticed.idle.is_empty(), "pods on the failed node receive no requests");
        assert_eq!(noticed.overflow.matches('z').count(), 6);
    }
}
