//! The glossary: every term with its definition, under an A–Z index.

use faultline_platform::browser;
use faultline_platform::content::{self, Term};
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::query::{QueryParams, QueryWarning};
use faultline_platform::route::Route;
use faultline_ui::notice::query_warnings;
use faultline_ui::rich_text::definition;
use yew::prelude::*;

use super::QUERY_KEY;

#[component]
pub fn Glossary() -> Html {
    let site = use_site();
    let terms = content::terms();
    let (requested, warnings) = term_from_query(&site.location.query, terms);
    use_effect_with(requested, |requested| {
        if requested.is_some() {
            browser::scroll_to_target();
        }
    });

    let groups = || terms.chunk_by(|a, b| initial(a) == initial(b));
    html! {
        <div class="glossary">
            { query_warnings(&warnings) }
            <nav aria-label="Terms from A to Z">{ for groups().map(letter_link) }</nav>
            { for groups().map(|group| letter_section(group, requested)) }
        </div>
    }
}

fn letter_link(group: &[Term]) -> Html {
    let letter = initial(&group[0]);
    html! { <a href={format!("#letter-{letter}")}>{ letter }</a> }
}

fn letter_section(group: &'static [Term], requested: Option<&str>) -> Html {
    let letter = initial(&group[0]);
    html! {
        <section id={format!("letter-{letter}")}>
            <h2>{ letter }</h2>
            <dl>{ for group.iter().map(|each| term(each, requested == Some(each.id.as_str()))) }</dl>
        </section>
    }
}

fn initial(term: &Term) -> char {
    term.title.chars().next().unwrap_or_default().to_ascii_uppercase()
}

/// Returns the term named by the query, and any query warnings.
fn term_from_query(query: &str, terms: &'static [Term]) -> (Option<&'static str>, Vec<QueryWarning>) {
    let mut params = QueryParams::parse(query);
    params.take_text(QUERY_KEY);
    let find = |id: &str| terms.iter().map(|term| term.id.as_str()).find(|known| *known == id);
    let requested = params.take_known("term", find, |id| format!("the glossary has no `{id}`"));
    (requested, params.finish(&["term"]))
}

fn term(term: &'static Term, is_requested: bool) -> Html {
    let topics = term.topics.iter().filter_map(|id| content::topic(id)).filter(|topic| topic.is_published);
    html! {
        <div key={term.id.clone()} id={term.id.clone()} class={is_requested.then_some("here")}
            data-asked={is_requested.then_some("")}>
            <dt>{ &term.title }<span class="also">{ term.synonyms.join(", ") }</span></dt>
            <dd>
                { definition(&term.definition) }
                <span class="meta">
                    { for topics.map(|topic| html! {
                        <Link key={topic.id} to={Route::Topic(topic)}>{ topic.title }</Link>
                    }) }
                    <cite>{ term.source.clone().unwrap_or_default() }</cite>
                </span>
            </dd>
        </div>
    }
}
