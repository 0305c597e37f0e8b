//! The panel "Solve": how good one component must be for a target, the error budget, and the failures of a fleet.

use faultline_model::block_diagram::Name;
use faultline_model::maths::probability::Probability;
use faultline_model::tick::Tick;
use yew::prelude::*;

use crate::lab_kit::controls::field;
use crate::lab_kit::controls::lockable::{Lockable, lockable};
use crate::lab_kit::problem::equation::Equation;
use crate::labs::availability::run::crashes::instance_ids;
use crate::labs::availability::run::mean_times::{FleetFailures, NeededTimes};
use crate::labs::availability::run::solution::{ErrorBudget, Solution};
use crate::labs::availability::run::working::has_common_cause;
use crate::labs::availability::settings::AvailabilityConfig;
use crate::labs::availability::settings::digits::{in_hours, precise, precise_percent, six_digits};
use crate::labs::availability::strings;
use crate::labs::availability::view::context::PlayProps;
use crate::platform::number::Quantity;
use crate::platform::query_values::parse_percent;
use crate::ui::term::with_terms;
use crate::ui::text_field::{InputValue, TextField, Validator, error_sentence};
use crate::ui::widgets::{dynamic_text, hint, select, tool_button};

/// Renders the panel.
pub fn solve_panel(props: &PlayProps) -> Html {
    let session = &props.context.session;
    let run = &props.run;
    let config = &session.config;
    let name = session.config.solved_component();
    let answer = match Solution::new(config, run, &name) {
        Some(solution) => answer(props, &name, &solution),
        None => hint("Enter a target for the system, such as 99.9, to see how good this component must be."),
    };
    let more = match (&run.mission, run.system()) {
        (Some(mission), _) => {
            let target = config.target.map(|_| strings::target(config));
            let falls = target.and_then(|target| Some((precise_percent(target), mission.model.time_to(target)?)));
            html! { for (target, t) in falls { { hint(format!("As it is, R falls to {target} at {}.", in_hours(t))) } } }
        }
        (None, system) => {
            let budget = system.and_then(|system| ErrorBudget::new(config, system));
            html! { <>{ field(session, "month") }<div>{ for budget.map(error_budget) }</div></> }
        }
    };
    html! { <div class="solve">{ question(props, &name) }<div>{ answer }</div><div>{ more }</div>{ fleet(props) }</div> }
}

fn equations(steps: Option<impl IntoIterator<Item = Equation>>) -> Html {
    html! { <div>{ for steps.into_iter().flatten().map(|step| html! { <p class="equation">{ step.view() }</p> }) }</div> }
}

/// Renders the field for the size of a fleet, and its failures.
fn fleet(props: &PlayProps) -> Html {
    let session = &props.context.session;
    let result = match FleetFailures::new(&session.config) {
        None if session.config.fleet.is_some() => hint("This component has no failure rate. Give it an MTTF."),
        failures => equations(failures.as_ref().map(FleetFailures::working)),
    };
    html! { <div>{ field(session, "fleet") }<div data-announce="">{ result }</div></div> }
}

/// Renders the fields for the target and the component.
fn question(props: &PlayProps, name: &Name) -> Html {
    let context = props.context.clone();
    let config = &props.context.session.config;
    let validate: Validator = std::rc::Rc::new(|text| match text.trim() {
        "" => Ok(String::new()),
        _ => parse_percent(text).map(|up| up.to_string()).map_err(|_| error_sentence(strings::PERCENT_EXPECTED)),
    });
    let solved = name.clone();
    let on_input = Callback::from(move |input: InputValue| {
        let target = parse_percent(&input.text).ok();
        let solve = Some(solved.clone());
        context.change(input.is_gesture, move |config| (config.target, config.solve) = (target, solve));
    });
    let session = props.context.session.clone();
    let on_select = Callback::from(move |text| session.set("solve", InputValue { text, is_gesture: false }));
    let options =
        config.diagram.names().iter().map(|name| (name.to_string(), strings::component_label(name))).collect();
    let label = format!("Target {} (%)", strings::measure(config));
    let value = config.target.map(|target| target.to_string()).unwrap_or_default();
    html! {
        <div class="question">
            <Lockable setting="target">
                <TextField id="solve-target" {label} {value} {validate} {on_input} is_live=true quantity={Quantity::Availability} />
            </Lockable>
            { lockable("solve", select(strings::SOLVE_FOR, options, name.as_str(), on_select)) }
        </div>
    }
}

