//! The text notation of space-time diagrams.
//!
//! ```text
//! A: local@1 send(m1)@3 ; B(-40): recv(m1)@5
//! A: bcast(m1)@1 ; B: recv(m1)@3 ; C: recv(m1)@9
//! ```
//!
//! `;` or a new line separates processes. The number in brackets is a clock's skew in milliseconds, and `@` gives the
//! tick.

use std::str::FromStr;

use super::{Diagram, Event, EventKind, Process};

/// The longest name of a message that fits an event's circle.
const NAME_MAX: usize = 4;
const KINDS: [(&str, EventKind); 4] = [
    ("local", EventKind::Local),
    ("send", EventKind::Send),
    ("recv", EventKind::Receive),
    ("bcast", EventKind::Broadcast),
];

impl FromStr for Diagram {
    /// The problem and its fix, without a full stop.
    type Err = String;

    fn from_str(text: &str) -> Result<Diagram, String> {
        let quote = |text: &str| text.chars().take(24).collect::<String>();
        let (mut processes, mut events) = (Vec::<Process>::new(), Vec::new());
        for line in text.split([';', '\n']).map(str::trim).filter(|line| !line.is_empty()) {
            let Some((process, rest)) = line.split_once(':').and_then(|(head, rest)| Some((process(head)?, rest)))
            else {
                return Err(format!("`{}` needs a capital letter for its process, as in `A: local@1`", quote(line)));
            };
            if processes.iter().any(|other| other.name == process.name) {
                return Err(format!("{} has two lines; join them", process.name));
            }
            for word in rest.split(|c: char| c.is_whitespace() || c == ',').filter(|word| !word.is_empty()) {
                events.push(event(word, processes.len()).ok_or_else(|| {
                    format!(
                        "`{}` is not an event; try `local@1`, `send(m1)@2` or `recv(m1)@5`, with names of up to \
                         {NAME_MAX} characters",
                        quote(word)
                    )
                })?);
            }
            processes.push(process);
        }
        Diagram::new(processes, events)
    }
}

/// Splits `name(argument)`. The argument is optional.
fn call(text: &str) -> Option<(&str, Option<&str>)> {
    match text.split_once('(') {
        Some((name, rest)) => Some((name.trim(), Some(rest.trim().strip_suffix(')')?))),
        None => Some((text.trim(), None)),
    }
}

fn process(text: &str) -> Option<Process> {
    let (name, skew) = call(text)?;
    let &[letter @ b'A'..=b'Z'] = name.as_bytes() else { return None };
    Some(Process { name: letter.into(), skew_ms: skew.unwrap_or("0").trim().replace('−', "-").parse().ok()? })
}

fn event(text: &str, process: usize) -> Option<Event> {
    let (head, tick) = text.split_once('@')?;
    let (name, message) = call(head)?;
    let (_, kind) = *KINDS.iter().find(|(known, _)| known.eq_ignore_ascii_case(name))?;
    let is_name =
        |name: &str| (1..=NAME_MAX).contains(&name.len()) && name.bytes().all(|it| it.is_ascii_alphanumeric());
    let is_valid = if kind == EventKind::Local { message.is_none() } else { message.is_some_and(is_name) };
    // A tick that is too large gets the message about the range.
    let tick = u8::try_from(tick.parse::<u32>().ok()?).unwrap_or(u8::MAX);
    is_valid.then(|| Event { process, tick, kind, message: message.unwrap_or_default().to_owned() })
}

impl Diagram {
    /// Formats the diagram in its notation, with `separator` between the processes.
    ///
    /// Fingerprints in released URLs depend on this text, so it must not change.
    pub fn to_text(&self, separator: &str) -> String {
        let head = |Process { name, skew_ms }: &Process| match skew_ms {
            0 => format!("{name}:"),
            _ => format!("{name}({skew_ms:+}):"),
        };
        let mut lines: Vec<String> = self.processes.iter().map(head).collect();
        for Event { process, tick, kind, message } in &self.events {
            lines[*process] += &match kind {
                EventKind::Local => format!(" local@{tick}"),
                _ => format!(" {}({message})@{tick}", KINDS[*kind as usize].0),
            };
        }
        lines.join(separator)
    }
}
