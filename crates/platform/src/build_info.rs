//! What the build recorded about this copy of the site, in attributes of every page's root element.
//!
//! They are not compiled in, because the app would then be recompiled for every commit and every host.

use std::sync::OnceLock;

use super::browser;

/// The root element's start tag, where there is no document to ask.
static PRERENDERED_ROOT: OnceLock<String> = OnceLock::new();

/// The facts that differ between builds of the same source.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct BuildInfo {
    /// Git's description of the commit, such as a tag.
    pub revision: Option<String>,
    /// As `2027-01-31`.
    pub date: Option<String>,
    /// A `mailto:` or web address.
    pub contact: Option<String>,
    pub source_url: Option<String>,
}

impl BuildInfo {
    pub fn current() -> BuildInfo {
        // The first condition keeps the table of HTML entities out of the wasm.
        if !browser::IS_BROWSER
            && let Some(tag) = PRERENDERED_ROOT.get()
        {
            return BuildInfo::from_start_tag(tag);
        }
        BuildInfo::from_attributes(browser::root_attribute)
    }

    /// Makes prerendered pages describe the build whose HTML template this is.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn prerender_with(template: &str) {
        let tag = template.lines().find(|line| line.starts_with("<html ")).unwrap_or_default();
        PRERENDERED_ROOT.get_or_init(|| tag.to_owned());
    }

    fn from_start_tag(tag: &str) -> BuildInfo {
        BuildInfo::from_attributes(|name| {
            let (_, rest) = tag.split_once(&format!(" {name}=\""))?;
            let (value, _) = rest.split_once('"')?;
            Some(html_escape::decode_html_entities(value).into_owned())
        })
    }

    fn from_attributes(attribute: impl Fn(&str) -> Option<String>) -> BuildInfo {
        BuildInfo {
            revision: attribute("data-revision"),
            date: attribute("data-date"),
            contact: attribute("data-contact"),
            source_url: attribute("data-source"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_only_what_the_build_has_written() {
        let tag = r#"<html data-date="2027-01-31" data-source="https://example.org/?a=1&amp;b=2" lang="en">"#;
        let date = Some("2027-01-31".to_owned());
        let source_url = Some("https://example.org/?a=1&b=2".to_owned());
        assert_eq!(BuildInfo::from_start_tag(tag), BuildInfo { date, source_url, ..BuildInfo::default() });
    }
}
