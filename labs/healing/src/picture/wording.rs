//! The words in the picture, and its text alternative. A list of labels runs from the longest to the shortest.

use faultline_model::partitioning::placement::ring::node_label;
use faultline_model::topics::kubernetes::{NodeStatus, PodPhase, PodSnapshot};
use faultline_platform::format::{counted, pluralise};

use crate::run::ClusterMoment;
use crate::run::control_loop::{ControlLoop, Remedy, Symptom};
use crate::run::history::{Activity, Failures, Span};
use crate::strings::{failed_share, pods};

pub const STAGES: [&str; 3] = ["Observe", "Compare", "Act"];
pub const HISTORY_ROWS: [&str; 2] = ["Requests over time", "Recovery"];
pub const HEARTBEAT: &str = "heartbeat";
pub const REPEAT: &str = "repeat";
pub const SCALE_DOWN: &str = "Ask for one pod fewer";
pub const SCALE_UP: &str = "Ask for one more pod";

// --- Users and cluster

/// Returns what Ana says, in two lines.
pub fn request_status(failed_permille: u32) -> [String; 2] {
    match failed_permille {
        0 => ["All requests".to_owned(), "succeed".to_owned()],
        1_000 => ["All requests".to_owned(), "fail".to_owned()],
        _ => [format!("{} of", failed_share(failed_permille)), "requests fail".to_owned()],
    }
}

pub fn load(percent: Option<u16>) -> String {
    percent.map_or_else(|| "No pod is working".to_owned(), |percent| format!("Pod load: {percent}\u{a0}%"))
}

pub fn database(is_slow: bool) -> &'static str {
    if is_slow { "Database: slow" } else { "Database: normal" }
}

pub fn switch_node(index: usize, is_on: bool) -> String {
    format!("Switch node {} {}", node_label(index as u16), if is_on { "off" } else { "on" })
}

pub fn node_names(index: usize, status: &NodeStatus) -> Vec<String> {
    let letter = node_label(index as u16);
    if status.silent_s.is_none() {
        return vec![format!("Node {letter}"), letter];
    }
    let state = if status.is_ready { "no power" } else { "not ready" };
    vec![format!("Node {letter}: {state}"), format!("{letter}: {state}"), format!("{letter}: off"), letter]
}

/// Returns the labels of a failed node's timer.
pub fn node_timers(status: &NodeStatus) -> Vec<String> {
    let silent_s = status.silent_s.unwrap_or_default();
    match (status.detection_in_s, status.eviction_in_s) {
        (Some(left_s), _) => {
            let progress = format!("{silent_s} of {}\u{a0}s", silent_s + left_s);
            vec![format!("silent: {progress}"), progress, format!("{silent_s}\u{a0}s"), "off".to_owned()]
        }
        (None, Some(left_s)) => {
            let left = format!("{left_s}\u{a0}s");
            vec![format!("eviction in {left}"), format!("evict: {left}"), left, "off".to_owned()]
        }
        (None, None) => ["no heartbeat", "silent", "off"].map(str::to_owned).into(),
    }
}

pub fn delete_pod(pod: &PodSnapshot) -> String {
    format!("Delete pod {}", pod.id + 1)
}

pub fn pod_names(pod: &PodSnapshot, shows_version: bool) -> Vec<String> {
    let number = pod.id + 1;
    if !shows_version {
        return vec![format!("pod\n{number}"), number.to_string()];
    }
    let version = if pod.is_new { "new" } else { "old" };
    vec![format!("{version}\n{number}"), version.to_owned()]
}

// --- Control loop

/// The text of a stage. One without a note shows tokens in its place.
pub struct StageText {
    pub value: String,
    pub note: String,
}

impl From<String> for StageText {
    fn from(value: String) -> StageText {
        StageText { value, note: String::new() }
    }
}

fn with_note(value: impl Into<String>, note: impl Into<String>) -> StageText {
    StageText { value: value.into(), note: note.into() }
}

pub fn controller_name(control_loop: ControlLoop) -> &'static str {
    match control_loop {
        ControlLoop::Replicas { .. } => "Controller",
        ControlLoop::Update { .. } => "Rolling update",
        ControlLoop::Kubelet { .. } => "Kubelet",
        ControlLoop::Autoscaler { .. } => "Autoscaler",
    }
}

pub fn loop_name(name: &str) -> String {
    format!("{name} loop")
}

/// Returns the text of Observe, Compare and Act.
pub fn stages(control_loop: ControlLoop, moment: ClusterMoment) -> [StageText; 3] {
    match control_loop {
        ControlLoop::Replicas { n_seen, n_wanted } => {
            let is_stuck = n_seen < n_wanted && !moment.has_ready_node();
            let idle = if is_stuck { with_note("waits", "for a node") } else { with_note("nothing", "") };
            [format!("sees {n_seen}").into(), format!("wants {n_wanted}").into(), act(moment, idle)]
        }
        ControlLoop::Update { n_old, n_new, n_wanted } => {
            let idle = with_note("waits", "for ready pods");
            [format!("{n_old} old, {n_new} new").into(), format!("wants {n_wanted} new").into(), act(moment, idle)]
        }
        ControlLoop::Kubelet { symptom, n_pods, remedy } => {
            [observed(symptom).into(), format!("wants {n_pods} up").into(), kubelet_act(remedy)]
        }
        ControlLoop::Autoscaler { cpu_percent, target_percent, n_pods } => {
            let is_waiting = moment.n_in_phase(PodPhase::Starting) > 0;
            let idle = if is_waiting { with_note("waits", "for ready pods") } else { with_note("nothing", "") };
            let n_wanted = n_pods + moment.details.created_on.len();
            let target = with_note(format!("wants {}", pods(n_wanted)), format!("target: {target_percent}\u{a0}%"));
            [format!("{cpu_percent}\u{a0}% CPU").into(), target, act(moment, idle)]
        }
    }
}

