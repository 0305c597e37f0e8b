//! Measures file sizes: uncompressed, gzipped and with Brotli.
//!
//! Node does the compression, because the build needs Node anyway and unoptimised Rust compressors take minutes. Node's
//! zlib output is about 1% larger than the `gzip` command's, which errs on the safe side of a ceiling.

use crate::shell;
use anyhow::{Context, Result, bail};
use std::{fmt::Write as _, io::Write as _, iter::Sum, path::Path, process::Stdio};

/// The size of one or more files, in bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Size {
    /// Uncompressed.
    pub raw: u64,
    /// With gzip at level 9.
    pub gzip: u64,
    /// With Brotli at quality 11.
    pub brotli: u64,
}

impl Sum for Size {
    fn sum<I: Iterator<Item = Size>>(sizes: I) -> Size {
        sizes.fold(Size::default(), |a, b| Size {
            raw: a.raw + b.raw,
            gzip: a.gzip + b.gzip,
            brotli: a.brotli + b.brotli,
        })
    }
}

/// Measures `files`, which are relative to `dir`, and returns their sizes in the same order.
pub fn measure(dir: &Path, files: impl IntoIterator<Item = impl AsRef<str>>) -> Result<Vec<Size>> {
    let mut list = String::new();
    for file in files {
        writeln!(list, "{}", dir.join(file.as_ref()).display())?;
    }
    let step = "measuring file sizes";
    let mut node = shell::command("node")
        .arg("xtask/tools/sizes.mjs")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .context(step)?;
    if let Some(mut input) = node.stdin.take() {
        input.write_all(list.as_bytes()).context(step)?;
    }
    let output = node.wait_with_output().context(step)?;
    let sizes = parse(&String::from_utf8_lossy(&output.stdout));
    if !output.status.success() || sizes.len() != list.lines().count() {
        bail!("{step} failed; see the output above");
    }
    Ok(sizes)
}

/// Formats a size in decimal kilobytes, such as `12.3 kB`.
pub fn kilobytes(bytes: u64) -> String {
    format!("{:.1} kB", bytes as f64 / 1000.0)
}

fn parse(text: &str) -> Vec<Size> {
    let line = |line: &str| {
        let mut numbers = line.split_whitespace().map(str::parse);
        Some(Size { raw: numbers.next()?.ok()?, gzip: numbers.next()?.ok()?, brotli: numbers.next()?.ok()? })
    };
    text.lines().filter_map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_and_sums_sizes() {
        let sizes = parse("10 5 4\n1 2 3\nnonsense\n");
        let (raw, gzip, brotli) = (11, 7, 7);
        assert_eq!(sizes.into_iter().sum::<Size>(), Size { raw, gzip, brotli });
    }
}
