//! SVG table of delivery runs, with one row per crash point, read from left to right.
//!
//! Solid cards are completed steps and empty ones are not. A jagged line marks a crash, and the steps it prevented are
//! hatched.

use faultline_model::delivery_semantics::{DeliveryRun, Plan, Step};
use yew::prelude::*;

use super::caption::focus;
use super::strings;
use super::view_model::{RowVm, ServerVm, StepStatus, row, transaction_start};
use crate::viz::avatar::{Expression, face};
use crate::viz::primitives::{RowSelection, crash_mark, selectable_row, server_box, text};

/// Dimensions of one layout, in SVG units.
struct Geometry {
    width: i32,
    height: i32,
    /// Height of the header. `pitch` is the distance between rows.
    head: i32,
    pitch: i32,
    /// X coordinates of the centres of both servers. `ana` is that of the customer.
    servers: [i32; 2],
    ana: i32,
    /// Width and height of a server's box. `first_card` is the offset of its first card from the left edge.
    server: [i32; 2],
    first_card: i32,
    /// Distance between cards. `card` is a card's size.
    step: i32,
    card: i32,
    /// Font sizes of headings and notes, server names, and the number of charges.
    font_sizes: [i32; 3],
    /// Offset from Ana's centre to her first payment card. `paid_max` is the number of cards that fit.
    paid: i32,
    paid_max: u8,
    /// SVG transform that scales Ana's avatar.
    scale: &'static str,
}

const WIDE: Geometry = Geometry {
    width: 900,
    height: 560,
    head: 44,
    pitch: 129,
    servers: [158, 458],
    ana: 668,
    server: [262, 84],
    first_card: 92,
    step: 67,
    card: 43,
    font_sizes: [17, 32, 23],
    paid: 54,
    paid_max: 3,
    scale: "scale(.92)",
};
const NARROW: Geometry = Geometry {
    width: 390,
    height: 330,
    head: 26,
    pitch: 76,
    servers: [74, 214],
    ana: 306,
    server: [130, 44],
    first_card: 44,
    step: 34,
    card: 25,
    font_sizes: [13, 21, 16],
    paid: 22,
    paid_max: 2,
    scale: "scale(.56)",
};

/// Renders the table of runs. Rows are clickable if `rows` is given. The outcomes are left out if `is_asking`.
pub fn render(
    plan: &Plan,
    runs: &[DeliveryRun],
    is_narrow: bool,
    rows: Option<&RowSelection>,
    is_asking: bool,
) -> Html {
    let geometry = if is_narrow { &NARROW } else { &WIDE };
    let Geometry { width, height, head, servers, server, ana, .. } = *geometry;
    let heads = [
        (servers[0] - server[0] / 2, "First consumer"),
        (servers[1] - server[0] / 2, "Next consumer"),
        (ana - geometry.card * 6 / 7, "Ana is charged"),
    ];
    let description = if is_asking { strings::ASKING.to_owned() } else { strings::describe(plan, runs) };
    let focus = focus(runs).filter(|_| !is_asking);
    let has_next = runs.len() > 1 || runs.iter().any(|run| row(plan, run).last.is_some());
    let heads = heads.into_iter().filter(|(x, _)| has_next || *x != heads[1].0);
    html! {
        <svg class="people-picture crash-picture" role={if rows.is_some() { "group" } else { "img" }}
            aria-label={description} viewBox={format!("0 0 {width} {height}")}>
            { for heads.map(|(x, name)| geometry.text("start soft", [x, head - 10], 0, name)) }
            { for runs.iter().enumerate().map(|(at, run)| geometry.row(plan, run, at, rows, focus == Some(at), is_asking)) }
            { if runs.len() == 1 { geometry.legend(plan) } else { geometry.no_crash_between(plan, runs.len()) } }
        </svg>
    }
}

