//! The scenario notation: timed faults and client requests, with a parser and a formatter.
//!
//! ```text
//! 12.5 crash r2                  at 12.5 ms
//! 20 restart r2
//! 12 stand r2                    fires r2's election timer, if the protocol has one
//! 0 slow r1 30                   adds 30 ms to every message to r1; 0 removes the delay
//! 0 skew r1 -50                  sets r1's clock 50 ms behind
//! 5 partition r0 r1 c0 | r2 c1   drops messages between the groups, in both directions
//! 5 partition r0 > r2            drops messages from left to right
//! 9 heal                         heals all partitions; `heal r0 > r2` and `heal r0 | r2` only those links
//! 3 hold r0 > r2                 buffers messages at their destination; also `|`, and `hold m12` for one message
//! 8 release                      delivers all held messages; `release r0 > r2` and `release m12` only those
//! 4 drop m12
//! 4 duplicate m12
//! 1 write c0 r0 x=7              client c0 asks replica r0; the defaults are c0 and the client's own replica
//! 1 write x                      writes a unique value
//! 1 write c0 cart={eggs, milk}   overwrites a whole set; `{}` is the empty set
//! 2 read c1 x
//! 2 add c0 cart=milk             adds to a set
//! 2 withdraw c0 balance=80       subtracts from a number, unless it would become negative
//! 2 increment c0 likes=1         adds to a number
//! 0..200/25 read c1 x            repeats at 0, 25, … up to 200 ms
//! ```
//!
//! Steps are separated by newlines or semicolons. Steps with the same time run in the order written.

use std::fmt;
use std::str::FromStr;

use crate::sim::history::{Command, Value};
use crate::units::decimal::{Decimal, format_fixed};
use crate::units::ids::{Endpoint, IdError, MessageId, ShortStr};
use crate::units::tick::{Tick, parse_duration};

/// Maximum number of steps in a scenario.
pub const STEPS_MAX: usize = 200;
/// Latest time of a step.
pub const AT_MAX: Tick = Tick::MINUTE;
/// Maximum number of repetitions of one step.
pub const REPEATS_MAX: u64 = 500;

/// A timed action in a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Step {
    /// Time of the first occurrence.
    pub at: Tick,
    /// Repetition, if any.
    pub repeat: Option<Repeat>,
    pub action: Action,
}

/// The repetition of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Repeat {
    /// Latest time of a repetition, inclusive.
    pub until: Tick,
    /// Interval between repetitions.
    pub every: Tick,
}

/// A fault, a recovery or a client request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Action {
    /// Crashes the replica, which loses its volatile state.
    Crash(u8),
    /// Restarts the replica from its durable state.
    Restart(u8),
    /// Fires the replica's election timer.
    ElectionTimeout(u8),
    /// Adds this latency to every message to the replica.
    Slow(u8, Tick),
    /// Sets the replica's clock skew in microseconds.
    Skew(u8, i64),
    /// Drops all messages on these links.
    Partition(Links),
    /// Heals these links, or all links if `None`.
    Heal(Option<Links>),
    /// Buffers messages at their destination instead of delivering them.
    Hold(HoldTarget),
    /// Delivers these held messages, or all of them if `None`.
    Release(Option<HoldTarget>),
    /// Drops an in-flight message.
    Drop(MessageId),
    /// Delivers a second copy of an in-flight message later.
    Duplicate(MessageId),
    /// Client request: invokes an operation.
    Request(ClientRequest),
}

/// Directed links between endpoints.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Links {
    /// All links between members of different groups, in both directions.
    Between(Vec<Vec<Endpoint>>),
    /// The links from each endpoint in the first list to each in the second.
    From(Vec<Endpoint>, Vec<Endpoint>),
}

/// The messages that a `hold` or `release` step applies to.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum HoldTarget {
    Links(Links),
    Message(MessageId),
}

/// A client request in a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ClientRequest {
    pub client: u8,
    /// The coordinator; `None` to use the client's routing.
    pub replica: Option<u8>,
    pub key: ShortStr,
    /// `None` for a write without a value, to which the simulator assigns a unique one.
    pub action: Option<Command>,
}

