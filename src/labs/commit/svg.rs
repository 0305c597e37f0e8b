//! The lab's picture: the diagram of one run, the crash to drag, and the verdict of each crash point.

use yew::prelude::*;

use super::diagram::{Diagram, Frame, button};
use super::settings::CRASH_POINTS;
use super::strings;
use super::view_model::{Mark, PictureVm, PointVm, Reveal};
use crate::viz::primitives::text;
use crate::viz::sketch::{self, Handle, SMALL, Tone, arrow, chip, disc, draggable, grips, lines, straight, stroke};

/// The attribute of the parts at which a drag of the crash can begin.
pub const HANDLE: &str = "data-handle";

/// The handlers of the picture's controls. A setting that an embed has locked has none.
pub struct Controls {
    pub on_point: Option<Callback<Option<usize>>>,
    pub on_vote: Option<Callback<()>>,
}

/// Renders the picture, as a plain image if there are no `controls`.
pub fn render(vm: &PictureVm, is_narrow: bool, controls: Option<&Controls>) -> Html {
    let frame = Frame { is_upright: is_narrow };
    let diagram = Diagram { frame, run: &vm.run, reveal: vm.reveal, is_view_of_b: vm.is_view_of_b };
    let on_point = controls.and_then(|controls| controls.on_point.as_ref());
    let chosen = vm.points.iter().position(|point| point.crash == vm.run.crash());
    let chosen = chosen.filter(|_| vm.reveal != Reveal::ProtocolOnly);
    let crash = |at: usize| match on_point {
        Some(_) => handle(&diagram, at, &vm.points[at]),
        None => diagram.crash_mark(),
    };
    let point = |(at, point)| crash_point(frame, point, chosen == Some(at), on_point);
    let content = html! {
        <>
            <g>{ for chosen.map(|at| pointer(frame, &vm.points[at])) }</g>
            { diagram.render(controls.and_then(|controls| controls.on_vote.as_ref())) }
            { headings(frame) }
            <g data-setting={on_point.map(|_| "point")}>
                <g>{ for vm.points.iter().enumerate().map(point) }</g>
                <g>{ for chosen.map(crash) }</g>
            </g>
        </>
    };
    sketch::picture(sketch::size(is_narrow), vm.description(), controls.is_some(), content)
}

/// Returns the crash point that is nearest to a position in the picture.
pub fn nearest_point(is_narrow: bool, position: [i32; 2]) -> Option<usize> {
    let (frame, axis) = (Frame { is_upright: is_narrow }, usize::from(is_narrow));
    let distance = |crash: &Option<usize>| frame.crash_point(*crash, 0)[axis].abs_diff(position[axis]);
    CRASH_POINTS.iter().map(|(_, crash)| *crash).min_by_key(distance).flatten()
}

fn verdict_position(frame: Frame, point: &PointVm) -> [i32; 2] {
    let [x, y] = frame.crash_point(point.crash, 0);
    frame.pick([x, 295], [326, y])
}

/// Renders the dotted line from the crash to its verdict.
fn pointer(frame: Frame, point: &PointVm) -> Html {
    let ([x0, y0], [x1, y1]) = (frame.crash_point(point.crash, 0), verdict_position(frame, point));
    stroke("thin dotted", format!("M{x0} {y0}L{x1} {y1}"), Tone::Ink)
}

fn headings(frame: Frame) -> Html {
    if frame.is_upright {
        return lines("soft", [326, 14], SMALL, "If it fails\nhere:");
    }
    html! {
        <>
            { lines("soft", [38, 295], SMALL, "If it\nfails here:") }
            { text("end soft", [622, 307], SMALL, "time") }
            { arrow("thin", straight([628, 303], [678, 303]), Tone::Plain) }
        </>
    }
}

/// Renders a crash point's dot on the coordinator's lifeline, and its verdict.
fn crash_point(frame: Frame, point: &PointVm, is_chosen: bool, on_point: Option<&Callback<Option<usize>>>) -> Html {
    let tone = match point.mark {
        Mark::Safe => Tone::Good,
        Mark::Blocked => Tone::Glow,
        Mark::Violated => Tone::Bad,
        Mark::LookAlike => Tone::Wash,
        Mark::Unknown => Tone::Ghost,
    };
    let ([x, y], [dot_x, dot_y]) = (verdict_position(frame, point), frame.crash_point(point.crash, 0));
    let outline = is_chosen.then(|| sketch::rounded_rect([x - 30, y - 19], [60, 38], 5, Tone::Solid));
    let verdict = html! { <><g>{ for outline }</g>{ chip([x, y], [56, 34], tone, SMALL, &point.label) }</> };
    let dot = disc([dot_x, dot_y], 4, Tone::Plain);
    let Some(on_point) = on_point else { return html! { <g>{ dot }{ verdict }</g> } };
    let crash = point.crash;
    html! {
        <g>
            { dot }
            <circle class="touch-target crash-dot" data-handle="0" cx={dot_x.to_string()} cy={dot_y.to_string()} r="12" />
            { button(point.name.clone(), is_chosen, on_point.reform(move |()| crash), verdict) }
        </g>
    }
}

fn handle(diagram: &Diagram, index: usize, point: &PointVm) -> Html {
    let at = diagram.frame.crash_point(point.crash, 0);
    let handle = Handle {
        index: 0,
        label: strings::HANDLE.to_owned(),
        range: 1..=CRASH_POINTS.len() as i32,
        value: index as i32 + 1,
        value_text: point.name.clone(),
        at,
    };
    draggable(handle, html! { <>{ diagram.crash_mark() }{ grips(at, 15, diagram.frame.pick(0, 90)) }</> })
}
