//! Verifies a built site: every page is well-formed, obeys the Content Security Policy (CSP) and has no broken links.
//!
//! Without this check, visitors would be the first to notice a bad template. Browsers block inline scripts and styles
//! silently, and a URL that works at the root of a host can break in a subdirectory.

use crate::{build::SINGLE_FILE, files, references::resolve};
use anyhow::{Result, bail};
use faultline_strict_html::{self as html, Element};
use std::path::Path;

/// Pages that are served for any URL, and so cannot use URLs relative to their own location.
const FALLBACK_PAGES: [&str; 2] = ["404.html", "shell.html"];
const MAX_REPORTED_ERRORS: usize = 20;

/// Checks every page below `site`, except the single-file build, and fails with a list of errors.
///
/// `base_path` is the prefix of the absolute URLs in [`FALLBACK_PAGES`]. `omitted` names top-level files and
/// directories that this build leaves out but that pages may still link to.
pub fn verify(site: &Path, base_path: &str, omitted: &[&str]) -> Result<()> {
    let files = files::list(site)?;
    let is_omitted = |path: &str| omitted.iter().any(|name| path.split('/').next() == Some(name));
    let exists = |path: &str| files.contains(path) || is_omitted(path);
    let mut errors = Vec::new();
    for page in files.iter().filter(|path| path.ends_with(".html") && *path != SINGLE_FILE) {
        let text = files::read_to_string(&site.join(page))?;
        let new_errors = page_errors(page, &text, base_path, &exists);
        errors.extend(new_errors.into_iter().map(|(line, error)| format!("{page}:{line}: {error}")));
    }
    if errors.is_empty() {
        return Ok(());
    }
    let unreported = errors.len().saturating_sub(MAX_REPORTED_ERRORS);
    errors.truncate(MAX_REPORTED_ERRORS);
    if unreported > 0 {
        errors.push(format!("and {unreported} more"));
    }
    bail!("site verification failed:\n  {}", errors.join("\n  "))
}

/// Returns one page's errors with their line numbers.
fn page_errors(page: &str, text: &str, base_path: &str, exists: &dyn Fn(&str) -> bool) -> Vec<(usize, String)> {
    let tags = match html::parse(text) {
        Ok(tags) => tags,
        Err(error) => return vec![(1, format!("malformed HTML: {error}"))],
    };
    let is_csp = |tag: &Element| tag.get("http-equiv") == Some("Content-Security-Policy");
    let mut errors = Vec::new();
    if !tags.iter().any(is_csp) {
        errors.push((1, "missing Content-Security-Policy: copy it from the template".to_string()));
    }
    for tag in &tags {
        let new_errors = csp_violations(tag).into_iter().chain(url_attributes(tag).filter_map(|(attribute, url)| {
            let error = url_error(page, url, &tag.name, base_path, exists)?;
            Some(format!("{attribute}=\"{url}\" {error}"))
        }));
        errors.extend(new_errors.map(|error| (tag.line, error)));
    }
    errors
}

/// Reports the inline scripts and styles that the CSP would block.
fn csp_violations(tag: &Element) -> Vec<String> {
    let mut errors = Vec::new();
    let is_data = matches!(tag.get("type"), Some("application/json" | "application/ld+json"));
    let is_inline = tag.get("src").is_none() || !tag.text.trim().is_empty();
    if tag.name == "script" && !is_data && is_inline {
        errors.push("the CSP blocks this inline script: move it to a file in static/".to_string());
    }
    if tag.name == "style" {
        errors.push("the CSP blocks this inline style sheet: move it to static/css/".to_string());
    }
    for (name, _) in &tag.attributes {
        if *name == "style" {
            errors.push(format!("the CSP blocks the style attribute on <{}>: use a class", tag.name));
        } else if name.starts_with("on") {
            errors.push(format!("the CSP blocks {name} on <{}>: add the listener in code", tag.name));
        }
    }
    errors
}

/// Returns the names and values of a tag's URL attributes.
fn url_attributes(tag: &Element) -> impl Iterator<Item = (&str, &str)> {
    const ATTRIBUTES: &[&str] = &["href", "src", "data-js", "data-wasm", "poster", "xlink:href"];
    // An alternate link (oEmbed discovery) is for other sites. The page never fetches it.
    let is_metadata = tag.name == "link" && tag.get("rel") == Some("alternate");
    let attributes = tag.attributes.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    attributes.filter(move |(name, _)| ATTRIBUTES.contains(name) && !is_metadata)
}

/// Describes what is wrong with a URL, if anything.
fn url_error(page: &str, url: &str, tag: &str, base_path: &str, exists: &dyn Fn(&str) -> bool) -> Option<String> {
    let has_scheme = url.split(['/', '?', '#']).next().is_some_and(|first| first.contains(':'));
    if has_scheme || url.starts_with("//") {
        let is_hyperlink = tag == "a" && !url.starts_with("javascript:");
        let is_allowed = is_hyperlink || url.starts_with("data:");
        return (!is_allowed).then(|| "is external, so the CSP blocks it".into());
    }

    let path = url.split(['?', '#']).next().unwrap_or(url);
    if path.is_empty() {
        return None; // a link within the page
    }

    match target_file(page, path, base_path) {
        Err(error) => Some(error),
        Ok(file) if exists(&file) => None,
        Ok(file) if exists(&format!("{file}/index.html")) => Some("needs a trailing slash".into()),
        Ok(file) => Some(format!("is broken: the site has no {file}")),
    }
}

