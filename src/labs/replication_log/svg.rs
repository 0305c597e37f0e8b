//! SVG of log replication: Ana's request becomes an entry in the leader's log, the followers replay it, and each
//! replica shows its resulting table.

use faultline_model::replication_log::{Column, ReplayOutcome, Table};
use yew::prelude::*;

use super::strings;
use crate::ui::widgets::{by_key, placeholder};
use crate::viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use crate::viz::primitives::{server_box_with_overshoot, text};

/// Maximum number of log entries drawn. `ROWS_MAX` is the same for table rows. The text view lists them all.
const LINES_MAX: usize = 3;
const ROWS_MAX: usize = 4;
/// Widths of a table's columns, in per cent.
const COLUMNS: [i32; 4] = [12, 30, 24, 34];

/// Dimensions of one layout, in SVG units.
struct Geometry {
    is_tall: bool,
    width: i32,
    /// Width of a replica's box.
    server: i32,
    /// Font sizes of a replica's name, its table and its log.
    font_sizes: [i32; 3],
}

const WIDE: Geometry = Geometry { is_tall: false, width: 900, server: 270, font_sizes: [30, 20, 15] };
const TALL: Geometry = Geometry { is_tall: true, width: 358, server: 174, font_sizes: [20, 14, 12] };

/// Renders the leader, its log and the followers' tables. If `is_asking`, the followers have applied nothing yet.
pub fn render(outcome: &ReplayOutcome, is_narrow: bool, is_asking: bool) -> Html {
    let followers = vec![Table::default(); outcome.followers.len()];
    let pending = ReplayOutcome { followers, differences: Vec::new(), is_unreadable: false, ..outcome.clone() };
    let outcome = if is_asking { &pending } else { outcome };
    let geometry = if is_narrow { &TALL } else { &WIDE };
    let n = outcome.followers.len() as i32;
    let box_height = geometry.height(outcome);
    // The minimum height leaves space for Ana.
    let followers_height = n * (box_height + 22);
    let height = if is_narrow { 2 * box_height + 76 } else { (followers_height + 26).max(300) };
    let leader = if is_narrow { [geometry.width - 8 - 226 / 2, 8 + box_height / 2] } else { [340, height / 2] };
    let follower = |nth: i32| match is_narrow {
        true => [if n == 1 { geometry.width / 2 } else { 4 + 87 + nth * 176 }, height - box_height / 2 - 8],
        false => [
            geometry.width - 8 - geometry.server / 2,
            (height - followers_height + 22 + box_height) / 2 + nth * (box_height + 22),
        ],
    };
    let link = |nth: i32| {
        let [[x, y], [to_x, to_y]] = [leader, follower(nth)];
        match is_narrow {
            true => format!("M{x} {}V{}H{to_x}V{}", y + box_height / 2, y + box_height / 2 + 34, to_y - box_height / 2),
            false => format!("M{} {y}H{}V{to_y}H{}", x + 135, (x + to_x) / 2, to_x - 135),
        }
    };
    let replica =
        |(nth, table): (i32, &Table)| geometry.server(outcome, nth as u8 + 1, table, follower(nth), box_height);
    let (agree, verdict) = match outcome.differences.is_empty() && !outcome.is_unreadable {
        _ if is_asking => ("soft", "?"),
        true => ("agree", strings::AGREE),
        false => ("differ", strings::DIFFER),
    };
    let (size, below) = if is_narrow { (14, 20) } else { (24, 38) };
    let description = if is_asking { strings::ASKING.to_owned() } else { strings::describe(outcome) };
    let class = if outcome.is_unreadable { "cable" } else { "trail write" };
    html! {
        <svg class="people-picture log-picture" role="img" aria-label={description}
            viewBox={format!("0 0 {} {height}", geometry.width)}>
            <path {class} d={(0..n).map(link).collect::<String>()} />
            { geometry.ana(outcome, leader) }
            { geometry.server(outcome, 0, &outcome.leader, leader, box_height) }
            { by_key((0..).zip(&outcome.followers).map(replica)) }
            { text(agree, [if is_narrow { 62 } else { leader[0] }, leader[1] + box_height / 2 + below], size, verdict) }
        </svg>
    }
}

impl Geometry {
    /// Returns the height of every replica's box, which fits the largest table.
    fn height(&self, outcome: &ReplayOutcome) -> i32 {
        let [name, row, line] = self.font_sizes;
        let tables = std::iter::once(&outcome.leader).chain(&outcome.followers);
        let n_rows = tables.map(|table| table.rows().len()).max().unwrap_or_default();
        let n_lines = outcome.log.len().clamp(1, LINES_MAX) as i32;
        let n_rows = n_rows.clamp(1, ROWS_MAX) as i32 + i32::from(n_rows > ROWS_MAX);
        name * 3 / 2 + n_lines * line * 3 / 2 + 18 + (n_rows + 1) * row * 8 / 5 + 4
    }

