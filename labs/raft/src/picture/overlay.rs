//! What the Raft lab adds to the cluster picture: each server's term and election timer, and the table of logs.
//!
//! The number in an entry is its term. An entry is filled once that server knows it to be committed.

use std::rc::Rc;

use faultline_lab_kit::cluster::Rect;
use faultline_ui::memo::memo;
use faultline_viz::cluster::canvas::OverlayContext;
use faultline_viz::shapes::{Point, coord, rect, text};
use yew::prelude::*;

use super::layout::{HEADER, TableArea};
use crate::run::history::{ClusterHistory, Overwritten, ServerState, Status};
use crate::run::narration::name;

/// How many of the latest overwritten entries can be on screen.
const OVERWRITTEN_MAX: usize = 40;

/// The narrowest entry that has room for its term and its command side by side.
const ONE_LINE_WIDTH: f64 = 48.0;

/// Everything that the table shows at one time.
#[derive(PartialEq)]
struct LogTable {
    area: TableArea,
    boxes: Vec<Rect>,
    /// The index in the first column.
    first: u32,
    n_slots: u32,
    servers: Vec<Rc<ServerState>>,
    /// For each server and column, what the entry there does.
    texts: Vec<Vec<String>>,
    overwritten: Vec<Overwritten>,
    /// The labels of each server's other faults, such as `slow`, for which its box has no room.
    faults: Vec<String>,
}

pub fn overlay(context: &OverlayContext) -> Html {
    let &OverlayContext { run, layout, at, .. } = context;
    let Some(history) = ClusterHistory::of(&run.model) else {
        return Html::default();
    };

    let timers = (0..)
        .zip(&layout.servers)
        .map(|(server, rect)| election_timer(history.timer_left(server, at), rect, layout.is_narrow));
    html! {
        <>
            <g>{ for timers }</g>
            { memo(LogTable::new(history, context), LogTable::view) }
        </>
    }
}

/// Draws the share of its election timeout that a server has left, as a ring on the corner of its box.
fn election_timer(share_left: Option<f64>, rect: &Rect, is_narrow: bool) -> Html {
    let Some(share_left) = share_left else { return html! { <g></g> } };
    let radius = if is_narrow { 6.0 } else { 8.0 };
    let transform = format!("translate({} {}) rotate(-90)", coord(rect.left()), coord(rect.top()));
    let dashes = format!("{} 101", coord(share_left * 100.0));

    html! {
        <g class="election-timer" {transform}>
            <circle r={coord(radius + 3.0)} />
            <circle class="left" r={coord(radius)} pathLength="100" stroke-dasharray={dashes} />
        </g>
    }
}

/// Returns what the entry at an index of a server's log does, or nothing if there is none.
fn entry_text(history: &ClusterHistory, state: &ServerState, index: u32) -> String {
    let appended = state.entry(index).and_then(|(_, op)| history.appended.get(&op));
    appended.map(|entry| entry.text.clone()).unwrap_or_default()
}

/// Returns the number of columns. On a phone, the short logs of a large cluster get wider ones, to show their commands.
fn n_columns(history: &ClusterHistory, is_narrow: bool, longest_log: u32) -> u32 {
    const N_WIDE_COLUMNS: u32 = 5;
    let has_low_rows = is_narrow && history.n_servers() > 3;
    if has_low_rows && longest_log < N_WIDE_COLUMNS { N_WIDE_COLUMNS } else { history.n_slots as u32 }
}

impl LogTable {
    fn new(history: &ClusterHistory, &OverlayContext { layout, snapshot, at, .. }: &OverlayContext) -> LogTable {
        let servers: Vec<_> =
            (0..history.n_servers()).filter_map(|server| history.state(server, at).cloned()).collect();

        // The columns scroll with the longest log.
        let longest = servers.iter().map(|state| state.log_len).max().unwrap_or_default();
        let n_slots = n_columns(history, layout.is_narrow, longest);
        let end = longest + 1;
        let first = end.saturating_sub(n_slots).max(1);
        let texts = servers
            .iter()
            .map(|state| (first..first + n_slots).map(|index| entry_text(history, state, index)).collect())
            .collect();

        let past = &history.overwritten[..history.overwritten.partition_point(|entry| entry.at <= at)];
        LogTable {
            area: TableArea::of(layout),
            boxes: layout.servers.clone(),
            first,
            n_slots,
            servers,
            texts,
            overwritten: past[past.len().saturating_sub(OVERWRITTEN_MAX)..].to_vec(),
            faults: snapshot.servers.iter().map(|server| server.notes.join(", ")).collect(),
        }
    }

