//! Lab session state: the configuration, undo and redo, and synchronisation with the URL.
//!
//! The configuration is parsed from the query string. An edit changes it at once and updates the URL after a debounce,
//! replacing the current history entry so that typing does not flood the browser history. Navigation (a preset, Back)
//! replaces the configuration and can be undone like an edit.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

use faultline_model::scenario::Action as Fault;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::setting::Config;
use crate::content;
use crate::platform::navigation::use_site;
use crate::platform::query::{self, QueryWarning};
use crate::platform::{browser, embed};
use crate::study::progress::activity::step_in_query;
use crate::ui::presenter_link;
use crate::ui::slider::Drag;
use crate::ui::text_field::InputValue;
use crate::viz::cluster::actions::UserAction;

/// Maximum depth of the undo stack.
pub const UNDO_MAX: usize = 200;
/// Debounce interval for writing the URL, in milliseconds.
const URL_DEBOUNCE_MS: u32 = 300;

/// A configuration with its undo and redo stacks.
#[derive(Debug, Clone, PartialEq)]
struct UndoHistory<C> {
    // First field, because histories are compared on every edit and this one differs soonest.
    present: C,
    past: Vec<Rc<C>>,
    future: Vec<Rc<C>>,
    warnings: Vec<QueryWarning>,
    /// Whether the last change was a direct user edit, rather than navigation, undo or a story step.
    is_user_edit: bool,
    n_restarts: u32,
}

enum Action<C> {
    Edit(C),
    /// Like `Edit`, and counted even if the configuration is the same.
    Restart(C),
    /// Applies a function to the configuration as it is when the action is reduced, not when it was dispatched.
    Change {
        is_gesture: bool,
        change: Box<dyn FnOnce(&mut C)>,
    },
    /// Changes view state that does not affect the run.
    UpdateViewState(Box<dyn FnOnce(&mut C)>),
    Undo,
    Redo,
    Open(String),
}

impl<C: Config> UndoHistory<C> {
    /// Creates a history from a query string. An empty query opens the lab's story. An embed with locks or a preset has
    /// no story, so its run starts at time zero.
    fn from_query(query: &str) -> Self {
        let story = content::story_steps(C::LAB).first().filter(|_| query.is_empty() && embed::allows_story());
        let (present, warnings) = match story {
            Some(step) => C::from_query(&query::encode_query(step.scenario)),
            None if query.is_empty() && embed::is_embedded() => (rewound(C::default()), Vec::new()),
            None => C::from_query(query),
        };
        UndoHistory { past: Vec::new(), present, future: Vec::new(), warnings, is_user_edit: false, n_restarts: 0 }
    }

    fn edited(&self, next: C) -> Self {
        if next == self.present {
            return self.clone();
        }
        let mut past = self.past.clone();
        past.push(Rc::new(self.present.clone()));
        past.drain(..past.len().saturating_sub(UNDO_MAX));
        UndoHistory {
            past,
            present: next,
            future: Vec::new(),
            warnings: Vec::new(),
            is_user_edit: false,
            n_restarts: self.n_restarts,
        }
    }

    fn undone(&self) -> Self {
        let mut history = UndoHistory { is_user_edit: false, ..self.clone() };
        if let Some(before) = history.past.pop() {
            history.future.push(Rc::new(std::mem::replace(&mut history.present, Rc::unwrap_or_clone(before))));
        }
        history
    }

    fn redone(&self) -> Self {
        let mut history = UndoHistory { is_user_edit: false, ..self.clone() };
        if let Some(after) = history.future.pop() {
            history.past.push(Rc::new(std::mem::replace(&mut history.present, Rc::unwrap_or_clone(after))));
        }
        history
    }
}

/// Moves the playhead to time zero, if the lab has one.
pub fn rewound<C: Config>(mut config: C) -> C {
    if let Some(at) = C::SETTINGS.iter().find(|row| row.key == "at") {
        // Zero is always a valid time.
        let _ = at.value.read(&mut config, "0ms");
    }
    config
}

