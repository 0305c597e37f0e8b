//! The reruns and the changes that "Why?" tries in the store.

use std::rc::Rc;

use faultline_lab_kit::why::{Case, Explained, Fault, Remedy, Rerun};
use faultline_model::analysis::explain::{AnomalyKind, Fact, RunFacts};
use faultline_model::partitioning::store::{Change, Client, Level, Scenario, StoreRun, Topology, region_id};
use faultline_model::protocols::quorum_system::members;
use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;
use faultline_platform::format::pluralise;
use faultline_viz::names::Names;

use crate::settings::query::{LEVELS, TIME_MAX};
use crate::settings::{StoreConfig, Test};
use crate::strings;

const STRONGER: &str = "A read is sure to see a saved write only if their two levels share a replica.";
const WEAKER: &str =
    "A request succeeds if its level’s replicas can be reached, so a weaker level survives more faults.";

/// Where a scenario has a fault.
enum Source {
    /// It is in force from the start.
    Initial(Change),
    /// The writes to some nodes are delayed.
    Lag,
    /// The event with this index.
    Event(usize),
}

fn sources(scenario: &Scenario) -> Vec<Source> {
    let crashes = scenario.faults.down().iter().map(|part| Change::Crash(*part));
    let cuts = scenario.faults.cut().iter().map(|region| Change::Cut(*region));
    let lag = (scenario.delayed != 0).then_some(Source::Lag);
    let events = scenario.events.iter().enumerate().filter(|(_, (_, change))| repair(change).is_some());
    crashes.chain(cuts).map(Source::Initial).chain(lag).chain(events.map(|(index, _)| Source::Event(index))).collect()
}

/// Returns the change that ends a fault, or `None` for any other change.
fn repair(change: &Change) -> Option<Change> {
    match change {
        Change::Crash(part) => Some(Change::Restart(*part)),
        Change::Cut(region) => Some(Change::Heal(*region)),
        _ => None,
    }
}

/// Removes the first event that ends a fault, among those from the index `first` on.
fn remove_repair(scenario: &mut Scenario, fault: &Change, first: usize) {
    let repair = repair(fault);
    let found = scenario.events.iter().skip(first).position(|(_, change)| Some(change) == repair.as_ref());
    if let Some(nth) = found {
        scenario.events.remove(first + nth);
    }
}

impl StoreConfig {
    fn edited(&self, edit: impl FnOnce(&mut Scenario)) -> StoreConfig {
        let mut config = StoreConfig { test: Test::Off, ..self.clone() };
        edit(&mut config.scenario);
        config
    }

    fn with_level(&self, client: Client, level: Level) -> StoreConfig {
        self.edited(|scenario| match client {
            Client::Writer => scenario.replication.write = level,
            _ => scenario.replication.read = level,
        })
    }

    fn level_remedy(&self, client: Client, level: Level, principle: &'static str) -> Remedy {
        let key = if client == Client::Writer { "w" } else { "r" };
        let before = self.scenario.cluster();
        let after = self.with_level(client, level).scenario.cluster();
        let [old, new] = [&before, &after].map(|cluster| cluster.healthy_plan(client, 0));
        let operation = strings::operation(client);
        let cost = if new.latency > old.latency {
            format!("every {operation} takes {}", strings::ms(new.latency))
        } else if new.n_needed() > old.n_needed() {
            format!("every {operation} waits for {} replicas", new.n_needed())
        } else if after.overlap().is_guaranteed() {
            "it reaches fewer replicas".to_owned()
        } else {
            "a read can be stale".to_owned()
        };
        let name = format!("{} at {}", if client == Client::Writer { "Write" } else { "Read" }, level.name());
        let replicas =
            if new.n_needed() == 0 { "a hint".to_owned() } else { pluralise(new.n_needed().into(), "replica") };
        Remedy::new(key, level.name(), name, principle).meaning(format!("Wait for {replicas}")).costing(cost)
    }

    /// Returns the weakest level at which a client's quorums overlap the other's.
    fn overlapping(&self, client: Client) -> Option<Level> {
        Level::ALL
            .into_iter()
            .find(|level| self.with_level(client, *level).scenario.cluster().overlap().is_guaranteed())
    }

    /// Returns the number of replies that a client would wait for at a level, without faults.
    fn n_needed_at(&self, client: Client, level: Level) -> u8 {
        self.with_level(client, level).scenario.cluster().healthy_plan(client, 0).n_needed()
    }

