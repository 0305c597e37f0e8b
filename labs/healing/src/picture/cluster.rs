//! The nodes with their pods and timers, and the arrows that bring requests to the ready pods.

use faultline_model::topics::kubernetes::{Action, Incident, NodeStatus, PodPhase, PodSnapshot, PodStatus};
use faultline_ui::icon;
use faultline_viz::shapes::{
    SMALL, Tone, arrow, cross, lines, rect, rounded_rect, server_box_with_overshoot, straight, stroke, text,
    toned_glyph,
};
use yew::prelude::*;

use super::layout::{FOOTER, Grid, NodeBox, Slots};
use super::{Frame, first_fitting, text_width, users, wording};

/// The smallest target that takes a press.
const TARGET_MIN: i32 = 24;
/// Pods that are closer together than this share one arrow on each node.
const ARROW_PITCH_MIN: i32 = 14;
/// A node that is narrower than this has no room for its power symbol.
const ROOMY_NODE: i32 = 44;
const TIMER_HEIGHT: i32 = 15;

pub fn render(frame: &Frame, slots: &Slots) -> Html {
    let removed = removed_pods(frame);
    let all = frame.moment.snapshot.pods.iter().chain(removed.iter().copied());
    let n_slots = all.map(|pod| slots.of(pod.id) + 1).max().unwrap_or_default();
    let pods = Pods { frame, slots, grid: frame.layout.grid(frame.moment.details.nodes.len(), n_slots) };
    html! {
        <>
            <g>{ for frame.moment.details.nodes.iter().enumerate().map(|(index, status)| node(frame, index, status)) }</g>
            { pods.requests() }
            <g>{ for removed.iter().map(|pod| pods.removed(pod)) }</g>
            <g>{ for frame.moment.pods().map(|(pod, status)| pods.pod(pod, status)) }</g>
        </>
    }
}

/// Returns the pods that a press or an eviction has removed in this second.
fn removed_pods<'a>(frame: &Frame<'a>) -> Vec<&'a PodSnapshot> {
    let before = frame.run.moment(frame.moment.second.saturating_sub(1));
    let remains = |id: u16| frame.moment.snapshot.pods.iter().any(|pod| pod.id == id);
    before.snapshot.pods.iter().filter(|pod| !remains(pod.id) && !before.details.deleted.contains(&pod.id)).collect()
}

pub fn node_box(frame: &Frame, index: usize) -> NodeBox {
    frame.layout.node(index, frame.moment.details.nodes.len())
}

fn node(frame: &Frame, index: usize, status: &NodeStatus) -> Html {
    let place = node_box(frame, index);
    let top = frame.layout.node_top;
    let bottom = frame.layout.node_bottom;
    let is_on = status.silent_s.is_none();
    let outline = server_box_with_overshoot([place.centre(), (top + bottom) / 2], [place.width, bottom - top], 2);
    let below = if is_on { heartbeat(place, bottom) } else { timer(frame, place, status) };
    let footer = html! { <>{ name(frame, index, status) }{ below }</> };
    let action = if is_on { Action::PowerOff(index as u8) } else { Action::PowerOn(index as u8) };
    let target = [[place.left, bottom - FOOTER], [place.width, FOOTER]];
    html! {
        <g>
            <g class={if is_on { "server" } else { "server down" }}>{ outline }</g>
            { frame.button(action, wording::switch_node(index, is_on), target, footer) }
        </g>
    }
}

fn name(frame: &Frame, index: usize, status: &NodeStatus) -> Html {
    let place = node_box(frame, index);
    let font_size = frame.layout.font_size;
    let y = frame.layout.node_bottom - 24;
    let is_on = status.silent_s.is_none();
    let has_symbol = place.width >= ROOMY_NODE && frame.interaction.presses.are_offered();
    let room = place.width - if has_symbol { 34 } else { 10 };
    let label = first_fitting(wording::node_names(index, status), font_size, room);
    let symbol =
        toned_glyph(icon::RESTART, [place.left + place.width - 13, y - 5], if is_on { Tone::Pen } else { Tone::Bad });
    html! {
        <>
            { text(if is_on { "start" } else { "start red" }, [place.left + 7, y], font_size, label) }
            { for has_symbol.then_some(symbol) }
        </>
    }
}

fn heartbeat(place: NodeBox, bottom: i32) -> Html {
    let left = place.left + 5;
    let label = first_fitting(vec![wording::HEARTBEAT.to_owned()], SMALL, place.width - 32);
    html! {
        <>
            { stroke("", format!("M{left} {}h4l3-6 4 11 3-5h4", bottom - 11), Tone::Good) }
            { text("start soft", [left + 23, bottom - 7], SMALL, label) }
        </>
    }
}

/// Renders the timer that a failed node is waiting for, filled as far as it has run.
fn timer(frame: &Frame, place: NodeBox, status: &NodeStatus) -> Html {
    let silent_s = status.silent_s.unwrap_or_default();
    let toleration_s = u32::from(frame.run.settings.toleration_s);
    let (passed_s, total_s) = match (status.detection_in_s, status.eviction_in_s) {
        (Some(left_s), _) => (silent_s, silent_s + left_s),
        (None, Some(left_s)) => (toleration_s.saturating_sub(left_s), toleration_s),
        (None, None) => (0, 0),
    };
    let width = place.width - 8;
    let corner = [place.left + 4, frame.layout.node_bottom - TIMER_HEIGHT - 4];
    let filled = width * passed_s as i32 / total_s.max(1) as i32;
    let label = first_fitting(wording::node_timers(status), SMALL, width);
    html! {
        <>
            { rect(Tone::Well, corner, [width, TIMER_HEIGHT]) }
            <g class="faded">{ rect(Tone::Wait, corner, [filled, TIMER_HEIGHT]) }</g>
            { text("", [place.centre(), corner[1] + 12], SMALL, label) }
        </>
    }
}

