//! Renders queues and servers at one instant, with Ana commenting on the latency that she sees.

pub mod layout;

use faultline_model::queueing::{QueueOutcome, Setup};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::avatar::{Expression, face};
use super::queue::layout::{Card, QueueGeometry, QueueViewModel, Server, queue_view_model};
use crate::ui::format::{counted, fixed, pluralise};

const A_REQUEST: &str = "= 1 request";
/// The second line of Ana's speech bubble, below a mean response time.
pub const ON_AVERAGE: &str = "on average";
const ERRORS: &str = "returns errors";

/// Inputs of the queue visualisation.
pub struct QueueView<'a> {
    pub setup: &'a Setup,
    pub outcome: &'a QueueOutcome,
    /// Time since the end of the warm-up.
    pub at: Tick,
    /// The latency target. Requests that exceed it are highlighted.
    pub latency_target: Tick,
    pub expression: Expression,
    /// The two lines of Ana's speech bubble.
    pub speech: (String, &'static str),
    /// The run's result in a sentence.
    pub description: String,
    pub geometry: QueueGeometry,
    /// Whether the queues are drawn empty, because their lengths would answer a prediction.
    pub hides_requests: bool,
}

impl QueueView<'_> {
    /// Hides the run's result if `is_asking`, while the user is asked to predict it.
    pub fn asking(self, is_asking: bool) -> Self {
        match is_asking {
            true => QueueView {
                expression: Expression::Calm,
                speech: ("? ms".to_owned(), ON_AVERAGE),
                description: String::new(),
                ..self
            },
            false => self,
        }
    }
}

/// Renders the queue visualisation.
pub fn queue(view: &QueueView) -> Html {
    let mut vm = queue_view_model(view.setup, view.outcome, view.at, view.latency_target, view.geometry);
    if view.hides_requests {
        vm.clear_requests();
    }
    let (width, height) = vm.layout.size;
    html! {
        <svg class="people-picture queue-picture" viewBox={format!("0 0 {width} {height}")} role="img"
            aria-label={label(view, &vm)}>
            { links(&vm) }
            { servers(view.setup, &vm) }
            { servers_label(view.setup, &vm) }
            <g>{ for vm.cards.iter().enumerate().map(card) }</g>
            { overflow_counts(&vm) }
            { legend(&vm, view.latency_target) }
            { ana(view) }
        </svg>
    }
}

/// Returns the text alternative.
fn label(view: &QueueView, vm: &QueueViewModel) -> String {
    if view.hides_requests {
        return "The queues and their servers, before any request is shown.".to_owned();
    }
    let n = view.setup.n_queues * view.setup.n_servers;
    let waiting = counted(vm.n_waiting as u64, "request is", "requests are");
    format!("{} of {} busy, {waiting} waiting. {}", vm.n_served, pluralise(n as usize, "server"), view.description)
}

fn card((at, card): (usize, &Card)) -> Html {
    let Card { x, y, size, is_late, .. } = *card;
    let [x, y] = [x, y].map(|middle| fixed(middle - size / 2.0, 1));
    let size = fixed(size, 1);
    html! {
        <rect key={at} class={if is_late { "ask late" } else { "ask" }} {x} {y} width={size.clone()} height={size} rx="2" />
    }
}

fn links(vm: &QueueViewModel) -> Html {
    let (left, right) = vm.layout.link_span();
    let lanes: String = vm.lanes.iter().map(|y| format!("M{left} {}H{right}", fixed(*y, 1))).collect();
    let ends = vm.lanes.first().zip(vm.lanes.last());
    let trunk = ends.map(|(first, last)| format!("M{left} {}V{}", fixed(*first, 1), fixed(*last, 1)));
    let (x, y) = if vm.layout.is_narrow { (42, 92) } else { (150, 146) };
    let middle = (vm.lanes.first().unwrap_or(&0.0) + vm.lanes.last().unwrap_or(&0.0)) / 2.0;
    // In the narrow layout the link comes from above, otherwise from the left.
    let from = match vm.layout.is_narrow {
        true => format!("M{x} {y}V108H{left}V{}", fixed(middle, 1)),
        false => format!("M{x} {y}H{left}"),
    };
    html! { <path class="cable" d={format!("{from}{}{lanes}", trunk.unwrap_or_default())} /> }
}

/// Renders the servers. All their outlines share two paths.
fn servers(setup: &Setup, vm: &QueueViewModel) -> Html {
    let (mut thin, mut thick) = (String::new(), String::new());
    for Server { x, y, width, height, .. } in &vm.servers {
        // The strokes of neighbours would join into a lattice.
        let overshoot = if vm.servers.len() == 1 { 4.0 } else { 0.0 };
        let [left, top, right, bottom] = [*x, *y, x + width, y + height].map(|at| fixed(at, 1));
        let [before, above, after, below] =
            [x - overshoot, y - overshoot, x + width + overshoot, y + height + overshoot].map(|at| fixed(at, 1));
        thin += &format!("M{before} {top}H{after}M{left} {above}V{below}");
        thick += &format!("M{before} {bottom}H{after}M{right} {above}V{below}");
    }
    let fill = |(at, server): (usize, &Server)| {
        let [x, y, width, height] = [server.x, server.y, server.width, server.height].map(|at| fixed(at, 1));
        html! { <rect key={at} class="fill" {x} {y} {width} {height} /> }
    };
    html! {
        <g class={if vm.servers.iter().any(|server| server.height < 30.0) { "server many" } else { "server" }}>
            { for vm.servers.iter().enumerate().map(fill) }
            <path class="thin" d={thin} />
            <path class="thick" d={thick} />
            { fault_label(setup, vm) }
        </g>
    }
}

