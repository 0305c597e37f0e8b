//! Reports the size of an element whenever it changes.

use faultline_platform::browser;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{ResizeObserver, ResizeObserverEntry};
use yew::prelude::*;

#[derive(Properties)]
pub struct SizeWatchProps {
    /// The DOM id of an element that lives as long as this component.
    pub id: &'static str,
    /// Receives the width and the height in pixels. Only the first render's callback is used.
    pub on_resize: Callback<[f64; 2]>,
}

impl PartialEq for SizeWatchProps {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

#[component]
pub fn SizeWatch(props: &SizeWatchProps) -> Html {
    let on_resize = props.on_resize.clone();
    use_effect_with(props.id, move |id| {
        let mut pending = None;
        let listener = Closure::<dyn FnMut(js_sys::Array)>::new(move |entries: js_sys::Array| {
            let area = entries.get(0).unchecked_into::<ResizeObserverEntry>().content_rect();
            let on_resize = on_resize.clone();
            // A render inside this callback could resize the element again, which browsers report as an error.
            pending.replace(gloo::timers::callback::Timeout::new(0, move || {
                on_resize.emit([area.width(), area.height()])
            }));
        });
        let observer = ResizeObserver::new(listener.as_ref().unchecked_ref()).ok();
        let element = browser::document().and_then(|document| document.get_element_by_id(id));
        if let Some((observer, element)) = observer.as_ref().zip(element) {
            observer.observe(&element);
        }
        move || {
            observer.inspect(ResizeObserver::disconnect);
            drop(listener);
        }
    });
    Html::default()
}
