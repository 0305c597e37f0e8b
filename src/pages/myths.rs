//! The myths page: common misconceptions, each with its correction and a link to a run that demonstrates it.
//!
//! The query string can select one (`?doubt=same-client-same-server`), so that cards can link to it.

use yew::prelude::*;

use crate::content::{self, Doubt, Texts, Topic};
use crate::platform::browser;
use crate::platform::navigation::{Link, use_site};
use crate::platform::query::{Fields, Note};
use crate::platform::route::Route;
use crate::ui::evidence_link::evidence_link;
use crate::ui::notice::link_notes;
use crate::ui::rich_text::{definitions, rich_text};

#[derive(Properties, PartialEq)]
pub struct DoubtsProps {
    pub texts: &'static Texts,
}

#[component]
pub fn Doubts(props: &DoubtsProps) -> Html {
    let site = use_site();
    let doubts = &props.texts.doubts;
    let (asked, notes) = asked_doubt(&site.location.query, doubts);
    use_effect_with(asked, |asked| {
        if asked.is_some() {
            browser::scroll_to_asked();
        }
    });
    let n_run = doubts.iter().filter(|doubt| doubt.evidence.is_some()).count();
    let section = |topic: &'static Topic| {
        let own: Vec<&'static Doubt> = doubts.iter().filter(|doubt| doubt.topic == topic.id).collect();
        html! {
            <section key={topic.id} hidden={own.is_empty()}>
                <h2>
                    if topic.is_open {
                        <Link to={Route::Topic(topic)}>{ topic.title }</Link>
                    } else {
                        { topic.title }
                    }
                </h2>
                { for own.into_iter().map(|each| doubt(each, asked == Some(each.id.as_str()))) }
            </section>
        }
    };
    html! {
        <div class="page doubts-page">
            <h1 tabindex="-1">{ "Common myths" }</h1>
            { link_notes(&notes) }
            <p class="lead">
                { format!("{} things that many people say about distributed systems, and what is true. ", doubts.len()) }
                { format!("You can watch {n_run} of them fail in a lab.") }
            </p>
            { for content::TOPICS.iter().map(section) }
            { definitions(doubts.iter().map(|doubt| doubt.holds.as_slice())) }
        </div>
    }
}

/// Returns the myth named by the query, and any query warnings.
fn asked_doubt(query: &str, doubts: &'static [Doubt]) -> (Option<&'static str>, Vec<Note>) {
    let mut fields = Fields::parse(query);
    let find = |id: &str| doubts.iter().map(|doubt| doubt.id.as_str()).find(|known| *known == id);
    let asked = fields.take_known("doubt", find, |id| format!("there is no statement `{id}` here"));
    (asked, fields.finish(&["doubt"]))
}

/// Renders a myth and its correction.
pub fn doubt(doubt: &'static Doubt, is_asked: bool) -> Html {
    html! {
        <dl key={doubt.id.clone()} id={doubt.id.clone()} class={if is_asked { "doubt here" } else { "doubt" }}
            data-asked={is_asked.then_some("")}>
            <div class="says">
                <dt>{ "You may have heard" }</dt>
                <dd>{ &doubt.says }{ " " }<cite>{ &doubt.source }</cite></dd>
            </div>
            <div class="holds">
                <dt>{ "In fact" }</dt>
                <dd>{ rich_text(&doubt.holds) }{ evidence_link(doubt.evidence.as_ref()) }</dd>
            </div>
        </dl>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::Pack;
    use crate::platform::route::doubt_query;

    #[test]
    fn a_link_finds_its_doubt_and_one_to_none_is_named() {
        let doubts = &Pack::Doubts.texts().expect("natively there").doubts;
        let id = doubts[1].id.as_str();
        assert_eq!(asked_doubt(&doubt_query(id), doubts), (Some(id), vec![]));
        let (asked, notes) = asked_doubt("doubt=nonsense", doubts);
        assert_eq!((asked, notes.len()), (None, 1));
    }

    #[test]
    fn every_doubt_stands_under_a_topic() {
        for doubt in &Pack::Doubts.texts().expect("natively there").doubts {
            assert!(content::topic(&doubt.topic).is_some(), "{}", doubt.id);
        }
    }
}
