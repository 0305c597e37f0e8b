//! The site that is embedded in the binary, as `build/pack.rs` wrote it. It is empty in a debug build.

/// A byte range of [`BLOB`] that holds one deflated part of a file.
type Part = (usize, usize);

static BLOB: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/site.bin"));
static FILES: &[(&str, &[Part])] = include!(concat!(env!("OUT_DIR"), "/site.rs"));

pub fn is_empty() -> bool {
    FILES.is_empty()
}

/// Returns the file at a path from the site's root.
pub fn read(path: &str) -> Option<Vec<u8>> {
    let (_, parts) = FILES.iter().find(|(known, _)| *known == path)?;
    let inflate = |(start, end): &Part| miniz_oxide::inflate::decompress_to_vec(&BLOB[*start..*end]).ok();
    Some(parts.iter().map(inflate).collect::<Option<Vec<_>>>()?.concat())
}
