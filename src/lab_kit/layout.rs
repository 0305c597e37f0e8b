//! The page layout shared by all labs.
//!
//! ```text
//! warnings about the query string
//! ┌ stage ─────────────┐ ┌ Story │ Play │ Challenges ┐
//! │ picture            │ │ the text of that mode     │
//! │ caption, history   │ │ main controls             │
//! └────────────────────┘ └───────────────────────────┘
//! Theory · This run · Settings · Share
//! ```
//!
//! The medium layout (`static/css/medium.css`) arranges the same elements as one sheet of fixed height.
//!
//! A lab fills the slots in [`PageSlots`] and declares the sections of its [`tabs`](super::tabs) in a table. The text
//! beside the picture comes from the page's [`Mode`].

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::Node;
use yew::prelude::*;

use super::challenges::{OwnGoal, RunStatus};
use super::control_row::ControlRow;
use super::controls::{BroughtControls, session_tools, undo_keys};
use super::guest::{Guest, RunHandle};
use super::medium_bar::bar_title;
use super::page_state::{Cause, Mode, Move, scene};
use super::presenter::{self, PresenterMode};
use super::problem;
use super::session::Session;
use super::setting::Config;
use super::story::story_panel;
use super::tabs::{TABS_ID, Tab};
use super::uncover::UncoverPicture;
use crate::content::{self, Exercise, LabExercises, OwnStory};
use crate::lab_kit::share::fingerprint_notice;
use crate::platform::navigation::{Site, use_site};
use crate::platform::route::Route;
use crate::platform::{browser, embed};
use crate::ui::notice::query_warnings;
use crate::ui::term::with_terms;
use crate::ui::viewport::{Viewport, use_viewport};
use crate::ui::widgets::{dynamic_text, placeholder};
use crate::viz::playback::Playhead;

/// DOM id of a lab's picture.
pub const STAGE_ID: &str = "picture";

/// A lab page's state apart from its scene, for the views that all labs share.
#[derive(Clone)]
pub struct LabLayout {
    pub lab: &'static str,
    pub viewport: Viewport,
    /// The open tab, if any.
    pub open_tab: UseStateHandle<Option<Tab>>,
    pub mode: Mode,
    pub on_move: Callback<Move>,
    pub is_presented: bool,
    pub exercises: &'static LabExercises,
    /// What made the latest change.
    pub cause: Cause,
    pub(super) own_story: Option<&'static OwnStory>,
    /// Renders the story editor, if it is open.
    pub(super) editor: Option<Callback<RunHandle, Html>>,
    /// See [`super::page_state::PageState::n_passed`].
    pub(super) n_passed: usize,
    pub(super) was_goal_reached: bool,
    pub(super) offers_story: bool,
    /// The challenges solved since the page was opened.
    pub(super) solved: Vec<&'static Exercise>,
    /// Whether the latest change came from one of the page's own buttons.
    pub(super) has_moved: bool,
    /// Changes whenever a step, a challenge or another scene opens.
    n_cues: u32,
    /// Differs from that of the render before whenever the state does.
    pub state_id: usize,
    /// The part of a link that names the mode.
    pub(super) mode_query: String,
    /// Why the run cannot be shared as a link, if so.
    pub no_link: Option<&'static str>,
    /// The open goal, if the lab judges and renders it itself.
    pub(super) own_goal: Option<OwnGoal>,
    pub(super) brought: BroughtControls,
    pub(super) site: Site,
    /// The playhead of the latest render, for the views that load with the tabs.
    playhead: Rc<RefCell<Option<Playhead>>>,
    /// The element beside the picture into which lazily loaded code renders the challenges or the story editor's form.
    pub challenge_host: NodeRef,
    /// The element for the lazily loaded parts of a story step, or for the story editor's row of steps.
    pub step_host: NodeRef,
    /// The element for the number of challenges solved.
    pub(super) score_host: NodeRef,
    /// The element in the row of controls that takes a goal's controls, in the medium layout.
    pub(super) goal_host: NodeRef,
}

