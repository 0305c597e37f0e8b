//! Plain-language captions for trace events: `Ana asked to write x=3: done`, `A tells B: save x=3`.
//!
//! The event log uses the step notation instead (`c0 write x=3: done`), so that a step can be copied from it.

use faultline_model::ids::{Endpoint, MessageId};
use faultline_model::scenario::{Action, HoldTarget, Links, ms};
use faultline_model::tick::Tick;
use faultline_model::trace::{DeliveryStatus, Event, EventKind, Recording};

use super::strings::display_name;

/// Caption templates, keyed by the first word of a message's label. `*` is replaced by the rest of the label, and `#`
/// by only the next word, which omits the protocol's counters.
const PHRASES: &[(&str, &str)] = &[
    // Leaderless
    ("Store", "save *"),
    ("Stored", "saved"),
    ("Fetch", "what is *?"),
    ("Fetched", "I have *"),
    ("Repair", "you missed *"),
    ("Keep", "keep *"),
    ("Kept", "I keep it"),
    ("HandOff", "you missed *"),
    ("HandedOff", "now I have it"),
    ("Digest", "this is what I have"),
    ("Sync", "I have *"),
    // Leader-based
    ("Forward", "somebody asks you to *"),
    ("Append", "copy *"),
    ("AppendEntries", "copy *"),
    ("Appended", "copied"),
    ("Update", "I now have *"),
    ("Updated", "so do I"),
    ("Ping", "are you there?"),
    ("Pong", "yes"),
    ("Canvass", "how many entries do you have?"),
    ("Position", "*"),
    ("Promote", "you lead from now on"),
    ("NewLeader", "I lead from now on"),
    ("StillLeader", "I still lead"),
    ("Stale", "somebody else leads now"),
    // Raft
    ("Heartbeat", "I am here"),
    ("Heard", "good"),
    ("Refused", "no, that does not follow on what I have"),
    ("PreVote", "would you vote for me?"),
    ("PreVoted", "*"),
    ("RequestVote", "vote for me"),
    ("Vote", "*"),
    // Consensus
    ("Prepare", "may I decide about #?"),
    ("Promise", "yes"),
    ("Accept", "take *"),
    ("Accepted", "taken"),
    ("Nack", "no, somebody else was first"),
    // Membership
    ("Ack", "yes"),
    ("Try", "does * answer you?"),
    ("News", "*"),
];

/// Returns the caption of an event, using the display names of servers and clients.
pub fn event_caption(recording: &dyn Recording, event: &Event) -> String {
    match event.what {
        EventKind::Sent(message) => return message_sentence(recording, message),
        EventKind::Step(step) => return action_caption(&recording.steps()[usize::from(step)].deed),
        EventKind::Leads { replica, .. } => {
            return format!("{} leads from now on", display_name(Endpoint::Replica(replica)));
        }
        _ => {}
    }
    let sentence = recording.sentence(event);
    let operation = match event.what {
        EventKind::Invoked(op) | EventKind::Returned(op) => recording.operations().get(op.0 as usize),
        _ => None,
    };
    let Some(operation) = operation else { return with_display_names(&sentence) };
    let (client, about) = (display_name(Endpoint::Client(operation.client)), operation.action.describe(operation.key));
    match sentence.split_once(": ") {
        Some((_, answer)) => format!("{client} asked to {about}: {answer}"),
        None => format!("{client} asks {} to {about}", display_name(Endpoint::Replica(operation.replica))),
    }
}

/// Describes a message between servers, and why it is lost if it is.
fn message_sentence(recording: &dyn Recording, message: MessageId) -> String {
    let record = recording.journey(message);
    let [from, to] = [record.from, record.to].map(display_name);
    let loss_reason = match record.fate {
        DeliveryStatus::Underway | DeliveryStatus::Delivered => String::new(),
        DeliveryStatus::Cut => "but the cable is cut".to_owned(),
        DeliveryStatus::Lost | DeliveryStatus::Dropped => "but it is lost".to_owned(),
        DeliveryStatus::Down => format!("but {to} is down"),
    };
    let content = phrase(&recording.label(message));
    let separator = match (loss_reason.is_empty(), content.ends_with('?')) {
        (true, _) => "",
        (false, true) => " – ",
        (false, false) => ", ",
    };
    format!("{from} tells {to}: {content}{separator}{loss_reason}")
}

/// Translates a message label into plain language.
fn phrase(label: &str) -> String {
    let (word, rest) = label.split_once(' ').unwrap_or((label, ""));
    let rest = with_display_names(rest);
    match PHRASES.iter().find(|(known, _)| *known == word) {
        Some((_, phrase)) => phrase.replace('*', &rest).replace('#', rest.split(' ').next().unwrap_or_default()),
        None => {
            let mut text = with_display_names(label);
            if let Some(first) = text.get_mut(..1) {
                first.make_ascii_lowercase();
            }
            text
        }
    }
}

