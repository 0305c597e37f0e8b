//! The drawings of the Theory tab: the worst case of an overlap, and the chance of a stale read.

use faultline_lab_kit::sections::theory::drawing;
use faultline_model::protocols::leaderless::wars::Evaluated;
use faultline_model::protocols::quorum_system::formulas::is_overlapping;
use faultline_platform::format::{fixed, percent, pluralise};
use faultline_viz::cluster::draw::card;
use faultline_viz::cluster::view_model::{ValueCard, ValueStyle};
use faultline_viz::shapes::{coord, text};
use yew::prelude::*;

use crate::settings::QuorumConfig;

/// The least distance from the middle of a brace's label to the side of the drawing.
const LABEL_MARGIN: f64 = 90.0;

/// The position of time zero in the plot.
const PLOT_LEFT: f64 = 50.0;
/// The plot's left and right margins together.
const PLOT_MARGINS: f64 = 76.0;
const PLOT_BOTTOM: f64 = 196.0;
const PLOT_HEIGHT: f64 = 160.0;
/// The number of straight pieces in a curve.
const N_SEGMENTS: u8 = 40;

/// Draws the worst case: the write is on the first W replicas, and the read hears from the last R.
pub fn overlap_figure(config: &QuorumConfig, width: f64, font_size: f64) -> Html {
    let QuorumConfig { n, w, r, .. } = *config;
    let row = ReplicaRow::new(n, width);
    let n_shared = (r + w).saturating_sub(n);
    let shared_width = f64::from(n_shared) * row.step;

    let write_brace = format!("M{} 42v-9H{}v9", coord(row.x(0) + row.gap), coord(row.x(w) - row.gap));
    let read_brace = format!("M{} 134v9H{}v-9", coord(row.x(n - r) + row.gap), coord(row.x(n) - row.gap));

    let verdict_class = if n_shared == 0 { "wrong" } else { "lit" };
    let verdict = match n_shared {
        0 => format!("{r} + {w} ≤ {n}: Ben can miss the write"),
        _ => format!("{r} + {w} > {n}: at least {} in both", pluralise(n_shared.into(), "replica")),
    };

    let content = html! {
        <>
            <rect class="shared" x={coord(row.x(n - r))} y="46" width={coord(shared_width)} height="84" rx="3" />
            <g>{ for (0..n).map(|nth| row.replica(nth, nth < w)) }</g>
            <path class="brace own" d={write_brace} />
            <path class="brace" d={read_brace} />
            { text("own", (row.label_x(0, w), 22.0), font_size, format!("Ana’s write: W = {w}")) }
            { text("", (row.label_x(n - r, n), 165.0), font_size, format!("Ben’s read: R = {r}")) }
            { text(verdict_class, (width / 2.0, 202.0), font_size + 4.0, verdict.clone()) }
        </>
    };
    drawing((width, 214.0), format!("The worst case for a read. {verdict}."), content)
}

/// A row of replicas, centred in a drawing.
struct ReplicaRow {
    n: u8,
    /// The width of the drawing.
    width: f64,
    /// The distance from one replica to the next.
    step: f64,
    /// The room on each side of a replica.
    gap: f64,
}

impl ReplicaRow {
    fn new(n: u8, width: f64) -> ReplicaRow {
        let step = ((width - 10.0) / f64::from(n)).min(130.0);
        ReplicaRow { n, width, step, gap: (step / 6.0).min(11.0) }
    }

    /// Returns the position of the boundary before the `nth` replica.
    fn x(&self, nth: u8) -> f64 {
        self.width / 2.0 + (f64::from(nth) - f64::from(self.n) / 2.0) * self.step
    }

    /// Returns the middle of the label for the replicas between two boundaries.
    fn label_x(&self, from: u8, to: u8) -> f64 {
        f64::midpoint(self.x(from), self.x(to)).clamp(LABEL_MARGIN, self.width - LABEL_MARGIN)
    }

    fn replica(&self, nth: u8, has_write: bool) -> Html {
        let ReplicaRow { step, gap, .. } = *self;
        let value =
            if has_write { ValueCard::new(2, ValueStyle::Latest) } else { ValueCard::new(1, ValueStyle::Stale) };
        html! {
            <>
                <rect class="replica" x={coord(self.x(nth) + gap)} y="59" width={coord(step - 2.0 * gap)} height="58" />
                { card((self.x(nth) + step / 2.0, 88.0), &value, (step / 2.0).min(34.0)) }
            </>
        }
    }
}

/// Returns the share of reads that are stale `after_ms` after a write.
pub fn stale_share(trials: &Evaluated, after_ms: f64) -> f64 {
    trials.consistent_at(after_ms).value().down
}

/// Formats the share of reads that are stale `after_ms` after a write.
pub fn sampled_percent(trials: &Evaluated, after_ms: f64) -> String {
    rough_percent(stale_share(trials, after_ms))
}

fn mark_in_words(share: f64, after_ms: f64) -> String {
    let time = if after_ms > 0.0 { format!("after {} ms", fixed(after_ms, 0)) } else { "at once".to_owned() };
    format!("{} {time}", rough_percent(share))
}

