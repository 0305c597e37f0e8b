//! The parts of the picture that change only on events: links and servers.

use std::f64::consts::PI;
use std::rc::Rc;

use yew::prelude::*;

use super::crack;
use super::servers::{quorum_tags, server_box};
use crate::ui::memo::memo;
use crate::viz::cluster::layout::{ClusterLayout, LinkCurve};
use crate::viz::cluster::snapshot::ClusterSnapshot;
use crate::viz::cluster::view_model::ServerView;
use crate::viz::shapes::{Rect, bezier_point, centred_rect, centred_text, circle, coord, curve_path};

/// With more links than this, links are drawn faintly and their cracks are small.
const DENSE_FROM: usize = 20;

/// Two cracks cross if their middles are closer than this, before scaling.
const CRACK_ROOM: f64 = 24.0;

/// Drops each point that lies within `distance` of an earlier one. Crossing links then share one crack, because two
/// crossed zigzags form a hooked cross.
fn separate(points: impl Iterator<Item = Option<(f64, f64)>>, distance: f64) -> Vec<Option<(f64, f64)>> {
    points.fold(Vec::new(), |mut kept, point| {
        let is_clear = |(x, y): &(f64, f64)| {
            kept.iter()
                .flatten()
                .all(|other: &(f64, f64)| (other.0 - x).powi(2) + (other.1 - y).powi(2) >= distance.powi(2))
        };
        kept.push(point.filter(is_clear));
        kept
    })
}

/// Renders the links and servers, which change only on events.
pub fn topology(layout: &Rc<ClusterLayout>, snapshot: &ClusterSnapshot) -> Html {
    let is_dense = layout.links.iter().filter(|link| !link.is_quiet).count() > DENSE_FROM;
    let crack_scale = layout.symbol_scale() * if is_dense { 0.5 } else { 0.8 };
    let crack_at = |(index, link): (usize, &LinkCurve)| {
        let is_cut = snapshot.is_link_down[index] && snapshot.shows_link(layout, index);
        (is_cut && !snapshot.is_across_rift(layout, link)).then(|| link.mark())
    };
    let cracks = separate(layout.links.iter().enumerate().map(crack_at), CRACK_ROOM * crack_scale);
    let line = |(index, link): (usize, &LinkCurve)| {
        let d = curve_path(link.curve);
        if !snapshot.is_link_down[index] {
            let grip = link.can_partition.then(|| circle("grip", link.mark(), 4.8 * layout.symbol_scale()));
            return html! { <g key={index}><path class="cable" {d} />{ for grip }</g> };
        }
        let middle = link.mark();
        let next = bezier_point(link.curve, link.mark_at + 0.03);
        let angle = (next.1 - middle.1).atan2(next.0 - middle.0) * 180.0 / PI - 18.0;
        html! {
            <g key={index}>
                <path class="cable severed" {d} />
                { for cracks[index].map(|at| crack(at, crack_scale, angle)) }
            </g>
        }
    };
    let server = |(index, (server, rect)): (usize, (&ServerView, &Rect))| {
        let all = layout.clone();
        let tags = [&snapshot.quorums.write, &snapshot.quorums.read].map(|quorum| quorum.contains(&(index as u8)));
        let deps = (index, server.clone(), *rect, tags, (layout.is_narrow, layout.style, layout.server_names));
        let server = memo(deps, move |(index, server, rect, tags, _)| {
            html! {
                <g class={classes!((*tags == [true; 2]).then_some("in-both-quorums"))}>
                    { server_box(*index, server, *rect, &all) }{ quorum_tags(*tags, *rect, &all) }
                </g>
            }
        });
        html! { <g key={index}>{ server }</g> }
    };
    html! {
        <g class={classes!(is_dense.then_some("dense"))}>
            <path class="cable" d={layout.stems.clone()} />
            <g>{ for layout.links.iter().enumerate().filter(|(index, _)| snapshot.shows_link(layout, *index)).map(line) }</g>
            <g>{ for layout.rifts.iter().zip(&snapshot.rifts).map(|(rift, state)| rift.view(*state)) }</g>
            <g>{ for layout.arms.iter().map(|rect| arm(*rect, layout)) }</g>
            <g>{ for layout.ports.iter().enumerate().map(|(key, (x, y))| {
                html! { <circle {key} class="port" cx={coord(*x)} cy={coord(*y)} r="4.5" /> }
            }) }</g>
            <g>{ for snapshot.servers.iter().zip(&layout.servers).enumerate().map(server) }</g>
        </g>
    }
}

/// Renders a coordinator's arm, whose inner end lies under its server and a badge.
fn arm(rect: Rect, layout: &ClusterLayout) -> Html {
    let x = rect.centre.0 + 7.0_f64.copysign(rect.centre.0 - layout.size.0 / 2.0);
    let word = if layout.is_narrow { "via" } else { "coordinator" };
    html! { <g class="arm">{ centred_rect("", rect, 5.0) }{ centred_text("", (x, rect.centre.1 - 0.5), 13.0, word) }</g> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_that_cross_at_their_middles_share_a_crack() {
        let middles = [Some((0.0, 0.0)), None, Some((3.0, 0.0)), Some((30.0, 0.0))];
        assert_eq!(separate(middles.into_iter(), 20.0), [Some((0.0, 0.0)), None, None, Some((30.0, 0.0))]);
    }
}
