//! Viewport size classes. Some visualisations have other layouts for narrow viewports and for low ones, such as an
//! iframe.

use yew::prelude::*;

use crate::platform::browser;

/// The size class of the viewport.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Viewport {
    pub is_narrow: bool,
    /// Whether the viewport is low, and wide enough for the low layout.
    pub is_low: bool,
}

/// Matches a fitted embed whose stage, beside the sidebar, is too small for a wide layout.
const SMALL_FRAME: &str = "(max-width: 62rem)";

fn measure() -> Viewport {
    if !browser::has_root_attribute("data-fit") {
        return Viewport { is_narrow: browser::is_narrow(), is_low: browser::is_short() };
    }
    // A slide gives the stage at least two thirds of the screen, where the wide layout is the larger one.
    let is_presented = browser::has_root_attribute("data-presented");
    let is_narrow = if is_presented { browser::is_narrow() } else { browser::matches_media(SMALL_FRAME) };
    Viewport { is_narrow, is_low: false }
}

/// Returns the viewport's size class; wide when prerendering.
#[hook]
pub fn use_viewport() -> Viewport {
    let viewport = use_state_eq(|| if browser::IS_BROWSER { measure() } else { Viewport::default() });
    {
        let viewport = viewport.setter();
        use_effect_with((), move |()| {
            let update = move || viewport.set(measure());
            // This render may have entered presenter mode.
            update();
            let listener =
                web_sys::window().map(|window| gloo::events::EventListener::new(&window, "resize", move |_| update()));
            move || drop(listener)
        });
    }
    *viewport
}
