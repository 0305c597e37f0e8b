//! Settings of the alerting lab and their query-string encoding.

use faultline_lab_kit::sections::prometheus_rules::percent;
use faultline_lab_kit::settings::service_inputs::{
    LOAD_RANGE as PER_SECOND_RANGE, NumberInput, PER_SECOND, SentencePart, ServiceInputs,
};
use faultline_lab_kit::settings::setting::{
    BoolSetting, ChoiceSetting, Config, Control, DurationSetting, Lens, SeedSetting, Setting, SettingValue,
    SliderSetting, row, state_row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::alerting::{ClosedForm, ErrorSegment, RULES, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;
use faultline_platform::query_values::{Choices, millionths, parse_duration_in, parse_integer, parse_percent};

use super::strings;

/// Availability SLOs in per cent, each with its allowed error rate in parts per million.
const OBJECTIVES: Choices<u32> = &[("99", 10_000), ("99.5", 5_000), ("99.9", 1_000), ("99.95", 500), ("99.99", 100)];
/// Available run lengths.
pub const LENGTHS: Choices<Tick> = &[
    ("30m", Tick::from_mins(30)),
    ("2h", Tick::from_hours(2)),
    ("12h", Tick::from_hours(12)),
    ("1d", Tick::DAY),
    ("5d", Tick(5 * Tick::DAY.0)),
    ("30d", Tick(30 * Tick::DAY.0)),
];
const LONGEST: Tick = LENGTHS[LENGTHS.len() - 1].1;
const LOADS: &[u32] = &[10, 30, 100, 300, 1_000, 3_000, 10_000, 30_000, 100_000, 300_000, 1_000_000];
const LOAD_MAX: u32 = 1_000_000;
const HOUR_S: u32 = 3_600;
/// Maximum number of segments in an error curve.
const SEGMENTS_MAX: usize = 50;

#[derive(Debug, Clone, PartialEq)]
pub struct AlarmConfig {
    pub run: Settings,
    /// Whether the load is in requests per second, which means that the user entered their own figure.
    pub is_per_second: bool,
    /// Initial playhead position. `None` means the end of the run.
    pub at: Option<Tick>,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for AlarmConfig {
    fn default() -> Self {
        let run = Settings {
            per_hour: 100_000,
            allowed_ppm: 1_000,
            curve: vec![ErrorSegment { from: Tick::from_mins(10), failing_ppm: 1_000_000 }],
            has_rule: [true; 3],
            has_short: true,
            n_failed_min: 1,
            end: LENGTHS[0].1,
            seed: 2,
        };
        AlarmConfig { run, is_per_second: false, at: None, trace: None }
    }
}

impl AlarmConfig {
    /// Returns the initial playhead position.
    pub fn initial_time(&self) -> Tick {
        self.at.unwrap_or(self.run.end).min(self.run.end)
    }

    fn per_s(&self) -> u32 {
        ((self.run.per_hour + HOUR_S / 2) / HOUR_S).clamp(PER_SECOND_RANGE[0], PER_SECOND_RANGE[1])
    }

    fn set_per_s(&mut self, per_s: u32) {
        self.run.per_hour = per_s * HOUR_S;
        self.is_per_second = true;
    }
}

const SERVICE_INPUTS: ServiceInputs<AlarmConfig> = ServiceInputs {
    sentence: &[
        SentencePart::Input(NumberInput {
            key: "load",
            range: PER_SECOND_RANGE,
            get: AlarmConfig::per_s,
            set: AlarmConfig::set_per_s,
        }),
        SentencePart::Noun(" request a second reaches the service.", " requests a second reach the service."),
    ],
    is_active: |of| of.is_per_second,
    activate: |of| of.set_per_s(of.per_s()),
    result: |of| strings::derived_metrics(&of.run),
    replaces: &["load"],
    extra_keys: &["objective"],
};

/// Codec for the load, in requests per hour (`100000`) or per second (`300/s`).
struct Load;

impl SettingValue<AlarmConfig> for Load {
    fn read(&self, config: &mut AlarmConfig, text: &str) -> Result<(), String> {
        match text.trim().strip_suffix(PER_SECOND) {
            Some(per_s) => config.set_per_s(parse_integer(per_s, PER_SECOND_RANGE[0], PER_SECOND_RANGE[1])?),
            None => (config.run.per_hour, config.is_per_second) = (parse_integer(text, 1, LOAD_MAX)?, false),
        }
        Ok(())
    }

    fn write(&self, config: &AlarmConfig) -> String {
        if config.is_per_second { format!("{}{PER_SECOND}", config.per_s()) } else { config.run.per_hour.to_string() }
    }

    fn control(&self, _: &AlarmConfig) -> Control {
        Control::Stops(LOADS)
    }
}

const RULE_LABELS: [&str; 3] = [
    "Page if 2 % of the error budget burns in 1 hour",
    "Page if 5 % of the error budget burns in 6 hours",
    "Open a ticket if 10 % of the error budget burns in 3 days",
];

impl Config for AlarmConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row("errors", "Incident’s error rate", &ErrorCurve).advanced("service"),
        row("load", "Requests per hour", &Load),
        row(
            "objective",
            "SLO: requests that must succeed",
            &ChoiceSetting { lens: lens!(run.allowed_ppm), choices: OBJECTIVES, name: strings::objective },
        ),
        row("hour", RULE_LABELS[0], &BoolSetting { lens: lens!(run.has_rule[0]), is_inverted: false }),
        row("six", RULE_LABELS[1], &BoolSetting { lens: lens!(run.has_rule[1]), is_inverted: false }),
        row("ticket", RULE_LABELS[2], &BoolSetting { lens: lens!(run.has_rule[2]), is_inverted: false }),
        row("short", "Check a short window too", &BoolSetting { lens: lens!(run.has_short), is_inverted: false }),
        row(
            "least",
            "Minimum failed requests for an alert",
            &SliderSetting { lens: MIN_FAILURES, min: 1, max: |_| 10 },
        ),
        row("run", "Length of the run", &ChoiceSetting { lens: lens!(run.end), choices: LENGTHS, name: length_label })
            .advanced("service"),
        row("seed", "Seed", &SeedSetting { lens: lens!(run.seed) }).advanced("service"),
        state_row("at", &DurationSetting { lens: AT, min: Tick::ZERO, max: LONGEST }),
    ];

    const SERVICE_INPUTS: Option<&'static ServiceInputs<Self>> = Some(&SERVICE_INPUTS);

    fingerprint_field!(trace);
}

fn length_label(length: Tick) -> &'static str {
    match length.0 / Tick::HOUR.0 {
        0 => "30 minutes",
        2 => "2 hours",
        12 => "12 hours",
        24 => "1 day",
        120 => "5 days",
        _ => "30 days",
    }
}

