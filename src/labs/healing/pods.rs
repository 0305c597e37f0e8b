//! Layout and SVG paths of the pods on their nodes. Each pod is drawn as a cup that is filled to its utilisation and
//! overflows when the pod is overloaded.

use faultline_model::kubernetes::{Moment, PlatformOutcome, PodMoment, Settings, Stage};

use super::view_model::Layout;

/// Candidate pod sizes, largest first.
const SIZES: [i32; 9] = [44, 34, 26, 20, 16, 12, 9, 6, 4];

/// Position of every pod in a run. A pod keeps its slot for its lifetime.
pub struct Places {
    /// Each pod's slot on its node, indexed by pod id.
    places: Vec<usize>,
    /// Centres of the nodes.
    pub nodes: Vec<[i32; 2]>,
    pub node_size: [i32; 2],
    size: i32,
    columns: i32,
    rows: i32,
}

/// SVG paths of the pods at one instant.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Cups {
    /// Outlines of running pods. `filled` is their utilisation and `overflow` their overload.
    pub working: String,
    pub filled: String,
    pub over: String,
    /// Outlines of starting pods. `unreachable` is for pods on a failed node, and `paused` for those in restart
    /// backoff.
    pub starting: String,
    pub away: String,
    pub paused: String,
    /// Empty slots.
    pub free: String,
    /// Corner marks of pods that run the new version.
    pub new: String,
    /// Hatching of pods that receive requests but cannot answer. `idle` is for unreachable pods that receive none.
    pub failing: String,
    pub idle: String,
}

impl Places {
    pub fn new(settings: &Settings, outcome: &PlatformOutcome, layout: &Layout) -> Places {
        let [left, right, top, bottom, apart] = layout.nodes;
        let n = i32::from(settings.n_nodes);
        let apart = if n > 3 { apart / 2 } else { apart };
        let width = (right - left - apart * (n - 1)) / n;
        let places = places(outcome);
        let n_most = places.iter().max().map_or(1, |last| last + 1) as i32;
        let margin = if layout.is_tall { 12 } else { 20 };
        let first = usize::from(layout.is_tall) * 2;
        let mut grid = SIZES[first..].iter().map(|size| {
            let fits = |room: i32| ((room - margin + gap(*size)) / (size + gap(*size))).max(1);
            (*size, fits(width), fits(bottom - top))
        });
        let fitting = grid.clone().find(|(_, columns, rows)| columns * rows >= n_most);
        let (size, columns, rows) = fitting.or(grid.next_back()).unwrap_or((1, 1, 1));
        Places {
            places,
            nodes: (0..n).map(|at| [left + width / 2 + at * (width + apart), (top + bottom) / 2]).collect(),
            node_size: [width, bottom - top],
            size,
            columns,
            rows,
        }
    }

    /// Returns the top left corner of a slot on a node.
    fn corner(&self, node: u8, place: usize) -> [i32; 2] {
        let Places { size, columns, rows, .. } = *self;
        let [x, y] = self.nodes[usize::from(node)];
        let pitch = size + gap(size);
        let place = place as i32;
        let at = |nth: i32, n: i32| nth * pitch - (n * pitch - gap(size)) / 2;
        [x + at(place % columns, columns), y + at(place / columns, rows)]
    }

    /// Returns the paths of all pods in a snapshot.
    pub fn cups(&self, moment: &Moment) -> Cups {
        let mut cups = Cups::default();
        for node in 0..self.nodes.len() as u8 {
            let is_taken = |place: usize| {
                moment.pods.iter().any(|pod| pod.node == node && self.places[usize::from(pod.id)] == place)
            };
            for place in (0..(self.columns * self.rows) as usize).filter(|place| !is_taken(*place)) {
                rect(&mut cups.free, self.corner(node, place), [self.size; 2]);
            }
        }
        moment.pods.iter().for_each(|pod| self.pour(pod, &mut cups));
        cups
    }

