//! Maintains the permalink corpus: `tests/links/v<version>.txt` must list every lab URL in the content and the labs.
//!
//! `UPDATE_EXPECT=1` appends missing URLs with their fingerprints, and never changes existing lines.

use std::collections::BTreeSet;
use std::{env, fs};

use faultline::labs::{self, DESCRIPTORS};
use faultline_lab_tests::links::known_links;

use crate::links::corpus;
use crate::project;

#[test]
fn the_corpus_lists_every_link_in_the_content_and_labs() {
    let path = project::root().join(format!("tests/links/v{}.txt", faultline_model::VERSION));
    let mut text = fs::read_to_string(&path).expect("the corpus is named after the model's version");
    let recorded: BTreeSet<String> = text.lines().filter_map(|line| Some(line.split_once(' ')?.0.to_owned())).collect();
    let links = known_links().into_iter().map(|(lab, query)| (format!("{lab}?{query}"), lab, query));
    let new: BTreeSet<(String, String, String)> = links.filter(|(link, ..)| !recorded.contains(link)).collect();
    if env::var_os("UPDATE_EXPECT").is_none() {
        let new: Vec<&str> = new.iter().map(|(link, ..)| link.as_str()).collect();
        assert!(new.is_empty(), "run this test with UPDATE_EXPECT=1 to record:\n{}", new.join("\n"));
        return;
    }
    for (link, lab, query) in new {
        let descriptor = labs::descriptor(&lab).expect("the content refers to existing labs");
        text += &format!("{link} {}\n", (descriptor.report)(&query).fingerprint);
    }
    fs::write(&path, text).expect("the file can be written");
}

#[test]
fn every_lab_has_pinned_links_and_twenty_links_in_all() {
    let recorded = corpus::links().map(|link| (link.lab.to_owned(), link.query.to_owned()));
    let links: BTreeSet<_> = known_links().into_iter().chain(recorded).collect();
    for descriptor in DESCRIPTORS {
        let id = descriptor.lab.id;
        let n = links.iter().filter(|(lab, _)| lab == id).count();
        assert!(n >= 20 && descriptor.pinned_links().count() > 0, "{n} links; add more to labs/{id}/links.txt");
    }
}
