//! The Raft lab's live run: Ana writes 1, 2, 3, … to the leader and Ben reads after each write. In a run from given
//! logs they take turns to write instead, so that the logs stay short.

use std::fmt::Write;
use std::rc::Rc;

use faultline_lab_kit::cluster::{
    Band, ClientHistory, ClusterLab, Counter, LiveStrings, MessageGlyph, Notation, Panel, READ_WRITE_GUARANTEES,
    REFUSED, RunViewModel, client_history, explain_from_facts, leader_workload, trace_hops, with_clients,
};
use faultline_model::analysis::explain::{Elections, RunFacts};
use faultline_model::analysis::leadership::leadership_intervals_in;
use faultline_model::protocols::raft::{Raft, SafetyRules};
use faultline_model::sim::closed_loop::{Phase, Request, Round, play};
use faultline_model::sim::trace::Trace;
use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_viz::cluster::view_model::LabData;
use faultline_viz::names::Names;

use super::history::ClusterHistory;
use super::narration::{self, name};
use crate::settings::RaftConfig;

const CLIENT_TIMEOUT: Tick = Tick::from_millis(40);
/// The interval between rounds of requests.
const PERIOD: Tick = Tick::from_millis(36);
/// In a run from given logs, the think time before the first write, which leaves time for an election, and before each
/// later write.
const FIRST_PAUSE: Tick = Tick::from_millis(50);
const PAUSE: Tick = Tick::from_millis(18);
/// The row of the history chart that shows the leaders.
const LEADER_ROW: u8 = 2;

impl ClusterLab for RaftConfig {
    const COUNTERS: &'static [Counter] = super::goals::COUNTERS;

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> RunViewModel {
        let config = &phases[0].1;
        let phase = |from, current: &Self, pause| {
            // The size of the cluster cannot change during a run.
            let protocol = Raft { n: config.servers, initial_logs: config.logs.clone(), ..current.protocol() };
            Phase { from, protocol, round: workload(config, pause) }
        };
        let first = config.logs.as_ref().map(|_| phase(Tick::ZERO, config, FIRST_PAUSE));
        let phases: Vec<_> =
            first.into_iter().chain(phases.iter().map(|(from, current)| phase(*from, current, PAUSE))).collect();

        let setup = with_clients(config.setup(), 2, Tick::from_millis(6), CLIENT_TIMEOUT);
        let mut history = ClusterHistory::new(&phases[0].protocol, &setup);
        let raft = config.protocol();
        let mut elections = Elections::default();
        let run = play(&setup, &phases, until, &mut |snapshot| {
            history.observe(&raft, snapshot.at, snapshot.replica, snapshot.state, snapshot.is_up);
            elections.observe(snapshot);
        });
        history.add_notes(&run.trace);

        let trace = Rc::new(run.trace);
        let facts = Rc::new(RunFacts::from_live(trace.clone(), &phases, elections));
        view_model(trace, facts, Rc::new(history))
    }

    const STRINGS: &'static LiveStrings = &LiveStrings {
        rows: &["Ana", "Ben", "Leader", "You"],
        label: "The servers and their logs",
        hint: "The ring on each follower is its election timer. A heartbeat resets it.",
        guarantees: READ_WRITE_GUARANTEES,
        has_wide_marks: false,
        explains_every_result: false,
        time_scale: 1,
    };

    fn explain_settings(&self) -> String {
        if self.rules == SafetyRules::ALL {
            "With every rule on, Raft never loses an acknowledged write."
        } else {
            "With a rule switched off, an acknowledged write can be lost."
        }
        .to_owned()
    }

    fn describe_change(key: &str, value: &str) -> (String, String) {
        let RuleWords { label, off, on } = rule_words(key);
        let (effect, sign) = if value == "on" { (on, "+") } else { (off, "−") };
        // The simulator keeps the old rules while a request is pending.
        (format!("From the next request on, {effect}"), format!("{sign} {label}"))
    }

    fn report_details(&self, model: &RunViewModel, now: Tick) -> String {
        server_report(self, model, now)
    }
}

