//! The lab's switches and buttons, and the results below its diagram.

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::controls::lockable::lockable;
use faultline_lab_kit::controls::switch_field::switch_field;
use faultline_lab_kit::editing::editor_controls::{action_button, labelled_button, sign};
use faultline_lab_kit::page_state::session::Session;
use faultline_model::topics::logical_time::{BroadcastRun, Diagram, Relation, SKEW_MAX_MS, lamport_order};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{dynamic_text, select};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::edit::{self, Edited};
use super::settings::{ClocksConfig, ClocksView, ORDERS, STAMPS, Stamp, VIEWS};
use super::strings;
use super::view_model::DiagramScene;

/// Renders the switch for the view, and the one for its timestamps or its delivery order.
pub fn switches(session: &Session<ClocksConfig>, config: &ClocksConfig, is_asking: bool) -> Controls {
    let field = |key: &'static str, label, names: &[&str], current: usize, set: fn(&mut ClocksConfig, usize)| {
        let session = session.clone();
        let on_choose = Callback::from(move |nth| session.change(UndoStep::New, move |config| set(config, nth)));
        html! { <fieldset data-setting={key} disabled={is_asking}>{ switch_field(label, names, Some(current), on_choose) }</fieldset> }
    };
    let views: Vec<&str> = VIEWS.iter().map(|it| strings::view_name(it.1)).collect();
    let view = field("view", strings::VIEW_LABEL, &views, config.view as usize, |config, nth| {
        config.view = VIEWS[nth].1;
        config.pick.clear();
    });
    let controls = Controls::default().with("view", view);
    if config.view == ClocksView::Broadcast {
        let names: Vec<&str> = ORDERS.iter().map(|it| strings::order_name(it.1)).collect();
        let order = field("order", strings::ORDER_LABEL, &names, config.order as usize, |config, nth| {
            config.order = ORDERS[nth].1
        });
        return controls.with("order", order);
    }
    let names: Vec<&str> = STAMPS.iter().map(|it| strings::stamp_name(it.1)).collect();
    let stamp =
        field("stamp", strings::STAMP_LABEL, &names, config.stamp as usize, |config, nth| config.stamp = STAMPS[nth].1);
    controls.with("stamp", stamp)
}

/// Renders the row below the caption, whose content depends on the view.
pub fn results(session: &Session<ClocksConfig>, scene: &DiagramScene, can_edit: bool) -> Html {
    let parts = if !scene.shows_results {
        Vec::new()
    } else if let Some(run) = &scene.run {
        deliveries(scene, run)
    } else if scene.config.view == ClocksView::Cut {
        let help = note("wide-words", "Drag a handle, or press its line, to move the cut.".to_owned());
        vec![help, markers_button(session, scene)]
    } else if scene.stamp == Stamp::Wall {
        (0..scene.diagram.processes().len()).map(|process| skew(session, scene, process, can_edit)).collect()
    } else {
        legend(scene)
    };
    html! { <div class="sheet-row sheet-inspector">{ for parts }</div> }
}

fn markers_button(session: &Session<ClocksConfig>, scene: &DiagramScene) -> Html {
    let session = session.clone();
    let cut = scene.cut.clone();
    let has_markers = scene.config.has_markers;
    let toggle = Callback::from(move |()| {
        let cut = cut.clone();
        session.change(UndoStep::New, move |config| {
            config.cut = cut;
            config.has_markers = !has_markers;
        });
    });

    let name = if has_markers { "Remove the markers" } else { "Run Chandy–Lamport from the top handle" };
    lockable("markers", action_button("", name, Some(toggle)))
}

fn note(class: &'static str, text: String) -> Html {
    html! { <span {class}>{ dynamic_text(text) }</span> }
}

fn deliveries(scene: &DiagramScene, run: &BroadcastRun) -> Vec<Html> {
    let orders = strings::orders_kept(run).map(|(name, holds)| {
        let words = if holds { " order holds" } else { " order is violated" };
        html! {
            <span class={if holds { "allows" } else { "forbids" }}>
                { sign(Some(holds)) }{ name }{ note("hidden-name", words.to_owned()) }
            </span>
        }
    });
    let lists = (0..run.deliveries.len()).map(|process| note("", strings::deliveries(scene, run, process)));
    lists
        .chain([html! { <span class="sheet-group push-right orders-kept">{ "This run:" }{ for orders }</span> }])
        .collect()
}

fn skew(session: &Session<ClocksConfig>, scene: &DiagramScene, process: usize, can_edit: bool) -> Html {
    let session = session.clone();
    let selected = scene.selected;
    let skew_ms = scene.diagram.processes()[process].skew_ms;
    let oninput = Callback::from(move |event: InputEvent| {
        let skew_ms = event.target_unchecked_into::<HtmlInputElement>().value().parse().unwrap_or_default();
        if let Ok(diagram) = session.config.diagram().with_skew(process, skew_ms) {
            session.change(UndoStep::New, move |config| config.set_diagram(diagram, selected));
        }
    });
    let value = format!("{skew_ms:+} ms").replace("+0", "0").replace('-', "−");
    html! {
        <label class="sheet-group skew">
            { format!("{}’s skew", scene.process_name(process)) }
            <input type="range" min={(-SKEW_MAX_MS).to_string()} max={SKEW_MAX_MS.to_string()} step="10"
                value={skew_ms.to_string()} aria-valuetext={value.clone()} disabled={!can_edit} {oninput} />
            <b aria-hidden="true">{ dynamic_text(value) }</b>
        </label>
    }
}

