//! Caption of the alerting lab: whether the on-call engineer is paged, and why.

use faultline_model::alerting::Settings;
use faultline_model::tick::Tick;

use super::run::AlertMetrics;
use crate::ui::format::{exact_percent, short_duration};
use crate::ui::format::{fixed_against, format_thousands, rounded};

/// Explains the run at time `at`, without giving away later events. The text may link to the glossary.
pub fn caption(settings: &Settings, metrics: &AlertMetrics, at: Tick) -> String {
    let Some([from, until]) = metrics.incident.filter(|[from, _]| *from <= at) else {
        let paged = match metrics.pages.iter().filter(|[start, _]| *start <= at).count() {
            0 => return "The error rate is within the [SLO](term:slo), so Ana is not paged.".to_owned(),
            1 => "once".to_owned(),
            n => format!("{n} times"),
        };
        return format!(
            "The error rate is within the [SLO](term:slo), yet Ana is paged {paged}: with little traffic, a few failures look like an outage."
        );
    };
    let detection = metrics.detection_time.filter(|after| from + *after <= at);
    if let (Some(after), Some(reset)) = (detection, metrics.reset_time.filter(|_| until <= at)) {
        let (after, window) = (short_duration(after), if settings.has_short { "short window" } else { "long window" });
        return match at < until + reset {
            true => format!("Ana was paged after {after}. The errors have stopped, and the alert is still firing."),
            false => format!(
                "Ana was paged after {after}. The alert reset {} after the errors, once they had left its {window}.",
                short_duration(reset)
            ),
        };
    }
    let peak = peak_ppm(settings, at);
    let burn = format!(
        "An error rate of {} is a [burn rate](term:burn-rate) of {}",
        exact_percent(peak),
        burn_rate(settings, peak)
    );
    match detection {
        Some(after) => format!("{burn}, so Ana is paged after {}.", short_duration(after)),
        None if at < settings.end => format!("{burn}. No paging rule has reached its threshold yet."),
        None if settings.has_rule[..2] == [false; 2] => {
            format!("{burn}, but no paging rule is enabled, so Ana sleeps on.")
        }
        None => format!("{burn}. No paging rule reaches its threshold in this run, so Ana sleeps on."),
    }
}

/// Works out the highest burn rate of the run. Returns `None` if no request fails.
pub fn working(settings: &Settings) -> Option<String> {
    let peak = Some(peak_ppm(settings, settings.end)).filter(|ppm| *ppm > 0)?;
    Some(format!(
        "Burn rate = {} ÷ {} = {}",
        exact_percent(peak),
        exact_percent(settings.allowed_ppm),
        burn_rate(settings, peak)
    ))
}

/// Returns the highest error rate up to time `at`, in parts per million.
fn peak_ppm(settings: &Settings, at: Tick) -> u32 {
    let so_far = settings.curve.iter().filter(|segment| segment.from <= at);
    so_far.map(|segment| segment.failing_ppm).max().unwrap_or_default()
}

fn burn_rate(settings: &Settings, failing_ppm: u32) -> String {
    match failing_ppm.is_multiple_of(settings.allowed_ppm) {
        true => format_thousands((failing_ppm / settings.allowed_ppm).into()),
        false => {
            // The rules' thresholds are whole tenths, so 14.396 must not read as 14.40.
            let rate = f64::from(failing_ppm) / f64::from(settings.allowed_ppm);
            fixed_against(rate, rounded(rate, 1), 2)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::setting::Config;
    use crate::labs::alarm::run::{metrics, outcome};
    use crate::labs::alarm::settings::AlarmConfig;

    #[test]
    fn caption_names_the_cause() {
        for (query, expected) in [
            ("at=5m", "so Ana is not paged"),
            ("at=620s", "has reached its threshold yet"),
            ("", "of 1,000, so Ana is paged after 52 s"),
            ("errors=10m 0.5%25", "of 5. No paging rule reaches"),
            ("errors=10m 100%25; 20m 0%25&six=off&at=21m", "still firing"),
            ("errors=10m 100%25; 20m 0%25&six=off", "reset 4.9 min after the errors, once they had left its short"),
        ] {
            let config = AlarmConfig::from_query(query).0;
            let metrics = metrics(&config.run, &outcome(&config.run));
            let caption = caption(&config.run, &metrics, config.initial_time()).replace('\u{a0}', " ");
            assert!(caption.contains(expected), "{query}: {caption}");
        }
    }
}