/// A safety rule's short name, and the effects of switching it off and on.
struct RuleWords {
    label: &'static str,
    off: &'static str,
    on: &'static str,
}

/// Returns the label of a safety rule's setting, and what switching it off or on means.
fn rule_words(key: &str) -> RuleWords {
    match key {
        "majority" => RuleWords {
            label: "majority",
            off: "one server is enough to win an election or commit an entry.",
            on: "elections and commits need a majority again.",
        },
        "newest" => RuleWords {
            label: "up to date",
            off: "servers vote for a candidate even if its log is out of date.",
            on: "servers vote only for an up-to-date log again.",
        },
        "own" => RuleWords {
            label: "current term",
            off: "a leader commits any entry that a majority holds, even from an earlier term.",
            on: "a leader commits only via entries of its own term again.",
        },
        "first" => RuleWords {
            label: "commit first",
            off: "the leader acknowledges a write before it is committed.",
            on: "the leader acknowledges only committed writes again.",
        },
        "match" => RuleWords {
            label: "check",
            off: "followers append entries without the consistency check.",
            on: "followers check the preceding entry again.",
        },
        "log" => {
            RuleWords { label: "log", off: "a crash erases the server’s log.", on: "the log survives a crash again." }
        }
        _ => RuleWords {
            label: "vote",
            off: "a crash erases the server’s term and vote.",
            on: "the term and vote survive a crash again.",
        },
    }
}

/// Returns a round of requests. `pause` is the think time before Ana's write in a run from given logs.
fn workload(config: &RaftConfig, pause: Tick) -> Round {
    let mut round = leader_workload(PERIOD);
    if let (Some(_), [ana, ben]) = (&config.logs, &mut round.turns[..]) {
        ana.pause = pause;
        ben.pause = PAUSE;
        ben.request = Request::Count;
    }
    round
}

fn view_model(trace: Rc<Trace<Raft>>, facts: Rc<RunFacts>, history: Rc<ClusterHistory>) -> RunViewModel {
    let ClientHistory { ops, results, requests, speech, .. } = client_history(&facts, 0, 2, |client| client, &REFUSED);

    // A live run shows the heartbeats, which reset the election timers.
    let hops = trace_hops(&*trace, Notation::counting_from(0));
    let panel = Panel {
        hops: hops.filter(|hop| !hop.is_routine || hop.glyph == MessageGlyph::Heartbeat).collect(),
        servers: history.server_views(),
        leader: history.leader(),
        requests,
        speech,
        labels: narration::labels(&history),
        narration: narration::narrate(&trace, &history),
        facts: Some(facts.clone()),
        lab_data: LabData::new(history.clone()),
        ..Panel::default()
    };
    let bands = leader_bands(&trace);
    let model = RunViewModel::new(vec![panel], Vec::new(), vec![trace.clone()]);
    RunViewModel {
        results,
        bands,
        explain: explain_from_facts(facts, Names::LETTERS, ops, move |result| {
            narration::success(result, &trace.operations[result.op], &history)
        }),
        ..model
    }
}

/// Returns a band for each leader's term, and one for each gap between two leaders.
fn leader_bands(trace: &Trace<Raft>) -> Vec<Band> {
    let mut bands = Vec::<Band>::new();
    let mut led_until = Some(Tick::ZERO);
    let gap = |from, to| Band { row: LEADER_ROW, from, to, text: "none".to_owned(), short_text: None, is_fault: true };
    for interval in leadership_intervals_in(trace) {
        match (led_until.filter(|until| *until < interval.from), bands.last_mut()) {
            (Some(until), _) => bands.push(gap(until, Some(interval.from))),
            // Where two leaders overlap, show the newer one.
            (None, Some(last)) => last.to = Some(interval.from),
            (None, None) => {}
        }
        let text = format!("{}, term {}", name(interval.replica), interval.term);
        let short_text = Some(name(interval.replica).to_owned());
        bands.push(Band { row: LEADER_ROW, from: interval.from, to: interval.to, text, short_text, is_fault: false });
        led_until = interval.to;
    }
    bands.extend(led_until.map(|until| gap(until, None)));
    bands
}

