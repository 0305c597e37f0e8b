//! The simulation loop: runs the kubelet, node controller, autoscaler and Deployment controller once per second.

use super::closed_form::{detection_s, rollout_limits};
use super::script::is_replica_count;
use super::{
    Action, ActionRecord, DEADLINE_S, DetailedOutcome, Details, Event, EventKind, INCIDENT_S, Incident,
    KubernetesOutcome, NodeStatus, PODS_MAX, PROCESSOR, PodPhase, PodSnapshot, PodStatus, SCALE_S, Script, Settings,
    Snapshot, Version,
};

/// Initial and maximum restart backoff, in seconds.
const BACKOFF_S: u32 = 10;
const BACKOFF_MAX_S: u32 = 300;

/// The not-ready nodes that make a partial disruption: their minimum number, and their minimum share in percent.
const DISRUPTION_NODES_MIN: usize = 3;
const DISRUPTION_PERCENT_MIN: usize = 55;

/// Runs the simulation.
pub fn run(settings: &Settings) -> KubernetesOutcome {
    run_script(settings, &Script::default()).outcome
}

/// Runs the simulation with an operator's actions, and records the timers and decisions of every second.
pub fn run_script(settings: &Settings, script: &Script) -> DetailedOutcome {
    // The load follows from the settings alone, so a run without an incident must not name a spike.
    let incident = if script.has_incident { settings.incident } else { Incident::NodeFailure };
    let settings = Settings { incident, ..*settings };
    let mut cluster = Cluster::new(&settings, script.has_incident);
    let mut actions = Vec::new();
    for second in 0..settings.end_s.into() {
        cluster.second = second;
        for due in script.actions.iter().filter(|timed| timed.at_s == second) {
            let has_effect = cluster.apply(due.action);
            actions.push(ActionRecord { at_s: second, action: due.action, has_effect });
        }
        cluster.inject_incident();
        cluster.start();
        cluster.probe();
        cluster.watch_nodes();
        cluster.serve();
        cluster.record_details();
        cluster.scale();
        cluster.deploy();
    }
    let first_action_s = actions.iter().find(|record| record.has_effect).map(|record| record.at_s);
    let disturbed_s = first_action_s.into_iter().chain(script.has_incident.then_some(INCIDENT_S)).min();
    let outcome = KubernetesOutcome { snapshots: cluster.snapshots, events: cluster.events };
    DetailedOutcome { outcome, details: cluster.details, actions, disturbed_s }
}

struct Cluster<'a> {
    settings: &'a Settings,
    has_incident: bool,
    second: u32,
    nodes: Vec<Node>,
    pods: Vec<Pod>,
    n_wanted: u32,
    n_created: u16,
    /// Time of the rolling update's last progress; `None` if no update is running.
    last_progress_s: Option<u32>,
    snapshots: Vec<Snapshot>,
    details: Vec<Details>,
    events: Vec<Event>,
}

#[derive(Clone, Copy)]
struct Node {
    /// The second in which it failed; `None` while it runs.
    failed_s: Option<u32>,
    is_ready: bool,
    /// The second in which it was tainted as unreachable, which starts its pods' toleration.
    tainted_s: Option<u32>,
    /// Whether its pods have been evicted since it failed.
    is_evicted: bool,
}

impl Node {
    const RUNNING: Node = Node { failed_s: None, is_ready: true, tainted_s: None, is_evicted: false };
}

/// The node controller's view of the cluster, which is a single zone.
#[derive(Clone, Copy)]
enum ZoneState {
    Normal,
    /// So many nodes are not ready that the network is a likelier cause than the nodes.
    PartialDisruption,
    /// No node is ready.
    FullDisruption,
}

struct Pod {
    id: u16,
    node: u8,
    is_new: bool,
    state: ContainerState,
    /// Consecutive liveness probe failures.
    n_failures: u8,
    n_restarts: u16,
    /// Backoff for the next restart, and the time at which it was set.
    backoff: Option<(u32, u32)>,
}

