//! The CAP lab's main live run: Ana writes 1, 2, 3 and so on, and Ben reads after each write.
//!
//! Both systems get each request at the same moment, because a request has a fixed slot that is longer than the client's
//! timeout.

use std::rc::Rc;

use faultline_lab_kit::cluster::{
    ClientResult, CompletedOp, Expression, MessageGlyph, MessageHop, Notation, OpStatus, Panel, Participant,
    RunViewModel, Speech, TimeSeries, ValueStyle, client_history, participant_name, single_value_server, trace_hops,
    with_clients,
};
use faultline_model::analysis::explain::{Elections, Explainable, RunFacts};
use faultline_model::sim::closed_loop::{Phase, Request, RequestTarget, Round, RoundRequest, play};
use faultline_model::sim::trace::Recording;
use faultline_model::sim::world::Setup;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_viz::cluster::labels::{Term, Tone};
use faultline_viz::cluster::view_model::LabData;
use faultline_viz::names::Names;
use faultline_viz::narration::NarratedProtocol;
use faultline_viz::wording::{Narrate, Wording};

use super::SystemData;
use super::verdict::{Reply, Response};
use crate::settings::{CLIENT_DELAY, CapConfig, LIVE_NODES, SERVER_NAMES, Side};
use crate::strings;

/// The servers that Ana and Ben use.
pub const COORDINATORS: [u8; 2] = [0, 2];
/// The label of a client whose request was refused.
pub const UNAVAILABLE: Term = Term { text: "unavailable", id: "cp", tone: Tone::Anomaly };

/// One system's run.
struct SystemRun {
    side: Side,
    panel: Panel,
    ops: Vec<(CompletedOp, ClientResult)>,
    facts: Rc<RunFacts>,
    trace: Rc<dyn Recording>,
}

/// Simulates the displayed systems up to `until`.
pub fn simulate(config: &CapConfig, until: Tick) -> RunViewModel {
    let runs = config.show.live_sides().iter().enumerate().map(|(index, side)| match side {
        Side::Cp => run_system(config, index, *side, config.consensus(), until),
        _ => run_system(config, index, *side, config.leaderless(*side), until),
    });
    let mut systems: Vec<SystemRun> = runs.collect();
    systems[0].panel.narration = narration(&systems);

    let marks = marks(&systems);
    let results = marks.iter().map(|mark| mark.result.clone()).collect();
    let facts: Vec<(Side, Rc<RunFacts>)> = systems.iter().map(|system| (system.side, system.facts.clone())).collect();
    let explain = Rc::new(move |nth: usize, narrate: Option<Narrate>| explain(&marks[nth], &facts, narrate));

    let (panels, traces) = systems.into_iter().map(|system| (system.panel, system.trace)).unzip();
    RunViewModel { results, explain, ..RunViewModel::new(panels, Vec::new(), traces) }
}

/// A result in the history strip.
struct Mark {
    result: ClientResult,
    op: CompletedOp,
    /// The index of its system.
    system: usize,
}

/// Returns the marks of all systems, in the order of their responses.
fn marks(systems: &[SystemRun]) -> Vec<Mark> {
    let mut marks = Vec::new();
    for (index, system) in systems.iter().enumerate() {
        for (op, result) in &system.ops {
            let Some(row) = strip_row(op, index, systems.len()) else { continue };
            let subject = if systems.len() == 1 { server_name(op) } else { strings::side(system.side) };
            let caption = format!("{subject} {}", outcome(op, result));
            marks.push(Mark { result: ClientResult { row, caption, ..result.clone() }, op: *op, system: index });
        }
    }
    marks.sort_by_cached_key(|mark| mark.result.returned);
    marks
}

/// Returns the row in which a system's request is marked, if it is.
fn strip_row(op: &CompletedOp, system: usize, n_systems: usize) -> Option<u8> {
    // In a comparison, a failure belongs to the system in which it happened.
    let is_compared_failure = op.status == OpStatus::Failed && n_systems > 1;
    if op.is_read || is_compared_failure {
        return Some(system as u8 + 1);
    }

    // Ana's row shows each write once.
    let is_last_system = system + 1 == n_systems;
    is_last_system.then_some(0)
}

