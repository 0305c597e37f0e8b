//! A topic's page: the lesson, its labs, common myths and a link to its cards.

use faultline_lab_kit::next_link::next_story_link;
use faultline_platform::content::lesson::{minutes, sections};
use faultline_platform::content::{self, Block, Texts, Topic, plain};
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::query::QueryParams;
use faultline_platform::route::{Route, SECTION_KEY};
use faultline_platform::{browser, course_path};
use faultline_study::progress::activity::has_finished_story;
use faultline_study::progress::use_progress;
use faultline_ui::icon::{self, icon};
use faultline_ui::rich_text::definitions;
use yew::prelude::*;

use super::lesson_end::LessonEnd;
use super::lesson_fold::{fold, use_fold_opening};
use super::lesson_text::blocks;
use super::myths::myth_view;
use crate::pages::quiz::cards::card_query;

/// Renders a topic's lesson with its contents, myths and cards.
pub fn topic_page(topic: &'static Topic, texts: &'static Texts) -> Html {
    let Texts { concept: lesson, myths, .. } = texts;
    let paragraphs = lesson.iter().flat_map(Block::texts).chain(myths.iter().map(|myth| myth.correction.as_slice()));
    let definitions = definitions(paragraphs);
    let has_myths = !myths.is_empty();
    let is_fold_open = false;
    let is_requested = false;
    let myth_list = myths.iter().map(|myth| myth_view(myth, is_requested)).collect();

    html! {
        <div class="page">
            <p class="crumbs"><Link to={Route::Course}>{ "Course" }</Link></p>
            <h1 tabindex="-1">{ topic.title }</h1>
            <p class="lead">{ content::outline(topic).question }</p>
            <p class="meta">{ reading_time(lesson) }</p>
            { lab_links(topic) }
            <details class="folded-contents">
                <summary>{ "On this page" }</summary>
                { contents(lesson, has_myths) }
            </details>
            <div class="lesson">
                <nav class="contents" aria-label="On this page">{ contents(lesson, has_myths) }</nav>
                <div class="prose">
                    <Lesson lesson={lesson.as_slice()} />
                    <LessonEnd {topic} />
                    if has_myths {
                        { fold(html! { <h2 id="doubts">{ "Common myths" }</h2> }, is_fold_open, myth_list) }
                    }
                    { cards_section(topic) }
                    <p class="onward"><AfterLesson {topic} /></p>
                </div>
            </div>
            { definitions }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct AfterLessonProps {
    topic: &'static Topic,
}

/// The link to a topic's cards, or to the next story once the student has tried them all.
#[component]
fn AfterLesson(AfterLessonProps { topic }: &AfterLessonProps) -> Html {
    let class = "button primary";
    let cards = use_progress().progress.count(content::essential_cards(topic).iter().copied());
    if cards.n_answered == cards.n_cards {
        return next_story_link(topic.labs.first().copied().filter(|lab| has_finished_story(lab)), class);
    }
    html! { <Link to={Route::TopicCards(topic)} {class}>{ format!("Next: {} quiz cards", cards.n_cards) }{ icon(icon::ARROW) }</Link> }
}

fn lab_links(topic: &'static Topic) -> Html {
    let labs = course_path::labs_of(topic);
    html! {
        <p class="lesson-labs" hidden={topic.labs.is_empty()}>
            { "Play the story first:" }
            { for labs.map(|lab| html! { <Link to={Route::Lab(lab)}>{ format!("{} lab", lab.title) }</Link> }) }
        </p>
    }
}

fn cards_section(topic: &'static Topic) -> Html {
    let extra = content::extra_cards(topic);
    let counts = format!(
        "{} essential questions on this topic, and {} more for extra practice. ",
        topic.n_essential,
        extra.len()
    );

    html! {
        <section>
            <h2 id="cards">{ "Cards" }</h2>
            <p>
                { counts }
                <Link to={Route::TopicCards(topic)} class="button">{ "Quiz yourself" }</Link>
                if let Some(first) = extra.first() {
                    { " " }
                    <Link to={Route::TopicCards(topic)} query={card_query(first)} class="button">
                        { "Extra practice" }
                    </Link>
                }
            </p>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct LessonProps {
    lesson: &'static [Block],
}

#[component]
fn Lesson(props: &LessonProps) -> Html {
    let site = use_site();
    let section = QueryParams::parse(&site.location.query).take_text(SECTION_KEY);
    // The router scrolls only after a navigation.
    use_effect_with(site.navigation_id == 0 && section.is_some(), |is_first_page| {
        if *is_first_page {
            browser::scroll_to_target();
        }
    });
    use_fold_opening();
    blocks(props.lesson, section.as_deref())
}

/// Returns a lesson's reading time as a label. Its folded sections are counted separately.
fn reading_time(lesson: &[Block]) -> String {
    let (folded, open): (Vec<_>, Vec<_>) = sections(lesson).into_iter().partition(|section| section.is_folded);
    match minutes(&folded) {
        0 => format!("{} min read", minutes(&open)),
        n_more => format!("{} min read, plus {n_more} min of optional detail", minutes(&open)),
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

#[cfg(test)]
mod tests {
    use faultline_platform::content::Inline;

    use super::*;

    fn paragraph(n_words: usize) -> Block {
        Block::Paragraph(vec![Inline::Text("word ".repeat(n_words))])
    }

    #[test]
    fn reading_time_rounds_up_and_counts_folded_sections_separately() {
        assert_eq!(reading_time(&[paragraph(200), paragraph(1)]), "2 min read");
        let heading = |level, id: &str| Block::Heading {
            level,
            id: id.to_owned(),
            covers: Vec::new(),
            text: Vec::new(),
            line: 0,
        };
        let lesson = [
            heading(3, "detail"),
            paragraph(200),
            heading(2, "advanced"),
            paragraph(200),
            heading(2, "more"),
            paragraph(400),
        ];
        assert_eq!(reading_time(&lesson), "1 min read, plus 3 min of optional detail");
    }
}
