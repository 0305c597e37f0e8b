//! Marks the answers to a problem's parts. Pure.
//!
//! A right first answer earns the mark. A wrong one gets its mistake named and one more try, except in a choice. Input
//! that cannot be read, or is rounded too much, costs no try.

use faultline_model::protocols::quorum_system::first;
use faultline_model::units::calendar::Calendar;
use faultline_model::units::tick::{Period, Tick};
use faultline_platform::content::Unit;
use faultline_platform::number::{Number, Numeral, to_ascii};

use super::{Expected, Mistake, names};
use crate::practice::Value;
use crate::practice::answer::readings;
use crate::question::{Response, has_same_words};

/// How far a time may be from the right one, and a probability p in proportion to min(p, 1 − p).
const TOLERANCE: f64 = 0.01;
/// Typed numbers are read to six decimals.
pub const SMALLEST_READ: f64 = 1e-6;
const ROUNDED: &str = "That is rounded too much to mark.";

/// Allowances for floating-point error.
const ABSOLUTE_SLACK: f64 = 1e-14;
const RELATIVE_SLACK: f64 = 1e-9;

/// A student's work on one part.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Attempt {
    /// The set being put together. Once the part is done, it is a valid one.
    pub picked: u32,
    /// The wrong answers, each with its mistake if that is a known one.
    pub wrong: Vec<(String, Option<String>)>,
    /// Why the latest input could not be marked.
    pub notice: Option<String>,
    pub is_solved: bool,
    /// The responses that have counted, in order. `None` stands for a request to show the working.
    pub log: Vec<Option<Response>>,
    /// Whether the part is over, and its working is shown.
    pub is_done: bool,
}

#[derive(Debug, Clone, PartialEq)]
pub enum PartVerdict {
    Right,
    /// With the mistake, if it is a known one.
    Wrong(Option<String>),
    /// With what to change.
    Unmarked(String),
}

impl Expected {
    /// Returns a response in words, or `None` if it does not fit this part.
    pub fn said(&self, response: &Response) -> Option<String> {
        match (self, response) {
            (Expected::Choice { options, .. }, Response::Choice(nth)) => Some(options.get(*nth)?.0.clone()),
            (Expected::Set(question), Response::Set(set)) => {
                (*set <= first(question.options.len() as u8)).then(|| names(&question.options, *set))
            }
            (_, Response::Text(text)) if self.is_typed() => Some(text.trim().to_owned()),
            _ => None,
        }
    }

    /// Returns the response that has these words, however they are spaced.
    pub fn response_for(&self, said: &str) -> Option<Response> {
        match self {
            Expected::Choice { options, .. } => {
                // Released reports say "The old 30" for the option that is now "30".
                let bare = ["The old ", "The new "].iter().find_map(|start| said.strip_prefix(start)).unwrap_or(said);
                let is_said = |option: &str| has_same_words(option, said) || has_same_words(option, bare);
                options.iter().position(|(option, _)| is_said(option)).map(Response::Choice)
            }
            Expected::Set(question) => {
                let mut sets = 0..=first(question.options.len() as u8);
                sets.find(|set| has_same_words(&names(&question.options, *set), said)).map(Response::Set)
            }
            _ => Response::from_input(said),
        }
    }

    /// Returns whether the answer is typed, rather than picked.
    pub fn is_typed(&self) -> bool {
        !matches!(self, Expected::Choice { .. } | Expected::Set(_))
    }

