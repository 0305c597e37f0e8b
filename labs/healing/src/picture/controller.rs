//! The control loop: its three stages, the heartbeats that it observes and the nodes that it acts on.

use faultline_model::topics::kubernetes::{Action, PODS_MAX, PodPhase};
use faultline_viz::shapes::{SMALL, Tone, arrow, chip, cross, rect, rounded_rect, straight, stroke, text};
use yew::prelude::*;

use super::cluster::{node_box, pod_tone};
use super::wording::{self, StageText};
use super::{Frame, text_width};
use crate::run::control_loop::ControlLoop;

/// Tokens that would be closer together than this merge into bars.
const TOKEN_PITCH_MIN: i32 = 6;
const DASHED_PITCH_MIN: i32 = 13;

pub fn render(frame: &Frame) -> Html {
    let texts = wording::stages(frame.control_loop, frame.moment);
    let stages = texts.iter().zip(tokens(frame)).enumerate();
    html! {
        <>
            { heartbeats(frame) }
            { orders(frame) }
            { track(frame) }
            <g>{ for stages.map(|(index, (words, tokens))| stage(frame, index, words, &tokens)) }</g>
            <g>{ for scaling_buttons(frame) }</g>
        </>
    }
}

/// Renders a line from each running node to Observe, and a broken one from each failed node.
fn heartbeats(frame: &Frame) -> Html {
    let layout = frame.layout;
    let rail_y = layout.node_bottom + 11;
    let observe_x = layout.stage_xs[0];

    let mut sent = String::new();
    let mut missing = String::new();
    let mut crosses = Vec::new();
    for (index, status) in frame.moment.details.nodes.iter().enumerate() {
        let node = node_box(frame, index);
        let is_above_observe = (node.left..node.left + node.width * 2 / 3).contains(&observe_x);
        let x = if is_above_observe { observe_x } else { node.left + node.width / 3 };
        let path = format!("M{x} {}V{rail_y}H{observe_x}", layout.node_bottom + 2);
        let is_running = status.silent_s.is_none();
        if is_running {
            sent += &path;
        } else {
            missing += &path;
            crosses.push(cross("thick", [x, rail_y], 4, Tone::Bad));
        }
    }

    let tone = if sent.is_empty() { Tone::Ghost } else { Tone::Good };
    html! {
        <g>
            { stroke("dashed thin", missing, Tone::Ghost) }
            { stroke("", sent, Tone::Good) }
            { arrow("", straight([observe_x, rail_y], [observe_x, layout.stage_top - 1]), tone) }
            { for crosses }
        </g>
    }
}

/// Renders an arrow from Act to each node on which the controller creates or deletes a pod.
fn orders(frame: &Frame) -> Html {
    let details = frame.moment.details;
    let deleted = || frame.moment.snapshot.pods.iter().filter(|pod| details.deleted.contains(&pod.id));
    let is_target = |node: &u8| details.created_on.contains(node) || deleted().any(|pod| pod.node == *node);

    let targets = (0..frame.run.settings.n_nodes).filter(is_target);
    html! { <g>{ for targets.map(|node| order(frame, node)) }</g> }
}

fn order(frame: &Frame, node: u8) -> Html {
    let layout = frame.layout;
    let [_, _, act_x] = layout.stage_xs;
    let rail_y = layout.stage_top - 10;
    let node = node_box(frame, node.into());
    let x = node.left + node.width * 5 / 6;
    html! {
        <g>
            { stroke("thick", format!("M{act_x} {}V{rail_y}H{x}", layout.stage_top), Tone::Pen) }
            { arrow("thick", straight([x, rail_y], [x, layout.node_bottom + 3]), Tone::Pen) }
        </g>
    }
}

/// Renders the loop that joins the stages, with the controller's name.
fn track(frame: &Frame) -> Html {
    let layout = frame.layout;
    let [first_x, middle_x, last_x] = layout.stage_xs;
    let [width, height] = layout.stage_size;

    let top = layout.stage_top + height / 2;
    let bottom = layout.return_y;
    let left = first_x - width / 2 - 4;
    let right = last_x + width / 2 + 4;
    let radius = (bottom - top) / 2;
    let path = format!(
        "M{left} {top}H{right}A{radius} {radius} 0 0 1 {right} {bottom}H{left}A{radius} {radius} 0 0 1 {left} {top}"
    );
    let forward_arrows = layout.stage_xs.map(|x| straight([x - width / 2 - 4, top], [x - width / 2 - 1, top]));
    let return_arrows = [first_x, last_x].map(|x| straight([x + 1, bottom], [x, bottom]));
    let is_circling = frame.interaction.is_playing && !frame.moment.is_acting();

    let name = wording::controller_name(frame.control_loop);
    let label_beside = if layout.is_narrow { "" } else { name };
    let label_on_track = if layout.is_narrow { wording::loop_name(name) } else { wording::REPEAT.to_owned() };
    html! {
        <g>
            { stroke("", path.clone(), Tone::Ink) }
            <path class={is_circling.then_some("circling")} d={path} pathLength="100" />
            { for forward_arrows.into_iter().chain(return_arrows).map(|curve| arrow("", curve, Tone::Ink)) }
            { text("haloed wide-halo", [middle_x, bottom + 4], SMALL, label_on_track) }
            { text("end", [left - radius - 8, bottom - radius + 6], 17, label_beside) }
        </g>
    }
}

