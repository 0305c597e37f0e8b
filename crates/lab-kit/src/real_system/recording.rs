//! Parses a recording of a real system. `validation/recorder/recording.py` describes the format.

use faultline_model::units::tick::Tick;

/// What the clients of a real cluster saw in one scenario. They use only the key `x`.
#[derive(Debug, Clone, PartialEq)]
pub struct RealRun<'a> {
    /// The product's name.
    pub system: &'a str,
    pub version: &'a str,
    /// The server settings that matter to the scenario.
    pub settings: Option<&'a str>,
    /// In time order. An operation is listed at its invocation.
    pub events: Vec<(Tick, RealEvent<'a>)>,
}

/// One line of a recording. Sentences name servers and clients as `r0` and `c0`.
#[derive(Debug, Clone, PartialEq)]
pub enum RealEvent<'a> {
    Operation(RealOperation<'a>),
    /// A fault in the scenario notation, in which `s0` is a Sentinel.
    Fault(&'a str),
    /// A server became the leader or a follower.
    Role {
        server: u8,
        is_leader: bool,
        sentence: &'a str,
    },
    /// A server's local value changed.
    Value {
        server: u8,
        value: Option<i64>,
    },
    Note(&'a str),
    /// A statement about the whole run, and whether it was true.
    Fact(&'a str, bool),
}

/// A client's read or write.
#[derive(Debug, Clone, PartialEq)]
pub struct RealOperation<'a> {
    pub returned: Tick,
    /// Whether the model's run has the same operation.
    pub is_compared: bool,
    pub client: u8,
    pub server: u8,
    pub is_write: bool,
    /// The value written or read.
    pub value: Option<i64>,
    /// An option that the client chose, such as `serializable`.
    pub option: Option<&'a str>,
    pub outcome: RealOutcome,
    /// The server's own error or warning.
    pub message: Option<&'a str>,
}

/// What a client knows about its operation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RealOutcome {
    Succeeded,
    /// It certainly had no effect.
    Refused,
    /// It timed out, and may still take effect.
    Unknown,
}

impl<'a> RealRun<'a> {
    /// Parses a recording.
    ///
    /// # Errors
    /// Names the first invalid line.
    pub fn parse(text: &'a str) -> Result<RealRun<'a>, String> {
        let invalid = |line: usize| format!("line {line} of the recording is invalid; run `cargo xtask record`");
        let mut lines = text.lines().map(|line| line.split('\t').collect::<Vec<&str>>());
        let ["system", system, version, settings] = lines.next().unwrap_or_default()[..] else {
            return Err(invalid(1));
        };
        let events = (2..).zip(lines).map(|(line, fields)| parse_line(&fields).ok_or_else(|| invalid(line)));
        Ok(RealRun { system, version, settings: optional(settings), events: events.collect::<Result<_, _>>()? })
    }

    /// Returns whether the product has a leader, which is `r0` at the start.
    pub fn has_leader(&self) -> bool {
        self.system != "Riak KV"
    }

    /// Returns the operations in the order of their invocation.
    pub fn operations(&self) -> impl Iterator<Item = &RealOperation<'a>> {
        self.events.iter().filter_map(|(_, event)| match event {
            RealEvent::Operation(operation) => Some(operation),
            _ => None,
        })
    }
}

fn parse_line<'a>(fields: &[&'a str]) -> Option<(Tick, RealEvent<'a>)> {
    let [kind, at, rest @ ..] = fields else { return None };
    let event = match (*kind, rest) {
        ("op", _) => RealEvent::Operation(parse_operation(rest)?),
        ("fault", &[step]) => RealEvent::Fault(step),
        ("leader" | "follower", &[server, sentence]) => {
            RealEvent::Role { server: parse_id(server, 'r')?, is_leader: *kind == "leader", sentence }
        }
        ("value", &[server, value]) => RealEvent::Value { server: parse_id(server, 'r')?, value: parse_value(value)? },
        ("note", &[sentence]) => RealEvent::Note(sentence),
        ("fact", &[statement, truth @ ("True" | "False")]) => RealEvent::Fact(statement, truth == "True"),
        _ => return None,
    };
    Some((Tick(at.parse().ok()?), event))
}

fn parse_operation<'a>(fields: &[&'a str]) -> Option<RealOperation<'a>> {
    let &[returned, role, client, server, kind, value, option, outcome, message] = fields else { return None };
    if !matches!(role, "compared" | "probe") || !matches!(kind, "read" | "write") {
        return None;
    }

    Some(RealOperation {
        returned: Tick(returned.parse().ok()?),
        is_compared: role == "compared",
        client: parse_id(client, 'c')?,
        server: parse_id(server, 'r')?,
        is_write: kind == "write",
        value: parse_value(value)?,
        option: optional(option),
        outcome: parse_outcome(outcome)?,
        message: optional(message),
    })
}

fn optional(field: &str) -> Option<&str> {
    (field != "-").then_some(field)
}

fn parse_id(field: &str, prefix: char) -> Option<u8> {
    field.strip_prefix(prefix)?.parse().ok()
}

fn parse_value(field: &str) -> Option<Option<i64>> {
    optional(field).map(str::parse).transpose().ok()
}

fn parse_outcome(field: &str) -> Option<RealOutcome> {
    match field {
        "ok" => Some(RealOutcome::Succeeded),
        "fail" => Some(RealOutcome::Refused),
        "unknown" => Some(RealOutcome::Unknown),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_invalid_line_is_named() {
        let error = |text: &str| RealRun::parse(text).expect_err(text);
        assert!(error("").starts_with("line 1 "));
        for line in ["value\t5\tr0\tmany", "value\tsoon\tr0\t1", "op\t1\t2", "leader\t1\tc0\tc0 leads", "x"] {
            assert!(error(&format!("system\tetcd\t3\t-\nfault\t0\theal\n{line}")).starts_with("line 3 "), "{line}");
        }
    }
}
