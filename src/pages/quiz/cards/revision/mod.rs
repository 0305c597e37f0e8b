//! The revision sheet: one page for each of the student's topics, or with `topic=` for that one, to read or to print.

mod formulas;
mod notes;
mod page;

use faultline_platform::browser;
use faultline_platform::content::{self, TextBundle, Topic};
use faultline_platform::course_path::in_course_order;
use faultline_platform::loader::use_text_bundles;
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::query;
use faultline_platform::route::{REVISION_SHEET_QUERY, Route};
use faultline_study::progress::activity::{Kind, record, use_activity};
use faultline_study::progress::use_progress;
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::select;
use yew::prelude::*;

use self::page::topic_page;
use crate::pages::quiz::due::use_study_scope;
use crate::pages::quiz::plan::SHEET_SUBJECT;

const TOPIC_KEY: &str = "topic";

pub fn render((): &()) -> Html {
    html! { <RevisionSheet /> }
}

#[component]
fn RevisionSheet() -> Html {
    let site = use_site();
    let scope = use_study_scope();
    let progress = use_progress().progress;
    let activity = use_activity();
    use_effect_with((), |()| record(Kind::Reading, SHEET_SUBJECT, ""));

    let wanted_id = query::value_of(&site.location.query, TOPIC_KEY);
    let only = scope.all_topics.iter().copied().find(|topic| Some(topic.id) == wanted_id);
    let topics = if scope.is_loaded { only.map_or(scope.active.clone(), |topic| vec![topic]) } else { Vec::new() };

    let bundles = bundles(&topics);
    let is_ready = scope.is_loaded && bundles.iter().all(|bundle| bundle.texts().is_some());
    let loading = use_text_bundles(bundles);
    let pages = if is_ready {
        topics.iter().map(|topic| topic_page(topic, &progress, &activity)).collect()
    } else {
        loading.view()
    };

    let listed =
        in_course_order(&scope.all_topics).into_iter().map(|topic| (topic.id.to_owned(), topic.title.to_owned()));
    let options = std::iter::once((String::new(), "All your topics".to_owned())).chain(listed).collect();
    let on_select = site.replace_query.reform(|id: String| {
        query::with_value(REVISION_SHEET_QUERY, TOPIC_KEY, Some(id.as_str()).filter(|id| !id.is_empty()))
    });

    html! {
        <div class="page revision">
            <div class="sheet-tools">
                <div class="page-title"><Link to={Route::Quiz}>{ "Quiz" }</Link><h1 tabindex="-1">{ "Revision sheet" }</h1></div>
                <p>{ "One A4 page for each topic of the course." }</p>
                { select("Topic", options, only.map_or("", |topic| topic.id), on_select) }
                <button type="button" class="primary" disabled={!is_ready} onclick={|_| browser::print()}>
                    { icon(icon::PAGE) }{ "Print" }
                </button>
            </div>
            <div class="sheets">{ pages }</div>
        </div>
    }
}

/// Lists the glossary, the topics' lessons, and the files that have their cards. Some are in the file of an earlier topic.
fn bundles(topics: &[&'static Topic]) -> Vec<TextBundle> {
    let built_in = || topics.iter().copied().filter(|topic| !content::is_user_topic(topic));
    let mut bundles = vec![TextBundle::Glossary];
    bundles.extend(built_in().map(TextBundle::Concept));
    for card in built_in().flat_map(notes::studied_cards) {
        let bundle = content::topic_of_card(card).map(TextBundle::Cards);
        bundles.extend(bundle.filter(|bundle| !bundles.contains(bundle)));
    }
    bundles
}
