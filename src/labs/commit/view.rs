//! Page component of the two-phase commit lab: the picture, with the story and controls beside it and the tabs below.

use yew::prelude::*;

use super::caption::caption;
use super::settings::{CRASH_POINTS, CommitConfig};
use super::svg::{self, Controls};
use super::tabs::{self, CommitTabProps};
use super::view_model::{PictureVm, Reveal};
use super::{fingerprint, runs, strings};
use crate::lab_kit::controls::basic_fields;
use crate::lab_kit::drag_surface::{Phase, Pointer, index_in, use_drag_surface};
use crate::lab_kit::editor_controls::switch;
use crate::lab_kit::layout::{PageSlots, use_layout};
use crate::lab_kit::session::{Session, use_session};
use crate::platform::embed;
use crate::ui::lazy::{lazy_view, use_lazy_idle};
use crate::ui::term::with_emphasis;
use crate::viz::sketch;

lazy_view! { static LAZY_TABS: CommitTabProps = commit_tabs::commit_tabs(tabs::render_tabs); }

type CommitSession = Session<CommitConfig>;

/// The lab's root component.
#[component]
pub fn CommitLab() -> Html {
    let session = use_session::<CommitConfig>();
    let (layout, tabs) = (use_layout(&session), use_lazy_idle(&LAZY_TABS));
    let reveal = match layout.is_asking() {
        true if layout.mode.has_view("any-point") => Reveal::ProtocolOnly,
        true => Reveal::UpToCrash,
        false => Reveal::Everything,
    };
    let vm = PictureVm::new(&session.config, reveal);
    let picture = use_picture(&session, &vm, layout.viewport.is_narrow);
    let props = CommitTabProps { session: session.clone(), layout: layout.clone() };
    let page = PageSlots {
        class: "commit simulated",
        aria_labels: [strings::VISUALISATION, strings::CONTROLS],
        fingerprint: Some(&|| fingerprint(&runs(&session.config))),
        stage: html! { <>{ picture }<p class="stage-caption" role="status">{ with_emphasis(&caption(&vm)) }</p></> },
        controls: controls(&session),
        below: tabs.render(&props),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}

/// Renders the picture on a drag surface. While a question is open, it has no controls.
#[hook]
fn use_picture(session: &CommitSession, vm: &PictureVm, is_narrow: bool) -> Html {
    let surface = use_drag_surface();
    // During a drag, whether it has moved the crash yet. All its moves are one undo step.
    let drag = use_mut_ref(|| None::<bool>);
    let (crash, is_open) = (session.config.crash(), vm.reveal == Reveal::Everything);
    let is_movable = is_open && !embed::locks("point") && (session.config.has_crash || !embed::locks("crash"));
    let move_crash = {
        let session = session.clone();
        move |to: Option<usize>, is_gesture: bool| {
            if is_movable && to != crash {
                session.change(is_gesture, move |config| config.set_point(to));
            }
        }
    };
    let on_pointer = {
        let move_crash = move_crash.clone();
        Callback::from(move |Pointer { phase, at, event }| {
            let has_moved = match phase {
                Phase::Down => index_in(&event, svg::HANDLE).map(|_| false),
                Phase::Move => *drag.borrow(),
                Phase::Up | Phase::Cancel => None,
            };
            let to = svg::nearest_point(is_narrow, at);
            drag.replace(has_moved.map(|has_moved| has_moved || to != crash));
            has_moved.into_iter().for_each(|has_moved| move_crash(to, has_moved));
        })
    };
    let onkeydown = {
        let move_crash = move_crash.clone();
        Callback::from(move |event: KeyboardEvent| {
            if let Some(to) = index_in(&event, svg::HANDLE).and_then(|_| point_after_key(crash, &event)) {
                event.prevent_default();
                move_crash(to, false);
            }
        })
    };
    let session = session.clone();
    let toggle_vote = move |()| session.change(false, |config| config.plan.has_refusal ^= true);
    let controls = is_open.then(|| Controls {
        on_point: is_movable.then(|| Callback::from(move |to| move_crash(to, false))),
        on_vote: (!embed::locks("refuse")).then(|| Callback::from(toggle_vote)),
    });
    surface.view(svg::render(vm, is_narrow, controls.as_ref()), sketch::size(is_narrow), on_pointer, onkeydown)
}

/// Returns the crash point to which a key moves the handle, or `None` for any other key.
fn point_after_key(crash: Option<usize>, event: &KeyboardEvent) -> Option<Option<usize>> {
    let last = CRASH_POINTS.len() - 1;
    let index = match event.key().as_str() {
        "Home" => 0,
        "End" => last,
        _ => crash.unwrap_or(last).saturating_add_signed(sketch::arrow_step(event)? as isize).min(last),
    };
    Some(CRASH_POINTS[index].1)
}

fn controls(session: &CommitSession) -> Html {
    let labelled = |label: &'static str, name: fn(bool) -> &'static str, value: bool, on_choose: Callback<bool>| {
        let on_choose = on_choose.reform(|index: usize| index == 1);
        let switch = switch(label, &[name(false), name(true)], Some(value.into()), Some(on_choose));
        html! { <div class="commit-switch"><span aria-hidden="true">{ label }</span>{ switch }</div> }
    };
    let (config, for_vote, for_view) = (&session.config, session.clone(), session.clone());
    let on_vote = Callback::from(move |is_no| for_vote.change(false, move |config| config.plan.has_refusal = is_no));
    let on_view = Callback::from(move |is_b| for_view.update_view_state(move |config| config.is_view_of_b = is_b));
    html! {
        <div class="commit-controls">
            { basic_fields(session, "", &["silence", "keeper"]) }
            { labelled(strings::VOTE_LABEL, strings::vote_of_b, config.plan.has_refusal, on_vote) }
            { labelled(strings::VIEW_LABEL, strings::view, config.is_view_of_b, on_view) }
        </div>
    }
}