/// Returns the colours of a pod, here and in the control loop.
pub fn pod_tone(frame: &Frame, pod: &PodSnapshot) -> Tone {
    match pod.phase {
        PodPhase::Working if pod.load_percent > 100 => Tone::Red,
        PodPhase::Working if frame.moment.details.is_updating && !pod.is_new => Tone::Grey,
        PodPhase::Working => Tone::Pen,
        _ if pod.is_ready => Tone::Lost,
        PodPhase::Starting => Tone::New,
        PodPhase::CrashLoopBackOff => Tone::Wait,
        PodPhase::Unreachable => Tone::Ghost,
    }
}

/// The pods of one frame, on their grid.
struct Pods<'a> {
    frame: &'a Frame<'a>,
    slots: &'a Slots,
    grid: Grid,
}

impl Pods<'_> {
    fn centre(&self, pod: &PodSnapshot) -> [i32; 2] {
        self.grid.centre(node_box(self.frame, pod.node.into()), self.slots.of(pod.id))
    }

    /// Renders an arrow to each column of pods that gets requests. It is red if one of them cannot answer.
    fn requests(&self) -> Html {
        let mut arrows: Vec<(i32, bool)> = Vec::new();
        for pod in self.frame.moment.snapshot.pods.iter().filter(|pod| pod.is_ready) {
            let is_crowded = self.grid.cell[0] < ARROW_PITCH_MIN;
            let x = if is_crowded { node_box(self.frame, pod.node.into()).centre() } else { self.centre(pod)[0] };
            let fails = pod.phase != PodPhase::Working;
            match arrows.iter_mut().find(|(other, _)| *other == x) {
                Some((_, any_fails)) => *any_fails |= fails,
                None => arrows.push((x, fails)),
            }
        }
        let layout = self.frame.layout;
        let last_x = arrows.iter().map(|(x, _)| *x).max();
        let bus = users::requests_start(self.frame) + &last_x.map(|x| format!("H{x}")).unwrap_or_default();
        let down = |&(x, fails): &(i32, bool)| {
            arrow("", straight([x, layout.bus_y], [x, layout.node_top + 9]), if fails { Tone::Bad } else { Tone::Pen })
        };
        html! { <g>{ stroke("", bus, Tone::Pen) }{ for arrows.iter().map(down) }</g> }
    }

    fn shape(&self, [x, y]: [i32; 2], tone: Tone) -> Html {
        let [width, height] = self.grid.pod_size();
        rounded_rect(tone, [x - width / 2, y - height / 2], [width, height], self.radius())
    }

    fn radius(&self) -> i32 {
        let [width, height] = self.grid.pod_size();
        width.min(height) / 5
    }

    fn removed(&self, pod: &PodSnapshot) -> Html {
        let centre = self.centre(pod);
        html! { <g>{ self.shape(centre, Tone::Lost) }{ cross("thick", centre, self.radius(), Tone::Bad) }</g> }
    }

    fn pod(&self, pod: &PodSnapshot, status: &PodStatus) -> Html {
        if self.frame.moment.details.deleted.contains(&pod.id) {
            return self.removed(pod);
        }
        let [x, y] = self.centre(pod);
        let tone = pod_tone(self.frame, pod);
        let content = html! {
            <g class={tone.class()}>
                { self.shape([x, y], tone) }
                { self.label(pod) }
                { for status.started_in_s.map(|left_s| self.progress([x, y], left_s)) }
            </g>
        };
        let [width, height] = self.grid.cell;
        if width.min(height) < TARGET_MIN {
            return content;
        }
        let target = [[x - width / 2, y - height / 2], self.grid.cell];
        self.frame.button(Action::DeletePod(pod.id), wording::delete_pod(pod), target, content)
    }

    /// Renders as much of a pod's name as fits, or a pause symbol during its back-off.
    fn label(&self, pod: &PodSnapshot) -> Html {
        let [x, y] = self.centre(pod);
        let [width, height] = self.grid.pod_size();
        if pod.phase == PodPhase::CrashLoopBackOff {
            let half = self.radius();
            let bar = |x: i32| format!("M{x} {}v{}", y - half, 2 * half);
            return stroke("pause", bar(x - half / 2) + &bar(x + half / 2), Tone::Wait);
        }
        let font_size = if width < 34 { SMALL } else { self.frame.layout.font_size };
        let fits = |label: &String| {
            label.lines().count() as i32 * (font_size + 2) <= height
                && label.lines().all(|line| text_width(line, font_size) + 3 <= width)
        };
        let shows_version = self.frame.run.incident() == Some(Incident::Update);
        let label = wording::pod_names(pod, shows_version).into_iter().find(fits);
        lines("toned", [x, y], font_size, &label.unwrap_or_default())
    }

    /// Renders an outline that closes as the pod starts.
    fn progress(&self, [x, y]: [i32; 2], left_s: u16) -> Html {
        let [width, height] = self.grid.pod_size();
        let start_s = self.frame.run.settings.start_s;
        let dashes = format!("{} {start_s}", start_s.saturating_sub(left_s));
        let class = classes!("start-up", (self.radius() < 4).then_some("thin"));
        let [x, y, width, height, rx] =
            [x - width / 2, y - height / 2, width, height, self.radius()].map(|n| n.to_string());
        html! { <rect {class} {x} {y} {width} {height} {rx} pathLength={start_s.to_string()} stroke-dasharray={dashes} /> }
    }
}
