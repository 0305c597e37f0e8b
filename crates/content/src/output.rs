//! Writes the compiler's output: `index.rs`, and in `words/` the files that pages fetch.

use std::path::Path;
use std::{fs, io};

use crate::bundles::parts;
use crate::codegen::index;
use crate::exercises::{lessons, stories};
use crate::load::Content;

/// The file that is compiled into the app. If it is unchanged, only text has changed.
const INDEX: &str = "index.rs";
/// The folder of the fetched files.
const WORDS: &str = "words";

/// Writes the index, text bundles, exercises and stories into `folder`.
///
/// # Errors
/// Fails if a file cannot be written.
pub fn write(content: &Content, folder: &Path) -> io::Result<()> {
    let words = folder.join(WORDS);
    fs::create_dir_all(&words)?;
    fs::write(folder.join(INDEX), index(content))?;
    for (name, texts) in parts(&content.words()) {
        fs::write(words.join(format!("{name}.bin")), texts.pack())?;
    }
    for (lab, lines) in lessons(content) {
        fs::write(words.join(format!("lessons-{lab}.txt")), lines)?;
    }
    for (lab, lines) in stories(content) {
        fs::write(words.join(format!("story-{lab}.txt")), lines)?;
    }
    Ok(())
}
