//! The part of the diagram that a step of the working is about. Pointing shows it, and pressing pins it.

use faultline_lab_kit::problem::equation::Equation;
use faultline_model::reliability::block_diagram::{BlockPath, Name};
use yew::prelude::*;

use crate::settings::AvailabilityConfig;

/// A marked part of the diagram.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Highlight {
    pub group: Option<BlockPath>,
    pub components: Vec<Name>,
    /// The components that are assumed to work (`true`) or to have failed.
    pub given: Vec<(Name, bool)>,
    /// The calculation to show under the diagram.
    pub equation: Option<Equation>,
}

/// The highlight under the pointer or the focus, and the pinned one.
#[derive(Clone, PartialEq)]
pub struct Highlights {
    pub pointed: UseStateHandle<Option<Highlight>>,
    pub pinned: UseStateHandle<Option<Highlight>>,
}

impl Highlights {
    /// Returns the highlight to draw.
    pub fn current(&self) -> Option<&Highlight> {
        self.pointed.as_ref().or(self.pinned.as_ref())
    }

    /// Renders a toggle button that shows `highlight` while it is pointed at or focused.
    pub fn button(&self, highlight: Highlight, is_pressed: bool, on_press: Callback<()>, content: Html) -> Html {
        let pointed = self.pointed.setter();
        let point = Callback::from(move |is_on: bool| pointed.set(is_on.then(|| highlight.clone())));
        // A tap leaves the button focused, which would keep a released step highlighted.
        let release = point.clone();
        let onclick = Callback::from(move |_| {
            release.emit(false);
            on_press.emit(());
        });

        html! {
            <button
                type="button"
                aria-pressed={is_pressed.to_string()}
                {onclick}
                onpointerenter={point.reform(|_| true)}
                onpointerleave={point.reform(|_| false)}
                onfocus={point.reform(|_| true)}
                onblur={point.reform(|_| false)}
            >
                { content }
            </button>
        }
    }
}

/// Creates the highlights. They go when the numbers, the open panel or the mode change.
#[hook]
pub fn use_highlights(config: &AvailabilityConfig, is_play: bool) -> Highlights {
    let highlights = Highlights { pointed: use_state_eq(|| None), pinned: use_state_eq(|| None) };
    let setters = [highlights.pointed.setter(), highlights.pinned.setter()];
    let scene = AvailabilityConfig { crashed: Vec::new(), ..config.clone() };
    use_effect_with((scene, is_play), move |_| setters.iter().for_each(|setter| setter.set(None)));
    highlights
}
