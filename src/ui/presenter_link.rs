//! Links into presenter mode, which the `present` parameter of a lab's URL turns on.
//!
//! ```text
//! labs/quorum/?present=3               step 3 of the lab's story
//! labs/quorum/?r=1&do=…&present=on     a custom run
//! labs/quorum/?r=1&do=…&present=What+will+Ben+get%3F    a custom run with a question for the audience
//! labs/quorum/?present=some-name       one of the lab's predictions or goals
//! ```

use yew::prelude::*;

use crate::platform::browser;
use crate::platform::navigation::{Location, Site};
use crate::platform::route::Route;

/// The parameter's name.
pub const KEY: &str = "present";
/// Its value for a run without a question or name.
pub const ON: &str = "on";
/// The button label.
pub const PRESENT: &str = "Present";

/// Returns a callback that opens a lab in presenter mode. `query` is evaluated on click.
pub fn present_callback(site: &Site, lab: &'static str, query: impl Fn() -> String + 'static) -> Callback<MouseEvent> {
    let go = site.push_in_page.clone();
    Callback::from(move |_: MouseEvent| {
        // Browsers allow full screen only in response to a user gesture.
        browser::set_fullscreen(true);
        go.emit(Location { route: Route::lab(lab), query: format!("{}&{KEY}={ON}", query()) });
    })
}
