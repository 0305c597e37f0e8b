//! SVG of an example. Each request has a row with its arrival, its wait and its service. Each server's lane shows the
//! same work, and the idle gaps.

use faultline_lab_kit::editing::presses::{PressTarget, Presses};
use faultline_lab_kit::page_state::FAULTS_KEY;
use faultline_lab_kit::settings::service_inputs::{from_ms, to_ms};
use faultline_model::topics::queueing::Request;
use faultline_model::units::tick::Tick;
use faultline_platform::format::with_percent_sign;
use faultline_ui::widgets::by_key;
use faultline_viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use faultline_viz::shapes::{
    self, Handle, SMALL, Tone, chip, circle, disc, draggable, lines, picture_size, rect, rounded_rect, stroke, text,
};
use yew::prelude::*;

use super::example::{ExampleRun, PERIOD_MS, SERVICE, SLOW_SERVICE, wait_limit};
use super::example_text::{description, request_name, rounded_ms, whole_ms};
use super::presses::Press;

/// The mean width of a small character.
pub const CHAR_WIDTH: i32 = 6;
/// The smallest width of a part that can be pressed.
const TARGET_MIN: i32 = 24;

/// Inputs of the picture, apart from the time.
pub struct ExampleScene {
    pub example: ExampleRun,
    pub is_narrow: bool,
    /// If it offers presses, the arrivals can be dragged too.
    pub presses: Presses<Press>,
    /// Whether an empty lane invites a second server.
    pub offers_server: bool,
    /// Whether the story waits for Ana's arrival to be dragged.
    pub awaits_drag: bool,
}

impl ExampleScene {
    /// Creates a scene without controls.
    pub fn still(example: ExampleRun, is_narrow: bool) -> ExampleScene {
        ExampleScene { example, is_narrow, presses: Presses::default(), offers_server: false, awaits_drag: false }
    }
}

/// Positions in the picture, in SVG units.
#[derive(Clone, Copy)]
pub struct ExampleLayout {
    /// The ends of the time axis, and its height.
    left: i32,
    right: i32,
    axis: i32,
    /// The top of the first request's row, and the height of each.
    rows_top: i32,
    row_height: i32,
    /// The middle of each server's lane, and their height.
    lanes: [i32; 2],
    lane_height: i32,
    /// The radius of an arrival.
    radius: i32,
    /// The time at `right`.
    end: Tick,
}

impl ExampleLayout {
    pub fn new(example: &ExampleRun, is_narrow: bool) -> ExampleLayout {
        let count = example.requests.len() as i32;
        let end = example.end();
        if is_narrow {
            ExampleLayout {
                left: 56,
                right: 354,
                axis: 22,
                rows_top: 27,
                row_height: 192 / count,
                lanes: [233, 257],
                lane_height: 20,
                radius: 6,
                end,
            }
        } else {
            ExampleLayout {
                left: 70,
                right: 504,
                axis: 28,
                rows_top: 37,
                row_height: 216 / count,
                lanes: [271, 300],
                lane_height: 25,
                radius: 7,
                end,
            }
        }
    }

    fn x(&self, time: Tick) -> i32 {
        self.left + (time.0 * (self.right - self.left) as u64 / self.end.0) as i32
    }

    /// Returns the time at a horizontal position, in milliseconds. It is negative to the left of the axis.
    pub fn ms_at(&self, x: i32) -> i32 {
        (x - self.left) * to_ms(self.end) as i32 / (self.right - self.left)
    }

    fn row_middle(&self, index: usize) -> i32 {
        self.rows_top + index as i32 * self.row_height + self.row_height / 2
    }

    /// Returns the centre of a request's arrival.
    pub fn arrival(&self, index: usize, request: &Request) -> [i32; 2] {
        [self.x(request.arrived), self.row_middle(index)]
    }
}

