//! Page component of the queueing lab: the animated queue with the latency curve below it, and the story and controls
//! beside it.

use std::rc::Rc;

use faultline_model::queueing::Setup;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::panels::by_load;
use super::run::{QueuesRun, Sampling, Working};
use super::settings::QueuesConfig;
use super::strings;
use super::tabs::{self, QueuesVisit};
use crate::lab_kit::queue_page::{QueuePicture, use_stage};
use crate::platform::browser::IS_LIVE;
use crate::platform::jobs::{self, use_work};
use crate::ui::lazy::later;
use crate::viz::avatar::Mood;
use crate::viz::queue::{Queue, queue};

const WORK: jobs::Words =
    jobs::Words { doing: strings::DOING, stopped: strings::STOPPED, stop: strings::STOP, go_on: strings::GO_ON };

later! { static PROMISES: QueuesVisit = queues_below::queues_promises(tabs::promises); }
later! { static DRAWERS: QueuesVisit = queues_below::queues_drawers(tabs::drawers); }

/// The lab's root component.
#[component]
pub fn QueuesLab() -> Html {
    let stage = use_stage([strings::STAGE, strings::BESIDE], &PROMISES, &DRAWERS);
    let QueuesConfig { at, promise, .. } = stage.session.config;
    let (paced, is_narrow) = (stage.session.config.paced(), stage.frame.room.is_narrow);
    let work = use_work(paced, || Some(Working::new(paced)));
    let setup = paced.setup;
    let curve = use_work(Setup { busy_percent: 0, ..setup }, || IS_LIVE.then(|| Sampling::new(setup)));
    let bar = jobs::bar(&work.progress, &WORK);
    let Some(run) = work.output.clone() else { return stage.waiting(bar) };
    let draw = {
        let run = run.clone();
        Callback::from(move |now| drawn(&run, now, promise, is_narrow))
    };
    stage.view(QueuePicture {
        run: run.clone(),
        setup: &run.setup,
        name: Rc::as_ptr(&run) as usize,
        look: format!("{promise} {is_narrow}"),
        at,
        draw,
        outcome: strings::outcome(&run),
        fingerprint: &|| run.outcome.fingerprint_text(),
        is_settled: work.is_settled,
        bar,
        chosen: &["busy", "n", "line"],
        under: by_load(&run, curve.output.as_deref(), is_narrow),
    })
}

/// Renders the queues at time `at`.
pub fn drawn(run: &QueuesRun, at: Tick, promise: Tick, is_narrow: bool) -> Html {
    let is_good = run.settles() && run.p99() <= promise;
    queue(&Queue {
        setup: &run.setup,
        outcome: &run.outcome,
        at,
        promise,
        mood: if is_good { Mood::Good } else { Mood::Bad },
        says: strings::ana(run),
        description: strings::outcome(run).join(" "),
        is_narrow,
    })
}
