//! SVG table of two-phase commit runs: one row per crash point, showing the coordinator's steps and each participant's
//! final state.
//!
//! A solid card is committed, an empty one is aborted, and a dashed one with a question mark is blocked, so no state is
//! conveyed by colour alone.

use faultline_model::two_phase_commit::{CommitRun, Plan, STEPS, Step, TxnState};
use yew::prelude::*;

use super::strings;
use crate::viz::primitives::{crash_mark, server_box, text};

/// Dimensions of one layout, in SVG units.
struct Geometry {
    width: i32,
    height: i32,
    /// Height of the header. `pitch` is the distance between rows.
    head: i32,
    pitch: i32,
    /// X coordinates of the centres of the coordinator and both banks, and of the start of the outcome label.
    columns: [i32; 4],
    /// Width and height of the coordinator's box. `bank` is the same for a bank.
    coordinator: [i32; 2],
    bank: [i32; 2],
    /// Distance between steps. `mark` is the size of a step's symbol.
    step: i32,
    mark: i32,
    /// Font sizes of headings, step symbols and outcomes.
    font_sizes: [i32; 3],
    heads: [&'static str; 3],
}

const WIDE: Geometry = Geometry {
    width: 900,
    height: 584,
    head: 44,
    pitch: 90,
    columns: [172, 450, 640, 745],
    coordinator: [290, 60],
    bank: [130, 60],
    step: 55,
    mark: 38,
    font_sizes: [17, 17, 22],
    heads: ["The coordinator", "Ana’s bank A", "The shop’s bank B"],
};
const NARROW: Geometry = Geometry {
    width: 390,
    height: 424,
    head: 28,
    pitch: 66,
    columns: [88, 211, 281, 321],
    coordinator: [158, 42],
    bank: [58, 42],
    step: 30,
    mark: 25,
    font_sizes: [13, 13, 14],
    heads: ["The coordinator", "Bank A", "Bank B"],
};

/// Renders the table of runs.
pub fn render(plan: &Plan, runs: &[CommitRun], is_narrow: bool) -> Html {
    let geometry = if is_narrow { &NARROW } else { &WIDE };
    let Geometry { width, height, head, columns, coordinator, bank, font_sizes, heads, .. } = *geometry;
    let starts = [coordinator[0], bank[0], bank[0]].into_iter().zip(columns);
    let heads = heads.into_iter().zip(starts);
    html! {
        <svg class="people-picture crash-picture" role="img" aria-label={strings::describe(runs)}
            viewBox={format!("0 0 {width} {height}")}>
            { for heads.map(|(name, (size, at))| text("start soft", [at - size / 2, head - 10], font_sizes[0], name)) }
            { for runs.iter().enumerate().map(|(at, run)| geometry.row(plan, run, at)) }
            { if runs.len() == 1 { geometry.legend() } else { Html::default() } }
        </svg>
    }
}

impl Geometry {
    fn row(&self, plan: &Plan, run: &CommitRun, at: usize) -> Html {
        let y = self.head + self.pitch * at as i32 + self.coordinator[1] / 2 + 6;
        let [coordinator, a, b, outcome_x] = self.columns;
        let class = if run.is_atomic() && !run.has_waiting() { "start good" } else { "start bad" };
        let baseline = y + self.font_sizes[2] / 3;
        let has_refused = plan.has_refusal && run.crash.is_none_or(|at| at > 1);
        html! {
            <g key={at} class={format!("row{at}")}>
                <path class="cable" d={format!("M{coordinator} {y}H{b}")} />
                { self.coordinator(run, [coordinator, y]) }
                <g class="later">
                    { self.bank(run.fates[0], ["−80", ""], [a, y]) }
                    { self.bank(run.fates[1], ["+80", if has_refused { "no" } else { "" }], [b, y]) }
                    { text(class, [outcome_x, baseline], self.font_sizes[2], strings::outcome(run)) }
                </g>
            </g>
        }
    }

