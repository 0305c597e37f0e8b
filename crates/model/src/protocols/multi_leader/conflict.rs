//! Conflict detection and resolution for multi-leader replication.
//!
//! Each leader numbers the writes that it accepts. A version carries the version vector that it builds on, so two
//! versions of a key are ordered, equal or *concurrent*. Concurrent versions conflict.
//!
//! A leader serialises its own writes, so they never conflict with each other. A write replaces the leader's value. If
//! there are siblings, it replaces those that its client has read and leaves the rest. Adds, withdrawals and increments
//! build on the leader's single value; with siblings, on the leader's own or else the first.
//!
//! Causal histories are transitively closed: a version's vector includes everything that its predecessors built on.
//! Replicas that received the same versions therefore converge, whatever the order of arrival.

use std::rc::Rc;

use super::versions::{self, Conflicts, Version, Versions};
use super::{Entry, KeyState, MultiLeader, Note, Replica};
use crate::protocols::counter_crdt::CounterCrdt;
use crate::protocols::discards::Merge;
use crate::protocols::version::{Dot, Stamp, VersionVector};
use crate::sim::history::{Command, Outcome, Value};
use crate::sim::protocol::{Answer, Origin, Outbox, Request};
use crate::units::ids::ShortStr;
use crate::units::tick::Tick;

/// The state that a write builds on.
struct WriteBase {
    /// The versions that it supersedes.
    past: VersionVector,
    /// The previous value.
    value: Option<Value>,
    counter: Option<CounterCrdt>,
}

impl MultiLeader {
    /// Accepts a client's write: applies it, replicates it and responds.
    pub(super) fn accept_write(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        let is_duplicate = replica.accepted.contains(&request.op);
        if is_duplicate {
            return;
        }
        replica.accepted.push(request.op);

        let me = replica.id;
        let item = replica.item(request.key);
        let stored = item.versions.clone();
        let base = self.write_base(item, me, request);
        let built_on: Versions = stored.iter().filter(|version| base.past.contains(version.dot)).cloned().collect();
        let builds_on_all = built_on.len() == stored.len();
        let seen = versions::read_values(&built_on, if builds_on_all { self.merged_value(&stored) } else { None });

        let mut context = request.context;
        let outcome = match request.action.apply(base.value.as_ref()) {
            Some(value) => {
                replica.origins.push(Origin::new(request.op, built_on.iter().map(|version| version.op)));
                replica.n_writes += 1;
                let dot = Dot { replica: me, counter: replica.n_writes };
                let version = self.new_version(request, &base, value, dot, out.clock);
                context.join(&version.vector());
                self.apply(replica, Entry { key: request.key, version }, out);
                Outcome::Done(seen)
            }
            None => {
                context.join(&versions::context(&built_on));
                Outcome::Declined(seen)
            }
        };
        out.answer(request.client, Answer { op: request.op, outcome, context });
    }

    /// Creates the version of a write. If the write updates a counter, the counter's value replaces `value`.
    fn new_version(&self, request: &Request, base: &WriteBase, value: Value, dot: Dot, clock: Tick) -> Version {
        let counter = self.updated_counter(&request.action, base, dot);
        Version {
            value: counter.map_or(value, |counter| Value::Number(counter.value())),
            op: request.op,
            dot,
            past: base.past,
            stamp: Stamp { clock, replica: dot.replica },
            counter: counter.map(Rc::new),
        }
    }

    /// Applies a local write and replicates it.
    fn apply(&self, replica: &mut Replica, entry: Entry, out: &mut Outbox<Self>) {
        let Entry { key, version } = &entry;
        out.note(Note::Accepts { key: *key, version: version.clone(), conflicts: self.conflicts });
        replica.item(*key).own = version.vector();
        self.absorb(replica, *key, version, out);
        let me = replica.id;
        self.replicate(replica, me, &Rc::new(entry), out);
    }

    /// Determines the state that a request builds on.
    fn write_base(&self, item: &KeyState, me: u8, request: &Request) -> WriteBase {
        let stored = &item.versions;
        let merged = self.merged_value(stored);
        let mut past = item.own;
        let mut value = None;
        let mut counter = None;
        if stored.len() == 1 || merged.is_some() {
            past.join(&versions::context(stored));
            counter = merged_counter(stored);
            value = merged.or_else(|| stored.first().map(|version| version.value.clone()));
        } else if !matches!(request.action, Command::Write(_))
            && let Some(chosen) = stored.iter().find(|version| version.dot.replica == me).or(stored.first())
        {
            past.join(&chosen.vector());
            value = Some(chosen.value.clone());
            counter = chosen.counter.as_deref().copied();
        }
        if matches!(request.action, Command::Write(_)) {
            past.join(&request.context);
        }
        // A value without a counter starts one whose base is the existing write.
        let counter = counter.or_else(|| stored.first().map(|version| CounterCrdt::new(Some(version.dot), 0)));
        WriteBase { past, value, counter }
    }

