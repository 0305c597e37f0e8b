//! Live mode of the single-leader lab: Ana writes 1, 2, 3 and so on to the current leader, and Ben reads after each
//! write.
//!
//! With asynchronous replication the leader ships its log in batches, so a crash loses the entries that it has not sent
//! yet.

use faultline_model::closed_loop::{Phase, play};
use faultline_model::history::Value;
use faultline_model::protocols::single_leader::{Batched, Message, WithOptions};
use faultline_model::tick::Tick;
use std::collections::BTreeMap;

use super::layout::{N_CARDS, cluster_layout};
use super::settings::LeaderConfig;
use crate::lab_kit::live::{
    ClientResult, ClusterLayout, Counter, LiveLab, LiveStrings, LiveViewModel, LogRecorder, LogState, MessageGlyph,
    OpStatus, OpToExplain, Participant, READ_WRITE_GUARANTEES, ValueCard, ValueStyle, leader_workload,
    participant_name, trace_fingerprint, with_clients,
};
use crate::viz::cluster::cast::Cast;
use crate::viz::cluster::labels::{Anchor, Label, Term, Tone};
use crate::viz::cluster::view_model::AnyTrace;

/// Batching interval of asynchronous replication.
const BATCH: Tick = Tick(24_000);
const CLIENT_TIMEOUT: Tick = Tick(30_000);
/// Time between rounds of one write and one read.
const PERIOD: Tick = Tick(30_000);

const FAILOVER: Term = Term { text: "failover", id: "failover", tone: Tone::Highlight };

