//! What the quorum lab adds to the picture of a live run: the buses between rows of replicas, and each replica's votes.

use yew::prelude::*;

use super::live_layout::buses;
use crate::lab_kit::live::{ClusterLayout, Rect, TimeSeries};
use crate::ui::format::pluralise;
use crate::ui::memo::memo;
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::cluster::draw::coord;

/// The votes of each replica over time. They are empty while votes are not counted.
pub struct Votes(pub TimeSeries<Vec<u8>>);

/// Draws the buses and the votes. A finite scenario has a picture of its own, without either.
pub fn overlay(&OverlayContext { run, layout, at, .. }: &OverlayContext) -> Html {
    let Some(Votes(votes)) = run.model.panels[0].lab_data.get() else { return Html::default() };
    let votes = votes.at(at).cloned().unwrap_or_default();
    memo((votes, layout.clone()), |(votes, layout)| buses_and_votes(votes, layout))
}

fn buses_and_votes(votes: &[u8], layout: &ClusterLayout) -> Html {
    let buses = buses(layout);
    let is_in_rows = buses.is_some();
    let badge = |(votes, rect): (&u8, &Rect)| {
        let words = pluralise((*votes).into(), "vote");
        let (text, x, width, size) = match (layout.is_narrow, is_in_rows) {
            (true, true) => (format!("×{votes}"), rect.right() - 11.0, 26.0, 14.0),
            (true, false) => (words, rect.left() + 24.0, 50.0, 13.5),
            (false, true) => (words, rect.right() - 8.0, 60.0, 16.5),
            (false, false) => (words, rect.left() + 44.0, 66.0, 17.0),
        };
        html! {
            <g class="votes" transform={format!("translate({} {})", coord(x), coord(rect.bottom() + 3.0))}>
                <rect x={coord(-width / 2.0)} y={coord(-size * 0.55)} width={coord(width)} height={coord(size * 1.1)} rx="4"
                    fill="none" />
                <text y={coord(size * 0.33)} font-size={coord(size)}>{ text }</text>
            </g>
        }
    };
    let buses = buses.into_iter().flatten().map(|d| html! { <path class="cable bus" {d} /> });
    buses.chain(votes.iter().zip(&layout.servers).map(badge)).collect()
}