/// Lens for the playhead position.
pub const AT: Lens<AlarmConfig, Tick> =
    Lens { get: AlarmConfig::initial_time, set: |config, at| config.at = Some(at).filter(|at| *at < config.run.end) };

const MIN_FAILURES: Lens<AlarmConfig, u8> =
    Lens { get: |config| config.run.n_failed_min as u8, set: |config, n| config.run.n_failed_min = n.into() };

/// Codec for the error curve: a list of start times, each with an error rate. Setting the curve also picks a run length
/// that is long enough to show its effect. It keeps a longer length that differs from the one it had picked.
struct ErrorCurve;

/// Preset error curves, as (notation, label).
const CURVES: &[(&str, &str)] = &[
    ("10m 100%", "100 %"),
    ("10m 10%", "One in ten"),
    ("10m 1%", "One in a hundred"),
    ("10m 0.5%", "One in two hundred"),
    ("0s 0.05%", "One in two thousand, all the time"),
    ("10m 100%; 20m 0%", "100 % for ten minutes"),
    ("10m 0.2%; 20m 0.5%; 30m 1%; 40m 2%; 50m 5%; 1h 10%; 1h10m 20%", "Rising steadily"),
    ("10m 100%; 10m20s 0%; 20m 100%; 20m20s 0%; 30m 100%; 30m20s 0%", "100 % for 20 seconds, three times"),
];

impl SettingValue<AlarmConfig> for ErrorCurve {
    fn read(&self, config: &mut AlarmConfig, text: &str) -> Result<(), String> {
        // Without an incident, the longest run fits, so only an example may take it for one that nobody chose.
        let is_example = CURVES.iter().any(|(example, _)| *example == text);
        let is_chosen = config.run.end != fitting_length(&config.run) || config.run.end == LONGEST && !is_example;
        config.run.curve = parse_curve(text)?;
        let fitting = fitting_length(&config.run);
        config.run.end = if is_chosen { fitting.max(config.run.end) } else { fitting };
        Ok(())
    }

    fn write(&self, config: &AlarmConfig) -> String {
        format_curve(&config.run.curve)
    }

    fn control(&self, _: &AlarmConfig) -> Control {
        Control::Examples {
            examples: CURVES, other: "Custom", label: "Error schedule: “10m 1%” is 1 % from minute 10"
        }
    }
}

fn parse_curve(text: &str) -> Result<Vec<ErrorSegment>, String> {
    // After a per cent sign, a comma cannot be a decimal separator.
    let text = &text.replace("%,", "%;");
    let expected = || {
        let form = "expected times in rising order, each followed by an error rate, such as";
        format!("{form} `10m 100%; 20m 0%`, not `{}`", truncate(text))
    };
    let segment = |segment: &str| {
        let timed = segment.trim().trim_end_matches('%').trim_end().rsplit_once(' ');
        let (from, rate) = timed.or(text.strip_suffix('%').map(|rate| ("0s", rate))).ok_or_else(expected)?;
        let from = parse_duration_in(from, Tick::ZERO, LONGEST).map_err(|_| expected())?;
        let share = parse_percent(rate).map_err(|_| match rate.trim().parse::<u32>() {
            Ok(percent) => format!("expected an error rate of at most 100%, not {percent}%"),
            Err(_) => expected(),
        })?;
        Ok(ErrorSegment { from, failing_ppm: millionths(share) })
    };
    let segments: Vec<ErrorSegment> = text.split(';').map(segment).collect::<Result<_, String>>()?;
    let is_valid = segments.len() <= SEGMENTS_MAX && segments.windows(2).all(|pair| pair[0].from < pair[1].from);
    is_valid.then(|| dedup_segments(segments)).ok_or_else(expected)
}

