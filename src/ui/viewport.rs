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

/// Returns the viewport's size class; wide when prerendering.
///
/// A lab that must fit the window counts as narrow: its visualisation gets half the width, and its text must be legible
/// from a distance.
#[hook]
pub fn use_viewport() -> Viewport {
    use_measured(|| browser::has_root_attribute("data-fit"))
}

/// Like [`use_viewport`], for a visualisation that keeps the full width when the lab must fit the window.
#[hook]
pub fn use_full_viewport() -> Viewport {
    use_measured(|| false)
}

#[hook]
fn use_measured(is_half: fn() -> bool) -> Viewport {
    let measured = move || match is_half() {
        true => Viewport { is_narrow: true, is_low: false },
        false => Viewport { is_narrow: browser::is_narrow(), is_low: browser::is_short() },
    };
    let viewport = use_state_eq(|| if browser::IS_BROWSER { measured() } else { Viewport::default() });
    {
        let viewport = viewport.setter();
        use_effect_with((), move |()| {
            let measure = move || viewport.set(measured());
            // This render may have entered presenter mode.
            measure();
            let listener =
                web_sys::window().map(|window| gloo::events::EventListener::new(&window, "resize", move |_| measure()));
            move || drop(listener)
        });
    }
    *viewport
}
