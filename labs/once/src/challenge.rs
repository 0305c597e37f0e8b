//! Challenge conditions of the delivery semantics lab: how often the customer is charged, and under which settings.

use faultline_lab_kit::goals::values::whole;
use faultline_lab_kit::goals::{Condition, Table};
use faultline_model::topics::delivery_semantics::DeliveryRun;

use super::settings::{OnceConfig, STEPS, TRANSACTIONS};
use super::{report, strings};

/// Returns the lab's table of goal measures.
pub fn measures() -> Table<OnceConfig, [DeliveryRun]> {
    let mut table = Table::<OnceConfig, [DeliveryRun]>::default();

    table.parsed("always_pays", "1", whole, |config, runs, n| {
        Condition::new(strings::goal_always(n), config.plan.crashes > 0 && runs.iter().all(|run| run.n_paid == n))
    });
    table.parsed("sometimes_pays", "0", whole, |_, runs, n| {
        Condition::new(strings::goal_sometimes(n), runs.iter().any(|run| run.n_paid == n))
    });
    table.parsed("crashes", "1", whole, |config, _, n| {
        Condition::new(strings::goal_crashes(n), config.plan.crashes == n)
    });
    table.choice("last", "done", STEPS, |config, _, step| {
        let last = config.plan.units().pop().and_then(|mut steps| steps.pop());
        Condition::new(strings::goal_last(strings::step_name(step)), last == Some(step))
    });

    let transactions: Vec<_> = TRANSACTIONS.iter().map(|(_, steps)| (report::transaction(*steps), *steps)).collect();
    table.choice("not_together", "pay and note", &transactions, |config, _, excluded| {
        Condition::new(
            strings::goal_not_transaction(strings::transaction(excluded)),
            config.plan.transaction != excluded,
        )
    });
    table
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
