//! Words for one server as the others see it: the caption of a finite scenario, and the picture's description.

use faultline_model::protocols::membership::{Detector, State};
use faultline_platform::format::seconds;
use faultline_viz::cluster::actions::server_list;

use super::focus::{Activity, Focus, Tally};
use crate::run::observations::{WatchVerdict, name};
use crate::run::record::Probe;

/// Returns the two halves of a tally: `3 of 5` and `suspect D`.
pub fn tally_words(Tally { verdict, count, total }: Tally, subject: u8) -> [String; 2] {
    let who = name(subject);
    let ending = if count == 1 { "s" } else { "" };
    let belief = match verdict {
        WatchVerdict::Alive => format!("think{ending} {who} is alive"),
        WatchVerdict::Suspected => format!("suspect{ending} {who}"),
        WatchVerdict::Dead | WatchVerdict::FalsePositive => format!("think{ending} {who} is dead"),
    };
    [format!("{count} of {total}"), belief]
}

/// Says what the subject itself doubts about the others, if anything.
pub fn own_doubts(focus: Focus) -> Option<String> {
    let who = name(focus.subject);
    Some(match focus.own_doubts()? {
        (State::Dead, 1) => format!("{who} thinks 1 other is dead"),
        (State::Dead, count) => format!("{who} thinks {count} others are dead"),
        (_, 1) => format!("{who} suspects 1 other"),
        (_, count) => format!("{who} suspects {count} others"),
    })
}

pub fn caption(focus: Focus) -> String {
    let who = name(focus.subject);
    let tally = focus.tally();
    if tally.total == 0 {
        return format!("No other server is running, so nobody watches {who}.");
    }

    let belief = tally_words(tally, focus.subject).join(" ");
    let activity = focus.activity();
    if let Activity::Gossip { accusation: Some(accusation), .. } = activity {
        let number = accusation.incarnation + 1;
        return format!("{who} has refuted the rumour with “alive #{number}”. Now {belief}.");
    }

    match tally.verdict {
        WatchVerdict::FalsePositive => {
            format!("{who} is running, but {belief}: a [false positive](term:false-positive).")
        }
        WatchVerdict::Dead => match detection_time(focus) {
            Some(time) => format!("All running servers had declared {who} dead {time} after the crash."),
            None => format!("{who} has been silent for too long: {belief}."),
        },
        WatchVerdict::Suspected => format!("{belief}. {}", explain_suspicion(focus, &activity)),
        WatchVerdict::Alive => describe_activity(focus, &activity),
    }
}

fn explain_suspicion(focus: Focus, activity: &Activity) -> String {
    let who = name(focus.subject);
    let is_spreading =
        matches!(activity, Activity::Gossip { spread, .. } if spread.iter().any(|it| it.state == State::Suspected));
    if is_spreading {
        "The arrows show who told whom, round by round.".to_owned()
    } else if focus.is_subject_down() {
        format!("When a suspicion’s timer runs out, {who} is declared dead.")
    } else {
        format!("{who} must refute that before a timer runs out.")
    }
}

/// Says what is going on while all think that the subject is alive.
fn describe_activity(focus: Focus, activity: &Activity) -> String {
    let who = name(focus.subject);
    match activity {
        Activity::Probe(probe) => describe_probe(probe, focus),
        _ if focus.is_subject_down() => format!("{who} has crashed, but nobody has declared it dead."),
        Activity::Gossip { .. } => format!("The news has spread that {who} is alive."),
        Activity::Heartbeats(sent) if !sent.is_empty() => {
            let n = sent.len();
            format!("{who} has sent {n} heartbeats. Every other server does the same, but that is not drawn.")
        }
        _ => match focus.record.protocol.detector {
            Detector::Swim(_) => {
                format!("Each server probes one other at a time. Only messages about {who} are drawn.")
            }
            _ => format!("Every server sends heartbeats to all the others. Only {who}’s are drawn."),
        },
    }
}

/// Returns how long all running servers took to learn of the subject's latest crash, once they have.
fn detection_time(focus: Focus) -> Option<String> {
    let crash = focus.record.views.crashes.iter().rfind(|it| it.replica == focus.subject && it.at <= focus.at)?;
    let tally = focus.tally();
    let known = crash.known.filter(|known| crash.at < *known && *known <= focus.at && tally.count == tally.total)?;
    Some(seconds(known - crash.at, 1))
}

fn describe_probe(probe: &Probe, focus: Focus) -> String {
    let by = name(probe.by);
    let who = name(probe.about);
    let helpers = server_list(&probe.helpers(focus.at));
    match (probe.end <= focus.at, probe.is_answered) {
        (false, _) if helpers.is_empty() => format!("{by} pings {who}, and waits for an ack."),
        (false, _) => format!("{by} has no ack yet, so it asks {helpers} to ping {who}."),
        (true, true) if helpers.is_empty() => format!("{by} pinged {who} and got an ack."),
        (true, true) => format!("{by} asked {helpers} to ping {who} too, and got an ack in time."),
        (true, false) => format!("{by} got no ack from {who} in time."),
    }
}

/// Describes the picture for a screen reader.
pub fn description(focus: Focus) -> String {
    let who = name(focus.subject);
    let state = if focus.is_subject_down() { "has crashed" } else { "is running" };
    let mut sentences = vec![format!("{} servers watch each other", focus.record.protocol.n), format!("{who} {state}")];
    let listed = |what: &str, is_listed: &dyn Fn(u8) -> bool| {
        let servers: Vec<u8> = focus.observers().filter(|observer| is_listed(*observer)).collect();
        (!servers.is_empty()).then(|| format!("{what} {}", server_list(&servers)))
    };
    for (verdict, what) in [
        (WatchVerdict::Alive, "It is thought alive by"),
        (WatchVerdict::Suspected, "It is suspected by"),
        (WatchVerdict::Dead, "It is declared dead by"),
        (WatchVerdict::FalsePositive, "It is wrongly declared dead by"),
    ] {
        sentences.extend(listed(what, &|observer| focus.verdict(observer) == Some(verdict)));
    }
    sentences.extend(listed("It is cut off from", &|observer| focus.faults.is_cut([observer, focus.subject])));
    sentences.extend(listed("Other crashed servers:", &|observer| focus.faults.is_down(observer)));
    sentences.extend(own_doubts(focus));
    sentences.join(". ") + "."
}
