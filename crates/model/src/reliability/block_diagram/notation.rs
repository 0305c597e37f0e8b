//! Recursive-descent parser and printer for the one-line text notation of block diagrams.
//!
//! Example: `lb 99.99% > 2 of 3 app 99.9% > (db1 99.95% | db2 99.95%)`.
//!
//! ```text
//! parallel = series { "|" series }            at least one is up
//! series   = item { ">" item }                all are up; binds tighter than "|"
//! item     = component | "(" parallel ")"
//!          | K "of" N replicated              N replicas, of which K must be up
//!          | K "of" "(" parallel ")"          of the members between "|", K must be up
//!          | "standby" N component            N units, of which one runs at a time
//!          | "bridge" "(" component { "|" component } ")"      five: lines a–c and b–d, joined by e
//! replicated = component | "(" parallel ")"
//! component  = name { word } [ value ]        `load balancer` is the name `load_balancer`
//! value    = number "%" [repair] | number "nines" [repair] | "down" duration "/" period [repair]
//!          | "fails" number "%" [repair]                                   a probability of failure
//!          | ("mttf" | "mtbf") duration [repair] | "rate" number "/" ("h" | "d" | period) [repair]
//!          | "down" duration { ("," | "and") duration } "in" duration      a log; `1, 2 and 5h` share a unit
//! repair   = "mttr" duration
//! period   = "year" | "month" | "week" | "day"
//! ```
//!
//! A component's spec (`value` in the grammar) may be given at any of its occurrences, and repeated if it is the same.
//! `Display` writes it at the first, and is canonical: its output parses to an equal diagram.
//!
//! `standby`, `bridge`, `mttf` and `rate` are keywords only where they cannot be part of a name: `error rate 99%` is a
//! component. `fails` is one between a name and a number.
//!
//! Error spans count characters, not bytes, so that the UI can underline them.

use std::fmt;
use std::ops::Range;
use std::str::FromStr;

use super::bridge::CUT_SETS;
use super::name::{is_name_part, is_name_start, is_reserved};
use super::outage_log::split_outages;
use super::rating::mean_life;
use super::standby::{self, STANDBY_UNITS_MAX};
use super::{
    Block, DEPTH_MAX, Diagram, DiagramError, Name, NameError, OutageLog, REPLICAS_MAX, Rating, Spec, SpecError, Specs,
    TEXT_CHARS_MAX,
};
use crate::units::calendar::{Calendar, Span};
use crate::units::decimal::{Decimal, DecimalError};
use crate::units::tick::{DurationError, Period, Tick, parse_duration};

/// A parse error with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotationError {
    /// Span of the error in characters (not bytes). Empty if something is missing at the end of the text.
    pub at: Range<usize>,
    /// The kind of error.
    pub kind: NotationErrorKind,
}

/// The kinds of [`NotationError`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NotationErrorKind {
    /// An unexpected token.
    Expected {
        /// Description of what was expected, with an example.
        expected: &'static str,
        /// The token found, or `None` at the end of the text.
        found: Option<String>,
    },
    /// An invalid name.
    Name(NameError),
    /// An invalid number.
    Decimal(DecimalError),
    /// An invalid duration.
    Duration(DurationError),
    /// A spec that is out of range.
    Spec(SpecError),
    /// The component already has a different spec; contains the earlier one.
    OtherSpec(Name, Spec),
    /// The text parses, but is not a valid diagram.
    Diagram(DiagramError),
}

/// Parses a single spec, such as `99.9% mttr 30m`.
///
/// # Errors
/// The error points at the first invalid character.
pub(crate) fn parse_spec(text: &str) -> Result<Spec, NotationError> {
    parse_spec_boxed(text).map_err(|error| *error)
}

fn parse_spec_boxed(text: &str) -> ParseResult<Spec> {
    let mut parser = Parser::new(text)?;
    parser.skip_whitespace();
    let start = parser.pos;
    match parser.spec()? {
        Some(spec) => parser.expect_end("the end").map(|()| spec),
        None => {
            Err(parser.expected_at(start, "a value such as `99.9%`, `3 nines`, `down 5m/year` or `mtbf 1000h mttr 4h`"))
        }
    }
}

