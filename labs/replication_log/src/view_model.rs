//! What the picture shows: for each log entry, the leader's row, the entry, and the row that follower B makes of it.

use std::ops::Range;

use faultline_model::topics::replication_log::{
    Applied, Change, Column, Entry, OLDER_ID, Replication, Row, STORAGE_VERSION, time_of_day,
};
use faultline_platform::format::{format_thousands, join_words};

use super::divergence::{Divergence, calls, compared_changes, divergences};
use super::run::n_differing_rows;
use super::settings::{LogConfig, LogFormat};
use super::strings;

/// The number of entries that the picture has room for.
pub const N_SLOTS: usize = 4;
/// The size from which a log is highlighted.
const LARGE_BYTES: u64 = 1_000;

/// The part of the outcome that an open question hides.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Concealed {
    Nothing,
    /// What B makes of the last entry.
    LastEntry,
    /// What B makes of any entry, and entries that hold results.
    AllEntries,
}

impl Concealed {
    /// Returns whether B's side of an entry is hidden, in a picture that shows the entries before `end`.
    fn hides_effect(self, index: usize, end: usize) -> bool {
        match self {
            Concealed::Nothing => false,
            Concealed::LastEntry => index + 1 == end,
            Concealed::AllEntries => true,
        }
    }
}

/// The colour of a value or a remark.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    Plain,
    /// The leader has computed it with a function call.
    Computed,
    /// It differs from the leader's.
    Wrong,
}

#[derive(Debug, Clone, PartialEq)]
pub struct LogPicture {
    /// The SQL of the last entry shown, in two parts.
    pub request: Option<[String; 2]>,
    /// The leader and follower B.
    pub servers: [Server; 2],
    /// The heading of the log, and the line below it.
    pub heading: [String; 2],
    pub size: String,
    pub is_large: bool,
    pub lines: Vec<Line>,
    /// What Ben finds on B.
    pub verdict: String,
    /// Whether B has the leader's table. `None` while that is concealed.
    pub is_consistent: Option<bool>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Server {
    pub role: String,
    /// What it did with the last entry shown.
    pub status: (String, Mark),
    /// The time on its clock, in milliseconds.
    pub clock: i32,
    pub has_read_clock: bool,
}

/// One statement on its way from the leader to B.
#[derive(Debug, Clone, PartialEq)]
pub struct Line {
    pub transaction: Option<u8>,
    /// The entry's text, or `None` if nothing was logged.
    pub entry: Option<[String; 2]>,
    pub size: String,
    /// Whether the entry stands for several.
    pub is_stack: bool,
    /// What B does with the entry, in a word.
    pub transfer: (&'static str, Mark),
    /// The effect on the leader and on B.
    pub effects: [Effect; 2],
}

#[derive(Debug, Clone, PartialEq)]
pub enum Effect {
    Row { cells: [(String, Mark); 4], state: RowState, note: Option<Note> },
    Message(String, Mark),
}

/// Whether a row is still in its table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RowState {
    Current,
    /// A later line of the picture updates or deletes it.
    Replaced,
    Deleted,
}

/// A remark below a row.
#[derive(Debug, Clone, PartialEq)]
pub struct Note {
    pub text: String,
    pub mark: Mark,
    /// Whether the row would mislead without it. A narrow picture leaves the other notes out.
    pub is_essential: bool,
}

/// Returns the entries that the picture shows: the last ones, unless B diverges before them.
pub fn shown_entries(run: &Replication) -> Range<usize> {
    let latest = run.entries.len().saturating_sub(N_SLOTS);
    let diverging = run.entries.iter().position(|entry| !divergences(entry).is_empty());
    let first = diverging.map_or(latest, |diverging| diverging.min(latest));
    first..run.entries.len().min(first + N_SLOTS)
}

/// Counts the rows that a statement has changed on one replica.
pub fn n_changed_rows(run: &Replication, applied: &Applied) -> u64 {
    applied.changes.iter().map(|change| u64::from(run.outcome.leader.weight(change.id))).sum()
}

const UNKNOWN: &str = "?";

impl LogPicture {
    pub fn new(config: &LogConfig, run: &Replication, concealed: Concealed) -> LogPicture {
        let shown = shown_entries(run);
        let last = run.entries[shown.clone()].last();
        let is_asking = concealed != Concealed::Nothing;
        let hides_entries = concealed == Concealed::AllEntries && !config.format.has_statements();
        let lines = shown.clone().map(|index| {
            let line = Line::in_picture(config.format, run, index..shown.end, concealed);
            if concealed.hides_effect(index, shown.end) { line.concealed(hides_entries) } else { line }
        });
        let title = match run.entries.len() {
            n if n > N_SLOTS => format!("Log: {} to {} of {n}", shown.start + 1, shown.end),
            _ => "Replication log".to_owned(),
        };

        LogPicture {
            request: last.map(|entry| split_sql(&entry.sql)),
            servers: [Server::leader(config, last), Server::follower(config, &run.entries[..shown.end], is_asking)],
            heading: [title, log_contents(config.format).to_owned()],
            size: if hides_entries { UNKNOWN.to_owned() } else { strings::bytes(run.n_bytes()) },
            is_large: !hides_entries && run.n_bytes() > LARGE_BYTES,
            lines: lines.collect(),
            verdict: if is_asking { UNKNOWN.to_owned() } else { verdict(run) },
            is_consistent: (!is_asking).then(|| !run.outcome.is_unreadable && n_differing_rows(&run.outcome, 1) == 0),
        }
    }

