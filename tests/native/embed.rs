//! Checks that the embed scripts, the app and the docs agree with each other.

use std::fs;

use faultline::labs::{self, DESCRIPTORS, EMBED_OPTIONS};
use faultline_platform::query::{QUERY_MAX, encode_query};
use faultline_platform::{content, embed};

use crate::{project, reports};

fn read(path: &str) -> String {
    fs::read_to_string(project::root().join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn script(path: &str) -> String {
    read(&format!("static/{path}"))
}

/// Returns the string literals of an array constant in a script.
fn string_array(script: &str, name: &str) -> Vec<String> {
    let (_, rest) = script.split_once(&format!("const {name} = [")).expect("the script has the list");
    let (list, _) = rest.split_once(']').expect("the list has an end");
    list.split('"').skip(1).step_by(2).map(str::to_owned).collect()
}

#[test]
fn frame_js_and_the_app_use_the_same_embed_options() {
    let frame = script("frame.js");
    assert_eq!(string_array(&frame, "OURS"), embed::KEYS);
    assert!(frame.replace('_', "").contains(&format!("const QUERYMAX = {QUERY_MAX};")));
    let share = read("crates/lab-kit/src/frame/share.rs");
    assert!(frame.contains("button(\"report\")") && share.contains("for_script(\"report\""));
}

#[test]
fn the_custom_element_forwards_all_but_two_embed_options() {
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
fn setting_keys_do_not_clash_with_embed_options_or_attributes() {
    for options in EMBED_OPTIONS {
        for (key, _) in options.lockable {
            let reserved =
                ["lab", "topic", "write", "height", "sandbox", "class", "id", "style", "title", "dir", "hidden"];
            assert!(!embed::KEYS.contains(key) && !reserved.contains(key), "{}: {key}", options.lab);
            assert!(!key.contains('-') && (*key == "on" || !key.starts_with("on")), "{}: {key}", options.lab);
        }
    }
}

#[test]
fn the_readme_example_shows_a_stale_read() {
    let readme = read("README.md");
    let (_, example) = readme.split_once("<faultline-lab lab=\"quorum\" ").expect("the README has an element");
    let (attributes, title) = example.split_once('>').expect("the element has a content");
    assert!(title.starts_with("A stale read</faultline-lab>"), "{title}");
    let attributes = attributes.split('"').collect::<Vec<_>>();
    let settings = attributes.as_chunks::<2>().0.iter().filter(|pair| pair[0].trim() != "lock=");
    let query = settings.map(|pair| format!("{}{}", pair[0].trim(), pair[1])).collect::<Vec<_>>().join("&");
    let report = (labs::descriptor("quorum").expect("the lab exists").report)(&encode_query(&query));
    assert!(report.warnings.is_empty() && report.text.contains("\nStale reads: 1\n"), "{query}: {}", report.text);
}

#[test]
fn embed_option_files_have_three_fields_per_line() {
    for options in EMBED_OPTIONS {
        let text = labs::descriptor(options.lab).expect("a lab").embed_options_text();
        let count = |kind: &str| text.lines().filter(|line| line.split('\t').next() == Some(kind)).count();
        let expected =
            [options.lockable.len(), options.hideable.len(), content::exercises(options.lab).predictions().count()];
        assert_eq!(["key", "part", "preset"].map(count), expected, "{}", options.lab);
        let vocabulary = (labs::descriptor(options.lab).expect("a lab").goal_vocabulary)();
        assert_eq!(count("condition"), vocabulary.examples().len(), "{}", options.lab);
        assert!(text.lines().all(|line| line.split('\t').count() == 3), "{}: {text}", options.lab);
    }
}

/// Returns the `key=value` pair for a key in a query.
fn pair<'a>(query: &'a str, key: &str) -> Option<&'a str> {
    query.split('&').find(|pair| pair.split('=').next() == Some(key))
}

#[test]
fn a_locked_setting_survives_any_other_configuration() {
    let mut n_preserved = 0;
    for descriptor in DESCRIPTORS {
        let states: Vec<String> = descriptor.pinned_links().map(descriptor.canonical).collect();
        for (at, before) in states.iter().enumerate() {
            let next = &states[(at + 1) % states.len()];
            for (key, _) in descriptor.lockable {
                let locked = embed::apply_locks(key, next, before);
                // If the locked value conflicts with another setting, the query has a warning and the edit is rejected.
                if pair(&(descriptor.canonical)(&locked), key) == pair(before, key) {
                    n_preserved += 1;
                } else {
                    assert!(
                        !reports::report(descriptor, &locked).warnings.is_empty(),
                        "{}: {key} in {locked}",
                        descriptor.lab.id
                    );
                }
            }
        }
    }
    assert!(n_preserved > 200, "{n_preserved}");
}
