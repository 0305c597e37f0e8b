//! The simulation loop: runs the kubelet, node controller, autoscaler and Deployment controller once per second.

use super::closed_form::{detection_s, rollout_limits};
use super::{
    DEADLINE_S, Event, EventKind, INCIDENT_S, Incident, KubernetesOutcome, PODS_MAX, PROCESSOR, PodPhase, PodSnapshot,
    SCALE_S, Settings, Snapshot, Version,
};

/// Initial and maximum restart backoff, in seconds.
const BACKOFF_S: u32 = 10;
const BACKOFF_MAX_S: u32 = 300;

/// Runs the simulation.
pub fn run(settings: &Settings) -> KubernetesOutcome {
    let mut cluster = Cluster::new(settings);
    for second in 0..settings.end_s.into() {
        cluster.second = second;
        cluster.inject_incident();
        cluster.start();
        cluster.probe();
        cluster.watch_node();
        cluster.serve();
        cluster.scale();
        cluster.deploy();
    }
    KubernetesOutcome { moments: cluster.snapshots, events: cluster.events }
}

struct Cluster<'a> {
    settings: &'a Settings,
    second: u32,
    pods: Vec<Pod>,
    n_wanted: u32,
    n_created: u16,
    /// Whether the failed node has been marked not ready.
    is_not_ready: bool,
    /// Time of the rolling update's last progress; `None` if no update is running.
    last_progress_s: Option<u32>,
    snapshots: Vec<Snapshot>,
    events: Vec<Event>,
}

struct Pod {
    id: u16,
    node: u8,
    is_new: bool,
    state: State,
    /// Consecutive liveness probe failures.
    n_failures: u8,
    /// Backoff for the next restart, and the time at which it was set.
    backoff: Option<(u32, u32)>,
}

#[derive(Clone, Copy)]
enum State {
    /// Starting until the given second; `None` if it never becomes ready.
    Starting(Option<u32>),
    /// Working since the given second.
    Working(u32),
    /// Backing off until the given second.
    BackingOff(u32),
}

