//! Finds and resolves references to other files in HTML, CSS and JavaScript.
//!
//! It recognises relative `"./path"` attributes in HTML, `url(path)` and `@import "path"` in CSS, and string literals
//! that look like paths in scripts. It cannot see URLs that are assembled at run time. The site has none, and the
//! end-to-end tests fail on any failed request.

use anyhow::{Result, bail};
use std::ops::Range;

/// A possible file path within a text.
pub struct Reference {
    /// The byte range of the path.
    pub range: Range<usize>,
    /// Whether this is certainly a local path, so that a missing target is an error.
    must_exist: bool,
    /// Whether the file is lazy-loaded: `import("./file.js")`, or `new URL("./file.css", …)` for a non-module.
    pub is_lazy: bool,
}

impl Reference {
    pub fn check_missing(&self, path: &str, text: &str) -> Result<()> {
        if self.must_exist {
            let line = text[..self.range.start].matches('\n').count() + 1;
            bail!("{path}:{line}: `{}` not found", &text[self.range.clone()]);
        }
        Ok(())
    }
}

/// Returns the references in `text`, in order. The extension of `path` selects the syntax.
pub fn find(path: &str, text: &str) -> Vec<Reference> {
    match path.rsplit_once('.').map(|(_, extension)| extension) {
        Some("html") => find_quoted(text, &['"'], |before, value| before.ends_with('=') && value.starts_with('.')),
        Some("js") => {
            find_quoted(text, &['"', '\''], |_, value| value.contains('.') && value.chars().all(is_path_char))
        }
        Some("css") => find_in_css(text),
        _ => Vec::new(),
    }
}

/// Returns whether `c` can occur in an asset path. This rules out the code between two string literals.
fn is_path_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || "._-/".contains(c)
}

/// Finds the quoted strings that satisfy `is_path(preceding_text, value)`.
fn find_quoted(text: &str, quotes: &[char], is_path: fn(&str, &str) -> bool) -> Vec<Reference> {
    let mut references = Vec::new();
    let mut offset = 0;
    while let Some(open) = text[offset..].find(quotes).map(|i| offset + i) {
        let quote = if text[open..].starts_with('"') { '"' } else { '\'' };
        let start = open + 1;
        let line = text[start..].split('\n').next().unwrap_or("");
        let Some(length) = line.find(quote) else {
            offset = start; // an unmatched quote, such as an apostrophe in a comment
            continue;
        };
        let range = start..start + length;
        if is_path(&text[..open], &text[range.clone()]) {
            offset = range.end + 1;
            let before = text[..open].trim_end();
            let is_lazy = ["import(", "new URL("].iter().any(|call| before.ends_with(call));
            references.push(Reference { range, must_exist: false, is_lazy });
        } else {
            // The opening quote may really have been the closing quote of another string.
            offset = start;
        }
    }
    references
}

/// Finds `url(path)` and `@import "path"`, which may name a cascade layer.
fn find_in_css(text: &str) -> Vec<Reference> {
    let mut references = Vec::new();
    for (opener, terminator) in [("url(", ")"), ("@import ", ";")] {
        for (offset, _) in text.match_indices(opener) {
            let start = offset + opener.len();
            let end = text[start..].find(terminator).map_or(text.len(), |i| start + i);
            let value = text[start..end].split(" layer(").next().unwrap_or_default().trim();
            let path = value.trim_matches(['"', '\'']);
            let is_local = !path.is_empty() && !path.starts_with(['#', '/']) && !path.contains([':', '(', ' ']);
            if is_local {
                let start = start + text[start..end].find(path).unwrap_or(0);
                references.push(Reference { range: start..start + path.len(), must_exist: true, is_lazy: false });
            }
        }
    }
    references.sort_by_key(|reference| reference.range.start);
    references
}

/// Resolves `path` against the file `from`, giving a path relative to the site's root.
///
/// A directory resolves to its `index.html`. Returns `None` if the path leads above the root.
pub fn resolve(from: &str, path: &str) -> Option<String> {
    let dir = from.rsplit_once('/').map_or("", |(dir, _)| dir);
    let mut segments: Vec<&str> = dir.split('/').filter(|segment| !segment.is_empty()).collect();
    for segment in path.split('/') {
        match segment {
            "" | "." => {}
            ".." => drop(segments.pop()?),
            segment => segments.push(segment),
        }
    }
    if matches!(path.rsplit('/').next(), Some("" | "." | "..")) {
        segments.push("index.html");
    }
    Some(segments.join("/"))
}