/// Parses a single rating, such as `mttf 2000h`.
pub(super) fn parse_rating(text: &str) -> Result<Rating, NotationError> {
    let parse = || {
        let mut parser = Parser::new(text)?;
        match parser.rating()? {
            Some(rating) => parser.expect_end("the end").map(|()| rating),
            None => Err(parser.expected_here("a value such as `99.9%`, `3 nines`, `mttf 1000h` or `rate 0.001/h`")),
        }
    };
    parse().map_err(|error| *error)
}

impl FromStr for Diagram {
    type Err = NotationError;

    fn from_str(text: &str) -> Result<Diagram, NotationError> {
        parse_diagram(text).map_err(|error| *error)
    }
}

fn parse_diagram(text: &str) -> ParseResult<Diagram> {
    let mut parser = Parser::new(text)?;
    let root = parser.parallel(0)?;
    parser.expect_end("`>`, `|` or the end")?;
    let root = super::edit::normal_form(root).map_err(|error| parser.diagram_error(error))?;
    if let Some((i, name)) = super::structure::shared_mention(&root) {
        let at = parser.mentions.get(i).map_or(parser.full_span(), |mention| mention.1.clone());
        return Err(error_at(at, DiagramError::SharedWithReplicas(name).into()));
    }
    for (name, at) in &parser.mentions {
        if !parser.specs.contains_key(name) {
            return Err(error_at(at.clone(), DiagramError::NoSpec(name.clone()).into()));
        }
    }
    let specs = std::mem::take(&mut parser.specs);
    Diagram::from_specs(root, specs).map_err(|error| parser.diagram_error(error))
}

/// Recursive-descent parser. Recursion is bounded by the nesting limit for parentheses.
struct Parser {
    chars: Vec<char>,
    pos: usize,
    specs: Specs,
    mentions: Vec<(Name, Range<usize>)>,
}

/// Result of a grammar rule. The error is boxed because it is propagated through every rule.
type ParseResult<T> = Result<T, Box<NotationError>>;

fn error_at(at: Range<usize>, kind: NotationErrorKind) -> Box<NotationError> {
    Box::new(NotationError { at, kind })
}

fn expected_instead_of(found: &str, at: Range<usize>, expected: &'static str) -> Box<NotationError> {
    error_at(at, NotationErrorKind::Expected { expected, found: Some(truncate(found.trim())) })
}

impl Parser {
    fn new(text: &str) -> ParseResult<Parser> {
        let chars: Vec<char> = text.chars().take(TEXT_CHARS_MAX + 1).collect();
        if chars.len() > TEXT_CHARS_MAX {
            let n = text.chars().count();
            return Err(error_at(TEXT_CHARS_MAX..n, DiagramError::TooLong(n).into()));
        }
        Ok(Parser { chars, pos: 0, specs: Specs::new(), mentions: Vec::new() })
    }

    fn parallel(&mut self, depth: usize) -> ParseResult<Block> {
        let members = self.alternatives(depth)?;
        Ok(Block::Parallel(members))
    }

    fn alternatives(&mut self, depth: usize) -> ParseResult<Vec<Block>> {
        let mut members = vec![self.series(depth)?];
        while self.eat('|') {
            members.push(self.series(depth)?);
        }
        Ok(members)
    }

    fn series(&mut self, depth: usize) -> ParseResult<Block> {
        let mut members = vec![self.item(depth)?];
        while self.eat('>') {
            members.push(self.item(depth)?);
        }
        Ok(Block::Series(members))
    }

    fn item(&mut self, depth: usize) -> ParseResult<Block> {
        if self.peek().is_some_and(|c| c.is_ascii_digit()) {
            self.k_of(depth)
        } else if self.is_at_standby() {
            self.standby()
        } else if self.is_at_bridge() {
            self.bridge()
        } else {
            self.primary(depth, "a component such as `app 99.9%`, a group in parentheses, or `2 of 3 app 99.9%`")
        }
    }

    fn is_at_bridge(&self) -> bool {
        self.after_word(self.pos, "bridge").is_some_and(|at| self.chars.get(at) == Some(&'('))
    }

    /// Parses a component or a parenthesised group.
    fn primary(&mut self, depth: usize, expected: &'static str) -> ParseResult<Block> {
        match self.peek() {
            Some('(') => self.parentheses(depth).map(Block::Parallel),
            _ => self.named_component(expected).map(Block::Component),
        }
    }

