//! Numeric practice: an endless series of generated questions with worked solutions.
//!
//! The query string determines the question (`?topic=quorums&template=…&seed=7`), so everyone who opens a URL gets the
//! same one. The next question uses the next seed, so the Back button works. Practice does not affect spaced
//! repetition, and the score is not persisted.

use faultline_model::prng;
use yew::prelude::*;

use super::card_view::set::set_header;
use super::card_view::{CardMode, CardView};
use crate::content::{self, Card, CardKind, TextBundle, Topic};
use crate::platform::browser;
use crate::platform::loader::use_text_bundles;
use crate::platform::navigation::{Link, Location, use_site};
use crate::platform::query::{self, QueryParams, QueryWarning};
use crate::platform::route::Route;
use crate::study::progress::Review;
use crate::ui::notice::query_warnings;
use crate::ui::widgets::{placeholder, select};

/// The page's query parameters.
#[derive(Debug, Clone, PartialEq)]
struct PracticeParams {
    topic: Option<&'static Topic>,
    /// Id of the card to practise exclusively, if any.
    template: Option<String>,
    seed: u64,
}

impl PracticeParams {
    fn from_query(query: &str) -> (PracticeParams, Vec<QueryWarning>) {
        let mut params = QueryParams::parse(query);
        let find = |id: &str| content::topic(id).filter(|topic| topic.is_published);
        let missing = |id: &str| format!("there is no topic `{id}`; these are questions of all");
        let topic = params.take_known("topic", find, missing);
        let known = |id: &str| content::topic_of_card(id).map(|_| id.to_owned());
        let template =
            params.take_known("template", known, |id| format!("there is no card `{id}`; this is a question of all"));
        let seed = params.take("seed", 1, |text| {
            text.parse().map_err(|_| format!("a seed is a whole number such as 7, not `{}`", query::truncate(text)))
        });
        (PracticeParams { topic, template, seed }, params.finish(&["topic", "template", "seed"]))
    }

    fn query(&self) -> String {
        let topic = self.topic.map(|topic| ("topic", topic.id.to_owned()));
        let template = self.template.clone().map(|id| ("template", id));
        let seed = [("seed", self.seed.to_string())];
        query::write(&topic.into_iter().chain(template).chain(seed).collect::<Vec<_>>())
    }

    /// Returns the topics that questions may come from.
    fn topics(&self) -> Vec<&'static Topic> {
        let template_topic = self.template.as_deref().and_then(content::topic_of_card);
        match template_topic.or(self.topic) {
            Some(topic) => vec![topic],
            None => content::published_topics().collect(),
        }
    }

    /// Picks the numeric card for this seed from the loaded topics. Returns `None` if they have no numeric card.
    fn card(&self) -> Option<&'static Card> {
        let texts = self.topics().into_iter().filter_map(|topic| TextBundle::Cards(topic).texts());
        let templates = texts.flat_map(|texts| &texts.cards).filter(|card| matches!(card.kind, CardKind::Numeric(_)));
        let templates: Vec<&Card> = templates.collect();
        if let Some(id) = &self.template {
            return templates.into_iter().find(|card| card.id == *id);
        }
        let mut rng = prng::stream(self.seed, "practice", self.topic.map_or("", |topic| topic.id));
        let at = prng::uniform_53(&mut rng) % (templates.len() as u64).max(1);
        templates.get(at as usize).copied()
    }
}

