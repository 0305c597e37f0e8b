//! The link to today's cards in the Continue bar. It needs the scheduler, so the home page lazy-loads it.

use faultline_platform::browser;
use faultline_platform::format::pluralise;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::progress::use_progress;
use faultline_ui::lazy_view;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use crate::pages::quiz::due::use_study_scope;

lazy_view! { pub static DUE_TODAY: () = quiz::due_today(render); }

fn render(_: &()) -> Html {
    html! { <DueTodayLink /> }
}

#[component]
fn DueTodayLink() -> Html {
    let handle = use_progress();
    let scope = use_study_scope();
    let now = use_state(browser::local_time);
    let text = match scope.plan(&handle.progress, *now).queue.len() {
        0 => "No more cards due today".to_owned(),
        n_cards => format!("{} due today", pluralise(n_cards, "card")),
    };
    html! { <Link to={Route::Quiz}>{ dynamic_text(text) }</Link> }
}
