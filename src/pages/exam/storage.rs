//! Persists the exam in progress in localStorage, syncs it between tabs and runs its timer.
//!
//! The attempt is stored as one line-based text under the rules in `study::progress::storage`: unreadable lines are
//! quarantined, and a text from a newer version is left untouched.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::timers::callback::Interval;
use yew::prelude::*;

use crate::platform::browser::{self, storage};
use crate::study::exam::{Blueprint, Paper, Sitting};
use crate::study::progress::storage::{Browser, EXAM, Found, Storage};

/// Timer interval in milliseconds.
const LOOK_MS: u32 = 1_000;
/// Number of timer ticks between saves.
const N_LOOKS_KEPT: u64 = 5;

/// Handle for reading and updating the stored exam attempt.
#[derive(Clone)]
pub struct SittingHandle {
    /// The attempt at the exam in the URL, if one was started, aligned with the current questions.
    pub present: Rc<Option<Sitting>>,
    /// An attempt at a different exam.
    pub other: Rc<Option<Sitting>>,
    /// False if saving failed, in which case the attempt is lost when the page closes.
    pub is_kept: bool,
    state: UseReducerDispatcher<Kept>,
    limit_ms: u64,
}

#[derive(Clone, PartialEq)]
struct Kept {
    sitting: Option<Sitting>,
    is_kept: bool,
}

thread_local! {
    /// The last attempt that could not be saved. It survives navigation within the site, so the student can look
    /// something up and return.
    static NOT_KEPT: RefCell<Option<Sitting>> = const { RefCell::new(None) };
}

/// A reducer action. It receives the latest state, which may be newer than the last render.
type Change = Box<dyn FnOnce(Rc<Kept>) -> Rc<Kept>>;

impl Reducible for Kept {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        change(self)
    }
}

impl SittingHandle {
    /// Starts an attempt, replacing any other.
    pub fn begin(&self, sitting: Sitting) {
        self.state.dispatch(Box::new(move |_| Rc::new(kept(sitting))));
    }

    /// Applies `change` to the attempt, unless it has been submitted or time is up.
    pub fn change(&self, change: impl FnOnce(&mut Sitting) + 'static) {
        let (now, limit_ms) = (browser::moment().at, self.limit_ms);
        let fitted = (*self.present).clone();
        self.state.dispatch(Box::new(move |state| {
            // The latest answers may be newer than the last render. Use them if they refer to the same questions.
            let newest = state.sitting.clone().zip(fitted.clone());
            let Some((newest, fitted)) = newest else { return state };
            let answers = if newest.paper == fitted.paper { newest.answers.clone() } else { fitted.answers };
            let mut sitting = Sitting { paper: fitted.paper, answers, ..newest }.at_time(now, limit_ms);
            if sitting.handed_in.is_none() {
                change(&mut sitting);
            }
            Rc::new(kept(sitting))
        }));
    }

    pub fn hand_in(&self) {
        let now = browser::moment().at;
        self.change(move |sitting| sitting.handed_in = Some(now));
    }

    /// Deletes the attempt and its report.
    pub fn leave(&self) {
        self.state.dispatch(Box::new(|_| {
            NOT_KEPT.take();
            for (key, text) in EXAM.texts(&Browser).unwrap_or_default() {
                if Sitting::parse(&text).is_some() {
                    let _ = storage::remove(&key);
                }
            }
            Rc::new(Kept { sitting: None, is_kept: true })
        }));
    }
}

/// Handles are equal if they render the same.
impl PartialEq for SittingHandle {
    fn eq(&self, other: &Self) -> bool {
        self.present == other.present && self.other == other.other && self.is_kept == other.is_kept
    }
}

fn kept(sitting: Sitting) -> Kept {
    let written = read(&Browser).and_then(|(_, found)| EXAM.keep(&Browser, &found, &sitting.to_text()).ok());
    NOT_KEPT.set(written.is_none().then(|| sitting.clone()));
    Kept { sitting: Some(sitting), is_kept: written.is_some() }
}

