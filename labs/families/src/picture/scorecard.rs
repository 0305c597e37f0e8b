//! The scorecard: a column for each case, and a row for each design. It is drawn beside the lanes, or else is a table.

use faultline_ui::widgets::dynamic_text;
use faultline_viz::shapes::{SMALL, Tone, chip, pressable, stroke, text};
use yew::prelude::*;

use super::geometry::{HEIGHT, SCORECARD_WIDTH, middle};
use super::words;
use crate::run::FAMILIES;
use crate::run::score::{Grade, Score};
use crate::settings::cases::{CASES, Case};
use crate::strings::family;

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
    pub fn view(&self) -> Html {
        let hint = match (&self.on_run, self.current) {
            (None, _) => "",
            (_, None) => "Other runs: press one to play it",
            _ => "Press a column to run it",
        };
        html! {
            <g class="scorecard">
                { stroke("thin", format!("M{SCORECARD_WIDTH} 0V{HEIGHT}"), Tone::Plain) }
                { text("soft", [SCORECARD_WIDTH / 2, 315], SMALL, hint) }
                { for CASES.map(|case| self.column(case)) }
            </g>
        }
    }

    fn column(&self, case: Case) -> Html {
        let is_current = self.current == Some(case);
        let x = 28 + case as i32 * 99 / 2;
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

    /// Renders the same as a table, for a picture that has no room for it. Without scores, it only chooses the case.
    pub fn table(&self, has_scores: bool) -> Html {
        let row = |(index, design)| {
            html! { <tr><th scope="row">{ family(design) }</th>{ for CASES.map(|case| self.table_cell(case, index)) }</tr> }
        };
        html! {
            <table class="score-table whole-row" aria-label="Scorecard">
                <thead><tr><td></td>{ for CASES.map(|case| self.table_heading(case)) }</tr></thead>
                <tbody hidden={!has_scores}>{ for FAMILIES.into_iter().enumerate().map(row) }</tbody>
            </table>
        }
    }

    fn table_heading(&self, case: Case) -> Html {
        let name = words::case(case).replace('\n', " ");
        let Some(on_run) = &self.on_run else { return html! { <th scope="col">{ name }</th> } };

        let is_current = (self.current == Some(case)).to_string();
        let onclick = on_run.reform(move |_| case);
        html! { <th scope="col"><button type="button" aria-pressed={is_current} {onclick}>{ name }</button></th> }
    }

    fn table_cell(&self, case: Case, row: usize) -> Html {
        let Some(scores) = &self.columns[case as usize] else { return html! { <td>{ "?" }</td> } };
        let class = match scores[row].grade {
            Grade::Good => "good",
            Grade::Cost => "cost",
            Grade::Harm => "harm",
        };
        html! { <td {class}>{ dynamic_text(scores[row].text.clone()) }</td> }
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
