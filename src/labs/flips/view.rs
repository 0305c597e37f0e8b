//! Page component of the error-codes lab: the bits and each code's verdict, with the story beside them and the tabs
//! below.

use yew::prelude::*;

use super::bits::Bits;
use super::run::{Judged, fingerprint, judged};
use super::settings::FlipsConfig;
use super::svg::drawing;
use super::tabs::{self, FlipsVisit};
use super::{crc_view, strings};
use crate::lab_kit::controls::field;
use crate::lab_kit::layout::{Page, use_frame};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::story::use_story;
use crate::lab_kit::tabs::CHALLENGES_DRAWER;
use crate::ui::lazy::{later, use_later};
use crate::ui::widgets::{changing, tool};

later! { static DRAWERS: FlipsVisit = flips_below::flips_drawers(tabs::drawers); }

/// The lab's root component.
#[component]
pub fn FlipsLab() -> Html {
    let session = use_session::<FlipsConfig>();
    let (frame, drawers) = (use_frame(super::LAB.id), use_later(&DRAWERS));
    let story = use_story(&session);
    let config = &session.config;
    let judged = use_memo(config.clone(), judged);
    let visit = FlipsVisit { session: session.clone(), judged: judged.clone(), frame: frame.clone() };
    let picture = if config.is_long() {
        crc_view::drawing(config.length, frame.room.is_narrow)
    } else {
        html! { <>{ drawing(config, &judged, frame.room.is_narrow) }<Bits session={session.clone()} /></> }
    };
    let stage = html! { <div class="squared"><div class="with-bits">{ picture }</div></div> };
    let controls = if config.is_long() { field(&session, "length") } else { verdicts(&session, &judged) };
    let page = Page {
        class: "flips simulated",
        names: [strings::STAGE, strings::CONTROLS],
        story: story.view(&session, None, frame.opening(CHALLENGES_DRAWER)),
        fingerprint: Some(&|| fingerprint(config)),
        stage,
        controls,
        below: drawers.of(&visit),
        ..Page::default()
    };
    frame.view(&session, page)
}

/// Renders the collapsible verdict summary and the button that restores the original message.
fn verdicts(session: &Session<FlipsConfig>, all: &[Judged]) -> Html {
    let look = |is_fooled: bool| if is_fooled { ("broken", "✗") } else { ("holds", "✓") };
    let (class, sign) = look(all.iter().any(|judged| judged.outcome.is_fooled()));
    let verdict = |judged: &Judged| {
        let (class, sign) = look(judged.outcome.is_fooled());
        html! {
            <li key={strings::code(judged.code)} {class}>
                <span class="sign" aria-hidden="true">{ sign }</span><div>{ changing(strings::line(judged)) }</div>
            </li>
        }
    };
    let restore = {
        let session = session.clone();
        Callback::from(move |_| session.change(false, |config| config.flips = 0))
    };
    html! {
        <>
            <p class="tools">{ tool(strings::RESTORE, session.config.flips != 0, restore) }</p>
            <details class={classes!("promises-line", class)}>
                <summary>
                    <span class="sign" aria-hidden="true">{ sign }</span>
                    <span role="status">{ changing(strings::summary(all)) }</span>
                </summary>
                <ul class="verdicts">{ for all.iter().map(verdict) }</ul>
            </details>
        </>
    }
}
