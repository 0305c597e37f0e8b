//! [`LabLayout`]: a lab page's state apart from its scene. The [`frame`](crate::frame) renders the page from it.

pub mod room;
pub mod run_handle;

use std::cell::RefCell;
use std::rc::Rc;

use faultline_platform::browser;
use faultline_platform::content::{Exercise, LabExercises, OwnStory};
use faultline_platform::navigation::{Site, use_site};
use faultline_platform::script_flags::{ScriptFlag, use_script_flag};
use faultline_ui::memo::{Identity, MemoKey};
use faultline_ui::viewport::Viewport;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::playback::Playhead;
use web_sys::Node;
use yew::prelude::*;

use self::room::{Room, use_room};
use self::run_handle::{EditorView, RunHandle};
use crate::controls::BroughtControls;
pub use crate::page_state::Tab;
use crate::page_state::session::Session;
use crate::page_state::{Access, Cause, Mode, Move};
use crate::problem_link::ProblemButtons;
use crate::settings::setting::Config;

/// Whether a picture shows how its run turns out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcomes {
    Shown,
    /// They would answer an open question.
    Hidden,
}

/// A lab page's state apart from its scene, for the views that all labs share.
#[derive(Clone)]
pub struct LabLayout {
    pub lab: &'static str,
    /// The size class of the picture's box.
    pub viewport: Viewport,
    pub room: Room,
    /// Whether the closed tabs are rendered too: for a script that reads them, and outside a browser.
    pub renders_closed_tabs: bool,
    /// The closed tabs whose content is still true. See [`use_kept_tabs`].
    pub(crate) kept_tabs: Vec<Tab>,
    pub mode: Mode,
    pub access: Rc<Access>,
    pub on_move: Callback<Move>,
    pub is_presented: bool,
    pub exercises: &'static LabExercises,
    /// What made the latest change.
    pub cause: Cause,
    pub(crate) own_story: Option<&'static OwnStory>,
    /// Renders the story editor, if it is open.
    pub(crate) editor: Option<Callback<RunHandle, Html>>,
    /// See [`crate::page_state::PageState::n_passed`].
    pub(crate) n_passed: usize,
    pub(crate) was_goal_reached: bool,
    pub(crate) offers_story: bool,
    /// The challenges solved since the page was opened.
    pub(crate) solved: Vec<&'static Exercise>,
    /// Whether the latest change came from one of the page's own buttons.
    pub(crate) has_moved: bool,
    pub(crate) can_undo: bool,
    pub(crate) can_redo: bool,
    /// The ways into an exam problem, if the page offers any.
    pub(crate) problems: Option<ProblemButtons>,
    /// Differs from that of the render before whenever the state does.
    pub state_key: MemoKey,
    /// The part of a link that names the mode.
    pub(crate) mode_query: String,
    /// Why the run cannot be shared as a link, if so.
    pub no_link: Option<&'static str>,
    /// The open goal, if the lab judges and renders it itself.
    pub(crate) own_goal: Option<OwnGoal>,
    pub(crate) brought: BroughtControls,
    pub(crate) site: Site,
    /// The playhead of the latest render, for the views that load with the tabs.
    pub(crate) playhead: Rc<RefCell<Option<Playhead>>>,
    /// The element beside the picture into which lazily loaded code renders the challenges or the story editor's form.
    pub challenge_host: NodeRef,
    /// The element for the lazily loaded parts of a story step, or for the story editor's row of steps.
    pub step_host: NodeRef,
    /// The elements for the Share button.
    pub(crate) share_hosts: [NodeRef; 2],
    /// The element among the main controls that takes a goal's own.
    pub(crate) goal_host: NodeRef,
    /// The element that takes the goal of an embed's host.
    pub(crate) banner_host: NodeRef,
}

/// An open goal that its lab has judged and rendered, because the student hands in an answer.
#[derive(Clone)]
pub struct OwnGoal {
    pub is_met: bool,
    pub view: Html,
}

/// Creates a lab's layout state. All tabs start closed, so that they cost nothing until they are wanted.
#[hook]
pub fn use_layout<C: Config>(session: &Session<C>) -> LabLayout {
    let state = &session.state;
    let has_moved = state.cause == Cause::Move;
    use_guide_focus(state.mode(), has_moved, state.n_cues);

    let room = use_room();
    use_panel_effects(&room, state.mode(), state.cause, state.n_cues);
    let renders_closed_tabs = use_script_flag(ScriptFlag::AllTabs) || !browser::IS_BROWSER;
    let kept_tabs = use_kept_tabs(&room, session.memo_key());

    let site = use_site();
    let editor = use_context::<EditorView>().map(|editor| editor.0);

    LabLayout {
        lab: C::LAB,
        viewport: room.viewport(),
        room,
        renders_closed_tabs,
        kept_tabs,
        mode: state.mode().clone(),
        access: session.access.clone(),
        on_move: session.on_move(),
        is_presented: state.is_presented,
        exercises: state.exercises(),
        cause: state.cause,
        own_story: state.own_story(),
        problems: if editor.is_none() { ProblemButtons::new(&site, state) } else { None },
        editor,
        n_passed: state.n_passed,
        was_goal_reached: state.was_goal_reached,
        offers_story: state.offers_story,
        solved: state.solved.clone(),
        has_moved,
        can_undo: session.can_undo,
        can_redo: session.can_redo,
        state_key: MemoKey::new(Identity::of(state)),
        mode_query: state.mode_query(),
        no_link: None,
        own_goal: None,
        brought: BroughtControls::new(session),
        site,
        playhead: Rc::default(),
        step_host: use_node_ref(),
        challenge_host: use_node_ref(),
        share_hosts: [use_node_ref(), use_node_ref()],
        goal_host: use_node_ref(),
        banner_host: use_node_ref(),
    }
}