    /// Describes the picture for screen readers.
    pub fn description(&self) -> String {
        let line = |line: &Line| {
            let [leader, follower] = line.effects.each_ref().map(Effect::description);
            let entry = line.entry.as_ref().map_or_else(|| "nothing".to_owned(), |entry| entry.join(" "));
            format!(" A: {leader}. Logged: {entry}. B: {follower}.")
        };
        let lines = self.lines.iter().map(line).collect::<String>();
        let verdict = &self.verdict;
        format!("Leader A, its replication log ({}) and follower B.{lines} Result: {verdict}", self.size)
    }
}

/// Says what the entries of a format hold.
fn log_contents(format: LogFormat) -> &'static str {
    match format {
        LogFormat::Statement => "What Ana asked for",
        LogFormat::Values => "What Ana asked for, with A’s values",
        LogFormat::ValuesAndIds => "Statements with A’s values and ids",
        LogFormat::Row => "The rows that changed",
        LogFormat::WriteAhead => "The bytes that changed on A’s disk",
    }
}

fn verdict(run: &Replication) -> String {
    if run.outcome.is_unreadable {
        "B cannot read the log".to_owned()
    } else {
        strings::verdict(n_differing_rows(&run.outcome, 1))
    }
}

impl Server {
    fn leader(config: &LogConfig, last: Option<&Entry>) -> Server {
        // B's lag counts from the commit, which in a transaction comes after the statement.
        let status = last.map(|entry| {
            let verb = if entry.committed_at > entry.leader.at { "committed" } else { "ran it" };
            format!("{verb} at {}", time_of_day(entry.committed_at))
        });
        Server {
            role: role("leader", config.is_upgraded.then_some(STORAGE_VERSION)),
            status: (status.unwrap_or_else(|| "waiting".to_owned()), Mark::Plain),
            clock: last.map_or(0, |entry| entry.leader.at),
            has_read_clock: last.is_some_and(|entry| entry.sql.contains("NOW()")),
        }
    }

