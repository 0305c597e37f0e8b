//! A topic's page: its labs, the lesson, common myths and a link to its cards.

use yew::prelude::*;

use super::lesson_end::LessonEnd;
use super::lesson_text::blocks;
use super::myths::myth_view;
use crate::content::{self, Block, Texts, Topic, plain};
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::ui::next_link::next_link;
use crate::ui::rich_text::definitions;

pub fn topic_page(topic: &'static Topic, texts: &'static Texts) -> Html {
    let Texts { concept: lesson, myths, .. } = texts;
    let texts = lesson.iter().flat_map(Block::texts).chain(myths.iter().map(|myth| myth.correction.as_slice()));
    let definitions = definitions(texts);
    html! {
        <div class="page">
            <p class="crumbs"><Link to={Route::Course}>{ "Course" }</Link></p>
            <h1 tabindex="-1">{ topic.title }</h1>
            <p class="lead">{ content::outline(topic).question }</p>
            { for topic.labs.iter().filter_map(|id| content::lab(id)).map(|lab| html! {
                <aside key={lab.id} class="lab-teaser" aria-label={format!("{} lab", lab.title)}>
                    <p><strong>{ format!("{} lab", lab.title) }</strong>{ " " }{ lab.question }</p>
                    <p><Link to={Route::Lab(lab)} class="button primary">{ "Open the lab" }</Link></p>
                </aside>
            }) }
            <div class="lesson">
                <nav class="contents" aria-label="On this page">{ contents(lesson, !myths.is_empty()) }</nav>
                <div class="prose">
                    { blocks(lesson) }
                    <LessonEnd {topic} />
                    <section hidden={myths.is_empty()}>
                        <h2 id="doubts">{ "Common myths" }</h2>
                        { for myths.iter().map(|myth| myth_view(myth, false)) }
                        <p><Link to={Route::Myths}>{ "All common myths" }</Link></p>
                    </section>
                    <section>
                        <h2 id="cards">{ "Cards" }</h2>
                        <p>
                            { format!("{} questions on this topic. Think of your answer before you reveal it. ", topic.n_cards) }
                            <Link to={Route::TopicCards(topic)} class="button">{ "Quiz yourself" }</Link>
                        </p>
                    </section>
                    <p class="onward">{ next_link(&Route::Topic(topic)) }</p>
                </div>
            </div>
            { definitions }
        </div>
    }
}

fn contents(lesson: &[Block], has_myths: bool) -> Html {
    let headings = lesson.iter().filter_map(|block| match block {
        Block::Heading { level: 2, id, text, .. } => Some((id.clone(), plain(text))),
        _ => None,
    });
    let myths = has_myths.then(|| ("doubts".to_owned(), "Common myths".to_owned()));
    let all = headings.chain(myths).chain([("cards".to_owned(), "Cards".to_owned())]);
    html! {
        <ul>{ for all.map(|(id, text)| html! { <li key={id.clone()}><a href={format!("#{id}")}>{ text }</a></li> }) }</ul>
    }
}
