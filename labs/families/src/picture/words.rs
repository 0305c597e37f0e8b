//! The words in the picture, and its text alternative.

use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_viz::names::Names;

use super::view_model::{Client, ComparisonFrame, Item, LaneFrame, Role, Server, Status, written};
use crate::run::faults::SiteState;
use crate::settings::cases::Case;
use crate::strings::family;

/// The length of a label.
#[derive(Clone, Copy, PartialEq)]
pub enum Wording {
    Short,
    Full,
}

pub fn server_name(server: u8) -> String {
    Names::LETTERS.server(server)
}

pub fn client_name(client: u8) -> String {
    Names::LETTERS.name(Endpoint::Client(client))
}

/// Returns the heading of a case's column, in two lines.
pub fn case(case: Case) -> &'static str {
    match case {
        Case::NoFault => "No\nfault",
        Case::BothAtOnce => "Both\nat once",
        Case::Crash => "A\ncrashes",
        Case::Partition => "A is\ncut off",
    }
}

pub fn role(role: Role) -> &'static str {
    match role {
        Role::Down => "down",
        Role::Leader => "leader",
        Role::StaleLeader => "stale leader",
        Role::Follower => "follower",
        Role::Replica => "replica",
        Role::Siblings => "siblings",
        Role::Merged => "merged",
    }
}

/// Returns the heading of a data centre.
pub fn site(server: u8, state: SiteState, wording: Wording) -> String {
    let name = server_name(server);
    match state {
        SiteState::Down => format!("{name} is down"),
        SiteState::CutOff => format!("{name} is cut off"),
        SiteState::CutFrom(peer) => format!("{name} cut from {}", server_name(peer)),
        SiteState::Lagging => format!("{name} is lagging"),
        SiteState::Restarted => format!("{name} restarted"),
        SiteState::Reconnected => format!("{name} reconnected"),
        SiteState::Normal => format!("{}centre {name}", if wording == Wording::Short { "" } else { "data " }),
    }
}

/// Names the way in which a request failed.
pub fn failure(status: Status) -> &'static str {
    match status {
        Status::Refused => "refused",
        Status::Failed => "failed",
        _ => "timed out",
    }
}

/// Formats a time in whole milliseconds, rounded to nearest.
pub fn wait(time: Tick) -> String {
    format!("{} ms", (time.0 + 500) / 1_000)
}

/// Says in a word or two how a client's request stands.
pub fn status(client: &Client, wording: Wording) -> String {
    let operation = client.operation();
    match client.status {
        Status::Unknown => "?".to_owned(),
        Status::Waiting if wording == Wording::Short && matches!(operation.command, Command::Write(_)) => {
            format!("{} …", written(operation))
        }
        Status::Waiting => format!("{} {}", verb(&operation.command), written(operation)),
        Status::Lost(_) => format!("{} lost", written(operation)),
        Status::StaleRead if read_value(operation).len() <= 3 => format!("stale: {}", read_value(operation)),
        Status::StaleRead => "stale read".to_owned(),
        Status::Answered if matches!(operation.outcome, Outcome::Declined(_)) => "declined".to_owned(),
        Status::Answered if !operation.command.is_write() => format!("got {}", read_value(operation)),
        Status::Answered => format!("{}{}", if wording == Wording::Short { "" } else { "took " }, wait(client.waited)),
        failed => failure(failed).to_owned(),
    }
}

pub fn verb(command: &Command) -> &'static str {
    match command {
        Command::Read => "reads",
        Command::Write(_) => "writes",
        Command::Add(_) => "adds",
        Command::Withdraw(_) => "debits",
        Command::Increment(_) => "credits",
    }
}

/// Says briefly what a read returned: `2`, `milk`, `3 items` or `none`.
pub fn read_value(read: &Operation) -> String {
    match read.outcome.seen() {
        [] => "none".to_owned(),
        [first, others @ ..] if others.iter().any(|other| other.value != first.value) => "siblings".to_owned(),
        [first, ..] => match &first.value {
            Value::Set(items) if items.len() == 1 => items[0].to_string(),
            Value::Set(items) => format!("{} items", items.len()),
            value => value.to_string(),
        },
    }
}

/// Describes the picture for those who cannot see it.
pub fn description(frame: &ComparisonFrame) -> String {
    let sites = [0, 1, 2].map(|server| site(server, frame.faults.site(server), Wording::Full)).join(", ");
    format!("Three designs over the same servers: {sites}. {}", frame.lanes.each_ref().map(describe_lane).join(" "))
}

fn describe_lane(lane: &LaneFrame) -> String {
    let mut sentences: Vec<String> = (0..).zip(&lane.servers).map(|(id, server)| describe_server(id, server)).collect();
    for client in lane.clients.iter().flatten() {
        sentences.push(format!("{}: {}.", client_name(client.operation().client), status(client, Wording::Full)));
    }
    format!("{}: {}", family(lane.family), sentences.join(" "))
}

fn describe_server(id: u8, server: &Server) -> String {
    let items = server.items.iter().map(describe_item).collect::<Vec<_>>().join(", ");
    let items = if items.is_empty() { "nothing" } else { &items };
    format!("{} ({}) has {items}.", server_name(id), role(server.role))
}

fn describe_item(item: &Item) -> String {
    format!("{}{}", item.label, if item.is_discarded { " (discarded)" } else { "" })
}
