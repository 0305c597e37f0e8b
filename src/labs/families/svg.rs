//! Replay-mode SVG of one replication strategy: three data centres, each with a client, a replica and a response-time
//! bar. All bars in a run share one scale, so that the strategies can be compared at a glance.
//!
//! Messages between data centres travel along a network link beside the replicas. On small viewports the data centres
//! are side by side and the strategies are stacked.

use faultline_model::ids::Endpoint;
use faultline_model::tick::Tick;
use web_sys::Element;
use yew::prelude::*;

use super::settings::SITES;
use super::snapshot::{RequestStatus, RequestView, Server, Site, Snapshot, ValueView};
use super::strings;
use crate::lab_kit::sim::system::System;
use crate::platform::browser::IS_BROWSER;
use crate::viz::avatar::{Expression, avatar};
use crate::viz::fault_menu::ClusterControls;
use crate::viz::playback::Playhead;
use crate::viz::primitives::{server_box, text};
use crate::viz::replay_cluster::layout::{Layout, NodeBox, Size};
use crate::viz::replay_cluster::{shorten_after, shorten_speech, static_marks};

/// Size of the visualisation.
const WIDE: Size = Size { width: 272, height: 432 };
const SMALL: Size = Size { width: 358, height: 106 };

/// Positions of one data centre's elements, in SVG units.
#[derive(Debug, Clone, Copy)]
struct Geometry {
    is_small: bool,
    face: [i32; 2],
    /// Top left corner of the response-time bar. `bar_size` is its maximum width and its height.
    bar: [i32; 2],
    bar_size: [i32; 2],
    /// Point at which the replica joins the network link.
    link: [i32; 2],
    server: [i32; 2],
    half: [i32; 2],
}

impl Geometry {
    fn new(site: u8, is_small: bool) -> Geometry {
        if is_small {
            let x = 119 * i32::from(site);
            return Geometry {
                is_small,
                face: [x + 19, 24],
                bar: [x + 40, 17],
                bar_size: [70, 8],
                link: [x + 60, 56],
                server: [x + 60, 86],
                half: [54, 14],
            };
        }
        let y = 66 + 146 * i32::from(site);
        Geometry {
            is_small,
            face: [34, y - 5],
            bar: [72, y - 8],
            bar_size: [82, 14],
            link: [177, y],
            server: [231, y],
            half: [34, 33],
        }
    }

    fn size(is_small: bool) -> Size {
        if is_small { SMALL } else { WIDE }
    }

    /// Returns the large font size, for numbers, and the small one.
    fn font_sizes(&self) -> [i32; 2] {
        if self.is_small { [14, 13] } else { [19, 15] }
    }

    /// Returns the bar length for a response time, scaled so that `longest` fills the bar.
    fn length(&self, wait: Tick, longest: Tick) -> i32 {
        let share = wait.0 * self.bar_size[0] as u64 / longest.0.max(1);
        (share as i32).clamp(2, self.bar_size[0])
    }
}

/// Returns the longest response time under any strategy.
pub fn longest_wait(systems: &[System]) -> Tick {
    let waits = systems.iter().flat_map(|system| {
        let end = system.index.end();
        let operations = system.index.recording().operations().iter();
        operations.map(move |operation| Tick(operation.returned.unwrap_or(end).0.saturating_sub(operation.invoked.0)))
    });
    waits.max().unwrap_or_default()
}

/// Returns the endpoint positions, which determine the message paths.
pub fn layout(n_clients: u8, is_small: bool) -> Layout {
    let node = |endpoint, [x, y]: [i32; 2]| NodeBox { endpoint, x, y, half_width: 0, half_height: 0, port: 0 };
    let server = |id: u8| node(Endpoint::Replica(id), Geometry::new(id, is_small).link);
    let client = |id: u8| node(Endpoint::Client(id), Geometry::new(id % SITES, is_small).face);
    let nodes = (0..SITES).map(server).chain((0..n_clients).map(client)).collect();
    Layout { size: Geometry::size(is_small), nodes, n_replicas: SITES, sites: Vec::new() }
}

