//! The action menu of the cluster view: a button for each action available at the playhead, and fields that select its
//! target.

use faultline_model::sim::history::{Command, Value};
use faultline_model::sim::scenario::{Action, ClientRequest, HoldTarget, Links};
use faultline_model::sim::trace::Recording;
use faultline_model::units::ids::{Endpoint, MessageId, ShortStr};
use faultline_model::units::tick::Tick;
use faultline_ui::widgets::{hint, select};
use yew::prelude::*;

use super::partition::{PartitionDraft, endpoints, partition_editor};
use super::{ClusterControls, Selection};
use crate::fault_state::ClusterState;
use crate::names::Names;
use crate::playback::Playhead;
use crate::playback::trace_index::TraceIndex;
use crate::strings;

/// A button that sends a client operation. Without an `action`, it writes a number that has not been written yet.
#[derive(Debug, Clone)]
pub struct ClientOpButton {
    pub label: &'static str,
    pub key: ShortStr,
    pub action: Option<Command>,
}

/// The lab-specific actions, in addition to crashes, partitions and holds.
#[derive(Debug, Clone)]
pub struct MenuOptions<'a> {
    pub operations: &'a [ClientOpButton],
    /// The delay that *Slow down* adds.
    pub slow: Tick,
    /// The clock skew to offer, in microseconds; `None` if clocks do not matter.
    pub skew_us: Option<i64>,
}

/// A button label and its action.
type MenuItem = (String, Action);

/// Renders the target selector and the actions available for it at the playhead.
pub fn action_controls(
    index: &TraceIndex,
    playhead: &Playhead,
    controls: &ClusterControls,
    menu_options: &MenuOptions,
    on_action: &Callback<Action>,
) -> Html {
    let recording = index.recording();
    if let Some(partition) = controls.partition() {
        return partition_editor(partition, recording, controls, on_action);
    }

    let state = ClusterState::from_index(index, playhead.at);
    let operations = with_fresh_writes(menu_options.operations, recording);
    let menu_options = &MenuOptions { operations: &operations, ..*menu_options };
    let choices = match controls.selected() {
        None => Vec::new(),
        Some(Selection::Replica(replica)) => {
            replica_choices(replica, &state, (recording.n_replicas(), recording.n_clients()), menu_options)
        }
        Some(Selection::Client(client)) => {
            let any_replica = None;
            request_choices(client, any_replica, menu_options)
        }
        Some(Selection::Link(from, to)) => link_choices(from, to, &state, Names::of(recording)),
        Some(Selection::Message(message)) => message_choices(index, message, &state, playhead.at),
    };

    html! {
        <div class="act" role="group" aria-label={strings::ACT_ON}>
            { target_select(index, playhead.at, controls) }
            { target_details(index, playhead.at, controls) }
            <div class="deeds">
                { for choices.into_iter().enumerate().map(|choice| action_button(choice, on_action)) }
            </div>
            <div class="deeds everywhere">{ global_actions(index, &state, controls, on_action) }</div>
        </div>
    }
}

/// Renders the fields that say which link or message is meant, or a hint if nothing is selected.
fn target_details(index: &TraceIndex, at: Tick, controls: &ClusterControls) -> Html {
    match controls.selected() {
        None => hint(strings::CHOOSE_HINT),
        Some(Selection::Replica(_) | Selection::Client(_)) => Html::default(),
        Some(Selection::Link(from, to)) => link_fields(index, from, to, controls),
        Some(Selection::Message(message)) => message_field(index, message, at, controls),
    }
}

/// Makes each button without an action write a new number.
fn with_fresh_writes(buttons: &[ClientOpButton], recording: &dyn Recording) -> Vec<ClientOpButton> {
    let write = Command::Write(fresh_value(recording));
    let mut buttons = buttons.to_vec();
    for button in &mut buttons {
        button.action.get_or_insert_with(|| write.clone());
    }
    buttons
}

/// Returns a number greater than any written in the run.
fn fresh_value(recording: &dyn Recording) -> Value {
    let numbers = recording.operations().iter().filter_map(|operation| match operation.command {
        Command::Write(Value::Number(number)) => Some(number),
        _ => None,
    });
    Value::Number(numbers.max().unwrap_or(0).saturating_add(1))
}

