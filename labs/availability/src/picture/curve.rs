//! The reliability R(t) of the system beside that of one component, which takes the year's place on a mission.

use faultline_model::reliability::block_diagram::Name;
use faultline_model::reliability::mission::hours;
use faultline_model::statistics::probability::Probability;
use faultline_platform::digits::{in_hours, precise};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::placeholder;
use faultline_viz::shapes::{circle, coord, path, spaced_text};
use web_sys::Element;
use yew::prelude::*;

use crate::run::{MissionRun, reference_component};
use crate::settings::AvailabilityConfig;
use crate::strings;
use crate::view::context::{EditorContext, PlayProps};
use crate::view::mission_controls::{N_STEPS, on_time_step};

const CURVE: &str = ".availability .curve svg";
/// The margins around the plot.
const LEFT: f64 = 44.0;
const RIGHT: f64 = 16.0;
const TOP: f64 = 24.0;
const BOTTOM: f64 = 22.0;

/// Returns where the time axis ends, in hours: at a round number beyond the mission and twice the MTTF. It stays still
/// during a drag.
pub fn axis_end(PlayProps { context, run, axis, .. }: &PlayProps) -> f64 {
    let config = &context.session.config;
    let t = config.mission.map_or(1.0, hours);
    if !context.session.drag.get() || axis.get() < t {
        let mttf = run.mission.as_ref().and_then(|mission| mission.mttf).unwrap_or_else(|| longest_mttf(config));
        axis.set(round_up((2.0 * mttf).max(t)));
    }
    axis.get()
}

fn longest_mttf(config: &AvailabilityConfig) -> f64 {
    config.diagram.names().iter().filter_map(|name| config.life(name).mttf()).fold(0.0, f64::max)
}

/// Rounds up to 1, 2, 4, 6 or 8 times a power of ten.
fn round_up(hours: f64) -> f64 {
    // Keeps a round number, even if it has a rounding error.
    let wanted = hours * (1.0 - 1e-9);
    let powers = std::iter::successors(Some(0.001), |power| Some(power * 10.0)).take(40);
    let mut round = powers.flat_map(|power| [1.0, 2.0, 4.0, 6.0, 8.0].map(|digit| digit * power));
    round.find(|end| *end >= wanted).unwrap_or(wanted)
}

/// The scales of the plot.
struct Plot {
    width: f64,
    height: f64,
    end: f64,
    font_size: i32,
}

impl Plot {
    fn new(end: f64, is_narrow: bool) -> Plot {
        if is_narrow {
            Plot { width: 390.0, height: 130.0, end, font_size: 13 }
        } else {
            Plot { width: 856.0, height: 140.0, end, font_size: 15 }
        }
    }

    fn x(&self, t: f64) -> f64 {
        LEFT + t / self.end * (self.width - LEFT - RIGHT)
    }

    fn y(&self, reliability: f64) -> f64 {
        TOP + (1.0 - reliability) * (self.height - TOP - BOTTOM)
    }

    fn line(&self, reliability: impl Fn(f64) -> Probability) -> String {
        let times = (0..=N_STEPS).map(|step| self.end * f64::from(step) / f64::from(N_STEPS));
        times.fold("M".to_owned(), |d, t| d + &format!("{} {} ", coord(self.x(t)), coord(self.y(reliability(t).up))))
    }

    fn level(&self, reliability: f64) -> String {
        format!("M{} {}H{}", coord(LEFT), coord(self.y(reliability)), coord(self.x(self.end)))
    }

    fn dot(&self, class: &'static str, t: f64, reliability: f64) -> Html {
        circle(class, (self.x(t), self.y(reliability)), 6)
    }

    /// Renders centred text, moved sideways if it would leave the picture.
    fn label(&self, class: &'static str, (x, y): (f64, f64), words: String) -> Html {
        let reach = (words.chars().count() as f64 * f64::from(self.font_size) * 0.25 + 2.0).min(self.width / 2.0);
        spaced_text(class, (x.clamp(reach, self.width - reach) as i32, y as i32), self.font_size, words)
    }

    fn axes(&self, n_ticks: u8) -> Html {
        let axes = format!("M{} {}V{}H{}", coord(LEFT), coord(TOP), coord(self.y(0.0)), coord(self.x(self.end)));
        let values = [(1.0, "R = 1"), (0.5, "0.5"), (0.0, "0")]
            .map(|(at, name)| self.label("tick", (LEFT / 2.0, self.y(at) + 5.0), name.to_owned()));
        let times = (0..=n_ticks).map(|nth| {
            let t = self.end * f64::from(nth) / f64::from(n_ticks);
            self.label("tick", (self.x(t), self.height - 5.0), in_hours(t))
        });

        html! {
            <g>
                { path("grid", self.level(1.0) + &self.level(0.5)) }
                { path("axis", axes) }
                { for values }
                { for times }
            </g>
        }
    }

    /// Marks the system's MTTF on the time axis.
    fn mttf_marker(&self, mttf: f64) -> Html {
        let x = self.x(mttf);
        let floor = self.y(0.0);
        html! {
            <>
                { path("mean", format!("M{} {}l5 8h-10z", coord(x), coord(floor - 8.0))) }
                { self.label("", (x, floor - 11.0), "MTTF".to_owned()) }
            </>
        }
    }

