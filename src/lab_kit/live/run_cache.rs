//! Caches the simulated run behind live mode, and updates it optimistically.
//!
//! Each user action recomputes the run from the start. After a few minutes of playback that takes longer than a frame,
//! so the view does not wait: it first shows the cached run with the action overlaid. The two runs are identical up to
//! the action. The new run is computed once the browser has painted.

use std::cell::Cell;
use std::rc::Rc;

use faultline_model::tick::Tick;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::actions::{Deed, deeds_of};
use super::clock::Clock;
use super::lab::Living;
use super::view_model::Record;
use crate::lab_kit::sim::live_params::phases;
use crate::lab_kit::sim::scenario::Scripted;

/// Delay before recomputing, in milliseconds: one frame, so that the browser can paint the action.
const PAINT_MS: u32 = 20;
/// Minimum time to simulate beyond the playhead. A long run is simulated further ahead, and so recomputed less often.
const AHEAD: Tick = Tick(300_000);
/// The run is recomputed when less than this remains ahead of the playhead.
const KNOWN: Tick = Tick(60_000);
/// Later than any run.
pub const NEVER: Tick = Tick(u64::MAX);

/// The run to display, which may not reflect the latest user actions yet.
#[derive(Clone)]
pub struct Played {
    pub record: Rc<Record>,
    pub deeds: Rc<Vec<Deed>>,
    /// The time from which `model` lacks user actions; [`NEVER`] if it is up to date.
    pub known: Tick,
}

/// The current configuration and the most recently simulated run.
struct LivingRun<C> {
    config: C,
    deeds: Rc<Vec<Deed>>,
    computed: C,
    until: Tick,
    record: Rc<Record>,
}

impl<C: Living> LivingRun<C> {
    fn new(config: &C, now: Tick) -> LivingRun<C> {
        let config = lasting(config);
        let until = now + Tick(AHEAD.0 * C::WORDS.haste + now.0 / 8);
        let record = Rc::new(C::play(&phases(&config), until));
        LivingRun { deeds: Rc::new(deeds_of(&config)), computed: config.clone(), config, until, record }
    }

    /// Returns the run for `config`. With `allow_stale`, reuses the cached run if only the user actions differ.
    fn follow(&mut self, config: &C, now: Tick, can_wait: bool) -> Played {
        let config = lasting(config);
        if config != self.config {
            (self.deeds, self.config) = (Rc::new(deeds_of(&config)), config);
        }
        let known = same_until(&self.computed, &self.config);
        let is_there = self.until >= now + Tick(KNOWN.0 * C::WORDS.haste);
        match known {
            Some(known) if is_there && (can_wait || known == NEVER) => {
                Played { record: self.record.clone(), deeds: self.deeds.clone(), known }
            }
            _ => {
                *self = LivingRun::new(&self.config, now);
                Played { record: self.record.clone(), deeds: self.deeds.clone(), known: NEVER }
            }
        }
    }
}

/// Returns the run for `config`, simulated to a little beyond the clock's time.
#[hook]
pub fn use_played<C: Living>(config: &C, clock: &Clock) -> Played {
    let run = use_mut_ref(|| None::<LivingRun<C>>);
    let has_painted = use_memo((), |()| Cell::new(false));
    let timer = use_mut_ref(|| None::<Timeout>);
    let played = run.borrow_mut().get_or_insert_with(|| LivingRun::new(config, clock.now)).follow(
        config,
        clock.now,
        !has_painted.replace(false),
    );
    let mut timer = timer.borrow_mut();
    if played.known == NEVER {
        *timer = None;
    } else if timer.is_none() {
        let (clock, has_painted) = (clock.clone(), has_painted.clone());
        *timer = Some(Timeout::new(PAINT_MS, move || {
            has_painted.set(true);
            clock.redraw();
        }));
    }
    played
}

/// Strips the playhead and the current time, leaving only what determines the run.
fn lasting<C: Scripted>(config: &C) -> C {
    let mut run = config.timeless();
    run.script_mut().live.until = None;
    run
}

/// Returns the time of the first user action that only one configuration has, or `None` if they differ in anything
/// else.
fn same_until<C: Scripted>(one: &C, other: &C) -> Option<Tick> {
    if one == other {
        return Some(NEVER);
    }
    let rest = |config: &C| {
        let mut rest = config.clone();
        rest.script_mut().steps.clear();
        rest.script_mut().live.changes.clear();
        rest
    };
    let is_rest_same = rest(one) == rest(other);
    let (one, other) = (one.script(), other.script());
    let steps = first_difference(&one.steps, &other.steps, |step| step.at);
    let changes = first_difference(&one.live.changes, &other.live.changes, |change| change.at);
    is_rest_same.then_some(steps.min(changes))
}

/// Returns the time of the first element at which two lists differ.
fn first_difference<T: PartialEq>(one: &[T], other: &[T], at: fn(&T) -> Tick) -> Tick {
    let n_same = one.iter().zip(other).take_while(|(one, other)| one == other).count();
    one.get(n_same).into_iter().chain(other.get(n_same)).map(at).min().unwrap_or(NEVER)
}

/// Cache checks shared by the tests of every live lab.
#[cfg(test)]
pub mod testing {
    use super::*;
    use crate::lab_kit::live::lab::begin_so;
    use crate::lab_kit::live::view_model::Felt;
    use crate::lab_kit::sim::live_params::begin;

    /// Serialises what is visible before a time: client results, delivered messages and stored values.
    fn seen(record: &Record, before: Tick) -> String {
        let felt = record.felt.iter().filter(|felt| felt.heard < before);
        let felt = felt.map(|Felt { row, asked, heard, feeling, values, .. }| (row, asked, heard, feeling, values));
        let mut seen = format!("{:?}\n", felt.collect::<Vec<_>>());
        for panel in &record.panels {
            let hops = panel.hops.iter().filter(|hop| hop.lost.unwrap_or(hop.due) < before);
            seen +=
                &format!("{:?}\n", hops.map(|hop| (hop.from, hop.to, hop.sent, hop.due, hop.lost)).collect::<Vec<_>>());
            for at in (0..before.0).step_by(1_000) {
                let held = panel.servers.iter().filter_map(|server| server.at(Tick(at)));
                let held = held.map(|server| (server.is_down, server.cards.iter().flatten().map(|card| card.value)));
                seen += &format!(
                    "{:?}\n",
                    held.map(|(is_down, cards)| (is_down, cards.collect::<Vec<_>>())).collect::<Vec<_>>()
                );
            }
        }
        seen
    }

    /// Asserts that the optimistic run matches the real one up to the action, and that the recomputed run matches a
    /// replay of its URL.
    pub fn check_what_is_kept<C: Living>() {
        for goal in C::GOALS {
            let (config, _) = begin_so::<C>(goal.solution);
            let deeds = deeds_of(&config);
            let now = deeds[0].at;
            let mut run = LivingRun::new(&begin::<C>(), now);
            let shown = run.follow(&config, now, true);
            assert_eq!((shown.known, &*shown.deeds), (now, &deeds), "{}", goal.solution);
            let later = run.follow(&config, now, false);
            assert_eq!(later.known, NEVER);
            assert_eq!(seen(&shown.record, now), seen(&later.record, now), "{}", goal.solution);
            let linked = C::from_query(&config.to_query()).0;
            let linked = C::play(&phases(&linked), run.until);
            assert_eq!((later.record.fingerprint)(), (linked.fingerprint)(), "{}", goal.solution);
        }
    }
}
