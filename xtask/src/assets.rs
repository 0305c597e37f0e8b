//! Gives the site's assets content-hashed file names, and rewrites the references to them.
//!
//! A file's contents include the hashed names of the files it refers to, so files are hashed in dependency order,
//! leaves first. Only files reachable from the template are published. The contents behind a hashed name never change,
//! so hosts and browsers can cache them indefinitely, and the same sources always give the same names.
//!
//! There are two exceptions. The files of the wasm bundle refer to each other, so they keep their names inside a
//! directory named after their combined hash. Files in `static/root/` keep their names and go to the site's root,
//! because they are looked up by a well-known URL.

use crate::{files, references, wasm};
use anyhow::{Context, Result, bail};
use sha2::{Digest, Sha256};
use std::{collections::BTreeMap, path::Path};

/// The directory of hashed files, relative to the site's root.
const ASSETS_DIR: &str = "assets";
/// The source directory of files that keep their names.
const ROOT_FILES_DIR: &str = "static/root/";
/// The source directory of the LMS packages' player, of which the site has only what it imports.
const LMS_PLAYER_DIR: &str = "static/course/";
const TEMPLATE: &str = "index.html";
/// The template attribute that receives the size of the main module.
const WASM_SIZE_PLACEHOLDER: &str = "data-wasm-bytes=\"0\"";

/// File contents by source path.
type Sources = BTreeMap<String, Vec<u8>>;

/// A site's hashed assets and template, before prerendering.
#[derive(Debug, Default)]
pub struct HashedSite {
    /// The HTML template, with its references rewritten.
    pub template: String,
    /// The wasm bundle's directory, relative to the site's root and with a trailing slash.
    pub bundle_dir: String,
    /// File contents by published path.
    pub files: BTreeMap<String, Vec<u8>>,
    /// Source paths that were omitted because nothing refers to them.
    pub unreferenced: Vec<String>,
}

/// Hashes the sources in `dir`.
///
/// # Errors
/// Fails on an unreadable file, a style sheet's reference to a missing file, or a cycle of references.
pub fn hash_dir(dir: &Path) -> Result<HashedSite> {
    let read = |path: String| files::read(&dir.join(&path)).map(|bytes| (path, bytes));
    hash_sources(&files::list(dir)?.into_iter().map(read).collect::<Result<Sources>>()?)
}

impl HashedSite {
    /// Writes the assets, but not the template, to `dir`.
    pub fn write_files(&self, dir: &Path) -> Result<()> {
        self.files.iter().try_for_each(|(path, bytes)| files::write(&dir.join(path), bytes))
    }
}

fn hash_sources(sources: &Sources) -> Result<HashedSite> {
    let mut hasher = AssetHasher { sources, names: BTreeMap::new(), in_progress: Vec::new(), files: BTreeMap::new() };
    let template = String::from_utf8(hasher.rewrite_references(TEMPLATE)?).context("the template is not UTF-8")?;
    let template = with_wasm_size(&template, sources);
    let AssetHasher { names, mut files, .. } = hasher;
    let mut unreferenced = Vec::new();
    for (path, bytes) in sources {
        if let Some(name) = path.strip_prefix(ROOT_FILES_DIR) {
            files.insert(name.to_string(), bytes.clone());
        } else if !names.contains_key(path) && path != TEMPLATE && !path.starts_with(LMS_PLAYER_DIR) {
            unreferenced.push(path.clone());
        }
    }
    let bundle_dir = names.get(wasm::GLUE).and_then(|name| Some(name.rsplit_once('/')?.0));
    let bundle_dir = bundle_dir.map(|dir| format!("{ASSETS_DIR}/{dir}/")).unwrap_or_default();
    Ok(HashedSite { template, bundle_dir, files, unreferenced })
}

/// Fills in the main module's file size, which the progress bar needs. A host that compresses it reports another.
fn with_wasm_size(template: &str, sources: &Sources) -> String {
    let bytes = sources.get(wasm::PACKED_MAIN_MODULE).or(sources.get(wasm::MAIN_MODULE)).map_or(0, Vec::len);
    template.replace(WASM_SIZE_PLACEHOLDER, &format!("data-wasm-bytes=\"{bytes}\""))
}

