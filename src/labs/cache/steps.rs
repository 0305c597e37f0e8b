//! Step-through visualisation of an eviction policy: one column per request, showing the cache contents after it.

use faultline_model::caching::EvictionPolicy;
use faultline_model::caching::step_through::CacheStep;
use yew::prelude::*;

use super::strings;

const CELL: i32 = 36;
const MARGIN: i32 = 14;
/// The left edge of the first column, after the names of the rows.
const LEFT: i32 = 72;
const TOP: i32 = 34;
/// Gap between a request and the cache contents, and between rows of requests.
const GAP: i32 = 12;

/// Renders how a policy handles a sequence of requests. `names` labels the keys. If `is_asking`, only the requests
/// are drawn.
pub fn render(names: &[&str], rule: EvictionPolicy, steps: &[CacheStep], is_narrow: bool, is_asking: bool) -> Html {
    let per_row = if is_narrow { 8 } else { steps.len().clamp(15, 24) };
    let n_slots = steps.first().map_or(1, |steps| steps.places.len()) as i32;
    let band = CELL * (n_slots + 1) + GAP + 26;
    let n_bands = steps.len().div_ceil(per_row) as i32;
    let (width, height) = (LEFT + MARGIN + CELL * per_row as i32, TOP + n_bands * band);
    let name = |key: u32| names.get(key as usize).copied().unwrap_or_default().to_owned();
    let column = |(at, access): (usize, &CacheStep)| {
        let (x, y) = (LEFT + CELL * (at % per_row) as i32, TOP + band * (at / per_row) as i32);
        let slot = |(at, key): (usize, &Option<u32>)| {
            let key = &key.filter(|_| !is_asking);
            let class = match key {
                None => "free",
                Some(key) if *key != access.key => "kept",
                Some(_) if access.is_hit => "hit",
                Some(_) => "new",
            };
            cell(at, [x, y + CELL * (at as i32 + 1) + GAP], class, key.map(name).unwrap_or_default())
        };
        let is_hit = access.is_hit && !is_asking;
        let hit_tag = if is_hit { strings::HIT } else { "" };
        html! {
            <g key={at}>
                { cell(0, [x, y], if is_hit { "hit" } else { "asked" }, name(access.key)) }
                <g>{ for access.places.iter().enumerate().map(slot) }</g>
                <text class="said" x={(x + CELL / 2 - 2).to_string()} y={(y + band - 11).to_string()}>{ hit_tag }</text>
            </g>
        }
    };
    let row_names = |nth: i32| {
        let name = |(name, top): (&'static str, i32)| {
            html! { <text class="head row-name" x={MARGIN.to_string()} y={(top + CELL / 2 + 3).to_string()}>{ name }</text> }
        };
        let top = TOP + band * nth;
        html! { <g key={nth}>{ for strings::STEP_ROWS.into_iter().zip([top, top + CELL + GAP]).map(name) }</g> }
    };
    let heading = if is_asking { strings::REQUESTS_ONLY.to_owned() } else { strings::steps(rule, steps) };
    html! {
        <svg class="typed" viewBox={format!("0 0 {width} {height}")} role="img" aria-label={heading.clone()}>
            <text class="head" x={MARGIN.to_string()} y="20">{ heading }</text>
            <g>{ for (0..n_bands).map(row_names) }</g>
            <g>{ for steps.iter().enumerate().map(column) }</g>
        </svg>
    }
}

fn cell(key: usize, [x, y]: [i32; 2], class: &'static str, name: String) -> Html {
    let size = (CELL - 4).to_string();
    let (middle, line) = ((x + CELL / 2 - 2).to_string(), (y + CELL / 2 + 4).to_string());
    html! {
        <g {key} {class}>
            <rect x={x.to_string()} y={y.to_string()} width={size.clone()} height={size} rx="3" />
            <text x={middle} y={line}>{ name }</text>
        </g>
    }
}