impl LiveLab for LeaderConfig {
    const STRINGS: &'static LiveStrings = &LiveStrings {
        rows: &["Ana saved", "Ben got", "You"],
        label: "Ana, Ben, the leader and its followers",
        hint: "The leader accepts every write and replicates it to its followers. Press a server to crash it.",
        guarantees: READ_WRITE_GUARANTEES,
        has_wide_marks: false,
        explains_every_result: false,
        time_scale: 1,
    };
    const COUNTERS: &'static [Counter] = &[
        ("lost_writes", |attempt| u32::from(attempt.has_lost_write(attempt.since))),
        ("safe_failovers", |attempt| {
            let is_survived = |(at, server): (Tick, u8)| {
                let panel = &attempt.model.panels[0];
                let was_leader = panel.leader.at(Tick(at.0 - 1)) == Some(&server);
                let accepts_writes = attempt
                    .results()
                    .any(|result| !result.is_read && result.status == OpStatus::Ok && result.invoked > at);
                let waits_at = |at| attempt.value_at(at, "acks").is_some_and(|acks| acks != "0");
                let has_safe_write = attempt.results().any(|result| {
                    !result.is_read
                        && result.status == OpStatus::Ok
                        && waits_at(result.invoked)
                        && result.returned <= at
                });
                was_leader && accepts_writes && has_safe_write && waits_at(at) && !attempt.has_lost_write(at)
            };
            u32::from(attempt.crashes().any(is_survived))
        }),
        ("timeouts_with_a_leader", |attempt| {
            let is_refused = |result: &&ClientResult| !result.is_read && result.status == OpStatus::Failed;
            let has_leader = |at: Tick| {
                let panel = &attempt.model.panels[0];
                let leader = panel.leader.at(at).and_then(|leader| panel.servers.get(usize::from(*leader)));
                leader.and_then(|server| server.at(at)).is_some_and(|server| !server.is_down)
            };
            u32::from(
                attempt
                    .results()
                    .filter(is_refused)
                    .any(|result| has_leader(result.invoked) && has_leader(result.returned)),
            )
        }),
    ];

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> LiveViewModel {
        let config = &phases[0].1;
        let switches = phases.windows(2).filter(|pair| pair[0].1.acks == 0 && pair[1].1.acks > 0);
        let switches: Vec<Tick> = switches.map(|pair| pair[1].0).collect();
        let phases: Vec<Phase<WithOptions<Batched>>> =
            phases.iter().map(|(from, config)| config.phase(*from)).collect();
        let mut logs = LogRecorder::with_initial_leader(config.followers + 1, config.failover.fencing);
        let setup = with_clients(config.setup(), 2, Tick(6_000), CLIENT_TIMEOUT);
        let run = play(&setup, &phases, until, &mut |moment| {
            let replica = &moment.state.inner;
            let term = replica.leads().filter(|_| moment.is_up).map(|term| term.number);
            let entries = LogState::newest(replica.newest_entries().map(|entry| Value::number(entry.value.as_ref())));
            let notes = vec![if term.is_some() { "leader" } else { "follower" }.to_owned()];
            let log = LogState { is_down: !moment.is_up, is_leader: term.is_some(), notes, entries };
            logs.observe(moment.at, moment.replica, log, term, replica.entries().map(|(entry, _)| entry.op));
        });
        // An entry in the leader's log counts as committed unless another leader takes over.
        let committed = |results: &[ClientResult]| {
            let writes = results.iter().filter(|result| !result.is_read);
            // `collect` would link a sort.
            let mut times = BTreeMap::new();
            times.extend(writes.filter_map(|write| Some((write.values[0]?, write.invoked))));
            times
        };
        let config = config.clone();
        let explain = move |op: OpToExplain, logs: &LogRecorder| explain(op, logs, &config);
        with_late_switches(
            with_failovers(logs.into_view_model(run.trace, N_CARDS, glyph, committed, explain)),
            &switches,
        )
    }

    fn hash_traces(traces: &[AnyTrace]) -> String {
        trace_fingerprint::<WithOptions<Batched>>(&*traces[0])
    }

    fn layout(&self, view_model: &LiveViewModel, _: usize, at: Tick, is_tall: bool) -> ClusterLayout {
        let leader = view_model.panels[0].leader.at(at).copied().unwrap_or_default();
        cluster_layout(&Cast::live(self.followers + 1, &[leader; 2]), &[leader], is_tall)
    }

    fn explain_settings(&self) -> String {
        match self.acks {
            0 if !self.has_failover => "Asynchronous: the leader acknowledges at once. Failover is off.".to_owned(),
            0 if self.followers == 1 && self.failover.majority => {
                "Asynchronous, and no failover: one server of two is not a majority.".to_owned()
            }
            0 => "Asynchronous: the leader acknowledges at once, and replicates later.".to_owned(),
            _ if self.followers == 1 && self.failover.majority => {
                "Synchronous: every follower must confirm. No failover: one server of two is not a majority.".to_owned()
            }
            acks if acks < self.followers => {
                format!(
                    "Semi-synchronous: an acknowledged write is on {} servers, and survives if one of them leads next.",
                    acks + 1
                )
            }
            _ => "Synchronous: every follower must confirm, so after one crash every write times out.".to_owned(),
        }
    }

    fn describe_change(_: &str, value: &str) -> (String, String) {
        let sentence = match value {
            "0" => "Replication is now asynchronous: the leader acknowledges each write at once.".to_owned(),
            "1" => "From now on, a leader waits for one follower before it acknowledges a write.".to_owned(),
            n => format!("From now on, a leader waits for {n} followers before it acknowledges a write."),
        };
        (sentence, format!("Sync = {value}"))
    }
}

impl LeaderConfig {
    fn phase(&self, from: Tick) -> Phase<WithOptions<Batched>> {
        let WithOptions { inner, options } = self.protocol();
        let inner = Batched { inner, pause: if self.acks == 0 { BATCH } else { Tick::ZERO } };
        Phase { from, protocol: WithOptions { inner, options }, round: leader_workload(PERIOD) }
    }
}

/// Labels each failover, and narrates its cause.
fn with_failovers(mut model: LiveViewModel) -> LiveViewModel {
    let panel = &mut model.panels[0];
    let times: Vec<Tick> = panel.leader.times().filter(|at| *at > Tick::ZERO).collect();
    for (nth, &at) in times.iter().enumerate() {
        let (Some(&old), Some(&new)) = (panel.leader.at(Tick(at.0 - 1)), panel.leader.at(at)) else { continue };
        let is_down = panel.servers[usize::from(old)].at(at).is_some_and(|server| server.is_down);
        let [old_name, new_name] = [old, new].map(|server| participant_name(Participant::Server(server)));
        let cause = match is_down {
            true => format!("{old_name} has crashed"),
            false => format!("{old_name} is running, but a follower did not hear from it before the timeout"),
        };
        panel.narration.restate(at, format!("{cause}, so {new_name} was elected leader: a failover."));
        panel.labels.push(at, vec![Label { term: &FAILOVER, anchor: Anchor::Server(new) }]);
        if times.get(nth + 1).is_none_or(|next| *next > at + PERIOD) {
            panel.labels.push(at + PERIOD, Vec::new());
        }
    }
    model
}

