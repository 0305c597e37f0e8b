//! Renders the home page demo at a given time as SVG.
//!
//! Square cards are values: solid for the latest, hollow and dashed for a stale one. Circles are messages without a
//! value, and a jagged line marks the partition. Nothing relies on colour alone.

use std::f64::consts::PI;
use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::layout::{Layout, Point, Rect, bezier_point};
use super::scenario::{Client, DemoRun, DemoSettings, Hop, MessageKind, SERVERS};
use crate::viz::avatar::{Expression, face};

const NAMES: [&str; SERVERS as usize] = ["A", "B", "C"];
/// Position of the partition along its link, from 0 to 1.
const PARTITION_POSITION: f64 = 0.6;
/// How long a reply stays visible after it arrives, and how long a lost message takes to fall.
const LINGER: Tick = Tick(2_500);

#[derive(Properties, Clone, PartialEq)]
pub struct DemoViewProps {
    pub run: Rc<DemoRun>,
    pub at: Tick,
    /// Called when the link from Ana to C is clicked; `None` if it cannot be partitioned.
    #[prop_or_default]
    pub on_cut: Option<Callback<()>>,
}

/// Renders both layouts. CSS shows the one that fits.
#[component]
pub fn DemoView(props: &DemoViewProps) -> Html {
    let svg = |layout, class| {
        let (width, height) = Layout::size(layout);
        let frame = DemoFrame { run: &props.run, at: props.at, layout };
        html! {
            <svg {class} viewBox={format!("0 0 {width} {height}")} role="img" aria-label={props.run.sentence(props.at)}>
                { frame.links() }
                { frame.scissors(props.on_cut.clone()) }
                { for (0..SERVERS).map(|server| frame.server(server)) }
                { for props.run.hops.iter().enumerate().map(|(key, hop)| frame.message(key, hop)) }
                { frame.ana() }
                { frame.ben() }
            </svg>
        }
    };
    html! { <>{ svg(Layout::Wide, "people-picture wide") }{ svg(Layout::Tall, "people-picture tall") }</> }
}

/// One instant of the demo in one layout.
struct DemoFrame<'a> {
    run: &'a DemoRun,
    at: Tick,
    layout: Layout,
}

