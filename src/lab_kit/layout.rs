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
//! A lab fills the slots in [`PageSlots`] and declares the sections of its [`tabs`](super::tabs) in a table. Switching
//! the [`Mode`] changes only the text beside the picture.

use web_sys::Node;
use yew::prelude::*;

use super::controls::undo_keys;
use super::session::Session;
use super::setting::Config;
use super::story::StoryPanel;
use super::tabs::Tab;
use crate::content;
use crate::lab_kit::share::{CopyStatus, fingerprint_notice};
use crate::platform::loader::use_exercises;
use crate::platform::navigation::{Site, use_site};
use crate::platform::route::Route;
use crate::platform::{browser, embed};
use crate::ui::notice::query_warnings;
use crate::ui::term::with_terms;
use crate::ui::viewport::{Viewport, use_viewport};
use crate::ui::widgets::placeholder;

/// DOM id of a lab's picture.
pub const STAGE_ID: &str = "picture";

/// What the text beside the picture is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    Story,
    Play,
    Challenges {
        /// Whether the selected challenge replaces the run at once. It does not if the user has a run of their own.
        starts: bool,
    },
}

/// A lab page's UI state, apart from its settings.
#[derive(Clone)]
pub struct LabLayout {
    pub lab: &'static str,
    pub viewport: Viewport,
    /// The open tab, if any.
    pub open_tab: UseStateHandle<Option<Tab>>,
    /// The mode that the user chose. Until then, the URL decides between the story and Play.
    pub mode: UseStateHandle<Option<Mode>>,
    /// Called to play the run that answers a prediction question.
    pub on_run: Callback<()>,
    /// Placeholder text shown while the exercises load.
    pub(super) loading_text: AttrValue,
    pub(super) site: Site,
    pub(super) copied: UseStateHandle<CopyStatus>,
    /// The elements into which the tabs' lazily loaded chunk renders the challenges and the number solved.
    pub(super) challenge_host: NodeRef,
    pub(super) score_host: NodeRef,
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
    pub story: StoryPanel,
    /// Shown in Play mode, below the lab's sentence.
    pub play: Html,
    /// Called when the user switches to Play mode.
    pub on_play: Callback<()>,
    pub controls: Html,
    /// Content directly under the stage.
    pub under: Html,
    /// The tabs and other full-width content.
    pub below: Html,
}

/// Creates a lab's layout state. All tabs start closed, so that they cost nothing until they are wanted.
#[hook]
pub fn use_layout(lab: &'static str) -> LabLayout {
    LabLayout {
        lab,
        viewport: use_viewport(),
        open_tab: use_state(|| None),
        mode: use_state(|| embed::preset().map(|_| Mode::Challenges { starts: false })),
        on_run: Callback::noop(),
        loading_text: use_exercises(lab),
        site: use_site(),
        copied: use_state(CopyStatus::default),
        challenge_host: use_node_ref(),
        score_host: use_node_ref(),
    }
}

impl LabLayout {
    /// Sets the `on_run` callback, for labs with playback.
    pub fn with_on_run(self, on_run: Callback<()>) -> LabLayout {
        LabLayout { on_run, ..self }
    }

    /// Returns whether a tab is open.
    pub fn is_open(&self, tab: Tab) -> bool {
        *self.open_tab == Some(tab)
    }

    /// Returns whether the page is in Challenges mode.
    pub fn shows_challenges(&self) -> bool {
        matches!(*self.mode, Some(Mode::Challenges { .. }))
    }

    /// Returns a click handler that switches to `mode`.
    pub fn switch_to(&self, mode: Mode) -> Callback<MouseEvent> {
        let setter = self.mode.setter();
        Callback::from(move |_| setter.set(Some(mode)))
    }

    /// Renders the page.
    pub fn view<C: Config>(&self, session: &Session<C>, page: PageSlots) -> Html {
        self.view_inner(
            page,
            query_warnings(&session.warnings),
            session.config.fingerprint().as_deref(),
            undo_keys(session),
        )
    }

    /// Non-generic body of `view`, so that it is compiled only once for all labs.
    fn view_inner(
        &self,
        page: PageSlots,
        warnings: Html,
        expected: Option<&str>,
        onkeydown: Callback<KeyboardEvent>,
    ) -> Html {
        let [stage, sidebar] = page.aria_labels;
        let fingerprint = page.fingerprint.filter(|_| !page.is_stale);
        let mode = match *self.mode {
            _ if page.story.is_presented => Mode::Story,
            Some(mode) => mode,
            None if page.story.has_started => Mode::Story,
            None => Mode::Play,
        };
        let modes = self.mode_switch(mode, &page.story, &page.on_play);
        let (name, guide) = match mode {
            Mode::Story => ("story", page.story.html),
            Mode::Play => ("play", self.play_panel(page.play)),
            Mode::Challenges { .. } => ("challenges", placeholder()),
        };
        html! {
            <div class={classes!(page.class, self.open_tab.map(|_| "with-drawer"))} data-mode={name} {onkeydown}>
                { warnings }
                { fingerprint_notice(fingerprint.and(expected), || fingerprint.map(|compute| compute()).unwrap_or_default()) }
                { page.notice }
                <div class="bench">
                    <section class="beside" aria-label={sidebar}>
                        { modes }
                        { guide }
                        <div class="challenge-host" ref={&self.challenge_host}></div>
                        <div class="controls">{ page.controls }</div>
                    </section>
                    <section id={STAGE_ID} class="stage" aria-label={stage}>{ page.stage }</section>
                    <div class="under">{ page.under }</div>
                </div>
                { page.below }
            </div>
        }
    }

    fn mode_switch(&self, mode: Mode, story: &StoryPanel, on_play: &Callback<()>) -> Html {
        let button = |name: &'static str, to: Mode, is_offered: bool, on_enter: Callback<()>, more: Html| {
            let (setter, is_current) =
                (self.mode.setter(), std::mem::discriminant(&to) == std::mem::discriminant(&mode));
            let onclick = Callback::from(move |_| {
                if !is_current {
                    setter.set(Some(to));
                    on_enter.emit(());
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
                { button("Story", Mode::Story, story.is_available, story.on_resume.clone(), Html::default()) }
                { button("Play", Mode::Play, true, on_play.clone(), Html::default()) }
                { button("Challenges", Mode::Challenges { starts: story.is_active }, has_challenges, Callback::noop(), score) }
            </div>
        }
    }

    fn play_panel(&self, more: Html) -> Html {
        let text = content::story(self.lab).map_or("", |story| story.play);
        html! { <section class="guide play" aria-label="Play"><p class="say">{ with_terms(text) }</p>{ more }</section> }
    }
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
