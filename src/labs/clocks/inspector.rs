//! The lab's switches and buttons, and the results below its diagram.

use faultline_model::logical_time::{BroadcastRun, Relation, SKEW_MAX_MS, lamport_order};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::edit::{self, Edited};
use super::settings::{ClocksConfig, ORDERS, STAMPS, Stamp, VIEWS, View};
use super::strings;
use super::view_model::Scene;
use crate::lab_kit::controls::Controls;
use crate::lab_kit::controls::lockable::lockable;
use crate::lab_kit::controls::switch_field::switch_field;
use crate::lab_kit::editing::editor_controls::{action_button, labelled_button, sign};
use crate::lab_kit::page_state::session::Session;
use crate::ui::widgets::{dynamic_text, select};

/// Renders the switch for the view, and the one for its timestamps or its delivery order.
pub fn switches(session: &Session<ClocksConfig>, config: &ClocksConfig, is_asking: bool) -> Controls {
    let field = |key: &'static str, label, names: &[&str], current: usize, set: fn(&mut ClocksConfig, usize)| {
        let session = session.clone();
        let on_choose = Callback::from(move |nth| session.change(false, move |config| set(config, nth)));
        html! { <fieldset data-setting={key} disabled={is_asking}>{ switch_field(label, names, Some(current), on_choose) }</fieldset> }
    };
    let views: Vec<&str> = VIEWS.iter().map(|it| strings::view_name(it.1)).collect();
    let view = field("view", strings::VIEW_LABEL, &views, config.view as usize, |config, nth| {
        config.view = VIEWS[nth].1;
        config.pick.clear();
    });
    let controls = Controls::default().with("view", view);
    if config.view == View::Broadcast {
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
pub fn results(session: &Session<ClocksConfig>, scene: &Scene, can_edit: bool) -> Html {
    let parts = match (&scene.run, scene.config.view) {
        _ if !scene.shows_results => Vec::new(),
        (Some(run), _) => deliveries(scene, run),
        (None, View::Cut) => {
            let session = session.clone();
            let cut = scene.cut.clone();
            let has_markers = scene.config.has_markers;
            let toggle = Callback::from(move |()| {
                let cut = cut.clone();
                session.change(false, move |config| (config.cut, config.has_markers) = (cut, !has_markers));
            });
            let name = if has_markers { "Remove the markers" } else { "Run Chandy–Lamport from the top handle" };
            let button = lockable("markers", action_button("", name, Some(toggle)));
            vec![note("wide-words", "Drag a handle, or press its line, to move the cut.".to_owned()), button]
        }
        (None, _) if scene.stamp == Stamp::Wall => {
            (0..scene.diagram.processes().len()).map(|it| skew(session, scene, it, can_edit)).collect()
        }
        (None, _) => legend(scene),
    };
    html! { <div class="sheet-row sheet-inspector">{ for parts }</div> }
}

fn note(class: &'static str, text: String) -> Html {
    html! { <span {class}>{ dynamic_text(text) }</span> }
}

fn deliveries(scene: &Scene, run: &BroadcastRun) -> Vec<Html> {
    let orders = strings::orders_kept(run).map(|(name, holds)| {
        let words = if holds { " order holds" } else { " order is violated" };
        html! { <span class={if holds { "allows" } else { "forbids" }}>{ sign(Some(holds)) }{ name }{ note("hidden-name", words.to_owned()) }</span> }
    });
    let lists = (0..run.deliveries.len()).map(|process| note("", strings::deliveries(scene, run, process)));
    lists
        .chain([html! { <span class="sheet-group push-right orders-kept">{ "This run:" }{ for orders }</span> }])
        .collect()
}

fn skew(session: &Session<ClocksConfig>, scene: &Scene, process: usize, can_edit: bool) -> Html {
    let session = session.clone();
    let selected = scene.selected;
    let skew_ms = scene.diagram.processes()[process].skew_ms;
    let oninput = Callback::from(move |event: InputEvent| {
        let skew_ms = event.target_unchecked_into::<HtmlInputElement>().value().parse().unwrap_or_default();
        if let Ok(diagram) = session.config.diagram().with_skew(process, skew_ms) {
            session.change(false, move |config| config.set_diagram(diagram, selected));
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

fn legend(scene: &Scene) -> Vec<Html> {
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

/// The buttons that do without dragging what the picture does with it.
#[component]
pub fn Tools(ToolsProps { session, on_edit }: &ToolsProps) -> Html {
    let route = use_state(|| [0_usize, 1]);
    let diagram = session.config.diagram();
    let is_broadcast = session.config.view == View::Broadcast;
    let n_processes = diagram.processes().len();
    let from = route[0] % n_processes;
    let to = Some(route[1]).filter(|to| *to != from && *to < n_processes).unwrap_or((from + 1) % n_processes);
    let menu = |end: usize, label: &'static str| {
        let processes = (0..n_processes).filter(|process| end == 0 || *process != from);
        let route = route.setter();
        let on_select = Callback::from(move |process: String| {
            let mut ends = [from, to];
            ends[end] = process.parse().unwrap_or_default();
            route.set(ends);
        });
        select(
            label,
            processes.map(|nth| (nth.to_string(), diagram.process_name(nth).to_owned())).collect(),
            &[from, to][end].to_string(),
            on_select,
        )
    };
    let action = |edited: Option<Edited>| {
        Some(edited?).zip(on_edit.as_ref()).map(|(edited, on_edit)| on_edit.reform(move |()| edited.clone()))
    };
    let selected = diagram.find(&session.config.pick);
    let nudge = |text, label, by| {
        labelled_button("", text, Some(label), action(selected.and_then(|event| edit::nudged(diagram, event, by))))
    };
    let add_event = action(edit::appended(diagram, from, |slot| edit::with_event(diagram, slot, is_broadcast)));
    let add_message = action(edit::appended(diagram, from, |slot| edit::with_message(diagram, slot, (to, slot.1 + 1))));
    html! {
        <div class="sheet-row sheet-tools whole-row" hidden={session.config.exam > 0}>
            { menu(0, "Process") }
            { action_button("", if is_broadcast { "+ Broadcast" } else { "+ Event" }, add_event) }
            <span class="sheet-group" hidden={is_broadcast}>{ menu(1, "Receiver") }{ action_button("", "+ Message", add_message) }</span>
            <span class="sheet-group nudges">
                { nudge("←", "Move the selected event earlier", [0, -1]) }
                { nudge("→", "Move the selected event later", [0, 1]) }
                { action_button("", "Delete", action(selected.and_then(|event| edit::removed(diagram, event)))) }
            </span>
        </div>
    }
}
