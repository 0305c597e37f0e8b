//! Live mode of the Raft lab: Ana writes 1, 2, 3, … to the leader, Ben reads after each write, and the user can disable
//! safety rules.

use std::collections::BTreeMap;

use faultline_model::closed_loop::{Phase, play};
use faultline_model::history::Value;
use faultline_model::leadership::leadership_intervals;
use faultline_model::protocols::raft::{AppendResult, Message, Raft, Role, SafetyRule, SafetyRules};
use faultline_model::tick::Tick;
use faultline_model::trace::Trace;

use super::settings::RaftConfig;
use crate::lab_kit::live::{
    Band, Bubble, ClientResult, ClientSlot, ClusterLayout, Goal, GoalContext, LiveLab, LiveStrings, LiveViewModel,
    LogRecorder, LogState, MessageGlyph, OpStatus, OpToExplain, Participant, READ_WRITE_GUARANTEES, Rect, ValueCard,
    ValueStyle, leader_workload, participant_name, with_clients,
};

/// Number of log entries shown on a wide screen and on a phone.
const N_ENTRIES_SHOWN: (usize, usize) = (6, 5);
/// The client timeout. `PERIOD` is the interval between rounds.
const CLIENT_TIMEOUT: Tick = Tick(40_000);
const PERIOD: Tick = Tick(36_000);
/// The safety rules offered in live mode: URL key, rule, and label in the timeline.
const RULES: [(&str, SafetyRule, &str); 4] = [
    ("majority", SafetyRule::Majority, "majority"),
    ("newest", SafetyRule::NewestLog, "newest log"),
    ("log", SafetyRule::KeepLog, "log"),
    ("vote", SafetyRule::KeepVote, "vote"),
];