/// Error returned when parsing a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepError {
    /// The step starts with this text instead of a valid time.
    Time(String),
    /// Later than [`AT_MAX`], or repeated more often than [`REPEATS_MAX`] times.
    Limit(String),
    /// Unknown action, with its name.
    UnknownAction(String),
    /// Wrong arguments for the action. Holds an example of correct usage.
    Shape(&'static str),
    /// An invalid identifier.
    Id(IdError),
    /// More than [`STEPS_MAX`] steps.
    TooMany,
}

/// A line that failed to parse.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadStep {
    /// Line number, counted from 1.
    pub line: usize,
    pub text: String,
    pub error: StepError,
}

impl Step {
    /// Creates a step that does not repeat.
    pub fn once(at: Tick, action: Action) -> Step {
        Step { at, repeat: None, action }
    }

    /// Returns the time of the repetition after the one at `now`, if any.
    pub fn next(&self, now: Tick) -> Option<Tick> {
        let repeat = self.repeat?;
        Some(Tick(now.0 + repeat.every.0.max(1))).filter(|next| *next <= repeat.until)
    }

    /// Returns a replica named by the step that is outside a cluster of `n_replicas`. The simulator skips such a step.
    pub fn unknown_replica(&self, n_replicas: u8) -> Option<u8> {
        let replicas_in = |links: &Links| {
            let groups: Vec<&Vec<Endpoint>> = match links {
                Links::Between(groups) => groups.iter().collect(),
                Links::From(from, to) => vec![from, to],
            };
            groups.into_iter().flatten().filter_map(|endpoint| endpoint.replica()).collect()
        };
        let named: Vec<u8> = match &self.action {
            Action::Crash(replica) | Action::Restart(replica) | Action::ElectionTimeout(replica) => vec![*replica],
            Action::Slow(replica, _) | Action::Skew(replica, _) => vec![*replica],
            Action::Partition(links) | Action::Heal(Some(links)) => replicas_in(links),
            Action::Hold(HoldTarget::Links(links)) | Action::Release(Some(HoldTarget::Links(links))) => {
                replicas_in(links)
            }
            Action::Request(request) => request.replica.into_iter().collect(),
            Action::Heal(None) | Action::Hold(_) | Action::Release(_) | Action::Drop(_) | Action::Duplicate(_) => {
                Vec::new()
            }
        };
        named.into_iter().find(|replica| *replica >= n_replicas)
    }

    /// Returns the times of all occurrences in order.
    pub fn times(&self) -> impl Iterator<Item = Tick> {
        std::iter::successors(Some(self.at), |now| self.next(*now))
    }
}

/// Parses steps separated by newlines or semicolons. Returns the valid steps and the invalid lines; blank lines are
/// ignored.
pub fn parse_steps(text: &str) -> (Vec<Step>, Vec<BadStep>) {
    let mut steps = Vec::new();
    let mut errors = Vec::new();
    for (i, line) in text.split(['\n', ';']).enumerate() {
        let line = line.trim();
        if line.is_empty() {
            continue;
        }
        let parsed = if steps.len() < STEPS_MAX { line.parse() } else { Err(StepError::TooMany) };
        match parsed {
            Ok(step) => steps.push(step),
            Err(error) => errors.push(BadStep { line: i + 1, text: line.into(), error }),
        }
    }
    (steps, errors)
}

/// Formats steps on one line, for URLs: `0 crash r2;1 write c0 x=7`.
pub fn write_steps(steps: &[Step]) -> String {
    let mut text = String::new();
    for step in steps {
        if !text.is_empty() {
            text.push(';');
        }
        text.push_str(&step.to_string());
    }
    text
}

impl FromStr for Step {
    type Err = StepError;

    fn from_str(text: &str) -> Result<Step, StepError> {
        let (time, action) = text.trim().split_once(char::is_whitespace).unwrap_or((text.trim(), ""));
        let (at, repeat) = parse_time(time)?;
        Ok(Step { at, repeat, action: action.trim().parse()? })
    }
}

/// Parses `12.5` or `0..200/25`.
fn parse_time(text: &str) -> Result<(Tick, Option<Repeat>), StepError> {
    let Some((from, rest)) = text.split_once("..") else { return Ok((parse_ms(text)?, None)) };
    let (until, every) = rest.split_once('/').ok_or_else(|| StepError::Time(text.into()))?;
    let at = parse_ms(from)?;
    let until = parse_ms(until)?;
    let every = parse_ms(every)?;
    if every == Tick::ZERO || until < at {
        return Err(StepError::Time(text.into()));
    }
    if (until.0 - at.0) / every.0 >= REPEATS_MAX {
        return Err(StepError::Limit(text.into()));
    }
    Ok((at, Some(Repeat { until, every })))
}

