//! Challenge conditions of the replication strategies lab. A condition is named `<family>_<measure>_max`,
//! `<family>_<measure>_min` or after a setting.

use faultline_model::tick::Tick;

use super::run::{FAMILIES, FamiliesRun, MEASURES, count};
use super::settings::FamiliesConfig;
use super::strings;
use crate::lab_kit::challenges::Condition;
use crate::platform::query_values::parse_span;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &FamiliesConfig, run: &FamiliesRun) -> Option<Condition> {
    if name == "between_min" {
        let least = parse_span(value, Tick::ZERO, Tick::MINUTE).ok()?;
        return Some(Condition { words: strings::goal_between(value), is_met: config.between >= least });
    }
    let (subject, is_max) = match name.strip_suffix("_max") {
        Some(subject) => (subject, true),
        None => (name.strip_suffix("_min")?, false),
    };
    let limit: usize = value.parse().ok()?;
    if subject == "writes" {
        let n = run.sides[0].operations().iter().filter(|operation| operation.action.is_write()).count();
        return Some(Condition { words: strings::goal_writes(limit, n), is_met: n >= limit });
    }
    let (family, side) = FAMILIES.into_iter().zip(&run.sides).find(|(family, _)| subject.starts_with(family.key()))?;
    let measure = subject.strip_prefix(family.key())?.strip_prefix('_')?;
    let measure = MEASURES.into_iter().find(|known| known.key() == measure)?;
    let now = count(side, measure)?;
    let is_met = if is_max { now <= limit } else { now >= limit };
    Some(Condition { words: strings::goal(family, measure, is_max, limit, now), is_met })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::challenges_of;
    use crate::lab_kit::setting::Config;

    /// Returns the conditions of a challenge that a query does not meet.
    fn open(id: &str, query: &str) -> Vec<String> {
        let config = FamiliesConfig::from_query(&crate::platform::query::from_readable(query)).0;
        let run = FamiliesRun::of(&config);
        let challenge = challenges_of(super::super::LAB.id).iter().find(|it| it.id == id).expect(id);
        let marked = challenge.conditions.iter().map(|(name, value)| condition(name, value, &config, &run));
        marked.flatten().filter(|it| !it.is_met).map(|it| it.words).collect()
    }

    #[test]
    fn the_challenges_are_won_as_in_the_textbook() {
        let cut_off =
            "acks=0&do=0 write c0 x=1;250 partition r0 c0 | r1 r2 c1 c2;300 write c0 x=2;310 crash r0;400 heal";
        assert_eq!(open("families-keep-all", cut_off), [""; 0]);
        let both_write =
            "do=0 write c0 x=1;300 partition r2 c2 | r0 r1 c0 c1;310 write c0 x=2;320 write c2 x=3;900 heal";
        assert_eq!(open("families-everybody-answers", both_write), [""; 0]);
    }
}