/// Rendering options for a snapshot.
pub struct RenderOptions<'a> {
    pub name: &'static str,
    pub at: Tick,
    /// See [`longest_wait`].
    pub longest: Tick,
    pub is_small: bool,
    pub controls: &'a ClusterControls,
    /// Playhead that animates the bars of pending requests, if any.
    pub playhead: Option<&'a Playhead>,
}

/// Renders one strategy's snapshot. `marks` are the in-flight messages, if they are drawn into the SVG itself.
pub fn render(snapshot: &Snapshot, view: &RenderOptions, marks: Html) -> Html {
    let Size { width, height } = Geometry::size(view.is_small);
    let label = format!("{}. {}", view.name, strings::describe(snapshot, view.at));
    let class =
        classes!("cluster-picture", "people-picture", "family-picture", view.controls.partition().map(|_| "cutting"));
    html! {
        <svg {class} role="img" aria-label={label} viewBox={format!("0 0 {width} {height}")}>
            { contents(snapshot, view) }
            { marks }
        </svg>
    }
}

/// Renders all strategies at time `at` as one static SVG.
pub fn render_all(systems: &[System], at: Tick, is_small: bool) -> Html {
    /// Height reserved for a strategy's name.
    const NAME: i32 = 28;
    let (size, longest, controls) = (Geometry::size(is_small), longest_wait(systems), ClusterControls::default());
    // Leave a gap between strategies that are side by side.
    let [step_x, step_y] = if is_small { [0, size.height + NAME] } else { [size.width + 20, 0] };
    let one = |(nth, system): (i32, &System)| {
        system.experiment.verdicts();
        let snapshot = Snapshot::new(system, at);
        let view = RenderOptions { name: system.name, at, longest, is_small, controls: &controls, playhead: None };
        let layout = layout(system.index.recording().n_clients(), is_small);
        let transform = format!("translate({} {})", nth * step_x, nth * step_y + NAME);
        html! {
            <g key={nth} {transform}>
                { text("start", [8, -8], if is_small { 15 } else { 19 }, system.name) }
                { contents(&snapshot, &view) }
                { static_marks(&system.index, system.styles, &layout, at) }
            </g>
        }
    };
    let n = systems.len() as i32 - 1;
    let (width, height) = (size.width + n * step_x, size.height + NAME + n * step_y);
    let names: Vec<&str> = systems.iter().map(|system| system.name).collect();
    html! {
        <svg class="cluster-picture people-picture family-picture" role="img"
            aria-label={format!("{}: {}", strings::VISUALISATION, names.join(", "))} viewBox={format!("0 0 {width} {height}")}>
            { for (0..).zip(systems).map(one) }
        </svg>
    }
}

/// Renders the contents of the `<svg>` element.
fn contents(snapshot: &Snapshot, view: &RenderOptions) -> Html {
    let line = view.controls.partition().and_then(|partition| partition.line);
    let line = line.map_or_else(String::new, |[(x0, y0), (x1, y1)]| format!("M{x0} {y0}L{x1} {y1}"));
    html! {
        <>
            <path class="wire" d={wire(view.is_small)} />
            { for (0..).zip(&snapshot.sites).map(|(id, site)| render_site(id, site, view)) }
            <g class="links"><path class="drawn" d={line} /></g>
        </>
    }
}

/// Returns the path of the network links between the data centres.
fn wire(is_small: bool) -> String {
    let [first, .., last] = [0, 1, SITES - 1].map(|site| Geometry::new(site, is_small));
    let mut d = format!("M{} {}L{} {}", first.link[0], first.link[1], last.link[0], last.link[1]);
    for Geometry { link: [x, y], server, half, .. } in (0..SITES).map(|site| Geometry::new(site, is_small)) {
        d += &match is_small {
            true => format!("M{x} {y}V{}", server[1] - half[1]),
            false => format!("M{x} {y}H{}", server[0] - half[0]),
        };
    }
    d
}

fn render_site(id: u8, site: &Site, view: &RenderOptions) -> Html {
    let geometry = Geometry::new(id, view.is_small);
    html! {
        <g key={id} class="city">
            { render_client(&geometry, site, view) }
            { render_replica(&geometry, id, &site.server, view.controls) }
        </g>
    }
}

