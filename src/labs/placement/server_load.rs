//! The lab's main visualisation: each server's load under the selected strategy as a column of circles, with the
//! clients that wait for it.

use faultline_model::placement::load::NodeLoad;
use faultline_model::placement::ring::letters;
use yew::prelude::*;

use super::run::{Asked, Measure, PlacementRun, StrategyOutcome};
use super::settings::{AccessKind, PlacementConfig};
use super::strings;
use super::view_model::busiest;
use crate::viz::avatar::{Mood, Speaker, person, says};
use crate::viz::primitives::{machine_of_lines, text};

/// Number of circles that represent the total demand.
const CIRCLES: u32 = 120;
/// Load from which a server is overloaded, in thousandths of its fair share.
const HOT: u32 = 1_300;
/// Minimum column width for a server label.
const NAMED_MIN: i32 = 22;

/// Dimensions of the visualisation, in SVG units.
struct Frame {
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
    in_row: i32,
    /// Size of a server's box.
    case: [i32; 2],
    /// Font sizes of server labels and of other text.
    letters: [i32; 2],
    /// Vertical distance from the servers to the clients.
    people: i32,
    /// Scale of the client figures.
    scale: &'static str,
}

const WIDE: Frame = Frame {
    is_tall: false,
    width: 900,
    left: 150,
    base: 352,
    pitch: 14,
    radius: 6,
    in_row: 5,
    case: [92, 44],
    letters: [26, 18],
    people: 76,
    scale: "0.96",
};
const TALL: Frame = Frame {
    is_tall: true,
    width: 358,
    left: 58,
    base: 306,
    pitch: 10,
    radius: 4,
    in_row: 4,
    case: [42, 26],
    letters: [17, 14],
    people: 52,
    scale: "0.64",
};

/// The client below the servers: which servers she queries, her expression and her speech bubble.
struct Waiting {
    asked: Vec<usize>,
    mood: Mood,
    description: [String; 2],
}

/// Renders the servers with their loads, and an accessible description.
pub fn crowd(
    config: &PlacementConfig,
    run: &PlacementRun,
    outcome: &StrategyOutcome,
    measure: Measure,
    is_narrow: bool,
) -> Html {
    let frame = if is_narrow { &TALL } else { &WIDE };
    let shares = run.shares(outcome, measure);
    let times: Vec<u32> = shares.iter().enumerate().map(|(node, share)| run.times_fair(*share, node)).collect();
    let hers = hers(config, run, outcome, measure);
    let (n, height) = (shares.len(), frame.base + frame.case[1] + frame.people + frame.people * 3 / 4);
    let column = |node: usize| frame.column(node, n, [shares[node], run.fair[node], hers[node]]);
    let waiting = waiting(config, run, outcome, measure, &hers);
    let has_celebrity = hers.iter().any(|share| *share > 0);
    html! {
        <svg class={classes!("people-picture", "crowd", is_narrow.then_some("narrow"))} role="img"
            aria-label={strings::crowd(measure, &times)} viewBox={format!("0 0 {} {height}", frame.width)}>
            { frame.legend(n, measure, has_celebrity) }
            { for (0..n).map(column) }
            { frame.waiting(&waiting, n, has_celebrity) }
        </svg>
    }
}

/// Returns the celebrity's part of each server's load, in thousandths of an equal share.
fn hers(config: &PlacementConfig, run: &PlacementRun, outcome: &StrategyOutcome, measure: Measure) -> Vec<u32> {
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
    let own = |node: usize| if node == owner { requests } else { 0 };
    let plain = run.unsalted.as_ref().and_then(|all| all.iter().find(|it| it.strategy == outcome.strategy));
    let of = |node: usize| match plain {
        // Load that salting has added to a server is also the celebrity's.
        Some(plain) => {
            let load = |loads: &[NodeLoad]| measure.of(&loads[node]);
            (load(&outcome.nodes) + own(node)).saturating_sub(load(&plain.nodes))
        }
        None => own(node),
    };
    (0..n).map(|node| (of(node) * n as u64 * 1_000 / run.total(measure).max(1)) as u32).collect()
}

