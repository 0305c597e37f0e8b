//! Checks that the embed scripts, the app and the docs agree with each other.

use std::collections::BTreeMap;
use std::{env, fs};

use faultline::content::{self, LABS, LESSONS};
use faultline::labs::{self, EXHIBITS, KNOBS};
use faultline::platform::embed;
use faultline::platform::query::{QUERY_MAX, from_readable};

use crate::project;
use crate::reports;

fn read(path: &str) -> String {
    fs::read_to_string(project::root().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn script(path: &str) -> String {
    read(&format!("static/{path}"))
}

/// Returns the string literals of an array constant in a script.
fn list(script: &str, name: &str) -> Vec<String> {
    let (_, rest) = script.split_once(&format!("const {name} = [")).expect("the script has the list");
    let (list, _) = rest.split_once(']').expect("the list has an end");
    list.split('"').skip(1).step_by(2).map(str::to_owned).collect()
}

#[test]
fn the_script_of_a_frame_takes_the_same_parameters_as_the_program() {
    let frame = script("frame.js");
    assert_eq!(list(&frame, "OURS"), embed::KEYS);
    assert!(frame.replace('_', "").contains(&format!("const QUERYMAX = {QUERY_MAX};")));
    let take = read("src/lab_kit/share.rs");
    assert!(frame.contains("const ASKED = -1;") && take.contains("const ASKED: i32 = -1;"));
}

#[test]
fn the_element_hands_every_parameter_of_a_frame_on_but_two() {
    let element = script("root/embed.js");
    let (_, rest) = element.split_once("const FRAME = /^(").expect("the script has the pattern");
    let mut names: Vec<&str> = rest.split(')').next().unwrap_or_default().split('|').collect();
    // The element always sets `embed`, and in HTML `lang` is the language of the element's own content.
    names.extend(["embed", "lang"]);
    names.sort();
    let mut keys = embed::KEYS;
    keys.sort();
    assert_eq!(names, keys);
}

#[test]
fn no_setting_of_a_lab_has_the_name_of_a_frames_parameter_or_of_an_attribute_of_other_use() {
    for knobs in KNOBS {
        for (key, _) in knobs.keys {
            let is_taken =
                ["lab", "topic", "write", "height", "sandbox", "class", "id", "style", "title", "dir", "hidden"];
            assert!(!embed::KEYS.contains(key) && !is_taken.contains(key), "{}: {key}", knobs.lab);
            assert!(!key.contains('-') && (*key == "on" || !key.starts_with("on")), "{}: {key}", knobs.lab);
        }
    }
}

#[test]
fn a_goal_can_follow_the_lines_of_every_lab() {
    for (lab, lines) in LESSONS {
        assert!(lines.ends_with('\n'), "{lab}");
    }
}

#[test]
fn the_example_of_the_readme_shows_what_it_is_named_after() {
    let readme = read("README.md");
    let (_, example) = readme.split_once("<faultline-lab lab=\"quorum\" ").expect("the README has an element");
    let (attributes, title) = example.split_once('>').expect("the element has a content");
    assert!(title.starts_with("A stale read</faultline-lab>"), "{title}");
    let attributes = attributes.split('"').collect::<Vec<_>>();
    let settings = attributes.chunks_exact(2).filter(|pair| pair[0].trim() != "lock=");
    let query = settings.map(|pair| format!("{}{}", pair[0].trim(), pair[1])).collect::<Vec<_>>().join("&");
    let report = (labs::exhibit("quorum").expect("it is there").report)(&from_readable(&query));
    assert!(report.notes.is_empty() && report.text.contains("\nStale reads: 1\n"), "{query}: {}", report.text);
}

/// Returns one example of each condition in a lab's challenges, in the syntax of the `goal` embed option.
fn goals_of(lab: &str) -> Vec<String> {
    let conditions = content::challenges_of(lab).iter().flat_map(|challenge| &challenge.conditions);
    let all: BTreeMap<&str, &str> = conditions.rev().map(|(name, value)| (*name, *value)).collect();
    all.into_iter().map(|(name, value)| format!("`{name}:{}`", value.split(',').next().unwrap_or_default())).collect()
}

/// `UPDATE_EXPECT=1` rewrites the table's existing rows.
#[test]
fn the_manual_lists_the_goals_of_every_lab() {
    let mut manual = read("EMBEDDING.md");
    for lab in LABS.iter().filter(|lab| !goals_of(lab.id).is_empty()) {
        let begin = format!("| `{}` | `", lab.id);
        let row = format!("| `{}` | {} |", lab.id, goals_of(lab.id).join(", "));
        let now = manual.lines().find(|line| line.starts_with(&begin)).unwrap_or_default().to_owned();
        if env::var_os("UPDATE_EXPECT").is_some() && !now.is_empty() {
            manual = manual.replacen(&now, &row, 1);
        } else {
            assert_eq!(now, row, "the table of goals in EMBEDDING.md");
        }
    }
    if env::var_os("UPDATE_EXPECT").is_some() {
        fs::write(project::root().join("EMBEDDING.md"), manual).expect("the manual can be written");
    }
}

#[test]
fn what_frames_fetch_of_a_lab_are_lines_of_three_fields() {
    for knobs in KNOBS {
        let text = knobs.to_text();
        assert_eq!(text.lines().count(), knobs.keys.len() + knobs.parts.len(), "{}", knobs.lab);
        assert!(text.lines().all(|line| line.split('\t').count() == 3), "{}: {text}", knobs.lab);
    }
}

/// Returns the `key=value` pair for a key in a query.
fn pair<'a>(query: &'a str, key: &str) -> Option<&'a str> {
    query.split('&').find(|pair| pair.split('=').next() == Some(key))
}

#[test]
fn a_locked_setting_survives_every_other_state_of_its_lab() {
    let mut n_held = 0;
    for exhibit in EXHIBITS {
        let states: Vec<String> = exhibit.promised.iter().map(|(query, _)| (exhibit.canonical)(query)).collect();
        for (at, before) in states.iter().enumerate() {
            let next = &states[(at + 1) % states.len()];
            for (key, _) in exhibit.keys {
                embed::begin(&format!("embed=1&lock={key}"));
                let held = embed::held(next, before).expect("something is locked");
                // If the locked value conflicts with another setting, the query has a warning and the edit is rejected.
                if pair(&(exhibit.canonical)(&held), key) == pair(before, key) {
                    n_held += 1;
                } else {
                    assert!(!reports::report(exhibit, &held).notes.is_empty(), "{}: {key} in {held}", exhibit.lab.id);
                }
            }
        }
    }
    assert!(n_held > 200, "{n_held}");
}
