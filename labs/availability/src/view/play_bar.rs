//! What Play adds to the panel: with or without repair, the examples and the working.

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::controls::lockable::Lockable;
use faultline_lab_kit::controls::switch_field::switch_field;
use faultline_model::reliability::block_diagram::{Name, Rating, Spec};
use faultline_model::reliability::mission::Mission;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;
use faultline_ui::term::with_terms;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{placeholder, select};
use yew::prelude::*;

use super::context::{EditorContext, PlayProps};
use super::mission_controls::rounded_time;
use crate::settings::AvailabilityConfig;
use crate::settings::examples::{EXAMPLES, Example, current_example};
use crate::solve::tab::working_tab;

/// Adds them to the controls, and returns the note that follows the lab's sentence.
pub fn add_play_parts(props: &PlayProps, controls: &mut Controls) -> Html {
    let context = &props.context;
    let config = &context.session.config;
    let example = current_example(config);

    let switch = repair_switch(context);
    let examples = example_select(context, example);
    if props.opened_with_mission {
        *controls = std::mem::take(controls).with("repair", switch);
        controls.settings = examples;
    } else {
        // The story teaches only availability, so a mission is a second step.
        controls.settings = html! { <>{ switch }{ examples }</> };
    }
    controls.working = Some(working_tab(props));
    controls.opens_working = config.panel.is_some();

    conversion_note(context).unwrap_or_else(placeholder)
}

/// Renders the switch between availability and a mission without repair.
fn repair_switch(context: &EditorContext) -> Html {
    const IS_REPAIRED: usize = 0;
    let current = usize::from(context.session.config.mission.is_some());

    let context = context.clone();
    let on_choose = Callback::from(move |choice: usize| {
        if choice == current {
            return;
        }
        let mut config = context.session.config.clone();
        if choice == IS_REPAIRED {
            config.set_mission(None);
        } else {
            config = without_repair(config);
        }
        context.open(config, context.editor.state.selection.clone());
    });

    let switch = switch_field("A failed component", &["Is repaired", "Stays down"], Some(current), on_choose);
    html! { <Lockable setting="t"><div class="play-bar">{ switch }</div></Lockable> }
}

/// Renders the menu of examples, with the text of the `current` one.
fn example_select(context: &EditorContext, current: Option<&'static Example>) -> Html {
    let context = context.clone();
    let panel = context.session.config.panel;
    let on_select = Callback::from(move |title: String| {
        let Some(example) = EXAMPLES.iter().find(|example| example.title == title) else { return };
        let scene = example.scene();
        context.open(AvailabilityConfig { panel: scene.panel.or(panel), ..scene }, None);
    });

    let titles = EXAMPLES.iter().map(|example| (example.title.to_owned(), example.title.to_owned()));
    let options = std::iter::once((String::new(), "Examples…".to_owned())).chain(titles).collect();
    html! {
        <Lockable setting="d">
            <div class="play-bar">
                { select("Examples", options, current.map_or("", |it| it.title), on_select) }
                <p hidden={current.is_none()}>{ with_terms(current.map_or("", |it| it.text)) }</p>
            </div>
        </Lockable>
    }
}

/// Says that a mission has turned percentages into lifetimes, if it has, and offers to keep them as they are.
fn conversion_note(context: &EditorContext) -> Option<Html> {
    let config = &context.session.config;
    let is_converted =
        |name: &Name| matches!(config.diagram.rating(name), Some(Rating::Spec(Spec::Percent { mttr: Some(_), .. })));
    let names: Vec<Name> = config.diagram.names().into_iter().filter(is_converted).collect();
    if config.mission.is_none() || names.is_empty() {
        return None;
    }

    let context = context.clone();
    let onclick = Callback::from(move |_| {
        let names = names.clone();
        context.change(UndoStep::New, move |config| config.rate(&names, as_fixed_probability));
    });
    Some(html! {
        <Lockable setting="d">
            <div class="conversion">
                <p>{ "Your percentages were read as availabilities, and became MTTFs." }</p>
                <button type="button" {onclick}>{ "Use them as reliabilities" }</button>
            </div>
        </Lockable>
    })
}

fn as_fixed_probability(rating: &Rating) -> Option<Rating> {
    let Rating::Spec(Spec::Percent { up, .. }) = rating else { return None };
    Some(Rating::Spec(Spec::Percent { up: *up, mttr: None }))
}

/// Returns the same system on a mission of about a third of its MTTF. Each bare availability gets the default time to
/// repair, because it would otherwise be read as a fixed probability.
fn without_repair(mut config: AvailabilityConfig) -> AvailabilityConfig {
    let diagram = config.diagram.clone();
    let mttr = config.mttr;
    let is_bare =
        |name: &_| diagram.spec(name).is_some_and(|it| it.mttr().is_none() && Probability::from_spec(it).down > 0.0);
    let bare: Vec<_> = diagram.names().into_iter().filter(is_bare).collect();
    config.rate(&bare, |rating| Some(rating.clone().with_mttr(mttr)));
    let mttf = Mission::new(&config.diagram).ok().and_then(|mission| mission.mttf());
    config.set_mission_in_hours(mttf.map_or(Tick::DAY, |mttf| rounded_time(mttf / 3.0, 1)));
    config
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;

    use super::*;

    #[test]
    fn switching_repair_off_never_turns_an_availability_into_a_reliability() {
        let config = without_repair(scene::parse("d=web 99% > db mttf 594h > wire 100%&mttr=6h"));
        assert_eq!(config, scene::parse("d=web 99% mttr 6h > db mttf 594h > wire 100%&mttr=6h&t=100h"));
    }
}