impl DemoFrame<'_> {
    fn is_partitioned(&self, client: Client, server: u8) -> bool {
        self.run.settings.is_partitioned
            && self.at >= DemoSettings::PARTITION_AT
            && (client, server) == (Client::Ana, SERVERS - 1)
    }

    fn links(&self) -> Html {
        let all =
            [Client::Ana, Client::Ben].into_iter().flat_map(|client| (0..SERVERS).map(move |server| (client, server)));
        let link = |(client, server): (Client, u8)| {
            let path = self.layout.link(client, server);
            let key = format!("{client:?}{server}");
            if !self.is_partitioned(client, server) {
                return html! { <path {key} class="cable" d={curve(path)} /> };
            }
            let (from, to) = (bezier_point(path, PARTITION_POSITION), bezier_point(path, PARTITION_POSITION + 0.05));
            let angle = (to.1 - from.1).atan2(to.0 - from.0) * 180.0 / PI - 28.0;
            html! {
                <g {key}>
                    <path class="cable" pathLength="100" stroke-dasharray="53 14 33" d={curve(path)} />
                    { crack(from, self.layout.scale(), angle) }
                </g>
            }
        };
        html! { <g>{ for all.map(link) }</g> }
    }

    /// Renders the scissors on the link that can be partitioned.
    fn scissors(&self, on_cut: Option<Callback<()>>) -> Html {
        let Some(on_cut) = on_cut else { return Html::default() };
        let at = bezier_point(self.layout.link(Client::Ana, SERVERS - 1), PARTITION_POSITION);
        html! {
            <g class="snip" transform={translate(at)} onclick={on_cut.reform(|_| ())}>
                <circle r="19" />
                <path d="M-7.5-9 5.5 7M7.5-9-5.5 7" />
                <circle class="loop" cx="-7.5" cy="9" r="3.2" />
                <circle class="loop" cx="7.5" cy="9" r="3.2" />
            </g>
        }
    }

    fn server(&self, server: u8) -> Html {
        let Rect { at: (x, y), size: (width, height) } = self.layout.server(server);
        let (left, right, top, bottom) = (x - width / 2.0, x + width / 2.0, y - height / 2.0, y + height / 2.0);
        let is_wide = self.layout == Layout::Wide;
        let (card_size, type_size, inner) = if is_wide { (62.0, 36.0, 22.0) } else { (48.0, 26.0, 10.0) };
        let name_at = if is_wide { left + 44.0 } else { left + 26.0 };
        let value = self.run.value(server, self.at);
        let over = if is_wide { 4.0 } else { 3.0 };
        html! {
            <g key={server} class="server">
                <rect class="fill" x={left.to_string()} y={top.to_string()} width={width.to_string()}
                    height={height.to_string()} />
                <path class="thin" d={format!("M{} {top}H{}M{left} {}V{}", left - over, right + over, top - over, bottom + over)} />
                <path class="thick" d={format!("M{} {bottom}H{}M{right} {}V{}", left - over, right + over, top - over, bottom + over)} />
                <text class="name" x={name_at.to_string()} y={(y + type_size * 0.35).to_string()}
                    font-size={type_size.to_string()}>{ NAMES[usize::from(server)] }</text>
                { card((right - card_size / 2.0 - inner, y), value, value == self.run.newest(self.at), card_size) }
            </g>
        }
    }

    fn message(&self, key: usize, hop: &Hop) -> Html {
        let lost_at = hop.sent + Tick(((hop.arrives.0 - hop.sent.0) as f64 * PARTITION_POSITION) as u64);
        let ends = if hop.is_lost { lost_at.max(DemoSettings::PARTITION_AT) } else { hop.arrives };
        if self.at < hop.sent || self.at > ends && !hop.is_lost {
            return Html::default();
        }
        let span = ends.0.saturating_sub(hop.sent.0).max(1) as f64;
        let progress =
            ((self.at.0 - hop.sent.0) as f64 / span).min(1.0) * if hop.is_lost { PARTITION_POSITION } else { 1.0 };
        let is_reply = matches!(hop.kind, MessageKind::Ack | MessageKind::Reply(_));
        let path = self.layout.link(hop.client, hop.server);
        let (mut x, mut y) = bezier_point(path, if is_reply { 1.0 - progress } else { progress });
        let dashes =
            if is_reply { format!("0 {} 101", 100.0 * (1.0 - progress)) } else { format!("{} 101", 100.0 * progress) };
        let class = if hop.client == Client::Ana { "trail write" } else { "trail" };
        let trail = html! { <path {class} pathLength="100" stroke-dasharray={dashes} d={curve(path)} /> };
        let size = 30.0 * self.layout.scale();
        if hop.is_lost && self.at > ends {
            // The message stays next to the partition, so that the cause remains visible.
            let fallen = ((self.at.0 - ends.0) as f64 / LINGER.0 as f64).min(1.0).powi(2);
            let (dx, dy) = if self.layout == Layout::Wide { (-30.0, 46.0) } else { (34.0, -14.0) };
            (x, y) = (x + dx * fallen, y + dy * fallen);
            return html! {
                <g {key} class="lost" transform={translate((x, y))}>
                    { card((0.0, 0.0), 2, true, size) }
                    <text class="gone" y={(size * 1.1).to_string()} font-size="17">{ "lost" }</text>
                </g>
            };
        }
        let mark = match hop.kind {
            MessageKind::Write(value) | MessageKind::Reply(value) => {
                card((x, y), value, value == self.run.newest(self.at).max(2), size)
            }
            MessageKind::Ack => html! {
                <g class="word saved" transform={translate((x, y))}>
                    <circle r="13" /><path d="M-5.5 .5-1.5 4.5 6-4.5" />
                </g>
            },
            MessageKind::Read => html! {
                <g class="word" transform={translate((x, y))}><circle r="13" /><text y="6.5" font-size="19">{ "?" }</text></g>
            },
        };
        html! { <g {key}>{ trail }{ mark }</g> }
    }

    fn ana(&self) -> Html {
        let is_saved = self.run.acked_at.is_some_and(|saved| saved <= self.at);
        let (expression, text) = if is_saved { (Expression::Good, "Saved") } else { (Expression::Calm, "Write") };
        html! { <>{ self.person(Client::Ana, expression) }{ self.bubble(Client::Ana, expression, text, Some((2, true)), "") }</> }
    }

    fn ben(&self) -> Html {
        let result = self.run.read_result.filter(|(result, _)| *result <= self.at);
        let expression = match result {
            None => Expression::Calm,
            Some(_) if self.run.is_stale() => Expression::Bad,
            Some(_) => Expression::Good,
        };
        let bubble = match result {
            Some((_, value)) => {
                let second = if expression == Expression::Bad { "should be 2" } else { "" };
                self.bubble(Client::Ben, expression, "Got", Some((value, expression == Expression::Good)), second)
            }
            None if self.at >= self.run.read_at => self.bubble(Client::Ben, expression, "What is it?", None, ""),
            None => Html::default(),
        };
        html! { <>{ self.person(Client::Ben, expression) }{ bubble }</> }
    }

    fn person(&self, client: Client, expression: Expression) -> Html {
        let (x, y) = self.layout.person(client);
        let scale = self.layout.scale();
        let (name, class, number) = match client {
            Client::Ana => ("Ana", "ana", 0),
            Client::Ben => ("Ben", "ben", 1),
        };
        let is_wide = self.layout == Layout::Wide;
        let (name_x, name_y) = if is_wide { (x, y + 46.0 * scale + 24.0) } else { (x - 74.0, y + 10.0) };
        let (port_x, port_y) = self.layout.port(client);
        html! {
            <g class={classes!("person", class, expression.class())}>
                <g transform={format!("translate({x} {y}) scale({scale})")}>
                    { face(number, expression) }
                </g>
                <text x={name_x.to_string()} y={name_y.to_string()} font-size={if is_wide { "20" } else { "17" }}>
                    { name }
                </text>
                <circle class="port" cx={port_x.to_string()} cy={port_y.to_string()} r="5" />
            </g>
        }
    }

    /// Renders a speech bubble: text, an optional value, and a second line for an anomaly.
    fn bubble(
        &self,
        client: Client,
        expression: Expression,
        text: &'static str,
        value: Option<(i64, bool)>,
        second: &'static str,
    ) -> Html {
        let ((left, top), (width, first)) = self.layout.bubble(client);
        let is_wide = self.layout == Layout::Wide;
        let (size, card_size) = if is_wide { (24.0, 38.0) } else { (18.0, 29.0) };
        let more = if second.is_empty() { 0.0 } else { size * 1.35 };
        let top = if is_wide { top - more } else { top - more / 2.0 };
        let (height, middle) = (first + more, left + width / 2.0);
        let size = if value.is_none() { size * 0.85 } else { size };
        let baseline = top + first / 2.0 + size * 0.35;
        let tail = match self.layout {
            Layout::Wide => {
                let (x, bottom) = (self.layout.person(client).0, top + height);
                format!("M{} {}L{x} {}L{} {}", x - 11.0, bottom - 1.0, bottom + 15.0, x + 11.0, bottom - 1.0)
            }
            Layout::Tall => {
                let y = top + height / 2.0;
                format!("M{} {}L{} {y}L{} {}", left + 1.0, y - 8.0, left - 13.0, left + 1.0, y + 8.0)
            }
        };
        let text_x = if value.is_some() { middle - card_size / 2.0 - 4.0 } else { middle };
        html! {
            <g class={classes!("bubble", expression.class())}>
                <rect x={left.to_string()} y={top.to_string()} width={width.to_string()} height={height.to_string()}
                    rx="7" />
                <path d={tail} />
                <text x={text_x.to_string()} y={baseline.to_string()} font-size={size.to_string()}>{ text }</text>
                if let Some((value, is_new)) = value {
                    { card((left + width - card_size / 2.0 - 12.0, top + first / 2.0), value, is_new, card_size) }
                }
                if !second.is_empty() {
                    <text class="second" x={middle.to_string()} y={(top + height - 12.0).to_string()}
                        font-size={(size * 0.84).to_string()}>{ second }</text>
                }
            </g>
        }
    }
}

/// Renders a value card.
fn card(at: Point, value: i64, is_newest: bool, size: f64) -> Html {
    let half = size / 2.0;
    html! {
        <g class={if is_newest { "value" } else { "value old" }} transform={translate(at)}>
            <rect x={(-half).to_string()} y={(-half).to_string()} width={size.to_string()} height={size.to_string()}
                rx="3" />
            <text y={(size * 0.245).to_string()} font-size={(size * 0.7).to_string()}>{ value }</text>
        </g>
    }
}

/// Renders the jagged line that marks a fault.
fn crack((x, y): Point, scale: f64, angle: f64) -> Html {
    html! {
        <g class="crack" transform={format!("translate({x:.1} {y:.1}) rotate({angle:.0}) scale({scale})")}>
            <path class="gap" d="M3-20-6-5 6 4-3 20" />
            <path d="M3-20-6-5 6 4-3 20" />
        </g>
    }
}

fn translate((x, y): Point) -> String {
    format!("translate({x:.1} {y:.1})")
}

fn curve([a, b, c, d]: [Point; 4]) -> String {
    format!("M{} {}C{} {} {} {} {} {}", a.0, a.1, b.0, b.1, c.0, c.1, d.0, d.1)
}
