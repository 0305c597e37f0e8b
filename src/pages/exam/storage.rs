//! Persists the exam in progress in localStorage, syncs it between tabs and runs its timer.
//!
//! The attempt is stored as one line-based text under the rules in `study::progress::storage`: unreadable lines are
//! quarantined, and a text from a newer version is left untouched.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::timers::callback::Interval;
use yew::prelude::*;

use crate::platform::browser::{self, storage};
use crate::study::exam::{Attempt, ExamConfig, QuestionSet};
use crate::study::progress::storage::{EXAM, LoadReport, LocalStorage, Storage};
use crate::study::progress::storage_events::use_storage_refresh;

/// Timer interval in milliseconds.
const TICK_MS: u32 = 1_000;
/// Number of timer ticks between saves.
const TICKS_PER_SAVE: u64 = 5;

/// Handle for reading and updating the stored exam attempt.
#[derive(Clone)]
pub struct AttemptHandle {
    /// The attempt at the exam in the URL, if one was started, aligned with the current questions.
    pub current: Rc<Option<Attempt>>,
    /// An attempt at a different exam.
    pub other: Rc<Option<Attempt>>,
    /// False if saving failed, in which case the attempt is lost when the page closes.
    pub is_persisted: bool,
    state: UseReducerDispatcher<AttemptState>,
    limit_ms: u64,
}

#[derive(Clone, PartialEq)]
struct AttemptState {
    attempt: Option<Attempt>,
    is_persisted: bool,
}

thread_local! {
    /// The last attempt that could not be saved. It survives navigation within the site, so the student can look
    /// something up and return.
    static UNSAVED: RefCell<Option<Attempt>> = const { RefCell::new(None) };
}

/// A reducer action. It receives the latest state, which may be newer than the last render.
type Change = Box<dyn FnOnce(Rc<AttemptState>) -> Rc<AttemptState>>;

impl Reducible for AttemptState {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        change(self)
    }
}

impl AttemptHandle {
    /// Starts an attempt, replacing any other.
    pub fn begin(&self, attempt: Attempt) {
        self.state.dispatch(Box::new(move |_| Rc::new(save(attempt))));
    }

    /// Applies `update` to the attempt, unless it has been submitted or time is up.
    pub fn update(&self, update: impl FnOnce(&mut Attempt) + 'static) {
        let (now, limit_ms) = (browser::local_time().at, self.limit_ms);
        let aligned = (*self.current).clone();
        self.state.dispatch(Box::new(move |state| {
            // The latest answers may be newer than the last render. Use them if they refer to the same questions.
            let latest = state.attempt.clone().zip(aligned.clone());
            let Some((latest, aligned)) = latest else { return state };
            let answers =
                if latest.fingerprint == aligned.fingerprint { latest.answers.clone() } else { aligned.answers };
            let mut attempt = Attempt { fingerprint: aligned.fingerprint, answers, ..latest }.at_time(now, limit_ms);
            if attempt.submitted_at.is_none() {
                update(&mut attempt);
            }
            Rc::new(save(attempt))
        }));
    }

    pub fn submit(&self) {
        let now = browser::local_time().at;
        self.update(move |attempt| attempt.submitted_at = Some(now));
    }

    /// Deletes the attempt and its report.
    pub fn discard(&self) {
        self.state.dispatch(Box::new(|_| {
            UNSAVED.take();
            for (key, text) in EXAM.read_all(&LocalStorage).unwrap_or_default() {
                if Attempt::parse(&text).is_some() {
                    let _ = storage::remove(&key);
                }
            }
            Rc::new(AttemptState { attempt: None, is_persisted: true })
        }));
    }
}

/// Handles are equal if they render the same.
impl PartialEq for AttemptHandle {
    fn eq(&self, other: &Self) -> bool {
        self.current == other.current && self.other == other.other && self.is_persisted == other.is_persisted
    }
}

fn save(attempt: Attempt) -> AttemptState {
    let written =
        load(&LocalStorage).and_then(|(_, report)| EXAM.save(&LocalStorage, &report, &attempt.to_text()).ok());
    UNSAVED.set(written.is_none().then(|| attempt.clone()));
    AttemptState { attempt: Some(attempt), is_persisted: written.is_some() }
}

