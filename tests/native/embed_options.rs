//! Checks the names of each lab's embed options (`lock=` and `hide=`).
//!
//! `tests/e2e/specs/every-lab.spec.js` checks that each option has an element on the rendered page.

use faultline::labs::EMBED_OPTIONS;
use faultline_lab_kit::settings::setting::EmbedOption;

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
