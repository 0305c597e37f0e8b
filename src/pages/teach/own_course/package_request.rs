//! Describes a course to `static/package.js`, which makes its LMS package from the site's package of all topics.

use faultline_content::compile_story::story_steps;
use serde_json::{Value, json};

use super::items::{Contents, Entry};
use crate::content::{Answer, CardKind, Exercise};
use crate::pages::teach::share::file_name;
use crate::platform::attachment;
use crate::platform::route::Route;
use crate::study::decks::import::toml;
use crate::study::decks::{UserDeck, deck_to_topic, printable};
use crate::study::own::draft_tab::Document;
use crate::study::own::sent_deck::Channel;
use crate::study::own::story_file::{self, Story, StoryStep};

/// Builds the script's request. An LMS keeps progress by the ids in it.
pub fn request(root: &str, contents: &Contents, standard: &str, is_combined: bool) -> Value {
    let name = file_name(&contents.title).replace(".toml", &format!("-{standard}.zip"));
    let units: Vec<Value> = contents.sent(Channel::Package).distinct().map(unit).collect();
    json!({
        "root": root, "name": name, "id": format!("course-{}", contents.id), "title": contents.title,
        "standard": standard, "isCombined": is_combined, "units": units,
    })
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
    let id = format!("story-{}", story.id);
    let card = |step: &StoryStep| {
        let former_id = step.former_number.map(|number| format!("{id}-step-{number}"));
        json!([format!("{id}-step-{}", step.id), true, former_id])
    };
    let marked = story.steps.iter().zip(story_steps(story)).filter(|(_, exercise)| is_marked(exercise));
    let mut cards: Vec<Value> = marked.map(|(step, _)| card(step)).collect();
    // An item must have something to complete.
    if cards.is_empty() {
        cards.push(json!([format!("{id}-opened"), false]));
    }
    let step_ids: Vec<&String> = story.steps.iter().map(|step| &step.id).collect();
    let page = json!({ "kind": "story", "page": Route::lab(story.lab.get_ref()).path(), "stepIds": step_ids });
    own_unit(&id, story_file::name(story), attachment::STORY, page, &cards, &story.to_text())
}

fn is_marked(step: &Exercise) -> bool {
    step.is_goal() || !step.outcomes.is_empty() && matches!(step.answer, Answer::Choice { .. } | Answer::Number { .. })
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