/// Returns whether there is a template for this message type.
#[cfg(test)]
pub fn has_phrase(word: &str) -> bool {
    PHRASES.iter().any(|(known, _)| *known == word)
}

/// Describes a scenario action.
fn action_caption(action: &Action) -> String {
    let server = |id: u8| display_name(Endpoint::Replica(id));
    match action {
        Action::Crash(id) => format!("{} crashes", server(*id)),
        Action::Restart(id) => format!("{} starts again", server(*id)),
        Action::Stand(id) => format!("{} wants to lead", server(*id)),
        Action::Slow(id, Tick::ZERO) => format!("{} is as quick as before", server(*id)),
        Action::Slow(id, by) => format!("Each message to {} takes {} ms longer", server(*id), ms(*by)),
        Action::Skew(id, 0) => format!("The clock of {} is right again", server(*id)),
        Action::Skew(id, by) => {
            let side = if *by < 0 { "behind" } else { "ahead" };
            format!("The clock of {} is {} ms {side}", server(*id), ms(Tick(by.unsigned_abs())))
        }
        Action::Partition(links) => format!("The network is cut {}", between(links)),
        Action::Heal(None) => "All cables are repaired".to_owned(),
        Action::Heal(Some(links)) => format!("The network is repaired {}", between(links)),
        Action::Hold(HoldTarget::Links(links)) => format!("Messages wait {}", between(links)),
        Action::Hold(HoldTarget::Message(_)) => "A message is held back".to_owned(),
        Action::Release(_) => "What was held back goes on".to_owned(),
        Action::Drop(_) => "A message is lost".to_owned(),
        Action::Duplicate(_) => "A message is doubled".to_owned(),
        Action::Ask(ask) => format!("{} asks for something", display_name(Endpoint::Client(ask.client))),
    }
}

/// Describes a set of links: `between A, Ana and B, C, Ben`.
fn between(links: &Links) -> String {
    let group = |ends: &Vec<Endpoint>| ends.iter().copied().map(display_name).collect::<Vec<_>>().join(", ");
    match links {
        Links::Between(groups) => format!("between {}", groups.iter().map(group).collect::<Vec<_>>().join(" and ")),
        Links::From(from, to) => format!("from {} to {}", group(from), group(to)),
    }
}

/// Replaces ids such as `r0` and `c0` with display names. Text after an equals sign is a value and is left alone.
pub fn with_display_names(text: &str) -> String {
    let mut with_names = String::with_capacity(text.len());
    for word in text.split_inclusive(|c: char| !c.is_ascii_alphanumeric()) {
        let bare = word.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
        match bare.parse::<Endpoint>() {
            Ok(endpoint) if !with_names.ends_with('=') => with_names += &(display_name(endpoint) + &word[bare.len()..]),
            _ => with_names += word,
        }
    }
    with_names
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::viz::test_trace::{TestTrace, small_run};

    #[test]
    fn message_captions_include_the_reason_for_a_loss() {
        let index = small_run().index();
        let recording = index.recording();
        let sentences: Vec<String> =
            (1..recording.journeys().len()).map(|at| message_sentence(recording, MessageId(at as u32))).collect();
        expect_test::expect![[r#"
            A tells B: what is x?
            A tells C: what is x? – but the cable is cut
            B tells A: I have x=7
            B tells C: gossip, but C is down
            C tells B: gossip
            A tells Ana: 7"#]]
        .assert_eq(&sentences.join("\n"));
    }

    #[test]
    fn captions_messages_and_actions() {
        let check = |label: &str, expect: &str| assert_eq!(phrase(label), expect);
        check("HandOff balance=20", "you missed balance=20");
        check("Keep x=2 for r1", "keep x=2 for B");
        check("NewLeader", "I lead from now on");
        check("Forward write x=1", "somebody asks you to write x=1");
        check("Prepare balance 1.r0", "may I decide about balance?");
        check("Vote yes", "yes");
        let faults = TestTrace::new(3, 2, "1 partition r0 c0 | r1 r2 c1;2 slow r1 30;3 crash r2;4 heal").index();
        let sentences: Vec<String> =
            faults.recording().events().iter().map(|event| event_caption(faults.recording(), event)).collect();
        let expected = [
            "The network is cut between A, Ana and B, C, Ben",
            "Each message to B takes 30 ms longer",
            "C crashes",
            "All cables are repaired",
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
