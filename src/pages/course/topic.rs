//! A topic's page: the lesson, its labs, common myths and a link to its cards.

use yew::prelude::*;

use super::lesson_end::LessonEnd;
use super::lesson_text::blocks;
use super::myths::myth_view;
use crate::content::{self, Block, Texts, Topic, plain};
use crate::platform::navigation::{Link, use_site};
use crate::platform::query::{self, QueryParams};
use crate::platform::route::Route;
use crate::ui::next_link::next_link;
use crate::ui::rich_text::definitions;

/// The anchor of the heading that starts a lesson's advanced part.
const ADVANCED: &str = "advanced";
const SECTION_KEY: &str = "section";
const WORDS_PER_MINUTE: usize = 200;

pub fn topic_page(topic: &'static Topic, texts: &'static Texts) -> Html {
    let Texts { concept: lesson, myths, .. } = texts;
    let texts = lesson.iter().flat_map(Block::texts).chain(myths.iter().map(|myth| myth.correction.as_slice()));
    let definitions = definitions(texts);
    html! {
        <div class="page">
            <p class="crumbs"><Link to={Route::Course}>{ "Course" }</Link></p>
            <h1 tabindex="-1">{ topic.title }</h1>
            <p class="lead">{ content::outline(topic).question }</p>
            <p class="meta">{ reading_time(lesson) }</p>
            <details class="folded-contents">
                <summary>{ "On this page" }</summary>
                { contents(lesson, !myths.is_empty()) }
            </details>
            <div class="lesson">
                <nav class="contents" aria-label="On this page">{ contents(lesson, !myths.is_empty()) }</nav>
                <div class="prose">
                    <Lesson lesson={lesson.as_slice()} />
                    <LessonEnd {topic} />
                    { for topic.labs.iter().filter_map(|id| content::lab(id)).map(|lab| html! {
                        <aside key={lab.id} class="lab-teaser" aria-label={format!("{} lab", lab.title)}>
                            <p><strong>{ format!("{} lab", lab.title) }</strong>{ " " }{ lab.question }</p>
                            <p><Link to={Route::Lab(lab)} class="button primary">{ "Open the lab" }</Link></p>
                        </aside>
                    }) }
                    <section hidden={myths.is_empty()}>
                        <h2 id="doubts">{ "Common myths" }</h2>
                        { for myths.iter().map(|myth| myth_view(myth, false)) }
                        <p><Link to={Route::Myths}>{ "All common myths" }</Link></p>
                    </section>
                    <section>
                        <h2 id="cards">{ "Cards" }</h2>
                        <p>
                            { format!("{} questions on this topic, in rounds of ten. ", topic.n_cards) }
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

/// Returns the query that opens a lesson at the heading with this anchor.
pub fn section_query(anchor: &str) -> String {
    query::write(&[(SECTION_KEY, anchor.to_owned())])
}

#[derive(Properties, PartialEq)]
struct LessonProps {
    lesson: &'static [Block],
}

#[component]
fn Lesson(props: &LessonProps) -> Html {
    let section = QueryParams::parse(&use_site().location.query).take_text(SECTION_KEY);
    blocks(props.lesson, section.as_deref())
}

/// Returns a lesson's reading time as a label. An advanced part is counted separately.
fn reading_time(lesson: &[Block]) -> String {
    match lesson.iter().position(|block| matches!(block, Block::Heading { id, .. } if id == ADVANCED)) {
        Some(at) => {
            let (essentials, advanced) = lesson.split_at(at);
            format!("{} min read, plus {} min of advanced topics", minutes(essentials), minutes(advanced))
        }
        None => format!("{} min read", minutes(lesson)),
    }
}

/// Returns the minutes needed to read `blocks`, rounded up.
fn minutes(blocks: &[Block]) -> usize {
    let n_words: usize = blocks.iter().flat_map(Block::texts).map(|text| plain(text).split_whitespace().count()).sum();
    n_words.div_ceil(WORDS_PER_MINUTE)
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::Inline;

    fn paragraph(n_words: usize) -> Block {
        Block::Paragraph(vec![Inline::Text("word ".repeat(n_words))])
    }

    #[test]
    fn reading_time_rounds_up_and_counts_the_advanced_part_separately() {
        assert_eq!(reading_time(&[paragraph(200), paragraph(1)]), "2 min read");
        let heading =
            Block::Heading { level: 2, id: ADVANCED.to_owned(), covers: Vec::new(), text: Vec::new(), line: 0 };
        let lesson = [paragraph(200), heading, paragraph(600)];
        assert_eq!(reading_time(&lesson), "1 min read, plus 3 min of advanced topics");
    }
}
