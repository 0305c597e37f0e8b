//! Parses and validates numeric, ordering and prediction cards.
//!
//! ```text
//! numeric = { model = "downtime", draw = { availability = ["99", "99.9"], n = "3..9" }, unit = "duration", … }
//! order   = ["first step", "second step", "third step"]
//! predict = { lab = "quorum", scenario = "r=1&do=…", choices = [{ text = "Old", shows = "c1 read x: 1" }, …] }
//! ```
//!
//! Each function returns a message for every error. Any error fails the build, so the placeholder values used for
//! invalid input never leave this crate.

use std::collections::BTreeSet;

use toml::Value;

use crate::check::unknown_id_message;
use crate::formulas::{FORMULAS, Signature};
use crate::schema;
use crate::types::{Draw, Numeric, Tolerance, Unit};

/// The maximum number of values for one variable.
const VALUES_MAX: usize = 1_000;
/// The placeholders that a text can use besides the drawn variables.
const COMPUTED: [&str; 2] = ["answer", "working"];
/// The allowed number of steps in an ordering card.
pub(crate) const STEPS: std::ops::RangeInclusive<usize> = 3..=7;
/// The allowed number of choices in a prediction card.
pub(crate) const CHOICES: std::ops::RangeInclusive<usize> = 2..=4;

/// Converts a numeric card to the app's form, and returns any errors.
pub(crate) fn numeric(numeric: &schema::Numeric) -> (Numeric, Vec<String>) {
    let mut errors = Vec::new();
    let mut or_record = |error: Result<_, String>| error.map_err(|error| errors.push(error)).unwrap_or_default();
    let draw = numeric.draw.iter().map(|(name, values)| {
        let values = or_record(parse_values(name, values));
        Draw { name: name.clone(), values }
    });
    let draw = draw.collect();
    let model = FORMULAS.iter().find(|model| model.name == numeric.model);
    if model.is_none() {
        errors.push(unknown_id_message("model", &numeric.model, &FORMULAS.iter().map(|model| model.name).collect()));
    }
    let (unit, tolerance) = unit(&numeric.unit).map_or_else(
        |error| (Unit::Count, Err(error)),
        |unit| {
            errors.extend(model.iter().flat_map(|model| signature_errors(model, numeric, unit)));
            (unit, tolerance(&numeric.tolerance, unit))
        },
    );
    let tolerance = tolerance.unwrap_or_else(|error| {
        errors.push(error);
        Tolerance::Absolute(0)
    });
    (Numeric { model: numeric.model.clone(), draw, unit, tolerance }, errors)
}

/// Returns the mismatches between a card and its formula's signature.
fn signature_errors(model: &Signature, numeric: &schema::Numeric, unit: Unit) -> Vec<String> {
    let missing = model.parameters.iter().filter(|name| !numeric.draw.contains_key(**name));
    let missing =
        missing.map(|name| format!("has no `draw` values for `{name}`, which the model `{}` needs", model.name));
    let dimension = (unit.dimension() != model.dimension).then(|| {
        let units = Unit::ALL.iter().filter(|(_, unit)| unit.dimension() == model.dimension);
        let units: Vec<&str> = units.map(|(name, _)| *name).collect();
        format!("has the unit `{}`; the model `{}` needs {}", numeric.unit, model.name, units.join(" or "))
    });
    missing.chain(dimension).collect()
}