    /// Returns the levels that ask for no more replies than a client's own, with the common ones first.
    fn weaker_levels(&self, client: Client) -> Vec<(Client, Level)> {
        let n_needed_now = self.scenario.cluster().healthy_plan(client, 0).n_needed();
        let is_weaker =
            |level: &Level| client.levels().contains(level) && self.n_needed_at(client, *level) <= n_needed_now;

        let common = [Level::Quorum, Level::LocalQuorum, Level::One];
        let rare = [Level::Three, Level::Two, Level::LocalOne, Level::Any];
        common.into_iter().chain(rare).filter(is_weaker).map(|level| (client, level)).collect()
    }

    /// Returns each client's weakest level that gives an overlap, and QUORUM for writes if they now wait for less.
    fn stronger_levels(&self) -> Vec<(Client, Level)> {
        let clients = [Client::Reader, Client::Writer].into_iter();
        let mut levels: Vec<_> = clients.filter_map(|client| Some((client, self.overlapping(client)?))).collect();

        let n_needed_now = self.scenario.cluster().healthy_plan(Client::Writer, 0).n_needed();
        if self.n_needed_at(Client::Writer, Level::Quorum) > n_needed_now {
            levels.push((Client::Writer, Level::Quorum));
        }
        levels
    }

    fn fault(&self, source: Source, topology: &Topology) -> Fault {
        match source {
            Source::Initial(change) => {
                let notation = match change {
                    Change::Cut(region) => format!("cut={}", region_id(region)),
                    Change::Crash(part) => format!("down={}", topology.format_part(part)),
                    _ => change.to_string(),
                };
                Fault { at: Tick::ZERO, notation, name: self.fault_name(&change) }
            }
            Source::Lag => {
                let nodes: Vec<&str> = members(self.scenario.delayed).map(|id| topology.name(id)).collect();
                let notation = format!("lag={}", nodes.join(","));
                Fault { at: Tick::ZERO, notation, name: "the delayed writes".to_owned() }
            }
            Source::Event(index) => {
                let (at, change) = &self.scenario.events[index];
                let is_repeated = self.scenario.events.iter().filter(|(_, other)| other == change).count() > 1;
                let time = if is_repeated { format!(" at {}\u{a0}ms", ms(*at)) } else { String::new() };
                let notation = format!("{} {}", ms(*at), topology.format_change(change));
                Fault { at: *at, notation, name: self.fault_name(change) + &time }
            }
        }
    }

    fn fault_name(&self, change: &Change) -> String {
        match change {
            Change::Crash(part) => format!("the crash of {}", strings::part(*part, &self.scenario.final_topology())),
            Change::Cut(_) if self.scenario.topology.n_regions() == 2 => "the partition".to_owned(),
            Change::Cut(region) => format!("the partition of {}", strings::region(*region)),
            other => other.to_string(),
        }
    }
}

impl Rerun for StoreConfig {
    fn faults(&self, _: Names) -> Vec<Fault> {
        let topology = self.scenario.final_topology();
        sources(&self.scenario).into_iter().map(|source| self.fault(source, &topology)).collect()
    }

    fn without_fault(&self, index: usize) -> StoreConfig {
        self.edited(|scenario| match sources(scenario).into_iter().nth(index) {
            Some(Source::Initial(fault)) => {
                match fault {
                    Change::Crash(part) => scenario.faults.restart(part),
                    Change::Cut(region) => scenario.faults.heal(region, scenario.topology.n_regions()),
                    _ => {}
                }
                remove_repair(scenario, &fault, 0);
            }
            Some(Source::Event(index)) => {
                let (_, fault) = scenario.events.remove(index);
                remove_repair(scenario, &fault, index);
            }
            Some(Source::Lag) => scenario.delayed = 0,
            None => {}
        })
    }

    fn without_faults(&self) -> StoreConfig {
        self.edited(|scenario| {
            scenario.faults = Default::default();
            scenario.delayed = 0;
            scenario.events.retain(|(_, change)| matches!(change, Change::Follow(_) | Change::Join(_)));
        })
    }

    fn without_moves_after(&self, at: Tick) -> StoreConfig {
        self.edited(|scenario| scenario.events.retain(|(other, _)| *other <= at))
    }

    fn move_times(&self) -> Vec<Tick> {
        self.scenario.events.iter().map(|(at, _)| *at).collect()
    }

    fn with_moves_at(&self, new_time: &dyn Fn(Tick) -> Tick) -> StoreConfig {
        self.edited(|scenario| scenario.events.iter_mut().for_each(|(at, _)| *at = new_time(*at).min(TIME_MAX)))
    }

