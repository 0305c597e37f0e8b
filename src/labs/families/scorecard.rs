//! Draws the scorecard: a column for each case, and a row for each design.

use yew::prelude::*;

use super::cases::{CASES, Case};
use super::geometry::{Geometry, HEIGHT, middle};
use super::run::FAMILIES;
use super::score::{Grade, Score};
use super::strings::family;
use super::words;
use crate::viz::primitives::text;
use crate::viz::sketch::{SMALL, Tone, chip, pressable, stroke};

/// What the scorecard shows.
#[derive(Clone)]
pub struct Scorecard {
    /// By case. `None` until it has been run.
    pub columns: [Option<[Score; 3]>; 4],
    /// The case in the lanes.
    pub current: Option<Case>,
    /// Runs a case. `None` if the columns cannot be pressed.
    pub on_run: Option<Callback<Case>>,
}

impl Scorecard {
    pub fn view(&self, geometry: Geometry) -> Html {
        let row_name = |(row, design): (i32, _)| {
            text("start", [3, 371 + row * 24], SMALL, family(design).trim_end_matches("-leader"))
        };
        let hint = match (&self.on_run, self.current) {
            (None, _) => "",
            (_, None) => "Other runs: press one to play it",
            _ => "Press a column to run it",
        };
        let surround: Html = match geometry.is_narrow {
            true => (0..).zip(FAMILIES).map(row_name).collect(),
            false => html! {
                <>
                    { stroke("thin", format!("M{} 0V{HEIGHT}", geometry.width), Tone::Plain) }
                    { text("soft", [586, 315], SMALL, hint) }
                </>
            },
        };
        html! { <g class="scorecard">{ surround }{ for CASES.map(|case| self.column(case, geometry.is_narrow)) }</g> }
    }

    fn column(&self, case: Case, is_narrow: bool) -> Html {
        let (index, is_current, scores) = (case as i32, self.current == Some(case), &self.columns[case as usize]);
        let (x, width) = if is_narrow { (101 + index * 73, 70) } else { (512 + index * 99 / 2, 46) };
        let name = words::case(case).replace('\n', " ");
        let cell = |row: i32| {
            let score = scores.as_ref().map(|scores| &scores[row as usize]);
            let (label, tone) = score.map_or(("?", Tone::Ghost), |score| (&score.text, tone(score.grade)));
            // Beside a run of the user's own, a red or green result would seem to be about that run.
            let tone = if self.current.is_none() { Tone::Ghost } else { tone };
            match is_narrow {
                true => chip([x, 367 + row * 24], [width, 21], tone, SMALL, label),
                false => chip([x, middle(row) + 2], [width, 58], tone, SMALL, &label.replace(' ', "\n")),
            }
        };
        let tone = if is_current { Tone::Pen } else { Tone::Wash };
        let (heading, [top, height]) = match is_narrow {
            true => (chip([x, 338], [width, 28], tone, SMALL, &name), [324, 102]),
            false => (chip([x, 20], [width, 34], tone, SMALL, words::case(case)), [3, 286]),
        };
        let [left, top, width, height] = [x - width / 2, top, width, height].map(|n| n.to_string());
        let content = html! {
            <><rect class="touch-target" x={left} y={top} {width} {height} />{ heading }{ for (0..3).map(cell) }</>
        };
        let result = |(design, score): (_, &Score)| format!(" {}: {}.", family(design), score.text);
        let results: String = FAMILIES.into_iter().zip(scores.iter().flatten()).map(result).collect();
        match &self.on_run {
            Some(on_run) => {
                pressable(format!("{name}.{results}"), Some(is_current), on_run.reform(move |()| case), content)
            }
            None => html! { <g>{ content }</g> },
        }
    }
}

pub fn tone(grade: Grade) -> Tone {
    match grade {
        Grade::Good => Tone::Good,
        Grade::Cost => Tone::Well,
        Grade::Harm => Tone::Bad,
    }
}
