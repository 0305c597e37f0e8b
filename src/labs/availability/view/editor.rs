//! The fields behind the toolbar's "…", and the redundancy prompts of Play mode.

use std::rc::Rc;

use faultline_model::block_diagram::standby::STANDBY_UNITS_MAX;
use faultline_model::block_diagram::{Block, BlockPath, ComponentRef, Diagram, Edit, Edited, Name, Rating, Toward};
use yew::prelude::*;

use super::context::EditorContext;
use super::toolbar::{NEW_NAMES, apply, new_component};
use crate::lab_kit::controls::field;
use crate::lab_kit::controls::lockable::Lockable;
use crate::labs::availability::run::redundancy_prompts::{RedundancyPrompt, redundancy_prompts};
use crate::labs::availability::settings::input_mode::InputMode;
use crate::labs::availability::strings;
use crate::platform::browser;
use crate::platform::number::Quantity;
use crate::platform::query_values::{parse_builtin, parse_count};
use crate::ui::icon::{self, icon};
use crate::ui::text_field::{InputValue, TextField, Validator, error_sentence};
use crate::ui::widgets::{hint, placeholder, select, tool_button};

/// Renders the fields and the rarer tools of the selected block, if they are open.
pub fn block_editor(context: &EditorContext) -> Html {
    let Some((path, block)) = context.selected().filter(|_| *context.shows_fields) else {
        return placeholder();
    };
    let fields = match block {
        _ if block.as_bridge().is_some() => html! { <p key="bridge">{ strings::BRIDGE_HINT }</p> },
        Block::Replicas { n, .. } if context.session.config.diagram.as_standby(block).is_some() => {
            let path = path.clone();
            let edit = move |n| Edit::Replicate { path: path.clone(), k: 1, n };
            let field = number_field(context, "block-n", strings::N_UNITS, *n, [2, STANDBY_UNITS_MAX], edit);
            html! { <div key="units" class="fields">{ field }</div> }
        }
        Block::Component(name) => component_fields(context, path, name),
        Block::Series(_) => html! { <p key="series">{ strings::SERIES_HINT }</p> },
        Block::Parallel(members) => k_of_n_fields(context, path, 1, members.len(), false),
        Block::KOfN { k, members } => k_of_n_fields(context, path, *k, members.len(), false),
        Block::Replicas { k, n, .. } => k_of_n_fields(context, path, *k, usize::from(*n), true),
    };
    let shows_fields = context.shows_fields.setter();
    let on_close = Callback::from(move |_| {
        browser::focus(".toolbar .more");
        shows_fields.set(false);
    });
    html! {
        <section class="block-editor block-fields" aria-label={strings::SELECTED}>
            { fields }
            { rarer_tools(context, path, block) }
            <button type="button" class="close" aria-label="Close the fields" onclick={on_close}>{ icon(icon::CROSS) }</button>
        </section>
    }
}