/// Explains a mark's problem, or why its older value is not one.
fn explain(mark: &Mark, systems: &[(Side, Rc<RunFacts>)], narrate: Option<Narrate>) -> Option<String> {
    let (side, facts) = &systems[mark.system];
    let wording = Wording { facts, names: Names(SERVER_NAMES), is_live: true };
    let id = OpId(mark.op.op as u32);
    if !wording.has_problem(id) {
        return mark.op.explain_older_value().map(|why| format!("{}. {why}", mark.result.caption));
    }

    let problem = narrate?.tell(&wording, id);
    Some(if systems.len() > 1 { format!("{}: {problem}", strings::side(*side)) } else { problem })
}

/// Plays the live workload on one system up to `until`. `index` is the system's place among those on screen.
fn run_system<P: Explainable + NarratedProtocol>(
    config: &CapConfig,
    index: usize,
    side: Side,
    protocol: P,
    until: Tick,
) -> SystemRun {
    let client_timeout = client_timeout(config);
    let n_clients = 2;
    let setup =
        Setup { n_replicas: LIVE_NODES, ..with_clients(config.setup(), n_clients, CLIENT_DELAY, client_timeout) };
    let phases = [Phase { from: Tick::ZERO, protocol: protocol.clone(), round: round(slot(config)) }];

    let mut servers = vec![TimeSeries::default(); LIVE_NODES.into()];
    let run = play(&setup, &phases, until, &mut |snapshot| {
        let server = single_value_server(&protocol, snapshot, ValueStyle::Latest);
        servers[usize::from(snapshot.replica)].push(snapshot.at, server);
    });
    let trace = Rc::new(run.trace);
    let facts = RunFacts::from_live(trace.clone(), &phases, Elections::default());
    let facts = Rc::new(facts.with_discards::<P>(&run.replicas).with_own_copies());

    let refusal = Speech { term: Some(&UNAVAILABLE), ..Speech::from_text("Refused", Expression::Bad) };
    let history = client_history(&facts, index, n_clients, |client| client, &refusal);
    let ops: Vec<_> = history.ops.into_iter().zip(history.results).collect();

    let panel = Panel {
        title: strings::heading(side),
        lab_data: LabData::new(SystemData::new(config.latency, ops.iter().map(response).collect())),
        servers_needed: side.servers_needed_from(Tick::ZERO),
        server_names: SERVER_NAMES,
        hops: trace_hops(&*trace, Notation::counting_from(0)).filter(|hop| is_shown(hop, side)).collect(),
        servers,
        newest: history.newest,
        requests: history.requests,
        speech: history.speech,
        timeout: client_timeout,
        facts: Some(facts.clone()),
        ..Panel::default()
    };
    SystemRun { side, panel, ops, facts, trace }
}

/// Returns how long a client waits. A refusal must arrive before it gives up.
fn client_timeout(config: &CapConfig) -> Tick {
    config.timeout + CLIENT_DELAY + CLIENT_DELAY + Tick::MILLISECOND
}

/// Returns the time that each request has to itself, which outlasts the client's timeout.
fn slot(config: &CapConfig) -> Tick {
    client_timeout(config) + Tick::from_millis(3)
}

/// Returns the time from one of Ana's writes to the next.
pub fn round_length(config: &CapConfig) -> Tick {
    slot(config) + slot(config)
}

/// Returns whether a message is drawn.
pub fn is_shown(hop: &MessageHop, side: Side) -> bool {
    // An AP server answers from its own copy, so the only messages between its servers that matter carry a write.
    let is_between_servers = matches!((hop.from, hop.to), (Participant::Server(_), Participant::Server(_)));
    let carries_value = matches!(hop.glyph, MessageGlyph::Value(_));
    !is_between_servers || side != Side::Ap || carries_value
}

