//! The myths page: common misconceptions, each with its correction and a link to a run that demonstrates it.
//!
//! No menu lists it, because each lesson has its myths. Cards link to one with `?doubt=same-client-same-server`.

use faultline_platform::browser;
use faultline_platform::content::{self, Myth, Texts, Topic};
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::query::{QueryParams, QueryWarning};
use faultline_platform::route::Route;
use faultline_ui::evidence_link::evidence_link;
use faultline_ui::notice::query_warnings;
use faultline_ui::rich_text::{definitions, rich_text};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct MythsProps {
    pub texts: &'static Texts,
}

#[component]
pub fn MythsPage(props: &MythsProps) -> Html {
    let site = use_site();
    let myths = &props.texts.myths;
    let (requested, warnings) = myth_from_query(&site.location.query, myths);
    use_effect_with(requested, |requested| {
        if requested.is_some() {
            browser::scroll_to_target();
        }
    });

    let common = || myths.iter().filter(|myth| !myth.is_erratum);
    let n_common = common().count();
    let n_with_evidence = common().filter(|myth| myth.evidence.is_some()).count();

    html! {
        <div class="page doubts-page">
            <h1 tabindex="-1">{ "Common myths" }</h1>
            { query_warnings(&warnings) }
            <p class="lead">
                { format!("{n_common} things that many people say about distributed systems, and what is true. ") }
                { format!("You can watch {n_with_evidence} of them fail in a lab.") }
            </p>
            { for content::TOPICS.iter().map(|topic| topic_section(topic, myths, requested)) }
            { definitions(myths.iter().map(|myth| myth.correction.as_slice())) }
        </div>
    }
}

fn topic_section(topic: &'static Topic, myths: &'static [Myth], requested: Option<&str>) -> Html {
    let in_topic: Vec<&'static Myth> = myths.iter().filter(|myth| myth.topic == topic.id).collect();
    html! {
        <section key={topic.id} hidden={in_topic.is_empty()}>
            <h2>
                if topic.is_published {
                    <Link to={Route::Topic(topic)}>{ topic.title }</Link>
                } else {
                    { topic.title }
                }
            </h2>
            { for in_topic.into_iter().map(|myth| myth_view(myth, requested == Some(myth.id.as_str()))) }
        </section>
    }
}

/// Returns the myth named by the query, and any query warnings.
fn myth_from_query(query: &str, myths: &'static [Myth]) -> (Option<&'static str>, Vec<QueryWarning>) {
    let mut params = QueryParams::parse(query);
    let find = |id: &str| myths.iter().map(|myth| myth.id.as_str()).find(|known| *known == id);
    let requested = params.take_known("doubt", find, |id| format!("there is no statement `{id}` here"));
    (requested, params.finish(&["doubt"]))
}

/// Renders a myth and its correction.
pub fn myth_view(myth: &'static Myth, is_requested: bool) -> Html {
    if myth.is_erratum {
        return footnote(myth, is_requested);
    }
    html! {
        <dl key={myth.id.clone()} id={myth.id.clone()} class={if is_requested { "doubt here" } else { "doubt" }}
            data-asked={is_requested.then_some("")}>
            <div class="says">
                <dt>{ "You may have heard" }</dt>
                <dd>{ &myth.claim }</dd>
            </div>
            <div class="holds">
                <dt>{ "In fact" }</dt>
                <dd>{ rich_text(&myth.correction) }{ evidence_link(myth.evidence.as_ref()) }</dd>
            </div>
        </dl>
    }
}

fn footnote(erratum: &'static Myth, is_requested: bool) -> Html {
    html! {
        <div key={erratum.id.clone()} id={erratum.id.clone()} class={classes!("erratum", is_requested.then_some("here"))}
            data-asked={is_requested.then_some("")}>
            <p>{ format!("Erratum. Some notes say: “{}” ", erratum.claim) }{ rich_text(&erratum.correction) }</p>
            { evidence_link(erratum.evidence.as_ref()) }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use faultline_platform::content::TextBundle;
    use faultline_platform::route::myth_query;

    use super::*;

    #[test]
    fn query_selects_a_myth_or_warns_about_an_unknown_id() {
        let myths = &TextBundle::Myths.texts().expect("always loaded in native builds").myths;
        let id = myths[1].id.as_str();
        assert_eq!(myth_from_query(&myth_query(id), myths), (Some(id), vec![]));
        let (requested, warnings) = myth_from_query("doubt=nonsense", myths);
        assert_eq!((requested, warnings.len()), (None, 1));
    }

    #[test]
    fn every_myth_belongs_to_a_topic() {
        for myth in &TextBundle::Myths.texts().expect("always loaded in native builds").myths {
            assert!(content::topic(&myth.topic).is_some(), "{}", myth.id);
        }
    }
}
