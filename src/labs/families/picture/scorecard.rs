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
        let is_current = self.current == Some(case);
        let x = 512 + case as i32 * 99 / 2;
        let [left, top, width, height] = [x - COLUMN_WIDTH / 2, 3, COLUMN_WIDTH, 286].map(|n| n.to_string());
        let heading_tone = if is_current { Tone::Pen } else { Tone::Wash };
        let content = html! {
            <>
                <rect class="touch-target" x={left} y={top} {width} {height} />
                { chip([x, 20], [COLUMN_WIDTH, 34], heading_tone, SMALL, words::case(case)) }
                { for (0..3).map(|row| self.cell(case, row, x)) }
            </>
        };

        let Some(on_run) = &self.on_run else { return html! { <g>{ content }</g> } };
        pressable(self.describe_column(case), Some(is_current), on_run.reform(move |()| case), content)
    }

    fn cell(&self, case: Case, row: i32, x: i32) -> Html {
        let score = self.columns[case as usize].as_ref().map(|scores| &scores[row as usize]);
        let label = score.map_or("?", |score| &score.text);
        let tone = match score {
            // Beside a run of the user's own, a red or green result would seem to be about that run.
            Some(score) if self.current.is_some() => tone(score.grade),
            _ => Tone::Ghost,
        };
        chip([x, middle(row) + 2], [COLUMN_WIDTH, 58], tone, SMALL, &label.replace(' ', "\n"))
    }

    fn describe_column(&self, case: Case) -> String {
        let mut text = words::case(case).replace('\n', " ") + ".";
        for (design, score) in FAMILIES.into_iter().zip(self.columns[case as usize].iter().flatten()) {
            text += &format!(" {}: {}.", family(design), score.text);
        }
        text
    }
}

pub fn tone(grade: Grade) -> Tone {
    match grade {
        Grade::Good => Tone::Good,
        Grade::Cost => Tone::Well,
        Grade::Harm => Tone::Bad,
    }
}
