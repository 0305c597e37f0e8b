//! The view model of a live or finite run: what each replica stores, the updates between leaders, and the versions that
//! they compare.

use std::rc::Rc;

use faultline_lab_kit::cluster::TimeSeries;
use faultline_model::analysis::explain::{AnomalyKind, RunFacts};
use faultline_model::protocols::multi_leader::{Conflicts, Entry, Message, MultiLeader, Note, Version};
use faultline_model::protocols::version::VersionVector;
use faultline_model::sim::closed_loop::ReplicaSnapshot;
use faultline_model::sim::history::{Command, Operation, Value};
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::trace::{DeliveryStatus, EventKind, MessageRecord, Payload, Trace};
use faultline_model::sim::world::run_watched;
use faultline_model::units::ids::{Endpoint, OpId, ShortStr};
use faultline_model::units::tick::Tick;

use super::comparison::Comparison;
use crate::settings::MultiConfig;

/// Everything that the picture and its captions show of a run. All lists are in time order.
pub struct RunRecord {
    /// The protocol from each time on. Only its conflict resolution can change.
    phases: Vec<(Tick, MultiLeader)>,
    replicas: Vec<TimeSeries<ReplicaState>>,
    pub writes: Vec<Write>,
    pub updates: Vec<Update>,
    comparisons: Vec<Comparison>,
    pub facts: Rc<RunFacts>,
}

/// A replica at one time.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ReplicaState {
    pub is_down: bool,
    /// Sorted by key. A key with siblings has several.
    pub values: Vec<Stored>,
}

/// A value that a replica serves.
#[derive(Debug, Clone, PartialEq)]
pub struct Stored {
    pub key: ShortStr,
    pub value: Value,
    /// The version with this value, or all the versions that were merged into it.
    pub versions: Vec<Version>,
}

/// A write that a leader has accepted.
pub struct Write {
    pub at: Tick,
    pub site: u8,
    pub key: ShortStr,
    pub version: Version,
    /// The items that it took out of a set.
    pub removed: Vec<ShortStr>,
    /// Whether the leader had siblings before it, and has none after it.
    pub resolves_siblings: bool,
}

/// A write on its way from one data centre to another.
pub struct Update {
    pub from: u8,
    pub to: u8,
    pub entry: Rc<Entry>,
    pub message: MessageRecord,
}

/// Collects the replicas' states while a run is simulated.
pub struct Recorder {
    phases: Vec<(Tick, MultiLeader)>,
    replicas: Vec<TimeSeries<ReplicaState>>,
}

impl Recorder {
    /// Creates a recorder for a run whose protocol changes at these times. The first applies from the start.
    pub fn new(phases: Vec<(Tick, MultiLeader)>) -> Recorder {
        let replicas = vec![TimeSeries::default(); phases[0].1.n_replicas().into()];
        Recorder { phases, replicas }
    }

    pub fn observe(&mut self, snapshot: &ReplicaSnapshot<MultiLeader>) {
        let protocol = in_force(&self.phases, snapshot.at);
        let mut values: Vec<Stored> = Vec::new();
        for holding in protocol.holdings(snapshot.state) {
            let mut versions = snapshot.state.stored_versions(holding.key).iter();
            let version = versions.find(|version| version.op == holding.write).cloned();
            let is_merged = |last: &&mut Stored| {
                protocol.conflicts == Conflicts::Merge && last.key == holding.key && last.value == holding.value
            };
            match values.last_mut().filter(is_merged) {
                Some(last) => last.versions.extend(version),
                None => {
                    values.push(Stored { key: holding.key, value: holding.value, versions: Vec::from_iter(version) })
                }
            }
        }
        let state = ReplicaState { is_down: !snapshot.is_up, values };
        self.replicas[usize::from(snapshot.replica)].push(snapshot.at, state);
    }

    pub fn finish(self, trace: &Trace<MultiLeader>, facts: Rc<RunFacts>) -> RunRecord {
        let Recorder { phases, replicas } = self;
        let updates = updates(&phases[0].1, trace);
        let mut record = RunRecord { phases, replicas, writes: Vec::new(), updates, comparisons: Vec::new(), facts };
        for event in &trace.events {
            let EventKind::Noted { replica, note } = event.kind else { continue };
            match &trace.notes[note as usize] {
                Note::Accepts { key, version, .. } => record.add_write(event.at, *key, version),
                Note::Compares { key, new, held } => record.add_comparison(event.at, replica, *key, [new, held]),
                // A leader whose clock is behind drops its own write without having received another.
                Note::Drops { key, kept, dropped } if dropped.replaces(kept) => {
                    record.add_comparison(event.at, replica, *key, [dropped, kept]);
                }
                _ => {}
            }
        }
        record
    }
}