/// Returns what the Deployment controller does in this second, or else `idle`.
fn act(moment: ClusterMoment, idle: StageText) -> StageText {
    match (moment.details.created_on.len(), moment.details.deleted.len()) {
        (0, 0) => idle,
        (n_created, 0) => format!("creates {n_created}").into(),
        (0, n_deleted) => format!("deletes {n_deleted}").into(),
        (n_created, n_deleted) => with_note(format!("creates {n_created}"), format!("and deletes {n_deleted}")),
    }
}

fn observed(symptom: Symptom) -> String {
    match symptom {
        Symptom::Crashes => "pods crash".to_owned(),
        Symptom::FailedProbes => "probes fail".to_owned(),
        Symptom::Working(n) => format!("sees {n} up"),
    }
}

fn kubelet_act(remedy: Remedy) -> StageText {
    match remedy {
        Remedy::Counting { n_failures, threshold } => {
            with_note("probes again", format!("failure {n_failures} of {threshold}"))
        }
        Remedy::Restarting { n_pods, nth } => with_note(format!("restarts {n_pods}"), format!("attempt {nth}")),
        Remedy::BackingOff { for_s, nth } => with_note(format!("waits {for_s}\u{a0}s"), format!("for attempt {nth}")),
    }
}

// --- History

pub fn failure_labels(span: &Span<Failures>) -> Vec<String> {
    let share = match span.value {
        Failures::Steady(0) => return vec!["all succeed".to_owned()],
        Failures::Steady(permille) => failed_share(permille),
        Failures::UpTo(permille) => format!("up to {}", failed_share(permille)),
    };
    vec![format!("{share} fail for {}\u{a0}s", span.length_s()), format!("{share} fail"), share, "fail".to_owned()]
}

/// Returns the labels of a wait, longest first. They give its length only if it `is_whole`.
pub fn activity_labels(span: &Span<Activity>, is_whole: bool) -> Vec<String> {
    let name = match span.value {
        Activity::Detecting => "detect",
        Activity::Tolerating => "tolerate",
        Activity::EvictionsStopped => "no eviction",
        Activity::WaitingForNode => "no node",
        Activity::Starting => "start",
        Activity::Stalled => "stalled",
        Activity::Restarting => return vec!["restart".to_owned()],
        // Pods back off at slightly different times, so the span may be shorter than the back-off of each.
        Activity::BackingOff(for_s) => {
            return vec![format!("back-off {for_s}\u{a0}s"), format!("{for_s}\u{a0}s"), for_s.to_string()];
        }
    };
    if !is_whole {
        return vec![name.to_owned()];
    }
    let length = format!("{}\u{a0}s", span.length_s());
    vec![format!("{name} {length}"), length]
}

pub fn minutes(minute: usize) -> String {
    format!("{minute}\u{a0}min")
}

// --- Text alternative

/// Describes the picture for screen readers.
pub fn describe(control_loop: ControlLoop, moment: ClusterMoment) -> String {
    let n_nodes = moment.details.nodes.len();
    let mut sentences = vec![format!("{} on {}", pods(moment.snapshot.pods.len()), pluralise(n_nodes, "node"))];
    for (index, status) in moment.details.nodes.iter().enumerate().filter(|(_, node)| node.silent_s.is_some()) {
        sentences.push(format!("{} ({})", node_names(index, status)[0], node_timers(status)[0]));
    }
    let phases = [
        (PodPhase::Unreachable, "unreachable"),
        (PodPhase::Starting, "starting"),
        (PodPhase::CrashLoopBackOff, "in restart back-off"),
        (PodPhase::Working, "working"),
    ];
    for (phase, state) in phases.into_iter().filter(|(phase, _)| moment.n_in_phase(*phase) > 0) {
        sentences.push(format!("{} {state}", counted(moment.n_in_phase(phase) as u64, "pod is", "pods are")));
    }
    sentences.push(load(moment.load_percent()));
    sentences.extend(moment.details.is_database_slow.then(|| database(true).to_owned()));
    sentences.push(request_status(moment.failed_permille()).join(" "));
    sentences.push(loop_name(controller_name(control_loop)));
    for (name, StageText { value, note }) in STAGES.into_iter().zip(stages(control_loop, moment)) {
        sentences.push(if note.is_empty() { format!("{name}: {value}") } else { format!("{name}: {value} ({note})") });
    }
    sentences.join(". ") + "."
}
