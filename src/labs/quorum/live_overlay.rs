//! What the quorum lab adds to the picture of a live run: the buses between rows of replicas, and the servers' badges.

use yew::prelude::*;

use super::live_layout::buses;
use crate::lab_kit::live::{ClusterLayout, Rect, TimeSeries};
use crate::ui::format::pluralise;
use crate::ui::memo::memo;
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::cluster::draw::coord;

/// What the servers' badges say at one time.
#[derive(Clone, PartialEq)]
pub struct Badges {
    /// Empty unless votes are counted.
    pub votes: Vec<u8>,
    /// The number of replicas. Any further server is a spare.
    pub n: u8,
}

/// Draws the buses and the badges. A finite scenario has a picture of its own, without either.
pub fn overlay(&OverlayContext { run, layout, at, .. }: &OverlayContext) -> Html {
    let series = run.model.panels[0].lab_data.get::<TimeSeries<Badges>>();
    let Some(badges) = series.and_then(|series| series.at(at)) else { return Html::default() };
    memo((badges.clone(), layout.clone()), |(badges, layout)| buses_and_badges(badges, layout))
}

fn buses_and_badges(Badges { votes, n }: &Badges, layout: &ClusterLayout) -> Html {
    let buses = buses(layout);
    let is_in_rows = buses.is_some();
    let badge = |votes: Option<u8>, rect: &Rect| {
        let words = votes.map_or("spare".to_owned(), |votes| pluralise(votes.into(), "vote"));
        let (text, x, width, size) = match (layout.is_narrow, is_in_rows) {
            (true, true) => match votes {
                Some(votes) => (format!("×{votes}"), rect.right() - 11.0, 26.0, 14.0),
                None => (words, rect.right() - 8.0, 40.0, 13.5),
            },
            (true, false) => (words, rect.left() + 24.0, 50.0, 13.5),
            (false, true) => (words, rect.right() - 8.0, 60.0, 16.5),
            (false, false) => (words, rect.left() + 44.0, 66.0, 17.0),
        };
        let y = (rect.bottom() + 3.0).min(layout.size.1 - size * 0.6);
        html! {
            <g class="votes" transform={format!("translate({} {})", coord(x), coord(y))}>
                <rect x={coord(-width / 2.0)} y={coord(-size * 0.55)} width={coord(width)} height={coord(size * 1.1)} rx="4"
                    fill="none" />
                <text y={coord(size * 0.33)} font-size={coord(size)}>{ text }</text>
            </g>
        }
    };
    let buses = buses.into_iter().flatten().map(|d| html! { <path class="cable bus" {d} /> });
    let votes = votes.iter().zip(&layout.servers).map(|(votes, rect)| badge(Some(*votes), rect));
    let spares = layout.servers.iter().skip((*n).into()).map(|rect| badge(None, rect));
    buses.chain(votes).chain(spares).collect()
}
