//! Opens an inquiry, puts it on the page, and handles its presses.

use std::rc::Rc;

use faultline_platform::browser;
use faultline_ui::memo::Identity;
use faultline_viz::cluster::history_chart::Aside;
use faultline_viz::playback::AfterJump;
use yew::prelude::*;

use super::inquiry::{Question, Subject, inquire};
use super::lab::Explained;
use super::open_inquiry::{InquiryView, OpenInquiry, Press, run_identity};
use super::page::{Why, WhyContext};
use super::panel::{PanelProps, panel};
use super::state::WhyState;
use crate::page_state::Move;

/// Shows an open inquiry, and plays its view once.
pub fn show_inquiry<C: Explained>(
    context: &WhyContext<C>,
    state: &Rc<WhyState>,
    open: &OpenInquiry,
    view: InquiryView,
) -> Why {
    let lesson = open.watched.as_ref().map(|watched| watched.lesson.clone());
    let on_press = press_handler(context, state, open, view);
    let props = PanelProps { inquiry: open.inquiry.clone(), view, lesson, on_press };
    let shown = Some((Identity::of(&open.inquiry), view));
    let segment = open.segment(view, context.run.is_live);

    let state = state.clone();
    let playhead = context.playhead.clone();
    let play = Callback::from(move |()| {
        let Some(segment) = segment else { return };
        let has_played = state.played.replace(shown.clone()) == shown;
        if !has_played {
            playhead.request_segment(segment);
        }
    });
    Why { after_render: Some(play), ..inquiry_parts(open, view, panel(&props)) }
}

/// Returns the handler that opens an inquiry.
pub fn ask_handler<C: Explained>(
    WhyContext { session, layout, playhead, run, .. }: &WhyContext<C>,
    state: &Rc<WhyState>,
) -> Callback<Subject> {
    let session = session.clone();
    let room = layout.room.clone();
    let playhead = playhead.clone();
    let on_hold = run.on_hold.clone();
    let reached = run.reached;
    // The state holds this handler.
    let state = Rc::downgrade(state);
    Callback::from(move |subject| {
        let Some(state) = state.upgrade() else { return };
        let origin = run_identity(&session.config.to_query());
        let earlier = state.open.take().filter(|open| open.origin == origin);
        let reached = earlier.map_or(reached.max(playhead.now()), |open| open.reached);
        let locked = C::SETTINGS.iter().map(|setting| setting.key).filter(|key| session.access.locks(key)).collect();
        let inquiry = Rc::new(inquire(&Question { config: session.config.clone(), subject, locked }));
        state.played.take();
        state.open.replace(Some(OpenInquiry { inquiry, view: InquiryView::Moment(0), origin, reached, watched: None }));
        on_hold.emit(reached);
        room.open(None);
        playhead.redraw();
    })
}

/// Returns the handler of the presses in an open inquiry.
fn press_handler<C: Explained>(
    WhyContext { session, playhead, .. }: &WhyContext<C>,
    state: &Rc<WhyState>,
    open: &OpenInquiry,
    view: InquiryView,
) -> Callback<Press> {
    let session = session.clone();
    let playhead = playhead.clone();
    let state = state.clone();
    let open = open.clone();
    Callback::from(move |press| match press {
        Press::Show(view) => state.set(Some(OpenInquiry { view, ..open.clone() }), &playhead),
        Press::Watch(watched) => {
            session.edit(C::from_query(&watched.query).0);
            state.set(Some(OpenInquiry { watched: Some(watched), ..open.clone() }), &playhead);
        }
        Press::Undo => session.go(Move::Undo),
        Press::Leave(then) => {
            state.set(None, &playhead);
            let at = if matches!(view, InquiryView::Watch(_)) { playhead.now() } else { open.reached };
            // Only the student starts the next act.
            playhead.jump(at, if session.config.start_of_act(at).is_some() { AfterJump::Pause } else { then });
            browser::focus_after_render(".why-offer .primary, .why-beside, .player .play".to_owned(), browser::focus);
        }
    })
}

fn inquiry_parts(open: &OpenInquiry, view: InquiryView, (guide, steps): (Html, Option<Html>)) -> Why {
    let inquiry = &open.inquiry;
    let mut why = Why { inquiry: Some(guide), steps, ..Why::default() };
    match view {
        InquiryView::Moment(nth) => {
            let times = inquiry.steps.iter().map(|step| step.until).collect();
            why.spotlight = inquiry.steps.get(nth).map(|step| Rc::new(step.spotlight.clone()) as _);
            why.aside = Some(Rc::new(Aside::Moments(times, nth)));
            why.caption = Some(inquiry.question.clone());
            why.held_at = Some(open.reached);
        }
        InquiryView::Changes => {
            why.caption = Some(inquiry.statement.clone());
            why.held_at = Some(open.reached);
        }
        InquiryView::Watch(_) => {
            why.aside = open.watched.as_ref().map(|watched| watched.before.clone());
            why.hint = Some("Watch the run with this change.");
        }
    }
    why
}