/// The content that a lab supplies to the layout.
#[derive(Default)]
pub struct PageSlots<'a> {
    /// The lab's CSS class.
    pub class: &'static str,
    /// The ARIA labels of the stage and the sidebar.
    pub aria_labels: [&'static str; 2],
    /// Computes the run's fingerprint. Only called if the URL has one to compare with.
    pub fingerprint: Option<&'a dyn Fn() -> String>,
    /// Whether the stage still shows the run for earlier settings.
    pub is_stale: bool,
    /// A notice shown above the stage.
    pub notice: Html,
    pub stage: Html,
    /// The playhead, if the picture is animated.
    pub playhead: Option<Playhead>,
    /// Replaces the lab's sentence in Play mode, if that does not fit the scene.
    pub play_prompt: Option<&'static str>,
    /// Shown in Play mode, below the lab's sentence.
    pub play: Html,
    pub controls: Html,
    /// Content directly under the stage. The medium layout has it among the further controls.
    pub under: Html,
    /// The tabs and other full-width content.
    pub below: Html,
}

impl PageSlots<'_> {
    /// Leaves out the picture, and everything that plays or changes it.
    fn without_picture(self) -> Self {
        PageSlots { stage: placeholder(), playhead: None, controls: placeholder(), under: placeholder(), ..self }
    }
}

/// Creates a lab's layout state. All tabs start closed, so that they cost nothing until they are wanted.
#[hook]
pub fn use_layout<C: Config>(session: &Session<C>) -> LabLayout {
    let state = &session.state;
    let has_moved = state.cause == Cause::Move;
    use_guide_focus(state.mode(), has_moved, state.n_cues);
    let (open_tab, guest) = (use_state(|| None), use_context::<Guest>());
    // A tab opens below the screen. Scrolling in an embed would move the host's page.
    // During a question, a tab may hold only a note, and the question must stay in view.
    let is_asking = state.mode().awaits_answer();
    use_effect_with(*open_tab, move |tab: &Option<Tab>| match tab {
        Some(_) if embed::is_embedded() => {}
        Some(_) if is_asking => browser::reveal(".drawer.open .withheld"),
        Some(_) => browser::scroll_to(TABS_ID),
        None => {}
    });
    LabLayout {
        lab: C::LAB,
        viewport: use_viewport(),
        open_tab,
        mode: state.mode().clone(),
        on_move: session.on_move(),
        is_presented: state.is_presented,
        exercises: state.exercises(),
        cause: state.cause,
        own_story: state.own_story(),
        editor: if let Some(Guest::Editor(editor)) = guest { Some(editor) } else { None },
        n_passed: state.n_passed,
        was_goal_reached: state.was_goal_reached,
        offers_story: state.offers_story,
        solved: state.solved.clone(),
        has_moved,
        n_cues: state.n_cues,
        state_id: Rc::as_ptr(state) as usize,
        mode_query: state.mode_query(),
        no_link: None,
        own_goal: None,
        brought: BroughtControls::new(session),
        site: use_site(),
        playhead: Rc::default(),
        step_host: use_node_ref(),
        challenge_host: use_node_ref(),
        score_host: use_node_ref(),
        goal_host: use_node_ref(),
    }
}

/// Keeps the keyboard in the guide after a press that replaces its buttons.
#[hook]
fn use_guide_focus(mode: &Mode, has_moved: bool, n_cues: u32) {
    const MAIN_BUTTON: &str = ".beside .guide .moves > :not([hidden])";
    let is_unanswered = mode.awaits_answer() && mode.outcome().is_none();
    let (is_summary, is_play) = (*mode == Mode::Summary, *mode == Mode::Play);
    use_effect_with((n_cues, mode.is_story() && mode.is_goal_reached()), move |_| match () {
        () if !has_moved => {}
        // Not one of the choices, or a second press of Enter would answer.
        () if is_unanswered => browser::focus(".beside .guide .say"),
        // On a phone, the summary is taller than a step.
        () if is_summary => browser::focus_into_view(MAIN_BUTTON),
        () if is_play => browser::focus_if_lost(".modes > [aria-pressed=true]"),
        () => browser::focus_if_lost(MAIN_BUTTON),
    });
}