    /// Returns every plausible reading of a typed answer, with a time in the unit of the question.
    ///
    /// # Errors
    /// Says why the text cannot be read.
    pub fn readings(&self, text: &str) -> Result<Vec<f64>, String> {
        let text = without_working(text);
        // `8:45` and `2 hours` have their own units, whereas a bare number is in the unit of the question.
        let has_unit =
            |text: &str| text.contains(|c: char| c == ':' || c.is_alphabetic() && !matches!(c, 'e' | 'E' | 'x'));
        match self {
            Expected::Probability(..) => numbers(text, Unit::Percent, 1.0),
            Expected::Time { unit, .. } => {
                let length = match *unit {
                    "h" => Tick::HOUR,
                    "ms" => Tick::MILLISECOND,
                    "µs" => Tick(1),
                    "s" => Tick::SECOND,
                    "days" => Tick::DAY,
                    "weeks" => Tick::WEEK,
                    "months" => Calendar::ThirtyDays.length(Period::Month),
                    "years" => Calendar::ThirtyDays.length(Period::Year),
                    _ => Tick::MINUTE,
                };
                // A duration is read to the microsecond, which is too coarse for a fraction of a millisecond.
                let text = text
                    .trim()
                    .strip_suffix(unit)
                    .map(str::trim_end)
                    .filter(|bare| *unit == "ms" && !has_unit(bare))
                    .unwrap_or(text);
                numbers(text, if has_unit(text) { Unit::Duration } else { Unit::Count }, length.0 as f64)
            }
            _ => numbers(text, Unit::Count, 1.0),
        }
    }
}

impl Attempt {
    pub fn has_mark(&self) -> bool {
        self.is_solved && self.wrong.is_empty()
    }

    /// Marks a response.
    pub fn check(&mut self, expected: &Expected, response: &Response) {
        let Some(said) = expected.said(response) else { return };
        self.notice = None;
        if let Response::Set(set) = response {
            self.picked = *set;
        }
        match judge(expected, response) {
            PartVerdict::Right => {
                self.log.push(Some(response.clone()));
                self.is_solved = true;
                self.is_done = true;
            }
            PartVerdict::Unmarked(notice) => self.notice = Some(notice),
            // A double press must not use up both tries.
            PartVerdict::Wrong(_) if self.wrong.iter().any(|(before, _)| *before == said) => {
                self.notice = Some("That is the same answer as before. Change it, or show the working.".to_owned());
            }
            PartVerdict::Wrong(mistake) => {
                self.log.push(Some(response.clone()));
                self.wrong.push((said, mistake));
                if self.wrong.len() > 1 || matches!(response, Response::Choice(_)) {
                    self.give_up(expected);
                }
            }
        }
    }

    /// Ends the part at the student's request.
    pub fn reveal(&mut self, expected: &Expected) {
        self.log.push(None);
        self.give_up(expected);
    }

    fn give_up(&mut self, expected: &Expected) {
        self.is_done = true;
        self.notice = None;
        if let Expected::Set(question) = expected {
            self.picked = question.example;
        }
    }
}

/// Judges one response.
pub fn judge(expected: &Expected, response: &Response) -> PartVerdict {
    let from_mistake = |mistake: Option<String>| match mistake {
        None => PartVerdict::Right,
        Some(mistake) => PartVerdict::Wrong((!mistake.is_empty()).then_some(mistake)),
    };
    match (expected, response) {
        (Expected::Choice { options, right }, Response::Choice(nth)) => {
            from_mistake((nth != right).then(|| options[*nth].1.clone()))
        }
        (Expected::Set(question), Response::Set(set)) => from_mistake((question.judge)(*set)),
        (_, Response::Text(text)) if text.trim().is_empty() => {
            PartVerdict::Unmarked("Enter your answer first.".to_owned())
        }
        (Expected::List(list), Response::Text(text)) => list.judge(text),
        (Expected::Sets(list), Response::Text(text)) => list.judge(text),
        (_, Response::Text(text)) => judge_typed(expected, text).unwrap_or_else(|it| PartVerdict::Unmarked(it + ".")),
        _ => PartVerdict::Wrong(None),
    }
}

/// Returns the answer without its name or its working, as in `R = 4`.
fn without_working(text: &str) -> &str {
    text.rsplit('=').next().unwrap_or(text)
}

