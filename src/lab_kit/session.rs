//! Lab session state: the configuration, undo and redo, and synchronisation with the URL.
//!
//! The configuration is parsed from the query string. An edit changes it at once and updates the URL after a debounce,
//! replacing the current history entry so that typing does not flood the browser history. Navigation (a preset, Back)
//! replaces the configuration and can be undone like an edit.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::setting::Config;
use crate::content;
use crate::platform::embed;
use crate::platform::navigation::use_site;
use crate::platform::query::{self, Note};
use crate::ui::presenter_link;
use crate::ui::slider::Drag;

/// Maximum depth of the undo stack.
pub const UNDO_MAX: usize = 200;
/// Debounce interval for writing the URL, in milliseconds.
const LINK_DELAY_MS: u32 = 300;

/// A configuration with its undo and redo stacks.
#[derive(Debug, Clone, PartialEq)]
struct History<C> {
    // First field, because histories are compared on every edit and this one differs soonest.
    present: C,
    past: Vec<Rc<C>>,
    future: Vec<Rc<C>>,
    notes: Vec<Note>,
    /// Whether the last change was a direct user edit, rather than navigation, undo or a story step.
    is_by_hand: bool,
}

enum Action<C> {
    Edit(C),
    /// Applies a function to the configuration as it is when the action is reduced, not when it was dispatched.
    Change {
        is_gesture: bool,
        change: Box<dyn FnOnce(&mut C)>,
    },
    /// Changes view state that does not affect the run.
    Note(Box<dyn FnOnce(&mut C)>),
    Undo,
    Redo,
    Open(String),
}

impl<C: Config> History<C> {
    /// Creates a history from a query string. An empty query opens the lab's story. An embed with locks or a preset has
    /// no story, so its run starts at time zero.
    fn open(query: &str) -> Self {
        let story = content::story(C::LAB).and_then(<[_]>::first).filter(|_| query.is_empty() && embed::tells_story());
        let (present, notes) = match story {
            Some(step) => C::from_query(&query::from_readable(step.scenario)),
            None if query.is_empty() && embed::is_on() => (from_start(C::default()), Vec::new()),
            None => C::from_query(query),
        };
        History { past: Vec::new(), present, future: Vec::new(), notes, is_by_hand: false }
    }

    fn edited(&self, next: C) -> Self {
        if next == self.present {
            return self.clone();
        }
        let mut past = self.past.clone();
        past.push(Rc::new(self.present.clone()));
        past.drain(..past.len().saturating_sub(UNDO_MAX));
        History { past, present: next, future: Vec::new(), notes: Vec::new(), is_by_hand: false }
    }

    fn undone(&self) -> Self {
        let mut history = History { is_by_hand: false, ..self.clone() };
        if let Some(before) = history.past.pop() {
            history.future.push(Rc::new(std::mem::replace(&mut history.present, Rc::unwrap_or_clone(before))));
        }
        history
    }

    fn redone(&self) -> Self {
        let mut history = History { is_by_hand: false, ..self.clone() };
        if let Some(after) = history.future.pop() {
            history.past.push(Rc::new(std::mem::replace(&mut history.present, Rc::unwrap_or_clone(after))));
        }
        history
    }
}

/// Moves the playhead to time zero, if the lab has one.
pub fn from_start<C: Config>(mut config: C) -> C {
    if let Some(at) = C::SETTINGS.iter().find(|row| row.key == "at") {
        // Zero is always a valid time.
        let _ = at.value.read(&mut config, "0ms");
    }
    config
}

/// Resolves a URL's query to the lab's query: its own settings, or those of the story step that `present=` selects.
fn opened<C: Config>(query: &str) -> String {
    let (own, shown) = presenter_link::split(query);
    // A prediction question must not reveal any of its run.
    if content::presets_of(C::LAB).iter().any(|preset| Some(preset.id) == shown.as_deref()) {
        return from_start(C::from_query(&own).0).to_query();
    }
    // The first step opens by default.
    let nth = shown.and_then(|shown| shown.parse::<usize>().ok()).filter(|nth| *nth > 1 && own.is_empty());
    match nth.and_then(|nth| content::story(C::LAB)?.get(nth - 1)) {
        Some(step) => query::from_readable(step.scenario),
        None => own,
    }
}

thread_local! {
    /// Computes the query of the latest configuration. Set before rendering and before the URL is updated.
    static NEWEST: RefCell<Option<Box<dyn Fn() -> String>>> = const { RefCell::new(None) };
}

/// Returns the query of the latest configuration, even if rendering it panicked.
pub fn newest_query() -> Option<String> {
    NEWEST.with_borrow(|newest| newest.as_ref().map(|query| query()))
}

impl<C: Config> Reducible for History<C> {
    type Action = Action<C>;

    fn reduce(self: Rc<Self>, action: Action<C>) -> Rc<Self> {
        let next = Self::with_locks(&self, self.clone().after(action));
        let newest = next.clone();
        NEWEST.set(Some(Box::new(move || newest.present.to_query())));
        next
    }
}

