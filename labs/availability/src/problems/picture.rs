//! The block diagram of an exam problem: without any result, and with components that can be picked.

use faultline_lab_kit::problem::Figure;
use faultline_model::protocols::quorum_system::members;
use faultline_model::reliability::block_diagram::BlockPath;
use faultline_viz::shapes::{Rect, centred_rect, view_box};
use yew::prelude::*;

use crate::picture::description::describe_diagram;
use crate::picture::draw::{Labels, diagram, grown};
use crate::picture::layout::{Layout, Room};
use crate::picture::static_view::CLASS;
use crate::picture::tree::{AllNeeded, Part};
use crate::settings::AvailabilityConfig;
use crate::strings::join_names;

/// Renders the diagram, with the block at `lit` marked. Once its part is done, the picked set has crashed.
pub fn picture(config: &AvailabilityConfig, lit: Option<&BlockPath>, figure: &Figure) -> Html {
    let ids: Vec<String> = config.diagram.instances().into_iter().map(|instance| instance.id).collect();
    let down = if figure.is_done { figure.picked } else { 0 };
    let crashed = members(down).map(|nth| ids[usize::from(nth)].clone()).collect();
    let config = &AvailabilityConfig { crashed, ..config.clone() };

    let size = if figure.is_narrow { (360.0, 260.0) } else { (820.0, 320.0) };
    let layout = Layout::new(config, &Room::bare(size, AllNeeded::Group));

    let mut label = describe_diagram(config);
    if let Some(marked) = lit.and_then(|path| config.diagram.block(path)) {
        label += &format!(" The marked block has {}.", join_names(&marked.drawn_components()));
    }

    let marked = lit.and_then(|path| bounds(&layout, path)).map(|it| centred_rect("in-question", grown(it, 4.0), 6.0));
    let pickable = |part: &Part, drawn: Html| {
        let nth = ids.iter().position(|id| *id == part.at.id());
        let onclick =
            figure.on_press.as_ref().zip(nth).map(|(on_press, nth)| on_press.reform(move |_: MouseEvent| nth));
        let is_picked = onclick.is_some() && nth.is_some_and(|nth| figure.picked >> nth & 1 == 1);
        html! { <g class={classes!(is_picked.then_some("picked"), onclick.as_ref().map(|_| "invited"))} {onclick}>{ drawn }</g> }
    };

    html! {
        <svg class={CLASS} role="img" aria-label={label} viewBox={view_box(layout.size)}>
            <g>{ for marked }</g>
            { diagram(&layout, Labels::GIVEN, &pickable) }
        </svg>
    }
}

/// Returns the rectangle around a block. Of a replicated component, that is its first replica.
fn bounds(layout: &Layout, path: &BlockPath) -> Option<Rect> {
    if let Some((_, place)) = layout.parts.iter().find(|(part, _)| part.at.path == *path) {
        return Some(*place);
    }

    let inside = layout.parts.iter().filter(|(part, _)| part.at.path.0.starts_with(&path.0));
    inside.map(|(_, place)| *place).reduce(|one, other| {
        let (left, right) = (one.left().min(other.left()), one.right().max(other.right()));
        let (top, bottom) = (one.top().min(other.top()), one.bottom().max(other.bottom()));
        Rect::new((left.midpoint(right), top.midpoint(bottom)), (right - left, bottom - top))
    })
}
