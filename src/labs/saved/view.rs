//! Page component of the crash recovery lab: the table of power cuts, with the story and verdicts beside it and the
//! tabs below.

use faultline_model::storage::power_cut::{Cut, Plan};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::settings::SavedConfig;
use super::svg::drawing;
use super::tabs::{self, DISKS_DRAWER, SavedVisit};
use super::{cuts, fingerprint, strings};
use crate::lab_kit::controls::marking;
use crate::lab_kit::layout::{Page, use_frame};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::story::use_story;
use crate::lab_kit::tabs::CHALLENGES_DRAWER;
use crate::ui::lazy::{later, use_later};
use crate::viz::primitives::{Rows, promises};

later! { static DRAWERS: SavedVisit = saved_below::saved_drawers(tabs::drawers); }

/// The lab's root component.
#[component]
pub fn SavedLab() -> Html {
    let session = use_session::<SavedConfig>();
    let (frame, drawers) = (use_frame(super::LAB.id), use_later(&DRAWERS));
    let story = use_story(&session);
    let config = &session.config;
    let shown: (Plan, bool) = (config.plan(), config.has_cut);
    let cuts = use_memo(shown.clone(), |(plan, has_cut)| -> Vec<Cut> { cuts(plan, *has_cut) });
    // Animate the rows when they change, but not on the first render.
    let run = fingerprint(&shown.0, &cuts);
    let opened = use_state(|| run.clone());
    let on_choose = {
        let (session, open) = (session.clone(), frame.open.clone());
        Callback::from(move |row: usize| {
            session.note(move |config| config.row = row as u8);
            open.set(Some(DISKS_DRAWER));
        })
    };
    let chosen = frame.has_open(DISKS_DRAWER).then_some(usize::from(config.row));
    let rows = (!cuts.is_empty()).then(|| Rows { chosen, on_choose: on_choose.clone() });
    let plan = &shown.0;
    let visit = SavedVisit { session: session.clone(), cuts: cuts.clone(), on_choose, frame: frame.clone() };
    let stage = html! {
        <div key={run.clone()} class={classes!("squared", (*opened != run).then_some("changed"))}>
            { drawing(plan, &cuts, frame.room.is_narrow, rows.as_ref()) }
        </div>
    };
    let controls = html! {
        <>
            <div class="fields" role="group" aria-label={strings::ORDER_LABEL}>{ early(&session) }</div>
            { promises(strings::promises(plan, &cuts)) }
        </>
    };
    let page = Page {
        class: "saved simulated",
        names: [strings::STAGE, strings::CONTROLS],
        story: story.view(&session, None, frame.opening(CHALLENGES_DRAWER)),
        fingerprint: Some(&|| run.clone()),
        stage,
        controls,
        below: drawers.of(&visit),
        ..Page::default()
    };
    frame.view(&session, page)
}

/// Renders the checkbox that moves the acknowledgement before the first forced write.
fn early(session: &Session<SavedConfig>) -> Html {
    let onchange = {
        let session = session.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let is_early = field.checked();
            session.change(false, move |config| config.order = config.order.with_told(is_early));
        })
    };
    html! {
        <div class={marking(session, "order")}>
            <label class="field check">
                <input type="checkbox" checked={session.config.order.is_told_early()} {onchange} />
                <span>{ strings::EARLY }</span>
            </label>
        </div>
    }
}