    fn pour(&self, pod: &PodMoment, cups: &mut Cups) {
        let size = self.size;
        let corner = self.corner(pod.node, self.places[usize::from(pod.id)]);
        let [x, y] = corner;
        let outline = match pod.stage {
            Stage::Working => &mut cups.working,
            Stage::Starting => &mut cups.starting,
            Stage::Unreachable => &mut cups.away,
            Stage::Paused => &mut cups.paused,
        };
        rect(outline, corner, [size; 2]);
        match pod.stage {
            Stage::Working => {
                let load = i32::from(pod.load_percent);
                let high = size * load.min(100) / 100;
                rect(&mut cups.filled, [x, y + size - high], [size, high]);
                if load > 100 {
                    // Clamp the overflow to the gap above the pod.
                    let over = (size * (load - 100) / 100).clamp(size.min(3), gap(size).max(3));
                    rect(&mut cups.over, [x - 1, y - over], [size + 2, over]);
                }
            }
            _ if pod.is_asked => hatch(&mut cups.failing, corner, size),
            Stage::Unreachable => hatch(&mut cups.idle, corner, size),
            Stage::Paused => {
                // Draw a pause symbol.
                let (part, top) = (size / 3, y + size / 3);
                cups.paused += &format!("M{} {top}v{part}M{} {top}v{part}", x + part + 1, x + size - part - 1);
            }
            Stage::Starting => {}
        }
        if pod.is_new {
            let part = size / 3;
            cups.new += &format!("M{} {y}h{part}v{part}z", x + size - part);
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
    let apart = (size / 6).max(3);
    for at in (apart..2 * size).step_by(apart as usize) {
        let (from, to) = ((at - size).max(0), at.min(size));
        *path += &format!("M{} {}L{} {}", x + from, y + to, x + to, y + from);
    }
}

/// Assigns each pod the first slot that was free on its node when it was created. The result is indexed by pod id.
fn places(outcome: &PlatformOutcome) -> Vec<usize> {
    let mut places: Vec<usize> = Vec::new();
    for moment in &outcome.moments {
        let n_known = places.len();
        for pod in moment.pods.iter().skip_while(|pod| usize::from(pod.id) < n_known) {
            let others = moment.pods.iter().filter(|other| other.node == pod.node && other.id < pod.id);
            let taken: Vec<usize> = others.map(|other| places[usize::from(other.id)]).collect();
            // Ids may be skipped by pods that were created and deleted within one second.
            places.resize(usize::from(pod.id), 0);
            places.push((0..).find(|place| !taken.contains(place)).unwrap_or_default());
        }
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs::healing::view_model::{TALL, WIDE};
    use faultline_model::kubernetes::{Trouble, run};

    #[test]
    fn every_pod_has_a_place_of_its_own_within_its_node() {
        for (n_nodes, n_pods) in [(3, 9), (1, 50), (10, 50), (10, 1)] {
            for trouble in [Trouble::Silent, Trouble::Load, Trouble::Update] {
                let settings =
                    Settings { n_nodes, n_pods, trouble, target_percent: Some(80), end_s: 600, ..Settings::DEFAULT };
                let outcome = run(&settings);
                for layout in [&WIDE, &TALL] {
                    let places = Places::new(&settings, &outcome, layout);
                    for moment in &outcome.moments {
                        let mut corners: Vec<[i32; 2]> = Vec::new();
                        for pod in &moment.pods {
                            let corner = places.corner(pod.node, places.places[usize::from(pod.id)]);
                            assert!(!corners.contains(&corner), "{settings:?}");
                            corners.push(corner);
                        }
                        let [left, right, top, bottom, _] = layout.nodes;
                        let is_within = |[x, y]: [i32; 2]| {
                            (left..=right - places.size).contains(&x) && (top..=bottom - places.size).contains(&y)
                        };
                        assert!(corners.into_iter().all(is_within), "{settings:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn a_pod_with_too_much_to_do_runs_over() {
        let settings = Settings { n_pods: 9, busy_permille: 800, ..Settings::DEFAULT };
        let outcome = run(&settings);
        let places = Places::new(&settings, &outcome, &WIDE);
        let [before, silent, noticed] = [50, 100, 200].map(|second: usize| places.cups(&outcome.moments[second]));
        assert!(before.over.is_empty() && before.failing.is_empty());
        assert!(!silent.failing.is_empty() && silent.idle.is_empty(), "they still get requests");
        assert!(noticed.failing.is_empty() && !noticed.idle.is_empty(), "they get none");
        assert_eq!(noticed.over.matches('z').count(), 6);
    }
}
