//! The CAP triangle. Its edges are the systems, and a corner turns red only once the run has violated it.

use faultline_ui::icon::{CROSS, icon};
use yew::prelude::*;

use crate::run::verdict::Violations;
use crate::settings::Side;
use crate::strings;

/// Each edge with what its system does, and its line in a square of 2 by 2.
const EDGES: [(Side, &str, &str); 3] =
    [(Side::Cp, "refuses if unsure", "M0 2 1 0"), (Side::Ap, "always answers", "M1 0 2 2"), (Side::Ca, "", "M0 2H2")];

/// What the triangle shows.
#[derive(Clone, PartialEq)]
pub struct Triangle {
    /// The systems in the picture.
    pub chosen: &'static [Side],
    /// The systems that can be pressed.
    pub offered: Vec<Side>,
    pub is_partitioned: bool,
    pub violations: Violations,
}

/// How a corner has fared.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Corner {
    /// The chosen edge ends at it.
    Promised,
    NotPromised,
    /// Under "CA", no read has gone wrong yet, but the next one may return a failed write.
    InDoubt,
    Violated,
    /// P, during a partition.
    Lit,
}

impl Triangle {
    /// Renders the triangle. Its edges are radio buttons if any is offered.
    pub fn view(&self, on_choose: &Callback<Side>) -> Html {
        let line = |(side, _, d): (Side, &str, &'static str)| {
            html! { <path class={classes!(class(side), self.chosen.contains(&side).then_some("chosen"))} {d} /> }
        };
        let [consistency, availability, partition] = self.corners();
        let role = if self.offered.is_empty() { "group" } else { "radiogroup" };

        html! {
            <div class="cap-triangle">
                <div class="shape">
                    <svg viewBox="0 0 2 2" preserveAspectRatio="none" aria-hidden="true">{ for EDGES.map(line) }</svg>
                    <div {role} aria-label="System">{ for EDGES.map(|(side, does, _)| self.edge(side, does, on_choose)) }</div>
                    { named_corner('C', "Consistency", consistency) }
                    { named_corner('A', "Availability", availability) }
                    { named_corner('P', "Partition tolerance", partition) }
                </div>
            </div>
        }
    }

    /// Returns the states of C, A and P.
    fn corners(&self) -> [Corner; 3] {
        let Violations { consistency, availability } = self.violations;
        let promised = |edges: [Side; 2]| {
            let is_promised = !self.chosen.is_empty() && self.chosen.iter().all(|side| edges.contains(side));
            if is_promised { Corner::Promised } else { Corner::NotPromised }
        };

        let c = match (consistency, availability) {
            (true, _) => Corner::Violated,
            (false, true) if self.chosen == [Side::Ca] => Corner::InDoubt,
            (false, _) => promised([Side::Cp, Side::Ca]),
        };
        let a = if availability { Corner::Violated } else { promised([Side::Ap, Side::Ca]) };
        let p = if self.is_partitioned { Corner::Lit } else { promised([Side::Cp, Side::Ap]) };
        [c, a, p]
    }

    fn edge(&self, side: Side, does: &'static str, on_choose: &Callback<Side>) -> Html {
        let is_chosen = self.chosen.contains(&side);
        let class = classes!("edge", class(side), is_chosen.then_some("chosen"));
        let words = html! { <span><b>{ strings::side(side) }</b>{ " " }<small>{ does }</small></span> };
        if self.offered.is_empty() {
            return html! { <div {class} aria-hidden={(!is_chosen).then_some("true")}>{ words }</div> };
        }

        html! {
            <label {class}>
                <input type="radio" name="system" checked={self.chosen == [side]} disabled={!self.offered.contains(&side)}
                    onchange={on_choose.reform(move |_| side)} />
                { words }
            </label>
        }
    }
}

fn class(side: Side) -> &'static str {
    match side {
        Side::Cp => "edge-cp",
        Side::Ap => "edge-ap",
        _ => "edge-ca",
    }
}

fn named_corner(letter: char, name: &'static str, state: Corner) -> Html {
    let spoken = match state {
        Corner::Promised => "promised",
        Corner::NotPromised => "not promised",
        Corner::InDoubt => "in doubt",
        Corner::Violated => "violated",
        Corner::Lit => "put to the test",
    };
    let place = format!("at-{}", letter.to_ascii_lowercase());

    html! {
        <div class={classes!("named-corner", place)} role="img" aria-label={format!("{name}: {spoken}")}>
            { disc(letter, state) }<span class="corner-name">{ name }</span>
        </div>
    }
}

/// Renders a corner's circle.
pub fn disc(letter: char, state: Corner) -> Html {
    let class = match state {
        Corner::Promised => "promised",
        Corner::NotPromised | Corner::InDoubt => "open",
        Corner::Violated => "violated",
        Corner::Lit => "tested",
    };
    let text = if state == Corner::InDoubt { format!("{letter}?") } else { letter.to_string() };
    html! { <span class={classes!("cap-corner", class)}>{ text }{ for (state == Corner::Violated).then(|| icon(CROSS)) }</span> }
}
