//! Writes what the About page says about a build into the root element, from which `crates/platform/src/build_info.rs` reads it.

use crate::shell;
use anyhow::{Result, ensure};

/// What only the host knows. Nothing is shown for a detail that it does not give.
#[derive(Debug, Default, PartialEq)]
pub struct HostDetails {
    /// A `mailto:` or web address.
    pub contact: Option<String>,
    pub source_url: Option<String>,
}

/// Adds the revision, the date and the host's details to an HTML template.
pub fn stamp(template: &str, host: &HostDetails) -> String {
    let revision = git(&["describe", "--tags", "--always"]);
    // With the commit's date, building the same source again gives the same site, and visitors are offered no update.
    let date = git(&["log", "-1", "--format=%cs"]).or_else(today);

    let attributes =
        [("revision", &revision), ("date", &date), ("contact", &host.contact), ("source", &host.source_url)];
    let mut tag = String::from("<html ");
    for (name, value) in attributes {
        if let Some(value) = value.as_deref().filter(|value| fits_attribute(value)) {
            tag += &format!("data-{name}=\"{}\" ", html_escape::encode_double_quoted_attribute(value));
        }
    }
    template.replacen("<html ", &tag, 1)
}

/// Returns what git prints, unless the source is no checkout. An unpacked archive may lie inside another repository.
fn git(args: &[&str]) -> Option<String> {
    let root = crate::root();
    if !root.join(".git").exists() {
        return None;
    }
    shell::output(shell::command("git").args(args).current_dir(root))
}

fn today() -> Option<String> {
    shell::output(shell::command("date").args(["-u", "+%F"]))
}

/// Parses an email or web address, and returns a link's target.
pub fn parse_contact(value: &str) -> Result<String> {
    if is_web_address(value) {
        return Ok(value.to_owned());
    }

    let address = value.trim_start_matches("mailto:");
    let has_both_parts = address.split_once('@').is_some_and(|(name, host)| !name.is_empty() && host.contains('.'));
    ensure!(
        has_both_parts && fits_attribute(address) && !address.contains([':', '/']),
        "`--contact` needs an email or web address, such as `--contact help@example.org`"
    );
    Ok(format!("mailto:{address}"))
}

pub fn parse_source_url(value: &str) -> Result<String> {
    ensure!(is_web_address(value), "`--source-url` needs a web address, such as `https://example.org/faultline`");
    Ok(value.to_owned())
}

fn is_web_address(value: &str) -> bool {
    let rest = value.strip_prefix("https://").or_else(|| value.strip_prefix("http://"));
    rest.is_some_and(|rest| fits_attribute(rest) && !rest.starts_with('/'))
}

fn fits_attribute(value: &str) -> bool {
    !value.is_empty() && !value.contains(|c: char| c.is_whitespace() || "\"<>".contains(c))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_has_a_date_and_only_the_details_that_were_given() {
        let host = HostDetails { contact: Some("https://example.org/?a&b".into()), source_url: None };
        let page = stamp("<html lang=\"en\">", &host);
        assert!(page.contains(" data-date=\"20"), "{page}");
        assert!(page.ends_with(" data-contact=\"https://example.org/?a&amp;b\" lang=\"en\">"), "{page}");
    }

    #[test]
    fn a_contact_is_an_email_or_web_address() {
        for value in ["help@example.org", "mailto:help@example.org"] {
            assert_eq!(parse_contact(value).unwrap(), "mailto:help@example.org");
        }
        assert_eq!(parse_contact("https://example.org/@help").unwrap(), "https://example.org/@help");
        for value in ["", "help", "example.org/help", "Help <help@example.org>", "javascript:a@b.c", "https://"] {
            assert!(parse_contact(value).is_err(), "{value}");
        }
    }
}
