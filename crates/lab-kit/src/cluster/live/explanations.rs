//! The facts of a live run, and the sentence for each of its results.

use std::rc::Rc;

use faultline_model::analysis::explain::RunFacts;
use faultline_model::units::ids::OpId;
use faultline_viz::cluster::clients::CompletedOp;
use faultline_viz::cluster::view_model::ExplainResult;
use faultline_viz::names::Names;
use faultline_viz::wording::Wording;

use crate::cluster::ClusterLab;
use crate::scenario::live_params::phases;

/// Returns a view model's `explain` for the results `ops`. A lab may word a `success` in its own way.
pub fn explain_from_facts(
    facts: Rc<RunFacts>,
    names: Names,
    ops: Vec<CompletedOp>,
    success: impl Fn(&CompletedOp) -> Option<String> + 'static,
) -> ExplainResult {
    Rc::new(move |index, narrate| {
        let result = &ops[index];
        let op = OpId(result.op as u32);
        let wording = Wording { facts: &facts, names, is_live: true };
        let own = if wording.has_problem(op) { None } else { result.explain_older_value().or_else(|| success(result)) };
        own.or_else(|| Some(narrate?.tell(&wording, op)))
    })
}

/// Simulates a live run up to its end, and returns the facts of its systems. Returns `None` for a finite scenario.
pub fn live_facts<C: ClusterLab>(config: &C) -> Option<Vec<Rc<RunFacts>>> {
    let until = config.scenario().live.until?;
    Some(C::simulate(&phases(config), until).facts())
}
