//! The main idea of the alerting lab: the faster the error budget burns, the sooner someone hears of it.

use faultline_lab_kit::sections::theory::{Chapter, NamedBar, main_idea, named_bars};
use faultline_model::topics::alerting::{ClosedForm, ErrorSegment, PERIOD, RULES, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{exact_percent, format_thousands, short_duration};
use yew::prelude::*;

use super::strings::objective;

/// The burn rates of the figure.
const BURN_RATES: [u32; 5] = [100, 20, 10, 5, 2];

pub fn theory(settings: &Settings) -> Html {
    main_idea(Chapter {
        part: "",
        title: "A faster burn brings an earlier alert",
        paragraphs: vec![
            format!(
                "An SLO of {} lets {} of requests fail in 30 days: the [error budget](term:error-budget). The \
                 [burn rate](term:burn-rate) is the error rate divided by that share.",
                objective(settings.allowed_ppm),
                exact_percent(settings.allowed_ppm)
            ),
            "Each rule adds up the failures in a *sliding window*, and fires when they exceed a share of the budget. So a \
             fast burn pages someone within minutes, and a slow one only opens a ticket."
                .to_owned(),
        ],
        figure: named_bars("Time until the first alert", BURN_RATES.map(|rate| first_alert(settings, rate)).into()),
        note: "By formula, for your SLO and all three rules. Beyer and others, The Site Reliability Workbook, 2018, chapter 5.".into(),
    })
}

/// Returns the row for errors that begin at once and continue at this burn rate.
fn first_alert(settings: &Settings, burn_rate: u32) -> NamedBar {
    let failing_ppm = settings.allowed_ppm * burn_rate;
    let settings = Settings { curve: vec![ErrorSegment { from: Tick::ZERO, failing_ppm }], ..settings.clone() };
    let alerts = RULES.iter().filter_map(|rule| match settings.closed_form(rule)? {
        ClosedForm::After(after) => Some((after, rule.is_page)),
        ClosedForm::Never => None,
    });
    let name = format!(
        "Burn rate {}: {} fail, and the budget lasts {}",
        format_thousands(burn_rate.into()),
        exact_percent(failing_ppm),
        short_duration(Tick(PERIOD.0 / u64::from(burn_rate)))
    );
    match alerts.min_by_key(|(after, _)| *after) {
        Some((after, is_page)) => {
            let value = format!("{}, {}", short_duration(after), if is_page { "page" } else { "ticket" });
            NamedBar { name, length: after.0 as f64, value, class: if is_page { "own" } else { "" } }
        }
        None => NamedBar { name, length: 0.0, value: "no alert".to_owned(), class: "wrong" },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::AlarmConfig;

    #[test]
    fn the_times_are_the_workbooks() {
        let values = BURN_RATES.map(|rate| first_alert(&AlarmConfig::default().run, rate).value.replace('\u{a0}', " "));
        assert_eq!(values[..4], ["8.6 min, page", "43.2 min, page", "3.6 h, page", "14.4 h, ticket"]);
    }
}