fn rough_percent(share: f64) -> String {
    match share {
        0.0 | 0.05.. => percent(share, 0),
        0.005.. => percent(share, 1),
        _ => "under 1\u{a0}%".to_owned(),
    }
}

/// The share of reads that are stale so many milliseconds after a write.
pub type StaleShare<'a> = &'a dyn Fn(f64) -> f64;

/// A plot of the chance of a stale read against the time since the write.
pub struct StalenessPlot {
    width: f64,
    /// The middle of the time axis.
    later_ms: u16,
    /// The distance between grid lines, as a share of reads.
    grid_step: f64,
    n_grid_steps: u8,
}

impl StalenessPlot {
    /// Returns a plot that is tall enough for the curve of `fastest`, which is that of W = R = 1.
    pub fn new(width: f64, later_ms: u16, grid_step: f64, fastest: StaleShare) -> StalenessPlot {
        let n_grid_steps = ((fastest(0.0) / grid_step).ceil() as u8).max(3);
        StalenessPlot { width, later_ms, grid_step, n_grid_steps }
    }

    /// Draws the curve of the student's quorums and, unless they are the same, that of the fastest. It has a dot at each
    /// of the times `marked_ms`.
    pub fn view(&self, config: &QuorumConfig, own: StaleShare, fastest: StaleShare, marked_ms: &[f64]) -> Html {
        let QuorumConfig { n, w, r, .. } = *config;
        let StalenessPlot { width, later_ms, .. } = *self;
        let has_overlap = is_overlapping(n, r, w);
        let line_class = if has_overlap { "curve own" } else { "curve wrong" };
        let text_class = if has_overlap { "start halo own" } else { "start halo wrong" };

        let content = html! {
            <>
                { text("start", (4.0, 18.0), 16.0, "Chance of a stale read") }
                <g>
                    { for (0..=self.n_grid_steps).map(|nth| self.grid_line(nth)) }
                    { for (0..=4).map(|nth| self.time_label(nth * later_ms / 2)) }
                </g>
                { text("soft", (width / 2.0, 238.0), 14.0, "Time since the write was saved") }
                <g>{ for (r + w > 2).then(|| self.comparison(fastest)) }</g>
                <path class={line_class} d={self.curve(own) + &self.legend_line(54)} />
                { text(text_class, (self.legend_text_x(), 59.0), 15.0, format!("Yours: W = {w}, R = {r}")) }
                { for marked_ms.iter().map(|ms| self.mark(own, *ms, line_class, text_class)) }
            </>
        };

        let marks: Vec<String> = marked_ms.iter().map(|ms| mark_in_words(own(*ms), *ms)).collect();
        let description = format!("The chance of a stale read: {}.", marks.join(", and "));
        drawing((width, 246.0), description, content)
    }

    fn end_ms(&self) -> f64 {
        f64::from(2 * self.later_ms)
    }

    fn x(&self, ms: f64) -> f64 {
        PLOT_LEFT + ms / self.end_ms() * (self.width - PLOT_MARGINS)
    }

    fn y(&self, share: f64) -> f64 {
        PLOT_BOTTOM - share / self.grid_step / f64::from(self.n_grid_steps) * PLOT_HEIGHT
    }

    /// Returns the path data of a curve.
    fn curve(&self, share: StaleShare) -> String {
        let points = (0..=N_SEGMENTS).map(|nth| {
            let ms = f64::from(nth) * self.end_ms() / f64::from(N_SEGMENTS);
            format!("{} {}", coord(self.x(ms)), coord(self.y(share(ms))))
        });
        format!("M{}", points.collect::<Vec<_>>().join("L"))
    }

    fn grid_line(&self, nth: u8) -> Html {
        let share = f64::from(nth) * self.grid_step;
        let y = self.y(share);
        html! {
            <>
                <path class="grid" d={format!("M50 {}H{}", coord(y), coord(self.x(self.end_ms())))} />
                { text("end soft", (42.0, y + 5.0), 14.0, percent(share, 0)) }
            </>
        }
    }

    fn time_label(&self, ms: u16) -> Html {
        text("soft", (self.x(ms.into()), 216.0), 14.0, format!("{ms}\u{a0}ms"))
    }

    /// Returns the path data of a curve's sample in the legend.
    fn legend_line(&self, y: u8) -> String {
        format!("M{} {y}h26", coord(self.width - 190.0))
    }

    fn legend_text_x(&self) -> f64 {
        self.width - 156.0
    }

    fn comparison(&self, fastest: StaleShare) -> Html {
        html! {
            <>
                <path class="curve other" d={self.curve(fastest) + &self.legend_line(78)} />
                { text("start halo soft", (self.legend_text_x(), 83.0), 15.0, "Fastest: W = R = 1") }
            </>
        }
    }

    /// Draws a dot on a curve, with its value.
    fn mark(&self, curve: StaleShare, ms: f64, line_class: &'static str, text_class: &'static str) -> Html {
        let share = curve(ms);
        let x = self.x(ms);
        let y = self.y(share);
        html! {
            <>
                <circle class={line_class} cx={coord(x)} cy={coord(y)} r="4" />
                { text(text_class, (x + 8.0, y - 8.0), 16.0, rough_percent(share)) }
            </>
        }
    }
}
