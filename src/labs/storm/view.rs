//! Page component of the retry storm lab: the timeline, with the story and main controls beside it and the tabs below.

use std::rc::Rc;

use faultline_model::retry_storm::{ServiceJob, ServiceOutcome, Settings};
use yew::prelude::*;

use super::run::{film, outcome};
use super::settings::{AT, StormConfig};
use super::strings;
use super::svg::Drawing;
use super::tabs::{self, StormVisit};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::timeline_page::{FilmParts, Plan, use_stage};
use crate::platform::jobs::{self, use_work};
use crate::ui::lazy::{later, use_later};
use crate::ui::viewport::{Room, use_room};
use crate::viz::playback::trace_index::Film;

static PLAN: Plan<StormConfig> =
    Plan { class: "simulated storm", at: AT, chosen: &["queue", "load"], on_end: tabs::CURES_DRAWER };

const WORK: jobs::Words =
    jobs::Words { doing: strings::DOING, stopped: strings::STOPPED, stop: strings::STOP, go_on: strings::GO_ON };

later! { static PROMISES: StormVisit = storm_below::storm_promises(tabs::promises); }
later! { static DRAWERS: StormVisit = storm_below::storm_drawers(tabs::drawers); }

/// The lab's root component. Owns the settings and the job that computes their run.
#[component]
pub fn StormLab() -> Html {
    let session = use_session::<StormConfig>();
    let run = session.config.run;
    let work = use_work(run, || Some(WithSettings(run, ServiceJob::new(&run))));
    let room = use_room();
    // The memoised value keeps the outcome alive, so no other outcome can reuse its address.
    let made = work.output.as_ref().map(|made| Rc::as_ptr(&made.1) as usize);
    let shown =
        use_memo((made, room.is_narrow), |_| work.output.as_deref().map(|made| Rc::new(DrawnStorm::of(made, room))));
    let progress = jobs::bar(&work.progress, &WORK);
    match &*shown {
        Some(shown) => html! { <Page {session} shown={shown.clone()} {progress} is_settled={work.is_settled} /> },
        None => html! { <div class="simulated storm">{ progress }</div> },
    }
}

#[derive(Properties, PartialEq)]
struct PageProps {
    session: Session<StormConfig>,
    shown: Rc<DrawnStorm>,
    progress: Html,
    /// Whether `prepared` is the run of the current settings.
    is_settled: bool,
}

/// The page for a finished run. It mounts only once there is a run, because the story starts playback immediately.
#[component]
fn Page(PageProps { session, shown, progress, is_settled }: &PageProps) -> Html {
    let (promises, drawers) = (use_later(&PROMISES), use_later(&DRAWERS));
    let stage = use_stage(session, &shown.film, &PLAN);
    let playhead = &stage.playhead;
    // Show the verdicts only once it is clear whether the service has recovered.
    let judged_at = (shown.settings.trouble_end() + strings::SOON).min(shown.settings.end);
    let run = tabs::StormRun { session: session.clone(), settings: shown.settings, outcome: shown.outcome.clone() };
    let visit = StormVisit { run, stage: stage.clone() };
    let parts = FilmParts {
        picture: shown.drawing.at(playhead.at, Some(playhead)),
        work: progress.clone(),
        is_settled: *is_settled,
        promises: promises.of(&visit),
        is_judged: playhead.at >= judged_at,
        drawers: drawers.of(&visit),
    };
    stage.view(&visit.run.session, &PLAN, parts)
}

/// Job that returns its settings together with its outcome.
struct WithSettings(Settings, ServiceJob);

impl faultline_model::job::Job for WithSettings {
    type Output = (Settings, Rc<ServiceOutcome>);

    fn advance(&mut self, units: u32) -> Option<Self::Output> {
        self.1.advance(units).map(|outcome| (self.0, Rc::new(outcome)))
    }

    fn done_permille(&self) -> u16 {
        self.1.done_permille()
    }
}

/// A run with everything derived from it for rendering.
pub struct DrawnStorm {
    settings: Settings,
    outcome: Rc<ServiceOutcome>,
    film: Rc<Film>,
    drawing: Drawing,
}

/// Compares by identity, not by value.
impl PartialEq for DrawnStorm {
    fn eq(&self, other: &DrawnStorm) -> bool {
        std::ptr::eq(self, other)
    }
}

impl DrawnStorm {
    fn of((settings, outcome): &(Settings, Rc<ServiceOutcome>), room: Room) -> DrawnStorm {
        DrawnStorm {
            settings: *settings,
            outcome: outcome.clone(),
            film: film(outcome, settings.end),
            drawing: Drawing::new(settings, outcome, room.is_narrow),
        }
    }
}

/// Renders the static visualisation for a configuration.
pub fn still_picture(config: &StormConfig, room: Room) -> Html {
    Drawing::new(&config.run, &outcome(&config.run), room.is_narrow).at(config.shown_at(), None)
}