    /// Renders the coordinator's completed steps and its crash point.
    fn coordinator(&self, run: &CommitRun, [x, y]: [i32; 2]) -> Html {
        let [width, height] = self.coordinator;
        let n_done = run.crash.unwrap_or(STEPS.len());
        let position = |at: usize| x - 2 * self.step + at as i32 * self.step;
        let mark = |(at, step): (usize, Step)| self.mark(step, [position(at), y], self.mark, at < n_done);
        let crash_mark = run.crash.map(|at| crash_mark([position(at) - self.step / 2, y], [x + width / 2, height]));
        html! {
            <g class="server">
                { server_box([x, y], self.coordinator) }
                { for STEPS.into_iter().enumerate().map(mark) }
                { crash_mark.unwrap_or_default() }
            </g>
        }
    }

    /// Renders a step's symbol: a circle for prepare, a written card for logging the decision, and a solid card for
    /// announcing it.
    fn mark(&self, step: Step, [x, y]: [i32; 2], size: i32, is_done: bool) -> Html {
        let font_size = self.font_sizes[1] * size / self.mark;
        let card = |class: &'static str| {
            let [at, corner] = [-size / 2, if matches!(step, Step::Ask(_)) { size / 2 } else { 3 }];
            let [at, size, corner] = [at, size, corner].map(|n| n.to_string());
            html! { <rect {class} x={at.clone()} y={at} width={size.clone()} height={size} rx={corner} /> }
        };
        let (class, symbol) = match step {
            _ if !is_done => ("", card("free")),
            Step::Ask(participant) => {
                let question = format!("{}?", strings::letter(participant));
                ("word", html! { <>{ card("asked") }{ text("", [0, font_size / 3], font_size, question) }</> })
            }
            Step::Decide => {
                let (x, y) = (size * 26 / 100, size / 5);
                let lines = format!("M{} {}H{x}M{} 0H{x}M{} {y}H{}", -x, -y, -x, -x, size / 12);
                ("value", html! { <>{ card("") }<path class="written" d={lines} /></> })
            }
            Step::Tell(participant) => (
                "value",
                html! { <>{ card("") }{ text("", [0, font_size / 3], font_size, strings::letter(participant)) }</> },
            ),
        };
        html! { <g {class} transform={format!("translate({x} {y})")}>{ symbol }</g> }
    }

    /// Renders a participant, labelled `changed` if it committed and `unchanged` if it aborted.
    fn bank(&self, state: TxnState, [changed, unchanged]: [&'static str; 2], [x, y]: [i32; 2]) -> Html {
        let (class, balance) = match state {
            TxnState::Changed => ("value", changed),
            TxnState::Unchanged => ("", unchanged),
            TxnState::Waits => ("value old", "?"),
        };
        let (width, height) = (self.mark * 7 / 5, self.mark);
        html! {
            <g class="server">
                { server_box([x, y], self.bank) }
                <g {class} transform={format!("translate({x} {y})")}>
                    <rect class={if state == TxnState::Unchanged { "free" } else { "" }} x={(-width / 2).to_string()}
                        y={(-height / 2).to_string()} width={width.to_string()} height={height.to_string()} rx="3" />
                    { text("", [0, self.font_sizes[1] / 3 + 1], self.font_sizes[1] + 2, balance) }
                </g>
            </g>
        }
    }

    /// Renders the legend of the step symbols, which is shown when there is only one row.
    fn legend(&self) -> Html {
        let is_wide = self.width > 600;
        let entry = |(at, (step, label)): (usize, (Step, &'static str))| {
            let (at, size) = (at as i32, self.mark * 2);
            let (position, below, class) = match is_wide {
                true => ([170 + 280 * at, 310], [170 + 280 * at, 310 + size], ""),
                false => ([62, 160 + 76 * at], [108, 166 + 76 * at], "start"),
            };
            let mark = self.mark(step, position, size, true);
            html! { <g key={at}>{ mark }{ text(class, below, self.font_sizes[2], label) }</g> }
        };
        let entries = [(STEPS[0], "Can you do it?"), (STEPS[2], "Write the decision"), (STEPS[3], "Do it")];
        html! { <g class="meaning">{ for entries.into_iter().enumerate().map(entry) }</g> }
    }
}
