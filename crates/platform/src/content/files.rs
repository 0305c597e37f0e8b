//! The encoded text bundles and exercises, for builds that do not fetch them.
//!
//! The installed command and Trunk's build embed these files. Tests, the prerenderer and `cargo run` compile the
//! checkout's `content/` at run time, so that rewording a sentence recompiles no code.

/// A file's name and contents.
pub type TextFile = (&'static str, &'static [u8]);

/// Whether pages have to fetch the files.
const ARE_FETCHED: bool = cfg!(all(target_arch = "wasm32", not(feature = "texts")));

/// Returns the contents of a file, unless it has to be fetched.
pub fn local_file(name: &str) -> Option<&'static [u8]> {
    if ARE_FETCHED {
        return None;
    }
    text_files().iter().find(|(other, _)| *other == name).map(|(_, bytes)| *bytes)
}

/// Returns the embedded files.
#[cfg(embedded_content)]
pub fn text_files() -> &'static [TextFile] {
    include!(concat!(env!("OUT_DIR"), "/text_files.rs"))
}

/// Returns no files, because pages fetch them.
#[cfg(all(not(embedded_content), target_arch = "wasm32"))]
pub fn text_files() -> &'static [TextFile] {
    &[]
}

/// Returns the files, which the first call compiles from the checkout.
///
/// # Panics
/// Panics with the errors in the content, if it has any.
#[cfg(all(not(embedded_content), not(target_arch = "wasm32")))]
pub fn text_files() -> &'static [TextFile] {
    static FILES: std::sync::OnceLock<Vec<TextFile>> = std::sync::OnceLock::new();
    FILES.get_or_init(|| {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../content");
        let content = faultline_content::load(folder.as_ref()).map_err(faultline_content::error_lines);
        let content = content.unwrap_or_else(|errors| panic!("{errors}"));
        let files = faultline_content::text_files(&content);
        files.into_iter().map(|(name, bytes)| (&*name.leak(), &*bytes.leak())).collect()
    })
}
