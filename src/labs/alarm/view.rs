//! Page component of the alerting lab: the timeline, with the story and main controls beside it and the tabs below.

use std::rc::Rc;

use faultline_model::alerting::AlarmOutcome;
use yew::prelude::*;

use super::curve_editor::canvas;
use super::run::{Facts, facts, film, outcome};
use super::settings::{AT, AlarmConfig};
use super::svg::Drawing;
use super::tabs::{self, AlarmRun, AlarmVisit};
use crate::lab_kit::session::use_session;
use crate::lab_kit::tabs::CHALLENGES_DRAWER;
use crate::lab_kit::timeline_page::{FilmParts, Plan, use_stage};
use crate::ui::lazy::{later, use_later};
use crate::ui::viewport::{Room, use_room};
use crate::ui::widgets::nothing;
use crate::viz::playback::trace_index::Film;

static PLAN: Plan<AlarmConfig> =
    Plan { class: "simulated alarm", at: AT, chosen: &["errors", "load", "short"], on_end: CHALLENGES_DRAWER };

later! { static PROMISES: AlarmVisit = alarm_below::alarm_promises(tabs::promises); }
later! { static DRAWERS: AlarmVisit = alarm_below::alarm_drawers(tabs::drawers); }

/// A run with everything derived from it for rendering.
struct DrawnAlarm {
    outcome: Rc<AlarmOutcome>,
    facts: Rc<Facts>,
    film: Rc<Film>,
    drawing: Drawing,
}

/// The lab's root component.
#[component]
pub fn AlarmLab() -> Html {
    let (session, room) = (use_session::<AlarmConfig>(), use_room());
    let shown = use_memo((session.config.run.clone(), room.is_narrow), |(run, is_narrow)| {
        let outcome = outcome(run);
        let facts = facts(run, &outcome);
        let drawing = Drawing::new(run, &outcome, &facts, *is_narrow);
        DrawnAlarm { film: film(run, &outcome), facts: Rc::new(facts), drawing, outcome }
    });
    let (promises, drawers) = (use_later(&PROMISES), use_later(&DRAWERS));
    let stage = use_stage(&session, &shown.film, &PLAN);
    let playhead = &stage.playhead;
    let picture = shown.drawing.at(playhead.at, Some(playhead), |layout| canvas(&session, layout));
    let run = AlarmRun { session, outcome: shown.outcome.clone(), facts: shown.facts.clone() };
    let visit = AlarmVisit { run, stage: stage.clone() };
    let parts = FilmParts {
        picture,
        work: nothing(),
        is_settled: true,
        promises: promises.of(&visit),
        is_judged: !playhead.is_playing,
        drawers: drawers.of(&visit),
    };
    stage.view(&visit.run.session, &PLAN, parts)
}

/// Renders the static visualisation for a configuration.
pub fn still_picture(config: &AlarmConfig, room: Room) -> Html {
    let outcome = outcome(&config.run);
    let facts = facts(&config.run, &outcome);
    Drawing::new(&config.run, &outcome, &facts, room.is_narrow).at(config.shown_at(), None, |_| Html::default())
}
