//! The site's logo.

use yew::prelude::*;

/// Renders the logo, which is decorative. Its colours come from an ancestor with the class `brand`.
pub fn logo() -> Html {
    html! {
        <svg viewBox="0 0 30 30" width="30" height="30" aria-hidden="true">
            <path class="brand-layers" d="M3 9H10.5M3 16H9M3 23H7.5M21 7H27M19.5 14H27M18 21H27" />
            <path class="brand-fault" d="M18 3 12 27" />
        </svg>
    }
}
