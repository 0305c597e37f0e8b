//! The lab's page: the queue as it moves, the curve over all loads below it, the story and the controls beside.

use std::rc::Rc;

use faultline_model::queueing::Setup;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::below::{self, QueuesVisit};
use super::panels::by_load;
use super::run::{QueuesRun, Sampling, Working};
use super::settings::QueuesConfig;
use super::words;
use crate::browser::IS_LIVE;
use crate::kit::later::later;
use crate::kit::queue_stage::{QueuePicture, use_stage};
use crate::ui::face::Mood;
use crate::ui::queue::{Queue, queue};
use crate::work::{self, use_work};

const WORK: work::Words =
    work::Words { doing: words::DOING, stopped: words::STOPPED, stop: words::STOP, go_on: words::GO_ON };

later! { static PROMISES: QueuesVisit = queues_below::queues_promises(below::promises); }
later! { static DRAWERS: QueuesVisit = queues_below::queues_drawers(below::drawers); }

/// The lab.
#[component]
pub fn QueuesLab() -> Html {
    let stage = use_stage([words::STAGE, words::BESIDE], &PROMISES, &DRAWERS);
    let QueuesConfig { at, promise, .. } = stage.session.config;
    let (paced, is_narrow) = (stage.session.config.paced(), stage.frame.room.is_narrow);
    let work = use_work(paced, || Some(Working::new(paced)));
    let setup = paced.setup;
    let curve = use_work(Setup { busy_percent: 0, ..setup }, || IS_LIVE.then(|| Sampling::new(setup)));
    let bar = work::bar(&work.progress, &WORK);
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
        outcome: words::outcome(&run),
        fingerprint: &|| run.outcome.fingerprint_text(),
        is_settled: work.is_settled,
        bar,
        chosen: &["busy", "n", "line"],
        under: by_load(&run, curve.output.as_deref(), is_narrow),
    })
}

/// The picture of a run at a moment.
pub fn drawn(run: &QueuesRun, at: Tick, promise: Tick, is_narrow: bool) -> Html {
    let is_good = run.settles() && run.p99() <= promise;
    queue(&Queue {
        setup: &run.setup,
        outcome: &run.outcome,
        at,
        promise,
        mood: if is_good { Mood::Good } else { Mood::Bad },
        says: words::ana(run),
        description: words::outcome(run).join(" "),
        is_narrow,
    })
}
