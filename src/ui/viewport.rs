//! How much room the page has: some pictures are laid out otherwise on a narrow page, and on a low one, such as one in
//! a frame of another page.

use yew::prelude::*;

use crate::platform::browser;

/// What the page has room for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Room {
    pub is_narrow: bool,
    /// Whether it is low, and wide enough for a low picture.
    pub is_low: bool,
}

/// How much room the page has; a prerendered one is wide. Where a lab has to fit into the window, half of that is for
/// its picture, whose words are to be read from afar.
#[hook]
pub fn use_room() -> Room {
    use_measured(|| browser::has_root_attribute("data-fit"))
}

/// The same for a picture that has the page's width there, too.
#[hook]
pub fn use_whole_room() -> Room {
    use_measured(|| false)
}

#[hook]
fn use_measured(is_half: fn() -> bool) -> Room {
    let measured = move || match is_half() {
        true => Room { is_narrow: true, is_low: false },
        false => Room { is_narrow: browser::is_narrow(), is_low: browser::is_low() },
    };
    let room = use_state_eq(|| if browser::IS_LIVE { measured() } else { Room::default() });
    {
        let room = room.setter();
        use_effect_with((), move |()| {
            let measure = move || room.set(measured());
            // A hall may have begun with this rendering.
            measure();
            let listener =
                web_sys::window().map(|window| gloo::events::EventListener::new(&window, "resize", move |_| measure()));
            move || drop(listener)
        });
    }
    *room
}
