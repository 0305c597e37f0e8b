//! The lab's main visualisation: each server's load under the selected strategy as a column of circles, with the
//! clients that wait for it.

use faultline_model::placement::load::NodeLoad;
use faultline_model::placement::ring::node_label;
use yew::prelude::*;

use super::run::{Measure, PlacementRun, QueryKind, StrategyOutcome};
use super::settings::{AccessKind, PlacementConfig};
use super::strings;
use super::view_model::busiest;
use crate::viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use crate::viz::primitives::{server_box_with_overshoot, text};

/// Number of circles that represent the total demand.
const CIRCLES: u32 = 120;
/// Load from which a server is overloaded, in thousandths of its fair share.
pub const HOT: u32 = 1_300;
/// Minimum column width for a server label.
const LABEL_WIDTH_MIN: i32 = 22;

/// Dimensions of the visualisation, in SVG units.
struct Geometry {
    is_tall: bool,
    width: i32,
    /// Left margin for labels.
    left: i32,
    /// Baseline of the columns, which is also their maximum height.
    base: i32,
    /// Distance between circle centres.
    pitch: i32,
    radius: i32,
    /// Maximum number of circles per row.
    per_row: i32,
    /// Size of a server's box.
    server_size: [i32; 2],
    /// Font sizes of server labels and of other text.
    font_sizes: [i32; 2],
    /// Vertical distance from the servers to the clients.
    client_offset: i32,
    /// Scale of the client figures.
    scale: &'static str,
}

const WIDE: Geometry = Geometry {
    is_tall: false,
    width: 900,
    left: 150,
    base: 352,
    pitch: 14,
    radius: 6,
    per_row: 5,
    server_size: [92, 44],
    font_sizes: [26, 18],
    client_offset: 76,
    scale: "0.96",
};
const TALL: Geometry = Geometry {
    is_tall: true,
    width: 358,
    left: 58,
    base: 218,
    pitch: 9,
    radius: 4,
    per_row: 5,
    server_size: [42, 26],
    font_sizes: [17, 14],
    client_offset: 52,
    scale: "0.64",
};

/// The client below the servers: which servers she queries, her expression and her speech bubble.
struct WaitingClient {
    servers: Vec<usize>,
    expression: Expression,
    bubble_text: [String; 2],
}

/// Renders the servers with their loads, and an accessible description. The loads are hidden if `is_asking`.
pub fn render_servers(
    config: &PlacementConfig,
    run: &PlacementRun,
    outcome: &StrategyOutcome,
    measure: Measure,
    is_narrow: bool,
    is_asking: bool,
) -> Html {
    let geometry = if is_narrow { &TALL } else { &WIDE };
    let hidden = || vec![0; run.nodes.n()];
    let shares = if is_asking { hidden() } else { run.shares(outcome, measure) };
    let times: Vec<u32> = shares.iter().enumerate().map(|(node, share)| run.times_fair(*share, node)).collect();
    let celebrity_share = if is_asking { hidden() } else { celebrity_shares(config, run, outcome, measure) };
    let (n, height) = (
        shares.len(),
        geometry.base + geometry.server_size[1] + geometry.client_offset + geometry.client_offset * 3 / 4,
    );
    let column = |node: usize| geometry.column(node, n, [shares[node], run.fair[node], celebrity_share[node]]);
    let (waiting, label) = match is_asking {
        true => {
            let bubble_text = strings::ASKING_BUBBLE.map(str::to_owned);
            let client = WaitingClient { servers: (0..n).collect(), expression: Expression::Calm, bubble_text };
            (client, strings::ASKING.to_owned())
        }
        false => (
            waiting_client(config, run, outcome, measure, &celebrity_share),
            strings::load_description(measure, &times),
        ),
    };
    let has_celebrity = celebrity_share.iter().any(|share| *share > 0);
    html! {
        <svg class={classes!("people-picture", "crowd", is_narrow.then_some("narrow"))} role="img"
            aria-label={label} viewBox={format!("0 0 {} {height}", geometry.width)}>
            { geometry.legend(n, measure, has_celebrity) }
            { for (0..n).map(column) }
            { geometry.clients(&waiting, n, has_celebrity) }
        </svg>
    }
}