fn judge_typed(expected: &Expected, text: &str) -> Result<PartVerdict, String> {
    let values = expected.readings(text)?;
    let text = without_working(text);
    Ok(match expected {
        Expected::Probability(right, mistakes) => {
            compare(text, &values, right.up, mistakes, |p| TOLERANCE * p.min(1.0 - p))
        }
        Expected::Time { right, mistakes, .. } | Expected::Amount { right, mistakes } => {
            compare(text, &values, *right, mistakes, |amount| (TOLERANCE * amount).max(SMALLEST_READ))
        }
        Expected::Count { right, mistakes, .. } => match compare(text, &values, f64::from(*right), mistakes, |_| 0.0) {
            PartVerdict::Wrong(None) | PartVerdict::Unmarked(_) if values.iter().all(|value| value.fract() != 0.0) => {
                PartVerdict::Unmarked("The answer is a whole number.".to_owned())
            }
            PartVerdict::Unmarked(_) => PartVerdict::Wrong(None),
            verdict => verdict,
        },
        Expected::Choice { .. } | Expected::Set(_) | Expected::List(_) | Expected::Sets(_) => PartVerdict::Wrong(None),
    })
}

/// Returns every plausible reading of typed text, with times in units of `microseconds`.
fn numbers(text: &str, unit: Unit, microseconds: f64) -> Result<Vec<f64>, String> {
    let number = |value| match value {
        Value::Share(share) => share.up,
        Value::Time(time) => time.0 as f64 / microseconds,
        Value::Count(millionths) => millionths as f64 / 1e6,
    };
    Ok(readings(text, unit)?.values.into_iter().map(number).collect())
}

fn compare(text: &str, values: &[f64], right: f64, mistakes: &[Mistake], tolerance: fn(f64) -> f64) -> PartVerdict {
    let distance = |to: f64| values.iter().map(|value| (value - to).abs()).fold(f64::INFINITY, f64::min);
    let is_near = |to: f64| distance(to) <= tolerance(to) + ABSOLUTE_SLACK;
    if is_near(right) {
        return PartVerdict::Right;
    }

    let rounding = rounding_error(text);
    let may_be_rounded = values.iter().any(|value| (value - right).abs() <= value * rounding * (1.0 + RELATIVE_SLACK));

    let near_mistakes = mistakes.iter().filter(|(value, _)| is_near(*value));
    let nearest = near_mistakes.min_by(|a, b| distance(a.0).total_cmp(&distance(b.0)));
    // A number that may be the right one rounded is a mistake only if it is that mistake to the last digit.
    if let Some((value, mistake)) = nearest
        && (!may_be_rounded || distance(*value) <= RELATIVE_SLACK * value)
    {
        return PartVerdict::Wrong(Some(mistake.clone()));
    }

    if may_be_rounded {
        let n_digits = n_digits(right, tolerance(right));
        return PartVerdict::Unmarked(format!("{ROUNDED} Give at least {n_digits} significant digits."));
    }
    PartVerdict::Wrong(None)
}

/// Returns how many significant digits always keep a number within the tolerance.
fn n_digits(number: f64, tolerance: f64) -> usize {
    let first_place =
        std::iter::successors(Some(1e12), |place| Some(place / 10.0)).take(30).find(|place| *place <= number);
    let places = std::iter::successors(first_place, |place| Some(place / 10.0)).take(15);
    places.take_while(|place| place / 2.0 > tolerance).count() + 1
}

/// Returns half a unit of the last significant digit that was typed, in proportion to the number.
fn rounding_error(text: &str) -> f64 {
    let from_first_digit: String =
        text.chars().map(to_ascii).skip_while(|c| !c.is_ascii_digit() && *c != '.').collect();
    let Some((numeral, _)) = Numeral::take(&from_first_digit).filter(|(it, _)| it.value.digits > 0) else { return 0.0 };
    // The zero of 240 may only fill its place.
    let n_zeros = numeral.value.digits.to_string().bytes().rev().take_while(|digit| *digit == b'0').count();
    let n_fillers = if numeral.text.contains(['.', ',']) { 0 } else { n_zeros as i32 };
    let half_digit = Number { digits: 5, exponent: numeral.last_place + n_fillers - 1 };
    half_digit.to_f64() / numeral.value.to_f64()
}

