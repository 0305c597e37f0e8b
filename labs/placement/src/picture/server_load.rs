//! The picture of a large run: each server's load under the selected strategy as a bar, against its fair share.

use faultline_model::partitioning::placement::ring::node_label;
use faultline_model::partitioning::placement::strategy::Strategy;
use faultline_model::units::ids::Endpoint;
use faultline_platform::format::pluralise_large;
use faultline_viz::avatar::Expression;
use faultline_viz::shapes::{self, SMALL, Tone, lines, picture_size, rect, rounded_rect, stroke, text};
use faultline_viz::strings::display_name;
use yew::prelude::*;

use super::parts::{ana, server_outline, side_panel};
use super::view_model::{HOT, busiest};
use crate::run::{Measure, PlacementRun, QueryKind, StrategyOutcome};
use crate::settings::{AccessKind, PlacementConfig};
use crate::strings;

/// Minimum column width for a server's outline and name. Narrower servers are plain boxes.
const NAME_WIDTH_MIN: i32 = 24;
/// Minimum column width at which every bar shows its value. In narrower columns, only the busiest does.
const VALUE_WIDTH_MIN: i32 = 42;
const BAR_WIDTH_MAX: i32 = 56;
const SERVER_HEIGHT: i32 = 26;
const PANEL_WIDTH: i32 = 128;

/// Dimensions of the picture, in SVG units.
#[derive(Clone, Copy)]
struct Geometry {
    is_narrow: bool,
    size: [i32; 2],
    /// Left edge and width of the columns together.
    left: i32,
    width: i32,
    /// The y of the bars' foot, and the height of the tallest.
    base: i32,
    bar_height: i32,
    ana: [i32; 2],
}

const WIDE: Geometry = Geometry {
    is_narrow: false,
    size: picture_size(false),
    left: 136,
    width: 544,
    base: 270,
    bar_height: 244,
    ana: [64, 276],
};
const NARROW: Geometry = Geometry {
    is_narrow: true,
    size: picture_size(true),
    left: 5,
    width: 348,
    base: 186,
    bar_height: 142,
    ana: [28, 262],
};

/// Ana: the servers that she queries, her expression and her speech bubble.
struct Client {
    queried: Vec<usize>,
    expression: Expression,
    words: [String; 2],
}

impl Client {
    fn calm(queried: Vec<usize>, words: [String; 2]) -> Client {
        Client { queried, expression: Expression::Calm, words }
    }
}

/// The bars. Loads are in thousandths of an equal share.
struct Bars<'a> {
    geometry: Geometry,
    run: &'a PlacementRun,
    /// Each server's load, or `None` while it is hidden.
    shares: Option<Vec<u32>>,
    /// The part of it that is for the hottest key.
    hot_key: Vec<u32>,
    /// The load of a bar with the full height.
    scale: u32,
}

/// Ana's speech bubble while the load is hidden.
const ASKING_BUBBLE: [&str; 2] = ["Where will the", "requests go?"];

/// Renders the servers with their loads, and an accessible description. The loads are hidden if `is_asking`.
pub fn render_servers(
    config: &PlacementConfig,
    run: &PlacementRun,
    measure: Measure,
    is_narrow: bool,
    is_asking: bool,
) -> Html {
    let geometry = if is_narrow { NARROW } else { WIDE };
    let outcome = run.outcome(config.strategy);
    let n = run.nodes.n();
    let shares = (!is_asking).then(|| run.shares(outcome, measure));
    let hot_key = if is_asking { vec![0; n] } else { celebrity_shares(config, run, outcome, measure) };
    let client = if is_asking {
        Client::calm(Vec::new(), ASKING_BUBBLE.map(str::to_owned))
    } else {
        client(config, run, measure, &hot_key)
    };
    let description = match &shares {
        Some(shares) => describe_loads(run, measure, shares),
        None => strings::ASKING.to_owned(),
    };

    // Twice the fair share always fits, so that nearly even loads look even.
    let scale = shares.iter().flatten().copied().chain(run.fair.iter().map(|fair| 2 * fair)).max().unwrap_or(1);
    let bars = Bars { geometry, run, shares, hot_key, scale };
    let all_servers = if bars.step() < NAME_WIDTH_MIN { all_servers_label(n) } else { String::new() };
    let below_servers = [geometry.left + geometry.width / 2, geometry.base + SERVER_HEIGHT + 18];
    let busiest_label = strings::busiest_label(run, outcome, measure);

    let content = html! {
        <>
            { side_panel(PANEL_WIDTH, is_narrow) }
            { bars.legend(measure) }
            <g>{ for (0..n).map(|node| bars.column(node, client.queried.contains(&node))) }</g>
            { bars.fair_line() }
            <g>{ for (0..n).filter_map(|node| bars.value(node, &busiest_label)) }</g>
            { text("soft", below_servers, SMALL, all_servers) }
            { ana(geometry.ana, is_narrow, PANEL_WIDTH - 12, client.expression, client.words) }
        </>
    };
    shapes::inert_picture(geometry.size, description, content)
}

