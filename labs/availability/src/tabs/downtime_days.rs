//! Shows the expected downtime as red days in a calendar year. The days that the last edit saved are dashed.

use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::{Period, Tick};
use faultline_platform::local_date::MONTHS;
use yew::prelude::*;

/// Distance between days, and the side of a day's square.
const STEP: i32 = 14;
const SIDE: i32 = 11;
/// Space for the month names: above the weeks, or left of the months.
const TOP: i32 = 20;
const LEFT: i32 = 36;
const WEEK: i32 = 7;
const N_DAYS: i32 = 365;
/// The length of each month in days, and the maximum.
const LENGTHS: [i32; 12] = [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
const LONGEST: i32 = 31;
const DAY: u64 = Tick::DAY.0;

#[derive(Properties, PartialEq)]
pub struct DowntimeCalendarProps {
    pub system: Probability,
    pub is_narrow: bool,
}

/// The calendar, which remembers the previous result.
#[component]
pub fn DowntimeCalendar(props: &DowntimeCalendarProps) -> Html {
    let results = use_mut_ref(|| [props.system; 2]);
    let [_, last] = *results.borrow();
    if last != props.system {
        results.replace([last, props.system]);
    }
    let [before, system] = *results.borrow();
    downtime_calendar(system, before, props.is_narrow)
}

const AS_DAYS: &str = "The average downtime as days of a year (the dates are only an illustration; \
    after a change, the days that it saved are dashed)";

/// Renders the year with one column per week, or on a phone one row per month. `before` is the availability before the
/// last edit.
fn downtime_calendar(system: Probability, before: Probability, is_narrow: bool) -> Html {
    let (width, height) =
        if is_narrow { (LEFT + LONGEST * STEP, 12 * STEP) } else { ((N_DAYS / WEEK + 1) * STEP, TOP + WEEK * STEP) };
    let month = |(at, name): (usize, &'static str)| {
        let [x, y] = if is_narrow {
            [0, at as i32 * STEP + SIDE]
        } else {
            [LENGTHS[..at].iter().sum::<i32>() / WEEK * STEP, SIDE]
        };
        html! { <text key={at} x={x.to_string()} y={y.to_string()}>{ name }</text> }
    };
    let [ordinary, down, saved] =
        squares([system, before].map(|availability| availability.downtime(Period::Year)), is_narrow);
    html! {
        <figure class={classes!("days", is_narrow.then_some("tall"))}>
            <figcaption>{ AS_DAYS }</figcaption>
            <svg viewBox={format!("-1 0 {width} {height}")} aria-hidden="true">
                // On a phone only every other row has space for a name.
                { for MONTHS.into_iter().enumerate().step_by(1 + usize::from(is_narrow)).map(month) }
                <path class="day" d={ordinary} />
                <path class="saved" d={saved} />
                <path class="down" d={down} />
            </svg>
        </figure>
    }
}

/// Returns three paths: the ordinary days, the downtime, and the days saved since `before`.
fn squares([down, before]: [Tick; 2], is_narrow: bool) -> [String; 3] {
    let [mut ordinary, mut red, mut saved] = [const { String::new() }; 3];
    for nth in 0..N_DAYS {
        // Scatter the days over the year. 365 and 149 are coprime, so each day occurs once.
        let [x, y] = day_position((nth * 149 + 24) % N_DAYS, is_narrow);
        let from = nth as u64 * DAY;
        let lost = down.0.saturating_sub(from).min(DAY);
        let square = format!("M{x} {y}h{SIDE}v{SIDE}h-{SIDE}z");
        if lost == 0 && before.0 > from {
            saved += &square;
        } else {
            ordinary += &square;
        }
        if lost > 0 {
            // Keep even an outage of seconds visible.
            let part = (lost * SIDE as u64 / DAY).max(2) as i32;
            red += &format!("M{x} {}h{SIDE}v{part}h-{SIDE}z", y + SIDE - part);
        }
    }
    [ordinary, red, saved]
}

/// Returns the position of a day, counted from 0.
fn day_position(day: i32, is_narrow: bool) -> [i32; 2] {
    if !is_narrow {
        return [day / WEEK * STEP, TOP + day % WEEK * STEP];
    }
    let mut month = 0;
    let mut day = day;
    while day >= LENGTHS[month] {
        day -= LENGTHS[month];
        month += 1;
    }
    [LEFT + day * STEP, month as i32 * STEP]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn red_days_sum_to_the_downtime_and_saved_days_are_dashed() {
        let days = |n: u64| Tick(n * DAY + DAY / 2);
        for is_narrow in [false, true] {
            let [ordinary, red, saved] = squares([days(3), days(7)], is_narrow);
            assert_eq!([&ordinary, &red, &saved].map(|path| path.matches('M').count()), [361, 4, 4]);
            assert_eq!(red.matches(&format!("v{SIDE}h")).count(), 3, "three whole days: {red}");
        }
    }

    #[test]
    fn days_do_not_overlap() {
        for is_narrow in [false, true] {
            let mut positions: Vec<_> = (0..N_DAYS).map(|day| day_position(day, is_narrow)).collect();
            positions.sort_unstable();
            positions.dedup();
            assert_eq!(positions.len(), 365);
        }
    }
}
