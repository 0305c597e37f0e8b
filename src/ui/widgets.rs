//! The small parts that pages and labs are made of: a panel with a title, a hint, a button, a choice from a list.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::platform::browser::IS_LIVE;

/// A titled box; `class` names it for the style sheet.
pub fn panel(class: &'static str, title: &'static str, parts: Vec<Html>) -> Html {
    html! {
        <section class={classes!("panel", class)} aria-label={title}>
            <h2>{ title }</h2>
            { for parts }
        </section>
    }
}

/// A text that changes. A browser that translates the page puts elements of its own in the place of texts, and what is
/// written into those that it took away is never seen: so another text is another element.
pub fn changing(text: impl Into<AttrValue>) -> Html {
    keyed(text.into())
}

fn keyed(text: AttrValue) -> Html {
    html! { <span key={text.to_string()}>{ text }</span> }
}

/// Things with keys, in a list of their own. Among siblings without keys, Yew would match them by their places from the
/// end: one more or less, and it builds all of them anew, and all that stands before them.
pub fn by_key(items: impl Iterator<Item = Html>) -> Html {
    items.collect()
}

/// A message, in which backticks enclose what was typed or is to be typed.
pub fn message(text: &str) -> Html {
    let parts: Vec<&str> = text.split('`').collect();
    if parts.len().is_multiple_of(2) {
        return changing(text.to_owned());
    }
    let part = |(at, part): (usize, &&str)| match at % 2 {
        0 => html! { <>{ *part }</> },
        _ => html! { <code>{ *part }</code> },
    };
    html! { <span key={text.to_owned()}>{ for parts.iter().enumerate().map(part) }</span> }
}

/// A paragraph.
pub fn paragraph(text: impl Into<AttrValue>) -> Html {
    html! { <p>{ changing(text) }</p> }
}

/// A paragraph that explains, in smaller type.
pub fn hint(text: impl Into<AttrValue>) -> Html {
    html! { <p class="hint">{ changing(text) }</p> }
}

/// A result that is read out when it changes.
pub fn status(text: impl Into<AttrValue>) -> Html {
    html! { <p role="status">{ changing(text) }</p> }
}

/// What is wrong, read out when it appears.
pub fn fault(text: impl Into<AttrValue>) -> Html {
    html! { <p class="fault" role="status">{ message(&text.into()) }</p> }
}

/// Nothing to show: Yew wants an element where another rendering has one.
pub fn nothing() -> Html {
    html! { <div hidden=true></div> }
}

/// A part that is of no use before the program runs: another rendering of the run, or controls. The prerendered page is
/// complete without, and much smaller.
pub fn once_running(part: impl FnOnce() -> Html) -> Html {
    if IS_LIVE { part() } else { nothing() }
}

/// A button.
pub fn button(name: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button key={name} type="button" {onclick}>{ name }</button> }
}

/// A button that stays where it is, and reachable, while it can do nothing.
pub fn tool(name: &'static str, is_possible: bool, onclick: Callback<MouseEvent>) -> Html {
    let is_disabled = (!is_possible).to_string();
    html! { <button key={name} type="button" {onclick} aria-disabled={is_disabled}>{ name }</button> }
}

/// A choice from a list of values, each with how it is shown.
pub fn select(
    label: impl Into<AttrValue>,
    options: Vec<(String, String)>,
    selected: &str,
    on_select: Callback<String>,
) -> Html {
    let onchange = Callback::from(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        on_select.emit(select.value());
    });
    // By place: where only a value changes, the browser need not make the list anew.
    let option = |(at, (value, shown)): (usize, (String, String))| {
        let is_selected = value == selected;
        html! { <option key={at} {value} selected={is_selected}>{ shown }</option> }
    };
    html! {
        <label class="field">
            <span>{ label.into() }</span>
            <select {onchange}>{ for options.into_iter().enumerate().map(option) }</select>
        </label>
    }
}
