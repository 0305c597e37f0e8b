//! The bar that offers a returning student the same Continue as Quiz.

use faultline_platform::content::LABS;
use faultline_platform::format::format_interval;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::progress::CardCounts;
use faultline_ui::widgets::{dynamic_text, placeholder};
use yew::prelude::*;

use crate::pages::common::thumbnail::thumbnail;
use crate::pages::quiz::onward::{continue_link, use_next_step, use_student};
use crate::pages::quiz::plan::StepKind;

/// Renders the bar, or a placeholder on a first visit.
#[hook]
pub fn use_continue_bar(cards: CardCounts) -> Html {
    let student = use_student();
    let step = use_next_step(student.has_saved_work());
    let Some(step) = step.filter(|step| !step.is_first) else { return placeholder() };

    let lab = if let StepKind::Story(lab) = step.kind { Some(lab) } else { None };
    let totals = format!(
        "{} of {} labs finished · {} of {} essential cards known",
        student.activity.n_labs_finished(),
        LABS.len(),
        cards.n_known,
        cards.n_cards
    );
    let exam = student.progress.settings.exam.filter(|exam| *exam >= student.now.day());
    let plan = exam.map_or_else(
        || "Your plan".to_owned(),
        |exam| format!("Your exam is {}", format_interval(exam.since(student.now.calendar_day()))),
    );

    html! {
        <section class="continue-bar" aria-label="Next">
            <div class="preview" hidden={lab.is_none()}>{ for lab.map(thumbnail) }</div>
            <p class="place"><small>{ dynamic_text(step.place.clone()) }</small>{ " " }<b>{ dynamic_text(step.title.clone()) }</b></p>
            <p class="totals">{ dynamic_text(totals) }<Link to={Route::Quiz}>{ dynamic_text(plan) }</Link></p>
            { continue_link(&step) }
        </section>
    }
}