/// Names the servers, above the first of them.
fn servers_label(setup: &Setup, vm: &QueueViewModel) -> Html {
    let Some((first, last)) = vm.servers.first().zip(vm.servers.last()) else { return Html::default() };
    let [x, y] = [(first.x + last.x + last.width) / 2.0, first.y - 9.0].map(|at| fixed(at, 0));
    let name = match (vm.servers.len(), usize::from(setup.n_queues * setup.n_servers)) {
        (_, 1) => "server".to_owned(),
        (n_drawn, n) if n_drawn < n && vm.layout.is_narrow => format!("{n_drawn} of {n}"),
        (n_drawn, n) if n_drawn < n => format!("{n_drawn} of {n} servers"),
        _ => "servers".to_owned(),
    };
    html! { <text class="soft" {x} {y} font-size="15">{ name }</text> }
}

/// Labels a faulty first server: inside it if slow, or in front of it if failing, since it then has no queue.
fn fault_label(setup: &Setup, vm: &QueueViewModel) -> Html {
    let Some(first) = vm.servers.first().filter(|_| setup.is_failing || setup.slowness > 1) else {
        return Html::default();
    };
    let (class, x, text) = match setup.is_failing {
        true => ("before more", first.x - 8.0, ERRORS.to_owned()),
        false => ("start more", first.x + 5.0, format!("{}×", setup.slowness)),
    };
    let y = fixed(vm.lanes.first().unwrap_or(&0.0) + 5.0, 1);
    html! { <text {class} x={fixed(x, 1)} {y} font-size="14">{ text }</text> }
}

/// Renders the number of waiting requests that do not fit.
fn overflow_counts(vm: &QueueViewModel) -> Html {
    let x = fixed(vm.layout.link_span().0 + 4.0, 1);
    let more = |(at, (y, n)): (usize, &(f64, usize))| {
        html! { <text key={at} class="start more" x={x.clone()} y={fixed(y + 5.0, 1)} font-size="14">{ format!("+ {n}") }</text> }
    };
    html! { <g>{ for vm.overflow.iter().enumerate().map(more) }</g> }
}

/// Renders the legend, which explains late requests once there are any.
fn legend(vm: &QueueViewModel, latency_target: Tick) -> Html {
    let (x, y, size) = if vm.layout.is_narrow { (92.0, 92.0, 13.0) } else { (216.0, 18.0, 18.0) };
    let has_late = vm.cards.iter().any(|card| card.is_late);
    let text_x = fixed(x + size, 0);
    html! {
        <g>
            { card((0, &Card { x, y, size, is_late: has_late, arrived: Tick::ZERO })) }
            <text class="start soft" x={text_x} y={fixed(y + 5.0, 0)} font-size="15">
                { if has_late { format!("= a request older than {latency_target}") } else { A_REQUEST.to_owned() } }
            </text>
        </g>
    }
}

/// Renders Ana, who represents all clients.
fn ana(view: &QueueView) -> Html {
    let (expression, is_narrow) = (view.expression, view.geometry.is_narrow);
    let (text, below) = &view.speech;
    let ((x, y), scale) = if is_narrow { ((42, 46), "0.8") } else { ((90, 166), "1.1") };
    let port = if is_narrow { (42, 92) } else { (150, 146) };
    let (bubble, tail, text_at, below_at) = match is_narrow {
        true => ((88, 12, 204, 46), "M89 28L76 36L89 42", (190, 34), (190, 51)),
        false => ((12, 22, 156, 72), "M79 93L90 109L101 93", (90, 54), (90, 80)),
    };
    html! {
        <g class={classes!("person", "ana", expression.class())}>
            <g transform={format!("translate({x} {y}) scale({scale})")}>{ face(0, expression) }</g>
            <g class={classes!("bubble", expression.class())}>
                <rect x={bubble.0.to_string()} y={bubble.1.to_string()} width={bubble.2.to_string()}
                    height={bubble.3.to_string()} rx="7" />
                <path d={tail} />
                <text x={text_at.0.to_string()} y={text_at.1.to_string()} font-size={if is_narrow { "18" } else { "25" }}>
                    { text.clone() }
                </text>
                <text x={below_at.0.to_string()} y={below_at.1.to_string()} font-size={if is_narrow { "13" } else { "16" }}>
                    { *below }
                </text>
            </g>
            if !is_narrow {
                <text x="90" y="242" font-size="20">{ "Ana" }</text>
            }
            <circle class="port" cx={port.0.to_string()} cy={port.1.to_string()} r="5" />
        </g>
    }
}