impl LiveLab for RaftConfig {
    const STRINGS: &'static LiveStrings = &LiveStrings {
        rows: &["Ana saved", "Ben got", "Leads", "Missing", "You"],
        label: "Ana, Ben and three servers with their logs",
        hint: "The servers choose their leader. Press it to crash it.",
        guarantees: READ_WRITE_GUARANTEES,
        has_wide_marks: false,
        explains_every_result: false,
        time_scale: 1,
    };
    const SETTING_KEYS: &'static [&'static str] = &["majority", "newest", "log", "vote"];
    const GOALS: &'static [Goal] = &[
        Goal {
            title: "",
            text: "Crash the leader. Is anything lost?",
            hint: "Press the server that leads. Then watch who takes over.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |attempt| {
                let is_failover = |(at, server): (Tick, u8)| {
                    let was_leader = attempt.model.panels[0].leader.at(Tick(at.0 - 1)) == Some(&server);
                    let is_served = attempt
                        .results()
                        .any(|result| result.is_read && result.status == OpStatus::Ok && result.invoked > at);
                    was_leader && is_served && !attempt.has_lost_write(at)
                };
                u32::from(attempt.crashes().any(is_failover))
            },
            solution: "do=205 crash r0",
        },
        Goal {
            title: "",
            text: "Take one rule away, and lose a write that was saved.",
            hint: "Switch off “A crash doesn’t erase the log”. Then crash two servers, start them again, and crash the third.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |attempt| u32::from(attempt.has_lost_write(attempt.since)),
            solution: "set=160ms log=off&do=250 crash r1;250 crash r2;254 crash r0;260 restart r1;260 restart r2",
        },
        Goal {
            title: "",
            text: "Put all rules back. Crash two servers, and start them again. What is lost?",
            hint: "While two are down, nothing can be saved. Start one, and go on.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |attempt| u32::from(recovers(attempt)),
            solution: "do=200 crash r1;200 crash r2;300 restart r1;300 restart r2",
        },
    ];

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> LiveViewModel {
        let config = &phases[0].1;
        let rules: Vec<(Tick, SafetyRules)> = phases.iter().map(|(from, config)| (*from, config.rules)).collect();
        let phases: Vec<Phase<Raft>> = phases
            .iter()
            .map(|(from, config)| Phase { from: *from, protocol: config.protocol(), round: leader_workload(PERIOD) })
            .collect();
        let mut logs = LogRecorder::new(config.servers);
        let mut committed_at: BTreeMap<i64, Tick> = BTreeMap::new();
        let setup = with_clients(config.setup(), 2, Tick(6_000), CLIENT_TIMEOUT);
        let run = play(&setup, &phases, until, &mut |snapshot| {
            let replica = snapshot.state;
            let committed = &replica.entries()[..(replica.n_committed() as usize).min(replica.entries().len())];
            // Scan from the newest entry back to the first that was already known to be committed.
            for value in committed.iter().rev().filter_map(|entry| entry.value.as_ref()) {
                let value = Value::number(Some(value));
                if committed_at.contains_key(&value) {
                    break;
                }
                committed_at.insert(value, snapshot.at);
            }
            let leads = snapshot.is_up && matches!(replica.role(), Role::Leader { .. });
            let term = replica.term();
            let values = replica.entries().iter().rev().filter_map(|entry| entry.value.as_ref());
            let entries = LogState::newest(values.map(|value| Value::number(Some(value))));
            let notes = leads.then(|| "leads".to_owned()).into_iter().chain([format!("term {term}")]).collect();
            let log = LogState { is_down: !snapshot.is_up, is_leader: leads, notes, entries };
            let ops = replica.entries().iter().map(|entry| entry.op);
            logs.observe(snapshot.at, snapshot.replica, log, leads.then_some(term), ops);
        });
        let bands = bands(&run.trace, &rules);
        LiveViewModel {
            bands,
            ..logs.into_view_model(run.trace, N_ENTRIES_SHOWN.0, message_glyph, |_| committed_at, explain_result)
        }
    }

    fn layout(&self, model: &LiveViewModel, _: usize, at: Tick, is_tall: bool) -> ClusterLayout {
        cluster_layout(self.servers, model.panels[0].leader.at(at).copied().unwrap_or_default(), is_tall)
    }

    fn explain_settings(&self) -> String {
        match RULES.iter().filter(|(_, rule, _)| !self.rules.has(*rule)).count() {
            0 => "With all rules a saved write is never lost.".to_owned(),
            1 => "One rule is missing. A saved write can be lost.".to_owned(),
            n => format!("{n} rules are missing. A saved write can be lost."),
        }
    }

    fn describe_change(key: &str, value: &str) -> (String, String) {
        let is_on = value == "on";
        let sentence = match (key, is_on) {
            ("majority", false) => "One server is enough now, for a vote and for a write.",
            ("majority", true) => "It takes a majority again.",
            ("newest", false) => "Any server may lead now, even with an old log.",
            ("newest", true) => "Only the newest log may lead again.",
            ("log", false) => "A crash erases the log now.",
            ("log", true) => "A crash no longer erases the log.",
            (_, false) => "After a crash a server forgets its vote now.",
            (_, true) => "A crash no longer erases the vote.",
        };
        let name = RULES.iter().find(|(rule_key, ..)| *rule_key == key).map_or(key, |(_, _, name)| name);
        (sentence.to_owned(), format!("{}{name}", if is_on { "+ " } else { "− " }))
    }
}

/// Returns whether writes resumed without loss, with all rules enabled, after two servers had been down.
fn recovers(attempt: &GoalContext) -> bool {
    let has_all_rules = |at| RULES.iter().all(|(key, ..)| attempt.value_at(at, key) != Some("off"));
    let stalled = attempt.results().find(|result| {
        result.status == OpStatus::Failed && has_all_rules(result.invoked) && attempt.n_down(result.returned) > 1
    });
    stalled.is_some_and(|stalled: &ClientResult| {
        let mut writes = attempt
            .results()
            .filter(|result| !result.is_read && result.invoked > stalled.returned && has_all_rules(result.returned));
        writes.any(|result| result.status == OpStatus::Ok) && !attempt.has_lost_write(stalled.invoked)
    })
}

