//! Generates Rust source for the content index: what the app needs before it fetches any text, such as topics, labs and
//! card ids.
//!
//! The output is `&'static` data of the types in the app's `content` module. Strings are written with `{:?}`, which is
//! valid Rust for every `&str`.

use std::fmt::Write;

use crate::compile_exercises::lab_exercises;
use crate::exercise::LabExercises;
use crate::lesson;
use crate::load::{Content, TopicContent, convert_card};
use crate::schema::*;
use crate::types::CardKind;

const HEADER: &str =
    "// @generated from content/. Update it with `UPDATE_EXPECT=1 cargo test --test native content_index`.\n";

/// Generates the index. Each table is a separate static, so that a chunk links in only those that it uses.
pub fn generate_index(content: &Content) -> String {
    let mut out = HEADER.to_owned();
    let mut table = |name: &str, row_type: &str, rows: String| {
        writeln!(out, "pub static {name}: &[{row_type}] = {rows};").expect("writing to a string");
    };

    let topics = &content.topics;
    table("TOPICS", "Topic", list(topics, |entry| topic(entry, content)));
    table("PARTS", "Part", list(&content.parts, part));
    table("OUTLINES", "Outline", list(topics, outline));

    table("CARD_IDS", "(&str, &[&str])", list(topics, card_ids));
    table("ESSENTIAL_CARDS", "&[&str]", list(topics, |entry| ids(content.studied_cards(entry, Tier::Essential))));
    table("EXTRA_CARDS", "&[&str]", list(topics, |entry| ids(content.studied_cards(entry, Tier::Extra))));
    table("TRIVIA_CARDS", "&str", ids(topics.iter().flat_map(|entry| content.studied_cards(entry, Tier::Trivia))));
    table("EXPLAIN_CARDS", "&[&str]", list(topics, |entry| ids(explain_cards(entry, content))));

    table("PILLARS", "Pillar", list(&content.pillars, pillar));
    table("LABS", "Lab", list(&content.labs, |lab| format!("rows::{}", lab.id.get_ref().to_uppercase())));
    table("LAB_SUMMARIES", "LabSummary", list(&content.labs, lab_summary));
    table("THUMBNAIL_QUERIES", "&str", list(&content.labs, |lab| format!("{:?}", lab.thumbnail)));
    table("STORY_CARDS", "&[&str]", list(&content.labs, |lab| strings(&lab.cards)));
    table("GUIDES", "Guide", list(&content.labs, |lab| format!("{:?}", lab.guide)));

    let exercises: Vec<_> = content.labs.iter().map(|lab| lab_exercises(lab.id.get_ref(), content)).collect();
    table("LISTED_CHALLENGES", "&[&str]", list(&exercises, listed_ids));
    table("STORY_LENGTHS", "u8", list(&exercises, |lab| lab.story.len().to_string()));
    table("PAPER_TASKS", "PaperTask", list(&content.paper_tasks, paper_task));
    out + &lab_rows(&content.labs) + &lab_macro(&content.labs)
}

/// Returns the essential cards that students answer in their own words.
fn explain_cards<'a>(entry: &'a TopicContent, content: &'a Content) -> impl Iterator<Item = &'a Card> {
    content.studied_cards(entry, Tier::Essential).filter(|card| convert_card(card).kind == CardKind::Recall)
}

/// Generates a constant for each lab.
fn lab_rows(labs: &[Lab]) -> String {
    let row = |Lab { id, title, question, .. }: &Lab| {
        let name = id.get_ref().to_uppercase();
        let id = id.get_ref();
        format!("pub const {name}: Lab = Lab {{ id: {id:?}, title: {title:?}, question: {question:?} }};\n")
    };
    let rows: String = labs.iter().map(row).collect();
    format!("pub mod rows {{\nuse super::Lab;\n{rows}}}\n")
}

/// Generates `with_labs!`, which passes the names of the labs' crates to another macro. An entry in `labs.toml` therefore
/// does not compile without its lab's code.
fn lab_macro(labs: &[Lab]) -> String {
    let crates: Vec<String> = labs.iter().map(|lab| format!("lab_{}", lab.id.get_ref())).collect();
    let rule = format!("($then:ident) => {{ $then! {{ {} }} }};", crates.join(", "));
    format!("#[macro_export] macro_rules! with_labs {{ {rule} }}\n")
}

fn listed_ids(exercises: &LabExercises) -> String {
    let ids: Vec<String> = exercises.listed().iter().map(|challenge| challenge.id.clone()).collect();
    strings(&ids)
}

fn card_ids(entry: &TopicContent) -> String {
    format!("({:?}, {})", entry.topic.id.get_ref(), ids(entry.cards.iter()))
}

fn ids<'a>(cards: impl Iterator<Item = &'a Card>) -> String {
    strings(&cards.map(|card| card.id.get_ref().clone()).collect::<Vec<_>>())
}

fn topic(entry: &TopicContent, content: &Content) -> String {
    let topic = &entry.topic;
    format!(
        "Topic {{ id: {:?}, title: {:?}, short: {:?}, is_published: {}, labs: {}, n_cards: {}, n_essential: {} }}",
        topic.id.get_ref(),
        topic.title,
        topic.short.as_ref().unwrap_or(&topic.title),
        topic.state == TopicState::Open,
        strings(&topic.labs),
        entry.cards.len(),
        content.studied_cards(entry, Tier::Essential).count(),
    )
}

fn part(Part { title, tagline, topics }: &Part) -> String {
    format!("Part {{ title: {:?}, tagline: {tagline:?}, topics: {} }}", title.get_ref(), strings(topics))
}

fn outline(entry: &TopicContent) -> String {
    let topic = &entry.topic;
    let mut open_sections = lesson::sections(&entry.concept);
    open_sections.retain(|section| !section.is_folded);
    format!(
        "Outline {{ topic: {:?}, question: {:?}, summary: {:?}, pillars: {}, lesson_minutes: {} }}",
        topic.id.get_ref(),
        topic.question,
        topic.summary,
        strings(&topic.pillars),
        lesson::minutes(&open_sections),
    )
}

fn lab_summary(lab: &Lab) -> String {
    format!("LabSummary {{ minutes: {}, key_terms: {:?} }}", lab.guide.minutes, lab.terms.join(", "))
}

fn paper_task(PaperTask { lab, step, text, gives_away, is_left_out }: &PaperTask) -> String {
    let lab = lab.get_ref();
    format!(
        "PaperTask {{ lab: {lab:?}, step: {step}, text: {text:?}, gives_away: &{gives_away:?}, is_left_out: {is_left_out} }}"
    )
}

fn pillar(pillar: &Pillar) -> String {
    format!("Pillar {{ id: {:?}, title: {:?}, line: {:?} }}", pillar.id.get_ref(), pillar.title, pillar.line)
}

/// Writes each item on a line of its own, which keeps the diffs of the committed index short.
fn list<T>(items: &[T], emit: impl Fn(&T) -> String) -> String {
    let lines: String = items.iter().map(|item| format!("    {},\n", emit(item))).collect();
    format!("&[\n{lines}]")
}

fn strings(items: &[String]) -> String {
    format!("&{items:?}")
}
