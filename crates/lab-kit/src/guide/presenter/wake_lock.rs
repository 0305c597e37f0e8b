//! Keeps the screen awake during a presentation, with the Screen Wake Lock API.
//!
//! web-sys has this API only behind an unstable flag, so it is called through `Reflect`. Where the browser lacks it or
//! refuses, the screen sleeps as usual.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_platform::browser;
use gloo::events::EventListener;
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use yew::platform::spawn_local;
use yew::prelude::*;

/// A granted lock (`WakeLockSentinel`), which is released on drop.
struct Sentinel(JsValue);

impl Drop for Sentinel {
    fn drop(&mut self) {
        call(&self.0, "release", &JsValue::UNDEFINED);
    }
}

/// Holds a screen wake lock while the component is mounted.
#[hook]
pub fn use_wake_lock() {
    use_effect_with((), |()| {
        let held = Rc::new(RefCell::new(None));
        let acquire = move || {
            // Weak, so that a lock granted after unmounting is released at once.
            let held = Rc::downgrade(&held);
            spawn_local(async move {
                if let Some((sentinel, held)) = request().await.zip(held.upgrade()) {
                    held.replace(Some(sentinel));
                }
            });
        };
        acquire();
        // The browser releases the lock whenever the page is hidden.
        let listener =
            browser::document().map(|document| EventListener::new(&document, "visibilitychange", move |_| acquire()));
        move || drop(listener)
    });
}

async fn request() -> Option<Sentinel> {
    browser::document().filter(|document| !document.hidden())?;
    let wake_lock = Reflect::get(&web_sys::window()?.navigator(), &"wakeLock".into()).ok()?;
    let promise: Promise = call(&wake_lock, "request", &"screen".into())?.dyn_into().ok()?;
    JsFuture::from(promise).await.ok().map(Sentinel)
}

fn call(target: &JsValue, method: &str, argument: &JsValue) -> Option<JsValue> {
    Reflect::get(target, &method.into()).ok()?.dyn_into::<Function>().ok()?.call1(target, argument).ok()
}
