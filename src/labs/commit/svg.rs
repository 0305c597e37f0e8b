//! SVG table of two-phase commit runs: one row per crash point, showing the coordinator's steps and each participant's
//! final state.
//!
//! A solid card is committed, an empty one is aborted, and a dashed one with a question mark is blocked, so no state is
//! conveyed by colour alone.

use faultline_model::two_phase_commit::{CommitRun, Fate, Plan, STEPS, Step};
use yew::prelude::*;

use super::strings;
use crate::viz::primitives::{machine, tear, text};

/// Dimensions of one layout, in SVG units.
struct Frame {
    width: i32,
    height: i32,
    /// Height of the header. `pitch` is the distance between rows.
    head: i32,
    pitch: i32,
    /// X coordinates of the centres of the coordinator and both banks, and of the start of the outcome label.
    places: [i32; 4],
    /// Width and height of the coordinator's box. `bank` is the same for a bank.
    coordinator: [i32; 2],
    bank: [i32; 2],
    /// Distance between steps. `mark` is the size of a step's symbol.
    step: i32,
    mark: i32,
    /// Font sizes of headings, step symbols and outcomes.
    letters: [i32; 3],
    heads: [&'static str; 3],
}

const WIDE: Frame = Frame {
    width: 900,
    height: 584,
    head: 44,
    pitch: 90,
    places: [172, 450, 640, 745],
    coordinator: [290, 60],
    bank: [130, 60],
    step: 55,
    mark: 38,
    letters: [17, 17, 22],
    heads: ["The coordinator", "Ana’s bank A", "The shop’s bank B"],
};
const NARROW: Frame = Frame {
    width: 390,
    height: 424,
    head: 28,
    pitch: 66,
    places: [88, 211, 281, 321],
    coordinator: [158, 42],
    bank: [58, 42],
    step: 30,
    mark: 25,
    letters: [13, 13, 14],
    heads: ["The coordinator", "Bank A", "Bank B"],
};

/// Renders the table of runs.
pub fn drawing(plan: &Plan, runs: &[CommitRun], is_narrow: bool) -> Html {
    let frame = if is_narrow { &NARROW } else { &WIDE };
    let Frame { width, height, head, places, coordinator, bank, letters, heads, .. } = *frame;
    let starts = [coordinator[0], bank[0], bank[0]].into_iter().zip(places);
    let heads = heads.into_iter().zip(starts);
    html! {
        <svg class="people-picture crash-picture" role="img" aria-label={strings::picture(runs)}
            viewBox={format!("0 0 {width} {height}")}>
            { for heads.map(|(name, (size, at))| text("start soft", [at - size / 2, head - 10], letters[0], name)) }
            { for runs.iter().enumerate().map(|(at, run)| frame.row(plan, run, at)) }
            { if runs.len() == 1 { frame.meaning() } else { Html::default() } }
        </svg>
    }
}

impl Frame {
    fn row(&self, plan: &Plan, run: &CommitRun, at: usize) -> Html {
        let y = self.head + self.pitch * at as i32 + self.coordinator[1] / 2 + 6;
        let [coordinator, a, b, outcome_x] = self.places;
        let class = if run.is_whole() && !run.has_waiting() { "start good" } else { "start bad" };
        let baseline = y + self.letters[2] / 3;
        let has_refused = plan.has_refusal && run.crash.is_none_or(|at| at > 1);
        html! {
            <g key={at} class={format!("row{at}")}>
                <path class="cable" d={format!("M{coordinator} {y}H{b}")} />
                { self.coordinator(run, [coordinator, y]) }
                <g class="later">
                    { self.bank(run.fates[0], ["−80", ""], [a, y]) }
                    { self.bank(run.fates[1], ["+80", if has_refused { "no" } else { "" }], [b, y]) }
                    { text(class, [outcome_x, baseline], self.letters[2], strings::outcome(run)) }
                </g>
            </g>
        }
    }

