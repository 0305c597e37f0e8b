//! Describes a course to `static/package.js`, which makes its LMS package.

use faultline_lab_kit::problem_link;
use faultline_platform::attachment;
use faultline_platform::content::CardKind;
use faultline_platform::route::Route;
use faultline_study::decks::import::toml;
use faultline_study::decks::{UserDeck, deck_to_topic, printable};
use faultline_study::exam::Askable;
use faultline_study::own::draft_tab::Document;
use faultline_study::own::story_file::{self, Story, StoryStep};
use faultline_study::problem::ProblemKind;
use serde_json::{Value, json};

use super::items::{Contents, Entry};
use super::scored_questions::{PackagedCourse, marked_steps, opened_card_id, step_card_id, story_unit_id};
use crate::pages::teach::share::file_stem;

/// What the lecturer has chosen for the package.
#[derive(Clone, PartialEq)]
pub struct PackageSettings {
    pub standard: &'static str,
    /// Whether the LMS gets one item and one score.
    pub is_combined: bool,
    /// The pass mark, in per cent.
    pub pass: &'static str,
    /// The questions that count. If there are none, all cards do.
    pub questions: Vec<Askable>,
    /// The ids of the questions whose earlier marks no longer apply.
    pub asked_again: Vec<String>,
    /// Picks the numbers of the problems.
    pub seed: u64,
}

/// Builds the script's request. An LMS keeps progress by the ids in it.
pub fn request(root: &str, contents: &Contents, settings: &PackageSettings) -> Value {
    let PackageSettings { standard, is_combined, pass, questions, asked_again, seed } = settings;
    let name = format!("{}-{standard}.zip", file_stem(&contents.title));
    let PackagedCourse { contents, chosen } = PackagedCourse::new(contents, questions, asked_again);

    let mut units: Vec<Value> = contents.distinct().map(unit).collect();
    let problem = |question: &Askable| if let Askable::Problem(kind) = question { Some(*kind) } else { None };
    units.extend(problems_unit(&questions.iter().filter_map(problem).collect::<Vec<_>>(), *seed));

    json!({
        "root": root, "name": name, "id": format!("course-{}", contents.id), "title": contents.title,
        "standard": standard, "isCombined": is_combined, "pass": pass, "chosen": chosen, "units": units,
    })
}

/// Describes the unit that has a step for each problem, and counts each part as a card.
fn problems_unit(kinds: &[&ProblemKind], seed: u64) -> Option<Value> {
    let page = |kind: &&ProblemKind| Route::lab(kind.lab).path();
    let step = |kind: &&ProblemKind| {
        let path = format!("own/{}/", kind.id);
        let query = problem_link::numbered(kind.number(seed));
        json!({ "kind": "lab", "title": kind.title, "page": page(kind), "path": path, "query": query })
    };
    let steps: Vec<Value> = kinds.iter().map(step).collect();
    let also: Vec<String> = kinds.iter().map(page).collect();
    let parts = kinds.iter().flat_map(|kind| (0..kind.n_parts).map(|part| json!([kind.part_id(part), true])));
    let cards: Vec<Value> = parts.collect();
    let unit =
        json!({ "id": "problems", "title": "Problems", "isOwn": true, "steps": steps, "also": also, "cards": cards });
    (!kinds.is_empty()).then_some(unit)
}

/// Describes an item as the package's player knows it, with its file. A topic has only its id.
fn unit(entry: &Entry) -> Value {
    match entry {
        Entry::Topic(topic) => json!({ "id": topic.id }),
        Entry::Story { story, .. } => story_unit(story),
        Entry::Deck(deck) => deck_unit(deck),
    }
}

fn story_unit(story: &Story) -> Value {
    let id = story_unit_id(story);
    let card = |step: &StoryStep| {
        let former_id = step.former_number.map(|number| step_card_id(&id, &number.to_string()));
        json!([step_card_id(&id, &step.id), true, former_id])
    };
    let mut cards: Vec<Value> = marked_steps(story).into_iter().map(card).collect();
    if cards.is_empty() {
        cards.push(json!([opened_card_id(&id), false]));
    }

    let step_ids: Vec<&String> = story.steps.iter().map(|step| &step.id).collect();
    let page = json!({ "kind": "story", "page": Route::lab(story.lab.get_ref()).path(), "stepIds": step_ids });
    own_unit(&id, story_file::name(story), attachment::STORY, page, &cards, &story.to_text())
}

fn deck_unit(deck: &UserDeck) -> Value {
    let cards = deck_to_topic(deck).texts.cards;
    let cards: Vec<Value> = cards.iter().map(|card| json!([card.id, card.kind != CardKind::Recall])).collect();
    let page = json!({ "kind": "cards", "page": Route::Cards.path(), "query": format!("deck={}", deck.id) });
    own_unit(&deck.id, &deck.title, attachment::DECK, page, &cards, &toml::write(deck))
}

/// Describes a unit whose only page opens `file` as the attachment with this `key`.
fn own_unit(id: &str, title: &str, key: &str, mut page: Value, cards: &[Value], file: &str) -> Value {
    let title = printable(title);
    page["title"] = json!(title);
    page["path"] = json!(format!("own/{id}/"));
    page["hash"] = json!(format!("{key}=own/{id}.toml"));
    json!({ "id": id, "title": title, "isOwn": true, "steps": [page], "also": [], "cards": cards, "file": file })
}