    /// Renders a replica with its latest log entries and its table. The leader is replica 0.
    fn server(&self, outcome: &ReplayOutcome, replica: u8, table: &Table, [x, y]: [i32; 2], height: i32) -> Html {
        let Geometry { is_tall, font_sizes: [name, row, line], .. } = *self;
        let width = if is_tall && replica == 0 { 226 } else { self.server };
        let (left, top) = (x - width / 2, y - height / 2);
        let (inner, inner_width) = (left + 8, width - 16);
        let n_lines = outcome.log.len().min(LINES_MAX);
        let log_area = [top + name * 3 / 2, n_lines.max(1) as i32 * line * 3 / 2 + 10];
        let entries = outcome.log[outcome.log.len() - n_lines..].iter().enumerate().map(|(nth, log_entry)| {
            // A character is about half as wide as it is high.
            let entry = strings::ellipsise(&strings::log_line(log_entry), (inner_width * 2 / line - 1) as usize);
            html! {
                <g key={nth}>
                    { text("start", [inner + 6, log_area[0] + line * (3 * nth as i32 + 3) / 2], line, entry) }
                </g>
            }
        });
        let role = if replica == 0 { strings::LEADS } else { strings::FOLLOWS };
        let first = log_area[0] + log_area[1] + row * 3 / 2;
        let column = |nth: usize| {
            let before: i32 = COLUMNS[..nth].iter().sum();
            inner + (before * 2 + COLUMNS[nth]) * inner_width / 200
        };
        let head = Column::ALL.into_iter().enumerate().map(|(nth, col)| {
            html! { <g key={nth}>{ text("soft", [column(nth), first], line, col.name()) }</g> }
        });
        let differs = |id: u8, column: Column| {
            outcome.differences.iter().any(|it| (it.replica, it.row, it.column) == (replica, id, column))
        };
        let n_more = table.rows().len().saturating_sub(ROWS_MAX);
        let rows = table.rows().iter().take(ROWS_MAX).enumerate().map(|(at, record)| {
            let y = first + (at as i32 + 1) * row * 8 / 5;
            let cell = |(nth, col): (usize, Column)| {
                let is_different = differs(record.id, col);
                let cell_width = COLUMNS[nth] * inner_width / 100 - 4;
                let background = format!(
                    "M{} {}h{cell_width}v{}h-{cell_width}z",
                    column(nth) - cell_width / 2,
                    y - row * 11 / 10,
                    row * 3 / 2
                );
                html! {
                    <g key={nth} class={if is_different { "differs" } else { "" }}>
                        <path class="ground" d={if is_different { background } else { String::new() }} />
                        { text("", [column(nth), y], row, strings::ellipsise(&record.cell(col).to_string(), 8)) }
                    </g>
                }
            };
            html! { <g key={at}>{ for Column::ALL.into_iter().enumerate().map(cell) }</g> }
        });
        let more = if n_more > 0 { strings::more(n_more) } else { String::new() };
        let log_path = format!("M{inner} {}h{inner_width}v{}h-{inner_width}z", log_area[0], log_area[1]);
        html! {
            <g key={replica} class="server">
                { server_box_with_overshoot([x, y], [width, height], if is_tall { 2 } else { 4 }) }
                { text("start name", [left + 12, top + name * 11 / 10], name, strings::letter(replica)) }
                { text("start soft", [left + 16 + name, top + name * 11 / 10], row, role) }
                <path class="paper" d={log_path} />
                { by_key(entries) }
                { by_key(head) }
                { by_key(rows) }
                { text("soft", [x, top + height - 10], line, more) }
            </g>
        }
    }

    /// Renders Ana and her request to the leader.
    fn ana(&self, outcome: &ReplayOutcome, [leader, y]: [i32; 2]) -> Html {
        if outcome.log.is_empty() {
            return placeholder();
        }
        let post = || [AttrValue::from(strings::POST), AttrValue::default()];
        match self.is_tall {
            true => html! {
                <>
                    <path class="trail write" d={format!("M90 {y}H{}", leader - 113)} />
                    { avatar(0, [54, y + 16], "0.8", Expression::Good) }
                    { speech_bubble([54, y - 41], [84, 28], SpeakerSide::Below, Expression::Good, 14, post()) }
                </>
            },
            false => html! {
                <>
                    <path class="trail write" d={format!("M140 {y}H{}", leader - 135)} />
                    { avatar(0, [84, y], "1.12", Expression::Good) }
                    { speech_bubble([84, y - 90], [116, 40], SpeakerSide::Below, Expression::Good, 19, post()) }
                    { text("", [84, y + 78], 19, strings::ANA) }
                </>
            },
        }
    }
}
