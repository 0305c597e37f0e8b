//! [`Session`]: the handle through which a lab's views read and change the [`PageState`].

use std::cell::{Cell, OnceCell};
use std::rc::Rc;

use faultline_model::sim::scenario::Action as Fault;
use faultline_model::units::tick::Tick;
use faultline_platform::content::OwnStory;
use faultline_platform::navigation::use_site;
use faultline_platform::{browser, embed};
use faultline_study::progress::activity::{self, Kind};
use faultline_ui::memo::MemoKey;
use faultline_ui::slider::Drag;
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_viz::cluster::actions::UserAction;
use faultline_viz::playback::{PlaySegment, Playhead};
use yew::prelude::*;

use super::address_bar::{remember_latest, use_address_bar};
use super::{Access, Action, Cause, HostOptions, Mode, Move, PageState, next_tenth, scene};
use crate::scenario::actions::user_actions;
use crate::settings::setting::Config;

/// The page's state as a Yew reducer.
#[derive(PartialEq)]
struct Store<C>(Rc<PageState<C>>);

impl<C: Config> Reducible for Store<C> {
    type Action = Action<C>;

    fn reduce(self: Rc<Self>, action: Action<C>) -> Rc<Self> {
        let next = Rc::new(self.0.reduce(action));
        remember_latest(&next);
        Rc::new(Store(next))
    }
}

/// A lecturer's own material in a lab. It loads lazily, above the labs, and reaches them as a context. So no lab has code
/// of its own for it.
#[derive(Clone, PartialEq)]
pub enum Guest {
    /// Their story, in place of the lab's.
    Story(&'static OwnStory),
    /// The editor in which they make one.
    Editor,
}

/// Handle to the state of a lab's page.
#[derive(Clone)]
pub struct Session<C: Config> {
    /// The scene on screen. After [`Self::at_playhead`], it has the timed changes up to the playhead.
    pub config: C,
    pub state: Rc<PageState<C>>,
    pub access: Rc<Access>,
    pub can_undo: bool,
    pub can_redo: bool,
    /// Whether the last change was a direct user edit, rather than navigation, undo or a story step.
    pub is_user_edit: bool,
    /// Whether one of the lab's sliders is being dragged.
    pub drag: Drag,
    /// The keys of the settings that the current and the next story step change.
    highlighted: Vec<&'static str>,
    /// The playhead at which the controls act. A simulator lab's controls get it through [`Self::at_playhead`].
    playhead: Option<Playhead>,
    store: UseReducerDispatcher<Store<C>>,
    /// Cached, because several views ask for it.
    memo_key: OnceCell<MemoKey>,
}

/// Everything in a [`Session`] that a control or a tab can show.
#[derive(PartialEq)]
struct ControlInputs<C> {
    /// The scene, without its playhead and its fingerprint.
    settings: C,
    mode: Mode,
    highlighted: Vec<&'static str>,
    revealed: Vec<&'static str>,
    can_undo: bool,
    can_redo: bool,
}

impl<C: Config> ControlInputs<C> {
    fn new(session: &Session<C>) -> ControlInputs<C> {
        let mut settings = scene::with_playhead(session.config.clone(), Tick::ZERO);
        settings.clear_fingerprint();

        ControlInputs {
            settings,
            mode: session.mode().clone(),
            highlighted: session.highlighted.clone(),
            revealed: session.state.revealed().to_vec(),
            can_undo: session.can_undo,
            can_redo: session.can_redo,
        }
    }
}

impl<C: Config> PartialEq for Session<C> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.state, &other.state) && self.config == other.config
    }
}

impl<C: Config> Session<C> {
    pub fn mode(&self) -> &Mode {
        self.state.mode()
    }

    /// Highlights another setting.
    pub fn highlight(&mut self, key: &'static str) {
        self.highlighted.push(key);
        self.memo_key.take();
    }

    /// Returns whether the story highlights this setting.
    pub fn is_highlighted(&self, key: &str) -> bool {
        self.highlighted.contains(&key)
    }

    /// Returns whether the open task or goal is to be solved with other controls than this setting's.
    pub fn is_fixed(&self, key: &str) -> bool {
        self.mode().locks(key)
            || self
                .mode()
                .task()
                .is_some_and(|task| !task.controls.is_empty() && task.controls.iter().all(|it| it != key))
    }

    /// Returns whether the open goal has brought this setting's control beside the picture.
    pub fn is_brought(&self, key: &str) -> bool {
        self.mode().brought_controls().iter().any(|brought| brought == key)
    }

    /// Returns whether this setting must be shown, even if it is normally folded or left out.
    pub fn reveals(&self, key: &str) -> bool {
        self.state.revealed().contains(&key)
    }

    /// Returns a memoisation key that covers everything the controls show. It excludes the playhead.
    pub fn memo_key(&self) -> MemoKey {
        self.memo_key.get_or_init(|| MemoKey::new(ControlInputs::new(self))).clone()
    }

    /// Returns the session as the controls beside a run see it. `current` has the settings at the playhead.
    pub fn at_playhead(&self, current: C, playhead: Option<Playhead>) -> Self {
        Session { config: current, playhead, memo_key: OnceCell::new(), ..self.clone() }
    }

    /// Returns the faults and setting changes up to the playhead.
    pub fn actions_so_far(&self) -> Vec<UserAction> {
        let at = self.playhead.as_ref().map_or(Tick::ZERO, |playhead| playhead.at);
        // An action in a live run lies just after the playhead, and must count at once even if the run is paused.
        let latest = if self.config.is_live() { next_tenth(at) } else { at };

        let mut actions = user_actions(self.state.scene());
        actions.retain(|action| action.at <= latest);
        actions
    }

