//! The overlap diagram beside the sliders. Writes fill from the left and reads from the right, which is the worst case.

use faultline_model::quorum_system::letters;
use yew::prelude::*;

use crate::labs::quorum::settings::QuorumConfig;
use crate::viz::shapes::coord;

/// The top of the rows for N, W and R.
const ROWS: [f64; 3] = [10.0, 43.0, 76.0];

/// Renders a row of N replicas, the first W of them, and the last R, with the shared ones highlighted.
pub fn overlap(config: &QuorumConfig) -> Html {
    let QuorumConfig { n, w, r, .. } = *config;
    let step = (136.0 / f64::from(n)).min(38.0);
    let gap = (step / 6.0).min(6.0);
    let x = |replica: u8| 70.0 + (f64::from(replica) - f64::from(n) / 2.0) * step;
    let column = |replica: u8| {
        let cell = |y: f64, (class, letter): (&'static str, &str)| {
            html! {
                <g {class}>
                    <rect x={coord(x(replica) + gap / 2.0)} y={coord(y)} width={coord(step - gap)} height="28" rx="2" />
                    <text x={coord(x(replica) + step / 2.0)} y={coord(y + 19.0)}>{ if n <= 8 { letter.to_owned() } else { String::new() } }</text>
                </g>
            }
        };
        let write = if replica < w { ("written", "W") } else { ("unused", "") };
        let read = if replica >= n - r { ("read", "R") } else { ("unused", "") };
        html! { <g key={replica}>{ cell(ROWS[0], ("replica", &letters(1 << replica))) }{ cell(ROWS[1], write) }{ cell(ROWS[2], read) }</g> }
    };
    let n_shared = (w + r).saturating_sub(n);
    let label = match n_shared {
        0 => "In the worst case, a read and a write share no replica.".to_owned(),
        1 => "A read and a write share at least 1 replica.".to_owned(),
        _ => format!("A read and a write share at least {n_shared} replicas."),
    };
    let (heading, label) = if config.is_sloppy() {
        ("Strict quorums", format!("{label} This leaves out the stand-ins."))
    } else {
        ("Worst case", label)
    };
    html! {
        <svg class="overlap" viewBox="0 -13 140 124" role="img" aria-label={label}>
            <rect class="shared" x={coord(x(n - r))} y="5" width={coord(f64::from(n_shared) * step)} height="104" rx="4" />
            <g>{ for (0..n).map(column) }</g>
            <text class="heading" x="70" y="-1">{ heading }</text>
        </svg>
    }
}
