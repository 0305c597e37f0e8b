//! The server and client nodes of the cluster view.
//!
//! Given enough space, a server has its name on the left, its values on the right and its faults above, and a client is
//! an avatar with a speech bubble. In small views both are cards of a few lines.

use faultline_model::history::{Command, Operation, Outcome};
use faultline_model::ids::Endpoint;
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use yew::prelude::*;

use super::ClusterView;
use super::layout::NodeBox;
use crate::viz::avatar::{Expression, face};
use crate::viz::fault_menu::ClusterControls;
use crate::viz::fault_state::{ClusterState, ReplicaState};
use crate::viz::strings;

/// Width of a character on a card.
const CHAR_WIDTH: i32 = 7;
const LINE: i32 = 15;

/// Returns the lines on replicas' cards that are older than another replica's value for the same key.
pub fn stale_lines(recording: &dyn Recording, holdings: &[Vec<String>], at: Tick) -> Vec<String> {
    let mut lines: Vec<&String> = holdings.iter().flatten().collect();
    lines.sort();
    lines.dedup();
    let key = |line: &str| line.split_once('=').map(|(key, _)| key.to_owned());
    let operations = recording.operations();
    let written = |line: &str| {
        let is_match = |operation: &&Operation| match &operation.action {
            Command::Write(value) => operation.invoked <= at && format!("{}={value}", operation.key) == line,
            _ => false,
        };
        operations.iter().rev().take(WRITES_MAX).find(is_match).map(|operation| operation.invoked)
    };
    let mut stale = Vec::new();
    for same_key in lines.chunk_by(|one, other| key(one) == key(other)).filter(|lines| lines.len() > 1) {
        let ages: Vec<_> = same_key.iter().map(|line| written(line)).collect();
        let newest = ages.iter().max().copied().flatten();
        stale.extend(
            same_key
                .iter()
                .zip(&ages)
                .filter(|(_, age)| age.is_some() && **age < newest)
                .map(|(line, _)| (*line).clone()),
        );
    }
    stale
}

/// How many recent operations are searched for a value's age.
const WRITES_MAX: usize = 100;

/// Returns whether a client had requested a newer write than `line` (such as `x=1`) by `at`.
pub fn is_overwritten(recording: &dyn Recording, line: &str, at: Tick) -> bool {
    let Some((key, value)) = line.split_once('=') else { return false };
    let operations = recording.operations().iter().rev().filter(|operation| operation.invoked <= at);
    let written = operations.take(WRITES_MAX).filter_map(|operation| match &operation.action {
        Command::Write(value) if operation.key.to_string() == key => Some(value.to_string()),
        _ => None,
    });
    written.enumerate().find(|(_, written)| written == value).is_some_and(|(n_later, _)| n_later > 0)
}

pub fn card(
    node: &NodeBox,
    cluster: &ClusterView,
    stale: &[String],
    state: &ClusterState,
    at: Tick,
    controls: &ClusterControls,
) -> Html {
    let (name, class, side) = controls.node_attributes(node.endpoint);
    let transform = format!("translate({} {})", node.x, node.y);
    let content = match node.endpoint {
        Endpoint::Replica(replica) => replica_card(node, replica, cluster, stale, state),
        Endpoint::Client(client) => client_card(node, client, cluster, state, at),
    };
    html! {
        <g key={name.clone()} {class} data-pick={name} {transform}>
            { content }
            if !side.is_empty() {
                <text class="side" x={(14 - node.half_width).to_string()} y="5">{ side }</text>
            } else {
                <g></g>
            }
        </g>
    }
}

fn frame(class: &'static str, node: &NodeBox, radius: i32) -> Html {
    let (width, height) = (node.half_width, node.half_height);
    html! {
        <rect {class} x={(-width).to_string()} y={(-height).to_string()} width={(2 * width).to_string()}
            height={(2 * height).to_string()} rx={radius.to_string()} />
    }
}

fn text_at(class: &'static str, x: i32, y: i32, text: String) -> Html {
    html! { <text key={y} {class} x={x.to_string()} y={y.to_string()}>{ text }</text> }
}

