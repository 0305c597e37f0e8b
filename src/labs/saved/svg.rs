//! SVG table of power cuts, with one row per crash point, read from left to right.
//!
//! Solid cards are completed steps, a jagged line marks the power cut, and the steps it prevented are hatched. Then
//! follow all possible disk states and the worst result for Ana. Red only repeats what the adjacent text says.

use faultline_model::storage::power_cut::{Cut, Page, Plan, Step};
use yew::prelude::*;

use super::disks::disks;
use super::strings;
use super::view_model::{Found, found, found_without_cut, worst};
use crate::viz::avatar::{Mood, face};
use crate::viz::primitives::{Rows, machine, pressable, tear, text};

/// Dimensions of one layout, in SVG units.
struct Frame {
    width: i32,
    height: i32,
    /// Height of the header. `pitch` is the maximum distance between rows.
    head: i32,
    pitch: i32,
    /// The list of steps: left edge, maximum width and maximum distance between steps.
    program: [i32; 3],
    /// Left edge and total width of the disk states.
    disks: [i32; 2],
    /// X coordinate of Ana's centre. If she does not fit, the outcome goes below the disks.
    ana: Option<i32>,
    /// Left edge of the outcome.
    finding: i32,
    /// Font sizes of headings and notes, and of the outcome.
    letters: [i32; 2],
    heads: [&'static str; 3],
}

const WIDE: Frame = Frame {
    width: 900,
    height: 584,
    head: 44,
    pitch: 166,
    program: [27, 284, 66],
    disks: [346, 250],
    ana: Some(652),
    finding: 698,
    letters: [17, 18],
    heads: ["The power fails", "Each possible disk, restarted", "What Ana finds"],
};
const NARROW: Frame = Frame {
    width: 390,
    height: 424,
    head: 28,
    pitch: 96,
    program: [9, 150, 40],
    disks: [182, 200],
    ana: None,
    finding: 182,
    letters: [13, 14],
    heads: ["The power fails", "Each disk, restarted", ""],
};

/// Contents of one row: the number of steps before the power cut, if any, the note below the steps, and the recovered
/// disks.
struct Row<'a> {
    cut: Option<usize>,
    note: &'static str,
    found: &'a [Found],
}

/// Renders the table of power cuts. Rows are clickable if `rows` is given.
pub fn drawing(plan: &Plan, cuts: &[Cut], is_narrow: bool, rows: Option<&Rows>) -> Html {
    let frame = if is_narrow { &NARROW } else { &WIDE };
    let Frame { width, height, head, pitch, program, disks, finding, letters, heads, .. } = *frame;
    let heads = heads.into_iter().zip([program[0], disks[0], finding]).filter(|(name, _)| !name.is_empty());
    let heads = heads.map(|(name, x)| text("start soft", [x, head - 10], letters[0], name));
    let pitch = pitch.min((height - head) / cuts.len().max(1) as i32);
    let row = |(at, cut): (usize, &Cut)| {
        let top = head + pitch * at as i32;
        let found = found(plan, &cut.disks);
        let parts =
            frame.row(plan, &Row { cut: Some(at + 1), note: strings::step(cut.after), found: &found }, top, pitch);
        pressable(at, rows, strings::line(plan, cut), [[3, top], [width - 6, pitch - 2]], parts)
    };
    html! {
        <svg class="people-picture crash-picture" role={if rows.is_some() { "group" } else { "img" }}
            aria-label={strings::picture(plan, cuts)} viewBox={format!("0 0 {width} {height}")}>
            if cuts.is_empty() {
                { frame.calm(plan) }
            } else {
                { for heads }
                { for cuts.iter().enumerate().map(row) }
            }
        </svg>
    }
}

impl Frame {
    fn row(&self, plan: &Plan, row: &Row, top: i32, pitch: i32) -> Html {
        let [note, _] = self.letters;
        let y = top + (pitch - note - 4) / 2;
        let [x, room, step_max] = self.program;
        let step = step_max.min(room / plan.steps.len() as i32);
        let size = [step * plan.steps.len() as i32, step * 21 / 20];
        let height = pitch - note - if self.ana.is_some() { 12 } else { 20 };
        html! {
            <>
                <path class="cable" d={format!("M{} {y}H{}", x + size[0], self.ana.unwrap_or(self.disks[0]))} />
                { program(plan, row.cut, [x, y], size) }
                { text("start soft", [x, y + size[1] / 2 + note + 2], note, row.note) }
                <g class="later">
                    { disks(row.found, [self.disks[0], y], [self.disks[1], height]) }
                    { self.finding(row.found, y, height) }
                </g>
            </>
        }
    }

    /// Renders the outcome for Ana, with the pages of the worst disk if a guarantee is violated.
    fn finding(&self, found: &[Found], y: i32, height: i32) -> Html {
        let [_, letter] = self.letters;
        let worst = worst(found);
        let (class, mood) = if worst.is_some() { ("start bad", Mood::Bad) } else { ("start good", Mood::Good) };
        let outcome_at = |y: i32| {
            text(class, [self.finding, y], letter, strings::outcome(&mut found.iter().map(|found| found.fate)))
        };
        let Some(ana) = self.ana else { return outcome_at(y + height / 2 + letter + 4) };
        let size = 40.min(height * 5 / 9);
        let page = |(at, page): (i32, &Page)| {
            let place = [self.finding + size / 2 + at * (size + 6), y - size * 5 / 8];
            html! { <g key={at}>{ page_card(*page, place, size) }</g> }
        };
        html! {
            <>
                <g class={classes!("person", "ana", mood.class())} transform={format!("translate({ana} {y})")}>
                    <g transform={format!("scale(.{})", height.min(80))}>{ face(0, mood) }</g>
                </g>
                { for (0..).zip(worst.map_or(&[][..], |worst| &worst.pages)).map(page) }
                { outcome_at(if worst.is_some() { y + letter * 4 / 3 } else { y + letter / 3 }) }
            </>
        }
    }

