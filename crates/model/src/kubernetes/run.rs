//! The simulation loop: runs the kubelet, node controller, autoscaler and Deployment controller once per second.

use super::closed_form::{unnoticed_s, update_room};
use super::{
    DEADLINE_S, Event, EventKind, Moment, PODS_MAX, PROCESSOR, PlatformOutcome, PodMoment, SCALE_S, Settings, Stage,
    TROUBLE_S, Trouble, Version,
};

/// Initial and maximum restart backoff, in seconds.
const PAUSE_S: u32 = 10;
const PAUSE_MAX_S: u32 = 300;

/// Runs the simulation.
pub fn run(settings: &Settings) -> PlatformOutcome {
    let mut platform = Platform::new(settings);
    for second in 0..settings.end_s.into() {
        platform.second = second;
        platform.trouble();
        platform.start();
        platform.probe();
        platform.watch_node();
        platform.serve();
        platform.scale();
        platform.deploy();
    }
    PlatformOutcome { moments: platform.moments, events: platform.events }
}

struct Platform<'a> {
    settings: &'a Settings,
    second: u32,
    pods: Vec<Pod>,
    n_wanted: u32,
    n_made: u16,
    /// Whether the failed node has been marked not ready.
    is_noticed: bool,
    /// Time of the rolling update's last progress; `None` if no update is running.
    moved_on_s: Option<u32>,
    moments: Vec<Moment>,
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
    pause: Option<(u32, u32)>,
}

#[derive(Clone, Copy)]
enum State {
    /// Starting until the given second; `None` if it never becomes ready.
    Starting(Option<u32>),
    /// Working since the given second.
    Working(u32),
    /// Backing off until the given second.
    Paused(u32),
}

