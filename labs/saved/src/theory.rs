//! The main idea of the crash recovery lab, with a figure of where the change is after each step.

use faultline_lab_kit::sections::theory::{self, Chapter};
use faultline_model::topics::storage::power_cut::{self, Block, CrashPoint, Disk, Plan, RecoveryResult};
use faultline_viz::shapes::{self, SMALL, Tone, chip, text};
use yew::prelude::*;

use super::settings::SavedConfig;
use super::strings;

const TITLE: &str = "Log first, then overwrite";
const PARAGRAPHS: [&str; 3] = [
    "A disk writes several pages in any order, so a power cut can tear a change. This lab assumes that one page is written \
     atomically. A real disk promises that only for a sector.",
    "*Write-ahead logging* puts the whole change in a log, and calls [fsync](term:fsync), before it overwrites any page. \
     The log is cleared only once the pages are on disk too.",
    "From that first fsync on, the disk always holds one complete copy of the change. So that is the earliest moment at \
     which the program may acknowledge it.",
];
const NOTE: &str = "This is redo logging. Many databases also keep undo information, so that they can write the pages of a \
    transaction that has not committed yet.";
const ROWS: [&str; 3] =
    ["Is the whole change in the log on disk?", "Is it in the data pages on disk?", "Is it there after recovery?"];

/// Answers each question of [`ROWS`] for a power cut: "yes" or "no" if all its disk states agree, and else "maybe".
fn answers(plan: &Plan, cut: &CrashPoint) -> [&'static str; 3] {
    let answer = |holds: &dyn Fn(Disk) -> bool| match cut.disks.iter().filter(|disk| holds(**disk)).count() {
        0 => "no",
        n if n == cut.disks.len() => "yes",
        _ => "maybe",
    };
    let has_whole_log = |disk: Disk| Block::all(plan.n_pages).all(|block| !block.is_log() || disk.has(block));
    let has_all_data = |disk: Disk| Block::all(plan.n_pages).all(|block| block.is_log() || disk.has(block));
    [answer(&has_whole_log), answer(&has_all_data), answer(&|disk| disk.recovery_result(plan) == RecoveryResult::New)]
}

pub fn main_idea(is_narrow: bool) -> Html {
    let paragraphs = PARAGRAPHS.map(str::to_owned).to_vec();
    theory::main_idea(Chapter { part: "", title: TITLE, paragraphs, figure: figure(is_narrow), note: html! { NOTE } })
}

/// Draws a column for each step of the safe order.
fn figure(is_narrow: bool) -> Html {
    let plan = SavedConfig::default().plan();
    let crash_points = power_cut::crash_points(&plan);
    let pitch = if is_narrow { 52 } else { 92 };
    let font_size = if is_narrow { SMALL } else { 14 };

    let content = html! {
        <>
            { text("start", [2, 16], font_size, "The power fails after …") }
            { for (0..).zip(ROWS).map(|(row, question)| text("start", [2, row_top(row)], font_size, question)) }
            { for (0..).zip(&crash_points).map(|(nth, cut)| column(&plan, cut, nth, pitch, font_size)) }
        </>
    };

    let sentences: Vec<String> = crash_points.iter().map(|cut| describe(&plan, cut)).collect();
    let description = format!("Where the change is. {}", sentences.join(" "));
    shapes::inert_picture([pitch * crash_points.len() as i32, 240], description, content)
}

fn row_top(row: i32) -> i32 {
    90 + 56 * row
}

/// Draws a step, with the answers for a power cut after it.
fn column(plan: &Plan, cut: &CrashPoint, nth: i32, pitch: i32, font_size: i32) -> Html {
    let x = pitch * nth + pitch / 2;
    let name = strings::step_card(cut.after).replace(' ', "\n");
    let cells = (0..).zip(answers(plan, cut)).map(|(row, answer)| {
        let tone = match answer {
            "yes" => Tone::Pen,
            "no" => Tone::Ghost,
            _ => Tone::Lit,
        };
        chip([x, row_top(row) + 20], [pitch - 4, 26], tone, font_size, answer)
    });

    html! {
        <g>
            { chip([x, 44], [pitch - 4, 38], Tone::Wash, font_size, &name) }
            { for cells }
        </g>
    }
}

fn describe(plan: &Plan, cut: &CrashPoint) -> String {
    let step = strings::step(cut.after);
    let [log, pages, recovered] = answers(plan, cut);
    format!("After “{step}”: in the log, {log}; in the pages, {pages}; after recovery, {recovered}.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn from_the_first_fsync_on_the_disk_holds_a_complete_copy() {
        let plan = SavedConfig::default().plan();
        let columns: Vec<String> =
            power_cut::crash_points(&plan).iter().map(|cut| answers(&plan, cut).join(" ")).collect();
        let expected = ["maybe no maybe", "yes no yes", "yes no yes", "yes maybe yes", "yes yes yes", "maybe yes yes"];
        assert_eq!(columns, expected);
    }
}