    /// Returns the counter CRDT after a write, if conflicts are merged and the write is numeric.
    fn updated_counter(&self, action: &Command, base: &WriteBase, dot: Dot) -> Option<CounterCrdt> {
        let add = |amount: i64| {
            let mut counter = base.counter.unwrap_or_default();
            counter.add(self.site_of(dot.replica), dot.counter, amount);
            counter
        };
        let counter = match action {
            Command::Write(Value::Number(number)) => CounterCrdt::new(Some(dot), *number),
            Command::Increment(amount) => add((*amount).into()),
            Command::Withdraw(amount) => add(-i64::from(*amount)),
            _ => return None,
        };
        (self.conflicts == Conflicts::Merge).then_some(counter)
    }

    /// Applies a replicated write. Only leaders log conflicts.
    pub(super) fn receive(&self, replica: &mut Replica, entry: &Entry, out: &mut Outbox<Self>) {
        if !self.is_leader(replica.id) {
            self.store(replica, entry.key, &entry.version, out.now);
            return;
        }
        for stored in replica.item(entry.key).versions.iter() {
            out.note(Note::Compares { key: entry.key, new: entry.version.clone(), held: stored.clone() });
        }
        self.absorb(replica, entry.key, &entry.version, out);
    }

    /// Merges a version into those of a key, and returns whether they changed.
    fn store(&self, replica: &mut Replica, key: ShortStr, version: &Version, now: Tick) -> bool {
        let stored = &mut replica.item(key).versions;
        let before = stored.clone();
        let arrived = std::slice::from_ref(version);
        let is_changed = versions::absorb(stored, arrived, self.conflicts, &mut |_, _| {});

        if self.conflicts == Conflicts::LastWriteWins {
            let after = stored.clone();
            replica.discards.record(replica.id, now, Merge { before: &before, arrived, after: &after });
        }
        is_changed
    }

    /// Merges a version and logs how any conflict was resolved.
    fn absorb(&self, replica: &mut Replica, key: ShortStr, version: &Version, out: &mut Outbox<Self>) {
        let before = replica.item(key).versions.clone();
        let is_changed = self.store(replica, key, version, out.now);
        let item = replica.item(key);
        if self.conflicts == Conflicts::LastWriteWins {
            let stored = before.first().filter(|stored| stored.dot != version.dot);
            let Some((kept, lost)) =
                stored.map(|stored| if is_changed { (version, stored) } else { (stored, version) })
            else {
                return;
            };
            if !kept.replaces(lost) {
                out.note(Note::Drops { key, kept: kept.clone(), dropped: lost.clone() });
            }
        } else if is_changed && item.versions.len() > 1 {
            out.note(match self.merged_value(&item.versions) {
                Some(value) => Note::Merges { key, value },
                None => Note::KeepsSiblings { key, values: item.versions.clone() },
            });
        }
    }

    /// Returns the merged value of several versions, if merging is enabled and their types allow it.
    pub(super) fn merged_value(&self, versions: &[Version]) -> Option<Value> {
        if self.conflicts != Conflicts::Merge || versions.len() < 2 {
            return None;
        }
        let sum = || merged_counter(versions).map(|counter| Value::Number(counter.value()));
        sum().or_else(|| union(versions))
    }
}

/// Merges the versions' counters, if all have one and share a base write.
fn merged_counter(versions: &[Version]) -> Option<CounterCrdt> {
    let (first, others) = versions.split_first()?;
    let first = first.counter.as_deref().copied();
    others.iter().fold(first, |sum, version| sum?.merge(version.counter.as_deref()?))
}

/// Returns the union of the values, if all are strings or sets.
fn union(versions: &[Version]) -> Option<Value> {
    let mut all = Value::Set(Rc::from([]));
    for version in versions {
        let Value::Set(old) = &all else { return None };
        all = match &version.value {
            Value::Word(word) => Value::union(old, &[*word]),
            Value::Set(words) => Value::union(old, words),
            Value::Number(_) => return None,
        };
    }
    Some(all)
}
