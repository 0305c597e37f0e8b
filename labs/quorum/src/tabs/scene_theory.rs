//! The chapters of Theory about a scene whose replicas have distances. They have the figures of its read-outs.

use faultline_lab_kit::sections::theory::{Chapter, figure_width};
use faultline_model::protocols::leaderless::Distances;
use faultline_model::protocols::leaderless::quorum_round::QuorumRound;
use faultline_model::protocols::quorum_system::formulas::is_overlapping;
use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;
use faultline_platform::format::rounded_ms;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::theory::{latency_bars, survived_crashes};
use super::theory_figures::StalenessPlot;
use crate::run::prices::stale_percent;
use crate::settings::QuorumConfig;
use crate::settings::distance::READ_GAP;

/// The distance between the plot's grid lines, as a share of reads.
const GRID_STEP: f64 = 0.25;
/// The middle of the plot's time axis is a multiple of this, in milliseconds.
const AXIS_STEP_MS: u64 = 20;

/// A scene without its faults.
pub struct Scene<'a> {
    config: &'a QuorumConfig,
    distances: Distances,
    round: QuorumRound,
}

impl<'a> Scene<'a> {
    /// Returns `None` unless the replicas have distances.
    pub fn new(config: &'a QuorumConfig) -> Option<Scene<'a>> {
        let distances = config.distances?;
        // The chapters compare all sizes, so none may time out.
        let timeout = distances.slowest_write() + Tick::MILLISECOND;
        Some(Scene { config, distances, round: QuorumRound::new(distances, config.n, timeout, &[]) })
    }

    pub fn staleness(&self, is_narrow: bool) -> Chapter {
        let QuorumConfig { n, w, r, .. } = *self.config;
        let own = |after_ms| self.stale_share(w, r, after_ms);
        let fastest = |after_ms| self.stale_share(1, 1, after_ms);
        let gap_ms = READ_GAP.0 as f64 / 1_000.0;

        let far_ms = self.distances.far().0.div_ceil(Tick::MILLISECOND.0);
        let later_ms = (far_ms.div_ceil(AXIS_STEP_MS) * AXIS_STEP_MS) as u16;
        let plot = StalenessPlot::new(figure_width(is_narrow), later_ms, GRID_STEP, &fastest);

        let result = if is_overlapping(n, r, w) {
            "With your settings no such read is stale, because the quorums overlap.".to_owned()
        } else {
            format!("With your N, W and R, *{}* of those reads are stale.", stale_percent(own(gap_ms), 0))
        };
        let setting = format!(
            "This scene is close to the worst case. Ben reads only {}\u{a0}ms after each write, from the far end of the row.",
            ms(READ_GAP)
        );
        let remedy = "A later read is safer, because the write keeps spreading. That is \
                      [eventual consistency](term:eventual-consistency).";

        Chapter {
            part: "staleness",
            title: "How often is a read stale in this scene?",
            paragraphs: vec![format!("{setting} {result}"), remedy.to_owned()],
            figure: plot.view(self.config, &own, &fastest, &[gap_ms]),
            note: dynamic_text(format!("The dot is Ben’s read. {}", self.assumptions())),
        }
    }

    pub fn cost(&self) -> Chapter {
        let QuorumConfig { n, w, r, .. } = *self.config;
        let in_ms = |wait: Option<Tick>| wait.unwrap_or_default().0 as f64 / 1_000.0;
        let writes: Vec<f64> = (1..=n).map(|size| in_ms(self.round.mean_write_wait(size))).collect();
        let reads: Vec<f64> = (1..=n).map(|size| in_ms(self.round.read_wait(size))).collect();
        let longest = writes.iter().chain(&reads).copied().fold(0.0, f64::max);

        let whole_ms = |ms: f64| rounded_ms(ms * 1_000.0, 0).replace(' ', "\u{a0}");
        let waits = format!(
            "A request waits for the slowest member of its quorum. Ana waits *{}* on average, and Ben *{}*.",
            whole_ms(writes[usize::from(w - 1)]),
            whole_ms(reads[usize::from(r - 1)])
        );

        Chapter {
            part: "latencies",
            title: "What a larger quorum costs",
            paragraphs: vec![waits, survived_crashes(self.config)],
            figure: html! {
                <div class="pair">
                    { latency_bars("Ana’s mean wait", "W", &writes, w, longest, whole_ms) }
                    { latency_bars("Ben’s wait", "R", &reads, r, longest, whole_ms) }
                </div>
            },
            note: dynamic_text(self.assumptions()),
        }
    }

    fn stale_share(&self, w: u8, r: u8, after_ms: f64) -> f64 {
        let gap = Tick((after_ms * 1_000.0) as u64);
        self.round.stale_share(w, r, gap).unwrap_or_default()
    }

    fn assumptions(&self) -> String {
        format!(
            "The replicas are {} to {}\u{a0}ms from each client, and a write takes half to two and a half times as long. \
             These figures leave out faults, repair and message loss.",
            ms(self.distances.near()),
            ms(self.distances.far())
        )
    }
}
