//! The diagram editor: the toolbar, the text notation field and the fields of the selected block.

use std::rc::Rc;

use faultline_model::block_diagram::{Block, ComponentRef, Diagram, Edit, Name, NotationError, Spec, Toward};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::add_block::new_component;
use super::context::EditorContext;
use super::input_mode::InputMode;
use super::redundancy_prompts::{RedundancyPrompt, redundancy_prompts};
use super::strings;
use crate::lab_kit::controls::session_tools;
use crate::ui::text_field::{InputValue, TextField, Validator, error_sentence};
use crate::ui::widgets::{button, hint, placeholder, select, tool_button};

/// Renders the edit buttons for the selected block.
pub fn toolbar(context: &EditorContext) -> Html {
    let diagram = &context.session.config.diagram;
    let path = context.selection.clone();
    let part = || new_component(diagram, "part");
    let replicate = match diagram.block(&path) {
        Some(Block::Replicas { k, n, .. }) => Edit::Replicate { path: path.clone(), k: *k, n: n.saturating_add(1) },
        _ => Edit::Replicate { path: path.clone(), k: 1, n: 2 },
    };
    let edits = [
        (strings::ADD_AFTER, Edit::InsertAfter { path: path.clone(), part: part() }),
        (strings::ADD_BESIDE, Edit::AddBeside { path: path.clone(), part: part() }),
        (strings::REPLICATE, replicate),
        (strings::UNWRAP, Edit::Unwrap { path: path.clone() }),
        (strings::EARLIER, Edit::Move { path: path.clone(), toward: Toward::Start }),
        (strings::LATER, Edit::Move { path: path.clone(), toward: Toward::End }),
        (strings::REMOVE, Edit::Remove { path }),
    ];
    let edit_tool = |(name, edit): (&'static str, Edit)| {
        let is_possible = diagram.apply(&edit).is_ok();
        let on_edit = context.on_edit.clone();
        tool_button(name, is_possible, Callback::from(move |_| on_edit.emit(edit.clone())))
    };
    html! {
        <div class="toolbar" role="group" aria-label={strings::TOOLBAR_LABEL}>
            <span class="tools">{ for edits.into_iter().map(edit_tool) }</span>
            <span class="tools">
                { session_tools(&context.session, strings::RESET) }
            </span>
        </div>
    }
}

/// Renders the diagram's text notation. Invalid text keeps the last valid diagram and highlights the error's position.
pub fn notation_field(context: &EditorContext) -> Html {
    let validate: Validator = Rc::new(|text| match text.parse::<Diagram>() {
        Ok(diagram) => Ok(diagram.to_string()),
        Err(error) => Err(error_excerpt(text, &error)),
    });
    let on_input = {
        let context = context.clone();
        Callback::from(move |input: InputValue| {
            if let Ok(diagram) = input.text.parse() {
                context.change(input.is_gesture, move |config| config.diagram = diagram);
            }
        })
    };
    let value = context.session.config.diagram.to_string();
    html! {
        <TextField id="notation" label={strings::NOTATION_LABEL} hint={strings::NOTATION_HINT} {value} {validate} {on_input}
            is_live=true is_multiline=true />
    }
}

/// Renders an excerpt with the error highlighted, and the error message.
fn error_excerpt(text: &str, error: &NotationError) -> Html {
    const AROUND: usize = 24;
    let chars: Vec<char> = text.chars().collect();
    let (from, to) = (error.at.start.min(chars.len()), error.at.end.min(chars.len()));
    let (first, last) = (from.saturating_sub(AROUND), (to + AROUND).min(chars.len()));
    let part = |range: std::ops::Range<usize>| chars[range].iter().collect::<String>().replace('\n', " ");
    let before = if first > 0 { "… " } else { "" };
    let after = if last < chars.len() { " …" } else { "" };
    let marked = if from == to { "▯".to_owned() } else { part(from..to) };
    html! {
        <>
            <code class="excerpt">
                { format!("{before}{}", part(first..from)) }<mark>{ marked }</mark>{ format!("{}{after}", part(to..last)) }
            </code>
            <span>{ strings::notation_error(from, error) }</span>
        </>
    }
}

