//! Size classes of the window or of a lab's stage. Most pictures have another drawing for a narrow one.

use faultline_platform::browser;
use yew::prelude::*;

/// The size class of the viewport.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Viewport {
    pub is_narrow: bool,
    /// Whether the widest drawings would be illegible.
    pub is_medium: bool,
}

fn measure() -> Viewport {
    Viewport { is_narrow: browser::is_narrow(), is_medium: browser::matches_media("(max-width: 62.5rem)") }
}

/// Returns the viewport's size class; wide when prerendering.
#[hook]
pub fn use_viewport() -> Viewport {
    let viewport = use_state_eq(|| if browser::IS_BROWSER { measure() } else { Viewport::default() });
    {
        let viewport = viewport.setter();
        use_effect_with((), move |()| {
            let update = move || viewport.set(measure());
            let listener =
                web_sys::window().map(|window| gloo::events::EventListener::new(&window, "resize", move |_| update()));
            move || drop(listener)
        });
    }
    *viewport
}