/// Returns the tabs that have been open since the settings and the mode last changed. They stay in the DOM, so that a
/// look at the guide does not close their folds or end a search.
#[hook]
fn use_kept_tabs(room: &Room, inputs: MemoKey) -> Vec<Tab> {
    let opened = use_memo((inputs, room.viewport()), |_| RefCell::new(Vec::new()));
    let mut opened = opened.borrow_mut();
    if let Some(tab) = room.tab()
        && !opened.contains(&tab)
    {
        opened.push(tab);
    }
    opened.clone()
}

/// Starts each tab and each text at its top, and shows the picture of a run that a button has opened.
#[hook]
fn use_panel_effects(room: &Room, mode: &Mode, cause: Cause, n_cues: u32) {
    let text = room.tab().is_none().then(|| mode.shown().map(|shown| shown.prompt.clone()));
    let is_first = use_mut_ref(|| true);
    use_effect_with((room.tab(), text), move |_| {
        // Scrolling forces a layout, which would delay the first paint.
        if !is_first.replace(false) {
            browser::rewind(".panel-body");
        }
    });
    let room = room.clone();
    use_effect_with(n_cues, move |_| {
        if cause != Cause::Edit {
            room.uncover_picture();
        }
    });
}

/// Keeps the keyboard in the guide after a press that replaces its buttons.
#[hook]
fn use_guide_focus(mode: &Mode, has_moved: bool, n_cues: u32) {
    const MAIN_BUTTON: &str = ".beside .guide .moves > :not([hidden])";
    let is_unanswered = mode.awaits_answer() && mode.outcome().is_none();
    let is_summary = *mode == Mode::Summary;
    let is_play = *mode == Mode::Play;

    use_effect_with((n_cues, mode.is_story() && mode.is_goal_reached()), move |_| {
        if !has_moved {
            return;
        }

        if is_unanswered {
            // Not one of the choices, or a second press of Enter would answer.
            browser::focus(".beside .guide .say");
        } else if is_summary {
            browser::focus(MAIN_BUTTON);
        } else if is_play {
            browser::focus_if_lost(".modes > [aria-pressed=true]");
        } else {
            browser::focus_if_lost(MAIN_BUTTON);
        }
    });
}

impl LabLayout {
    /// Returns whether a tab is open.
    pub fn is_open(&self, tab: Tab) -> bool {
        self.room.tab() == Some(tab)
    }

    /// Returns whether the story editor is open.
    pub fn is_editing(&self) -> bool {
        self.editor.is_some()
    }

    /// Returns the playhead, if the picture is animated.
    pub fn playhead(&self) -> Option<Playhead> {
        self.playhead.borrow().clone()
    }

    /// Returns whether a question is open, whose answer the page must not give away.
    pub fn is_asking(&self) -> bool {
        self.mode.is_asking()
    }

    pub fn outcomes(&self) -> Outcomes {
        if self.is_asking() { Outcomes::Hidden } else { Outcomes::Shown }
    }

    /// Returns the layout with a goal's controls bound to `session`, which in a live run is the one at the playhead.
    pub fn with_controls_of<C: Config>(&self, session: &Session<C>) -> LabLayout {
        LabLayout { brought: BroughtControls::new(session), ..self.clone() }
    }

    /// Returns a layout whose Share dialogue gives `reason`, if there is one, in place of its links.
    pub fn without_link(&self, reason: Option<&'static str>) -> LabLayout {
        LabLayout { no_link: reason, ..self.clone() }
    }

    /// Returns a layout in which `own_goal`, if there is one, takes the place of the open goal's usual panel.
    pub fn with_own_goal(&self, own_goal: Option<OwnGoal>) -> LabLayout {
        LabLayout { own_goal, ..self.clone() }
    }

    /// Renders a button that makes a move.
    pub fn move_button(&self, class: &'static str, name: &str, pressed: Move) -> Html {
        let onclick = self.on_move.reform(move |_| pressed.clone());
        html! { <button type="button" {class} {onclick}>{ dynamic_text(name.to_owned()) }</button> }
    }
}

/// Returns the prerendered visualisation, if this page was the entry page and still shows the same scenario.
#[hook]
pub fn use_prerendered_view() -> Option<Node> {
    (*use_state(browser::take_prerendered_view)).clone()
}

/// Renders the picture while the first run is being computed.
pub fn pending_picture(prerendered: Option<Node>) -> Html {
    html! { <div class="squared unfinished">{ prerendered.map_or_else(Html::default, Html::VRef) }</div> }
}
