//! Problems: rounds of generated calculations, with the working.
//!
//! The query determines the question (`?topic=quorums&template=…&seed=7`), so everyone who opens a URL gets the same
//! one. The next question uses the next seed, and `from` is the first seed of the round. A visit without a seed draws
//! one, for the topics that the student is studying. The answers do not affect spaced repetition.

use faultline_model::prng;
use rand::seq::SliceRandom;
use yew::prelude::*;

use super::cards::{Ending, RoundKind, RoundPlayer, SUMMARY, use_round};
use super::due::use_study_scope;
use crate::content::{self, Card, CardKind, TextBundle, Topic};
use crate::platform::browser;
use crate::platform::loader::use_text_bundles;
use crate::platform::navigation::{Link, Location, use_site};
use crate::platform::query::{self, QueryParams, QueryWarning};
use crate::platform::query_values::parse_seed;
use crate::platform::route::Route;
use crate::study::exam::{edition_param, take_edition, take_topics};
use crate::study::round::ROUND_LENGTH;
use crate::ui::notice::query_warnings;

/// The page's query parameters.
#[derive(Debug, Clone, PartialEq)]
struct PracticeParams {
    /// The only topic, from which each seed picks a calculation by itself.
    topic: Option<&'static Topic>,
    /// The topics of a round that repeats no calculation before it has asked them all.
    topics: Vec<&'static Topic>,
    /// Id of the card to practise exclusively, if any.
    template: Option<String>,
    edition: u8,
    /// The first seed of the round.
    from: u64,
    /// The position in the round, or `None` for its summary.
    at: Option<usize>,
}

impl PracticeParams {
    /// Parses a query. Also returns whether it has a seed.
    fn from_query(query: &str, all_topics: &[&'static Topic]) -> (PracticeParams, bool, Vec<QueryWarning>) {
        let mut params = QueryParams::parse(query);
        let has_seed = QueryParams::parse(query).take_text("seed").is_some();
        let find = |id: &str| content::topic(id).filter(|topic| topic.is_published);
        let topic = params.take_known("topic", find, |id| format!("there is no topic `{id}`; it was left out"));
        let topics = take_topics(&mut params, all_topics, &[]);
        let known = |id: &str| content::topic_of_card(id).map(|_| id.to_owned());
        let template = params.take_known("template", known, |id| format!("there is no card `{id}`; it was left out"));
        let seed = params.take("seed", 1, parse_seed);
        let from =
            Some(params.take("from", seed, parse_seed)).filter(|from| seed.wrapping_sub(*from) < ROUND_LENGTH as u64);
        let from = from.unwrap_or(seed);
        let at = (params.take_text("page").as_deref() != Some(SUMMARY)).then_some(seed.wrapping_sub(from) as usize);
        let edition = take_edition(&mut params, has_seed);
        let warnings = params.finish(&["topic", "topics", "template", "seed"]);
        (PracticeParams { topic, topics, template, edition, from, at }, has_seed, warnings)
    }

    fn query(&self) -> String {
        let ids: Vec<&str> = self.topics.iter().map(|topic| topic.id).collect();
        let seed = self.from.wrapping_add(self.at.unwrap_or_default() as u64);
        let pairs = [
            self.topic.map(|topic| ("topic", topic.id.to_owned())),
            (!ids.is_empty()).then(|| ("topics", ids.join(","))),
            self.template.clone().map(|id| ("template", id)),
            edition_param(self.edition),
            Some(("seed", seed.to_string())),
            (seed != self.from).then(|| ("from", self.from.to_string())),
            self.at.is_none().then(|| ("page", SUMMARY.to_owned())),
        ];
        query::write(&pairs.into_iter().flatten().collect::<Vec<_>>())
    }

    /// Returns the parameters of the round that follows.
    fn next_round(&self) -> PracticeParams {
        PracticeParams { from: self.from.wrapping_add(ROUND_LENGTH as u64), at: Some(0), ..self.clone() }
    }

    /// Returns the topics that questions may come from.
    fn sources(&self) -> Vec<&'static Topic> {
        match self.template.as_deref().and_then(content::topic_of_card).or(self.topic) {
            Some(topic) => vec![topic],
            None if self.topics.is_empty() => content::published_topics().collect(),
            None => self.topics.clone(),
        }
    }

    /// Picks the round's calculations. Returns `None` until the topics have loaded, and nothing if they have none.
    fn cards(&self) -> Option<Vec<&'static Card>> {
        let texts: Vec<_> =
            self.sources().into_iter().map(|topic| TextBundle::Cards(topic).texts()).collect::<Option<_>>()?;
        let is_wanted = |card: &&Card| {
            self.template.as_ref().map_or(content::is_in_edition(card, self.edition), |id| card.id == *id)
        };
        let numeric =
            texts.iter().flat_map(|texts| &texts.cards).filter(|card| matches!(card.kind, CardKind::Numeric(_)));
        let mut templates: Vec<&'static Card> = numeric.filter(is_wanted).collect();
        if !self.topics.is_empty() {
            templates.shuffle(&mut prng::stream(self.from, "problems", ""));
            return Some(templates.into_iter().cycle().take(ROUND_LENGTH).collect());
        }
        let pick = |at: u64| {
            let mut rng = prng::stream(self.from.wrapping_add(at), "practice", self.topic.map_or("", |topic| topic.id));
            templates.get((prng::uniform_53(&mut rng) % (templates.len() as u64).max(1)) as usize).copied()
        };
        Some((0..ROUND_LENGTH as u64).filter_map(pick).collect())
    }
}

