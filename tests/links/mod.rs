//! The permalink corpus: one file per model version, listing URLs that must keep working and their fingerprints.
//!
//! ```text
//! quorum?n=5&r=3&w=3 gncsjq2      lab, encoded query, trace fingerprint
//! ```
//!
//! `UPDATE_EXPECT=1 cargo test --test native` appends links to the current version's file and changes none. Files of
//! older versions are never modified. The native tests replay every link, and the browser tests a sample.

use faultline::labs::{self, LabDescriptor};
use faultline_model::VERSION;

/// Each model version with its file's contents.
pub const FILES: &[(u32, &str)] = &[
    (1, include_str!("v1.txt")),
    (2, include_str!("v2.txt")),
    (3, include_str!("v3.txt")),
    (4, include_str!("v4.txt")),
];

/// An entry in the corpus.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct CorpusLink<'a> {
    pub lab: &'a str,
    pub query: &'a str,
    pub fingerprint: &'a str,
}

impl<'a> CorpusLink<'a> {
    /// Parses a line.
    pub fn parse(line: &'a str) -> Option<CorpusLink<'a>> {
        let (link, fingerprint) = line.split_once(' ')?;
        let (lab, query) = link.split_once('?')?;
        Some(CorpusLink { lab, query, fingerprint })
    }

    /// Returns the link's lab.
    pub fn descriptor(&self) -> &'static LabDescriptor {
        labs::descriptor(self.lab).unwrap_or_else(|| panic!("there is no lab `{}` any more", self.lab))
    }
}

/// Parses the links in a file.
pub fn links(text: &str) -> impl Iterator<Item = CorpusLink<'_>> {
    text.lines()
        .map(|line| CorpusLink::parse(line).unwrap_or_else(|| panic!("`{line}` is not a link with a fingerprint")))
}

/// Returns the links of the current model version.
pub fn current() -> impl Iterator<Item = CorpusLink<'static>> {
    let file = FILES.iter().find(|(version, _)| *version == VERSION);
    let (_, text) =
        file.expect("the current version needs a corpus file; run `UPDATE_EXPECT=1 cargo test --test native`");
    links(text)
}
