//! A calendar heatmap of daily activity: one column per week, with larger and darker squares for busier days. The same
//! data is available as a table.

use yew::prelude::*;

use crate::study::scheduler::Day;
use crate::ui::table::{head, row, table};

/// Abbreviated month names.
pub const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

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
    format!("{} {}", date.day, MONTHS[date.month - 1])
}

/// Returns the number of days in `n_weeks` full weeks plus the current week so far.
pub fn days_of_weeks(n_weeks: usize, today: Day) -> usize {
    n_weeks * 7 + today.weekday() + 1
}

/// Renders the heatmap. `counts` has [`days_of_weeks`] entries, oldest first, ending today.
pub fn heatmap(title: &'static str, counts: &[usize], today: Day) -> Html {
    let day = |at: usize| Day(today.0 - (counts.len() - 1 - at) as i64);
    let width = LEFT + counts.len().div_ceil(7) * STEP;
    let height = TOP + 7 * STEP;
    let level = |(at, path): (usize, String)| {
        html! { <path key={at} class={format!("level-{at}")} d={path} /> }
    };
    // Label the first week of each month.
    let month = |at: usize| {
        let date = day(at).date();
        let x = (LEFT + at / 7 * STEP).to_string();
        (date.day <= 7).then(|| html! { <text key={at} {x} y="11">{ MONTHS[date.month - 1] }</text> })
    };
    let weekday = |(at, name): (usize, &'static str)| {
        html! { <text key={at} x="0" y={(TOP + at * STEP + 10).to_string()}>{ name }</text> }
    };
    let week =
        |(at, counts): (usize, &[usize])| row(date_name(day(at * 7)), counts.iter().map(usize::to_string).collect());
    let columns = head(&["Week of", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"]);
    html! {
        <div class="calendar">
            <svg viewBox={format!("0 0 {width} {height}")} role="img" aria-label={description(title, counts, day)}>
                <g aria-hidden="true">
                    <g>{ for (0..counts.len()).step_by(7).filter_map(month) }</g>
                    <g>{ for [(0, "Mon"), (2, "Wed"), (4, "Fri")].into_iter().map(weekday) }</g>
                    <g>{ for squares(counts).into_iter().enumerate().map(level) }</g>
                </g>
            </svg>
            <details>
                <summary>{ "Show as a table" }</summary>
                { table(title, &columns, counts.chunks(7).enumerate().map(week).collect()) }
            </details>
        </div>
    }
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
    let total: usize = counts.iter().sum();
    let n_days = counts.iter().filter(|count| **count > 0).count();
    let since = date_name(day(0));
    let most = counts.iter().copied().max().unwrap_or_default();
    match counts.iter().rposition(|count| *count == most).filter(|_| most > 0) {
        None => format!("{title} since {since}: none"),
        Some(at) => {
            let best = date_name(day(at));
            format!("{title} since {since}: {total} on {n_days} of {} days, most on {best} ({most})", counts.len())
        }
    }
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