/// Returns the file that a URL's path names on `page`, relative to the site's root, or what is wrong with the path.
fn target_file(page: &str, path: &str, base_path: &str) -> Result<String, String> {
    let is_absolute = path.starts_with('/');
    let is_fallback = FALLBACK_PAGES.contains(&page);

    let file = match (is_absolute, is_fallback) {
        (false, false) => resolve(page, path),
        // A fallback page does not know its depth, so it tries the same file in each parent directory.
        (false, true) => Some(path.replace("../", "").replace("./", "")),
        (true, false) => return Err("is absolute, so it breaks when the site is in a subdirectory".into()),
        (true, true) => match path.strip_prefix(base_path) {
            Some(path) => resolve("", path),
            None => return Err(format!("does not start with the base path {base_path}")),
        },
    };
    file.ok_or_else(|| "leads above the site's root".into())
}

#[cfg(test)]
mod tests {
    use super::*;

    const CSP_TAG: &str = "<meta http-equiv=\"Content-Security-Policy\">";

    fn check(page: &str, body: &str, expected: &[&str]) {
        let files = ["index.html", "404.html", "cards/index.html", "cards/mixed/index.html", "assets/app-1.css"];
        let errors = page_errors(page, &format!("{CSP_TAG}{body}"), "/base/", &|path| files.contains(&path));
        let errors: Vec<&str> = errors.iter().map(|(_, error)| error.as_str()).collect();
        assert_eq!(errors.len(), expected.len(), "{body}: {errors:?}");
        for (error, message) in errors.iter().zip(expected) {
            assert!(error.contains(message), "{body}: {error}");
        }
    }

    #[test]
    fn rejects_malformed_html() {
        check("index.html", "<p>", &["<p> is never closed"]);
    }

    #[test]
    fn rejects_inline_scripts_and_styles() {
        check("index.html", "<script>go()</script>", &["inline script"]);
        check("index.html", "<script src=\"assets/app-1.css\">go()</script>", &["inline script"]);
        check("index.html", "<script type=\"application/json\">{}</script>", &[]);
        check("index.html", "<style>p{}</style>", &["inline style sheet"]);
        check("index.html", "<p style=\"color:red\"></p>", &["style attribute on <p>"]);
        check("index.html", "<p onclick=\"go()\"></p>", &["onclick on <p>"]);
    }

    #[test]
    fn rejects_a_page_without_a_csp() {
        let errors = page_errors("index.html", "\n<p></p>", "/", &|_| true);
        assert_eq!(errors.len(), 1);
        assert!(errors[0].1.contains("Content-Security-Policy"));
    }

    #[test]
    fn urls_must_resolve_to_a_file() {
        check(
            "cards/index.html",
            "<a href=\"../\"></a><a href=\"mixed/?x=1#y\"></a><a href=\"#here\"></a><a href=\"?q=/x\"></a>",
            &[],
        );
        check("cards/index.html", "<link href=\"../assets/app-1.css\">", &[]);
        check("cards/index.html", "<link href=\"./assets/app-1.css\">", &["no cards/assets/app-1.css"]);
        check("cards/index.html", "<a href=\"mixed\"></a>", &["needs a trailing slash"]);
        check("index.html", "<a href=\"../other/\"></a>", &["leads above the site's root"]);
        check("index.html", "<a href=\"/cards/\"></a>", &["is absolute"]);
        check("index.html", "<script data-wasm=\"./a.wasm\" src=\"assets/app-1.css\"></script>", &["no a.wasm"]);
    }

    #[test]
    fn only_fallback_pages_use_absolute_urls_under_the_base_path() {
        check("404.html", "<a href=\"/base/cards/\"></a>", &[]);
        check("404.html", "<a href=\"/cards/\"></a>", &["base path /base/"]);
        check("404.html", "<script src=\"./../../assets/app-1.css\"></script>", &[]);
        check("404.html", "<script src=\"./../lost.js\"></script>", &["no lost.js"]);
    }

    #[test]
    fn alternate_links_may_be_external() {
        check("index.html", "<link rel=\"alternate\" href=\"https://example.org/oembed/cap.json\">", &[]);
        check(
            "index.html",
            "<link rel=\"stylesheet\" href=\"https://example.org/a.css\">",
            &["href=\"https://example.org/a.css\" is external, so the CSP blocks it"],
        );
    }

    #[test]
    fn external_urls_may_be_linked_but_not_loaded() {
        check("index.html", "<a href=\"https://example.org/\"></a><img src=\"data:image/png;base64,\">", &[]);
        check("index.html", "<script src=\"https://example.org/x.js\"></script>", &["is external"]);
        check("index.html", "<img src=\"//example.org/x.png\">", &["is external"]);
        check("index.html", "<a href=\"javascript:go()\"></a>", &["is external"]);
    }
}