/// Parses milliseconds with up to three decimals, or a duration with a unit, such as `1.5s`.
fn parse_ms(text: &str) -> Result<Tick, StepError> {
    if text.ends_with(|c: char| c.is_ascii_alphabetic()) {
        return match parse_duration(text) {
            Ok(at) if at <= AT_MAX => Ok(at),
            Ok(_) => Err(StepError::Limit(text.into())),
            Err(_) => Err(StepError::Time(text.into())),
        };
    }
    let number: Decimal = text.parse().map_err(|_| StepError::Time(text.into()))?;
    let us = u128::from(number.digits()) * 1_000;
    if us % number.unit() != 0 {
        return Err(StepError::Time(text.into()));
    }
    match u64::try_from(us / number.unit()) {
        Ok(us) if us <= AT_MAX.0 => Ok(Tick(us)),
        _ => Err(StepError::Limit(text.into())),
    }
}

impl FromStr for Action {
    type Err = StepError;

    fn from_str(text: &str) -> Result<Action, StepError> {
        let (name, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        let rest = rest.trim();
        Ok(match name {
            "crash" => Action::Crash(parse_replica(rest, "crash r2")?),
            "restart" => Action::Restart(parse_replica(rest, "restart r2")?),
            "stand" => Action::ElectionTimeout(parse_replica(rest, "stand r2")?),
            "slow" => parse_slow(rest)?,
            "skew" => parse_skew(rest)?,
            "partition" => Action::Partition(parse_links(rest, "partition r0 r1 | r2")?),
            "heal" if rest.is_empty() => Action::Heal(None),
            "heal" => Action::Heal(Some(parse_links(rest, "heal r0 r1 | r2")?)),
            "hold" => Action::Hold(parse_hold_target(rest, "hold r0 > r2")?),
            "release" if rest.is_empty() => Action::Release(None),
            "release" => Action::Release(Some(parse_hold_target(rest, "release r0 > r2")?)),
            "drop" => Action::Drop(rest.parse().map_err(StepError::Id)?),
            "duplicate" => Action::Duplicate(rest.parse().map_err(StepError::Id)?),
            "read" | "write" | "add" | "withdraw" | "increment" => Action::Request(parse_request(name, rest)?),
            _ => return Err(StepError::UnknownAction(name.into())),
        })
    }
}

fn parse_slow(text: &str) -> Result<Action, StepError> {
    const EXAMPLE: &str = "slow r1 30";
    let (replica, by) = text.split_once(' ').ok_or(StepError::Shape(EXAMPLE))?;
    Ok(Action::Slow(parse_replica(replica, EXAMPLE)?, parse_ms(by.trim())?))
}

fn parse_skew(text: &str) -> Result<Action, StepError> {
    const EXAMPLE: &str = "skew r1 -50";
    let (replica, by) = text.split_once(' ').ok_or(StepError::Shape(EXAMPLE))?;
    let by = by.trim();
    let size = parse_ms(by.trim_start_matches(['-', '+']))?;
    let size = i64::try_from(size.0).unwrap_or_default();
    let skew_us = if by.starts_with('-') { -size } else { size };
    Ok(Action::Skew(parse_replica(replica, EXAMPLE)?, skew_us))
}

fn parse_endpoint(text: &str) -> Result<Endpoint, StepError> {
    text.parse().map_err(StepError::Id)
}

fn parse_replica(text: &str, example: &'static str) -> Result<u8, StepError> {
    match parse_endpoint(text.trim())? {
        Endpoint::Replica(replica) => Ok(replica),
        Endpoint::Client(_) => Err(StepError::Shape(example)),
    }
}

fn parse_links(text: &str, example: &'static str) -> Result<Links, StepError> {
    let group = |text: &str| text.split_whitespace().map(parse_endpoint).collect::<Result<Vec<_>, _>>();
    let is_one_way = text.contains('>');
    let groups = text.split(['>', '|']).map(group).collect::<Result<Vec<_>, _>>()?;
    let mut all: Vec<_> = groups.iter().flatten().collect();
    let has_duplicate = (1..all.len()).any(|i| all[..i].contains(&all[i]));
    let is_mixed = is_one_way && (text.contains('|') || groups.len() != 2);
    all.clear();
    if groups.len() < 2 || has_duplicate || is_mixed || groups.iter().any(Vec::is_empty) {
        return Err(StepError::Shape(example));
    }
    let mut groups = groups;
    match (is_one_way, groups.pop()) {
        (true, Some(to)) => Ok(Links::From(groups.concat(), to)),
        (_, last) => {
            groups.extend(last);
            Ok(Links::Between(groups))
        }
    }
}

fn parse_hold_target(text: &str, example: &'static str) -> Result<HoldTarget, StepError> {
    if text.starts_with('m') {
        return Ok(HoldTarget::Message(text.parse().map_err(StepError::Id)?));
    }
    Ok(HoldTarget::Links(parse_links(text, example)?))
}

/// Parses the arguments of a client request: `[c0] [r0] x=7`.
fn parse_request(name: &str, text: &str) -> Result<ClientRequest, StepError> {
    let example = match name {
        "read" => "read c0 r1 x",
        "write" => "write c0 r1 x=7",
        "add" => "add c0 cart=milk",
        "increment" => "increment c0 likes=1",
        _ => "withdraw c0 balance=80",
    };

    // The operand is the last word, except that a set may contain spaces.
    let before_set = text.split('{').next().unwrap_or(text);
    let endpoints = before_set.trim_end_matches(|c: char| !c.is_whitespace());
    let operand = &text[endpoints.len()..];
    if operand.is_empty() {
        return Err(StepError::Shape(example));
    }
    let (client, replica) = parse_client_and_replica(endpoints, example)?;

    let (key, value) = operand.split_once('=').map_or((operand, None), |(key, value)| (key, Some(value)));
    let word = |text: &str| text.parse::<ShortStr>().map_err(StepError::Id);
    let amount = |text: &str| text.parse().map_err(|_| StepError::Shape(example));
    let action = match (name, value) {
        ("read", None) => Some(Command::Read),
        // The simulator assigns the value.
        ("write", None) => None,
        ("write", Some(value)) => Some(Command::Write(parse_value(value)?)),
        ("add", Some(value)) => Some(Command::Add(word(value)?)),
        ("withdraw", Some(value)) => Some(Command::Withdraw(amount(value)?)),
        ("increment", Some(value)) => Some(Command::Increment(amount(value)?)),
        _ => return Err(StepError::Shape(example)),
    };
    Ok(ClientRequest { client, replica, key: word(key)?, action })
}

/// Parses `[c0] [r0]`. The client defaults to the first.
fn parse_client_and_replica(text: &str, example: &'static str) -> Result<(u8, Option<u8>), StepError> {
    let mut client = None;
    let mut replica = None;
    for word in text.split_whitespace() {
        match parse_endpoint(word)? {
            Endpoint::Client(c) if client.is_none() && replica.is_none() => client = Some(c),
            Endpoint::Replica(r) if replica.is_none() => replica = Some(r),
            _ => return Err(StepError::Shape(example)),
        }
    }
    Ok((client.unwrap_or(0), replica))
}

/// Parses the rest of a set after its opening brace: `eggs, milk}`.
fn parse_set(text: &str) -> Result<Value, StepError> {
    let list = text.strip_suffix('}').ok_or(StepError::Shape("write c0 cart={eggs, milk}"))?;
    let words = list.split([',', ' ']).filter(|word| !word.is_empty());
    let elements: Result<Vec<ShortStr>, IdError> = words.map(str::parse).collect();
    Ok(Value::union(&[], &elements.map_err(StepError::Id)?))
}

/// Parses a set in braces, a number if the text is in canonical form, and a string otherwise, so that values round-trip.
fn parse_value(text: &str) -> Result<Value, StepError> {
    if let Some(rest) = text.strip_prefix('{') {
        return parse_set(rest);
    }
    match text.parse::<i64>() {
        Ok(number) if number.to_string() == text => Ok(Value::Number(number)),
        _ => text.parse().map(Value::Word).map_err(StepError::Id),
    }
}

/// Formats a time in milliseconds, as in the notation: `12.5`.
pub fn ms(tick: Tick) -> String {
    format_fixed(tick.0, 3)
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&ms(self.at))?;
        if let Some(repeat) = self.repeat {
            write!(f, "..{}/{}", ms(repeat.until), ms(repeat.every))?;
        }
        write!(f, " {}", self.action)
    }
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Action::Crash(replica) => write!(f, "crash r{replica}"),
            Action::Restart(replica) => write!(f, "restart r{replica}"),
            Action::ElectionTimeout(replica) => write!(f, "stand r{replica}"),
            Action::Slow(replica, by) => write!(f, "slow r{replica} {}", ms(*by)),
            Action::Skew(replica, by) => {
                write!(f, "skew r{replica} {}{}", if *by < 0 { "-" } else { "" }, ms(Tick(by.unsigned_abs())))
            }
            Action::Partition(links) => write!(f, "partition {links}"),
            Action::Heal(None) => f.write_str("heal"),
            Action::Heal(Some(links)) => write!(f, "heal {links}"),
            Action::Hold(target) => write!(f, "hold {target}"),
            Action::Release(None) => f.write_str("release"),
            Action::Release(Some(target)) => write!(f, "release {target}"),
            Action::Drop(message) => write!(f, "drop {message}"),
            Action::Duplicate(message) => write!(f, "duplicate {message}"),
            Action::Request(request) => write!(f, "{request}"),
        }
    }
}

