//! The diagram editor: the toolbar, the text notation field and the fields of the selected block.

use std::rc::Rc;

use faultline_model::block_diagram::{Block, Diagram, Edit, Name, NotationError, Part, Spec, Toward};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::add_block::new_part;
use super::context::Bench;
use super::input_mode::Way;
use super::redundancy_prompts::{Ask, asks};
use super::strings;
use crate::lab_kit::controls::session_tools;
use crate::ui::text_field::{Given, Read, TextField, sentence};
use crate::ui::widgets::{button, hint, nothing, select, tool};

/// Renders the edit buttons for the selected block.
pub fn toolbar(bench: &Bench) -> Html {
    let diagram = &bench.session.config.diagram;
    let path = bench.selection.clone();
    let part = || new_part(diagram, "part");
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
        let on_edit = bench.on_edit.clone();
        tool(name, is_possible, Callback::from(move |_| on_edit.emit(edit.clone())))
    };
    html! {
        <div class="toolbar" role="group" aria-label={strings::TOOLBAR_LABEL}>
            <span class="tools">{ for edits.into_iter().map(edit_tool) }</span>
            <span class="tools">
                { session_tools(&bench.session, strings::RESET) }
            </span>
        </div>
    }
}

/// Renders the diagram's text notation. Invalid text keeps the last valid diagram and highlights the error's position.
pub fn notation_field(bench: &Bench) -> Html {
    let read: Read = Rc::new(|text| match text.parse::<Diagram>() {
        Ok(diagram) => Ok(diagram.to_string()),
        Err(fault) => Err(pointer(text, &fault)),
    });
    let on_give = {
        let bench = bench.clone();
        Callback::from(move |given: Given| {
            if let Ok(diagram) = given.text.parse() {
                bench.change(given.is_gesture, move |config| config.diagram = diagram);
            }
        })
    };
    let value = bench.session.config.diagram.to_string();
    html! {
        <TextField id="notation" label={strings::NOTATION_LABEL} hint={strings::NOTATION_HINT} {value} {read} {on_give}
            is_live=true is_long=true />
    }
}

/// Renders an excerpt with the error highlighted, and the error message.
fn pointer(text: &str, fault: &NotationError) -> Html {
    const AROUND: usize = 24;
    let chars: Vec<char> = text.chars().collect();
    let (from, to) = (fault.at.start.min(chars.len()), fault.at.end.min(chars.len()));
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
            <span>{ strings::notation_fault(from, fault) }</span>
        </>
    }
}

/// Renders the fields of the selected block.
pub fn block_editor(bench: &Bench) -> Html {
    let diagram = &bench.session.config.diagram;
    let Some(block) = diagram.block(&bench.selection) else { return html! { <section hidden=true></section> } };
    let fields = match block {
        Block::Component(name) => component_fields(bench, name),
        Block::Series(_) => html! { <p key="series">{ strings::SERIES_HINT }</p> },
        Block::Parallel(members) => counts(bench, 1, members.len(), false),
        Block::KOfN { k, members } => counts(bench, *k, members.len(), false),
        Block::Replicas { k, n, .. } => counts(bench, *k, usize::from(*n), true),
    };
    html! {
        <section class="panel block-editor" aria-label={strings::SELECTED}>
            <h2><span class="kind">{ strings::SELECTED }</span>{ " " }{ strings::kind_name(block) }</h2>
            { fields }
        </section>
    }
}

/// Renders the redundancy prompts. Each answer edits the diagram.
pub fn questions(bench: &Bench) -> Html {
    let question = |(at, ask): (usize, Ask)| {
        let options =
            (1..=ask.n).map(|needed| (needed.to_string(), strings::answer(needed, ask.n, !ask.doubt.is_empty())));
        let (options, needed) = (options.collect(), ask.needed.to_string());
        let class = if ask.needed == 1 && !ask.doubt.is_empty() { "doubtful" } else { "" };
        let (doubt, on_edit) = (ask.doubt, bench.on_edit.clone());
        let label = ask.question.clone();
        let on_select = Callback::from(move |needed: String| {
            needed.parse().into_iter().for_each(|needed| on_edit.emit(ask.answer(needed)));
        });
        let doubt = (!doubt.is_empty()).then(|| hint(doubt));
        html! { <li key={at} {class}>{ select(label, options, &needed, on_select) }{ for doubt }</li> }
    };
    let all = asks(&bench.session.config.diagram);
    html! {
        <section class="panel asks-about" aria-label={strings::ASKS} hidden={all.is_empty()}>
            <h2>{ strings::ASKS }</h2>
            <ul>{ for all.into_iter().enumerate().map(question) }</ul>
        </section>
    }
}

/// Renders the k and n fields of a k-of-n group.
fn counts(bench: &Bench, k: u8, n: usize, has_replicas: bool) -> Html {
    let path = bench.selection.clone();
    let n = u8::try_from(n).unwrap_or(u8::MAX);
    let edit = move |k: u8, n: u8| match has_replicas {
        true => Edit::Replicate { path: path.clone(), k: k.min(n), n },
        false => Edit::SetK { path: path.clone(), k },
    };
    let edit_k = edit.clone();
    html! {
        <div key="counts" class="fields">
            { number_field(bench, strings::NEEDED, k, 1..=n, move |k| edit_k(k, n)) }
            if has_replicas {
                { number_field(bench, strings::N_REPLICAS, n, 2..=64, move |n| edit(k, n)) }
            } else {
                <p class="hint">{ strings::of_members(n) }</p>
            }
        </div>
    }
}

