//! Page component of the two-phase commit lab: the table of crash points, with the story and controls beside it and the
//! tabs below.

use yew::prelude::*;

use super::settings::CommitConfig;
use super::svg::drawing;
use super::tabs::{self, CommitVisit};
use super::{fingerprint, runs, strings};
use crate::lab_kit::controls::field;
use crate::lab_kit::layout::{Page, use_frame};
use crate::lab_kit::session::use_session;
use crate::lab_kit::story::use_story;
use crate::lab_kit::tabs::CHALLENGES_DRAWER;
use crate::ui::lazy::{later, use_later};
use crate::viz::primitives::promises;

later! { static DRAWERS: CommitVisit = commit_below::commit_drawers(tabs::drawers); }

/// The lab's root component.
#[component]
pub fn CommitLab() -> Html {
    let session = use_session::<CommitConfig>();
    let (frame, drawers) = (use_frame(super::LAB.id), use_later(&DRAWERS));
    let story = use_story(&session);
    let config = &session.config;
    let runs = runs(config);
    // Animate the rows when they change, but not on the first render.
    let shown = format!("{runs:?}");
    let opened = use_state(|| shown.clone());
    let changed = (*opened != shown).then_some("changed");
    let visit = CommitVisit { session: session.clone(), frame: frame.clone() };
    let stage = html! {
        <div key={shown} class={classes!("squared", changed)}>
            { drawing(&config.plan, &runs, frame.room.is_narrow) }
        </div>
    };
    let controls = html! {
        <>
            <div class="fields">{ field(&session, "silence") }{ field(&session, "keeper") }</div>
            { promises(strings::promises(&runs)) }
        </>
    };
    let page = Page {
        class: "commit simulated",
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