impl LabLayout {
    /// Returns whether a tab is open.
    pub fn is_open(&self, tab: Tab) -> bool {
        *self.open_tab == Some(tab)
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

    /// Renders Undo and its neighbours for Play, in a lab that otherwise has them only under Settings.
    pub fn play_tools<C: Config>(&self, session: &Session<C>) -> Html {
        // A reload keeps the settings, but not their history.
        let is_changed =
            || session.can_undo || session.can_redo || session.config != scene::parse(&self.exercises.play.scene.query);
        // In the medium layout, a button that appears later would resize the picture.
        let is_shown =
            self.mode == Mode::Play && !self.is_open(Tab::Settings) && (self.viewport.is_medium || is_changed());
        html! { <p class="tools play-tools" hidden={!is_shown}>{ for is_shown.then(|| session_tools(session, "Start again")) }</p> }
    }

    /// Renders the page.
    pub fn view<C: Config>(&self, session: &Session<C>, mut page: PageSlots) -> Html {
        if self.mode == Mode::Play && self.editor.is_none() && content::PROBLEM_LABS.iter().any(|lab| lab.id == C::LAB)
        {
            page.play = html! { <>{ page.play }{ problem::entry::buttons(&self.site, &session.state) }</> };
        }
        self.view_inner(page, query_warnings(&session.state.warnings), session.config.fingerprint().as_deref())
    }

    /// Non-generic body of `view`, so that it is compiled only once for all labs.
    fn view_inner(&self, page: PageSlots, warnings: Html, expected: Option<&str>) -> Html {
        let is_text_only = self.mode.is_text_only();
        let page = if is_text_only { page.without_picture() } else { page };
        let [stage, sidebar] = page.aria_labels;
        let fingerprint = page.fingerprint.filter(|_| !page.is_stale);
        let playhead = page.playhead.as_ref();
        self.playhead.replace(page.playhead.clone());
        let guide = match &self.mode {
            _ if self.editor.is_some() => placeholder(),
            _ if self.is_presented => presenter::slide(self, playhead),
            Mode::Story { .. } | Mode::Summary => story_panel(self, playhead),
            Mode::Play => self.play_panel(page.play_prompt, page.play),
            Mode::ChallengeList | Mode::Challenge { .. } => placeholder(),
        };
        let needed = self.mode.goal().filter(|_| self.viewport.is_medium).map(settings_to_change).unwrap_or_default();
        // A visitor may use a lab's own first screen without following the story.
        let is_followed = matches!(self.mode, Mode::Story { index, .. } if index > 0 || self.own_story.is_some());
        let is_frozen = self.is_asking() && is_followed && !self.is_editing();
        let is_under_way = matches!(self.mode, Mode::Story { index, .. } if self.has_moved || index > 0);
        let challenge =
            if let Mode::Challenge { exercise, .. } = &self.mode { Some(exercise.id.clone()) } else { None };
        let under = Some(html! { <div class="under">{ page.under }</div> });
        let (under_in_row, under_stage) = if self.viewport.is_medium { (under, None) } else { (None, under) };
        let is_playing = playhead.is_some_and(|playhead| playhead.is_playing && !playhead.is_open_ended());
        html! {
            <div class={classes!(page.class, self.open_tab.map(|_| "with-drawer"))} data-mode={self.mode_name()}
                data-asking={self.is_asking().then_some("")} data-scripted={self.mode.is_scripted().then_some("")}
                data-stale={page.is_stale.then_some("")} data-text-only={is_text_only.then_some("")}
                data-view={self.mode.shown().map(|shown| shown.view.join(" ")).filter(|view| !view.is_empty())}
                onkeydown={self.closing_on_escape(undo_keys(&self.on_move))}>
                { warnings }
                { fingerprint_notice(fingerprint.and(expected), || fingerprint.map(|compute| compute()).unwrap_or_default()) }
                { page.notice }
                <div class="bench">
                    <section class="beside" aria-label={sidebar}>
                        { bar_title(self.lab, self.own_story) }
                        { self.mode_switch() }
                        { self.more_button() }
                        { guide }
                        <div class="challenge-host" ref={&self.challenge_host}></div>
                        <ControlRow is_medium={self.viewport.is_medium} {is_frozen} goal_host={&self.goal_host} {needed} place={self.n_cues}>
                            { page.controls }
                            { for under_in_row }
                        </ControlRow>
                    </section>
                    <section id={STAGE_ID} class="stage" aria-label={stage} hidden={is_text_only}>{ page.stage }</section>
                    { for under_stage }
                    { for self.editor.as_ref().map(|_| html! { <div class="story-film" ref={&self.step_host}></div> }) }
                </div>
                <ContextProvider<RunStatus> context={RunStatus { is_stale: page.is_stale, is_playing, is_estimating: false }}>
                    { page.below }
                </ContextProvider<RunStatus>>
                <UncoverPicture {is_under_way} {challenge} has_moved={self.has_moved}
                    n_cues={self.n_cues} has_run={page.fingerprint.is_some()} />
                <PresenterMode is_on={self.is_presented} on_move={&self.on_move} />
            </div>
        }
    }

    /// Returns the value of `data-mode`, by which the style sheets arrange the page.
    fn mode_name(&self) -> &'static str {
        match &self.mode {
            _ if self.editor.is_some() => "play",
            _ if self.is_presented => "story",
            Mode::Story { .. } | Mode::Summary => "story",
            Mode::Play => "play",
            Mode::ChallengeList => "list",
            Mode::Challenge { exercise, .. } if exercise.is_goal() => "goal",
            Mode::Challenge { .. } => "prediction",
        }
    }

