//! Seeded queries for a lab. Each setting's values come from its control, or else from the lab's known links.

use std::collections::BTreeSet;

use faultline_lab_kit::settings::setting::{Config, Control, Setting};
use faultline_model::units::prng::{SimRng, stream};
use faultline_platform::content;
use faultline_platform::number::Quantity;
use faultline_platform::query::encode_query;
use rand::RngExt;
use rand::seq::IndexedRandom;

use super::faults;
use crate::links;
use crate::page::offered_values;

const INTEGERS: &[&str] = &["0", "1", "2", "3", "7", "20", "100", "1000"];
const DURATIONS: &[&str] = &["0ms", "1ms", "2ms", "5ms", "20ms", "100ms", "1s", "5s", "30s", "1h", "1d"];
const PERCENTAGES: &[&str] = &["0", "1%", "10", "50", "90", "99", "99.9", "100"];
/// How often a value is drawn again if the setting rejects it or already has it.
const N_DRAWS: usize = 30;
/// How many links of the corpus supply values. New links are appended, so new content does not reshuffle the cases.
const N_CORPUS_LINKS: usize = 1_484;

/// Picks one of several items.
pub fn pick<T: Clone>(items: &[T], rng: &mut SimRng) -> T {
    items.choose(rng).expect("there is a choice").clone()
}

pub struct Generator<C> {
    known: Vec<C>,
    varied: BTreeSet<&'static str>,
}

impl<C: Config> Default for Generator<C> {
    fn default() -> Generator<C> {
        let links = [links::pinned(C::LAB), links::in_corpus(C::LAB, N_CORPUS_LINKS)].concat();
        Generator { known: links.iter().map(|link| C::from_query(link).0).collect(), varied: BTreeSet::new() }
    }
}

impl<C: Config> Generator<C> {
    fn settings() -> impl Iterator<Item = &'static Setting<C>> + Clone {
        C::SETTINGS.iter().filter(|row| !row.label.is_empty())
    }

    fn row(key: &str) -> Option<&'static Setting<C>> {
        C::SETTINGS.iter().find(|row| row.key == key)
    }

    /// Returns the keys of the settings that have had only their default so far.
    pub fn unvaried(&self) -> impl Iterator<Item = &'static str> {
        Self::settings().map(|row| row.key).filter(|key| !self.varied.contains(key))
    }

    /// Returns the query of a case. The cases take turns to change each setting, and change others at random.
    pub fn query(&mut self, number: usize) -> String {
        let rng = &mut stream(number as u64, "laws", C::LAB);
        let has_cluster = Self::row("live").is_some();
        let is_live = has_cluster && rng.random_bool(0.7);
        let mut config = match has_cluster {
            true if is_live => C::from_query(&pick(&live_queries(C::LAB), rng)).0,
            false if rng.random_bool(0.4) => pick(&self.known, rng),
            _ => C::default(),
        };
        let share = pick(&[0.1, 0.25, 0.5], rng);
        let turn = number % Self::settings().count();
        for (nth, row) in Self::settings().enumerate() {
            if nth == turn || rng.random_bool(share) {
                self.vary(row, &mut config, rng);
            }
        }
        if has_cluster {
            self.add_scenario(&mut config, is_live, rng);
        } else if C::LAB == "store" {
            faults::add_store_events(&mut config, rng);
        }
        let default = C::default();
        let is_varied = |row: &&Setting<C>| row.value.write(&config) != row.value.write(&default);
        self.varied.extend(Self::settings().filter(is_varied).map(|row| row.key));
        config.clear_fingerprint();
        config.to_query()
    }

    fn vary(&self, row: &Setting<C>, config: &mut C, rng: &mut SimRng) {
        let before = row.value.write(config);
        let values = self.values(row, config, rng);
        for _ in 0..N_DRAWS {
            // Most mistakes are at the ends of a range.
            let index =
                pick(&[0, values.len() - 1, rng.random_range(..values.len()), rng.random_range(..values.len())], rng);
            if values[index] != before && row.value.read(config, &values[index]).is_ok() {
                return;
            }
        }
    }

    /// Returns values to try for a setting. It may reject some of them.
    pub fn values(&self, row: &Setting<C>, config: &C, rng: &mut SimRng) -> Vec<String> {
        let control = row.value.control(config);
        if let Some(offered) = offered_values(&control).filter(|offered| !offered.is_empty()) {
            return offered;
        }
        let typed = match (control, C::LAB, row.key) {
            (_, "quorum", "votes") => return vec![votes(rng)],
            (_, "quorum", "reads" | "writes") => return vec![sets(rng)],
            (_, "quorum", "rtt") => return vec![round_trips(rng)],
            (Control::Seed, ..) => return vec![rng.random_range(2..1_000).to_string()],
            (Control::Examples { examples, .. }, ..) => examples.iter().map(|(value, _)| *value).collect(),
            (Control::Number(Quantity::Duration), ..) => DURATIONS.to_vec(),
            (Control::Number(Quantity::Percent | Quantity::Availability), ..) => PERCENTAGES.to_vec(),
            _ => INTEGERS.to_vec(),
        };
        let known: BTreeSet<String> = self.known.iter().map(|known| row.value.write(known)).collect();
        let mut values: Vec<String> = typed.into_iter().map(str::to_owned).collect();
        let middle = values.len() / 2;
        values.splice(middle..middle, known);
        values
    }

    /// Replaces a cluster's steps, and may change a setting in the middle of a live run.
    fn add_scenario(&self, config: &mut C, is_live: bool, rng: &mut SimRng) {
        let value = |key: &str| Self::row(key).expect(key).value.write(config);
        let length_ms = if C::LAB == "membership" { 3_000 } else { 500 };
        let steps = faults::steps(faults::n_servers(C::LAB, is_live, &value), length_ms, is_live, rng);
        set(config, "do", &steps).expect("the steps are valid");
        if !is_live {
            return;
        }
        set(config, "live", &format!("{length_ms}ms")).expect("the length is valid");
        for _ in 0..pick(&[0, 0, 0, N_DRAWS], rng) {
            let row = pick(&Self::settings().collect::<Vec<_>>(), rng);
            let value = pick(&self.values(row, config, rng), rng);
            let at_ms = rng.random_range(0..length_ms / 10) * 10;
            if set(config, "set", &format!("{at_ms}ms {}={value}", row.key)).is_ok() {
                return;
            }
        }
    }
}

/// Returns the queries of a lab's initial live runs. Play's may have another workload than `live=on`.
fn live_queries(lab: &str) -> [String; 2] {
    ["live=on".to_owned(), encode_query(&content::exercises(lab).play.scene.query)]
}

pub fn set<C: Config>(config: &mut C, key: &str, value: &str) -> Result<(), String> {
    Generator::<C>::row(key).expect(key).value.read(config, value)
}

fn votes(rng: &mut SimRng) -> String {
    let votes: Vec<&str> = (0..rng.random_range(1..=6)).map(|_| pick(&["0", "1", "1", "2", "3"], rng)).collect();
    votes.join(" ")
}

fn round_trips(rng: &mut SimRng) -> String {
    let times: Vec<&str> = (0..rng.random_range(1..=4)).map(|_| pick(&["1", "4", "4", "12.5", "70"], rng)).collect();
    times.join(" ")
}

fn sets(rng: &mut SimRng) -> String {
    let n_sets = rng.random_range(1..=4);
    let sets: Vec<String> =
        (0..n_sets).map(|_| faultline_model::protocols::quorum_system::letters(rng.random_range(1..32))).collect();
    sets.join(" | ")
}