impl fmt::Display for ClientRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = match &self.action {
            Some(Command::Read) => "read",
            Some(Command::Write(_)) | None => "write",
            Some(Command::Add(_)) => "add",
            Some(Command::Withdraw(_)) => "withdraw",
            Some(Command::Increment(_)) => "increment",
        };
        write!(f, "{name} c{}", self.client)?;
        if let Some(replica) = self.replica {
            write!(f, " r{replica}")?;
        }
        write!(f, " {}", self.key)?;
        match &self.action {
            Some(Command::Read) | None => Ok(()),
            Some(Command::Write(value)) => write!(f, "={value}"),
            Some(Command::Add(word)) => write!(f, "={word}"),
            Some(Command::Withdraw(amount) | Command::Increment(amount)) => write!(f, "={amount}"),
        }
    }
}

impl fmt::Display for Links {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let group = |group: &[Endpoint]| {
            let mut text = String::new();
            for endpoint in group {
                if !text.is_empty() {
                    text.push(' ');
                }
                text.push_str(&endpoint.to_string());
            }
            text
        };
        match self {
            Links::From(from, to) => write!(f, "{} > {}", group(from), group(to)),
            Links::Between(groups) => {
                let groups: Vec<String> = groups.iter().map(|members| group(members)).collect();
                f.write_str(&groups.join(" | "))
            }
        }
    }
}

