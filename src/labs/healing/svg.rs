//! SVG rendering of a Kubernetes run: the nodes and pods, the user (Ana) and the chart of answered requests.

use std::rc::Rc;

use faultline_model::kubernetes::{Moment, PlatformOutcome, Settings, Stage, TROUBLE_S, Trouble};
use faultline_model::placement::ring::letters;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::pods::{Cups, Places};
use super::settings::seconds;
use super::strings;
use super::view_model::{Curves, Doing, Layout, TALL, WIDE, curves};
use crate::viz::avatar::{Mood, ana};
use crate::viz::playback::Playhead;
use crate::viz::playback::reveal::{moved, reached};
use crate::viz::primitives::{machine_of_lines, text};

/// Renderer for one run. Holds everything that does not depend on the playhead.
pub struct Drawing {
    settings: Settings,
    outcome: Rc<PlatformOutcome>,
    layout: &'static Layout,
    places: Places,
    curves: Curves,
}

impl Drawing {
    pub fn new(settings: &Settings, outcome: &Rc<PlatformOutcome>, is_narrow: bool) -> Drawing {
        let layout = if is_narrow { &TALL } else { &WIDE };
        Drawing {
            settings: *settings,
            outcome: outcome.clone(),
            layout,
            places: Places::new(settings, outcome, layout),
            curves: curves(settings, outcome, layout),
        }
    }

    /// Renders the run at time `at`. `playhead` animates the chart.
    pub fn at(&self, at: Tick, playhead: Option<&Playhead>) -> Html {
        let Layout { width, height, .. } = self.layout;
        let second = ((at.0 / Tick::SECOND.0) as usize).min(self.outcome.moments.len() - 1);
        let moment = &self.outcome.moments[second];
        html! {
            <svg class="people-picture healing-picture" role="img" aria-label={strings::moment(&self.settings, moment)}
                viewBox={format!("0 0 {width} {height}")}>
                { self.nodes(moment, second as u32) }
                { self.pods(&self.places.cups(moment)) }
                { self.crack(second as u32) }
                { self.ana(moment, second as u32) }
                { self.chart(at, playhead) }
            </svg>
        }
    }