    fn parentheses(&mut self, depth: usize) -> ParseResult<Vec<Block>> {
        let open = self.pos;
        self.pos += 1;
        if depth == DEPTH_MAX {
            return Err(error_at(open..open + 1, DiagramError::TooDeep.into()));
        }
        let members = self.alternatives(depth + 1)?;
        if self.eat(')') { Ok(members) } else { Err(self.expected_here("`>`, `|` or the closing `)`")) }
    }

    /// Parses replicas such as `2 of 3 app`, or a list such as `2 of (a | b | c)`.
    fn k_of(&mut self, depth: usize) -> ParseResult<Block> {
        let start = self.pos;
        let k = self.whole_number("a whole number such as the 2 in `2 of 3 app`")?;
        if !self.eat_word("of") {
            return Err(self.expected_here("`of` after the number, such as `2 of 3 app`"));
        }

        let is_list = self.peek() == Some('(');
        if is_list {
            let members = self.parentheses(depth)?;
            let k = self.checked_k(start, k, members.len() as u64)?;
            return Ok(Block::KOfN { k, members });
        }

        if !self.peek().is_some_and(|c| c.is_ascii_digit()) {
            return Err(
                self.expected_here("the number of replicas such as `3 app`, or members such as `(a 99% | b 99%)`")
            );
        }
        let n_start = self.pos;
        let n = self.whole_number("a whole number such as the 3 in `2 of 3 app`")?;
        if n > REPLICAS_MAX.into() {
            return Err(error_at(n_start..self.pos, DiagramError::TooManyReplicas(n).into()));
        }
        let k = self.checked_k(start, k, n)?;

        self.skip_whitespace();
        let of =
            self.primary(depth, "what is replicated: a component such as `app 99.9%`, or a group in parentheses")?;
        Ok(Block::Replicas { k, n: n as u8, of: Box::new(of) })
    }

    /// Returns whether `standby`, a number and then something other than a value come next.
    fn is_at_standby(&self) -> bool {
        let Some(number) = self.after_word(self.pos, "standby") else { return false };
        let unit = self.skip(self.skip(number, |c| c.is_ascii_digit()), char::is_whitespace);
        let is_value = is_reserved(&self.word_at(unit)) || self.is_rating_keyword_at(unit);
        self.is_digit_at(number) && self.chars.get(unit).is_some_and(|&c| c == '(' || is_name_start(c)) && !is_value
    }

    /// Parses a standby group such as `standby 3 unit`.
    fn standby(&mut self) -> ParseResult<Block> {
        const UNITS: &str = "2 to 9 units, including the active one, such as `standby 3 unit mttf 1000h`";
        self.eat_word("standby");
        let out_of_range = self.expected_here(UNITS);
        let n = u8::try_from(self.whole_number(UNITS)?).ok().filter(|n| (2..=STANDBY_UNITS_MAX).contains(n));
        let n = n.ok_or(out_of_range)?;
        let name = self.named_component("one component, such as `standby 3 unit mttf 1000h`")?;
        self.specs.set_standby(&name, true);
        Ok(Block::Replicas { k: 1, n, of: Box::new(Block::Component(name)) })
    }

    fn bridge(&mut self) -> ParseResult<Block> {
        const MEMBER: &str = "five different components: two on the left, two on the right, then the middle one";
        self.eat_word("bridge");
        self.eat('(');
        let mut names: Vec<Name> = Vec::new();
        for nth in 0..5 {
            if nth > 0 && !self.eat('|') {
                return Err(self.expected_here("`|` and the next of the bridge's five components"));
            }
            let repeated = self.expected_here(MEMBER);
            names.push(Some(self.named_component(MEMBER)?).filter(|name| !names.contains(name)).ok_or(repeated)?);
        }
        if !self.eat(')') {
            return Err(self.expected_here("the closing `)` after the bridge's five components"));
        }
        // Errors find their place by counting the occurrences in the tree.
        let typed = self.mentions.split_off(self.mentions.len() - names.len());
        self.mentions.extend(CUT_SETS.concat().into_iter().map(|i| typed[i].clone()));
        Ok(Block::bridge(&std::array::from_fn(|i| names[i].clone())))
    }

    fn checked_k(&self, start: usize, k: u64, n: u64) -> ParseResult<u8> {
        match u8::try_from(k) {
            Ok(small) if k >= 1 && k <= n => Ok(small),
            _ => Err(error_at(start..self.pos, DiagramError::BadK(k, n).into())),
        }
    }