/// Returns how many characters fit on a card.
fn n_chars(node: &NodeBox) -> usize {
    ((2 * node.half_width - 8) / CHAR_WIDTH).max(2) as usize
}

/// CSS class of a stored value.
const STORED_CLASS: &str = "held";
/// Width of a character in a large value.
const LARGE_CHAR_WIDTH: i32 = 11;

/// Renders a value card centred on a point: solid if it is the latest, dashed if stale.
fn value((x, y): (i32, i32), text: &str, is_old: bool, is_large: bool, width_max: i32) -> Html {
    let (char_width, padding, height, drop) =
        if is_large { (LARGE_CHAR_WIDTH, 18, 42, 7) } else { (CHAR_WIDTH, 8, 14, 4) };
    let text = shorten_after(text, "=", ((width_max - padding) / char_width).max(2) as usize);
    let width = text.chars().count() as i32 * char_width + padding;
    let class = classes!("value", is_old.then_some("old"), is_large.then_some("large"));
    html! {
        <g key={y} {class}>
            <rect x={(x - width / 2).to_string()} y={(y - height / 2).to_string()} width={width.to_string()}
                height={height.to_string()} rx="3" />
            { text_at(STORED_CLASS, x, y + drop, text) }
        </g>
    }
}

fn replica_card(node: &NodeBox, replica: u8, cluster: &ClusterView, stale: &[String], state: &ClusterState) -> Html {
    let Some(replica_state) = state.replicas.get(usize::from(replica)) else { return Html::default() };
    let stored: &[String] = cluster.holdings.get(usize::from(replica)).map_or(&[], Vec::as_slice);
    let name = strings::display_name(Endpoint::Replica(replica));
    let title = format!("{name}, {}: {}", strings::replica_state(replica_state), strings::list(stored.iter().cloned()));
    let (width, height) = (node.half_width, node.half_height);
    let class = match (replica_state.is_up, replica_state.term) {
        (true, None) => "card",
        (true, Some(_)) => "card leads",
        (false, _) => "card down",
    };
    let cross = format!("M{} {}L{width} {height}M{width} {}L{} {height}", -width, -height, -height, -width);
    // The edges overshoot the corners for a hand-drawn look.
    let edge = format!("M{} {height}H{}M{width} {}V{}", -width - 3, width + 3, -height - 3, height + 3);
    let is_wide = width >= WIDE_CARD_MIN;
    html! {
        <>
            <title>{ title }</title>
            { frame(class, node, if is_wide { 1 } else { 5 }) }
            <path class="edge" d={if replica_state.is_up && is_wide { edge } else { String::new() }} />
            <path class="cross" d={if replica_state.is_up { String::new() } else { cross }} />
            if is_wide {
                { wide_card(node, replica, replica_state, stored, stale) }
            } else {
                { compact_card(node, replica, replica_state, stored, stale) }
            }
        </>
    }
}

/// Minimum half width that fits the name next to the values.
const WIDE_CARD_MIN: i32 = 55;

