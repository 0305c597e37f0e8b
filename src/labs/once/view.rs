//! Page component of the delivery semantics lab: the table of crash points, with the story and step controls beside it
//! and the tabs below.

use faultline_model::delivery_semantics::table;
use yew::prelude::*;

use super::controls::{kept, steps};
use super::settings::OnceConfig;
use super::svg::drawing;
use super::tabs::{self, HAPPENED_DRAWER, OnceVisit};
use super::{fingerprint, strings};
use crate::lab_kit::layout::{Page, use_frame};
use crate::lab_kit::session::use_session;
use crate::lab_kit::story::use_story;
use crate::lab_kit::tabs::CHALLENGES_DRAWER;
use crate::ui::lazy::{later, use_later};
use crate::viz::primitives::Rows;

later! { static DRAWERS: OnceVisit = once_below::once_drawers(tabs::drawers); }

/// The lab's root component.
#[component]
pub fn OnceLab() -> Html {
    let session = use_session::<OnceConfig>();
    let (frame, drawers) = (use_frame(super::LAB.id), use_later(&DRAWERS));
    let story = use_story(&session);
    let config = &session.config;
    let runs = use_memo(config.plan, table);
    // Animate the rows when they change, but not on the first render.
    let opened = use_state(|| config.plan);
    let on_choose = {
        let (session, open) = (session.clone(), frame.open.clone());
        Callback::from(move |row: usize| {
            session.note(move |config| config.row = row as u8);
            open.set(Some(HAPPENED_DRAWER));
        })
    };
    let chosen = frame.has_open(HAPPENED_DRAWER).then_some(usize::from(config.row));
    let rows = Rows { chosen, on_choose: on_choose.clone() };
    let visit = OnceVisit { session: session.clone(), runs: runs.clone(), on_choose, frame: frame.clone() };
    let stage = html! {
        <div key={format!("{:?}", config.plan.order)}
            class={classes!("squared", (*opened != config.plan).then_some("changed"))}>
            { drawing(&config.plan, &runs, frame.room.is_narrow, Some(&rows)) }
        </div>
    };
    let controls = html! { <>{ steps(&session) }{ kept(&config.plan, &runs) }</> };
    let page = Page {
        class: "once simulated",
        names: [strings::STAGE, strings::CONTROLS],
        story: story.view(&session, None, frame.opening(CHALLENGES_DRAWER)),
        fingerprint: Some(&|| fingerprint(&runs)),
        stage,
        controls,
        below: drawers.of(&visit),
        ..Page::default()
    };
    frame.view(&session, page)
}
