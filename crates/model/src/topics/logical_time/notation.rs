//! The text notation of space-time diagrams.
//!
//! ```text
//! A: local@1 send(m1)@3 ; B(-40): recv(m1)@5
//! A: bcast(m1)@1 ; B: recv(m1)@3 ; C: recv(m1)@9
//! Alice(40ms): send(m)@1 ; P2: receive(m)@2
//! P1: a b=send(m) ; P2: c=recv(m)
//! ```
//!
//! `;` or a new line separates processes. The number in brackets is a clock's skew in milliseconds, and `@` gives the
//! tick. If no event has one, each happens as early as it can. `b=` names an event. A name such as `a` or `e12`
//! alone is a local event.

use std::str::FromStr;

use super::{Diagram, Event, EventKind, LAST_TICK, Process};

/// The longest name of a message that fits an event's circle.
const NAME_MAX: usize = 4;
/// The longest name of an event.
const LABEL_MAX: usize = 3;
/// The longest name of a process, in characters.
const PROCESS_NAME_MAX: usize = 12;
/// The word that is printed for each kind, in the order of its declaration, and then other spellings.
const KINDS: [(&str, EventKind); 7] = [
    ("local", EventKind::Local),
    ("send", EventKind::Send),
    ("recv", EventKind::Receive),
    ("bcast", EventKind::Broadcast),
    ("receive", EventKind::Receive),
    ("rcv", EventKind::Receive),
    ("broadcast", EventKind::Broadcast),
];

impl FromStr for Diagram {
    /// The problem and its fix, without a full stop.
    type Err = String;

    fn from_str(text: &str) -> Result<Diagram, String> {
        let mut names = Vec::new();
        let mut skews = Vec::new();
        let mut events = Vec::new();
        let mut labels = Vec::new();
        let is_timed = text.contains('@');

        for line in text.split([';', '\n']).map(str::trim).filter(|line| !line.is_empty()) {
            let Some((head, rest)) = line.split_once(':') else {
                if line.contains("->") || line.contains('→') {
                    let example = "`A: a=send(m1)` and `B: b=recv(m1)`";
                    return Err(format!(
                        "instead of `{}`, name the message at both events, as in {example}",
                        quote(line)
                    ));
                }
                return Err(format!("`{}` needs a process and a colon in front, as in `A: local`", quote(line)));
            };
            let (name, skew_ms) = process(head)?;
            if names.contains(&name) {
                return Err(format!("{name} has two lines; join them"));
            }

            let process_index = names.len();
            // Keeps `b = send(m1)` together as one word.
            let rest = rest.replace(" = ", "=");
            for word in rest.split(|c: char| c.is_whitespace() || c == ',').filter(|word| !word.is_empty()) {
                let (label, without_label) = split_label(word);
                if !label.is_empty() && labels.contains(&label) {
                    return Err(format!("two events are called {label}; rename one"));
                }
                labels.push(label);
                events.push(event(&without_label, process_index).ok_or_else(|| not_an_event(word))?);
                if is_timed && !word.contains('@') {
                    return Err(missing_tick(word));
                }
            }
            names.push(name);
            skews.push(skew_ms);
        }

        if !is_timed {
            schedule(&mut events)?;
        }
        let processes = letters(&names).into_iter().zip(skews).map(|(name, skew_ms)| Process { name, skew_ms });
        Diagram::from_named(processes.collect(), names, events, &labels)
    }
}

fn not_an_event(word: &str) -> String {
    format!(
        "`{}` is not an event; try `local`, `send(m1)` or `recv(m1)`, with up to {NAME_MAX} characters for a \
         message and {LABEL_MAX} for an event’s name, as in `b=send(m1)`",
        quote(word)
    )
}

fn missing_tick(word: &str) -> String {
    format!("`{}` has no tick; give one such as `@2` to all events or to none", quote(word))
}

/// Gives each event the first tick after its process's previous event and its message's sending, and then spreads the
/// ticks over the diagram.
fn schedule(events: &mut [Event]) -> Result<(), String> {
    let causes: Vec<[Option<usize>; 2]> = (0..events.len()).map(|nth| direct_causes(events, nth)).collect();
    // Each pass settles one more tick.
    for _ in 0..=LAST_TICK {
        for (nth, causes) in causes.iter().enumerate() {
            let latest = causes.iter().flatten().map(|cause| events[*cause].tick).max();
            events[nth].tick = latest.unwrap_or_default().saturating_add(1);
        }
    }

    let last = events.iter().map(|event| usize::from(event.tick)).max().unwrap_or(1);
    if last > usize::from(LAST_TICK) {
        return Err(if last > events.len() {
            "the messages form a cycle, so one would arrive before it is sent; move its `recv` later".to_owned()
        } else {
            format!("more than {LAST_TICK} events must follow one another; remove some")
        });
    }

    // Each tick moves to the middle of its equal share of the diagram.
    for event in events {
        event.tick = (usize::from(2 * event.tick - 1) * usize::from(LAST_TICK) / (2 * last) + 1) as u8;
    }
    Ok(())
}

/// Returns the previous event of the same process and, for a receipt, the sending of its message.
fn direct_causes(events: &[Event], nth: usize) -> [Option<usize>; 2] {
    let event = &events[nth];
    let previous = nth.checked_sub(1).filter(|previous| events[*previous].process == event.process);
    if event.kind != EventKind::Receive {
        return [previous, None];
    }

    let sending = events.iter().position(|other| {
        other.kind != EventKind::Receive && other.message == event.message && other.process != event.process
    });
    [previous, sending]
}

