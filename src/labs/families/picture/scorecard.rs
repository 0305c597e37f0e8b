//! Draws the scorecard: a column for each case, and a row for each design.

use yew::prelude::*;

use super::geometry::{Geometry, HEIGHT, middle};
use super::words;
use crate::labs::families::run::FAMILIES;
use crate::labs::families::run::score::{Grade, Score};
use crate::labs::families::settings::cases::{CASES, Case};
use crate::labs::families::strings::family;
use crate::viz::shapes::{SMALL, Tone, chip, pressable, stroke, text};

const COLUMN_WIDTH: i32 = 46;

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
        let hint = match (&self.on_run, self.current) {
            (None, _) => "",
            (_, None) => "Other runs: press one to play it",
            _ => "Press a column to run it",
        };
        html! {
            <g class="scorecard">
                { stroke("thin", format!("M{} 0V{HEIGHT}", geometry.width), Tone::Plain) }
                { text("soft", [586, 315], SMALL, hint) }
                { for CASES.map(|case| self.column(case)) }
            </g>
        }
    }

    fn column(&self, case: Case) -> Html {
        let index = case as i32;
        let is_current = self.current == Some(case);
        let scores = &self.columns[case as usize];
        let x = 512 + index * 99 / 2;
        let name = words::case(case).replace('\n', " ");
        let cell = |row: i32| {
            let score = scores.as_ref().map(|scores| &scores[row as usize]);
            let (label, tone) = score.map_or(("?", Tone::Ghost), |score| (&score.text, tone(score.grade)));
            // Beside a run of the user's own, a red or green result would seem to be about that run.
            let tone = if self.current.is_none() { Tone::Ghost } else { tone };
            chip([x, middle(row) + 2], [COLUMN_WIDTH, 58], tone, SMALL, &label.replace(' ', "\n"))
        };
        let tone = if is_current { Tone::Pen } else { Tone::Wash };
        let heading = chip([x, 20], [COLUMN_WIDTH, 34], tone, SMALL, words::case(case));
        let [left, top, width, height] = [x - COLUMN_WIDTH / 2, 3, COLUMN_WIDTH, 286].map(|n| n.to_string());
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