    fn follower(config: &LogConfig, entries: &[Entry], is_asking: bool) -> Server {
        let last = entries.last();
        let revealed = if is_asking { &[] } else { entries };
        let last_logged = revealed.iter().rfind(|entry| !entry.records.is_empty());
        let applied = last_logged.and_then(|entry| entry.follower.as_ref());

        Server {
            role: role("follower", config.is_upgraded.then_some(config.setting().follower_version)),
            status: follower_status(config, revealed.last(), applied),
            clock: applied.or(last.map(|entry| &entry.leader)).map_or(0, |applied| applied.at),
            has_read_clock: last_logged.and_then(|it| it.logged_sql.as_ref()).is_some_and(|sql| sql.contains("NOW()")),
        }
    }
}

/// Says what B did with the `last` entry shown, given the last one that it has `applied`.
fn follower_status(config: &LogConfig, last: Option<&Entry>, applied: Option<&Applied>) -> (String, Mark) {
    let Some(applied) = applied else {
        return match last {
            Some(Entry { follower: None, .. }) => (format!("cannot read format {STORAGE_VERSION}"), Mark::Wrong),
            _ => ("waiting".to_owned(), Mark::Plain),
        };
    };
    if last.is_some_and(|last| last.records.is_empty()) {
        return ("nothing new to apply".to_owned(), Mark::Plain);
    }

    let prefix = if config.lag_s == 0 {
        // A skewed clock may be behind A's, although B applies the entry later.
        "its clock:"
    } else if config.format.has_statements() {
        "reran it at"
    } else {
        "copied it at"
    };
    (format!("{prefix} {}", time_of_day(applied.at)), Mark::Plain)
}

fn role(name: &str, version: Option<u8>) -> String {
    version.map_or_else(|| name.to_owned(), |version| format!("{name}, format {version}"))
}

impl Line {
    pub fn new(format: LogFormat, run: &Replication, entry: &Entry) -> Line {
        let n_records = if format.has_statements() { 1 } else { n_changed_rows(run, &entry.leader) };
        let transfer = if entry.follower.is_none() {
            ("rejected", Mark::Wrong)
        } else if !divergences(entry).is_empty() {
            ("rerun", Mark::Wrong)
        } else if format.has_statements() {
            ("rerun", Mark::Plain)
        } else {
            ("copy", Mark::Plain)
        };

        Line {
            transaction: entry.transaction,
            entry: entry_text(format, entry, n_records),
            size: strings::bytes(entry.n_bytes),
            is_stack: n_records > 1,
            transfer,
            effects: [leader_effect(run, entry), follower_effect(run, entry)],
        }
    }

    /// Returns the line of the first of `entries`, with a row marked as replaced if the others visibly change it.
    fn in_picture(format: LogFormat, run: &Replication, entries: Range<usize>, concealed: Concealed) -> Line {
        let entry = &run.entries[entries.start];
        let mut line = Line::new(format, run, entry);
        let [leader, follower] = compared_changes(entry);

        let later = entries.start + 1..entries.end;
        line.effects[0].mark_if_replaced(leader, later.clone().map(|later| &run.entries[later].leader));
        let revealed = later.filter(|later| !concealed.hides_effect(*later, entries.end));
        line.effects[1].mark_if_replaced(follower, revealed.filter_map(|later| run.entries[later].follower.as_ref()));
        line
    }

    fn concealed(mut self, hides_entry: bool) -> Line {
        self.transfer = (UNKNOWN, Mark::Plain);
        self.effects[1] = Effect::Message(UNKNOWN.to_owned(), Mark::Plain);
        if hides_entry {
            self.entry = Some([UNKNOWN.to_owned(), String::new()]);
            self.size = String::new();
            self.is_stack = false;
        }
        self
    }
}

/// Splits a statement before its last clause.
fn split_sql(sql: &str) -> [String; 2] {
    let at = [" WHERE", " (", " SET"].into_iter().find_map(|clause| sql.find(clause)).unwrap_or(sql.len());
    [sql[..at].to_owned(), sql[at..].trim_start().to_owned()]
}