    fn named_component(&mut self, expected: &'static str) -> ParseResult<Name> {
        if !self.peek().is_some_and(is_name_start) {
            return Err(self.expected_here(expected));
        }
        let start = self.pos;
        let word = self.name_words();
        let at = start..self.pos;
        let name: Name = word.parse().map_err(|error| error_at(at.clone(), NotationErrorKind::Name(error)))?;
        self.mentions.push((name.clone(), at));
        self.skip_whitespace();
        let start = self.pos;
        if let Some(rating) = self.rating()? {
            match self.specs.rating(&name) {
                Some(first) if *first != rating => {
                    let kind = NotationErrorKind::OtherSpec(name, first.to_spec(Tick::HOUR, Calendar::Average));
                    return Err(error_at(start..self.pos, kind));
                }
                _ => self.specs.rate(name.clone(), rating),
            }
        } else if self.peek().is_some_and(|c| !matches!(c, '>' | '|' | ')')) {
            return Err(self.expected_here("a value such as `99.9%`, or `>`, `|` or the end"));
        }
        Ok(name)
    }

    /// Parses a rating, if one starts here.
    fn rating(&mut self) -> ParseResult<Option<Rating>> {
        self.skip_whitespace();
        let start = self.pos;
        let is_mtbf = self.eat_word("mtbf");
        let rating = if is_mtbf || self.eat_word("mttf") {
            let life = self.span()?;
            let mttr = self.eat_word("mttr").then(|| self.span()).transpose()?;
            Rating::from_spans(is_mtbf, life, mttr)
        } else if let Some(list) = self.outage_list() {
            Rating::Log(self.outage_log(list)?)
        } else if self.eat_word("rate") {
            self.failure_rate()?
        } else if self.eat_word("fails") {
            self.failure_probability()?
        } else {
            return Ok(self.spec()?.map(Rating::Spec));
        };
        let spec = rating.to_spec(Tick::HOUR, Calendar::Average);
        spec.check().map_err(|error| error_at(start..self.pos, NotationErrorKind::Spec(error)))?;
        Ok(Some(rating))
    }

    /// Returns the place of a log's outages, between `down` and `in`, if a log starts here.
    fn outage_list(&self) -> Option<Range<usize>> {
        let start = self.after_word(self.pos, "down").filter(|at| self.is_digit_at(*at))?;
        let value_end = self.skip(start, |c| !matches!(c, '/' | '>' | '|' | ')'));
        let is_in = |at: &usize| self.chars[at - 1].is_whitespace() && self.after_in(*at).is_some();
        (start..value_end).find(is_in).map(|end| start..end)
    }

    /// Returns the position after the word that introduces a log's observed time, if one stands at `at`.
    fn after_in(&self, at: usize) -> Option<usize> {
        self.after_word(at, "in").or_else(|| self.after_word(at, "within"))
    }

    /// Parses a log such as `down 1h, 2h in 200h`. `list` is the range of characters that holds its outages.
    fn outage_log(&mut self, list: Range<usize>) -> ParseResult<OutageLog> {
        const COMMAS: &str = "commas between the outages, such as `down 1h, 2h, 5h in 200h`";
        const OUTAGE: &str = "a log with at least one outage above 0 (a component that never fails is `100%`)";
        const OBSERVED: &str = "an observed time that is longer than all the outages together";

        // Backwards, because an outage without a unit takes that of the next.
        let text: String = self.chars[list.clone()].iter().collect();
        let mut outages: Vec<Span> = Vec::new();
        let mut next_unit = String::new();
        for item in split_outages(&text).iter().rev() {
            let units: Vec<&str> = item.split(|c: char| !c.is_alphabetic()).filter(|it| !it.is_empty()).collect();
            // `1h 2h` would add up to one outage.
            let repeats_a_unit = (1..units.len()).any(|nth| units[..nth].contains(&units[nth]));
            if repeats_a_unit {
                return Err(expected_instead_of(item, list, COMMAS));
            }

            let with_unit = if units.is_empty() { format!("{item}{next_unit}") } else { item.clone() };
            let outage =
                with_unit.parse().map_err(|error| error_at(list.clone(), NotationErrorKind::Duration(error)))?;
            outages.insert(0, outage);
            if let Some(unit) = units.first() {
                next_unit = (*unit).to_owned();
            }
        }

        if outages.iter().all(|outage| *outage == Tick::ZERO.into()) {
            return Err(expected_instead_of(&text, list, OUTAGE));
        }

        self.pos = self.after_in(list.end).unwrap_or(list.end);
        let (observed_at, observed) = self.duration_text()?;
        let observed_time =
            observed.parse().map_err(|error| error_at(observed_at.clone(), NotationErrorKind::Duration(error)))?;
        OutageLog::new(outages, observed_time).ok_or_else(|| expected_instead_of(&observed, observed_at, OBSERVED))
    }