/// Explains the losses that one of the `switches` to synchronous replication came too late to prevent.
fn with_late_switches(model: LiveViewModel, switches: &[Tick]) -> LiveViewModel {
    let is_late = |write: &ClientResult| switches.iter().any(|at| write.invoked < *at && Some(*at) <= write.lost_at);
    let (are_late, explain): (Vec<bool>, _) = (model.results.iter().map(is_late).collect(), model.explain.clone());
    let explain = move |nth| {
        explain(nth) + if are_late[nth] { " Replication was still asynchronous when Ana sent it." } else { "" }
    };
    LiveViewModel { explain: std::rc::Rc::new(explain), ..model }
}

/// Returns the glyph of a message between replicas, and whether it is part of a write.
fn glyph(message: &Message) -> Option<(MessageGlyph, bool)> {
    let card = |value: Option<&Value>| {
        MessageGlyph::Value(ValueCard { value: Value::number(value), style: ValueStyle::Latest })
    };
    match message {
        Message::Append { entries, .. } => Some((card(entries.last()?.value.as_ref()), true)),
        Message::Appended { .. } => Some((MessageGlyph::Ack, true)),
        Message::Canvass { .. } => Some((MessageGlyph::Request, false)),
        Message::Position { .. } => Some((MessageGlyph::Ack, false)),
        _ => None,
    }
}

fn explain((response, server, at, lost_at): OpToExplain, logs: &LogRecorder, config: &LeaderConfig) -> String {
    let value = response.value();
    let name = participant_name(Participant::Server(server));
    // A failover can happen while the reply is on its way.
    let subject = |article: &str| match logs.leader_at(at) == server {
        true => format!("{article} leader, {name},"),
        false => name.to_owned(),
    };
    if let Some(lost_at) = lost_at {
        let new = participant_name(Participant::Server(logs.leader_at(lost_at)));
        return format!("{name} acknowledged the {value} before {new} had it. {new} took over, so the write is lost.");
    }
    if let Some(explanation) = response.explain_older_value() {
        return explanation;
    }
    match (response.is_read, response.status) {
        (true, OpStatus::Ok) if value > response.newest => {
            format!("Ben got {value}: that write timed out, but {} had stored it.", subject("the"))
        }
        (true, OpStatus::Ok) => format!("{} gave Ben the latest value: {value}.", subject("The")),
        (true, OpStatus::Anomaly) => format!(
            "The server that answered Ben did not have the {}, so he got {value}: a stale read.",
            response.newest
        ),
        (true, OpStatus::Failed) => "Ben’s read timed out: he sent it to a leader that did not answer.".to_owned(),
        (false, OpStatus::Failed) => {
            format!("Ana’s write of {value} timed out: {}", timeout_cause(value, at, logs, config))
        }
        (false, _) if logs.state(server, at).is_some_and(|state| state.is_down) => {
            format!("{name} acknowledged Ana’s write of {value} just before it crashed.")
        }
        (false, _) => format!("{} acknowledged Ana’s write of {value}.", subject("The")),
    }
}