fn entry_text(format: LogFormat, entry: &Entry, n_records: u64) -> Option<[String; 2]> {
    if let Some(sql) = &entry.logged_sql {
        return Some(split_sql(sql));
    }
    let [head, contents] = match format {
        LogFormat::WriteAhead => {
            let record = entry.wal_records.first()?;
            let bytes = if n_records > 1 { "…" } else { &record.contents };
            [format!("{}, format {STORAGE_VERSION}:", record.address), bytes.to_owned()]
        }
        _ => row_record(entry.leader.changes.first()?),
    };
    Some(match n_records {
        0 | 1 => [head, contents],
        _ => [format!("{head} {contents}"), and_more(n_records - 1, ["entry", "entries"])],
    })
}

/// Says that `n` further things are not drawn.
fn and_more(n: u64, [one, many]: [&str; 2]) -> String {
    format!("and {} more {}", format_thousands(n), if n == 1 { one } else { many })
}

fn row_record(change: &Change) -> [String; 2] {
    let name = if change.id == OLDER_ID { format!("{} row", strings::OLD) } else { format!("row {}", change.id) };
    let Some(row) = change.after else { return [format!("{name}:"), "deleted".to_owned()] };
    let [_, values @ ..] = Column::ALL.map(|column| cell_text(&row, column));
    [if change.before.is_some() { format!("set {name}:") } else { format!("new {name}:") }, values.join(", ")]
}

/// Formats one value of a row.
pub fn cell_text(row: &Row, column: Column) -> String {
    if (column, row.id) == (Column::Id, OLDER_ID) { strings::OLD.to_owned() } else { row.cell(column).readable(column) }
}

fn leader_effect(run: &Replication, entry: &Entry) -> Effect {
    let [own, other] = compared_changes(entry);
    let Some(own) = own else { return unmatched(&entry.leader, other, Mark::Plain) };
    let ran_at = entry.transaction.map(|number| Note {
        text: format!("T{number} ran at {}", time_of_day(entry.leader.at)),
        mark: Mark::Plain,
        is_essential: true,
    });
    let note = more_rows(run, &entry.leader).or(ran_at).or_else(|| leaders_calls(entry));
    row_effect(entry, own, None, note)
}

fn follower_effect(run: &Replication, entry: &Entry) -> Effect {
    if entry.records.is_empty() {
        return Effect::Message("nothing to apply".to_owned(), Mark::Plain);
    }
    let Some(applied) = &entry.follower else { return Effect::Message("not applied".to_owned(), Mark::Wrong) };

    let [other, own] = compared_changes(entry);
    let Some(own) = own else { return unmatched(applied, other, other.map_or(Mark::Plain, |_| Mark::Wrong)) };

    let name = |cause| match cause {
        Divergence::Id(_) => "id",
        Divergence::Call(set, _) => strings::call(set.to),
        Divergence::Match => "SQL matches this row",
    };
    let cause = origin("B’s", divergences(entry).into_iter().map(name), Mark::Wrong);
    let note = more_rows(run, applied).or(cause).or_else(|| leaders_calls(entry));
    row_effect(entry, own, Some(other), note)
}

/// Returns the effect on a replica whose condition has missed the row of the other's `change`.
fn unmatched(applied: &Applied, change: Option<Change>, mark: Mark) -> Effect {
    let missed = if applied.changes.is_empty() { None } else { change };
    let text = match missed {
        None => format!("no match at {}", time_of_day(applied.at)),
        Some(Change { id: OLDER_ID, .. }) => "the older rows do not match".to_owned(),
        Some(change) => format!("row {} does not match", change.id),
    };
    Effect::Message(text, mark)
}

/// `leaders` is the leader's change to compare with, if the row is B's.
fn row_effect(entry: &Entry, change: Change, leaders: Option<Option<Change>>, note: Option<Note>) -> Effect {
    let row = row_of(change).expect("a change has a row before or after it");
    let cells = Column::ALL.map(|column| {
        let is_wrong = leaders.is_some_and(|leaders| {
            expected_row(change, leaders).is_none_or(|expected| expected.cell(column) != row.cell(column))
        });
        let mark = if is_wrong {
            Mark::Wrong
        } else if calls(entry).any(|set| set.column == column) {
            Mark::Computed
        } else {
            Mark::Plain
        };
        (cell_text(&row, column), mark)
    });

    let state = if change.after.is_some() { RowState::Current } else { RowState::Deleted };
    let verb = if change.after.is_some() { "updated" } else { "deleted" };
    let verb_note = change.before.map(|_| Note { text: verb.to_owned(), mark: Mark::Plain, is_essential: false });
    Effect::Row { cells, state, note: note.or(verb_note) }
}

