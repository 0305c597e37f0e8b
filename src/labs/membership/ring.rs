//! Clusters in which every server watches the others: the marks of their history, their live layout, and a badge on each
//! server that counts who suspects it.

use faultline_model::protocols::membership::{MembershipViews, State, StateChange};
use faultline_model::scenario::Step;
use faultline_model::trace::MessageRecord;
use yew::prelude::*;

use super::observations::{Mark, cause, detection, false_positive, last_transition, name};
use super::settings::DetectorKind;
use crate::lab_kit::live::{ClusterLayout, Participant, Rect};
use crate::ui::memo::memo;
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::cluster::draw::coord;
use crate::viz::cluster::labels::Anchor;

/// Returns a mark for each crash that all servers have detected, and for each false positive.
pub fn marks(views: &MembershipViews, detector: DetectorKind, messages: &[MessageRecord], steps: &[Step]) -> Vec<Mark> {
    let mut all = Vec::new();
    for crash in &views.deaths {
        // There is nothing to detect if all had already declared the server dead.
        let Some(known) = crash.known.filter(|known| *known > crash.at) else { continue };
        let [first, last] = [crash.declared.unwrap_or(known), known].map(|at| (at - crash.at).0 / 1_000);
        let who = name(crash.replica);
        let sentence = match crash.declared == Some(crash.at) {
            true => format!("{who} crashed. Some had already declared it dead, and the last did after {last} ms."),
            false => format!(
                "{who} crashed. The first server declared it dead after {first} ms, and the last after {last} ms."
            ),
        };
        all.push(detection(crash.at, known, sentence));
    }
    // Only the first accusation is marked, until all servers consider the accused alive again.
    let mut accused = vec![0_u32; usize::from(views.n)];
    for change @ &StateChange { at, replica, about, state, .. } in &views.changes {
        let accusers = &mut accused[usize::from(about)];
        if state == State::Dead && *accusers == 0 && !last_transition(steps, about, at).1 {
            all.push(match detector {
                DetectorKind::Swim => false_positive(change, "it did not refute the suspicion in time"),
                _ => false_positive(change, &cause(change, messages, steps)),
            });
        }
        *accusers = if state == State::Dead { *accusers | 1 << replica } else { *accusers & !(1 << replica) };
    }
    all
}

/// Lays out a live run's servers in a ring, with a link between every pair.
pub fn ring_layout(n: u8, is_narrow: bool) -> ClusterLayout {
    let mut layout = ClusterLayout { is_narrow, ..ClusterLayout::default() };
    let (size, largest) = if is_narrow { ((390.0, 330.0), (104.0, 52.0)) } else { ((856.0, 400.0), (150.0, 62.0)) };
    let shrink = (6.0 / f64::from(n)).min(1.0);
    let node_size = (largest.0 * shrink, largest.1 * shrink.max(0.45));
    layout.size = size;
    let (middle_x, middle_y) = (size.0 / 2.0, size.1 / 2.0);
    let (radius_x, radius_y) = (middle_x - node_size.0 / 2.0 - 12.0, middle_y - node_size.1 / 2.0 - 18.0);
    for server in 0..n {
        let angle = std::f64::consts::TAU * (f64::from(server) / f64::from(n) - 0.25);
        let centre = (middle_x + radius_x * angle.cos(), middle_y + radius_y * angle.sin());
        layout.servers.push(Rect::new(centre, node_size));
    }
    for one in 0..n {
        for other in one + 1..n {
            let (from, to) = (layout.servers[usize::from(one)].centre, layout.servers[usize::from(other)].centre);
            let (dx, dy) = (to.0 - from.0, to.1 - from.1);
            // Clip the link to the borders of the two boxes.
            let edge = (node_size.0 / 2.0 / dx.abs().max(1.0)).min(node_size.1 / 2.0 / dy.abs().max(1.0));
            let point = |k: f64| (from.0 + dx * k, from.1 + dy * k);
            let third = (1.0 - 2.0 * edge) / 3.0;
            let curve = [point(edge), point(edge + third), point(1.0 - edge - third), point(1.0 - edge)];
            layout.add_link(Participant::Server(one), Participant::Server(other), curve, true);
        }
    }
    omit_fault_labels(&mut layout);
    layout
}

/// Omits the general labels for crashes and partitions, whose places this lab's verdicts take.
pub fn omit_fault_labels(layout: &mut ClusterLayout) {
    let servers = (0..layout.servers.len() as u8).map(Anchor::Server);
    layout.label_spots =
        servers.chain((0..layout.links.len()).map(Anchor::Link)).map(|anchor| (anchor, None)).collect();
}

/// Draws a badge on each server that others suspect or have declared dead.
pub fn overlay(views: &MembershipViews, &OverlayContext { layout, snapshot, at, .. }: &OverlayContext) -> Html {
    let (n, matrix) = (usize::from(views.n), views.at(at));
    let badge = |(about, rect): (usize, &Rect)| {
        let observers = || (0..n).filter(|observer| *observer != about && !snapshot.is_down(*observer as u8));
        let count = |state| observers().filter(|observer| matrix[observer * n + about] == state).count();
        let (class, long, short, count) = match (count(State::Dead), count(State::Suspected)) {
            (0, 0) => return None,
            (0, count) => ("suspected", "suspected by", "?", count),
            (count, _) if snapshot.is_down(about as u8) => ("dead", "declared dead by", "dead", count),
            (count, _) => ("wrong", "declared dead by", "dead?", count),
        };
        let wrongly = if class == "wrong" { ", a false positive" } else { "" };
        let label = format!("{}: {long} {count} of {}{wrongly}", name(about as u8), observers().count());
        let text = match rect.size.0 {
            width if width >= long.len() as f64 * 8.0 => format!("{long} {count}"),
            60.0.. if class == "suspected" => format!("{count} suspect{}", if count == 1 { "s" } else { "" }),
            60.0.. => format!("{count} say{} dead", if count == 1 { "s" } else { "" }),
            _ => format!("{short} {count}"),
        };
        Some((*rect, class, text, label))
    };
    let badges: Vec<_> = layout.servers.iter().take(n).enumerate().filter_map(badge).collect();
    memo(badges, |badges| html! { <g>{ for badges.iter().map(render_badge) }</g> })
}

/// Renders a badge. It is never much wider than its server, so badges cannot overlap.
fn render_badge((rect, class, text, label): &(Rect, &'static str, String, String)) -> Html {
    let n_chars = text.chars().count() as f64;
    let font_size = ((rect.size.0 + 10.0) / (n_chars * 0.5 + 0.8)).min(15.0);
    let (width, height) = (font_size * (n_chars * 0.5 + 0.8), font_size * 1.45);
    // Messages to the topmost server arrive at its bottom edge, and would cover the badge.
    let y = if rect.top() < 20.0 { rect.top() - height * 0.2 } else { rect.bottom() + height * 0.3 };
    html! {
        <g class={classes!("verdict-badge", *class)} role="img" aria-label={label.clone()}
            transform={format!("translate({} {})", coord(rect.centre.0), coord(y))}>
            <rect x={coord(-width / 2.0)} y={coord(-height / 2.0)} width={coord(width)} height={coord(height)} rx={coord(height / 2.0)} />
            <text y={coord(font_size * 0.35)} font-size={coord(font_size)}>{ text.clone() }</text>
        </g>
    }
}
