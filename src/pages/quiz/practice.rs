//! Problems: rounds of generated calculations, with the working.
//!
//! The query determines the question (`?topic=quorums&template=…&seed=7`), so everyone who opens a URL gets the same
//! one. The next question uses the next seed, and `from` is the first seed of the round. A visit without a seed draws
//! one, for the topics that the student is studying. The answers do not affect spaced repetition.

use faultline_model::units::prng;
use faultline_platform::browser;
use faultline_platform::content::{self, Card, CardKind, TextBundle, Topic};
use faultline_platform::loader::use_text_bundles;
use faultline_platform::navigation::{Link, Location, Site, use_site};
use faultline_platform::query::{self, QueryParams, QueryWarning};
use faultline_platform::query_values::parse_seed;
use faultline_platform::route::{PLAN_QUERY, Route};
use faultline_study::exam::{edition_param, take_edition, take_topics};
use faultline_study::round::ROUND_LENGTH;
use faultline_ui::notice::query_warnings;
use rand::seq::SliceRandom;
use yew::prelude::*;

use super::card_view::top_bar;
use super::cards::{Ending, RoundHandle, RoundKind, RoundPlayer, SUMMARY, use_round};
use super::due::use_study_scope;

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
        let from = params.take("from", seed, parse_seed);
        let is_in_round = seed.wrapping_sub(from) < ROUND_LENGTH as u64;
        let from = if is_in_round { from } else { seed };
        let is_summary = params.take_text("page").as_deref() == Some(SUMMARY);
        let at = if is_summary { None } else { Some(seed.wrapping_sub(from) as usize) };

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
        let mut templates = self.templates()?;
        if self.topics.is_empty() {
            let seeds = (0..ROUND_LENGTH as u64).map(|at| self.from.wrapping_add(at));
            return Some(seeds.filter_map(|seed| self.pick(&templates, seed)).collect());
        }

        templates.shuffle(&mut prng::stream(self.from, "problems", ""));
        Some(templates.into_iter().cycle().take(ROUND_LENGTH).collect())
    }

    /// Lists the calculations that may be asked, once their topics have loaded.
    fn templates(&self) -> Option<Vec<&'static Card>> {
        let texts: Vec<_> =
            self.sources().into_iter().map(|topic| TextBundle::Cards(topic).texts()).collect::<Option<_>>()?;
        let cards = texts.iter().flat_map(|texts| &texts.cards);
        let numeric = cards.filter(|card| matches!(card.kind, CardKind::Numeric(_)));
        let wanted = numeric.filter(|card| match &self.template {
            Some(id) => card.id == *id,
            None => content::is_in_edition(card, self.edition),
        });
        Some(wanted.collect())
    }

    /// Picks the calculation of one seed.
    fn pick(&self, templates: &[&'static Card], seed: u64) -> Option<&'static Card> {
        let mut rng = prng::stream(seed, "practice", self.topic.map_or("", |topic| topic.id));
        let index = prng::uniform_53(&mut rng) % (templates.len() as u64).max(1);
        templates.get(index as usize).copied()
    }
}

/// A round of calculations, whose numbers follow from the seed in the query.
#[component]
pub fn PracticePage() -> Html {
    let site = use_site();
    let scope = use_study_scope();
    let (mut params, has_seed, warnings) = PracticeParams::from_query(&site.location.query, &scope.all_topics);
    // The cards of all topics are too many to prerender.
    let is_ready = scope.is_loaded && !content::is_prerendering();

    // The key makes each navigation draw a new seed.
    let random_seed =
        *use_memo((has_seed, site.navigation_id), |_| browser::IS_BROWSER.then(browser::new_seed).flatten());
    if !has_seed {
        params.from = random_seed.unwrap_or(params.from);
        if params.topic.is_none() && params.template.is_none() && params.topics.is_empty() {
            params.topics = scope.exam_topics();
        }
    }

    // The address gets the seed, so that a reload or a copied link asks the same. Its warnings must stay visible.
    let seeded_query = (is_ready && !has_seed && warnings.is_empty()).then(|| params.query());
    let replace_query = site.replace_query.clone();
    use_effect_with(seeded_query, move |query| {
        if let Some(query) = query {
            replace_query.emit(query.clone());
        }
    });

    let sources = if is_ready { params.sources() } else { Vec::new() };
    let loading = use_text_bundles(sources.into_iter().map(TextBundle::Cards).collect());
    // All positions in a round share its key.
    let round_key = format!("practice/?{}", PracticeParams { at: Some(0), ..params.clone() }.query());
    // The parameters always hold a position, so a finished round is shown again.
    let names_position = true;
    let handle = use_round(round_key, names_position, || {
        let cards = if is_ready { params.cards() } else { None };
        Some(cards?.iter().map(|card| card.id.clone()).collect())
    });

    let notices = query_warnings(if is_ready { &warnings } else { &[] });
    match handle {
        None => without_round(notices, loading.view()),
        Some(handle) if handle.round.cards.is_empty() => without_round(notices, no_calculations()),
        Some(handle) => round(&site, params, handle, notices),
    }
}

fn round(site: &Site, params: PracticeParams, handle: RoundHandle, notices: Html) -> Html {
    let navigate =
        site.push_in_page.reform(|params: PracticeParams| Location { route: Route::Practice, query: params.query() });
    let button = |class: &'static str, name: &'static str, to: PracticeParams| {
        let onclick = navigate.reform(move |_: MouseEvent| to.clone());
        html! { <button type="button" {class} {onclick}>{ name }</button> }
    };

    let tools = if params.template.is_some() {
        button("plain", "Mix the problems again", PracticeParams { template: None, ..params.next_round() })
    } else if let Some(at) = params.at {
        let template = Some(handle.round.cards[at].clone());
        button("plain", "More like this one", PracticeParams { template, ..params.next_round() })
    } else {
        Html::default()
    };
    let next = button("primary", "Ten more problems", params.next_round());
    let ending = Ending { next: Some((next, "The same kinds, with new numbers".to_owned())), ..Ending::default() };

    let title = Route::Practice.title();
    let kind = RoundKind::Problems(params.from);
    let at = params.at;
    let on_move = navigate.reform(move |at| PracticeParams { at, ..params.clone() });
    html! { <RoundPlayer {title} {kind} {handle} {at} {on_move} {tools} {notices} {ending} /> }
}

fn without_round(notices: Html, body: Html) -> Html {
    html! { <div class="page card-set">{ top_bar(&Route::Practice.title(), Html::default()) }{ notices }{ body }</div> }
}

fn no_calculations() -> Html {
    html! { <p>{ "These topics have no calculations. " }<Link to={Route::Quiz} query={PLAN_QUERY}>{ "Choose other topics" }</Link></p> }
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
