//! The `present` URL parameter, which selects presenter mode, and the buttons that set it.
//!
//! ```text
//! labs/quorum/?present=3               step 3 of the lab's story
//! labs/quorum/?r=1&do=…&present=on     a custom run
//! labs/quorum/?r=1&do=…&present=What+will+Ben+get%3F    a custom run with a question for the audience
//! labs/quorum/?…&present=some-name     one of the lab's predictions or challenges
//! ```
//!
//! No run depends on the parameter, so it is removed before the lab parses its query. It stays in the URL while
//! presenter mode is on.

use yew::prelude::*;

use super::widgets::placeholder;
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::navigation::{Location, Site};
use crate::platform::query;
use crate::platform::route::Route;

/// The parameter's name.
pub const KEY: &str = "present";
/// Its value for a run without a question or name.
pub const ON: &str = "on";
/// The button label.
pub const PRESENT: &str = "Present";

/// Splits a query into the lab's own query and the value of `present`.
pub fn split(query: &str) -> (String, Option<String>) {
    let is_own = |pair: &&str| pair.split('=').next() != Some(KEY);
    let (lab_query, slide): (Vec<&str>, Vec<&str>) = query.split('&').filter(|pair| !pair.is_empty()).partition(is_own);
    let slide = slide.first().and_then(|pair| query::QueryParams::parse(pair).take_text(KEY));
    (lab_query.join("&"), slide.map(|text| if text.is_empty() { ON.to_owned() } else { text }))
}

/// Returns the query with `present` set to `slide`, or removed.
pub fn with_slide(query: &str, slide: Option<&str>) -> String {
    let (lab_query, _) = split(query);
    let pair = slide.map(|slide| query::write(&[(KEY, slide.to_owned())]));
    [lab_query].into_iter().chain(pair).filter(|part| !part.is_empty()).collect::<Vec<_>>().join("&")
}

/// Returns the value of `present` if the page is a lab in presenter mode.
pub fn current_slide(site: &Site) -> Option<String> {
    match site.location.route {
        Route::Lab(_) => split(&site.location.query).1,
        _ => None,
    }
}

/// Changes the presented slide, or leaves presenter mode with `None`.
pub fn set_slide(site: &Site, slide: Option<&str>) {
    site.replace_query.emit(with_slide(&site.location.query, slide));
}

/// Returns a callback that opens a lab in presenter mode. `query` is evaluated on click.
pub fn present_callback(
    site: &Site,
    lab: &'static str,
    query: impl Fn() -> String + 'static,
    slide: &'static str,
) -> Callback<MouseEvent> {
    let go = site.push_in_page.clone();
    Callback::from(move |_: MouseEvent| {
        // Browsers allow full screen only in response to a user gesture.
        browser::set_fullscreen(true);
        go.emit(Location { route: Route::lab(lab), query: with_slide(&query(), Some(slide)) });
    })
}

/// Renders the Present button. Embedded labs have none, because the host page controls the screen.
pub fn present_button(onclick: Callback<MouseEvent>) -> Html {
    if embed::is_embedded() {
        return placeholder();
    }
    html! { <button type="button" class="plain" {onclick}>{ PRESENT }</button> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn split_removes_the_parameter_from_the_query() {
        let check = |query: &str, lab_query: &str, slide: Option<&str>| {
            assert_eq!(split(query), (lab_query.to_owned(), slide.map(str::to_owned)), "{query}");
        };
        check("", "", None);
        check("present=3", "", Some("3"));
        check("r=1&present=on&w=2", "r=1&w=2", Some("on"));
        check("r=1&present=&presents=1", "r=1&presents=1", Some("on"));
        check("present=What+will+Ben+get%3F", "", Some("What will Ben get?"));
        check("present=1&present=2", "", Some("1"));
    }

    #[test]
    fn with_slide_sets_replaces_and_removes_the_parameter() {
        assert_eq!(with_slide("r=1", Some("a & b")), "r=1&present=a+%26+b");
        assert_eq!(with_slide("r=1&present=2", Some("3")), "r=1&present=3");
        assert_eq!(with_slide("present=2", None), "");
    }

    proptest! {
        #[test]
        fn any_question_round_trips(lab_query in "[a-z]{1,3}=[a-z0-9+]{0,5}", text in "\\PC{1,40}") {
            prop_assert_eq!(split(&with_slide(&lab_query, Some(&text))), (lab_query, Some(text)));
        }
    }
}
