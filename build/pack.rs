//! Packs the site into one blob for the CLI binary, in which each file is deflated by itself.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{fs, io};

const COMPRESSION_LEVEL: u8 = 9;

/// Writes the blob to `out_dir/site.bin`. `out_dir/site.rs` gets each file's path and its byte range in the blob.
pub fn write(site: Option<&Path>, out_dir: &Path) -> io::Result<()> {
    let mut paths = Vec::new();
    site.map_or(Ok(()), |site| list(site, "", &mut paths))?;
    paths.sort();

    let mut blob = Vec::new();
    let mut index = String::from("&[\n");
    for (path, file) in paths {
        let start = blob.len();
        blob.extend(miniz_oxide::deflate::compress_to_vec(&fs::read(file)?, COMPRESSION_LEVEL));
        let _ = writeln!(index, "({path:?}, {start}..{}),", blob.len());
    }

    fs::write(out_dir.join("site.bin"), blob)?;
    fs::write(out_dir.join("site.rs"), index + "]")
}

/// Adds the files below `dir`, each with its URL path.
fn list(dir: &Path, prefix: &str, paths: &mut Vec<(String, PathBuf)>) -> io::Result<()> {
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