/// Reads the stored attempt, if any, and the state of its storage keys. Returns `None` if storage is blocked.
fn load(storage: &dyn Storage) -> Option<(Option<Attempt>, LoadReport)> {
    let mut attempt = None;
    let report = EXAM.load(&EXAM.read_all(storage).ok()?, &mut |text| {
        let parsed = Attempt::parse(text);
        let known = parsed.as_ref().map(Attempt::to_text).unwrap_or_default();
        attempt = parsed.or(attempt.take());
        // A line that does not round-trip is corrupt.
        let corrupt = text.lines().filter(|line| !line.is_empty() && known.lines().all(|known| known != *line));
        match Attempt::newer_version(text) {
            Some(version) => Err(version),
            None => Ok(corrupt.flat_map(|line| [line, "\n"]).collect()),
        }
    });
    if report.needs_cleanup() {
        // Quarantine now, so that the user is told before the next exam overwrites the text. If storage is full, it
        // stays as it is.
        let _ = EXAM.save(storage, &report, &attempt.as_ref().map(Attempt::to_text).unwrap_or_default());
    }
    Some((attempt, report))
}

/// Loads the attempt for `config` after the first render. `questions` is `None` until the cards have loaded.
#[hook]
pub fn use_attempt(config: &ExamConfig, questions: Rc<Option<QuestionSet>>) -> AttemptHandle {
    let state = use_reducer(|| {
        let attempt = UNSAVED.with_borrow(Clone::clone);
        AttemptState { is_persisted: attempt.is_none(), attempt }
    });
    let limit_ms = config.limit_ms();
    let dispatcher = state.dispatcher();
    use_storage_refresh(move || {
        dispatcher.dispatch(Box::new(|state| match load(&LocalStorage) {
            // Another tab may be ahead. But if this tab has unsaved answers, keep them.
            Some((Some(attempt), _)) if state.is_persisted => {
                Rc::new(AttemptState { attempt: Some(attempt), ..*state })
            }
            _ => state,
        }));
    });
    let query = config.to_query();
    let is_current = |attempt: &&Attempt| attempt.query == query;
    let current = state.attempt.as_ref().filter(is_current).zip(questions.as_ref().as_ref());
    let current = current.map(|(attempt, questions)| attempt.clone().aligned_to(questions));
    let other = state.attempt.clone().filter(|attempt| !is_current(&attempt));
    let is_running = current.as_ref().is_some_and(|attempt| attempt.submitted_at.is_none());
    use_timer(is_running, limit_ms, state.dispatcher());
    AttemptHandle {
        current: Rc::new(current),
        other: Rc::new(other),
        is_persisted: state.is_persisted,
        state: state.dispatcher(),
        limit_ms,
    }
}

/// Runs the timer while the exam is in progress.
#[hook]
fn use_timer(is_running: bool, limit_ms: u64, state: UseReducerDispatcher<AttemptState>) {
    use_effect_with((is_running, limit_ms), move |(is_running, limit_ms)| {
        let limit_ms = *limit_ms;
        let on_tick = move || state.dispatch(Box::new(move |state| tick(&state, browser::local_time().at, limit_ms)));
        let clock = is_running.then(|| {
            // Tick immediately, in case time ran out while the page was closed.
            on_tick();
            Interval::new(TICK_MS, on_tick)
        });
        move || drop(clock)
    });
}

/// Advances the attempt's clock. Saves it every few ticks, and when time runs out.
fn tick(state: &AttemptState, now: u64, limit_ms: u64) -> Rc<AttemptState> {
    let Some(before) = &state.attempt else { return Rc::new(state.clone()) };
    let attempt = before.clone().at_time(now, limit_ms);
    let period = |attempt: &Attempt| attempt.clock.spent_ms / (u64::from(TICK_MS) * TICKS_PER_SAVE);
    let should_save = period(&attempt) != period(before) || attempt.submitted_at != before.submitted_at;
    Rc::new(if should_save { save(attempt) } else { AttemptState { attempt: Some(attempt), ..state.clone() } })
}
