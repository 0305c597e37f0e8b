//! An imported card beside an old card, with the question whether they are the same.

use faultline_platform::browser;
use faultline_study::decks::CardDraft;
use faultline_study::decks::matching::{DeckMatching, MatchVerdict};
use faultline_ui::widgets::{button, hint, paragraph, placeholder, select};
use yew::prelude::*;

use super::ReviewContext;

/// Maximum length of a question in the drop-down, in characters.
const OPTION_MAX: usize = 120;

/// Renders the card that has this index in the new deck.
pub fn view(context: &ReviewContext, index: usize) -> Html {
    let old = context.review.matching.matches()[index].old;
    let old_text = match old {
        Some(old) => card_text(&context.old.cards[old]),
        None => hint("None"),
    };

    html! {
        <fieldset class="comparison">
            <legend>{ format!("Card {}", index + 1) }</legend>
            <div class="versions">
                <div><b>{ "Before" }</b>{ old_text }</div>
                <div><b>{ "Now" }</b>{ card_text(&context.new.cards[index]) }</div>
            </div>
            <div class="actions">
                { if old.is_some() { verdict_radios(context, index) } else { placeholder() } }
                { old_card_chooser(context, index) }
            </div>
        </fieldset>
    }
}

/// Renders a card's question, answer and wrong choices, as their author wrote them.
pub fn card_text(card: &CardDraft) -> Html {
    let wrong: Vec<&str> = card.distractors().iter().map(|wrong| wrong.text.as_str()).collect();

    html! {
        <div dir="auto">
            { paragraph(card.prompt.clone()) }
            { hint(format!("Answer: {}", card.full_answer())) }
            { if wrong.is_empty() { placeholder() } else { hint(format!("Wrong choices: {}", wrong.join(" · "))) } }
        </div>
    }
}

/// Returns the CSS selector of a card's radio buttons.
pub fn radio_selector(index: usize) -> String {
    format!("input[name={}]", radio_name(index))
}

fn radio_name(index: usize) -> String {
    format!("verdict-{index}")
}

fn verdict_radios(context: &ReviewContext, index: usize) -> Html {
    let current = context.review.matching.matches()[index].verdict;
    let radio = |label: &'static str, verdict: MatchVerdict, answer: fn(&mut DeckMatching, usize)| {
        let onchange = context.on(move |review, _| answer(&mut review.matching, index));
        html! {
            <label class="check">
                <input type="radio" name={radio_name(index)} checked={current == verdict} {onchange} />{ label }
            </label>
        }
    };

    html! {
        <div class="actions">
            { radio("The same card", MatchVerdict::Same, DeckMatching::confirm) }
            { radio("A new card", MatchVerdict::New, DeckMatching::reject) }
        </div>
    }
}

/// Renders the drop-down of the old cards that no card continues, or the button that shows it.
fn old_card_chooser(context: &ReviewContext, index: usize) -> Html {
    let matching = &context.review.matching;
    let current = matching.matches()[index].old;
    let mut choices = matching.unclaimed();
    choices.retain(|&old| Some(old) != current);

    if context.review.choosing != Some(index) {
        return if choices.is_empty() { placeholder() } else { chooser_button(context, index) };
    }

    // The current card keeps its place in the order, so that the arrow keys step through all of them.
    choices.extend(current);
    choices.sort_unstable();

    let mut options = vec![(String::new(), "None".to_owned())];
    options.extend(choices.iter().map(|&old| (old.to_string(), option_text(old, &context.old.cards[old]))));
    let selected = current.map(|old| old.to_string()).unwrap_or_default();
    let on_select = context.on(move |review, old: String| review.matching.compare(index, old.parse().ok()));
    select("Old card to compare with", options, &selected, on_select)
}

fn chooser_button(context: &ReviewContext, index: usize) -> Html {
    let onclick = context.on(move |review, _| {
        review.choosing = Some(index);
        browser::focus_after_render(".comparison select".to_owned(), browser::focus);
    });

    let has_old = context.review.matching.matches()[index].old.is_some();
    button(if has_old { "Choose another old card" } else { "Choose an old card" }, onclick)
}

fn option_text(index: usize, card: &CardDraft) -> String {
    format!("{}. {:.OPTION_MAX$}", index + 1, card.prompt)
}