/// Renders the fields of the selected block.
pub fn block_editor(context: &EditorContext) -> Html {
    let diagram = &context.session.config.diagram;
    let Some(block) = diagram.block(&context.selection) else { return html! { <section hidden=true></section> } };
    let fields = match block {
        Block::Component(name) => component_fields(context, name),
        Block::Series(_) => html! { <p key="series">{ strings::SERIES_HINT }</p> },
        Block::Parallel(members) => k_of_n_fields(context, 1, members.len(), false),
        Block::KOfN { k, members } => k_of_n_fields(context, *k, members.len(), false),
        Block::Replicas { k, n, .. } => k_of_n_fields(context, *k, usize::from(*n), true),
    };
    html! {
        <section class="panel block-editor" aria-label={strings::SELECTED}>
            <h2><span class="kind">{ strings::SELECTED }</span>{ " " }{ strings::kind_name(block) }</h2>
            { fields }
        </section>
    }
}

/// Renders the redundancy prompts. Each answer edits the diagram.
pub fn prompts_panel(context: &EditorContext) -> Html {
    let question = |(at, prompt): (usize, RedundancyPrompt)| {
        let options = (1..=prompt.n)
            .map(|needed| (needed.to_string(), strings::answer(needed, prompt.n, !prompt.warning.is_empty())));
        let (options, needed) = (options.collect(), prompt.needed.to_string());
        let class = if prompt.needed == 1 && !prompt.warning.is_empty() { "doubtful" } else { "" };
        let (warning, on_edit) = (prompt.warning, context.on_edit.clone());
        let label = prompt.question.clone();
        let on_select = Callback::from(move |needed: String| {
            needed.parse().into_iter().for_each(|needed| on_edit.emit(prompt.answer(needed)));
        });
        let warning = (!warning.is_empty()).then(|| hint(warning));
        html! { <li key={at} {class}>{ select(label, options, &needed, on_select) }{ for warning }</li> }
    };
    let all = redundancy_prompts(&context.session.config.diagram);
    html! {
        <section class="panel asks-about" aria-label={strings::PROMPTS} hidden={all.is_empty()}>
            <h2>{ strings::PROMPTS }</h2>
            <ul>{ for all.into_iter().enumerate().map(question) }</ul>
        </section>
    }
}

/// Renders the k and n fields of a k-of-n group.
fn k_of_n_fields(context: &EditorContext, k: u8, n: usize, has_replicas: bool) -> Html {
    let path = context.selection.clone();
    let n = u8::try_from(n).unwrap_or(u8::MAX);
    let edit = move |k: u8, n: u8| match has_replicas {
        true => Edit::Replicate { path: path.clone(), k: k.min(n), n },
        false => Edit::SetK { path: path.clone(), k },
    };
    let edit_k = edit.clone();
    html! {
        <div key="counts" class="fields">
            { number_field(context, strings::NEEDED, k, 1..=n, move |k| edit_k(k, n)) }
            if has_replicas {
                { number_field(context, strings::N_REPLICAS, n, 2..=64, move |n| edit(k, n)) }
            } else {
                <p class="hint">{ strings::of_members(n) }</p>
            }
        </div>
    }
}

fn number_field(
    context: &EditorContext,
    label: &'static str,
    value: u8,
    range: std::ops::RangeInclusive<u8>,
    edit: impl Fn(u8) -> Edit + 'static,
) -> Html {
    let on_edit = context.on_edit.clone();
    let (min, max) = (range.start().to_string(), range.end().to_string());
    let validate = move |field: &HtmlInputElement| field.value().parse::<u8>().ok().filter(|n| range.contains(n));
    let onchange = {
        let validate = validate.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            if validate(&field).is_none() {
                field.set_value(&value.to_string());
            }
        })
    };
    // Update on input rather than on blur, because a render in between would restore the old number.
    let oninput = Callback::from(move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(number) = validate(&field) {
            on_edit.emit(edit(number));
        }
    });
    // Let the wheel scroll the page instead of changing the number.
    let onwheel = Callback::from(|event: WheelEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let _ = field.blur();
    });
    html! {
        <label class="field">
            <span>{ label }</span>
            <input type="number" {min} {max} value={value.to_string()} {oninput} {onchange} {onwheel} />
        </label>
    }
}