    /// Parses what follows `fails`.
    fn failure_probability(&mut self) -> ParseResult<Rating> {
        let invalid = self.expected_here("a probability of failure from 0% to 100%, such as `fails 2%`");
        let percent = self.take_while(is_number_part).parse().ok().filter(|_| self.eat('%'));
        let rating = percent.and_then(Rating::from_failure).ok_or(invalid)?;

        Ok(match self.repair()? {
            Some(mttr) => rating.with_mttr(mttr),
            None => rating,
        })
    }

    /// Parses what follows `rate`.
    fn failure_rate(&mut self) -> ParseResult<Rating> {
        const NUMBER: &str = "a failure rate of at least one in 100,000 years, such as `0.0002/h` or `2e-4/h`";
        const UNIT: &str = "a unit: `/h`, `/d` or `/year`";
        let invalid = self.expected_here(NUMBER);
        let start = self.pos;
        self.pos = self.skip(start, is_rate_part);
        let failures = scientific(&self.chars[start..self.pos].iter().collect::<String>()).ok_or(invalid.clone())?;
        if !self.eat('/') {
            return Err(self.expected_here(UNIT));
        }
        let short = [("h", None), ("hour", None), ("d", Some(Period::Day)), ("y", Some(Period::Year))];
        let mut units = short.into_iter().chain(Period::ALL.map(|period| (period.word(), Some(period))));
        let Some((_, per)) = units.find(|(word, _)| self.eat_word(word)) else { return Err(self.expected_here(UNIT)) };
        // The shorter month of the other calendar must not round the life down to nothing.
        if !(Tick::from_micros(2)..=Tick::MAX_TYPED).contains(&mean_life(failures, per, Calendar::Average)) {
            return Err(invalid);
        }
        Ok(Rating::Rate { failures, per, mttr: self.repair()? })
    }

    /// Returns whether `fails`, `mttf` or `rate` stands at a position, and is followed by its kind of value.
    fn is_rating_keyword_at(&self, at: usize) -> bool {
        let after_number = |keyword: &str, accepts: fn(char) -> bool| {
            let number = self.after_word(at, keyword).filter(|number| self.is_digit_at(*number))?;
            Some(self.skip(self.skip(number, accepts), char::is_whitespace))
        };
        let is_unit = |at: usize| Some(self.word_at(at)).is_some_and(|word| !word.is_empty() && !is_reserved(&word));
        after_number("fails", is_number_part).is_some()
            || after_number("mttf", is_number_part).is_some_and(is_unit)
            || after_number("rate", is_rate_part).is_some_and(|at| self.chars.get(at) == Some(&'/'))
    }

    /// Returns the position after a whole word and the whitespace that follows it, if the word stands at `at`.
    fn after_word(&self, at: usize, word: &str) -> Option<usize> {
        self.word_at(at).eq_ignore_ascii_case(word).then(|| self.skip(at + word.len(), char::is_whitespace))
    }

    /// Returns the word of a name that starts at a position, which may be empty.
    fn word_at(&self, at: usize) -> String {
        let starts_word = self.chars.get(at).is_some_and(|&c| is_name_start(c));
        self.chars[at..if starts_word { self.skip(at, is_name_part) } else { at }].iter().collect()
    }

    fn is_digit_at(&self, at: usize) -> bool {
        self.chars.get(at).is_some_and(char::is_ascii_digit)
    }

    /// Returns the first position from `at` on whose character is not accepted.
    fn skip(&self, at: usize, accepts: fn(char) -> bool) -> usize {
        at + self.chars[at..].iter().take_while(|&&c| accepts(c)).count()
    }

