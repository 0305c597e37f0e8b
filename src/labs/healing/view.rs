//! Page component of the self-healing lab: the timeline, with the story and main controls beside it and the tabs below.

use std::rc::Rc;

use faultline_model::kubernetes::{PlatformOutcome, TROUBLE_S};
use yew::prelude::*;

use super::run::{film, outcome};
use super::settings::{AT, HealingConfig, seconds};
use super::svg::Drawing;
use super::tabs::{self, HealingRun, HealingVisit};
use crate::lab_kit::session::use_session;
use crate::lab_kit::tabs::PREDICTIONS_DRAWER;
use crate::lab_kit::timeline_page::{FilmParts, Plan, use_stage};
use crate::ui::lazy::{later, use_later};
use crate::ui::viewport::{Room, use_room};
use crate::ui::widgets::nothing;
use crate::viz::playback::trace_index::Film;

static PLAN: Plan<HealingConfig> =
    Plan { class: "simulated healing", at: AT, chosen: &["busy", "trouble"], on_end: PREDICTIONS_DRAWER };

later! { static PROMISES: HealingVisit = healing_below::healing_promises(tabs::promises); }
later! { static DRAWERS: HealingVisit = healing_below::healing_drawers(tabs::drawers); }

/// A run with everything derived from it for rendering.
struct DrawnHealing {
    outcome: Rc<PlatformOutcome>,
    film: Rc<Film>,
    drawing: Drawing,
}

/// The lab's root component.
#[component]
pub fn HealingLab() -> Html {
    let (session, room) = (use_session::<HealingConfig>(), use_room());
    let shown = use_memo((session.config.run, room.is_narrow), |(run, is_narrow)| {
        let outcome = outcome(run);
        DrawnHealing { film: film(run, &outcome), drawing: Drawing::new(run, &outcome, *is_narrow), outcome }
    });
    let (promises, drawers) = (use_later(&PROMISES), use_later(&DRAWERS));
    let stage = use_stage(&session, &shown.film, &PLAN);
    let outcome = shown.outcome.clone();
    // Show the verdicts only after recovery, since its duration is not known earlier.
    let healed_s = outcome.whole_after_s().max(outcome.answered_after_s()).unwrap_or(u32::MAX / 2);
    let judged_at = seconds(TROUBLE_S + healed_s).min(session.config.end());
    let visit = HealingVisit { run: HealingRun { session, outcome }, stage: stage.clone() };
    let playhead = &stage.playhead;
    let parts = FilmParts {
        picture: shown.drawing.at(playhead.at, Some(playhead)),
        work: nothing(),
        is_settled: true,
        promises: promises.of(&visit),
        is_judged: playhead.at >= judged_at,
        drawers: drawers.of(&visit),
    };
    stage.view(&visit.run.session, &PLAN, parts)
}

/// Renders the static visualisation for a configuration.
pub fn still_picture(config: &HealingConfig, room: Room) -> Html {
    Drawing::new(&config.run, &outcome(&config.run), room.is_narrow).at(config.shown_at(), None)
}