/// Returns the celebrity's part of each server's load, in thousandths of an equal share.
fn celebrity_shares(
    config: &PlacementConfig,
    run: &PlacementRun,
    outcome: &StrategyOutcome,
    measure: Measure,
) -> Vec<u32> {
    let (placed, n) = (&run.placed, run.nodes.n());
    let hottest = &placed.hottest;
    let requests = match measure {
        Measure::Data => 0,
        Measure::Reads => u64::from(hottest.reads),
        Measure::Writes => u64::from(hottest.writes),
    };
    if config.access != AccessKind::Celebrity || requests == 0 || config.n_hot > 1 {
        return vec![0; n];
    }
    let shard = placed.placer.shard_of(outcome.strategy, hottest.at, &hottest.key);
    let owner = run.nodes.node_of(shard, placed.placer.n_shards());
    let celebrity_requests = |node: usize| if node == owner { requests } else { 0 };
    let unsalted = run.unsalted.as_ref().and_then(|all| all.iter().find(|it| it.strategy == outcome.strategy));
    let celebrity_load = |node: usize| match unsalted {
        // Load that salting has added to a server is also the celebrity's.
        Some(unsalted) => {
            let load = |loads: &[NodeLoad]| measure.value(&loads[node]);
            (load(&outcome.nodes) + celebrity_requests(node)).saturating_sub(load(&unsalted.nodes))
        }
        None => celebrity_requests(node),
    };
    (0..n).map(|node| (celebrity_load(node) * n as u64 * 1_000 / run.total(measure).max(1)) as u32).collect()
}

fn waiting_client(
    config: &PlacementConfig,
    run: &PlacementRun,
    outcome: &StrategyOutcome,
    measure: Measure,
    celebrity_share: &[u32],
) -> WaitingClient {
    let busiest_node = busiest(&run.shares(outcome, measure), &run.fair);
    if run.skew(outcome, measure, busiest_node) >= HOT {
        let is_due_to_celebrity = celebrity_share[busiest_node] * 2 > run.fair[busiest_node];
        let expression = if measure == Measure::Data { Expression::Calm } else { Expression::Bad };
        return WaitingClient {
            servers: vec![busiest_node],
            expression,
            bubble_text: strings::overloaded_bubble(&node_label(busiest_node as u16), measure, is_due_to_celebrity),
        };
    }
    let salted: Vec<usize> = (0..celebrity_share.len()).filter(|node| celebrity_share[*node] > 0).collect();
    if config.n_hot > 0 && !salted.is_empty() {
        return WaitingClient {
            servers: salted,
            expression: Expression::Calm,
            bubble_text: strings::salted_read_bubble(config.salts),
        };
    }
    let fan_out = run.fan_out(outcome, QueryKind::Next);
    let is_queried = |node: &usize| {
        let shards = run.nodes.shards_of(*node, fan_out.read.len() as u32);
        shards.start.max(fan_out.asked.start) < shards.end.min(fan_out.asked.end)
    };
    let queried: Vec<usize> = (0..run.nodes.n()).filter(is_queried).collect();
    WaitingClient { expression: Expression::Calm, bubble_text: strings::scan_bubble(queried.len()), servers: queried }
}

impl Geometry {
    fn x(&self, node: usize, n: usize) -> i32 {
        let step = self.step(n);
        self.left + step * node as i32 + step / 2
    }

    fn step(&self, n: usize) -> i32 {
        (self.width - self.left - 6) / n.max(1) as i32
    }