/// Renders the example as far as `now`.
pub fn render(scene: &ExampleScene, now: Tick) -> Html {
    let example = &scene.example;
    let painter = Painter { scene, example, layout: ExampleLayout::new(example, scene.is_narrow), now };
    let each_request = |view: &dyn Fn(usize, &Request) -> Html| {
        let keyed = |(index, request)| html! { <g key={index}>{ view(index, request) }</g> };
        by_key(example.requests.iter().enumerate().map(keyed))
    };
    // An arrival's target is wider than a row, so the buttons come last and keep their presses.
    let content = html! {
        <g class="request-rows">
            { painter.axis() }
            { each_request(&|index, request| painter.row(index, request)) }
            { painter.legend() }
            { painter.lane(0) }
            { painter.playhead() }
            { each_request(&|index, request| painter.arrival(index, request)) }
            { each_request(&|index, request| painter.slow_button(index, request)) }
            { painter.second_lane() }
            { painter.summary() }
            { painter.ana() }
        </g>
    };
    shapes::picture(picture_size(scene.is_narrow), description(example, now), scene.presses.are_offered(), content)
}

/// The parts of the picture at one instant.
struct Painter<'a> {
    scene: &'a ExampleScene,
    example: &'a ExampleRun,
    layout: ExampleLayout,
    now: Tick,
}