impl<C: Config> History<C> {
    /// Restores the settings that the embed host has locked. Rejects the edit if the result would be invalid.
    fn with_locks(before: &Rc<Self>, next: Rc<Self>) -> Rc<Self> {
        // Fast path: few pages have locks, and this runs on every slider step.
        if !embed::has_locks() {
            return next;
        }
        let Some(held) = embed::held(&next.present.to_query(), &before.present.to_query()) else { return next };
        let (present, notes) = C::from_query(&held);
        if notes.is_empty() { Rc::new(History { present, ..(*next).clone() }) } else { before.clone() }
    }

    fn after(self: Rc<Self>, action: Action<C>) -> Rc<Self> {
        Rc::new(match action {
            Action::Edit(next) => self.edited(next),
            Action::Change { is_gesture, change } => {
                let mut next = self.present.clone();
                next.forget_trace();
                change(&mut next);
                let changed = match is_gesture {
                    true => History { present: next, ..(*self).clone() },
                    false => self.edited(next),
                };
                History { is_by_hand: true, ..changed }
            }
            Action::Note(change) => {
                let mut noted = (*self).clone();
                change(&mut noted.present);
                noted
            }
            Action::Undo => self.undone(),
            Action::Redo => self.redone(),
            // A URL that we wrote ourselves matches the current state.
            Action::Open(query) if query == self.present.to_query() => return self,
            Action::Open(query) => {
                let opened = Self::open(&query);
                History { notes: opened.notes, ..self.edited(opened.present) }
            }
        })
    }
}

/// Handle to a lab's configuration and its undo history.
pub struct Session<C: Config> {
    pub config: C,
    /// Warnings about invalid parts of the query string.
    pub notes: Vec<Note>,
    pub can_undo: bool,
    pub can_redo: bool,
    /// Whether the last change was a direct user edit, rather than navigation, undo or a story step.
    pub is_by_hand: bool,
    /// Whether one of the lab's sliders is being dragged.
    pub drag: Drag,
    /// The keys of the settings that the current and the next story step change, separated by spaces.
    pub marked: Rc<Cell<[&'static str; 2]>>,
    /// The value of `present=`, if presenter mode is on.
    pub shown: Option<Rc<str>>,
    history: UseReducerDispatcher<History<C>>,
    /// The settings as a query string, cached because several views ask for the memo key.
    settings: Rc<OnceCell<String>>,
}

impl<C: Config> Clone for Session<C> {
    fn clone(&self) -> Self {
        Session {
            config: self.config.clone(),
            notes: self.notes.clone(),
            drag: self.drag.clone(),
            marked: self.marked.clone(),
            shown: self.shown.clone(),
            history: self.history.clone(),
            settings: self.settings.clone(),
            ..*self
        }
    }
}

impl<C: Config> PartialEq for Session<C> {
    fn eq(&self, other: &Self) -> bool {
        (&self.config, &self.notes, &self.shown, self.can_undo, self.can_redo)
            == (&other.config, &other.notes, &other.shown, other.can_undo, other.can_redo)
    }
}

impl<C: Config> Session<C> {
    /// Returns whether the story highlights this setting.
    pub fn is_marked(&self, key: &str) -> bool {
        self.marked.get().iter().any(|keys| keys.split(' ').any(|marked| marked == key))
    }

    /// Returns a memoisation key that covers everything the controls show. It excludes the playhead.
    pub fn stamp(&self) -> String {
        let settings = self.settings.get_or_init(|| {
            let mut config = from_start(self.config.clone());
            config.forget_trace();
            config.to_query()
        });
        format!("{settings} {} {} {}", self.can_undo, self.can_redo, self.marked.get().join(" "))
    }

    /// Replaces the configuration. Undoable.
    pub fn edit(&self, next: C) {
        self.dispatch(Action::Edit(next));
    }

    /// Modifies the configuration and clears the URL's trace fingerprint. A change within a gesture (a drag) joins the
    /// current undo step; any other starts a new one.
    pub fn change(&self, is_gesture: bool, change: impl FnOnce(&mut C) + 'static) {
        self.dispatch(Action::Change { is_gesture, change: Box::new(change) });
    }

    /// Modifies view state that does not affect the run, such as the playhead. Adds no undo step and keeps the
    /// fingerprint.
    pub fn note(&self, change: impl FnOnce(&mut C) + 'static) {
        self.dispatch(Action::Note(Box::new(change)));
    }