    /// Renders a server with its column and fair-share line. The load, the fair share and the celebrity's part are in
    /// thousandths of an equal share.
    fn column(&self, node: usize, n: usize, [share, fair, celebrity_share]: [u32; 3]) -> Html {
        let (x, step) = (self.x(node, n), self.step(n));
        let per_row = ((step - 2) / self.pitch).clamp(1, self.per_row);
        let circles = |share: u32| ((u64::from(share) * u64::from(CIRCLES) / n as u64 + 500) / 1_000) as i32;
        let (all, fair, celebrity_share) = (circles(share), circles(fair), circles(celebrity_share));
        let radius = self.radius;
        let mut paths = [const { String::new() }; 3];
        for nth in 0..all.min(self.base / self.pitch * per_row) {
            let left = x - (per_row * self.pitch) / 2 + nth % per_row * self.pitch + self.pitch / 2 - radius;
            let y = self.base - nth / per_row * self.pitch - self.pitch / 2;
            let kind = if nth < celebrity_share { 0 } else { 1 + usize::from(nth >= fair) };
            let [there, back] = [2 * radius, -2 * radius];
            paths[kind] += &format!("M{left} {y}a{radius} {radius} 0 1 0 {there} 0a{radius} {radius} 0 1 0{back} 0");
        }
        let [celebrity, within_share, excess] = paths;
        let y = self.base - fair * self.pitch / per_row;
        let beside = x - per_row * self.pitch / 2 - 5;
        let from = if node == 0 { 8 } else { x - step + per_row * self.pitch / 2 + 5 };
        let [width, height] = self.server_size;
        let middle = self.base + height / 2 + 4;
        let name = if step >= LABEL_WIDTH_MIN { node_label(node as u16) } else { String::new() };
        html! {
            <g key={node} class="server">
                <path class="one" d={within_share} />
                <path class="one late" d={excess} />
                <path class="one hers" d={celebrity} />
                <path class="fair" d={if beside > from { format!("M{from} {y}H{beside}") } else { String::new() }} />
                { server_box_with_overshoot([x, middle], [width.min(step - 6), height], if self.is_tall { 2 } else { 4 }) }
                { text("name", [x, middle + self.font_sizes[0] * 7 / 20], self.font_sizes[0].min(step), name) }
            </g>
        }
    }

