//! A lesson's sections, and the time that they take to read.

use crate::types::{Block, plain};

const WORDS_PER_MINUTE: usize = 200;
/// The anchor of the heading that starts a lesson's advanced part.
const ADVANCED: &str = "advanced";

/// A heading with its text, or the text before the first heading.
#[derive(Debug)]
pub struct Section<'a> {
    /// Its blocks, starting with the heading.
    pub blocks: &'a [Block],
    /// Whether it is closed at first, as subsections and advanced topics are.
    pub is_folded: bool,
}

/// Splits a lesson at its headings.
pub fn sections(lesson: &[Block]) -> Vec<Section<'_>> {
    let mut sections = Vec::new();
    let mut is_advanced = false;
    for blocks in lesson.chunk_by(|_, next| !matches!(next, Block::Heading { .. })) {
        let is_subsection = matches!(blocks[0], Block::Heading { level: 3.., .. });
        sections.push(Section { blocks, is_folded: is_advanced || is_subsection });
        is_advanced |= anchor(&blocks[0]) == Some(ADVANCED);
    }
    sections
}

/// Returns a block's anchor if it is a heading.
pub fn anchor(block: &Block) -> Option<&str> {
    if let Block::Heading { id, .. } = block { Some(id) } else { None }
}

/// Returns the minutes needed to read `sections`, rounded up.
pub fn minutes(sections: &[Section]) -> usize {
    let texts = sections.iter().flat_map(|section| section.blocks).flat_map(Block::texts);
    let n_words: usize = texts.map(|text| plain(text).split_whitespace().count()).sum();
    n_words.div_ceil(WORDS_PER_MINUTE)
}
