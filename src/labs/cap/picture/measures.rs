//! The quantities in the CAP picture: which side has a majority, how far apart the servers are, and a bar of the money
//! paid out or the time waited.

use faultline_model::maths::latency::Latency;
use faultline_model::scenario::ms;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::layout::{FOOTER_HEIGHT, MESH_MAX};
use crate::lab_kit::live::{ClusterLayout, Participant, Rect, TimeSeries, participant_name};
use crate::labs::cap::run::verdict::Responses;
use crate::labs::cap::settings::CapConfig;
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::cluster::draw::text_width;
use crate::viz::cluster::rift::RiftState;
use crate::viz::cluster::seats::Edge;
use crate::viz::shapes::{centred_rect, centred_text, coord};

/// The room for the words before a bar.
const LABEL_WIDTH: f64 = 176.0;

/// What is measured in a system's run.
#[derive(Default)]
pub struct Measures {
    pub meter: TimeSeries<Meter>,
    /// The latency between servers, if it is worth a label.
    pub latency: Option<Tick>,
}

impl CapConfig {
    /// Returns the measures without a bar. Latencies are labelled from 20 ms.
    pub fn measures(&self) -> Measures {
        let latency = match self.latency {
            Latency::Constant(latency) if latency >= Tick::from_millis(20) => Some(latency),
            _ => None,
        };
        Measures { latency, ..Measures::default() }
    }
}

/// A bar to scale.
#[derive(Debug, Clone, PartialEq)]
pub struct Meter {
    pub label: String,
    /// The amounts from left to right, each with its words.
    pub parts: Vec<(i64, String)>,
    /// The amount that fills the width. Compared systems share it.
    pub full: i64,
    /// The amount beyond which a part is wrong.
    pub limit: Option<i64>,
}

impl Meter {
    /// Creates the bar of what clients were paid from an account with this balance, of all that they `asked` for.
    pub fn payouts(paid: &[(u8, i64)], balance: i64, asked: i64) -> Meter {
        let total: i64 = paid.iter().map(|(_, amount)| amount).sum();
        let part = |&(client, amount): &(u8, i64)| {
            (amount, format!("{} {amount}", participant_name(Participant::Client(client))))
        };
        Meter {
            label: format!("{total} of {balance} paid out"),
            parts: paid.iter().map(part).collect(),
            full: asked.max(balance),
            limit: Some(balance),
        }
    }

    fn view(&self, layout: &ClusterLayout) -> Html {
        let y = layout.size.1 - FOOTER_HEIGHT / 2.0 - 1.0;
        let unit = (2.0 * layout.rifts[0].ends[0].0 - LABEL_WIDTH - 10.0) / self.full.max(1) as f64;
        let x = |amount: i64| LABEL_WIDTH + unit * amount as f64;
        let span =
            |from: i64, to: i64| Rect::new((x(from).midpoint(x(to)), y), ((x(to) - x(from) - 2.0).max(2.0), 16.0));
        let is_over = |total: i64| self.limit.is_some_and(|limit| total > limit);
        let mut total = 0;
        let mut parts = Vec::new();
        for (amount, words) in &self.parts {
            let rect = span(total, total + amount);
            total += amount;
            let words = (text_width(words, layout.small_font()) < rect.size.0)
                .then(|| centred_text("", rect.centre, layout.small_font(), words.clone()));
            parts.push(html! { <g class={classes!("part", is_over(total).then_some("over"))}>{ centred_rect("", rect, 0.0) }{ for words }</g> });
        }
        html! {
            <g class="cap-meter">
                { centred_text(if is_over(total) { "end over" } else { "end" }, (LABEL_WIDTH - 6.0, y), 13.0, self.label.clone()) }
                <g>{ for self.limit.map(|limit| centred_rect("hole", span(0, limit), 0.0)) }</g>
                <g>{ for parts }</g>
                <path d={self.limit.map(|limit| format!("M{} {}v4m0 13v4", coord(x(limit)), coord(y - 10.5)))} />
            </g>
        }
    }
}

/// Draws the latencies and the bar.
pub fn overlay(&OverlayContext { run, index, layout, at, .. }: &OverlayContext) -> Html {
    let Some(Responses { measures, .. }) = run.model.panels[index].lab_data.get() else { return Html::default() };
    let latency = measures.latency.map(|latency| {
        let links = layout.links.iter().filter(|link| matches!(link.ends.0, Participant::Server(_)) && !link.is_quiet);
        let mut spots: Vec<_> = links.map(|link| link.mark()).collect();
        if spots.is_empty() {
            spots.push(layout.rifts[0].ends[1]);
        }
        spots
            .into_iter()
            .map(|spot| centred_text("link-note distance", spot, layout.small_font(), format!("{} ms", ms(latency))))
            .collect::<Html>()
    });
    html! { <><g>{ for latency }</g><g>{ for measures.meter.at(at).map(|meter| meter.view(layout)) }</g></> }
}

/// Says under each side of a larger cluster whether its running servers are a majority.
pub fn majority_counts(&OverlayContext { run, layout, snapshot, is_asking, .. }: &OverlayContext) -> Html {
    let n = layout.servers.len();
    let has_other_cuts =
        (0..layout.links.len()).any(|link| snapshot.is_link_down[link] && snapshot.shows_link(layout, link));
    if n <= MESH_MAX || run.model.panels.len() > 1 || is_asking || snapshot.rifts != [RiftState::Open] || has_other_cuts
    {
        return Html::default();
    }
    let (middle, bottom) = layout.rifts[0].ends[1];
    let count = |(edge, side): (Edge, &Vec<u8>)| {
        let n_up = side.iter().filter(|server| !snapshot.is_down(**server)).count();
        let (class, verdict) = if 2 * n_up > n { ("", "majority") } else { ("soft", "no majority") };
        centred_text(class, (edge.away(middle, 74.0), bottom + 15.0), 13.0, format!("{n_up} of {n}: {verdict}"))
    };
    Edge::BOTH.into_iter().zip(&layout.rifts[0].sides).map(count).collect()
}