/// Renders a step's icon of the given size, centred on a point. The acknowledgement is round.
pub fn icon(step: Step, [x, y]: [i32; 2], size: i32, status: StepStatus) -> Html {
    let (at, corner) = (-size / 2, if step == Step::Confirm { size / 2 } else { 3 });
    let rect = |class: &'static str| {
        let [at, size, corner] = [at, size, corner].map(|n| n.to_string());
        html! { <rect {class} x={at.clone()} y={at} width={size.clone()} height={size} rx={corner} /> }
    };
    let transform = format!("translate({x} {y})");
    let scaled = |percent: i32| size * percent / 100;
    match (status, step) {
        (StepStatus::NotDone, _) => html! { <g {transform}>{ rect("free") }</g> },
        (_, Step::Pay) => html! {
            <g class={if status == StepStatus::Failed { "value failed" } else { "value" }} {transform}>
                { rect("") }
                <text y={scaled(20).to_string()} font-size={scaled(53).to_string()}>{ "80" }</text>
            </g>
        },
        (_, Step::Note) => {
            let (x, y) = (scaled(26), scaled(20));
            html! {
                <g class="value" {transform}>
                    { rect("") }
                    <path class="written" d={format!("M{} {}H{x}M{} 0H{x}M{} {y}H{}", -x, -y, -x, -x, scaled(8))} />
                </g>
            }
        }
        (_, Step::Confirm) => {
            let tick = [-19, 2, -5, 16, 21, -15].map(|n| scaled(n).to_string()).join(" ");
            html! {
                <g class="word saved" {transform}>
                    <circle r={scaled(46).to_string()} /><path d={format!("M{tick}")} />
                </g>
            }
        }
    }
}

impl Geometry {
    fn text(&self, class: &'static str, position: [i32; 2], size: usize, content: impl Into<AttrValue>) -> Html {
        text(class, position, self.font_sizes[size], content)
    }

    fn middle(&self, at: usize) -> i32 {
        self.head + self.pitch * at as i32 + self.server[1] / 2 + self.pitch / 10
    }

    fn row(
        &self,
        plan: &Plan,
        run: &DeliveryRun,
        at: usize,
        rows: Option<&RowSelection>,
        is_focus: bool,
        is_asking: bool,
    ) -> Html {
        let (vm, y) = (row(plan, run), self.middle(at));
        let hit_area = [[4, y - self.server[1] / 2 - self.pitch / 10], [self.width - 8, self.pitch - 4]];
        let below_last = [self.servers[1], y + self.server[1] / 2 + self.font_sizes[0] + 3];
        let [[x, top], [width, height]] = hit_area.map(|pair| pair.map(|n| n.to_string()));
        let content = html! {
            <>
                if is_focus {
                    <rect class="focus" {x} y={top} {width} {height} rx="6" />
                }
                <path class="cable" d={format!("M{} {y}H{}", self.servers[0], self.ana)} />
                { self.server(plan, &vm.first, [self.servers[0], y]) }
                if is_asking {
                    { self.text("soft halo", [self.ana + self.card / 3, y + self.font_sizes[1] / 3], 1, "?") }
                } else {
                    <g class="later">
                        { vm.last.as_ref().map(|last| self.server(plan, last, [self.servers[1], y])).unwrap_or_default() }
                        { self.text("soft halo", below_last, 0, vm.note.clone()) }
                        { self.payments(&vm, y) }
                    </g>
                }
            </>
        };
        selectable_row(at, rows, strings::line(plan, run), hit_area, content)
    }

    fn server(&self, plan: &Plan, vm: &ServerVm, [x, y]: [i32; 2]) -> Html {
        let [width, height] = self.server;
        let (left, right) = (x - width / 2, x + width / 2);
        let position = |at: usize| left + self.first_card + self.step * at as i32;
        let card =
            |(at, (step, status)): (usize, &(Step, StepStatus))| icon(*step, [position(at), y], self.card, *status);
        let name_at = [left + self.first_card / 4 + self.font_sizes[1] / 8, y + self.font_sizes[1] / 3];
        let crash_x = vm.crash_at.map(|crash_at| position(crash_at) - self.step / 2);
        html! {
            <g class={if vm.is_idle { "server idle" } else { "server" }}>
                { server_box([x, y], self.server) }
                { self.text("", name_at, 1, vm.name.to_string()) }
                { transaction_start(plan).map(|at| self.transaction_border([position(at), y])).unwrap_or_default() }
                { for vm.steps.iter().enumerate().map(card) }
                { crash_x.map(|crash_x| crash_mark([crash_x, y], [right, height])).unwrap_or_default() }
            </g>
        }
    }

