//! State of one replication strategy at an instant: each client's latest request and each replica's stored values.

use faultline_model::checks::Property;
use faultline_model::history::Operation;
use faultline_model::ids::{Endpoint, OpId};
use faultline_model::protocol::Holding;
use faultline_model::tick::Tick;

use super::settings::SITES;
use super::strings;
use crate::lab_kit::sim::panels::held_lines;
use crate::lab_kit::sim::replay::System;
use crate::viz::cluster::state::ClusterState;
use crate::viz::cluster::{outdated, speech};

/// State of all data centres at one instant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Moment {
    pub cities: Vec<City>,
}

/// A data centre: one replica and its client.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct City {
    /// The local client that made the latest request.
    pub client: u8,
    pub asked: Option<Asked>,
    pub server: Server,
}

/// A client's latest request, or its lost write.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Asked {
    pub from: Tick,
    /// Time of the response or of the client's timeout. `None` while the request is pending.
    pub until: Option<Tick>,
    pub feeling: Feeling,
    /// `Write x=2`, `Saved x=2`, `x=2 is lost`.
    pub says: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Feeling {
    Waits,
    Fine,
    /// Failed or timed out.
    Unanswered,
    /// A stale read or a lost write.
    Wronged,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Server {
    pub is_up: bool,
    pub leads: bool,
    pub is_slow: bool,
    /// The servers that it cannot reach.
    pub cut_from: Vec<u8>,
    pub held: Vec<Held>,
}

/// A value stored on a replica.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Held {
    /// `x=2`; where a run has one key, `2`.
    pub text: String,
    /// Whether another server has a newer one.
    pub is_old: bool,
}

impl Asked {
    /// How long it has taken up to a time.
    pub fn waited(&self, at: Tick) -> Tick {
        Tick(self.until.unwrap_or(at).0.min(at.0).saturating_sub(self.from.0))
    }
}

impl Moment {
    pub fn of(system: &System, at: Tick) -> Moment {
        let (recording, state) = (system.film.recording(), ClusterState::on(&system.film, at));
        let holdings = (system.held_at)(at);
        // Hints are stored for another replica and do not serve reads.
        let served = |(held, is_up): &(Vec<Holding>, bool)| {
            (held.iter().filter(|holding| !holding.is_hint).cloned().collect(), *is_up)
        };
        let lines = held_lines(&holdings.iter().map(served).collect::<Vec<_>>());
        let old = outdated(recording, &lines, at);
        let operations = recording.operations();
        let has_one_key = operations.iter().all(|operation| operation.key == operations[0].key);
        let held = |line: &String| {
            let value = line.split_once('=').filter(|_| has_one_key).map_or(line.as_str(), |(_, value)| value);
            Held { text: value.replace(['{', '}'], ""), is_old: old.contains(line) }
        };
        let server = |id: u8| {
            let own = &state.replicas[usize::from(id)];
            let me = Endpoint::Replica(id);
            let is_cut = |other: &u8| {
                let other = Endpoint::Replica(*other);
                state.is_cut(me, other) || state.is_cut(other, me)
            };
            Server {
                is_up: own.is_up,
                leads: own.is_up && own.term.is_some(),
                is_slow: own.slow > Tick::ZERO,
                cut_from: (0..SITES).filter(|other| *other != id).filter(is_cut).collect(),
                held: lines[usize::from(id)].iter().map(held).collect(),
            }
        };
        let city = |id: u8| {
            let last = last_asked(system, &holdings, id, at);
            let asked = last.map(|operation| asked(system, &holdings, operation, at));
            City { client: last.map_or(id, |operation| operation.client), asked, server: server(id) }
        };
        Moment { cities: (0..SITES).map(city).collect() }
    }
}

/// Returns a site's latest lost write, or else its latest request.
fn last_asked<'a>(system: &'a System, held: &[(Vec<Holding>, bool)], city: u8, at: Tick) -> Option<&'a Operation> {
    let operations = system.film.recording().operations().iter().rev();
    let own = || operations.clone().filter(|operation| operation.client % SITES == city && operation.invoked <= at);
    own().find(|operation| is_lost(system, held, operation, at)).or_else(|| own().next())
}

