//! A view that re-renders on every frame of playback, while the page around it re-renders only on events.

use faultline_model::units::tick::Tick;
use yew::prelude::*;

use super::Playhead;

/// Renders `view` at the playhead, and again on every animation frame. `view` should memoise what rarely changes.
pub fn animated(playhead: &Playhead, view: impl Fn(Tick) -> Html + 'static) -> Html {
    html! { <Animated playhead={playhead.clone()} view={Callback::from(view)} /> }
}

#[derive(Properties)]
struct AnimatedProps {
    playhead: Playhead,
    view: Callback<Tick, Html>,
}

/// Never equal: each render of the playhead's owner drops the frame callbacks, so they must be registered again.
impl PartialEq for AnimatedProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

struct Animated {
    drawn_at: Tick,
}

impl Component for Animated {
    /// The time of the frame.
    type Message = Tick;
    type Properties = AnimatedProps;

    fn create(context: &Context<Self>) -> Self {
        let link = context.link().clone();
        let playhead = &context.props().playhead;
        playhead.on_frame(move |at, _| link.send_message(at));
        Animated { drawn_at: playhead.now() }
    }

    fn changed(&mut self, context: &Context<Self>, _: &AnimatedProps) -> bool {
        *self = <Self as Component>::create(context);
        true
    }

    fn update(&mut self, _: &Context<Self>, at: Tick) -> bool {
        std::mem::replace(&mut self.drawn_at, at) != at
    }

    fn view(&self, context: &Context<Self>) -> Html {
        context.props().view.emit(self.drawn_at)
    }
}
