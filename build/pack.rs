//! Packs the site into one blob for the CLI binary, storing repeated parts once.
//!
//! The LMS packages are zip archives that mostly contain the same compressed files. So an archive is split before each
//! entry, and equal parts share their bytes. Any other file is a single deflated part, which points into an entry if an
//! archive contains that file.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::Path;
use std::{fs, io};

/// The signatures of a zip entry and of the central directory's records. A false match only costs a few bytes.
const ZIP_ENTRY: &[u8] = b"PK\x03\x04";
const ZIP_DIRECTORY: &[u8] = b"PK\x01\x02";
/// The size of an entry's header, without its name and extra field. Their lengths are its last four bytes.
const ZIP_HEADER_SIZE: usize = 30;
const COMPRESSION_LEVEL: u8 = 9;

/// A byte range of the blob, and whether it has to be inflated.
type Part = (usize, usize, bool);

#[derive(Default)]
struct Blob {
    bytes: Vec<u8>,
    /// The stored parts, by their content.
    parts: BTreeMap<Vec<u8>, Part>,
}

impl Blob {
    /// Returns the part that holds `content`, and stores it if it is new.
    fn store(&mut self, content: &[u8]) -> Part {
        if let Some(part) = self.parts.get(content) {
            return *part;
        }
        let start = self.bytes.len();
        let is_entry = content.starts_with(ZIP_ENTRY);
        if is_entry {
            self.bytes.extend(content);
            if let Some((offset, file)) = unzip_entry(content) {
                self.parts.insert(file, (start + offset, self.bytes.len(), true));
            }
        } else {
            self.bytes.extend(miniz_oxide::deflate::compress_to_vec(content, COMPRESSION_LEVEL));
        }
        let part = (start, self.bytes.len(), !is_entry);
        self.parts.insert(content.to_vec(), part);
        part
    }
}

/// Writes the blob to `out_dir/site.bin`. `out_dir/site.rs` gets each file's path and its parts.
pub fn write(site: Option<&Path>, out_dir: &Path) -> io::Result<()> {
    let mut paths = Vec::new();
    site.map_or(Ok(()), |site| list(site, "", &mut paths))?;
    // Archives come first, so that the other files can point into them.
    paths.sort_by_cached_key(|(path, _)| (!path.ends_with(".zip"), path.clone()));
    let mut blob = Blob::default();
    let mut index = String::from("&[\n");
    for (path, file) in paths {
        let bytes = fs::read(file)?;
        let contents = if path.ends_with(".zip") { split_archive(&bytes) } else { vec![&bytes[..]] };
        let parts: Vec<Part> = contents.into_iter().map(|content| blob.store(content)).collect();
        let _ = writeln!(index, "({path:?}, &{parts:?}),");
    }
    fs::write(out_dir.join("site.bin"), blob.bytes)?;
    fs::write(out_dir.join("site.rs"), index + "]")
}

/// Returns the offset of an entry's deflated data, and the file in it.
fn unzip_entry(entry: &[u8]) -> Option<(usize, Vec<u8>)> {
    let lengths = entry.get(..ZIP_HEADER_SIZE)?.last_chunk::<4>()?;
    let length = |at: usize| usize::from(u16::from_le_bytes([lengths[at], lengths[at + 1]]));
    let offset = ZIP_HEADER_SIZE + length(0) + length(2);
    Some((offset, miniz_oxide::inflate::decompress_to_vec(entry.get(offset..)?).ok()?))
}

/// Splits an archive before each entry, and before its central directory.
fn split_archive(bytes: &[u8]) -> Vec<&[u8]> {
    let positions = |signature: &'static [u8], from: usize| {
        (from..bytes.len()).filter(move |at| bytes[*at] == signature[0] && bytes[*at..].starts_with(signature))
    };
    let mut cuts: Vec<usize> = [0].into_iter().chain(positions(ZIP_ENTRY, 0)).collect();
    let last_entry = cuts[cuts.len() - 1];
    cuts.extend(positions(ZIP_DIRECTORY, last_entry + 1).next());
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
