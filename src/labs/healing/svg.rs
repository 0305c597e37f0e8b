//! SVG rendering of a Kubernetes run: the nodes and pods, the user (Ana) and the chart of answered requests.

use std::rc::Rc;

use faultline_model::kubernetes::{INCIDENT_S, Incident, KubernetesOutcome, PodPhase, Settings, Snapshot};
use faultline_model::placement::ring::node_label;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::pods::{PodLayout, PodPaths};
use super::settings::seconds;
use super::strings;
use super::view_model::{Activity, Curves, Layout, TALL, WIDE, curves};
use crate::viz::avatar::{Expression, ana};
use crate::viz::playback::Playhead;
use crate::viz::playback::reveal::{reveal, translate, x_of};
use crate::viz::primitives::{server_box_with_overshoot, text};

/// Renderer for one run. Holds everything that does not depend on the playhead.
pub struct HealingRenderer {
    settings: Settings,
    outcome: Rc<KubernetesOutcome>,
    layout: &'static Layout,
    pod_layout: PodLayout,
    curves: Curves,
}

impl HealingRenderer {
    pub fn new(settings: &Settings, outcome: &Rc<KubernetesOutcome>, is_narrow: bool) -> HealingRenderer {
        let layout = if is_narrow { &TALL } else { &WIDE };
        HealingRenderer {
            settings: *settings,
            outcome: outcome.clone(),
            layout,
            pod_layout: PodLayout::new(settings, outcome, layout),
            curves: curves(settings, outcome, layout),
        }
    }

    /// Renders the run at time `at`. `playhead` animates the chart.
    pub fn render(&self, at: Tick, playhead: Option<&Playhead>) -> Html {
        let Layout { width, height, .. } = self.layout;
        let second = ((at.0 / Tick::SECOND.0) as usize).min(self.outcome.moments.len() - 1);
        let snapshot = &self.outcome.moments[second];
        html! {
            <svg class="people-picture healing-picture" role="img" aria-label={strings::describe(&self.settings, snapshot)}
                viewBox={format!("0 0 {width} {height}")}>
                { self.nodes(snapshot, second as u32) }
                { self.pods(&self.pod_layout.paths(snapshot)) }
                { self.crack(second as u32) }
                { self.ana(snapshot, second as u32) }
                { self.chart(at, playhead) }
            </svg>
        }
    }

    /// Renders the nodes and the network links to them.
    fn nodes(&self, snapshot: &Snapshot, second: u32) -> Html {
        let PodLayout { nodes, node_size: size, .. } = &self.pod_layout;
        let is_tall = self.layout.is_tall;
        let silent = snapshot.pods.iter().find(|pod| pod.stage == PodPhase::Unreachable);
        let is_silent = |node: usize| self.has_failed_node(second) && node + 1 == nodes.len();
        let (begin, rail, over) = if is_tall { ("M42 92V97", 97, 3) } else { ("M160 126H216V20", 20, 4) };
        let mut links = String::new();
        let mut dead_link = String::new();
        for (node, [x, _]) in nodes.iter().enumerate() {
            let end = self.layout.nodes[2] - over;
            match (is_silent(node), silent) {
                (false, _) => links += &format!("{begin}H{x}V{end}"),
                // Start the dead link at the previous node, if there is one.
                (true, Some(pod)) if pod.is_asked => {
                    dead_link = match node.checked_sub(1) {
                        Some(before) => format!("M{} {rail}H{x}V{end}", nodes[before][0]),
                        None => format!("{begin}H{x}V{end}"),
                    };
                }
                (true, _) => {}
            }
        }
        let node = |(node, middle): (usize, &[i32; 2])| {
            let [x, y] = *middle;
            let is_silent = is_silent(node);
            let name = strings::node(&node_label(node as u16), is_silent, size[0] < 90);
            let (below, font_size) = if is_tall { (19, 14) } else { (27, 18) };
            html! {
                <g key={node} class={if is_silent { "server down" } else { "server" }}>
                    { server_box_with_overshoot(*middle, *size, over) }
                    { text(if is_silent { "silent" } else { "" }, [x, y + size[1] / 2 + below], font_size, name) }
                </g>
            }
        };
        html! {
            <>
                <path class="cable" d={links} />
                <path class="nowhere" d={dead_link} />
                { for nodes.iter().enumerate().map(node) }
                <circle class="port" cx={if is_tall { "42" } else { "160" }} cy={if is_tall { "92" } else { "126" }}
                    r={if is_tall { "3" } else { "5" }} />
            </>
        }
    }

    /// Returns whether the last node has failed by `second`.
    fn has_failed_node(&self, second: u32) -> bool {
        self.settings.trouble == Incident::Silent && second >= INCIDENT_S
    }

