//! The CAP lab's main live run: Ana writes 1, 2, 3 and so on, and Ben reads after each write.
//!
//! Both systems get each request at the same moment, because a request has a fixed slot that is longer than the client's
//! timeout.

use std::rc::Rc;

use faultline_model::closed_loop::{Phase, Request, RequestTarget, Round, RoundRequest, play};
use faultline_model::history::Outcome;
use faultline_model::protocol::Protocol;
use faultline_model::tick::Tick;
use faultline_model::world::Setup;

use super::layout::SERVER_NAMES;
use super::settings::{CapConfig, Side};
use super::strings;
use super::triangle::UNAVAILABLE;
use super::verdict::{Reply, Response, Responses, is_up};
use crate::lab_kit::live::{
    ClientResult, CompletedOp, Essential, Expression, LiveViewModel, MessageGlyph, MessageHop, OpStatus, Panel,
    Participant, Speech, TimeSeries, ValueStyle, client_history, essential_hops, participant_name, single_value_server,
    user_actions, with_clients,
};
use crate::platform::query_values::parse_builtin;
use crate::viz::cluster::actions::{UserAction, is_link_down};
use crate::viz::cluster::view_model::AnyTrace;
use crate::viz::time_order::sort_by_time;

/// The servers that Ana and Ben use.
pub const COORDINATORS: [u8; 2] = [0, 2];
/// One-way latency between a client and its server.
const CLIENT_DELAY: Tick = Tick(3_000);

/// One system's run.
struct SystemRun {
    side: Side,
    panel: Panel,
    ops: Vec<(CompletedOp, ClientResult)>,
    trace: AnyTrace,
}

/// Simulates the displayed systems up to `until`.
pub fn simulate(config: &CapConfig, until: Tick) -> LiveViewModel {
    let run = |side: &Side| match side {
        Side::Cp => run_system(config, *side, config.consensus(), until),
        _ => run_system(config, *side, config.leaderless(*side), until),
    };
    let mut systems: Vec<SystemRun> = config.show.live_sides().iter().map(run).collect();
    systems[0].panel.narration = narration(&systems);
    let (actions, n_systems) = (user_actions(config), systems.len());
    let mut marks: Vec<(ClientResult, CompletedOp, String, usize)> = Vec::new();
    for (nth, system) in systems.iter().enumerate() {
        for (index, (op, result)) in system.ops.iter().enumerate() {
            // Ana's row shows each write once. In a comparison, a failure belongs to the system in which it happened.
            let row = match op.is_read || op.status == OpStatus::Failed && n_systems > 1 {
                true => nth as u8 + 1,
                false if nth + 1 == n_systems => 0,
                false => continue,
            };
            let subject = if n_systems == 1 { server_name(op) } else { strings::side(system.side) };
            let caption = format!("{subject} {}", outcome(op, result));
            marks.push((ClientResult { row, caption, ..result.clone() }, *op, leftover(&system.ops[..=index]), nth));
        }
    }
    sort_by_time(&mut marks, |(result, ..)| result.returned);
    let results = marks.iter().map(|(result, ..)| result.clone()).collect();
    let nacks =
        |system: &SystemRun| system.panel.hops.iter().filter(|hop| hop.glyph == MessageGlyph::Nack).cloned().collect();
    let nacks: Vec<Vec<MessageHop>> = systems.iter().map(nacks).collect();
    let (panels, traces) = systems.into_iter().map(|system| (system.panel, system.trace)).unzip();
    let explain = move |nth: usize| {
        let (result, op, leftover, system) = &marks[nth];
        let server = if n_systems == 1 { "it" } else { server_name(op) };
        format!("{}{}.{leftover}", result.caption, cause(op, result, server, &actions, &nacks[*system]))
    };
    LiveViewModel { results, explain: Rc::new(explain), ..LiveViewModel::new(panels, Vec::new(), traces) }
}

