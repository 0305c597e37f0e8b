//! Memoised and deferred views, which skip re-rendering while the rest of the page updates. Playback renders ten times
//! a second.
//!
//! A deferred view renders after the rest of the page has been painted, so that the visualisation responds first.
//! During a drag it updates at the first pause, and during playback only while it is visible.

use std::any::Any;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::platform::browser;

/// Delay before a deferred view renders, in milliseconds: one frame.
const LATE_MS: u32 = 20;
/// Additional delay for a hidden view, in milliseconds. Longer than the interval between drag or playback updates.
const HIDDEN_MS: u32 = 200;

#[derive(Properties)]
pub struct StillProps {
    /// Identifies all inputs of the view. `None` disables memoisation.
    pub stamp: Option<AttrValue>,
    /// Renders the view.
    pub view: Callback<(), Html>,
    #[prop_or_default]
    pub late: Option<Late>,
}

/// Options for a deferred view.
#[derive(Clone, Copy)]
pub struct Late {
    /// CSS selector of the view or one of its ancestors.
    pub place: &'static str,
    /// Whether playback is running. The view then changes again soon, so it may stay outdated while off screen.
    pub is_playing: bool,
}

/// Ignores `view`, which is a new closure on every render.
impl PartialEq for StillProps {
    fn eq(&self, other: &Self) -> bool {
        let is_playing = |props: &StillProps| props.late.is_some_and(|late| late.is_playing);
        self.stamp.is_some() && (&self.stamp, is_playing(self)) == (&other.stamp, is_playing(other))
    }
}

/// A view that re-renders only when its key changes.
#[derive(Default)]
pub struct Still {
    timer: Option<Timeout>,
}

impl Component for Still {
    /// Whether the additional delay for a hidden view has elapsed.
    type Message = bool;
    type Properties = StillProps;

    fn create(_: &Context<Still>) -> Still {
        Still::default()
    }

    fn changed(&mut self, context: &Context<Still>, _: &StillProps) -> bool {
        let link = context.link().clone();
        let late = context.props().late;
        self.timer = late.map(|_| Timeout::new(LATE_MS, move || link.send_message(false)));
        late.is_none()
    }

    /// Called when a deferral timer fires.
    fn update(&mut self, context: &Context<Still>, has_waited: bool) -> bool {
        let Some(Late { place, is_playing }) = context.props().late else { return true };
        if !has_waited && browser::is_hidden(place) {
            let link = context.link().clone();
            self.timer = Some(Timeout::new(HIDDEN_MS, move || link.send_message(true)));
            return false;
        }
        !is_playing || browser::is_panel_in_sight(place)
    }

    fn view(&self, context: &Context<Still>) -> Html {
        context.props().view.emit(())
    }
}

/// Memoises `view` on `value`. Anything else that `view` captures must be constant for the life of the page.
pub fn same<T: PartialEq + 'static>(value: T, view: impl Fn(&T) -> Html + 'static) -> Html {
    fn is_same<T: PartialEq + 'static>(one: &dyn Any, other: &dyn Any) -> bool {
        one.downcast_ref::<T>().is_some_and(|one| other.downcast_ref::<T>() == Some(one))
    }
    let value = Rc::new(value);
    let kept: Rc<dyn Any> = value.clone();
    html! { <Same value={kept} is_same={is_same::<T> as IsSame} view={Callback::from(move |()| view(&value))} /> }
}

type IsSame = fn(&dyn Any, &dyn Any) -> bool;

/// The value is type-erased, so that all uses of [`memo`] share one component's code.
#[derive(Properties)]
struct SameProps {
    value: Rc<dyn Any>,
    is_same: IsSame,
    view: Callback<(), Html>,
}

impl PartialEq for SameProps {
    fn eq(&self, other: &Self) -> bool {
        (self.is_same)(&*self.value, &*other.value)
    }
}

#[component]
fn Same(props: &SameProps) -> Html {
    props.view.emit(())
}