fn in_force(phases: &[(Tick, MultiLeader)], at: Tick) -> MultiLeader {
    phases.iter().rfind(|(from, _)| *from <= at).unwrap_or(&phases[0]).1
}

fn updates(protocol: &MultiLeader, trace: &Trace<MultiLeader>) -> Vec<Update> {
    let update = |(message, payload): (&MessageRecord, &Payload<Message>)| {
        let Payload::Peer(Message::Update { entry, .. }) = payload else { return None };
        let (Endpoint::Replica(from), Endpoint::Replica(to)) = (message.from, message.to) else { return None };
        let [from, to] = [from, to].map(|replica| protocol.site_of(replica));
        (from != to).then(|| Update { from, to, entry: entry.clone(), message: *message })
    };
    trace.messages_with_payloads().filter_map(update).collect()
}

impl RunRecord {
    /// Runs a finite scenario.
    pub fn from_scenario(config: &MultiConfig) -> RunRecord {
        let protocol = config.protocol();
        let setup = config.setup();
        let mut recorder = Recorder::new(vec![(Tick::ZERO, protocol)]);
        let run = run_watched(&protocol, &setup, &mut |snapshot| recorder.observe(snapshot));
        recorder.finish(&run.trace, Rc::new(RunFacts::from_scenario(&protocol, &setup)))
    }

    fn add_write(&mut self, at: Tick, key: ShortStr, version: &Version) {
        let leader = version.dot.replica;
        let before = at.0.checked_sub(1).map(|us| self.values_of(leader, key, Tick(us))).unwrap_or_default();
        let mut removed = Vec::new();
        if matches!(self.facts.operation(version.op).command, Command::Write(Value::Set(_))) {
            removed.extend(before.iter().flat_map(|stored| items(&stored.value)));
            removed.retain(|item| !items(&version.value).contains(item));
        }
        let resolves_siblings = before.len() > 1 && self.values_of(leader, key, at).len() == 1;
        let site = self.protocol().site_of(leader);
        self.writes.push(Write { at, site, key, version: version.clone(), removed, resolves_siblings });
    }

    fn add_comparison(&mut self, at: Tick, leader: u8, key: ShortStr, [new, held]: [&Version; 2]) {
        let protocol = in_force(&self.phases, at);
        let side = |replica: u8, version: &Version| (protocol.site_of(replica), version.clone());
        let sides = [side(new.dot.replica, new), side(held.dot.replica, held)];
        let has_one_value = self.values_of(leader, key, at).len() == 1;
        let mut comparison = Comparison { at, key, rule: protocol.conflicts, sides, has_one_value };
        // In a conflict, it matters who wrote a version. Otherwise it matters who held it.
        if !comparison.is_conflict() {
            comparison.sides[1].0 = protocol.site_of(leader);
        }
        if comparison.sides[0].0 > comparison.sides[1].0 {
            comparison.sides.reverse();
        }
        let is_outdated = |last: &Comparison| last.key == key && last.interest() > comparison.interest();
        if new.dot != held.dot && !self.comparisons.last().is_some_and(is_outdated) {
            self.comparisons.push(comparison);
        }
    }

    /// Returns the protocol at the start of the run.
    pub fn protocol(&self) -> MultiLeader {
        self.phases[0].1
    }

    pub fn rule(&self, at: Tick) -> Conflicts {
        in_force(&self.phases, at).conflicts
    }

    /// Returns the replica that leads a data centre.
    pub fn leader(&self, site: u8) -> u8 {
        site * (1 + self.protocol().followers)
    }

    pub fn replica(&self, replica: u8, at: Tick) -> &ReplicaState {
        const EMPTY: &ReplicaState = &ReplicaState { is_down: false, values: Vec::new() };
        self.replicas[usize::from(replica)].at(at).unwrap_or(EMPTY)
    }

