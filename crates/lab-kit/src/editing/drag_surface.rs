//! Pointer and keyboard input for a picture whose parts can be dragged.
//!
//! The pointer is captured by a wrapper that is never replaced, so a drag survives every redraw of the picture.

use faultline_platform::browser;
use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// Marks the parts that a finger drags, instead of scrolling the page.
const DRAGGABLE: &str = ".draggable";

/// Marks the buttons that handle their own clicks.
const BUTTON: &str = ".takes-click";

/// The stage of a press or a drag.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Phase {
    Down,
    Move,
    Up,
    Cancel,
}

/// A pointer event on the picture.
pub struct Pointer {
    pub phase: Phase,
    /// The position in the picture's units.
    pub at: [i32; 2],
    pub event: PointerEvent,
}

/// Returns the number in `attribute` of an event's target, or of its nearest ancestor that has one.
pub fn index_in(event: &Event, attribute: &str) -> Option<usize> {
    closest(event, &format!("[{attribute}]"))?.get_attribute(attribute)?.parse().ok()
}

fn part_selector(attribute: &str, index: usize) -> String {
    format!(".drag-surface [{attribute}=\"{index}\"]")
}

fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}

/// The wrapper of a picture.
#[derive(Clone)]
pub struct DragSurface {
    node: NodeRef,
    /// The selector of the part to focus after the next render.
    focus: std::rc::Rc<std::cell::RefCell<Option<String>>>,
}

#[hook]
pub fn use_drag_surface() -> DragSurface {
    let surface = DragSurface { node: use_node_ref(), focus: use_mut_ref(|| None) };
    use_effect_with(surface.node.clone(), |node| {
        // Browsers ignore `touch-action` on the parts of an SVG, and Yew's own touch listeners are passive.
        let listener = node.get().map(|node| {
            EventListener::new_with_options(
                &node,
                "touchstart",
                EventListenerOptions::enable_prevent_default(),
                |event| {
                    if event.cancelable() && closest(event, DRAGGABLE).is_some() {
                        event.prevent_default();
                    }
                },
            )
        });
        move || drop(listener)
    });
    let focus = surface.focus.clone();
    use_effect(move || focus.take().iter().for_each(|selector| browser::focus(selector)));
    surface
}

impl DragSurface {
    /// Focuses the part whose `attribute` is `index`, once it has been rendered.
    pub fn focus(&self, attribute: &str, index: usize) {
        self.focus.replace(Some(part_selector(attribute, index)));
    }

    /// Focuses a part that is already drawn, so that a key pressed before the next render reaches it.
    pub fn focus_drawn(&self, attribute: &str, index: usize) {
        self.focus(attribute, index);
        browser::focus(&part_selector(attribute, index));
    }

    /// Wraps `picture`, an SVG whose view box has this size and starts at the origin.
    pub fn view(
        &self,
        picture: Html,
        size: [i32; 2],
        on_pointer: Callback<Pointer>,
        onkeydown: Callback<KeyboardEvent>,
    ) -> Html {
        let listener = |phase| self.listener(phase, size, on_pointer.clone());
        html! {
            <div ref={&self.node} class="drag-surface squared" onpointerdown={listener(Phase::Down)}
                onpointermove={listener(Phase::Move)} onpointerup={listener(Phase::Up)}
                onpointercancel={listener(Phase::Cancel)} {onkeydown}>
                { picture }
            </div>
        }
    }

    /// Returns the handler that passes the primary pointer's events in one phase on to `on_pointer`.
    fn listener(&self, phase: Phase, size: [i32; 2], on_pointer: Callback<Pointer>) -> Callback<PointerEvent> {
        let node = self.node.clone();

        Callback::from(move |event: PointerEvent| {
            let Some(wrapper) = node.cast::<Element>() else { return };
            if !event.is_primary() {
                return;
            }

            match phase {
                // Capturing the pointer would take the click away from a button.
                Phase::Down if event.button() != 0 || closest(&event, BUTTON).is_some() => return,
                Phase::Down => drop(wrapper.set_pointer_capture(event.pointer_id())),
                Phase::Move if !wrapper.has_pointer_capture(event.pointer_id()) => return,
                _ => {}
            }

            if let Ok(Some(svg)) = wrapper.query_selector("svg") {
                on_pointer.emit(Pointer { phase, at: position(&svg, size, &event), event });
            }
        })
    }
}

/// Converts a pointer's position to the units of an SVG, which is scaled to fit its box and centred in it.
fn position(svg: &Element, size: [i32; 2], event: &PointerEvent) -> [i32; 2] {
    let area = svg.get_bounding_client_rect();
    let [width, height] = size.map(f64::from);
    let scale = (area.width() / width).min(area.height() / height);
    let x = (f64::from(event.client_x()) - area.left() - area.width() / 2.0) / scale + width / 2.0;
    let y = (f64::from(event.client_y()) - area.top() - area.height() / 2.0) / scale + height / 2.0;
    [x as i32, y as i32]
}
