//! Numeric cards in user decks. Their answer is a fixed value, whereas a built-in template computes it.

use faultline_model::tick::Tick;

use super::card_draft::Field;
use crate::content::{Draw, Numeric, Tolerance, Unit};
use crate::platform::query::shortened;
use crate::study::practice::{GIVEN, Value, answer};

/// Default relative tolerance in parts per million. Counts default to exact.
const USUAL_PPM: u32 = 10_000;
const PPM: std::ops::RangeInclusive<u32> = 100..=500_000;

/// Maps a unit such as `%`, `min` or `hours` to its canonical name, and appends it to the answer if missing.
pub fn with_known_unit(fields: &mut [Field]) {
    let at = |name| fields.iter().position(|field| field.name == name);
    let (Some(answer), Some(unit)) = (at("answer"), at("unit")) else { return };
    let (figure, name) = (&fields[answer].text, fields[unit].text.to_ascii_lowercase());
    let whole = if figure.ends_with(&name) { figure.clone() } else { format!("{figure} {name}") };
    let is_known = Unit::ALL.iter().any(|(known, _)| *known == name);
    let reads = |(_, unit): &&(&str, Unit)| answer::parse(&whole, *unit).is_ok();
    let known = [("percent", Unit::Percent), ("duration", Unit::Duration)];
    if let (false, Some((name, _))) = (is_known, known.iter().find(reads)) {
        fields[answer].text = whole;
        fields[unit].text = (*name).to_owned();
    }
}

/// Builds a numeric question from the answer as displayed, its unit and its tolerance.
///
/// # Errors
/// Returns a message that names the invalid value and the expected form.
pub fn numeric(answer: &str, unit: &str, tolerance: &str) -> Result<Numeric, String> {
    let known = Unit::ALL.iter().find(|(name, _)| *name == unit).map(|(_, unit)| *unit);
    let unit = known.ok_or_else(|| {
        let names: Vec<&str> = Unit::ALL.iter().map(|(name, _)| *name).collect();
        format!("a number has a unit, one of {}, not `{}`", names.join(", "), shortened(unit))
    })?;
    answer::parse(answer, unit).map_err(|why| format!("the answer is no number of that unit: {why}"))?;
    let tolerance = match (tolerance, unit) {
        ("", Unit::Count) | ("exact", Unit::Count | Unit::Duration | Unit::Ms) => Tolerance::Absolute(0),
        ("", _) => Tolerance::Relative(USUAL_PPM),
        (text, _) => read_tolerance(text, unit).ok_or_else(|| {
            format!("a tolerance is `1%`, `exact`, or as much in the unit itself, not `{}`", shortened(text))
        })?,
    };
    let draw = vec![Draw { name: "value".to_owned(), values: vec![answer.to_owned()] }];
    Ok(Numeric { model: GIVEN.to_owned(), draw, unit, tolerance })
}

fn read_tolerance(text: &str, unit: Unit) -> Option<Tolerance> {
    if text.ends_with('%') {
        let Ok(Value::Share(share)) = answer::parse(text, Unit::Percent) else { return None };
        let ppm = (share.up * 1e6 + 0.5) as u32;
        return PPM.contains(&ppm).then_some(Tolerance::Relative(ppm));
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
        ] {
            let numeric = numeric(answer, unit, tolerance).unwrap_or_else(|why| panic!("{answer}: {why}"));
            assert_eq!(numeric.tolerance, expect, "{answer}");
        }
    }

    #[test]
    fn what_is_no_number_is_explained() {
        for (answer, unit, tolerance, why) in [
            ("7", "furlongs", "", "a number has a unit, one of duration, percent, count, share, ms, not `furlongs`"),
            ("many", "count", "", "the answer is no number of that unit: "),
            ("7", "count", "some", "a tolerance is `1%`, `exact`, or as much in the unit itself, not `some`"),
            ("0.5", "share", "0.1", "a tolerance is "),
        ] {
            let message = numeric(answer, unit, tolerance).expect_err("a fault");
            assert!(message.starts_with(why), "{message}");
        }
    }
}
