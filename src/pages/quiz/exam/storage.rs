//! The hook that connects the exam page to the stored attempts and runs the timer.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_platform::browser;
use faultline_study::exam::{
    Attempt, AttemptId, AttemptTab, Attempts, ExamConfig, Mismatch, Paper, QuestionSet, Report, Sitting, Version,
    exam_id,
};
use faultline_study::progress::backup_reminder::WorkStorage;
use faultline_study::progress::storage::LocalStorage;
use faultline_study::progress::storage_events::{StoreHandle, use_store};
use gloo::timers::callback::Interval;
use yew::prelude::*;

use super::problem_code::pose;

/// Timer interval in milliseconds.
const TICK_MS: u32 = 1_000;
/// Number of timer ticks between saves.
const TICKS_PER_SAVE: u64 = 5;

/// Handle for reading and updating the attempts at the exam in the URL.
#[derive(Clone, PartialEq)]
pub struct AttemptHandle {
    /// The attempt on screen, if one was started.
    pub sitting: Option<Rc<Sitting>>,
    /// The student's attempt, if the URL cannot show it.
    pub mismatched: Option<(Attempt, Mismatch)>,
    /// False if saving failed, in which case the attempt is lost when the page closes.
    pub is_persisted: bool,
    /// False if storage was full or blocked when the page opened.
    pub can_save: bool,
    exam_id: String,
    store: StoreHandle<AttemptState>,
}

#[derive(Clone, Default, PartialEq)]
struct AttemptState {
    tab: AttemptTab,
    /// The attempt that is not shown, because the reader wants to start afresh.
    set_aside: Option<AttemptId>,
}

thread_local! {
    static STATE: RefCell<AttemptState> = RefCell::default();
}

impl AttemptHandle {
    pub fn submitted_at(&self) -> Option<u64> {
        self.sitting.as_ref()?.attempt.submitted_at
    }

    /// Grades the attempt on screen, once it has been handed in.
    pub fn report(&self) -> Option<Report<'_>> {
        let sitting = self.sitting.as_deref().filter(|sitting| sitting.attempt.submitted_at.is_some())?;
        Some(Report::new(sitting).beside(&self.others_at_this_exam(), browser::local_time().at))
    }

    /// Returns the id of the attempt that the page is about.
    fn shown_id(&self) -> Option<AttemptId> {
        let shown = self.sitting.as_ref().map(|sitting| &sitting.attempt);
        shown.or(self.mismatched.as_ref().map(|(attempt, _)| attempt)).map(Attempt::id)
    }

    /// Lists the further attempts at this exam, the latest first.
    pub fn others_at_this_exam(&self) -> Vec<&Attempt> {
        let shown = self.shown_id();
        let mut attempts = self.store.state.tab.attempts().latest_first();
        attempts.retain(|attempt| attempt.exam_id == self.exam_id && Some(attempt.id()) != shown);
        attempts
    }

    pub fn all_attempts(&self) -> &Attempts {
        self.store.state.tab.attempts()
    }

    /// Returns the attempt at another exam that was worked on last.
    pub fn latest_other_exam(&self) -> Option<&Attempt> {
        self.store.state.tab.attempts().latest_first().into_iter().find(|attempt| attempt.exam_id != self.exam_id)
    }

    /// Starts an attempt, with the answers of the mismatched one if there is one.
    pub fn begin(&self, paper: Paper) {
        let now = browser::local_time().at;
        let attempt = match &self.mismatched {
            Some((earlier, _)) => earlier.begin_again(paper, now),
            None => Attempt::begin(paper, now),
        };
        self.store.update(|state| {
            state.tab.begin(&WorkStorage, attempt);
            state.set_aside = None;
        });
    }

    /// Applies `update` to the attempt, unless it has been submitted or time is up.
    pub fn update(&self, update: impl FnOnce(&mut Attempt)) {
        let Some(sitting) = &self.sitting else { return };
        let now = browser::local_time().at;
        self.store.update(|state| sitting.update(&mut state.tab, &WorkStorage, now, update));
    }

    pub fn submit(&self) {
        let now = browser::local_time().at;
        self.update(move |attempt| attempt.submitted_at = Some(now));
    }

    pub fn set_name(&self, name: String) {
        self.annotate(|attempt| attempt.set_name(&name));
    }

    /// Applies a change that is allowed after handing in: the student's name, or their own marks.
    pub fn annotate(&self, change: impl FnOnce(&mut Attempt)) {
        let Some(id) = self.shown_id() else { return };
        let now = browser::local_time().at;
        self.store.update(|state| {
            state.tab.update(&LocalStorage, &id, |attempt| {
                attempt.touch(now);
                change(attempt);
            });
        });
    }

    /// Shows the exam as if the attempt had not been begun.
    pub fn set_aside(&self) {
        let id = self.shown_id();
        self.store.update(|state| state.set_aside = id);
    }

    pub fn reopen(&self, id: AttemptId) {
        let now = browser::local_time().at;
        self.store.update(|state| {
            state.tab.reopen(&LocalStorage, &id, now);
            state.set_aside = None;
        });
    }

    /// Deletes the attempt and its report.
    pub fn discard(&self) {
        let Some(sitting) = &self.sitting else { return };
        self.store.update(|state| {
            state.tab.discard(&LocalStorage, &sitting.attempt.id());
            // Another student's attempt must not take its place.
            state.set_aside = state.tab.for_link(&sitting.attempt.paper.query).map(Attempt::id);
        });
    }
}

