//! A finished run's picture as a component, for pages that are not labs.

use std::rc::Rc;

use faultline_ui::memo::{Identity, use_stable_callback};
use faultline_ui::viewport::use_viewport;
use yew::prelude::*;

use super::RecordedCluster;
use super::layout::Format;
use crate::cluster::canvas::{Canvas, CanvasInput, Press};
use crate::cluster::description::{describe, describe_system};
use crate::cluster::instant::RunKind;
use crate::cluster::view_model::{ClusterRun, LiveViewModel, NEVER};
use crate::description::description;
use crate::playback::{Playhead, animated};
use crate::strings;

#[derive(Properties)]
pub struct RecordedViewProps {
    pub cluster: RecordedCluster,
    pub playhead: Playhead,
    /// The accessible name.
    pub label: &'static str,
    /// `None` if nothing can be pressed.
    #[prop_or_default]
    pub on_press: Option<Callback<Press>>,
}

/// Never equal, because the playhead's frame callbacks must be registered again on each render of its owner.
impl PartialEq for RecordedViewProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The picture of a finished run at the playhead. Space and the arrow keys control playback.
#[component]
pub fn RecordedView(RecordedViewProps { cluster, playhead, label, on_press }: &RecordedViewProps) -> Html {
    let viewport = use_viewport();
    let drawn = use_memo((Identity::of(&cluster.index), viewport.is_narrow), |(_, is_narrow)| {
        let model = LiveViewModel::new(vec![cluster.panel("")], Vec::new(), Vec::new());
        let run =
            ClusterRun { model: Rc::new(model), actions: Rc::default(), stale_from: NEVER, kind: RunKind::Finite };
        (run, Rc::new(cluster.layout(Format::for_stage(1, *is_narrow))))
    });
    let stable = use_stable_callback(on_press.clone().unwrap_or_default());
    let input = on_press.is_some().then_some(CanvasInput { on_press: stable, suggested: None });
    let canvas = Canvas { input, ..Canvas::new(drawn.0.clone(), vec![drawn.1.clone()], label, |_| Html::default()) };
    let state = describe(&canvas, playhead.at, describe_system);
    html! {
        <div class="cluster" role="group" tabindex="0" aria-label={strings::CLUSTER} onkeydown={playhead.on_key()}>
            { description(state) }
            { animated(playhead, move |at| canvas.svg(0, at)) }
        </div>
    }
}
