//! Packs a file into a link, as `1.` and its raw-deflated text in base64url.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

use super::newer_version;

const VERSION: &str = "1";
/// The length of a link that mail programs and learning platforms still pass on whole.
pub const LINK_MAX: usize = 8_000;
/// The size in bytes at which unpacking and reading a file stop.
pub const TEXT_MAX: usize = 256_000;
const COMPRESSION_LEVEL: u8 = 9;

/// Where an attachment's text is.
#[derive(Debug, PartialEq, Eq)]
pub enum Source {
    Text(String),
    /// A file, relative to the site.
    File(String),
}

pub fn pack(text: &str) -> String {
    format!("{VERSION}.{}", URL_SAFE_NO_PAD.encode(compress_to_vec(text.as_bytes(), COMPRESSION_LEVEL)))
}

/// Reads an attachment's value. `noun` names its contents in errors.
///
/// # Errors
/// Returns sentences with the problem and its fix.
pub fn unpack(value: &str, noun: &str) -> Result<Source, String> {
    let too_large = || format!("This link is too large to open. Ask the sender for the {noun} as a file.");
    let incomplete =
        || format!("This link is incomplete, so its {noun} cannot be opened. Ask the sender for the whole link.");
    if value.len() > LINK_MAX {
        return Err(too_large());
    }
    if value.contains(':') || value.contains("%3A") || value.starts_with(['/', '\\']) {
        return Err(format!(
            "This {noun} is not on this site, so the page cannot fetch it. Download it, and open the file."
        ));
    }
    if value.ends_with(".toml") {
        return Ok(Source::File(value.to_owned()));
    }
    let (version, data) = value.split_once('.').ok_or_else(incomplete)?;
    if version != VERSION {
        return Err(if version.parse::<u32>().is_ok() { newer_version(noun) } else { incomplete() });
    }
    // Mail programs and chats often take the punctuation after a link for a part of it.
    let data = data.trim_end_matches(['.', ',', ';', ')', ']', '>', '!', '=']);
    let bytes = URL_SAFE_NO_PAD.decode(data).map_err(|_| incomplete())?;
    match decompress_to_vec_with_limit(&bytes, TEXT_MAX) {
        Ok(text) => String::from_utf8(text).map(Source::Text).map_err(|_| incomplete()),
        Err(error) if error.status == TINFLStatus::HasMoreOutput => Err(too_large()),
        Err(_) => Err(incomplete()),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn error(value: &str) -> String {
        unpack(value, "story").expect_err(value)
    }

    #[test]
    fn a_link_that_is_cut_off_anywhere_is_reported() {
        let link = pack("say = \"Ben gets the old 1, although Ana’s 2 is already saved.\"");
        for end in 0..link.len() {
            assert!(error(&link[..end]).starts_with("This link is incomplete"), "{}", &link[..end]);
        }
        assert!(unpack(&format!("{link})."), "story").is_ok());
    }

    #[test]
    fn what_is_too_large_or_elsewhere_is_not_read() {
        assert!(error(&pack(&" ".repeat(TEXT_MAX + 1))).contains("too large"));
        assert!(error(&format!("1.{}", "A".repeat(LINK_MAX))).contains("too large"));
        assert!(error("2.AAAA").contains("newer version"));
        for elsewhere in ["https://example.org/a.toml", "//example.org/a.toml", "https%3A%2F%2Fexample.org/a.toml"] {
            assert!(error(elsewhere).contains("not on this site"));
        }
        assert_eq!(unpack("own/week6.toml", "story"), Ok(Source::File("own/week6.toml".to_owned())));
    }

    proptest! {
        #[test]
        fn any_text_round_trips(text in "\\PC{0,200}") {
            prop_assert_eq!(unpack(&pack(&text), "story"), Ok(Source::Text(text)));
        }
    }
}