/// Checks a numeric card's placeholders: each must be defined, and the prompt must state every input of the formula.
pub(crate) fn check_placeholders(card: &schema::Card, numeric: &schema::Numeric) -> Vec<String> {
    let mut errors = Vec::new();
    let variables: BTreeSet<&str> = numeric.draw.keys().map(String::as_str).collect();
    let mut check = |field: &str, text: &str, computed: &[&str]| {
        for name in placeholders(text) {
            if !variables.contains(name) && !computed.contains(&name) {
                errors.push(format!("uses `{{{name}}}` in its {field}, which is not defined in `draw`"));
            }
        }
    };
    check("prompt", &card.prompt, &[]);
    let evidence = card.evidence.iter();
    let evidence = evidence.flat_map(|it| [&it.scenario].into_iter().chain(&it.shows).chain(&it.never_shows));
    let rest = card.answer.iter().map(|text| ("answer", text)).chain(card.why.iter().map(|text| ("why", text)));
    rest.chain(evidence.map(|text| ("evidence", text))).for_each(|(field, text)| check(field, text, &COMPUTED));
    let in_prompt: BTreeSet<&str> = placeholders(&card.prompt).into_iter().collect();
    let parameters =
        FORMULAS.iter().find(|model| model.name == numeric.model).map_or(&[][..], |model| model.parameters);
    let unused = parameters.iter().filter(|name| numeric.draw.contains_key(**name) && !in_prompt.contains(**name));
    // A variable with a single value is a constant, which the prompt may state in words.
    let unused = unused.filter(|name| numeric.draw[**name].as_array().is_none_or(|values| values.len() > 1));
    errors.extend(unused.map(|name| format!("does not use `{{{name}}}` in its prompt")));
    errors
}

/// Returns the `{name}` placeholders in a text.
fn placeholders(text: &str) -> Vec<&str> {
    let parts = text.split('{').skip(1);
    parts.filter_map(|part| part.split_once('}')).map(|(name, _)| name).collect()
}

/// Parses a list such as `["99", "99.9"]` or an inclusive range such as `"3..9"`.
fn parse_values(name: &str, values: &Value) -> Result<Vec<String>, String> {
    let error = || {
        let example = "[\"99\", \"99.9\"] or \"3..9\" (inclusive)";
        Err(format!("draws `{name}` from {values}; write at most {VALUES_MAX} values as {example}"))
    };
    let found: Option<Vec<String>> = match values {
        Value::Array(values) => values.iter().map(|value| value.as_str().map(str::to_owned)).collect(),
        Value::String(range) => parse_range(range),
        _ => None,
    };
    match found {
        Some(found) if (1..=VALUES_MAX).contains(&found.len()) => Ok(found),
        _ => error(),
    }
}

fn parse_range(range: &str) -> Option<Vec<String>> {
    let (first, last) = range.split_once("..")?;
    let first: u32 = first.parse().ok()?;
    let last: u32 = last.parse().ok()?;
    Some((first..=last).take(VALUES_MAX + 1).map(|value| value.to_string()).collect())
}

fn unit(name: &str) -> Result<Unit, String> {
    let found = Unit::ALL.iter().find(|(other, _)| *other == name).map(|(_, unit)| *unit);
    found.ok_or_else(|| {
        let names: Vec<&str> = Unit::ALL.iter().map(|(name, _)| *name).collect();
        format!("has the unit `{name}`; expected one of {}", names.join(", "))
    })
}

/// Parses a tolerance such as `exact`, `1%`, `30 s` or `2`.
fn tolerance(text: &str, unit: Unit) -> Result<Tolerance, String> {
    use crate::formulas::Dimension;

    let error = || {
        let forms = match unit.dimension() {
            Dimension::Time => "`1%` or `30 s`",
            Dimension::Fraction => "`1%`, which is relative to the smaller of the value and its complement",
            Dimension::Count => "`exact`, `1%` or `2`",
        };
        Err(format!("has the tolerance `{text}`; write {forms}"))
    };
    if let Some(percent) = text.strip_suffix('%') {
        // Answers are displayed with four digits, and the displayed value must be accepted.
        let ppm = millionths(percent.trim_end()).map(|millionths| millionths / 100);
        return ppm
            .filter(|ppm| (1_000..=500_000).contains(ppm))
            .map_or_else(error, |ppm| Ok(Tolerance::Relative(ppm)));
    }
    match unit.dimension() {
        Dimension::Count if text == "exact" => Ok(Tolerance::Absolute(0)),
        Dimension::Count => millionths(text).map_or_else(error, |amount| Ok(Tolerance::Absolute(amount.into()))),
        Dimension::Time => time(text).map_or_else(error, |us| Ok(Tolerance::Absolute(us))),
        Dimension::Fraction => error(),
    }
}

