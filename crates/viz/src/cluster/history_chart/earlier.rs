//! The end of the run that a changed setting has replaced. The history chart shows it faded, for comparison.

use faultline_model::units::tick::Tick;
use yew::prelude::*;

use super::ChartGeometry;
use super::marks::{face, mark_class};
use crate::cluster::draw::text_width;
use crate::cluster::view_model::{ClientResult, NEVER, RunViewModel};
use crate::shapes::{coord, translate};

/// The number of results that are kept: three writes and three reads.
const N_RESULTS: usize = 6;
/// The room after the last mark, in SVG units.
const GAP: f64 = 34.0;
/// The font size of the label, as in the style sheet.
const LABEL_SIZE: f64 = 14.0;

/// The end of a run.
#[derive(Debug, PartialEq)]
pub struct EarlierRun {
    /// Not empty.
    results: Vec<ClientResult>,
    /// Names its settings.
    label: String,
}

impl EarlierRun {
    /// Returns the end of a run that stops at `at`, or `None` if it has no result yet.
    pub fn new(model: &RunViewModel, at: Tick, label: String) -> Option<EarlierRun> {
        let results = &model.results[..model.n_results(at)];
        let last = &results[results.len().saturating_sub(N_RESULTS)..];
        (!last.is_empty()).then(|| EarlierRun { results: last.to_vec(), label })
    }

    fn start(&self) -> Tick {
        self.results.iter().map(|result| result.invoked).min().unwrap_or_default()
    }

    /// Returns the room that it takes before the current run.
    pub(super) fn width(&self, geometry: &ChartGeometry) -> f64 {
        let end = self.results.last().map(|result| result.returned).unwrap_or_default();
        (geometry.length(end - self.start()) + GAP).max(text_width(&self.label, LABEL_SIZE))
    }

    /// Renders the marks, the label in the last row, and the line at which the current run starts.
    pub(super) fn view(&self, geometry: &ChartGeometry, n_rows: usize) -> Html {
        let origin = geometry.x(Tick::ZERO);
        let left = origin - self.width(geometry);
        let marks = self.results.iter().map(|result| {
            let width = geometry.length(result.returned - result.invoked).max(geometry.mark_size);
            let x = left + geometry.length(result.invoked - self.start()) + width / 2.0;
            let transform = translate((x, geometry.row_middle(result.row.into())));
            html! { <g class={classes!("mark", mark_class(result, NEVER))} {transform}>{ face(result, width, NEVER, geometry) }</g> }
        });

        let line = format!("M{} 2V{}", coord(origin - 5.0), coord(geometry.row_height * n_rows as f64));
        html! {
            <g class="earlier" aria-hidden="true">
                <g>{ for marks }</g>
                <path d={line} />
                <text x={coord(origin - 11.0)} y={coord(geometry.row_middle(n_rows - 1) + 5.0)}>{ self.label.clone() }</text>
            </g>
        }
    }
}
