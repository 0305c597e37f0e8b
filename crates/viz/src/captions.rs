//! Sentences for trace events: `Ana’s write of x=3 was acknowledged`, `A asks B to store x=3`.

use faultline_model::sim::history::{Command, Operation, Outcome};
use faultline_model::sim::scenario::{Action, HoldTarget, Links, ms};
use faultline_model::sim::trace::{DeliveryStatus, Event, EventKind, Recording};
use faultline_model::units::ids::{Endpoint, MessageId, OpId};
use faultline_model::units::tick::Tick;

use super::names::Names;
use super::narrated::{Narrated, is_timed_out_read};
use super::strings::display_name;

/// Returns a sentence about an event, without a full stop.
pub fn event_caption(recording: &dyn Recording, event: &Event) -> String {
    let names = Names::of(recording);
    let operation = |op: OpId| recording.operations().get(op.0 as usize);

    let sentence = match event.kind {
        EventKind::Sent(message) => Some(message_sentence(recording, message)),
        EventKind::Step(step) => Some(action_caption(&recording.steps()[usize::from(step)].action, names)),
        EventKind::Leads { replica, term } if is_repeat(recording, event) => {
            Some(format!("{} still believes that it is the leader for term {term}", names.server(replica)))
        }
        EventKind::Leads { replica, term } => {
            Some(format!("{} becomes the leader for term {term}", names.server(replica)))
        }
        EventKind::Follows { replica } => Some(format!("{} steps down as leader", names.server(replica))),
        EventKind::Delivered(message) => Some(message_that(recording, message, "arrives")),
        EventKind::Lost(message) => Some(message_that(recording, message, "is lost")),
        EventKind::Held(message) => Some(message_that(recording, message, "is held back")),
        EventKind::TooLate(message) => Some(message_that(recording, message, "arrives after the timeout")),
        EventKind::Invoked(op) => operation(op).map(|operation| request_sentence(operation, names)),
        EventKind::Returned(op) => operation(op).map(|operation| result_sentence(recording, operation)),
        EventKind::Noted { replica, note } => {
            Narrated::of(recording).and_then(|narrated| narrated.trace.note_sentence(replica, note, names))
        }
    };
    sentence.unwrap_or_else(|| names.replace_ids(&recording.sentence(event)))
}

/// Returns whether the same thing has happened at an earlier time.
fn is_repeat(recording: &dyn Recording, event: &Event) -> bool {
    let mut earlier = recording.events().iter().take_while(|other| other.at < event.at);
    earlier.any(|other| other.kind == event.kind)
}

fn message_that(recording: &dyn Recording, message: MessageId, happens: &str) -> String {
    let names = Names::of(recording);
    let record = recording.message_record(message);
    format!("The message from {} to {} {happens}", names.name(record.from), names.name(record.to))
}

fn request_sentence(Operation { client, replica, command: action, key, .. }: &Operation, names: Names) -> String {
    let request = match action {
        Command::Add(word) => format!("add {word} to {key}"),
        Command::Withdraw(amount) => format!("withdraw {amount}"),
        Command::Increment(amount) => format!("add {amount} to {key}"),
        Command::Read | Command::Write(_) => action.describe(*key),
    };
    format!("{} asks {} to {request}", display_name(Endpoint::Client(*client)), names.server(*replica))
}

/// Names an operation: `Ana’s write of x=3`.
pub fn request_name(Operation { command: action, key, client, .. }: &Operation) -> String {
    let client = display_name(Endpoint::Client(*client));
    match action {
        Command::Read => format!("{client}’s read of {key}"),
        Command::Write(value) => format!("{client}’s write of {key}={value}"),
        Command::Add(word) => format!("{client}’s request to add {word}"),
        Command::Withdraw(amount) => format!("{client}’s withdrawal of {amount}"),
        Command::Increment(amount) => format!("{client}’s request to add {amount} to {key}"),
    }
}

/// Describes how an operation ended, without a full stop: `Ana’s write of x=3 was acknowledged`.
pub fn result_sentence(recording: &dyn Recording, operation: &Operation) -> String {
    let Operation { command, outcome, .. } = operation;
    let shortfall = |n_answers: &u8, n_needed: &u8| match n_answers {
        0 => "no replica answered".to_owned(),
        n => format!("only {n} of the {n_needed} required replicas answered"),
    };
    let result = match (command, outcome) {
        (Command::Read, Outcome::Done(_)) => format!("returned {outcome}"),
        (Command::Withdraw(_), Outcome::Done(_)) => "was paid out".to_owned(),
        (_, Outcome::Done(_)) => "was acknowledged".to_owned(),
        (_, Outcome::Declined(_)) => "was declined: the balance is too low".to_owned(),
        (_, Outcome::Refused { n_answers, n_needed }) => {
            let ended = if is_timed_out_read(recording, operation) { "timed out" } else { "was refused" };
            format!("{ended}: {}", shortfall(n_answers, n_needed))
        }
        (_, Outcome::Failed { n_answers, n_needed }) => format!("failed: {}", shortfall(n_answers, n_needed)),
        (_, Outcome::TimedOut) => "timed out".to_owned(),
        (_, Outcome::Pending) => "has no answer yet".to_owned(),
    };
    format!("{} {result}", request_name(operation))
}