/// Removes segments that do not change the error rate.
pub fn dedup_segments(segments: Vec<ErrorSegment>) -> Vec<ErrorSegment> {
    let mut previous = 0;
    let is_new = |segment: &ErrorSegment| std::mem::replace(&mut previous, segment.failing_ppm) != segment.failing_ppm;
    segments.into_iter().filter(is_new).collect()
}

fn format_curve(curve: &[ErrorSegment]) -> String {
    if curve.is_empty() {
        return "0s 0%".to_owned();
    }
    let segment = |segment: &ErrorSegment| format!("{} {}%", segment.from.compact(), percent(segment.failing_ppm));
    curve.iter().map(segment).collect::<Vec<_>>().join("; ")
}

/// Returns the shortest run length that shows the first alert and the aftermath of the last change in error rate.
fn fitting_length(settings: &Settings) -> Tick {
    let settings = Settings { end: LONGEST, ..settings.clone() };
    let Some([from, _]) = settings.incident_span() else { return LONGEST };
    let alert_times = RULES.iter().filter_map(|rule| match settings.closed_form(rule) {
        Some(ClosedForm::After(after)) => Some(from + after + Tick(after.0 / 4)),
        _ => None,
    });
    let last = settings.curve.last().map_or(Tick::ZERO, |last| Tick(last.from.0 * 3));
    let needed = alert_times.min().unwrap_or_default().max(last);
    LENGTHS.iter().map(|(_, length)| *length).find(|length| *length >= needed).unwrap_or(LONGEST)
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_is_canonicalised_and_invalid_values_are_reported() {
        settings::check::<AlarmConfig>(
            "errors=10 min 1 %; 1h 1%; 2h 0&load=10k&objective=99.9&at=3h",
            expect![[r#"
            errors=10m+1%25;+2h+0%25&load=10000&at=3h
        "#]],
        );
        settings::check::<AlarmConfig>(
            "errors=20m 5%; 10m 1%&load=0&objective=98&least=0&run=1y",
            expect![[r#"

                errors: expected times in rising order, each followed by an error rate, such as `10m 100%; 20m 0%`, not `20m 5%; 10m 1%`; used 10m 100% instead
                load: expected a whole number from 1 to 1000000, not `0`; used 100000 instead
                objective: expected 99, 99.5, 99.9, 99.95, 99.99, not `98`; used 99.9 instead
                least: expected a number from 1 to 10, not `0`; used 1 instead
                run: expected 30m, 2h, 12h, 1d, 5d, 30d, not `1y`; used 30m instead"#]],
        );
        assert_eq!(AlarmConfig::default().to_query(), "");
    }

    #[test]
    fn load_can_be_given_per_second() {
        settings::check::<AlarmConfig>(
            "load=300/s",
            expect![[r#"
            load=300/s
        "#]],
        );
        settings::check::<AlarmConfig>(
            "load=9k/s",
            expect![[r#"

            load: expected a whole number from 1 to 2000, not `9k`; used 100000 instead"#]],
        );
        let per_hour = |query| AlarmConfig::from_query(query).0.run.per_hour;
        assert_eq!(["load=300/s", "load=300"].map(per_hour), [1_080_000, 300]);
    }

    #[test]
    fn run_length_fits_the_first_alert() {
        let length = |errors: &str| AlarmConfig::from_query(&format!("errors={errors}")).0.run.end;
        let table = [("10m 100%25", "30m"), ("10m 1%25", "12h"), ("10m 0.5%25", "1d"), ("0s 0.05%25", "30d")];
        for (errors, expected) in table {
            let expected = LENGTHS.iter().find(|(word, _)| *word == expected).expect("a length").1;
            assert_eq!(length(errors), expected, "{errors}");
        }
    }

    #[test]
    fn an_error_rate_above_the_whole_is_named() {
        for text in ["120%", "120 %", "10m 5%; 20m 120%", "10m 120"] {
            let error = parse_curve(text).unwrap_err();
            assert_eq!(error, "expected an error rate of at most 100%, not 120%", "{text}");
        }
    }

    #[test]
    fn every_example_curve_round_trips() {
        for (text, name) in CURVES {
            assert_eq!(parse_curve(text).map(|curve| format_curve(&curve)), Ok((*text).to_owned()), "{name}");
        }
    }

    #[test]
    fn a_new_error_rate_keeps_a_chosen_length() {
        for (query, n_days) in [("run=5d", 5), ("errors=0s 0.05%25&run=5d", 5), ("errors=0s 0.05%25", 30), ("", 1)] {
            let mut config = AlarmConfig::from_query(query).0;
            ErrorCurve.read(&mut config, "0.5%").unwrap();
            assert_eq!(config.run.end, Tick(n_days * Tick::DAY.0), "{query}");
        }
    }
}
