//! The caption of the replication log lab: what the log has done to follower B, and why.

use faultline_model::topics::replication_log::{Entry, Replication, Statement, Term};
use faultline_platform::format::pluralise_large;

use super::divergence::{Divergence, calls, divergences};
use super::run::{self, n_differing_rows};
use super::settings::{LogConfig, LogFormat};
use super::strings;
use super::view_model::{n_changed_rows, shown_entries};

/// The number of changed rows from which a statement counts as a bulk change.
const BULK_ROWS_MIN: u64 = 10;

/// Explains the run. Text between asterisks is bold.
pub fn caption(config: &LogConfig, run: &Replication) -> String {
    let remarks = run.outcome.remarks.first().map(|remark| format!(" Note: {remark}.")).unwrap_or_default();
    format!("{}{remarks}", explanation(config, run))
}

fn explanation(config: &LogConfig, run: &Replication) -> String {
    let shown = &run.entries[shown_entries(run)];
    let Some(last) = shown.last() else { return strings::EMPTY.to_owned() };
    if run.outcome.is_unreadable {
        return "A *write-ahead log* describes A’s disk layout, so a follower with a newer storage format cannot use it."
            .to_owned();
    }

    let n_differing = n_differing_rows(&run.outcome, 1);
    let n_changed = n_changed_rows(run, &last.leader);
    let is_bulk = n_changed >= BULK_ROWS_MIN && divergences(last).is_empty();
    let cause = shown.iter().rev().find_map(|entry| divergences(entry).first().copied());

    match cause {
        Some(_) if n_differing == 0 => {
            "An entry has a different effect on B, but the tables happen to end up equal.".to_owned()
        }
        Some(_) if is_bulk => bulk_after_divergence(last, n_changed, n_differing),
        Some(cause) => divergence(config, cause),
        None if !run.outcome.differences.is_empty() => {
            "B happens to match A, but C diverges: see “This run”.".to_owned()
        }
        None if is_bulk && config.format == LogFormat::Row => row_log_size(config, run),
        None => agreement(config.format, &run.entries).to_owned(),
    }
}

fn bulk_after_divergence(entry: &Entry, n_changed: u64, n_differing: u64) -> String {
    let verb = if matches!(entry.statement, Statement::Delete(_)) { "deletes" } else { "updates" };
    let rows = pluralise_large(n_changed, "row");
    format!("One short entry {verb} {rows}. Because of earlier divergence, {}.", strings::verdict(n_differing))
}

/// Compares the size of a row-based log with that of the same statements.
fn row_log_size(config: &LogConfig, run: &Replication) -> String {
    let statements = run::replication(&LogConfig { format: LogFormat::Statement, ..config.clone() });
    let size = strings::bytes(run.n_bytes());
    let alternative = strings::bytes(statements.n_bytes());
    format!("Every changed row is an entry: {size} of log, where statements need {alternative}.")
}

fn divergence(config: &LogConfig, cause: Divergence) -> String {
    match cause {
        Divergence::Id([leader, follower]) => {
            format!(
                "B assigns its own *auto-increment ids* in log order: A’s row {leader} becomes row {follower} on B."
            )
        }
        Divergence::Match => {
            "B reruns the statement and matches different rows than A: the replicas *diverge*.".to_owned()
        }
        Divergence::Call(set, rows) => {
            let [leader, follower] = rows.map(|row| row.cell(set.column).readable(set.column));
            match set.to {
                Term::Now if config.lag_s == 0 => format!(
                    "In place of a lag, B now has a [clock skew](term:clock-skew): NOW() gives {follower} on B and {leader} on A."
                ),
                Term::Now => {
                    format!("B reruns NOW() later and stores {follower}, not {leader}: the replicas *diverge*.")
                }
                call => format!(
                    "B reruns {} and gets {follower}, not {leader}: the statement is *non-deterministic*.",
                    strings::call(call)
                ),
            }
        }
    }
}

fn agreement(format: LogFormat, entries: &[Entry]) -> &'static str {
    let has_substitutes = entries.iter().flat_map(calls).any(|set| set.to != Term::Count);
    match format {
        LogFormat::Row => "A *row-based* log carries results. B computes nothing, so it stores the same values.",
        LogFormat::WriteAhead => "With *WAL shipping*, B copies the same bytes to the same place on its disk.",
        LogFormat::ValuesAndIds => "A logs its own ids and the results of NOW() and RANDOM(), so B gets the same rows.",
        LogFormat::Values if has_substitutes => "A logs the results of NOW() and RANDOM(), so B gets the same rows.",
        LogFormat::Statement | LogFormat::Values => {
            "With *statement-based* replication, B reruns Ana’s SQL. Here it gets the same rows as A."
        }
    }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_kit::page_state::scene;

    use super::*;

    #[test]
    fn the_caption_names_what_happened_on_b() {
        let queries = [
            "script=",
            "script=insert author=ana at=NOW()",
            "lag=3s&script=insert author=ana at=NOW();insert author=ben",
            "lag=3s&script=insert author=ana at=NOW();delete",
            "lag=3s&older=100&script=insert author=ana at=NOW();update likes=0 where at<0",
            "lag=3s&older=100&script=insert author=ana at=NOW();delete where at<0",
            "log=row&older=100&script=update likes=0",
            "log=values&script=T1: insert author=ana;rollback T1;insert author=ben",
            "log=ids&script=T1: insert author=ana likes=COUNT();T2: insert author=ben;commit T2;commit T1",
            "log=ids&script=T1: update likes=1;T2: insert author=ben;commit T2;commit T1",
            "log=row&version=newer&script=insert author=ana;T1: delete",
        ];
        let captions = queries.map(scene::parse).map(|config| caption(&config, &run::replication(&config)));
        expect![[r#"
            The log is empty.
            In place of a lag, B now has a [clock skew](term:clock-skew): NOW() gives 12:00:00.664 on B and 12:00:01 on A.
            B reruns NOW() later and stores 12:00:04, not 12:00:01: the replicas *diverge*.
            An entry has a different effect on B, but the tables happen to end up equal.
            One short entry updates 100 rows. Because of earlier divergence, 1 row differs on B.
            One short entry deletes 100 rows. Because of earlier divergence, 1 row differs on B.
            Every changed row is an entry: 1.3 kB of log, where statements need 26 bytes.
            B assigns its own *auto-increment ids* in log order: A’s row 2 becomes row 1 on B.
            B reruns COUNT() and gets 1, not 0: the statement is *non-deterministic*.
            B reruns the statement and matches different rows than A: the replicas *diverge*.
            A *row-based* log carries results. B computes nothing, so it stores the same values. Note: T1 is never committed, and is rolled back."#]].assert_eq(&captions.join("\n"));
    }
}