fn waiting(
    config: &PlacementConfig,
    run: &PlacementRun,
    outcome: &StrategyOutcome,
    measure: Measure,
    hers: &[u32],
) -> Waiting {
    let most = busiest(&run.shares(outcome, measure), &run.fair);
    if run.skew(outcome, measure, most) >= HOT {
        let is_hers = hers[most] * 2 > run.fair[most];
        let mood = if measure == Measure::Data { Mood::Calm } else { Mood::Bad };
        return Waiting {
            asked: vec![most],
            mood,
            description: strings::too_much(&letters(most as u16), measure, is_hers),
        };
    }
    let salted: Vec<usize> = (0..hers.len()).filter(|node| hers[*node] > 0).collect();
    if config.n_hot > 0 && !salted.is_empty() {
        return Waiting { asked: salted, mood: Mood::Calm, description: strings::fetches(config.salts) };
    }
    let touched = run.touched(outcome, Asked::Next);
    let is_asked = |node: &usize| {
        let own = run.nodes.shards_of(*node, touched.read.len() as u32);
        own.start.max(touched.asked.start) < own.end.min(touched.asked.end)
    };
    let asked: Vec<usize> = (0..run.nodes.n()).filter(is_asked).collect();
    Waiting { mood: Mood::Calm, description: strings::asks_for_next(asked.len()), asked }
}

impl Frame {
    fn x(&self, node: usize, n: usize) -> i32 {
        let step = self.step(n);
        self.left + step * node as i32 + step / 2
    }

    fn step(&self, n: usize) -> i32 {
        (self.width - self.left - 6) / n.max(1) as i32
    }

    /// Renders a server with its column and fair-share line. The load, the fair share and the celebrity's part are in
    /// thousandths of an equal share.
    fn column(&self, node: usize, n: usize, [share, fair, hers]: [u32; 3]) -> Html {
        let (x, step) = (self.x(node, n), self.step(n));
        let in_row = ((step - 2) / self.pitch).clamp(1, self.in_row);
        let circles = |share: u32| ((u64::from(share) * u64::from(CIRCLES) / n as u64 + 500) / 1_000) as i32;
        let (all, fair, hers) = (circles(share), circles(fair), circles(hers));
        let radius = self.radius;
        let mut paths = [const { String::new() }; 3];
        for nth in 0..all.min(self.base / self.pitch * in_row) {
            let left = x - (in_row * self.pitch) / 2 + nth % in_row * self.pitch + self.pitch / 2 - radius;
            let y = self.base - nth / in_row * self.pitch - self.pitch / 2;
            let kind = if nth < hers { 0 } else { 1 + usize::from(nth >= fair) };
            let [there, back] = [2 * radius, -2 * radius];
            paths[kind] += &format!("M{left} {y}a{radius} {radius} 0 1 0 {there} 0a{radius} {radius} 0 1 0{back} 0");
        }
        let [celebrity, usual, late] = paths;
        let y = self.base - fair * self.pitch / in_row;
        let beside = x - in_row * self.pitch / 2 - 5;
        let from = if node == 0 { 8 } else { x - step + in_row * self.pitch / 2 + 5 };
        let [width, height] = self.case;
        let middle = self.base + height / 2 + 4;
        let name = if step >= NAMED_MIN { letters(node as u16) } else { String::new() };
        html! {
            <g key={node} class="server">
                <path class="one" d={usual} />
                <path class="one late" d={late} />
                <path class="one hers" d={celebrity} />
                <path class="fair" d={if beside > from { format!("M{from} {y}H{beside}") } else { String::new() }} />
                { machine_of_lines([x, middle], [width.min(step - 6), height], if self.is_tall { 2 } else { 4 }) }
                { text("name", [x, middle + self.letters[0] * 7 / 20], self.letters[0].min(step), name) }
            </g>
        }
    }

    /// Renders the legend for the circles and the fair-share line.
    fn legend(&self, n: usize, measure: Measure, has_celebrity: bool) -> Html {
        let (size, radius) = (self.letters[1], self.radius);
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
        let celebrity = if has_celebrity { strings::FOR_CLEO } else { "" };
        // Below the first server's line; on a phone, wrapped over two lines.
        let y = self.base - CIRCLES as i32 / n.max(1) as i32 * self.pitch / self.in_row + size + 4;
        let [first, second] = if self.is_tall { strings::FAIR_SHARE_LINES } else { [strings::FAIR_SHARE, ""] };
        html! {
            <>
                { text("start soft", [8, y], size, first) }
                { text("start soft", [8, y + size + 2], size, second) }
                { line(0, "one", strings::one_of(CIRCLES, measure)) }
                { line(1, "one hers", celebrity.to_owned()) }
            </>
        }
    }

