//! What the story adds to the CAP picture: the student's server, the side that it cannot see, a slow link and a timer.

use faultline_lab_kit::cluster::{Participant, Rect};
use faultline_model::units::tick::Tick;
use faultline_platform::content::{Exercise, ViewOption};
use faultline_viz::cluster::actions::held_link;
use faultline_viz::cluster::canvas::{OverlayContext, StepFraming};
use faultline_viz::cluster::layout::ClusterLayout;
use faultline_viz::shapes::{bezier_point, centred_rect, centred_text};
use yew::prelude::*;

/// S3, and Ben, who asks it.
const OWN_SERVER: u8 = 2;
const READER: u8 = 1;

/// Reads a step's view options.
pub fn framing(step: &Exercise) -> StepFraming {
    StepFraming {
        role: step.has_view(ViewOption::AsS3).then_some(OWN_SERVER),
        is_fogged: step.has_view(ViewOption::Fog),
        is_timed: step.has_view(ViewOption::Timed),
        ..StepFraming::default()
    }
}

/// Draws the additions.
pub fn overlay(context: &OverlayContext) -> Html {
    let OverlayContext { layout, framing, .. } = *context;
    let font_size = if layout.is_narrow { 13.0 } else { 15.0 };
    let own = framing.role.and_then(|server| layout.servers.get(usize::from(server)).copied());

    html! {
        <g class="framing">
            <g>{ for framing.viewpoint().map(|server| fog(server, layout, font_size)) }</g>
            <g>{ for own.map(own_frame) }</g>
            <g>{ for slow_link(context, font_size) }</g>
            <g>{ for timer(context) }</g>
        </g>
    }
}

/// Draws a frame round the student's server.
fn own_frame(own: Rect) -> Html {
    centred_rect("own-server", Rect::new(own.centre, (own.size.0 + 12.0, own.size.1 + 12.0)), 6.0)
}

/// Labels the link whose messages are held back, if there is one.
fn slow_link(&OverlayContext { run, layout, at, .. }: &OverlayContext, font_size: f64) -> Option<Html> {
    let (from, to) = held_link(&run.actions, at)?;
    let (link, _) = layout.find_link(from, to)?;
    let (x, y) = bezier_point(link.curve, 0.5);
    Some(centred_text("link-note slow-link", (x, y + font_size), font_size, "slow link"))
}

/// Says beside Ben's bubble how long he has waited, if the step is timed.
fn timer(&OverlayContext { run, index, layout, framing, at, .. }: &OverlayContext) -> Option<Html> {
    if !framing.is_timed {
        return None;
    }

    // Only a read that began after the last fault is the one in question.
    let since = run.actions.iter().rfind(|action| action.at <= at).map(|action| action.at);
    let read = run.model.panels[index].requests.latest_of(READER, at).filter(|read| Some(read.invoked) > since)?;
    let ms = (read.returned.unwrap_or(at).min(at).0 - read.invoked.0) / Tick::MILLISECOND.0;

    let bubble = (*layout.clients.get(usize::from(READER))?)?.bubble;
    let at = (layout.size.0 / 2.0, bubble.corner.1 + bubble.size.1 / 2.0);
    Some(centred_text("timer", at, bubble.font_size, format!("Ben waited {ms} ms")))
}

/// Covers the side of the fault line that `own` cannot see.
fn fog(own: u8, layout: &ClusterLayout, font_size: f64) -> Html {
    let Some((line, _)) = layout.partition_knob else { return Html::default() };
    let bottom = layout.servers[0].bottom() + 8.0;
    let area = Rect::new((line / 2.0 - 6.0, bottom / 2.0 + 2.0), (line - 20.0, bottom - 4.0));

    let words = format!("{} cannot see this side", layout.name(Participant::Server(own)));
    let words_at = (area.centre.0, layout.servers[0].top() - font_size);
    html! { <>{ centred_rect("fog", area, 6.0) }{ centred_text("halo", words_at, font_size, words) }</> }
}
