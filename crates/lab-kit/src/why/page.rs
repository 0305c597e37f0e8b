//! What a lab's first chunk knows of "Why?": the hook that calls it, and the parts that it adds to the page.

use std::any::Any;
use std::cell::OnceCell;
use std::rc::Rc;

use faultline_model::analysis::explain::RunFacts;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;
use faultline_ui::widgets::placeholder;
use faultline_viz::cluster::history_chart::Aside;
use faultline_viz::cluster::spotlight::Spotlight;
use faultline_viz::cluster::view_model::RunViewModel;
use faultline_viz::names::Names;
use faultline_viz::playback::Playhead;
use faultline_viz::wording::Narrate;
use yew::prelude::*;

use crate::frame::{PageSlots, caption};
use crate::layout::LabLayout;
use crate::page_state::session::Session;
use crate::settings::setting::Config;

/// The function that does the work of [`use_why`]. It is part of a lab's [rest](crate::rest).
pub type RenderWhy<C> = fn(&WhyContext<C>) -> Why;

/// The run in the picture.
pub struct RunOnScreen {
    /// The facts of each system that has any.
    pub systems: Vec<Rc<RunFacts>>,
    /// The view model of a simulator lab's run.
    pub model: Option<Rc<RunViewModel>>,
    /// The name of each system, if there are several.
    pub titles: Vec<&'static str>,
    pub names: Names,
    pub is_live: bool,
    /// The times of the user's moves, in order.
    pub moves: Vec<Tick>,
    /// How far the run has got. A live run's playhead may be earlier.
    pub reached: Tick,
    /// Records that the run has got to a time, before the playhead leaves it.
    pub on_hold: Callback<Tick>,
}

/// A page in one render.
pub struct WhyContext<C: Config> {
    pub(super) session: Session<C>,
    pub(super) layout: LabLayout,
    pub(super) playhead: Playhead,
    pub(super) run: RunOnScreen,
    /// What "Why?" keeps between renders. Only its own chunk knows the type.
    pub(super) state: Rc<OnceCell<Rc<dyn Any>>>,
}

/// What "Why?" adds to a page in this render.
#[derive(Clone, Default)]
pub struct Why {
    /// Asks about an operation of a system, if that is allowed.
    pub on_ask: Option<Callback<(usize, OpId)>>,
    pub spotlight: Option<Rc<Spotlight>>,
    /// Replaces the caption that invites a first move.
    pub hint: Option<&'static str>,
    /// Words the causes in captions.
    pub narrate: Option<Narrate>,
    pub aside: Option<Rc<Aside>>,
    /// How far the run had got, while an inquiry moves its playhead. The picture then takes no presses.
    pub held_at: Option<Tick>,
    pub(super) caption: Option<String>,
    /// A button for the caption's row.
    pub(super) offer: Option<Html>,
    pub(super) notice: Option<Html>,
    /// A button that follows the lab's result, in place of a notice.
    pub(super) beside_result: Option<Html>,
    pub(super) inquiry: Option<Html>,
    pub(super) steps: Option<Html>,
    pub(super) switch: Option<Html>,
    /// Moves the playhead, which a render must not do.
    pub(super) after_render: Option<Callback<()>>,
}

impl Why {
    /// Renders the caption that replaces the run's `own`, or else that one, and the button beside it.
    pub fn caption_or(&self, own: impl FnOnce() -> Html) -> Html {
        html! { <>{ self.caption.as_deref().map_or_else(own, caption) }{ for self.offer.clone() }</> }
    }

    /// Puts the notice or the inquiry into a page.
    pub fn fill<'a>(&self, mut slots: PageSlots<'a>) -> PageSlots<'a> {
        slots.anomaly.clone_from(&self.notice);
        slots.inquiry.clone_from(&self.inquiry);
        if let Some(result) = &mut slots.controls.result {
            let button = self.beside_result.clone().map(|button| html! { <div data-unspoken="">{ button }</div> });
            *result = html! { <>{ result.clone() }{ for button }</> };
        }
        slots.clock = self.steps.clone().or(slots.clock);
        slots.controls.settings =
            html! { <>{ slots.controls.settings }{ self.switch.clone().unwrap_or_else(placeholder) }</> };
        slots
    }
}

/// Notices the anomalies of the run on screen, pauses at them, and holds the inquiry that the student opens.
#[hook]
pub fn use_why<C: Config>(
    render: Option<RenderWhy<C>>,
    session: &Session<C>,
    layout: &LabLayout,
    playhead: &Playhead,
    run: RunOnScreen,
) -> Why {
    let state = use_memo((), |()| OnceCell::new());
    let context =
        || WhyContext { session: session.clone(), layout: layout.clone(), playhead: playhead.clone(), run, state };
    let mut why = render.map(|render| render(&context())).unwrap_or_default();
    let after_render = why.after_render.take();
    use_effect(move || after_render.into_iter().for_each(|callback| callback.emit(())));
    why
}
