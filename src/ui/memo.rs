//! A part of a page that stays as it is while the rest is rendered anew: a playing run renders ten times a second.
//!
//! A part that is late is rendered once the rest has been painted: what is looked at moves first. In a drag it follows
//! at the first pause, and while a run plays only where somebody sees it.

use std::any::Any;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::platform::browser;

/// How long the page has to paint the rest before a late part is rendered, in milliseconds: a frame.
const LATE_MS: u32 = 20;
/// How much longer a hidden part waits, in milliseconds: more than lies between two steps of a drag or of a run.
const HIDDEN_MS: u32 = 200;

#[derive(Properties)]
pub struct StillProps {
    /// Names all that the part depends on; none if that may be anything.
    pub stamp: Option<AttrValue>,
    /// Makes the part.
    pub view: Callback<(), Html>,
    #[prop_or_default]
    pub late: Option<Late>,
}

/// What is said of a part that is late.
#[derive(Clone, Copy)]
pub struct Late {
    /// A selector of the part, or of an element around it.
    pub place: &'static str,
    /// Whether it can be left as it is while it is out of sight, as it changes again soon.
    pub is_playing: bool,
}

/// The way to make the part is new each time; what it makes is not.
impl PartialEq for StillProps {
    fn eq(&self, other: &Self) -> bool {
        let is_playing = |props: &StillProps| props.late.is_some_and(|late| late.is_playing);
        self.stamp.is_some() && (&self.stamp, is_playing(self)) == (&other.stamp, is_playing(other))
    }
}

/// The part.
#[derive(Default)]
pub struct Still {
    timer: Option<Timeout>,
}

impl Component for Still {
    /// Whether it has waited for as long as a hidden part does.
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

    /// The time for what is late has come.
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

/// A part that depends on this value alone, besides what never changes on a page.
pub fn same<T: PartialEq + 'static>(value: T, view: impl Fn(&T) -> Html + 'static) -> Html {
    fn is_same<T: PartialEq + 'static>(one: &dyn Any, other: &dyn Any) -> bool {
        one.downcast_ref::<T>().is_some_and(|one| other.downcast_ref::<T>() == Some(one))
    }
    let value = Rc::new(value);
    let kept: Rc<dyn Any> = value.clone();
    html! { <Same value={kept} is_same={is_same::<T> as IsSame} view={Callback::from(move |()| view(&value))} /> }
}

type IsSame = fn(&dyn Any, &dyn Any) -> bool;

/// The value is behind a pointer, so all such parts are one component.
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
