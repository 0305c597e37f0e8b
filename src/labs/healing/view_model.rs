//! Pure view model of the self-healing lab: the layout, and the chart of answered requests with what Kubernetes is
//! doing at each time.

use faultline_model::kubernetes::{
    EventKind, INCIDENT_S, Incident, KubernetesOutcome, PodPhase, Settings, Snapshot, Version,
};

use super::strings;

/// Positions of the visualisation's elements, in SVG units. There is one layout for wide viewports and one for phones.
#[derive(Debug, PartialEq, Eq)]
pub struct Layout {
    pub width: i32,
    pub height: i32,
    /// The nodes: left, right, top, bottom and the gap between them.
    pub nodes: [i32; 5],
    /// The activity bars: top and height.
    pub bars: [i32; 2],
    /// The chart: left, right, top, bottom.
    pub chart: [i32; 4],
    pub is_tall: bool,
}

pub const WIDE: Layout = Layout {
    width: 900,
    height: 418,
    nodes: [255, 889, 38, 178, 32],
    bars: [230, 30],
    chart: [104, 868, 280, 390],
    is_tall: false,
};

pub const TALL: Layout = Layout {
    width: 390,
    height: 400,
    nodes: [18, 372, 105, 187, 15],
    bars: [215, 22],
    chart: [72, 372, 254, 376],
    is_tall: true,
};

/// An activity of the Kubernetes control plane.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Activity {
    /// A node has failed, but this is not yet detected, so it still receives requests.
    Detecting,
    /// The failed node receives no requests, but its pods are not evicted until their toleration expires.
    Tolerating,
    /// New pods are starting.
    Creating { n: u32 },
    /// The new pods never become ready.
    WaitingForReady,
    /// Containers are restarting.
    Restarting,
    /// Containers are waiting for their restart (`CrashLoopBackOff`).
    BackingOff,
}

