//! Gathers the style sheets: the shared ones in `static/css/`, and each lab's `labs/<lab>/style.css`.

use crate::files;
use anyhow::{Result, ensure};
use std::path::Path;

/// The directory of the shared style sheets, in the repository and in a site's sources.
pub const DIR: &str = "static/css";
/// Its subdirectory of sheets that load with a chunk. The labs' sheets join them as `<lab>.css`.
pub const CHUNKS_DIR: &str = "chunks";
/// The generated sheet that imports all of those, for unsplit builds.
pub const COMBINED_SHEET: &str = "labs.css";
/// The chunk sheet that the others override, and which therefore comes first.
const BASE_SHEET: &str = "pages.css";

/// Writes all style sheets of the repository at `root` to `out_dir`. A lab without a sheet gets an empty one.
pub fn gather(root: &Path, out_dir: &Path) -> Result<()> {
    files::recreate_dir(out_dir)?;
    files::copy_dir(&root.join(DIR), out_dir)?;
    let labs_dir = root.join("labs");
    let chunks_dir = out_dir.join(CHUNKS_DIR);
    let paths = files::list(&labs_dir)?;
    for lab in paths.iter().filter_map(|path| path.strip_suffix("/Cargo.toml")).filter(|dir| !dir.contains('/')) {
        let source = labs_dir.join(lab).join("style.css");
        let target = chunks_dir.join(format!("{lab}.css"));
        ensure!(!target.exists(), "{DIR}/{CHUNKS_DIR}/{lab}.css has the name of a lab; rename one of them");
        let sheet = if source.exists() { files::read_to_string(&source)? } else { String::new() };
        files::write(&target, sheet.replace(&format!("../../{DIR}/"), "../"))?;
    }
    let mut names = Vec::from_iter(files::list(&chunks_dir)?);
    names.sort_by_key(|name| name != BASE_SHEET);
    let imports: String = names.iter().map(|name| format!("@import \"./{CHUNKS_DIR}/{name}\";\n")).collect();
    files::write(&out_dir.join(COMBINED_SHEET), imports)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::TempDir;

    #[test]
    fn a_lab_needs_only_its_own_folder() {
        let root = TempDir::new(&[
            ("static/css/chunks/pages.css", ""),
            ("labs/new/Cargo.toml", ""),
            ("labs/new/src/lib.rs", ""),
            ("labs/new/style.css", "@import \"../../static/css/stage.css\";"),
            ("labs/plain/Cargo.toml", ""),
        ]);
        let out_dir = root.0.join("out");
        gather(&root.0, &out_dir).unwrap();
        let read = |path: &str| files::read_to_string(&out_dir.join(path)).unwrap();
        assert_eq!([read("chunks/new.css"), read("chunks/plain.css")], ["@import \"../stage.css\";", ""]);
        let imports = ["pages", "new", "plain"].map(|name| format!("@import \"./chunks/{name}.css\";\n"));
        assert_eq!(read(COMBINED_SHEET), imports.concat());

        files::write(&root.0.join("labs/pages/Cargo.toml"), "").unwrap();
        assert!(gather(&root.0, &out_dir).unwrap_err().to_string().contains("has the name of a lab"));
    }
}