/// Renders the name on the left, the values on the right and the status above.
fn wide_card(node: &NodeBox, replica: u8, replica_state: &ReplicaState, stored: &[String], stale: &[String]) -> Html {
    let (width, height) = (node.half_width, node.half_height);
    let role = replica_state.term.map(|_| strings::LEADER.to_owned());
    let faults = strings::fault_labels(replica_state).into_iter();
    let above =
        if replica_state.is_up { strings::list(role.into_iter().chain(faults)) } else { strings::DOWN.to_owned() };
    let above_class = if replica_state.is_up && replica_state.term.is_some() { "role" } else { "trouble" };
    let n_max = (2 * height / LINE - 1).max(1) as usize;
    let mut lines: Vec<String> = if replica_state.is_up { stored.to_vec() } else { Vec::new() };
    if lines.len() > n_max {
        let more = strings::more(lines.len() + 1 - n_max);
        lines.truncate(n_max - 1);
        lines.push(more);
    }
    let width_max = 2 * width - 48;
    let middle = width - 6 - width_max / 2;
    // Enlarge a single value so that it is legible from a distance.
    let is_large = matches!(lines.as_slice(), [text] if shorten_after(text, "=", 9).len() <= 9);
    let top = -(lines.len() as i32 - 1) * LINE / 2;
    let line = |(at, text): (i32, &String)| match text.contains('=') {
        true => value((middle, top + at * LINE), text, stale.contains(text), is_large, width_max),
        false => text_at(STORED_CLASS, middle, top + at * LINE + 4, shorten(text, (width_max / CHAR_WIDTH) as usize)),
    };
    html! {
        <>
            { text_at(if replica_state.is_up { above_class } else { "down-word" }, 0, -height - 7, above) }
            { text_at("letter", 24 - width, 6, strings::display_name(Endpoint::Replica(replica))) }
            { text_at("id", 24 - width, 22, Endpoint::Replica(replica).to_string()) }
            <g>{ for (0..).zip(&lines).map(line) }</g>
        </>
    }
}

