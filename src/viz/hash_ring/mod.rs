//! Renders a consistent-hashing ring: arc ownership before and after a change, the ranges that move, and sample keys.
//!
//! Nodes are distinguished by letter, pattern and colour.

pub mod layout;

use faultline_model::placement::ring::node_label;
use yew::prelude::*;

use super::hash_ring::layout::{Band, EDGE, KeyVm, Label, RingLayout, node_style};

/// A ring's layout with its labels and selection.
#[derive(Debug, Clone, PartialEq)]
pub struct RingView<'a> {
    pub vm: &'a RingLayout,
    /// The text alternative.
    pub label: String,
    /// Text in the centre: a number, and lines below it.
    pub middle: &'a [String],
    /// The keys' names, in the order given to the layout.
    pub keys: &'a [String],
    /// Index of the selected key.
    pub selected: Option<usize>,
}

/// Renders the ring. `on_select` receives the index of a clicked key.
pub fn ring(ring: &RingView, on_select: Option<&Callback<usize>>) -> Html {
    let vm = ring.vm;
    let band = |(at, band): (usize, &Band)| {
        html! { <path key={at} class={format!("arc look-{}", band.style)} d={band.path.clone()} /> }
    };
    let label = |(at, label): (usize, &Label)| {
        let class = format!("node-name look-{}", node_style(label.node));
        html! { <text key={at} {class} x={label.x.clone()} y={label.y.clone()}>{ node_label(label.node) }</text> }
    };
    let marker = |(at, Label { node, x, y }): (usize, &Label)| {
        html! {
            <g key={at} class={format!("marker look-{}", node_style(*node))}>
                <circle cx={x.clone()} cy={y.clone()} r="18" />
                <text x={x.clone()} y={y.clone()}>{ node_label(*node) }</text>
            </g>
        }
    };
    html! {
        <svg class="ring" role="img" aria-label={ring.label.clone()} viewBox={format!("0 0 {EDGE} {EDGE}")}>
            <g class="lap before">{ for vm.before.iter().enumerate().map(band) }</g>
            <path class="moved" d={vm.moved.clone()} />
            <g class="lap after">{ for vm.after.iter().enumerate().map(band) }</g>
            <path class="ticks" d={vm.ticks.clone()} />
            <g class="node-names">{ for vm.labels.iter().enumerate().map(label) }</g>
            <g>{ for vm.markers.iter().enumerate().map(marker) }</g>
            <g class="keys">{ for vm.keys.iter().map(|key| dot(ring, key, on_select)) }</g>
            <g class="middle">{ for ring.middle.iter().enumerate().map(middle_line) }</g>
        </svg>
    }
}

fn middle_line((at, line): (usize, &String)) -> Html {
    let middle = EDGE / 2;
    let y = match at {
        0 => middle,
        at => middle + 6 + 18 * at as i32,
    };
    let class = if at == 0 { "figure" } else { "said" };
    html! { <text key={at} {class} x={middle.to_string()} y={y.to_string()}>{ line }</text> }
}

fn dot(ring: &RingView, key: &KeyVm, on_select: Option<&Callback<usize>>) -> Html {
    let is_selected = ring.selected == Some(key.at);
    let class = classes!("key", key.is_moved.then_some("is-moved"), is_selected.then_some("selected"));
    let onclick = on_select.map(|on_select| {
        let (on_select, at) = (on_select.clone(), key.at);
        Callback::from(move |_: MouseEvent| on_select.emit(at))
    });
    let (x, y) = (key.x.clone(), key.y.clone());
    html! {
        <g key={key.at} {class} {onclick}>
            <path class="walk" d={key.walk.clone()} />
            <circle class="reach" cx={x.clone()} cy={y.clone()} r="11" />
            <circle class="dot" cx={x} cy={y} r={if is_selected { "6" } else { "4" }} />
            <title>{ ring.keys.get(key.at).cloned().unwrap_or_default() }</title>
        </g>
    }
}
