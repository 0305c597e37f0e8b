//! The parts of a picture that can be pressed, with a ring around the one that the story asks for.

use std::rc::Rc;

use faultline_model::units::tick::Tick;
use faultline_viz::playback::Playhead;
use faultline_viz::shapes::{pressable_over, rect};
use yew::prelude::*;

use crate::page_state::session::Session;
use crate::page_state::{Action, FAULTS_KEY, PressableConfig};

/// Handle through which a picture offers presses of type `P`. The default offers none, as in a figure or a card.
#[derive(Clone)]
pub struct Presses<P>(Option<Handlers<P>>);

#[derive(Clone)]
struct Handlers<P> {
    on_press: Callback<P>,
    is_awaited: Rc<dyn Fn(&P) -> bool>,
}

impl<P> Default for Presses<P> {
    fn default() -> Self {
        Presses(None)
    }
}

/// A pressable part of a picture.
pub struct PressTarget<P> {
    pub press: P,
    /// What the press does, as a screen reader announces it: "Stall the server".
    pub label: String,
    /// The top left corner and the size of the area that takes the press.
    pub corner: [i32; 2],
    pub size: [i32; 2],
}

impl<P: Clone + 'static> Presses<P> {
    /// Creates the handle for a lab's page. `playhead` drives the picture, if it is animated.
    pub fn new<C: PressableConfig<Press = P>>(session: &Session<C>, playhead: Option<&Playhead>) -> Self {
        if !session.state.accepts_presses() {
            return Presses(None);
        }
        let on_press = {
            let session = session.clone();
            let playhead = playhead.cloned();
            Callback::from(move |press: P| {
                let at = playhead.as_ref().map_or(Tick::ZERO, Playhead::now);
                session.dispatch(Action::Press { at, change: Box::new(move |config, at| config.press(&press, at)) });
            })
        };
        let state = session.state.clone();
        let at = playhead.map_or(Tick::ZERO, |playhead| playhead.at);
        let is_playing = playhead.is_some_and(|playhead| playhead.is_playing);
        let is_awaited = Rc::new(move |press: &P| !is_playing && state.awaits_press(press, at));
        Presses(Some(Handlers { on_press, is_awaited }))
    }

    /// Returns whether the picture has controls.
    pub fn are_offered(&self) -> bool {
        self.0.is_some()
    }

    /// Makes `content` a button, or returns it as it is if no presses are offered.
    pub fn button(&self, target: PressTarget<P>, content: Html) -> Html {
        let Some(Handlers { on_press, is_awaited }) = &self.0 else { return content };
        let is_awaited = is_awaited(&target.press);
        press_button(target, is_awaited, on_press, content)
    }
}

/// Makes `content` a button, with a ring if the story asks for it. A live run uses this in place of [`Presses`].
pub fn press_button<P: Clone + 'static>(
    PressTarget { press, label, corner, size }: PressTarget<P>,
    is_awaited: bool,
    on_press: &Callback<P>,
    content: Html,
) -> Html {
    let class = if is_awaited { "touch-target awaited" } else { "touch-target" };
    let on_press = on_press.reform(move |()| press.clone());
    let button = pressable_over(content, rect(class, corner, size), label, None, on_press);
    html! { <g data-setting={FAULTS_KEY}>{ button }</g> }
}