/// Renders a component's name, its availability in one of four input modes, and the choice to alias another component.
fn component_fields(context: &EditorContext, name: &Name) -> Html {
    let diagram = &context.session.config.diagram;
    let Some(spec) = diagram.spec(name) else { return html! { <p></p> } };
    let mttr = context.session.config.mttr;
    let mode = InputMode::from_spec(spec);
    let on_mode = {
        let (context, name, spec) = (context.clone(), name.clone(), spec.clone());
        Callback::from(move |id: String| {
            let mode = InputMode::ALL.into_iter().find(|mode| mode.id() == id);
            if let Some(Ok(spec)) = mode.map(|mode| mode.format(&spec, mttr).parse::<Spec>()) {
                context.on_edit.emit(Edit::SetSpec { name: name.clone(), spec });
            }
        })
    };
    let act = |edit: Edit| context.on_edit.reform(move |_: MouseEvent| edit.clone());
    let spare = ComponentRef::New(diagram.fresh_name(name), spec.clone());
    let on_spare = act(Edit::AddBeside { path: context.selection.clone(), part: spare });
    let on_remove = act(Edit::Remove { path: context.selection.clone() });
    let modes = InputMode::ALL.map(|mode| (mode.id().to_owned(), strings::input_mode(mode).to_owned())).to_vec();
    html! {
        <div key={format!("component {name}")} class="fields">
            { name_field(context, name) }
            { select(strings::INPUT_MODE, modes, mode.id(), on_mode) }
            { value_field(context, name, spec) }
            { hint(strings::same_as(spec, mttr)) }
            <p class="tools">{ button(strings::ADD_SPARE, on_spare) }{ button(strings::REMOVE_IT, on_remove) }</p>
            { same_component(context, diagram, name) }
        </div>
    }
}

fn name_field(context: &EditorContext, name: &Name) -> Html {
    let rename = {
        let (diagram, from) = (context.session.config.diagram.clone(), name.clone());
        move |text: &str| -> Result<Edit, String> {
            // Names in the notation have no spaces, but users type "load balancer".
            let name = text.split_whitespace().collect::<Vec<_>>().join("_");
            let to = name.parse::<Name>().map_err(|error| error.to_string())?;
            let edit = Edit::Rename { from: from.clone(), to };
            match name == from.as_str() {
                true => Ok(edit),
                false => diagram.apply(&edit).map(|_| edit).map_err(|error| error.to_string()),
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

/// Renders the availability field. Invalid input shows an error and keeps the last valid value.
fn value_field(context: &EditorContext, name: &Name, spec: &Spec) -> Html {
    let validate: Validator = Rc::new(|text| text.parse::<Spec>().map(|spec| spec.to_string()).map_err(error_sentence));
    let on_input = {
        let (context, name) = (context.clone(), name.clone());
        Callback::from(move |input: InputValue| {
            let spec = input.text.parse().ok();
            let edit = spec.map(|spec| Edit::SetSpec { name: name.clone(), spec });
            let edited = edit.and_then(|edit| context.session.config.diagram.apply(&edit).ok());
            if let Some(edited) = edited {
                context.change(input.is_gesture, move |config| config.diagram = edited.diagram);
            }
        })
    };
    let hint = strings::input_mode_hint(InputMode::from_spec(spec));
    html! {
        <TextField id="block-value" label={strings::VALUE} {hint} value={spec.to_string()} {validate} {on_input} is_live=true />
    }
}

/// Renders the drop-down that replaces this block with an existing component, so that one component appears twice.
fn same_component(context: &EditorContext, diagram: &Diagram, name: &Name) -> Html {
    let others: Vec<Name> = diagram.names().into_iter().filter(|other| other != name).collect();
    if others.is_empty() {
        return placeholder();
    }
    let names = others.iter().map(|other| (other.to_string(), other.to_string()));
    let options = std::iter::once((String::new(), strings::NO_OTHER.to_owned())).chain(names).collect();
    let on_select = {
        let (context, others) = (context.clone(), others.clone());
        Callback::from(move |value: String| {
            if let Some(other) = others.iter().find(|other| other.as_str() == value) {
                let edit =
                    Edit::Replace { path: context.selection.clone(), with: ComponentRef::Existing(other.clone()) };
                context.on_edit.emit(edit);
            }
        })
    };
    select(strings::SAME_COMPONENT, options, "", on_select)
}
