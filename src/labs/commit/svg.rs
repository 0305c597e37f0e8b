//! SVG table of two-phase commit runs: one row per crash point, showing the coordinator's steps and each participant's
//! final state.
//!
//! A solid card is committed, an empty one is aborted, and a dashed one with a question mark is blocked, so no state is
//! conveyed by colour alone.

use faultline_model::two_phase_commit::{CommitRun, DecisionStore, Plan, STEPS, Step, TxnState};
use yew::prelude::*;

use super::caption::focus;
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
    /// X coordinate of the centre of the coordinator's replicas.
    replicas: i32,
    /// Headings of the two banks.
    banks: [&'static str; 2],
}

const WIDE: Geometry = Geometry {
    width: 900,
    height: 560,
    head: 56,
    pitch: 84,
    columns: [172, 480, 640, 730],
    coordinator: [290, 56],
    bank: [120, 56],
    replicas: 364,
    step: 55,
    mark: 38,
    font_sizes: [17, 17, 22],
    banks: ["Ana’s bank A", "Shop’s bank B"],
};
const NARROW: Geometry = Geometry {
    width: 390,
    height: 346,
    head: 36,
    pitch: 51,
    columns: [76, 212, 274, 306],
    coordinator: [138, 34],
    bank: [48, 34],
    replicas: 166,
    step: 26,
    mark: 22,
    font_sizes: [13, 13, 13],
    banks: ["Bank A", "Bank B"],
};

/// Renders the table of runs. The outcomes are left out if `is_asking`.
pub fn render(plan: &Plan, runs: &[CommitRun], is_narrow: bool, is_asking: bool) -> Html {
    let geometry = if is_narrow { &NARROW } else { &WIDE };
    let focus = focus(plan, runs).filter(|_| !is_asking);
    let description = if is_asking { strings::ASKING.to_owned() } else { strings::describe(runs) };
    let row = |(at, run)| geometry.row(plan, run, at, focus == Some(at), is_asking);
    html! {
        <svg class="people-picture crash-picture" role="img" aria-label={description}
            viewBox={format!("0 0 {} {}", geometry.width, geometry.height)}>
            { geometry.headings(plan) }
            { for runs.iter().enumerate().map(row) }
            { if runs.len() == 1 { geometry.legend() } else { Html::default() } }
        </svg>
    }
}

impl Geometry {
    fn headings(&self, plan: &Plan) -> Html {
        let ([x, a, b, _], size) = (self.columns, self.font_sizes[0]);
        let (upper, lower) = (self.head - size - 7, self.head - 5);
        let phases = strings::PHASES.into_iter().zip([x - self.step * 15 / 8, x, x + self.step * 3 / 2]);
        let replicas = if plan.keeper == DecisionStore::Majority { strings::REPLICAS } else { "" };
        html! {
            <g>
                { text("", [x, upper], size, strings::COORDINATOR) }
                { text("", [self.replicas, upper], size, replicas) }
                { for phases.map(|(name, x)| text("soft", [x, lower], size, name)) }
                { for self.banks.into_iter().zip([a, b]).map(|(name, x)| text("", [x, lower], size, name)) }
            </g>
        }
    }

    fn row(&self, plan: &Plan, run: &CommitRun, at: usize, is_focus: bool, is_asking: bool) -> Html {
        let y = self.head + self.pitch * at as i32 + self.pitch / 2;
        let [coordinator, a, b, outcome_x] = self.columns;
        let class = if run.is_atomic() && !run.has_waiting() { "start good" } else { "start bad" };
        let baseline = y + self.font_sizes[2] / 3;
        let has_refused = plan.has_refusal && run.crash.is_none_or(|at| at > 1);
        let is_replicated = plan.keeper == DecisionStore::Majority;
        let takes_over = is_replicated && run.crash.is_some() && !is_asking;
        html! {
            <g key={at} class={format!("row{at}")}>
                if is_focus {
                    <rect class="focus" x="2" y={(y - self.pitch / 2).to_string()} width={(self.width - 4).to_string()}
                        height={(self.pitch - 2).to_string()} rx="6" />
                }
                { self.links(y, takes_over) }
                if is_replicated {
                    { self.replicas(y, takes_over) }
                }
                { self.coordinator(run, [coordinator, y]) }
                if is_asking {
                    <g class="server">{ server_box([a, y], self.bank) }{ server_box([b, y], self.bank) }</g>
                } else {
                    <g class="later">
                        { self.bank(run.fates[0], ["−80", ""], [a, y]) }
                        { self.bank(run.fates[1], ["+80", if has_refused { "no" } else { "" }], [b, y]) }
                        { text(class, [outcome_x, baseline], self.font_sizes[2], strings::outcome(run)) }
                    </g>
                }
            </g>
        }
    }

    /// Renders one link to each bank, from the coordinator or from the replica that has taken over.
    fn links(&self, y: i32, takes_over: bool) -> Html {
        let ([coordinator, a, b, _], [width, height]) = (self.columns, self.coordinator);
        let (x, from_y) = match takes_over {
            true => (self.replicas, y - self.replica_offset()),
            false => (coordinator + width / 2 - self.step / 3, y),
        };
        let above = y - height / 2 - height / 6;
        let d = format!("M{x} {from_y}H{a}M{x} {from_y}V{above}H{b}V{y}");
        html! { <path class="cable" {d} /> }
    }

    /// Returns the vertical distance of each replica from the middle of its row.
    fn replica_offset(&self) -> i32 {
        self.coordinator[1] / 4 + 2
    }

    /// Renders the coordinator's two replicas. The one that takes over is solid.
    fn replicas(&self, y: i32, takes_over: bool) -> Html {
        let (width, height) = (self.mark, self.coordinator[1] / 2 - 1);
        let replica = |name: &'static str, y: i32, is_active: bool| {
            let [left, top, width, height] =
                [self.replicas - width / 2, y - height / 2, width, height].map(|n| n.to_string());
            html! {
                <g class={if is_active { "value" } else { "standby" }}>
                    <path class="cable" d={format!("M{} {y}H{left}", self.columns[0])} />
                    <rect x={left} y={top} {width} {height} rx="3" />
                    { text("", [self.replicas, y + self.font_sizes[1] / 3], self.font_sizes[1], name) }
                </g>
            }
        };
        let offset = self.replica_offset();
        html! { <>{ replica("2", y - offset, takes_over) }{ replica("3", y + offset, false) }</> }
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
                false => ([62, 140 + 70 * at], [100, 145 + 70 * at], "start"),
            };
            let mark = self.mark(step, position, size, true);
            html! { <g key={at}>{ mark }{ text(class, below, self.font_sizes[2], label) }</g> }
        };
        let entries = [STEPS[0], STEPS[2], STEPS[3]].into_iter().zip(strings::LEGEND);
        html! { <g class="meaning">{ for entries.enumerate().map(entry) }</g> }
    }
}
