//! Hooks that tell a component when another tab may have written to localStorage.

use gloo::events::EventListener;
use yew::prelude::*;

/// Calls `on_change` whenever another tab may have written to storage. Keeps the callback of the first render.
#[hook]
pub fn use_storage_listener<F>(on_change: F)
where
    F: Fn() + Clone + 'static,
{
    use_effect_with((), move |()| {
        let window = web_sys::window().expect("effects run in a browser");
        // A page restored from the back/forward cache has missed other tabs' `storage` events.
        let listeners = ["storage", "pageshow"].map(|name| {
            let on_change = on_change.clone();
            EventListener::new(&window, name, move |_| on_change())
        });
        move || drop(listeners)
    });
}

/// Calls `refresh` after the first render, and then as [`use_storage_listener`] does.
#[hook]
pub fn use_storage_refresh<F>(refresh: F)
where
    F: Fn() + Clone + 'static,
{
    let first = refresh.clone();
    use_effect_with((), move |()| first());
    use_storage_listener(refresh);
}