    /// Renders the nodes and the network links to them.
    fn nodes(&self, moment: &Moment, second: u32) -> Html {
        let Places { nodes, node_size: size, .. } = &self.places;
        let is_tall = self.layout.is_tall;
        let silent = moment.pods.iter().find(|pod| pod.stage == Stage::Unreachable);
        let is_silent = |node: usize| self.has_silent(second) && node + 1 == nodes.len();
        let (begin, rail, over) = if is_tall { ("M42 92V97", 97, 3) } else { ("M160 126H216V20", 20, 4) };
        let mut cable = String::new();
        let mut nowhere = String::new();
        for (node, [x, _]) in nodes.iter().enumerate() {
            let end = self.layout.nodes[2] - over;
            match (is_silent(node), silent) {
                (false, _) => cable += &format!("{begin}H{x}V{end}"),
                // Start the dead link at the previous node, if there is one.
                (true, Some(pod)) if pod.is_asked => {
                    nowhere = match node.checked_sub(1) {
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
            let name = strings::node(&letters(node as u16), is_silent, size[0] < 90);
            let (below, letter) = if is_tall { (19, 14) } else { (27, 18) };
            html! {
                <g key={node} class={if is_silent { "server down" } else { "server" }}>
                    { machine_of_lines(*middle, *size, over) }
                    { text(if is_silent { "silent" } else { "" }, [x, y + size[1] / 2 + below], letter, name) }
                </g>
            }
        };
        html! {
            <>
                <path class="cable" d={cable} />
                <path class="nowhere" d={nowhere} />
                { for nodes.iter().enumerate().map(node) }
                <circle class="port" cx={if is_tall { "42" } else { "160" }} cy={if is_tall { "92" } else { "126" }}
                    r={if is_tall { "3" } else { "5" }} />
            </>
        }
    }

    /// Returns whether the last node has failed by `second`.
    fn has_silent(&self, second: u32) -> bool {
        self.settings.trouble == Trouble::Silent && second >= TROUBLE_S
    }

    fn pods(&self, cups: &Cups) -> Html {
        // Legend for the new-version mark.
        let has_new = !cups.new.is_empty();
        let ([x, y], letter) = if self.layout.is_tall { ([262, 34], 14) } else { ([30, 216], 16) };
        let key = if has_new { format!("M{x} {y}h12v12z") } else { String::new() };
        let key_name = if has_new { strings::NEW_VERSION } else { "" };
        html! {
            <g class="pods">
                <path class="free" d={cups.free.clone()} />
                <path class="working" d={cups.working.clone()} />
                <path class="filled" d={cups.filled.clone()} />
                <path class="over" d={cups.over.clone()} />
                <path class="starting" d={cups.starting.clone()} />
                <path class="away" d={cups.away.clone()} />
                <path class="paused" d={cups.paused.clone()} />
                <path class="hatch" d={cups.idle.clone()} />
                <path class="hatch bad" d={cups.failing.clone()} />
                <path class="new" d={format!("{}{key}", cups.new)} />
                { text("start soft", [x + 20, y + 12], letter, key_name) }
            </g>
        }
    }

    /// Renders the crack that marks the failed node.
    fn crack(&self, second: u32) -> Html {
        let Places { nodes, node_size: [width, height], .. } = &self.places;
        let [x, y] = nodes[nodes.len() - 1];
        let scale = if self.layout.is_tall { 0.8 } else { 1.3 };
        let line = if self.has_silent(second) { "M3-20-6-5 6 4-3 20" } else { "" };
        html! {
            <g class="crack" transform={format!("{} scale({scale})", moved(x + width / 3, y + height / 4))}>
                <path class="gap" d={line} /><path d={line} />
            </g>
        }
    }

    /// Renders Ana, who represents all users.
    fn ana(&self, moment: &Moment, second: u32) -> Html {
        let Settings { trouble, slow_s, .. } = self.settings;
        let is_slow = trouble == Trouble::Database && (TROUBLE_S..TROUBLE_S + u32::from(slow_s)).contains(&second);
        let mood = match moment.failed {
            0 if is_slow => Mood::Calm,
            0 => Mood::Good,
            _ => Mood::Bad,
        };
        let says = strings::says(moment.failed_permille(), is_slow);
        let up = if self.layout.is_tall { 0 } else { -46 };
        html! { <g transform={moved(0, up)}>{ ana(self.layout.is_tall, mood, [says.into(), "".into()]) }</g> }
    }

    fn chart(&self, at: Tick, playhead: Option<&Playhead>) -> Html {
        let Layout { chart: [left, right, top, bottom], bars: [bars_y, bars_height], is_tall, .. } = *self.layout;
        let size = if is_tall { 14 } else { 16 };
        let end = seconds(self.settings.end_s.into());
        let [lines, now] = reached(playhead, [at, end], [left, right, bars_y, bottom], self.lines(size));
        let time = |(time, x): &(String, i32)| {
            let class = if *x + 20 > right { "end soft" } else { "soft" };
            html! { <key={*x}>{ text(class, [*x, bottom + if is_tall { 17 } else { 21 }], size - 1, time.clone()) }</> }
        };
        let beside = |y: i32, label: &'static str| text("end soft", [left - 9, y], size, label);
        html! {
            <g>
                { beside(bars_y + bars_height / 2 + 6, if is_tall { "" } else { strings::KUBERNETES }) }
                { beside(top + 6, if is_tall { strings::ALL } else { strings::ANSWERED }) }
                { beside(bottom + 5, strings::NONE) }
                <path class="axis" d={format!("M{left} {bottom}H{right}")} />
                { lines }
                { for self.curves.times.iter().map(time) }
                { now }
            </g>
        }
    }

    fn lines(&self, size: i32) -> Html {
        let Curves { answered_area, answered, missing, bars, notes, .. } = &self.curves;
        let [y, height] = self.layout.bars;
        let bar = |(at, (doing, x, width, label)): (usize, &(Doing, i32, i32, String))| {
            let class = match doing {
                Doing::NotNoticing => "bar felt",
                Doing::Making { .. } | Doing::Restarting => "bar works",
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
        let note = |(at, (label, place)): (usize, &(String, [i32; 2]))| {
            html! { <key={at}>{ text("bad halo", *place, size, label.clone()) }</> }
        };
        html! {
            <>
                <path class="good-area" d={answered_area.clone()} />
                <path class="missing" d={missing.clone()} />
                <path class="level" d={answered.clone()} />
                { for bars.iter().enumerate().map(bar) }
                { for notes.iter().enumerate().map(note) }
            </>
        }
    }
}