fn run_system<P: Protocol<Message: Essential> + Clone + 'static>(
    config: &CapConfig,
    side: Side,
    protocol: P,
    until: Tick,
) -> SystemRun {
    // A refusal must arrive before its client gives up.
    let client_timeout = config.timeout + CLIENT_DELAY + CLIENT_DELAY + Tick::MILLISECOND;
    let setup = Setup { n_replicas: 3, ..with_clients(config.setup(), 2, CLIENT_DELAY, client_timeout) };
    let phase = Phase { from: Tick::ZERO, protocol: protocol.clone(), round: round(client_timeout + Tick(3_000)) };
    let mut servers = vec![TimeSeries::default(); 3];
    let run = play(&setup, &[phase], until, &mut |snapshot| {
        let server = single_value_server(&protocol, snapshot, ValueStyle::Latest);
        servers[usize::from(snapshot.replica)].push(snapshot.at, server);
    });
    let trace = run.trace;
    let history = client_history(&trace.operations, 2, |client| client, &|_| None);
    let mut ops: Vec<_> = history.ops.into_iter().zip(history.results).collect();
    for (op, result) in &mut ops {
        // A write whose server gave up after sending it may still take effect, so it has timed out.
        result.has_refusal = match trace.operations[op.op].outcome {
            Outcome::Refused { .. } => true,
            Outcome::Failed { .. } => op.is_read,
            _ => false,
        };
    }
    let speech: Vec<_> = history.speech.iter().map(|speech| with_refusals(speech, &ops)).collect();
    // An AP server answers from its own copy, so the only messages between its servers that matter carry a write.
    let is_shown = |hop: &MessageHop| match (hop.from, hop.to) {
        (Participant::Server(_), Participant::Server(_)) => {
            side == Side::Cp || matches!(hop.glyph, MessageGlyph::Value(_) | MessageGlyph::Siblings(_))
        }
        _ => true,
    };
    let hops = essential_hops(&trace).into_iter().filter(is_shown).collect();
    let title = strings::heading(side);
    let lab_data = Responses::lab_data(side, &COORDINATORS, ops.iter().map(response).collect(), config.measures());
    let panel = Panel {
        title,
        lab_data,
        server_names: SERVER_NAMES,
        hops,
        servers,
        newest: history.newest,
        requests: history.requests,
        speech,
        ..Panel::default()
    };
    SystemRun { side, panel, ops, trace: Rc::new(trace) }
}

fn response((op, result): &(CompletedOp, ClientResult)) -> Response {
    let reply = match op.status {
        OpStatus::Ok => Reply::Correct,
        OpStatus::Anomaly => Reply::Stale,
        OpStatus::Failed if result.has_refusal => Reply::Refused,
        OpStatus::Failed => Reply::TimedOut,
    };
    let (client, &ClientResult { is_read, invoked, returned, .. }) = (op.client, result);
    Response { client, server: COORDINATORS[usize::from(client)], is_read, invoked, returned, reply }
}

/// Returns the workload: a slot for Ana's write, then a slot for Ben's read.
fn round(slot: Tick) -> Round {
    let turn = |client: u8, request, start: Tick| RoundRequest {
        client,
        whom: RequestTarget::Replica(COORDINATORS[usize::from(client)]),
        key: parse_builtin("x"),
        request,
        after: None,
        pause: start + Tick(2_000),
    };
    let turns = vec![turn(0, Request::Count, Tick::ZERO), turn(1, Request::Read, slot)];
    Round { turns, period: slot + slot, ..Round::default() }
}

