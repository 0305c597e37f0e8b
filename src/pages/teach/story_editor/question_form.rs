//! The fields of a step that asks for a choice or a number.

use faultline_content::story::{NumberAnswer, StepOutcome};
use faultline_study::own::story_file::StoryStep;
use faultline_study::own::story_step::{CHOICE_MAX, N_CHOICES, number_problem};
use faultline_ui::widgets::error_message;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::form::{text_area, text_line};
use super::state::Editor;

pub fn fields(editor: &Editor, step: &StoryStep) -> Html {
    // The picture shows what students see while they read the text that is being written.
    let showing = |is_before: bool, field: Html| {
        html! { <div onfocusin={editor.callback(move |editor, _| editor.show_before_answer(is_before))}>{ field }</div> }
    };
    let premise =
        text_area("Before the question", 2, &step.say, editor.on_step_input("say", |step, say| step.say = say));
    let question = text_area("Question", 2, &step.ask, editor.on_step_input("ask", |step, ask| step.ask = ask));
    let on_then = editor.on_step_input("then", |step, then| step.common.then = then);
    html! {
        <>
            <div hidden={step.say.is_empty()}>{ premise }</div>
            { showing(true, question) }
            { step.number.as_ref().map_or_else(|| choices(editor, step), |number| number_fields(editor, step, number)) }
            { showing(false, text_area("After the answer", 3, &step.common.then, on_then)) }
        </>
    }
}

fn outcome(step: &mut StoryStep, nth: usize) -> &mut StepOutcome {
    step.outcomes.resize(step.outcomes.len().max(nth + 1), StepOutcome::default());
    &mut step.outcomes[nth]
}

fn choices(editor: &Editor, step: &StoryStep) -> Html {
    let is_full = step.outcomes.iter().any(|it| it.choice.chars().count() >= CHOICE_MAX);
    let note = is_full.then(|| html! { { format!("At most {CHOICE_MAX} characters, so that it fits a phone.") } });
    html! {
        <fieldset class="step-choices">
            <legend>{ "Choices, with the correct one marked" }</legend>
            { for (0..N_CHOICES).map(|nth| choice_fields(editor, step, nth)) }
            <small data-announce="">{ for note }</small>
        </fieldset>
    }
}

/// Renders a choice's text, and the radio button that makes it the correct one.
fn choice_fields(editor: &Editor, step: &StoryStep, nth: usize) -> Html {
    let StepOutcome { choice, right, .. } = step.outcomes.get(nth).cloned().unwrap_or_default();
    let onchange = editor.callback(move |editor, _: Event| {
        editor.change_step(|step| {
            step.outcomes.iter_mut().for_each(|outcome| outcome.right = false);
            outcome(step, nth).right = true;
        });
    });
    let on_text = editor.on_step_input(&format!("choice {nth}"), move |step, text| outcome(step, nth).choice = text);
    let oninput = on_text.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());

    html! {
        <span>
            <input type="radio" name="correct" aria-label={format!("Choice {} is correct", nth + 1)} checked={right}
                {onchange} />
            <input type="text" dir="auto" aria-label={format!("Choice {}", nth + 1)} placeholder="Add a choice"
                maxlength={CHOICE_MAX.max(choice.chars().count()).to_string()} value={choice.clone()} {oninput} />
        </span>
    }
}

fn number_fields(editor: &Editor, step: &StoryStep, NumberAnswer { answer, tolerance }: &NumberAnswer) -> Html {
    let on_answer = editor.on_step_input("answer", |step, text| step.number.get_or_insert_default().answer = text);
    let on_tolerance =
        editor.on_step_input("tolerance", |step, text| step.number.get_or_insert_default().tolerance = text);
    let problem = if answer.is_empty() { None } else { number_problem(step) };

    html! {
        <div class="step-number">
            { text_line("Correct answer", "with its unit, if any", answer, CHOICE_MAX, on_answer) }
            { text_line("Tolerance (±)", "none", tolerance, CHOICE_MAX, on_tolerance) }
            <div>{ for problem.map(error_message) }</div>
        </div>
    }
}
