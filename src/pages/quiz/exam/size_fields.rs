//! The fields that set up homework in a lecturer's course.

use faultline_platform::query_values::choice_name;
use faultline_study::exam::{ExamConfig, KINDS};
use faultline_ui::widgets::select;
use yew::prelude::*;

const N_QUESTIONS: [u8; 8] = [5, 10, 15, 20, 30, 40, 60, 100];
const NO_LIMIT: u8 = 0;
const MINUTES: [u8; 10] = [NO_LIMIT, 5, 10, 15, 20, 30, 45, 60, 90, 120];

/// Renders the choices of the number of questions, the time and the kind of question. If the questions have been chosen
/// one by one, only the time is left.
pub fn size_fields(config: &ExamConfig, change: impl Fn(&dyn Fn(&mut ExamConfig)) + Clone + 'static) -> Html {
    let on_number = |set: fn(&mut ExamConfig, u8)| {
        let change = change.clone();
        Callback::from(move |text: String| {
            if let Ok(value) = text.parse() {
                change(&|config| set(config, value));
            }
        })
    };
    let on_minutes = on_number(|config, minutes| config.minutes = (minutes != NO_LIMIT).then_some(minutes));
    let on_size = on_number(|config, n| config.n = n);
    let on_kind = Callback::from(move |value: String| {
        if let Some((_, kinds)) = KINDS.iter().find(|(known, _)| *known == value) {
            change(&|config| config.kinds = *kinds);
        }
    });

    let time_field = number_select("Time", &MINUTES, config.minutes.unwrap_or(NO_LIMIT), time_name, on_minutes);
    let size_field = number_select("Questions", &N_QUESTIONS, config.n, |n| n.to_string(), on_size);
    let kind_field = select("Kind", kind_options(), choice_name(config.kinds, KINDS), on_kind);

    let is_drawn_at_random = config.chosen.is_empty();
    html! {
        <div class="fields">
            <>{ for is_drawn_at_random.then_some(size_field) }</>
            { time_field }
            <>{ for is_drawn_at_random.then_some(kind_field) }</>
        </div>
    }
}

fn number_select(
    label: &'static str,
    values: &[u8],
    current: u8,
    name: fn(u8) -> String,
    on_select: Callback<String>,
) -> Html {
    // The URL may contain a value that is not one of the options.
    let custom = (!values.contains(&current)).then_some(current);
    let options = values.iter().copied().chain(custom).map(|value| (value.to_string(), name(value)));
    select(label, options.collect(), &current.to_string(), on_select)
}

fn time_name(minutes: u8) -> String {
    if minutes == NO_LIMIT { "No time limit".to_owned() } else { format!("{minutes} min") }
}

fn kind_options() -> Vec<(String, String)> {
    let kinds = KINDS.iter().zip(["All kinds", "Only predictions", "Only calculations"]);
    kinds.map(|((value, _), name)| ((*value).to_owned(), name.to_owned())).collect()
}
