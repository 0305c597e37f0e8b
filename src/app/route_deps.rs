//! Route dependencies (wasm chunk, text bundles, story) and prefetching.
//!
//! A page requests its text bundles in parallel with its chunk. Once it has been open for a moment, it prefetches the
//! dependencies of the pages that the user is likely to open next.

use gloo::timers::callback::Timeout;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::app::chunks::Part;
use crate::content::{self, Pack};
use crate::platform::loader::{Asked, Loading, use_fetching};
use crate::platform::route::Route;
use crate::platform::{browser, embed};

/// Delay before a page prefetches likely next pages, in milliseconds.
const IDLE_MS: u32 = 3_000;

/// The resources that must be loaded before a route can render.
#[derive(Debug, Clone, PartialEq)]
pub struct Needs {
    part: Part,
    packs: Vec<Pack>,
    /// The lab whose story the page shows.
    story: Option<&'static str>,
}

impl Needs {
    pub fn of(route: &Route) -> Needs {
        let story = if let Route::Lab(lab) = route { Some(lab.id) } else { None };
        Needs { part: Part::of(route), packs: packs(route), story }
    }

    pub fn are_met(&self) -> bool {
        let has_story = self.story.is_none_or(|lab| content::story(lab).is_some());
        has_story && self.part.is_here() && self.packs.iter().all(|pack| pack.texts().is_some())
    }

    /// Fetches the missing resources in parallel.
    ///
    /// # Errors
    /// Returns the first failure as a clause to end an error message with.
    pub async fn fetch(self) -> Result<(), String> {
        let texts = Asked::new(self.packs, self.story)?;
        self.part.fetch().await?;
        texts.take_in().await
    }
}

/// Returns the text bundles that a route needs for its first render.
pub fn packs(route: &Route) -> Vec<Pack> {
    match route {
        // These pages fetch their bundles after mounting, as needed. For search, the bundles would be most of the
        // page's size.
        Route::Home | Route::Lab(_) | Route::Search | Route::NotFound(_) => Vec::new(),
        Route::Progress | Route::Exam | Route::Practice | Route::Deck | Route::Service => Vec::new(),
        Route::Write | Route::Play => Vec::new(),
        Route::Teachers | Route::Class | Route::Builder | Route::Embedding => Vec::new(),
        Route::Topic(topic) => vec![Pack::Concept(topic)],
        Route::TopicCards(topic) => vec![Pack::Cards(topic)],
        // A first visit starts with the first topic. Other topics' cards are fetched when they come up.
        Route::Study | Route::Cards => content::open_topics().take(1).map(Pack::Cards).collect(),
        Route::Tonight => vec![Pack::Tonight],
        Route::Glossary => vec![Pack::Glossary],
        Route::Doubts => vec![Pack::Doubts],
    }
}

/// Loads a route's dependencies and re-renders when they arrive.
#[hook]
pub fn use_page(route: &Route) -> Loading {
    let needs = Needs::of(route);
    use_fetching(needs.clone(), needs.are_met(), move || Box::pin(needs.fetch()))
}

/// Prefetches likely next pages after [`PREFETCH_DELAY_MS`]. Skipped in embeds, which never navigate, and when
/// Save-Data is on.
#[hook]
pub fn use_next(route: &Route) {
    use_effect_with(route.clone(), |route| {
        let route = route.clone();
        let is_wanted = !embed::is_on() && !browser::saves_data();
        let timer = is_wanted.then(|| Timeout::new(IDLE_MS, || spawn_local(fetch_next(route))));
        move || drop(timer)
    });
}

/// Prefetches sequentially, so that the user's own requests are not delayed.
async fn fetch_next(route: Route) {
    for next in next(&route) {
        if Needs::of(&next).fetch().await.is_err() {
            return; // the page will retry when it is opened
        }
    }
}

/// Returns the routes likely to be opened next: the topic's lesson, labs and cards, and the following lab.
fn next(route: &Route) -> Vec<Route> {
    let topic = match route {
        Route::Topic(topic) | Route::TopicCards(topic) => Some(*topic),
        Route::Lab(lab) => content::topic_of_lab(lab.id),
        Route::Home => content::open_topics().next(),
        _ => None,
    };
    let Some(topic) = topic else { return vec![Route::Study] };
    let following = match route {
        Route::Lab(lab) => content::LABS.iter().skip_while(|other| other != lab).nth(1),
        _ => None,
    };
    let of_topic = topic.labs.iter().map(|lab| Route::lab(lab));
    let all = [Route::Topic(topic)].into_iter().chain(of_topic).chain(following.map(Route::Lab));
    all.chain([Route::TopicCards(topic)]).filter(|next| next != route).collect()
}