fn legend(scene: &DiagramScene) -> Vec<Html> {
    let key = |(class, name, relation): (&'static str, &str, Relation)| {
        let count = scene.centre().map(|_| format!(" ({})", scene.related(relation).len()));
        note(class, format!("{name}{}", count.unwrap_or_default()))
    };
    let keys = [
        ("event-key earlier", "Past", Relation::Before),
        ("event-key later", "Future", Relation::After),
        ("event-key unrelated", "Concurrent", Relation::Concurrent),
    ];
    let last = if scene.stamp == Stamp::Lamport {
        let names: Vec<String> =
            lamport_order(&scene.stamps).into_iter().map(|event| scene.diagram.name(event)).collect();
        note("push-right", format!("Total order, ties by process: {}", names.join(", ")))
    } else {
        note("push-right wide-words", "Press a line to add an event. Drag between lines to send a message.".to_owned())
    };
    keys.into_iter().map(key).chain([last]).collect()
}

#[derive(Properties, PartialEq)]
pub struct ToolsProps {
    pub session: Session<ClocksConfig>,
    /// `None` if the diagram cannot be changed.
    pub on_edit: Option<Callback<Edited>>,
}

/// Renders buttons that add, move and delete events, as an alternative to dragging in the picture.
#[component]
pub fn Tools(ToolsProps { session, on_edit }: &ToolsProps) -> Html {
    let chosen = use_state(|| Route { from: 0, to: 1 });
    let diagram = session.config.diagram();
    let is_broadcast = session.config.view == ClocksView::Broadcast;

    let n_processes = diagram.processes().len();
    // The diagram may have lost processes since the route was chosen.
    let from = chosen.from % n_processes;
    let is_valid_receiver = chosen.to != from && chosen.to < n_processes;
    let to = if is_valid_receiver { chosen.to } else { (from + 1) % n_processes };
    let sender_menu = process_menu("Process", diagram, Route { from, to }, RouteEnd::Sender, chosen.setter());
    let receiver_menu = process_menu("Receiver", diagram, Route { from, to }, RouteEnd::Receiver, chosen.setter());

    let action = |edited| edit_action(on_edit.as_ref(), edited);
    let add_event = action(edit::appended(diagram, from, |slot| edit::with_event(diagram, slot, is_broadcast)));
    let with_message = |send @ (_, tick): edit::Slot| {
        let receive = (to, tick + 1);
        edit::with_message(diagram, send, receive)
    };
    let add_message = action(edit::appended(diagram, from, with_message));

    let selected = diagram.find(&session.config.pick);
    let nudge = |by| action(selected.and_then(|event| edit::nudged(diagram, event, by)));
    let delete = action(selected.and_then(|event| edit::removed(diagram, event)));
    let is_problem_open = session.config.exam > 0;

    html! {
        <div class="sheet-row sheet-tools whole-row" hidden={is_problem_open}>
            { sender_menu }
            { action_button("", if is_broadcast { "+ Broadcast" } else { "+ Event" }, add_event) }
            <span class="sheet-group" hidden={is_broadcast}>
                { receiver_menu }
                { action_button("", "+ Message", add_message) }
            </span>
            <span class="sheet-group nudges">
                { labelled_button("", "←", Some("Move the selected event earlier"), nudge(edit::EARLIER)) }
                { labelled_button("", "→", Some("Move the selected event later"), nudge(edit::LATER)) }
                { action_button("", "Delete", delete) }
            </span>
        </div>
    }
}

/// The processes that a new message goes between.
#[derive(Clone, Copy)]
struct Route {
    from: usize,
    to: usize,
}

#[derive(Clone, Copy, PartialEq)]
enum RouteEnd {
    Sender,
    Receiver,
}

/// Renders the menu for one `end` of a new message's route. The sender is not offered as the receiver.
fn process_menu(
    label: &'static str,
    diagram: &Diagram,
    route: Route,
    end: RouteEnd,
    setter: UseStateSetter<Route>,
) -> Html {
    let on_select = Callback::from(move |process: String| {
        let process = process.parse().unwrap_or_default();
        setter.set(match end {
            RouteEnd::Sender => Route { from: process, ..route },
            RouteEnd::Receiver => Route { to: process, ..route },
        });
    });

    let processes = (0..diagram.processes().len()).filter(|process| end == RouteEnd::Sender || *process != route.from);
    let options = processes.map(|nth| (nth.to_string(), diagram.process_name(nth).to_owned())).collect();
    let current = if end == RouteEnd::Sender { route.from } else { route.to };
    select(label, options, &current.to_string(), on_select)
}

/// Returns the handler of a button that makes an edit, or `None` if it cannot be made.
fn edit_action(on_edit: Option<&Callback<Edited>>, edited: Option<Edited>) -> Option<Callback<()>> {
    let edited = edited?;
    Some(on_edit?.reform(move |()| edited.clone()))
}
