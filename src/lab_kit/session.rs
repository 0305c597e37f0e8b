//! One visit to a lab: its configuration, what can be undone, and the link that follows along.
//!
//! The configuration comes from the link. An edit changes it at once and the link a moment later, without a new entry
//! in the history: typing does not flood it. Following a link (a preset, Back) replaces the configuration, and can be
//! undone like an edit.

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

/// How many edits can be undone.
pub const UNDO_MAX: usize = 200;
/// How long the link waits for the next edit, in milliseconds.
const LINK_DELAY_MS: u32 = 300;

/// A configuration with its past and future.
#[derive(Debug, Clone, PartialEq)]
struct History<C> {
    // First: two histories are compared at each edit.
    present: C,
    past: Vec<Rc<C>>,
    future: Vec<Rc<C>>,
    notes: Vec<Note>,
    /// Whether the reader's own change led here, and no link, undo or step of the story.
    is_by_hand: bool,
}

enum Action<C> {
    Edit(C),
    /// Changes what is present by then, whatever it was when somebody decided to.
    Change {
        is_gesture: bool,
        change: Box<dyn FnOnce(&mut C)>,
    },
    /// Changes what no run depends on.
    Note(Box<dyn FnOnce(&mut C)>),
    Undo,
    Redo,
    Open(String),
}

impl<C: Config> History<C> {
    /// An address that says nothing opens the lab's story. A frame whose host has fixed or asked for something has no
    /// story: there the run stands at its beginning.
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

/// The configuration with the playhead at the beginning of its run, where it has a playhead.
pub fn from_start<C: Config>(mut config: C) -> C {
    if let Some(at) = C::SETTINGS.iter().find(|row| row.key == "at") {
        // Every run has a beginning.
        let _ = at.value.read(&mut config, "0ms");
    }
    config
}

/// What a link opens: its own query, or the step of the lab's story that it shows to a lecture hall.
fn opened<C: Config>(query: &str) -> String {
    let (own, shown) = presenter_link::split(query);
    // A question is asked before anything of its run is seen.
    if content::presets_of(C::LAB).iter().any(|preset| Some(preset.id) == shown.as_deref()) {
        return from_start(C::from_query(&own).0).to_query();
    }
    // The first step is what opens anyway.
    let nth = shown.and_then(|shown| shown.parse::<usize>().ok()).filter(|nth| *nth > 1 && own.is_empty());
    match nth.and_then(|nth| content::story(C::LAB)?.get(nth - 1)) {
        Some(step) => query::from_readable(step.scenario),
        None => own,
    }
}

thread_local! {
    /// Makes the query of the newest configuration, from before it is rendered and before the link follows.
    static NEWEST: RefCell<Option<Box<dyn Fn() -> String>>> = const { RefCell::new(None) };
}

/// The query that shows again what was just asked for, even if showing it went wrong.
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
    /// What a host has locked stays as it was, whatever an edit gives; one that cannot be without is not made.
    fn with_locks(before: &Rc<Self>, next: Rc<Self>) -> Rc<Self> {
        // Nearly every page has none, and an edit may be a step of a slider.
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
            // The link that we wrote ourselves says what is already so.
            Action::Open(query) if query == self.present.to_query() => return self,
            Action::Open(query) => {
                let opened = Self::open(&query);
                History { notes: opened.notes, ..self.edited(opened.present) }
            }
        })
    }
}

/// A lab's configuration and what can be done with it.
pub struct Session<C: Config> {
    pub config: C,
    /// What the link said that could not be used.
    pub notes: Vec<Note>,
    pub can_undo: bool,
    pub can_redo: bool,
    /// Whether the reader's own change led here, and no link, undo or step of the story.
    pub is_by_hand: bool,
    /// Whether one of the lab's sliders is being dragged.
    pub drag: Drag,
    /// The keys of the settings that the story is about.
    pub marked: Rc<Cell<[&'static str; 2]>>,
    /// What of the lab is shown to a lecture hall, if one looks on.
    pub shown: Option<Rc<str>>,
    history: UseReducerDispatcher<History<C>>,
    /// The settings as a query, once somebody has asked for a stamp: several parts of a page do.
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
    /// Whether the story is about this setting.
    pub fn is_marked(&self, key: &str) -> bool {
        self.marked.get().iter().any(|keys| keys.split(' ').any(|marked| marked == key))
    }

    /// Names all that the controls of the settings show, wherever a playhead stands.
    pub fn stamp(&self) -> String {
        let settings = self.settings.get_or_init(|| {
            let mut config = from_start(self.config.clone());
            config.forget_trace();
            config.to_query()
        });
        format!("{settings} {} {} {}", self.can_undo, self.can_redo, self.marked.get().join(" "))
    }

    /// Replaces the configuration; can be undone.
    pub fn edit(&self, next: C) {
        self.dispatch(Action::Edit(next));
    }

    /// Changes the configuration, within a gesture or as a step of its own; what the link promised of the trace no
    /// longer holds.
    pub fn change(&self, is_gesture: bool, change: impl FnOnce(&mut C) + 'static) {
        self.dispatch(Action::Change { is_gesture, change: Box::new(change) });
    }

    /// Changes what no run depends on, such as the place of the playhead: nothing to undo, and the trace stays.
    pub fn note(&self, change: impl FnOnce(&mut C) + 'static) {
        self.dispatch(Action::Note(Box::new(change)));
    }

    /// Shows what the page opens with; can be undone.
    pub fn start_over(&self) {
        self.edit(History::<C>::open("").present);
    }

    /// Takes the last edit back.
    pub fn undo(&self) {
        self.dispatch(Action::Undo);
    }

    /// Makes the edit again that was taken back last.
    pub fn redo(&self) {
        self.dispatch(Action::Redo);
    }

    fn dispatch(&self, action: Action<C>) {
        self.history.dispatch(action);
    }
}

/// The session of the lab on this page.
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
        // Only a move opens what the link says. Our own writing of it comes late, and may be older than the next edit.
        let (history, query) = (history.dispatcher(), opened::<C>(&site.location.query));
        use_effect_with(site.n_moves, move |_| history.dispatch(Action::Open(query)));
    }
    {
        let (written, _) = presenter_link::split(&site.location.query);
        let write = site.write_query.clone();
        use_effect_with((history.present.clone(), shown.clone()), move |newest| {
            let (present, shown) = newest.clone();
            let timer = Timeout::new(LINK_DELAY_MS, move || {
                // A link that says the same in other words, such as an empty one for the default, stays as it is.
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

/// What the tests of every lab's link ask.
#[cfg(test)]
pub mod testing {
    use expect_test::Expect;
    use proptest::prelude::*;

    use super::*;

    /// Holds a readable query, in canonical form and with its notes below it, against what is expected.
    pub fn check<C: Config>(query: &str, expect: Expect) {
        let (config, notes) = C::from_query(&query::from_readable(query));
        let notes: Vec<String> = notes.iter().map(Note::to_string).collect();
        expect.assert_eq(&format!("{}\n{}", config.to_query(), notes.join("\n")));
    }

    /// Whatever is made of a query, its own link says the same and without a note.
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
