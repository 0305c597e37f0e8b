//! The ways to enter a component's availability, and conversion between them.

use faultline_model::reliability::block_diagram::rating::compact_hours;
use faultline_model::reliability::block_diagram::{Rating, Spec};
use faultline_model::reliability::mission::hours;
use faultline_model::reliability::mtbf;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::Calendar;
use faultline_model::units::tick::{Period, Tick};
use faultline_platform::digits::six_digits;
use faultline_platform::format::fixed;
use faultline_platform::number::is_ambiguous;

use super::typed_notation::normalise;

/// The form in which a component's availability is entered.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum InputMode {
    Percent,
    Nines,
    Downtime,
    Mtbf,
    Mttf,
    Rate,
    Log,
}

impl InputMode {
    pub const ALL: [InputMode; 7] = [
        InputMode::Percent,
        InputMode::Nines,
        InputMode::Downtime,
        InputMode::Mtbf,
        InputMode::Mttf,
        InputMode::Rate,
        InputMode::Log,
    ];

    /// Returns the mode in which `rating` is written.
    pub fn from_rating(rating: &Rating) -> InputMode {
        match rating {
            Rating::Spec(Spec::Percent { .. }) | Rating::Fails { .. } => InputMode::Percent,
            Rating::Spec(Spec::Nines { .. }) => InputMode::Nines,
            Rating::Spec(Spec::Down { .. }) => InputMode::Downtime,
            Rating::Spec(Spec::Mtbf { .. }) | Rating::Spans { is_mtbf: true, .. } => InputMode::Mtbf,
            Rating::Log(_) => InputMode::Log,
            Rating::Rate { .. } => InputMode::Rate,
            _ => InputMode::Mttf,
        }
    }

    /// Returns the option value for the drop-down.
    pub fn id(self) -> &'static str {
        match self {
            InputMode::Percent => "percent",
            InputMode::Nines => "nines",
            InputMode::Downtime => "down",
            InputMode::Mtbf => "mtbf",
            InputMode::Mttf => "mttf",
            InputMode::Rate => "rate",
            InputMode::Log => "log",
        }
    }

    /// Parses typed text. A keyword, a percent sign or a unit says what it is, and otherwise this mode does.
    ///
    /// # Errors
    /// Names the problem and the fix.
    pub fn parse(self, text: &str) -> Result<Rating, String> {
        let unnamed = text.trim().trim_start_matches("down ");
        if text.contains(" in ") && (self == InputMode::Log || unnamed != text.trim()) {
            return parse_normalised(&format!("down {unnamed}"));
        }

        let text = [" per ", " a ", " / "].into_iter().fold(text.trim().to_owned(), |text, per| text.replace(per, "/"));
        let text = text.replace("/hour", "/h");
        let (value, mttr) = text.split_at(text.find("mttr").unwrap_or(text.len()));
        let value = self.complete(&without_hours_separator(value))?;
        parse_normalised(&format!("{value} {mttr}"))
    }

    /// Adds the keyword and the unit that a typed value leaves out.
    fn complete(self, value: &str) -> Result<String, String> {
        let is_per_30_days = ["/30", " in 30"].iter().any(|month| value.contains(month));
        if is_per_30_days {
            return Err("write it as in `261s/month`, and set “A month is” to 30 days".to_owned());
        }

        let names_its_form = value.starts_with(char::is_alphabetic)
            || ["%", "percent", "nine", "FIT", "fit"].iter().any(|it| value.contains(it));
        if names_its_form || value.is_empty() {
            return Ok(value.to_owned());
        }
        if let Some((amount, _)) = value.split_once('/') {
            return Ok(format!("{} {value}", if has_unit(amount) { "down" } else { "rate" }));
        }

        match self {
            InputMode::Downtime => Err("a downtime needs its unit and its period, such as `261s/month`".to_owned()),
            InputMode::Log => {
                Err("list the outages and then the observed time, such as `1h, 2h, 5h in 200h`".to_owned())
            }
            _ if has_unit(value) => Ok(format!("mttf {value}")),
            InputMode::Percent => Ok(value.to_owned()),
            InputMode::Nines => Ok(format!("{value} nines")),
            InputMode::Rate => Ok(format!("rate {value}/h")),
            // Such a small number may just as well be a failure rate or a probability.
            InputMode::Mtbf | InputMode::Mttf if value.starts_with(['0', '.']) => Err(format!(
                "add a unit: `{value}/h` for a failure rate or `{value}h` for an MTTF; a probability needs `%`"
            )),
            InputMode::Mtbf => Ok(format!("mtbf {value} h")),
            InputMode::Mttf => Ok(format!("mttf {value} h")),
        }
    }

    /// Formats `spec` in this mode, rounded to a precision that a user would type.
    pub fn format(self, spec: &Spec, default_mttr: Tick, calendar: Calendar) -> String {
        let availability = Probability::from_spec(spec);
        let mttr = spec.mttr().unwrap_or(default_mttr);
        let mttr_suffix = spec.mttr().map(|mttr| format!(" mttr {}", compact_hours(mttr))).unwrap_or_default();
        let mtbf = mtbf::at_repair_time(availability, mttr).map_or(Tick::MAX_TYPED, |rates| rates.mtbf);
        match self {
            InputMode::Percent => format!("{}%{mttr_suffix}", availability.percent()),
            InputMode::Nines => format!("{} nines{mttr_suffix}", fixed(availability.nines().min(18.0), 2)),
            InputMode::Downtime => {
                format!(
                    "down {}/year{mttr_suffix}",
                    rounded(availability.downtime_in(Period::Year, calendar)).compact()
                )
            }
            InputMode::Mtbf => format!("mtbf {} mttr {}", compact_hours(rounded(mtbf)), compact_hours(mttr)),
            InputMode::Mttf => format!("mttf {}{mttr_suffix}", compact_hours(rounded(mtbf))),
            InputMode::Log => {
                let observed = (rounded(mtbf) + mttr).min(Tick::MAX_TYPED);
                format!("down {} in {}", compact_hours(mttr), compact_hours(observed))
            }
            InputMode::Rate => format!("rate {}/h{mttr_suffix}", six_digits(1.0 / hours(rounded(mtbf)))),
        }
    }
}

