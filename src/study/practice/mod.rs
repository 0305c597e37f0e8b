//! Generated numeric questions: a card template, a seed and a formula that computes the answer.
//!
//! ```text
//! card (template) + seed ──generate──▶ NumericQuestion { values, answer } ──substitute──▶ texts and evidence
//! student's input ──answer::parse──▶ Value ──grade──▶ right, near or wrong
//! ```
//!
//! The same card and seed give the same question everywhere: the values come from a dedicated RNG stream, and the answer
//! from the model crate. Times are integer microseconds, counts are integer millionths, and probabilities carry their
//! complement ([`Chance`]), so display and comparison add no rounding error.
//!
//! Not supported: interval answers, and questions whose answer is "it cannot be known".

pub mod answer;
mod formulas;
mod value;

use faultline_model::prng;

use crate::content::{Card, Evidence, Inline, Kind, Numeric, Target, Unit};
pub use formulas::{Args, GIVEN, model};
pub use value::{Value, Verdict, judge};

/// Maximum number of attempts to generate values that the formula accepts.
const ATTEMPTS_MAX: u32 = 200;

/// A numeric card instantiated with concrete values.
#[derive(Debug, Clone, PartialEq)]
pub struct Asked {
    numeric: &'static Numeric,
    /// The value of each `{placeholder}`.
    values: Vec<(&'static str, String)>,
    /// The correct answer.
    pub answer: Value,
}

impl Asked {
    /// Instantiates a card with `seed`. Returns `None` if it is not numeric or its formula gives no answer.
    pub fn of(card: &'static Card, seed: u64) -> Option<Asked> {
        match &card.kind {
            Kind::Numeric(numeric) => Asked::draw(numeric, &card.id, seed),
            _ => None,
        }
    }

    fn draw(numeric: &'static Numeric, id: &str, seed: u64) -> Option<Asked> {
        let model = model(&numeric.model)?;
        let mut stream = prng::stream(seed, "numeric", id);
        let mut one = |values: &'static [String]| {
            let at = prng::uniform_53(&mut stream) % (values.len() as u64).max(1);
            values.get(at as usize).map_or("", String::as_str)
        };
        let mut attempt = || {
            let drawn = numeric.draw.iter().map(|draw| (draw.name.as_str(), one(&draw.values)));
            let args = Args { drawn: drawn.collect(), unit: numeric.unit };
            Some(((model.answer)(&args)?, args))
        };
        let (answer, args) = (0..ATTEMPTS_MAX).find_map(|_| attempt())?;
        let mut values: Vec<(&str, String)> =
            args.drawn.iter().map(|(name, value)| (*name, (*value).to_owned())).collect();
        let shown = answer.shown(numeric.unit);
        let working = format!("{} = {shown}", filled(model.working, &values));
        values.extend([("answer", shown), ("working", working)]);
        Some(Asked { numeric, values, answer })
    }

    /// Formats the correct answer.
    pub fn shown(&self) -> String {
        self.answer.shown(self.numeric.unit)
    }

    /// Formats a value in the answer's unit.
    pub fn value_text(&self, value: Value) -> String {
        value.shown(self.numeric.unit)
    }

    /// Returns the answer and tolerance as plain numbers, and a phrase naming their unit.
    pub fn number(&self) -> (String, String, &'static str) {
        let Numeric { unit, tolerance, .. } = self.numeric;
        let (number, off) = self.answer.number(*unit, *tolerance);
        let measure = match unit {
            Unit::Duration => "in seconds",
            Unit::Percent => "in percent",
            Unit::Count => "as a number",
            Unit::Share => "as a part of 1",
            Unit::Ms => "in milliseconds",
        };
        (number, off, measure)
    }

