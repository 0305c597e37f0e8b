//! The interactive cluster views of a live run. Static elements are memoised and re-render only when the state changes;
//! messages re-render on every animation frame.

use std::rc::Rc;

use yew::prelude::*;

use super::actions::is_partitioned;
use super::draw;
use super::hit_targets::{self, HitTarget, TargetId, hit_targets};
use super::layout::ClusterLayout;
use super::main_panel::MainPanel;
use super::snapshot::ClusterSnapshot;
use super::ui_state::update_ui;
use super::view_model::Panel;
use crate::ui::memo::memo;
use crate::ui::widgets::dynamic_text;

impl MainPanel {
    /// Renders one cluster view per system, side by side.
    pub fn cluster_views(&self) -> Html {
        let panels = self.run.model.panels.iter().zip(&self.layouts).enumerate();
        html! {
            <div class={format!("pictures n{}", self.layouts.len())}>
                { for panels.map(|(index, (panel, layout))| self.cluster_view(index, panel, layout)) }
            </div>
        }
    }

    fn cluster_view(&self, index: usize, panel: &Panel, layout: &Rc<ClusterLayout>) -> Html {
        let (at, actions) = (self.clock.at, &self.run.actions);
        let (width, height) = layout.size;
        let snapshot = Rc::new(ClusterSnapshot::at(panel, layout, actions, at, self.run.stale_from));
        let partition = (*self.partition_links).as_ref().map(|links| (links, is_partitioned(actions, at, links)));
        let targets = hit_targets(layout, &snapshot, partition);
        let tally = panel.tally.at(at).map(|(number, rest, is_bad)| {
            html! {
                <p class={if *is_bad { "tally bad" } else { "tally" }}>
                    <b>{ dynamic_text(number.clone()) }</b>{ " " }{ dynamic_text(rest.clone()) }
                </p>
            }
        });
        let label = format!("{}. The arrow keys choose a thing, Enter breaks or mends it.", self.strings.label);
        let class = classes!("people-picture", partition.is_some_and(|(_, is_down)| is_down).then_some("divided"));
        html! {
            <div key={index} class="scene">
                if !panel.title.is_empty() { <h2>{ panel.title }</h2> }
                { for tally }
                <svg {class} role="group" aria-label={label} viewBox={format!("0 0 {width} {height}")}>
                    { memo((layout.clone(), snapshot), move |(layout, snapshot)| {
                        draw::topology(layout, snapshot, &format!("panel-{index}"))
                    }) }
                    { draw::messages(panel, layout, at) }
                    { memo((layout.clone(), draw::speeches(panel, at)), |(layout, speeches)| {
                        draw::clients(layout, speeches)
                    }) }
                    { self.hit_layer(index, targets, layout) }
                </svg>
            </div>
        }
    }

    /// Renders the hit targets over the drawing. They are memoised, so animation does not touch them.
    fn hit_layer(&self, index: usize, targets: Vec<HitTarget>, layout: &Rc<ClusterLayout>) -> Html {
        let (on_action, dispatcher) = (self.on_action.clone(), self.dispatcher.clone());
        let prompt = self.strings.first_prompt;
        let shows_prompt = self.run.actions.is_empty() && index == 0;
        memo((targets, layout.clone(), shows_prompt), move |(targets, layout, shows_prompt)| {
            let on_press = {
                let (targets, on_action, dispatcher) = (targets.clone(), on_action.clone(), dispatcher.clone());
                Callback::from(move |pressed: usize| match targets.get(pressed) {
                    Some(HitTarget { action: Some(action), .. }) => on_action.emit(action.clone()),
                    Some(HitTarget { id: TargetId::Menu(server), .. }) => {
                        let server = *server;
                        update_ui(&dispatcher, move |ui| {
                            ui.menu_server = Some(server).filter(|it| ui.menu_server != Some(*it))
                        });
                    }
                    _ => {}
                })
            };
            let is_first = |hit: &HitTarget| matches!(hit.id, TargetId::Server(_) | TargetId::Partition);
            let first = targets.iter().position(is_first).unwrap_or(0);
            let suggested = shows_prompt.then_some(prompt.0);
            // The prompt has its own group, so that removing it does not recreate the focused button.
            html! {
                <g>
                    { hit_targets::buttons(targets, layout, first, suggested, &on_press) }
                    <g>{ for shows_prompt.then(|| first_prompt(targets, layout, prompt)) }</g>
                </g>
            }
        })
    }
}

/// Renders the prompt next to the target that the user should try first.
fn first_prompt(targets: &[HitTarget], layout: &ClusterLayout, (target, text): (TargetId, &'static str)) -> Html {
    let Some(HitTarget { at: (x, y), .. }) = targets.iter().find(|hit| hit.id == target) else {
        return Html::default();
    };
    let below = match target {
        TargetId::Server(server) => layout.servers[usize::from(server)].size.1 / 2.0 + 20.0,
        _ => 40.0,
    };
    let font_size = match layout.is_narrow {
        true => "14",
        false if layout.size.0 < 500.0 => "19",
        false => "16",
    };
    let y = (y + below).min(layout.size.1 - 3.0);
    html! { <text class="invite" x={draw::coord(*x)} y={draw::coord(y)} font-size={font_size}>{ text }</text> }
}
