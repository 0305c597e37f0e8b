//! The editor for a scenario's steps, as a list and as text, and [`fork`], which inserts a step into a run.

use std::rc::Rc;

use faultline_model::sim::scenario::{
    AT_MAX, Action, HoldTarget, STEPS_MAX, Step, StepError, ms, parse_steps, write_steps,
};
use faultline_model::units::tick::Tick;
use faultline_platform::query::encode_query;
use faultline_ui::text_field::{InputValue, TextField, Validator};
use faultline_ui::widgets::{fold, message};
use faultline_viz::playback::Playhead;
use faultline_viz::strings;
use yew::prelude::*;

use super::limit::FULL_QUERY;

/// Maximum number of errors listed at once.
const ERRORS_MAX: usize = 4;
const TOO_LONG: &str = "These steps are too long for a link. Remove some of them.";

/// Receives the edited steps, and whether the edit continues a burst of typing.
pub type OnSteps = Callback<(Vec<Step>, bool)>;

/// Inserts an action at `at`, forking the run there.
///
/// Later requests are always kept, because they are the workload. A new fault discards later faults, which belonged to
/// the old run. Later steps that refer to a message by id are always discarded, because the ids change.
///
/// # Errors
/// Fails if there would be too many steps, or if `at` exceeds the latest allowed time.
pub fn fork(steps: &[Step], at: Tick, action: Action) -> Result<Vec<Step>, StepError> {
    let is_request = |action: &Action| matches!(action, Action::Request(_));
    let adds_fault = !is_request(&action);
    let stays = |step: &&Step| is_request(&step.action) || (!adds_fault && !names_message(&step.action));
    if at > AT_MAX {
        return Err(StepError::Limit(ms(at)));
    }
    let mut forked: Vec<Step> = steps.iter().filter(|step| step.at <= at).cloned().collect();
    forked.push(Step::once(at, action));
    forked.extend(steps.iter().filter(|step| step.at > at).filter(stays).cloned());
    if forked.len() > STEPS_MAX { Err(StepError::TooMany) } else { Ok(forked) }
}

/// Returns whether the action refers to a message by id.
fn names_message(action: &Action) -> bool {
    match action {
        Action::Drop(_) | Action::Duplicate(_) => true,
        Action::Hold(target) | Action::Release(Some(target)) => matches!(target, HoldTarget::Message(_)),
        _ => false,
    }
}

/// Validates parsed steps, and returns one message per problem.
pub type StepValidator = Rc<dyn Fn(&[Step]) -> Vec<String>>;

/// Renders the steps as a list with seek and remove buttons, and as editable text.
pub fn steps_editor(steps: &[Step], playhead: &Playhead, validate: StepValidator, on_steps: &OnSteps) -> Html {
    let item = |(index, step): (usize, &Step)| step_line(index, step, steps, playhead, on_steps);
    html! {
        <div class="steps">
            <p class="hint" hidden={!steps.is_empty()}>{ strings::NO_STEPS }</p>
            <ol>{ for steps.iter().enumerate().map(item) }</ol>
            { error_list(&validate(steps)) }
            { fold("Edit as text", text_editor(steps, validate, on_steps)) }
        </div>
    }
}

fn step_line(index: usize, step: &Step, steps: &[Step], playhead: &Playhead, on_steps: &OnSteps) -> Html {
    let go = {
        let playhead = playhead.clone();
        let at = step.at;
        Callback::from(move |_| playhead.seek(at))
    };
    let remove = {
        let on_steps = on_steps.clone();
        let steps = steps.to_vec();
        Callback::from(move |_| {
            let mut remaining = steps.clone();
            remaining.remove(index);
            on_steps.emit((remaining, false));
        })
    };
    let text = step.to_string();
    let (time, action) = text.split_once(' ').unwrap_or((&text, ""));
    let is_past = step.at <= playhead.at;
    html! {
        <li key={index} class={if is_past { "" } else { "later" }}>
            <span class="time">{ time.to_owned() }</span>
            <span class="deed">{ action.to_owned() }</span>
            <button type="button" onclick={go} aria-label={strings::go_to_step(&text)}>{ strings::GO_THERE }</button>
            <button type="button" onclick={remove} aria-label={strings::remove_step(&text)}>{ "×" }</button>
        </li>
    }
}