    /// Renders the legend for the circles and the fair-share line.
    fn legend(&self, n: usize, measure: Measure, has_celebrity: bool) -> Html {
        let (size, radius) = (self.font_sizes[1], self.radius);
        let line = |nth: i32, class: &'static str, label: String| {
            let y = size * 3 / 2 + nth * size * 3 / 2;
            let (left, middle) = (12, y - size / 3);
            let [there, back] = [2 * radius, -2 * radius];
            let circle = format!("M{left} {middle}a{radius} {radius} 0 1 0 {there} 0a{radius} {radius} 0 1 0{back} 0");
            html! {
                <>
                    <path {class} d={if label.is_empty() { String::new() } else { circle }} />
                    { text("start soft", [left + 2 * radius + 6, y], size, label) }
                </>
            }
        };
        let celebrity = if has_celebrity { strings::CELEBRITY_LEGEND } else { "" };
        // Below the first server's line; on a phone, wrapped over two lines.
        let y = self.base - CIRCLES as i32 / n.max(1) as i32 * self.pitch / self.per_row + size + 4;
        let [first, second] = if self.is_tall { strings::FAIR_SHARE_LINES } else { [strings::FAIR_SHARE, ""] };
        html! {
            <>
                { text("start soft", [8, y], size, first) }
                { text("start soft", [8, y + size + 2], size, second) }
                { line(0, "one", strings::circle_legend(CIRCLES, measure)) }
                { line(1, "one hers", celebrity.to_owned()) }
            </>
        }
    }

    /// Renders Ana below the servers that she queries, with the celebrity beside her if the celebrity causes the wait.
    fn clients(&self, client: &WaitingClient, n: usize, has_celebrity: bool) -> Html {
        let Geometry {
            is_tall,
            width,
            base,
            server_size: [_, server_height],
            client_offset,
            scale,
            font_sizes: [_, size],
            ..
        } = *self;
        let shows_celebrity = has_celebrity && client.expression == Expression::Bad;
        let half = if shows_celebrity { client_offset * 5 / 8 } else { 0 };
        let middle =
            client.servers.iter().map(|node| self.x(*node, n)).sum::<i32>() / client.servers.len().max(1) as i32;
        // Two figures and the speech bubble need space on the right or the left.
        let bubble_size = if is_tall { [128, 44] } else { [196, 60] };
        let x = middle.clamp(client_offset / 2 + half, width - client_offset / 2 - half);
        let (foot, y) = (base + server_height + 8, base + server_height + client_offset);
        let head = y - if is_tall { 28 } else { 42 };
        let bend = (foot + head) / 2;
        let trail = |x: i32| {
            let from = client.servers.iter().map(|node| format!("M{} {foot}V{bend}H{x}V{head}", self.x(*node, n)));
            html! { <path class="trail" d={from.collect::<String>()} /> }
        };
        let is_right = x + half + client_offset / 2 + bubble_size[0] + 20 < width;
        let beside = half + client_offset / 2 + 16 + bubble_size[0] / 2;
        let (bubble, speaker) = match is_right {
            true => (x + beside, SpeakerSide::Left),
            false => (x - beside, SpeakerSide::Right),
        };
        let (ana, cleo) = if is_right { (x + half, x - half) } else { (x - half, x + half) };
        let celebrity = || html! { <>{ trail(cleo) }{ avatar(2, [cleo, y], scale, Expression::Calm) }</> };
        html! {
            <g class="waiting">
                { trail(ana) }
                { avatar(0, [ana, y], scale, client.expression) }
                { if shows_celebrity { celebrity() } else { Html::default() } }
                { speech_bubble([bubble, y], bubble_size, speaker, client.expression, size, client.bubble_text.clone().map(AttrValue::from)) }
            </g>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::setting::Config;
    use crate::ssg::render;

    #[derive(Properties, PartialEq)]
    struct ServerLoadProps {
        query: &'static str,
        measure: Measure,
    }

    #[component]
    fn ServerLoad(props: &ServerLoadProps) -> Html {
        let (config, warnings) = PlacementConfig::from_query(props.query);
        assert!(warnings.is_empty(), "{warnings:?}");
        let run = PlacementRun::new(&config);
        render_servers(&config, &run, run.outcome(config.strategy), props.measure, false, false)
    }

    fn svg_for(query: &'static str, measure: Measure) -> String {
        render::<ServerLoad>(ServerLoadProps { query, measure })
    }

    #[test]
    fn column_heights_match_the_loads() {
        let circles = |svg: &str, class: &str| -> usize {
            let class = format!("class=\"{class}\"");
            let tags = svg.split("<path ").filter_map(|rest| rest.split('>').next());
            tags.filter(|tag| tag.contains(&class)).map(|tag| tag.matches('M').count()).sum()
        };
        let all_on_one = svg_for("data=sensors&access=uniform&show=adapted", Measure::Writes);
        assert_eq!(circles(&all_on_one, "one late"), 100, "six times its share of 20");
        let with_celebrity = svg_for("data=users&access=celebrity&show=hash", Measure::Reads);
        let in_legend = 1;
        assert_eq!(circles(&with_celebrity, "one hers"), 36 + in_legend, "30 % of all requests");
        assert_eq!(circles(&with_celebrity, "one late"), 50 - 36);
    }

    #[test]
    fn waiting_client_explains_the_wait() {
        for (query, measure, expected) in [
            ("data=sensors&access=uniform&show=adapted", Measure::Writes, "F is a hot spot,"),
            ("data=sensors&access=uniform&show=hash", Measure::Writes, "asks 6 servers"),
            ("data=users&access=celebrity&show=hash", Measure::Reads, "slows me down"),
            ("data=users&access=celebrity&hot=1&show=hash", Measure::Writes, "all 10 sub-keys"),
        ] {
            assert!(svg_for(query, measure).contains(expected), "{query}");
        }
    }
}