/// Returns the servers' part of a live run's report: the narration, and each server's log at `until`.
fn server_report(config: &RaftConfig, model: &RunViewModel, until: Tick) -> String {
    let narration = &model.panels[0].narration;
    let mut text = "Servers:\n".to_owned();
    for (at, sentence) in narration.times().filter_map(|at| narration.entry_at(at)).filter(|(_, text)| !text.is_empty())
    {
        let _ = writeln!(text, "  {}: {}", at.compact(), strip_terms(sentence));
    }
    let Some(history) = ClusterHistory::of(model) else {
        return text;
    };
    for (server, state) in (0..config.servers).filter_map(|server| Some((server, history.state(server, until)?))) {
        let terms: Vec<String> =
            (1..=state.log_len).filter_map(|index| Some(state.entry(index)?.0.to_string())).collect();
        let server = name(server);
        let term = state.term;
        let commit_index = state.commit_index;
        let _ = writeln!(text, "{server}: term {term}, log ends [{}], commit index {commit_index}", terms.join(" "));
    }
    text
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::cluster::{ClusterPicture, Participant};
    use faultline_lab_kit::scenario::SimConfig;
    use faultline_lab_kit::scenario::live_params::phases;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_lab_tests::run_cache::check_run_cache;

    use super::*;

    fn config(more: &str) -> RaftConfig {
        RaftConfig::from_query(&format!("{}{more}", RaftConfig::LIVE_QUERY)).0
    }

    #[test]
    fn the_sentence_about_a_first_commit_ends_with_the_next_commit() {
        let until = Tick(3_000_000);
        let model = RaftConfig::simulate(&phases(&config("100+crash+r0")), until);
        let narration = &model.panels[0].narration;
        assert!(narration.times().any(|at| narration.at(at).is_some_and(|text| text.contains("commit index"))));
        assert_eq!(narration.at(until).map(String::as_str), Some(""));
    }

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<RaftConfig>();
    }

    #[test]
    fn an_election_is_narrated_in_order() {
        let (config, until) = (config("160 crash r0"), Tick(300_000));
        let report = server_report(&config, &RaftConfig::simulate(&phases(&config), until), until);
        let parts =
            ["election timeout expires", "becomes a candidate in term 2", "votes for", "wins the election with 2 of 3"];
        let positions = parts.map(|part| report.find(part).unwrap_or_else(|| panic!("no `{part}` in\n{report}")));
        assert!(positions.is_sorted(), "{report}");
    }

    #[test]
    fn a_write_that_returns_with_a_later_leader_is_not_lost() {
        // With the majority rule off, the isolated C elects itself without the latest writes. Then A takes over again.
        let is_lost = |more: &str| {
            let config = config(&format!(
                "100 partition r2 | r0 r1;140 crash r2;190 restart r2;191 stand r2{more}&set=185ms majority=off"
            ));
            let model = RaftConfig::simulate(&phases(&config), Tick(400_000));
            model.results.iter().any(|result| result.returned < Tick(190_000) && result.lost_at.is_some())
        };
        assert!(is_lost(""));
        assert!(!is_lost(";240 crash r2;240 crash r0;250 stand r1"));
    }

    #[test]
    fn a_client_stays_wired_to_the_stale_leader_that_it_asked() {
        let query = "live=131ms&logs=-;-;-;-;-&beat=8ms&wait=20ms&spread=16ms&lat=4ms&seed=22&do=72.1 partition r0 | r1 r2 r3 r4";
        let (config, at) = (RaftConfig::from_query(query).0, Tick(131_000));
        let model = RaftConfig::simulate(&phases(&config), at);
        assert_eq!(model.panels[0].leader.at(at), Some(&4));
        assert!(
            config.layout(&model, 0, at, false).find_link(Participant::Client(1), Participant::Server(0)).is_some()
        );
    }
}
