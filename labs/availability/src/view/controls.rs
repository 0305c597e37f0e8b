//! The controls beside the picture: the availability of the selected components, and the result.

use std::rc::Rc;

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::controls::lockable::Lockable;
use faultline_model::reliability::block_diagram::{Block, Name, Rating, Spec};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::Calendar;
use faultline_model::units::tick::Period;
use faultline_platform::format;
use faultline_platform::number::Quantity;
use faultline_platform::query_values::{parse_builtin, parse_percent};
use faultline_ui::slider::{Slider, slider};
use faultline_ui::term::with_terms;
use faultline_ui::text_field::{InputValue, TextField, Validator, error_sentence};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::context::EditorContext;
use crate::settings::AvailabilityConfig;
use crate::strings;

/// The slider's stops, in percent.
const STOPS: [&str; 8] = ["90", "95", "99", "99.5", "99.9", "99.95", "99.99", "99.999"];

const OF_THE_SYSTEM: &str = "[availability](term:availability) of the system";

/// Renders the controls. `system` is the exact result, or `None` if it is hidden or unknown.
///
/// `is_told` is whether the announcement of an edit already has the figures.
pub fn controls(context: &EditorContext, system: Option<Probability>, is_told: bool) -> Controls {
    let config = &context.session.config;
    let figure = |format: &dyn Fn(Probability) -> String| dynamic_text(system.map_or_else(|| "?".to_owned(), format));
    let downtime = figure(&|system| strings::headline_downtime(system, config.calendar));
    let period =
        if config.calendar == Calendar::Average { "mean system downtime a year" } else { "system downtime in 30 days" };
    let unspoken = is_told.then_some("");

    Controls::default().with("percent", availability_fields(context)).with_result(html! {
        <section class="results" aria-label={strings::RESULT}>
            <p class="headline" data-unspoken={unspoken}>
                <b>{ figure(&format::probability) }</b>{ " " }<span>{ with_terms(OF_THE_SYSTEM) }</span>
            </p>
            <p class="working" data-unspoken={unspoken}><b>{ downtime }</b>{ " " }{ dynamic_text(period) }</p>
            { for target_verdict(config, system) }
        </section>
    })
}

/// Renders whether the system meets the target, if there is one.
pub fn target_verdict(config: &AvailabilityConfig, system: Option<Probability>) -> Option<Html> {
    let (Some(_), Some(system)) = (config.target, system) else { return None };
    let class = if strings::is_met(system, config) { "target met" } else { "target missed" };
    Some(html! { <p {class}>{ dynamic_text(target_sentence(system, config)) }</p> })
}

/// Says whether the target is met, and gives its downtime budget.
fn target_sentence(system: Probability, config: &AvailabilityConfig) -> String {
    let is_met = strings::is_met(system, config);
    let verb = if is_met { "✓ Meets" } else { "✗ Misses" };
    let verdict = format!("{verb} the target of {}\u{a0}%", config.target_or_default());
    if config.mission.is_some() {
        return verdict;
    }

    let target = strings::target(config);
    let period = if config.calendar == Calendar::Average { Period::Year } else { Period::Month };
    if is_met {
        format!("{verdict} ({} a {})", strings::downtime(target, period, config.calendar), period.word())
    } else {
        let excess = strings::downtime(Probability::from_down(system.down - target.down), period, config.calendar);
        format!("{verdict} by {excess} a {}", period.word())
    }
}

/// Returns the components in the selected block, or in the whole diagram.
pub fn selected_names(context: &EditorContext) -> Vec<Name> {
    context.selected().map_or(context.session.config.diagram.root(), |(_, block)| block).drawn_components()
}

/// The labels of the slider for one component, a group and all components, and of its field: with and without repair.
const PERCENT_LABELS: [[&str; 4]; 2] = [
    [
        "Availability of this component",
        "Availability of each in this group",
        "Component availability",
        "Availability in percent",
    ],
    [
        "Reliability of this component",
        "Reliability of each in this group",
        "Reliability of every component",
        "Reliability in percent",
    ],
];