    pub fn values_of(&self, replica: u8, key: ShortStr, at: Tick) -> Vec<&Stored> {
        self.replica(replica, at).values.iter().filter(|stored| stored.key == key).collect()
    }

    /// Returns the times at which a replica changes, a client gets its answer or a write has reached every leader.
    /// They are in no particular order.
    pub fn change_times(&self) -> impl Iterator<Item = Tick> {
        let answers = self.facts.operations().iter().filter_map(|operation| operation.returned);
        let arrivals = self.writes.iter().filter_map(|write| self.replicated_at(write));
        self.replicas.iter().flat_map(TimeSeries::times).chain(answers).chain(arrivals)
    }

    /// Returns whether all leaders store the same.
    pub fn do_leaders_agree(&self, at: Tick) -> bool {
        let values = |site| &self.replica(self.leader(site), at).values;
        (1..self.protocol().sites).all(|site| values(site) == values(0))
    }

    pub fn operations_until(&self, at: Tick) -> &[Operation] {
        let operations = self.facts.operations();
        &operations[..operations.partition_point(|operation| operation.invoked <= at)]
    }

    pub fn writes_until(&self, at: Tick) -> &[Write] {
        &self.writes[..self.writes.partition_point(|write| write.at <= at)]
    }

    pub fn write_of(&self, op: OpId) -> Option<&Write> {
        self.writes.iter().rfind(|write| write.version.op == op)
    }

    fn latest_write_time(&self, at: Tick) -> Tick {
        self.writes_until(at).last().map_or(Tick::ZERO, |write| write.at)
    }

    /// Returns the latest comparison, unless a newer write has been accepted since.
    pub fn comparison(&self, at: Tick) -> Option<&Comparison> {
        let latest = self.comparisons[..self.comparisons.partition_point(|it| it.at <= at)].last()?;
        (latest.at >= self.latest_write_time(at)).then_some(latest)
    }

    /// Returns the writes that have been lost since the latest write was accepted.
    pub fn recent_losses(&self, at: Tick) -> Vec<&Operation> {
        let since = self.latest_write_time(at);
        let anomalies = self.facts.anomalies().iter().filter(|anomaly| (since..=at).contains(&anomaly.at));
        let losses = anomalies.filter(|anomaly| anomaly.kind == AnomalyKind::LostWrite);
        losses.map(|loss| self.facts.operation(loss.op)).collect()
    }

    /// Returns the updates in flight. Of those that were sent together over one link, only the newest counts.
    pub fn in_flight(&self, at: Tick) -> Vec<&Update> {
        let sent = &self.updates[..self.updates.partition_point(|update| update.message.sent <= at)];
        let mut flying: Vec<&Update> = Vec::new();
        for update in sent.iter().filter(|update| update.message.ended.is_none_or(|ended| ended > at)) {
            let route = |update: &Update| (update.from, update.to, update.message.sent);
            flying.retain(|other| route(other) != route(update));
            flying.push(update);
        }
        flying
    }

    /// Returns each data centre's latest write, if some other leader has yet to receive it.
    pub fn undelivered(&self, at: Tick) -> Vec<&Write> {
        let n_sites = self.protocol().sites;
        let latest = (0..n_sites).filter_map(|site| self.writes_until(at).iter().rfind(|write| write.site == site));
        latest.filter(|write| self.replicated_at(write).is_none_or(|time| time > at)).collect()
    }

    /// Returns when the last of the other leaders receives a write, if all do.
    pub fn replicated_at(&self, write: &Write) -> Option<Tick> {
        let later = &self.updates[self.updates.partition_point(|update| update.message.sent < write.at)..];
        let arrival = |site: u8| {
            let copies = later.iter().filter(|it| it.to == site && it.entry.version.dot == write.version.dot);
            copies.filter(|it| it.message.status == DeliveryStatus::Delivered).filter_map(|it| it.message.ended).min()
        };
        let mut others = (0..self.protocol().sites).filter(|site| *site != write.site);
        others.try_fold(write.at, |latest, site| Some(latest.max(arrival(site)?)))
    }

    /// Returns the removals that a merge has undone, each with the item that is back in `stored`.
    pub fn undone_removals(&self, stored: &Stored) -> Vec<(&Write, ShortStr)> {
        let mut undone = Vec::new();
        for write in self.writes.iter().filter(|write| write.key == stored.key) {
            for item in write.removed.iter().filter(|item| items(&stored.value).contains(item)) {
                let keeps_removal = |version: &Version| {
                    version.vector().contains(write.version.dot) && !items(&version.value).contains(item)
                };
                if stored.versions.iter().any(keeps_removal) {
                    undone.push((write, *item));
                }
            }
        }
        undone
    }
}

