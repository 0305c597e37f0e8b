//! The sentences and labels of the picture of the slots.

use faultline_model::topics::caching::EvictionPolicy;
use faultline_model::topics::caching::cache_aside::{Entry, Read, Step};
use faultline_platform::content::strip_terms;
use faultline_platform::format::{counted, join_words, milliseconds, pluralise, whole_seconds};

use super::Options;
use crate::run::slots::{Outcome, Score, SlotsMoment, SlotsRun};
use crate::strings::policy_name;

/// Names a key within a sentence: "the cat", "key 4".
pub fn noun(run: &SlotsRun, key: u32) -> String {
    format!("{} {}", if run.has_photos { "the" } else { "key" }, run.name(key))
}

/// Says what the latest operation did. It may link glossary terms.
pub fn caption(moment: SlotsMoment, options: &Options) -> String {
    if options.is_asking {
        return situation(moment);
    }
    let Some(step) = moment.step() else { return situation(moment) };

    let name = noun(moment.run, step.key);
    match step.read {
        None => edit(step, &name),
        Some(Read { n_users: 1, .. }) if !moment.is_done() => format!("Ana asks for {name}."),
        Some(Read { n_users, .. }) if !moment.is_done() => format!("{n_users} users ask for {name} at once."),
        Some(read) => {
            let mut sentences = vec![result(read, &name, moment.version(step.key))];
            sentences.extend(eviction(moment));
            if options.compares {
                sentences.extend(difference(moment));
            }
            sentences.join(" ")
        }
    }
}

/// Says what the cache holds, and before the first of the typed requests what they are.
fn situation(moment: SlotsMoment) -> String {
    let run = moment.run;
    if moment.step().is_some() || run.has_photos {
        return contents(moment);
    }
    let requests: Vec<&str> = run.steps(moment.policy).iter().map(|step| run.name(step.key)).collect();
    format!("The cache is empty. The requests to come: {}.", requests.join(" "))
}

fn contents(moment: SlotsMoment) -> String {
    let name = |entry: &Entry| noun(moment.run, entry.key);
    match moment.entries() {
        [] => "The cache is empty.".to_owned(),
        entries => format!("The cache holds {}.", join_words(&entries.iter().map(name).collect::<Vec<_>>(), "and")),
    }
}

fn edit(step: &Step, name: &str) -> String {
    let effect = match step.removed {
        Some(_) => "The edit invalidates the cached copy.",
        None if step.entries.iter().any(|entry| entry.key == step.key) => "The cached copy is now stale.",
        None => "The cache has no copy of it.",
    };
    format!("The database has a new version of {name}. {effect}")
}

fn result(read: Read, name: &str, latest_version: u32) -> String {
    let Read { n_users, version, n_timeouts, .. } = read;
    match Outcome::of(read) {
        Outcome::Hit if n_users == 1 => format!("A hit: {name} comes from the cache."),
        Outcome::Hit => format!("All {n_users} requests hit: {name} comes from the cache."),
        Outcome::StaleHit => format!(
            "The cache returns version {version} of {name}, but the database has version {latest_version}: a \
             [stale read](term:stale-read)."
        ),
        Outcome::Miss if n_users == 1 => format!("A miss: {name} comes from the database."),
        Outcome::Miss => format!("All {n_users} requests miss, but they share one query."),
        Outcome::Stampede => {
            format!(
                "All {n_users} requests query the database, and {n_timeouts} time out: a [stampede](term:stampede)."
            )
        }
    }
}

/// Says what a read evicted.
fn eviction(moment: SlotsMoment) -> Option<String> {
    let entry = moment.step()?.removed?;
    Some(format!("{} evicts {}.", policy_name(moment.policy), noun(moment.run, entry.key)))
}

/// Says what the rival policy did with a read, if that is something else.
fn difference(moment: SlotsMoment) -> Option<String> {
    let rival = moment.rival();
    if rival.is_miss() != moment.is_miss() {
        let outcome = if rival.is_miss() { "miss" } else { "hit" };
        return Some(format!("With {}, it is a {outcome}.", policy_name(rival.policy)));
    }

    let evicted = |moment: SlotsMoment| Some(moment.step()?.removed?.key);
    if evicted(rival) == evicted(moment) { None } else { eviction(rival) }
}

/// Returns the picture's text alternative.
pub fn describe(moment: SlotsMoment, options: &Options) -> String {
    let mut sentences = vec![format!("A cache with {} in front of a database.", pluralise(moment.run.n_slots, "slot"))];
    sentences.push(contents(moment));
    if moment.step().is_some() && !options.is_asking {
        sentences.push(strip_terms(&caption(moment, options)));
    }
    let policies = [Some(moment), options.compares.then(|| moment.rival())];
    for moment in policies.into_iter().flatten().filter(|moment| !moment.finished().is_empty()) {
        let Score { n_hits, n_requests } = Score::new(moment.finished());
        let requests = pluralise(n_requests as usize, "request");
        sentences.push(format!("{} in {requests}.", policy_hits(moment.policy, n_hits)));
    }
    sentences.join(" ")
}

/// Returns the accessible name of a "get" button.
pub fn request_label(run: &SlotsRun, key: u32, n_users: u32) -> String {
    match n_users {
        1 => format!("Get {}", noun(run, key)),
        _ => format!("Get {} for {n_users} users", noun(run, key)),
    }
}

/// Says how a policy's entries are arranged.
pub fn order(policy: EvictionPolicy) -> &'static str {
    match policy {
        EvictionPolicy::Lru => "sorted by last use",
        EvictionPolicy::Fifo | EvictionPolicy::Sieve => "sorted by age",
        EvictionPolicy::Lfu => "sorted by uses",
        EvictionPolicy::Clock | EvictionPolicy::S3Fifo => "in queue order",
        EvictionPolicy::Belady => "sorted by next use",
    }
}

/// Labels the cache's answer to a read: "miss", "12 hits".
pub fn lookup_label(read: Read) -> String {
    let [one, many] = match Outcome::of(read) {
        Outcome::Hit => ["hit", "hits"],
        Outcome::StaleHit => ["stale hit", "stale hits"],
        Outcome::Miss | Outcome::Stampede => ["miss", "misses"],
    };
    if read.n_users == 1 { one.to_owned() } else { format!("{} {many}", read.n_users) }
}

pub fn timeouts(read: Read) -> String {
    format!("{} of {} time out", read.n_timeouts, read.n_users)
}

/// Labels an operation with its response time.
pub fn timed_result(step: &Step) -> String {
    match step.read {
        None if step.removed.is_some() => "edited and invalidated".to_owned(),
        None => "edited".to_owned(),
        Some(read) if read.n_timeouts > 0 => format!("{} at {}", timeouts(read), whole_seconds(read.response_time)),
        Some(read) => format!("{}: {}", lookup_label(read), milliseconds(read.response_time)),
    }
}

/// Labels an operation in one word.
pub fn short_result(step: &Step) -> &'static str {
    match step.read.map(Outcome::of) {
        None => "edit",
        Some(Outcome::Hit) => "hit",
        Some(Outcome::StaleHit) => "stale",
        Some(Outcome::Miss) => "miss",
        Some(Outcome::Stampede) => "late",
    }
}

/// Formats a policy's hits: "LRU: 2 hits".
pub fn policy_hits(policy: EvictionPolicy, n_hits: u32) -> String {
    format!("{}: {}", policy_name(policy), counted(n_hits.into(), "hit", "hits"))
}