    /// Renders the table of logs: a card with the visible indexes as its heading, and a row for each server.
    fn view(&self) -> Html {
        let TableArea { left, right, top, row_height, entries_left, is_narrow } = self.area;
        let bottom = top + row_height * self.servers.len() as f64;
        let card_top = top - if is_narrow { HEADER } else { 56.0 };
        let card_bottom = bottom + if is_narrow { 2.0 } else { 34.0 };

        let small = self.area.small_font();
        let title = (!is_narrow).then(|| {
            html! {
                <>
                    { text("start", (left + 12.0, top - 32.0), 18.0, "Logs".to_owned()) }
                    { text("start soft", (left + 60.0, top - 32.0), small, "Each entry shows its term.".to_owned()) }
                    { legend((left + 12.0, bottom + 17.0), small) }
                </>
            }
        });
        let corner_label = if is_narrow { "Term at index" } else { "Index" };
        let indexes = self.indexes().map(|index| text("soft", (self.x(index), top - 6.0), small, index.to_string()));

        html! {
            <g class="log-table">
                <g aria-hidden="true">
                    { rect("card", (left, card_top), (right - left, card_bottom - card_top)) }
                    <g>{ for title }</g>
                    { text("end soft", (entries_left - 4.0, top - 6.0), small, corner_label.to_owned()) }
                    <g>{ for indexes }</g>
                </g>
                <g>{ for (0..).zip(&self.servers).map(|(server, state)| self.row(server, state)) }</g>
            </g>
        }
    }

    fn indexes(&self) -> std::ops::Range<u32> {
        self.first..self.first + self.n_slots
    }

    fn pitch(&self) -> f64 {
        (self.area.right - 6.0 - self.area.entries_left) / f64::from(self.n_slots)
    }

    /// Returns the x of the centre of an index's column.
    fn x(&self, index: u32) -> f64 {
        self.area.entries_left + self.pitch() * (f64::from(index) - f64::from(self.first) + 0.5)
    }

    /// Returns the x of the right edge of an index's column.
    fn right_of(&self, index: u32) -> f64 {
        self.x(index) + self.pitch() / 2.0
    }

    /// Renders a server's name and role, the visible entries of its log, and its commit index.
    fn row(&self, server: u8, state: &ServerState) -> Html {
        let TableArea { left, right, top, row_height, entries_left, is_narrow } = self.area;
        let y = top + row_height * (f64::from(server) + 0.5);
        let height = (row_height - if is_narrow { 3.0 } else { 12.0 }).min(42.0);
        let small = self.area.small_font();
        let role = self.role(server, state.status);
        let label = self.describe_row(server, state, &role);

        // Otherwise a log that has scrolled out of view would look wiped.
        let has_scrolled_out = (1..self.first).contains(&state.log_len);
        let scrolled_out_note = has_scrolled_out.then(|| {
            text("start soft", (entries_left + 6.0, y + 5.0), small, format!("… ends at index {}", state.log_len))
        });
        let n_shown = if has_scrolled_out { 0 } else { self.n_slots as usize };
        let entries = self.indexes().zip(&self.texts[usize::from(server)]).take(n_shown);

        let shows_commit_index = state.commit_index + 1 >= self.first && state.commit_index > 0;
        let marker = if shows_commit_index {
            commit_marker((self.right_of(state.commit_index), y), height + 2.0)
        } else {
            String::new()
        };
        let overwritten = self
            .overwritten
            .iter()
            .filter(|entry| entry.server == server && self.indexes().contains(&entry.index))
            .map(|entry| overwritten_mark(entry, small, (self.right_of(entry.index) - 3.0, y - height / 2.0 - 2.0)));

        html! {
            <g class={classes!("log-row", status_class(state.status))} role="img" aria-label={label}>
                { rect("band", (left + 3.0, y - row_height / 2.0 + 1.0), (right - left - 6.0, row_height - 2.0)) }
                { text("", (left + 16.0, y + 6.0), if is_narrow { 16.0 } else { 19.0 }, name(server).to_owned()) }
                { text("start role", (left + 30.0, y + 5.0), small, role) }
                <g>{ for entries.map(|(index, what)| self.entry(state, index, what, y, height)) }</g>
                <g>{ for scrolled_out_note }</g>
                <path class="commit-marker" d={marker} />
                <g>{ for overwritten }</g>
                <g>{ for self.current_term(server, state) }</g>
            </g>
        }
    }

    fn role(&self, server: u8, status: Status) -> String {
        let faults = self.faults.get(usize::from(server)).map_or("", String::as_str);
        match status {
            Status::Down => "down".to_owned(),
            Status::Follower { .. } if !faults.is_empty() => faults.to_owned(),
            Status::Follower { voted_for: Some(other) } if other != server => format!("voted for {}", name(other)),
            Status::Follower { .. } => "follower".to_owned(),
            Status::PreCandidate => "pre-vote".to_owned(),
            Status::Candidate { n_votes } => format!("{n_votes} of {} votes", self.servers.len()),
            Status::Leader if faults == "slow" => "slow leader".to_owned(),
            Status::Leader => "leader".to_owned(),
        }
    }