    fn mode_switch(&self) -> Html {
        let button = |name: &'static str, to: Move, is_current: bool, is_offered: bool, more: Html| {
            // From an open challenge, its button leads back to the list.
            let leads_away = !is_current || matches!(self.mode, Mode::Challenge { .. });
            let (on_move, cover) = (self.on_move.clone(), self.has_more_button().then(|| self.open_tab.setter()));
            let onclick = Callback::from(move |_| {
                cover.iter().for_each(|open_tab| open_tab.set(None));
                if leads_away {
                    on_move.emit(to.clone());
                }
            });
            html! {
                <button type="button" aria-pressed={is_current.to_string()} hidden={!is_offered} {onclick}>{ name }{ more }</button>
            }
        };
        let has_challenges = !(embed::hides("panels") || embed::hides("challenges") && embed::hides("predictions"));
        let score = html! { <small ref={&self.score_host}></small> };
        html! {
            <div class="modes" role="group" aria-label="Mode">
                { button("Story", Move::ResumeStory, self.mode.is_story(), self.offers_story, Html::default()) }
                { button("Play", Move::Play, self.mode == Mode::Play, true, Html::default()) }
                { button("Challenges", Move::ListChallenges, self.mode.is_challenges(), has_challenges, score) }
            </div>
        }
    }

    fn play_panel(&self, prompt: Option<&str>, more: Html) -> Html {
        let text = prompt.unwrap_or(&self.exercises.play.prompt);
        html! { <section class="guide play" aria-label="Play"><p class="say">{ with_terms(text) }</p>{ more }</section> }
    }
}

/// Returns the keys of the settings in which a goal's solution differs from its start.
fn settings_to_change(goal: &Exercise) -> Vec<String> {
    let [start, solution] = [&goal.scene.query, goal.solution.as_ref().unwrap_or(&goal.scene.query)];
    let is_changed = |pair: &&str| ![start, solution].iter().all(|query| query.split('&').any(|other| other == *pair));
    let changed = start.split('&').chain(solution.split('&')).filter(is_changed);
    changed.filter_map(|pair| Some(pair.split_once('=')?.0.to_owned())).collect()
}

/// Scrolls back up to the picture, if it is above the screen.
pub fn reveal_picture() {
    browser::scroll_up_to(".bench");
}

/// Renders the link to the step of the course that follows a lab.
pub fn next_link(lab: &str) -> Html {
    crate::ui::next_link::next_link(&Route::lab(lab))
}

/// Returns the prerendered visualisation, if this page was the entry page and still shows the same scenario.
#[hook]
pub fn use_prerendered_view() -> Option<Node> {
    (*use_state(browser::take_prerendered_view)).clone()
}

/// Renders the stage while the first run is being computed.
pub fn pending_stage(prerendered: Option<Node>, progress_bar: Html) -> Html {
    html! { <><div class="squared unfinished">{ prerendered.map_or_else(Html::default, Html::VRef) }</div>{ progress_bar }</> }
}
