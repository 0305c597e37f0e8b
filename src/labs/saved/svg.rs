//! SVG table of power cuts, with one row per crash point, read from left to right.
//!
//! Solid cards are completed steps, a jagged line marks the power cut, and the steps it prevented are hatched. Then
//! follow all possible disk states and the worst result for Ana. Red only repeats what the adjacent text says.

use faultline_model::storage::power_cut::{CrashPoint, Page, Plan, Step};
use yew::prelude::*;

use super::caption::focus;
use super::disks::disks;
use super::strings;
use super::view_model::{RecoveredDisk, recover, without_power_cut, worst};
use crate::viz::avatar::{Expression, face};
use crate::viz::primitives::{RowSelection, crash_mark, selectable_row, server_box, text};

/// Dimensions of one layout, in SVG units.
struct Geometry {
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
    outcome_x: i32,
    /// Font sizes of headings and notes, and of the outcome.
    font_sizes: [i32; 2],
    heads: [&'static str; 3],
}

const WIDE: Geometry = Geometry {
    width: 900,
    height: 560,
    head: 44,
    pitch: 166,
    program: [27, 284, 66],
    disks: [346, 250],
    ana: Some(652),
    outcome_x: 698,
    font_sizes: [17, 18],
    heads: ["The power fails after …", "Possible states after recovery", "What Ana finds"],
};
const NARROW: Geometry = Geometry {
    width: 390,
    height: 362,
    head: 26,
    pitch: 96,
    program: [9, 150, 40],
    disks: [182, 200],
    ana: None,
    outcome_x: 182,
    font_sizes: [13, 14],
    heads: ["The power fails after …", "Possible states after recovery", ""],
};

/// Contents of one row: the number of steps before the power cut, if any, the note below the steps, and the recovered
/// disks, unless they are hidden.
struct Row<'a> {
    cut: Option<usize>,
    note: &'static str,
    recovered: Option<&'a [RecoveredDisk]>,
}

/// Renders the table of power cuts. Rows are clickable if `rows` is given. The outcomes are left out if
/// `is_asking`.
pub fn render(plan: &Plan, cuts: &[CrashPoint], is_narrow: bool, rows: Option<&RowSelection>, is_asking: bool) -> Html {
    let geometry = if is_narrow { &NARROW } else { &WIDE };
    let Geometry { width, height, head, pitch, program, disks, outcome_x, font_sizes, heads, .. } = *geometry;
    let heads = heads.into_iter().zip([program[0], disks[0], outcome_x]).filter(|(name, _)| !name.is_empty());
    let heads = heads.map(|(name, x)| text("start soft", [x, head - 10], font_sizes[0], name));
    let pitch = pitch.min((height - head) / cuts.len().max(1) as i32);
    let focus = focus(plan, cuts).filter(|_| !is_asking);
    let description = if is_asking { strings::ASKING.to_owned() } else { strings::describe(plan, cuts) };
    let row = |(at, cut): (usize, &CrashPoint)| {
        let top = head + pitch * at as i32;
        let recovered = recover(plan, &cut.disks);
        let content = geometry.row(
            plan,
            &Row {
                cut: Some(at + 1),
                note: strings::step(cut.after),
                recovered: (!is_asking).then_some(&recovered[..]),
            },
            top,
            pitch,
        );
        let content = html! {
            <>
                if focus == Some(at) {
                    <rect class="focus" x="3" y={top.to_string()} width={(width - 6).to_string()}
                        height={(pitch - 2).to_string()} rx="6" />
                }
                { content }
            </>
        };
        selectable_row(at, rows, strings::line(plan, cut), [[3, top], [width - 6, pitch - 2]], content)
    };
    html! {
        <svg class="people-picture crash-picture" role={if rows.is_some() { "group" } else { "img" }}
            aria-label={description} viewBox={format!("0 0 {width} {height}")}>
            if cuts.is_empty() {
                { geometry.without_power_cut(plan) }
            } else {
                { for heads }
                { for cuts.iter().enumerate().map(row) }
            }
        </svg>
    }
}

impl Geometry {
    fn row(&self, plan: &Plan, row: &Row, top: i32, pitch: i32) -> Html {
        let [note, _] = self.font_sizes;
        let y = top + (pitch - note - 4) / 2;
        let [x, max_width, step_max] = self.program;
        let step = step_max.min(max_width / plan.steps.len() as i32);
        let size = [step * plan.steps.len() as i32, step * 21 / 20];
        let height = pitch - note - if self.ana.is_some() { 12 } else { 20 };
        html! {
            <>
                <path class="cable" d={format!("M{} {y}H{}", x + size[0], self.ana.unwrap_or(self.disks[0]))} />
                { program(plan, row.cut, [x, y], size) }
                { text("start soft", [x, y + size[1] / 2 + note + 2], note, row.note) }
                if let Some(recovered) = row.recovered {
                    <g class="later">
                        { disks(recovered, [self.disks[0], y], [self.disks[1], height]) }
                        { self.outcome(recovered, y, height) }
                    </g>
                } else {
                    { text("soft halo", [self.disks[0] + note, y + note * 2 / 3], note * 2, "?") }
                }
            </>
        }
    }