fn response((op, result): &(CompletedOp, ClientResult)) -> Response {
    let reply = match op.status {
        OpStatus::Ok => Reply::Correct,
        OpStatus::Anomaly => Reply::Inconsistent,
        OpStatus::Failed if result.has_refusal => Reply::Refused,
        OpStatus::Failed => Reply::TimedOut,
    };
    let client = op.client;
    let &ClientResult { invoked, returned, .. } = result;
    Response { client, server: COORDINATORS[usize::from(client)], invoked, returned, reply }
}

/// Returns the workload: a slot for Ana's write, then a slot for Ben's read.
fn round(slot: Tick) -> Round {
    let turn = |client: u8, request, start: Tick| RoundRequest {
        client,
        whom: RequestTarget::Replica(COORDINATORS[usize::from(client)]),
        key: parse_builtin("x"),
        request,
        after: None,
        pause: start + Tick::from_millis(2),
    };
    let turns = vec![turn(0, Request::Count, Tick::ZERO), turn(1, Request::Read, slot)];
    Round { turns, period: slot + slot, ..Round::default() }
}

/// Compares the two systems' responses to each read, and to each write that they treated differently.
fn narration(systems: &[SystemRun]) -> TimeSeries<String> {
    let mut sentences = TimeSeries::default();
    let [cp, ap] = systems else { return sentences };
    for ((cp_op, cp_result), (ap_op, ap_result)) in cp.ops.iter().zip(&ap.ops) {
        let sentence = match (outcome(cp_op, cp_result), outcome(ap_op, ap_result)) {
            (cp, ap) if cp != ap => format!("CP {cp}. AP {ap}."),
            (both, _) if cp_op.status == OpStatus::Ok => format!("Both systems {both}."),
            _ => continue,
        };
        sentences.restate(cp_result.returned.max(ap_result.returned), sentence);
    }
    sentences
}

/// Says what a system did with a request, as a predicate: `refused Ben`.
fn outcome(op: &CompletedOp, result: &ClientResult) -> String {
    let who = participant_name(Participant::Client(op.client));
    let value = op.value();
    match op.status {
        OpStatus::Failed if result.has_refusal => format!("refused {who}"),
        OpStatus::Failed if op.is_read => format!("did not answer {who}"),
        OpStatus::Failed => format!("did not confirm {who}’s write"),
        OpStatus::Anomaly if value == 0 => format!("gave {who} no value instead of {}", op.newest),
        OpStatus::Anomaly => format!("gave {who} the old {value} instead of {}", op.newest),
        OpStatus::Ok if op.is_read && value < op.newest => format!("gave {who} the {value}"),
        OpStatus::Ok if op.is_read => format!("gave {who} the latest value, {value}"),
        OpStatus::Ok => format!("saved {who}’s {value}"),
    }
}

/// Returns the name of the server that a request went to.
fn server_name(op: &CompletedOp) -> &'static str {
    SERVER_NAMES[usize::from(COORDINATORS[usize::from(op.client)])]
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::cluster::live_report;
    use faultline_lab_kit::page_state::scene;

    use super::*;

    #[test]
    fn a_write_that_takes_effect_is_not_said_to_be_refused() {
        let query =
            "live=95ms&side=cp&workload=value&lat=3ms&timeout=14ms&do=55.2 partition r0 | r1;64.4 partition r0 | r2";
        let report = live_report(&scene::parse::<CapConfig>(query)).expect("a live run");
        assert!(report.contains("may still take effect") && report.contains("value, 2"), "{report}");
        assert!(!report.contains("refused Ana"), "{report}");
    }

    #[test]
    fn only_a_write_that_was_attempted_may_still_take_effect() {
        let report = |at: &str| {
            let query =
                format!("live=120ms&side=cp&workload=value&lat=3ms&timeout=14ms&do={at} crash r1;{at} crash r2");
            live_report(&scene::parse::<CapConfig>(&query)).expect("a live run")
        };
        let (during, before) = (report("60"), report("46"));
        assert!(during.contains("timed out. It may still take effect.") && during.contains("refused Ana"), "{during}");
        assert!(before.contains("refused Ana") && !before.contains("may still"), "{before}");
    }
}
