//! The lab's page: the rows first, the story and the steps beside them, everything else below.

use faultline_model::delivery::table;
use yew::prelude::*;

use super::below::{self, Below, HAPPENED_DRAWER};
use super::controls::{kept, steps};
use super::drawing::drawing;
use super::settings::OnceConfig;
use super::{fingerprint, words};
use crate::kit::drawers::{CHALLENGES_DRAWER, opening, use_open};
use crate::kit::fields::undo_keys;
use crate::kit::later::{later, use_later};
use crate::kit::session::use_session;
use crate::kit::story::use_story;
use crate::loading::use_lessons;
use crate::site::use_site;
use crate::ui::crash_rows::Rows;
use crate::ui::narrow::use_room;
use crate::ui::notice::link_notes;
use crate::ui::predictions::PICTURE_ID;
use crate::ui::take::{Said, trace_note};

later! { static DRAWERS: Below = once_below::once_drawers(below::drawers); }

/// The lab.
#[component]
pub fn OnceLab() -> Html {
    let session = use_session::<OnceConfig>();
    let said = use_state(Said::default);
    let waiting = use_lessons(super::LAB.id);
    let (site, room, drawers) = (use_site(), use_room(), use_later(&DRAWERS));
    let (story, open) = (use_story(&session), use_open());
    let config = &session.config;
    let runs = use_memo(config.plan, table);
    // Rows come in one after the other when they change, but not when the page opens.
    let opened = use_state(|| config.plan);
    let on_choose = {
        let (session, open) = (session.clone(), open.clone());
        Callback::from(move |row: usize| {
            session.note(move |config| config.row = row as u8);
            open.set(Some(HAPPENED_DRAWER));
        })
    };
    let chosen = (*open == Some(HAPPENED_DRAWER)).then_some(usize::from(config.row));
    let rows = Rows { chosen, on_choose: on_choose.clone() };
    let below =
        Below { session: session.clone(), runs: runs.clone(), on_choose, open: open.clone(), waiting, site, said };
    html! {
        <div class={classes!("once", "simulated", open.map(|_| "with-drawer"))} onkeydown={undo_keys(&session)}>
            { link_notes(&session.notes) }
            { trace_note(config.trace.as_deref(), || fingerprint(&runs)) }
            <div class="bench">
                <section id={PICTURE_ID} class="stage" aria-label={words::STAGE}>
                    <div key={format!("{:?}", config.plan.order)}
                        class={classes!("squared", (*opened != config.plan).then_some("changed"))}>
                        { drawing(&config.plan, &runs, room.is_narrow, Some(&rows)) }
                    </div>
                </section>
                <section class="beside" aria-label={words::CONTROLS}>
                    { story.view(&session, None, opening(&open, CHALLENGES_DRAWER)) }
                    { steps(&session) }
                    { kept(&config.plan, &runs) }
                </section>
            </div>
            { drawers.of(&below) }
        </div>
    }
}