/// Returns the timeline bands that show the leader and the disabled rules.
fn bands(trace: &Trace<Raft>, rules: &[(Tick, SafetyRules)]) -> Vec<Band> {
    let interval = |interval: &faultline_model::leadership::LeadershipInterval| Band {
        row: 2,
        from: interval.from,
        to: interval.to,
        text: format!("{} term {}", participant_name(Participant::Server(interval.replica)), interval.term),
        is_fault: false,
    };
    let mut bands: Vec<Band> = leadership_intervals(trace).iter().map(interval).collect();
    // Where two leaders overlap, show the newer one.
    for index in 1..bands.len() {
        let from = bands[index].from;
        if bands[index - 1].to.is_none_or(|to| to > from) {
            bands[index - 1].to = Some(from);
        }
    }
    for (index, (from, enabled)) in rules.iter().enumerate() {
        let missing: Vec<&str> =
            RULES.iter().filter(|(_, rule, _)| !enabled.has(*rule)).map(|(_, _, name)| *name).collect();
        if !missing.is_empty() {
            let to = rules.get(index + 1).map(|(to, _)| *to);
            bands.push(Band { row: 3, from: *from, to, text: missing.join(", "), is_fault: true });
        }
    }
    bands
}

/// Returns the glyph for a message between servers, and whether the message is part of a write.
fn message_glyph(message: &Message) -> Option<(MessageGlyph, bool)> {
    match message {
        Message::Append { entries, .. } => {
            let value = entries.iter().rev().find_map(|entry| entry.value.as_ref());
            Some(match value {
                Some(value) => (
                    MessageGlyph::Value(ValueCard { value: Value::number(Some(value)), style: ValueStyle::Latest }),
                    true,
                ),
                None if entries.is_empty() => return None,
                None => (MessageGlyph::Request, false),
            })
        }
        Message::Appended { reply: AppendResult::Stored, .. } => Some((MessageGlyph::Ack, true)),
        Message::Ask { .. } => Some((MessageGlyph::Request, false)),
        Message::Vote { is_yes, .. } => Some((if *is_yes { MessageGlyph::Ack } else { MessageGlyph::Nack }, false)),
        _ => None,
    }
}

fn explain_result((result, at, lost_at): OpToExplain, logs: &LogRecorder) -> String {
    let value = result.value();
    let leader = |at| participant_name(Participant::Server(logs.leader_at(at)));
    if let Some(lost_at) = lost_at {
        return format!(
            "{} leads now, and does not have the {value}. So it is gone, though Ana was told that it is saved.",
            leader(lost_at)
        );
    }
    match (result.is_read, result.status) {
        (true, OpStatus::Ok) => format!("{} leads, and gave Ben the newest value, {value}.", leader(at)),
        (true, OpStatus::Anomaly) => format!("{} leads without the {}, so Ben got {value}.", leader(at), result.newest),
        (true, OpStatus::Failed) => "Ben got no answer: no leader could reach a majority in time.".to_owned(),
        (false, OpStatus::Failed) => {
            format!("Ana’s {value} is not confirmed: no leader could reach a majority in time. Nothing older is lost.")
        }
        (false, _) => format!("Two of three servers have the {value}, so {} told Ana that it is saved.", leader(at)),
    }
}