    /// Returns a row's accessible name.
    fn describe_row(&self, server: u8, state: &ServerState, role: &str) -> String {
        let terms: Vec<String> = self.indexes().filter_map(|index| Some(state.entry(index)?.0.to_string())).collect();
        let log = match state.log_len {
            0 => "none".to_owned(),
            last if terms.is_empty() => format!("none, as its log ends at index {last}"),
            _ => terms.join(" "),
        };
        format!(
            "{}: {role}, term {}, commit index {}. Terms from index {}: {log}",
            name(server),
            state.term,
            state.commit_index,
            self.first
        )
    }

    /// Writes a running server's term into its box in the ring.
    fn current_term(&self, server: u8, state: &ServerState) -> Option<Html> {
        if state.status == Status::Down {
            return None;
        }
        let own_box = self.boxes.get(usize::from(server))?;
        let baseline = own_box.bottom() - if self.area.is_narrow { 5.0 } else { 9.0 };
        let size = if self.area.is_narrow { 13.0 } else { 16.0 };
        Some(text("current-term", (own_box.centre.0, baseline), size, format!("term {}", state.term)))
    }

    fn entry(&self, state: &ServerState, index: u32, what: &str, y: f64, height: f64) -> Html {
        let x = self.x(index);
        let width = self.pitch() - 4.0;
        let (class, mut term) = match state.entry(index) {
            Some((term, _)) if index <= state.commit_index => ("log-entry committed", term.to_string()),
            Some((term, _)) => ("log-entry", term.to_string()),
            None => ("log-entry free", String::new()),
        };
        // A low row has no second line, but it may be wide enough for both: `2: x=3`.
        let is_one_line = height <= 30.0 && width >= ONE_LINE_WIDTH && (1..=4).contains(&what.len());
        if is_one_line {
            term = format!("{term}: {what}");
        }

        // Without its key if the whole command is too long.
        let what = if what.len() > 4 { what.rsplit(['=', ' ']).next().unwrap_or(what) } else { what };
        let what: String = what.chars().take(if height > 30.0 && width > 28.0 { 4 } else { 0 }).collect();
        let small = self.area.small_font();
        let room = (width * 0.9).min(if what.is_empty() { height * 0.8 } else { height * 0.52 });
        let size = room.clamp(small, 19.0);
        let term_y = if what.is_empty() { y + size * 0.35 } else { y - 0.5 };
        html! {
            <g {class}>
                { rect("", (x - width / 2.0, y - height / 2.0), (width, height)) }
                { text("", (x, term_y), size, term) }
                { text("command", (x, y + height / 2.0 - 4.0), small, what) }
            </g>
        }
    }
}

fn status_class(status: Status) -> &'static str {
    match status {
        Status::Down => "down",
        Status::Follower { .. } => "",
        Status::PreCandidate | Status::Candidate { .. } => "candidate",
        Status::Leader => "leader",
    }
}

/// Renders the term of an overwritten entry, struck out.
fn overwritten_mark(entry: &Overwritten, font_size: f64, (x, y): Point) -> Html {
    html! {
        <g class={classes!("overwritten", entry.was_acknowledged.then_some("lost"))}>
            { rect("", (x - 8.0, y - 8.0), (16.0, 16.0)) }
            { text("", (x, y + font_size * 0.35), font_size, entry.term.to_string()) }
            <path d={format!("M{} {}l16-16", coord(x - 8.0), coord(y + 8.0))} />
        </g>
    }
}

fn commit_marker((x, y): Point, height: f64) -> String {
    format!("M{} {}v{}l-3 4h6l-3-4", coord(x), coord(y - height / 2.0), coord(height - 2.0))
}

fn legend((x, y): Point, font_size: f64) -> Html {
    let key = |class: &'static str, x: f64| html! { <g {class}>{ rect("", (x, y - 8.0), (15.0, 15.0)) }</g> };
    let label = |x: f64, label: &str| text("start soft", (x, y + 4.0), font_size, label.to_owned());
    html! {
        <g>
            { key("log-entry committed", x) }{ label(x + 20.0, "known committed") }
            { key("log-entry", x + 158.0) }{ label(x + 178.0, "stored") }
            <path class="commit-marker" d={commit_marker((x + 246.0, y - 1.0), 16.0)} />{ label(x + 253.0, "commit index") }
        </g>
    }
}