impl<'a> Platform<'a> {
    fn new(settings: &'a Settings) -> Platform<'a> {
        let mut platform = Platform {
            settings,
            second: 0,
            pods: Vec::new(),
            n_wanted: settings.n_pods.into(),
            n_made: 0,
            is_noticed: false,
            moved_on_s: None,
            moments: Vec::new(),
            events: Vec::new(),
        };
        for _ in 0..settings.n_pods {
            platform.make(false, State::Working(0));
        }
        platform
    }

    fn note(&mut self, kind: EventKind) {
        self.events.push(Event { at_s: self.second, what: kind });
    }

    /// Records an event about `n` pods, unless `n` is zero.
    fn note_some(&mut self, n: usize, kind_of: fn(u8) -> EventKind) {
        if n > 0 {
            self.note(kind_of(n as u8));
        }
    }

    fn is_on(&self, trouble: Trouble) -> bool {
        self.settings.trouble == trouble && self.second >= TROUBLE_S
    }

    fn is_database_slow(&self) -> bool {
        self.is_on(Trouble::Database) && self.second < TROUBLE_S + u32::from(self.settings.slow_s)
    }

    /// Returns the node that fails in [`Incident::Silent`].
    fn last_node(&self) -> u8 {
        self.settings.n_nodes - 1
    }

    fn is_unreachable(&self, pod: &Pod) -> bool {
        self.is_on(Trouble::Silent) && pod.node == self.last_node()
    }

    /// Starts or ends the incident when it is due.
    fn trouble(&mut self) {
        let Settings { trouble, version, load_times: times, slow_s, .. } = *self.settings;
        if self.second == TROUBLE_S {
            self.note(EventKind::Trouble { trouble, version, node: self.last_node(), times });
            self.moved_on_s = (trouble == Trouble::Update).then_some(self.second);
            if trouble == Trouble::Bug {
                let all = (0..self.pods.len()).collect();
                self.end_containers(all, |n| EventKind::Crashed { n });
            }
        }
        if trouble == Trouble::Database && self.second == TROUBLE_S + u32::from(slow_s) {
            self.note(EventKind::DatabaseWell);
        }
    }

    /// Advances containers whose start-up or backoff has finished.
    fn start(&mut self) {
        let (second, started_s) = (self.second, self.second + u32::from(self.settings.start_s));
        let has_bug = self.is_on(Trouble::Bug);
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
                State::Paused(until) if until <= second => {
                    let before = pod.pause.map_or(PAUSE_S, |(pause, _)| pause);
                    pod.pause = Some(((2 * before).min(PAUSE_MAX_S), second));
                    pod.state = State::Starting(Some(started_s));
                }
                _ => {}
            }
        }
        self.note_some(n_working, |n| EventKind::Started { n });
        if n_working > 0 && self.moved_on_s.is_some() {
            self.moved_on_s = Some(second);
        }
        self.end_containers(crashed, |n| EventKind::Crashed { n });
    }

    /// Runs the liveness probes that are due, staggered by pod id.
    fn probe(&mut self) {
        if !self.settings.asks_database || self.settings.trouble != Trouble::Database {
            return;
        }
        let (is_slow, period_s) = (self.is_database_slow(), u32::from(self.settings.probe_s));
        let mut dead = Vec::new();
        for (at, pod) in self.pods.iter_mut().enumerate() {
            let is_asked = (self.second + u32::from(pod.id)).is_multiple_of(period_s);
            if !is_asked || !matches!(pod.state, State::Working(_)) {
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
        self.note_some(ended.len(), kind_of);
        let (second, start_s) = (self.second, u32::from(self.settings.start_s));
        let mut pauses: Vec<(u16, u8)> = Vec::new();
        for at in ended {
            let pod = &mut self.pods[at];
            pod.n_failures = 0;
            // The backoff resets once a container has run for long enough.
            let pause_s = pod.pause.filter(|(_, set_s)| second - set_s <= 2 * PAUSE_MAX_S).map(|(pause_s, _)| pause_s);
            match pause_s {
                Some(pause_s) => pod.state = State::Paused(second + pause_s),
                None => {
                    pod.pause = Some((PAUSE_S, second));
                    pod.state = State::Starting(Some(second + start_s));
                }
            }
            let pause_s = pause_s.unwrap_or_default() as u16;
            match pauses.iter_mut().find(|(other, _)| *other == pause_s) {
                Some((_, n)) => *n += 1,
                None => pauses.push((pause_s, 1)),
            }
        }
        for (pause_s, n) in pauses {
            self.note(EventKind::Pausing { n, pause_s });
        }
    }

    /// Runs the node controller: marks the failed node not ready, and later evicts its pods.
    fn watch_node(&mut self) {
        if !self.is_on(Trouble::Silent) {
            return;
        }
        let node = self.last_node();
        let noticed_s = TROUBLE_S + unnoticed_s(self.settings)[1] - u32::from(self.settings.luck_s);
        if self.second == noticed_s {
            self.is_noticed = true;
            self.note(EventKind::Noticed { node });
        }
        if self.second == noticed_s + u32::from(self.settings.toleration_s) {
            let n_before = self.pods.len();
            self.pods.retain(|pod| pod.node != node);
            let n = (n_before - self.pods.len()) as u8;
            self.note(EventKind::Deleted { node, n });
        }
    }

    /// Returns whether Kubernetes considers the pod ready, and so sends it requests.
    fn is_asked(&self, pod: &Pod) -> bool {
        let is_ready = match pod.state {
            State::Working(_) => true,
            State::Starting(_) => !self.settings.has_readiness,
            State::Paused(_) => false,
        };
        is_ready && !(self.is_noticed && self.is_unreachable(pod))
    }

    /// Returns a pod's capacity per second, in units of the old version's work.
    fn capacity(&self, pod: &Pod) -> u32 {
        let is_slow = pod.is_new && self.settings.version == Version::Slow;
        u32::from(self.settings.limit) * PROCESSOR / if is_slow { 2 } else { 1 }
    }

    /// Distributes this second's requests over the ready pods and records a snapshot.
    fn serve(&mut self) {
        let asked = self.settings.asked(self.second);
        let n_asked = self.pods.iter().filter(|pod| self.is_asked(pod)).count() as u32;
        let (mut answered, mut nth) = (0, 0);
        let pods = self.pods.iter().map(|pod| {
            let stage = match pod.state {
                _ if self.is_unreachable(pod) => Stage::Unreachable,
                State::Starting(_) => Stage::Starting,
                State::Working(_) => Stage::Working,
                State::Paused(_) => Stage::Paused,
            };
            let (is_asked, capacity) = (self.is_asked(pod), self.capacity(pod));
            let mut share = 0;
            if is_asked {
                // The first pods take the remainder.
                share = asked / n_asked + u32::from(nth < asked % n_asked);
                nth += 1;
            }
            if stage == Stage::Working {
                answered += share.min(capacity);
            }
            let load_percent = (share * 100 / capacity) as u16;
            PodMoment { id: pod.id, node: pod.node, stage, is_asked, is_new: pod.is_new, load_percent }
        });
        let pods: Vec<PodMoment> = pods.collect();
        self.moments.push(Moment { asked, failed: asked - answered, n_wanted: self.n_wanted as u8, pods });
    }

    /// Runs the horizontal pod autoscaler if it is due.
    fn scale(&mut self) {
        let Some(target) = self.settings.target_percent.map(u32::from) else { return };
        if !self.second.is_multiple_of(SCALE_S) {
            return;
        }
        let limit = u32::from(self.settings.limit) * 100;
        let Some(moment) = self.moments.last() else { return };
        let counts = |pod: &Pod| matches!(pod.state, State::Working(since) if since + SCALE_S <= self.second);
        let seen = self.pods.iter().zip(&moment.pods).filter(|(pod, now)| counts(pod) && now.stage == Stage::Working);
        // In percent of a CPU.
        let used: Vec<u32> = seen.map(|(_, now)| u32::from(now.load_percent).min(100) * limit / 100).collect();
        let sum: u32 = used.iter().sum();
        // The autoscaler tolerates 10 % above the target.
        if sum * 10 <= self.pods.len() as u32 * target * 11 {
            return;
        }
        let from = self.n_wanted;
        let most = (2 * from).max(from + 4).min(PODS_MAX);
        let to = sum.div_ceil(target).min(most);
        if to > from {
            self.n_wanted = to;
            let busy_percent = (sum / used.len().max(1) as u32) as u16;
            self.note(EventKind::Scaled { from: from as u8, to: to as u8, busy_percent });
        }
    }

    /// Runs the Deployment controller: continues a rolling update, or creates missing pods.
    fn deploy(&mut self) {
        if self.moved_on_s.is_some() {
            return self.update();
        }
        let is_new = self.is_on(Trouble::Update);
        let n_missing = self.n_wanted.saturating_sub(self.pods.len() as u32);
        self.make_some(n_missing, is_new);
    }

    /// Advances the rolling update as far as `maxSurge` and `maxUnavailable` allow.
    fn update(&mut self) {
        let [surge, unavailable] = update_room(self.settings, self.n_wanted);
        let n_new = self.pods.iter().filter(|pod| pod.is_new).count() as u32;
        let room = (self.n_wanted + surge).saturating_sub(self.pods.len() as u32);
        let n_made = room.min(self.n_wanted.saturating_sub(n_new));
        self.make_some(n_made, true);
        let n_ready = self.pods.iter().filter(|pod| self.is_asked(pod)).count() as u32;
        let n_deleted = self.delete_old(n_ready.saturating_sub(self.n_wanted - unavailable));
        if n_made + n_deleted > 0 {
            self.moved_on_s = Some(self.second);
        }
        let n_waiting = self.pods.iter().filter(|pod| pod.is_new && !self.is_asked(pod)).count();
        if self.pods.iter().all(|pod| pod.is_new) && n_waiting == 0 && n_new >= self.n_wanted {
            self.moved_on_s = None;
            self.note(EventKind::Updated);
        } else if self.moved_on_s == self.second.checked_sub(DEADLINE_S) {
            self.note(EventKind::Stuck { n: n_waiting as u8 });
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
        self.note_some(n as usize, |n| EventKind::Replaced { n });
        n
    }

    fn make_some(&mut self, n: u32, is_new: bool) {
        let is_broken = is_new && self.settings.version == Version::Broken;
        let until = (!is_broken).then_some(self.second + u32::from(self.settings.start_s));
        let n_made = (0..n).filter(|_| self.make(is_new, State::Starting(until))).count();
        self.note_some(n_made, |n| EventKind::Made { n });
    }

    /// Creates a pod on the ready node with the fewest pods. Returns whether there was such a node.
    fn make(&mut self, is_new: bool, state: State) -> bool {
        let is_free = |node: &u8| !(self.is_noticed && *node == self.last_node());
        let n_on = |node: &u8| self.pods.iter().filter(|pod| pod.node == *node).count();
        let Some(node) = (0..self.settings.n_nodes).filter(is_free).min_by_key(n_on) else { return false };
        self.pods.push(Pod { id: self.n_made, node, is_new, state, n_failures: 0, pause: None });
        self.n_made += 1;
        true
    }
}
