//! Draws how many servers share the gravest belief, and how the beliefs have changed beside what was true.

use std::ops::RangeInclusive;

use faultline_model::units::tick::Tick;
use faultline_platform::format::seconds;
use faultline_ui::memo::memo;
use faultline_viz::shapes::{SMALL, Tone, chip, lines, rect, rounded_rect, text};
use yew::prelude::*;

use super::captions::{own_doubts, tally_words};
use super::focus::Focus;
use super::tone_of;
use crate::run::observations::{WatchVerdict, name};

const N_COLUMNS: i32 = 14;
/// From the bottom of a column up, so that the spread of a rumour reads as a curve.
const STACK: [WatchVerdict; 4] =
    [WatchVerdict::FalsePositive, WatchVerdict::Dead, WatchVerdict::Suspected, WatchVerdict::Alive];
/// Below this height, the servers that share a belief share one bar.
const CELL_HEIGHT_MIN: i32 = 7;

/// The beliefs at one time.
#[derive(PartialEq)]
struct Column {
    /// In the order of [`STACK`].
    counts: [i32; 4],
    is_subject_down: bool,
}

/// The area of the columns.
#[derive(Clone, Copy, PartialEq)]
struct Grid {
    left: i32,
    bottom: i32,
    column_width: i32,
    height: i32,
    n_rows: i32,
}

pub fn tally(focus: Focus, is_narrow: bool) -> Html {
    let tally = focus.tally();
    let [count, belief] = tally_words(tally, focus.subject);
    let is_wrong = tally.verdict == WatchVerdict::FalsePositive;
    let words = TallyWords { count, belief, is_wrong, doubts: own_doubts(focus).unwrap_or_default() };
    let n_rows = i32::from(focus.record.protocol.n) - 1;
    if is_narrow { below_ring(focus, words, n_rows) } else { beside_ring(focus, words, n_rows) }
}

/// What the tally says: `3 of 5`, `suspect D`, and what the subject itself doubts.
struct TallyWords {
    count: String,
    belief: String,
    is_wrong: bool,
    doubts: String,
}

fn below_ring(focus: Focus, TallyWords { count, belief, is_wrong, doubts }: TallyWords, n_rows: i32) -> Html {
    let class = if is_wrong { "start red" } else { "start" };
    let [start, end] = window(focus);
    let grid = Grid { left: 168, bottom: 296, column_width: 13, height: 50, n_rows };
    html! {
        <g class="tally">
            { rounded_rect(Tone::Paper, [0, 241], [358, 59], 6) }
            { text(class, [7, 258], 14, format!("{count} {belief}")) }
            { text(class, [7, 275], SMALL, if is_wrong { "false positive".to_owned() } else { format!("From {start} to {end} →") }) }
            { note([7, 292], doubts) }
            { memo((grid, columns(focus)), |(grid, columns)| history(*grid, columns)) }
        </g>
    }
}

fn beside_ring(focus: Focus, TallyWords { count, belief, is_wrong, doubts }: TallyWords, n_rows: i32) -> Html {
    let class = if is_wrong { "red" } else { "" };
    let [start, end] = window(focus);
    let grid = Grid { left: 489, bottom: 254, column_width: 13, height: 100, n_rows };
    let chart = memo((grid, columns(focus)), |(grid, columns)| {
        html! { <g>{ history(*grid, columns) }{ truth(*grid, columns) }</g> }
    });

    html! {
        <g class="tally">
            { rounded_rect(Tone::Paper, [478, 8], [202, 304], 6) }
            { text(class, [579, 44], 28, count) }
            { text(class, [579, 65], 15, belief) }
            <g>{ for is_wrong.then(|| chip([579, 85], [104, 20], Tone::Red, 13, "false positive")) }</g>
            { text("", [579, 115], 13, doubts) }
            { note([489, 134], "Count of each belief over time".to_owned()) }
            { note([489, 149], start) }
            { text("end soft", [668, 149], SMALL, end) }
            { note([489, 274], format!("What {} was really doing", name(focus.subject))) }
            { chart }
        </g>
    }
}

fn note(start: [i32; 2], label: String) -> Html {
    html! { <g class={Tone::Ghost.class()}>{ text("start toned", start, SMALL, label) }</g> }
}

/// Returns the length of a column in microseconds, and the numbers of the columns that are drawn, counted from 1.
fn spans(focus: Focus) -> (u64, RangeInclusive<u64>) {
    let span = focus.record.protocol.interval.0 / 2;
    let last = focus.at.0.div_ceil(span).max(1);
    (span, last.saturating_sub(N_COLUMNS as u64) + 1..=last)
}

/// Returns the times at the two ends of the grid.
fn window(focus: Focus) -> [String; 2] {
    let (span, drawn) = spans(focus);
    let n_before = drawn.start() - 1;
    [n_before, n_before + N_COLUMNS as u64].map(|n_columns| seconds(Tick(n_columns * span), 1))
}

/// Returns the beliefs at the end of each half interval. The last column is the present.
fn columns(focus: Focus) -> Vec<Column> {
    let (span, drawn) = spans(focus);
    let column = |nth: u64| {
        let then = focus.moved_to(Tick(nth * span).min(focus.at));
        Column { counts: STACK.map(|verdict| then.count(verdict) as i32), is_subject_down: then.is_subject_down() }
    };
    drawn.map(column).collect()
}

fn history(grid: Grid, columns: &[Column]) -> Html {
    let mut cells = Vec::new();
    for index in 0..N_COLUMNS {
        let counts = columns.get(index as usize).map_or([0; 4], |column| column.counts);
        let empty = grid.n_rows - counts.iter().sum::<i32>();
        let mut row = 0;
        for (tone, count) in STACK.map(tone_of).into_iter().zip(counts).chain([(Tone::Well, empty)]) {
            let step = if grid.height / grid.n_rows >= CELL_HEIGHT_MIN { 1 } else { count.max(1) };
            cells.extend((0..count / step).map(|nth| cell(grid, index, row + nth * step, step, tone)));
            row += count;
        }
    }
    html! { <g>{ for cells }</g> }
}

fn cell(grid: Grid, column: i32, row: i32, n_rows: i32, tone: Tone) -> Html {
    let [bottom, top] = [row, row + n_rows].map(|row| grid.bottom - row * grid.height / grid.n_rows);
    rounded_rect(
        tone,
        [grid.left + column * grid.column_width, top],
        [grid.column_width - 3, (bottom - top - 3).max(1)],
        1,
    )
}

/// Draws when the subject was running, under the columns.
fn truth(grid: Grid, columns: &[Column]) -> Html {
    let mut spans = vec![rect(Tone::Well, [grid.left, 281], [N_COLUMNS * grid.column_width - 3, 22])];
    let mut left = grid.left;
    for span in columns.chunk_by(|one, other| one.is_subject_down == other.is_subject_down) {
        let width = span.len() as i32 * grid.column_width - 3;
        let (tone, label) = if span[0].is_subject_down { (Tone::Solid, "crashed") } else { (Tone::Wash, "running") };
        let label = lines("toned", [left + width / 2, 292], SMALL, if span.len() < 4 { "" } else { label });
        spans.push(html! { <g class={tone.class()}>{ rect(tone, [left, 281], [width, 22]) }{ label }</g> });
        left += width + 3;
    }
    html! { <g>{ for spans }</g> }
}