    /// Resets the lab to its initial configuration. Undoable.
    pub fn start_over(&self) {
        self.edit(History::<C>::open("").present);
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
    let marked = use_memo((), |()| Cell::default());
    let shown = presenter_link::shown(&site).map(Rc::from);
    let history = use_reducer_eq({
        let query = site.location.query.clone();
        move || History::<C>::open(&opened::<C>(&query))
    });
    {
        // Re-read the URL only on navigation. Our own debounced writes may be older than the latest edit.
        let (history, query) = (history.dispatcher(), opened::<C>(&site.location.query));
        use_effect_with(site.n_moves, move |_| history.dispatch(Action::Open(query)));
    }
    {
        let (written, _) = presenter_link::split(&site.location.query);
        let write = site.write_query.clone();
        use_effect_with((history.present.clone(), shown.clone()), move |newest| {
            let (present, shown) = newest.clone();
            let timer = Timeout::new(LINK_DELAY_MS, move || {
                // Leave an equivalent URL as it is, such as an empty query for the defaults.
                if History::<C>::open(&written).present != present {
                    write.emit(presenter_link::with(&present.to_query(), shown.as_deref()));
                }
            });
            move || drop(timer)
        });
    }
    Session {
        config: history.present.clone(),
        notes: history.notes.clone(),
        can_undo: !history.past.is_empty(),
        can_redo: !history.future.is_empty(),
        is_by_hand: history.is_by_hand,
        drag,
        marked,
        shown,
        history: history.dispatcher(),
        settings: Rc::default(),
    }
}

/// Assertions shared by every lab's query string tests.
#[cfg(test)]
pub mod testing {
    use expect_test::Expect;
    use proptest::prelude::*;

    use super::*;

    /// Parses an unencoded query and compares its canonical form and warnings with the snapshot.
    pub fn check<C: Config>(query: &str, expect: Expect) {
        let (config, notes) = C::from_query(&query::from_readable(query));
        let notes: Vec<String> = notes.iter().map(Note::to_string).collect();
        expect.assert_eq(&format!("{}\n{}", config.to_query(), notes.join("\n")));
    }

    /// Asserts that the configuration parsed from `query` round-trips through its own query without warnings.
    pub fn survives_its_link<C: Config + std::fmt::Debug>(query: &str) -> Result<(), TestCaseError> {
        let (config, _) = C::from_query(query);
        let (again, notes) = C::from_query(&config.to_query());
        prop_assert_eq!(again, config);
        prop_assert_eq!(notes, vec![]);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::setting::{Setting, Whole, place, row};

    #[derive(Debug, Clone, Default, PartialEq)]
    struct Number(u32, Option<String>);

    impl Config for Number {
        const LAB: &'static str = "none";
        const SETTINGS: &'static [Setting<Self>] =
            &[row("n", "Number", &Whole { place: place!(0), min: 0, max: 1_000, stops: &[] })];

        fn trace(&self) -> &Option<String> {
            &self.1
        }

        fn trace_mut(&mut self) -> &mut Option<String> {
            &mut self.1
        }
    }

    fn number(n: u32) -> Number {
        Number(n, None)
    }

    fn after(actions: Vec<Action<Number>>) -> Rc<History<Number>> {
        actions.into_iter().fold(Rc::new(History::open("")), |history, action| history.reduce(action))
    }

    #[test]
    fn an_edit_can_be_undone_and_redone() {
        let history = after(vec![Action::Edit(number(1)), Action::Edit(number(2)), Action::Undo]);
        assert_eq!(history.present, number(1));
        assert_eq!(history.reduce(Action::Redo).present, number(2));
    }

    #[test]
    fn an_edit_after_undoing_drops_what_was_undone() {
        let history = after(vec![Action::Edit(number(1)), Action::Undo, Action::Edit(number(7)), Action::Redo]);
        assert_eq!((history.present.clone(), history.future.len()), (number(7), 0));
    }

    #[test]
    fn a_gesture_is_one_step() {
        let drag = |n| Action::Change { is_gesture: true, change: Box::new(move |it: &mut Number| *it = number(n)) };
        let history = after(vec![Action::Edit(number(1)), drag(2), drag(3), Action::Undo]);
        assert_eq!(history.present, number(0));
    }

    #[test]
    fn a_change_is_made_to_what_is_present_by_then() {
        let add = |is_gesture| Action::Change { is_gesture, change: Box::new(|number: &mut Number| number.0 += 1) };
        let history = after(vec![add(false), add(true), add(false)]);
        assert_eq!((history.present.clone(), history.past.len()), (number(3), 2));
    }

    #[test]
    fn following_a_link_can_be_undone() {
        let history = after(vec![Action::Edit(number(1)), Action::Open("n=9".into()), Action::Undo]);
        assert_eq!(history.present, number(1));
    }

    #[test]
    fn our_own_link_changes_nothing() {
        let history = after(vec![Action::Edit(number(4)), Action::Open("n=4".into())]);
        assert_eq!((history.present.clone(), history.past.len()), (number(4), 1));
    }

    #[test]
    fn the_past_has_a_limit() {
        let history = after((1..=UNDO_MAX as u32 + 50).map(|n| Action::Edit(number(n))).collect());
        assert_eq!(history.past.len(), UNDO_MAX);
    }
}