#[component]
pub fn PracticePage() -> Html {
    let site = use_site();
    let (params, warnings) = PracticeParams::from_query(&site.location.query);
    let loading = use_text_bundles(params.topics().into_iter().map(TextBundle::Cards).collect());
    let score = use_state(|| (0_u32, 0_u32));
    let query = params.query();
    let is_loaded = params.topics().into_iter().all(|topic| TextBundle::Cards(topic).texts().is_some());
    // The cards of all topics are too many to prerender.
    let card = if is_loaded && !content::is_prerendering() { params.card() } else { None };
    let navigate = {
        let navigate = site.push_in_page.clone();
        move |params: &PracticeParams| navigate.emit(Location { route: Route::Practice, query: params.query() })
    };
    // Move focus to the question after navigating, but not on the first one.
    let previous_query = use_mut_ref(|| query.clone());
    use_effect_with(query.clone(), move |query| {
        if previous_query.replace(query.clone()) != *query {
            browser::focus_and_scroll_up(".prompt");
        }
    });
    let next = {
        let (navigate, params) =
            (navigate.clone(), PracticeParams { seed: params.seed.wrapping_add(1), ..params.clone() });
        Callback::from(move |()| navigate(&params))
    };
    let (n_right, n) = *score;
    let on_marked = Callback::from(move |review: Review| score.set((n_right + u32::from(review.is_right()), n + 1)));
    let buttons = {
        let (toggle, onclick) = (template_toggle(card, &params, navigate.clone()), next.reform(|_: MouseEvent| ()));
        Callback::from(move |is_finished: bool| {
            html! {
                <>
                    { toggle.clone() }
                    <button type="button" class={classes!(is_finished.then_some("primary"))} onclick={onclick.clone()}>
                        { "Next question" }
                    </button>
                </>
            }
        })
    };
    let title = html! { <h1 tabindex="-1">{ Route::Practice.title() }</h1> };
    let tally = if n > 0 { format!("{n_right} of {n} correct") } else { String::new() };
    html! {
        <div class="page card-set">
            { set_header(title, tally, &[], topic_select(params.clone(), navigate)) }
            { query_warnings(&warnings) }
            <div>
                if let Some(card) = card {
                    <CardView key={query.clone()} {card} mode={CardMode::Practice} seed={params.seed} {on_marked} {buttons}
                        position={content::topic_of_card(&card.id).map_or("", |topic| topic.title)} />
                } else if is_loaded && !content::is_prerendering() {
                    <p>{ "This topic has no calculations. Choose another topic." }</p>
                } else {
                    { loading.view() }
                }
            </div>
            <p class="study-more">
                { "Everyone who opens the address above gets the same question. " }
                <Link to={Route::Study}>{ "Study the cards that are due" }</Link>
            </p>
        </div>
    }
}

fn topic_select(params: PracticeParams, navigate: impl Fn(&PracticeParams) + 'static) -> Html {
    let all = std::iter::once((String::new(), "All topics".to_owned()));
    let options =
        all.chain(crate::platform::course_path::topics().map(|topic| (topic.id.to_owned(), topic.title.to_owned())));
    let topic = params.topic.map_or("", |topic| topic.id);
    let on_select = Callback::from(move |id: String| {
        navigate(&PracticeParams { topic: content::topic(&id), template: None, ..params });
    });
    select("Topic", options.collect(), topic, on_select)
}

/// Renders the button that toggles between practising only this template and all questions.
fn template_toggle(
    card: Option<&'static Card>,
    params: &PracticeParams,
    navigate: impl Fn(&PracticeParams) + 'static,
) -> Html {
    let Some(card) = card else { return placeholder() };
    let (template, text) = match params.template {
        Some(_) => (None, "Other questions too"),
        None => (Some(card.id.clone()), "Only this question, other numbers"),
    };
    let seed = params.seed.wrapping_add(u64::from(template.is_some()));
    let params = PracticeParams { template, seed, ..params.clone() };
    let onclick = Callback::from(move |_: MouseEvent| navigate(&params));
    html! { <button type="button" {onclick}>{ text }</button> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn query_round_trips_and_reports_invalid_values() {
        let (params, warnings) = PracticeParams::from_query("topic=reliability&seed=7");
        assert_eq!((params.query().as_str(), warnings.len()), ("topic=reliability&seed=7", 0));
        let (params, warnings) = PracticeParams::from_query("topic=none&template=none&seed=many&colour=red");
        assert_eq!((params.query().as_str(), warnings.len()), ("seed=1", 4));
    }

    #[test]
    fn seed_determines_the_card_and_seeds_cover_all_cards() {
        let all = PracticeParams { topic: None, template: None, seed: 0 };
        let card = |seed| PracticeParams { seed, ..all.clone() }.card().map(|card| card.id.as_str());
        let picked: std::collections::BTreeSet<&str> = (0..2_000).filter_map(card).collect();
        let n_templates = content::published_topics().filter_map(|topic| TextBundle::Cards(topic).texts());
        let n_templates = n_templates.flat_map(|texts| &texts.cards);
        let n_templates = n_templates.filter(|card| matches!(card.kind, CardKind::Numeric(_))).count();
        assert_eq!((picked.len(), card(7)), (n_templates, card(7)));
        for id in picked {
            let one = PracticeParams { template: Some(id.to_owned()), ..all.clone() };
            assert_eq!(one.card().map(|card| card.id.as_str()), Some(id));
        }
    }
}
