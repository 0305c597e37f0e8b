//! Packs the site into one blob for the CLI binary, storing repeated parts once.
//!
//! The LMS packages are zip archives that mostly contain the same compressed files. So an archive is split before each
//! entry, and equal parts share their bytes. Any other file is a single part. Each part is deflated.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;
use std::{fs, io};

/// The signatures of a zip entry and of the central directory's records. A false match only costs a few bytes.
const ZIP_ENTRY: &[u8] = b"PK\x03\x04";
const ZIP_DIRECTORY: &[u8] = b"PK\x01\x02";
const COMPRESSION_LEVEL: u8 = 9;

/// Writes the blob to `out_dir/site.bin`. `out_dir/site.rs` gets each file's path and the ranges of its parts.
pub fn write(site: Option<&Path>, out_dir: &Path) -> io::Result<()> {
    let mut paths = Vec::new();
    site.map_or(Ok(()), |site| list(site, "", &mut paths))?;
    paths.sort_unstable();
    let (mut blob, mut index) = (Vec::new(), String::from("&[\n"));
    let mut ranges: BTreeMap<Vec<u8>, (usize, usize)> = BTreeMap::new();
    for (path, file) in paths {
        let bytes = fs::read(file)?;
        let parts = if path.ends_with(".zip") { split_archive(&bytes) } else { vec![&bytes[..]] };
        let store = |part: &[u8]| {
            *ranges.entry(part.to_vec()).or_insert_with(|| {
                let start = blob.len();
                blob.extend(miniz_oxide::deflate::compress_to_vec(part, COMPRESSION_LEVEL));
                (start, blob.len())
            })
        };
        let _ = writeln!(index, "({path:?}, &{:?}),", parts.into_iter().map(store).collect::<Vec<_>>());
    }
    fs::write(out_dir.join("site.bin"), blob)?;
    fs::write(out_dir.join("site.rs"), index + "]")
}

/// Splits an archive before each entry, and before its central directory.
fn split_archive(bytes: &[u8]) -> Vec<&[u8]> {
    let positions = |signature: &'static [u8]| (0..bytes.len()).filter(move |at| bytes[*at..].starts_with(signature));
    let mut cuts: Vec<usize> = [0].into_iter().chain(positions(ZIP_ENTRY)).collect();
    let last_entry = cuts[cuts.len() - 1];
    cuts.extend(positions(ZIP_DIRECTORY).find(|at| *at > last_entry));
    cuts.push(bytes.len());
    cuts.windows(2).map(|cut| &bytes[cut[0]..cut[1]]).collect()
}

/// Adds the files below `dir`, each with its URL path.
fn list(dir: &Path, prefix: &str, paths: &mut Vec<(String, std::path::PathBuf)>) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        let path = format!("{prefix}{}", entry.file_name().to_string_lossy());
        if entry.file_type()?.is_dir() {
            list(&entry.path(), &format!("{path}/"), paths)?;
        } else {
            paths.push((path, entry.path()));
        }
    }
    Ok(())
}