#[derive(Clone, Copy)]
enum ContainerState {
    /// Starting until the given second; `None` if it never becomes ready.
    Starting(Option<u32>),
    /// Working since the given second.
    Working(u32),
    /// Backing off until the given second.
    BackingOff(u32),
}

impl Pod {
    fn new(id: u16, node: u8, is_new: bool, state: ContainerState) -> Pod {
        Pod { id, node, is_new, state, n_failures: 0, n_restarts: 0, backoff: None }
    }

    /// Restarts the container that exited at `second`, or backs off first. Returns the pause in seconds.
    fn end_container(&mut self, second: u32, start_s: u32) -> u32 {
        self.n_failures = 0;
        if let Some((pause_s, set_s)) = self.backoff
            && second - set_s <= 2 * BACKOFF_MAX_S
        {
            self.state = ContainerState::BackingOff(second + pause_s);
            return pause_s;
        }

        // The backoff resets once a container has run for long enough.
        self.backoff = Some((BACKOFF_S, second));
        self.restart(second + start_s);
        0
    }

    fn restart(&mut self, started_s: u32) {
        self.state = ContainerState::Starting(Some(started_s));
        self.n_restarts += 1;
    }
}

impl<'a> Cluster<'a> {
    fn new(settings: &'a Settings, has_incident: bool) -> Cluster<'a> {
        let mut cluster = Cluster {
            settings,
            has_incident,
            second: 0,
            nodes: vec![Node::RUNNING; settings.n_nodes.into()],
            pods: Vec::new(),
            n_wanted: settings.n_pods.into(),
            n_created: 0,
            last_progress_s: None,
            snapshots: Vec::new(),
            details: Vec::new(),
            events: Vec::new(),
        };
        for _ in 0..settings.n_pods {
            cluster.create_pod(false, ContainerState::Working(0));
        }
        cluster
    }

    fn record(&mut self, kind: EventKind) {
        self.events.push(Event { at_s: self.second, kind });
    }

    /// Records an event about `n` pods, unless `n` is zero.
    fn record_if_any(&mut self, n: usize, kind_of: fn(u8) -> EventKind) {
        if n > 0 {
            self.record(kind_of(n as u8));
        }
    }

    fn is_active(&self, incident: Incident) -> bool {
        self.has_incident && self.settings.incident == incident && self.second >= INCIDENT_S
    }

    fn is_database_slow(&self) -> bool {
        self.is_active(Incident::Database) && self.second < INCIDENT_S + u32::from(self.settings.slow_s)
    }

    /// Returns the node that fails in [`Incident::NodeFailure`].
    fn last_node(&self) -> u8 {
        self.settings.n_nodes - 1
    }

    fn is_unreachable(&self, pod: &Pod) -> bool {
        self.nodes[usize::from(pod.node)].failed_s.is_some()
    }

    /// Applies an operator's action, and returns whether it changed anything.
    fn apply(&mut self, action: Action) -> bool {
        match action {
            Action::DeletePod(id) => {
                let n_before = self.pods.len();
                self.pods.retain(|pod| pod.id != id);
                self.pods.len() < n_before
            }
            Action::PowerOff(node) => self.power_off(node),
            Action::PowerOn(node) => self.power_on(node),
            Action::SetReplicas(n) => {
                let is_change = is_replica_count(n) && u32::from(n) != self.n_wanted;
                if is_change {
                    self.n_wanted = n.into();
                }
                is_change
            }
        }
    }

    /// Fails a node. Returns whether it was running.
    fn power_off(&mut self, node: u8) -> bool {
        let running = self.nodes.get_mut(usize::from(node)).filter(|node| node.failed_s.is_none());
        let Some(running) = running else { return false };
        running.failed_s = Some(self.second);
        true
    }

    /// Brings a node back, and starts its remaining pods afresh. Returns whether it had failed.
    fn power_on(&mut self, node: u8) -> bool {
        let failed = self.nodes.get_mut(usize::from(node)).filter(|node| node.failed_s.is_some());
        let Some(failed) = failed else { return false };
        *failed = Node::RUNNING;
        for at in 0..self.pods.len() {
            let Pod { id, is_new, .. } = self.pods[at];
            if self.pods[at].node == node {
                self.pods[at] = Pod::new(id, node, is_new, self.starting(is_new));
            }
        }
        true
    }

    /// Starts or ends the incident when it is due.
    fn inject_incident(&mut self) {
        let Settings { incident, version, load_times: times, slow_s, .. } = *self.settings;
        if self.has_incident && self.second == INCIDENT_S {
            self.record(EventKind::Incident { incident, version, node: self.last_node(), times });
            self.last_progress_s = (incident == Incident::Update).then_some(self.second);
            if incident == Incident::NodeFailure {
                self.power_off(self.last_node());
            }
            if incident == Incident::Bug {
                let running = (0..self.pods.len()).filter(|at| !self.is_unreachable(&self.pods[*at])).collect();
                self.end_containers(running, |n| EventKind::Crashed { n });
            }
        }
        if incident == Incident::Database && self.second == INCIDENT_S + u32::from(slow_s) {
            self.record(EventKind::DatabaseRecovered);
        }
    }

    /// Advances containers whose start-up or backoff has finished.
    fn start(&mut self) {
        let second = self.second;
        let restart_ends_s = self.second + u32::from(self.settings.start_s);
        let has_bug = self.is_active(Incident::Bug);

        let mut n_started = 0;
        let mut crashed = Vec::new();
        for at in 0..self.pods.len() {
            if self.is_unreachable(&self.pods[at]) {
                continue;
            }
            let pod = &mut self.pods[at];
            match pod.state {
                ContainerState::Starting(Some(until)) if until <= second && has_bug => crashed.push(at),
                ContainerState::Starting(Some(until)) if until <= second => {
                    pod.state = ContainerState::Working(second);
                    n_started += 1;
                }
                ContainerState::BackingOff(until) if until <= second => {
                    let last_pause_s = pod.backoff.map_or(BACKOFF_S, |(pause_s, _)| pause_s);
                    pod.backoff = Some(((2 * last_pause_s).min(BACKOFF_MAX_S), second));
                    pod.restart(restart_ends_s);
                }
                _ => {}
            }
        }

        self.record_if_any(n_started, |n| EventKind::Started { n });
        let is_updating = self.last_progress_s.is_some();
        if n_started > 0 && is_updating {
            self.last_progress_s = Some(second);
        }
        self.end_containers(crashed, |n| EventKind::Crashed { n });
    }

    /// Runs the liveness probes that are due, staggered by pod id.
    fn probe(&mut self) {
        if !self.settings.asks_database || self.settings.incident != Incident::Database {
            return;
        }
        let is_slow = self.is_database_slow();
        let period_s = u32::from(self.settings.probe_s);
        let mut dead = Vec::new();
        for (at, pod) in self.pods.iter_mut().enumerate() {
            let is_due = (self.second + u32::from(pod.id)).is_multiple_of(period_s);
            let has_power = self.nodes[usize::from(pod.node)].failed_s.is_none();
            if !is_due || !has_power || !matches!(pod.state, ContainerState::Working(_)) {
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

        let mut n_by_pause: Vec<(u16, u8)> = Vec::new();
        for at in ended {
            let pause_s = self.pods[at].end_container(self.second, self.settings.start_s.into()) as u16;
            match n_by_pause.iter_mut().find(|(other, _)| *other == pause_s) {
                Some((_, n)) => *n += 1,
                None => n_by_pause.push((pause_s, 1)),
            }
        }

        for (pause_s, n) in n_by_pause {
            self.record(EventKind::Backoff { n, pause_s });
        }
    }

    /// Returns the seconds from a node's failure until it is marked not ready.
    fn detection_after_s(&self) -> u32 {
        detection_s(self.settings)[1].saturating_sub(self.settings.phase_s.into())
    }

    /// Returns the second in which a node's pods are due for eviction; `None` unless their toleration is running.
    fn eviction_due_s(&self, node: &Node) -> Option<u32> {
        let tainted_s = node.tainted_s.filter(|_| !node.is_evicted)?;
        Some(tainted_s + u32::from(self.settings.toleration_s))
    }

    fn zone_state(&self) -> ZoneState {
        let n_nodes = self.nodes.len();
        let n_not_ready = self.nodes.iter().filter(|node| !node.is_ready).count();
        if n_not_ready == n_nodes {
            ZoneState::FullDisruption
        } else if n_not_ready >= DISRUPTION_NODES_MIN && 100 * n_not_ready >= DISRUPTION_PERCENT_MIN * n_nodes {
            ZoneState::PartialDisruption
        } else {
            ZoneState::Normal
        }
    }

    /// Runs the node controller: marks failed nodes not ready, and later evicts their pods.
    fn watch_nodes(&mut self) {
        self.detect_failures();
        self.update_taints();
        self.evict_pods();
    }

    fn detect_failures(&mut self) {
        for node in 0..self.settings.n_nodes {
            let at = usize::from(node);
            let Some(failed_s) = self.nodes[at].failed_s else { continue };
            if self.nodes[at].is_ready && self.second >= failed_s + self.detection_after_s() {
                self.nodes[at].is_ready = false;
                self.record(EventKind::NotReady { node });
            }
        }
    }

    fn update_taints(&mut self) {
        let state = self.zone_state();
        for node in self.nodes.iter_mut().filter(|node| !node.is_ready) {
            node.tainted_s = match state {
                ZoneState::Normal => node.tainted_s.or(Some(self.second)),
                // Only new taints stop, so a toleration that has begun still runs out.
                ZoneState::PartialDisruption => node.tainted_s,
                ZoneState::FullDisruption => None,
            };
        }
    }

    fn evict_pods(&mut self) {
        for node in 0..self.settings.n_nodes {
            let at = usize::from(node);
            if self.eviction_due_s(&self.nodes[at]).is_some_and(|due_s| self.second >= due_s) {
                self.nodes[at].is_evicted = true;
                let n = self.n_pods_on(node) as u8;
                self.pods.retain(|pod| pod.node != node);
                self.record(EventKind::Evicted { node, n });
            }
        }
    }

    fn n_pods_on(&self, node: u8) -> usize {
        self.pods.iter().filter(|pod| pod.node == node).count()
    }

    /// Returns whether Kubernetes considers the pod ready, and so sends it requests.
    fn is_ready(&self, pod: &Pod) -> bool {
        let is_ready = match pod.state {
            ContainerState::Working(_) => true,
            ContainerState::Starting(_) => !self.settings.has_readiness,
            ContainerState::BackingOff(_) => false,
        };
        is_ready && self.nodes[usize::from(pod.node)].is_ready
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

        let mut answered = 0;
        let mut nth_ready = 0;
        let mut pods = Vec::with_capacity(self.pods.len());
        for pod in &self.pods {
            let is_ready = self.is_ready(pod);
            let mut share = 0;
            if is_ready {
                // The first pods take the remainder.
                share = load / n_ready + u32::from(nth_ready < load % n_ready);
                nth_ready += 1;
            }

            let phase = self.phase(pod);
            let capacity = self.capacity(pod);
            if phase == PodPhase::Working {
                answered += share.min(capacity);
            }
            let load_percent = (share * 100 / capacity) as u16;
            pods.push(PodSnapshot { id: pod.id, node: pod.node, phase, is_ready, is_new: pod.is_new, load_percent });
        }

        self.snapshots.push(Snapshot {
            offered_load: load,
            failed: load - answered,
            n_wanted: self.n_wanted as u8,
            pods,
        });
    }

    fn phase(&self, pod: &Pod) -> PodPhase {
        if self.is_unreachable(pod) {
            return PodPhase::Unreachable;
        }
        match pod.state {
            ContainerState::Starting(_) => PodPhase::Starting,
            ContainerState::Working(_) => PodPhase::Working,
            ContainerState::BackingOff(_) => PodPhase::CrashLoopBackOff,
        }
    }

    /// Records the timers behind the latest snapshot. The Deployment controller adds its decisions.
    fn record_details(&mut self) {
        let Some(snapshot) = self.snapshots.last() else { return };
        let working = snapshot.pods.iter().filter(|pod| pod.phase == PodPhase::Working);
        let cpu_sum: u32 = working.map(|pod| self.cpu_percent(pod)).sum();
        self.details.push(Details {
            nodes: self.nodes.iter().map(|node| self.node_status(node)).collect(),
            pods: self.pods.iter().map(|pod| self.pod_status(pod)).collect(),
            cpu_percent: (cpu_sum / snapshot.n_working().max(1) as u32) as u16,
            is_updating: self.last_progress_s.is_some(),
            is_database_slow: self.is_database_slow(),
            created_on: Vec::new(),
            deleted: Vec::new(),
        });
    }

    fn node_status(&self, node: &Node) -> NodeStatus {
        let silent_s = node.failed_s.map(|failed_s| self.second - failed_s);
        let time_until = |due_s: u32| silent_s.map(|silent_s| due_s.saturating_sub(silent_s));
        NodeStatus {
            silent_s,
            is_ready: node.is_ready,
            detection_in_s: if node.is_ready { time_until(self.detection_after_s()) } else { None },
            eviction_in_s: self.eviction_due_s(node).map(|due_s| due_s.saturating_sub(self.second)),
        }
    }

    fn pod_status(&self, pod: &Pod) -> PodStatus {
        let (started_s, backoff) = match pod.state {
            _ if self.is_unreachable(pod) => (None, None),
            ContainerState::Starting(until_s) => (until_s, None),
            ContainerState::BackingOff(_) => (None, pod.backoff),
            ContainerState::Working(_) => (None, None),
        };
        PodStatus {
            started_in_s: started_s.map(|started_s| started_s.saturating_sub(self.second) as u16),
            backoff_s: backoff.map(|(backoff_s, _)| backoff_s as u16),
            n_restarts: pod.n_restarts,
            n_failed_probes: pod.n_failures,
        }
    }

    /// Returns the CPU that a working pod uses, in percent of its request.
    fn cpu_percent(&self, pod: &PodSnapshot) -> u32 {
        u32::from(pod.load_percent).min(100) * u32::from(self.settings.limit)
    }

    /// Runs the horizontal pod autoscaler if it is due.
    fn scale(&mut self) {
        let Some(target) = self.settings.target_percent.map(u32::from) else { return };
        if !self.second.is_multiple_of(SCALE_S) {
            return;
        }
        let Some(snapshot) = self.snapshots.last() else { return };
        let is_counted =
            |pod: &Pod| matches!(pod.state, ContainerState::Working(since) if since + SCALE_S <= self.second);
        let counted =
            self.pods.iter().zip(&snapshot.pods).filter(|(pod, now)| is_counted(pod) && now.phase == PodPhase::Working);
        let used: Vec<u32> = counted.map(|(_, now)| self.cpu_percent(now)).collect();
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
            let utilisation_percent = (sum / used.len().max(1) as u32) as u16;
            self.record(EventKind::Scaled { from: from as u8, to: to as u8, utilisation_percent });
        }
    }

    /// Runs the Deployment controller: continues a rolling update, or corrects the number of pods.
    fn deploy(&mut self) {
        if self.last_progress_s.is_some() {
            return self.update();
        }
        let is_new = self.is_active(Incident::Update);
        let n_missing = self.n_wanted.saturating_sub(self.pods.len() as u32);
        self.create_pods(n_missing, is_new);
        self.delete_surplus();
    }

    /// Deletes the pods beyond the desired count: first those that are not ready, then those on the fullest nodes, and
    /// then the newest.
    fn delete_surplus(&mut self) {
        if self.pods.len() as u32 <= self.n_wanted {
            return;
        }

        // Kubernetes ranks the pods once for the whole surplus, so a large step can empty the fullest node.
        let n_pods_by_node: Vec<usize> = (0..self.settings.n_nodes).map(|node| self.n_pods_on(node)).collect();
        while self.pods.len() as u32 > self.n_wanted {
            let rank = |pod: &Pod| (!self.is_ready(pod), n_pods_by_node[usize::from(pod.node)], pod.id);
            let Some(first) = (0..self.pods.len()).max_by_key(|at| rank(&self.pods[*at])) else { return };
            self.delete_pod(first);
        }
    }

    fn delete_pod(&mut self, at: usize) {
        let pod = self.pods.remove(at);
        if let Some(details) = self.details.last_mut() {
            details.deleted.push(pod.id);
        }
    }

    /// Advances the rolling update as far as `maxSurge` and `maxUnavailable` allow.
    fn update(&mut self) {
        let [surge, unavailable] = rollout_limits(self.settings, self.n_wanted);
        let n_new = self.pods.iter().filter(|pod| pod.is_new).count() as u32;
        let headroom = (self.n_wanted + surge).saturating_sub(self.pods.len() as u32);
        let n_created = headroom.min(self.n_wanted.saturating_sub(n_new));
        let is_new = true;
        self.create_pods(n_created, is_new);

        let n_ready = self.pods.iter().filter(|pod| self.is_ready(pod)).count() as u32;
        let n_ready_min = self.n_wanted - unavailable;
        let n_deleted = self.delete_old(n_ready.saturating_sub(n_ready_min));
        if n_created + n_deleted > 0 {
            self.last_progress_s = Some(self.second);
        }

        let n_waiting = self.pods.iter().filter(|pod| pod.is_new && !self.is_ready(pod)).count();
        let is_complete = self.pods.iter().all(|pod| pod.is_new) && n_waiting == 0 && n_new >= self.n_wanted;
        let reaches_deadline = self.last_progress_s == self.second.checked_sub(DEADLINE_S);
        if is_complete {
            self.last_progress_s = None;
            self.record(EventKind::Updated);
        } else if reaches_deadline {
            self.record(EventKind::Stuck { n: n_waiting as u8 });
        }
    }

    /// Deletes up to `n_max` pods of the old version and returns how many it deleted.
    fn delete_old(&mut self, n_max: u32) -> u32 {
        let mut n = 0;
        while n < n_max {
            let Some(oldest) = self.pods.iter().position(|pod| !pod.is_new) else { break };
            self.delete_pod(oldest);
            n += 1;
        }
        self.record_if_any(n as usize, |n| EventKind::Replaced { n });
        n
    }

    /// Returns the state of a container that begins to start now.
    fn starting(&self, is_new: bool) -> ContainerState {
        let is_broken = is_new && self.settings.version == Version::Broken;
        ContainerState::Starting((!is_broken).then_some(self.second + u32::from(self.settings.start_s)))
    }

    fn create_pods(&mut self, n: u32, is_new: bool) {
        let state = self.starting(is_new);
        let mut n_created = 0;
        for _ in 0..n {
            if self.create_pod(is_new, state) {
                n_created += 1;
            }
        }
        self.record_if_any(n_created, |n| EventKind::Created { n });
    }

    /// Creates a pod on the ready node with the fewest pods. Returns whether there was such a node.
    fn create_pod(&mut self, is_new: bool, state: ContainerState) -> bool {
        let is_free = |node: &u8| self.nodes[usize::from(*node)].is_ready;
        let n_on = |node: &u8| self.n_pods_on(*node);
        let Some(node) = (0..self.settings.n_nodes).filter(is_free).min_by_key(n_on) else { return false };
        self.pods.push(Pod::new(self.n_created, node, is_new, state));
        self.n_created += 1;
        if let Some(details) = self.details.last_mut() {
            details.created_on.push(node);
        }
        true
    }
}
