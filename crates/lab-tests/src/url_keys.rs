//! The manual's list of a lab's URL keys. `UPDATE_EXPECT=1` rewrites it.

use std::fs;

use expect_test::expect_file;
use faultline_lab_kit::settings::setting::{Config, Control, Setting};

/// What the manual needs to know about a lab's keys, besides their rows.
pub struct KeyNotes {
    /// The keys without a label, each with what it sets.
    pub unlabelled: &'static [(&'static str, &'static str)],
    /// The keys whose format is described by hand, because their error messages describe only a part of it.
    pub described_by_hand: &'static [&'static str],
}

impl KeyNotes {
    pub const NONE: KeyNotes = KeyNotes { unlabelled: &[], described_by_hand: &[] };
}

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
fn key_list<C: Config>(notes: &KeyNotes) -> String {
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
                let unlabelled = notes.unlabelled.iter().find(|(other, _)| *other == key);
                let label = unlabelled.map_or(label, |(_, meaning)| meaning);
                assert!(!label.is_empty(), "add `{key}` to the `KeyNotes` that the lab passes to `lab_tests!`");
                let is_by_hand = key == "do" || notes.described_by_hand.contains(&key);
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

/// Checks the list below the lab's heading. Any text after the list is written by hand.
pub fn check<C: Config>(notes: &KeyNotes) {
    let path = crate::root().join("docs/url-keys.md");
    let text = fs::read_to_string(&path).expect("the manual is readable");
    let heading = format!("\n## `{}`\n\n", C::LAB);
    let list = key_list::<C>(notes);

    let expected = match text.split_once(&heading) {
        Some((before, rest)) => {
            let after = rest.find("\n\n").map_or("\n", |end| &rest[end..]);
            format!("{before}{heading}{list}{after}")
        }
        None => format!("{text}{heading}{list}\n"),
    };
    expect_file![path].assert_eq(&expected);
}
