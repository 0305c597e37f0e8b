//! The quantities in the CAP picture: which side has a majority, how far apart the servers are, and a bar of the money
//! paid out or the time waited.

use faultline_lab_kit::cluster::{ClusterLayout, Participant, Rect, TimeSeries, participant_name};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::canvas::OverlayContext;
use faultline_viz::cluster::draw::text_width;
use faultline_viz::cluster::rift::RiftState;
use faultline_viz::cluster::seats::Edge;
use faultline_viz::shapes::{centred_rect, centred_text, coord};
use yew::prelude::*;

use super::layout::{FOOTER_HEIGHT, MESH_MAX};
use crate::run::verdict::Responses;
use crate::settings::CapConfig;

/// The room for the words before a bar.
const LABEL_WIDTH: f64 = 176.0;
const BAR_HEIGHT: f64 = 16.0;
const PART_GAP: f64 = 2.0;
const PART_WIDTH_MIN: f64 = 2.0;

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
        let scale = MeterScale::new(layout, self.full);

        let mut total = 0;
        let mut parts = Vec::new();
        for (amount, words) in &self.parts {
            let place = scale.span(total, total + amount);
            total += amount;
            parts.push(meter_part(place, words, self.is_over(total), layout.small_font()));
        }

        let label_class = if self.is_over(total) { "end over" } else { "end" };
        html! {
            <g class="cap-meter">
                { centred_text(label_class, (LABEL_WIDTH - 6.0, scale.y), 13.0, self.label.clone()) }
                <g>{ for self.limit.map(|limit| centred_rect("hole", scale.span(0, limit), 0.0)) }</g>
                <g>{ for parts }</g>
                <path d={self.limit.map(|limit| scale.limit_marks(limit))} />
            </g>
        }
    }

    fn is_over(&self, total: i64) -> bool {
        self.limit.is_some_and(|limit| total > limit)
    }
}

/// Where the amounts of a bar are drawn.
struct MeterScale {
    /// The middle of the bar.
    y: f64,
    /// The width of an amount of 1.
    unit: f64,
}

impl MeterScale {
    fn new(layout: &ClusterLayout, full: i64) -> MeterScale {
        let cluster_width = 2.0 * layout.rifts[0].ends[0].0;
        MeterScale {
            y: layout.size.1 - FOOTER_HEIGHT / 2.0 - 1.0,
            unit: (cluster_width - LABEL_WIDTH - 10.0) / full.max(1) as f64,
        }
    }

    fn x(&self, amount: i64) -> f64 {
        LABEL_WIDTH + self.unit * amount as f64
    }

    /// Returns the piece of the bar between two amounts.
    fn span(&self, from: i64, to: i64) -> Rect {
        let left = self.x(from);
        let right = self.x(to);
        let width = (right - left - PART_GAP).max(PART_WIDTH_MIN);
        Rect::new((left.midpoint(right), self.y), (width, BAR_HEIGHT))
    }

    /// Returns the path data of the ticks above and below the bar.
    fn limit_marks(&self, limit: i64) -> String {
        format!("M{} {}v4m0 13v4", coord(self.x(limit)), coord(self.y - 10.5))
    }
}

/// Draws a part of a bar, with its words if they fit.
fn meter_part(place: Rect, words: &str, is_over: bool, font_size: f64) -> Html {
    let has_room = text_width(words, font_size) < place.size.0;
    let words = has_room.then(|| centred_text("", place.centre, font_size, words.to_owned()));
    html! {
        <g class={classes!("part", is_over.then_some("over"))}>
            { centred_rect("", place, 0.0) }
            { for words }
        </g>
    }
}

/// Draws the latencies and the bar.
pub fn overlay(&OverlayContext { run, index, layout, at, .. }: &OverlayContext) -> Html {
    let Some(Responses { measures, .. }) = run.model.panels[index].lab_data.get() else { return Html::default() };
    let latency = measures.latency.map(|latency| latency_labels(layout, latency));
    let meter = measures.meter.at(at).map(|meter| meter.view(layout));
    html! { <><g>{ for latency }</g><g>{ for meter }</g></> }
}

/// Labels each link that is drawn between servers, or else the foot of the rift.
fn latency_labels(layout: &ClusterLayout, latency: Tick) -> Html {
    let links = layout.links.iter().filter(|link| matches!(link.ends.0, Participant::Server(_)) && !link.is_quiet);
    let mut spots: Vec<_> = links.map(|link| link.mark()).collect();
    if spots.is_empty() {
        spots.push(layout.rifts[0].ends[1]);
    }

    let label = |spot| centred_text("link-note distance", spot, layout.small_font(), format!("{} ms", ms(latency)));
    spots.into_iter().map(label).collect()
}

/// Says under each side of a larger cluster whether its running servers are a majority.
pub fn majority_counts(&OverlayContext { run, layout, snapshot, is_asking, .. }: &OverlayContext) -> Html {
    let n = layout.servers.len();
    let has_other_cuts =
        (0..layout.links.len()).any(|link| snapshot.is_link_down[link] && snapshot.shows_link(layout, link));
    let is_clean_split = snapshot.rifts == [RiftState::Open] && !has_other_cuts;
    if n <= MESH_MAX || run.model.panels.len() > 1 || is_asking || !is_clean_split {
        return Html::default();
    }

    let (middle, bottom) = layout.rifts[0].ends[1];
    let counts = Edge::BOTH.into_iter().zip(&layout.rifts[0].sides).map(|(edge, side)| {
        let n_up = side.iter().filter(|server| !snapshot.is_down(**server)).count();
        let has_majority = 2 * n_up > n;
        let class = if has_majority { "" } else { "soft" };
        let verdict = if has_majority { "majority" } else { "no majority" };
        centred_text(class, (edge.away(middle, 74.0), bottom + 15.0), 13.0, format!("{n_up} of {n}: {verdict}"))
    });
    counts.collect()
}