    /// Renders the border around the two steps of a transaction, given the position of the first.
    fn transaction_border(&self, [x, y]: [i32; 2]) -> Html {
        let (edge, height) = (self.card / 2 + self.card / 7, self.card + self.card / 3);
        html! {
            <rect class="tied" x={(x - edge).to_string()} y={(y - height / 2).to_string()}
                width={(self.step + 2 * edge).to_string()} height={height.to_string()} rx="5" />
        }
    }

    /// Renders Ana and her payments.
    fn payments(&self, vm: &RowVm, y: i32) -> Html {
        let (mood, paid_class) =
            if vm.n_paid == 1 { (Expression::Good, "start good") } else { (Expression::Bad, "start bad") };
        let (size, left) = (self.card, self.ana + self.paid);
        let card = |at: i32| {
            let position = [left + size / 2 + at * (size + size / 6), y - size / 3];
            html! { <g key={at} class={(at > 0).then_some("lost")}>{ icon(Step::Pay, position, size, StepStatus::Done) }</g> }
        };
        // If the charges do not all fit, the last place counts the rest.
        let n_cards = if vm.n_paid > self.paid_max { self.paid_max - 1 } else { vm.n_paid };
        let rest = (n_cards < vm.n_paid).then(|| {
            let at = [left + i32::from(n_cards) * (size + size / 6), y - size / 3 + self.font_sizes[2] / 3];
            self.text(paid_class, at, 2, format!("+{}", vm.n_paid - n_cards))
        });
        html! {
            <>
                <g class={classes!("person", "ana", mood.class())} transform={format!("translate({} {y})", self.ana)}>
                    <g transform={self.scale}>{ face(0, mood) }</g>
                </g>
                { for (0..i32::from(n_cards)).map(card).chain(rest) }
                { if vm.n_paid == 0 { self.nothing_paid([left, y - size / 3 - size / 2]) } else { Html::default() } }
                { self.text(paid_class, [left, y + size / 3 + self.font_sizes[2] * 5 / 6], 2, strings::paid(vm.n_paid)) }
            </>
        }
    }

    /// Renders the empty slot of a lost payment.
    fn nothing_paid(&self, [x, y]: [i32; 2]) -> Html {
        let [x, y, size] = [x, y, self.card].map(|n| n.to_string());
        html! { <rect class="free none" {x} {y} width={size.clone()} height={size} rx="3" /> }
    }

    /// Renders the legend of the step icons, which is shown when there is only one row.
    fn legend(&self, plan: &Plan) -> Html {
        let is_wide = self.width > 600;
        let steps = plan.units().into_iter().flatten().enumerate();
        let entry = |(at, step): (usize, Step)| {
            let at = at as i32;
            let size = self.card * 2;
            let (position, text) = match is_wide {
                true => ([170 + 280 * at, 330], [170 + 280 * at, 330 + size]),
                false => ([72, 140 + 68 * at], [112, 146 + 68 * at]),
            };
            let class = if is_wide { "" } else { "start" };
            let label = self.text(class, text, 2, strings::step_description(step));
            html! { <g key={at}>{ icon(step, position, size, StepStatus::Done) }{ label }</g> }
        };
        html! { <g class="meaning">{ for steps.map(entry) }</g> }
    }

    /// Renders a note in place of the crash point that a transaction eliminates.
    fn no_crash_between(&self, plan: &Plan, n_rows: usize) -> Html {
        let unit = plan.units().into_iter().find(|unit| unit.len() > 1);
        let Some(unit) = unit.filter(|_| n_rows < 4) else { return Html::default() };
        let sentence = format!("No crash can split “{}”.", strings::unit(&unit));
        self.text("start soft", [self.servers[0] - self.server[0] / 2, self.middle(n_rows)], 2, sentence)
    }
}
