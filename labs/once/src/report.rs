//! Plain-text report of the delivery semantics lab. Cards, lessons and stories cite its lines, so they must not change.

use faultline_model::topics::delivery_semantics::{DeliveryEventKind, DeliveryRun, Event, Plan, Step};
use faultline_platform::query_values::choice_name;

use super::settings::{OnceConfig, STEPS};
use super::strings::{guarantees, n_safe_orders, paid, server};

const GUARANTEES: [&str; 2] = ["Nobody pays twice", "No payment is lost"];

/// Formats the outcome as plain text for export. Evidence in the content files is checked against this report.
pub fn report(config: &OnceConfig, runs: &[DeliveryRun]) -> String {
    let plan = &config.plan;
    let units: Vec<String> = plan.units().iter().map(|steps| unit(steps)).collect();
    let mut lines = vec![format!("Steps: {}", units.join(", then "))];
    lines.extend(runs.iter().map(|run| line(plan, run)));
    lines.extend(GUARANTEES.into_iter().zip(guarantees(runs)).map(|(name, (_, violations))| {
        let verdict = if violations.is_empty() { "kept" } else { "broken" };
        format!("{name}: {verdict}")
    }));
    let n_safe = n_safe_orders(plan);
    let n_safe = if n_safe == 0 { "none".to_owned() } else { n_safe.to_string() };
    lines.push(format!("Orders of separate steps that always charge once: {n_safe} of 6"));
    let run = config.selected_run(runs);
    lines.push(format!("{}, step by step:", crash_point(plan, run)));
    lines.extend(run.events.iter().map(|it| format!("{}: {}", it.at, event(plan, it))));
    lines.join("\n").replace('\u{a0}', " ")
}

/// Names a group of steps that run atomically.
fn unit(steps: &[Step]) -> String {
    steps.iter().map(|step| step_name(*step)).collect::<Vec<_>>().join(" and ")
}

/// Names a run's crash point.
fn crash_point(plan: &Plan, run: &DeliveryRun) -> String {
    run.crash.map_or_else(|| "No crash".to_owned(), |at| format!("Crash before {}", unit(&plan.units()[at])))
}

/// Formats one run: `Crash before note: twice`.
fn line(plan: &Plan, run: &DeliveryRun) -> String {
    format!("{}: {}", crash_point(plan, run), paid(run.n_paid))
}

/// Describes an event in one sentence.
fn event(plan: &Plan, Event { server: nth, kind, .. }: &Event) -> String {
    let name = server(*nth);
    match kind {
        DeliveryEventKind::Taken if *nth == 0 => format!("The queue hands the payment to {name}."),
        DeliveryEventKind::Taken => format!("The queue has not heard “done”, and hands the payment to {name}."),
        DeliveryEventKind::Known { is_error: false } => {
            format!("{name} finds the number: this payment has been dealt with.")
        }
        DeliveryEventKind::Known { is_error: true } => {
            format!("{name} finds the number with an error, and gives the same error.")
        }
        DeliveryEventKind::Did(Step::Pay) => format!("{name} takes 80 from Ana."),
        DeliveryEventKind::Did(Step::Note) => format!("{name} notes the number."),
        DeliveryEventKind::Did(Step::Ack) => format!("{name} tells the queue: “done”."),
        DeliveryEventKind::Failed => format!("{name} tries to take the money, and gets an error."),
        DeliveryEventKind::Undone if plan.transaction.is_some() => {
            format!("Another server was quicker, so the transaction of {name} is undone.")
        }
        DeliveryEventKind::Undone => format!("{name} finds that another server has noted the number."),
        DeliveryEventKind::Crashed { before } => format!("{name} crashes before {}.", unit(&plan.units()[*before])),
        DeliveryEventKind::DeadLettered => {
            "The queue gives up and puts the payment aside. A person must look at it.".to_owned()
        }
    }
}

/// Returns a step's name in the report.
fn step_name(step: Step) -> &'static str {
    choice_name(step, STEPS)
}

/// Names the steps of a transaction in challenge conditions.
pub fn transaction(steps: Option<[Step; 2]>) -> &'static str {
    match steps {
        None => "nothing",
        Some([Step::Pay, Step::Note]) => "pay and note",
        Some([Step::Pay, _]) => "pay and done",
        Some(_) => "note and done",
    }
}
