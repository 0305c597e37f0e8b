//! Gzip compression with libdeflate. The output has no file name or timestamp, so it is reproducible.

use crate::files;
use anyhow::Result;
use libdeflater::{CompressionLvl, Compressor};
use std::path::Path;

/// Compresses at the highest level.
pub fn compress(bytes: &[u8]) -> Vec<u8> {
    compress_at(bytes, CompressionLvl::best())
}

/// Compresses at the default level, in a fraction of the time of [`compress`].
pub fn compress_fast(bytes: &[u8]) -> Vec<u8> {
    compress_at(bytes, CompressionLvl::default())
}

/// Replaces a file's contents with their compressed form.
pub fn compress_in_place(path: &Path) -> Result<()> {
    files::write(path, compress(&files::read(path)?))
}

fn compress_at(bytes: &[u8], level: CompressionLvl) -> Vec<u8> {
    let mut compressor = Compressor::new(level);
    let mut output = vec![0; compressor.gzip_compress_bound(bytes.len())];
    let len = compressor.gzip_compress(bytes, &mut output).expect("the buffer has the worst-case size");
    output.truncate(len);
    output
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Read;

    #[test]
    fn output_is_reproducible_and_round_trips() {
        let input = b"some words, some words, some words";
        let compressed = compress(input);
        assert_eq!(compressed[..10], [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 2, 255], "no timestamp, name or OS in the header");
        let mut output = Vec::new();
        flate2::read::GzDecoder::new(&compressed[..]).read_to_end(&mut output).unwrap();
        assert_eq!(output, input);
    }
}