    /// Adds a fault, a repair or a request at the playhead. A finite scenario then plays its consequences.
    pub fn inject(&self, fault: Fault) {
        let Some(playhead) = &self.playhead else { return };
        let place = playhead.place();
        if !playhead.is_open_ended() {
            playhead.request_segment(PlaySegment { from: Some(place.at), until: None, lasts_ms: None });
        }
        self.dispatch(Action::Inject { fault, at: place });
    }

    /// Sets the setting `key` to a value in its URL form. [`PageState::reduce`] decides when that takes effect.
    pub fn set(&self, key: &'static str, InputValue { text: value, undo_step }: InputValue) {
        self.dispatch(Action::Set { key, value, undo_step, at: self.playhead.as_ref().map(Playhead::place) });
    }

    /// Replaces the scene. Undoable.
    pub fn edit(&self, next: C) {
        self.change(UndoStep::New, move |config| *config = next);
    }

    /// Like [`Self::edit`], and plays a live run from its start even if the scene has not changed.
    pub fn restart(&self, next: C) {
        self.dispatch(Action::Restart(next));
    }

    /// Opens a scene in Play mode.
    pub fn play(&self, scene: C) {
        self.dispatch(Action::OpenInPlay(scene));
    }

    /// Like [`Self::play`], for a button far below the picture. An embed's host page stays where it is.
    pub fn play_in_view(&self, scene: C) {
        self.play(scene);
        reveal_picture();
    }

    /// Modifies the scene and clears the URL's trace fingerprint.
    pub fn change(&self, undo_step: UndoStep, change: impl FnOnce(&mut C) + 'static) {
        self.dispatch(Action::Edit { undo_step, change: Box::new(change) });
    }

    /// Modifies view state that does not affect the run, such as the playhead. Adds no undo step and keeps the
    /// fingerprint.
    pub fn update_view_state(&self, change: impl FnOnce(&mut C) + 'static) {
        self.dispatch(Action::UpdateView(Box::new(change)));
    }

    pub fn go(&self, pressed: Move) {
        self.dispatch(Action::Move(pressed));
    }

    /// Returns a callback for moves. It depends on no render, so a memoised view may capture it.
    pub fn on_move(&self) -> Callback<Move> {
        let store = self.store.clone();
        Callback::from(move |pressed| store.dispatch(Action::Move(pressed)))
    }

    /// Sends an action to [`PageState::reduce`]. Yew then renders the caller of [`use_session`] again, which in a
    /// simulator lab is [`ClusterPage`](crate::cluster::page::ClusterPage).
    pub fn dispatch(&self, action: Action<C>) {
        self.store.dispatch(action);
    }
}

/// Scrolls back up to the picture, which leaves the screen only under zoom.
pub fn reveal_picture() {
    browser::scroll_up_to(".bench");
}

/// Creates the session for the lab on this page.
#[hook]
pub fn use_session<C: Config>() -> Session<C> {
    let site = use_site();
    let guest = use_context::<Guest>();
    let drag = use_memo((), |()| Cell::new(false));
    let store = use_reducer_eq(|| Store(Rc::new(PageState::<C>::new(&site.location.query, host_options(guest)))));

    let state = store.0.clone();
    let dispatcher = store.dispatcher();
    use_address_bar(&state, Callback::from(move |query| dispatcher.dispatch(Action::Open(query))));
    use_saved_progress(C::LAB, &state);

    Session {
        config: state.scene().clone(),
        access: Rc::new(state.access()),
        can_undo: state.can_undo(),
        can_redo: state.can_redo(),
        is_user_edit: state.cause == Cause::Edit,
        drag,
        highlighted: highlighted_keys(&state),
        playhead: None,
        store: store.dispatcher(),
        memo_key: OnceCell::new(),
        state,
    }
}

/// Returns the keys of the settings that the current and the next story step change.
fn highlighted_keys<C: Config>(state: &PageState<C>) -> Vec<&'static str> {
    let mode = state.mode();
    let current = match *mode {
        Mode::Story { step, .. } if mode.exercise().is_some() => Some(step),
        _ => None,
    };

    let has_open_goal = mode.goal().is_some() && !mode.is_goal_reached();
    let next = match state.next_step() {
        Some((_, next)) if !next.is_task() && !next.is_goal() && !has_open_goal => Some(next),
        _ => None,
    };

    current.into_iter().chain(next).flat_map(|step| &step.controls).map(String::as_str).collect()
}

fn host_options(guest: Option<Guest>) -> HostOptions {
    let own_story = if let Some(Guest::Story(story)) = guest { Some(story) } else { None };
    HostOptions {
        is_embedded: embed::is_embedded(),
        is_in_frame: embed::is_in_frame(),
        replaces_story: !embed::allows_story() && own_story.is_none(),
        locked_keys: embed::locked_keys(),
        preset: embed::preset(),
        own_story,
        is_editing: matches!(guest, Some(Guest::Editor)),
    }
}

/// Saves each step of a story that the student opens, its end, and each challenge that they solve.
#[hook]
fn use_saved_progress<C: Config>(lab: &'static str, state: &PageState<C>) {
    let own = state.own_story();
    let place = match state.mode() {
        _ if state.cause == Cause::Link => None,
        Mode::Story { index, .. } => {
            Some((Kind::Step, own.map_or(lab, |own| &own.step_ids[*index]), (index + 1).to_string()))
        }
        _ if state.is_story_finished() => Some((Kind::Story, own.map_or(lab, |own| &own.id), String::new())),
        _ => None,
    };
    use_effect_with(place, |place| {
        place.iter().for_each(|(kind, subject, item)| activity::record(*kind, subject, item))
    });
    use_effect_with(state.solved.last().copied(), move |solved| {
        solved.iter().for_each(|challenge| activity::record(Kind::of_challenge(challenge), lab, &challenge.id));
    });
}
