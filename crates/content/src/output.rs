//! Writes the compiler's output: `index.rs`, and in `words/` the files that pages fetch.

use std::path::Path;
use std::{fs, io};

use crate::bundles::bundles;
use crate::codegen::generate_index;
use crate::exercises::{exercises, stories};
use crate::load::Content;

/// The file that is compiled into the app. If it is unchanged, only text has changed.
const INDEX: &str = "index.rs";
/// The folder of the fetched files.
const TEXT_FOLDER: &str = "words";

/// Writes the index, text bundles, exercises and stories into `folder`.
///
/// # Errors
/// Fails if a file cannot be written.
pub fn write(content: &Content, folder: &Path) -> io::Result<()> {
    let text_folder = folder.join(TEXT_FOLDER);
    fs::create_dir_all(&text_folder)?;
    fs::write(folder.join(INDEX), generate_index(content))?;
    for (name, texts) in bundles(&content.catalog()) {
        fs::write(text_folder.join(format!("{name}.bin")), texts.encode())?;
    }
    for (lab, lines) in exercises(content) {
        fs::write(text_folder.join(format!("lessons-{lab}.txt")), lines)?;
    }
    for (lab, lines) in stories(content) {
        fs::write(text_folder.join(format!("story-{lab}.txt")), lines)?;
    }
    Ok(())
}