    /// Marks where the two curves cross.
    fn crossover_marker(&self, at: f64, reliability: f64) -> Html {
        let label_at = (self.x(at) + f64::from(self.font_size) * 4.5, self.y(reliability.min(0.7)) - 10.0);
        html! {
            <>
                { self.dot("crossover", at, reliability) }
                { self.label("", label_at, format!("crossover {}", in_hours(at))) }
            </>
        }
    }
}

/// Renders the curves and the buttons below them.
pub fn curve(props: &PlayProps) -> Html {
    let session = &props.context.session;
    let has_curve = session.config.depends_on_time();
    let chart = match &props.run.mission {
        Some(mission) if has_curve && !session.mode().is_asking() => chart(props, mission),
        _ => placeholder(),
    };
    let name = strings::component_label(&compared_component(&props.context));

    html! {
        <>
            <div class="curve" hidden={!has_curve}>{ chart }</div>
            <p class="curve-key" hidden={!has_curve}>
                <span>{ line_sample("system") }{ "the system" }</span>{ " " }
                <span key={name.clone()}>{ line_sample("one") }{ format!("one “{name}”") }</span>
            </p>
        </>
    }
}

fn compared_component(context: &EditorContext) -> Name {
    reference_component(&context.session.config, context.selected())
}

/// Draws a piece of a curve for the key.
fn line_sample(class: &'static str) -> Html {
    html! { <svg viewBox="0 0 24 8" aria-hidden="true">{ path(class, "M0 4H24".to_owned()) }</svg> }
}

/// Plots the reliability over time of the system and of one component. Dragging moves the end of the mission.
fn chart(props: &PlayProps, mission: &MissionRun) -> Html {
    let context = &props.context;
    let config = &context.session.config;
    let plot = Plot::new(axis_end(props), context.is_narrow);
    let zero_y = plot.y(0.0);

    let name = compared_component(context);
    let component_life = config.life(&name);
    let system_line = plot.line(|t| mission.model.reliability(t));
    let crossover = mission.model.crossover(component_life).filter(|at| *at < plot.end);

    let target_line = strings::entered_target(config).map(|target| plot.level(target.up)).unwrap_or_default();
    let n_ticks = if context.is_narrow { 2 } else { 4 };
    let end_h = mission.hours;
    let reading = format!("R({}) = {}", in_hours(end_h), precise(mission.reliability));
    let label =
        format!("Reliability over time of the system and of one {}. {reading}", strings::component_label(&name));

    let on_pointer = on_drag(context, &plot);
    let drag = context.session.drag.clone();
    let on_release = Callback::from(move |_: PointerEvent| drag.set(false));

    html! {
        <svg
            role="img"
            aria-label={label}
            viewBox={format!("0 0 {} {}", coord(plot.width), coord(plot.height))}
            onpointerdown={on_pointer.clone()}
            onpointermove={on_pointer}
            onpointerup={on_release.clone()}
            onpointercancel={on_release}
        >
            { path("area", format!("{system_line}V{}H{}z", coord(zero_y), coord(LEFT))) }
            { plot.axes(n_ticks) }
            { path("goal", target_line) }
            { path("one", plot.line(|t| component_life.reliability(t))) }
            { path("system", system_line) }
            { path("cursor", format!("M{} {}V{}", coord(plot.x(end_h)), coord(TOP - 5.0), coord(zero_y))) }
            <g>{ for mission.mttf.map(|mttf| plot.mttf_marker(mttf)) }</g>
            <g>{ for crossover.map(|at| plot.crossover_marker(at, component_life.reliability(at).up)) }</g>
            { plot.dot("mission-end", end_h, mission.reliability.up) }
            { plot.label("reading", (plot.x(end_h), TOP - 9.0), reading) }
        </svg>
    }
}

/// Returns the handler with which a press or a drag in the plot sets the mission time.
fn on_drag(context: &EditorContext, plot: &Plot) -> Callback<PointerEvent> {
    let on_step = on_time_step(context, plot.end);
    let drag = context.session.drag.clone();
    let width = plot.width;

    Callback::from(move |event: PointerEvent| {
        let is_dragging = event.buttons() == 1 && (event.type_() == "pointerdown" || drag.get());
        let Some(step) = step_at(&event, width) else { return };
        if is_dragging {
            on_step.emit((step, UndoStep::same_if(drag.replace(true))));
        }
    })
}

/// Returns the step of the time axis under the pointer, and captures a pressed pointer for the drag.
fn step_at(event: &PointerEvent, width: f64) -> Option<i32> {
    let svg: Element = faultline_platform::browser::document()?.query_selector(CURVE).ok()??;
    if event.type_() == "pointerdown" {
        // Fails only if the pointer has already been lifted.
        let _ = svg.set_pointer_capture(event.pointer_id());
    }
    let bounds = svg.get_bounding_client_rect();
    let x = (f64::from(event.client_x()) - bounds.left()) / bounds.width() * width;
    Some(((x - LEFT) / (width - LEFT - RIGHT) * f64::from(N_STEPS) + 0.5) as i32)
}
