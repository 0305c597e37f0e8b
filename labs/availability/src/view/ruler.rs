//! The ruler of nines, with the target and the trail.
//!
//! Each mark knows its share of the nines and of the machines. The style sheet lays the ruler level, or stands it
//! upright with an axis of machines. There, up is the gain and right is the price.

use faultline_lab_kit::controls::lockable::Lockable;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::decimal::Decimal;
use faultline_platform::format::{fixed, with_percent_sign};
use faultline_platform::query_values::parse_builtin;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::builder::styled::Styled;
use super::stage::Stage;
use crate::run::gain::{Gain, Standing};
use crate::settings::AvailabilityConfig;
use crate::strings::{self, figures};

const RUNGS: [&str; 6] = ["90", "99", "99.9", "99.99", "99.999", "99.9999"];
/// The nines at the ruler's two ends. Each rung has an equal share of its length.
const NINES_MIN: f64 = 0.5;
const NINES_MAX: f64 = 6.5;
/// A system with at most this multiple of the target's downtime seems to stand on the target.
const NEAR: f64 = 1.5;

/// The two axes, each from 0 to 100.
struct Plot {
    n_machines_max: usize,
}

impl Plot {
    fn nines(availability: Probability) -> f64 {
        100.0 * (availability.nines().clamp(NINES_MIN, NINES_MAX) - NINES_MIN) / (NINES_MAX - NINES_MIN)
    }

    fn machines(&self, n: usize) -> f64 {
        100.0 * (n - 1) as f64 / (self.n_machines_max - 1) as f64
    }

    fn style(&self, Standing { system, n_machines }: Standing) -> String {
        format!("--nines:{}%;--machines:{}%", fixed(Plot::nines(system), 1), fixed(self.machines(n_machines), 1))
    }

    /// Renders a mark. Off the scale, it is an arrowhead that points on.
    fn mark(&self, class: &'static str, standing: Standing, label: &'static str) -> Html {
        let beyond = match standing.system.nines() {
            ..NINES_MIN => Some("below"),
            NINES_MAX.. => Some("above"),
            _ => None,
        };
        let is_right = self.machines(standing.n_machines) > 50.0;
        html! {
            <i class={classes!("dot", class, beyond, is_right.then_some("right"))} data-css={self.style(standing)}>
                <span>{ label }</span>
            </i>
        }
    }

    fn line(&self, class: &'static str, through: &[Standing]) -> Html {
        let point = |it: &Standing| {
            format!("{},{} ", fixed(self.machines(it.n_machines), 1), fixed(100.0 - Plot::nines(it.system), 1))
        };
        html! { <polyline {class} points={through.iter().map(point).collect::<String>()} /> }
    }

    fn axis(&self, now: usize) -> Html {
        let step = self.n_machines_max.div_ceil(8);
        let others = (step..=self.n_machines_max).step_by(step).filter(|n| n.abs_diff(now) >= step);
        let tick = |n: usize| {
            let style = format!("--machines:{}%", fixed(self.machines(n), 1));
            html! { <span key={n} class={(n == now).then_some("own")} data-css={style}>{ n }</span> }
        };
        html! { <div class="axis">{ for others.chain([now]).map(tick) }</div> }
    }
}

pub fn ruler(stage: &Stage, now: Standing) -> Html {
    let config = &stage.config;
    let earlier = &stage.trail.earlier;
    let most = earlier.iter().chain([&now]).map(|standing| standing.n_machines + 1).max().unwrap_or_default();
    let plot = Plot { n_machines_max: most.next_multiple_of(2).max(8) };

    let last = earlier.first().map(|before| Gain { before: *before, after: now });
    let ghost = stage.preview().map(|preview| preview.standing);
    let independent = if_independent(config, now);
    let from_now = |class, other: Option<Standing>| plot.line(class, &Vec::from_iter(other.into_iter().chain([now])));
    let from = Plot::nines(last.map_or(now, |gain| gain.before).system);

    html! {
        <Styled class="ruler">
            { rungs(stage) }
            <div class="plot" aria-hidden="true" data-css={format!("{};--from:{}%", plot.style(now), fixed(from, 1))}>
                <i class="level"></i>
                <i class={classes!("stride", last.map(Gain::class))}></i>
                <>{ for target_mark(config, now.system) }</>
                <div class="plane">
                    <i class="drop"></i>
                    <svg viewBox="0 0 100 100" preserveAspectRatio="none">
                        { plot.line("", earlier) }
                        { from_now(last.map_or("", Gain::class), earlier.first().copied()) }
                        { from_now("lost", independent) }
                        { from_now("ghost", ghost) }
                    </svg>
                    <div class="trail">{ for earlier.iter().map(|standing| plot.mark("was", *standing, "")) }</div>
                    <>{ for independent.map(|standing| plot.mark("lost", standing, "if independent")) }</>
                    <>{ for ghost.map(|standing| plot.mark("ghost", standing, "")) }</>
                    { plot.mark("current", now, "") }
                    { plot.axis(now.n_machines) }
                </div>
                <span class="unit">{ "machines" }</span>
            </div>
        </Styled>
    }
}

/// Returns where the system would stand without its common causes, if that is visibly better.
fn if_independent(config: &AvailabilityConfig, now: Standing) -> Option<Standing> {
    if config.beta == Decimal::ZERO {
        return None;
    }
    let best = Standing::of(&AvailabilityConfig { beta: Decimal::ZERO, ..config.clone() })?;
    (best.system.down < now.system.down / NEAR).then_some(best)
}

/// Labels the target. A near miss is named, because its mark seems to stand on the target.
fn target_mark(config: &AvailabilityConfig, system: Probability) -> Option<Html> {
    let target = strings::entered_target(config)?;
    let (class, words) = match system.down {
        _ if system.reaches(target) => ("met", "target met"),
        down if down < NEAR * target.down => ("", "just missed"),
        _ => ("", "target"),
    };
    let style = format!("--nines:{}%", fixed(Plot::nines(target), 1));
    Some(html! { <span class={classes!("target-mark", class)} data-css={style}>{ dynamic_text(words) }</span> })
}

/// Renders a button for each number of nines, which sets or clears the target.
fn rungs(stage: &Stage) -> Html {
    let (config, session) = (&stage.config, &stage.context.session);
    let is_fixed = session.mode().is_scripted() || config.target != session.config.target;

    let rung = |(nines, percent): (u32, &str)| {
        let target: Decimal = parse_builtin(percent);
        let downtime = figures::downtime(config, Probability::from_down(strings::ten_to_the_minus(nines)));
        let label = format!("Target {}: {downtime} {}", with_percent_sign(percent), figures::period(config));

        let is_target = config.target == Some(target);
        let session = session.clone();
        let onclick =
            move |_| session.change(UndoStep::New, move |config| config.target = (!is_target).then_some(target));
        html! {
            <button type="button" aria-label={label} aria-pressed={is_target.to_string()} disabled={is_fixed} {onclick}
                title={if is_target { "Clear the target" } else { "Make this the target" }}>
                <span>{ percent.to_owned() }<small>{ "\u{a0}%" }</small></span><i></i><span>{ dynamic_text(downtime) }</span>
            </button>
        }
    };

    html! {
        <Lockable setting="target">
            <div class="rungs" role="group" aria-label="Target">{ for (1..).zip(RUNGS).map(rung) }</div>
        </Lockable>
    }
}
