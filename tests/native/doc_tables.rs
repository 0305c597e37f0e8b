//! The tables in the manuals that have a row for each lab or sheet. `UPDATE_EXPECT=1` rewrites them.

use std::collections::BTreeMap;
use std::fs;

use expect_test::expect_file;
use faultline::labs;
use faultline::pages::solve::exercises;
use faultline_lab_kit::goals::Example;
use faultline_platform::content::{LABS, SHEETS};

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
fn the_manual_lists_the_keys_of_every_sheet() {
    let rows = SHEETS.iter().map(|sheet| {
        let exercise = exercises::exercise(sheet.id).expect(sheet.id);
        let finds: Vec<&str> = exercise.finds.iter().map(|find| find.id).collect();
        format!("| `{}` | `{}` | `{}` |", sheet.id, finds.join("`, `"), exercise.keys().join("`, `"))
    });
    check_table("docs/solve.md", "| Kind | `find` | Givens |", rows);
}

/// Returns an example of each of a lab's conditions, in the syntax of the `goal` embed option. A bound that takes both
/// suffixes appears once, with `_*`.
fn goals_of(lab: &str) -> Vec<String> {
    let examples = (labs::descriptor(lab).expect(lab).goal_vocabulary)().examples();
    let mut by_name: BTreeMap<String, String> = BTreeMap::new();
    for Example { name, value } in examples {
        match name.strip_suffix("_max") {
            Some(stem) if by_name.remove(&format!("{stem}_min")).is_some() => {
                by_name.insert(format!("{stem}_*"), value)
            }
            _ => by_name.insert(name, value),
        };
    }
    by_name.iter().map(|(name, value)| format!("`{name}:{value}`")).collect()
}

#[test]
fn the_manual_lists_the_goals_of_every_lab() {
    let goals: BTreeMap<_, _> = LABS.iter().map(|lab| (lab.id, goals_of(lab.id).join(", "))).collect();
    let rows = goals.iter().map(|(id, goals)| format!("| `{id}` | {goals} |"));
    check_table("EMBEDDING.md", "| Lab | Conditions |", rows);
}
