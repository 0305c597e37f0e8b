//! What the story adds to the CAP picture: the student's server, the side that it cannot see, a slow link and a timer.

use faultline_lab_kit::cluster::{Participant, Rect};
use faultline_model::units::tick::Tick;
use faultline_platform::content::{Exercise, ViewOption};
use faultline_viz::cluster::actions::held_link;
use faultline_viz::cluster::canvas::{OverlayContext, StepFraming};
use faultline_viz::cluster::layout::ClusterLayout;
use faultline_viz::shapes::{bezier_point, centred_rect, text};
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
            <g>{ for own.and_then(|own| timer(context, own)) }</g>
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
    Some(text("start slow-link", (x + 14.0, y - font_size - 8.0), font_size, "slow link"))
}

/// Says under the student's server how long Ben has waited, if the step is timed.
fn timer(&OverlayContext { run, index, layout, framing, at, .. }: &OverlayContext, own: Rect) -> Option<Html> {
    if !framing.is_timed {
        return None;
    }

    // Only a read that began after the last fault is the one in question.
    let since = run.actions.iter().rfind(|action| action.at <= at).map(|action| action.at);
    let read = run.model.panels[index].requests.latest_of(READER, at).filter(|read| Some(read.invoked) > since)?;
    let ms = (read.returned.unwrap_or(at).min(at).0 - read.invoked.0) / Tick::MILLISECOND.0;

    Some(if layout.is_narrow {
        text("timer", (own.centre.0, own.bottom() + 28.0), 18.0, format!("{ms} ms"))
    } else {
        text("timer", (own.centre.0 + 56.0, own.bottom() + 60.0), 20.0, format!("Ben waited {ms} ms"))
    })
}

/// Covers the side of the partition line that `own` cannot see.
fn fog(own: u8, layout: &ClusterLayout, font_size: f64) -> Html {
    let others: Vec<Rect> =
        (0..).zip(&layout.servers).filter(|(server, _)| *server != own).map(|(_, it)| *it).collect();
    let ([top, bottom], Some((line, _))) = (&others[..], layout.partition_knob) else { return Html::default() };
    let middle = f64::midpoint(top.centre.1, bottom.centre.1);
    let size = (line - 18.0, bottom.bottom() - top.top() + 20.0);
    let name = layout.name(Participant::Server(own));
    html! {
        <>
            { centred_rect("fog", Rect::new((4.0 + size.0 / 2.0, middle), size), 6.0) }
            { text("halo", (top.centre.0, middle - 3.0), font_size, format!("{name} cannot")) }
            { text("halo", (top.centre.0, middle + font_size - 1.0), font_size, "see this side") }
        </>
    }
}
