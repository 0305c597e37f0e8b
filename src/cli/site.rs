//! The site that is embedded in the binary, as `build/pack.rs` wrote it. It is empty in a debug build.

use std::ops::Range;

static BLOB: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/site.bin"));
/// The path of each file, and where its deflated bytes are in [`BLOB`].
static FILES: &[(&str, Range<usize>)] = include!(concat!(env!("OUT_DIR"), "/site.rs"));

pub fn is_empty() -> bool {
    FILES.is_empty()
}

/// Returns the file at a path from the site's root.
pub fn read(path: &str) -> Option<Vec<u8>> {
    let (_, range) = FILES.iter().find(|(known, _)| *known == path)?;
    miniz_oxide::inflate::decompress_to_vec(&BLOB[range.clone()]).ok()
}
