//! The arrival rate that a user enters in the queueing labs: a number with up to two decimals, per second or per minute.

use faultline_model::topics::queueing::ArrivalRate;
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::query::truncate;
use faultline_platform::query_values::parse_integer;

use super::service_inputs::{LOAD_RANGE, PER_SECOND};
use super::setting::{Control, Lens, SettingValue};

/// With a third decimal, `1.500` would be ambiguous.
pub(crate) const DECIMALS: u8 = 2;
pub(crate) const RANGE_HUNDREDTHS: [u32; 2] = [1, LOAD_RANGE[1] * 100];
const PER_MINUTE: &str = "/min";

/// An arrival rate as it was entered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Arrivals {
    pub(crate) hundredths: u32,
    pub(crate) is_per_minute: bool,
}

impl Arrivals {
    /// Returns the nearest rate per second that gives this utilisation.
    pub fn for_utilisation(utilisation_percent: u16, servers: u32, work: Tick) -> Arrivals {
        let all = u64::from(utilisation_percent) * u64::from(servers) * Tick::SECOND.0;
        let hundredths = u32::try_from((all + work.0 / 2) / work.0.max(1)).unwrap_or(u32::MAX);
        Arrivals { hundredths: hundredths.clamp(RANGE_HUNDREDTHS[0], RANGE_HUNDREDTHS[1]), is_per_minute: false }
    }

    pub fn rate(self) -> ArrivalRate {
        ArrivalRate::new(self.hundredths, if self.is_per_minute { 6_000 } else { 100 })
    }

    /// Parses `300`, `2k`, `7.5/s` or `30/min`.
    fn parse(text: &str) -> Option<Arrivals> {
        let per_minute = text.strip_suffix(PER_MINUTE);
        let number = per_minute.or(text.strip_suffix(PER_SECOND)).unwrap_or(text);
        let hundredths = parse_hundredths(number)?;

        let [min, max] = RANGE_HUNDREDTHS;
        (min..=max).contains(&hundredths).then_some(Arrivals { hundredths, is_per_minute: per_minute.is_some() })
    }
}

fn parse_hundredths(number: &str) -> Option<u32> {
    // `1.500` is 1500, as in every other setting, but `0.500` is not 500.
    if !number.starts_with("0.")
        && let Ok(whole) = parse_integer(number, 1, LOAD_RANGE[1])
    {
        return Some(whole * 100);
    }

    let number: Decimal = number.trim().parse().ok()?;
    number.digits_at_scale(DECIMALS.into())?.try_into().ok()
}

/// An optional arrival rate. Without it, the utilisation determines the load.
pub struct ArrivalsSetting<C> {
    pub lens: Lens<C, Option<Arrivals>>,
}

impl<C> SettingValue<C> for ArrivalsSetting<C> {
    fn read(&self, config: &mut C, text: &str) -> Result<(), String> {
        let expected = || {
            let max = LOAD_RANGE[1];
            format!(
                "expected a rate from 0.01 to {max} in steps of 0.01, such as 7.5 or 30/min, not `{}`",
                truncate(text)
            )
        };
        (self.lens.set)(config, Some(Arrivals::parse(text.trim()).ok_or_else(expected)?));
        Ok(())
    }

    fn write(&self, config: &C) -> String {
        let Some(Arrivals { hundredths, is_per_minute }) = (self.lens.get)(config) else { return String::new() };
        let number = Decimal::new(hundredths.into(), DECIMALS).unwrap_or_default();
        format!("{number}{}", if is_per_minute { PER_MINUTE } else { "" })
    }

    fn control(&self, _: &C) -> Control {
        Control::Hidden
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_may_give_decimals_and_a_unit() {
        let parse = |text| Arrivals::parse(text).map(|it| (it.hundredths, it.is_per_minute));
        for text in ["1500", "1.500", "1,500", "1.5k", "1500/s"] {
            assert_eq!(parse(text), Some((150_000, false)), "{text}");
        }
        assert_eq!(["7.5", "0.500/s", "30/min"].map(parse), [(750, false), (50, false), (3_000, true)].map(Some));
        assert_eq!(["0", "0.125", "2000.01", "30/h", "99999999999"].map(parse), [None; 5]);
    }
}