fn rarer_tools(context: &EditorContext, path: &BlockPath, block: &Block) -> Html {
    let diagram = &context.session.config.diagram;
    let (k, n) = if let Block::Replicas { k, n, .. } = block { (*k, n.saturating_add(1)) } else { (1, 2) };
    let edits = [
        (strings::REPLICATE, Edit::Replicate { path: path.clone(), k, n }),
        (strings::UNWRAP, Edit::Unwrap { path: path.clone() }),
        (strings::EARLIER, Edit::Move { path: path.clone(), toward: Toward::Start }),
        (strings::LATER, Edit::Move { path: path.clone(), toward: Toward::End }),
    ];
    let edit_tool = |(name, edit): (&'static str, Edit)| {
        tool_button(name, apply(diagram, &edit).is_ok(), context.on_edit.reform(move |_| edit.clone()))
    };
    let structure_tool = |name, edited: Option<Edited>| {
        let context = context.clone();
        let is_possible = edited.is_some();
        let onclick = Callback::from(move |_| {
            if let Some(Edited { diagram, selection }) = edited.clone() {
                let mut next = context.session.config.clone();
                next.set_diagram(diagram);
                context.on_scene.emit(Ok((next, Some(selection))));
            }
        });
        tool_button(name, is_possible, onclick)
    };
    let play_tools = context.is_play().then(|| {
        [
            structure_tool(strings::ADD_COLD_SPARE, diagram.with_cold_spare(path)),
            structure_tool(strings::MAKE_BRIDGE, diagram.with_bridge(path)),
        ]
    });
    let parent = diagram.enclosing_bridge(path).or_else(|| Some(path.parent()?.0)).unwrap_or_else(|| path.clone());
    let select_group =
        tool_button(strings::SELECT_GROUP, parent != *path, context.on_select.reform(move |_| Some(parent.clone())));
    let names = NEW_NAMES.map(|name| (name.to_owned(), name.replace('_', " ")));
    let options = std::iter::once((String::new(), strings::CHOOSE.to_owned())).chain(names).collect();
    let on_insert = {
        let context = context.clone();
        let path = path.clone();
        let block = block.clone();
        Callback::from(move |name: String| {
            if NEW_NAMES.contains(&name.as_str()) {
                let part = new_component(&context.session.config.diagram, &parse_builtin(&name), &block);
                context.on_edit.emit(Edit::InsertBefore { path: path.clone(), part });
            }
        })
    };
    html! {
        <Lockable key="tools" setting="d">
            <div class="toolbar rarer">
                <span class="tools">{ for edits.into_iter().map(edit_tool).chain([select_group]).chain(play_tools.into_iter().flatten()) }</span>
                // Keyed, so that the drop-down is reset after each insertion.
                <div><div key={diagram.names().len()}>{ select(strings::ADD_BEFORE, options, "", on_insert) }</div></div>
            </div>
        </Lockable>
    }
}

/// Renders the text of Play mode: the redundancy prompts, or what the tools do while there is no redundancy.
pub fn play_text(context: &EditorContext) -> Html {
    let prompts = redundancy_prompts(&context.session.config.diagram);
    if prompts.is_empty() { placeholder() } else { prompts_panel(context, prompts) }
}

/// Renders the redundancy prompts. Each answer edits the diagram.
fn prompts_panel(context: &EditorContext, all: Vec<RedundancyPrompt>) -> Html {
    let question = |(at, prompt): (usize, RedundancyPrompt)| {
        let options = (1..=prompt.n)
            .map(|needed| (needed.to_string(), strings::answer(needed, prompt.n, !prompt.warning.is_empty())));
        let options = options.collect();
        let needed = prompt.needed.to_string();
        let class = if prompt.needed == 1 && !prompt.warning.is_empty() { "doubtful" } else { "" };
        let warning = prompt.warning;
        let on_edit = context.on_edit.clone();
        let label = prompt.question.clone();
        let on_select = Callback::from(move |needed: String| {
            needed.parse().into_iter().for_each(|needed| on_edit.emit(prompt.answer(needed)));
        });
        let warning = (!warning.is_empty()).then(|| hint(warning));
        html! { <li key={at} {class}>{ select(label, options, &needed, on_select) }{ for warning }</li> }
    };
    html! {
        <section class="asks-about" aria-label={strings::PROMPTS}>
            <ul>{ for all.into_iter().enumerate().map(question) }</ul>
        </section>
    }
}

/// Renders the k and n fields of a k-of-n group.
fn k_of_n_fields(context: &EditorContext, path: &BlockPath, k: u8, n: usize, has_replicas: bool) -> Html {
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
                { number_field(context, "block-n", strings::N_REPLICAS, n, [2, 64], move |n| edit(k, n)) }
            } else {
                <p class="hint">{ strings::of_members(n) }</p>
            }
        </div>
    }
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
    let on_edit = context.on_edit.clone();
    let on_input = Callback::from(move |input: InputValue| {
        if let Ok(n) = input.text.parse::<u8>() {
            on_edit.emit(edit(n));
        }
    });
    html! { <TextField {id} {label} value={value.to_string()} {validate} {on_input} quantity={Quantity::Integer} /> }
}