impl fmt::Display for HoldTarget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            HoldTarget::Links(links) => write!(f, "{links}"),
            HoldTarget::Message(message) => write!(f, "{message}"),
        }
    }
}

impl fmt::Display for StepError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StepError::Time(text) => write!(
                f,
                "expected a time in milliseconds such as `12.5`, or a repetition such as `0..200/25`, not `{text}`"
            ),
            StepError::Limit(text) => {
                write!(
                    f,
                    "`{text}` is too much: a step is at most at 60000 ms, and happens at most {REPEATS_MAX} times"
                )
            }
            StepError::UnknownAction(text) => write!(
                f,
                "expected an action such as `crash r2`, not `{text}`; there are crash, restart, stand, slow, skew, \
                 partition, heal, hold, release, drop, duplicate, read, write, add, withdraw, increment"
            ),
            StepError::Shape(example) => write!(f, "expected something like `{example}`"),
            StepError::Id(error) => write!(f, "{error}"),
            StepError::TooMany => write!(f, "there are more than {STEPS_MAX} steps"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::{Expect, expect};
    use proptest::prelude::*;

    fn check(text: &str, expect: Expect) {
        let (steps, bad) = parse_steps(text);
        let bad = bad.iter().map(|bad| format!("{}: {}", bad.line, bad.error));
        let lines: Vec<String> = steps.iter().map(Step::to_string).chain(bad).collect();
        expect.assert_eq(&lines.join("\n"));
    }

    #[test]
    fn every_kind_of_step_round_trips() {
        let all = "12.5 crash r2;20 restart r2;0 slow r1 30;0 skew r1 -50;5 partition r0 r1 c0 | r2 c1;\
                   5 partition r0 > r2;9 heal;9 heal r0 > r2;3 hold r0 > r2;3 hold m12;8 release;8 release m12;\
                   8 release r0 | r1;4 drop m12;4 duplicate m12;1 write c0 r0 x=7;1 write c0 x;2 read c1 x;\
                   2 add c0 cart=milk;2 withdraw c0 balance=80;2 increment c0 likes=1;0..200/25 read c1 x";
        let (steps, bad) = parse_steps(all);
        assert_eq!(bad, []);
        assert_eq!(write_steps(&steps), all);
    }

    #[test]
    fn a_set_is_sorted_and_round_trips() {
        let (steps, bad) = parse_steps("1 write c1 r0 cart={milk,eggs, milk};2 write cart={}");
        assert_eq!(bad, []);
        assert_eq!(write_steps(&steps), "1 write c1 r0 cart={eggs, milk};2 write c0 cart={}");
        assert_eq!(parse_steps(&write_steps(&steps)).0, steps);
    }

    #[test]
    fn a_malformed_set_is_rejected() {
        let error = |text: &str| text.parse::<Step>().unwrap_err();
        assert_eq!(error("1 write cart={milk"), StepError::Shape("write c0 cart={eggs, milk}"));
        assert_eq!(error("1 write cart={Milk}"), StepError::Id(IdError::Word("Milk".into())));
        assert_eq!(error("1 add cart={milk}"), StepError::Id(IdError::Word("{milk}".into())));
    }

    #[test]
    fn omitted_arguments_get_defaults() {
        check(
            "1 write x=7\n\n  2   read   r1  x ; 3ms read x;1.5s read x",
            expect![[r#"
            1 write c0 x=7
            2 read c0 r1 x
            3 read c0 x
            1500 read c0 x"#]],
        );
    }

    #[test]
    fn invalid_steps_are_reported_and_valid_ones_kept() {
        check(
            "soon crash r2; 1 explode r2; 1 crash c1; 1 crash r99; 1 partition r0; 1 partition r0 r1 | r1; 2 read x=7; \
             1e9 heal; 99999999 heal; 0..60000/1 heal; 1 write x=Seven; 1 heal; 1 withdraw b=-1; 1 increment b",
            expect![[r#"
                1 heal
                1: expected a time in milliseconds such as `12.5`, or a repetition such as `0..200/25`, not `soon`
                2: expected an action such as `crash r2`, not `explode`; there are crash, restart, stand, slow, skew, partition, heal, hold, release, drop, duplicate, read, write, add, withdraw, increment
                3: expected something like `crash r2`
                4: expected a replica such as `r0` or a client such as `c0`, not `r99`
                5: expected something like `partition r0 r1 | r2`
                6: expected something like `partition r0 r1 | r2`
                7: expected something like `read c0 r1 x`
                8: expected a time in milliseconds such as `12.5`, or a repetition such as `0..200/25`, not `1e9`
                9: `99999999` is too much: a step is at most at 60000 ms, and happens at most 500 times
                10: `0..60000/1` is too much: a step is at most at 60000 ms, and happens at most 500 times
                11: expected 1 to 8 small letters, digits or hyphens, such as `x` or `milk`, not `Seven`
                13: expected something like `withdraw c0 balance=80`
                14: expected something like `increment c0 likes=1`"#]],
        );
    }

    #[test]
    fn a_repetition_includes_its_end_time() {
        let step: Step = "10..60/25 read x".parse().unwrap();
        assert_eq!(step.times().map(|at| at.0).collect::<Vec<_>>(), [10_000, 35_000, 60_000]);
    }

    proptest! {
        #[test]
        fn step_like_text_never_panics_and_round_trips(
            text in "[0-9.]{1,4}(\\.\\.[0-9]{1,3}/[0-9]{1,2})? [a-z]{4,9}( [rcm>|0-9x=-]{1,4}){0,6}"
        ) {
            let (steps, _) = parse_steps(&text);
            prop_assert_eq!(parse_steps(&write_steps(&steps)).0, steps);
        }

        #[test]
        fn arbitrary_text_never_panics(text in ".*") {
            parse_steps(&text);
        }
    }
}
