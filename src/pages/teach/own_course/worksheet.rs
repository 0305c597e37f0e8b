//! The printable worksheet. The style sheet shows it only on paper.

use faultline_platform::content::{Card, Inline, Topic};
use faultline_study::export;
use faultline_study::practice::NumericQuestion;
use faultline_study::shuffle::printed_order;
use faultline_ui::rich_text::definition;
use yew::prelude::*;

use super::selection::Entry;

/// Renders the printable worksheet.
pub fn worksheet(cards: &[Entry], sources: &[&'static Topic], has_answers: bool) -> Html {
    html! {
        <div class="sheet">
            <p class="for-name" hidden={has_answers}><span>{ "Name" }</span><span>{ "Date" }</span></p>
            { for sources.iter().map(|topic| section(topic, cards, has_answers)) }
        </div>
    }
}

fn section(topic: &'static Topic, cards: &[Entry], has_answers: bool) -> Html {
    let in_topic = cards.iter().filter(|(card_topic, _)| *card_topic == topic);
    let entries: Vec<Html> = in_topic.map(|(_, card)| entry(card, has_answers)).collect();
    html! {
        <section key={topic.id} hidden={entries.is_empty()}>
            <h2>{ topic.title }</h2>
            <ol>{ for entries }</ol>
        </section>
    }
}

fn entry(card: &'static Card, has_answers: bool) -> Html {
    let order = if card.distractors.is_empty() { Vec::new() } else { printed_order(card) };
    let steps = export::steps(card);
    let needs_room = !has_answers && order.is_empty() && steps.is_empty();

    // A printed numeric card uses the same fixed seed as the exported files.
    let numeric = NumericQuestion::from_card(card, export::SEED);
    let render_text = |text: &[Inline]| match &numeric {
        Some(numeric) => definition(&numeric.text(text)),
        None => definition(text),
    };

    html! {
        <li key={card.id.clone()} dir="auto">
            <p>{ render_text(&card.prompt) }</p>
            <ol type="A" hidden={order.is_empty()}>{ for order.iter().map(|at| choice(card, *at, has_answers)) }</ol>
            <ul hidden={steps.is_empty()}>
                { for steps.iter().map(|(_, text)| html! { <li>{ definition(text) }</li> }) }
            </ul>
            <p class="room" hidden={!needs_room} />
            <p class="answer" hidden={!has_answers || !order.is_empty()}>{ render_text(&card.answer) }</p>
            <p class="why" hidden={!has_answers || card.why.is_empty()}>{ render_text(&card.why) }</p>
        </li>
    }
}

/// Renders a card's answer, which is choice 0, or one of its distractors.
fn choice(card: &Card, at: usize, has_answers: bool) -> Html {
    let is_answer = at == 0;
    let text = if is_answer { &card.answer } else { &card.distractors[at - 1].text };
    let mark = if has_answers && is_answer { "✓ " } else { "" };
    html! { <li key={at}>{ mark }{ definition(text) }</li> }
}