    /// Parses a spec, if one starts here.
    fn spec(&mut self) -> ParseResult<Option<Spec>> {
        self.skip_whitespace();
        let start = self.pos;
        let spec = if self.peek().is_some_and(|c| c.is_ascii_digit()) {
            self.availability()?
        } else if self.eat_word("down") {
            let down = self.duration()?;
            let per = self.period()?;
            Spec::Down { down, per, mttr: self.repair()? }
        } else if self.eat_word("mtbf") {
            let mtbf = self.duration()?;
            let missing = self.missing_here("`mttr` with the time to repair, such as `mttr 4h`");
            Spec::Mtbf { mtbf, mttr: self.repair()?.ok_or(missing)? }
        } else {
            return Ok(None);
        };
        let end = self.pos;
        spec.check().map_err(|error| error_at(start..end, NotationErrorKind::Spec(error)))?;
        Ok(Some(spec))
    }

    /// Parses a percentage or a number of nines.
    fn availability(&mut self) -> ParseResult<Spec> {
        let start = self.pos;
        let text = self.take_while(is_number_part);
        let number: Decimal =
            text.parse().map_err(|error| error_at(start..self.pos, NotationErrorKind::Decimal(error)))?;
        if self.eat('%') {
            Ok(Spec::Percent { up: number, mttr: self.repair()? })
        } else if self.eat_word("nines") {
            Ok(Spec::Nines { nines: number, mttr: self.repair()? })
        } else if self.peek() == Some(',') {
            Err(self.expected_here("a decimal point, such as the one in `99.9%`"))
        } else {
            Err(self.expected_here("`%` or `nines` after the number, such as `99.9%` or `3 nines`"))
        }
    }

    fn repair(&mut self) -> ParseResult<Option<Tick>> {
        if self.eat_word("mttr") { self.duration().map(Some) } else { Ok(None) }
    }

    fn period(&mut self) -> ParseResult<Period> {
        const EXPECTED: &str = "a period: `/year`, `/month`, `/week` or `/day`";
        const EXPECTED_OR_LOG: &str = "a period (`/year`, `/month`, `/week` or `/day`) or an observed time (`in 200h`)";
        if !self.eat('/') {
            return Err(self.expected_here(EXPECTED_OR_LOG));
        }
        self.skip_whitespace();
        for period in Period::ALL {
            if self.eat_word(period.word()) {
                return Ok(period);
            }
        }
        Err(self.expected_here(EXPECTED))
    }

    fn duration(&mut self) -> ParseResult<Tick> {
        let (at, text) = self.duration_text()?;
        parse_duration(&text).map_err(|error| error_at(at, NotationErrorKind::Duration(error)))
    }

    fn span(&mut self) -> ParseResult<Span> {
        let (at, text) = self.duration_text()?;
        text.parse().map_err(|error| error_at(at, NotationErrorKind::Duration(error)))
    }

    /// Takes numbers that are each followed by a unit, allowing spaces between them. Returns their place and text.
    fn duration_text(&mut self) -> ParseResult<(Range<usize>, String)> {
        self.skip_whitespace();
        let start = self.pos;
        let mut end = self.pos;
        while self.peek().is_some_and(|c| c.is_ascii_digit()) {
            self.take_while(is_number_part);
            end = self.pos;
            self.skip_whitespace();
            if !is_reserved(&self.peek_word()) && self.peek().is_some_and(char::is_alphabetic) {
                self.take_while(char::is_alphabetic);
                end = self.pos;
            }
            self.skip_whitespace();
        }
        if start == end {
            return Err(self.expected_at(start, "a duration such as `8h45m` or `1.5h`"));
        }
        Ok((start..end, self.chars[start..end].iter().collect()))
    }

    fn whole_number(&mut self, expected: &'static str) -> ParseResult<u64> {
        let start = self.pos;
        let digits = self.take_while(is_number_part);
        match digits.parse() {
            Ok(number) => Ok(number),
            Err(_) => {
                let kind = NotationErrorKind::Expected { expected, found: Some(truncate(&digits)) };
                Err(error_at(start..self.pos, kind))
            }
        }
    }

    fn expect_end(&mut self, expected: &'static str) -> ParseResult<()> {
        match self.peek() {
            None => Ok(()),
            Some(_) => Err(self.expected_here(expected)),
        }
    }