fn has_unit(amount: &str) -> bool {
    amount.trim_end().ends_with(char::is_alphabetic)
}

fn parse_normalised(text: &str) -> Result<Rating, String> {
    normalise(text)?.trim().parse().map_err(|error| format!("{error}"))
}

/// Removes the comma of `1,200 h` or `1,000`, which is how the lab itself writes hours. Other text is only trimmed.
pub fn without_hours_separator(text: &str) -> String {
    let text = text.trim();
    let numeral = text.trim_end_matches(|c: char| c.is_alphabetic() || c.is_whitespace());
    let is_hours = matches!(text[numeral.len()..].trim(), "h" | "hours") || numeral == text && text.ends_with(",000");
    if is_hours && is_ambiguous(numeral) { text.replace(',', "") } else { text.to_owned() }
}

/// Rounds to a millisecond below one minute, and to a second above.
fn rounded(tick: Tick) -> Tick {
    let unit = if tick < Tick::MINUTE { Tick::MILLISECOND } else { Tick::SECOND };
    Tick((tick.0 + unit.0 / 2) / unit.0 * unit.0).max(Tick::MILLISECOND)
}

#[cfg(test)]
mod tests {
    use super::InputMode::*;

    #[test]
    fn a_value_is_read_in_the_chosen_mode_unless_it_names_another() {
        for (mode, typed, expected) in [
            (Rate, "0.0002", "rate 0.0002/h"),
            (Rate, "0,0005 per hour", "rate 0.0005/h"),
            (Rate, "2e-4", "rate 0.0002/h"),
            (Nines, "3", "3 nines"),
            (Mttf, "1000", "mttf 1000h"),
            (Mttf, "1000h mttr 4h", "mttf 1000h mttr 4h"),
            (Mttf, "90%", "90%"),
            (Downtime, "261 s a month", "down 4m21s/month"),
            (Percent, "0.999", "99.9%"),
            (Percent, "261s/month", "down 4m21s/month"),
            (Mttf, "130 days", "mttf 130d"),
            (Mtbf, "mtbf 2400 hours mttr 48 hours", "mtbf 2400h mttr 48h"),
            (Log, "1, 2 and 5 hours in 300 hours", "down 1h, 2h, 5h in 300h"),
            (Percent, "down 1,5 h, 20 minutes in 1 year", "down 1.5h, 20m in 1y"),
            (Percent, "rate 0.0002/h", "rate 0.0002/h"),
        ] {
            assert_eq!(mode.parse(typed).map(|rating| rating.to_string()).as_deref(), Ok(expected), "{typed}");
        }
        for (mode, typed, fix) in [
            (Downtime, "261 s", "period"),
            (Downtime, "261s/30d", "30 days"),
            (Downtime, "300s/30d", "30 days"),
            (Downtime, "261 s in a 30-day month", "30 days"),
            (Log, "1h, 2h", "the observed time"),
            (Mttf, "0.0002", "0.0002/h"),
        ] {
            assert!(mode.parse(typed).is_err_and(|error| error.contains(fix)), "{typed}");
        }
    }
}