fn quote(text: &str) -> String {
    text.chars().take(24).collect()
}

/// Splits `name(argument)`. The argument is optional.
fn call(text: &str) -> Option<(&str, Option<&str>)> {
    match text.split_once('(') {
        Some((name, rest)) => Some((name.trim(), Some(rest.trim().strip_suffix(')')?))),
        None => Some((text.trim(), None)),
    }
}

/// Parses a process's name and its skew in milliseconds.
fn process(text: &str) -> Result<(String, i32), String> {
    let bad_skew = || format!("`{}` needs a skew in whole milliseconds, as in `B(-40)` or `B(40ms)`", quote(text));
    let (name, skew) = call(text).ok_or_else(bad_skew)?;
    if !is_process_name(name) {
        return Err(format!(
            "`{}` is not a name for a process; start with a letter and use up to {PROCESS_NAME_MAX} letters and \
             digits, as in `P1` or `Alice`",
            quote(name)
        ));
    }
    let skew = skew.unwrap_or("0").trim().replace('−', "-");
    let skew_ms = skew.strip_suffix("ms").unwrap_or(&skew).trim_end().parse().map_err(|_| bad_skew())?;
    Ok((name.to_owned(), skew_ms))
}

/// Chooses a different capital letter for each process: its initial if all have one, or else the first free one.
fn letters(names: &[String]) -> Vec<char> {
    // A mix of initials and free letters would look arbitrary.
    let has_initials = names.iter().all(|name| usable_initial(name, names).is_some());
    let taken: Vec<Option<char>> = names
        .iter()
        .map(|name| if has_initials || name.len() == 1 { usable_initial(name, names) } else { None })
        .collect();

    let mut free = ('A'..='Z').filter(|letter| !taken.contains(&Some(*letter)));
    // The letters run out only for far more processes than a diagram may have.
    taken.iter().map(|own| own.or_else(|| free.next()).unwrap_or('Z')).collect()
}

/// Returns the initial of `name`, if it can stand for that process among `names`.
fn usable_initial(name: &str, names: &[String]) -> Option<char> {
    let is_capital = matches!(name.as_bytes(), [b'A'..=b'Z']);
    let is_unique = names.iter().filter(|other| initial(other) == initial(name)).count() == 1;
    // The second event of P1 must not be called p2.
    let has_number = name.contains(char::is_numeric);
    if is_capital || is_unique && !has_number { initial(name) } else { None }
}

fn initial(name: &str) -> Option<char> {
    name.chars().next().map(|c| c.to_ascii_uppercase()).filter(char::is_ascii_uppercase)
}

/// Splits a word into the event's name, which may be empty, and the event without it.
fn split_label(word: &str) -> (String, String) {
    let (label, rest) = word.split_at(word.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(word.len()));
    let is_label = label.len() <= LABEL_MAX
        && label.starts_with(|c: char| c.is_ascii_alphabetic())
        && !KINDS.iter().any(|(kind, _)| kind.eq_ignore_ascii_case(label));
    // Otherwise a misspelling such as `snd m1` would pass as two local events.
    let can_stand_alone = is_label && label.bytes().skip(1).all(|byte| byte.is_ascii_digit());
    match rest.bytes().next() {
        Some(b'=' | b':') if is_label => (label.to_owned(), rest[1..].to_owned()),
        Some(b'@') | None if can_stand_alone => (label.to_owned(), format!("local{rest}")),
        _ => (String::new(), word.to_owned()),
    }
}

fn event(text: &str, process: usize) -> Option<Event> {
    let (head, tick) = text.split_once('@').unwrap_or((text, "0"));
    let (name, message) = call(head)?;
    let (_, kind) = *KINDS.iter().find(|(known, _)| known.eq_ignore_ascii_case(name))?;
    let is_valid = if kind == EventKind::Local { message.is_none() } else { message.is_some_and(is_message_name) };
    // A tick that is too large gets the message about the range.
    let tick = u8::try_from(tick.parse::<u32>().ok()?).unwrap_or(u8::MAX);
    is_valid.then(|| Event { process, tick, kind, message: message.unwrap_or_default().to_owned() })
}

impl Diagram {
    /// Formats the diagram in its notation, with `separator` between the processes.
    ///
    /// Fingerprints in released URLs depend on this text, so it must not change.
    pub fn to_text(&self, separator: &str) -> String {
        let head = |(name, Process { skew_ms, .. }): (&String, &Process)| match skew_ms {
            0 => format!("{name}:"),
            _ => format!("{name}({skew_ms:+}):"),
        };
        let mut lines: Vec<String> = self.names.iter().zip(&self.processes).map(head).collect();
        for (Event { process, tick, kind, message }, label) in self.events.iter().zip(&self.labels) {
            let name = if label.is_empty() { String::new() } else { format!("{label}=") };
            lines[*process] += &match kind {
                EventKind::Local => format!(" {name}local@{tick}"),
                _ => format!(" {name}{}({message})@{tick}", KINDS[*kind as usize].0),
            };
        }
        lines.join(separator)
    }
}

/// Returns whether the notation allows a process to have this name.
pub fn is_process_name(name: &str) -> bool {
    name.starts_with(char::is_alphabetic)
        && name.chars().all(|c| c.is_alphanumeric() || matches!(c, ' ' | '_' | '-' | '\''))
        && name.chars().count() <= PROCESS_NAME_MAX
}

/// Returns whether the notation allows a message to have this name.
pub fn is_message_name(name: &str) -> bool {
    (1..=NAME_MAX).contains(&name.len()) && name.bytes().all(|it| it.is_ascii_alphanumeric())
}
