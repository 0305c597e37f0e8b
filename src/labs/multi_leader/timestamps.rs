//! The timestamp of each leader's value in a live run, which last write wins compares.

use faultline_model::tick::Tick;
use yew::prelude::*;

use crate::lab_kit::live::{Rect, TimeSeries};
use crate::ui::format::format_thousands;
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::primitives::text;

/// Each leader's timestamp over time, or `None` while it has no value or the timestamp does not matter.
#[derive(Default)]
pub struct Timestamps([TimeSeries<Option<Tick>>; 2]);

impl Timestamps {
    pub fn record(&mut self, server: u8, at: Tick, stamp: Option<Tick>) {
        if let Some(stamps) = self.0.get_mut(usize::from(server)) {
            stamps.push(at, stamp);
        }
    }
}

/// Renders each timestamp above its leader's value.
pub fn overlay(&OverlayContext { run, layout, at, .. }: &OverlayContext) -> Html {
    let Some(Timestamps(stamps)) = run.model.panels[0].lab_data.get() else { return Html::default() };
    let label = |(stamps, rect): (&TimeSeries<Option<Tick>>, &Rect)| {
        let stamp = stamps.at(at).copied().flatten();
        let words = stamp.map(|stamp| format!("timestamp {}", format_thousands(stamp.0 / Tick::MILLISECOND.0)));
        let size = if layout.is_narrow { 14 } else { 18 };
        text("value-timestamp", [rect.right() as i32, rect.top() as i32 - 9], size, words.unwrap_or_default())
    };
    html! { <g>{ for stamps.iter().zip(&layout.servers).map(label) }</g> }
}
