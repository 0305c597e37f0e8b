//! SVG of load balancing: Ana's requests reach the load balancer, which compares its candidates and picks a queue.

use faultline_lab_kit::editing::presses::Presses;
use faultline_model::topics::queueing::Setup;
use faultline_model::units::tick::Tick;
use faultline_platform::format::fixed;
use faultline_ui::widgets::by_key;
use faultline_viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use faultline_viz::shapes::{
    self, SMALL, Tone, arrow, chip, curve_path, disc, picture_size, server_box_with_overshoot, straight, stroke, text,
};
use yew::prelude::*;

use super::outages::outages;
use super::presses::Press;
use super::queue_layout::{Card, QueueGeometry, QueueViewModel, Server, queue_view_model};
use super::run::PolicyResult;
use super::strings::{self, ON_AVERAGE};
use super::view_model::{BalancerView, Role};

/// With more workers than this, a server is drawn as one box.
const N_WORKER_BOXES_MAX: usize = 4;
/// Highest mean response time that Ana is happy with.
const ACCEPTABLE_MEAN: Tick = Tick::from_millis(600);
/// The share of failed requests that Ana puts up with.
const TOLERATED_FAILURES: f64 = 0.001;
const LOAD_SIZE: [i32; 2] = [38, 18];

/// Inputs of the picture.
pub struct BalancingScene<'a> {
    pub result: &'a PolicyResult,
    /// Time since the end of the warm-up.
    pub at: Tick,
    /// Requests that are older than this are highlighted.
    pub timeout: Tick,
    pub is_narrow: bool,
    /// Whether the mean response time is hidden, and with it the requests, whose queues would give it away.
    pub is_asking: bool,
    pub presses: &'a Presses<Press>,
}

/// Positions of everything but the queues, in SVG units.
struct Geometry {
    /// The balancer's left, top, right and bottom edge.
    balancer: [i32; 4],
    /// The point inside the balancer from which requests fan out.
    port: [i32; 2],
    /// The start of the first line of the decision's reason.
    reason: [i32; 2],
    /// The start of the legend, if there is room for one.
    legend: Option<[i32; 2]>,
    /// The end of the note that says how many servers are drawn.
    server_count: [i32; 2],
}

const WIDE: Geometry = Geometry {
    balancer: [124, 6, 262, 300],
    port: [124, 172],
    reason: [276, 19],
    legend: Some([124, 315]),
    server_count: [684, 315],
};
const NARROW: Geometry =
    Geometry { balancer: [16, 67, 120, 297], port: [16, 200], reason: [16, 44], legend: None, server_count: [354, 20] };

/// Renders the balancer, the queues and the servers. An open question hides the requests and the decision.
pub fn render(scene: &BalancingScene) -> Html {
    let &BalancingScene { result, at, timeout, is_narrow, .. } = scene;
    let geometry = if is_narrow { &NARROW } else { &WIDE };
    let mut balancer = BalancerView::new(result, at);
    let mut queues =
        queue_view_model(&result.setup, &result.outcome, balancer.time_shown, timeout, QueueGeometry::new(is_narrow));
    if scene.is_asking {
        queues.clear_requests();
        balancer.earlier.clear();
        balancer.reason = Default::default();
        balancer.servers.fill_with(|| (Role::Ignored, None));
    }

    let [reason, remark] = balancer.reason.clone();
    let [x, y] = geometry.reason;
    let cards = queues.cards.iter().enumerate().map(|(nth, it)| card(nth, it, Some(it.arrived) == balancer.latest));
    let content = html! {
        <g class="queue-picture">
            { geometry.balancer(&balancer, &queues) }
            { servers(scene, &queues) }
            { by_key(cards) }
            { overflow_counts(&queues) }
            { outages(result, at, &queues, scene.presses) }
            { text("start", [x, y], 14, reason) }
            { text("start soft", [x, y + 17], 14, remark) }
            { for geometry.legend.map(|at| legend(at, timeout)) }
            { geometry.server_count(scene, &queues) }
            { ana(scene) }
        </g>
    };

    let description = description(scene, &balancer, &queues);
    shapes::picture(picture_size(is_narrow), description, scene.presses.are_offered(), content)
}

fn description(scene: &BalancingScene, balancer: &BalancerView, queues: &QueueViewModel) -> String {
    if scene.is_asking {
        return "A load balancer and its servers, before any request is shown.".to_owned();
    }
    let outcome = strings::outcome(scene.result);
    let n_served = queues.n_served;
    let n_waiting = queues.n_waiting;
    format!(
        "Load balancer: {} Requests in service: {n_served}. Waiting: {n_waiting}. {outcome}",
        balancer.reason.join(" ").trim_end()
    )
}

