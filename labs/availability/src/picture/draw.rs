//! The wires and boxes of a block diagram, shared by the lab and the lessons.

use faultline_model::reliability::block_diagram::{Block, BlockPath, Name};
use faultline_platform::format;
use faultline_viz::cluster::draw::crack;
use faultline_viz::shapes::{path, spaced_text};
use yew::prelude::*;

use super::view_model::{BlockBox, Metrics, ViewModel};
use crate::run::causes::{Cause, independent_part};
use crate::run::crashes::{carries_requests, n_crashed};
use crate::settings::AvailabilityConfig;
use crate::strings;

/// Returns a block's unique key.
pub fn key(path: &BlockPath) -> String {
    path.0.iter().map(|step| format!(".{step}")).collect()
}

/// The state of an unfolded replica.
#[derive(PartialEq)]
enum ReplicaState {
    Running,
    /// Switched off, in cold standby.
    Spare,
    Down,
}

/// Returns the id of the instance that a box stands for, if it is an unfolded replica.
pub fn replica_id(block: &BlockBox, config: &AvailabilityConfig) -> Option<String> {
    let Block::Component(name) = config.diagram.block(&block.path)? else { return None };
    block.replica_wires.as_ref().map(|_| instance_id(name, block.position))
}

fn instance_id(component: &Name, position: usize) -> String {
    format!("{component}#{position}")
}

fn replica_state(block: &BlockBox, config: &AvailabilityConfig) -> Option<ReplicaState> {
    let Block::Component(name) = config.diagram.block(&block.path)? else { return None };
    block.replica_wires.as_ref()?;

    let is_down = |position: usize| config.crashed.contains(&instance_id(name, position));
    Some(if is_down(block.position) {
        ReplicaState::Down
    } else if config.diagram.standby_units(name).is_some() && !(1..block.position).all(is_down) {
        ReplicaState::Spare
    } else {
        ReplicaState::Running
    })
}

/// What a component's box says, and how many of the `n` instances that it stands for are down.
pub struct BoxText {
    pub label: String,
    pub value: String,
    n_down: usize,
    n: usize,
}

impl BoxText {
    pub fn new(block: &BlockBox, name: &Name, config: &AvailabilityConfig, causes: &[Cause]) -> BoxText {
        let state = replica_state(block, config);
        let (n_down, n) =
            state.as_ref().map_or_else(|| n_crashed(config, name), |it| (usize::from(*it == ReplicaState::Down), 1));
        let value = match n_down {
            0 if state == Some(ReplicaState::Spare) => "cold spare".to_owned(),
            0 => match independent_part(config, causes, name) {
                Some(own) => format!("{} alone", format::probability(own)),
                None => strings::box_value(config, name),
            },
            _ => strings::n_down(n_down, n),
        };
        let number = state.map(|_| format!(" #{}", block.position)).unwrap_or_default();
        let label = strings::shorten(&strings::component_label(name), 16 - number.len()) + &number;
        BoxText { label, value, n_down, n }
    }
}

/// Renders the wires and the two terminals. Wires that carry no requests are drawn dashed.
pub fn wires(vm: &ViewModel, config: &AvailabilityConfig) -> Html {
    let mut idle = String::new();
    let mut live = String::new();
    for (owner, wire) in &vm.wires {
        let data = if carries_requests(config, owner) { &mut live } else { &mut idle };
        data.push_str(wire);
    }
    for block in vm.blocks.iter().chain(&vm.copies) {
        let is_live =
            carries_requests(config, &block.path) && replica_state(block, config) == Some(ReplicaState::Running);
        let data = if is_live { &mut live } else { &mut idle };
        data.push_str(block.replica_wires.as_deref().unwrap_or_default());
    }

    let terminals = vm.ends.map(|(x, y)| format!("M{} {y}a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0-9 0", x - 4)).concat();
    html! {
        <g class="wires" aria-hidden="true">
            { path("idle", idle) }
            { path("live", live) }
            { path("port", terminals) }
        </g>
    }
}

fn rectangle([x, y, width, height]: [i32; 4]) -> String {
    format!("M{x} {y}h{width}v{height}h-{width}z")
}

/// Renders a component's box from its top left corner, with a name above a value of some class.
fn labelled_box((x, y): (i32, i32), vm: &ViewModel, name: String, (class, value): (&'static str, String)) -> Html {
    let Metrics { component: [width, height], font_size, .. } = vm.metrics;
    let fitted = |text: &str| font_size.min(width * 19 / 10 / text.chars().count().max(1) as i32);
    html! {
        <>
            { path("box", rectangle([x, y, width, height])) }
            { path("thin", format!("M{} {y}h{}M{x} {}v{}", x - 4, width + 8, y - 4, height + 8)) }
            { path("thick", format!("M{} {}h{}M{} {}v{}", x - 4, y + height, width + 8, x + width, y - 4, height + 8)) }
            { spaced_text("name", (x + width / 2, y + height / 2 - 3), fitted(&name), name) }
            { spaced_text(class, (x + width / 2, y + height / 2 + font_size), fitted(&value) - 1, value) }
        </>
    }
}

/// Renders the blocks of the common causes.
pub fn cause_boxes(vm: &ViewModel) -> Html {
    let has_room = vm.metrics.component[0] > Metrics::TIGHT.component[0];
    let name = if has_room { "common cause" } else { "cause" };
    let boxes = vm.cause_boxes.iter().map(|(corner, availability)| {
        labelled_box(*corner, vm, name.to_owned(), ("value", format::probability(*availability)))
    });
    html! { <g class="common-cause" aria-hidden="true">{ for boxes }</g> }
}

/// Renders a block: a component's box, or a group's frame.
pub fn block_shape(block: &BlockBox, vm: &ViewModel, config: &AvailabilityConfig) -> Html {
    let inside = match config.diagram.block(&block.path) {
        Some(Block::Component(name)) => component_box(block, name, vm, config),
        Some(group) if vm.is_stack(group) => stack(block, group, vm),
        _ => Html::default(),
    };
    let BlockBox { x, y, width, height, .. } = *block;
    html! { <>{ inside }{ path("outline", rectangle([x - 7, y - 7, width + 14, height + 14])) }</> }
}

/// Renders a component's box, with a crack if all its instances are down.
fn component_box(block: &BlockBox, name: &Name, vm: &ViewModel, config: &AvailabilityConfig) -> Html {
    let BoxText { label, value, n_down, n } = BoxText::new(block, name, config, &vm.causes);
    let is_crashed = n_down == n;
    let value_class = if n_down > 0 { "value down" } else { "value" };
    let crack_at = (f64::from(block.x + 8), f64::from(block.centre().1));

    html! {
        <g class={classes!(is_crashed.then_some("crashed"))}>
            { labelled_box((block.x, block.y), vm, label, (value_class, value)) }
            <g class="people-picture">
                { for is_crashed.then(|| crack(crack_at, f64::from(block.height) / 50.0, 0.0)) }
            </g>
        </g>
    }
}

/// Renders the outlines of a stack of replicas: two for a pair, and otherwise three.
fn stack(block: &BlockBox, group: &Block, vm: &ViewModel) -> Html {
    let top = block.y + vm.metrics.header;
    let height = block.height - vm.metrics.header;
    let copies = [8, 4, 0].map(|shift| rectangle([block.x + 6 + shift, top + shift, block.width - 12, height]));
    let is_pair = matches!(group, Block::Replicas { n: ..=2, .. });
    copies.into_iter().skip(is_pair.into()).map(|copy| path("copy", copy)).collect()
}
