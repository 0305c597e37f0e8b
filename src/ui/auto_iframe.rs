//! An iframe for a page of this site that resizes to fit its content.

use gloo::events::EventListener;
use js_sys::{Object, Reflect};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

/// Version of the `postMessage` protocol.
const VERSION: f64 = 1.0;
/// Limits on the height that an iframe may request, in pixels.
const HEIGHT_MIN: f64 = 200.0;
const HEIGHT_MAX: f64 = 2_000.0;

#[derive(Properties, PartialEq)]
pub struct AutoIframeProps {
    pub src: String,
    pub title: String,
    /// Minimum height in pixels.
    pub min_height: u32,
}

/// An iframe that follows the `height` messages of its page.
#[component]
pub fn AutoIframe(props: &AutoIframeProps) -> Html {
    let iframe = use_node_ref();
    {
        let iframe = iframe.clone();
        use_effect_with(props.min_height, move |min_height| {
            let min_height = f64::from(*min_height);
            let listener = web_sys::window().map(|window| {
                EventListener::new(&window, "message", move |event| {
                    let Some(iframe) = iframe.cast::<Element>() else { return };
                    if let Some((kind, data)) = message_from(event, &iframe)
                        && kind == "height"
                    {
                        resize(&iframe, &data, min_height);
                    }
                })
            });
            move || drop(listener)
        });
    }
    let (src, title, height) = (props.src.clone(), props.title.clone(), props.min_height.to_string());
    html! { <iframe ref={iframe} {src} {title} width="100%" {height} allow="clipboard-write"></iframe> }
}

/// Reads a property of an untrusted JavaScript value.
fn js_property(object: &JsValue, key: &str) -> Option<JsValue> {
    Reflect::get(object, &JsValue::from_str(key)).ok()
}

/// Returns the type and data of a message event, if it comes from this iframe and uses our protocol version.
fn message_from(event: &Event, iframe: &Element) -> Option<(String, JsValue)> {
    let target = js_property(iframe.as_ref(), "contentWindow").filter(JsValue::is_object)?;
    let data = js_property(event.as_ref(), "data").filter(JsValue::is_object)?;
    if !Object::is(&js_property(event.as_ref(), "source")?, &target)
        || js_property(&data, "faultline")?.as_f64() != Some(VERSION)
    {
        return None;
    }
    Some((js_property(&data, "type")?.as_string()?, data))
}

/// Sets the iframe's height from a `height` message, clamped to the limits and at least `min_height` pixels.
fn resize(iframe: &Element, data: &JsValue, min_height: f64) {
    let height = js_property(data, "height").and_then(|height| height.as_f64()).unwrap_or(min_height);
    let height = height.max(min_height).clamp(HEIGHT_MIN, HEIGHT_MAX) as u32;
    // Fails only for an invalid attribute name.
    let _ = iframe.set_attribute("height", &height.to_string());
}
