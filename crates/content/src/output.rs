//! Writes the compiler's output: `index.rs`, and in `words/` the files that pages fetch.

use std::path::Path;
use std::{fs, io};

use crate::bundles::bundles;
use crate::codegen::generate_index;
use crate::compile_exercises::lab_exercises;
use crate::exercise::exercises_file;
use crate::load::Content;

/// The file that is compiled into the app. If it is unchanged, only text has changed.
const INDEX: &str = "index.rs";
/// The folder of the fetched files.
const TEXT_FOLDER: &str = "words";

/// Writes the index, text bundles and exercises into `folder`.
///
/// # Errors
/// Fails if a file cannot be written.
pub fn write(content: &Content, folder: &Path) -> io::Result<()> {
    let text_folder = folder.join(TEXT_FOLDER);
    fs::create_dir_all(&text_folder)?;
    fs::write(folder.join(INDEX), generate_index(content))?;
    text_files(content).iter().try_for_each(|(name, bytes)| fs::write(text_folder.join(name), bytes))
}

/// Returns the name and contents of each file that pages fetch: the text bundles, and each lab's exercises.
pub fn text_files(content: &Content) -> Vec<(String, Vec<u8>)> {
    let texts = bundles(&content.catalog()).into_iter().map(|(name, texts)| (format!("{name}.bin"), texts.encode()));
    let labs = content.labs.iter().map(|lab| lab.id.get_ref());
    let exercises = labs.map(|lab| (exercises_file(lab), lab_exercises(lab, content).encode()));
    texts.chain(exercises).collect()
}
