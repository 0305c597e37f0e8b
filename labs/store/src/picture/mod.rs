//! The picture: where a key lives on the ring, the same nodes in their zones, and the share of the keys that can be
//! written and read. Yellow always marks the selected key.
//!
//! Everything but the `messages` is drawn from a [`StoreFrame`], and so changes only on events.

mod bars;
pub mod caption;
pub mod description;
mod layout;
mod messages;
mod people;
mod ring;
mod ring_panel;
pub mod scorecard;
mod sites;
mod spotlight;
mod targets;

use std::rc::Rc;

use faultline_lab_kit::descriptor::InLesson;
use faultline_model::partitioning::store::{Change, Client, Key};
use faultline_model::units::tick::Tick;
use faultline_platform::browser::IS_BROWSER;
use faultline_platform::format::pluralise;
use faultline_ui::memo::memo;
use faultline_viz::cluster::spotlight::Spotlight;
use faultline_viz::shapes::view_box;
use yew::prelude::*;

use self::description::describe;
use self::layout::StoreLayout;
pub use self::ring::rings;
use super::run::frame::StoreFrame;
use super::run::playable::Playable;
use super::settings::StoreConfig;

/// How the picture responds to presses.
#[derive(Clone, PartialEq)]
pub struct Input {
    pub on_press: Callback<Change>,
    /// The press that the story suggests.
    pub suggested: Option<Change>,
    /// Whether to offer "Add node".
    pub can_join: bool,
    /// Whether another key may be selected.
    pub can_follow: bool,
}

/// How to draw a run.
#[derive(Clone, PartialEq)]
pub struct Picture {
    pub is_narrow: bool,
    /// Whether to draw the bars below the regions.
    pub has_bars: bool,
    pub keys: Rc<[Key]>,
    /// Whether a question is open, whose answer the bars would give away.
    pub is_asking: bool,
    /// The size of the data set in gigabytes, if each node is to show its part.
    pub data_gb: Option<u32>,
    /// The moment that is being explained.
    pub spotlight: Option<Spotlight>,
    /// `None` if nothing can be pressed.
    pub input: Option<Input>,
}

impl Picture {
    fn layout(&self, frame: &StoreFrame) -> StoreLayout {
        let can_join = self.input.as_ref().is_some_and(|input| input.can_join);
        let layout = StoreLayout::new(self.is_narrow, &frame.epoch, can_join);
        if self.has_bars { layout } else { layout.without_bars() }
    }

    /// Renders the picture on the lab's page.
    pub fn view(&self, playable: &Playable, frame: Rc<StoreFrame>, at: Tick) -> Html {
        let layout = self.layout(&frame);
        let name = self.accessible_name(&frame);

        let messages = messages::view(playable, &frame, &layout, at);
        let deps = (self.clone(), frame);
        let drawing = html! {
            <>
                { memo(deps.clone(), |(picture, frame)| picture.scenery(frame, &picture.layout(frame))) }
                <g aria-hidden="true">{ messages }</g>
                { memo(deps, |(picture, frame)| picture.controls(frame)) }
            </>
        };
        let drawing = match &self.spotlight {
            Some(lit) => spotlight::apply(lit, &layout, drawing),
            None => drawing,
        };

        html! {
            <svg class="people-picture store-picture" role="group" aria-label={name} viewBox={view_box(layout.size)}
                data-setting="do key">
                { drawing }
            </svg>
        }
    }

    fn accessible_name(&self, frame: &StoreFrame) -> String {
        let topology = frame.epoch.cluster.topology();
        format!(
            "A cluster of {} in {}, with its hash ring.{}",
            pluralise(topology.nodes().len(), "node"),
            pluralise(topology.n_regions().into(), "region"),
            if self.input.is_some() { " Arrow keys choose a part, and Enter presses it." } else { "" }
        )
    }

    fn scenery(&self, frame: &StoreFrame, layout: &StoreLayout) -> Html {
        html! {
            <g aria-hidden="true">
                { ring_panel::view(&frame.epoch, &self.keys, layout) }
                { sites::view(frame, layout, self.data_gb) }
                { people::view(frame, layout) }
                { for self.has_bars.then(|| bars::view(&frame.epoch, layout, self.is_asking)) }
            </g>
        }
    }

    /// Renders what can be pressed, which is nothing in a prerendered page.
    fn controls(&self, frame: &StoreFrame) -> Html {
        let layout = self.layout(frame);
        let input = if IS_BROWSER { self.input.as_ref() } else { None };
        let targets = input.map(|input| targets::view(&frame.epoch, &self.keys, &layout, input));
        let is_interactive = true;
        html! { <g><g>{ for targets }</g>{ people::labels(frame, &layout, is_interactive) }</g> }
    }
}

/// Renders a run at its playhead or, without one, at the first read after its last event.
pub fn still(config: &StoreConfig, is_narrow: bool) -> Html {
    html! { <Still config={config.clone()} {is_narrow} /> }
}

#[derive(Properties, PartialEq)]
struct StillProps {
    config: StoreConfig,
    is_narrow: bool,
}

/// Renders one instant of a run. In a lesson, a press changes the state in which the run starts.
#[component]
fn Still(&StillProps { ref config, is_narrow }: &StillProps) -> Html {
    let presses = use_state(Vec::<Change>::new);
    let is_in_lesson = use_context::<InLesson>().is_some() && IS_BROWSER;

    let mut config = config.clone();
    for change in presses.iter() {
        config.add_event(config.last_event(), change.clone());
        config = config.resumed();
    }
    let on_press = Callback::from(move |change| presses.set(presses.iter().cloned().chain([change]).collect()));

    let playable = Playable::new(&config.scenario, config.now() + Tick::SECOND);
    let at = config.at.unwrap_or_else(|| playable.next_result(Client::Reader, config.last_event()));
    let picture = Picture {
        is_narrow,
        has_bars: true,
        keys: config.scenario.keys.as_slice().into(),
        is_asking: false,
        data_gb: None,
        spotlight: None,
        input: is_in_lesson.then_some(Input { on_press, suggested: None, can_join: false, can_follow: true }),
    };
    let frame = StoreFrame::at(&playable, at);
    let layout = picture.layout(&frame);

    let foreground = if is_in_lesson {
        picture.controls(&frame)
    } else {
        let is_interactive = false;
        people::labels(&frame, &layout, is_interactive)
    };
    html! {
        <svg class="people-picture store-picture" role={if is_in_lesson { "group" } else { "img" }}
            aria-label={describe(&picture, &playable, at)} viewBox={view_box(layout.size)}>
            { picture.scenery(&frame, &layout) }
            <g aria-hidden="true">{ messages::view(&playable, &frame, &layout, at) }</g>
            { foreground }
        </svg>
    }
}
