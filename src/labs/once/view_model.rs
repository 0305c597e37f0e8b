//! View model of a row: the first server, the last server that received the payment, and how often the customer was
//! charged.

use faultline_model::delivery_semantics::{DeliveryEventKind, DeliveryRun, Plan, Step};

use super::strings;

/// View model of one run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RowVm {
    pub first: ServerVm,
    /// `None` if the first server completed the payment.
    pub last: Option<ServerVm>,
    /// Note shown below the last server.
    pub note: String,
    pub n_paid: u8,
}

/// View model of a server and its steps.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServerVm {
    pub name: char,
    /// The steps in order, each with its status.
    pub steps: Vec<(Step, StepStatus)>,
    /// Index of the step before which the server crashed.
    pub crash_at: Option<usize>,
    /// Whether the server never received the payment.
    pub is_idle: bool,
}

/// Status of a processing step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StepStatus {
    Done,
    /// Charging the customer failed.
    Failed,
    NotDone,
}

/// Builds the view model of a run.
pub fn row(plan: &Plan, run: &DeliveryRun) -> RowVm {
    let last = run.events.iter().map(|event| event.server).max().unwrap_or_default();
    let is_lost = last == 0 && run.crash.is_some();
    RowVm {
        first: server(plan, run, 0),
        last: (last > 0 || is_lost).then(|| server(plan, run, last.max(1))),
        note: strings::last_server_note(run, last),
        n_paid: run.n_paid,
    }
}

fn server(plan: &Plan, run: &DeliveryRun, server: u8) -> ServerVm {
    let events = || run.events.iter().filter(|event| event.server == server).map(|event| event.what);
    let status = |step: Step| match events()
        .find(|kind| *kind == DeliveryEventKind::Did(step) || *kind == DeliveryEventKind::Failed)
    {
        Some(DeliveryEventKind::Did(_)) => StepStatus::Done,
        Some(_) if step == Step::Pay => StepStatus::Failed,
        _ => StepStatus::NotDone,
    };
    let units = plan.units();
    let crash_at = events().find_map(|kind| match kind {
        DeliveryEventKind::Crashed { before } => Some(units[..before].iter().map(Vec::len).sum()),
        _ => None,
    });
    ServerVm {
        name: strings::server(server),
        steps: units.into_iter().flatten().map(|step| (step, status(step))).collect(),
        crash_at,
        is_idle: events().next().is_none(),
    }
}

/// Returns the index of the transaction's first step. Only single steps precede it, so the indices of unit and step
/// agree.
pub fn transaction_start(plan: &Plan) -> Option<usize> {
    plan.units().iter().position(|unit| unit.len() > 1)
}
