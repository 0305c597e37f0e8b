//! The fields behind a component's "More": its value in any form, and the rarer edits.

use std::rc::Rc;

use faultline_lab_kit::controls::field;
use faultline_lab_kit::controls::lockable::Lockable;
use faultline_model::reliability::block_diagram::standby::STANDBY_UNITS_MAX;
use faultline_model::reliability::block_diagram::{
    Block, BlockPath, ComponentRef, Diagram, Edit, Edited, Name, Rating, Spec, Toward,
};
use faultline_platform::browser;
use faultline_platform::number::Quantity;
use faultline_platform::query_values::parse_count;
use faultline_ui::callback::filtered;
use faultline_ui::icon::{self, icon};
use faultline_ui::text_field::{InputValue, TextField, Validator, error_sentence};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{hint, placeholder, select, tool_button};
use yew::prelude::*;

use super::builder::editor::Press;
use super::builder::edits::{Addition, apply};
use super::builder::handles::part_selector;
use super::context::EditorContext;
use crate::settings::input_mode::InputMode;
use crate::strings;

/// Renders the fields and the rarer tools of the selected block.
pub fn block_editor(context: &EditorContext) -> Html {
    let Some((path, block)) = context.editor.selected() else { return placeholder() };
    let selector = part_selector(path);
    let on_close = context.editor.on_press.reform(move |_| {
        browser::focus(&selector);
        Press::ToggleFields
    });

    html! {
        <section class="block-editor block-fields" aria-label={strings::SELECTED}>
            { block_fields(context, path, block) }
            { rarer_tools(context, path, block) }
            <button type="button" class="close" aria-label="Close the fields" onclick={on_close}>
                { icon(icon::CROSS) }
            </button>
        </section>
    }
}

const BRIDGE_HINT: &str =
    "A bridge has two lines and a link between them. Select a component in the picture to change it.";
const SERIES_HINT: &str =
    "A series is up only while every block in it is up. Select a block in the picture to change it.";

fn block_fields(context: &EditorContext, path: &BlockPath, block: &Block) -> Html {
    if block.as_bridge().is_some() {
        return html! { <p key="bridge">{ BRIDGE_HINT }</p> };
    }
    match block {
        Block::Replicas { n, .. } if context.session.config.diagram.as_standby(block).is_some() => {
            let path = path.clone();
            let edit = move |n| Edit::Replicate { path: path.clone(), k: 1, n };
            let field =
                number_field(context, "block-n", "Units, including the active one", *n, [2, STANDBY_UNITS_MAX], edit);
            html! { <div key="units" class="fields">{ field }</div> }
        }
        Block::Component(name) => component_fields(context, path, name),
        Block::Series(_) => html! { <p key="series">{ SERIES_HINT }</p> },
        Block::Parallel(members) => k_of_n_fields(context, path, 1, members.len(), GroupOf::Members),
        Block::KOfN { k, members } => k_of_n_fields(context, path, *k, members.len(), GroupOf::Members),
        Block::Replicas { k, n, .. } => k_of_n_fields(context, path, *k, usize::from(*n), GroupOf::Replicas),
    }
}

fn rarer_tools(context: &EditorContext, path: &BlockPath, block: &Block) -> Html {
    let diagram = &context.session.config.diagram;
    let replicate = match block {
        Block::Replicas { k, n, .. } => Edit::Replicate { path: path.clone(), k: *k, n: n.saturating_add(1) },
        _ => Edit::Replicate { path: path.clone(), k: 1, n: 2 },
    };

    let mut tools = vec![
        edit_tool(context, "Replicate", replicate),
        edit_tool(context, "Ungroup", Edit::Unwrap { path: path.clone() }),
        edit_tool(context, "Move earlier", Edit::Move { path: path.clone(), toward: Toward::Start }),
        edit_tool(context, "Move later", Edit::Move { path: path.clone(), toward: Toward::End }),
        select_group_tool(context, path),
    ];
    if !matches!(block, Block::Component(_)) {
        tools.push(edit_tool(context, "Remove the group", Edit::Remove { path: path.clone() }));
    }
    for (name, addition) in
        [("Add in front", Addition::Before(path.clone())), ("Add behind", Addition::After(path.clone()))]
    {
        tools.push(structure_tool(context, name, addition.apply(diagram).ok()));
    }
    if context.is_play() {
        tools.push(structure_tool(context, "Add a cold spare", diagram.with_cold_spare(path)));
        tools.push(structure_tool(context, "Make it a bridge", diagram.with_bridge(path)));
    }

    html! {
        <Lockable key="tools" setting="d">
            <div class="toolbar rarer">{ for tools }</div>
        </Lockable>
    }
}

