//! The lab's page: the bits and what each check makes of them first, the story beside them, everything else below.

use yew::prelude::*;

use super::below::{self, Below};
use super::bits::Bits;
use super::drawing::drawing;
use super::run::{Judged, fingerprint, judged};
use super::settings::FlipsConfig;
use super::{long, words};
use crate::kit::drawers::{CHALLENGES_DRAWER, opening, use_open};
use crate::kit::fields::{field, undo_keys};
use crate::kit::later::{later, use_later};
use crate::kit::session::{Session, use_session};
use crate::kit::story::use_story;
use crate::loading::use_lessons;
use crate::site::use_site;
use crate::ui::narrow::use_room;
use crate::ui::notice::link_notes;
use crate::ui::panel::{changing, tool};
use crate::ui::predictions::PICTURE_ID;
use crate::ui::take::{Said, trace_note};

later! { static DRAWERS: Below = flips_below::flips_drawers(below::drawers); }

/// The lab.
#[component]
pub fn FlipsLab() -> Html {
    let session = use_session::<FlipsConfig>();
    let said = use_state(Said::default);
    let waiting = use_lessons(super::LAB.id);
    let (site, room, drawers) = (use_site(), use_room(), use_later(&DRAWERS));
    let (story, open) = (use_story(&session), use_open());
    let config = &session.config;
    let judged = use_memo(config.clone(), judged);
    let below = Below { session: session.clone(), judged: judged.clone(), open: open.clone(), waiting, site, said };
    let picture = if config.is_long() {
        long::drawing(config.length, room.is_narrow)
    } else {
        html! { <>{ drawing(config, &judged, room.is_narrow) }<Bits session={session.clone()} /></> }
    };
    html! {
        <div class={classes!("flips", "simulated", open.map(|_| "with-drawer"))} onkeydown={undo_keys(&session)}>
            { link_notes(&session.notes) }
            { trace_note(config.trace.as_deref(), || fingerprint(config)) }
            <div class="bench">
                <section id={PICTURE_ID} class="stage" aria-label={words::STAGE}>
                    <div class="squared"><div class="with-bits">{ picture }</div></div>
                </section>
                <section class="beside" aria-label={words::CONTROLS}>
                    { story.view(&session, None, opening(&open, CHALLENGES_DRAWER)) }
                    { if config.is_long() { field(&session, "length") } else { verdicts(&session, &judged) } }
                </section>
            </div>
            { drawers.of(&below) }
        </div>
    }
}

/// All verdicts in a line that unfolds, and the way back to the message as it was sent.
fn verdicts(session: &Session<FlipsConfig>, all: &[Judged]) -> Html {
    let look = |is_fooled: bool| if is_fooled { ("broken", "✗") } else { ("holds", "✓") };
    let (class, sign) = look(all.iter().any(|judged| judged.outcome.is_fooled()));
    let verdict = |judged: &Judged| {
        let (class, sign) = look(judged.outcome.is_fooled());
        html! {
            <li key={words::code(judged.code)} {class}>
                <span class="sign" aria-hidden="true">{ sign }</span><div>{ changing(words::line(judged)) }</div>
            </li>
        }
    };
    let restore = {
        let session = session.clone();
        Callback::from(move |_| session.change(false, |config| config.flips = 0))
    };
    html! {
        <>
            <p class="tools">{ tool(words::RESTORE, session.config.flips != 0, restore) }</p>
            <details class={classes!("promises-line", class)}>
                <summary>
                    <span class="sign" aria-hidden="true">{ sign }</span>
                    <span role="status">{ changing(words::summary(all)) }</span>
                </summary>
                <ul class="verdicts">{ for all.iter().map(verdict) }</ul>
            </details>
        </>
    }
}