#[component]
pub fn PracticePage() -> Html {
    let site = use_site();
    let scope = use_study_scope();
    let (mut params, has_seed, warnings) = PracticeParams::from_query(&site.location.query, &scope.all_topics);
    // The cards of all topics are too many to prerender.
    let is_ready = scope.is_loaded && !content::is_prerendering();
    let drawn = *use_memo((has_seed, site.navigation_id), |_| browser::IS_BROWSER.then(browser::new_seed).flatten());
    if !has_seed {
        params.from = drawn.unwrap_or(params.from);
        if params.topic.is_none() && params.template.is_none() && params.topics.is_empty() {
            params.topics = scope.active;
        }
    }
    {
        // The address gets the seed, so that a reload or a copied link asks the same. Its warnings must stay visible.
        let replace_query = site.replace_query.clone();
        use_effect_with((is_ready && !has_seed && warnings.is_empty()).then(|| params.query()), move |query| {
            query.iter().for_each(|query| replace_query.emit(query.clone()));
        });
    }
    let loading = use_text_bundles(if is_ready {
        params.sources().into_iter().map(TextBundle::Cards).collect()
    } else {
        Vec::new()
    });
    let key = format!("practice/?{}", PracticeParams { at: Some(0), ..params.clone() }.query());
    let draw = || Some(params.cards().filter(|_| is_ready)?.iter().map(|card| card.id.clone()).collect());
    let handle = use_round(key, true, draw);
    let title = Route::Practice.title();
    let notices = query_warnings(if is_ready { &warnings } else { &[] });
    let Some(handle) = handle.clone().filter(|handle| !handle.round.cards.is_empty()) else {
        let none = html! {
            <p>{ "These topics have no calculations. " }<Link to={Route::Quiz}>{ "Choose other topics" }</Link></p>
        };
        let body = if handle.is_some() { none } else { loading.view() };
        return html! { <div class="page card-set"><h1 tabindex="-1">{ title }</h1>{ notices }{ body }</div> };
    };
    let navigate =
        site.push_in_page.reform(|params: PracticeParams| Location { route: Route::Practice, query: params.query() });
    let button = |class: &'static str, name: &'static str, to: PracticeParams| {
        html! { <button type="button" {class} onclick={navigate.reform(move |_: MouseEvent| to.clone())}>{ name }</button> }
    };
    let tools = match (&params.template, params.at) {
        (Some(_), _) => {
            button("plain", "Mix the problems again", PracticeParams { template: None, ..params.next_round() })
        }
        (None, Some(at)) => {
            let template = Some(handle.round.cards[at].clone());
            button("plain", "More like this one", PracticeParams { template, ..params.next_round() })
        }
        (None, None) => Html::default(),
    };
    let ending =
        Ending { next: Some(button("primary", "Ten more problems", params.next_round())), ..Ending::default() };
    let kind = RoundKind::Problems(params.from);
    let at = params.at;
    let on_move = navigate.reform(move |at| PracticeParams { at, ..params.clone() });
    html! { <RoundPlayer {title} {kind} {handle} {at} {on_move} {tools} {notices} {ending} /> }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn parse(query: &str) -> (PracticeParams, usize) {
        let (params, _, warnings) = PracticeParams::from_query(query, &content::published_topics().collect::<Vec<_>>());
        (params, warnings.len())
    }

    fn ids(query: &str) -> Vec<&'static str> {
        parse(query).0.cards().expect("always loaded in native builds").iter().map(|card| card.id.as_str()).collect()
    }

    #[test]
    fn query_round_trips_and_reports_invalid_values() {
        for query in ["topic=reliability&seed=7", "topics=quorums,cap&edition=2&seed=9&from=7", "seed=7&page=summary"] {
            let (params, n_warnings) = parse(query);
            assert_eq!((params.query().as_str(), n_warnings), (query, 0));
        }
        let (params, n_warnings) = parse("topic=none&template=none&seed=many&from=900&colour=red");
        assert_eq!((params.query().as_str(), n_warnings), ("seed=1", 4));
    }

    #[test]
    fn a_seed_determines_its_card_and_seeds_cover_all_cards() {
        assert_eq!(ids("seed=7")[1..], ids("seed=8")[..ROUND_LENGTH - 1]);
        let picked: BTreeSet<&str> = (0..200).flat_map(|round| ids(&format!("edition=2&seed={round}0"))).collect();
        let cards = content::published_topics().filter_map(|topic| TextBundle::Cards(topic).texts());
        let templates = cards.flat_map(|texts| &texts.cards).filter(|card| matches!(card.kind, CardKind::Numeric(_)));
        assert_eq!(picked.len(), templates.count());
        for id in picked {
            assert_eq!(ids(&format!("template={id}&seed=1")), [id; ROUND_LENGTH]);
        }
    }

    #[test]
    fn a_round_on_the_core_topics_repeats_nothing() {
        assert_eq!(BTreeSet::from_iter(ids("topics=reliability,quorums,cap&seed=5")).len(), ROUND_LENGTH);
    }
}
