//! The lab's page: the rows first, the story and the rules beside them, everything else below.

use yew::prelude::*;

use super::below::{self, Below};
use super::drawing::drawing;
use super::settings::CommitConfig;
use super::{fingerprint, runs, words};
use crate::kit::drawers::{CHALLENGES_DRAWER, opening, use_open};
use crate::kit::fields::{field, undo_keys};
use crate::kit::later::{later, use_later};
use crate::kit::session::use_session;
use crate::kit::story::use_story;
use crate::loading::use_lessons;
use crate::site::use_site;
use crate::ui::crash_rows::promises;
use crate::ui::narrow::use_room;
use crate::ui::notice::link_notes;
use crate::ui::predictions::PICTURE_ID;
use crate::ui::take::{Said, trace_note};

later! { static DRAWERS: Below = commit_below::commit_drawers(below::drawers); }

/// The lab.
#[component]
pub fn CommitLab() -> Html {
    let session = use_session::<CommitConfig>();
    let said = use_state(Said::default);
    let waiting = use_lessons(super::LAB.id);
    let (site, room, drawers) = (use_site(), use_room(), use_later(&DRAWERS));
    let (story, open) = (use_story(&session), use_open());
    let config = &session.config;
    let runs = runs(config);
    // Rows come in one after the other when they change, but not when the page opens.
    let shown = format!("{runs:?}");
    let opened = use_state(|| shown.clone());
    let changed = (*opened != shown).then_some("changed");
    let below = Below { session: session.clone(), open: open.clone(), waiting, site, said };
    html! {
        <div class={classes!("commit", "simulated", open.map(|_| "with-drawer"))} onkeydown={undo_keys(&session)}>
            { link_notes(&session.notes) }
            { trace_note(config.trace.as_deref(), || fingerprint(&runs)) }
            <div class="bench">
                <section id={PICTURE_ID} class="stage" aria-label={words::STAGE}>
                    <div key={shown} class={classes!("squared", changed)}>
                        { drawing(&config.plan, &runs, room.is_narrow) }
                    </div>
                </section>
                <section class="beside" aria-label={words::CONTROLS}>
                    { story.view(&session, None, opening(&open, CHALLENGES_DRAWER)) }
                    <div class="fields">{ field(&session, "silence") }{ field(&session, "keeper") }</div>
                    { promises(words::promises(&runs)) }
                </section>
            </div>
            { drawers.of(&below) }
        </div>
    }
}
