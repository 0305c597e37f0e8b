//! The site's `LICENSE.txt`: our licence, and those of the fonts and scripts of others that go along.

use crate::{assets, setup};
use anyhow::{Context, Result};
use std::{fs, path::PathBuf};

/// How the paths of the fonts' licences begin, in `static/`. The font's name follows.
pub const OF_FONTS: &str = "fonts/OFL-";

/// The whole text.
///
/// # Errors
/// A licence is not there; those of scripts come with `cargo xtask setup`.
pub fn of_site() -> Result<String> {
    joined(of_fonts()?.into_iter().chain(setup::script_licences()))
}

/// Each font's name, and the file of its licence.
fn of_fonts() -> Result<Vec<(String, PathBuf)>> {
    let folder = crate::root().join("static");
    let named = |path: String| Some((path.strip_prefix(OF_FONTS)?.replace(".txt", ""), folder.join(&path)));
    Ok(assets::files(&folder)?.into_iter().filter_map(named).collect())
}

fn joined(others: impl Iterator<Item = (String, PathBuf)>) -> Result<String> {
    let read = |file: PathBuf| fs::read_to_string(&file).with_context(|| format!("cannot read {}", file.display()));
    let mut text = read(crate::root().join("LICENSE"))?;
    for (name, file) in others {
        text += &format!("\n\n--- {name}, which this site uses\n\n{}", read(file)?);
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_font_takes_its_licence_along_after_ours() {
        let text = joined(of_fonts().expect("the fonts").into_iter()).expect("all files");
        let parts: Vec<&str> = text.split("\n\n--- ").collect();
        assert!(parts[0].starts_with("MIT License"), "{text}");
        for font in assets::files(&crate::root().join("static/fonts")).expect("the fonts") {
            let Some(font) = font.strip_suffix(".woff2") else { continue };
            let family = font.split('-').next().unwrap_or(font);
            let is_its = |part: &&str| part.starts_with(family) && part.contains("SIL OPEN FONT LICENSE");
            assert!(parts.iter().any(is_its), "{font} has no licence");
        }
    }
}