/// Returns the elements of a set. Any other value has none.
pub fn items(value: &Value) -> &[ShortStr] {
    if let Value::Set(items) = value { items } else { &[] }
}

impl Stored {
    /// Returns the version vector that covers all its versions.
    pub fn vector(&self) -> VersionVector {
        let mut vector = VersionVector::default();
        self.versions.iter().for_each(|version| vector.join(&version.vector()));
        vector
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;
    use crate::run::comparison::Fate;

    const END: Tick = Tick::MINUTE;
    const APART: &str = "0 add c0 cart=bread;60 partition r0 | r1;70 add c0 cart=milk;80 add c1 cart=eggs";

    fn record(query: &str) -> RunRecord {
        RunRecord::from_scenario(&scene::parse(&format!("followers=0&{query}")))
    }

    fn fates(query: &str) -> [Fate; 2] {
        let record = record(query);
        let comparison = record.comparison(END).expect("two versions have met");
        [0, 1].map(|side| comparison.fate(side))
    }

    #[test]
    fn each_rule_decides_a_conflict_in_its_own_way() {
        let of_rule = |rule| fates(&format!("conflicts={rule}&do={APART};90 heal"));
        assert_eq!(of_rule("lww"), [Fate::Discarded, Fate::Kept]);
        assert_eq!(of_rule("siblings"), [Fate::Kept; 2]);
        assert_eq!(of_rule("merge"), [Fate::Merged; 2]);
        assert_eq!(fates("conflicts=merge&do=0 write c0 x=1;1 write c1 x=2"), [Fate::Kept; 2]);
        assert_eq!(fates("do=0 write c0 x=1;100 write c1 x=2"), [Fate::Replaced, Fate::Kept]);
        assert_eq!(fates("do=0 skew r0 500;0 write c0 x=1;100 write c1 x=2"), [Fate::Kept, Fate::Discarded]);
    }

    #[test]
    fn of_a_batch_of_updates_the_newest_conflict_is_shown() {
        assert_eq!(fates(&format!("do={APART};85 write c0 cart={{milk}};90 heal")), [Fate::Kept, Fate::Discarded]);
    }

    #[test]
    fn a_write_is_undelivered_until_every_leader_has_it() {
        let sites = |query: &str| record(query).undelivered(END).iter().map(|write| write.site).collect::<Vec<_>>();
        assert_eq!(sites(&format!("do={APART}")), [0, 1]);
        assert!(sites(&format!("do={APART};90 heal")).is_empty());
        assert_eq!(sites("sites=3&topology=ring&do=0 crash r2;1 write c0 x=1"), [0]);
    }

    #[test]
    fn only_a_merge_undoes_a_removal() {
        let undone = |query: &str| {
            let record = record(query);
            record.replica(0, END).values.iter().map(|stored| record.undone_removals(stored).len()).sum::<usize>()
        };
        let removal = format!("do={APART};85 write c0 cart={{milk}};90 heal");
        assert_eq!(undone(&format!("conflicts=merge&{removal}")), 1);
        assert_eq!(undone(&format!("conflicts=siblings&{removal}")), 0);
        assert_eq!(undone("conflicts=merge&do=0 add cart=milk;10 write cart={};20 add cart=milk"), 0);
    }

    #[test]
    fn the_replicas_match_a_rerun_up_to_any_time() {
        let config: MultiConfig = scene::parse("story=likes&sites=3&topology=ring&conflicts=siblings&lat=exp 9ms");
        let record = RunRecord::from_scenario(&config);
        for at in (0..500).step_by(7).map(|ms| Tick(ms * 1_000)) {
            let rerun = faultline_model::sim::world::run_until(&config.protocol(), &config.setup(), at)
                .stored_values(&config.protocol());
            for (replica, (stored, _)) in (0..).zip(rerun) {
                let recorded = record.replica(replica, at).values.iter().map(|stored| &stored.value);
                assert!(recorded.eq(stored.iter().map(|stored| &stored.value)), "r{replica} at {at:?}");
            }
        }
    }
}
