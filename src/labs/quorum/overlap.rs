//! Draws the worst-case quorum overlap, in which the read and write quorums share as few replicas as possible.

use faultline_model::ids::Endpoint;
use yew::prelude::*;

use super::run::ClosedForm;
use super::settings::QuorumConfig;
use super::strings;
use crate::viz::strings::display_name;

/// Distance between replicas, and the x coordinate of the first.
const STEP: i32 = 46;
const FIRST: i32 = 34;
const ROW: i32 = 52;

/// Renders N replicas in a row, with the first W written and the last R read.
pub fn overlap(config: &QuorumConfig, exact: &ClosedForm) -> Html {
    let QuorumConfig { n, r, w, .. } = *config;
    let x = |replica: u8| FIRST + STEP * i32::from(replica);
    let width = x(n - 1) + FIRST;
    let label = strings::overlap_label(config, exact);
    let replica = |i: u8| {
        let (is_written, is_read) = (i < w, i >= n - r);
        let class = match (is_written, is_read) {
            (true, true) => "replica both",
            (true, false) => "replica written",
            (false, true) => "replica read",
            (false, false) => "replica",
        };
        html! {
            <g key={i} {class} transform={format!("translate({} {ROW})", x(i))}>
                <circle r="15" />
                <text dy="5">{ display_name(Endpoint::Replica(i)) }</text>
            </g>
        }
    };
    let band = |class: &'static str, from: u8, count: u8, y: i32, height: i32| {
        let width = (STEP * i32::from(count) - 8).to_string();
        let left = (x(from) - STEP / 2 + 4).to_string();
        html! { <rect {class} x={left} y={y.to_string()} {width} height={height.to_string()} rx="10" /> }
    };
    html! {
        <figure class="overlap">
            <svg viewBox={format!("0 0 {width} 104")} role="img" aria-label={label.clone()} width={width.to_string()}>
                { band("band written", 0, w, 22, 50) }
                { band("band read", n - r, r, 32, 50) }
                { for (0..n).map(replica) }
                <text class="name" x="15" y="15">{ format!("W={w}") }</text>
                <text class="name end" x={(width - 15).to_string()} y="99">{ format!("R={r}") }</text>
            </svg>
            <figcaption>{ label }</figcaption>
        </figure>
    }
}
