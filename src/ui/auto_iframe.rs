//! An iframe for a page of this site that resizes to fit its content.

use gloo::events::EventListener;
use js_sys::{Object, Reflect};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

/// Version of the `postMessage` protocol.
pub const VERSION: f64 = 1.0;
/// Limits on the height that an iframe may request, in pixels.
const HEIGHT_MIN: f64 = 200.0;
const HEIGHT_MAX: f64 = 2_000.0;

#[derive(Properties, PartialEq)]
pub struct PageFrameProps {
    pub src: String,
    pub title: String,
    /// Minimum height in pixels.
    pub least: u32,
}

/// An iframe that follows the `height` messages of its page.
#[component]
pub fn PageFrame(props: &PageFrameProps) -> Html {
    let frame = use_node_ref();
    {
        let frame = frame.clone();
        use_effect_with(props.least, move |least| {
            let least = f64::from(*least);
            let listener = web_sys::window().map(|window| {
                EventListener::new(&window, "message", move |event| {
                    let Some(frame) = frame.cast::<Element>() else { return };
                    if let Some((kind, data)) = message_of(event, &frame)
                        && kind == "height"
                    {
                        resize(&frame, &data, least);
                    }
                })
            });
            move || drop(listener)
        });
    }
    let (src, title, height) = (props.src.clone(), props.title.clone(), props.least.to_string());
    html! { <iframe ref={frame} {src} {title} width="100%" {height} allow="clipboard-write"></iframe> }
}

/// Reads a property of an untrusted JavaScript value.
pub fn get(of: &JsValue, key: &str) -> Option<JsValue> {
    Reflect::get(of, &JsValue::from_str(key)).ok()
}

/// Returns the type and data of a message event, if it comes from this iframe and uses our protocol version.
pub fn message_of(event: &Event, frame: &Element) -> Option<(String, JsValue)> {
    let target = get(frame.as_ref(), "contentWindow").filter(JsValue::is_object)?;
    let data = get(event.as_ref(), "data").filter(JsValue::is_object)?;
    if !Object::is(&get(event.as_ref(), "source")?, &target) || get(&data, "faultline")?.as_f64() != Some(VERSION) {
        return None;
    }
    Some((get(&data, "type")?.as_string()?, data))
}

/// Sets the iframe's height from a `height` message, clamped to the limits and at least `min_height` pixels.
pub fn resize(frame: &Element, data: &JsValue, least: f64) {
    let height = get(data, "height").and_then(|height| height.as_f64()).unwrap_or(least);
    let height = height.max(least).clamp(HEIGHT_MIN, HEIGHT_MAX) as u32;
    // Fails only for an invalid attribute name.
    let _ = frame.set_attribute("height", &height.to_string());
}
