//! Small stateless widgets: panels, paragraphs, hints, buttons, checkboxes and drop-downs.

use faultline_platform::content;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Renders a titled panel with the given CSS class.
pub fn panel(class: &'static str, title: &'static str, parts: Vec<Html>) -> Html {
    html! {
        <section class={classes!("panel", class)} aria-label={title}>
            <h2>{ title }</h2>
            { for parts }
        </section>
    }
}

/// Renders text that may change between renders.
///
/// Browser translation replaces text nodes with its own elements, so updates to the original nodes are never seen.
/// Keying on the text creates a new element whenever it changes.
pub fn dynamic_text(text: impl Into<AttrValue>) -> Html {
    keyed(text.into())
}

fn keyed(text: AttrValue) -> Html {
    html! { <span key={text.to_string()}>{ text }</span> }
}

/// Wraps keyed items in a list of their own.
///
/// Among unkeyed siblings, Yew matches nodes by position from the end. Adding or removing one item would then rebuild
/// all of them, and everything before them.
pub fn by_key(items: impl Iterator<Item = Html>) -> Html {
    items.collect()
}

/// Renders a message, with text in backticks as code.
pub fn message(text: &str) -> Html {
    let parts: Vec<&str> = text.split('`').collect();
    if parts.len().is_multiple_of(2) {
        return dynamic_text(text.to_owned());
    }
    let part = |(at, part): (usize, &&str)| match at % 2 {
        0 => html! { <>{ *part }</> },
        _ => html! { <code>{ *part }</code> },
    };
    html! { <span key={text.to_owned()}>{ for parts.iter().enumerate().map(part) }</span> }
}

/// Renders a paragraph.
pub fn paragraph(text: impl Into<AttrValue>) -> Html {
    html! { <p>{ dynamic_text(text) }</p> }
}

/// Renders an explanatory paragraph in smaller type.
pub fn hint(text: impl Into<AttrValue>) -> Html {
    html! { <p class="hint">{ dynamic_text(text) }</p> }
}

/// Renders a status that screen readers announce when it changes.
pub fn status(text: impl Into<AttrValue>) -> Html {
    html! { <p data-announce="">{ dynamic_text(text) }</p> }
}

/// Renders an error that screen readers announce when it appears.
pub fn error_message(text: impl Into<AttrValue>) -> Html {
    html! { <p class="fault" data-announce="">{ message(&text.into()) }</p> }
}

/// Renders a hidden element, which keeps the position of a node that other renders have.
pub fn placeholder() -> Html {
    html! { <div hidden=true></div> }
}

/// Renders `view` except in a prerendered page, which is much smaller without its controls and secondary views.
pub fn client_only(view: impl FnOnce() -> Html) -> Html {
    if content::is_prerendering() { placeholder() } else { view() }
}

/// Returns whether the component has been rendered in a browser, for views that need its clock or storage at once.
#[hook]
pub fn use_is_mounted() -> bool {
    let is_mounted = use_state_eq(|| false);
    let setter = is_mounted.setter();
    use_effect_with((), move |()| setter.set(true));
    *is_mounted
}

/// Renders a button.
pub fn button(name: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button key={name} type="button" {onclick}>{ name }</button> }
}

/// Renders a button that stays visible and focusable while disabled.
pub fn tool_button(name: &'static str, is_enabled: bool, onclick: Callback<MouseEvent>) -> Html {
    let is_disabled = (!is_enabled).to_string();
    html! { <button key={name} type="button" {onclick} aria-disabled={is_disabled}>{ name }</button> }
}

/// Renders a labelled checkbox.
pub fn checkbox(key: &'static str, name: String, is_on: bool, on_change: impl Fn(bool) + 'static) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        on_change(field.checked());
    });
    html! { <label {key} class="check"><input type="checkbox" checked={is_on} {onchange} />{ " " }{ name }</label> }
}

/// Renders a row of radio buttons, of which the one with index `selected` is chosen. `on_select` gets an index.
pub fn radio_group(label: &'static str, names: &[&'static str], selected: usize, on_select: Callback<usize>) -> Html {
    let radio = |(nth, name): (usize, &&'static str)| {
        let onchange = on_select.reform(move |_: Event| nth);
        html! { <label key={*name}><input type="radio" name={label} checked={nth == selected} {onchange} />{ *name }</label> }
    };
    html! { <div class="segments radio-row" role="radiogroup" aria-label={label}>{ for names.iter().enumerate().map(radio) }</div> }
}

/// Renders a button that asks before it destroys something. It shows the second label while `is_confirming`.
pub fn confirming_button([label, question]: [&'static str; 2], is_confirming: bool, on_press: Callback<()>) -> Html {
    // The second half of a double click would confirm what the first half has only just asked.
    let onclick = Callback::from(move |event: MouseEvent| {
        if event.detail() < 2 {
            on_press.emit(());
        }
    });
    html! {
        <button type="button" class={is_confirming.then_some("danger")} {onclick}>
            { if is_confirming { question } else { label } }
        </button>
    }
}

/// Renders a drop-down from (value, label) pairs.
pub fn select(
    label: impl Into<AttrValue>,
    options: Vec<(String, String)>,
    selected: &str,
    on_select: Callback<String>,
) -> Html {
    select_from(label, select_options(options, selected), on_select)
}

/// Like [`select`], for options that are already rendered.
pub fn select_from(label: impl Into<AttrValue>, options: Html, on_select: Callback<String>) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        on_select.emit(select.value());
    });
    html! {
        <label class="field">
            <span>{ label.into() }</span>
            <select {onchange}>{ options }</select>
        </label>
    }
}

/// Renders the options of a list, each from its value and its text.
pub fn select_options(options: Vec<(String, String)>, selected: &str) -> Html {
    // Browsers ignore `selected` on an option that the user has chosen before, so an option is replaced when that changes.
    // The others are keyed by index, and stay when only their values change.
    let option = |(at, (value, text)): (usize, (String, String))| {
        let is_selected = value == selected;
        html! { <option key={2 * at + usize::from(is_selected)} {value} selected={is_selected}>{ text }</option> }
    };
    options.into_iter().enumerate().map(option).collect()
}

/// Renders `content` closed, under `summary`.
pub fn fold(summary: &'static str, content: Html) -> Html {
    html! { <details class="fold"><summary>{ summary }</summary>{ content }</details> }
}