fn number_field(
    bench: &Bench,
    label: &'static str,
    value: u8,
    range: std::ops::RangeInclusive<u8>,
    edit: impl Fn(u8) -> Edit + 'static,
) -> Html {
    let on_edit = bench.on_edit.clone();
    let (min, max) = (range.start().to_string(), range.end().to_string());
    let read = move |field: &HtmlInputElement| field.value().parse::<u8>().ok().filter(|n| range.contains(n));
    let onchange = {
        let read = read.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            if read(&field).is_none() {
                field.set_value(&value.to_string());
            }
        })
    };
    // Update on input rather than on blur, because a render in between would restore the old number.
    let oninput = Callback::from(move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(number) = read(&field) {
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
fn component_fields(bench: &Bench, name: &Name) -> Html {
    let diagram = &bench.session.config.diagram;
    let Some(spec) = diagram.spec(name) else { return html! { <p></p> } };
    let mttr = bench.session.config.mttr;
    let way = Way::of(spec);
    let on_way = {
        let (bench, name, spec) = (bench.clone(), name.clone(), spec.clone());
        Callback::from(move |id: String| {
            let way = Way::ALL.into_iter().find(|way| way.id() == id);
            if let Some(Ok(spec)) = way.map(|way| way.say(&spec, mttr).parse::<Spec>()) {
                bench.on_edit.emit(Edit::SetSpec { name: name.clone(), spec });
            }
        })
    };
    let act = |edit: Edit| bench.on_edit.reform(move |_: MouseEvent| edit.clone());
    let spare = Part::New(diagram.fresh_name(name), spec.clone());
    let on_spare = act(Edit::AddBeside { path: bench.selection.clone(), part: spare });
    let on_remove = act(Edit::Remove { path: bench.selection.clone() });
    let ways = Way::ALL.map(|way| (way.id().to_owned(), strings::way(way).to_owned())).to_vec();
    html! {
        <div key={format!("component {name}")} class="fields">
            { name_field(bench, name) }
            { select(strings::SAID_AS, ways, way.id(), on_way) }
            { value_field(bench, name, spec) }
            { hint(strings::same_as(spec, mttr)) }
            <p class="tools">{ button(strings::ADD_SPARE, on_spare) }{ button(strings::REMOVE_IT, on_remove) }</p>
            { same_component(bench, diagram, name) }
        </div>
    }
}

fn name_field(bench: &Bench, name: &Name) -> Html {
    let rename = {
        let (diagram, from) = (bench.session.config.diagram.clone(), name.clone());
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
    let read: Read = {
        let rename = rename.clone();
        Rc::new(move |text| rename(text).map(|_| text.trim().to_owned()).map_err(sentence))
    };
    let on_edit = bench.on_edit.clone();
    let on_give =
        Callback::from(move |given: Given| rename(&given.text).into_iter().for_each(|edit| on_edit.emit(edit)));
    html! {
        <TextField id="block-name" label={strings::NAME} value={strings::shown(name)} {read} {on_give} chars_max=24 />
    }
}

/// Renders the availability field. Invalid input shows an error and keeps the last valid value.
fn value_field(bench: &Bench, name: &Name, spec: &Spec) -> Html {
    let read: Read = Rc::new(|text| text.parse::<Spec>().map(|spec| spec.to_string()).map_err(sentence));
    let on_give = {
        let (bench, name) = (bench.clone(), name.clone());
        Callback::from(move |given: Given| {
            let spec = given.text.parse().ok();
            let edit = spec.map(|spec| Edit::SetSpec { name: name.clone(), spec });
            let edited = edit.and_then(|edit| bench.session.config.diagram.apply(&edit).ok());
            if let Some(edited) = edited {
                bench.change(given.is_gesture, move |config| config.diagram = edited.diagram);
            }
        })
    };
    let hint = strings::way_hint(Way::of(spec));
    html! {
        <TextField id="block-value" label={strings::VALUE} {hint} value={spec.to_string()} {read} {on_give} is_live=true />
    }
}

/// Renders the drop-down that replaces this block with an existing component, so that one component appears twice.
fn same_component(bench: &Bench, diagram: &Diagram, name: &Name) -> Html {
    let others: Vec<Name> = diagram.names().into_iter().filter(|other| other != name).collect();
    if others.is_empty() {
        return nothing();
    }
    let names = others.iter().map(|other| (other.to_string(), other.to_string()));
    let options = std::iter::once((String::new(), strings::NO_OTHER.to_owned())).chain(names).collect();
    let on_select = {
        let (bench, others) = (bench.clone(), others.clone());
        Callback::from(move |value: String| {
            if let Some(other) = others.iter().find(|other| other.as_str() == value) {
                let edit = Edit::Replace { path: bench.selection.clone(), with: Part::Existing(other.clone()) };
                bench.on_edit.emit(edit);
            }
        })
    };
    select(strings::SAME_COMPONENT, options, "", on_select)
}
