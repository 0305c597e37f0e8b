//! Numeric cards in user decks. Their answer is a fixed value, whereas a built-in template computes it.

use faultline_model::units::tick::Tick;
use faultline_platform::content::{Draw, Numeric, Tolerance, Unit};
use faultline_platform::query::truncate;

use super::card_draft::Field;
use crate::practice::{FIXED_VALUE, Value, answer};

/// Default relative tolerance in parts per million. Counts default to exact.
const DEFAULT_TOLERANCE_PPM: u32 = 10_000;
const TOLERANCE_RANGE_PPM: std::ops::RangeInclusive<u32> = 100..=500_000;

/// Maps a unit such as `%`, `min` or `hours` to its canonical name, and appends it to the answer and to a
/// duration's tolerance if they lack it.
pub fn normalise_unit(fields: &mut [Field]) {
    let at = |name| fields.iter().position(|field| field.name == name);
    let (Some(answer), Some(unit)) = (at("answer"), at("unit")) else { return };
    let number = &fields[answer].text;
    let name = fields[unit].text.to_ascii_lowercase();
    let with_unit = if number.ends_with(&name) { number.clone() } else { format!("{number} {name}") };
    let is_known = Unit::ALL.iter().any(|(known, _)| *known == name);
    let parses = |(_, unit): &&(&str, Unit)| answer::parse(&with_unit, *unit).is_ok();
    let known = [("percent", Unit::Percent), ("duration", Unit::Duration)];
    let (false, Some((canonical, kind))) = (is_known, known.iter().find(parses)) else { return };

    if let (Some(tolerance), Unit::Duration) = (at("tolerance"), kind)
        && answer::parse(&fields[tolerance].text, Unit::Duration).is_err()
        && answer::parse(&fields[tolerance].text, Unit::Count).is_ok()
    {
        fields[tolerance].text += &format!(" {name}");
    }
    fields[answer].text = with_unit;
    fields[unit].text = (*canonical).to_owned();
}

/// Builds a numeric question from the answer as displayed, its unit and its tolerance.
///
/// # Errors
/// Returns a message that names the invalid value and the expected form.
pub fn numeric(answer: &str, unit: &str, tolerance: &str) -> Result<Numeric, String> {
    let known = Unit::ALL.iter().find(|(name, _)| *name == unit).map(|(_, unit)| *unit);
    let unit = known.ok_or_else(|| {
        let names: Vec<&str> = Unit::ALL.iter().map(|(name, _)| *name).collect();
        format!("a number has a unit, one of {}, not `{}`", names.join(", "), truncate(unit))
    })?;
    answer::parse(answer, unit).map_err(|error| format!("the answer is no number of that unit: {error}"))?;
    let tolerance = match (tolerance, unit) {
        ("", Unit::Count) | ("exact", Unit::Count | Unit::Duration | Unit::Ms) => Tolerance::Absolute(0),
        ("exact", _) => Tolerance::Relative(0),
        ("", _) => Tolerance::Relative(DEFAULT_TOLERANCE_PPM),
        (text, _) => parse_tolerance(text, unit).ok_or_else(|| {
            let is_proportion = matches!(unit, Unit::Percent | Unit::Share);
            let forms = if is_proportion { "`1%` or `exact`" } else { "`1%`, `exact`, or as much in the unit itself" };
            format!("a tolerance is {forms}, not `{}`", truncate(text))
        })?,
    };
    let draw = vec![Draw { name: "value".to_owned(), values: vec![answer.to_owned()] }];
    Ok(Numeric { model: FIXED_VALUE.to_owned(), draw, unit, tolerance })
}

fn parse_tolerance(text: &str, unit: Unit) -> Option<Tolerance> {
    if text.ends_with('%') {
        let Ok(Value::Share(share)) = answer::parse(text, Unit::Percent) else { return None };
        let ppm = (share.up * 1e6 + 0.5) as u32;
        return TOLERANCE_RANGE_PPM.contains(&ppm).then_some(Tolerance::Relative(ppm));
    }
    match answer::parse(text, unit).ok()? {
        Value::Time(Tick(us)) => Some(Tolerance::Absolute(us)),
        Value::Count(millionths) => Some(Tolerance::Absolute(millionths)),
        Value::Share(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_with_their_unit_and_tolerance() {
        for (answer, unit, tolerance, expect) in [
            ("43 min 50 s", "duration", "30 s", Tolerance::Absolute(30_000_000)),
            ("43m 50s", "duration", "", Tolerance::Relative(10_000)),
            ("99.9 %", "percent", "0.5%", Tolerance::Relative(5_000)),
            ("7", "count", "", Tolerance::Absolute(0)),
            ("7", "count", "1", Tolerance::Absolute(1_000_000)),
            ("12 ms", "ms", "exact", Tolerance::Absolute(0)),
            ("99.9 %", "percent", "exact", Tolerance::Relative(0)),
            ("0.5", "share", "exact", Tolerance::Relative(0)),
        ] {
            let numeric = numeric(answer, unit, tolerance).unwrap_or_else(|error| panic!("{answer}: {error}"));
            assert_eq!(numeric.tolerance, expect, "{answer}");
        }
    }

    #[test]
    fn invalid_numbers_are_explained() {
        for (answer, unit, tolerance, error) in [
            ("7", "furlongs", "", "a number has a unit, one of duration, percent, count, share, ms, not `furlongs`"),
            ("many", "count", "", "the answer is no number of that unit: "),
            ("7", "count", "some", "a tolerance is `1%`, `exact`, or as much in the unit itself, not `some`"),
            ("0.5", "share", "0.1", "a tolerance is `1%` or `exact`, not `0.1`"),
        ] {
            let message = numeric(answer, unit, tolerance).expect_err("the input is invalid");
            assert!(message.starts_with(error), "{message}");
        }
    }
}
