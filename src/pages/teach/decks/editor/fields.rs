//! The fields of one card in the deck editor. Unsaved input survives re-renders.

use faultline_platform::browser;
use faultline_study::decks::{CardDraft, CardTexts, DraftKind, N_DISTRACTORS_MAX};
use faultline_ui::widgets::{dynamic_text, hint, placeholder};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::pending::{EditorContext, PendingEdit};

/// One of a card's editable texts.
#[derive(Clone, Copy, PartialEq)]
enum Slot {
    Question,
    Answer,
    WrongChoice(usize),
}

impl Slot {
    fn read(self, texts: &CardTexts) -> String {
        match self {
            Slot::Question => texts.question.clone(),
            Slot::Answer => texts.answer.clone(),
            Slot::WrongChoice(index) => texts.wrong_choices.get(index).cloned().flatten().unwrap_or_default(),
        }
    }

    fn write(self, texts: &mut CardTexts, text: String) {
        match self {
            Slot::Question => texts.question = text,
            Slot::Answer => texts.answer = text,
            Slot::WrongChoice(index) => texts.set_wrong_choice(index, Some(text)),
        }
    }
}

pub fn stored_card(context: &EditorContext, at: usize, card: &CardDraft) -> Html {
    let input = context.input_of(Some(card));
    let name = format!("Card {}", at + 1);
    let on_remove = {
        let context = context.clone();
        let card = card.clone();
        Callback::from(move |_: MouseEvent| context.remove(at, &card))
    };

    // An ordering card has steps instead of an answer.
    let has_answer = !card.answer.is_empty();
    let may_have_choices = matches!(card.kind, DraftKind::Recall | DraftKind::Choice(_));

    html! {
        <li key={card.id.clone()} value={(at + 1).to_string()} data-card={card.id.clone()}>
            <div role="group" aria-label={name.clone()}>
                { field(context, &input, Slot::Question, "Question") }
                { if has_answer { field(context, &input, Slot::Answer, "Answer") } else { placeholder() } }
                { if may_have_choices { wrong_choices(context, &input, card) } else { placeholder() } }
                <button type="button" onclick={on_remove} aria-label={format!("Remove {name}")}>{ "Remove card" }</button>
            </div>
        </li>
    }
}

pub fn new_card(context: &EditorContext) -> Html {
    let input = context.input_of(None);
    let onclick = {
        let context = context.clone();
        Callback::from(move |_: MouseEvent| {
            context.save(&context.input_of(None));
            browser::focus(".editor textarea");
        })
    };

    html! {
        <div role="group" aria-label="New card">
            { field(context, &input, Slot::Question, "New question") }
            { field(context, &input, Slot::Answer, "New answer") }
            <button type="button" {onclick}>{ "Add card" }</button>
        </div>
    }
}

/// Renders a field for each wrong choice, and an empty one for the next while there is room.
fn wrong_choices(context: &EditorContext, input: &PendingEdit, card: &CardDraft) -> Html {
    let typed = &input.texts.wrong_choices;
    let mut indices: Vec<usize> = (0..typed.len()).filter(|&index| typed[index].is_some()).collect();
    if indices.len() < N_DISTRACTORS_MAX {
        indices.push(typed.len());
    }

    let rows = indices.into_iter().enumerate().map(|(place, index)| wrong_choice(context, input, card, place, index));
    html! { <div class="wrong-choices">{ for rows }</div> }
}

/// Renders the choice with this `index` in the input. Its `place` on screen leaves out those that are being removed.
fn wrong_choice(context: &EditorContext, input: &PendingEdit, card: &CardDraft, place: usize, index: usize) -> Html {
    let is_new = index == input.texts.wrong_choices.len();
    let label = if is_new { "Add a wrong choice".to_owned() } else { format!("Wrong choice {}", place + 1) };
    let remove_label = format!("Remove wrong choice {}", place + 1);

    // The explanation stays with the choice, so the author should see whether it still fits.
    let stored = input.card.as_ref().and_then(|card| card.distractors().get(index));
    let explanation = stored.map(|wrong| wrong.because.as_str()).filter(|because| !because.is_empty());

    html! {
        <div key={place}>
            { field(context, input, Slot::WrongChoice(index), &label) }
            <button type="button" hidden={is_new} aria-label={remove_label}
                onclick={on_remove_choice(context, card, place, index)}>{ "Remove" }</button>
            { explanation.map_or_else(placeholder, |because| hint(format!("Why it is wrong: {because}"))) }
        </div>
    }
}

fn on_remove_choice(context: &EditorContext, card: &CardDraft, place: usize, index: usize) -> Callback<MouseEvent> {
    let context = context.clone();
    let card = card.clone();
    Callback::from(move |event: MouseEvent| {
        // The second half of a double click would remove the choice that has moved up.
        if event.detail() > 1 {
            return;
        }
        context.remove_choice(&card, index);

        let field = format!("[data-card='{}'] .wrong-choices > :nth-child({}) textarea", card.id, place + 1);
        browser::focus_after_render(field, browser::focus);
    })
}

fn field(context: &EditorContext, input: &PendingEdit, slot: Slot, label: &str) -> Html {
    let is_invalid = input.is_invalid && invalid_slot(input) == slot;
    let adds_choice = slot == Slot::WrongChoice(input.texts.wrong_choices.len());
    let rows = if matches!(slot, Slot::WrongChoice(_)) { "1" } else { "2" };

    let context = context.clone();
    let card = input.card.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        context.record_input(card.as_ref(), |texts| slot.write(texts, text));

        // If the next empty field came only on saving, it would move whatever the author is about to click.
        if adds_choice {
            context.render.force_update();
        }
    });

    html! {
        <label class="field">
            { dynamic_text(label.to_owned()) }
            <textarea {rows} value={slot.read(&input.texts)} {oninput} aria-invalid={is_invalid.to_string()} />
        </label>
    }
}

/// Returns the field to mark when the input was rejected.
fn invalid_slot(input: &PendingEdit) -> Slot {
    let texts = &input.texts;
    if texts.question.trim().is_empty() {
        return Slot::Question;
    }

    let stored = input.card.as_ref().map(CardDraft::editable_texts).unwrap_or_default();
    let is_at_fault = |&slot: &Slot| {
        let text = slot.read(texts);
        let n_alike = texts.wrong_choices.iter().flatten().filter(|other| other.trim() == text.trim()).count();
        let is_repeated = n_alike > 1 || text.trim() == texts.answer.trim();
        text != slot.read(&stored) && (text.trim().is_empty() || is_repeated)
    };

    let kept = (0..texts.wrong_choices.len()).filter(|&index| texts.wrong_choices[index].is_some());
    kept.map(Slot::WrongChoice).find(is_at_fault).unwrap_or(Slot::Answer)
}