fn answer(props: &PlayProps, name: &Name, solution: &Solution) -> Html {
    let config = &props.context.session.config;
    let label = strings::component_label(name);
    let best = precise_percent(solution.requirement.best);
    let (headline, details) = match solution.requirement.needed {
        None => (
            format!("Improving “{label}” is not enough."),
            vec![format!("Even if it never failed, the system would reach only {best}.")],
        ),
        Some(needed) if needed.up <= 0.0 => (format!("The target is met even without “{label}”."), Vec::new()),
        Some(needed) => {
            let each = if instance_ids(&config.diagram, name).len() > 1 { "Each " } else { "" };
            let value =
                solution.mttf.map_or_else(|| precise_percent(needed), |it| format!("an MTTF of {}", in_hours(it)));
            let conversion = props.run.mission.as_ref().filter(|_| solution.mttf.is_some());
            let conversion = conversion.map(|it| format!("MTTF = −{} / ln {}", six_digits(it.hours), precise(needed)));
            let details = [equation(config, name, solution, needed)].into_iter().chain(conversion);
            (format!("{each}“{label}” needs {value}."), details.collect())
        }
    };
    let is_needed = solution.requirement.needed.is_some_and(|needed| needed.up > 0.0);
    let rating = config.diagram.rating(name).filter(|_| is_needed).and_then(|old| solution.rating(old));
    let use_button = rating.map(|rating| {
        let (context, name, is_new) =
            (props.context.clone(), name.clone(), config.diagram.rating(name) != Some(&rating));
        let onclick = Callback::from(move |_| {
            let name = name.clone();
            let rating = rating.clone();
            context.change(false, move |config| config.rate(&[name], |_| Some(rating.clone())));
        });
        let name = match (solution.mttf, config.mission) {
            (Some(_), _) => "Use this MTTF",
            (None, Some(_)) => "Use this reliability",
            (None, None) => "Use this availability",
        };
        tool_button(name, is_new, onclick)
    });
    html! {
        <div class="solved">
            <p data-announce=""><b>{ dynamic_text(headline) }</b></p>
            <div>{ for details.into_iter().map(hint) }</div>
            <Lockable setting="d"><div>{ for use_button }</div></Lockable>
            { equations(solution.times.as_ref().map(NeededTimes::working)) }
        </div>
    }
}

/// Writes the equation that was solved. The system's probability is linear in that of one independent component.
fn equation(config: &AvailabilityConfig, name: &Name, solution: &Solution, needed: Probability) -> String {
    let x = strings::symbol(config);
    let target = precise(strings::target(config));
    let needed = precise(needed);
    let best = precise(solution.requirement.best);
    let worst = solution.requirement.worst;
    match instance_ids(&config.diagram, name).len() == 1 && !has_common_cause(config) {
        false => format!("Solved numerically: {x} = {needed}"),
        true if worst.up <= 0.0 => format!("{x} = target / the rest = {target} / {best} = {needed}"),
        true => format!("{best} {x} + {} (1 − {x}) = {target}, so {x} = {needed}", precise(worst)),
    }
}

fn error_budget(ErrorBudget { allowed, left }: ErrorBudget) -> Html {
    let time = |minutes: f64| Tick((minutes.abs() * Tick::MINUTE.0 as f64 + 0.5) as u64);
    let (class, word) = if left < 0.0 { ("budget over", "over") } else { ("budget", "left") };
    let used = if left < 0.0 || allowed <= 0.0 { 1.0 } else { 1.0 - left / allowed };
    html! {
        <p {class}>
            <meter aria-label="Share of the error budget used" value={six_digits(used)}></meter>
            { with_terms(&format!("[Error budget](term:error-budget) of {} a month: ", time(allowed))) }
            <b>{ dynamic_text(format!("{} {word}", time(left))) }</b>
        </p>
    }
}
