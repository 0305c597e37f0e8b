//! The printable worksheet. The style sheet shows it only on paper.

use yew::prelude::*;

use super::selection::Entry;
use crate::content::{Card, Inline, Topic};
use crate::study::export;
use crate::study::practice::NumericQuestion;
use crate::study::shuffle::printed_order;
use crate::ui::rich_text::definition;

/// Renders the printable worksheet.
pub fn worksheet(cards: &[Entry], sources: &[&'static Topic], has_answers: bool) -> Html {
    let section = |topic: &&'static Topic| {
        let in_topic = cards.iter().filter(|(card_topic, _)| card_topic == topic);
        let entries: Vec<Html> = in_topic.map(|(_, card)| entry(card, has_answers)).collect();
        html! {
            <section key={topic.id} hidden={entries.is_empty()}>
                <h2>{ topic.title }</h2>
                <ol>{ for entries }</ol>
            </section>
        }
    };
    html! {
        <div class="sheet">
            <p class="for-name" hidden={has_answers}><span>{ "Name" }</span><span>{ "Date" }</span></p>
            { for sources.iter().map(section) }
        </div>
    }
}

fn entry(card: &'static Card, has_answers: bool) -> Html {
    let order = if card.distractors.is_empty() { Vec::new() } else { printed_order(card) };
    let choice = |at: &usize| {
        let text = if *at == 0 { &card.answer } else { &card.distractors[*at - 1].text };
        let mark = if has_answers && *at == 0 { "✓ " } else { "" };
        html! { <li key={*at}>{ mark }{ definition(text) }</li> }
    };
    // A printed numeric card uses the same fixed seed as the exported files.
    let numeric = NumericQuestion::from_card(card, export::SEED);
    let render_text = |text: &[Inline]| match &numeric {
        Some(numeric) => definition(&numeric.text(text)),
        None => definition(text),
    };
    let steps = export::steps(card);
    let step = |(_, text): &(usize, &'static [Inline])| html! { <li>{ definition(text) }</li> };
    html! {
        <li key={card.id.clone()} dir="auto">
            <p>{ render_text(&card.prompt) }</p>
            <ol type="A" hidden={order.is_empty()}>{ for order.iter().map(choice) }</ol>
            <ul hidden={steps.is_empty()}>{ for steps.iter().map(step) }</ul>
            <p class="room" hidden={has_answers || !order.is_empty() || !steps.is_empty()} />
            <p class="answer" hidden={!has_answers || !order.is_empty()}>{ render_text(&card.answer) }</p>
            <p class="why" hidden={!has_answers || card.why.is_empty()}>{ render_text(&card.why) }</p>
        </li>
    }
}