/// Keyed by position, so that a button keeps the focus when it turns into its opposite.
fn action_button((position, (name, step_action)): (usize, MenuItem), on_action: &Callback<Action>) -> Html {
    let onclick = {
        let on_action = on_action.clone();
        Callback::from(move |_| on_action.emit(step_action.clone()))
    };
    html! { <button key={position} type="button" {onclick}>{ name }</button> }
}

/// Renders the drop-down of targets, which offers everything that is clickable in the view.
fn target_select(index: &TraceIndex, at: Tick, controls: &ClusterControls) -> Html {
    let recording = index.recording();
    let option = |endpoint: Endpoint| (endpoint.to_string(), strings::endpoint(endpoint, Names::of(recording)));
    let mut options = vec![(String::new(), strings::CHOOSE.to_owned())];
    options.extend(endpoints(recording.n_replicas(), recording.n_clients()).map(option));
    let link = match controls.selected() {
        Some(Selection::Link(from, to)) => Selection::Link(from, to),
        _ => Selection::Link(Endpoint::Replica(0), Endpoint::Replica(1)),
    };
    if recording.n_replicas() > 1 {
        options.push((link.name(), strings::A_LINK.to_owned()));
    }
    let message = match controls.selected() {
        Some(Selection::Message(message)) => Some(message),
        _ => index.in_flight(at).first().copied(),
    };
    options.extend(message.map(|message| (message.to_string(), strings::A_MESSAGE.to_owned())));
    let selected = controls.selected().map(Selection::name).unwrap_or_default();
    let on_select = {
        let controls = controls.clone();
        Callback::from(move |name: String| match Selection::from_name(&name) {
            Some(selected) => controls.select(selected),
            None => controls.deselect(),
        })
    };
    select(strings::ACT_ON, options, &selected, on_select)
}

fn replica_choices(
    replica: u8,
    state: &ClusterState,
    (n_replicas, n_clients): (u8, u8),
    menu_options: &MenuOptions,
) -> Vec<MenuItem> {
    let Some(replica_state) = state.replicas.get(usize::from(replica)) else { return Vec::new() };
    let mut choices = Vec::new();
    if replica_state.is_up {
        choices.push((strings::CRASH.to_owned(), Action::Crash(replica)))
    } else {
        choices.push((strings::RESTART.to_owned(), Action::Restart(replica)))
    }
    match replica_state.slow {
        Tick::ZERO => choices.push((strings::slow_down(menu_options.slow), Action::Slow(replica, menu_options.slow))),
        _ => choices.push((strings::SPEED_UP.to_owned(), Action::Slow(replica, Tick::ZERO))),
    }
    match (replica_state.skew_us, menu_options.skew_us) {
        (0, Some(skew_us)) => choices.push((strings::set_clock(skew_us), Action::Skew(replica, skew_us))),
        (0, None) => {}
        _ => choices.push((strings::RIGHT_CLOCK.to_owned(), Action::Skew(replica, 0))),
    }
    // Use the client whose default replica this is, or else the first.
    let client = (0..n_clients).find(|client| client % n_replicas.max(1) == replica).unwrap_or(0);
    choices.extend(request_choices(client, Some(replica), menu_options));
    choices
}

fn request_choices(client: u8, replica: Option<u8>, menu_options: &MenuOptions) -> Vec<MenuItem> {
    let ask = |op_button: &ClientOpButton| {
        let name =
            if replica.is_some() { strings::ask_here(op_button.label, client) } else { op_button.label.to_owned() };
        (name, Action::Request(ClientRequest { client, replica, key: op_button.key, action: op_button.action.clone() }))
    };
    menu_options.operations.iter().map(ask).collect()
}

fn link_choices(from: Endpoint, to: Endpoint, state: &ClusterState, names: Names) -> Vec<MenuItem> {
    let both = Links::Between(vec![vec![from], vec![to]]);
    let one_way = |from: Endpoint, to: Endpoint| Links::From(vec![from], vec![to]);
    let mut choices = Vec::new();
    let is_cut = [(from, to), (to, from)].map(|(from, to)| state.is_cut(from, to));
    if is_cut != [true, true] {
        choices.push((strings::CUT_BOTH.to_owned(), Action::Partition(both.clone())));
    }
    if is_cut == [false, false] {
        choices.push((strings::partition_one_way(from, to, names), Action::Partition(one_way(from, to))));
        choices.push((strings::partition_one_way(to, from, names), Action::Partition(one_way(to, from))));
    } else {
        choices.push((strings::HEAL.to_owned(), Action::Heal(Some(both))));
    }
    for (from, to) in [(from, to), (to, from)] {
        let target = HoldTarget::Links(one_way(from, to));
        if state.is_held(from, to) {
            choices.push((strings::release_one_way(from, to, names), Action::Release(Some(target))))
        } else {
            choices.push((strings::hold_one_way(from, to, names), Action::Hold(target)))
        }
    }
    choices
}