    fn with_seed_offset(&self, _: u64) -> StoreConfig {
        self.clone()
    }

    fn with_setting(&self, key: &str, value: &str) -> Option<StoreConfig> {
        let (_, level) = LEVELS.iter().find(|(_, level)| level.name() == value)?;
        Some(self.with_level(if key == "w" { Client::Writer } else { Client::Reader }, *level))
    }

    fn paused_at(&self, end: Tick) -> StoreConfig {
        StoreConfig { at: Some(end.min(TIME_MAX)), ..self.clone() }
    }

    fn in_force(&self, _: Tick) -> StoreConfig {
        self.clone()
    }
}

impl Explained for StoreConfig {
    fn names(&self) -> Names {
        strings::names(&self.scenario.final_topology())
    }

    fn facts(&self) -> Vec<Rc<RunFacts>> {
        vec![StoreRun::new(&self.scenario, self.now()).facts().clone()]
    }

    fn horizon(&self) -> Tick {
        let timeout = self.scenario.cluster().timeout();
        timeout + timeout
    }

    fn remedies(&self, case: &Case) -> Vec<Remedy> {
        let levels = match case.anomaly.kind {
            AnomalyKind::FailedWrite => self.weaker_levels(Client::Writer),
            AnomalyKind::FailedRead => self.weaker_levels(Client::Reader),
            AnomalyKind::NonMonotonicRead => vec![(Client::Reader, Level::All)],
            _ => self.stronger_levels(),
        };
        let principle = if case.anomaly.kind.is_failure() { WEAKER } else { STRONGER };
        levels.into_iter().map(|(client, level)| self.level_remedy(client, level, principle)).collect()
    }

    fn theorem(&self, case: &Case) -> Option<String> {
        let overlap = self.scenario.cluster().overlap();
        if case.anomaly.kind != AnomalyKind::StaleRead || !overlap.is_guaranteed() {
            return None;
        }
        Some(match overlap.shared_region {
            Some(region) if overlap.shared_w != overlap.shared_r => {
                format!(
                    "Reads and writes together need more replicas than {} has, so they overlap there.",
                    strings::region(region)
                )
            }
            Some(region) => {
                format!("Reads and writes both need a majority in {}, so they overlap there.", strings::region(region))
            }
            None => format!(
                "When R\u{a0}+\u{a0}W\u{a0}>\u{a0}N ({}\u{a0}+\u{a0}{}\u{a0}>\u{a0}{}), every read overlaps every saved write.",
                overlap.r, overlap.w, overlap.n
            ),
        })
    }

    fn rule(&self, case: &Case) -> Option<&'static str> {
        let is_hinted = |fact: &Fact| matches!(fact, Fact::Acknowledged(replies) if replies.servers == 0);
        match case.anomaly.kind {
            AnomalyKind::StaleRead if case.fact_list().any(is_hinted) => {
                Some("A hint is enough for ANY, and no read sees a hint until it has been handed off.")
            }
            AnomalyKind::StaleRead if !self.scenario.cluster().overlap().is_guaranteed() => {
                Some("These levels do not overlap, so a read can miss every replica that confirmed a write.")
            }
            _ if case.anomaly.is_refused => Some("A coordinator refuses a request whose level it cannot meet."),
            AnomalyKind::FailedRead => {
                Some("A read asks only as many replicas as its level needs. It times out if one of those goes silent.")
            }
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::why::explain_query;
    use faultline_model::partitioning::store::node_name;

    use super::*;

    #[test]
    fn a_write_that_no_replica_confirmed_is_explained_as_a_hint() {
        let stale =
            explain_query::<StoreConfig>("regions=1&nodes=3&w=any&r=all&down=eu&do=5 restart eu&at=20ms").remove(0);
        assert!(stale.moments[1].sentence.starts_with("The coordinator kept the 1 as a hint. That meets ANY"));
    }

    #[test]
    fn nodes_have_the_names_that_the_picture_gives_them() {
        for id in (0..).take_while(|id| node_name(*id) != "?") {
            assert_eq!(StoreConfig::default().names().server(id), node_name(id));
        }
        let timeout = explain_query::<StoreConfig>("do=30.7 cut eu&at=201ms").remove(0);
        assert!(timeout.moments[0].sentence.starts_with("H, J and L missed the 1"));
        let named = "tokens=n1:10,n2:40,n3:70&w=all&down=n2&at=20ms";
        let refusal = explain_query::<StoreConfig>(named).remove(0);
        assert!(refusal.moments.iter().any(|moment| moment.servers.contains(&"n2".to_owned())));
    }
}