/// Returns the row that a change leaves, or the one that it deletes.
fn row_of(change: Change) -> Option<Row> {
    change.after.or(change.before)
}

/// Returns the row that B's `change` should have left, or `None` if no row would be right.
fn expected_row(change: Change, leaders: Option<Change>) -> Option<Row> {
    match leaders {
        Some(leaders) => row_of(leaders),
        // If the leader has left the row alone, then what B has changed is wrong.
        None if change.after.is_some() => change.before,
        None => None,
    }
}

fn more_rows(run: &Replication, applied: &Applied) -> Option<Note> {
    let n_more = n_changed_rows(run, applied).checked_sub(1).filter(|n| *n > 0)?;
    Some(Note { text: and_more(n_more, ["row", "rows"]), mark: Mark::Plain, is_essential: true })
}

fn leaders_calls(entry: &Entry) -> Option<Note> {
    origin("A’s", calls(entry).map(|set| strings::call(set.to)), Mark::Computed)
}

/// Returns a note such as "A’s NOW()", if there are any names.
fn origin(owner: &str, names: impl Iterator<Item = &'static str>, mark: Mark) -> Option<Note> {
    let names: Vec<String> = names.map(str::to_owned).collect();
    (!names.is_empty()).then(|| Note {
        text: format!("{owner} {}", join_words(&names, "and")),
        mark,
        is_essential: false,
    })
}

