//! Page component of the delivery semantics lab: the picture, with the story and step controls beside it
//! and the tabs.

use faultline_lab_kit::editing::crash_drag::use_crash_drag;
use faultline_lab_kit::frame::{self, PageSlots};
use faultline_lab_kit::layout::{LabLayout, use_layout};
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::use_rest;
use faultline_model::topics::delivery_semantics::table;
use faultline_platform::content::ViewOption;
use faultline_ui::lazy::RenderFn;
use faultline_ui::undo_step::UndoStep;
use yew::prelude::*;

use super::caption::caption;
use super::controls::steps;
use super::settings::OnceConfig;
use super::tabs::{self, OnceTabProps};
use super::view_model::{PictureVm, Reveal};
use super::{fingerprint, strings, svg};

lazy_rest! { static REST: RenderFn<OnceTabProps> = once_rest(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn OnceLab() -> Html {
    let session = use_session::<OnceConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);
    let config = &session.config;
    let runs = use_memo(config.plan, table);

    let reveal = reveal(&layout);
    let vm = PictureVm::new(config, &runs, reveal);
    let picture = use_picture(&session, &vm, reveal, layout.viewport.is_narrow);
    let caption = match reveal {
        Reveal::Everything => caption(&config.plan, &runs, config.selected_run(&runs)),
        Reveal::UpToCrash | Reveal::PlanOnly => "The queue delivers Ana’s payment to consumer A, which takes these \
            steps in order."
            .to_owned(),
    };

    let props = OnceTabProps { session: session.clone(), runs: runs.clone(), layout: layout.clone() };
    let page = PageSlots {
        class: "once simulated",
        aria_labels: ["The queue, its consumers and the crash", strings::CONTROLS],
        fingerprint: Some(&|| fingerprint(&runs)),
        picture,
        caption: frame::caption(&caption),
        controls: steps(&session),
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
        Reveal::PlanOnly
    } else {
        Reveal::UpToCrash
    }
}

/// Renders the picture on a drag surface. While a question is open, it has no controls.
#[hook]
fn use_picture(session: &Session<OnceConfig>, vm: &PictureVm, reveal: Reveal, is_narrow: bool) -> Html {
    let may_crash = session.config.plan.crashes > 0 || !session.access.locks("crashes");
    let is_movable = reveal == Reveal::Everything && !session.access.locks("row") && may_crash;
    let on_move = is_movable.then(|| {
        let session = session.clone();
        let rows: Vec<u8> = vm.points.iter().map(|point| point.row).collect();
        Callback::from(move |(index, undo_step): (usize, UndoStep)| {
            let row = rows[index];
            session.change(undo_step, move |config| config.select(row));
        })
    });

    let on_point = on_move.as_ref().map(|on_move| on_move.reform(|index| (index, UndoStep::New)));
    let picture = svg::render(vm, is_narrow, on_point.as_ref());
    use_crash_drag(picture, &svg::crash_points(vm, is_narrow), on_move)
}