/// The state of a depth-first traversal that hashes each file after its dependencies.
struct AssetHasher<'a> {
    sources: &'a Sources,
    /// Hashed names by source path.
    names: BTreeMap<String, String>,
    /// The stack of files being hashed, for cycle detection.
    in_progress: Vec<String>,
    files: BTreeMap<String, Vec<u8>>,
}

impl AssetHasher<'_> {
    /// Returns a source's name within the assets directory, hashing it first if necessary.
    fn final_name(&mut self, path: &str) -> Result<String> {
        if let Some(name) = self.names.get(path) {
            return Ok(name.clone());
        }
        if path.starts_with(wasm::BUNDLE_DIR) {
            self.hash_bundle();
            return self.names.get(path).cloned().with_context(|| format!("{path} not found"));
        }
        if self.in_progress.iter().any(|pending| pending == path) {
            bail!("cannot hash {}: their references form a cycle", self.in_progress.join(" and "));
        }
        self.in_progress.push(path.to_string());
        let bytes = self.rewrite_references(path)?;
        self.in_progress.pop();
        let name = hashed_name(path, &bytes);
        self.names.insert(path.to_string(), name.clone());
        self.files.insert(format!("{ASSETS_DIR}/{name}"), bytes);
        Ok(name)
    }

    /// Names the wasm bundle's directory after the hash of all its files.
    fn hash_bundle(&mut self) {
        let is_in_bundle = |(path, _): &(&String, &Vec<u8>)| path.starts_with(wasm::BUNDLE_DIR);
        let hash_input: Vec<u8> = self
            .sources
            .iter()
            .filter(is_in_bundle)
            .flat_map(|(path, bytes)| [path.as_bytes(), bytes])
            .flatten()
            .copied()
            .collect();
        let dir = format!("program-{}", short_hash(&hash_input));
        for (path, bytes) in self.sources.iter().filter(is_in_bundle) {
            let name = format!("{dir}/{}", &path[wasm::BUNDLE_DIR.len()..]);
            self.files.insert(format!("{ASSETS_DIR}/{name}"), bytes.clone());
            self.names.insert(path.clone(), name);
        }
    }

    /// Returns a source's contents with every reference replaced by a hashed name.
    fn rewrite_references(&mut self, path: &str) -> Result<Vec<u8>> {
        let bytes = self.sources.get(path).with_context(|| format!("{path} not found"))?;
        let Ok(text) = std::str::from_utf8(bytes) else {
            return Ok(bytes.clone());
        };
        let mut result = String::new();
        let mut copied = 0;
        for reference in references::find(path, text) {
            let target = references::resolve(path, &text[reference.range.clone()]);
            let Some(target) = target.filter(|target| self.sources.contains_key(target)) else {
                reference.check_missing(path, text)?;
                continue;
            };
            if target == path || target.starts_with(ROOT_FILES_DIR) {
                continue;
            }
            let prefix = if path == TEMPLATE { "./assets/" } else { "./" };
            let name = self.final_name(&target)?;
            result += &text[copied..reference.range.start];
            result += prefix;
            result += &name;
            copied = reference.range.end;
        }
        result += &text[copied..];
        Ok(result.into_bytes())
    }
}

/// Turns `static/css/app.css` into `app-0123456789abcdef.css`.
fn hashed_name(path: &str, bytes: &[u8]) -> String {
    let name = files::file_name(path);
    let (stem, extension) = name.rsplit_once('.').unwrap_or((name, "bin"));
    format!("{stem}-{}.{extension}", short_hash(bytes))
}