/// Lays out the cluster: clients on the left, a row per server's log, and replication links on the right.
fn cluster_layout(n: u8, leader: u8, is_tall: bool) -> ClusterLayout {
    let mut layout = ClusterLayout {
        is_narrow: is_tall,
        n_cards: if is_tall { N_ENTRIES_SHOWN.1 } else { N_ENTRIES_SHOWN.0 },
        ..ClusterLayout::default()
    };
    let (ana, ben, leader_node) = (Participant::Client(0), Participant::Client(1), Participant::Server(leader));
    let n_servers = f64::from(n);
    if is_tall {
        let (step, height) = if n <= 3 { (70.0, 56.0) } else { (212.0 / n_servers, 212.0 / n_servers - 8.0) };
        layout.size = (390.0, 344.0);
        layout.clients = vec![
            Some(ClientSlot {
                at: (36.0, 36.0),
                scale: 0.72,
                bubble: Bubble::new((82.0, 10.0), (158.0, 50.0), 17.0, (70.0, 35.0)),
            }),
            Some(ClientSlot {
                at: (36.0, 308.0),
                scale: 0.72,
                bubble: Bubble::new((82.0, 284.0), (158.0, 50.0), 17.0, (70.0, 309.0)),
            }),
        ];
        let y = |server: u8| 172.0 + (f64::from(server) - (n_servers - 1.0) / 2.0) * step;
        layout.servers = (0..n).map(|server| Rect::new((203.0, y(server)), (266.0, height))).collect();
        layout.ports = vec![(364.0, 35.0), (364.0, 309.0)];
        layout.stems = "M240 35H364M240 309H364";
        let to = y(leader);
        layout.add_link(ana, leader_node, [(364.0, 35.0), (372.0, 60.0), (374.0, to - 9.0), (336.0, to - 9.0)], false);
        layout.add_link(
            ben,
            leader_node,
            [(364.0, 309.0), (372.0, 284.0), (374.0, to + 9.0), (336.0, to + 9.0)],
            false,
        );
        for (one, other) in pairs(n) {
            let out = 70.0 - 36.0 * f64::from(other - one);
            let shift = 8.0 - 16.0 * f64::from(u8::from(other - one > 1));
            let (a, b) = (y(one) + shift, y(other) - shift);
            layout.add_link(
                Participant::Server(one),
                Participant::Server(other),
                [(70.0, a), (out, a), (out, b), (70.0, b)],
                true,
            );
        }
        return layout;
    }
    let (step, height) = if n <= 3 { (121.0, 86.0) } else { (350.0 / n_servers, 350.0 / n_servers - 10.0) };
    layout.size = (900.0, 358.0);
    layout.clients = vec![
        Some(ClientSlot {
            at: (92.0, 126.0),
            scale: 0.98,
            bubble: Bubble::new((14.0, 12.0), (156.0, 62.0), 21.0, (92.0, 83.0)),
        }),
        Some(ClientSlot {
            at: (92.0, 304.0),
            scale: 0.98,
            bubble: Bubble::new((14.0, 190.0), (156.0, 62.0), 21.0, (92.0, 261.0)),
        }),
    ];
    let y = |server: u8| 179.0 + (f64::from(server) - (n_servers - 1.0) / 2.0) * step;
    layout.servers = (0..n).map(|server| Rect::new((474.0, y(server)), (440.0, height))).collect();
    layout.ports = vec![(152.0, 130.0), (152.0, 308.0)];
    let to = y(leader);
    layout.add_link(ana, leader_node, [(152.0, 130.0), (206.0, 130.0), (200.0, to - 12.0), (254.0, to - 12.0)], false);
    layout.add_link(ben, leader_node, [(152.0, 308.0), (206.0, 308.0), (200.0, to + 14.0), (254.0, to + 14.0)], false);
    for (one, other) in pairs(n) {
        let out = 694.0 + 96.0 + 132.0 * f64::from(other - one - 1).min(1.3);
        let shift = if other - one > 1 { -14.0 } else { 11.0 };
        let (a, b) = (y(one) + shift, y(other) - shift);
        layout.add_link(
            Participant::Server(one),
            Participant::Server(other),
            [(694.0, a), (out, a), (out, b), (694.0, b)],
            true,
        );
    }
    layout
}

/// Returns all unordered pairs of `n` servers.
fn pairs(n: u8) -> impl Iterator<Item = (u8, u8)> {
    (0..n).flat_map(move |one| (one + 1..n).map(move |other| (one, other)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_run_cache};

    #[test]
    fn each_goal_needs_its_solution() {
        check_goals::<RaftConfig>();
    }

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<RaftConfig>();
    }
}
