//! The site that is embedded in the binary, as `build/pack.rs` wrote it. It is empty in a debug build.

/// A byte range of [`BLOB`] that holds one part of a file, and whether it has to be inflated.
type Part = (usize, usize, bool);

static BLOB: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/site.bin"));
static FILES: &[(&str, &[Part])] = include!(concat!(env!("OUT_DIR"), "/site.rs"));

pub fn is_empty() -> bool {
    FILES.is_empty()
}

/// Returns the file at a path from the site's root.
pub fn read(path: &str) -> Option<Vec<u8>> {
    let (_, parts) = FILES.iter().find(|(known, _)| *known == path)?;
    let content = |&(start, end, is_deflated): &Part| {
        let bytes = &BLOB[start..end];
        if is_deflated { miniz_oxide::inflate::decompress_to_vec(bytes).ok() } else { Some(bytes.to_vec()) }
    };
    Some(parts.iter().map(content).collect::<Option<Vec<_>>>()?.concat())
}
