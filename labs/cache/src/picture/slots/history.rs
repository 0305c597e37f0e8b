//! The latest operations: with their response times, or under two policies side by side. The wide picture lists them
//! in a panel on its right, and the narrow one in a strip at its bottom.

use faultline_model::topics::caching::cache_aside::{Read, Step};
use faultline_model::units::tick::Tick;
use faultline_viz::shapes::{SMALL, Tone, chip, lines, rect, rounded_rect, text};
use yew::prelude::*;

use super::art::art;
use super::{SlotsScene, wording};
use crate::run::slots::{Outcome, Score, SlotsMoment};
use crate::strings::policy_name;

/// The most entries that fit beside a policy's results.
const N_ENTRIES_MAX: usize = 3;
/// The distance between two operations in the strip.
const STRIP_PITCH: i32 = 36;

pub fn history(SlotsScene { moment, options, .. }: &SlotsScene) -> Html {
    let paper = || rounded_rect(Tone::Paper, [482, 10], [198, 301], 6);
    match (options.is_narrow, options.compares) {
        (false, false) => html! { <>{ paper() }{ response_times(*moment) }</> },
        (false, true) => html! { <>{ paper() }{ compared_columns(*moment) }</> },
        (true, false) => strip(*moment),
        (true, true) => compared_strips(*moment),
    }
}

/// Returns the last `n` finished operations, numbered from 0.
fn latest(moment: SlotsMoment<'_>, n: usize) -> impl Iterator<Item = (i32, &Step)> {
    let steps = moment.finished();
    (0..).zip(&steps[steps.len().saturating_sub(n)..])
}

/// Renders the version that an operation read or wrote.
fn icon(moment: SlotsMoment, step: &Step, centre: [i32; 2], scale: i32) -> Html {
    let version = step.read.map_or(step.versions[step.key as usize], |read| read.version);
    art(moment.run, step.key, version, centre, scale)
}

fn result_chip(step: &Step, centre: [i32; 2], size: [i32; 2]) -> Html {
    chip(centre, size, step.read.map_or(Tone::Plain, tone), SMALL, wording::short_result(step))
}

fn tone(read: Read) -> Tone {
    match Outcome::of(read) {
        Outcome::Hit => Tone::Pen,
        Outcome::Miss => Tone::Wait,
        Outcome::StaleHit | Outcome::Stampede => Tone::Red,
    }
}

/// Renders "Hits: 2 of 6", once there has been a request.
fn total(moment: SlotsMoment, class: &'static str, position: [i32; 2], font_size: i32) -> Html {
    let Score { n_hits, n_requests } = Score::new(moment.finished());
    let label = if n_requests > 0 { format!("Hits: {n_hits} of {n_requests}") } else { String::new() };
    text(class, position, font_size, label)
}

fn response_times(moment: SlotsMoment) -> Html {
    let row = |(nth, step): (i32, &Step)| {
        let y = 56 + nth * 32;
        html! { <g>{ icon(moment, step, [506, y], 72) }{ response_bar(step, [526, y]) }</g> }
    };
    html! {
        <g>
            { text("start", [494, 31], 14, "Response times") }
            <g>{ for latest(moment, 7).map(row) }</g>
            { total(moment, "start", [494, 300], 15) }
        </g>
    }
}

/// Renders a bar from its left end, one unit long for each millisecond as far as the panel allows.
fn response_bar(step: &Step, [x, y]: [i32; 2]) -> Html {
    let label = wording::timed_result(step);
    let Some(read) = step.read else { return lines("start soft", [x, y], 13, &label) };
    let width = (read.response_time.0 / Tick::MILLISECOND.0).clamp(3, 146) as i32;
    if !read.is_hit {
        return chip([x + width / 2, y], [width, 20], tone(read), SMALL, &label);
    }
    let class = if read.is_stale { "start red" } else { "start pen" };
    html! { <g>{ rect(tone(read), [x, y - 10], [width, 20]) }{ lines(class, [x + 10, y], 13, &label) }</g> }
}

fn compared_columns(moment: SlotsMoment) -> Html {
    const N_ROWS: usize = 9;
    let row_y = |nth: i32| 50 + nth * 23;
    let column = |moment: SlotsMoment, x: i32| {
        let Score { n_hits, n_requests } = Score::new(moment.finished());
        html! {
            <g>
                { text("", [x, 31], 15, policy_name(moment.policy)) }
                <g>{ for latest(moment, N_ROWS).map(|(nth, step)| result_chip(step, [x, row_y(nth)], [62, 18])) }</g>
                { held(moment, [x, 268]) }
                { text("", [x, 300], 14, format!("{n_hits} of {n_requests}")) }
            </g>
        }
    };
    html! {
        <g>
            <g>{ for latest(moment, N_ROWS).map(|(nth, step)| icon(moment, step, [505, row_y(nth)], 60)) }</g>
            { text("start soft", [489, 272], SMALL, if moment.run.n_slots <= N_ENTRIES_MAX { "holds" } else { "" }) }
            { text("start soft", [489, 300], SMALL, "hits") }
            { column(moment, 560) }
            { column(moment.rival(), 638) }
        </g>
    }
}

/// Renders a small copy of a policy's cache around a point, if it fits.
fn held(moment: SlotsMoment, [x, y]: [i32; 2]) -> Html {
    if moment.run.n_slots > N_ENTRIES_MAX {
        return Html::default();
    }
    let entries = moment.finished().last().map_or(&[][..], |step| &step.entries);
    let icons =
        (-1..).zip(entries).map(|(nth, entry)| art(moment.run, entry.key, entry.version, [x + nth * 22, y], 50));
    html! { <g>{ rect(Tone::Plain, [x - 35, y - 10], [70, 20]) }<g>{ for icons }</g></g> }
}

fn strip(moment: SlotsMoment) -> Html {
    let item = |(nth, step): (i32, &Step)| {
        let x = 23 + nth * STRIP_PITCH;
        html! { <g>{ icon(moment, step, [x, 255], 70) }{ result_chip(step, [x, 280], [33, 18]) }</g> }
    };
    html! { <g><g>{ for latest(moment, 7).map(item) }</g>{ total(moment, "end", [353, 284], SMALL) }</g> }
}

fn compared_strips(moment: SlotsMoment) -> Html {
    let has_entries = moment.run.n_slots <= N_ENTRIES_MAX;
    let n_items = if has_entries { 5 } else { 7 };
    let item_x = |nth: i32| 116 + nth * STRIP_PITCH;
    let row = |moment: SlotsMoment, y: i32| {
        let n_hits = Score::new(moment.finished()).n_hits;
        html! {
            <g>
                { lines("start", [4, y], SMALL, &wording::policy_hits(moment.policy, n_hits)) }
                <g>{ for latest(moment, n_items).map(|(nth, step)| result_chip(step, [item_x(nth), y], [33, 18])) }</g>
                { held(moment, [319, y]) }
            </g>
        }
    };
    html! {
        <g>
            <g>{ for latest(moment, n_items).map(|(nth, step)| icon(moment, step, [item_x(nth), 245], 55)) }</g>
            { lines("soft", [319, 246], SMALL, if has_entries { "holds" } else { "" }) }
            { row(moment, 266) }
            { row(moment.rival(), 288) }
        </g>
    }
}
