//! The 404 page: shows the requested path and links to all topics and labs.

use faultline_platform::content;
use faultline_platform::navigation::Link;
use faultline_platform::query::truncate;
use faultline_platform::route::Route;
use yew::prelude::*;

/// Renders the 404 page for `path`.
pub fn not_found(path: &str) -> Html {
    html! {
        <div class="page">
            <h1 tabindex="-1">{ "There is no page at this address" }</h1>
            <p class="lead">
                { "The link may be mistyped, or the page has moved. " }
                <code>{ truncate(path) }</code>
            </p>
            <p>{ "Try one of these pages:" }</p>
            <ul>
                <li><Link to={Route::Course}>{ "The whole course" }</Link></li>
                { for content::published_topics().map(|topic| html! {
                    <li key={topic.id}><Link to={Route::Topic(topic)}>{ topic.title }</Link></li>
                }) }
                { for content::LABS.iter().map(|lab| html! {
                    <li key={lab.id}><Link to={Route::Lab(lab)}>{ format!("{} lab", lab.title) }</Link></li>
                }) }
                <li><Link to={Route::Search}>{ "Search everything" }</Link></li>
            </ul>
        </div>
    }
}
