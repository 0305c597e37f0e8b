//! Computes each page's first load: what a visitor downloads before the page is interactive.
//!
//! That is the page and everything it refers to, transitively, including the content bundles that it preloads. It
//! excludes fonts, content that is prefetched when idle, dynamically imported scripts, and the web app manifest and
//! icons, which matter only for installation.

use crate::{
    build, files, licences, references,
    sizes::{self, Size},
};
use anyhow::Result;
use std::{
    collections::{BTreeMap, BTreeSet},
    path::Path,
};

/// The path prefix of the content bundles.
const CONTENT_PREFIX: &str = "assets/words-";
const INDEX_PAGE: &str = "index.html";
/// The directory of the link preview images.
pub const PREVIEWS_DIR: &str = "pictures/";
/// The directory of the web app's icons.
const ICONS_DIR: &str = "icons/";

/// The files that one page loads before it is interactive.
#[derive(Debug)]
pub struct FirstLoad {
    /// The page's path relative to the site's root: empty, or with a trailing slash.
    pub route: String,
    /// File sizes by path, including the page itself.
    pub files: BTreeMap<String, Size>,
}

impl FirstLoad {
    /// Returns the page's name for reports.
    pub fn name(&self) -> &str {
        if self.route.is_empty() { "home" } else { self.route.trim_end_matches('/') }
    }

    pub fn total(&self) -> Size {
        self.files.values().copied().sum()
    }
}

/// Returns the first load of every page, starting with the home page. `sizes` comes from [`file_sizes`].
pub fn of_all_pages(site: &Path, sizes: &BTreeMap<String, Size>) -> Result<Vec<FirstLoad>> {
    let mut routes: Vec<&str> = sizes.keys().filter_map(|path| path.strip_suffix(INDEX_PAGE)).collect();
    routes.sort();
    let load = |route: &str| {
        let mut files = sizes.clone();
        let reachable = reachable_files(site, &format!("{route}{INDEX_PAGE}"), Scope::Eager)?;
        // Fonts do not block rendering.
        files.retain(|path, _| reachable.contains(path) && !is_font(path));
        Ok(FirstLoad { route: route.to_string(), files })
    };
    routes.into_iter().map(load).collect()
}

/// Returns whether a path, relative to the site's root, is in the directory of content bundles.
pub fn is_content(path: &str) -> bool {
    path.strip_prefix(CONTENT_PREFIX).is_some_and(|rest| rest.contains('/'))
}

pub fn is_font(path: &str) -> bool {
    path.ends_with(".woff2")
}

/// Measures all files of a site, except the downloads, the licence notices and preview images, which no page loads.
pub fn file_sizes(site: &Path) -> Result<BTreeMap<String, Size>> {
    let mut files = files::list(site)?;
    files.retain(|path| {
        ![build::PACKAGES_DIR, PREVIEWS_DIR, build::SINGLE_FILE, licences::FILE_NAME]
            .iter()
            .any(|dir| path.starts_with(dir))
    });
    let sizes = sizes::measure(site, &files)?;
    Ok(files.into_iter().zip(sizes).collect())
}

/// The references that [`reachable_files`] follows.
#[derive(Clone, Copy, PartialEq)]
pub enum Scope {
    /// Only files that every visit loads.
    Eager,
    /// Lazy-loaded files too.
    IncludingLazy,
}

/// Returns `page` and all files that it refers to, transitively, except other pages.
pub fn reachable_files(site: &Path, page: &str, scope: Scope) -> Result<BTreeSet<String>> {
    let existing = files::list(site)?;
    let mut pending = vec![page.to_string()];
    let mut reachable = BTreeSet::new();
    while let Some(path) = pending.pop() {
        // A file can be queued more than once.
        if !reachable.insert(path.clone()) {
            continue;
        }
        let bytes = files::read(&site.join(&path))?;
        let text = String::from_utf8(bytes).unwrap_or_default();
        let is_in_scope = |reference: &references::Reference| scope == Scope::IncludingLazy || !reference.is_lazy;
        pending.extend(references::find(&path, &text).into_iter().filter(is_in_scope).filter_map(|reference| {
            let target = references::resolve(&path, &text[reference.range])?;
            // The loader lists every chunk file, so only those that the page itself preloads count.
            let is_chunk = path.ends_with(".js") && target.ends_with(".bin");
            let is_excluded = is_chunk
                || [".html", ".webmanifest"].iter().any(|extension| target.ends_with(extension))
                || [ICONS_DIR, PREVIEWS_DIR].iter().any(|dir| target.starts_with(dir));
            let is_new = !is_excluded && existing.contains(&target) && !reachable.contains(&target);
            is_new.then_some(target)
        }));
    }
    Ok(reachable)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::TempDir;

    #[test]
    fn an_asset_that_is_only_named_like_the_content_folder_is_not_content() {
        assert_eq!(["assets/words-1/a.bin", "assets/words-1.js"].map(is_content), [true, false]);
    }

    #[test]
    fn a_first_load_includes_only_eager_references() {
        let page = |root: &str, head: &str| {
            let content = format!(r#"data-words="{root}assets/words-1/""#);
            let icon = format!(r#"<link rel="apple-touch-icon" href="{root}icons/a.png">"#);
            let script = format!(r#"{icon}<script src="{root}assets/boot.js"></script>"#);
            format!(r#"<html {content}>{head}<link href="{root}assets/a.css">{script}<a href="{root}"></a>"#)
        };
        let preload = r#"<link rel="preload" href="../../assets/words-1/concept-a.bin" as="fetch">
            <meta property="og:image" content="../../pictures/topics-a.png">"#;
        let files = [
            ("index.html", page("./", "")),
            ("topics/a/index.html", page("../../", preload)),
            ("404.html", page("/", "")),
            ("assets/a.css", "p { background: url(./b.svg) }".into()),
            ("assets/b.svg", "<svg/>".into()),
            (
                "assets/boot.js",
                r#"import "./now.js"; if (asked) import("./later.js"); new URL("./other.css", here)"#.into(),
            ),
            ("assets/later.js", "".into()),
            ("assets/now.js", "".into()),
            ("assets/other.css", "p {}".into()),
            ("assets/words-1/concept-a.bin", "words".into()),
            ("assets/words-1/concept-b.bin", "words".into()),
            ("icons/a.png", "".into()),
            ("pictures/topics-a.png", "".into()),
        ];
        let site = TempDir::new(&files);
        let sizes = files.iter().map(|(path, _)| (path.to_string(), Size { raw: 1, gzip: 2, brotli: 3 })).collect();
        let loads = of_all_pages(&site.0, &sizes).unwrap();
        let check = |load: &FirstLoad, name: &str, expected: &[&str]| {
            assert_eq!(load.name(), name);
            assert_eq!(load.files.keys().collect::<Vec<_>>(), expected, "{name}");
            assert_eq!(load.total().gzip, 2 * expected.len() as u64);
        };
        assert_eq!(loads.len(), 2);
        let common = ["assets/a.css", "assets/b.svg", "assets/boot.js", "assets/now.js"];
        check(&loads[0], "home", &[&common[..], &["index.html"]].concat());
        let with_content = ["assets/words-1/concept-a.bin", "topics/a/index.html"];
        check(&loads[1], "topics/a", &[&common[..], &with_content].concat());
    }
}