/// Says why the write of `value` got no answer by `at`.
fn timeout_cause(value: i64, at: Tick, logs: &LogRecorder, config: &LeaderConfig) -> String {
    let asked = logs.leader_at(at - CLIENT_TIMEOUT);
    let name = participant_name(Participant::Server(asked));
    let was_down = |at| logs.state(asked, at).is_some_and(|state| state.is_down);
    let is_stored = logs.state(asked, at).is_some_and(|state| state.entries.contains(&value));
    match (is_stored, was_down(at) || was_down(at - CLIENT_TIMEOUT)) {
        (true, false) => format!("{name} stored it, but too few followers confirmed it. A timeout does not undo it."),
        (true, true) => format!("{name} stored it, but crashed before it answered. A timeout does not undo it."),
        (false, true) if was_down(at) && logs.leader_at(at) == asked => {
            let why = if !config.has_failover {
                "Failover is off, so no follower takes over."
            } else if config.failover.majority && !logs.is_majority_running(at) {
                "Too few servers are running for a majority vote."
            } else {
                "No follower has been elected yet."
            };
            format!("the leader, {name}, was down. {why}")
        }
        (false, true) => format!("the leader, {name}, was down."),
        (false, false) => format!("{name} could not accept it as leader in time."),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::check_run_cache;
    use crate::lab_kit::settings::setting::Config;
    use crate::lab_kit::sim::live_params::phases;

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<LeaderConfig>();
    }

    fn simulate(more: &str, until: Tick) -> LiveViewModel {
        let query = format!("live=10ms&lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&{more}");
        LeaderConfig::simulate(&phases(&LeaderConfig::from_query(&query).0), until)
    }

    #[test]
    fn a_timeout_is_explained_by_its_cause() {
        for (more, expected) in [
            ("acks=2&do=20 crash r2", "A stored it, but too few followers confirmed it. A timeout does not undo it."),
            ("acks=2&do=20 crash r2", "that write timed out, but the leader, A, had stored it."),
            ("do=25 crash r0;25 crash r1", "Too few servers are running for a majority vote."),
            ("failover=off&do=25 crash r0;25 crash r1", "Failover is off, so no follower takes over."),
            ("majority=off&do=25 crash r0;25 crash r1;25 crash r2", "No follower has been elected yet."),
            ("do=25 crash r0", "timed out: the leader, A, was down."),
        ] {
            let model = simulate(more, Tick(150_000));
            let sentences: Vec<String> = (0..model.results.len()).map(|index| (model.explain)(index)).collect();
            assert!(sentences.iter().any(|sentence| sentence.ends_with(expected)), "{more}: {sentences:#?}");
        }
    }

    #[test]
    fn a_partitioned_leader_is_called_stale_and_keeps_its_last_value_in_view() {
        let until = Tick(400_000);
        let model = simulate("do=45 partition r0 | r1 r2", until);
        let old = model.panels[0].servers[0].at(until).expect("a state");
        assert_eq!(old.notes, ["stale leader"]);
        assert!(old.cards[0].is_some(), "{old:?}");
    }

    #[test]
    fn the_summary_follows_the_failover_settings() {
        for (query, end) in [
            ("followers=1", "is not a majority."),
            ("followers=1&majority=off", "and replicates later."),
            ("failover=off", "Failover is off."),
        ] {
            assert!(LeaderConfig::from_query(query).0.explain_settings().ends_with(end), "{query}");
        }
    }

    #[test]
    fn a_write_during_a_failover_names_its_server_and_is_lost_unless_the_new_leader_gets_it() {
        let until = Tick(250_000);
        for cut_ms in 30..90 {
            let model = simulate(&format!("do={cut_ms} partition r0 | r1 r2"), until);
            let panel = &model.panels[0];
            let successor = usize::from(*panel.leader.at(until).expect("a leader"));
            for (index, write) in model.results.iter().enumerate() {
                if write.is_read || write.status != OpStatus::Ok {
                    continue;
                }
                let holds = |server: usize, at: Tick| {
                    let cards = &panel.servers[server].at(at).expect("a state").cards;
                    cards.iter().flatten().any(|card| Some(card.value) == write.values[0])
                };
                let sentence = (model.explain)(index);
                let named = usize::from(sentence.trim_start_matches("The leader, ").as_bytes()[0] - b'A');
                assert!(holds(named, write.returned), "cut at {cut_ms}: {sentence}");
                let survives = panel.servers[successor].times().any(|at| holds(successor, at));
                assert_eq!(write.lost_at.is_none(), survives, "cut at {cut_ms}: {sentence}");
            }
        }
    }

    #[test]
    fn a_write_is_lost_if_it_survives_one_failover_but_not_the_next() {
        let until = Tick(345_000);
        let model = simulate("followers=5&do=156.1 crash r0;156.2 partition r1 | r2", until);
        let lost = model.results.iter().filter(|result| result.lost_at.is_some());
        assert_eq!(lost.filter_map(|write| write.values[0]).collect::<Vec<_>>(), [6, 8]);
    }

    #[test]
    fn a_write_from_before_the_switch_to_synchronous_says_so() {
        for (switch, is_late) in [("43.05ms", true), ("90ms", false)] {
            let query = format!(
                "live=120ms&lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&do=43.1+crash+r0&set={switch}+acks=2"
            );
            let text =
                crate::lab_kit::live::live_summary(&LeaderConfig::from_query(&query).0).expect("a live run").text;
            assert_eq!(text.contains("still asynchronous"), is_late, "{text}");
        }
    }
}
