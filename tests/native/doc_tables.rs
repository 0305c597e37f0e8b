//! The tables in the manuals that have a row for each lab, sheet, law or URL key. `UPDATE_EXPECT=1` rewrites them.

use std::collections::BTreeMap;
use std::fs;

use expect_test::expect_file;
use faultline::content::{LABS, SHEETS};
use faultline::lab_kit::goals::Example;
use faultline::lab_kit::settings::setting::{Config, Control, Setting};
use faultline::labs;
use faultline::pages::solve::exercises;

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

#[test]
fn the_manual_lists_every_law() {
    let rows = crate::laws::all().map(|law| format!("| `{}` | {} |", law.labs.join("`, `"), law.statement));
    check_table("docs/validation.md", "| Labs | Law |", rows);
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

/// What the keys without a label set, by lab and key.
const UNLABELLED: &[(&str, &str, &str)] = &[
    ("availability", "down", "Crashed components"),
    ("availability", "show", "Open panel"),
    ("clocks", "pick", "Selected event"),
    ("commit", "view", "Point of view"),
    ("families", "run", "Scorecard case"),
    ("history", "from", "Origin of the history"),
    ("placement", "keys", "Imported keys"),
    ("placement", "load", "Load shown"),
    ("quorum", "initial", "Value that every replica starts with"),
    ("quorum", "show", "Open panel"),
    ("rebalancing", "photo", "Selected photo"),
    ("store", "test", "Answer to a brief"),
];

/// The keys whose format is described by hand, because their error messages describe only a part of it.
const DESCRIBED_BY_HAND: &[(&str, &[&str])] = &[
    ("availability", &["d"]),
    ("multi_leader", &["a", "b"]),
    ("raft", &["logs"]),
    ("rebalancing", &["at"]),
    ("store", &["ring", "tokens", "keys", "join", "down", "cut", "lag", "test"]),
];

/// The longest default that is listed, in bytes. Longer ones are whole scenarios.
const DEFAULT_LEN_MAX: usize = 24;

/// Returns what a setting says that it expects, preferably a range. Some name theirs only for a value beyond it.
fn expectation<C: Config>(setting: &Setting<C>) -> Option<String> {
    let answers = ["?", "99999h", "101"].map(|probe| {
        let error = setting.value.read(&mut C::default(), probe).err()?;
        Some(error.strip_prefix("expected ")?.split(", not `").next()?.to_owned())
    });
    let range = answers.iter().flatten().find(|answer| answer.contains(" from "));
    range.or(answers[0].as_ref()).cloned()
}

/// Describes the values that a setting accepts, unless it is a plain switch or its row does not know them.
fn accepted_values<C: Config>(setting: &Setting<C>) -> Option<String> {
    let quoted = |values: Vec<&str>| format!("`{}`", values.join("`, `"));
    let control = setting.value.control(&C::default());
    let Some(expected) = expectation(setting) else {
        let Control::Choice(options) = control else { return None };
        return Some(quoted(options.iter().map(|(value, _)| *value).collect()));
    };
    let kinds = ["a number", "a whole number", "a duration", "a percentage", "an exponent"];
    if let Some(range) = kinds.iter().find_map(|kind| expected.strip_prefix(kind)?.strip_prefix(" from ")) {
        return Some(range.split(", such as").next()?.replace(" to ", "–"));
    }
    match expected.as_str() {
        // The label alone would not say what `on` means.
        "off, on" => match control {
            Control::Checkbox { on: "off", .. } => Some("`off` (yes), `on` (no)".to_owned()),
            Control::Choice(options) if !options.iter().any(|(value, label)| label.starts_with(value)) => {
                Some(options.iter().map(|(value, label)| format!("`{value}` ({label})")).collect::<Vec<_>>().join(", "))
            }
            _ => None,
        },
        text if text.starts_with("a latency") => Some("a latency".to_owned()),
        text if text.split(", ").all(|value| !value.contains(' ')) => Some(quoted(text.split(", ").collect())),
        _ => Some(expected),
    }
}

/// Lists a lab's URL keys in Markdown, with those that all labs share in the last item.
fn key_list<C: Config>() -> String {
    let (mut items, mut common) = (Vec::new(), Vec::new());
    for setting in C::SETTINGS {
        let key = setting.key;
        let name = match setting.value.write(&C::default()) {
            default if default.is_empty() || default.len() > DEFAULT_LEN_MAX => format!("`{key}`"),
            default => format!("`{key}={default}`"),
        };
        match (key, setting.label) {
            ("seed", _) => common.push(name),
            ("live" | "set" | "at", "") | ("do", "Steps") => common.push(format!("`{key}`")),
            (_, label) => {
                let unlabelled = UNLABELLED.iter().find(|row| (row.0, row.1) == (C::LAB, key));
                let label = unlabelled.map_or(label, |row| row.2);
                assert!(!label.is_empty(), "add `{key}` of {} to UNLABELLED", C::LAB);
                let is_by_hand =
                    key == "do" || DESCRIBED_BY_HAND.iter().any(|(lab, keys)| *lab == C::LAB && keys.contains(&key));
                let values = accepted_values(setting).filter(|_| !is_by_hand);
                items.push(format!("- {name} {label}{}", values.map(|it| format!(": {it}")).unwrap_or_default()));
            }
        }
    }
    if !common.is_empty() {
        items.push(format!("- Common: {}", common.join(", ")));
    }
    items.join("\n")
}

macro_rules! key_lists {
    ($($lab:ident $row:ident $chunk:ident),*) => {
        [$((stringify!($lab), key_list::<faultline::labs::$lab::Spec>())),*]
    };
}

/// Checks the list below each lab's heading. Any text after a list is written by hand.
#[test]
fn the_manual_lists_the_url_keys_of_every_lab() {
    let path = project::root().join("docs/url-keys.md");
    let mut text = fs::read_to_string(&path).expect("the manual is readable");
    for (lab, list) in faultline::with_labs!(key_lists) {
        let heading = format!("\n## `{lab}`\n\n");
        text = match text.split_once(&heading) {
            Some((before, rest)) => {
                let after = rest.find("\n\n").map_or("\n", |end| &rest[end..]);
                format!("{before}{heading}{list}{after}")
            }
            None => format!("{text}{heading}{list}\n"),
        };
    }
    expect_file![path].assert_eq(&text);
}