/// Names the servers whose boxes are too narrow for a label.
fn all_servers_label(n: usize) -> String {
    format!("{n} servers, A to {}", node_label(n as u16 - 1))
}

fn describe_loads(run: &PlacementRun, measure: Measure, shares: &[u32]) -> String {
    let times: Vec<u32> = shares.iter().enumerate().map(|(node, share)| run.times_fair(*share, node)).collect();
    load_description(measure, &times)
}

/// Returns the main visualisation's accessible description, from each server's load in thousandths of its fair share.
fn load_description(which: Measure, thousandths: &[u32]) -> String {
    let one = |(node, share): (usize, &u32)| {
        format!("{} {}", display_name(Endpoint::Replica(node as u8)), strings::times(*share))
    };
    let all: Vec<String> = thousandths.iter().enumerate().map(one).collect();
    format!("{} compared with a fair share: {}.", strings::measure(which), all.join(", "))
}

/// Returns the celebrity's part of each server's load, in thousandths of an equal share.
fn celebrity_shares(
    config: &PlacementConfig,
    run: &PlacementRun,
    outcome: &StrategyOutcome,
    measure: Measure,
) -> Vec<u32> {
    let n = run.nodes.n();
    let requests = run.hottest_key_requests(measure);
    if config.access != AccessKind::Celebrity || requests == 0 || config.n_hot > 1 {
        return vec![0; n];
    }

    let placed = &run.placed;
    let shard = placed.partitioner.shard_of(outcome.strategy, placed.hottest.at, &placed.hottest.key);
    let owner = run.nodes.node_of(shard, placed.partitioner.n_shards());
    let unsalted = run.unsalted.iter().flatten().find(|it| it.strategy == outcome.strategy);

    let shares = (0..n).map(|node| {
        let mut load = if node == owner { requests } else { 0 };
        // Load that salting has added to a server is also the celebrity's.
        if let Some(unsalted) = unsalted {
            load = (measure.value(&outcome.nodes[node]) + load).saturating_sub(measure.value(&unsalted.nodes[node]));
        }
        (load * n as u64 * 1_000 / run.total(measure).max(1)) as u32
    });
    shares.collect()
}

fn client(config: &PlacementConfig, run: &PlacementRun, measure: Measure, hot_key: &[u32]) -> Client {
    let outcome = run.outcome(config.strategy);
    let n = run.nodes.n();

    let busiest_node = busiest(&run.shares(outcome, measure), &run.fair);
    if run.skew(outcome, measure, busiest_node) >= HOT {
        let name = node_label(busiest_node as u16);
        return match measure {
            Measure::Data => Client::calm(Vec::new(), full_bubble(&name)),
            _ => Client { queried: Vec::new(), expression: Expression::Bad, words: strings::overloaded_bubble(&name) },
        };
    }

    let is_broadcast = config.strategy == Strategy::Random && n > 1 && run.amplification(outcome, measure) > 1_000;
    if is_broadcast {
        return Client::calm((0..n).collect(), broadcast_bubble(n));
    }

    let salted: Vec<usize> = (0..n).filter(|node| hot_key[*node] > 0).collect();
    if config.n_hot > 0 && !salted.is_empty() {
        return Client::calm(salted, salted_read_bubble(config.salts));
    }

    let queried = nodes_of_range_query(run, outcome);
    let words = scan_bubble(queried.len());
    Client::calm(queried, words)
}

/// Returns Ana's speech bubble at a server with too much data.
fn full_bubble(server: &str) -> [String; 2] {
    [format!("{server} will fill up"), "first".to_owned()]
}

/// Returns Ana's speech bubble for a request that must search all `n` servers.
fn broadcast_bubble(n: usize) -> [String; 2] {
    ["One request asks".to_owned(), format!("all {n} servers")]
}

/// Returns Ana's speech bubble for reading a name that is salted into `n` sub-keys.
fn salted_read_bubble(n: u16) -> [String; 2] {
    ["One read fetches".to_owned(), format!("all {n} sub-keys")]
}