    fn pods(&self, paths: &PodPaths) -> Html {
        // Legend for the new-version mark.
        let has_new = !paths.new.is_empty();
        let ([x, y], font_size) = if self.layout.is_tall { ([262, 34], 14) } else { ([30, 216], 16) };
        let legend = if has_new { format!("M{x} {y}h12v12z") } else { String::new() };
        let legend_label = if has_new { strings::NEW_VERSION } else { "" };
        html! {
            <g class="pods">
                <path class="free" d={paths.free.clone()} />
                <path class="working" d={paths.working.clone()} />
                <path class="filled" d={paths.filled.clone()} />
                <path class="over" d={paths.overflow.clone()} />
                <path class="starting" d={paths.starting.clone()} />
                <path class="away" d={paths.unreachable.clone()} />
                <path class="paused" d={paths.paused.clone()} />
                <path class="hatch" d={paths.idle.clone()} />
                <path class="hatch bad" d={paths.failing.clone()} />
                <path class="new" d={format!("{}{legend}", paths.new)} />
                { text("start soft", [x + 20, y + 12], font_size, legend_label) }
            </g>
        }
    }

    /// Renders the crack that marks the failed node.
    fn crack(&self, second: u32) -> Html {
        let PodLayout { nodes, node_size: [width, height], .. } = &self.pod_layout;
        let [x, y] = nodes[nodes.len() - 1];
        let scale = if self.layout.is_tall { 0.8 } else { 1.3 };
        let line = if self.has_failed_node(second) { "M3-20-6-5 6 4-3 20" } else { "" };
        html! {
            <g class="crack" transform={format!("{} scale({scale})", translate(x + width / 3, y + height / 4))}>
                <path class="gap" d={line} /><path d={line} />
            </g>
        }
    }

    /// Renders Ana, who represents all users.
    fn ana(&self, snapshot: &Snapshot, second: u32) -> Html {
        let Settings { trouble: incident, slow_s, .. } = self.settings;
        let is_slow = incident == Incident::Database && (INCIDENT_S..INCIDENT_S + u32::from(slow_s)).contains(&second);
        let mood = match snapshot.failed {
            0 if is_slow => Expression::Calm,
            0 => Expression::Good,
            _ => Expression::Bad,
        };
        let speech = strings::speech(snapshot.failed_permille(), is_slow);
        let up = if self.layout.is_tall { 0 } else { -46 };
        html! { <g transform={translate(0, up)}>{ ana(self.layout.is_tall, mood, [speech.into(), "".into()]) }</g> }
    }

    fn chart(&self, at: Tick, playhead: Option<&Playhead>) -> Html {
        let Layout { chart: [left, right, top, bottom], bars: [bars_y, bars_height], is_tall, .. } = *self.layout;
        let size = if is_tall { 14 } else { 16 };
        let end = seconds(self.settings.end_s.into());
        let x_now = x_of(at, end, [left, right]);
        let [lines, now] = reveal(playhead, [at, end], [left, right, bars_y, bottom], self.lines(size, x_now));
        let time = |(time, x): &(String, i32)| {
            let class = if *x + 20 > right { "end soft" } else { "soft" };
            html! { <key={*x}>{ text(class, [*x, bottom + if is_tall { 17 } else { 21 }], if is_tall { 13 } else { size }, time.clone()) }</> }
        };
        let axis_label =
            |y: i32, label: &'static str| text("end soft", [left - if is_tall { 5 } else { 9 }, y], size, label);
        html! {
            <g>
                { axis_label(bars_y + bars_height / 2 + 6, if is_tall { "" } else { strings::KUBERNETES }) }
                { axis_label(top + 6, strings::ANSWERED) }
                { axis_label(bottom + 5, strings::NONE) }
                <path class="axis" d={format!("M{left} {bottom}H{right}")} />
                { lines }
                { for self.curves.times.iter().map(time) }
                { now }
            </g>
        }
    }

    fn lines(&self, size: i32, x_now: i32) -> Html {
        let Curves { answered_area, answered, missing, bars, notes, harmless, .. } = &self.curves;
        let [_, _, top, bottom] = self.layout.chart;
        let incident = |(name, x): (&'static str, i32)| {
            html! { <><path class="axis" d={format!("M{x} {top}V{bottom}")} />{ text("start", [x + 8, (top + bottom) / 2], size, name) }</> }
        };
        let [y, height] = self.layout.bars;
        let bar = |(at, (activity, x, width, label)): (usize, &(Activity, i32, i32, String))| {
            let class = match activity {
                Activity::Detecting => "bar felt",
                Activity::Creating { .. } | Activity::Restarting => "bar works",
                _ => "bar",
            };
            html! {
                <g key={at}>
                    <rect {class} x={x.to_string()} y={y.to_string()} width={width.to_string()}
                        height={height.to_string()} rx="3" />
                    { text("", [x + width / 2, y + height / 2 + 5], size, label.clone()) }
                </g>
            }
        };
        let note = |(at, (label, position)): (usize, &(String, [i32; 2]))| {
            html! { <key={at}>{ text("bad halo", *position, size, label.clone()) }</> }
        };
        // The playhead would cut a note to its first digits.
        let is_whole = |(label, [x, _]): &&(String, [i32; 2])| x + label.len() as i32 * size / 4 <= x_now;
        html! {
            <>
                <path class="good-area" d={answered_area.clone()} />
                <path class="missing" d={missing.clone()} />
                <path class="level" d={answered.clone()} />
                { for bars.iter().enumerate().map(bar) }
                { for notes.iter().filter(is_whole).enumerate().map(note) }
                <g>{ for harmless.map(incident) }</g>
            </>
        }
    }
}