impl Painter<'_> {
    fn is_finished(&self) -> bool {
        self.now >= self.layout.end
    }

    /// Renders the time axis, with a dot for each arrival and a line from there to its row.
    fn axis(&self) -> Html {
        let ExampleLayout { left, axis, .. } = self.layout;
        let ticks = [(0, "0"), (PERIOD_MS / 2, "0.5 s"), (PERIOD_MS, "1 s")].map(|(ms, label)| self.tick(ms, label));
        let dots = self.example.requests.iter().enumerate().map(|(index, request)| self.axis_dot(index, request));
        html! {
            <g>
                { stroke("thin", format!("M{left} {axis}H{}", self.layout.x(from_ms(PERIOD_MS))), Tone::Ink) }
                { text("end", [left - 8, axis + 4], SMALL, "Arrivals") }
                { for ticks }
                { by_key(dots) }
            </g>
        }
    }

    fn tick(&self, ms: u32, label: &'static str) -> Html {
        let x = self.layout.x(from_ms(ms));
        let y = self.layout.axis;
        html! { <>{ stroke("thin", format!("M{x} {y}v-5"), Tone::Ink) }{ text("soft", [x, y - 9], SMALL, label) }</> }
    }

    fn axis_dot(&self, index: usize, request: &Request) -> Html {
        let axis = self.layout.axis;
        let [x, y] = self.layout.arrival(index, request);
        let line = stroke("thin dashed", format!("M{x} {axis}V{y}"), Tone::Well);
        html! { <g key={index}>{ line }{ disc([x, axis], 3, Tone::Solid) }</g> }
    }

    /// Renders as much of a period as has passed. A finished one gets the first of `labels` that fits.
    fn bar(&self, [from, to]: [Tick; 2], middle: i32, height: i32, tone: Tone, labels: &[String]) -> Html {
        if to.min(self.now) <= from {
            return html! { <g /> };
        }
        let left = self.layout.x(from);
        let width = self.layout.x(to.min(self.now)) - left;
        // An arrival covers the start of its wait.
        let covered = if matches!(tone, Tone::Wait | Tone::Bad) { self.layout.radius } else { 0 };
        let fits = |label: &&String| to <= self.now && label.len() as i32 * CHAR_WIDTH + covered + 2 <= width;
        let centre = [left + (width + covered) / 2, middle];
        // Neighbours in a lane would merge without a gap.
        let gap = if tone == Tone::Pen { 2 } else { 0 };
        html! {
            <g class={tone.class()}>
                { rounded_rect(tone, [left, middle - height / 2], [width - gap, height], 2) }
                { for labels.iter().find(fits).map(|label| lines("toned", centre, SMALL, label)) }
            </g>
        }
    }

    /// Renders a request's name, wait and service. Until it arrives, an outline shows the work that it brings.
    fn row(&self, index: usize, request: &Request) -> Html {
        let [x, y] = self.layout.arrival(index, request);
        let height = (self.layout.row_height - 2).min(20);
        let service = request.done - request.began;
        let wait = whole_ms(request.wait());
        let wait_labels = [format!("waits {wait}"), wait, rounded_ms(request.wait()).to_string()];
        let wait_tone = if request.wait() > wait_limit(SERVICE) { Tone::Bad } else { Tone::Wait };
        let slow_labels = [format!("slow: {}", whole_ms(service)), "slow".to_owned()];
        let service_labels: &[String] = if service == SLOW_SERVICE { &slow_labels } else { &[] };
        let outline = || rect(Tone::Ghost, [x, y - height / 2], [self.layout.x(service) - self.layout.left, height]);
        let name_class = if index == self.example.ana() { "end" } else { "end soft" };
        html! {
            <>
                { text(name_class, [self.layout.left - 14, y + 4], SMALL, self.example.name(index)) }
                <g>{ for (self.now <= request.arrived).then(outline) }</g>
                { self.bar([request.arrived, request.began], y, height, wait_tone, &wait_labels) }
                { self.bar([request.began, request.done], y, height, Tone::Pen, service_labels) }
            </>
        }
    }

    fn arrival(&self, index: usize, request: &Request) -> Html {
        let at @ [x, y] = self.layout.arrival(index, request);
        let is_ana = index == self.example.ana();
        let dot = disc(at, self.layout.radius, if is_ana { Tone::Solid } else { Tone::Ink });
        if !self.scene.presses.are_offered() {
            return dot;
        }
        let ring = || circle("touch-target awaited", [x, y], self.layout.radius + 6);
        let handle = Handle {
            index,
            label: format!("Arrival of {}", request_name(self.example, index)),
            range: 0..=PERIOD_MS as i32,
            value: to_ms(request.arrived) as i32,
            value_text: whole_ms(request.arrived),
            at,
        };
        let content = html! { <><g>{ for (is_ana && self.scene.awaits_drag).then(ring) }</g>{ dot }</> };
        html! { <g data-setting={FAULTS_KEY}>{ draggable(handle, content) }</g> }
    }

    /// Renders the button that lies over a request's service, clear of its arrival.
    fn slow_button(&self, index: usize, request: &Request) -> Html {
        let ExampleLayout { row_height, radius, .. } = self.layout;
        let [arrival, y] = self.layout.arrival(index, request);
        let is_shown = self.now > request.arrived;
        let began = if is_shown { request.began } else { request.arrived };
        let service = request.done - request.began;
        let left = self.layout.x(began).max(arrival + radius + 1);
        let speed = if service == SLOW_SERVICE { "quick" } else { "slow" };
        let target = PressTarget {
            press: Press::Slow { index },
            label: format!("Make {} {speed}", request_name(self.example, index)),
            corner: [left, y - row_height / 2],
            size: [(self.layout.x(began + service) - left).max(TARGET_MIN), row_height],
        };
        self.scene.presses.button(target, Html::default())
    }

    /// Renders a server's lane, with the requests that it serves and the gaps between them.
    fn lane(&self, server: u16) -> Html {
        let ExampleLayout { left, right, lane_height: height, .. } = self.layout;
        let y = self.layout.lanes[usize::from(server)];
        let name = if self.example.n_servers == 1 { "Server" } else { ["Server A", "Server B"][usize::from(server)] };
        let served = || self.example.requests.iter().enumerate().filter(|(_, request)| request.server == server);
        let turn = |(index, request): (usize, &Request)| {
            let idle_from = served().map(|(_, other)| other.done).filter(|done| *done <= request.began).max();
            let labels = [self.example.name(index), self.example.name(index)[..1].to_owned()];
            html! {
                <g key={index}>
                    { self.bar([idle_from.unwrap_or_default(), request.began], y, height, Tone::Well, &["idle".to_owned()]) }
                    { self.bar([request.began, request.done], y, height, Tone::Pen, &labels) }
                </g>
            }
        };
        html! {
            <g>
                { text("end", [left - 6, y + 4], SMALL, name) }
                { rect(Tone::Well, [left, y - height / 2], [right - left, height]) }
                { by_key(served().map(turn)) }
            </g>
        }
    }

    /// Renders the second server or the offer of one, as a button that removes or adds it.
    fn second_lane(&self) -> Html {
        let ExampleLayout { left, right, lanes: [_, y], lane_height, .. } = self.layout;
        let (label, content) = match self.example.n_servers {
            1 if !self.scene.offers_server => return html! { <g /> },
            1 => (
                "Add a server",
                chip([(left + right) / 2, y], [right - left, lane_height - 2], Tone::New, SMALL, "Add a server"),
            ),
            _ => ("Remove server B", self.lane(1)),
        };
        let height = lane_height.max(TARGET_MIN);
        let target = PressTarget {
            press: Press::Server,
            label: label.to_owned(),
            corner: [left, y - height / 2],
            size: [right - left, height],
        };
        self.scene.presses.button(target, content)
    }

    fn playhead(&self) -> Html {
        let bottom = self.layout.lanes[usize::from(self.example.n_servers - 1)] + self.layout.lane_height / 2;
        let path = format!("M{} {}V{bottom}", self.layout.x(self.now.min(self.layout.end)), self.layout.axis);
        let is_under_way = self.now > Tick::ZERO && !self.is_finished();
        stroke("", if is_under_way { path } else { String::new() }, Tone::Pen)
    }

    /// Renders the legend in the top right corner, unless a request needs that room.
    fn legend(&self) -> Html {
        const LINE_HEIGHT: i32 = 17;

        let left = self.layout.right - 74;
        let line_top = |line: i32| self.layout.rows_top + 4 + line * LINE_HEIGHT;
        let is_room_taken = self.example.requests.iter().enumerate().any(|(index, request)| {
            self.layout.row_middle(index) - 10 < line_top(3) && self.layout.x(request.done) > left - 4
        });
        if is_room_taken {
            return html! { <g /> };
        }

        let labels = (0..).zip(["arrives", "waits", "is served"]);
        let labels =
            labels.map(|(line, label)| text("start soft haloed", [left + 20, line_top(line) + 10], SMALL, label));
        html! {
            <g>
                { disc([left + 7, line_top(0) + 6], 5, Tone::Ink) }
                { rounded_rect(Tone::Wait, [left, line_top(1)], [14, 11], 2) }
                { rounded_rect(Tone::Pen, [left, line_top(2)], [14, 11], 2) }
                { for labels }
            </g>
        }
    }

    /// Renders the utilisation and the mean wait.
    fn summary(&self) -> Html {
        let utilisation = with_percent_sign(self.example.utilisation_percent());
        let wait = if self.is_finished() { whole_ms(self.example.mean_wait()) } else { "?".to_owned() };
        if self.scene.is_narrow {
            return html! {
                <g>
                    { text("start", [4, 283], SMALL, format!("Utilisation {utilisation}")) }
                    { text("start", [4, 297], SMALL, format!("Mean wait {wait}")) }
                </g>
            };
        }
        html! {
            <g>
                { rounded_rect(Tone::Paper, [516, 8], [164, 304], 6) }
                { text("", [598, 28], 13, "This second") }
                { text("", [555, 56], 20, utilisation) }
                { text("soft", [555, 73], SMALL, "utilisation") }
                { text("", [635, 56], 20, wait) }
                { text("soft", [635, 73], SMALL, "mean wait") }
                { stroke("thin", "M526 86H670".to_owned(), Tone::Well) }
            </g>
        }
    }

    /// Returns Ana's expression, and the two lines that she says.
    fn ana_reaction(&self) -> (Expression, &'static str, String) {
        if !self.is_finished() {
            return (Expression::Calm, "Will I wait?", String::new());
        }

        let wait = self.example.anas_wait();
        if wait == Tick::ZERO {
            return (Expression::Good, "No wait!", String::new());
        }
        let expression = if wait > wait_limit(SERVICE) { Expression::Bad } else { Expression::Calm };
        (expression, "I waited", whole_ms(wait))
    }

    fn ana(&self) -> Html {
        let (expression, first, second) = self.ana_reaction();
        if self.scene.is_narrow {
            let speech = [format!("{first} {second}").into(), AttrValue::default()];
            let bubble = speech_bubble([286, 285], [136, 24], SpeakerSide::Left, expression, 14, speech);
            return html! { <g>{ avatar(0, [188, 284], "0.33", expression) }{ bubble }</g> };
        }

        let speech = [first.into(), second.into()];
        html! {
            <g>
                { speech_bubble([598, 136], [120, 56], SpeakerSide::Below, expression, 18, speech) }
                { avatar(0, [598, 226], "1", expression) }
                { text("", [598, 292], 14, "Ana") }
            </g>
        }
    }
}