/// Returns Ana's speech bubble for a range query that goes to `n_servers`.
fn scan_bubble(n_servers: usize) -> [String; 2] {
    ["My range query".to_owned(), format!("asks {}", pluralise_large(n_servers.max(1) as u64, "server"))]
}

fn nodes_of_range_query(run: &PlacementRun, outcome: &StrategyOutcome) -> Vec<usize> {
    let fan_out = run.fan_out(outcome, QueryKind::Next);
    let queried = (0..run.nodes.n()).filter(|node| {
        let shards = run.nodes.shards_of(*node, fan_out.read.len() as u32);
        shards.start.max(fan_out.queried.start) < shards.end.min(fan_out.queried.end)
    });
    queried.collect()
}

impl Bars<'_> {
    /// Returns the left edge of a server's column.
    fn x(&self, node: usize) -> i32 {
        self.geometry.left + self.geometry.width * node as i32 / self.run.nodes.n() as i32
    }

    fn step(&self) -> i32 {
        self.x(1) - self.x(0)
    }

    /// Returns the y at which a bar with this load ends.
    fn y(&self, share: u32) -> i32 {
        self.geometry.base - (u64::from(share) * self.geometry.bar_height as u64 / u64::from(self.scale.max(1))) as i32
    }

    /// Renders a server and its bar: the hot key's part, and the rest above it.
    fn column(&self, node: usize, is_queried: bool) -> Html {
        let step = self.step();
        let middle = self.x(node) + self.step() / 2;
        let y = self.geometry.base + 4;
        let share = self.shares.as_ref().map_or(0, |shares| shares[node]);
        let width = (step * 2 / 3).min(BAR_WIDTH_MAX);
        let hot_key = self.hot_key[node].min(share);
        let is_overloaded = self.run.times_fair(share, node) >= HOT;
        let part = |(from, to, tone): (u32, u32, Tone)| {
            let height = self.y(from) - self.y(to);
            (height > 0).then(|| rounded_rect(tone, [middle - width / 2, self.y(to)], [width, height], 0))
        };
        let parts = [(0, hot_key, Tone::Pen), (hot_key, share, if is_overloaded { Tone::Bad } else { Tone::Wash })];
        let tone = if is_queried { Tone::Glow } else { Tone::Plain };
        let half = (step / 2 - 3).min(40);
        let server = if step >= NAME_WIDTH_MIN {
            html! {
                <>
                    { server_outline([middle - half, y], [2 * half, SERVER_HEIGHT], tone) }
                    { lines("", [middle, y + SERVER_HEIGHT / 2], 15, &node_label(node as u16)) }
                </>
            }
        } else {
            rounded_rect(tone, [middle - width / 2, y], [width, SERVER_HEIGHT], 0)
        };
        html! { <g><g class="load">{ for parts.into_iter().filter_map(part) }</g>{ server }</g> }
    }

    fn fair_line(&self) -> Html {
        let over =
            |(node, fair): (usize, &u32)| format!("{} {y} {} {y}", self.x(node), self.x(node + 1), y = self.y(*fair));
        let points: Vec<String> = self.run.fair.iter().enumerate().map(over).collect();
        stroke("dashed thin", format!("M{}", points.join(" ")), Tone::Ink)
    }

    /// Renders a server's load as a multiple of its fair share, above its bar, if there is room for that.
    fn value(&self, node: usize, busiest_label: &str) -> Option<Html> {
        let is_roomy = self.step() >= VALUE_WIDTH_MIN;
        let middle = self.x(node) + self.step() / 2;
        let Some(shares) = &self.shares else {
            let is_shown = self.step() >= SMALL || node == self.run.nodes.n() / 2;
            return is_shown.then(|| text("", [middle, self.geometry.base - 8], 15, "?"));
        };
        let times = strings::times(self.run.times_fair(shares[node], node));
        if is_roomy {
            return Some(text("haloed", [middle, self.y(shares[node]) - 6], SMALL, times));
        }
        (node == busiest(shares, &self.run.fair)).then(|| {
            let Geometry { left, width, .. } = self.geometry;
            let at = [middle.clamp(left + 48, left + width - 48), self.y(shares[node]) - 6];
            text("haloed", at, SMALL, busiest_label.to_owned())
        })
    }

    /// Renders the heading and the legend: on the left, or on a phone above and below the bars.
    fn legend(&self, measure: Measure) -> Html {
        let [x, y] = if self.geometry.is_narrow { [226, 248] } else { [10, 48] };
        let entry = |nth: i32, symbol: Html, label: &'static str| {
            let transform = format!("translate({x} {})", y + 19 * nth);
            html! { <g {transform}>{ symbol }{ text("start soft", [22, 4], SMALL, label) }</g> }
        };
        let swatch = |tone| rect(tone, [0, -5], [16, 10]);
        let has_hot_key = self.hot_key.iter().any(|share| *share > 0);
        html! {
            <g>
                { text("start", [10, 20], 13, load_heading(measure)) }
                { entry(0, stroke("dashed thin", "M0 0H16".to_owned(), Tone::Ink), strings::FAIR_SHARE) }
                { entry(1, swatch(Tone::Bad), "Overloaded") }
                { for has_hot_key.then(|| entry(2, swatch(Tone::Pen), "For the hot key")) }
            </g>
        }
    }
}