fn link_fields(index: &TraceIndex, from: Endpoint, to: Endpoint, controls: &ClusterControls) -> Html {
    let recording = index.recording();
    let on_from = end_handler(controls, to, |to, from| Selection::Link(from, to));
    let on_to = end_handler(controls, from, Selection::Link);

    html! {
        <>
            { select(strings::LINK_FROM, peer_options(recording, to), &from.to_string(), on_from) }
            { select(strings::LINK_TO, peer_options(recording, from), &to.to_string(), on_to) }
        </>
    }
}

/// Returns an option for each endpoint that has a link to `other`.
fn peer_options(recording: &dyn Recording, other: Endpoint) -> Vec<(String, String)> {
    // Clients talk to replicas only.
    let is_replica = |end: Endpoint| matches!(end, Endpoint::Replica(_));
    let all = endpoints(recording.n_replicas(), recording.n_clients());
    let peers = all.filter(|end| *end != other && (is_replica(*end) || is_replica(other)));
    peers.map(|end| (end.to_string(), strings::endpoint(end, Names::of(recording)))).collect()
}

/// Returns the handler of the field for one end of a link. `link` takes the `fixed` end, and then the chosen one.
fn end_handler(
    controls: &ClusterControls,
    fixed: Endpoint,
    link: fn(Endpoint, Endpoint) -> Selection,
) -> Callback<String> {
    let controls = controls.clone();
    Callback::from(move |name: String| {
        if let Ok(end) = name.parse() {
            controls.select(link(fixed, end));
        }
    })
}

fn message_choices(index: &TraceIndex, message: MessageId, state: &ClusterState, at: Tick) -> Vec<MenuItem> {
    if !index.in_flight(at).contains(&message) {
        return Vec::new();
    }
    let hold = if state.is_message_held(message) {
        (strings::RELEASE.to_owned(), Action::Release(Some(HoldTarget::Message(message))))
    } else {
        (strings::HOLD.to_owned(), Action::Hold(HoldTarget::Message(message)))
    };
    let drop = (strings::DROP.to_owned(), Action::Drop(message));
    vec![hold, drop, (strings::DUPLICATE.to_owned(), Action::Duplicate(message))]
}

/// Maximum number of messages in the drop-down.
const MESSAGES_MAX: usize = 60;

fn message_field(index: &TraceIndex, message: MessageId, at: Tick, controls: &ClusterControls) -> Html {
    let in_flight = index.in_flight(at);
    let mut options: Vec<(String, String)> = Vec::new();
    if !in_flight.contains(&message) && (message.0 as usize) < index.recording().messages().len() {
        options.push((message.to_string(), strings::not_in_flight(index, message)));
    }
    let named = |message: &MessageId| (message.to_string(), strings::message_summary(index, *message));
    options.extend(in_flight.iter().take(MESSAGES_MAX).map(named));
    let on_select = {
        let controls = controls.clone();
        Callback::from(move |name: String| {
            if let Some(selected) = Selection::from_name(&name) {
                controls.select(selected);
            }
        })
    };
    select(strings::MESSAGE, options, &message.to_string(), on_select)
}

/// Renders the actions that do not depend on the selection.
fn global_actions(
    index: &TraceIndex,
    state: &ClusterState,
    controls: &ClusterControls,
    on_action: &Callback<Action>,
) -> Html {
    let recording = index.recording();
    let draw = {
        let controls = controls.clone();
        let partition = PartitionDraft::proposed(recording.n_replicas(), recording.n_clients());
        Callback::from(move |_| controls.set_partition(Some(partition)))
    };
    let mut choices = Vec::new();
    if state.has_cut() {
        choices.push((strings::HEAL_ALL.to_owned(), Action::Heal(None)));
    }
    if state.has_hold() {
        choices.push((strings::RELEASE_ALL.to_owned(), Action::Release(None)));
    }
    html! {
        <>
            <button key="draw" type="button" onclick={draw}>{ strings::DRAW_CUT }</button>
            { for choices.into_iter().enumerate().map(|choice| action_button(choice, on_action)) }
        </>
    }
}