    /// Skips whitespace and returns the next character.
    fn peek(&mut self) -> Option<char> {
        self.skip_whitespace();
        self.chars.get(self.pos).copied()
    }

    fn eat(&mut self, symbol: char) -> bool {
        let is_here = self.peek() == Some(symbol);
        self.pos += usize::from(is_here);
        is_here
    }

    /// Consumes the keyword and any leading whitespace if it comes next, ignoring case.
    fn eat_word(&mut self, word: &str) -> bool {
        let before = self.pos;
        self.skip_whitespace();
        let is_here = self.peek_word().eq_ignore_ascii_case(word);
        self.pos = if is_here { self.pos + word.len() } else { before };
        is_here
    }

    fn peek_word(&self) -> String {
        self.peek_while(char::is_alphabetic).iter().collect()
    }

    /// Parses a name, joining space-separated words with `_`.
    fn name_words(&mut self) -> String {
        let mut name = self.take_while(is_name_part);
        while !is_reserved(&name) && self.has_further_word() {
            self.skip_whitespace();
            name.push('_');
            name += &self.take_while(is_name_part);
        }
        name
    }

    /// Returns whether the name continues after whitespace. A number continues it only before a spec, as in `zone 1
    /// 99.9%`.
    fn has_further_word(&self) -> bool {
        let space = self.peek_while(char::is_whitespace).len();
        let rest = &self.chars[self.pos + space..];
        let n_word = rest.iter().take_while(|&&c| is_name_part(c)).count();
        let word: String = rest[..n_word].iter().collect();
        if space == 0 || word.is_empty() || is_reserved(&word) || self.is_rating_keyword_at(self.pos + space) {
            return false;
        }
        let after: String = rest[n_word..].iter().skip_while(|c| c.is_whitespace()).collect();
        let is_before_value = after.starts_with(|c: char| c.is_ascii_digit())
            || after.starts_with("down ")
            || after.starts_with("mtbf ")
            || self.is_rating_keyword_at(self.skip(self.pos + space + n_word, char::is_whitespace));
        word.starts_with(is_name_start) || word.chars().all(|c| c.is_ascii_digit()) && is_before_value
    }

    fn take_while(&mut self, accepts: fn(char) -> bool) -> String {
        let taken = self.peek_while(accepts);
        let n = taken.len();
        let text = taken.iter().collect();
        self.pos += n;
        text
    }

    fn skip_whitespace(&mut self) {
        self.pos += self.peek_while(char::is_whitespace).len();
    }

    /// Returns the longest prefix of the remaining input that `accepts` matches.
    fn peek_while(&self, accepts: fn(char) -> bool) -> &[char] {
        let rest = &self.chars[self.pos..];
        let n = rest.iter().position(|&c| !accepts(c)).unwrap_or(rest.len());
        &rest[..n]
    }

    fn full_span(&self) -> Range<usize> {
        0..self.chars.len()
    }

    fn diagram_error(&self, error: DiagramError) -> Box<NotationError> {
        error_at(self.full_span(), error.into())
    }

    fn expected_here(&mut self, expected: &'static str) -> Box<NotationError> {
        self.skip_whitespace();
        self.expected_at(self.pos, expected)
    }

    /// Like [`Parser::expected_here`], but does not advance. For an error that is built before it is known to be
    /// needed.
    fn missing_here(&self, expected: &'static str) -> Box<NotationError> {
        self.expected_at(self.pos + self.peek_while(char::is_whitespace).len(), expected)
    }

    fn expected_at(&self, start: usize, expected: &'static str) -> Box<NotationError> {
        let rest = &self.chars[start.min(self.chars.len())..];
        let n_word = rest.iter().take_while(|&&c| is_name_part(c)).count();
        let found: String = rest.iter().take(n_word.max(1)).collect();
        let at = start..start + found.chars().count();
        let found = (!found.is_empty()).then(|| truncate(&found));
        error_at(at, NotationErrorKind::Expected { expected, found })
    }
}

fn is_number_part(c: char) -> bool {
    c.is_ascii_digit() || c == '.'
}

fn is_rate_part(c: char) -> bool {
    is_number_part(c) || matches!(c, 'e' | 'E' | '-')
}