/// Returns the heading of a large run's picture.
fn load_heading(which: Measure) -> String {
    format!("{} per server", strings::measure(which))
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;
    use faultline_strict_html::{Element, ancestors, parse};
    use faultline_ui::ssr::render;

    use super::*;

    #[derive(Properties, PartialEq)]
    struct ServerLoadProps {
        query: &'static str,
        measure: Measure,
        is_narrow: bool,
    }

    #[component]
    fn ServerLoad(props: &ServerLoadProps) -> Html {
        let (config, warnings) = PlacementConfig::from_query(props.query);
        assert!(warnings.is_empty(), "{warnings:?}");
        render_servers(&config, &PlacementRun::new(&config), props.measure, props.is_narrow, false)
    }

    fn elements(query: &'static str, measure: Measure, is_narrow: bool) -> Vec<Element> {
        parse(&render::<ServerLoad>(ServerLoadProps { query, measure, is_narrow })).expect("it is well-formed")
    }

    fn number(element: &Element, name: &str) -> i32 {
        element.get(name).and_then(|value| value.parse().ok()).expect(name)
    }

    /// Returns the parts of all bars.
    fn bar_parts(all: &[Element]) -> impl Iterator<Item = &Element> {
        (0..all.len()).filter(|at| ancestors(all, *at).any(|it| it.has_class("load"))).map(|at| &all[at])
    }

    #[test]
    fn bar_heights_match_the_loads() {
        let percent = |query, measure, tone: Tone| {
            let all = elements(query, measure, false);
            let height = |part: &Element| number(part, "height");
            let of_tone: i32 = bar_parts(&all).filter(|part| part.has_class(tone.class())).map(height).sum();
            100 * of_tone / bar_parts(&all).map(height).sum::<i32>()
        };
        assert_eq!(percent("data=sensors&access=uniform&show=adapted", Measure::Writes, Tone::Bad), 100);
        assert_eq!(percent("data=users&access=celebrity&show=hash", Measure::Reads, Tone::Pen), 30);
    }

    #[test]
    fn bars_fit_the_picture_and_servers_stay_apart_in_extreme_runs() {
        for query in [
            "n=2000&show=random&nodes=40",
            "n=2000&data=users&access=celebrity&percent=100&hot=1&m=100&show=adapted&nodes=64",
            "n=2000&nodes=2&weights=100",
        ] {
            for is_narrow in [false, true] {
                let all = elements(query, Measure::Reads, is_narrow);
                assert!(bar_parts(&all).all(|part| number(part, "y") >= 2 * SMALL), "{query}");
                let y = if is_narrow { NARROW.base } else { WIDE.base } + 4;
                let servers: Vec<&Element> =
                    all.iter().filter(|it| it.name == "rect" && number(it, "y") == y).collect();
                assert_eq!(servers.len(), PlacementConfig::from_query(query).0.nodes().n());
                let gap = |pair: &[&Element]| number(pair[1], "x") - number(pair[0], "x") - number(pair[0], "width");
                assert!(servers.windows(2).all(|pair| gap(pair) >= 2), "{query}");
            }
        }
    }

    #[test]
    fn ana_says_what_the_load_means_for_her() {
        for (query, measure, expected) in [
            ("data=sensors&access=uniform&show=adapted", Measure::Writes, "F is overloaded"),
            ("data=sensors&access=uniform&show=hash", Measure::Writes, "asks 6 servers"),
            ("data=users&access=uniform&show=range", Measure::Data, "A will fill up first"),
            ("data=users&access=uniform&show=random", Measure::Reads, "asks all 6 servers"),
            ("data=users&access=celebrity&hot=1&show=hash", Measure::Writes, "all 10 sub-keys"),
        ] {
            let all = elements(query, measure, false);
            let words: Vec<&str> = all.iter().flat_map(|element| element.text.split_whitespace()).collect();
            assert!(words.join(" ").contains(expected), "{query}: {words:?}");
        }
    }
}
