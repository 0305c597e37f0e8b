//! "Open this run as a history": links from a run to the consistency models lab.
//!
//! It only prints that lab's notation, so it adds no checker to the chunk that uses it.

use std::fmt::Write;

use faultline_model::sim::history::{Command, Operation, Outcome, ReadValue, Value};
use faultline_model::units::tick::Tick;
use faultline_platform::navigation::Link;
use faultline_platform::query;
use faultline_platform::route::Route;
use faultline_viz::cluster::draw::participant_name;
use faultline_viz::cluster::view_model::Participant;
use yew::prelude::*;

/// The id of the consistency models lab.
pub const HISTORY_LAB: &str = "history";
/// The largest number of operations in a link.
pub const LINK_OPS_MAX: usize = 200;

/// Returns the query `from=…&h=…` that opens a run's operations in the lab [`HISTORY_LAB`], as its clients knew them
/// at `until`. `from` is the id of the lab to go back to. Only the first [`LINK_OPS_MAX`] operations are included.
///
/// Returns `None` if there is nothing to check, or if the run is not about plain registers: it has siblings, sets,
/// withdrawals or increments.
pub fn history_query(from: &str, operations: &[Operation], until: Tick) -> Option<String> {
    let until = operations.get(LINK_OPS_MAX).map_or(until, |first_cut| first_cut.invoked.min(until));

    let mut lanes: Vec<Lane> = Vec::new();
    for operation in operations.iter().take(LINK_OPS_MAX).take_while(|operation| operation.invoked <= until) {
        let Operation { client, key, invoked, .. } = operation;
        let returned = operation.returned.filter(|returned| *returned <= until);
        let outcome = if returned.is_some() { &operation.outcome } else { &Outcome::Pending };
        let text = match (&operation.command, outcome) {
            (Command::Read, Outcome::Done(seen)) => format!("R({key}){}", read_word(seen)?),
            (Command::Read, _) | (Command::Write(_), Outcome::Refused { .. }) => continue,
            (Command::Write(value), _) => {
                format!("W({key}){}{}", word(value)?, if outcome.is_done() { "" } else { "?" })
            }
            _ => return None,
        };

        let lane = free_lane(&mut lanes, *client, *invoked);
        lane.free_from = returned.unwrap_or(*invoked);
        // Times are in microseconds. Writing to a string cannot fail.
        let _ = write!(lane.text, " {text}@{}..{}", invoked.0, lane.free_from.0);
    }

    if lanes.is_empty() {
        return None;
    }
    let history = lanes.iter().fold("init nil".to_owned(), |history, lane| history + &lane.text);
    Some(query::write(&[("from", from.to_owned()), ("h", history)]))
}

/// Operations of one client that do not overlap.
struct Lane {
    client: u8,
    /// The end of its last operation.
    free_from: Tick,
    text: String,
}

/// Returns the lane for a request. One that its client sent before the last one had returned gets a lane of its own.
fn free_lane(lanes: &mut Vec<Lane>, client: u8, invoked: Tick) -> &mut Lane {
    if let Some(index) = lanes.iter().position(|lane| lane.client == client && lane.free_from <= invoked) {
        return &mut lanes[index];
    }

    let name = participant_name(Participant::Client(client));
    let primes = "_".repeat(lanes.iter().filter(|lane| lane.client == client).count());
    let index = lanes.len();
    lanes.push(Lane { client, free_from: Tick::ZERO, text: format!(";{name}{primes}:") });
    &mut lanes[index]
}

/// Formats what a read returned, unless that is a set or siblings that differ.
fn read_word(seen: &[ReadValue]) -> Option<String> {
    let Some(first) = seen.first() else { return Some("nil".to_owned()) };
    if seen.iter().any(|other| other.value != first.value) {
        return None;
    }
    word(&first.value).map(Value::to_string)
}

fn word(value: &Value) -> Option<&Value> {
    (!matches!(value, Value::Set(_))).then_some(value)
}

/// Renders a link for each named run of the lab `from` that has a history.
pub fn links(from: &str, runs: &[(&str, &[Operation])], until: Tick) -> Html {
    let link = |&(name, operations): &(&str, &[Operation])| {
        let query = history_query(from, operations, until)?;
        let is_cut = operations.get(LINK_OPS_MAX).is_some_and(|first_cut| first_cut.invoked <= until);
        let (name, colon) = if runs.len() > 1 { (name, ": ") } else { ("", "") };
        let text = format!("{name}{colon}Open {}this run as a history", if is_cut { "the start of " } else { "" });
        let key = text.clone();
        Some(html! { <Link {key} class="button" to={Route::lab(HISTORY_LAB)} {query}>{ text }</Link> })
    };
    let links: Vec<Html> = runs.iter().filter_map(link).collect();
    html! { <p class="actions" hidden={links.is_empty()}>{ for links }</p> }
}

#[cfg(test)]
mod tests {
    use faultline_model::analysis::consistency::History;
    use faultline_model::protocols::leaderless::Leaderless;
    use faultline_model::sim::scenario::parse_steps;
    use faultline_model::sim::world::{Setup, run};
    use faultline_platform::query::QueryParams;

    use super::*;

    fn history(steps: &str, until_ms: u64) -> Option<String> {
        let setup = Setup { steps: parse_steps(steps).0, n_clients: 2, ..Setup::default() };
        let operations = run(&Leaderless::new(3, 2, 2), &setup).trace.operations;
        let text = QueryParams::parse(&history_query("quorum", &operations, Tick(until_ms * 1_000))?).take_text("h")?;
        Some(History { is_timed: false, ..text.parse().expect("the link is valid") }.to_text("; "))
    }

    #[test]
    fn a_run_is_printed_as_its_clients_saw_it() {
        let steps = "0 read c1 x;50 write c0 r0 x=1;100 read c1 x;150 crash r1;150 crash r2;160 write c0 r0 x=2;170 read c1 r0 x";
        assert_eq!(history(steps, 9_000).as_deref(), Some("init nil; Ben: R(x)nil R(x)1; Ana: W(x)1 W(x)2?"));
        assert_eq!(history(steps, 50).as_deref(), Some("init nil; Ben: R(x)nil; Ana: W(x)1?"));
    }

    #[test]
    fn overlapping_requests_of_one_client_get_separate_lanes() {
        let setup = Setup { steps: parse_steps("0 write c0 x=1;0 write c0 x=2").0, ..Setup::default() };
        let mut operations = run(&Leaderless::new(3, 2, 2), &setup).trace.operations;
        operations[1].invoked = operations[0].invoked;
        let query = history_query("quorum", &operations, Tick(9_000_000)).unwrap();
        let history: History = QueryParams::parse(&query).take_text("h").unwrap().parse().unwrap();
        assert_eq!(history.clients, ["Ana", "Ana_"]);
    }

    #[test]
    fn only_plain_registers_get_a_link() {
        assert_eq!(history("0 add c0 cart=milk", 9_000), None);
        assert_eq!(history("0 crash r0", 9_000), None);
    }
}
