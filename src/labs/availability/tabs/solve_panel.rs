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
use crate::labs::availability::view::context::{EditorContext, PlayProps};
use crate::platform::number::Quantity;
use crate::platform::query_values::parse_percent;
use crate::ui::term::with_terms;
use crate::ui::text_field::{InputValue, TextField, Validator, error_sentence};
use crate::ui::widgets::{dynamic_text, hint, select, tool_button};

/// Renders the panel that works out how good one component must be for the system to meet its target.
pub fn solve_panel(props: &PlayProps) -> Html {
    let session = &props.context.session;
    let run = &props.run;
    let config = &session.config;
    let name = session.config.solved_component();
    let answer = match Solution::new(config, run, &name) {
        Some(solution) => answer(props, &name, &solution),
        None => hint("Enter a target for the system, such as 99.9, to see how good this component must be."),
    };
    // How the system fares as it is: when its reliability falls to the target, or else its error budget.
    let against_target = match (&run.mission, run.system()) {
        (Some(mission), _) => {
            let target = strings::entered_target(config);
            let time_to_target =
                target.and_then(|target| Some((precise_percent(target), mission.model.time_to(target)?)));
            html! {
                for (target, t) in time_to_target {
                    { hint(format!("As it is, R falls to {target} at {}.", in_hours(t))) }
                }
            }
        }
        (None, system) => {
            let budget = system.and_then(|system| ErrorBudget::new(config, system));
            html! { <>{ field(session, "month") }<div>{ for budget.map(error_budget) }</div></> }
        }
    };

    html! {
        <div class="solve">
            { question(props, &name) }
            <div>{ answer }</div>
            <div>{ against_target }</div>
            { fleet(props) }
        </div>
    }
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
fn question(PlayProps { context, .. }: &PlayProps, name: &Name) -> Html {
    let session = context.session.clone();
    let names = session.config.diagram.names();
    let options = names.iter().map(|name| (name.to_string(), strings::component_label(name))).collect();
    let on_select = Callback::from(move |text| session.set("solve", InputValue { text, is_gesture: false }));

    html! {
        <div class="question">
            { target_field(context, name) }
            { lockable("solve", select(strings::SOLVE_FOR, options, name.as_str(), on_select)) }
        </div>
    }
}

/// Renders the field for the target. Typing in it also chooses `solved` as the component to solve for.
fn target_field(context: &EditorContext, solved: &Name) -> Html {
    let config = &context.session.config;
    let label = format!("Target {} (%)", strings::measure(config));
    let value = config.target.map(|target| target.to_string()).unwrap_or_default();

    let context = context.clone();
    let solved = solved.clone();
    let on_input = Callback::from(move |input: InputValue| {
        let target = parse_percent(&input.text).ok();
        let solved = solved.clone();
        context.change(input.is_gesture, move |config| {
            config.target = target;
            config.solve = Some(solved);
        });
    });
    let validate: Validator = std::rc::Rc::new(|text| match text.trim() {
        "" => Ok(String::new()),
        _ => parse_percent(text).map(|up| up.to_string()).map_err(|_| error_sentence(strings::PERCENT_EXPECTED)),
    });

    html! {
        <Lockable setting="target">
            <TextField id="solve-target" {label} {value} {validate} {on_input} is_live=true
                quantity={Quantity::Availability} />
        </Lockable>
    }
}

fn answer(props: &PlayProps, name: &Name, solution: &Solution) -> Html {
    html! {
        <div class="solved">
            <p data-announce=""><b>{ dynamic_text(headline(&props.context.session.config, name, solution)) }</b></p>
            <div>{ for details(props, name, solution).into_iter().map(hint) }</div>
            <Lockable setting="d"><div>{ for adopt_button(&props.context, name, solution) }</div></Lockable>
            { equations(solution.times.as_ref().map(NeededTimes::working)) }
        </div>
    }
}

/// Says how good the component must be.
fn headline(config: &AvailabilityConfig, name: &Name, solution: &Solution) -> String {
    let label = strings::component_label(name);
    let Some(needed) = solution.requirement.needed else { return format!("Improving “{label}” is not enough.") };
    if needed.up <= 0.0 {
        return format!("The target is met even without “{label}”.");
    }

    let each = if instance_ids(&config.diagram, name).len() > 1 { "Each " } else { "" };
    let value = solution.mttf.map_or_else(|| precise_percent(needed), |mttf| format!("an MTTF of {}", in_hours(mttf)));
    format!("{each}“{label}” needs {value}.")
}

/// Returns the lines that justify the headline.
fn details(props: &PlayProps, name: &Name, solution: &Solution) -> Vec<String> {
    let Some(needed) = solution.requirement.needed else {
        let best = precise_percent(solution.requirement.best);
        return vec![format!("Even if it never failed, the system would reach only {best}.")];
    };
    if needed.up <= 0.0 {
        return Vec::new();
    }

    let mut lines = vec![equation(&props.context.session.config, name, solution, needed)];
    if solution.mttf.is_some()
        && let Some(mission) = &props.run.mission
    {
        lines.push(format!("MTTF = −{} / ln {}", six_digits(mission.hours), precise(needed)));
    }
    lines
}

/// Renders the button that gives the component the rating it needs, if it needs one.
fn adopt_button(context: &EditorContext, name: &Name, solution: &Solution) -> Option<Html> {
    let is_needed = solution.requirement.needed.is_some_and(|needed| needed.up > 0.0);
    if !is_needed {
        return None;
    }

    let config = &context.session.config;
    let old = config.diagram.rating(name)?;
    let rating = solution.rating(old)?;
    let is_new = rating != *old;
    let label = match (solution.mttf, config.mission) {
        (Some(_), _) => "Use this MTTF",
        (None, Some(_)) => "Use this reliability",
        (None, None) => "Use this availability",
    };

    let context = context.clone();
    let name = name.clone();
    let onclick = Callback::from(move |_| {
        let name = name.clone();
        let rating = rating.clone();
        context.change(false, move |config| config.rate(&[name], |_| Some(rating.clone())));
    });
    Some(tool_button(label, is_new, onclick))
}

/// Writes the equation that was solved. The system's probability is linear in that of one independent component.
fn equation(config: &AvailabilityConfig, name: &Name, solution: &Solution, needed: Probability) -> String {
    let x = strings::symbol(config);
    let needed = precise(needed);
    let is_linear = instance_ids(&config.diagram, name).len() == 1 && !has_common_cause(config);
    if !is_linear {
        return format!("Solved numerically: {x} = {needed}");
    }

    let target = precise(strings::target(config));
    let best = precise(solution.requirement.best);
    let worst = solution.requirement.worst;
    if worst.up <= 0.0 {
        format!("{x} = target / the rest = {target} / {best} = {needed}")
    } else {
        format!("{best} {x} + {} (1 − {x}) = {target}, so {x} = {needed}", precise(worst))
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