/// Renders everything as stacked lines.
fn compact_card(
    node: &NodeBox,
    replica: u8,
    replica_state: &ReplicaState,
    stored: &[String],
    stale: &[String],
) -> Html {
    let n_lines = usize::try_from((2 * node.half_height - 8) / LINE - 1).unwrap_or_default();
    let (role, lines) = card_lines(replica_state, stored, n_lines);
    let top = 5 - lines.len() as i32 * LINE / 2;
    let line = |(at, (class, text)): (i32, &(&'static str, String))| {
        let y = top + LINE * (at + 1);
        match *class {
            STORED_CLASS if text.contains('=') => {
                value((0, y - 4), text, stale.contains(text), false, 2 * node.half_width - 4)
            }
            class => text_at(class, 0, y, shorten(text, n_chars(node))),
        }
    };
    html! { <>{ name_line(Endpoint::Replica(replica), 0, top, &role) }<g>{ for (0..).zip(&lines).map(line) }</g></> }
}

/// Renders the display name and the endpoint id.
fn name_line(endpoint: Endpoint, x: i32, y: i32, role: &str) -> Html {
    html! {
        <text class="name" x={x.to_string()} y={y.to_string()}>
            { strings::display_name(endpoint) }<tspan class="id" dx="4">{ endpoint.to_string() }</tspan>{ role }
        </text>
    }
}

/// Returns the text next to the name, and the lines below it with their classes: status, role, faults and values.
fn card_lines(replica_state: &ReplicaState, stored: &[String], n_max: usize) -> (String, Vec<(&'static str, String)>) {
    let (mut beside_name, mut lines) = (String::new(), Vec::new());
    match replica_state.is_up {
        false => lines.push(("down-word", strings::DOWN.to_owned())),
        true => {
            // The card fits only the number; the tooltip has the full text.
            let short = |fault: String| fault.strip_prefix("clock ").map_or_else(|| fault.clone(), str::to_owned);
            let faults = strings::fault_labels(replica_state).into_iter().map(short);
            let faults = strings::list(faults);
            lines.extend((!faults.is_empty()).then_some(("trouble", faults)));
            lines.extend(stored.iter().map(|line| (STORED_CLASS, line.clone())));
            if replica_state.term.is_some() {
                match lines.len() < n_max {
                    true => lines.insert(0, ("role", strings::LEADER.to_owned())),
                    false => beside_name = format!(" {}", strings::LEADS),
                }
            }
        }
    }
    if lines.len() > n_max && n_max > 1 {
        let more = strings::more(lines.len() + 1 - n_max);
        lines.truncate(n_max - 1);
        lines.push((STORED_CLASS, more));
    }
    lines.truncate(n_max);
    (beside_name, lines)
}

/// Width of the face on a client's card.
const FACE: i32 = 30;

fn client_card(node: &NodeBox, client: u8, cluster: &ClusterView, state: &ClusterState, at: Tick) -> Html {
    let name = strings::display_name(Endpoint::Client(client));
    let newest = state.clients.get(usize::from(client)).copied().flatten();
    let operation = newest.and_then(|op| cluster.index.recording().operations().get(op.0 as usize));
    let is_answered = operation.is_some_and(|operation| operation.returned.is_some_and(|returned| returned <= at));
    let lost = lost_write(client, cluster, state, at);
    let utterance = match (&lost, operation) {
        (Some(lost), _) => format!("{lost} is gone"),
        (None, Some(operation)) => speech(operation, is_answered),
        (None, None) => String::new(),
    };
    let description = operation.map_or(String::new(), |operation| match is_answered {
        true => format!("{name}: {}, {}", operation.action.describe(operation.key), strings::answer(operation)),
        false => format!("{name}: {} …", operation.action.describe(operation.key)),
    });
    let has_lost_write = lost.is_some();
    let is_write = operation.is_some_and(|operation| matches!(operation.action, Command::Write(_)));
    let is_wrong = !is_write && cluster.violating.iter().any(|(op, seen)| Some(*op) == newest && *seen <= at);
    let expression = match operation {
        Some(_) if is_wrong || has_lost_write => Expression::Bad,
        Some(operation) if is_answered && operation.outcome.is_answer() => Expression::Good,
        Some(_) if is_answered => Expression::Bad,
        _ => Expression::Calm,
    };
    let title = if description.is_empty() { name } else { description };
    let class = classes!("person", expression.class(), (client % 2 == 1).then_some("ben"));
    if node.is_avatar() {
        let (bubble, tail) = bubble(&utterance);
        return html! {
            <>
                <title>{ title }</title>
                <rect class="whole" x="-62" y="-74" width="124" height="148" />
                <g {class} transform="translate(0 4) scale(.85)">{ face(client, expression) }</g>
                { name_line(Endpoint::Client(client), 0, 61, "") }
                <circle class="port" cx={node.port.to_string()} r="4" />
                <g class={if expression == Expression::Bad { "bubble wrong" } else { "bubble" }}>
                    <path d={bubble} /><path d={tail} />
                    { text_at("said", 0, -53, utterance) }
                </g>
            </>
        };
    }
    // A narrow card has no space for a face.
    let x = if node.half_width >= 50 { FACE / 2 } else { 0 };
    let middle = NodeBox { half_width: node.half_width - x, ..*node };
    let transform = format!("translate({} 1) scale(.36)", x - node.half_width);
    html! {
        <>
            <title>{ title }</title>
            { frame(if expression == Expression::Bad { "card client wrong" } else { "card client" }, node, 6) }
            <g {class} {transform}>{ if x > 0 { face(client, expression) } else { Html::default() } }</g>
            { name_line(Endpoint::Client(client), x, if utterance.is_empty() { 5 } else { -3 }, "") }
            { text_at("said", x, 13, shorten_speech(&utterance, n_chars(&middle))) }
        </>
    }
}

/// Returns a client's latest write to a key, as `x=2`, if it was acknowledged and no running server has it. Writes that
/// the client has overwritten do not count.
fn lost_write(client: u8, cluster: &ClusterView, state: &ClusterState, at: Tick) -> Option<String> {
    let operations = cluster.index.recording().operations();
    let wrong = cluster.violating.iter().filter(|(_, seen)| *seen <= at);
    let client_ops =
        wrong.filter_map(|(op, _)| operations.get(op.0 as usize)).filter(|operation| operation.client == client);
    let is_replaced = |write: &Operation| {
        let later = operations.iter().filter(|operation| operation.id > write.id && operation.invoked <= at);
        later.filter(|later| later.action.is_write()).any(|later| (later.client, &later.key) == (client, &write.key))
    };
    // A refused write is a violation too, but its client knows that nothing was stored.
    let missed = client_ops.filter(|operation| operation.outcome.is_answer() && !is_replaced(operation));
    let mut written = missed.filter_map(|operation| match &operation.action {
        Command::Write(value) => Some(format!("{}={value}", operation.key)),
        _ => None,
    });
    let up = || cluster.holdings.iter().zip(&state.replicas).filter(|(_, replica)| replica.is_up);
    let is_held = |written: &String| up().flat_map(|(stored, _)| stored).any(|stored| stored == written);
    written.rfind(|written| !is_held(written))
}

/// Returns the paths of a speech bubble and its tail.
fn bubble(utterance: &str) -> (String, String) {
    if utterance.is_empty() {
        return Default::default();
    }
    let half = (utterance.chars().count() as i32 * 15 / 4 + 10).min(70);
    (format!("M{} -72h{}v28h-{}z", -half, 2 * half, 2 * half), "M-7 -44.6L0 -35L7 -44.6".to_owned())
}

/// Returns a client's speech bubble text: its request, and then the result.
pub fn speech(operation: &Operation, is_answered: bool) -> String {
    let Operation { action, key, outcome, .. } = operation;
    if !is_answered {
        return match action {
            Command::Read => format!("What is {key}?"),
            Command::Write(value) => format!("Write {key}={value}"),
            Command::Add(word) => format!("Add {word}"),
            Command::Withdraw(amount) => format!("Withdraw {amount}"),
            Command::Increment(amount) => format!("Add {amount}"),
        };
    }
    match (action, outcome) {
        (Command::Read, Outcome::Done(_)) => format!("Got {outcome}"),
        (Command::Write(value), Outcome::Done(_)) => format!("Saved {key}={value}"),
        (Command::Withdraw(amount), Outcome::Done(_)) => format!("Paid out {amount}"),
        (_, Outcome::Done(_)) => "Saved".to_owned(),
        (_, Outcome::TimedOut | Outcome::Pending) => "No answer".to_owned(),
        (_, Outcome::Declined(_)) => "Declined".to_owned(),
        (_, Outcome::Refused { .. }) => "Refused".to_owned(),
        (_, Outcome::Failed { .. }) => "Failed".to_owned(),
    }
}

/// Shortens speech to `n_max` characters by dropping the key, then the verb. The value matters most.
pub fn shorten_speech(utterance: &str, n_max: usize) -> String {
    let (verb, rest) = utterance.split_once(' ').unwrap_or(("", utterance));
    let value = rest.split_once('=').map_or(rest, |(_, value)| value);
    let shorter = match utterance.strip_prefix("What is ") {
        Some(question) => [question.to_owned(), question.to_owned()],
        None => [format!("{verb} {value}"), value.to_owned()],
    };
    let fitting =
        std::iter::once(utterance.to_owned()).chain(shorter.clone()).find(|text| text.chars().count() <= n_max);
    fitting.unwrap_or_else(|| shorten(&shorter[1], n_max))
}

/// Shortens text to `n_max` characters, first dropping everything up to `mark`.
pub fn shorten_after(text: &str, mark: &str, n_max: usize) -> String {
    let is_long = text.chars().count() > n_max;
    let rest = text.split_once(mark).filter(|_| is_long).map(|(_, rest)| rest);
    shorten(rest.unwrap_or(text), n_max)
}

/// Truncates text to `n_max` characters, with an ellipsis.
pub fn shorten(text: &str, n_max: usize) -> String {
    match text.chars().count() > n_max {
        true => text.chars().take(n_max.saturating_sub(1)).chain(['…']).collect(),
        false => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_narrow_card_keeps_the_value() {
        let check = |utterance, n_max, expected| assert_eq!(shorten_speech(utterance, n_max), expected);
        check("Saved x=1", 11, "Saved x=1");
        check("Saved title=sea", 11, "Saved sea");
        check("Got sea and sun", 11, "sea and sun");
        check("Paid out 80", 11, "Paid out 80");
        check("What is title?", 11, "title?");
        check("No answer", 11, "No answer");
        check("Write recommendation=none", 11, "Write none");
        check("What is recommendations?", 11, "recommenda…");
        check("Refused", 3, "Re…");
    }
}
