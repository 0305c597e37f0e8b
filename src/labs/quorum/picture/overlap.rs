//! The overlap diagram beside the sliders. Writes fill from the left and reads from the right, which is the worst case.

use faultline_model::quorum_system::letters;
use yew::prelude::*;

use crate::labs::quorum::settings::QuorumConfig;
use crate::viz::shapes::coord;

const REPLICA_ROW_TOP: f64 = 10.0;
const WRITE_ROW_TOP: f64 = 43.0;
const READ_ROW_TOP: f64 = 76.0;
const CENTRE_X: f64 = 70.0;
/// The width that the columns share.
const ROW_WIDTH: f64 = 136.0;
const COLUMN_WIDTH_MAX: f64 = 38.0;
/// The most replicas whose cells have letters.
const LETTERED_MAX: u8 = 8;

/// Renders a row of N replicas, the first W of them, and the last R, with the shared ones highlighted.
pub fn overlap(config: &QuorumConfig) -> Html {
    let QuorumConfig { n, w, r, .. } = *config;
    let n_shared = (w + r).saturating_sub(n);
    let shared_width = f64::from(n_shared) * column_width(n);
    let heading = if config.is_sloppy() { "Strict quorums" } else { "Worst case" };

    html! {
        <svg class="overlap" viewBox="0 -13 140 124" role="img" aria-label={description(n_shared, config.is_sloppy())}>
            <rect class="shared" x={coord(column_left(n, n - r))} y="5" width={coord(shared_width)} height="104" rx="4" />
            <g>{ for (0..n).map(|replica| column(config, replica)) }</g>
            <text class="heading" x="70" y="-1">{ heading }</text>
        </svg>
    }
}

fn description(n_shared: u8, is_sloppy: bool) -> String {
    let sentence = match n_shared {
        0 => "In the worst case, a read and a write share no replica.".to_owned(),
        1 => "A read and a write share at least 1 replica.".to_owned(),
        _ => format!("A read and a write share at least {n_shared} replicas."),
    };
    if is_sloppy { format!("{sentence} This leaves out the stand-ins.") } else { sentence }
}

fn column_width(n: u8) -> f64 {
    (ROW_WIDTH / f64::from(n)).min(COLUMN_WIDTH_MAX)
}

fn column_left(n: u8, replica: u8) -> f64 {
    CENTRE_X + (f64::from(replica) - f64::from(n) / 2.0) * column_width(n)
}

/// Draws a replica's cell in each of the three rows.
fn column(config: &QuorumConfig, replica: u8) -> Html {
    let QuorumConfig { n, w, r, .. } = *config;
    let unused = |top| cell(n, replica, top, "unused", "");

    let name = cell(n, replica, REPLICA_ROW_TOP, "replica", &letters(1 << replica));
    let write = if replica < w { cell(n, replica, WRITE_ROW_TOP, "written", "W") } else { unused(WRITE_ROW_TOP) };
    let read = if replica >= n - r { cell(n, replica, READ_ROW_TOP, "read", "R") } else { unused(READ_ROW_TOP) };
    html! { <g key={replica}>{ name }{ write }{ read }</g> }
}

fn cell(n: u8, replica: u8, top: f64, class: &'static str, letter: &str) -> Html {
    let left = column_left(n, replica);
    let width = column_width(n);
    let gap = (width / 6.0).min(6.0);
    let letter = if n <= LETTERED_MAX { letter.to_owned() } else { String::new() };

    html! {
        <g {class}>
            <rect x={coord(left + gap / 2.0)} y={coord(top)} width={coord(width - gap)} height="28" rx="2" />
            <text x={coord(left + width / 2.0)} y={coord(top + 19.0)}>{ letter }</text>
        </g>
    }
}