/// Reads the stored attempt, if any, and the state of its storage keys. Returns `None` if storage is blocked.
fn read(storage: &dyn Storage) -> Option<(Option<Sitting>, Found)> {
    let mut sitting = None;
    let found = EXAM.take(&EXAM.texts(storage).ok()?, &mut |text| {
        let read = Sitting::parse(text);
        let known = read.as_ref().map(Sitting::to_text).unwrap_or_default();
        sitting = read.or(sitting.take());
        // A line that does not round-trip is corrupt.
        let damaged = text.lines().filter(|line| !line.is_empty() && known.lines().all(|known| known != *line));
        match Sitting::later_version(text) {
            Some(version) => Err(version),
            None => Ok(damaged.flat_map(|line| [line, "\n"]).collect()),
        }
    });
    if found.is_untidy() {
        // Quarantine now, so that the user is told before the next exam overwrites the text. If storage is full, it
        // stays as it is.
        let _ = EXAM.keep(storage, &found, &sitting.as_ref().map(Sitting::to_text).unwrap_or_default());
    }
    Some((sitting, found))
}

/// Loads the attempt for `config` after the first render. `questions` is `None` until the cards have loaded.
#[hook]
pub fn use_sitting(blueprint: &Blueprint, paper: Rc<Option<Paper>>) -> SittingHandle {
    let state = use_reducer(|| {
        let sitting = NOT_KEPT.with_borrow(Clone::clone);
        Kept { is_kept: sitting.is_none(), sitting }
    });
    let limit_ms = blueprint.limit_ms();
    {
        let dispatcher = state.dispatcher();
        use_effect_with((), move |()| {
            let refresh = move || {
                dispatcher.dispatch(Box::new(|state| match read(&Browser) {
                    // Another tab may be ahead. But if this tab has unsaved answers, keep them.
                    Some((Some(sitting), _)) if state.is_kept => Rc::new(Kept { sitting: Some(sitting), ..*state }),
                    _ => state,
                }));
            };
            refresh();
            let window = web_sys::window().expect("effects run in a browser");
            let listener = EventListener::new(&window, "storage", move |_| refresh());
            move || drop(listener)
        });
    }
    let query = blueprint.to_query();
    let is_ours = |sitting: &&Sitting| sitting.query == query;
    let present = state.sitting.as_ref().filter(is_ours).zip(paper.as_ref().as_ref());
    let present = present.map(|(sitting, paper)| sitting.clone().fitted(paper));
    let other = state.sitting.clone().filter(|sitting| !is_ours(&sitting));
    let is_going = present.as_ref().is_some_and(|sitting| sitting.handed_in.is_none());
    use_clock(is_going, limit_ms, state.dispatcher());
    SittingHandle {
        present: Rc::new(present),
        other: Rc::new(other),
        is_kept: state.is_kept,
        state: state.dispatcher(),
        limit_ms,
    }
}

/// Runs the timer while the exam is in progress.
#[hook]
fn use_clock(is_going: bool, limit_ms: u64, state: UseReducerDispatcher<Kept>) {
    use_effect_with((is_going, limit_ms), move |(is_going, limit_ms)| {
        let limit_ms = *limit_ms;
        let look = move || state.dispatch(Box::new(move |state| looked(&state, browser::moment().at, limit_ms)));
        let clock = is_going.then(|| {
            // Tick immediately, in case time ran out while the page was closed.
            look();
            Interval::new(LOOK_MS, look)
        });
        move || drop(clock)
    });
}

/// Advances the attempt's clock. Saves it every few ticks, and when time runs out.
fn looked(state: &Kept, now: u64, limit_ms: u64) -> Rc<Kept> {
    let Some(before) = &state.sitting else { return Rc::new(state.clone()) };
    let sitting = before.clone().at_time(now, limit_ms);
    let place = |sitting: &Sitting| sitting.clock.spent_ms / (u64::from(LOOK_MS) * N_LOOKS_KEPT);
    let is_worth_it = place(&sitting) != place(before) || sitting.handed_in != before.handed_in;
    Rc::new(if is_worth_it { kept(sitting) } else { Kept { sitting: Some(sitting), ..state.clone() } })
}
