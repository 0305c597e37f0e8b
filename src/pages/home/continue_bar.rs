//! The bar that takes a returning student to the place where they stopped.

use faultline_platform::content::{LABS, Lab};
use faultline_platform::navigation::Link;
use faultline_study::progress::activity::Activity;
use faultline_study::progress::{CardCounts, Progress};
use faultline_ui::icon::{self, icon};
use faultline_ui::lazy::use_lazy;
use faultline_ui::widgets::{dynamic_text, placeholder};
use yew::prelude::*;

use super::due_today::DUE_TODAY;

/// Renders the bar, or a placeholder on a first visit. `thumbnail` draws a lab's small picture.
pub fn continue_bar(
    activity: &Activity,
    progress: &Progress,
    cards: CardCounts,
    thumbnail: fn(&'static Lab) -> Html,
) -> Html {
    let Some(point) = activity.resume_point(progress) else { return placeholder() };
    let n_finished = activity.n_labs_finished();
    let n_labs = LABS.len();
    let totals = format!(
        "{n_finished} of {n_labs} labs finished · {} of {} essential cards known",
        cards.n_known, cards.n_cards
    );
    html! {
        <section class="continue-bar" aria-label="Where you stopped">
            <div class="preview" hidden={point.lab.is_none()}>{ for point.lab.map(thumbnail) }</div>
            <p class="place"><small>{ dynamic_text(point.note) }</small>{ " " }<b>{ dynamic_text(point.title) }</b></p>
            <p class="totals">
                { dynamic_text(totals) }
                if !progress.reviews().is_empty() {
                    <DueToday />
                }
            </p>
            <Link to={point.route} query={point.query} class="button primary">{ "Continue" }{ icon(icon::ARROW) }</Link>
        </section>
    }
}

/// Lazy-loads the link to today's cards.
#[component]
fn DueToday() -> Html {
    use_lazy(&DUE_TODAY).render(&())
}
