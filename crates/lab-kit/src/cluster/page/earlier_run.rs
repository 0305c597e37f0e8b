//! Remembers the run that a slider has just replaced, until something else moves the page on.

use std::rc::Rc;

use faultline_viz::cluster::history_chart::EarlierRun;
use faultline_viz::cluster::view_model::ClusterRun;
use yew::prelude::*;

use crate::cluster::ClusterLab;
use crate::page_state::cues::use_is_cued;
use crate::page_state::session::Session;

/// Returns the run that the history chart shows before `run`.
#[hook]
pub fn use_earlier_run<C: ClusterLab>(session: &Session<C>, run: Option<&ClusterRun>) -> Option<Rc<EarlierRun>> {
    let last_rendered = use_mut_ref(|| None);
    let shown = use_mut_ref(|| None);
    let is_cued = use_is_cued(session);

    let previous = last_rendered.replace(run.map(|run| run.model.clone()).zip(session.config.run_label()));
    if is_cued {
        let earlier = session.state.end_of_replaced_run().and_then(|end| {
            let ended = previous.and_then(|(model, label)| EarlierRun::new(&model, end, label));
            // A run that a drag only passes through has no results, and is skipped.
            ended.map(Rc::new).or_else(|| shown.take())
        });
        shown.replace(earlier);
    }
    shown.borrow().clone()
}
