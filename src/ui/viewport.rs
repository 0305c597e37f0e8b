//! Viewport size classes. Some visualisations have another layout for phones, and labs have one for medium widths.

use yew::prelude::*;

use crate::platform::browser;

/// The size class of the viewport.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Viewport {
    pub is_narrow: bool,
    /// Whether a lab is one sheet of fixed height. `static/theme.js` decides, so that the first paint has that layout.
    pub is_medium: bool,
}

fn measure() -> Viewport {
    Viewport { is_narrow: browser::is_narrow(), is_medium: browser::has_root_attribute("data-medium") }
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
