//! The lab's picture: the diagram of one run, the crash to drag, and the verdict of each crash point.

use faultline_viz::crash_points::{CrashPoint, CrashPoints};
use faultline_viz::shapes::{self, Tone, picture_size};
use yew::prelude::*;

use super::diagram::{Diagram, Frame};
use super::view_model::{Mark, PictureVm, PointVm, Reveal};

/// The handlers of the picture's controls. A setting that an embed has locked has none.
pub struct Controls {
    pub on_point: Option<Callback<usize>>,
    pub on_vote: Option<Callback<()>>,
}

/// Renders the picture, as a plain image if there are no `controls`.
pub fn render(vm: &PictureVm, is_narrow: bool, controls: Option<&Controls>) -> Html {
    let frame = Frame { is_upright: is_narrow };
    let diagram = Diagram { frame, run: &vm.run, reveal: vm.reveal, is_view_of_b: vm.is_view_of_b };
    let points = crash_points(vm, is_narrow);
    let content = html! {
        <>
            { points.pointer() }
            { diagram.render(controls.and_then(|controls| controls.on_vote.as_ref())) }
            { points.render("point", controls.and_then(|controls| controls.on_point.as_ref())) }
        </>
    };
    shapes::picture(picture_size(is_narrow), vm.description(), controls.is_some(), content)
}

/// Places the crash points on the coordinator's lifeline.
pub fn crash_points(vm: &PictureVm, is_upright: bool) -> CrashPoints {
    let points = vm.points.iter().map(|point| crash_point(point, Frame { is_upright })).collect();
    let chosen = if vm.reveal == Reveal::ProtocolOnly {
        None
    } else {
        vm.points.iter().position(|point| point.crash == vm.run.crash())
    };
    CrashPoints { points, chosen, is_upright }
}

fn crash_point(point: &PointVm, frame: Frame) -> CrashPoint {
    CrashPoint {
        at: frame.crash_point(point.crash),
        is_crash: point.crash.is_some(),
        label: point.label.clone(),
        tone: match point.mark {
            Mark::Safe => Tone::Good,
            Mark::Blocked => Tone::Glow,
            Mark::Violated => Tone::Bad,
            Mark::LookAlike => Tone::Wash,
            Mark::Unknown => Tone::Ghost,
        },
        name: point.name.clone(),
    }
}
