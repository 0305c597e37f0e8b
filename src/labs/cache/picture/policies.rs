//! Bar chart comparing eviction policies by their hits and misses per 100 requests.

use faultline_model::caching::EvictionPolicy;
use faultline_model::caching::hits::HitCounts;
use yew::prelude::*;

use crate::labs::cache::strings;
use crate::ui::format;

const TOP: i32 = 44;

/// Renders the chart, highlighting the selected policy. The hit ratios are hidden if `is_asking`.
pub fn render(rules: &[HitCounts], selected: EvictionPolicy, is_narrow: bool, is_asking: bool) -> Html {
    // A square represents 2 % of the requests, or 4 % on a narrow viewport.
    let (width, left, pitch, per_square) = if is_narrow { (360, 96, 8, 4) } else { (900, 140, 13, 2) };
    let row_height = if is_narrow { 35 } else { 44 };
    let height = TOP + row_height * rules.len() as i32 + 6;
    let row = |(at, counts): (usize, &HitCounts)| {
        let y = TOP + row_height * at as i32;
        let square = pitch - 3;
        let n = 100 / per_square;
        let n_hits = (counts.ppm() as i32 + 5_000 * per_square) / (10_000 * per_square);
        let (n_hits, ratio) =
            if is_asking { (0, "?".to_owned()) } else { (n_hits, format::percent_from_ppm(counts.ppm(), 1)) };
        let squares = |from: i32, to: i32| -> String {
            (from..to).map(|at| format!("M{} {y}h{square}v22h-{square}z", left + at * pitch)).collect()
        };
        let class = classes!("rule", (counts.rule == selected).then_some("chosen"));
        let middle = (y + 17).to_string();
        let right = (left + n * pitch + 8).to_string();
        html! {
            <g key={at} {class}>
                <text class="name" x={(left - 10).to_string()} y={middle.clone()}>{ strings::policy_name(counts.rule) }</text>
                <path class="full" d={squares(0, n_hits)} />
                <path class="free" d={squares(n_hits, n)} />
                <text class="share" x={right} y={middle}>{ ratio }</text>
            </g>
        }
    };
    let label = if is_asking { strings::ASKING.to_owned() } else { strings::hit_ratios(rules) };
    let class = classes!("rules", is_narrow.then_some("narrow"), is_asking.then_some("unknown"));
    let legend = match (is_asking, is_narrow) {
        (true, _) => strings::POLICIES_LEGEND_ASKING,
        (false, true) => strings::POLICIES_LEGEND_SHORT,
        (false, false) => strings::POLICIES_LEGEND,
    };
    html! {
        <svg {class} viewBox={format!("0 0 {width} {height}")} role="img" aria-label={label}>
            <text class="head" x="10" y="22">{ legend }</text>
            { for rules.iter().enumerate().map(row) }
        </svg>
    }
}
