//! The Teach page, an overview of the tools for teachers.

mod byline;
pub mod class_results;
mod class_tables;
pub mod decks;
pub mod embed_builder;
pub mod embed_snippet;
pub mod embedding;
mod lecture;
pub mod own;
pub mod own_course;
mod own_stories;
mod own_work;
pub mod package_maker;
pub mod packages;
pub mod share;
mod story_editor;
mod tools;
pub mod work_backup;

use faultline_platform::navigation::{Link, use_site};
use faultline_platform::route::Route;
use yew::prelude::*;

use self::lecture::LecturePicker;

#[component]
pub fn TeachersPage() -> Html {
    let site = use_site();
    let root = site.href(&Route::Home, "");
    // The page is also the background of `embed/`.
    let title = if site.location.route == Route::Teachers { "Teach".to_owned() } else { site.location.route.title() };
    html! {
        <div class="page teach">
            <header class="page-intro">
                <h1 tabindex="-1">{ title }</h1>
                <p>{ "Show it in a lecture, set it as homework, check what stuck. It’s free, and nobody needs an account." }</p>
            </header>
            <LecturePicker />
            { tools::tools(&root) }
            { terms(&root) }
        </div>
    }
}

/// Renders the statements on licences, privacy, accessibility and browsers.
fn terms(root: &str) -> Html {
    html! {
        <section class="teaching-terms" id="terms" aria-label="Licence, privacy, accessibility and browsers">
            <p>
                <strong>{ "Licence: MIT" }</strong>
                { " You may use, change and print the text, pictures and code, in your own slides too. The libraries and \
                   fonts have " }
                <a href={format!("{root}LICENSE.txt")}>{ "their own licences" }</a>{ "." }
            </p>
            <p>
                <strong>{ "No accounts, cookies or tracking" }</strong>
                { " Answers and decks stay in the student’s browser, and pages load nothing from other hosts. Like any web \
                   server, this site’s host may log the addresses that request pages." }
            </p>
            <p>
                <strong>{ "We aim for WCAG 2.2 AA" }</strong>
                { " Labs work by keyboard, and nothing moves by itself when reduced motion is on. Some pictures are \
                   described only briefly. The " }
                <Link to={Route::Accessibility}>{ "accessibility statement" }</Link>{ " lists the known gaps." }
            </p>
            <p>
                <strong>{ "Browsers" }</strong>
                { " Labs and cards need Safari or iOS 16.4, Firefox 121 or Chrome 111, or a later version." }
            </p>
        </section>
    }
}
