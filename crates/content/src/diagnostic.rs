//! Diagnostics for errors in content files: location, problem and fix.

use std::fmt;
use std::path::{Path, PathBuf};

/// An error in a content file.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Diagnostic {
    /// The file, relative to the content folder.
    pub file: PathBuf,
    /// The one-based line, or 0 for the whole file.
    pub line: usize,
    /// The problem and its fix, in one sentence.
    pub message: String,
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "content/{}:{}: {}", self.file.display(), self.line, self.message)
    }
}

/// Collects all errors, so that an author can fix them in one pass.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Diagnostics(Vec<Diagnostic>);

impl Diagnostics {
    /// Records an error.
    pub fn add(&mut self, file: &Path, line: usize, message: impl Into<String>) {
        self.0.push(Diagnostic { file: file.to_owned(), line, message: message.into() });
    }

    /// Returns whether there are no errors.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the errors sorted by file and line, without duplicates.
    pub fn sorted(mut self) -> Vec<Diagnostic> {
        self.0.sort();
        self.0.dedup();
        self.0
    }
}

/// Formats errors, each on a line of its own.
pub fn error_lines(errors: Vec<Diagnostic>) -> String {
    errors.iter().map(|error| format!("{error}\n")).collect()
}

/// Converts a byte offset to a one-based line number.
pub fn line_at(text: &str, offset: usize) -> usize {
    text.as_bytes()[..offset.min(text.len())].iter().filter(|byte| **byte == b'\n').count() + 1
}
