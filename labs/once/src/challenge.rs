//! Challenge conditions of the delivery semantics lab: how often the customer is charged, and under which settings.

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Condition, Table};
use faultline_model::topics::delivery_semantics::DeliveryRun;

use super::settings::{OnceConfig, STEPS, TRANSACTIONS};
use super::strings::CRASHES_LABEL;
use super::{report, strings};

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<OnceConfig, [DeliveryRun]> {
    let mut table = Table::<OnceConfig, [DeliveryRun]>::default();

    table.parsed("always_pays", "1", whole, |config, runs, n| {
        Condition::new(goal_always(n), config.plan.crashes > 0 && runs.iter().all(|run| run.n_paid == n))
    });
    table.parsed("sometimes_pays", "0", whole, |_, runs, n| {
        Condition::new(goal_sometimes(n), runs.iter().any(|run| run.n_paid == n))
    });
    table.parsed("crashes", "1", whole, |config, _, n| Condition::new(goal_crashes(n), config.plan.crashes == n));
    table.choice("last", "done", STEPS, |config, _, step| {
        let last = config.plan.units().pop().and_then(|mut steps| steps.pop());
        Condition::new(goal_last(strings::step_name(step)), last == Some(step))
    });

    let transactions: Vec<_> = TRANSACTIONS.iter().map(|(_, steps)| (report::transaction(*steps), *steps)).collect();
    table.choice("not_together", "pay and note", &transactions, |config, _, excluded| {
        Condition::new(goal_not_transaction(strings::transaction(excluded)), config.plan.transaction != excluded)
    });
    table
}

/// Describes the challenge condition that every run charges `n` times.
fn goal_always(n: u8) -> String {
    format!("Ana is charged {} at every crash point", strings::paid(n))
}

fn goal_sometimes(n: u8) -> String {
    format!("At some crash point, Ana is {}", strings::charged(n))
}

fn goal_crashes(n: u8) -> String {
    if n == 1 { "Exactly one consumer crashes".to_owned() } else { format!("{CRASHES_LABEL}: {n}") }
}

fn goal_last(step: &str) -> String {
    format!("The last step is “{step}”")
}

fn goal_not_transaction(steps: &str) -> String {
    format!("The transaction is not “{steps}”")
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_model::topics::delivery_semantics::table;

    use super::*;

    #[test]
    fn no_crash_point_is_proved_safe_without_a_crash() {
        let config = OnceConfig::from_query("crashes=0").0;
        assert_eq!(
            measures().evaluate("always_pays", "1", &config, &table(&config.plan)).map(|it| it.is_met),
            Some(false)
        );
    }
}
