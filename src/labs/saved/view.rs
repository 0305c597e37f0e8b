//! The lab's page: the rows first, the story and the promises beside them, everything else below.

use faultline_model::storage::power_cut::{Cut, Plan};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::below::{self, Below, DISKS_DRAWER};
use super::drawing::drawing;
use super::settings::SavedConfig;
use super::{cuts, fingerprint, words};
use crate::kit::drawers::{CHALLENGES_DRAWER, opening, use_open};
use crate::kit::fields::{marking, undo_keys};
use crate::kit::later::{later, use_later};
use crate::kit::session::{Session, use_session};
use crate::kit::story::use_story;
use crate::loading::use_lessons;
use crate::site::use_site;
use crate::ui::crash_rows::{Rows, promises};
use crate::ui::narrow::use_room;
use crate::ui::notice::link_notes;
use crate::ui::predictions::PICTURE_ID;
use crate::ui::take::{Said, trace_note};

later! { static DRAWERS: Below = saved_below::saved_drawers(below::drawers); }

/// The lab.
#[component]
pub fn SavedLab() -> Html {
    let session = use_session::<SavedConfig>();
    let said = use_state(Said::default);
    let waiting = use_lessons(super::LAB.id);
    let (site, room, drawers) = (use_site(), use_room(), use_later(&DRAWERS));
    let (story, open) = (use_story(&session), use_open());
    let config = &session.config;
    let shown: (Plan, bool) = (config.plan(), config.has_cut);
    let cuts = use_memo(shown.clone(), |(plan, has_cut)| -> Vec<Cut> { cuts(plan, *has_cut) });
    // Rows come in one after the other when they change, but not when the page opens.
    let run = fingerprint(&shown.0, &cuts);
    let opened = use_state(|| run.clone());
    let on_choose = {
        let (session, open) = (session.clone(), open.clone());
        Callback::from(move |row: usize| {
            session.note(move |config| config.row = row as u8);
            open.set(Some(DISKS_DRAWER));
        })
    };
    let chosen = (*open == Some(DISKS_DRAWER)).then_some(usize::from(config.row));
    let rows = (!cuts.is_empty()).then(|| Rows { chosen, on_choose: on_choose.clone() });
    let plan = &shown.0;
    let below =
        Below { session: session.clone(), cuts: cuts.clone(), on_choose, open: open.clone(), waiting, site, said };
    html! {
        <div class={classes!("saved", "simulated", open.map(|_| "with-drawer"))} onkeydown={undo_keys(&session)}>
            { link_notes(&session.notes) }
            { trace_note(config.trace.as_deref(), || run.clone()) }
            <div class="bench">
                <section id={PICTURE_ID} class="stage" aria-label={words::STAGE}>
                    <div key={run.clone()} class={classes!("squared", (*opened != run).then_some("changed"))}>
                        { drawing(plan, &cuts, room.is_narrow, rows.as_ref()) }
                    </div>
                </section>
                <section class="beside" aria-label={words::CONTROLS}>
                    { story.view(&session, None, opening(&open, CHALLENGES_DRAWER)) }
                    <div class="fields" role="group" aria-label={words::ORDER_LABEL}>{ early(&session) }</div>
                    { promises(words::promises(plan, &cuts)) }
                </section>
            </div>
            { drawers.of(&below) }
        </div>
    }
}

/// Whether “saved” is said before anything is forced.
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
                <span>{ words::EARLY }</span>
            </label>
        </div>
    }
}
