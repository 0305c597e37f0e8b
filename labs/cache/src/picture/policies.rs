//! Bar chart comparing eviction policies by their hits and misses per 100 requests.

use std::ops::Range;

use faultline_model::topics::caching::EvictionPolicy;
use faultline_model::topics::caching::hits::HitCounts;
use faultline_platform::format;
use yew::prelude::*;

use crate::strings;

const TOP: i32 = 44;

/// Dimensions of the chart, in SVG units.
struct Geometry {
    width: i32,
    /// The start of the bars.
    left: i32,
    row_height: i32,
    /// The distance between two squares.
    pitch: i32,
    /// The share of the requests that a square represents.
    percent_per_square: i32,
}

const WIDE: Geometry = Geometry { width: 900, left: 140, row_height: 44, pitch: 13, percent_per_square: 2 };
const NARROW: Geometry = Geometry { width: 360, left: 96, row_height: 35, pitch: 8, percent_per_square: 4 };

/// Renders the chart, highlighting the selected policy. The hit ratios are hidden if `is_asking`.
pub fn render(rules: &[HitCounts], selected: EvictionPolicy, is_narrow: bool, is_asking: bool) -> Html {
    let geometry = if is_narrow { &NARROW } else { &WIDE };
    let height = TOP + geometry.row_height * rules.len() as i32 + 6;
    let rows = rules.iter().enumerate().map(|(at, counts)| geometry.row(at, counts, selected, is_asking));

    let label = if is_asking { strings::ASKING.to_owned() } else { hit_ratios(rules) };
    let class = classes!("rules", is_narrow.then_some("narrow"), is_asking.then_some("unknown"));
    let legend = match (is_asking, is_narrow) {
        (true, _) => "Hits or misses? Not shown yet.",
        (false, true) => "Solid: hits. Hollow: misses.",
        (false, false) => "Solid: hits, served by the cache. Hollow: misses, sent to the database.",
    };
    html! {
        <svg {class} viewBox={format!("0 0 {} {height}", geometry.width)} role="img" aria-label={label}>
            <text class="head" x="10" y="22">{ legend }</text>
            { for rows }
        </svg>
    }
}

/// Lists the hit ratio of each policy in one sentence.
fn hit_ratios(counts: &[HitCounts]) -> String {
    let one = |counts: &HitCounts| {
        format!("{} {}", strings::policy_name(counts.policy), format::percent_from_ppm(counts.ppm(), 1))
    };
    let all: Vec<String> = counts.iter().map(one).collect();
    format!("Hit ratios: {}.", all.join(", "))
}

impl Geometry {
    fn row(&self, at: usize, counts: &HitCounts, selected: EvictionPolicy, is_asking: bool) -> Html {
        let n_squares = 100 / self.percent_per_square;
        let ppm_per_square = 10_000 * self.percent_per_square;
        let n_hits = if is_asking { 0 } else { (counts.ppm() as i32 + ppm_per_square / 2) / ppm_per_square };
        let ratio = if is_asking { "?".to_owned() } else { format::percent_from_ppm(counts.ppm(), 1) };

        let y = TOP + self.row_height * at as i32;
        let baseline = (y + 17).to_string();
        let name_x = (self.left - 10).to_string();
        let ratio_x = (self.left + n_squares * self.pitch + 8).to_string();
        html! {
            <g key={at} class={classes!("rule", (counts.policy == selected).then_some("chosen"))}>
                <text class="name" x={name_x} y={baseline.clone()}>{ strings::policy_name(counts.policy) }</text>
                <path class="full" d={self.squares(0..n_hits, y)} />
                <path class="free" d={self.squares(n_hits..n_squares, y)} />
                <text class="share" x={ratio_x} y={baseline}>{ ratio }</text>
            </g>
        }
    }

    fn squares(&self, columns: Range<i32>, y: i32) -> String {
        let width = self.pitch - 3;
        columns.map(|column| format!("M{} {y}h{width}v22h-{width}z", self.left + column * self.pitch)).collect()
    }
}
