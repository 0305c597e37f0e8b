//! The fields that set up an exam, on the Quiz page and in a lecturer's course.

use yew::prelude::*;

use crate::platform::query_values::choice_name;
use crate::study::exam::{ExamConfig, KINDS};
use crate::ui::widgets::select;

const N_QUESTIONS: [u8; 8] = [5, 10, 15, 20, 30, 40, 60, 100];
const MINUTES: [u8; 9] = [5, 10, 15, 20, 30, 45, 60, 90, 120];

/// Renders the choices of the number of questions, the time and the kind of question.
pub fn size_fields(config: &ExamConfig, change: impl Fn(&dyn Fn(&mut ExamConfig)) + Clone + 'static) -> Html {
    let choose = |label, values: &[u8], current: u8, unit: &'static str, set: fn(&mut ExamConfig, u8)| {
        let change = change.clone();
        let on_select = Callback::from(move |text: String| {
            if let Ok(value) = text.parse() {
                change(&|config| set(config, value));
            }
        });
        // The URL may contain a value that is not one of the options.
        let custom = (!values.contains(&current)).then_some(current);
        let options = values.iter().copied().chain(custom).map(|value| (value.to_string(), format!("{value}{unit}")));
        select(label, options.collect(), &current.to_string(), on_select)
    };
    let kinds = KINDS.iter().zip(["All kinds", "Only predictions", "Only calculations"]);
    let kinds = kinds.map(|((value, _), name)| ((*value).to_owned(), name.to_owned())).collect();
    let on_kind = change.clone();
    let on_kind = Callback::from(move |value: String| {
        if let Some((_, kinds)) = KINDS.iter().find(|(known, _)| *known == value) {
            on_kind(&|config| config.kinds = *kinds);
        }
    });
    html! {
        <div class="fields">
            { choose("Questions", &N_QUESTIONS, config.n, "", |config, n| config.n = n) }
            { choose("Time", &MINUTES, config.minutes, " min", |config, to| config.minutes = to) }
            { select("Kind", kinds, choice_name(config.kinds, KINDS), on_kind) }
        </div>
    }
}
