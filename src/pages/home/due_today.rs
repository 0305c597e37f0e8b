//! The link to today's cards in the Continue bar. It needs the scheduler, so the home page lazy-loads it.

use yew::prelude::*;

use crate::pages::quiz::due::use_study_scope;
use crate::platform::browser;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::study::progress::use_progress;
use crate::ui::format::pluralise;
use crate::ui::lazy::lazy_view;
use crate::ui::widgets::dynamic_text;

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