/// Returns the first eight bytes of the SHA-256 digest in hexadecimal.
pub fn short_hash(bytes: &[u8]) -> String {
    Sha256::digest(bytes)[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sources(files: &[(&str, &str)]) -> Sources {
        files.iter().map(|(path, text)| (path.to_string(), text.as_bytes().to_vec())).collect()
    }

    /// Renders the hashed site as text, with each hash replaced by `#`.
    fn render(files: &[(&str, &str)]) -> String {
        let site = hash_sources(&sources(files)).unwrap();
        let mut text = format!("{}\n", site.template);
        for (path, bytes) in &site.files {
            text += &format!("{path}: {}\n", String::from_utf8_lossy(bytes));
        }
        for path in site.files.keys() {
            if let Some(dash) = path.find('-') {
                text = text.replace(&path[dash + 1..dash + 17], "#");
            }
        }
        text
    }

    #[test]
    fn rewrites_references_in_html_css_and_scripts() {
        let files = [
            (
                "index.html",
                r#"<link href="./static/css/a.css"><script src="./static/boot.js" data-js="./program/faultline.js" data-wasm-bytes="0">"#,
            ),
            (
                "static/css/a.css",
                "@import './more.css' layer(base); p { background: url(\"../dot.svg\") url(#mask) url(data:x) }",
            ),
            ("static/css/more.css", "b { src: url(../dot.svg) }"),
            ("static/dot.svg", "<svg/>"),
            ("static/boot.js", "a(\"b\").c(\"1\");import \"./more.js\"; // it's './boot.js' itself"),
            ("static/more.js", "x = 'no.such';"),
            ("program/faultline.js", "import './parts.js'; new URL('faultline_bg.wasm', import.meta.url)"),
            ("program/faultline_bg.wasm", "wasm"),
            ("program/parts.js", "import './faultline.js'"),
        ];
        assert_eq!(
            render(&files),
            r##"<link href="./assets/a-#.css"><script src="./assets/boot-#.js" data-js="./assets/program-#/faultline.js" data-wasm-bytes="4">
assets/a-#.css: @import './more-#.css' layer(base); p { background: url("./dot-#.svg") url(#mask) url(data:x) }
assets/boot-#.js: a("b").c("1");import "./more-#.js"; // it's './boot.js' itself
assets/dot-#.svg: <svg/>
assets/more-#.css: b { src: url(./dot-#.svg) }
assets/more-#.js: x = 'no.such';
assets/program-#/faultline.js: import './parts.js'; new URL('faultline_bg.wasm', import.meta.url)
assets/program-#/faultline_bg.wasm: wasm
assets/program-#/parts.js: import './faultline.js'
"##
        );
    }

    #[test]
    fn a_hash_changes_with_the_file_and_its_dependencies() {
        let names = |svg: &str, other: &str| -> Vec<String> {
            let files = [
                ("index.html", r#"<link href="./a.css"><link href="./b.css">"#),
                ("a.css", "url(dot.svg)"),
                ("b.css", other),
                ("dot.svg", svg),
            ];
            let site = hash_sources(&sources(&files)).unwrap();
            site.files.into_keys().collect()
        };
        let (old, new) = (names("<svg/>", "p{}"), names("<svg />", "p{}"));
        assert_ne!(old[0], new[0], "a.css refers to dot.svg");
        assert_eq!(old[1], new[1], "b.css does not");
        assert_ne!(old[2], new[2]);
        assert_eq!(old, names("<svg/>", "p{}"));
    }

    #[test]
    fn omits_unreferenced_files_and_keeps_root_file_names() {
        let files = [("index.html", "<p>"), ("static/old.svg", "<svg/>"), ("static/root/robots.txt", "User-agent: *")];
        let site = hash_sources(&sources(&files)).unwrap();
        assert_eq!(site.unreferenced, ["static/old.svg"]);
        assert_eq!(site.files.into_keys().collect::<Vec<_>>(), ["robots.txt"]);
    }

    #[test]
    fn reports_missing_files_and_cycles() {
        let check = |files: &[(&str, &str)], expected: &str| {
            let error = hash_sources(&sources(files)).expect_err(expected).to_string();
            assert!(error.contains(expected), "{error}");
        };
        let page = ("index.html", r#"<link href="./a.css">"#);
        check(&[page, ("a.css", "p{}\nq{src:url(dot.svg)}")], "a.css:2: `dot.svg` not found");
        check(&[page, ("a.css", "@import 'b.css';"), ("b.css", "@import 'a.css';")], "cycle");
    }
}