/// Renders the slider and the number field. They set all components in the selected block, or in the whole diagram.
pub fn availability_fields(context: &EditorContext) -> Html {
    let config = &context.session.config;
    let [of_one, of_group, of_all, in_percent] = PERCENT_LABELS[usize::from(config.mission.is_some())];
    let label = match context.selected() {
        Some((_, Block::Component(_))) => of_one,
        Some(_) => of_group,
        None => of_all,
    };

    let names = selected_names(context);
    let specs: Vec<&Spec> = names.iter().filter_map(|name| config.diagram.spec(name)).collect();
    let value = shared_percent(&specs);
    let is_mixed = value.is_empty();
    let stops = Slider {
        id: "availability",
        label,
        min: 0,
        max: STOPS.len() as i32 - 1,
        value: slider_position(Probability::from_spec(specs[0])).to_string(),
        value_text: if is_mixed { strings::MIXED.to_owned() } else { format!("{value} %") },
    };

    let on_input = on_percent(context, names);
    let on_slide = on_input.reform(|(stop, undo_step): (i32, UndoStep)| InputValue {
        text: STOPS.get(stop as usize).copied().unwrap_or_default().to_owned(),
        undo_step,
    });
    // The field is empty while the components differ.
    let validate: Validator = Rc::new(|text| match text.trim() {
        "" => Ok(String::new()),
        _ => parse_percent(text)
            .map(|up| up.to_string())
            .map_err(|_| error_sentence("Enter a number from 0 to 100, such as 99.9.")),
    });

    html! {
        <Lockable setting="d">
            <div class="amount block-editor">
                { slider(stops, &context.session.drag, on_slide) }
                <TextField id="percent" label={in_percent} {value} {validate} {on_input} is_live=true
                    quantity={Quantity::Availability} restore={context.restore_diagram()} />
                <span aria-hidden="true">{ "%" }</span>
            </div>
        </Lockable>
    }
}

/// Returns the percentage that all these components have, or nothing if they differ.
fn shared_percent(specs: &[&Spec]) -> String {
    let first = Probability::from_spec(specs[0]);
    if specs.iter().any(|spec| Probability::from_spec(spec) != first) {
        return String::new();
    }
    match specs[0] {
        Spec::Percent { up, .. } => up.to_string(),
        _ => first.percent(),
    }
}

/// Returns the index of the highest stop that an availability reaches, or else 0.
fn slider_position(availability: Probability) -> usize {
    let stops = STOPS.iter().map(|stop| Probability::from_spec(&Spec::Percent { up: parse_builtin(stop), mttr: None }));
    stops.filter(|stop| stop.down >= availability.down).count().saturating_sub(1)
}

/// Returns the handler that gives the named components a percentage.
fn on_percent(context: &EditorContext, names: Vec<Name>) -> Callback<InputValue> {
    let context = context.clone();
    Callback::from(move |input: InputValue| {
        let names = names.clone();
        context.change(input.undo_step, move |config| config.rate(&names, |old| with_percent(old, &input.text)));
    })
}

/// Returns a percentage with the old rating's repair time, or `None` if it is invalid.
fn with_percent(old: &Rating, percent: &str) -> Option<Rating> {
    Some(Rating::Spec(Spec::Percent { up: parse_percent(percent).ok()?, mttr: old.mttr() }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percentage_may_have_a_point_a_comma_or_a_percent_sign() {
        let set = |text| with_percent(&parse_builtin("mtbf 100h mttr 2h"), text).map(|rating| rating.to_string());
        for text in ["99.9", "99,9", " 99,9 %"] {
            assert_eq!(set(text).as_deref(), Some("99.9% mttr 2h"), "{text}");
        }
        assert_eq!(["", "101", "-1", "many"].map(set), [const { None }; 4]);
    }
}
