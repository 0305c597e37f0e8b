//! Controls beside the visualisation: the order of the processing steps, and the transaction.

use faultline_lab_kit::controls::{Controls, wrapper_classes};
use faultline_lab_kit::page_state::session::Session;
use faultline_model::topics::delivery_semantics::{Plan, Step};
use faultline_platform::browser;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::settings::OnceConfig;
use super::strings;

type OnceSession = Session<OnceConfig>;

/// Renders the controls for the order of the steps and for which of them form a transaction.
pub fn steps(session: &OnceSession) -> Controls {
    let units = session.config.plan.units();
    let unit = |(at, steps): (usize, &Vec<Step>)| {
        html! {
            <>
                { card(steps) }
                { units.get(at + 1).map(|next| swap(session, at, [steps, next])).unwrap_or_default() }
            </>
        }
    };
    let order = html! {
        <div class={wrapper_classes(session, "order")} data-setting="order">
            <div class="step-order whole-row" role="group" aria-label={strings::ORDER_LABEL}>{ for units.iter().enumerate().map(unit) }</div>
        </div>
    };
    Controls::default().with("order", order).fields(session, &["tie", "crashes"])
}

/// Renders a group of steps that run atomically as one card.
fn card(steps: &[Step]) -> Html {
    html! { <span class="step-card">{ dynamic_text(strings::unit(steps)) }</span> }
}

/// Renders the button that swaps two cards. It stays in position, so it keeps the focus.
fn swap(session: &OnceSession, at: usize, [left, right]: [&Vec<Step>; 2]) -> Html {
    let label = format!("Swap {} and {}", strings::unit(left), strings::unit(right));
    let onclick = {
        let session = session.clone();
        Callback::from(move |_: MouseEvent| {
            session.change(UndoStep::New, move |config| config.plan.order = swapped(&config.plan, at));
            browser::focus(&format!("#swap-{at}"));
        })
    };
    html! {
        <button type="button" id={format!("swap-{at}")} class="swap" aria-label={label} {onclick}>
            <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 9H19L15 5M20 15H5L9 19" /></svg>
        </button>
    }
}

/// Returns the step order after swapping the cards `at` and `at + 1`. A step that is on no card goes last.
fn swapped(plan: &Plan, at: usize) -> [Step; 3] {
    let mut units = plan.units();
    if at + 1 < units.len() {
        units.swap(at, at + 1);
    }
    let mut steps: Vec<Step> = units.into_iter().flatten().collect();
    steps.extend(plan.order.into_iter().filter(|step| !steps.contains(step)).collect::<Vec<_>>());
    steps.try_into().unwrap_or(plan.order)
}

#[cfg(test)]
mod tests {
    use faultline_model::topics::delivery_semantics::KeyScope;

    use super::*;

    #[test]
    fn swapping_cards_moves_all_their_steps() {
        let plan = OnceConfig::default().plan;
        let (pay, note, done) = (Step::Pay, Step::Note, Step::Ack);
        let table = [
            (plan, 0, [note, pay, done]),
            (plan, 1, [pay, done, note]),
            (Plan { transaction: Some([pay, note]), ..plan }, 0, [done, pay, note]),
            (Plan { idempotency_key: KeyScope::Nothing, ..plan }, 0, [done, pay, note]),
        ];
        for (plan, at, expected) in table {
            assert_eq!(swapped(&plan, at), expected, "{plan:?}");
        }
    }
}
