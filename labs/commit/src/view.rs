//! Page component of the two-phase commit lab: the picture, with the story and controls beside it and the tabs.

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::controls::advanced::has_advanced;
use faultline_lab_kit::controls::switch_field::switch_field;
use faultline_lab_kit::editing::crash_drag::use_crash_drag;
use faultline_lab_kit::frame::{PageSlots, caption_of};
use faultline_lab_kit::layout::{LabLayout, Tab, use_layout};
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::use_rest;
use faultline_platform::content::ViewOption;
use faultline_ui::lazy::RenderFn;
use faultline_ui::term::with_emphasis;
use faultline_ui::undo_step::UndoStep;
use yew::prelude::*;

use super::caption::caption;
use super::settings::{CRASH_POINTS, CommitConfig};
use super::tabs::{self, CommitTabProps};
use super::view_model::{PictureVm, Reveal};
use super::{fingerprint, runs, strings, svg};

lazy_rest! { static REST: RenderFn<CommitTabProps> = commit_rest(tabs::render_tabs); }

type CommitSession = Session<CommitConfig>;

/// The lab's root component.
#[component]
pub fn CommitLab() -> Html {
    let session = use_session::<CommitConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);

    let vm = PictureVm::new(&session.config, reveal(&layout));
    let picture = use_picture(&session, &vm, layout.viewport.is_narrow);

    let props = CommitTabProps { session: session.clone(), layout: layout.clone() };
    let page = PageSlots {
        class: "commit simulated",
        aria_labels: ["Messages, locks and the crash", strings::CONTROLS],
        fingerprint: Some(&|| fingerprint(&runs(&session.config))),
        picture,
        caption: caption_of(with_emphasis(&caption(&vm))),
        controls: controls(&session),
        tabs: rest.render(&props),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}

/// Returns how much of the run the picture can show without answering an open question.
fn reveal(layout: &LabLayout) -> Reveal {
    if !layout.is_asking() {
        Reveal::Everything
    } else if layout.mode.has_view(ViewOption::AnyPoint) {
        Reveal::ProtocolOnly
    } else {
        Reveal::UpToCrash
    }
}

/// Renders the picture on a drag surface. While a question is open, it has no controls.
#[hook]
fn use_picture(session: &CommitSession, vm: &PictureVm, is_narrow: bool) -> Html {
    let is_open = vm.reveal == Reveal::Everything;
    // Moving the crash also turns crashes on.
    let may_crash = session.config.has_crash || !session.access.locks("crash");
    let is_movable = is_open && !session.access.locks("point") && may_crash;

    let for_crash = session.clone();
    let move_crash = move |(index, undo_step): (usize, UndoStep)| {
        for_crash.change(undo_step, move |config| config.set_point(CRASH_POINTS[index].1));
    };
    let on_move = is_movable.then(|| Callback::from(move_crash));

    let for_vote = session.clone();
    let toggle_vote = move |()| for_vote.change(UndoStep::New, |config| config.plan.has_refusal ^= true);
    let controls = is_open.then(|| svg::Controls {
        on_point: on_move.as_ref().map(|on_move| on_move.reform(|index| (index, UndoStep::New))),
        on_vote: (!session.access.locks("refuse")).then(|| Callback::from(toggle_vote)),
    });

    let picture = svg::render(vm, is_narrow, controls.as_ref());
    use_crash_drag(picture, &svg::crash_points(vm, is_narrow), on_move)
}

fn controls(session: &CommitSession) -> Controls {
    let for_vote = session.clone();
    let on_vote =
        Callback::from(move |is_no| for_vote.change(UndoStep::New, move |config| config.plan.has_refusal = is_no));
    let for_view = session.clone();
    let on_view = Callback::from(move |is_b| for_view.update_view_state(move |config| config.is_view_of_b = is_b));

    let config = &session.config;
    let mut controls = Controls::default();
    // Four controls fit the guide, and would leave Settings empty.
    if *session.mode() == Mode::Play && !has_advanced(session) {
        controls = Controls { lacks: &[Tab::Settings], ..controls.with_n_main(4) };
    }
    controls
        .fields(session, &["silence", "keeper"])
        .with("refuse", bool_switch(strings::VOTE_LABEL, strings::vote_of_b, config.plan.has_refusal, on_vote))
        .with("view", bool_switch("Show", strings::view, config.is_view_of_b, on_view))
}

/// Renders a switch with a named option for `false` and one for `true`.
fn bool_switch(label: &'static str, name: fn(bool) -> &'static str, value: bool, on_choose: Callback<bool>) -> Html {
    let on_choose = on_choose.reform(|index: usize| index == 1);
    switch_field(label, &[name(false), name(true)], Some(value.into()), on_choose)
}