/// Renders a client and its response time.
fn render_client(geometry: &Geometry, site: &Site, view: &RenderOptions) -> Html {
    let (pick, class, side) = view.controls.node_attributes(Endpoint::Client(site.client));
    let mood = match site.request.as_ref().map(|request| request.status) {
        None | Some(RequestStatus::Pending) => Expression::Calm,
        Some(RequestStatus::Ok) => Expression::Good,
        Some(RequestStatus::Failed | RequestStatus::Anomaly) => Expression::Bad,
    };
    let [x, y] = geometry.face;
    let scale = if geometry.is_small { ".42" } else { ".78" };
    let name = if geometry.is_small { String::new() } else { strings::client_name(site.client) };
    html! {
        <g class={classes!(class, site.request.is_none().then_some("aside"))} data-pick={pick}>
            <title>{ strings::describe_client(site, view.at) }</title>
            { avatar(site.client, geometry.face, scale, mood) }
            { text("", [x, y + 51], 15, name) }
            { text("side", [x, y - 4], 17, side) }
            { for site.request.as_ref().map(|request| render_request(geometry, request, view)) }
        </g>
    }
}

/// Renders a request's response-time bar and result.
fn render_request(geometry: &Geometry, request: &RequestView, view: &RenderOptions) -> Html {
    let ([x, y], [_, height], [large, small]) = (geometry.bar, geometry.bar_size, geometry.font_sizes());
    let class = match request.status {
        RequestStatus::Pending => "wait",
        RequestStatus::Ok => "wait over",
        RequestStatus::Failed | RequestStatus::Anomaly => "wait over bad",
    };
    let (waited, above, below) =
        (request.waited(view.at), y - if geometry.is_small { 4 } else { 9 }, y + height + small);
    let length = geometry.length(waited, view.longest);
    let bar = |node: NodeRef| {
        html! {
            <rect ref={node} class="bar" x={x.to_string()} y={y.to_string()} width={length.to_string()}
                height={height.to_string()} />
        }
    };
    let speech = text("start said", [x, below], small, shorten_speech(&request.label, 12));
    let playhead = view.playhead.filter(|_| IS_BROWSER && request.status == RequestStatus::Pending);
    if let Some(playhead) = playhead {
        let (rect, number) = (NodeRef::default(), NodeRef::default());
        grow(playhead, [&rect, &number], request.clone(), *geometry, view.longest);
        return html! {
            <g key="waits" {class}>
                { bar(rect) }
                <text ref={number} class="start" x={x.to_string()} y={above.to_string()}
                    font-size={large.to_string()} />
                { speech }
            </g>
        };
    }
    let crack = match request.status {
        RequestStatus::Failed => {
            html! { <path class="crack" d={crack([x + length, y + height / 2], geometry.is_small)} /> }
        }
        _ => Html::default(),
    };
    html! {
        <g key="waited" {class}>
            { bar(NodeRef::default()) }
            { text("start", [x, above], large, strings::ms(waited)) }
            { speech }
            { crack }
        </g>
    }
}

/// Animates a pending request's bar and elapsed time during playback.
fn grow(playhead: &Playhead, [rect, number]: [&NodeRef; 2], request: RequestView, geometry: Geometry, longest: Tick) {
    let (rect, number) = (rect.clone(), number.clone());
    playhead.on_frame(move |at, _| {
        let waited = request.waited(at);
        if let Some(rect) = rect.cast::<Element>() {
            // This only fails for invalid attribute names.
            let _ = rect.set_attribute("width", &geometry.length(waited, longest).to_string());
        }
        if let Some(number) = number.get() {
            number.set_text_content(Some(&strings::ms(waited)));
        }
    });
}

/// Returns the path of the crack that marks a failure.
fn crack([x, y]: [i32; 2], is_small: bool) -> String {
    if is_small {
        format!("M{} {}l-5 8 7 2-5 8", x + 3, y - 9)
    } else {
        format!("M{} {}l-8 14 11 4-8 14", x + 5, y - 16)
    }
}

