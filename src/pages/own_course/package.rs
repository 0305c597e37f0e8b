//! The course as one LMS package. `static/package.js` makes it from the site's package of all topics, and this module
//! describes the lecturer's own stories and decks to it.

use faultline_content::compile_story::story_steps;
use serde_json::{Value, json};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::items::{Contents, Entry};
use crate::content::{Answer, CardKind, Exercise};
use crate::pages::share::file_name;
use crate::pages::teachers::packages::{ALL_STANDARDS, CMI5, CMI5_NOTE, PackagePicker};
use crate::platform::navigation::use_site;
use crate::platform::route::Route;
use crate::platform::{attachment, browser};
use crate::study::decks::deck_to_topic;
use crate::study::decks::import::toml;
use crate::study::own::draft_tab::Document;
use crate::study::own::sent_deck::for_package;
use crate::ui::widgets::{hint, select, status};

const SCORES: [(&str, &str); 2] = [("one", "One for the course"), ("each", "One for each item")];
const EACH_NOTE: &str =
    "In Moodle, set the grading method to “Learning objects”. With the default, one perfect item gives full marks.";

#[derive(Properties, PartialEq)]
pub struct PackageFormProps {
    /// The id of the course's draft.
    pub id: String,
    pub contents: Contents,
    /// Why the course cannot be handed out yet.
    pub blocker: Option<String>,
}

#[component]
pub fn PackageForm(PackageFormProps { id, contents, blocker }: &PackageFormProps) -> Html {
    let root = browser::absolute_url(&use_site().href(&Route::Home, ""));
    let (standard, score) = (use_state_eq(|| ALL_STANDARDS[0].0.to_owned()), use_state_eq(|| SCORES[0].0.to_owned()));
    let (said, is_busy) = (use_state_eq(String::new), use_state_eq(|| false));
    let choice = |label, options: &[(&str, &str)], state: &UseStateHandle<String>| {
        let (options, setter) =
            (options.iter().map(|(value, name)| ((*value).to_owned(), (*name).to_owned())), state.setter());
        select(label, options.collect(), state, Callback::from(move |value| setter.set(value)))
    };
    let is_combined = *score == SCORES[0].0;
    let onclick = {
        let (id, contents, standard) = (id.clone(), contents.clone(), (*standard).clone());
        let (said, is_busy) = (said.setter(), is_busy.setter());
        Callback::from(move |_| {
            let request = request(&root, &id, &contents, &standard, is_combined).to_string();
            let (said, is_busy) = (said.clone(), is_busy.clone());
            said.set("Making the package …".to_owned());
            is_busy.set(true);
            spawn_local(async move {
                let made = browser::ask_script("faultline-package", &request).await;
                said.set(made.map_or_else(
                    |error| format!("The package could not be made: {error}."),
                    |name| format!("Saved as {name}."),
                ));
                is_busy.set(false);
            });
        })
    };
    let note = if *standard == CMI5.0 {
        CMI5_NOTE
    } else if is_combined {
        ""
    } else {
        EACH_NOTE
    };
    html! {
        <>
            <div class="courses on-a-host">
                <div class="fields">{ choice("Format", &ALL_STANDARDS, &standard) }{ choice("Score", &SCORES, &score) }</div>
                { hint(blocker.clone().unwrap_or_else(|| note.to_owned())) }
                <button type="button" class="primary" disabled={blocker.is_some()} aria-disabled={is_busy.to_string()}
                    onclick={(!*is_busy).then_some(onclick)}>{ "Download package" }</button>
                { status((*said).clone()) }
                { hint("Cards, and your stories’ questions and goals, count towards the score. Students can try again, so it shows practice. To update the package, upload a new one over it, and they keep their progress.") }
                <details><summary>{ "Ready-made packages" }</summary><div class="tool-actions"><PackagePicker /></div></details>
            </div>
            <p class="without-packages hint">{ "This copy of Faultline has no packages. They come with the whole site on a web server." }</p>
        </>
    }
}

/// Builds the script's request. The ids come from the drafts, so they survive reordering and editing.
fn request(root: &str, id: &str, contents: &Contents, standard: &str, is_combined: bool) -> Value {
    let name = file_name(&contents.title).replace(".toml", &format!("-{standard}.zip"));
    let units: Vec<Value> = contents.sent(for_package).entries.iter().map(unit).collect();
    json!({
        "root": root, "name": name, "id": format!("course-{id}"), "title": contents.title, "standard": standard,
        "isCombined": is_combined, "units": units,
    })
}

/// Describes an item as the package's player knows it, with its file. A topic has only its id.
fn unit(entry: &Entry) -> Value {
    let own = |id: &str, step: Value, cards: Vec<(String, bool)>, file: String| json!({ "id": id, "title": entry.title(), "steps": [step], "also": [], "cards": cards, "file": file });
    let step = |id: &str, kind: &str, page: Route, key: &str, query: String| {
        let (path, hash) = (format!("own/{id}/"), format!("{key}=own/{id}.toml"));
        json!({ "kind": kind, "path": path, "title": entry.title(), "page": page.path(), "query": query, "hash": hash })
    };
    match entry {
        Entry::Topic(topic) => json!({ "id": topic.id }),
        Entry::Story { id, story } => {
            let id = format!("story-{id}");
            let is_marked = |step: &Exercise| {
                step.is_goal()
                    || !step.outcomes.is_empty() && matches!(step.answer, Answer::Choice { .. } | Answer::Number { .. })
            };
            let marked = (1..).zip(story_steps(story)).filter(|(_, step)| is_marked(step));
            let mut cards: Vec<(String, bool)> = marked.map(|(nth, _)| (format!("{id}-step-{nth}"), true)).collect();
            // An item must have something to complete.
            if cards.is_empty() {
                cards.push((format!("{id}-opened"), false));
            }
            own(
                &id,
                step(&id, "story", Route::lab(story.lab.get_ref()), attachment::STORY, String::new()),
                cards,
                story.to_text(),
            )
        }
        Entry::Deck(deck) => {
            let cards =
                deck_to_topic(deck).texts.cards.into_iter().map(|card| (card.id, card.kind != CardKind::Recall));
            let step = step(&deck.id, "cards", Route::Cards, attachment::DECK, format!("deck={}", deck.id));
            own(&deck.id, step, cards.collect(), toml::write(deck))
        }
    }
}
