//! The permalink corpus: URLs that must keep working, with their fingerprints in the current model version.
//!
//! ```text
//! quorum?n=5&r=3&w=3 gncsjq2      lab, encoded query, trace fingerprint
//! ```
//!
//! `UPDATE_EXPECT=1 cargo test --test native` appends links to the file and changes none. The native tests replay every
//! link.

use faultline::labs;
use faultline_lab_kit::descriptor::LabDescriptor;

const TEXT: &str = include_str!("v4.txt");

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

/// Returns the links in the order in which they were recorded.
pub fn links() -> impl Iterator<Item = CorpusLink<'static>> {
    TEXT.lines()
        .map(|line| CorpusLink::parse(line).unwrap_or_else(|| panic!("`{line}` is not a link with a fingerprint")))
}
