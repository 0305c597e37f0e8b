//! The picture of a run: one cluster view per system, side by side. Static elements are memoised and re-render only when
//! the state changes; messages re-render on every animation frame.

use std::rc::Rc;

use faultline_model::scenario::Action;
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::actions::is_partitioned;
use super::draw;
use super::hit_targets::{self, hit_targets};
use super::labels::{render_labels, visible_labels};
use super::layout::ClusterLayout;
use super::snapshot::ClusterSnapshot;
use super::view_model::{ClusterRun, Panel, Participant};
use crate::ui::memo::memo;
use crate::ui::widgets::dynamic_text;

/// A run and how to draw it.
#[derive(Clone)]
pub struct Canvas {
    pub run: ClusterRun,
    /// One for each panel of the run.
    pub layouts: Vec<Rc<ClusterLayout>>,
    /// The accessible name.
    pub label: &'static str,
    pub overlay: Overlay,
    /// `None` if nothing can be pressed.
    pub input: Option<CanvasInput>,
}

/// Draws a lab's own SVG elements, above the servers and below the messages.
pub type Overlay = fn(&OverlayContext) -> Html;

/// The instant and the system that an [`Overlay`] draws.
pub struct OverlayContext<'a> {
    pub run: &'a ClusterRun,
    /// Index of the system.
    pub index: usize,
    pub layout: &'a ClusterLayout,
    pub snapshot: &'a ClusterSnapshot,
    pub at: Tick,
}

/// How a picture responds to presses.
#[derive(Clone)]
pub struct CanvasInput {
    /// Must be the same callback for the life of the page, because the hit targets are memoised.
    pub on_press: Callback<Press>,
    /// The action that a story suggests. Its target is highlighted.
    pub suggested: Option<Action>,
}

/// What the user pressed in the picture.
#[derive(Debug, Clone, PartialEq)]
pub enum Press {
    Act(Action),
    /// The menu of further actions for a server or client.
    Menu(Participant),
}

impl Canvas {
    /// Renders the systems at `at`, each under its title.
    pub fn view(&self, at: Tick) -> Html {
        let scene = |(index, panel): (usize, &Panel)| {
            let tally = panel.tally.at(at).map(|(number, rest, is_bad)| {
                html! {
                    <p class={if *is_bad { "tally bad" } else { "tally" }}>
                        <b>{ dynamic_text(number.clone()) }</b>{ " " }{ dynamic_text(rest.clone()) }
                    </p>
                }
            });
            html! {
                <div key={index} class="scene">
                    <div>{ for (!panel.title.is_empty()).then(|| html! { <h2>{ panel.title }</h2> }) }{ for tally }</div>
                    { self.svg(index, at) }
                </div>
            }
        };
        let panels = self.run.model.panels.iter().take(self.layouts.len());
        html! { <div class={format!("pictures n{}", self.layouts.len())}>{ for panels.enumerate().map(scene) }</div> }
    }

    /// Renders one system at `at`.
    pub fn svg(&self, index: usize, at: Tick) -> Html {
        let ClusterRun { model, actions, stale_from } = &self.run;
        let (panel, layout) = (&model.panels[index], &self.layouts[index]);
        let (width, height) = layout.size;
        let snapshot = Rc::new(ClusterSnapshot::at(panel, layout, actions, at, *stale_from));
        let is_divided = layout.partition_links.as_ref().is_some_and(|links| is_partitioned(actions, at, links));
        let speeches = draw::speeches(panel, at);
        let labels = visible_labels(panel.labels.at(at).map_or(&[], Vec::as_slice), &snapshot, &speeches);
        let overlay = (self.overlay)(&OverlayContext { run: &self.run, index, layout, snapshot: &snapshot, at });
        let hit_layer = self.input.as_ref().map(|input| hit_layer(input, layout, &snapshot, is_divided));
        let help = if self.input.is_some() { " Arrow keys choose a part, and Enter presses it." } else { "" };
        let title = if panel.title.is_empty() { self.label } else { panel.title };
        html! {
            <svg class={classes!("people-picture", is_divided.then_some("divided"))} role="group"
                aria-label={format!("{title}.{help}")} viewBox={format!("0 0 {width} {height}")}>
                { memo((layout.clone(), snapshot), move |(layout, snapshot)| {
                    draw::topology(layout, snapshot, &format!("panel-{index}"))
                }) }
                <g>{ overlay }</g>
                { draw::messages(panel, layout, at) }
                { memo((layout.clone(), speeches), |(layout, speeches)| draw::clients(layout, speeches)) }
                <g>{ for hit_layer }</g>
                { memo((layout.clone(), labels), |(layout, labels)| render_labels(labels, layout)) }
            </svg>
        }
    }
}

/// Renders the hit targets over the drawing. They are memoised, so animation does not touch them.
fn hit_layer(input: &CanvasInput, layout: &Rc<ClusterLayout>, snapshot: &ClusterSnapshot, is_divided: bool) -> Html {
    let (targets, on_press) = (hit_targets(layout, snapshot, is_divided), input.on_press.clone());
    let suggested = targets
        .iter()
        .position(|hit| matches!(&hit.press, Press::Act(action) if Some(action) == input.suggested.as_ref()));
    memo((targets, layout.clone(), suggested), move |(targets, layout, suggested)| {
        hit_targets::buttons(targets, layout, *suggested, &on_press)
    })
}
