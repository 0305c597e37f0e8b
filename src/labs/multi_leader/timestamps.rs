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

/// Formats the timestamps in milliseconds, with as many decimals as it takes to tell two different ones apart.
fn labels(stamps: [Option<Tick>; 2]) -> [Option<String>; 2] {
    let with_decimals = |n: usize| {
        stamps.map(|stamp| {
            let us = stamp?.0;
            let fraction = format!(".{:03}", us % 1_000);
            Some(format!("timestamp {}{}", format_thousands(us / 1_000), if n == 0 { "" } else { &fraction[..=n] }))
        })
    };
    (0..=3).map(with_decimals).find(|[one, other]| one != other).unwrap_or_else(|| with_decimals(0))
}

/// Renders each timestamp above its leader's value.
pub fn overlay(&OverlayContext { run, layout, at, .. }: &OverlayContext) -> Html {
    let Some(Timestamps(stamps)) = run.model.panels[0].lab_data.get() else { return Html::default() };
    let labels = labels(stamps.each_ref().map(|stamps| stamps.at(at).copied().flatten()));
    let label = |(words, rect): (Option<String>, &Rect)| {
        let size = if layout.is_narrow { 14 } else { 18 };
        text("value-timestamp", [rect.right() as i32, rect.top() as i32 - 9], size, words.unwrap_or_default())
    };
    html! { <g>{ for labels.into_iter().zip(&layout.servers).map(label) }</g> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn different_timestamps_never_look_equal() {
        let shown = |us: [u64; 2]| labels(us.map(|us| Some(Tick(us)))).map(Option::unwrap);
        assert_eq!(shown([200_020, 202_120]), ["timestamp 200", "timestamp 202"]);
        assert_eq!(shown([200_020, 200_120]), ["timestamp 200.0", "timestamp 200.1"]);
        assert_eq!(shown([200_120, 200_120]), ["timestamp 200", "timestamp 200"]);
    }
}
