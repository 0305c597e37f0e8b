//! Challenge conditions of the delivery semantics lab: how often the customer is charged, and under which settings.

use faultline_model::delivery_semantics::DeliveryRun;

use super::settings::{OnceConfig, STEPS, TRANSACTIONS};
use super::{report, strings};
use crate::lab_kit::guide::challenges::Condition;
use crate::platform::query_values::parse_choice;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &OnceConfig, runs: &[DeliveryRun]) -> Option<Condition> {
    let plan = &config.plan;
    let n = value.parse::<u8>();
    let paid = || runs.iter().map(|run| run.n_paid);
    let (label, is_met) = match (name, n) {
        ("always_pays", Ok(n)) => (strings::goal_always(n), plan.crashes > 0 && paid().all(|paid| paid == n)),
        ("sometimes_pays", Ok(n)) => (strings::goal_sometimes(n), paid().any(|paid| paid == n)),
        ("crashes", Ok(n)) => (strings::goal_crashes(n), plan.crashes == n),
        ("last", _) => {
            let last = plan.units().pop().and_then(|mut steps| steps.pop());
            let required = parse_choice(value, STEPS).ok()?;
            (strings::goal_last(strings::step_name(required)), last == Some(required))
        }
        ("not_together", _) => {
            let (_, excluded) = TRANSACTIONS.iter().find(|(_, steps)| report::transaction(*steps) == value)?;
            (strings::goal_not_transaction(strings::transaction(*excluded)), plan.tied != *excluded)
        }
        _ => return None,
    };
    Some(Condition::new(label, is_met))
}

#[cfg(test)]
mod tests {
    use faultline_model::delivery_semantics::table;

    use super::*;
    use crate::lab_kit::settings::setting::Config;

    #[test]
    fn no_crash_point_is_proved_safe_without_a_crash() {
        let config = OnceConfig::from_query("crashes=0").0;
        assert_eq!(condition("always_pays", "1", &config, &table(&config.plan)).map(|it| it.is_met), Some(false));
    }
}