    /// Renders the single row without a power cut, and the legend of the steps.
    fn calm(&self, plan: &Plan) -> Html {
        let mut shown: Vec<Step> = Vec::new();
        for step in &plan.steps {
            if !shown.iter().any(|other| strings::meaning(*other) == strings::meaning(*step)) {
                shown.push(*step);
            }
        }
        let across = self.width / shown.len() as i32;
        let part = |(at, step): (i32, &Step)| {
            let middle = across * at + across / 2;
            let (place, label_at, size, class) = match self.ana {
                Some(_) => ([middle, 350], [middle, 420], 72, ""),
                None => ([44, 170 + 50 * at], [82, 175 + 50 * at], 38, "start"),
            };
            let label = text(class, label_at, self.letters[1], strings::meaning(*step));
            html! { <g key={at}>{ icon(*step, place, size, true) }{ label }</g> }
        };
        let row = Row { cut: None, note: strings::CALM, found: &[found_without_cut(plan)] };
        html! {
            <>
                { self.row(plan, &row, self.head, self.pitch) }
                <g class="meaning">{ for (0..).zip(&shown).map(part) }</g>
            </>
        }
    }
}

/// Renders the steps, marking the power cut after `cut` of them.
fn program(plan: &Plan, cut: Option<usize>, [x, y]: [i32; 2], size: [i32; 2]) -> Html {
    let step = size[0] / plan.steps.len() as i32;
    let card = |(at, instruction): (usize, &Step)| {
        let place = [x + step * at as i32 + step / 2, y];
        html! { <g key={at}>{ icon(*instruction, place, step * 7 / 10, cut.is_none_or(|cut| at < cut)) }</g> }
    };
    // A power cut after the last step is drawn at the right edge.
    let torn = cut.map(|cut| tear([x + step * cut as i32, y], [x + size[0], size[1]]));
    html! {
        <g class="server">
            { machine([x + size[0] / 2, y], size) }
            { for plan.steps.iter().enumerate().map(card) }
            { torn.unwrap_or_default() }
        </g>
    }
}

/// Renders a step's icon of the given size, centred on a point. The acknowledgement is round.
fn icon(step: Step, [x, y]: [i32; 2], size: i32, is_done: bool) -> Html {
    let part = |percent: i32| size * percent / 100;
    let card = |class: &'static str| {
        let [at, size] = [-size / 2, size].map(|n| n.to_string());
        html! { <rect {class} x={at.clone()} y={at} width={size.clone()} height={size} rx="3" /> }
    };
    let drawn = |points: &[(char, i32, i32)]| -> String {
        points.iter().map(|(letter, x, y)| format!("{letter}{} {}", part(*x), part(*y))).collect()
    };
    let lines = match step {
        Step::Log => {
            drawn(&[('M', -26, -20), ('L', 26, -20), ('M', -26, 0), ('L', 26, 0), ('M', -26, 20), ('L', 8, 20)])
        }
        // An arrow pointing down to the disk.
        Step::ForceLog | Step::ForcePages => drawn(&[
            ('M', 0, -28),
            ('L', 0, 12),
            ('M', -15, -3),
            ('L', 0, 12),
            ('L', 15, -3),
            ('M', -26, 28),
            ('L', 26, 28),
        ]),
        Step::Clear => drawn(&[('M', -20, -20), ('L', 20, 20), ('M', 20, -20), ('L', -20, 20)]),
        Step::Tell => drawn(&[('M', -19, 2), ('L', -5, 16), ('L', 21, -15)]),
        Step::Pages => String::new(),
    };
    let (class, shown) = match step {
        _ if !is_done => ("", card("free")),
        Step::Tell => ("word saved", html! { <><circle r={part(46).to_string()} /><path d={lines} /></> }),
        Step::Pages => {
            let letter = part(55).max(13);
            ("value", html! { <>{ card("") }{ text("", [0, letter * 7 / 20], letter, "2") }</> })
        }
        _ => ("value", html! { <>{ card("") }<path class="written" d={lines} /></> }),
    };
    html! { <g {class} transform={format!("translate({x} {y})")}>{ shown }</g> }
}

/// Renders a page after recovery.
fn page_card(page: Page, [x, y]: [i32; 2], size: i32) -> Html {
    let class = match page {
        Page::New => "value",
        Page::Old => "value old",
        Page::Garbage => "value failed",
    };
    let [at, side] = [-size / 2, size].map(|n| n.to_string());
    html! {
        <g {class} transform={format!("translate({x} {y})")}>
            <rect x={at.clone()} y={at} width={side.clone()} height={side} rx="3" />
            { text("", [0, size / 5], size * 11 / 20, strings::page(page)) }
        </g>
    }
}