/// Resolves a URL's query to the lab's query: its own settings, or those of the story step that `step=` or `present=`
/// selects.
fn resolve_query<C: Config>(query: &str) -> String {
    let (lab_query, slide) = presenter_link::split(query);
    let steps = content::story_steps(C::LAB);
    if let Some(at) = step_in_query(&lab_query, steps.len()) {
        return step_query(&steps[at]);
    }
    // A prediction question must not reveal any of its run.
    if content::presets_of(C::LAB).iter().any(|preset| Some(preset.id) == slide.as_deref()) {
        return rewound(C::from_query(&lab_query).0).to_query();
    }
    // The first step opens by default.
    let step_number = slide
        .and_then(|slide| slide.parse::<usize>().ok())
        .filter(|step_number| *step_number > 1 && lab_query.is_empty());
    match step_number.and_then(|step_number| steps.get(step_number - 1)) {
        Some(step) => step_query(step),
        None => lab_query,
    }
}

/// Returns a query for a story step's run. It is never empty, because an empty query opens the first step.
fn step_query(step: &content::Step) -> String {
    if step.scenario.is_empty() { "&".to_owned() } else { query::encode_query(step.scenario) }
}

thread_local! {
    /// Computes the query of the latest configuration. Set before rendering and before the URL is updated.
    static LATEST_QUERY: RefCell<Option<Box<dyn Fn() -> String>>> = const { RefCell::new(None) };
}

/// Returns the query of the latest configuration, even if rendering it panicked.
pub fn latest_query() -> Option<String> {
    LATEST_QUERY.with_borrow(|latest| latest.as_ref().map(|query| query()))
}

impl<C: Config> Reducible for UndoHistory<C> {
    type Action = Action<C>;

    fn reduce(self: Rc<Self>, action: Action<C>) -> Rc<Self> {
        let next = Self::enforce_locks(&self, self.clone().apply(action));
        let latest = next.clone();
        LATEST_QUERY.set(Some(Box::new(move || latest.present.to_query())));
        next
    }
}

impl<C: Config> UndoHistory<C> {
    /// Restores the settings that the embed host has locked. Rejects the edit if the result would be invalid.
    fn enforce_locks(before: &Rc<Self>, next: Rc<Self>) -> Rc<Self> {
        // Fast path: few pages have locks, and this runs on every slider step.
        if !embed::has_locks() {
            return next;
        }
        let Some(locked_query) = embed::apply_locks(&next.present.to_query(), &before.present.to_query()) else {
            return next;
        };
        let (present, warnings) = C::from_query(&locked_query);
        if warnings.is_empty() { Rc::new(UndoHistory { present, ..(*next).clone() }) } else { before.clone() }
    }

    fn apply(self: Rc<Self>, action: Action<C>) -> Rc<Self> {
        Rc::new(match action {
            Action::Edit(next) => self.edited(next),
            Action::Restart(next) => UndoHistory { n_restarts: self.n_restarts + 1, ..self.edited(next) },
            Action::Change { is_gesture, change } => {
                let mut next = self.present.clone();
                next.clear_fingerprint();
                change(&mut next);
                let changed = match is_gesture {
                    true => UndoHistory { present: next, ..(*self).clone() },
                    false => self.edited(next),
                };
                UndoHistory { is_user_edit: true, ..changed }
            }
            Action::UpdateViewState(change) => {
                let mut updated = (*self).clone();
                change(&mut updated.present);
                updated
            }
            Action::Undo => self.undone(),
            Action::Redo => self.redone(),
            // A URL that we wrote ourselves matches the current state.
            Action::Open(query) if query == self.present.to_query() => return self,
            Action::Open(query) => {
                let opened = Self::from_query(&query);
                UndoHistory { warnings: opened.warnings, ..self.edited(opened.present) }
            }
        })
    }
}

