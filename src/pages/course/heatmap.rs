//! A calendar heatmap of daily activity: one column per week, with larger and darker squares for busier days. The same
//! data is available as a table.

use faultline_platform::local_date::MONTHS;
use faultline_study::scheduler::Day;
use faultline_ui::table::{head, row, table};
use yew::prelude::*;

/// The count at which each square size begins.
const LEVELS: [usize; 4] = [1, 5, 15, 30];
/// Side lengths of the squares in pixels. The first is for days without activity.
const SIDES: [usize; 5] = [2, 5, 8, 10, 12];
const STEP: usize = 14;
const LEFT: usize = 30;
const TOP: usize = 18;

/// Formats a day: `21 Nov`.
pub fn date_name(day: Day) -> String {
    let date = day.date();
    format!("{} {}", date.day(), MONTHS[date.month() as usize - 1])
}

/// Returns the number of days in `n_weeks` full weeks plus the current week so far.
pub fn days_of_weeks(n_weeks: usize, today: Day) -> usize {
    n_weeks * 7 + today.weekday() + 1
}

/// Renders the heatmap. `counts` has [`days_of_weeks`] entries, oldest first, ending today.
pub fn heatmap(title: &'static str, counts: &[usize], today: Day) -> Html {
    let day = |at: usize| Day(today.0 - (counts.len() - 1 - at) as i64);
    // Each week is a column, and each weekday a row.
    let width = LEFT + counts.len().div_ceil(7) * STEP;
    let height = TOP + 7 * STEP;

    let months = (0..counts.len()).step_by(7).filter_map(|at| month_label(at, day(at)));
    let weekdays = [(0, "Mon"), (2, "Wed"), (4, "Fri")].map(|(at, name)| weekday_label(at, name));
    let square_paths = squares(counts).into_iter().enumerate().map(|(level, d)| {
        html! { <path key={level} class={format!("level-{level}")} {d} /> }
    });

    let columns = head(&["Week of", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"]);
    let weeks = counts.chunks(7).enumerate();
    let rows = weeks.map(|(week, counts)| row(date_name(day(week * 7)), counts.iter().map(usize::to_string).collect()));

    html! {
        <div class="calendar">
            <svg viewBox={format!("0 0 {width} {height}")} role="img" aria-label={description(title, counts, day)}>
                <g aria-hidden="true">
                    <g>{ for months }</g>
                    <g>{ for weekdays }</g>
                    <g>{ for square_paths }</g>
                </g>
            </svg>
            <details>
                <summary>{ "Show as a table" }</summary>
                { table(title, &columns, rows.collect()) }
            </details>
        </div>
    }
}

/// Labels the week that starts with the day at index `at`, if it is the first of its month.
fn month_label(at: usize, monday: Day) -> Option<Html> {
    let date = monday.date();
    let x = (LEFT + at / 7 * STEP).to_string();
    (date.day() <= 7).then(|| html! { <text key={at} {x} y="11">{ MONTHS[date.month() as usize - 1] }</text> })
}

fn weekday_label(weekday: usize, name: &'static str) -> Html {
    html! { <text key={weekday} x="0" y={(TOP + weekday * STEP + 10).to_string()}>{ name }</text> }
}

/// Returns one path per square size.
fn squares(counts: &[usize]) -> [String; 5] {
    let mut paths = [const { String::new() }; 5];
    for (at, count) in counts.iter().enumerate() {
        let level = LEVELS.iter().filter(|from| count >= from).count();
        let side = SIDES[level];
        let inset = (STEP - side) / 2;
        let x = LEFT + at / 7 * STEP + inset;
        let y = TOP + at % 7 * STEP + inset;
        paths[level] += &format!("M{x} {y}h{side}v{side}h-{side}z");
    }
    paths
}

fn description(title: &str, counts: &[usize], day: impl Fn(usize) -> Day) -> String {
    let since = date_name(day(0));
    let most = counts.iter().copied().max().unwrap_or_default();
    if most == 0 {
        return format!("{title} since {since}: none");
    }

    let total: usize = counts.iter().sum();
    let n_days = counts.iter().filter(|count| **count > 0).count();
    let best = date_name(day(counts.iter().rposition(|count| *count == most).unwrap_or_default()));
    format!("{title} since {since}: {total} on {n_days} of {} days, most on {best} ({most})", counts.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A Saturday.
    const TODAY: Day = Day(20_778);

    #[test]
    fn a_calendar_starts_on_a_monday_and_ends_today() {
        assert_eq!(days_of_weeks(26, TODAY), 188);
        assert_eq!(Day(TODAY.0 - 187).weekday(), 0);
    }

    #[test]
    fn busier_days_have_larger_squares() {
        let paths = squares(&[0, 1, 5, 15, 30, 4, 300, 0]);
        let n_squares = paths.map(|path| path.matches('M').count());
        assert_eq!(n_squares, [2, 2, 1, 1, 2]);
    }

    #[test]
    fn description_names_the_busiest_day() {
        let day = |at: usize| Day(TODAY.0 - 7 + at as i64);
        assert_eq!(description("Reviews", &[0; 8], day), "Reviews since 14 Nov: none");
        let description = description("Reviews", &[0, 3, 0, 9, 0, 0, 9, 1], day);
        assert_eq!(description, "Reviews since 14 Nov: 22 on 4 of 8 days, most on 20 Nov (9)");
    }
}