#[cfg(test)]
mod tests {
    use faultline_model::statistics::probability::Probability;

    use super::*;

    fn verdicts<const N: usize>(expected: &Expected, texts: [&str; N]) -> [&'static str; N] {
        texts.map(|text| match judge(expected, &Response::Text(text.to_owned())) {
            PartVerdict::Right => "right",
            PartVerdict::Wrong(Some(_)) => "named",
            PartVerdict::Wrong(None) => "wrong",
            PartVerdict::Unmarked(notice) if notice.starts_with(ROUNDED) => "rounded",
            PartVerdict::Unmarked(_) => "unread",
        })
    }

    fn probability() -> Expected {
        Expected::Probability(Probability::from_down(0.001_6), vec![(0.9016, "You multiplied.".to_owned())])
    }

    #[test]
    fn a_probability_is_marked_by_its_distance_from_certainty() {
        assert_eq!(verdicts(&probability(), ["0.9984", "99,84 %", "99.84", ".99841", "≈ 0,9984"]), ["right"; 5]);
        assert_eq!(verdicts(&probability(), ["0.998", "99.8%", "100", "1"]), ["rounded"; 4]);
        assert_eq!(verdicts(&probability(), ["90.16", "0.9985", "0.99", "0"]), ["named", "wrong", "wrong", "wrong"]);
        assert_eq!(verdicts(&probability(), ["", "high", "-1", "140 %"]), ["unread"; 4]);
    }

    #[test]
    fn a_time_may_have_a_unit_of_its_own() {
        let expected = Expected::Time { right: 1_250.0, unit: "min", mistakes: vec![(20.83, "Hours.".to_owned())] };
        assert_eq!(verdicts(&expected, ["1250", "1,250", "1245 min", "20.8 h", "20h 50m", "1.25e3"]), ["right"; 6]);
        assert_eq!(verdicts(&expected, ["20.8", "1 day", "1100"]), ["named", "rounded", "wrong"]);
    }

    #[test]
    fn rounding_either_way_is_neither_wrong_nor_taken_for_a_mistake() {
        let half = Expected::Probability(Probability::from_down(0.002_5), Vec::new());
        assert_eq!(verdicts(&half, ["0.998", "99.8 %", "0.997"]), ["rounded"; 3]);
        assert_eq!([n_digits(0.999_806_4, 1.9e-6), n_digits(237.2, 2.372)], [6, 3]);
        let mistakes = vec![(240.7, "An average month.".to_owned())];
        let minutes = Expected::Time { right: 237.2, unit: "min", mistakes };
        assert_eq!(verdicts(&minutes, ["4 h", "240", "240.7", "241"]), ["rounded", "rounded", "named", "named"]);
    }

    #[test]
    fn a_count_is_exact() {
        let expected = Expected::Count { right: 3, unit: "votes", mistakes: Vec::new() };
        assert_eq!(verdicts(&expected, ["R = 3", "3 votes", "3.01", "2"]), ["right", "right", "unread", "wrong"]);
    }

    #[test]
    fn only_a_right_first_answer_earns_the_mark_and_two_wrong_ones_end_the_part() {
        let after = |texts: &[&str]| {
            let mut attempt = Attempt::default();
            texts.iter().for_each(|text| attempt.check(&probability(), &Response::Text((*text).to_owned())));
            (attempt.is_done, attempt.is_solved, attempt.has_mark())
        };
        assert_eq!(after(&["much", "0.998", "0.9984"]), (true, true, true));
        assert_eq!(after(&["0.5", "0.5", "0.9984"]), (true, true, false));
        assert_eq!(after(&["0.5", "0.6"]), (true, false, false));
    }
}
