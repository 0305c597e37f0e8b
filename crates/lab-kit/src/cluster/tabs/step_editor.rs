//! The editor for a scenario's steps, as a list and as text.

use std::rc::Rc;

use faultline_model::sim::scenario::{Step, parse_steps, write_steps};
use faultline_platform::query::encode_query;
use faultline_ui::text_field::{InputValue, TextField, Validator};
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{fold, message};
use faultline_viz::playback::Playhead;
use faultline_viz::strings;
use yew::prelude::*;

use crate::scenario::limit::FULL_QUERY;

/// Maximum number of errors listed at once.
const ERRORS_MAX: usize = 4;
const TOO_LONG: &str = "These steps are too long for a link. Remove some of them.";

/// Receives the edited steps, and their undo step.
pub type OnSteps = Callback<(Vec<Step>, UndoStep)>;

/// Validates parsed steps, and returns one message per problem.
pub type StepValidator = Rc<dyn Fn(&[Step]) -> Vec<String>>;

/// Renders the steps as a list with seek and remove buttons, and as editable text.
pub fn steps_editor(steps: &[Step], playhead: &Playhead, validate: StepValidator, on_steps: &OnSteps) -> Html {
    let item = |(index, step): (usize, &Step)| step_line(index, step, steps, playhead, on_steps);
    html! {
        <div class="steps">
            <p class="hint" hidden={!steps.is_empty()}>{ strings::NO_STEPS }</p>
            <ol>{ for steps.iter().enumerate().map(item) }</ol>
            { error_list(&validate(steps)) }
            { fold("Edit as text", text_editor(steps, validate, on_steps)) }
        </div>
    }
}

fn step_line(index: usize, step: &Step, steps: &[Step], playhead: &Playhead, on_steps: &OnSteps) -> Html {
    let go = {
        let playhead = playhead.clone();
        let at = step.at;
        Callback::from(move |_| playhead.seek(at))
    };
    let remove = {
        let on_steps = on_steps.clone();
        let steps = steps.to_vec();
        Callback::from(move |_| {
            let mut remaining = steps.clone();
            remaining.remove(index);
            on_steps.emit((remaining, UndoStep::New));
        })
    };
    let text = step.to_string();
    let (time, action) = text.split_once(' ').unwrap_or((&text, ""));
    let is_past = step.at <= playhead.at;
    html! {
        <li key={index} class={if is_past { "" } else { "later" }}>
            <span class="time">{ time.to_owned() }</span>
            <span class="deed">{ action.to_owned() }</span>
            <button type="button" onclick={go} aria-label={strings::go_to_step(&text)}>{ strings::GO_THERE }</button>
            <button type="button" onclick={remove} aria-label={strings::remove_step(&text)}>{ "×" }</button>
        </li>
    }
}

fn text_editor(steps: &[Step], validate: StepValidator, on_steps: &OnSteps) -> Html {
    let read: Validator = Rc::new(move |text: &str| {
        let (steps, bad) = parse_steps(text);
        let mut errors: Vec<String> = bad.iter().map(strings::bad_step).chain(validate(&steps)).collect();
        if encode_query(&write_steps(&steps)).len() > FULL_QUERY {
            errors.push(TOO_LONG.to_owned());
        }
        if errors.is_empty() { Ok(lines(&steps)) } else { Err(error_list(&errors)) }
    });
    let on_input = {
        let on_steps = on_steps.clone();
        Callback::from(move |input: InputValue| on_steps.emit((parse_steps(&input.text).0, input.undo_step)))
    };
    html! {
        <TextField id="steps" label={strings::STEPS_TEXT} hint={strings::STEPS_HINT} value={lines(steps)} validate={read} {on_input}
            is_multiline=true />
    }
}

/// Formats the steps, one per line.
pub fn lines(steps: &[Step]) -> String {
    let mut text = String::new();
    for step in steps {
        if !text.is_empty() {
            text.push('\n');
        }
        text.push_str(&step.to_string());
    }
    text
}

/// Renders the first few error messages.
fn error_list(errors: &[String]) -> Html {
    if errors.is_empty() {
        return Html::default();
    }
    let error_item = |(index, error): (usize, &String)| html! { <li key={index}>{ message(error) }</li> };
    let n_more = errors.len().saturating_sub(ERRORS_MAX);
    html! {
        <ul class="faults">
            { for errors.iter().take(ERRORS_MAX).enumerate().map(error_item) }
            <li key="more" hidden={n_more == 0}>{ strings::more_errors(n_more) }</li>
        </ul>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn step_text_round_trips() {
        let steps = parse_steps("1 write c0 x;5 partition r0 | r1;0..100/10 read c0 x").0;
        assert_eq!(parse_steps(&lines(&steps)), (steps, Vec::new()));
    }
}