impl<'a> Cluster<'a> {
    fn new(settings: &'a Settings) -> Cluster<'a> {
        let mut cluster = Cluster {
            settings,
            second: 0,
            pods: Vec::new(),
            n_wanted: settings.n_pods.into(),
            n_created: 0,
            is_not_ready: false,
            last_progress_s: None,
            snapshots: Vec::new(),
            events: Vec::new(),
        };
        for _ in 0..settings.n_pods {
            cluster.create_pod(false, State::Working(0));
        }
        cluster
    }

    fn record(&mut self, kind: EventKind) {
        self.events.push(Event { at_s: self.second, what: kind });
    }

    /// Records an event about `n` pods, unless `n` is zero.
    fn record_if_any(&mut self, n: usize, kind_of: fn(u8) -> EventKind) {
        if n > 0 {
            self.record(kind_of(n as u8));
        }
    }

    fn is_active(&self, incident: Incident) -> bool {
        self.settings.trouble == incident && self.second >= INCIDENT_S
    }

    fn is_database_slow(&self) -> bool {
        self.is_active(Incident::Database) && self.second < INCIDENT_S + u32::from(self.settings.slow_s)
    }

    /// Returns the node that fails in [`Incident::Silent`].
    fn last_node(&self) -> u8 {
        self.settings.n_nodes - 1
    }

    fn is_unreachable(&self, pod: &Pod) -> bool {
        self.is_active(Incident::Silent) && pod.node == self.last_node()
    }

    /// Starts or ends the incident when it is due.
    fn inject_incident(&mut self) {
        let Settings { trouble: incident, version, load_times: times, slow_s, .. } = *self.settings;
        if self.second == INCIDENT_S {
            self.record(EventKind::Trouble { trouble: incident, version, node: self.last_node(), times });
            self.last_progress_s = (incident == Incident::Update).then_some(self.second);
            if incident == Incident::Bug {
                let all = (0..self.pods.len()).collect();
                self.end_containers(all, |n| EventKind::Crashed { n });
            }
        }
        if incident == Incident::Database && self.second == INCIDENT_S + u32::from(slow_s) {
            self.record(EventKind::DatabaseWell);
        }
    }

    /// Advances containers whose start-up or backoff has finished.
    fn start(&mut self) {
        let (second, started_s) = (self.second, self.second + u32::from(self.settings.start_s));
        let has_bug = self.is_active(Incident::Bug);
        let (mut n_working, mut crashed) = (0, Vec::new());
        for at in 0..self.pods.len() {
            if self.is_unreachable(&self.pods[at]) {
                continue;
            }
            let pod = &mut self.pods[at];
            match pod.state {
                State::Starting(Some(until)) if until <= second && has_bug => crashed.push(at),
                State::Starting(Some(until)) if until <= second => {
                    pod.state = State::Working(second);
                    n_working += 1;
                }
                State::BackingOff(until) if until <= second => {
                    let before = pod.backoff.map_or(BACKOFF_S, |(backoff_s, _)| backoff_s);
                    pod.backoff = Some(((2 * before).min(BACKOFF_MAX_S), second));
                    pod.state = State::Starting(Some(started_s));
                }
                _ => {}
            }
        }
        self.record_if_any(n_working, |n| EventKind::Started { n });
        if n_working > 0 && self.last_progress_s.is_some() {
            self.last_progress_s = Some(second);
        }
        self.end_containers(crashed, |n| EventKind::Crashed { n });
    }

    /// Runs the liveness probes that are due, staggered by pod id.
    fn probe(&mut self) {
        if !self.settings.asks_database || self.settings.trouble != Incident::Database {
            return;
        }
        let (is_slow, period_s) = (self.is_database_slow(), u32::from(self.settings.probe_s));
        let mut dead = Vec::new();
        for (at, pod) in self.pods.iter_mut().enumerate() {
            let is_due = (self.second + u32::from(pod.id)).is_multiple_of(period_s);
            if !is_due || !matches!(pod.state, State::Working(_)) {
                continue;
            }
            pod.n_failures = if is_slow { pod.n_failures + 1 } else { 0 };
            if pod.n_failures >= self.settings.n_failures {
                dead.push(at);
            }
        }
        self.end_containers(dead, |n| EventKind::Killed { n });
    }

    /// Records that these containers exited, and schedules their restarts.
    fn end_containers(&mut self, ended: Vec<usize>, kind_of: fn(u8) -> EventKind) {
        self.record_if_any(ended.len(), kind_of);
        let (second, start_s) = (self.second, u32::from(self.settings.start_s));
        let mut backoffs: Vec<(u16, u8)> = Vec::new();
        for at in ended {
            let pod = &mut self.pods[at];
            pod.n_failures = 0;
            // The backoff resets once a container has run for long enough.
            let pause_s =
                pod.backoff.filter(|(_, set_s)| second - set_s <= 2 * BACKOFF_MAX_S).map(|(pause_s, _)| pause_s);
            match pause_s {
                Some(pause_s) => pod.state = State::BackingOff(second + pause_s),
                None => {
                    pod.backoff = Some((BACKOFF_S, second));
                    pod.state = State::Starting(Some(second + start_s));
                }
            }
            let pause_s = pause_s.unwrap_or_default() as u16;
            match backoffs.iter_mut().find(|(other, _)| *other == pause_s) {
                Some((_, n)) => *n += 1,
                None => backoffs.push((pause_s, 1)),
            }
        }
        for (pause_s, n) in backoffs {
            self.record(EventKind::Pausing { n, pause_s });
        }
    }

    /// Runs the node controller: marks the failed node not ready, and later evicts its pods.
    fn watch_node(&mut self) {
        if !self.is_active(Incident::Silent) {
            return;
        }
        let node = self.last_node();
        let detected_s = INCIDENT_S + detection_s(self.settings)[1] - u32::from(self.settings.luck_s);
        if self.second == detected_s {
            self.is_not_ready = true;
            self.record(EventKind::Noticed { node });
        }
        // The controller suspends evictions while no node is ready.
        if self.second == detected_s + u32::from(self.settings.toleration_s) && self.settings.n_nodes > 1 {
            let n_before = self.pods.len();
            self.pods.retain(|pod| pod.node != node);
            let n = (n_before - self.pods.len()) as u8;
            self.record(EventKind::Deleted { node, n });
        }
    }

    /// Returns whether Kubernetes considers the pod ready, and so sends it requests.
    fn is_ready(&self, pod: &Pod) -> bool {
        let is_ready = match pod.state {
            State::Working(_) => true,
            State::Starting(_) => !self.settings.has_readiness,
            State::BackingOff(_) => false,
        };
        is_ready && !(self.is_not_ready && self.is_unreachable(pod))
    }

    /// Returns a pod's capacity per second, in units of the old version's work.
    fn capacity(&self, pod: &Pod) -> u32 {
        let is_slow = pod.is_new && self.settings.version == Version::Slow;
        u32::from(self.settings.limit) * PROCESSOR / if is_slow { 2 } else { 1 }
    }

    /// Distributes this second's requests over the ready pods and records a snapshot.
    fn serve(&mut self) {
        let load = self.settings.offered_load(self.second);
        let n_ready = self.pods.iter().filter(|pod| self.is_ready(pod)).count() as u32;
        let (mut answered, mut nth) = (0, 0);
        let pods = self.pods.iter().map(|pod| {
            let phase = match pod.state {
                _ if self.is_unreachable(pod) => PodPhase::Unreachable,
                State::Starting(_) => PodPhase::Starting,
                State::Working(_) => PodPhase::Working,
                State::BackingOff(_) => PodPhase::Paused,
            };
            let (is_ready, capacity) = (self.is_ready(pod), self.capacity(pod));
            let mut share = 0;
            if is_ready {
                // The first pods take the remainder.
                share = load / n_ready + u32::from(nth < load % n_ready);
                nth += 1;
            }
            if phase == PodPhase::Working {
                answered += share.min(capacity);
            }
            let load_percent = (share * 100 / capacity) as u16;
            PodSnapshot {
                id: pod.id,
                node: pod.node,
                stage: phase,
                is_asked: is_ready,
                is_new: pod.is_new,
                load_percent,
            }
        });
        let pods: Vec<PodSnapshot> = pods.collect();
        self.snapshots.push(Snapshot { asked: load, failed: load - answered, n_wanted: self.n_wanted as u8, pods });
    }

    /// Runs the horizontal pod autoscaler if it is due.
    fn scale(&mut self) {
        let Some(target) = self.settings.target_percent.map(u32::from) else { return };
        if !self.second.is_multiple_of(SCALE_S) {
            return;
        }
        let limit = u32::from(self.settings.limit) * 100;
        let Some(snapshot) = self.snapshots.last() else { return };
        let is_counted = |pod: &Pod| matches!(pod.state, State::Working(since) if since + SCALE_S <= self.second);
        let counted =
            self.pods.iter().zip(&snapshot.pods).filter(|(pod, now)| is_counted(pod) && now.stage == PodPhase::Working);
        // In percent of a CPU.
        let used: Vec<u32> = counted.map(|(_, now)| u32::from(now.load_percent).min(100) * limit / 100).collect();
        let sum: u32 = used.iter().sum();
        // The autoscaler tolerates 10 % above the target.
        if sum * 10 <= self.pods.len() as u32 * target * 11 {
            return;
        }
        let from = self.n_wanted;
        let max_replicas = (2 * from).max(from + 4).min(PODS_MAX);
        let to = sum.div_ceil(target).min(max_replicas);
        if to > from {
            self.n_wanted = to;
            let busy_percent = (sum / used.len().max(1) as u32) as u16;
            self.record(EventKind::Scaled { from: from as u8, to: to as u8, busy_percent });
        }
    }

    /// Runs the Deployment controller: continues a rolling update, or creates missing pods.
    fn deploy(&mut self) {
        if self.last_progress_s.is_some() {
            return self.update();
        }
        let is_new = self.is_active(Incident::Update);
        let n_missing = self.n_wanted.saturating_sub(self.pods.len() as u32);
        self.create_pods(n_missing, is_new);
    }

    /// Advances the rolling update as far as `maxSurge` and `maxUnavailable` allow.
    fn update(&mut self) {
        let [surge, unavailable] = rollout_limits(self.settings, self.n_wanted);
        let n_new = self.pods.iter().filter(|pod| pod.is_new).count() as u32;
        let headroom = (self.n_wanted + surge).saturating_sub(self.pods.len() as u32);
        let n_created = headroom.min(self.n_wanted.saturating_sub(n_new));
        self.create_pods(n_created, true);
        let n_ready = self.pods.iter().filter(|pod| self.is_ready(pod)).count() as u32;
        let n_deleted = self.delete_old(n_ready.saturating_sub(self.n_wanted - unavailable));
        if n_created + n_deleted > 0 {
            self.last_progress_s = Some(self.second);
        }
        let n_waiting = self.pods.iter().filter(|pod| pod.is_new && !self.is_ready(pod)).count();
        if self.pods.iter().all(|pod| pod.is_new) && n_waiting == 0 && n_new >= self.n_wanted {
            self.last_progress_s = None;
            self.record(EventKind::Updated);
        } else if self.last_progress_s == self.second.checked_sub(DEADLINE_S) {
            self.record(EventKind::Stuck { n: n_waiting as u8 });
        }
    }

    /// Deletes up to `n_max` pods of the old version and returns how many it deleted.
    fn delete_old(&mut self, n_max: u32) -> u32 {
        let mut n = 0;
        self.pods.retain(|pod| {
            let is_deleted = !pod.is_new && n < n_max;
            n += u32::from(is_deleted);
            !is_deleted
        });
        self.record_if_any(n as usize, |n| EventKind::Replaced { n });
        n
    }

    fn create_pods(&mut self, n: u32, is_new: bool) {
        let is_broken = is_new && self.settings.version == Version::Broken;
        let until = (!is_broken).then_some(self.second + u32::from(self.settings.start_s));
        let n_created = (0..n).filter(|_| self.create_pod(is_new, State::Starting(until))).count();
        self.record_if_any(n_created, |n| EventKind::Made { n });
    }

    /// Creates a pod on the ready node with the fewest pods. Returns whether there was such a node.
    fn create_pod(&mut self, is_new: bool, state: State) -> bool {
        let is_free = |node: &u8| !(self.is_not_ready && *node == self.last_node());
        let n_on = |node: &u8| self.pods.iter().filter(|pod| pod.node == *node).count();
        let Some(node) = (0..self.settings.n_nodes).filter(is_free).min_by_key(n_on) else { return false };
        self.pods.push(Pod { id: self.n_created, node, is_new, state, n_failures: 0, backoff: None });
        self.n_created += 1;
        true
    }
}