/// Parses a decimal number with an optional negative exponent: `2.5e-4`.
fn scientific(text: &str) -> Option<Decimal> {
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "-0"));
    let mantissa: Decimal = mantissa.parse().ok()?;
    let places: u8 = exponent.strip_prefix('-')?.parse().ok()?;
    Decimal::new(mantissa.digits(), mantissa.scale().checked_add(places)?)
}

/// Truncates a token for use in an error message.
fn truncate(text: &str) -> String {
    const CHARS_MAX: usize = 30;
    match text.chars().count() {
        n if n > CHARS_MAX => text.chars().take(CHARS_MAX).chain(['…']).collect(),
        _ => text.into(),
    }
}

impl fmt::Display for Diagram {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut writer = Writer { specs: Some(self.specs()), written: Vec::new() };
        writer.write(f, self.root())
    }
}

/// Writes the notation without specs.
impl fmt::Display for Block {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Writer { specs: None, written: Vec::new() }.write(f, self)
    }
}

/// Printer that writes each component's spec only once.
struct Writer<'a> {
    specs: Option<&'a Specs>,
    /// The components whose specs have been written.
    written: Vec<Name>,
}

impl<'a> Writer<'a> {
    fn write(&mut self, f: &mut fmt::Formatter<'_>, block: &'a Block) -> fmt::Result {
        if let Some(members) = block.as_bridge() {
            for (i, name) in members.iter().enumerate() {
                f.write_str(if i == 0 { "bridge (" } else { " | " })?;
                self.component(f, name)?;
            }
            return f.write_str(")");
        }
        if let Some((name, n)) = standby::shape(block).filter(|it| self.specs.is_some_and(|all| all.is_standby(it.0))) {
            write!(f, "standby {n} ")?;
            return self.component(f, name);
        }
        match block {
            Block::Component(name) => self.component(f, name),
            Block::Series(members) => self.list(f, members, " > "),
            Block::Parallel(members) => self.list(f, members, " | "),
            Block::KOfN { k, members } => {
                write!(f, "{k} of (")?;
                self.list(f, members, " | ")?;
                f.write_str(")")
            }
            Block::Replicas { k, n, of } => {
                write!(f, "{k} of {n} ")?;
                self.grouped(f, of, !matches!(**of, Block::Component(_)))
            }
        }
    }

    fn list(&mut self, f: &mut fmt::Formatter<'_>, members: &'a [Block], separator: &str) -> fmt::Result {
        for (i, member) in members.iter().enumerate() {
            if i > 0 {
                f.write_str(separator)?;
            }
            // A series inside a parallel needs no parentheses, as it binds tighter.
            self.grouped(f, member, matches!(member, Block::Parallel(_)))?;
        }
        Ok(())
    }

    fn grouped(&mut self, f: &mut fmt::Formatter<'_>, block: &'a Block, has_parentheses: bool) -> fmt::Result {
        if !has_parentheses {
            return self.write(f, block);
        }
        f.write_str("(")?;
        self.write(f, block)?;
        f.write_str(")")
    }

    fn component(&mut self, f: &mut fmt::Formatter<'_>, name: &Name) -> fmt::Result {
        write!(f, "{name}")?;
        match self.specs.and_then(|specs| specs.rating(name)) {
            Some(rating) if !self.written.contains(name) => {
                self.written.push(name.clone());
                write!(f, " {rating}")
            }
            _ => Ok(()),
        }
    }
}

impl fmt::Display for NotationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.kind {
            NotationErrorKind::Expected { expected, found: Some(found) } => {
                write!(f, "expected {expected}, not `{found}`")
            }
            NotationErrorKind::Expected { expected, found: None } => {
                write!(f, "expected {expected}, but the text ends here")
            }
            NotationErrorKind::Name(error) => error.fmt(f),
            NotationErrorKind::Decimal(error) => error.fmt(f),
            NotationErrorKind::Duration(error) => error.fmt(f),
            NotationErrorKind::Spec(error) => error.fmt(f),
            NotationErrorKind::OtherSpec(name, first) => write!(
                f,
                "`{name}` is already given as `{first}`, and the same name is the same component: leave the value out here, \
                 or give this one another name"
            ),
            NotationErrorKind::Diagram(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for NotationError {}

impl From<DiagramError> for NotationErrorKind {
    fn from(error: DiagramError) -> NotationErrorKind {
        NotationErrorKind::Diagram(error)
    }
}
