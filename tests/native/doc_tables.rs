//! The tables in the manuals that have a row for each lab or law. `UPDATE_EXPECT=1` rewrites them.

use std::collections::BTreeMap;
use std::fs;

use expect_test::expect_file;
use faultline::content::{self, LABS};

use crate::evidence::report;
use crate::project;

/// Asserts that the table with this header has exactly these rows.
fn check_table(file: &str, header: &str, rows: impl Iterator<Item = String>) {
    let path = project::root().join(file);
    let text = fs::read_to_string(&path).expect("the manual is readable");
    let (before, rest) = text.split_once(header).expect("the manual has the table");
    let (_, after) = rest.split_once("\n\n").expect("text follows the table");
    let rule = "|---".repeat(header.matches('|').count() - 1);
    let rows: String = rows.map(|row| row + "\n").collect();
    expect_file![path].assert_eq(&format!("{before}{header}\n{rule}|\n{rows}\n{after}"));
}

#[test]
fn the_list_of_labs_is_complete() {
    let Ok(content) = faultline_content::load(&project::root().join("content")) else { panic!("invalid content") };
    let rows = content.labs.iter().map(|lab| {
        let id = lab.id.get_ref();
        let is_live = if report(id, "live=on").text.starts_with("Live run") { "yes" } else { "no" };
        assert!(!lab.teaches.is_empty(), "{id} needs `teaches` in content/labs.toml");
        format!("| `{id}` | {} | {} | {is_live} |", lab.title, lab.teaches)
    });
    check_table("docs/labs.md", "| Id | Title | What it teaches | Takes `live=on` |", rows);
}

#[test]
fn the_manual_lists_every_law() {
    let rows = crate::laws::all().map(|law| format!("| `{}` | {} |", law.labs.join("`, `"), law.statement));
    check_table("docs/validation.md", "| Labs | Law |", rows);
}

/// Returns one example of each condition in a lab's challenges, in the syntax of the `goal` embed option.
fn goals_of(lab: &str) -> Vec<String> {
    let conditions = content::exercises(lab).goals().flat_map(|goal| goal.requirements());
    let all: BTreeMap<&str, &str> = conditions.rev().map(|it| (it.name.as_str(), it.value.as_str())).collect();
    all.into_iter().map(|(name, value)| format!("`{name}:{}`", value.split(',').next().unwrap_or_default())).collect()
}

#[test]
fn the_manual_lists_the_goals_of_every_lab() {
    let goals: BTreeMap<_, _> = LABS.iter().map(|lab| (lab.id, goals_of(lab.id).join(", "))).collect();
    let rows = goals.iter().filter(|(_, goals)| !goals.is_empty()).map(|(id, goals)| format!("| `{id}` | {goals} |"));
    check_table("EMBEDDING.md", "| Lab | Conditions |", rows);
}
