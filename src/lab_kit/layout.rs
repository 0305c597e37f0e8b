//! The frame of every lab's page.
//!
//! ```text
//! what the link said that is otherwise now
//! ┌ stage ─────────────┐ ┌ beside ──────────────┐
//! │ the picture        │ │ the story            │
//! │                    │ │ what is chosen most  │
//! └────────────────────┘ └──────────────────────┘
//! Predict first · the lab's own drawers · Share
//! ```
//!
//! A lab fills the places of a [`Page`], and lists its [`drawers`](super::drawers) in a table.

use gloo::timers::callback::Timeout;
use web_sys::Node;
use yew::prelude::*;

use super::controls::undo_keys;
use super::session::Session;
use super::setting::Config;
use super::tabs::PREDICTIONS_DRAWER;
use crate::lab_kit::predictions::PICTURE_ID;
use crate::lab_kit::share::{Copied, trace_note};
use crate::platform::loader::use_lessons;
use crate::platform::navigation::{Site, use_site};
use crate::platform::{browser, embed};
use crate::ui::notice::link_notes;
use crate::ui::viewport::{Room, use_room};

/// What a lab's page keeps besides its settings.
#[derive(Clone)]
pub struct Frame {
    pub lab: &'static str,
    pub room: Room,
    /// The id of the open drawer, if one is.
    pub open: UseStateHandle<Option<&'static str>>,
    /// Hears that the answer to a question is to be played.
    pub on_run: Callback<()>,
    /// What stands in the place of questions that are not there yet.
    pub(super) waiting: AttrValue,
    pub(super) site: Site,
    pub(super) copied: UseStateHandle<Copied>,
}

/// What a lab puts into the frame.
#[derive(Default)]
pub struct Page<'a> {
    /// Names the lab for the style sheets.
    pub class: &'static str,
    /// What the stage and the place beside it are called.
    pub names: [&'static str; 2],
    /// Gives the fingerprint of the run. It is asked only where the link names one.
    pub fingerprint: Option<&'a dyn Fn() -> String>,
    /// Whether the stage still shows the run of earlier settings.
    pub is_behind: bool,
    /// What is to be said of the run before it is seen.
    pub notice: Html,
    pub stage: Html,
    pub story: Html,
    pub controls: Html,
    /// What stands right under the stage.
    pub under: Html,
    /// The drawers, and whatever else is as wide as the page.
    pub below: Html,
}

/// The frame of the lab on this page. No drawer is open, but in an embed that asks one question.
#[hook]
pub fn use_frame(lab: &'static str) -> Frame {
    Frame {
        lab,
        room: use_room(),
        open: use_state(|| embed::preset().map(|_| PREDICTIONS_DRAWER)),
        on_run: Callback::noop(),
        waiting: use_lessons(lab),
        site: use_site(),
        copied: use_state(Copied::default),
    }
}

impl Frame {
    /// The same for a lab whose runs play.
    pub fn playing(self, on_run: Callback<()>) -> Frame {
        Frame { on_run, ..self }
    }

    /// Whether this drawer is open.
    pub fn has_open(&self, id: &str) -> bool {
        *self.open == Some(id)
    }

    /// What opens a drawer from elsewhere on the page, and leads there: the pressed button may be gone by then.
    pub fn opening(&self, id: &'static str) -> Callback<()> {
        let open = self.open.clone();
        Callback::from(move |()| {
            open.set(Some(id));
            // Once it is drawn.
            Timeout::new(0, move || browser::reach(&format!("[aria-controls={id}]"))).forget();
        })
    }

    /// The page.
    pub fn view<C: Config>(&self, session: &Session<C>, page: Page) -> Html {
        self.around(page, link_notes(&session.notes), session.config.trace().as_deref(), undo_keys(session))
    }

    /// The same, compiled once for all labs.
    fn around(&self, page: Page, notes: Html, promised: Option<&str>, onkeydown: Callback<KeyboardEvent>) -> Html {
        let [stage, beside] = page.names;
        let fingerprint = page.fingerprint.filter(|_| !page.is_behind);
        html! {
            <div class={classes!(page.class, self.open.map(|_| "with-drawer"))} {onkeydown}>
                { notes }
                { trace_note(fingerprint.and(promised), || fingerprint.map(|now| now()).unwrap_or_default()) }
                { page.notice }
                <div class="bench">
                    <section id={PICTURE_ID} class="stage" aria-label={stage}>{ page.stage }</section>
                    <section class="beside" aria-label={beside}>{ page.story }{ page.controls }</section>
                    { page.under }
                </div>
                { page.below }
            </div>
        }
    }
}

/// The picture that stood in the page's HTML, if the page was opened here and shows what its HTML did.
#[hook]
pub fn use_first_picture() -> Option<Node> {
    (*use_state(browser::first_picture)).clone()
}

/// The stage while the first run is worked out. `bar` says how far that is.
pub fn unfinished(first: Option<Node>, bar: Html) -> Html {
    html! { <><div class="squared unfinished">{ first.map_or_else(Html::default, Html::VRef) }</div>{ bar }</> }
}
