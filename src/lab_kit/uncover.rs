//! Keeps the story's panel off the picture on a phone.

use yew::prelude::*;

use crate::platform::{browser, embed};

#[derive(Properties, PartialEq)]
pub struct UncoverPictureProps {
    /// Whether the student is following the story.
    pub is_under_way: bool,
    /// Changes whenever a step opens.
    pub n_cues: u32,
    /// Whether the first run has been computed. Until then, the picture lacks its full height.
    pub has_run: bool,
}

/// Scrolls the page's header away for each step, as far as the picture needs.
#[component]
pub fn UncoverPicture(&UncoverPictureProps { is_under_way, n_cues, has_run }: &UncoverPictureProps) -> Html {
    use_effect_with((n_cues, has_run), move |_| {
        if is_under_way && browser::is_narrow() && !embed::is_embedded() {
            browser::uncover(".bench > .stage", ".guide.story");
        }
    });
    Html::default()
}