    /// Renders Ana below the servers that she queries, with the celebrity beside her if the celebrity causes the wait.
    fn waiting(&self, of: &Waiting, n: usize, has_celebrity: bool) -> Html {
        let Frame { is_tall, width, base, case: [_, case], people, scale, letters: [_, size], .. } = *self;
        let is_two = has_celebrity && of.mood == Mood::Bad;
        let half = if is_two { people * 5 / 8 } else { 0 };
        let middle = of.asked.iter().map(|node| self.x(*node, n)).sum::<i32>() / of.asked.len().max(1) as i32;
        // Two figures and the speech bubble need space on the right or the left.
        let bubble_size = if is_tall { [128, 44] } else { [196, 60] };
        let x = middle.clamp(people / 2 + half, width - people / 2 - half);
        let (foot, y) = (base + case + 8, base + case + people);
        let head = y - if is_tall { 28 } else { 42 };
        let bend = (foot + head) / 2;
        let way = |x: i32| {
            let from = of.asked.iter().map(|node| format!("M{} {foot}V{bend}H{x}V{head}", self.x(*node, n)));
            html! { <path class="trail" d={from.collect::<String>()} /> }
        };
        let is_right = x + half + people / 2 + bubble_size[0] + 20 < width;
        let beside = half + people / 2 + 16 + bubble_size[0] / 2;
        let (bubble, speaker) = match is_right {
            true => (x + beside, Speaker::Left),
            false => (x - beside, Speaker::Right),
        };
        let (ana, cleo) = if is_right { (x + half, x - half) } else { (x - half, x + half) };
        let celebrity = || html! { <>{ way(cleo) }{ person(2, [cleo, y], scale, Mood::Calm) }</> };
        html! {
            <g class="waiting">
                { way(ana) }
                { person(0, [ana, y], scale, of.mood) }
                { if is_two { celebrity() } else { Html::default() } }
                { says([bubble, y], bubble_size, speaker, of.mood, size, of.description.clone().map(AttrValue::from)) }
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
    struct CrowdProps {
        query: &'static str,
        measure: Measure,
    }

    #[component]
    fn Crowd(props: &CrowdProps) -> Html {
        let (config, notes) = PlacementConfig::from_query(props.query);
        assert!(notes.is_empty(), "{notes:?}");
        let run = PlacementRun::of(&config);
        crowd(&config, &run, run.outcome(config.shown), props.measure, false)
    }

    fn drawn(query: &'static str, measure: Measure) -> String {
        render::<Crowd>(CrowdProps { query, measure })
    }

    #[test]
    fn columns_are_as_high_as_the_servers_are_busy() {
        let circles = |svg: &str, class: &str| -> usize {
            let class = format!("class=\"{class}\"");
            let tags = svg.split("<path ").filter_map(|rest| rest.split('>').next());
            tags.filter(|tag| tag.contains(&class)).map(|tag| tag.matches('M').count()).sum()
        };
        let all_on_one = drawn("data=sensors&access=uniform&show=adapted", Measure::Writes);
        assert_eq!(circles(&all_on_one, "one late"), 100, "six times its share of 20");
        let famous = drawn("data=users&access=celebrity&show=hash", Measure::Reads);
        let in_legend = 1;
        assert_eq!(circles(&famous, "one hers"), 36 + in_legend, "30 % of all requests");
        assert_eq!(circles(&famous, "one late"), 50 - 36);
    }

    #[test]
    fn who_waits_says_why() {
        for (query, measure, expected) in [
            ("data=sensors&access=uniform&show=adapted", Measure::Writes, "F is too busy,"),
            ("data=sensors&access=uniform&show=hash", Measure::Writes, "I must ask all 6"),
            ("data=users&access=celebrity&show=hash", Measure::Reads, "because of her"),
            ("data=users&access=celebrity&hot=1&show=hash", Measure::Writes, "fetch all 10 parts"),
        ] {
            assert!(drawn(query, measure).contains(expected), "{query}");
        }
    }
}
