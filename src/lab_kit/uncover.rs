//! Scrolls the page so that a step or a challenge opens with its picture in view.

use yew::prelude::*;

use super::layout::reveal_picture;
use crate::platform::{browser, embed};

#[derive(Properties, PartialEq)]
pub struct UncoverPictureProps {
    /// Whether the student is following the story.
    pub is_under_way: bool,
    /// The id of the open challenge.
    pub challenge: Option<String>,
    /// Whether the latest change came from one of the page's own buttons.
    pub has_moved: bool,
    /// Changes whenever a step opens.
    pub n_cues: u32,
    /// Whether the first run has been computed. Until then, the picture lacks its full height.
    pub has_run: bool,
}

/// On a phone, scrolls the page's header away for a step whose picture is covered, and for any challenge outside the
/// core labs.
#[component]
pub fn UncoverPicture(
    &UncoverPictureProps { is_under_way, ref challenge, has_moved, n_cues, has_run }: &UncoverPictureProps,
) -> Html {
    use_effect_with(challenge.clone(), move |challenge| {
        if challenge.is_some() && has_moved {
            // The list of challenges may be longer than the screen.
            reveal_picture();
            if embed::fills_phone() {
                browser::scroll_past(".lab > :not(.core) .modes");
            }
        }
    });
    use_effect_with((n_cues, has_run), move |_| {
        if is_under_way && embed::fills_phone() {
            browser::uncover(".bench > .stage", ".guide.story");
        }
    });
    Html::default()
}