fn edit_tool(context: &EditorContext, name: &'static str, edit: Edit) -> Html {
    let is_possible = apply(&context.session.config.diagram, &edit).is_ok();
    tool_button(name, is_possible, context.editor.on_press.reform(move |_| Press::Edit(edit.clone())))
}

/// Renders a button that opens an `edited` diagram, and is disabled without one.
fn structure_tool(context: &EditorContext, name: &'static str, edited: Option<Edited>) -> Html {
    let is_possible = edited.is_some();
    let context = context.clone();
    let onclick = Callback::from(move |_| {
        let Some(Edited { diagram, selection }) = edited.clone() else { return };
        let mut next = context.session.config.clone();
        next.set_diagram(diagram);
        context.open(next, Some(selection));
    });
    tool_button(name, is_possible, onclick)
}

fn select_group_tool(context: &EditorContext, path: &BlockPath) -> Html {
    let diagram = &context.session.config.diagram;
    let group = diagram.enclosing_bridge(path).or_else(|| Some(path.parent()?.0)).unwrap_or_else(|| path.clone());
    let has_group = group != *path;
    tool_button(
        "Select its group",
        has_group,
        context.editor.on_press.reform(move |_| Press::Select(Some(group.clone()))),
    )
}

/// What a k-of-n group consists of. Only the number of replicas can be typed in.
#[derive(Clone, Copy, PartialEq)]
enum GroupOf {
    Members,
    Replicas,
}

/// Renders the k and n fields of a k-of-n group.
fn k_of_n_fields(context: &EditorContext, path: &BlockPath, k: u8, n: usize, group_of: GroupOf) -> Html {
    let has_replicas = group_of == GroupOf::Replicas;
    let path = path.clone();
    let n = u8::try_from(n).unwrap_or(u8::MAX);
    let edit = move |k: u8, n: u8| {
        if has_replicas {
            Edit::Replicate { path: path.clone(), k: k.min(n), n }
        } else {
            Edit::SetK { path: path.clone(), k }
        }
    };
    let edit_k = edit.clone();
    html! {
        <div key="counts" class="fields">
            { number_field(context, "block-k", strings::NEEDED, k, [1, n], move |k| edit_k(k, n)) }
            if has_replicas {
                { number_field(context, "block-n", "Replicas", n, [2, 64], move |n| edit(k, n)) }
            } else {
                <p class="hint">{ of_members(n) }</p>
            }
        </div>
    }
}

/// Returns the text after a group's k field.
fn of_members(n: u8) -> String {
    format!("of {n} blocks")
}

/// Renders a count. It is applied only when the user leaves it, because the 2 of a typed 20 would lower k.
fn number_field(
    context: &EditorContext,
    id: &'static str,
    label: &'static str,
    value: u8,
    [min, max]: [u8; 2],
    edit: impl Fn(u8) -> Edit + 'static,
) -> Html {
    let validate: Validator =
        Rc::new(move |text| parse_count(text, min, max).map(|n| n.to_string()).map_err(error_sentence));
    let on_input =
        filtered(&context.editor.on_press, move |input: InputValue| Some(Press::Edit(edit(input.text.parse().ok()?))));
    html! { <TextField {id} {label} value={value.to_string()} {validate} {on_input} quantity={Quantity::Integer} /> }
}

