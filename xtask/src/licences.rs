//! Generates the site's `LICENSE.txt`: Faultline's licence, then those of the bundled fonts, npm modules and Rust
//! crates. The single-file build, every LMS package and the installed command each contain a copy.

use crate::{build::Mode, files, native_tools, setup};
use anyhow::Result;
use std::path::{Path, PathBuf};

/// The file's name, in the root of the site and of each LMS package.
pub const FILE_NAME: &str = "LICENSE.txt";
/// The path prefix of font licences within `static/`. The font's name follows it.
pub const FONT_LICENCE_PREFIX: &str = "fonts/OFL-";

/// Writes `LICENSE.txt` to `dir`. A development build omits the crates, to keep rebuilds fast.
///
/// # Errors
/// Fails if a licence file is missing. Those of the npm modules are installed by `cargo xtask setup`.
pub fn write(dir: &Path, mode: Mode) -> Result<()> {
    let file = dir.join(FILE_NAME);
    files::write(&file, concatenate(font_licences()?.into_iter().chain(setup::vendored_licences()?))?)?;
    if mode.is_dev() { Ok(()) } else { native_tools::release_step("licences", &file) }
}

/// Returns each font's name and licence file.
fn font_licences() -> Result<Vec<(String, PathBuf)>> {
    let dir = crate::root().join("static");
    let licence = |path: String| Some((path.strip_prefix(FONT_LICENCE_PREFIX)?.replace(".txt", ""), dir.join(&path)));
    Ok(files::list(&dir)?.into_iter().filter_map(licence).collect())
}

fn concatenate(third_party: impl Iterator<Item = (String, PathBuf)>) -> Result<String> {
    let mut text = files::read_to_string(&crate::root().join("LICENSE"))?;
    for (name, file) in third_party {
        text += &section(&name, &files::read_to_string(&file)?);
    }
    Ok(text)
}

/// Formats one part of the file.
pub fn section(title: &str, text: &str) -> String {
    format!("\n\n--- {title}\n\n{}", text.replace('\r', ""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_font_licence_follows_the_project_licence() {
        let text = concatenate(font_licences().unwrap().into_iter()).unwrap();
        let sections: Vec<&str> = text.split("\n\n--- ").collect();
        assert!(sections[0].starts_with("MIT License"), "{text}");
        for font in files::list(&crate::root().join("static/fonts")).unwrap() {
            let Some(font) = font.strip_suffix(".woff2") else { continue };
            let family = font.split('-').next().unwrap_or(font);
            let covers_font = |section: &&str| section.starts_with(family) && section.contains("SIL OPEN FONT LICENSE");
            assert!(sections.iter().any(covers_font), "{font} has no licence");
        }
    }
}
