//! The action menu of the cluster view: a button for each action available at the playhead, and fields that select its
//! target.

use faultline_model::history::{Command, Value};
use faultline_model::ids::{Endpoint, MessageId, Word};
use faultline_model::scenario::{Action, Ask, Links, Wait};
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use yew::prelude::*;

use super::partition::{Cut, cut_editor, endpoints};
use super::{Desk, Selected};
use crate::ui::widgets::{hint, select};
use crate::viz::cluster::state::ClusterState;
use crate::viz::playback::Playhead;
use crate::viz::playback::trace_index::Film;
use crate::viz::strings;

/// A button that sends a client operation. Without an `action`, it writes a number that has not been written yet.
#[derive(Debug, Clone)]
pub struct Offer {
    pub label: &'static str,
    pub key: Word,
    pub action: Option<Command>,
}

/// The lab-specific actions, in addition to crashes, partitions and holds.
#[derive(Debug, Clone)]
pub struct Offers<'a> {
    pub asks: &'a [Offer],
    /// The delay that *Slow down* adds.
    pub slow: Tick,
    /// The clock skew to offer, in microseconds; `None` if clocks do not matter.
    pub skew_us: Option<i64>,
}

/// A button label and its action.
type Choice = (String, Action);

/// Renders the target selector and the actions available for it at the playhead.
pub fn actions(film: &Film, playhead: &Playhead, desk: &Desk, offers: &Offers, on_deed: &Callback<Action>) -> Html {
    let recording = film.recording();
    let state = ClusterState::on(film, playhead.at);
    if let Some(cut) = desk.cut() {
        return cut_editor(cut, (recording.n_replicas(), recording.n_clients()), desk, on_deed);
    }
    let action = Some(Command::Write(unwritten(recording)));
    let filled =
        offers.asks.iter().map(|offer| Offer { action: offer.action.clone().or(action.clone()), ..offer.clone() });
    let offers = &Offers { asks: &filled.collect::<Vec<_>>(), ..*offers };
    let (choices, more) = match desk.selected() {
        None => (Vec::new(), hint(strings::CHOOSE_HINT)),
        Some(Selected::Replica(replica)) => {
            (replica_choices(replica, &state, (recording.n_replicas(), recording.n_clients()), offers), Html::default())
        }
        Some(Selected::Client(client)) => (asks(client, None, offers), Html::default()),
        Some(Selected::Link(from, to)) => (link_choices(from, to, &state), link_fields(film, from, to, desk)),
        Some(Selected::Message(message)) => {
            (message_choices(film, message, &state, playhead.at), message_field(film, message, playhead.at, desk))
        }
    };
    html! {
        <div class="act" role="group" aria-label={strings::ACT_ON}>
            { subject(film, playhead.at, desk) }
            { more }
            <div class="deeds">
                { for choices.into_iter().enumerate().map(|choice| deed_button(choice, on_deed)) }
            </div>
            <div class="deeds everywhere">{ everywhere(film, &state, desk, on_deed) }</div>
        </div>
    }
}

/// Returns a number greater than any written in the run.
fn unwritten(recording: &dyn Recording) -> Value {
    let numbers = recording.operations().iter().filter_map(|operation| match operation.action {
        Command::Write(Value::Number(number)) => Some(number),
        _ => None,
    });
    Value::Number(numbers.max().unwrap_or(0).saturating_add(1))
}

/// Keyed by position, so that a button keeps the focus when it turns into its opposite.
fn deed_button((place, (name, deed)): (usize, Choice), on_deed: &Callback<Action>) -> Html {
    let onclick = {
        let on_deed = on_deed.clone();
        Callback::from(move |_| on_deed.emit(deed.clone()))
    };
    html! { <button key={place} type="button" {onclick}>{ name }</button> }
}

/// Renders the drop-down of targets, which offers everything that is clickable in the view.
fn subject(film: &Film, at: Tick, desk: &Desk) -> Html {
    let recording = film.recording();
    let of = |endpoint: Endpoint| (endpoint.to_string(), strings::endpoint(endpoint));
    let mut options = vec![(String::new(), strings::CHOOSE.to_owned())];
    options.extend(endpoints(recording.n_replicas(), recording.n_clients()).map(of));
    let link = match desk.selected() {
        Some(Selected::Link(from, to)) => Selected::Link(from, to),
        _ => Selected::Link(Endpoint::Replica(0), Endpoint::Replica(1)),
    };
    if recording.n_replicas() > 1 {
        options.push((link.name(), strings::A_LINK.to_owned()));
    }
    let message = match desk.selected() {
        Some(Selected::Message(message)) => Some(message),
        _ => film.in_flight(at).first().copied(),
    };
    options.extend(message.map(|message| (message.to_string(), strings::A_MESSAGE.to_owned())));
    let selected = desk.selected().map(Selected::name).unwrap_or_default();
    let on_select = {
        let desk = desk.clone();
        Callback::from(move |name: String| match Selected::of_name(&name) {
            Some(selected) => desk.pick(selected),
            None => desk.unpick(),
        })
    };
    select(strings::ACT_ON, options, &selected, on_select)
}

