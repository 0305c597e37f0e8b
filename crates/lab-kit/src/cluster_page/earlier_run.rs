//! Remembers the run that a slider has just replaced, until something else moves the page on.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_viz::cluster::history_chart::EarlierRun;
use yew::prelude::*;

use crate::live::{LiveLab, LiveViewModel};
use crate::page_state::cues::use_is_cued;
use crate::page_state::session::Session;

/// The run that the history chart shows before the current one.
#[derive(Clone, Default)]
pub struct EarlierRuns {
    pub shown: Option<Rc<EarlierRun>>,
    /// What to show after the restart that is under way.
    next: Rc<RefCell<Option<Rc<EarlierRun>>>>,
}

impl EarlierRuns {
    /// Keeps the end of the run on screen. One that a drag only passes through has no results, and is skipped.
    pub fn remember<C: LiveLab>(&self, config: &C, model: &LiveViewModel, at: Tick) {
        let ended = config.run_label().and_then(|label| EarlierRun::new(model, at, label)).map(Rc::new);
        self.next.replace(ended.or_else(|| self.shown.clone()));
    }
}

#[hook]
pub fn use_earlier_runs<C: LiveLab>(session: &Session<C>) -> EarlierRuns {
    let runs = use_mut_ref(EarlierRuns::default);
    let is_cued = use_is_cued(session);

    let mut runs = runs.borrow_mut();
    if is_cued {
        runs.shown = runs.next.take();
    }
    runs.clone()
}