/// Receives a setting's key and its new value.
type OnSet = Callback<(&'static str, InputValue)>;

/// Handle to a lab's configuration and its undo history.
pub struct Session<C: Config> {
    pub config: C,
    /// Warnings about invalid parts of the query string.
    pub warnings: Vec<QueryWarning>,
    pub can_undo: bool,
    pub can_redo: bool,
    /// Whether the last change was a direct user edit, rather than navigation, undo or a story step.
    pub is_user_edit: bool,
    /// How often [`Self::restart`] has been called.
    pub n_restarts: u32,
    /// Whether one of the lab's sliders is being dragged.
    pub drag: Drag,
    /// The keys of the settings that the current and the next story step change, separated by spaces.
    pub highlighted: Rc<Cell<[&'static str; 2]>>,
    /// The value of `present=`, if presenter mode is on.
    pub slide: Option<Rc<str>>,
    /// In a live run, the keys of the settings whose change applies from the playhead on, and its handler.
    timed: Option<(&'static [&'static str], OnSet)>,
    /// In a simulator lab, the faults and setting changes up to the playhead, and the handler for a new fault.
    faults: (Rc<[UserAction]>, Callback<Fault>),
    history: UseReducerDispatcher<UndoHistory<C>>,
    /// The settings as a query string, cached because several views ask for the memo key.
    settings_query: Rc<OnceCell<String>>,
}

impl<C: Config> Clone for Session<C> {
    fn clone(&self) -> Self {
        Session {
            config: self.config.clone(),
            warnings: self.warnings.clone(),
            drag: self.drag.clone(),
            highlighted: self.highlighted.clone(),
            slide: self.slide.clone(),
            timed: self.timed.clone(),
            faults: self.faults.clone(),
            history: self.history.clone(),
            settings_query: self.settings_query.clone(),
            ..*self
        }
    }
}

impl<C: Config> PartialEq for Session<C> {
    fn eq(&self, other: &Self) -> bool {
        (&self.config, &self.warnings, &self.slide, self.can_undo, self.can_redo)
            == (&other.config, &other.warnings, &other.slide, other.can_undo, other.can_redo)
    }
}

impl<C: Config> Session<C> {
    /// Returns whether the story highlights this setting.
    pub fn is_highlighted(&self, key: &str) -> bool {
        self.highlighted.get().iter().any(|keys| keys.split(' ').any(|highlighted| highlighted == key))
    }

    /// Returns a memoisation key that covers everything the controls show. It excludes the playhead.
    pub fn memo_key(&self) -> String {
        let settings = self.settings_query.get_or_init(|| {
            let mut config = rewound(self.config.clone());
            config.clear_fingerprint();
            config.to_query()
        });
        format!("{settings} {} {} {}", self.can_undo, self.can_redo, self.highlighted.get().join(" "))
    }

    /// Returns the session as the controls of a live run see it: `current` has the values at the playhead, and
    /// [`Self::set`] passes changes of the settings `keys` to `on_set`.
    pub fn at_playhead(
        &self,
        current: C,
        keys: &'static [&'static str],
        on_set: Callback<(&'static str, InputValue)>,
    ) -> Self {
        Session { config: current, timed: Some((keys, on_set)), settings_query: Rc::default(), ..self.clone() }
    }

    /// Returns the session with what [`Self::actions_so_far`] and [`Self::act`] need.
    pub fn with_faults(self, so_far: Rc<[UserAction]>, on_act: Callback<Fault>) -> Self {
        Session { faults: (so_far, on_act), ..self }
    }

    /// Returns the faults and setting changes up to the playhead.
    pub fn actions_so_far(&self) -> &[UserAction] {
        &self.faults.0
    }

    /// Injects or repairs a fault at the playhead, as a press in the picture does.
    pub fn act(&self, fault: Fault) {
        self.faults.1.emit(fault);
    }

    /// Sets the setting `key` to a value in its URL form. An invalid value changes nothing.
    pub fn set(&self, key: &'static str, input: InputValue) {
        match &self.timed {
            Some((keys, on_set)) if keys.contains(&key) => on_set.emit((key, input)),
            _ => self.change(input.is_gesture, move |config| {
                if let Some(setting) = C::SETTINGS.iter().find(|setting| setting.key == key) {
                    // The control has already validated the text.
                    let _ = setting.value.read(config, &input.text);
                }
            }),
        }
    }

    /// Replaces the configuration. Undoable.
    pub fn edit(&self, next: C) {
        self.dispatch(Action::Edit(next));
    }

    /// Like [`Self::edit`], and plays a live run from its start even if the configuration has not changed.
    pub fn restart(&self, next: C) {
        self.dispatch(Action::Restart(next));
    }

    /// Modifies the configuration and clears the URL's trace fingerprint. A change within a gesture (a drag) joins the
    /// current undo step; any other starts a new one.
    pub fn change(&self, is_gesture: bool, change: impl FnOnce(&mut C) + 'static) {
        self.dispatch(Action::Change { is_gesture, change: Box::new(change) });
    }

    /// Modifies view state that does not affect the run, such as the playhead. Adds no undo step and keeps the
    /// fingerprint.
    pub fn update_view_state(&self, change: impl FnOnce(&mut C) + 'static) {
        self.dispatch(Action::UpdateViewState(Box::new(change)));
    }

    /// Resets the lab to its initial configuration. Undoable.
    pub fn reset(&self) {
        self.edit(UndoHistory::<C>::from_query("").present);
    }

    pub fn undo(&self) {
        self.dispatch(Action::Undo);
    }

    pub fn redo(&self) {
        self.dispatch(Action::Redo);
    }

    fn dispatch(&self, action: Action<C>) {
        self.history.dispatch(action);
    }
}

/// Creates the session for the lab on this page.
#[hook]
pub fn use_session<C: Config>() -> Session<C> {
    let site = use_site();
    let drag = use_memo((), |()| Cell::new(false));
    let highlighted = use_memo((), |()| Cell::default());
    let slide = presenter_link::current_slide(&site).map(Rc::from);
    let history = use_reducer_eq({
        let query = site.location.query.clone();
        move || UndoHistory::<C>::from_query(&resolve_query::<C>(&query))
    });
    {
        // Re-read the URL only on navigation. Our own debounced writes may be older than the latest edit.
        let (history, query) = (history.dispatcher(), resolve_query::<C>(&site.location.query));
        use_effect_with(site.navigation_id, move |_| history.dispatch(Action::Open(query)));
    }
    {
        let (url_query, _) = presenter_link::split(&site.location.query);
        let write = site.replace_query.clone();
        use_effect_with((history.present.clone(), slide.clone()), move |latest| {
            let (present, slide) = latest.clone();
            let slide_before = slide_in_url();
            let timer = Timeout::new(URL_DEBOUNCE_MS, move || {
                let query = present.to_query();
                // On a busy machine the timer can fire after the state has moved on, before the effect cancels it.
                let is_latest = latest_query().is_none_or(|latest| latest == query) && slide_in_url() == slide_before;
                // Leave an equivalent URL as it is, such as an empty query for the defaults.
                if is_latest && UndoHistory::<C>::from_query(&url_query).present != present {
                    write.emit(presenter_link::with_slide(&query, slide.as_deref()));
                }
            });
            move || drop(timer)
        });
    }
    Session {
        config: history.present.clone(),
        warnings: history.warnings.clone(),
        can_undo: !history.past.is_empty(),
        can_redo: !history.future.is_empty(),
        is_user_edit: history.is_user_edit,
        n_restarts: history.n_restarts,
        drag,
        highlighted,
        slide,
        timed: None,
        faults: Default::default(),
        history: history.dispatcher(),
        settings_query: Rc::default(),
    }
}

/// Returns the value of `present` in the address bar, which changes before the next render.
fn slide_in_url() -> Option<String> {
    presenter_link::split(browser::path_and_query()?.1.trim_start_matches('?')).1
}

/// Assertions shared by every lab's query string tests.
#[cfg(test)]
pub mod testing {
    use expect_test::Expect;
    use proptest::prelude::*;

    use super::*;

    /// Parses an unencoded query and compares its canonical form and warnings with the snapshot.
    pub fn check<C: Config>(query: &str, expect: Expect) {
        let (config, warnings) = C::from_query(&query::encode_query(query));
        let warnings: Vec<String> = warnings.iter().map(QueryWarning::to_string).collect();
        expect.assert_eq(&format!("{}\n{}", config.to_query(), warnings.join("\n")));
    }

    /// Asserts that the configuration parsed from `query` round-trips through its own query without warnings.
    pub fn assert_query_round_trip<C: Config + std::fmt::Debug>(query: &str) -> Result<(), TestCaseError> {
        let (config, _) = C::from_query(query);
        let (reparsed, warnings) = C::from_query(&config.to_query());
        prop_assert_eq!(reparsed, config);
        prop_assert_eq!(warnings, vec![]);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::setting::{IntegerSetting, Setting, lens, row};

    #[derive(Debug, Clone, Default, PartialEq)]
    struct Number(u32, Option<String>);

    impl Config for Number {
        const LAB: &'static str = "none";
        const SETTINGS: &'static [Setting<Self>] =
            &[row("n", "Number", &IntegerSetting { lens: lens!(0), min: 0, max: 1_000, stops: &[] })];

        fn fingerprint(&self) -> &Option<String> {
            &self.1
        }

        fn fingerprint_mut(&mut self) -> &mut Option<String> {
            &mut self.1
        }
    }

    fn number(n: u32) -> Number {
        Number(n, None)
    }

    fn after(actions: Vec<Action<Number>>) -> Rc<UndoHistory<Number>> {
        actions.into_iter().fold(Rc::new(UndoHistory::from_query("")), |history, action| history.reduce(action))
    }

    #[test]
    fn an_edit_can_be_undone_and_redone() {
        let history = after(vec![Action::Edit(number(1)), Action::Edit(number(2)), Action::Undo]);
        assert_eq!(history.present, number(1));
        assert_eq!(history.reduce(Action::Redo).present, number(2));
    }

    #[test]
    fn an_edit_after_undo_clears_the_redo_stack() {
        let history = after(vec![Action::Edit(number(1)), Action::Undo, Action::Edit(number(7)), Action::Redo]);
        assert_eq!((history.present.clone(), history.future.len()), (number(7), 0));
    }

    #[test]
    fn a_gesture_is_one_undo_step() {
        let drag = |n| Action::Change { is_gesture: true, change: Box::new(move |it: &mut Number| *it = number(n)) };
        let history = after(vec![Action::Edit(number(1)), drag(2), drag(3), Action::Undo]);
        assert_eq!(history.present, number(0));
    }

    #[test]
    fn a_change_applies_to_the_latest_config() {
        let add = |is_gesture| Action::Change { is_gesture, change: Box::new(|number: &mut Number| number.0 += 1) };
        let history = after(vec![add(false), add(true), add(false)]);
        assert_eq!((history.present.clone(), history.past.len()), (number(3), 2));
    }

    #[test]
    fn navigation_can_be_undone() {
        let history = after(vec![Action::Edit(number(1)), Action::Open("n=9".into()), Action::Undo]);
        assert_eq!(history.present, number(1));
    }

    #[test]
    fn opening_the_current_query_adds_no_undo_step() {
        let history = after(vec![Action::Edit(number(4)), Action::Open("n=4".into())]);
        assert_eq!((history.present.clone(), history.past.len()), (number(4), 1));
    }

    #[test]
    fn the_undo_stack_is_bounded() {
        let history = after((1..=UNDO_MAX as u32 + 50).map(|n| Action::Edit(number(n))).collect());
        assert_eq!(history.past.len(), UNDO_MAX);
    }
}