/// Describes a message, and why it is lost if it is.
pub fn message_sentence(recording: &dyn Recording, message: MessageId) -> String {
    let record = recording.message_record(message);
    let names = Names::of(recording);
    let [from, to] = [record.from, record.to].map(|end| names.name(end));
    let ending = match record.status {
        DeliveryStatus::InFlight | DeliveryStatus::Delivered => String::new(),
        DeliveryStatus::Partitioned => ", but the link is cut".to_owned(),
        DeliveryStatus::Lost | DeliveryStatus::Dropped => ", but the message is lost".to_owned(),
        DeliveryStatus::Down => format!(", but {to} is down"),
    };
    let sentence = match (record.from, record.to) {
        (Endpoint::Client(_), _) => format!("{from} sends the request to {to}"),
        (_, Endpoint::Client(_)) => format!("{from} sends the response to {to}"),
        _ => Narrated::of(recording)
            .and_then(|narrated| narrated.trace.message_sentence(message, names))
            .unwrap_or_else(|| format!("{from} sends “{}” to {to}", names.replace_ids(&recording.label(message)))),
    };
    sentence + &ending
}

/// Describes a scenario action.
pub fn action_caption(action: &Action, names: Names) -> String {
    let server = |id: u8| names.server(id);
    match action {
        Action::Crash(id) => format!("{} crashes", server(*id)),
        Action::Restart(id) => format!("{} restarts", server(*id)),
        Action::ElectionTimeout(id) => format!("{} starts an election", server(*id)),
        Action::Slow(id, Tick::ZERO) => format!("{} is back to normal speed", server(*id)),
        Action::Slow(id, by) => format!("Each message to {} takes {} ms longer", server(*id), ms(*by)),
        Action::Skew(id, 0) => format!("The clock of {} is correct again", server(*id)),
        Action::Skew(id, by) => {
            let side = if *by < 0 { "behind" } else { "ahead" };
            format!("The clock of {} is {} ms {side}", server(*id), ms(Tick(by.unsigned_abs())))
        }
        Action::Partition(links) if is_one_link(links) => format!("The link {} is cut", between(links, names)),
        Action::Heal(Some(links)) if is_one_link(links) => format!("The link {} works again", between(links, names)),
        Action::Partition(links @ Links::From(..)) => format!("Messages {} are now lost", between(links, names)),
        Action::Partition(links) => format!("The network is partitioned {}", between(links, names)),
        Action::Heal(None) => "The network heals".to_owned(),
        Action::Heal(Some(links)) => format!("The network heals {}", between(links, names)),
        Action::Hold(HoldTarget::Links(links)) => format!("Messages are held back {}", between(links, names)),
        Action::Hold(HoldTarget::Message(_)) => "A message is held back".to_owned(),
        Action::Release(_) => "The held messages are released".to_owned(),
        Action::Drop(_) => "A message is dropped".to_owned(),
        Action::Duplicate(_) => "A message is duplicated".to_owned(),
        Action::Request(ask) => format!("{} sends a request", display_name(Endpoint::Client(ask.client))),
    }
}

fn is_one_link(links: &Links) -> bool {
    match links {
        Links::Between(groups) => groups.iter().flatten().count() == 2,
        Links::From(from, to) => from.len() + to.len() == 2,
    }
}

/// Describes a set of links: `between {A, Ana} and C`.
fn between(links: &Links, names: Names) -> String {
    let group = |ends: &Vec<Endpoint>| {
        let listed = ends.iter().map(|end| names.name(*end)).collect::<Vec<_>>().join(", ");
        if ends.len() > 1 { format!("{{{listed}}}") } else { listed }
    };
    match links {
        Links::Between(groups) => format!("between {}", groups.iter().map(group).collect::<Vec<_>>().join(" and ")),
        Links::From(from, to) => format!("from {} to {}", group(from), group(to)),
    }
}

/// Replaces ids such as `r0` and `c0` with letters and the clients' names.
pub fn with_display_names(text: &str) -> String {
    Names::LETTERS.replace_ids(text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_trace::{TestTrace, small_run};

    #[test]
    fn message_captions_include_the_reason_for_a_loss() {
        let index = small_run().index();
        let recording = index.recording();
        let sentences: Vec<String> =
            (1..recording.messages().len()).map(|at| message_sentence(recording, MessageId(at as u32))).collect();
        expect_test::expect![[r#"
            A sends “Fetch x” to B
            A sends “Fetch x” to C, but the link is cut
            B sends “Fetched x=7” to A
            B sends “Gossip” to C, but C is down
            C sends “Gossip” to B
            A sends the response to Ana"#]]
        .assert_eq(&sentences.join("\n"));
    }

    #[test]
    fn captions_actions() {
        let faults = TestTrace::new(3, 2, "1 partition r0 c0 | r1 r2 c1;2 slow r1 30;3 crash r2;4 heal").index();
        let sentences: Vec<String> =
            faults.recording().events().iter().map(|event| event_caption(faults.recording(), event)).collect();
        let expected = [
            "The network is partitioned between {A, Ana} and {B, C, Ben}",
            "Each message to B takes 30 ms longer",
            "C crashes",
            "The network heals",
        ];
        assert_eq!(sentences, expected);
    }

    #[test]
    fn ids_are_replaced_but_values_are_not() {
        let check = |text: &str, expect: &str| assert_eq!(with_display_names(text), expect);
        check("r0 → r1 write x=c0 arrives", "A → B write x=c0 arrives");
        check("c1 → r2 read x (lost: r2 is down)", "Ben → C read x (lost: C is down)");
        check("partition r0 r1 | r2", "partition A B | C");
        check("r1 leads, term 2", "B leads, term 2");
        check("", "");
    }
}