/// Renders a component's name, its availability in one of four input modes, and the choice to alias another component.
fn component_fields(context: &EditorContext, path: &BlockPath, name: &Name) -> Html {
    let diagram = &context.session.config.diagram;
    let Some((spec, rating)) = diagram.spec(name).zip(diagram.rating(name)) else {
        return html! { <p></p> };
    };
    let mttr = context.session.config.mttr;
    let calendar = context.session.config.calendar;
    let mode = InputMode::from_rating(rating);
    let on_mode = {
        let context = context.clone();
        let name = name.clone();
        let spec = spec.clone();
        Callback::from(move |id: String| {
            let mode = InputMode::ALL.into_iter().find(|mode| mode.id() == id);
            if let Some(mode) = mode {
                set_rating(&context, &name, InputValue { text: mode.format(&spec, mttr, calendar), is_gesture: false });
            }
        })
    };
    let modes = InputMode::ALL.map(|mode| (mode.id().to_owned(), strings::input_mode(mode).to_owned())).to_vec();
    html! {
        <div key={format!("component {name}")} class="fields">
            { name_field(context, name) }
            { select(strings::INPUT_MODE, modes, mode.id(), on_mode) }
            { value_field(context, name, rating) }
            { if mode == InputMode::Downtime { field(&context.session, "month") } else { placeholder() } }
            { same_component(context, diagram, path, name) }
            { hint(strings::same_as(&context.session.config, name, spec)) }
        </div>
    }
}

fn name_field(context: &EditorContext, name: &Name) -> Html {
    let rename = {
        let diagram = context.session.config.diagram.clone();
        let from = name.clone();
        move |text: &str| -> Result<Edit, String> {
            // Names in the notation have no spaces, but users type "load balancer".
            let name = text.split_whitespace().collect::<Vec<_>>().join("_");
            let to = name.parse::<Name>().map_err(|error| error.to_string())?;
            let edit = Edit::Rename { from: from.clone(), to };
            if name == from.as_str() {
                Ok(edit)
            } else {
                diagram.apply(&edit).map(|_| edit).map_err(|error| error.to_string())
            }
        }
    };
    let validate: Validator = {
        let rename = rename.clone();
        Rc::new(move |text| rename(text).map(|_| text.trim().to_owned()).map_err(error_sentence))
    };
    let on_edit = context.on_edit.clone();
    let on_input =
        Callback::from(move |input: InputValue| rename(&input.text).into_iter().for_each(|edit| on_edit.emit(edit)));
    html! {
        <TextField id="block-name" label={strings::NAME} value={strings::component_label(name)} {validate} {on_input} chars_max=24 />
    }
}

fn set_rating(context: &EditorContext, name: &Name, input: InputValue) {
    let name = name.clone();
    context.change(input.is_gesture, move |config| config.rate(&[name], |_| input.text.parse().ok()));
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
    let hint = strings::input_mode_hint(mode);
    html! {
        <TextField id="block-value" label={strings::VALUE} {hint} value={rating.to_string()} {validate} {on_input} is_live=true
            quantity={Quantity::Custom} />
    }
}

/// Renders the drop-down that replaces this block with an existing component, so that one component appears twice.
fn same_component(context: &EditorContext, diagram: &Diagram, path: &BlockPath, name: &Name) -> Html {
    let others: Vec<Name> = diagram.names().into_iter().filter(|other| other != name).collect();
    if others.is_empty() || diagram.enclosing_bridge(path).is_some() {
        return placeholder();
    }
    let names = others.iter().map(|other| (other.to_string(), other.to_string()));
    let options = std::iter::once((String::new(), strings::NO_OTHER.to_owned())).chain(names).collect();
    let on_select = {
        let context = context.clone();
        let path = path.clone();
        let others = others.clone();
        Callback::from(move |value: String| {
            if let Some(other) = others.iter().find(|other| other.as_str() == value) {
                let edit = Edit::Replace { path: path.clone(), with: ComponentRef::Existing(other.clone()) };
                context.on_edit.emit(edit);
            }
        })
    };
    select(strings::SAME_COMPONENT, options, "", on_select)
}