impl Geometry {
    /// Renders the balancer, with a branch for each server that it has considered, and its links to the queues.
    fn balancer(&self, view: &BalancerView, queues: &QueueViewModel) -> Html {
        let [left, top, right, bottom] = self.balancer;
        let centre = [(left + right) / 2, (top + bottom) / 2];
        let (queues_x, servers_x) = queues.layout.link_span();
        let lanes: Vec<i32> = queues.lanes.iter().map(|y| y.round() as i32).collect();

        let links = lanes.iter().map(|y| format!("M{right} {y}H{servers_x}"));
        let earlier = view.earlier.iter().map(|queue| self.branch(lanes[usize::from(*queue)]));
        let servers = view.servers.iter().zip(&lanes).enumerate().map(|(nth, ((role, load), &y))| {
            let load = load.as_deref().unwrap_or_default();
            html! {
                <g key={nth}>
                    { self.route(*role, [queues_x as i32, y]) }
                    { chip([self.loads_x(), y], LOAD_SIZE, load_tone(*role), 13, load) }
                </g>
            }
        });

        html! {
            <>
                <path class="cable" d={links.collect::<String>()} />
                <g class="server">{ server_box_with_overshoot(centre, [right - left, bottom - top], 2) }</g>
                { text("", [centre[0], top + 18], 15, "Load balancer") }
                { text("end soft", [right - 6, top + 34], SMALL, view.heading) }
                { stroke("faded", earlier.collect(), Tone::Grey) }
                { by_key(servers) }
                { disc(self.port, 4, Tone::Ink) }
            </>
        }
    }

    /// Returns the middle of the column of loads inside the balancer.
    fn loads_x(&self) -> i32 {
        let [_, _, right, _] = self.balancer;
        right - 6 - LOAD_SIZE[0] / 2
    }

    /// Returns the path from the port to the load at height `y`.
    fn branch(&self, y: i32) -> String {
        let [port_x, port_y] = self.port;
        let start = port_x + 6;
        let end = self.loads_x() - LOAD_SIZE[0] / 2 - 1;
        curve_path([self.port, [(start + end) / 2, port_y], [start + 8, y], [end, y]])
    }

    /// Renders how far the latest request has got towards the tail of a server's queue.
    fn route(&self, role: Role, tail @ [_, y]: [i32; 2]) -> Html {
        match role {
            Role::Ignored | Role::LeftOut => Html::default(),
            Role::Candidate => stroke("thin dashed", self.branch(y), Tone::Pen),
            Role::Chosen => {
                let [_, _, right, _] = self.balancer;
                let out = arrow("thick", straight([right - 6, y], tail), Tone::Ink);
                html! { <>{ stroke("thick", self.branch(y), Tone::Ink) }{ out }</> }
            }
        }
    }

    fn server_count(&self, scene: &BalancingScene, queues: &QueueViewModel) -> Html {
        let n_drawn = queues.lanes.len();
        let n_servers = scene.result.setup.n_queues;
        let count = if queues.n_hidden > 0 { format!("{n_drawn} of {n_servers} servers") } else { String::new() };
        text("end soft", self.server_count, SMALL, count)
    }
}

fn load_tone(role: Role) -> Tone {
    match role {
        Role::Ignored => Tone::Paper,
        Role::LeftOut => Tone::Lost,
        Role::Candidate => Tone::Wash,
        Role::Chosen => Tone::Lit,
    }
}

fn legend([x, y]: [i32; 2], timeout: Tick) -> Html {
    let item = |(nth, (offset, name)): (usize, (i32, String))| {
        let [card_x, card_y] = [x + offset + 6, y - 4].map(f64::from);
        let sample = Card { x: card_x, y: card_y, size: 10.0, is_late: nth == 2, arrived: Tick::ZERO };
        html! { <g>{ card(nth, &sample, nth == 1) }{ text("start soft", [x + offset + 16, y], SMALL, name) }</g> }
    };
    let items = [(0, "request".to_owned()), (66, "latest".to_owned()), (122, format!("older than {timeout}"))];
    items.into_iter().enumerate().map(item).collect()
}

/// Renders a request. The latest one is round, so that colour is not its only mark.
fn card(key: usize, &Card { x, y, size, is_late, .. }: &Card, is_latest: bool) -> Html {
    let class = classes!("ask", is_late.then_some("late"), is_latest.then_some("latest"));
    let [x, y, rx, size] =
        [x - size / 2.0, y - size / 2.0, if is_latest { size / 2.0 } else { 2.0 }, size].map(|n| fixed(n, 1));
    html! { <rect {key} {class} {x} {y} width={size.clone()} height={size} {rx} /> }
}