fn replica_choices(
    replica: u8,
    state: &ClusterState,
    (n_replicas, n_clients): (u8, u8),
    offers: &Offers,
) -> Vec<Choice> {
    let Some(own) = state.replicas.get(usize::from(replica)) else { return Vec::new() };
    let mut choices = Vec::new();
    match own.is_up {
        true => choices.push((strings::CRASH.to_owned(), Action::Crash(replica))),
        false => choices.push((strings::RESTART.to_owned(), Action::Restart(replica))),
    }
    match own.slow {
        Tick::ZERO => choices.push((strings::slow_down(offers.slow), Action::Slow(replica, offers.slow))),
        _ => choices.push((strings::SPEED_UP.to_owned(), Action::Slow(replica, Tick::ZERO))),
    }
    match (own.skew_us, offers.skew_us) {
        (0, Some(skew_us)) => choices.push((strings::set_clock(skew_us), Action::Skew(replica, skew_us))),
        (0, None) => {}
        _ => choices.push((strings::RIGHT_CLOCK.to_owned(), Action::Skew(replica, 0))),
    }
    // Use the client whose default replica this is, or else the first.
    let client = (0..n_clients).find(|client| client % n_replicas.max(1) == replica).unwrap_or(0);
    choices.extend(asks(client, Some(replica), offers));
    choices
}

fn asks(client: u8, replica: Option<u8>, offers: &Offers) -> Vec<Choice> {
    let ask = |offer: &Offer| {
        let name = if replica.is_some() { strings::ask_here(offer.label, client) } else { offer.label.to_owned() };
        (name, Action::Ask(Ask { client, replica, key: offer.key, action: offer.action.clone() }))
    };
    offers.asks.iter().map(ask).collect()
}

fn link_choices(from: Endpoint, to: Endpoint, state: &ClusterState) -> Vec<Choice> {
    let both = Links::Between(vec![vec![from], vec![to]]);
    let way = |from: Endpoint, to: Endpoint| Links::From(vec![from], vec![to]);
    let mut choices = Vec::new();
    let is_cut = [(from, to), (to, from)].map(|(from, to)| state.is_cut(from, to));
    if is_cut != [true, true] {
        choices.push((strings::CUT_BOTH.to_owned(), Action::Partition(both.clone())));
    }
    if is_cut == [false, false] {
        choices.push((strings::cut_way(from, to), Action::Partition(way(from, to))));
        choices.push((strings::cut_way(to, from), Action::Partition(way(to, from))));
    } else {
        choices.push((strings::HEAL.to_owned(), Action::Heal(Some(both))));
    }
    for (from, to) in [(from, to), (to, from)] {
        let wait = Wait::Links(way(from, to));
        match state.is_held(from, to) {
            false => choices.push((strings::hold_way(from, to), Action::Hold(wait))),
            true => choices.push((strings::release_way(from, to), Action::Release(Some(wait)))),
        }
    }
    choices
}

fn link_fields(film: &Film, from: Endpoint, to: Endpoint, desk: &Desk) -> Html {
    let recording = film.recording();
    let (n_replicas, n_clients) = (recording.n_replicas(), recording.n_clients());
    let ends = |other: Endpoint| {
        // Clients talk to replicas only.
        let is_fit = move |end: &Endpoint| {
            *end != other && (matches!(end, Endpoint::Replica(_)) || matches!(other, Endpoint::Replica(_)))
        };
        let ends = endpoints(n_replicas, n_clients).filter(is_fit);
        ends.map(|end| (end.to_string(), strings::endpoint(end))).collect()
    };
    let set = |link: fn(Endpoint, Endpoint) -> Selected, fixed: Endpoint| {
        let desk = desk.clone();
        Callback::from(move |name: String| {
            if let Ok(end) = name.parse() {
                desk.pick(link(fixed, end));
            }
        })
    };
    html! {
        <>
            { select(strings::LINK_FROM, ends(to), &from.to_string(), set(|to, from| Selected::Link(from, to), to)) }
            { select(strings::LINK_TO, ends(from), &to.to_string(), set(Selected::Link, from)) }
        </>
    }
}

fn message_choices(film: &Film, message: MessageId, state: &ClusterState, at: Tick) -> Vec<Choice> {
    if !film.in_flight(at).contains(&message) {
        return Vec::new();
    }
    let wait = match state.is_held_alone(message) {
        true => (strings::RELEASE.to_owned(), Action::Release(Some(Wait::Message(message)))),
        false => (strings::HOLD.to_owned(), Action::Hold(Wait::Message(message))),
    };
    let drop = (strings::DROP.to_owned(), Action::Drop(message));
    vec![wait, drop, (strings::DUPLICATE.to_owned(), Action::Duplicate(message))]
}

/// Maximum number of messages in the drop-down.
const MESSAGES_MAX: usize = 60;

fn message_field(film: &Film, message: MessageId, at: Tick, desk: &Desk) -> Html {
    let flying = film.in_flight(at);
    let mut options: Vec<(String, String)> = Vec::new();
    if !flying.contains(&message) && (message.0 as usize) < film.recording().journeys().len() {
        options.push((message.to_string(), strings::gone(film, message)));
    }
    let named = |message: &MessageId| (message.to_string(), strings::flight(film, *message));
    options.extend(flying.iter().take(MESSAGES_MAX).map(named));
    let on_select = {
        let desk = desk.clone();
        Callback::from(move |name: String| {
            if let Some(selected) = Selected::of_name(&name) {
                desk.pick(selected);
            }
        })
    };
    select(strings::MESSAGE, options, &message.to_string(), on_select)
}

/// Renders the actions that do not depend on the selection.
fn everywhere(film: &Film, state: &ClusterState, desk: &Desk, on_deed: &Callback<Action>) -> Html {
    let recording = film.recording();
    let draw = {
        let (desk, cut) = (desk.clone(), Cut::proposed(recording.n_replicas(), recording.n_clients()));
        Callback::from(move |_| desk.set_cut(Some(cut)))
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
            { for choices.into_iter().enumerate().map(|choice| deed_button(choice, on_deed)) }
        </>
    }
}