/// Loads the attempt for `config` after the first render. `questions` is `None` until the cards have loaded.
#[hook]
pub fn use_attempt(config: &ExamConfig, questions: Rc<Option<QuestionSet>>) -> AttemptHandle {
    // Only attempts that could not be saved survive navigation, so that the student can look something up and return.
    use_state(|| {
        let tab = Some(STATE.take().tab).filter(AttemptTab::is_unsaved).unwrap_or_default();
        STATE.set(AttemptState { tab, set_aside: None });
    });
    let store = use_store(&STATE, |state: &mut AttemptState| state.tab.refresh(&LocalStorage));
    let state = &*store.state;

    let can_save = use_state_eq(|| true);
    let set_can_save = can_save.setter();
    use_effect_with((), move |()| set_can_save.set(AttemptTab::can_save(&LocalStorage)));

    let query = config.to_query();
    let attempt = state.tab.for_link(&query).filter(|attempt| Some(attempt.id()) != state.set_aside);

    // Posing problems is slow, so answers and ticks do not do it again.
    let asked = attempt.map(|it| (it.id(), it.paper.clone(), it.submitted_at, it.unusual_numbers(config)));
    let version = use_memo((asked, questions), |(_, questions)| {
        Some(Version::new(config, questions.as_ref().as_ref()?, attempt?, pose))
    });

    let (sitting, mismatched) = match attempt.cloned().zip((*version).clone()) {
        Some((attempt, Ok(version))) => (Some(Rc::new(Sitting::new(attempt, version))), None),
        Some((attempt, Err(mismatch))) => (None, Some((attempt, mismatch))),
        None => (None, None),
    };
    use_saved_version(&query, sitting.clone(), store.clone());
    use_timer(sitting.as_deref(), store.clone());

    let is_persisted = !state.tab.is_unsaved();
    AttemptHandle { sitting, mismatched, is_persisted, can_save: *can_save, exam_id: exam_id(&query), store }
}

/// Saves a link's version with the attempt once, when the link is opened. Its corrections and its extra time then hold
/// even if the student answers nothing.
#[hook]
fn use_saved_version(query: &str, sitting: Option<Rc<Sitting>>, store: StoreHandle<AttemptState>) {
    let in_progress = sitting.filter(|sitting| sitting.attempt.submitted_at.is_none());
    let id = in_progress.as_ref().map(|sitting| sitting.attempt.id());

    // Not an effect, which Yew may put off until the questions are on screen. A tab closed then would lose the version.
    use_memo((query.to_owned(), id), move |_| {
        let Some(sitting) = in_progress else { return };
        store.update(|state| save_clock(&mut state.tab, &sitting.attempt.id(), &sitting.version));
    });
}

/// Runs the timer while an exam with a time limit is in progress.
#[hook]
fn use_timer(sitting: Option<&Sitting>, store: StoreHandle<AttemptState>) {
    let running = sitting.filter(|it| it.attempt.submitted_at.is_none() && it.version.config.minutes.is_some());
    let running = running.map(|it| Rc::new((it.attempt.id(), it.version.clone())));

    use_effect_with(running, move |running| {
        let clock = running.clone().map(|running| {
            let on_tick = move || store.update(|state| tick(&mut state.tab, &running.0, &running.1));
            // Tick immediately, in case time ran out while the page was closed.
            on_tick();
            Interval::new(TICK_MS, on_tick)
        });
        move || drop(clock)
    });
}

/// Advances the attempt's clock. Saves it every few ticks, and when time runs out.
fn tick(tab: &mut AttemptTab, id: &AttemptId, version: &Version) {
    let Some(attempt) = tab.attempts().get(id) else { return };
    let now = browser::local_time().at;
    let clock = attempt.clock.tick(now);

    let save_interval_ms = u64::from(TICK_MS) * TICKS_PER_SAVE;
    let is_save_due = clock.spent_ms / save_interval_ms != attempt.clock.spent_ms / save_interval_ms;
    if is_save_due || clock.left_ms(version.config.limit_ms()) == 0 {
        save_clock(tab, id, version);
    } else {
        tab.update_unsaved(id, |attempt| attempt.clock = clock);
    }
}

fn save_clock(tab: &mut AttemptTab, id: &AttemptId, version: &Version) {
    let now = browser::local_time().at;
    tab.update(&LocalStorage, id, |latest| {
        version.resume(latest, now);
    });
}
