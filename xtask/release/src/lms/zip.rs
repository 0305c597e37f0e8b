//! Writes reproducible zip archives that share their compression work.
//!
//! Each file is compressed once, and every archive gets a raw copy of the compressed bytes.

use anyhow::{Context, Result};
use std::{
    collections::{BTreeMap, BTreeSet},
    io::{Cursor, Write},
};
use zip::{CompressionMethod, DateTime, ZipArchive, ZipWriter, write::SimpleFileOptions};

/// A cache of compressed files by path, each stored as an archive with one entry.
#[derive(Default)]
pub struct ZipPool {
    files: BTreeMap<String, Vec<u8>>,
}

impl ZipPool {
    /// Compresses and stores a file, unless its path is already in the pool.
    pub fn add(&mut self, path: &str, bytes: &[u8]) -> Result<()> {
        if !self.files.contains_key(path) {
            let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
            write_entry(&mut writer, path, bytes)?;
            self.files.insert(path.to_owned(), writer.finish()?.into_inner());
        }
        Ok(())
    }

    /// Builds an archive of the `generated` files in the given order, followed by the `pooled` files sorted by path.
    pub fn archive(&self, generated: &[(String, Vec<u8>)], pooled: &BTreeSet<String>) -> Result<Vec<u8>> {
        let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
        for (path, bytes) in generated {
            write_entry(&mut writer, path, bytes)?;
        }
        for path in pooled {
            let bytes = self.files.get(path).with_context(|| format!("{path} is not in the pool"))?;
            let mut single_entry = ZipArchive::new(Cursor::new(bytes))?;
            writer.raw_copy_file(single_entry.by_index_raw(0)?)?;
        }
        Ok(writer.finish()?.into_inner())
    }
}

fn write_entry(writer: &mut ZipWriter<Cursor<Vec<u8>>>, path: &str, bytes: &[u8]) -> Result<()> {
    // A fixed timestamp (the format's epoch) and fixed permissions keep the archive reproducible.
    let options = SimpleFileOptions::default()
        .compression_method(CompressionMethod::Deflated)
        .compression_level(Some(9))
        .last_modified_time(DateTime::default())
        .unix_permissions(0o644);
    writer.start_file(path, options)?;
    writer.write_all(bytes)?;
    Ok(())
}