    /// Returns a copy of the card with the values substituted, for exports. The copy is leaked.
    pub fn card(&self, card: &Card) -> &'static Card {
        Box::leak(Box::new(Card {
            prompt: self.text(&card.prompt),
            answer: self.text(&card.answer),
            why: self.text(&card.why),
            evidence: card.evidence.as_ref().map(|evidence| self.evidence(evidence)),
            ..card.clone()
        }))
    }

    /// Returns the worked solution: the formula with its values and result.
    pub fn working(&self) -> &str {
        self.values.last().map_or("", |(_, working)| working)
    }

    /// Echoes how the input is interpreted, such as `4 or 4000`, without grading it.
    ///
    /// # Errors
    /// Returns a message that explains the accepted formats.
    pub fn read(&self, typed: &str) -> Result<String, String> {
        let readings = answer::readings(typed, self.numeric.unit)?;
        match readings.doubt {
            Some(doubt) => Err(doubt),
            None => Ok(readings.values.iter().map(|value| self.value_text(*value)).collect::<Vec<_>>().join(" or ")),
        }
    }

    /// Parses and grades the input. If it is ambiguous, the reading with the best verdict counts.
    ///
    /// # Errors
    /// Returns a message that explains the accepted formats.
    pub fn check(&self, typed: &str) -> Result<(Value, Verdict), String> {
        let readings = answer::readings(typed, self.numeric.unit)?;
        let judged = readings.values.iter().map(|value| (*value, judge(*value, self.answer, self.numeric.tolerance)));
        match (judged.min_by_key(|(_, verdict)| *verdict as u8), readings.doubt) {
            (Some((value, Verdict::Right)), _) => Ok((value, Verdict::Right)),
            (Some(nearest), None) => Ok(nearest),
            (_, doubt) => Err(doubt.unwrap_or_default()),
        }
    }

    /// Substitutes the values for the placeholders in `text`.
    pub fn text(&self, text: &[Inline]) -> Vec<Inline> {
        let fill = |text: &str| {
            let text = filled(text, &self.values);
            // Keep each number and its unit on one line.
            bound(&text)
        };
        let part = |part: &Inline| match part {
            Inline::Text(text) => Inline::Text(fill(text)),
            Inline::Code(text) => Inline::Code(filled(text, &self.values)),
            Inline::Emphasis(parts) => Inline::Emphasis(self.text(parts)),
            Inline::Strong(parts) => Inline::Strong(self.text(parts)),
            Inline::Link(Target::Lab(lab, query), parts) => {
                Inline::Link(Target::Lab(lab.clone(), filled(query, &self.values)), self.text(parts))
            }
            Inline::Link(target, parts) => Inline::Link(target.clone(), self.text(parts)),
        };
        text.iter().map(part).collect()
    }

    /// Substitutes the values into a run's scenario and assertions.
    pub fn evidence(&self, evidence: &Evidence) -> Evidence {
        let all = |texts: &[String]| texts.iter().map(|text| filled(text, &self.values)).collect();
        Evidence {
            lab: evidence.lab.clone(),
            scenario: filled(&evidence.scenario, &self.values),
            shows: all(&evidence.shows),
            never_shows: all(&evidence.never_shows),
        }
    }
}

/// Replaces `{name}` placeholders. Unknown ones are left as they are.
fn filled(text: &str, values: &[(&str, String)]) -> String {
    let mut parts = text.split('{');
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let known = part.split_once('}').and_then(|(name, rest)| {
            let (_, value) = values.iter().find(|(known, _)| *known == name)?;
            Some((value, rest))
        });
        match known {
            Some((value, rest)) => {
                out += value;
                out += rest;
            }
            None => {
                out.push('{');
                out += part;
            }
        }
    }
    out
}

/// Puts a non-breaking space between each number and a following unit.
fn bound(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut words = text.split(' ').peekable();
    while let Some(word) = words.next() {
        out += word;
        if let Some(next) = words.peek() {
            let is_number = word.ends_with(|letter: char| letter.is_ascii_digit());
            let unit = next.trim_end_matches([',', '.', ';', ':', ')', '?']);
            let is_unit = ["%", "µs", "ms", "s", "min", "h", "d", "y"].contains(&unit);
            out.push(if is_number && is_unit { '\u{a0}' } else { ' ' });
        }
    }
    out
}

#[cfg(test)]
mod tests;
