//! What a page needs: its part of the program and its texts. What it shows is fetched at once. Once it stands, what the
//! next page will probably show follows.

use gloo::timers::callback::Timeout;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::app::chunks::Part;
use crate::content::{self, Pack};
use crate::platform::loader::{Asked, Loading, use_fetching};
use crate::platform::route::Route;
use crate::platform::{browser, embed};

/// How long a page stands before it fetches what the next one may need, in milliseconds.
const IDLE_MS: u32 = 3_000;

/// What has to be there before something is shown.
#[derive(Debug, Clone, PartialEq)]
pub struct Needs {
    part: Part,
    packs: Vec<Pack>,
    /// The lab whose story it shows.
    story: Option<&'static str>,
}

impl Needs {
    /// Of a page.
    pub fn of(route: &Route) -> Needs {
        let story = if let Route::Lab(lab) = route { Some(lab.id) } else { None };
        Needs { part: Part::of(route), packs: packs(route), story }
    }

    /// Whether all of it is there.
    pub fn are_met(&self) -> bool {
        let has_story = self.story.is_none_or(|lab| content::story(lab).is_some());
        has_story && self.part.is_here() && self.packs.iter().all(|pack| pack.texts().is_some())
    }

    /// Fetches what is missing, side by side.
    ///
    /// # Errors
    /// What went wrong first, as the end of a sentence.
    pub async fn fetch(self) -> Result<(), String> {
        let texts = Asked::new(self.packs, self.story)?;
        self.part.fetch().await?;
        texts.take_in().await
    }
}

/// The texts that a page shows, which are fetched apart from the program.
pub fn packs(route: &Route) -> Vec<Pack> {
    match route {
        // The other pages fetch what they turn out to need, and the search what would be most of its page, once they
        // stand.
        Route::Home | Route::Lab(_) | Route::Search | Route::NotFound(_) => Vec::new(),
        Route::Progress | Route::Exam | Route::Practice | Route::Deck | Route::Service => Vec::new(),
        Route::Write | Route::Play => Vec::new(),
        Route::Teachers | Route::Class | Route::Builder | Route::Embedding => Vec::new(),
        Route::Topic(topic) => vec![Pack::Concept(topic)],
        Route::TopicCards(topic) => vec![Pack::Cards(topic)],
        // A first visit starts with the first topic; cards of others come when their turn does.
        Route::Study | Route::Cards => content::open_topics().take(1).map(Pack::Cards).collect(),
        Route::Tonight => vec![Pack::Tonight],
        Route::Glossary => vec![Pack::Glossary],
        Route::Doubts => vec![Pack::Doubts],
    }
}

/// Fetches what a page needs, and renders anew when it is there.
#[hook]
pub fn use_page(route: &Route) -> Loading {
    let needs = Needs::of(route);
    use_fetching(needs.clone(), needs.are_met(), move || Box::pin(needs.fetch()))
}

/// Fetches what the next page may need once a page has stood for a moment. A frame stays on its page, and a reader who
/// saves data fetches nothing in advance.
#[hook]
pub fn use_next(route: &Route) {
    use_effect_with(route.clone(), |route| {
        let route = route.clone();
        let is_wanted = !embed::is_on() && !browser::saves_data();
        let timer = is_wanted.then(|| Timeout::new(IDLE_MS, || spawn_local(fetch_next(route))));
        move || drop(timer)
    });
}

/// One after another, so that whatever the visitor asks for meanwhile comes first.
async fn fetch_next(route: Route) {
    for next in next(&route) {
        if Needs::of(&next).fetch().await.is_err() {
            return; // asked for again by the page itself
        }
    }
}

/// Where readers probably go from a page: to the lesson, the labs and the cards of its topic, and from a lab to the one
/// that follows it.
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
