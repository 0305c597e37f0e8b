//! What is seen of each row: the first server, the one that had the payment last, and how often the customer paid.

use faultline_model::delivery_semantics::{DeliveryRun, Plan, Step, What};

use super::strings;

/// A row of the picture.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RowVm {
    pub first: ServerVm,
    /// None where the first server did it all.
    pub last: Option<ServerVm>,
    /// What is said below the last server.
    pub note: String,
    pub n_paid: u8,
}

/// A server with the steps in their order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServerVm {
    pub name: char,
    /// Each with what became of it.
    pub steps: Vec<(Step, Fate)>,
    /// Before which of the steps it crashed.
    pub cut: Option<usize>,
    /// Whether it never heard of the payment.
    pub is_idle: bool,
}

/// What became of a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    Done,
    /// The money could not be taken.
    Failed,
    NotDone,
}

/// What is seen of a run.
pub fn row(plan: &Plan, run: &DeliveryRun) -> RowVm {
    let last = run.events.iter().map(|event| event.server).max().unwrap_or_default();
    let is_forgotten = last == 0 && run.crash.is_some();
    RowVm {
        first: server(plan, run, 0),
        last: (last > 0 || is_forgotten).then(|| server(plan, run, last.max(1))),
        note: strings::below_last(run, last),
        n_paid: run.n_paid,
    }
}

fn server(plan: &Plan, run: &DeliveryRun, server: u8) -> ServerVm {
    let own = || run.events.iter().filter(|event| event.server == server).map(|event| event.what);
    let fate = |step: Step| match own().find(|kind| *kind == What::Did(step) || *kind == What::Failed) {
        Some(What::Did(_)) => Fate::Done,
        Some(_) if step == Step::Pay => Fate::Failed,
        _ => Fate::NotDone,
    };
    let units = plan.units();
    let cut = own().find_map(|kind| match kind {
        What::Crashed { before } => Some(units[..before].iter().map(Vec::len).sum()),
        _ => None,
    });
    ServerVm {
        name: strings::server(server),
        steps: units.into_iter().flatten().map(|step| (step, fate(step))).collect(),
        cut,
        is_idle: own().next().is_none(),
    }
}

/// The first of the two steps that are one transaction. Only single steps stand before it.
pub fn tied_from(plan: &Plan) -> Option<usize> {
    plan.units().iter().position(|unit| unit.len() > 1)
}