/// Returns a client's speech bubbles, with refusals told apart from timeouts.
fn with_refusals(speech: &TimeSeries<Speech>, ops: &[(CompletedOp, ClientResult)]) -> TimeSeries<Speech> {
    let refused = Speech { term: Some(&UNAVAILABLE), ..Speech::from_text("Refused", Expression::Bad) };
    let mut all = TimeSeries::default();
    for at in speech.times() {
        let found = ops.binary_search_by_key(&at, |(_, result)| result.returned);
        let is_refusal = found.is_ok_and(|nth| ops[nth].1.has_refusal);
        all.push(at, if is_refusal { refused } else { speech.at(at).copied().unwrap_or_default() });
    }
    all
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
    let (who, value) = (participant_name(Participant::Client(op.client)), op.value());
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

/// If the last of `ops` is a refused write, explains a value that an unconfirmed write before it may have left on a server.
fn leftover(ops: &[(CompletedOp, ClientResult)]) -> String {
    if !ops.last().is_some_and(|(op, result)| result.has_refusal && !op.is_read) {
        return String::new();
    }
    match ops.iter().rfind(|(op, result)| op.status == OpStatus::Ok || !op.is_read && !result.has_refusal) {
        Some((write, _)) if write.status == OpStatus::Failed => {
            format!(" A server may still hold the {} of her earlier write, which timed out.", write.value())
        }
        _ => String::new(),
    }
}

/// Returns the name of the server that a request went to.
fn server_name(op: &CompletedOp) -> &'static str {
    SERVER_NAMES[usize::from(COORDINATORS[usize::from(op.client)])]
}

/// Returns the clause that explains a bad outcome at `server`, or nothing for a good one.
fn cause(
    op: &CompletedOp,
    result: &ClientResult,
    server: &str,
    actions: &[UserAction],
    nacks: &[MessageHop],
) -> String {
    let [writer, reader] = COORDINATORS.map(Participant::Server);
    let home = COORDINATORS[usize::from(op.client)];
    let is_preempting = |nack: &MessageHop| {
        nack.to == Participant::Server(home) && (result.invoked..result.returned).contains(&nack.sent)
    };
    let was_down = [result.invoked, result.returned].iter().any(|at| !is_up(actions, *at, home));
    let is_cut_off = is_link_down(actions, result.invoked, Participant::Client(op.client), Participant::Server(home));
    match op.status {
        OpStatus::Ok => {
            op.explain_older_value().map_or_else(String::new, |why| format!(". {}", why.trim_end_matches('.')))
        }
        OpStatus::Failed if !result.has_refusal && is_cut_off && !was_down => {
            format!(", because the link to {server} was cut")
        }
        OpStatus::Failed if nacks.iter().any(is_preempting) => {
            let doubt = if result.has_refusal || op.is_read { "" } else { ". The write may still take effect" };
            format!(", because {server} had fallen behind, had to ask the others again and ran out of time{doubt}")
        }
        OpStatus::Failed if result.has_refusal => {
            format!(", because {server} could not reach a [majority](term:majority) in time")
        }
        OpStatus::Failed if was_down => {
            format!(", because {server} was down. CAP is only about running servers")
        }
        OpStatus::Failed if op.is_read => ": no reply arrived in time".to_owned(),
        OpStatus::Failed => ". It timed out, but may still take effect".to_owned(),
        OpStatus::Anomaly if is_link_down(actions, result.invoked, writer, reader) => {
            format!(", because a cut link kept the write from reaching {server}")
        }
        OpStatus::Anomaly => format!(", because the write had not reached {server} yet"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::live_report;
    use crate::lab_kit::page_state::scene;

    #[test]
    fn a_write_that_takes_effect_is_not_said_to_be_refused() {
        let query =
            "live=95ms&side=cp&workload=value&lat=3ms&timeout=14ms&do=55.2 partition r0 | r1;64.4 partition r0 | r2";
        let report = live_report(&scene::parse::<CapConfig>(query)).expect("a live run");
        assert!(report.contains("may still take effect") && report.contains("value, 2"), "{report}");
        assert!(!report.contains("refused Ana"), "{report}");
    }

    #[test]
    fn a_refusal_explains_the_value_that_a_timed_out_write_left() {
        let report = |at: &str| {
            let query =
                format!("live=120ms&side=cp&workload=value&lat=3ms&timeout=14ms&do={at} crash r1;{at} crash r2");
            live_report(&scene::parse::<CapConfig>(&query)).expect("a live run")
        };
        let (during, before) = (report("60"), report("46"));
        assert!(during.contains("still hold the 2 of her earlier write"), "{during}");
        assert!(before.contains("refused Ana") && !before.contains("earlier write"), "{before}");
    }
}
