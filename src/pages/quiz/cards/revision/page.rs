//! A topic's revision page, which fits one sheet of A4.

use faultline_lab_kit::descriptor::{InLesson, StaticViewProps};
use faultline_platform::content::{self, Block, Figure, Inline, TextBundle, Topic};
use faultline_platform::{loader, query};
use faultline_study::progress::Progress;
use faultline_study::progress::activity::Activity;
use faultline_ui::icon::{self, icon};
use faultline_ui::lazy::use_lazy;
use faultline_ui::rich_text::definition;
use faultline_ui::viewport::{Viewport, use_viewport};
use yew::prelude::*;

use super::formulas;
use super::notes::{self, Mistake, Trap};
use crate::labs;

const NO_MISTAKES: &str = "None so far. The last three cards that you miss in this topic will appear here.";

pub fn topic_page(topic: &'static Topic, progress: &Progress, activity: &Activity) -> Html {
    if content::is_user_topic(topic) {
        return deck_pages(topic);
    }

    let formulas = formulas::of_topic(topic.id);
    let formula = |(name, rule): &(&str, &str)| html! { <div><dt>{ *name }</dt><dd>{ *rule }</dd></div> };
    let terms = notes::terms(topic).into_iter().map(|term| entry(&format!("{}.", term.title), &term.definition));
    let traps = notes::traps(topic, progress, formulas.len()).into_iter().map(trap_entry);
    let mistakes = notes::mistakes(topic, progress, activity);

    html! {
        <article key={topic.id} class="a4" aria-label={topic.title}>
            <header><h2>{ topic.title }</h2><p>{ content::outline(topic).question }</p></header>
            { for figure_of(topic).map(|figure| html! { <SheetFigure {figure} /> }) }
            <div class="pair">
                <section><h3>{ "Definitions" }</h3>{ for terms }</section>
                <section>
                    if !formulas.is_empty() {
                        <h3>{ "Formulas" }</h3>
                        <dl>{ for formulas.iter().map(formula) }</dl>
                    }
                    <h3>{ "Traps" }</h3>
                    { for traps }
                </section>
            </div>
            <section class="mistakes">
                <h3>{ "Your mistakes" }</h3>
                if mistakes.is_empty() {
                    <p>{ NO_MISTAKES }</p>
                } else {
                    <ul>{ for mistakes.iter().map(mistake_row) }</ul>
                }
            </section>
        </article>
    }
}

/// Renders all cards of an own deck, on as many sheets as they need.
fn deck_pages(topic: &'static Topic) -> Html {
    let cards = TextBundle::Cards(topic).texts().map_or(&[][..], |texts| &texts.cards);
    html! {
        <article key={topic.id} class="a4 deck" aria-label={topic.title}>
            <header><h2 dir="auto">{ topic.title }</h2></header>
            <div>{ for cards.iter().map(|card| entry(&card.title(), &card.answer)) }</div>
        </article>
    }
}

fn entry(head: &str, text: &[Inline]) -> Html {
    html! { <p dir="auto"><b>{ head }</b>{ " " }{ definition(text) }</p> }
}

fn trap_entry(Trap { card, belief, because }: Trap) -> Html {
    let quoted = format!("“{}.”", belief.trim_end_matches('.').replace('“', "‘").replace('”', "’"));
    match card {
        Some(card) => html! {
            <p>{ definition(&card.prompt) }{ " " }<b>{ definition(&card.answer) }</b>{ format!(", and not {quoted} ") }{ definition(because) }</p>
        },
        None => html! {
            <p class="crossed">
                { icon(icon::CROSS) }<b><span class="hidden-name">{ "False: " }</span>{ quoted }</b>{ " " }{ definition(because) }
            </p>
        },
    }
}

fn mistake_row(Mistake { prompt, said, answer }: &Mistake) -> Html {
    let marked = |class: &'static str, sign, name: &'static str, text: &[Inline]| {
        html! { <p {class}>{ icon(sign) }<span class="hidden-name">{ name }</span>{ definition(text) }</p> }
    };
    html! {
        <li>
            <p>{ definition(prompt) }</p>
            <div>
                { for said.map(|said| marked("crossed", icon::CROSS, "You said: ", said)) }
                { marked("ticked", icon::TICK, "Answer: ", answer) }
            </div>
        </li>
    }
}

/// Returns the lesson's first figure from one of the topic's own labs, or else its first.
fn figure_of(topic: &'static Topic) -> Option<&'static Figure> {
    let blocks = &TextBundle::Concept(topic).texts()?.concept;
    let mut figures =
        blocks.iter().filter_map(|block| if let Block::Figure(figure) = block { Some(figure) } else { None });
    figures.clone().find(|figure| topic.labs.contains(&figure.lab.as_str())).or_else(|| figures.next())
}

#[derive(Properties, PartialEq)]
struct SheetFigureProps {
    figure: &'static Figure,
}

/// The last frame of a lesson's figure, with its caption.
#[component]
fn SheetFigure(SheetFigureProps { figure }: &SheetFigureProps) -> Html {
    let draw = use_lazy(labs::static_view(&figure.lab).expect("the content build validates lab ids"));
    use_effect_with(&figure.lab, |lab| drop(loader::load_stylesheet(lab)));
    let viewport = Viewport { is_narrow: use_viewport().is_narrow, is_medium: true };
    let picture = draw.render(&StaticViewProps { query: query::encode_query(&figure.query), viewport });

    html! {
        <figure>
            <div class="squared"><ContextProvider<InLesson> context={InLesson}>{ picture }</ContextProvider<InLesson>></div>
            <figcaption>{ definition(&figure.caption) }</figcaption>
        </figure>
    }
}