    /// Renders the outcome for Ana, with the pages of the worst disk if a guarantee is violated.
    fn outcome(&self, recovered: &[RecoveredDisk], y: i32, height: i32) -> Html {
        let [_, font_size] = self.font_sizes;
        let worst = worst(recovered);
        let (class, mood) =
            if worst.is_some() { ("start bad", Expression::Bad) } else { ("start good", Expression::Good) };
        let outcome_at = |y: i32| {
            text(
                class,
                [self.outcome_x, y],
                font_size,
                strings::outcome(&mut recovered.iter().map(|recovered| recovered.result)),
            )
        };
        let Some(ana) = self.ana else { return outcome_at(y + height / 2 + font_size + 4) };
        let size = 40.min(height * 5 / 9);
        let page = |(at, page): (i32, &Page)| {
            let position = [self.outcome_x + size / 2 + at * (size + 6), y - size * 5 / 8];
            html! { <g key={at}>{ page_card(*page, position, size) }</g> }
        };
        html! {
            <>
                <g class={classes!("person", "ana", mood.class())} transform={format!("translate({ana} {y})")}>
                    <g transform={format!("scale(.{})", height.min(80))}>{ face(0, mood) }</g>
                </g>
                { for (0..).zip(worst.map_or(&[][..], |worst| &worst.pages)).map(page) }
                { outcome_at(if worst.is_some() { y + font_size * 4 / 3 } else { y + font_size / 3 }) }
            </>
        }
    }

    /// Renders the single row without a power cut, and the legend of the steps.
    fn without_power_cut(&self, plan: &Plan) -> Html {
        let mut legend_steps: Vec<Step> = Vec::new();
        for step in &plan.steps {
            if !legend_steps.iter().any(|other| strings::legend(*other) == strings::legend(*step)) {
                legend_steps.push(*step);
            }
        }
        let across = self.width / legend_steps.len() as i32;
        let entry = |(at, step): (i32, &Step)| {
            let middle = across * at + across / 2;
            let (position, label_at, size, class) = match self.ana {
                Some(_) => ([middle, 350], [middle, 420], 72, ""),
                None => ([44, 150 + 46 * at], [82, 155 + 46 * at], 38, "start"),
            };
            let label = text(class, label_at, self.font_sizes[1], strings::legend(*step));
            html! { <g key={at}>{ icon(*step, position, size, true) }{ label }</g> }
        };
        let recovered = [without_power_cut(plan)];
        let row = Row { cut: None, note: strings::NO_POWER_CUT, recovered: Some(&recovered) };
        html! {
            <>
                { self.row(plan, &row, self.head, self.pitch) }
                <g class="meaning">{ for (0..).zip(&legend_steps).map(entry) }</g>
            </>
        }
    }
}

/// Renders the steps, marking the power cut after `cut` of them.
fn program(plan: &Plan, cut: Option<usize>, [x, y]: [i32; 2], size: [i32; 2]) -> Html {
    let step = size[0] / plan.steps.len() as i32;
    let card = |(at, instruction): (usize, &Step)| {
        let position = [x + step * at as i32 + step / 2, y];
        html! { <g key={at}>{ icon(*instruction, position, step * 7 / 10, cut.is_none_or(|cut| at < cut)) }</g> }
    };
    // A power cut after the last step is drawn at the right edge.
    let crash_mark = cut.map(|cut| crash_mark([x + step * cut as i32, y], [x + size[0], size[1]]));
    html! {
        <g class="server">
            { server_box([x + size[0] / 2, y], size) }
            { for plan.steps.iter().enumerate().map(card) }
            { crash_mark.unwrap_or_default() }
        </g>
    }
}

/// Renders a step's icon of the given size, centred on a point. The acknowledgement is round.
fn icon(step: Step, [x, y]: [i32; 2], size: i32, is_done: bool) -> Html {
    let scaled = |percent: i32| size * percent / 100;
    let card = |class: &'static str| {
        let [at, size] = [-size / 2, size].map(|n| n.to_string());
        html! { <rect {class} x={at.clone()} y={at} width={size.clone()} height={size} rx="3" /> }
    };
    let path = |points: &[(char, i32, i32)]| -> String {
        points.iter().map(|(command, x, y)| format!("{command}{} {}", scaled(*x), scaled(*y))).collect()
    };
    let lines = match step {
        Step::Log => {
            path(&[('M', -26, -20), ('L', 26, -20), ('M', -26, 0), ('L', 26, 0), ('M', -26, 20), ('L', 8, 20)])
        }
        // An arrow pointing down to the disk.
        Step::ForceLog | Step::ForcePages => path(&[
            ('M', 0, -28),
            ('L', 0, 12),
            ('M', -15, -3),
            ('L', 0, 12),
            ('L', 15, -3),
            ('M', -26, 28),
            ('L', 26, 28),
        ]),
        Step::Clear => path(&[('M', -20, -20), ('L', 20, 20), ('M', 20, -20), ('L', -20, 20)]),
        Step::Tell => path(&[('M', -19, 2), ('L', -5, 16), ('L', 21, -15)]),
        // A sheet with a folded corner.
        Step::Pages => path(&[
            ('M', 6, -30),
            ('L', -22, -30),
            ('L', -22, 30),
            ('L', 22, 30),
            ('L', 22, -14),
            ('L', 6, -30),
            ('L', 6, -14),
            ('L', 22, -14),
        ]),
    };
    let (class, symbol) = match step {
        _ if !is_done => ("", card("free")),
        Step::Tell => ("word saved", html! { <><circle r={scaled(46).to_string()} /><path d={lines} /></> }),
        _ => ("value", html! { <>{ card("") }<path class="written" d={lines} /></> }),
    };
    html! { <g {class} transform={format!("translate({x} {y})")}>{ symbol }</g> }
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
            { text("", [0, size / 7], size * 9 / 20, strings::page(page)) }
        </g>
    }
}