/// Precomputed paths and labels of the chart.
#[derive(Debug, PartialEq, Eq)]
pub struct Curves {
    /// SVG path of the area of answered requests. `answered` is its outline and `missing` the hatching of failed
    /// requests.
    pub answered_area: String,
    pub answered: String,
    pub missing: String,
    /// Activity bars as (activity, left, width, longest label that fits).
    pub bars: Vec<(Activity, i32, i32, String)>,
    /// Labels inside the chart, with their positions.
    pub notes: Vec<(String, [i32; 2])>,
    /// The name of an incident that leaves no other trace in the chart, and the x at which it begins.
    pub harmless: Option<(&'static str, i32)>,
    /// Time-axis ticks as (label, x).
    pub times: Vec<(String, i32)>,
}

/// Computes the chart of a run.
pub fn curves(settings: &Settings, outcome: &KubernetesOutcome, layout: &Layout) -> Curves {
    let [left, right, top, bottom] = layout.chart;
    let end_s = i32::from(settings.end_s);
    let x = |second: usize| left + (right - left) * second as i32 / end_s;
    let y = |failed_permille: u32| top + (bottom - top) * failed_permille as i32 / 1_000;
    let char_width = if layout.is_tall { 6 } else { 7 };
    let (mut answered, mut missing, mut notes) = (format!("M{left} {top}"), String::new(), Vec::new());
    for [from, to] in spans(&outcome.moments, |_, snapshot| Some(snapshot.failed_permille())) {
        let failed = outcome.moments[from].failed_permille();
        let (from_x, to_x, low) = (x(from), x(to), y(failed));
        answered += &format!("H{from_x}V{low}H{to_x}");
        let strokes = (from_x..to_x).filter(|x| x % 6 == 0 && low > top + 1);
        missing.extend(strokes.map(|x| format!("M{x} {top}V{low}")));
        let note = strings::failure_rate(failed);
        if failed >= 20 && to_x - from_x > note.chars().count() as i32 * char_width {
            // Put the label below the line if it does not fit above.
            let y = if low - top < 24 { low + 20 } else { (top + low) / 2 + 6 };
            notes.push((note, [(from_x + to_x) / 2, y]));
        }
    }
    // While the autoscaler catches up, only a mild step may be wide enough for its label.
    let worst =
        outcome.moments.iter().map(|it| it.failed_permille()).enumerate().rev().max_by_key(|(_, failed)| *failed);
    if let (Incident::Load, Some((second, failed @ 20..))) = (settings.trouble, worst)
        && notes.iter().all(|(note, _)| *note != strings::failure_rate(failed))
    {
        let note = format!("Peak: {}", strings::failure_rate(failed));
        let half_width = note.chars().count() as i32 * char_width / 2;
        notes = vec![(note, [(x(second) + half_width + 4).min(right - half_width), top + 20])];
    }
    let is_harmless = outcome.moments.iter().all(|snapshot| snapshot.failed == 0);
    Curves {
        answered_area: format!("{answered}V{bottom}H{left}z"),
        answered,
        missing,
        bars: bars(settings, outcome, x, char_width),
        notes,
        harmless: is_harmless.then(|| (strings::incident(settings.trouble), x(INCIDENT_S as usize))),
        times: time_ticks(settings, layout),
    }
}

/// Returns the intervals over which `key` is constant, omitting those where it is `None`.
fn spans<T: PartialEq>(snapshots: &[Snapshot], key: impl Fn(usize, &Snapshot) -> Option<T>) -> Vec<[usize; 2]> {
    let mut spans = Vec::new();
    let mut since: Option<(usize, T)> = None;
    for (second, snapshot) in snapshots.iter().enumerate() {
        let now = key(second, snapshot);
        if since.as_ref().map(|(_, activity)| activity) != now.as_ref() {
            spans.extend(since.take().map(|(from, _)| [from, second]));
            since = now.map(|activity| (second, activity));
        }
    }
    spans.extend(since.map(|(from, _)| [from, snapshots.len()]));
    spans
}

/// Returns what Kubernetes is doing or waiting for in a snapshot, if anything.
pub fn activity_in(settings: &Settings, snapshot: &Snapshot) -> Option<Activity> {
    let find = |phase: PodPhase| snapshot.pods.iter().find(|pod| pod.stage == phase);
    if let Some(pod) = find(PodPhase::Unreachable) {
        return Some(if pod.is_asked { Activity::Detecting } else { Activity::Tolerating });
    }
    match (find(PodPhase::Starting), find(PodPhase::Paused)) {
        (Some(_), _) => Some(match settings.trouble {
            Incident::Database | Incident::Bug => Activity::Restarting,
            Incident::Update if settings.version == Version::Broken && settings.has_readiness => {
                Activity::WaitingForReady
            }
            _ => Activity::Creating { n: 0 },
        }),
        (None, Some(_)) => Some(Activity::BackingOff),
        (None, None) => None,
    }
}

fn bars(
    settings: &Settings,
    outcome: &KubernetesOutcome,
    x: impl Fn(usize) -> i32,
    char_width: i32,
) -> Vec<(Activity, i32, i32, String)> {
    let spans = spans(&outcome.moments, |_, snapshot| activity_in(settings, snapshot));
    let bar = |[from, to]: [usize; 2]| {
        let mut activity = activity_in(settings, &outcome.moments[from])?;
        if let Activity::Creating { n } = &mut activity {
            // Pods are created one second before they appear as starting.
            let events = outcome.events.iter().filter(|event| (from - 1..to).contains(&(event.at_s as usize)));
            *n = events.map(|event| if let EventKind::Made { n } = event.what { n.into() } else { 0 }).sum();
        }
        let width = (x(to) - x(from) - 2).max(2);
        let unfinished = strings::unfinished_labels(activity, settings.n_nodes).filter(|_| to == outcome.moments.len());
        let labels = unfinished.unwrap_or_else(|| strings::activity_labels(activity, (to - from) as u32));
        let label = labels.into_iter().find(|label| label.chars().count() as i32 * char_width + 6 <= width);
        Some((activity, x(from) + 1, width, label.unwrap_or_default()))
    };
    spans.into_iter().filter_map(bar).collect()
}

/// Returns time-axis ticks at whole minutes.
fn time_ticks(settings: &Settings, layout: &Layout) -> Vec<(String, i32)> {
    let [left, right, ..] = layout.chart;
    let (minutes, n_max) = (i32::from(settings.end_s) / 60, if layout.is_tall { 3 } else { 5 });
    let step = [1, 2, 3, 5, 10, 15, 20].into_iter().find(|step| minutes / step <= n_max).unwrap_or(30);
    let time = |minute: i32| (format!("{minute}\u{a0}min"), left + (right - left) * minute / minutes.max(1));
    (step..=minutes).step_by(step as usize).map(time).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_model::kubernetes::run;

    const SILENT: Settings = Settings { n_pods: 9, end_s: 480, ..Settings::DEFAULT };

    fn bar_labels(settings: &Settings, layout: &Layout) -> Vec<String> {
        curves(settings, &run(settings), layout).bars.into_iter().map(|(.., label)| label).collect()
    }

    #[test]
    fn chart_labels_what_kubernetes_waits_for() {
        assert_eq!(bar_labels(&SILENT, &WIDE), ["55\u{a0}s", "waits 5 minutes before evicting the pods", "new"]);
        assert_eq!(bar_labels(&SILENT, &TALL), ["55\u{a0}s", "waits 5 minutes", ""]);
        let busy = Settings { busy_permille: 800, ..SILENT };
        let notes = curves(&busy, &run(&busy), &WIDE).notes;
        assert_eq!(notes.iter().map(|(note, _)| note.as_str()).collect::<Vec<_>>(), ["1 in 3 fails", "1 in 6 fails"]);
    }

    #[test]
    fn a_wait_that_outlasts_the_run_has_no_duration() {
        let last = |settings| bar_labels(&settings, &WIDE).pop().unwrap_or_default();
        assert_eq!(last(Settings { n_nodes: 1, ..SILENT }), "evicts nothing while every node is down");
        assert_eq!(last(Settings { end_s: 240, ..SILENT }), "has not evicted the pods yet");
    }

    #[test]
    fn the_failure_of_an_empty_node_needs_no_recovery() {
        let settings = Settings { n_nodes: 10, ..SILENT };
        let rows = strings::results(&settings, &run(&settings));
        assert!(rows.iter().all(|[.., formula]| formula.is_empty()), "{rows:?}");
        assert!(rows.iter().any(|[_, result, _]| result == "nobody had to: no pod was lost"), "{rows:?}");
    }

    #[test]
    fn chart_stays_within_its_bounds_for_all_incidents() {
        for trouble in [Incident::Silent, Incident::Load, Incident::Update, Incident::Database, Incident::Bug] {
            for end_s in [180, 900, 3_600] {
                let settings = Settings { trouble, end_s, asks_database: true, ..Settings::DEFAULT };
                for layout in [&WIDE, &TALL] {
                    let curves = curves(&settings, &run(&settings), layout);
                    let [left, right, ..] = layout.chart;
                    assert!(curves.bars.iter().all(|(_, x, width, _)| *x > left && x + width <= right));
                    assert!(curves.times.iter().all(|(_, x)| (left..=right).contains(x)) && curves.times.len() > 1);
                }
            }
        }
    }

    #[test]
    fn a_spike_is_labelled_with_its_peak() {
        let spike = Settings {
            trouble: Incident::Load,
            n_pods: 3,
            busy_permille: 670,
            load_times: 10,
            target_percent: Some(80),
            end_s: 600,
            ..Settings::DEFAULT
        };
        let notes = curves(&spike, &run(&spike), &WIDE).notes;
        assert!(matches!(&notes[..], [(note, _)] if note.starts_with("Peak: 85")), "{notes:?}");
    }
}
