//! Interactive comparison of two version vectors: before, after, equal or concurrent.
//!
//! With two leaders, a version is a point in a plane with one axis per leader. Earlier versions lie to its lower left,
//! later ones to its upper right, and all others are concurrent.

use faultline_model::version::CausalOrder;
use yew::prelude::*;

use crate::lab_kit::page_state::session::Session;
use crate::labs::multi_leader::settings::{COUNT_MAX, MultiConfig, VectorCounts};
use crate::labs::multi_leader::strings;
use crate::ui::table::{Row, head, table, text};
use crate::ui::widgets::{hint, panel, placeholder, status};

type MultiLeaderSession = Session<MultiConfig>;

/// Distance between grid points. `ORIGIN` is the position of the zero vector.
const STEP: i32 = 34;
const ORIGIN: (i32, i32) = (40, 208);
/// Margin around the grid.
const MARGIN: i32 = 18;

/// The edges of the plot.
const LEFT: i32 = ORIGIN.0 - MARGIN;
const RIGHT: i32 = ORIGIN.0 + STEP * COUNT_MAX as i32 + MARGIN;
const TOP: i32 = ORIGIN.1 - STEP * COUNT_MAX as i32 - MARGIN;
const BOTTOM: i32 = ORIGIN.1 + MARGIN;

/// Renders the comparison panel.
pub fn comparison_panel(session: &MultiLeaderSession) -> Html {
    let config = &session.config;
    let [a, b] = config.compared_vectors();
    let order = a.compare(&b);
    // Three entries would need three dimensions, so they only get the table.
    let svg = if config.n_compared() == 2 { plot(config, order) } else { placeholder() };
    panel(
        "comparing",
        strings::COMPARING,
        vec![
            hint(strings::COMPARING_HINT),
            html! { <div class="compared">{ vectors(session) }{ svg }</div> },
            status(strings::order(order)),
        ],
    )
}

/// Renders a row per leader: A's counter, the comparison operator and B's counter.
fn vectors(session: &MultiLeaderSession) -> Html {
    let (a, b) = session.config.compared;
    let row = |site: u8| {
        let at = usize::from(site);
        let leader = format!("r{}", site * (1 + session.config.followers));
        let sign = html! { <b class="sign">{ strings::sign(a.0[at], b.0[at]) }</b> };
        let cells = vec![stepper(session, "A", site, &leader), sign, stepper(session, "B", site, &leader)];
        Row { class: "", name: text(strings::row_label(&leader)), cells }
    };
    table(strings::COMPARING, &head(&strings::COMPARED), (0..session.config.n_compared()).map(row).collect())
}

/// Renders a counter with decrement and increment buttons.
fn stepper(session: &MultiLeaderSession, name: &'static str, site: u8, leader: &str) -> Html {
    let (a, b) = session.config.compared;
    let VectorCounts(counts) = if name == "A" { a } else { b };
    let count = counts[usize::from(site)];
    let button = |to: Option<u8>, label: String, sign: &'static str| {
        let session = session.clone();
        let onclick = Callback::from(move |_| {
            let Some(to) = to else { return };
            session.change(false, move |config| {
                let (a, b) = &mut config.compared;
                (if name == "A" { a } else { b }).0[usize::from(site)] = to;
            });
        });
        html! {
            <button type="button" aria-label={label} aria-disabled={to.is_none().to_string()} {onclick}>{ sign }</button>
        }
    };
    html! {
        <span class="stepper">
            { button(count.checked_sub(1), strings::fewer(name, leader), "−") }
            <b>{ count.to_string() }</b>
            { button((count < COUNT_MAX).then_some(count + 1), strings::more(name, leader), "+") }
        </span>
    }
}

/// Returns the position of a version in the plot.
fn position(VectorCounts([right, up, _]): VectorCounts) -> (i32, i32) {
    (ORIGIN.0 + STEP * i32::from(right), ORIGIN.1 - STEP * i32::from(up))
}

/// Plots A and B for two leaders, shading the regions before, after and concurrent with B.
fn plot(config: &MultiConfig, order: CausalOrder) -> Html {
    let (a, b) = config.compared;
    let (bx, by) = position(b);
    let is_equal = a.0[..2] == b.0[..2];
    let label = strings::describe_plot(config, order);

    html! {
        <svg class="plane" viewBox={format!("0 0 {} {}", RIGHT + 6, BOTTOM + 26)} role="img" aria-label={label}>
            { quadrant("area before", (LEFT, by), (bx, BOTTOM), strings::BEFORE_B) }
            { quadrant("area after", (bx, TOP), (RIGHT, by), strings::AFTER_B) }
            { quadrant("area concurrent", (LEFT, TOP), (bx, by), strings::CONCURRENT_B) }
            { quadrant("area concurrent", (bx, by), (RIGHT, BOTTOM), strings::CONCURRENT_B) }
            <path class="dots" d={grid_dots()} />
            <text class="name" x={LEFT.midpoint(RIGHT).to_string()} y={(BOTTOM + 18).to_string()}>
                { strings::writes_of("r0") }
            </text>
            <text class="name" transform={format!("translate(13 {}) rotate(-90)", TOP.midpoint(BOTTOM))}>
                { strings::writes_of(&format!("r{}", 1 + config.followers)) }
            </text>
            { mark("mark b", (bx, by), if is_equal { "" } else { "B" }) }
            { mark("mark a", position(a), if is_equal { "A=B" } else { "A" }) }
        </svg>
    }
}

/// Shades the area between an upper left and a lower right corner, and names it if there is room.
fn quadrant(class: &'static str, (x0, y0): (i32, i32), (x1, y1): (i32, i32), name: &'static str) -> Html {
    let width = x1 - x0;
    let height = y1 - y0;
    let label_fits = width > 70 && height > 20;

    // Put the label in the corner farthest from B.
    let (x, anchor) = if x1 == RIGHT { (x1 - 6, "end") } else { (x0 + 6, "start") };
    let y = if y1 == BOTTOM { y1 - 7 } else { y0 + 15 };

    html! {
        <g {class}>
            <rect x={x0.to_string()} y={y0.to_string()} width={width.to_string()} height={height.to_string()} />
            <text class={anchor} x={x.to_string()} y={y.to_string()}>{ if label_fits { name } else { "" } }</text>
        </g>
    }
}

fn grid_dots() -> String {
    (0..=COUNT_MAX)
        .flat_map(|right| (0..=COUNT_MAX).map(move |up| position(VectorCounts([right, up, 0]))))
        .map(|(x, y)| format!("M{x} {y}h0"))
        .collect()
}

fn mark(class: &'static str, (x, y): (i32, i32), name: &'static str) -> Html {
    html! {
        <g {class} transform={format!("translate({x} {y})")}>
            <circle r="11" /><text y="5">{ name }</text>
        </g>
    }
}