/// Renders a replica with its stored values. A leader has a double border.
fn render_replica(geometry: &Geometry, id: u8, server: &Server, controls: &ClusterControls) -> Html {
    let (pick, class, side) = controls.node_attributes(Endpoint::Replica(id));
    let ([x, y], [half_width, half_height]) = (geometry.server, geometry.half);
    let (left, top) = (x - half_width, y - half_height);
    let around = if geometry.is_small { 4 } else { 6 };
    let leads = server.leads.then(|| {
        html! {
            <rect class="leads" x={(left - around).to_string()} y={(top - around).to_string()} rx="5"
                width={(2 * (half_width + around)).to_string()} height={(2 * (half_height + around)).to_string()} />
        }
    });
    let (size, name_at) = if geometry.is_small { (19, [left + 13, y + 7]) } else { (24, [left + 15, y + 8]) };
    let note = strings::fault(server);
    let is_note = !note.is_empty();
    let note = match (geometry.is_small, is_note) {
        (true, true) => text("start note", [left + 24, y + 5], 12, note),
        (true, false) => Html::default(),
        (false, true) => text("note", [x, y + half_height + 20], 15, note),
        (false, false) => text("rank", [x, top - 12], 14, if server.leads { strings::LEADS } else { "" }),
    };
    html! {
        <g class={classes!("server", class, (!server.is_up).then_some("down"))} data-pick={pick}>
            <title>{ strings::describe_replica(id, server) }</title>
            { for leads }
            { server_box([x, y], [2 * half_width, 2 * half_height]) }
            { text("called", name_at, size, strings::replica_name(id)) }
            if server.is_up {
                { render_values(geometry, server, is_note) }
            } else {
                <path class="crack" d={crack([x + if geometry.is_small { 26 } else { 8 }, y], geometry.is_small)} />
            }
            { note }
            { text("side", [left, top + 5], 17, side) }
        </g>
    }
}

/// Renders a replica's stored values as cards, with stale ones dashed.
fn render_values(geometry: &Geometry, server: &Server, has_note: bool) -> Html {
    let ([x, y], [half_width, _]) = (geometry.server, geometry.half);
    let right = x + half_width - 5;
    if let [only] = server.values.as_slice()
        && only.text.chars().count() <= 2
    {
        let size = if geometry.is_small { 21 } else { 28 };
        return card([right - size / 2 - 1, y], [size, size], size * 7 / 10, &only.text, only.is_stale);
    }
    // Stack the cards, or put them side by side in the compact layout.
    let n = server.values.len().min(if geometry.is_small && has_note { 1 } else { 3 }) as i32;
    let longest = server.values.iter().map(|value| value.text.chars().count()).max().unwrap_or_default() as i32;
    let (max_width, height, font_size) = if geometry.is_small { (80 / n.max(1) - 2, 19, 12) } else { (41, 18, 13) };
    let width = (longest * font_size / 2 + 7).min(max_width);
    let card_at = |(nth, value): (i32, &ValueView)| {
        let at = match geometry.is_small {
            true => [right - width / 2 - (n - 1 - nth) * (width + 2), y],
            false => [right - width / 2 + 1, y - (n - 1) * (height + 2) / 2 + nth * (height + 2)],
        };
        html! { <g key={nth}>{ card(at, [width, height], font_size, &value.text, value.is_stale) }</g> }
    };
    html! { <>{ for (0..n).zip(&server.values).map(card_at) }</> }
}

fn card([x, y]: [i32; 2], [width, height]: [i32; 2], font_size: i32, label: &str, is_stale: bool) -> Html {
    let n_max = (width / (font_size / 2)).max(2) as usize;
    html! {
        <g class={if is_stale { "value old" } else { "value" }}>
            <rect x={(x - width / 2).to_string()} y={(y - height / 2).to_string()} width={width.to_string()}
                height={height.to_string()} rx="3" />
            { text("", [x, y + font_size * 7 / 20], font_size, shorten_after(label, "=", n_max)) }
        </g>
    }
}