fn text_editor(steps: &[Step], validate: StepValidator, on_steps: &OnSteps) -> Html {
    let read: Validator = Rc::new(move |text: &str| {
        let (steps, bad) = parse_steps(text);
        let mut errors: Vec<String> = bad.iter().map(strings::bad_step).chain(validate(&steps)).collect();
        if encode_query(&write_steps(&steps)).len() > FULL_QUERY {
            errors.push(TOO_LONG.to_owned());
        }
        if errors.is_empty() { Ok(lines(&steps)) } else { Err(error_list(&errors)) }
    });
    let on_input = {
        let on_steps = on_steps.clone();
        Callback::from(move |input: InputValue| on_steps.emit((parse_steps(&input.text).0, input.is_gesture)))
    };
    html! {
        <TextField id="steps" label={strings::STEPS_TEXT} hint={strings::STEPS_HINT} value={lines(steps)} validate={read} {on_input}
            is_multiline=true />
    }
}

/// Formats the steps, one per line.
pub fn lines(steps: &[Step]) -> String {
    let mut text = String::new();
    for step in steps {
        if !text.is_empty() {
            text.push('\n');
        }
        text.push_str(&step.to_string());
    }
    text
}

/// Renders the first few error messages.
fn error_list(errors: &[String]) -> Html {
    if errors.is_empty() {
        return Html::default();
    }
    let error_item = |(index, error): (usize, &String)| html! { <li key={index}>{ message(error) }</li> };
    let n_more = errors.len().saturating_sub(ERRORS_MAX);
    html! {
        <ul class="faults">
            { for errors.iter().take(ERRORS_MAX).enumerate().map(error_item) }
            <li key="more" hidden={n_more == 0}>{ strings::more_errors(n_more) }</li>
        </ul>
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::sim::scenario::write_steps;

    use super::*;

    fn check(steps: &str, at_us: u64, action: &str, expected: &str) {
        let action = action.parse().expect("an action");
        let forked = fork(&parse_steps(steps).0, Tick(at_us), action);
        assert_eq!(forked.map(|steps| write_steps(&steps)).map_err(|error| error.to_string()), Ok(expected.to_owned()));
    }

    #[test]
    fn a_fault_drops_later_faults_and_leaves_the_requests() {
        let steps = "1 write c0 x;5 crash r2;9 restart r2;9 read c1 x;20..90/10 write c1 x";
        check(steps, 6_500, "heal", "1 write c0 x;5 crash r2;6.5 heal;9 read c1 x;20..90/10 write c1 x");
        check("", 0, "crash r0", "0 crash r0");
    }

    #[test]
    fn a_request_drops_only_steps_that_name_a_message() {
        let steps = "5 crash r2;9 restart r2;9 read c1 x;12 drop m7;13 hold m8;14 hold r0 > r1;15 release";
        check(steps, 1_000, "read c0 x", "1 read c0 x;5 crash r2;9 restart r2;9 read c1 x;14 hold r0 > r1;15 release");
    }

    #[test]
    fn an_existing_step_at_the_same_time_stays_first() {
        check("5 crash r2", 5_000, "restart r2", "5 crash r2;5 restart r2");
    }

    #[test]
    fn a_started_repetition_is_kept() {
        check("0..100/10 read c0 x;50 heal", 30_000, "crash r1", "0..100/10 read c0 x;30 crash r1");
    }

    #[test]
    fn fork_enforces_the_step_and_time_limits() {
        let full = vec![Step::once(Tick::ZERO, Action::Crash(0)); STEPS_MAX];
        assert_eq!(fork(&full, Tick(1), Action::Heal(None)), Err(StepError::TooMany));
        assert!(matches!(fork(&[], Tick(AT_MAX.0 + 1), Action::Heal(None)), Err(StepError::Limit(_))));
    }

    #[test]
    fn step_text_round_trips() {
        let steps = parse_steps("1 write c0 x;5 partition r0 | r1;0..100/10 read c0 x").0;
        assert_eq!(parse_steps(&lines(&steps)), (steps, Vec::new()));
    }
}
