//! The exam page: setup, timed questions and the report.
//!
//! The query string determines the questions, and `storage` persists the answers. The page shows one of four views:
//! `setup`, the `landing` page of a shared exam, the exam `in_progress`, or the `report`. Opening another exam's URL
//! does not discard an exam in progress.

mod in_progress;
mod landing;
mod report;
mod setup;
mod storage;

use std::rc::Rc;

use wasm_bindgen::JsValue;
use yew::prelude::*;

use self::setup::Start;
use self::storage::{SittingHandle, use_sitting};
use crate::content::Pack;
use crate::pages::query_state::use_linked;
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::loader::use_loading;
use crate::platform::navigation::{Site, use_site};
use crate::study::decks::{Status, use_deck_keeper};
use crate::study::exam::{Blueprint, Paper, Report, Said};
use crate::study::progress::{self, use_progress};

#[component]
pub fn ExamPage() -> Html {
    let site = use_site();
    let decks = use_deck_keeper();
    let known = decks.all_topics();
    let (mut blueprint, notes) = Blueprint::from_query(&site.location.query, &known);
    if let Some(seed) = use_drawn_seed(Blueprint::is_named_by(&site.location.query)) {
        blueprint.seed = seed;
    }
    let newest = use_linked(&blueprint);
    let is_set = use_is_set(&site);
    let is_read = decks.status != Status::Unread;
    let loading = use_loading(blueprint.topics.iter().map(|topic| Pack::Cards(topic)).collect());
    let is_whole = is_read && blueprint.topics.iter().all(|topic| Pack::Cards(topic).texts().is_some());
    // User decks can change while the page is open, so they are a dependency of the question set.
    let paper: Rc<Option<Paper>> =
        use_memo((blueprint.clone(), is_whole, decks.shelf.clone()), |(blueprint, is_whole, _)| {
            is_whole.then(|| Paper::new(blueprint))
        });
    let sitting = use_sitting(&blueprint, paper.clone());
    use_reviews(&blueprint, &paper, &sitting);
    use_focus(&sitting);
    let present = (*sitting.present).as_ref().zip(paper.as_ref().as_ref());
    html! {
        <div class="page exam">
            <h1 tabindex="-1">{ "Exam" }</h1>
            {
                match present {
                    None => {
                        let start = Start { site, blueprint, newest, known, sitting: sitting.clone(), paper };
                        let notes = if is_read { &*notes } else { &[] };
                        match *is_set {
                            true => landing::door(&start, notes, loading.view(), is_set.setter()),
                            false => start.view(notes, loading.view()),
                        }
                    }
                    Some((present, paper)) if present.handed_in.is_some() => {
                        report::report(&site, &blueprint, &Report::new(&blueprint, paper, present), &sitting)
                    }
                    Some((present, paper)) => in_progress::desk(&blueprint, paper, present, &sitting),
                }
            }
        </div>
    }
}

/// Tracks whether the user arrived through a shared exam URL. A teacher's own edits also change the URL, but they do
/// not count as navigation and leave the setup form open.
#[hook]
fn use_is_set(site: &Site) -> UseStateHandle<bool> {
    let is_named = Blueprint::is_named_by(&site.location.query);
    let is_set = use_state_eq(|| is_named);
    let setter = is_set.setter();
    use_effect_with(site.n_moves, move |_| setter.set(is_named));
    is_set
}

/// Generates a random seed if the URL has none: a new one on each visit and after each exam.
#[hook]
fn use_drawn_seed(is_named: bool) -> Option<u64> {
    // Prerendering must be deterministic.
    let is_drawn = !is_named && browser::IS_LIVE;
    *use_memo(is_drawn, |is_drawn| is_drawn.then(browser::new_seed).flatten())
}

/// Records the answers as reviews once the exam is submitted, and not before. Recording them again has no effect.
#[hook]
fn use_reviews(blueprint: &Blueprint, paper: &Rc<Option<Paper>>, sitting: &SittingHandle) {
    let handle = use_progress();
    let handed_in = sitting.present.as_ref().as_ref().and_then(|sitting| sitting.handed_in);
    let is_read = *handle.status != progress::Status::Unread;
    let (blueprint, present) = (blueprint.clone(), sitting.present.clone());
    use_effect_with((handed_in, paper.clone(), is_read), move |(handed_in, paper, is_read)| {
        if let (true, Some(_), Some(paper), Some(sitting)) = (*is_read, handed_in, &**paper, &*present) {
            let report = Report::new(&blueprint, paper, sitting);
            if handle.record_all(&report.reviews(browser::moment().zone_min)) {
                tell(&report);
            }
        }
    });
}

/// Moves focus to each question, and to the report, after it renders.
#[hook]
fn use_focus(sitting: &SittingHandle) {
    let present = sitting.present.as_ref().as_ref();
    let place = present.map(|sitting| (sitting.handed_in.is_some(), sitting.at));
    let seen = use_mut_ref(|| None);
    use_effect_with(place, move |place| {
        if seen.replace(*place) != *place {
            browser::lead_to(if matches!(place, Some((false, _))) { ".prompt" } else { "h1" });
        }
    });
}

/// Posts each answer of a submitted exam to the host page.
fn tell(report: &Report) {
    for (item, mark) in report.items() {
        let given = mark.given.as_ref().map(Said::plain);
        let texts = [
            ("card", Some(item.card.id.clone())),
            ("kind", Some(item.ask.word().to_owned())),
            ("topic", Some(item.topic.id.to_owned())),
            ("rating", given.is_some().then(|| if mark.is_right { "good" } else { "again" }.to_owned())),
            ("given", given),
            ("expected", Some(mark.right.plain())),
        ];
        let texts = texts.map(|(name, text)| (name, text.map_or(JsValue::NULL, JsValue::from)));
        let values: Vec<(&str, JsValue)> = texts.into_iter().chain([("correct", mark.is_right.into())]).collect();
        embed::tell("answer", &values);
    }
}