fn time(text: &str) -> Option<u64> {
    let (number, unit) = text.split_once(' ')?;
    let unit_us: u64 = match unit {
        "ms" => 1_000,
        "s" => 1_000_000,
        "min" => 60_000_000,
        "h" => 3_600_000_000,
        _ => return None,
    };
    Some(u64::from(millionths(number)?) * unit_us / 1_000_000)
}

/// Parses a plain decimal into millionths.
fn millionths(number: &str) -> Option<u32> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    if !is_number(whole) || !is_number(fraction) || fraction.len() > 6 {
        return None;
    }
    let whole: u32 = whole.parse().ok()?;
    let fraction: u32 = format!("{fraction:0<6}").parse().ok()?;
    whole.checked_mul(1_000_000)?.checked_add(fraction)
}

/// Validates the steps of an ordering card.
pub(crate) fn check_order(steps: &[String]) -> Vec<String> {
    let mut errors = Vec::new();
    if !STEPS.contains(&steps.len()) {
        errors.push(format!("has {} steps in `order`; expected three to seven", steps.len()));
    }
    let distinct: BTreeSet<&String> = steps.iter().collect();
    if distinct.len() < steps.len() {
        errors.push("has the same step twice: say what makes them different".to_owned());
    }
    errors
}

/// Validates a prediction card, apart from its references.
pub(crate) fn check_prediction(predict: &schema::Predict) -> Vec<String> {
    let mut errors = Vec::new();
    if !CHOICES.contains(&predict.choices.len()) {
        errors.push("needs two to four choices; the first is the correct one, and the page shuffles them".to_owned());
    }
    for (at, choice) in predict.choices.iter().enumerate() {
        if choice.shows.trim().is_empty() {
            errors.push(format!("has no report line for the choice “{}”: add `shows`", choice.text));
        }
        let is_duplicate = |other: &schema::Prediction| other.text == choice.text || other.shows == choice.shows;
        if predict.choices[..at].iter().any(is_duplicate) {
            errors.push(format!("has the choice “{}” twice, or two choices with the same `shows`", choice.text));
        }
    }
    if predict.choices.first().is_some_and(|choice| choice.misconception.is_some()) {
        errors.push("has a misconception on its first choice, which is the correct one".to_owned());
    }
    errors
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tolerances_are_parsed_by_unit() {
        let check = |text, unit, expect| assert_eq!(tolerance(text, unit).ok(), expect, "{text}");
        check("1%", Unit::Percent, Some(Tolerance::Relative(10_000)));
        check("0.5 %", Unit::Duration, Some(Tolerance::Relative(5_000)));
        check("0.01%", Unit::Percent, None);
        check("exact", Unit::Count, Some(Tolerance::Absolute(0)));
        check("0.5", Unit::Count, Some(Tolerance::Absolute(500_000)));
        check("30 s", Unit::Duration, Some(Tolerance::Absolute(30_000_000)));
        check("0.5 ms", Unit::Ms, Some(Tolerance::Absolute(500)));
        for (text, unit) in [("exact", Unit::Percent), ("30", Unit::Duration), ("2", Unit::Share), ("-1%", Unit::Count)]
        {
            check(text, unit, None);
        }
    }

    #[test]
    fn ranges_are_inclusive_and_bounded() {
        assert_eq!(parse_range("3..5").map(|values| values.join(" ")).as_deref(), Some("3 4 5"));
        assert_eq!(parse_range("0..4000000000").map(|values| values.len()), Some(VALUES_MAX + 1));
        assert_eq!((parse_range("5..3").map(|values| values.len()), parse_range("3")), (Some(0), None));
    }
}