/// Renders a component's availability in one of the input modes, and the choice to alias another component.
fn component_fields(context: &EditorContext, path: &BlockPath, name: &Name) -> Html {
    let diagram = &context.session.config.diagram;
    let Some((spec, rating)) = diagram.spec(name).zip(diagram.rating(name)) else {
        return html! { <p></p> };
    };
    let mode = InputMode::from_rating(rating);

    html! {
        <div key={format!("component {name}")} class="fields">
            { mode_select(context, name, spec, mode) }
            { value_field(context, name, rating) }
            { if mode == InputMode::Downtime { field(&context.session, "month") } else { placeholder() } }
            { same_component(context, diagram, path, name) }
            { hint(strings::same_as(&context.session.config, name, spec)) }
        </div>
    }
}

/// Renders the drop-down that converts a component's rating to another input mode.
fn mode_select(context: &EditorContext, name: &Name, spec: &Spec, current: InputMode) -> Html {
    let context = context.clone();
    let name = name.clone();
    let spec = spec.clone();
    let on_select = Callback::from(move |id: String| {
        let Some(mode) = InputMode::ALL.into_iter().find(|mode| mode.id() == id) else { return };
        let config = &context.session.config;
        let text = mode.format(&spec, config.mttr, config.calendar);
        set_rating(&context, &name, InputValue { text, undo_step: UndoStep::New });
    });

    let options = InputMode::ALL.map(|mode| (mode.id().to_owned(), input_mode(mode).to_owned())).to_vec();
    select("Enter as", options, current.id(), on_select)
}

/// Returns the label of an input mode.
fn input_mode(input_mode: InputMode) -> &'static str {
    match input_mode {
        InputMode::Percent => "Percentage",
        InputMode::Nines => "Number of nines",
        InputMode::Downtime => "Downtime",
        InputMode::Mtbf => "MTBF and MTTR",
        InputMode::Mttf => "MTTF",
        InputMode::Rate => "Failure rate",
        InputMode::Log => "Log of outages",
    }
}

fn set_rating(context: &EditorContext, name: &Name, input: InputValue) {
    let name = name.clone();
    context.change(input.undo_step, move |config| config.rate(&[name], |_| input.text.parse().ok()));
}

/// Renders the field for the availability or the lifetime.
fn value_field(context: &EditorContext, name: &Name, rating: &Rating) -> Html {
    let mode = InputMode::from_rating(rating);
    let validate: Validator =
        Rc::new(move |text| mode.parse(text).map(|rating| rating.to_string()).map_err(error_sentence));
    let on_input = {
        let context = context.clone();
        let name = name.clone();
        Callback::from(move |input| set_rating(&context, &name, input))
    };
    let hint = input_mode_hint(mode);
    html! {
        <TextField id="block-value" label="Value" {hint} value={rating.to_string()} {validate} {on_input} is_live=true
            quantity={Quantity::Custom} />
    }
}

/// Returns example input for a mode.
fn input_mode_hint(mode: InputMode) -> &'static str {
    match mode {
        InputMode::Percent => "such as 99.9% mttr 30m",
        InputMode::Nines => "such as 3 or 3.5",
        InputMode::Downtime => "such as 5m/week; year, month, week or day",
        InputMode::Mtbf => "such as mtbf 1000h mttr 4h",
        InputMode::Mttf => "such as 2000h",
        InputMode::Rate => "such as 0.0002/h; h, d or year",
        InputMode::Log => "such as 1h, 2h, 5h in 200h",
    }
}

/// Renders the drop-down that replaces this block with an existing component, so that one component appears twice.
fn same_component(context: &EditorContext, diagram: &Diagram, path: &BlockPath, name: &Name) -> Html {
    let others: Vec<Name> = diagram.names().into_iter().filter(|other| other != name).collect();
    if others.is_empty() || diagram.enclosing_bridge(path).is_some() {
        return placeholder();
    }
    let names = others.iter().map(|other| (other.to_string(), other.to_string()));
    let options = std::iter::once((String::new(), "no other".to_owned())).chain(names).collect();
    let on_select = {
        let context = context.clone();
        let path = path.clone();
        let others = others.clone();
        Callback::from(move |value: String| {
            if let Some(other) = others.iter().find(|other| other.as_str() == value) {
                let edit = Edit::Replace { path: path.clone(), with: ComponentRef::Existing(other.clone()) };
                context.press(Press::Edit(edit));
            }
        })
    };
    select("Same component as", options, "", on_select)
}
