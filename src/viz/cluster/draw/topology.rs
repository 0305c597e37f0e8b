//! The parts of the picture that change only on events: sites, links and servers.

use std::f64::consts::PI;
use std::rc::Rc;

use yew::prelude::*;

use super::servers::{quorum_tags, server_box};
use super::{bezier_path, coord, crack};
use crate::ui::memo::memo;
use crate::viz::cluster::layout::{ClusterLayout, LinkCurve, Rect, bezier_point};
use crate::viz::cluster::snapshot::ClusterSnapshot;
use crate::viz::cluster::view_model::ServerView;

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

/// Renders the links, sites and servers, which change only on events.
pub fn topology(layout: &Rc<ClusterLayout>, snapshot: &ClusterSnapshot) -> Html {
    let scale = if layout.is_narrow { 0.82 } else { 1.05 };
    let is_dense = layout.links.len() > DENSE_FROM;
    let crack_scale = scale * if is_dense { 0.4 } else { 0.8 };
    let cut_at = layout.links.iter().zip(&snapshot.is_link_down);
    let cracks =
        separate(cut_at.map(|(link, is_cut)| is_cut.then(|| bezier_point(link.curve, 0.5))), CRACK_ROOM * crack_scale);
    let line = |(index, link): (usize, &LinkCurve)| {
        let d = bezier_path(link.curve);
        if !snapshot.is_link_down[index] {
            let (x, y) = bezier_point(link.curve, 0.5);
            let grip = link.can_partition.then(|| {
                html! { <circle class="grip" cx={coord(x)} cy={coord(y)} r={if layout.is_narrow { "4" } else { "5" }} /> }
            });
            return html! { <g key={index}><path class="cable" {d} />{ for grip }</g> };
        }
        let (middle, next) = (bezier_point(link.curve, 0.5), bezier_point(link.curve, 0.53));
        let angle = (next.1 - middle.1).atan2(next.0 - middle.0) * 180.0 / PI - 18.0;
        html! {
            <g key={index}>
                <path class="cable" pathLength="100" stroke-dasharray="44 12 44" {d} />
                { for cracks[index].map(|at| crack(at, crack_scale, angle)) }
            </g>
        }
    };
    let site = |(rect, name, is_right): &(Rect, &'static str, bool)| {
        let x = if *is_right { rect.right() - 12.0 } else { rect.left() + 12.0 };
        html! {
            <g key={*name} class="town">
                <rect x={coord(rect.left())} y={coord(rect.top())} width={coord(rect.size.0)} height={coord(rect.size.1)} rx="10" />
                <text class={if *is_right { "end" } else { "start" }} x={coord(x)} y={coord(rect.bottom() - 10.0)}
                    font-size={if layout.is_narrow { "14" } else { "18" }}>{ *name }</text>
            </g>
        }
    };
    let server = |(index, (server, rect)): (usize, (&ServerView, &Rect))| {
        let all = layout.clone();
        let tags = [&snapshot.quorums.write, &snapshot.quorums.read].map(|quorum| quorum.contains(&(index as u8)));
        let deps = (index, server.clone(), *rect, tags, (layout.is_narrow, layout.n_cards, layout.server_names));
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
            <g>{ for layout.sites.iter().map(site) }</g>
            <path class="cable" d={layout.stems.clone()} />
            <g>{ for layout.links.iter().enumerate().map(line) }</g>
            <g>{ for layout.ports.iter().enumerate().map(|(key, (x, y))| {
                html! { <circle {key} class="port" cx={coord(*x)} cy={coord(*y)} r="4.5" /> }
            }) }</g>
            <g>{ for snapshot.servers.iter().zip(&layout.servers).enumerate().map(server) }</g>
        </g>
    }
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