    /// Renders the coordinator's completed steps and its crash point.
    fn coordinator(&self, run: &CommitRun, [x, y]: [i32; 2]) -> Html {
        let [width, height] = self.coordinator;
        let n_done = run.crash.unwrap_or(STEPS.len());
        let place = |at: usize| x - 2 * self.step + at as i32 * self.step;
        let mark = |(at, step): (usize, Step)| self.mark(step, [place(at), y], self.mark, at < n_done);
        let torn = run.crash.map(|at| tear([place(at) - self.step / 2, y], [x + width / 2, height]));
        html! {
            <g class="server">
                { machine([x, y], self.coordinator) }
                { for STEPS.into_iter().enumerate().map(mark) }
                { torn.unwrap_or_default() }
            </g>
        }
    }

    /// Renders a step's symbol: a circle for prepare, a written card for logging the decision, and a solid card for
    /// announcing it.
    fn mark(&self, step: Step, [x, y]: [i32; 2], size: i32, is_done: bool) -> Html {
        let letter = self.letters[1] * size / self.mark;
        let card = |class: &'static str| {
            let [at, corner] = [-size / 2, if matches!(step, Step::Ask(_)) { size / 2 } else { 3 }];
            let [at, size, corner] = [at, size, corner].map(|n| n.to_string());
            html! { <rect {class} x={at.clone()} y={at} width={size.clone()} height={size} rx={corner} /> }
        };
        let (class, symbol) = match step {
            _ if !is_done => ("", card("free")),
            Step::Ask(who) => {
                let asked = format!("{}?", strings::letter(who));
                ("word", html! { <>{ card("asked") }{ text("", [0, letter / 3], letter, asked) }</> })
            }
            Step::Decide => {
                let (x, y) = (size * 26 / 100, size / 5);
                let lines = format!("M{} {}H{x}M{} 0H{x}M{} {y}H{}", -x, -y, -x, -x, size / 12);
                ("value", html! { <>{ card("") }<path class="written" d={lines} /></> })
            }
            Step::Tell(who) => {
                ("value", html! { <>{ card("") }{ text("", [0, letter / 3], letter, strings::letter(who)) }</> })
            }
        };
        html! { <g {class} transform={format!("translate({x} {y})")}>{ symbol }</g> }
    }

    /// Renders a participant, labelled `changed` if it committed and `unchanged` if it aborted.
    fn bank(&self, fate: Fate, [changed, unchanged]: [&'static str; 2], [x, y]: [i32; 2]) -> Html {
        let (class, balance) = match fate {
            Fate::Changed => ("value", changed),
            Fate::Unchanged => ("", unchanged),
            Fate::Waits => ("value old", "?"),
        };
        let (width, height) = (self.mark * 7 / 5, self.mark);
        html! {
            <g class="server">
                { machine([x, y], self.bank) }
                <g {class} transform={format!("translate({x} {y})")}>
                    <rect class={if fate == Fate::Unchanged { "free" } else { "" }} x={(-width / 2).to_string()}
                        y={(-height / 2).to_string()} width={width.to_string()} height={height.to_string()} rx="3" />
                    { text("", [0, self.letters[1] / 3 + 1], self.letters[1] + 2, balance) }
                </g>
            </g>
        }
    }

    /// Renders the legend of the step symbols, which is shown when there is only one row.
    fn meaning(&self) -> Html {
        let is_wide = self.width > 600;
        let part = |(at, (step, label)): (usize, (Step, &'static str))| {
            let (at, size) = (at as i32, self.mark * 2);
            let (place, below, class) = match is_wide {
                true => ([170 + 280 * at, 310], [170 + 280 * at, 310 + size], ""),
                false => ([62, 160 + 76 * at], [108, 166 + 76 * at], "start"),
            };
            let mark = self.mark(step, place, size, true);
            html! { <g key={at}>{ mark }{ text(class, below, self.letters[2], label) }</g> }
        };
        let parts = [(STEPS[0], "Can you do it?"), (STEPS[2], "Write the decision"), (STEPS[3], "Do it")];
        html! { <g class="meaning">{ for parts.into_iter().enumerate().map(part) }</g> }
    }
}