/// Renders each server's slots for requests, its number and its fault.
fn servers(scene: &BalancingScene, queues: &QueueViewModel) -> Html {
    let setup = &scene.result.setup;
    let n_workers = usize::from(setup.n_servers);
    // The outlines of many workers would merge into one grid, so their server gets a single box.
    let slots: String = if n_workers > N_WORKER_BOXES_MAX {
        queues.servers.chunks(n_workers).map(|workers| outline(&box_around(workers))).collect()
    } else {
        queues.servers.iter().map(outline).collect()
    };

    let right = queues.layout.size.0 as i32;
    let numbers = queues.lanes.iter().enumerate().map(|(nth, y)| {
        html! { <g key={nth}>{ text("", [right - 13, *y as i32 + 5], 14, (nth + 1).to_string()) }</g> }
    });

    let fault = first_server_fault(setup);
    let class = if fault.is_some() { "end red" } else { "end soft" };
    let heading = fault.unwrap_or_else(|| "servers".to_owned());
    let [_, top, ..] = if scene.is_narrow { NARROW.balancer } else { WIDE.balancer };
    html! {
        <>
            <path class="slots" d={slots} />
            { by_key(numbers) }
            { text(class, [right - 6, top + 34], SMALL, heading) }
        </>
    }
}

fn outline(Server { x, y, width, height }: &Server) -> String {
    let [x, y, width, height] = [x, y, width, height].map(|n| fixed(*n, 1));
    format!("M{x} {y}h{width}v{height}h-{width}z")
}

fn box_around(workers: &[Server]) -> Server {
    let first = workers[0];
    let last = workers[workers.len() - 1];
    let bottom = workers.iter().map(|it| it.y + it.height).fold(0.0, f64::max);
    Server { x: first.x, y: first.y + 1.0, width: last.x + last.width - first.x, height: bottom - first.y - 2.0 }
}

fn first_server_fault(setup: &Setup) -> Option<String> {
    if setup.is_failing {
        Some("server 1: errors".to_owned())
    } else if setup.slowness <= 1 {
        None
    } else if setup.n_servers > 1 {
        Some("server 1: slow slot".to_owned())
    } else {
        Some(format!("server 1: {}× slower", setup.slowness))
    }
}

/// Renders the number of waiting requests that do not fit.
fn overflow_counts(queues: &QueueViewModel) -> Html {
    let x = queues.layout.link_span().0 as i32 + 2;
    let count = |(nth, (y, n)): (usize, &(f64, usize))| {
        html! { <g key={nth}>{ text("start more", [x, *y as i32 + 4], SMALL, format!("+{n}")) }</g> }
    };
    by_key(queues.overflow.iter().enumerate().map(count))
}

/// Renders Ana, who represents all clients, and her link to the balancer.
fn ana(scene: &BalancingScene) -> Html {
    let (expression, (first, second)) = ana_reaction(scene);
    if scene.is_narrow {
        let separator = if second.starts_with(char::is_alphabetic) { " " } else { ", " };
        let speech = [format!("{first}{separator}{second}").into(), AttrValue::default()];
        return html! {
            <>
                { stroke("", format!("M16 26H6V{}H{}", NARROW.port[1], NARROW.port[0] - 5), Tone::Pen) }
                { avatar(0, [28, 14], "0.34", expression) }
                { speech_bubble([156, 15], [192, 26], SpeakerSide::Left, expression, 15, speech) }
            </>
        };
    }

    let speech = [first.into(), second.into()];
    let [x, y] = WIDE.port;
    html! {
        <>
            { arrow("", straight([86, y], [x - 5, y]), Tone::Pen) }
            { avatar(0, [56, y], "0.75", expression) }
            { speech_bubble([58, y - 72], [108, 48], SpeakerSide::Below, expression, 15, speech) }
            { text("", [56, y + 52], 14, "Ana") }
        </>
    }
}

/// Returns Ana's expression, and the two lines that she says.
fn ana_reaction(
    &BalancingScene { result, at, timeout, is_asking, .. }: &BalancingScene,
) -> (Expression, (String, String)) {
    if is_asking {
        return (Expression::Calm, ("? ms".to_owned(), ON_AVERAGE.to_owned()));
    }

    if result.health.has_outages() && !result.setup.is_failing {
        let is_hit = result.in_service(at).into_iter().any(|server| result.health.is_down(server, at));
        let n_failed = (0..result.setup.n_queues).map(|server| result.n_failed_at(server, at)).sum();
        return (if is_hit { Expression::Bad } else { Expression::Calm }, ana_so_far(n_failed));
    }

    let is_good = result.is_stable()
        && result.mean.value <= ACCEPTABLE_MEAN.min(timeout).0 as f64
        && result.failed_share() < TOLERATED_FAILURES;
    (if is_good { Expression::Good } else { Expression::Bad }, strings::ana(result))
}

/// Returns the two lines of Ana's speech bubble in a run with crashes, whose state changes as it plays.
fn ana_so_far(n_failed: usize) -> (String, String) {
    (if n_failed == 0 { "No errors".to_owned() } else { format!("{n_failed} failed") }, "so far".to_owned())
}
