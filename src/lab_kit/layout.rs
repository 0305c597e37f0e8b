//! The page layout shared by all labs.
//!
//! ```text
//! warnings about the query string
//! ┌ stage ─────────────┐ ┌ sidebar ─────────────┐
//! │ visualisation      │ │ story                │
//! │                    │ │ main controls        │
//! └────────────────────┘ └──────────────────────┘
//! Predict first · the lab's own tabs · Share
//! ```
//!
//! A lab fills the slots in [`PageSlots`] and declares its [`tabs`](super::tabs) in a table.

use gloo::timers::callback::Timeout;
use web_sys::Node;
use yew::prelude::*;

use super::controls::undo_keys;
use super::session::Session;
use super::setting::Config;
use super::tabs::PREDICTIONS_TAB;
use crate::lab_kit::predictions::STAGE_ID;
use crate::lab_kit::share::{CopyStatus, fingerprint_notice};
use crate::platform::loader::use_exercises;
use crate::platform::navigation::{Site, use_site};
use crate::platform::{browser, embed};
use crate::ui::notice::query_warnings;
use crate::ui::viewport::{Viewport, use_viewport};

/// A lab page's UI state, apart from its settings.
#[derive(Clone)]
pub struct LabLayout {
    pub lab: &'static str,
    pub viewport: Viewport,
    /// The id of the open tab, if any.
    pub open_tab: UseStateHandle<Option<&'static str>>,
    /// Called to play the run that answers a prediction question.
    pub on_run: Callback<()>,
    /// Placeholder text shown while the exercises load.
    pub(super) loading_text: AttrValue,
    pub(super) site: Site,
    pub(super) copied: UseStateHandle<CopyStatus>,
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
    pub story: Html,
    pub controls: Html,
    /// Content directly under the stage.
    pub under: Html,
    /// The tabs and other full-width content.
    pub below: Html,
}

/// Creates a lab's layout state. All tabs start closed, except in an embed of a single prediction question.
#[hook]
pub fn use_layout(lab: &'static str) -> LabLayout {
    LabLayout {
        lab,
        viewport: use_viewport(),
        open_tab: use_state(|| embed::preset().map(|_| PREDICTIONS_TAB)),
        on_run: Callback::noop(),
        loading_text: use_exercises(lab),
        site: use_site(),
        copied: use_state(CopyStatus::default),
    }
}

impl LabLayout {
    /// Sets the `on_run` callback, for labs with playback.
    pub fn with_on_run(self, on_run: Callback<()>) -> LabLayout {
        LabLayout { on_run, ..self }
    }

    /// Returns whether the tab `id` is open.
    pub fn is_open(&self, id: &str) -> bool {
        *self.open_tab == Some(id)
    }

    /// Returns a callback that opens a tab and moves the focus to it, since the button that was pressed may be gone by
    /// then.
    pub fn open_tab_callback(&self, id: &'static str) -> Callback<()> {
        let open = self.open_tab.clone();
        Callback::from(move |()| {
            open.set(Some(id));
            // Wait until it has rendered.
            Timeout::new(0, move || browser::focus_and_reveal(&format!("[aria-controls={id}]"))).forget();
        })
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
        html! {
            <div class={classes!(page.class, self.open_tab.map(|_| "with-drawer"))} {onkeydown}>
                { warnings }
                { fingerprint_notice(fingerprint.and(expected), || fingerprint.map(|compute| compute()).unwrap_or_default()) }
                { page.notice }
                <div class="bench">
                    <section id={STAGE_ID} class="stage" aria-label={stage}>{ page.stage }</section>
                    <section class="beside" aria-label={sidebar}>{ page.story }{ page.controls }</section>
                    { page.under }
                </div>
                { page.below }
            </div>
        }
    }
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
