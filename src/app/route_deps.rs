//! Route dependencies (wasm chunk, text bundles, story) and prefetching.
//!
//! A page requests its text bundles in parallel with its chunk. Once it has been open for a moment, it prefetches the
//! dependencies of the pages that the user is likely to open next.

use faultline_platform::content::{self, TextBundle};
use faultline_platform::loader::{LoadState, PendingBundles, PendingExercises, use_fetch};
use faultline_platform::route::Route;
use faultline_platform::{browser, embed};
use gloo::timers::callback::Timeout;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::app::chunks::Chunk;

/// Delay before a page prefetches likely next pages, in milliseconds.
const PREFETCH_DELAY_MS: u32 = 3_000;

/// The resources that must be loaded before a route can render.
#[derive(Debug, Clone, PartialEq)]
pub struct RouteDeps {
    chunk: Chunk,
    bundles: Vec<TextBundle>,
    /// The lab whose exercises the page shows.
    lab: Option<&'static str>,
}

impl RouteDeps {
    pub fn for_route(route: &Route) -> RouteDeps {
        let lab = if let Route::Lab(lab) = route { Some(lab.id) } else { None };
        RouteDeps { chunk: Chunk::for_route(route), bundles: text_bundles(route), lab }
    }

    pub fn are_loaded(&self) -> bool {
        let has_exercises = self.lab.is_none_or(|lab| content::loaded_exercises(lab).is_some());
        has_exercises && self.chunk.is_loaded() && self.bundles.iter().all(|bundle| bundle.is_loaded())
    }

    /// Fetches the missing resources in parallel.
    ///
    /// # Errors
    /// Returns the first failure as a clause to end an error message with.
    pub async fn fetch(self) -> Result<(), String> {
        let bundles = PendingBundles::new(self.bundles)?;
        let missing_lab = self.lab.filter(|lab| content::loaded_exercises(lab).is_none());
        let exercises = missing_lab.map(PendingExercises::new).transpose()?;
        self.chunk.fetch().await?;
        if let Some(exercises) = exercises {
            exercises.finish().await?;
        }
        match self.chunk.text_decoder() {
            Some(decode) => bundles.finish(decode).await,
            None => Ok(()),
        }
    }
}

/// Returns the text bundles that a route needs for its first render.
pub fn text_bundles(route: &Route) -> Vec<TextBundle> {
    match route {
        // These pages fetch their bundles after mounting, as needed.
        Route::Home | Route::Lab(_) | Route::NotFound(_) => Vec::new(),
        Route::Progress | Route::Exam | Route::Practice | Route::Deck | Route::CapacityCalculator => Vec::new(),
        Route::Labs | Route::Course | Route::CardExport | Route::ProtocolEditor | Route::Play => Vec::new(),
        Route::Solve | Route::Sheet(_) | Route::Quiz | Route::OwnCourse | Route::About | Route::Accessibility => {
            Vec::new()
        }
        Route::Teachers | Route::ClassResults | Route::EmbedBuilder | Route::Embedding => Vec::new(),
        Route::Topic(topic) => vec![TextBundle::Concept(topic)],
        Route::TopicCards(topic) => vec![TextBundle::Cards(topic)],
        // A first visit starts with the first topic. Other topics' cards are fetched when they come up.
        Route::Study | Route::Cards => content::published_topics().take(1).map(TextBundle::Cards).collect(),
        Route::InterviewPrep => vec![TextBundle::InterviewPrep],
        Route::Search | Route::Glossary => vec![TextBundle::Glossary],
        Route::Myths => vec![TextBundle::Myths],
    }
}

/// Loads a route's dependencies and re-renders when they arrive.
#[hook]
pub fn use_route_deps(route: &Route) -> LoadState {
    let deps = RouteDeps::for_route(route);
    use_fetch(deps.clone(), deps.are_loaded(), move || Box::pin(deps.fetch()))
}

/// Prefetches likely next pages after [`PREFETCH_DELAY_MS`]. Skipped in embeds, which never navigate, and when
/// Save-Data is on.
#[hook]
pub fn use_prefetch(route: &Route) {
    use_effect_with(route.clone(), |route| {
        let route = route.clone();
        let should_prefetch = !embed::is_embedded() && !browser::saves_data();
        let timer = should_prefetch.then(|| Timeout::new(PREFETCH_DELAY_MS, || spawn_local(prefetch(route))));
        move || drop(timer)
    });
}

/// Prefetches sequentially, so that the user's own requests are not delayed.
async fn prefetch(route: Route) {
    for next in likely_next(&route) {
        if RouteDeps::for_route(&next).fetch().await.is_err() {
            return; // the page will retry when it is opened
        }
    }
}

/// Returns the routes likely to be opened next: a list's sheets, a sheet's lab, or the topic's lesson, labs and cards.
fn likely_next(route: &Route) -> Vec<Route> {
    let topic = match route {
        Route::Solve => return content::SHEETS.iter().map(Route::Sheet).collect(),
        Route::Sheet(sheet) => return vec![Route::lab(sheet.lab)],
        Route::Topic(topic) | Route::TopicCards(topic) => Some(*topic),
        Route::Lab(lab) => content::topic_of_lab(lab.id),
        Route::Home | Route::Labs => content::topic_of_lab(content::rows::QUORUM.id),
        Route::Course => content::published_topics().next(),
        _ => None,
    };
    let Some(topic) = topic else { return vec![Route::Study] };
    let topic_labs = topic.labs.iter().map(|lab| Route::lab(lab));
    let all = [Route::Topic(topic)].into_iter().chain(topic_labs);
    all.chain([Route::TopicCards(topic)]).filter(|next| next != route).collect()
}
