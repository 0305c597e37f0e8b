//! Checks the names of each lab's embed options (`lock=` and `hide=`).
//!
//! `tests/e2e/specs/every-lab.spec.js` checks that each option has an element on the rendered page.

use std::collections::BTreeSet;

use faultline::labs::{DESCRIPTORS, EMBED_OPTIONS, EmbedOption, LabDescriptor};

/// Query keys that are not settings, and so cannot be locked: the playhead, the components crashed in a block diagram,
/// the fingerprint of imported keys, a live run's progress and setting changes, the selected row or event, the lab that
/// a history came from, and the fingerprint.
const NOT_LOCKABLE: [&str; 9] = ["at", "down", "from", "keys", "live", "pick", "row", "set", "trace"];

/// Returns the query keys that a lab accepts, which it lists in its warning about an unknown key.
fn known_keys(descriptor: &LabDescriptor) -> BTreeSet<String> {
    let report = (descriptor.report)("no-such-key=1");
    let warning = report.warnings.iter().find(|warning| warning.key == "no-such-key").expect("a warning");
    let (_, keys) = warning.message.split_once("it knows ").expect("the warning lists the known keys");
    keys.split(", ").map(str::to_owned).collect()
}

#[test]
fn every_setting_can_be_locked() {
    for descriptor in DESCRIPTORS {
        let known = known_keys(descriptor);
        let lockable: BTreeSet<String> = descriptor.lockable.iter().map(|(key, _)| (*key).to_owned()).collect();
        let unknown: Vec<_> = lockable.difference(&known).collect();
        let missing: Vec<_> = known.difference(&lockable).filter(|key| !NOT_LOCKABLE.contains(&key.as_str())).collect();
        assert!(unknown.is_empty() && missing.is_empty(), "{}: {unknown:?}, {missing:?}", descriptor.lab.id);
    }
}

#[test]
fn option_names_are_url_safe_and_labels_are_unique() {
    for options in EMBED_OPTIONS {
        check_names(options.lab, options.lockable);
        check_names(options.lab, options.hideable);
    }
}

fn check_names(lab: &str, options: &[EmbedOption]) {
    let is_url_safe = |name: &str| name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-');
    for (name, label) in options {
        assert!(is_url_safe(name) && !label.is_empty(), "{lab}: {name}");
        assert_eq!(options.iter().filter(|(other, _)| other == name).count(), 1, "{lab}: duplicate name {name}");
        assert_eq!(options.iter().filter(|(_, other)| other == label).count(), 1, "{lab}: duplicate label {label}");
    }
}
