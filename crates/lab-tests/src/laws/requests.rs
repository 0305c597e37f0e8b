//! The requests of a cluster's run: from the traces of a live run, or from the log in a finite one's report.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_model::protocols::caspaxos::CasPaxos;
use faultline_model::sim::history::Operation;
use faultline_model::sim::trace::{Recording, Trace};
use faultline_model::units::tick::{Tick, parse_duration};
use faultline_viz::narrated::Narrated;

#[derive(Clone)]
pub struct Request {
    /// The prefix of its system's lines, such as `CP: `, in a report that compares several.
    pub system: String,
    pub client: u8,
    /// The server that the client asked.
    pub server: u8,
    pub is_write: bool,
    pub invoked: Tick,
    pub returned: Tick,
    pub is_answered: bool,
}

fn request(operation: &Operation, system: &str) -> Option<Request> {
    Some(Request {
        system: system.to_owned(),
        client: operation.client,
        server: operation.replica,
        is_write: operation.command.is_write(),
        invoked: operation.invoked,
        returned: operation.returned?,
        is_answered: operation.outcome.is_answer(),
    })
}

pub fn from_traces(lab: &str, traces: &[Rc<dyn Recording>]) -> Vec<Request> {
    let requests = traces.iter().flat_map(|trace| {
        let is_consensus = Narrated::of(&**trace).and_then(Narrated::trace_as::<Trace<CasPaxos>>).is_some();
        let system = match lab {
            "cap" if is_consensus => "CP: ",
            "cap" => "AP: ",
            _ => "",
        };
        trace.operations().iter().filter_map(|operation| request(operation, system))
    });
    requests.collect()
}

/// A line such as `CP: 22      c0 write x=1: done`.
struct ClientLine<'a> {
    system: &'a str,
    at: Tick,
    client: u8,
    event: &'a str,
}

fn client_line(line: &str) -> Option<ClientLine<'_>> {
    let (system, rest) = line.split_at(line.find(|c: char| c.is_ascii_digit())?);
    let (time, rest) = rest.split_once(' ')?;
    let (client, event) = rest.trim_start().strip_prefix('c')?.split_once(' ')?;
    let at = parse_duration(&format!("{time}ms")).ok()?;
    Some(ClientLine { system, at, client: client.parse().ok()?, event }).filter(|_| !event.starts_with('→'))
}

pub fn from_log(report: &str) -> Vec<Request> {
    let mut open = BTreeMap::new();
    let mut requests = Vec::new();
    for ClientLine { system, at, client, event } in report.lines().filter_map(client_line) {
        if let Some((_, server)) = event.split_once("(asks r") {
            open.insert((system, client), (at, server.trim_end_matches(')').parse().expect("a server")));
        } else if let Some((invoked, server)) = open.remove(&(system, client)) {
            requests.push(Request {
                system: system.to_owned(),
                client,
                server,
                is_write: !event.starts_with("read"),
                invoked,
                returned: at,
                is_answered: [": refused", ": failed", ": timed out"].iter().all(|failure| !event.contains(failure)),
            });
        }
    }
    requests
}
