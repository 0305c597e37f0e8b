//! The two dials beside the picture: the availability of the selected components, and the common cause.

use std::rc::Rc;

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::controls::lockable::Lockable;
use faultline_model::reliability::block_diagram::{Block, BlockAt, Name, Rating, Spec};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::Calendar;
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Period;
use faultline_platform::format::capitalised;
use faultline_platform::number::Quantity;
use faultline_platform::query_values::{parse_builtin, parse_percent};
use faultline_ui::callback::filtered;
use faultline_ui::slider::{Slider, slider};
use faultline_ui::text_field::{InputValue, TextField, Validator, error_sentence};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{dynamic_text, select};
use yew::prelude::*;

use super::builder::editor::Press;
use super::context::EditorContext;
use crate::run::stages::stage_name;
use crate::run::{AvailabilityRun, is_redundant};
use crate::settings::AvailabilityConfig;
use crate::strings;

/// The slider's stops, in percent.
const STOPS: [&str; 8] = ["90", "95", "99", "99.5", "99.9", "99.95", "99.99", "99.999"];

const BETAS: [u8; 8] = [0, 1, 2, 5, 10, 20, 50, 100];

pub fn dials(context: &EditorContext, run: &AvailabilityRun) -> Controls {
    Controls::default().with("percent", availability_fields(context)).with("beta", beta_dial(context, run))
}

/// Renders the slider of β. Its class lets an embed's `hide=improve` remove it.
fn beta_dial(context: &EditorContext, run: &AvailabilityRun) -> Html {
    let session = &context.session;
    let beta = session.config.beta;
    let has_group = run.exact.as_ref().is_ok_and(|exact| !exact.groups.is_empty());
    let obstacle = match session.config.excludes_beta() {
        Some(_) => Some("not with standby"),
        None if has_group || beta != Decimal::ZERO => None,
        None if session.config.diagram.blocks().iter().any(|at| is_redundant(at.block)) => Some("not for branches"),
        None => Some("no replicas"),
    };

    let n_reached = BETAS.iter().filter(|stop| parse_builtin::<Decimal>(&stop.to_string()) <= beta).count();
    let stops = Slider {
        id: "beta-stop",
        label: "Replicas fail together (β)",
        min: 0,
        max: BETAS.len() as i32 - 1,
        value: (n_reached - 1).to_string(),
        value_text: obstacle.map_or_else(|| format!("{beta} %"), str::to_owned),
    };
    let changed = session.clone();
    let on_slide = Callback::from(move |(stop, undo_step): (i32, UndoStep)| {
        changed.set("beta", InputValue { text: BETAS[stop as usize].to_string(), undo_step });
    });

    html! {
        <fieldset class="amount beta improve" disabled={obstacle.is_some()}>{ slider(stops, &session.drag, on_slide) }</fieldset>
    }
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
    context.selected().unwrap_or(context.session.config.diagram.root()).drawn_components()
}

/// Renders the drop-down of what the slider sets: everything, a stage's group, or one component.
fn subject_select(context: &EditorContext) -> Html {
    let diagram = &context.session.config.diagram;
    let mut subjects = vec![(None, "all components".to_owned(), diagram.root().drawn_components())];
    for BlockAt { path, block } in diagram.blocks() {
        let names = block.drawn_components();
        let is_stage = path.depth() == 1 && matches!(diagram.root(), Block::Series(_));
        let label = match block {
            _ if subjects[1..].iter().any(|(.., other)| *other == names) => continue,
            Block::Component(name) => strings::component_label(name),
            _ if names.len() > 1 && (is_stage || context.selected() == Some(block)) => {
                format!("the {} group", stage_name(block))
            }
            _ => continue,
        };
        subjects.push((Some(path), label, names));
    }

    let selected = context.selected().map(Block::drawn_components);
    let chosen = subjects.iter().rposition(|(.., names)| Some(names) == selected.as_ref()).unwrap_or_default();
    let options = (0..).zip(&subjects).map(|(nth, (_, label, _)): (u32, _)| (nth.to_string(), label.clone())).collect();
    let label = format!("{} of", capitalised(strings::measure(&context.session.config).to_owned()));

    let on_select = filtered(&context.editor.on_press, move |nth: String| {
        Some(Press::Select(subjects.get(nth.parse::<usize>().ok()?)?.0.clone()))
    });
    html! { <div class="subject">{ select(label, options, &chosen.to_string(), on_select) }</div> }
}

/// Renders the slider and the number field. They set all components in the selected block, or in the whole diagram.
pub fn availability_fields(context: &EditorContext) -> Html {
    let config = &context.session.config;
    let [label, in_percent] = match config.mission {
        None => ["Component availability", "Availability in percent"],
        Some(_) => ["Component reliability", "Reliability in percent"],
    };

    let names = selected_names(context);
    let specs: Vec<&Spec> = names.iter().filter_map(|name| config.diagram.spec(name)).collect();
    let downs =
        |one: &&&Spec, other: &&&Spec| Probability::from_spec(one).down.total_cmp(&Probability::from_spec(other).down);
    let [worst, best] = [specs.iter().max_by(downs), specs.iter().min_by(downs)].map(|it| *it.unwrap_or(&specs[0]));
    let [low, high] = [worst, best].map(percent_text);
    let range = (low != high).then(|| format!("{low}–{high}"));

    let stops = Slider {
        id: "availability",
        label,
        min: 0,
        max: STOPS.len() as i32 - 1,
        value: slider_position(Probability::from_spec(worst)).to_string(),
        value_text: if range.is_some() { format!("from {low} to {high} %") } else { format!("{low} %") },
    };
    let value = if range.is_some() { String::new() } else { low };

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
            <div class="amount rating block-editor">
                { subject_select(context) }
                { slider(stops, &context.session.drag, on_slide) }
                <TextField id="percent" label={in_percent} {value} {validate} {on_input} is_live=true
                    quantity={Quantity::Availability} restore={context.restore_diagram()} />
                <span class="range" aria-hidden="true">{ for range.map(dynamic_text) }</span>
                <span aria-hidden="true">{ "%" }</span>
            </div>
        </Lockable>
    }
}

fn percent_text(spec: &Spec) -> String {
    match spec {
        Spec::Percent { up, .. } => up.to_string(),
        _ => Probability::from_spec(spec).percent(),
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
