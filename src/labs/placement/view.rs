//! The lab's page: the server load visualisation, the story and controls beside it, and the tabs below.

use std::rc::Rc;

use yew::prelude::*;

use super::controls::settings;
use super::key_import::{is_missing, missing};
use super::run::{self, Measure, Placed, PlacementRun, StrategyOutcome};
use super::server_load::crowd;
use super::settings::PlacementConfig;
use super::strings;
use super::tabs::{self, PlacementVisit};
use crate::lab_kit::controls::session_tools;
use crate::lab_kit::layout::{Page, use_frame};
use crate::lab_kit::session::{Session, use_session};
use crate::lab_kit::story::use_story;
use crate::lab_kit::tabs::CHALLENGES_DRAWER;
use crate::platform::jobs::{self, use_work};
use crate::ui::lazy::{later, use_later};
use crate::ui::widgets::{nothing, once_running};

const WORK: jobs::Words =
    jobs::Words { doing: strings::WORKING, stopped: strings::STOPPED, stop: strings::STOP, go_on: strings::GO_ON };

/// State shared by the page's views.
#[derive(Clone)]
pub struct PlacementState {
    pub session: Session<PlacementConfig>,
    /// The run of the current settings, or of the previous ones while the job is in progress.
    pub run: Rc<PlacementRun>,
}

impl PlacementState {
    pub fn config(&self) -> &PlacementConfig {
        &self.session.config
    }

    /// Returns the selected strategy's outcome.
    pub fn chosen(&self) -> &StrategyOutcome {
        self.run.outcome(self.config().shown)
    }
}

later! { static DRAWERS: PlacementVisit = placement_below::placement_drawers(tabs::drawers); }

/// The lab's root component.
#[component]
pub fn PlacementLab() -> Html {
    let session = use_session::<PlacementConfig>();
    let measure = use_state(|| None);
    let (frame, drawers) = (use_frame(super::LAB.id), use_later(&DRAWERS));
    let story = use_story(&session);
    let work = use_work(session.config.placing(), || Some(run::placing(&session.config)));
    // Node changes apply immediately, even while a placement job is still running.
    let run = use_nodes(&session.config, work.output.clone());
    let shown = run.map(|run| PlacementState { session: session.clone(), run });
    let on_end = frame.opening(CHALLENGES_DRAWER);
    let looked_at = measure.or_else(|| shown.as_ref().map(telling)).unwrap_or(Measure::Writes);
    let picture = shown.as_ref().map(|shown| {
        let config = shown.config();
        html! { <div class="squared">{ crowd(config, &shown.run, shown.chosen(), looked_at, frame.room.is_narrow) }</div> }
    });
    let measure = (looked_at, measure.setter());
    let below = |shown: PlacementState| {
        drawers.of(&PlacementVisit { shown, measure, frame: frame.clone(), offer: work.offer.clone() })
    };
    let stage = html! { <>{ picture.unwrap_or_else(nothing) }{ jobs::bar(&work.progress, &WORK) }</> };
    let controls = html! {
        <>
            { once_running(|| settings(&session)) }
            <div class="tools">{ session_tools(&session, strings::RESET) }</div>
        </>
    };
    let page = Page {
        class: "placement",
        names: [strings::STAGE, strings::SETTINGS],
        story: story.view(&session, None, on_end),
        fingerprint: Some(&|| shown.as_ref().map(|shown| shown.run.fingerprint()).unwrap_or_default()),
        is_behind: !work.is_settled || is_missing(&session.config),
        notice: shown.as_ref().map_or_else(nothing, missing),
        stage,
        controls,
        below: shown.clone().map_or_else(nothing, below),
        ..Page::default()
    };
    frame.view(&session, page)
}

/// Returns the more skewed of reads and writes under the selected strategy. With salting it is always writes, which
/// salting is meant to spread.
fn telling(shown: &PlacementState) -> Measure {
    let most = |measure| shown.run.shares(shown.chosen(), measure).into_iter().max();
    match shown.config().n_hot == 0 && most(Measure::Reads) > most(Measure::Writes) {
        true => Measure::Reads,
        false => Measure::Writes,
    }
}

/// Maps the placed shards to the current nodes, memoised.
#[hook]
fn use_nodes(config: &PlacementConfig, placed: Option<Rc<Placed>>) -> Option<Rc<PlacementRun>> {
    // The memoised run keeps its `Placed` alive, so its address cannot be reused and is safe as a key.
    let address = placed.as_ref().map(|placed| Rc::as_ptr(placed) as usize);
    let config = config.clone();
    let key = (address, config.n_nodes, config.weights.clone());
    (*use_memo(key, move |_| placed.map(|placed| Rc::new(PlacementRun::on(&config, placed))))).clone()
}
