//! What is shown to a lecture hall: a parameter of a lab's link, and buttons that lead there.
//!
//! ```text
//! labs/quorum/?present=3               the third step of the lab's story
//! labs/quorum/?r=1&do=…&present=on     a run of one's own
//! labs/quorum/?r=1&do=…&present=What+will+Ben+get%3F    the same with a question for the hall
//! labs/quorum/?…&present=some-name     a question or a challenge of the lab
//! ```
//!
//! The parameter is the page's and not the lab's: no run depends on it. So it is taken out of the query before the lab
//! reads it, and stands in the address for as long as the hall looks on.

use yew::prelude::*;

use super::widgets::nothing;
use crate::platform::browser;
use crate::platform::embed;
use crate::platform::navigation::{Location, Site};
use crate::platform::query;
use crate::platform::route::Route;

/// The parameter.
pub const KEY: &str = "present";
/// Its value for a run that has neither a question nor a name.
pub const ON: &str = "on";
/// What the buttons are called.
pub const PRESENT: &str = "Present";

/// A lab's own query without the parameter, and its value.
pub fn split(query: &str) -> (String, Option<String>) {
    let is_own = |pair: &&str| pair.split('=').next() != Some(KEY);
    let (own, shown): (Vec<&str>, Vec<&str>) = query.split('&').filter(|pair| !pair.is_empty()).partition(is_own);
    let shown = shown.first().and_then(|pair| query::Fields::parse(pair).take_text(KEY));
    (own.join("&"), shown.map(|text| if text.is_empty() { ON.to_owned() } else { text }))
}

/// A query with another value of the parameter, or without it.
pub fn with(query: &str, shown: Option<&str>) -> String {
    let (own, _) = split(query);
    let pair = shown.map(|shown| query::write(&[(KEY, shown.to_owned())]));
    [own].into_iter().chain(pair).filter(|part| !part.is_empty()).collect::<Vec<_>>().join("&")
}

/// What a lecture hall is shown of the lab on this page, if it looks on.
pub fn shown(site: &Site) -> Option<String> {
    match site.location.route {
        Route::Lab(_) => split(&site.location.query).1,
        _ => None,
    }
}

/// Shows something else to the hall, or no longer anything.
pub fn show(site: &Site, view: Option<&str>) {
    site.write_query.emit(with(&site.location.query, view));
}

/// What leads to a state of a lab before a lecture hall. The lab's query is made when it is asked for.
pub fn going(
    site: &Site,
    lab: &'static str,
    query: impl Fn() -> String + 'static,
    view: &'static str,
) -> Callback<MouseEvent> {
    let go = site.go_here.clone();
    Callback::from(move |_: MouseEvent| {
        // Only a press may ask for the whole screen.
        browser::fill_screen(true);
        go.emit(Location { route: Route::lab(lab), query: with(&query(), Some(view)) });
    })
}

/// A button for that. Frames have none: the page around them has the screen.
pub fn present_button(onclick: Callback<MouseEvent>) -> Html {
    if embed::is_on() {
        return nothing();
    }
    html! { <button type="button" class="plain" {onclick}>{ PRESENT }</button> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn the_parameter_is_no_part_of_the_labs_query() {
        let check = |query: &str, own: &str, shown: Option<&str>| {
            assert_eq!(split(query), (own.to_owned(), shown.map(str::to_owned)), "{query}");
        };
        check("", "", None);
        check("present=3", "", Some("3"));
        check("r=1&present=on&w=2", "r=1&w=2", Some("on"));
        check("r=1&present=&presents=1", "r=1&presents=1", Some("on"));
        check("present=What+will+Ben+get%3F", "", Some("What will Ben get?"));
        check("present=1&present=2", "", Some("1"));
    }

    #[test]
    fn a_link_is_shown_otherwise_and_no_longer() {
        assert_eq!(with("r=1", Some("a & b")), "r=1&present=a+%26+b");
        assert_eq!(with("r=1&present=2", Some("3")), "r=1&present=3");
        assert_eq!(with("present=2", None), "");
    }

    proptest! {
        #[test]
        fn every_question_survives_its_link(own in "[a-z]{1,3}=[a-z0-9+]{0,5}", text in "\\PC{1,40}") {
            prop_assert_eq!(split(&with(&own, Some(&text))), (own, Some(text)));
        }
    }
}
