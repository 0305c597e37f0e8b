//! The example scripts, and the writes that the picture offers to append to a script.

use faultline_model::topics::replication_log::{Line, Statement, Term};
use faultline_platform::format::pluralise_large;
use faultline_platform::query_values::parse_builtin;

use super::settings::LogConfig;

/// The rows that the bulk update changes, unless the settings name another number.
pub const N_BULK_ROWS: u32 = 10_000;
const BULK_UPDATE: &str = "update likes=0 where at<0";

/// A script that demonstrates one effect.
pub struct Example {
    /// Its name in a goal's conditions. It must never change.
    pub id: &'static str,
    pub name: &'static str,
    script: &'static str,
    n_older_rows: u32,
}

pub static EXAMPLES: [Example; 6] = [
    Example { id: "empty", name: "Empty: add writes in the picture", script: "", n_older_rows: 0 },
    Example {
        id: "four",
        name: "All four writes",
        script: "insert author=ana likes=3 at=1000;insert author=ana at=NOW();\
                 insert author=ana likes=RANDOM() at=3000;update likes=0 where at<0",
        n_older_rows: N_BULK_ROWS,
    },
    Example {
        id: "ids",
        name: "Auto-increment ids",
        script: "T1: insert author=ana;T2: insert author=ben;commit T2;commit T1",
        n_older_rows: 0,
    },
    Example {
        id: "rollback",
        name: "A rollback leaves a gap in the ids",
        script: "T1: insert author=ana;rollback T1;insert author=ben",
        n_older_rows: 0,
    },
    Example {
        id: "where",
        name: "Concurrent UPDATE … WHERE",
        script: "insert author=ana likes=1;T1: update likes=likes+10 where author=ben;\
                 T2: update author=ben where id=1;commit T2;commit T1",
        n_older_rows: 0,
    },
    Example {
        id: "now",
        name: "Concurrent inserts with NOW()",
        script: "T1: insert author=ana at=NOW();T2: insert author=ben at=NOW();commit T2;commit T1",
        n_older_rows: 0,
    },
];

impl Example {
    /// Finds an example by its id.
    pub fn find(id: &str) -> Option<&'static Example> {
        EXAMPLES.iter().find(|example| example.id == id)
    }

    /// Replaces the script and the older rows.
    pub fn load(&self, config: &mut LogConfig) {
        config.statements = parse_builtin(self.script);
        config.n_older_rows = self.n_older_rows;
    }

    pub fn is_loaded(&self, config: &LogConfig) -> bool {
        config.n_older_rows == self.n_older_rows && config.statements == parse_builtin(self.script)
    }
}

/// A write that the student can run by pressing an empty entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Write {
    Plain,
    Now,
    Random,
    Bulk,
}

impl Write {
    const ALL: [Write; 4] = [Write::Plain, Write::Now, Write::Random, Write::Bulk];

    /// Returns the writes that the script lacks. A script with any other kind of line is offered none.
    pub fn offered(config: &LogConfig) -> Vec<Write> {
        let present: Option<Vec<Write>> = config.statements.lines().iter().map(Write::of_line).collect();
        let Some(present) = present else { return Vec::new() };
        let lacking = Write::ALL.into_iter().filter(|write| !present.contains(write));
        lacking.take(Write::ALL.len().saturating_sub(present.len())).collect()
    }

    fn of_line(line: &Line) -> Option<Write> {
        let Line::Autocommit(statement) = line else { return None };
        let calls = |call| statement.sets().iter().any(|set| set.to == call);
        match statement {
            Statement::Insert(..) if calls(Term::Count) => None,
            Statement::Insert(..) if calls(Term::Now) => Some(Write::Now),
            Statement::Insert(..) if calls(Term::Random) => Some(Write::Random),
            Statement::Insert(..) => Some(Write::Plain),
            _ => (statement.to_string() == BULK_UPDATE).then_some(Write::Bulk),
        }
    }

    pub fn name(self, config: &LogConfig) -> String {
        match self {
            Write::Plain => "Insert plain values".to_owned(),
            Write::Now => "Insert with NOW()".to_owned(),
            Write::Random => "Insert with RANDOM()".to_owned(),
            Write::Bulk => format!("Update {}", pluralise_large(n_bulk_rows(config).into(), "old row")),
        }
    }

    /// Appends the write to the script, unless it is no longer offered.
    pub fn append(self, config: &mut LogConfig) {
        if !Write::offered(config).contains(&self) {
            return;
        }
        // The leader runs one line a second.
        let at = (config.statements.lines().len() + 1) * 1_000;
        let line = match self {
            Write::Plain => format!("insert author=ana likes=3 at={at}"),
            Write::Now => "insert author=ana at=NOW()".to_owned(),
            Write::Random => format!("insert author=ana likes=RANDOM() at={at}"),
            Write::Bulk => {
                config.n_older_rows = n_bulk_rows(config);
                BULK_UPDATE.to_owned()
            }
        };
        config.statements = parse_builtin(&format!("{};{line}", config.statements));
    }
}

fn n_bulk_rows(config: &LogConfig) -> u32 {
    if config.n_older_rows == 0 { N_BULK_ROWS } else { config.n_older_rows }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_platform::content;

    use super::*;

    #[test]
    fn pressing_the_first_empty_entry_leads_through_the_story() {
        let story: Vec<LogConfig> =
            content::exercises(LogConfig::LAB).story.iter().map(|step| scene::parse(&step.scene.query)).collect();
        for step in [0, 2, 4] {
            let mut config = story[step].clone();
            Write::offered(&config)[0].append(&mut config);
            assert_eq!(config, story[step + 1]);
        }
        assert!(Example::find("four").is_some_and(|four| four.is_loaded(&story[5])));
        assert_eq!(Write::offered(&story[5]), []);
    }

    #[test]
    fn an_empty_script_is_offered_every_write_and_one_with_transactions_none() {
        let offered = |query| Write::offered(&scene::parse(query));
        assert_eq!(offered("script="), Write::ALL);
        assert_eq!(offered("script=T1: insert author=ana;commit T1"), []);
    }
}
