//! The bubbles of the three acts. Each keeps what its client has asked and got in the act, so that the act can rest on it.

use faultline_lab_kit::cluster::{Expression, Panel, Participant, Speech, TimeSeries, ValueStyle};
use faultline_model::sim::history::{Command, Operation, Outcome};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::labels::LOST_WRITE;
use faultline_viz::cluster::view_model::{QuorumKind, SecondLine};

use super::PlayedActs;
use crate::settings::{Act, Side};

/// Returns Ana's and Ben's bubbles. `panel` has those of an ordinary scenario, which show one request at a time.
pub fn bubbles(acts: &PlayedActs, panel: &Panel) -> Vec<TimeSeries<Speech>> {
    let mut times = acts.milestones();
    times.extend(panel.hops.iter().map(|hop| hop.due));
    times.sort_unstable();

    let of_client = |client| times.iter().map(|at| (*at, bubble(acts, panel, client, *at))).collect();
    (0..2).map(of_client).collect()
}

fn bubble(acts: &PlayedActs, panel: &Panel, client: u8, at: Tick) -> Speech {
    let requests = acts.requests_so_far(at).filter(|request| request.client == client);
    let mut rows: Vec<Speech> = lost_write(acts, panel, client, at).into_iter().collect();
    rows.extend(requests.map(|request| row(acts, panel, request, at)));

    match (rows.pop(), rows.pop()) {
        (Some(mut last), Some(first)) => {
            // Two rows leave no room for a wait.
            if matches!(last.second_line, SecondLine::Took(_)) {
                last.second_line = SecondLine::None;
            }
            let expression = if first.expression == Expression::Bad { Expression::Bad } else { last.expression };
            Speech { expression, second_line: SecondLine::Then(Box::new(last)), ..first }
        }
        (only, _) => only.unwrap_or_default(),
    }
}

/// Returns the row of a client's write that the heal has lost by `at`.
fn lost_write(acts: &PlayedActs, panel: &Panel, client: u8, at: Tick) -> Option<Speech> {
    if acts.schedule.act_at(at) != Act::Healed {
        return None;
    }
    let is_lost = |write: &&Operation| acts.facts.loss_of(write.id).is_some_and(|loss| loss.at <= at);
    let write = acts.facts.operations().iter().filter(|write| write.client == client).find(is_lost)?;

    let mut cards = said(panel, client, write.invoked).cards;
    cards.iter_mut().for_each(|card| card.style = ValueStyle::Anomalous);
    let text = match write.command {
        Command::Withdraw(_) => "Debit",
        Command::Add(_) => "Added",
        _ => "Saved",
    };
    let second_line = SecondLine::Note("and then lost".to_owned());
    Some(Speech { text, cards, second_line, expression: Expression::Bad, term: Some(&LOST_WRITE) })
}

fn row(acts: &PlayedActs, panel: &Panel, request: &Operation, at: Tick) -> Speech {
    let is_withdrawal = matches!(request.command, Command::Withdraw(_));
    let Some(returned) = request.returned.filter(|returned| *returned <= at) else {
        let asking = said(panel, request.client, request.invoked);
        let text = if is_withdrawal { "Take" } else { asking.text };
        return Speech { text, second_line: progress(acts, panel, request, at), ..asking };
    };

    let response = said(panel, request.client, returned);
    match request.outcome {
        Outcome::Refused { .. } | Outcome::Failed { .. } => refusal(acts, request),
        Outcome::Done(_) if is_withdrawal => Speech { text: "Took", ..response },
        // An ordinary bubble would also recall the client's lost write, which has a row of its own here.
        Outcome::Done(_) if response.term == Some(&LOST_WRITE) => {
            Speech { expression: Expression::Good, second_line: SecondLine::None, term: None, ..response }
        }
        _ => response,
    }
}

fn said(panel: &Panel, client: u8, at: Tick) -> Speech {
    panel.speech[usize::from(client)].at(at).cloned().unwrap_or_default()
}

fn refusal(acts: &PlayedActs, request: &Operation) -> Speech {
    let text = match (&request.command, &request.outcome) {
        (Command::Read, _) => "Read refused",
        (_, Outcome::Refused { .. }) => "Write refused",
        _ => "Write failed",
    };
    let is_partitioned = acts.schedule.act_at(request.invoked) == Act::Partitioned;
    let reason = match acts.side {
        Side::Cp if is_partitioned && !acts.is_with_majority(request.client) => "no majority".to_owned(),
        Side::Ca if is_partitioned && request.command.is_write() => format!("needs all {}", acts.nodes),
        _ => "replies too slow".to_owned(),
    };
    Speech { second_line: SecondLine::Note(reason), ..Speech::from_text(text, Expression::Bad) }
}

/// Counts the servers that have replied to a pending request by `at`, its own among them.
fn progress(acts: &PlayedActs, panel: &Panel, request: &Operation, at: Tick) -> SecondLine {
    let Some(n_needed) = acts.n_needed(request) else { return SecondLine::None };

    let arrivals = panel.hops.between(request.invoked, at).map(|(_, hop)| hop);
    let mut senders: Vec<Participant> = arrivals
        .filter(|hop| hop.to == Participant::Server(request.replica) && hop.sent >= request.invoked)
        .filter(|hop| hop.lost.is_none() && hop.due <= at)
        .map(|hop| hop.from)
        .collect();
    senders.sort_unstable();
    senders.dedup();

    // The client's own message stands for its server's reply.
    SecondLine::Progress { kind: QuorumKind::Read, n_answered: n_needed.min(senders.len() as u8), n_needed }
}
