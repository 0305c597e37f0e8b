//! A compact notation for histories, used by the checks' tests.
//!
//! An operation is written like a step, followed by its invocation and response times in whole milliseconds and its
//! outcome: `c0 write x=1 @1..3 done; c1 read x @2..4 1; c2 write x=2 @3..`. The outcome is `done`, the values read
//! (`1`, `1 and {a,b}`, `nothing`), both (`done 1`), `declined 1`, `refused`, `failed` or `timed out`. An operation
//! without a response time is pending. A value read is attributed to the last write of that value, unless an operation
//! is named: `7:o3`.
//!
//! Replicas' stored values are separated by bars: `x=1 y=2 | down x=1 and 2 | hint x=1`.

use super::{Finding, Verdict, WriteOrder};
use crate::sim::history::{Command, History, Operation, Outcome, ReadValue, Value};
use crate::sim::protocol::StoredValue;
use crate::sim::scenario::{Action, ClientRequest, Step, ms};
use crate::units::ids::{OpId, ShortStr};
use crate::units::tick::Tick;

pub(super) fn parse_history(text: &str) -> History {
    let lines = text.split([';', '\n']).map(str::trim).filter(|line| !line.is_empty());
    let mut history: History = lines.clone().zip(0..).map(|(line, id)| parse_operation(line, OpId(id))).collect();
    for (line, index) in lines.zip(0..) {
        let answer = line.split_once("..").expect(line).1.split_once(' ').map_or("", |(_, answer)| answer);
        let outcome = parse_outcome(&history, history[index].key, answer);
        history[index].outcome = if history[index].returned.is_some() { outcome } else { Outcome::Pending };
    }
    for index in 0..history.len() {
        history[index].after = dependencies(&history, &history[index]);
    }
    history
}

/// Parses each replica's stored values and whether it is up.
pub(super) fn parse_replicas(write_order: &WriteOrder<'_>, text: &str) -> Vec<(Vec<StoredValue>, bool)> {
    let replica = |text: &str| {
        let (text, is_up) = text.trim().strip_prefix("down").map_or((text, true), |text| (text, false));
        let mut stored = Vec::new();
        let mut is_hint = false;
        let mut key = None;
        for word in text.split_whitespace().filter(|word| *word != "and") {
            let (name, value) = word.split_once('=').unwrap_or((key.unwrap_or_default(), word));
            if word == "hint" {
                is_hint = true;
                continue;
            }
            key = Some(name);
            let name: ShortStr = name.parse().expect(word);
            let ReadValue { value, write } = parse_read_value(write_order.operations, name, value);
            stored.push(StoredValue { key: name, value, write, about: String::new(), is_hint });
            is_hint = false;
        }
        (stored, is_up)
    };
    text.split('|').map(replica).collect()
}

/// Checks a history and formats the verdict: one line per violation (time, witnesses, sentence), then the number of
/// items checked.
pub(super) fn format_verdict(text: &str, checker: impl Fn(&WriteOrder<'_>) -> Verdict) -> String {
    let operations = parse_history(text);
    let verdict = checker(&WriteOrder::new(&operations));
    let mut lines = Vec::new();
    for violation in &verdict.violations {
        let names: Vec<String> = violation.operations.iter().map(OpId::to_string).collect();
        lines.push(format!("{} [{}] {}", ms(violation.at), names.join(" "), violation.sentence(&operations)));
    }
    assert_eq!(verdict.is_violated(), !lines.is_empty());
    let undecided = if verdict.finding == Finding::Undecided { ", undecided" } else { "" };
    lines.push(format!("{} judged{undecided}", verdict.n_checked));
    lines.join("\n")
}

fn parse_operation(line: &str, id: OpId) -> Operation {
    let (request, timing) = line.split_once(" @").expect(line);
    let (client, command) = request.split_once(' ').expect(line);
    let (verb, rest) = command.split_once(' ').expect(line);
    let step: Step = format!("0 {verb} {client} {rest}").parse().expect(line);
    let Action::Request(ClientRequest { client, key, action: Some(action), .. }) = step.action else {
        panic!("no operation: {line}")
    };
    let (invoked, end) = timing.split_once("..").expect(line);
    let tick = |text: &str| text.parse().map(|ms: u64| Tick(ms * 1_000));
    let returned = end.split(' ').next().and_then(|end| tick(end).ok());
    let invoked = tick(invoked).expect(line);
    let outcome = Outcome::Pending;
    let after = Vec::new();
    Operation { id, client, replica: client, key, command: action, invoked, received: None, returned, outcome, after }
}

fn parse_outcome(history: &[Operation], key: ShortStr, answer: &str) -> Outcome {
    let all = |text: &str| match text {
        "nothing" => Vec::new(),
        _ => text.split(" and ").map(|text| parse_read_value(history, key, text)).collect(),
    };
    let (first, rest) = answer.split_once(' ').unwrap_or((answer, "nothing"));
    match first {
        "" => Outcome::Pending,
        "done" => Outcome::Done(all(rest)),
        "declined" => Outcome::Declined(all(rest)),
        "refused" => Outcome::Refused { n_answers: 1, n_needed: 2 },
        "failed" => Outcome::Failed { n_answers: 1, n_needed: 2 },
        "timed" => Outcome::TimedOut,
        _ => Outcome::Done(all(answer)),
    }
}

fn parse_read_value(history: &[Operation], key: ShortStr, text: &str) -> ReadValue {
    let (text, write) = text.split_once(':').map_or((text, None), |(text, write)| (text, Some(&write[1..])));
    let value = match (text.strip_prefix('{').and_then(|text| text.strip_suffix('}')), text.parse()) {
        (Some(elements), _) => {
            let elements: Vec<ShortStr> = elements.split(',').map(|word| word.parse().expect(text)).collect();
            Value::union(&[], &elements)
        }
        (None, Ok(number)) => Value::Number(number),
        (None, Err(_)) => Value::Word(text.parse().expect(text)),
    };
    let is_source = |other: &&Operation| other.key == key && other.command == Command::Write(value.clone());
    let source = || history.iter().rev().find(is_source).expect(text).id;
    let write = write.map_or_else(source, |write| OpId(write.parse().expect(text)));
    ReadValue { value, write }
}

/// Returns the writes that the operation's client had read or made, as the simulator records them.
fn dependencies(history: &[Operation], operation: &Operation) -> Vec<OpId> {
    let is_earlier =
        |other: &&Operation| other.id < operation.id && other.client == operation.client && other.key == operation.key;
    let mut after = Vec::new();
    for other in history.iter().filter(is_earlier).filter(|_| operation.command.is_write()) {
        let own_write = (other.command.is_write() && other.outcome.is_done()).then_some(other.id);
        after.extend(other.outcome.seen().iter().map(|seen| seen.write).chain(own_write));
    }
    after
}