/// Whether a write was confirmed, and no server that is up has it any more or will have it again.
fn is_lost(system: &System, held: &[(Vec<Holding>, bool)], write: &Operation, at: Tick) -> bool {
    let is_told = write.returned.is_some_and(|returned| returned <= at);
    is_told && !is_held(held, write.id) && has_broken(system, Property::NoAckedWriteLost, write.id)
}

fn is_held(held: &[(Vec<Holding>, bool)], write: OpId) -> bool {
    held.iter().any(|(holdings, is_up)| *is_up && holdings.iter().any(|holding| holding.write == write))
}

/// Returns whether an operation violated `property`. Always false until the run has been checked.
fn has_broken(system: &System, property: Property, op: OpId) -> bool {
    let violations = system.experiment.judged(property).map_or(&[][..], |verdict| verdict.violations.as_slice());
    violations.iter().any(|violation| violation.operations.first() == Some(&op))
}

fn asked(system: &System, held: &[(Vec<Holding>, bool)], operation: &Operation, at: Tick) -> Asked {
    let Operation { id, invoked: from, .. } = *operation;
    let until = operation.returned.filter(|returned| *returned <= at);
    let utterance = speech(operation, until.is_some());
    let (feeling, says) = match until {
        None => (Feeling::Waits, utterance),
        Some(_) if !operation.outcome.is_answer() => (Feeling::Unanswered, utterance),
        Some(_) if is_lost(system, held, operation, at) => (Feeling::Wronged, strings::lost(operation)),
        Some(_) if has_broken(system, Property::NoStaleRead, id) => (Feeling::Wronged, strings::old(&utterance)),
        Some(_) => (Feeling::Fine, replaced(system, held, operation).unwrap_or(utterance)),
    };
    Asked { from, until, feeling, says }
}

/// Describes a write that a later write superseded, in an order on which all replicas agree.
fn replaced(system: &System, held: &[(Vec<Holding>, bool)], write: &Operation) -> Option<String> {
    // Until the run has been checked, a superseded write cannot be told from a lost one.
    system.experiment.judged(Property::NoAckedWriteLost)?;
    if !write.action.is_write() || is_held(held, write.id) {
        return None;
    }
    let up = held.iter().filter(|(_, is_up)| *is_up).flat_map(|(holdings, _)| holdings);
    let newest = up.filter(|holding| holding.key == write.key && !holding.is_hint).max_by_key(|it| it.write.0)?;
    Some(strings::replaced(write, &newest.value))
}

#[cfg(test)]
mod tests {
    use super::super::run::FamiliesRun;
    use super::super::settings::FamiliesConfig;
    use super::*;
    use crate::lab_kit::setting::Config;

    /// Returns the clients' labels at the end of a run, one line per strategy.
    fn last_words(query: &str) -> Vec<String> {
        let config = FamiliesConfig::from_query(&crate::platform::query::from_readable(query)).0;
        let systems = FamiliesRun::of(&config).systems(&config);
        let line = |system: &System| {
            system.experiment.verdicts();
            let moment = Moment::of(system, system.film.end());
            let people = moment.cities.iter().map(|city| match &city.asked {
                Some(asked) => format!("{} ms {}", asked.waited(Tick(u64::MAX)).0 / 1_000, asked.says),
                None => "-".to_owned(),
            });
            people.collect::<Vec<_>>().join("; ")
        };
        systems.iter().map(line).collect()
    }

    #[test]
    fn without_one_order_a_confirmed_write_is_lost() {
        let expected = [
            "84 ms x=2, then 3; -; 165 ms Saved x=3",
            "2 ms x=2 is lost; -; 2 ms Saved x=3",
            "84 ms x=2 is lost; -; 84 ms Saved x=3",
        ];
        assert_eq!(last_words("do=0 write c0 x=2;0 write c2 x=3"), expected);
    }

    #[test]
    fn without_its_leader_a_cluster_answers_nobody() {
        let expected = ["-; 490 ms No answer; 490 ms No answer", "-; 2 ms Saved x=2; 2 ms Saved y=3"];
        assert_eq!(last_words("do=0 crash r0;10 write c1 x=2;10 write c2 y=3")[..2], expected);
    }
}
