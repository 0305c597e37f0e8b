//! Estimates the size of a file of modules once it is merged and packed, which would take too long to do for real.
//!
//! Merging leaves little but the code and the data. The factors are a least-squares fit to the files of a release.

use anyhow::Result;
use std::ops::Range;
use wasmparser::{Parser, Payload};
use xtask::gzip;

/// The size in the file, as a percentage of the quickly compressed code, and of the quickly compressed data.
const CODE_PERCENT: u64 = 79;
const DATA_PERCENT: u64 = 98;
/// The bytes of a file that has neither.
const FILE_OVERHEAD: u64 = 370;
/// What each module adds besides, for its exports and table entries.
const MODULE_OVERHEAD: u64 = 2;
/// The same before compression.
const MERGED_OVERHEAD: u64 = 10;

/// The sections of a module that decide its size.
#[derive(Default)]
pub struct Sections {
    code: Vec<u8>,
    data: Vec<u8>,
}

impl Sections {
    pub fn parse(module: &[u8]) -> Result<Sections> {
        let bytes_in = |range: Range<u64>| module[range.start as usize..range.end as usize].to_vec();
        let mut sections = Sections::default();
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::CodeSectionStart { range, .. } => sections.code = bytes_in(range),
                Payload::DataSection(reader) => sections.data = bytes_in(reader.range()),
                _ => {}
            }
        }
        Ok(sections)
    }

    /// Returns the uncompressed bytes that the module adds to a file. Its imports go, and they are most of a small module.
    pub fn merged_size(&self) -> u64 {
        (self.code.len() + self.data.len()) as u64 + MERGED_OVERHEAD
    }
}

pub fn packed_size(modules: &[&Sections]) -> u64 {
    let code: Vec<&[u8]> = modules.iter().map(|module| &module.code[..]).collect();
    let data: Vec<&[u8]> = modules.iter().map(|module| &module.data[..]).collect();
    let [code, data] = [code, data].map(|sections| gzip::estimate_size(&sections.concat()));
    (code * CODE_PERCENT + data * DATA_PERCENT) / 100 + FILE_OVERHEAD + MODULE_OVERHEAD * modules.len() as u64
}