/// Returns a token for each pod that a stage counts.
fn tokens(frame: &Frame) -> [Vec<Tone>; 3] {
    let snapshot = frame.moment.snapshot;
    let details = frame.moment.details;
    let seen = snapshot.pods.iter().map(|pod| pod_tone(frame, pod)).collect();
    let (n_present, n_wanted, tone) = match frame.control_loop {
        ControlLoop::Replicas { n_seen, n_wanted } => (n_seen, n_wanted, Tone::Grey),
        ControlLoop::Update { n_wanted, .. } => {
            (snapshot.pods.iter().filter(|pod| pod.is_new && pod.is_ready).count(), n_wanted, Tone::Pen)
        }
        ControlLoop::Kubelet { n_pods, .. } => (snapshot.n_working(), n_pods, Tone::Grey),
        ControlLoop::Autoscaler { .. } => (0, 0, Tone::Grey),
    };
    let wanted = (0..n_wanted).map(|nth| if nth < n_present { tone } else { Tone::Lost }).collect();
    let created = details.created_on.iter().map(|_| Tone::Wash);
    let changed = created.chain(details.deleted.iter().map(|_| Tone::Lost)).collect();
    [seen, wanted, changed]
}

fn stage(frame: &Frame, index: usize, words: &StageText, tokens: &[Tone]) -> Html {
    let layout = frame.layout;
    let x = layout.stage_xs[index];
    let top = layout.stage_top;
    let [width, height] = layout.stage_size;
    let is_busy = frame.moment.is_acting() || matches!(frame.control_loop, ControlLoop::Kubelet { .. });
    let is_fooled = frame.moment.snapshot.pods.iter().any(|pod| pod.phase == PodPhase::Unreachable && pod.is_ready);
    let class = match index {
        0 if is_fooled => "red",
        2 if !is_busy => "soft",
        _ => "",
    };
    let largest = if layout.is_narrow { 16 } else { 19 };
    let font_size = (SMALL..=largest).rev().find(|size| text_width(&words.value, *size) <= width - 10).unwrap_or(SMALL);
    let below = match words.note.as_str() {
        "" => token_row(frame, [x, top + height - 6], tokens),
        note => text("soft", [x, top + height - 7], SMALL, note.to_owned()),
    };
    html! {
        <g>
            { rounded_rect(if is_busy { Tone::Glow } else { Tone::Ink }, [x - width / 2, top], layout.stage_size, 12) }
            { text("soft", [x, top + 15], SMALL, wording::STAGES[index]) }
            { text(class, [x, top + height / 2 + 5], font_size, words.value.clone()) }
            { below }
        </g>
    }
}

/// Renders tokens in a row above the centre of its bottom edge.
fn token_row(frame: &Frame, [x, bottom]: [i32; 2], tokens: &[Tone]) -> Html {
    let room = frame.layout.stage_size[0] - 16;
    let height = if frame.layout.is_narrow { 10 } else { 14 };
    let n = tokens.len().max(1) as i32;
    let width = room.min(n * (height + 4));
    let pitch = width / n;
    let gap = (pitch / 4).max(1);

    let edge = |nth: i32| x - width / 2 + nth * width / n;
    let mut n_drawn = 0;
    let groups = tokens.chunk_by(|one, next| pitch < TOKEN_PITCH_MIN && one == next).map(|group| {
        let left = edge(n_drawn);
        n_drawn += group.len() as i32;
        // A dashed outline is only noise on a narrow token.
        let tone = if pitch < DASHED_PITCH_MIN { undashed(group[0]) } else { group[0] };
        rect(tone, [left + gap / 2, bottom - height], [(edge(n_drawn) - left - gap).max(1), height])
    });
    groups.collect()
}

fn undashed(tone: Tone) -> Tone {
    match tone {
        Tone::Lost => Tone::Bad,
        Tone::New => Tone::Wash,
        Tone::Ghost => Tone::Plain,
        _ => tone,
    }
}

/// Renders the buttons on Compare that lower and raise the desired number of pods.
fn scaling_buttons(frame: &Frame) -> Vec<Html> {
    let is_offered = frame.interaction.offers_scaling && frame.interaction.presses.are_offered();
    if !is_offered || !matches!(frame.control_loop, ControlLoop::Replicas { .. }) {
        return Vec::new();
    }
    let layout = frame.layout;
    let n_wanted = frame.moment.snapshot.n_wanted;
    let offset = layout.stage_size[0] / 2 - if layout.is_narrow { 11 } else { 16 };
    let y = layout.stage_top + if layout.is_narrow { 6 } else { 15 };
    let buttons = [(n_wanted - 1, -offset, "−", wording::SCALE_DOWN), (n_wanted + 1, offset, "+", wording::SCALE_UP)];
    let button = |(n, offset, sign, label): (u8, i32, &str, &str)| {
        let x = layout.stage_xs[1] + offset;
        let face = chip([x, y], [18, 18], Tone::Wash, 16, sign);
        frame.button(Action::SetReplicas(n), label.to_owned(), [[x - 13, y - 13], [26, 26]], face)
    };
    buttons.into_iter().filter(|(n, ..)| (1..=PODS_MAX).contains(&u32::from(*n))).map(button).collect()
}