impl Effect {
    /// Marks the row that `change` has left as replaced if one of the `later` statements changes it again.
    fn mark_if_replaced<'a>(&mut self, change: Option<Change>, later: impl Iterator<Item = &'a Applied>) {
        if let (Effect::Row { state: state @ RowState::Current, .. }, Some(change)) = (self, change)
            && later.flat_map(|applied| &applied.changes).any(|other| other.id == change.id)
        {
            *state = RowState::Replaced;
        }
    }

    pub fn note(&self) -> Option<&Note> {
        if let Effect::Row { note, .. } = self { note.as_ref() } else { None }
    }

    fn description(&self) -> String {
        match self {
            Effect::Message(text, _) => text.clone(),
            Effect::Row { cells, state, note } => {
                let cell = |(column, (text, mark)): (&Column, &(String, Mark))| {
                    format!("{} {text}{}", column.name(), if *mark == Mark::Wrong { " (differs)" } else { "" })
                };
                let state = match state {
                    RowState::Current => None,
                    RowState::Replaced => Some("changed later"),
                    RowState::Deleted => Some("deleted"),
                };
                let note = note.as_ref().map(|note| note.text.as_str()).filter(|note| Some(*note) != state);
                let more = state.into_iter().chain(note).map(str::to_owned);
                Column::ALL.iter().zip(cells).map(cell).chain(more).collect::<Vec<_>>().join(", ")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_platform::content;

    use super::*;
    use crate::run::replication;

    fn picture(query: &str, concealed: Concealed) -> LogPicture {
        let config = scene::parse(query);
        LogPicture::new(&config, &replication(&config), concealed)
    }

    #[test]
    fn b_stores_the_time_at_which_it_reruns_now() {
        for lag in 1..=9 {
            let picture = picture(&format!("lag={lag}s&script=insert author=ana at=NOW()"), Concealed::Nothing);
            let time = format!("12:00:{:02}", 1 + lag);
            let Effect::Row { cells, .. } = &picture.lines[0].effects[1] else { panic!("B has no row") };
            assert_eq!(picture.servers[1].status.0, format!("reran it at {time}"));
            assert_eq!(cells[3], (time, Mark::Wrong));
        }
    }

    #[test]
    fn a_question_shows_its_statement_and_nothing_of_the_outcome() {
        let exercises = content::exercises(LogConfig::LAB);
        let asked = picture(&exercises.story[1].scene.query, Concealed::LastEntry);
        expect!["Leader A, its replication log (89 bytes) and follower B. A: id 1, author Ana, likes 3, at 12:00:01. Logged: INSERT INTO posts VALUES ('Ana', 3, '12:00:01'). B: id 1, author Ana, likes 3, at 12:00:01. A: id 2, author Ana, likes 0, at 12:00:02, A’s NOW(). Logged: INSERT INTO posts VALUES ('Ana', 0, NOW()). B: ?. Result: ?"].assert_eq(&asked.description());
        for prediction in exercises.predictions() {
            let picture = picture(&prediction.scene.query, Concealed::AllEntries);
            assert!(picture.lines.iter().all(|line| line.effects[1].description() == UNKNOWN));
            assert!(!format!("{picture:?}").contains("Wrong") && picture.is_consistent.is_none(), "{}", prediction.id);
        }
    }

    #[test]
    fn a_row_with_another_id_counts_once() {
        let picture = picture("script=T1: insert author=ana;rollback T1;insert author=ben", Concealed::Nothing);
        assert_eq!(picture.verdict, "1 row differs on B");
    }

    #[test]
    fn a_row_that_is_updated_is_marked_on_each_server_unless_that_is_the_question() {
        let script = "T1: insert author=ana;T2: insert author=ben;commit T2;commit T1;update likes=1 where id=1";
        let struck = |concealed, side: usize| -> Vec<bool> {
            let is_struck = |line: &Line| matches!(line.effects[side], Effect::Row { state: RowState::Replaced, .. });
            picture(&format!("log=values&script={script}"), concealed).lines.iter().map(is_struck).collect()
        };
        assert_eq!(struck(Concealed::Nothing, 0), [false, true, false]);
        assert_eq!(struck(Concealed::Nothing, 1), [true, false, false]);
        assert_eq!(struck(Concealed::LastEntry, 1), [false; 3]);
    }

    #[test]
    fn b_is_not_waiting_if_the_last_statement_logged_nothing() {
        let picture = picture("log=row&lag=3s&script=insert author=ana;delete where author=ben", Concealed::Nothing);
        assert_eq!(picture.servers[1].status.0, "nothing new to apply");
    }

    #[test]
    fn the_two_headers_are_one_lag_apart_in_a_transaction_too() {
        let script = "T1: update likes=1;T2: insert author=ben;commit T2;commit T1";
        let [a, b] = picture(&format!("lag=3s&script={script}"), Concealed::Nothing).servers.map(|it| it.status.0);
        assert_eq!([a, b], ["committed at 12:00:04", "reran it at 12:00:07"]);
    }

    #[test]
    fn a_long_log_is_shown_from_its_first_diverging_entry() {
        let plain = "insert author=ben;".repeat(5);
        let heading = |log| {
            let query = format!("log={log}&script={plain}insert author=ana at=NOW();{plain}");
            picture(&query, Concealed::Nothing).heading[0].clone()
        };
        assert_eq!(["statement", "row"].map(heading), ["Log: 6 to 9 of 11", "Log: 8 to 11 of 11"]);
    }

    #[test]
    fn a_row_that_only_one_replica_matches_is_the_one_shown() {
        let query = "script=insert author=ana;T1: update likes=likes+1;T2: insert author=ben;commit T2;commit T1";
        let effects = picture(query, Concealed::Nothing).lines[2].effects.each_ref().map(Effect::description);
        expect![[r#"
            row 2 does not match
            id 2, author Ben, likes 1 (differs), at 12:00:00, and 1 more row"#]]
        .assert_eq(&effects.join("\n"));
    }
}
