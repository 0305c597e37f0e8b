//! The form beside the picture: for a new step, for the open one, or for "What you learned".

use faultline_platform::browser;
use faultline_study::own::story_step::TEXT_MAX;
use faultline_ui::widgets::{dynamic_text, hint, placeholder};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::bench::Desk;
use super::new_step::new_step;
use super::state::{Editor, Place};
use super::step_form::{step_form, tools};

const N_LEARNED: usize = 3;

pub fn form(desk: &Desk) -> Html {
    let editor = &desk.editor;
    let index = editor.step().map(|(index, _)| index);
    let (heading, body) = match (editor.view.place, editor.step()) {
        (_, Some((index, step))) => (format!("Step {}", index + 1), step_form(desk, index, step)),
        (Place::New { index, has_origin }, _) => ("New step".to_owned(), new_step(desk, index, has_origin)),
        _ => ("What you learned".to_owned(), learned(editor)),
    };
    let tools = index.map_or_else(placeholder, |index| tools(editor, index));
    let message = &editor.view.message;
    let message = (!message.is_empty()).then(|| dynamic_text(message.clone()));

    html! {
        <section class="step-form" aria-label="This step">
            <header><h2>{ dynamic_text(heading) }</h2>{ tools }</header>
            <p class="step-message" data-announce="">{ for message }</p>
            <><div key={format!("{index:?}")}>{ body }</div></>
        </section>
    }
}

/// Moves the focus into the form, once that has been rendered.
pub fn focus_first_field() {
    browser::focus_after_render(".step-form :is(textarea, .primary)".to_owned(), browser::focus_into_view);
}

pub fn text_area(label: &'static str, n_rows: u8, value: &str, on_input: Callback<String>) -> Html {
    let oninput = on_input.reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    // A text from a file may be longer already.
    let chars_max = TEXT_MAX.max(value.chars().count());
    let note = (value.chars().count() >= TEXT_MAX).then(|| {
        html! { <small data-announce="">{ format!("At most {TEXT_MAX} characters, so that it fits a phone.") }</small> }
    });

    html! {
        <label class="field">
            <span>{ label }</span>
            <textarea dir="auto" rows={n_rows.to_string()} maxlength={chars_max.to_string()} value={value.to_owned()} {oninput} />
            { for note }
        </label>
    }
}

pub fn text_line(
    label: &'static str,
    hint: &'static str,
    value: &str,
    chars_max: usize,
    on_input: Callback<String>,
) -> Html {
    let oninput = on_input.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <label class="field">
            <span>{ label }</span>
            <input type="text" dir="auto" placeholder={hint} maxlength={chars_max.to_string()} value={value.to_owned()} {oninput} />
        </label>
    }
}

fn learned(editor: &Editor) -> Html {
    let labels: [&str; N_LEARNED] = ["First sentence", "Second sentence", "Third sentence"];
    html! {
        <>
            { hint("Up to three sentences to remember, shown after the last step. All are optional.") }
            { for labels.into_iter().enumerate().map(|(nth, label)| learned_field(editor, nth, label)) }
        </>
    }
}

fn learned_field(editor: &Editor, nth: usize, label: &'static str) -> Html {
    let on_input = editor.on_input(label, move |story, text| {
        story.learned.resize(story.learned.len().max(nth + 1), String::new());
        story.learned[nth] = text;
    });
    text_area(label, 3, editor.story.learned.get(nth).map_or("", String::as_str), on_input)
}
