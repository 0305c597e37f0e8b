//! Hooks that keep a component up to date with what other tabs write to localStorage.

use std::cell::RefCell;
use std::thread::LocalKey;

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

/// State that belongs to the tab and outlives navigation. Without it, work would be lost when storage is unavailable.
pub type Store<T> = &'static LocalKey<RefCell<T>>;

/// A component's view of a [`Store`].
#[derive(Clone)]
pub struct StoreHandle<T: 'static> {
    pub state: UseStateHandle<T>,
    store: Store<T>,
}

impl<T: PartialEq> PartialEq for StoreHandle<T> {
    fn eq(&self, other: &Self) -> bool {
        self.state == other.state
    }
}

impl<T: Clone> StoreHandle<T> {
    /// Changes the tab's latest state, which may be newer than the last render, and renders the result.
    pub fn update<R>(&self, change: impl FnOnce(&mut T) -> R) -> R {
        let mut state = self.store.with_borrow(T::clone);
        let result = change(&mut state);
        self.store.set(state.clone());
        self.state.set(state);
        result
    }
}

/// Returns a handle to `store`, and calls `refresh` on it as [`use_storage_refresh`] does.
#[hook]
pub fn use_store<T>(store: Store<T>, refresh: fn(&mut T)) -> StoreHandle<T>
where
    T: Clone + PartialEq + 'static,
{
    let state = use_state_eq(|| store.with_borrow(T::clone));
    let handle = StoreHandle { state, store };
    let refreshed = handle.clone();
    use_storage_refresh(move || refreshed.update(refresh));
    handle
}
