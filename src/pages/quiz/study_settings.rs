//! The study settings form: desired retention and new cards per day.

use faultline_platform::browser;
use faultline_platform::content::Topic;
use faultline_platform::format::format_interval;
use faultline_study::progress::{ProgressHandle, StudySettings};
use faultline_study::scheduler::Schedule;
use faultline_ui::widgets::{hint, placeholder, select};
use yew::prelude::*;

const RETENTIONS: [u16; 6] = [80, 85, 90, 92, 95, 97];
const NEW_PER_DAY: [u16; 8] = [0, 5, 10, 15, 20, 30, 50, 100];

/// Updates and persists the study settings, advancing their timestamp.
pub fn update_settings(handle: &ProgressHandle, set: impl FnOnce(&mut StudySettings)) {
    let mut settings = handle.progress.settings;
    set(&mut settings);
    settings.at = browser::local_time().at.max(settings.at + 1);
    handle.set_settings(settings);
}

/// Renders the form and the effect of the settings on today's schedule.
pub fn settings_form(handle: &ProgressHandle, schedule: Option<&Schedule>) -> Html {
    let settings = handle.progress.settings;
    let retention = number_select(
        "Desired retention (recall when a card is due)",
        &RETENTIONS,
        settings.retention_percent.into(),
        " %",
        on_select(handle, |settings, percent| settings.retention_percent = percent as u8),
    );
    let on_new_per_day = on_select(handle, |settings, n| settings.new_per_day = n);
    let new_per_day = number_select("New cards a day", &NEW_PER_DAY, settings.new_per_day, "", on_new_per_day);

    html! {
        <section>
            <h3>{ "How to study" }</h3>
            <div class="transfer">{ retention }{ new_per_day }</div>
            // Always render an element: a change in the child count would recreate the fields above and lose focus.
            { schedule.and_then(exam_plan).map_or_else(placeholder, hint) }
            { hint("A higher retention brings each card back sooner: intervals for 95 % are two fifths of those for 90 %. \
                    A study day starts at four in the morning.") }
        </section>
    }
}

fn number_select(label: &'static str, values: &[u16], current: u16, unit: &str, on_select: Callback<String>) -> Html {
    // An imported backup may contain a value that is not one of the options.
    let custom = (!values.contains(&current)).then_some(current);
    let options = values.iter().copied().chain(custom).map(|value| (value.to_string(), format!("{value}{unit}")));
    select(label, options.collect(), &current.to_string(), on_select)
}

/// Returns the callback that saves a selected number through `set`.
fn on_select(handle: &ProgressHandle, set: fn(&mut StudySettings, u16)) -> Callback<String> {
    let handle = handle.clone();
    Callback::from(move |text: String| {
        if let Ok(value) = text.parse() {
            update_settings(&handle, |settings| set(settings, value));
        }
    })
}

/// Saves which topics the student is studying.
pub fn select_topics(handle: &ProgressHandle, topics: &[&'static Topic]) {
    handle.set_selected_topics(topics.iter().map(|topic| topic.id.to_owned()).collect());
}

/// Describes how an upcoming exam affects today's new cards.
fn exam_plan(schedule: &Schedule) -> Option<String> {
    let exam = schedule.settings.exam.filter(|exam| *exam > schedule.today)?;
    let when = format_interval(exam.since(browser::local_time().calendar_day()));
    if schedule.returned_on.is_some() {
        return Some(format!("Your exam is {when}. New cards come again once you have caught up."));
    }

    let n_new = schedule.new_today;
    let left = match schedule.n_started() {
        0 => String::new(),
        n_started => format!(" ({} still to answer)", n_new.saturating_sub(n_started)),
    };
    let plan = if schedule.is_exam_too_near() {
        let or_more = higher_limit(n_new);
        format!("That is too soon to see every card: {n_new} are new today{left}. Choose fewer topics{or_more}.")
    } else {
        format!("To cover every card, your plan has {n_new} new today{left}. The plan overrides “New cards a day”.")
    };
    Some(format!("Your exam is {when}. {plan}"))
}

/// Returns a clause with the lowest daily limit that would give more than `n_new` cards, or nothing if none would.
fn higher_limit(n_new: usize) -> String {
    let limit = NEW_PER_DAY.iter().find(|limit| usize::from(**limit) > n_new);
    limit.map(|limit| format!(", or raise “New cards a day” to at least {limit}")).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_limit_that_helps_is_advised() {
        assert!(higher_limit(40).ends_with("at least 50"));
        assert_eq!(higher_limit(100), "");
    }
}
