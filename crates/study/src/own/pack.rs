//! Packs a file into a link, as `1.` and its raw-deflated text in base64url.
//!
//! A deflate stream marks its own end. So whatever is appended to a link does no harm, and a cut is always noticed.

use base64::Engine;
use base64::alphabet::URL_SAFE;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use percent_encoding::percent_decode_str;

use super::newer_version;

const VERSION: &str = "1";
/// The length of a link that all common programs pass on whole. Google Classroom takes 2,024 characters, and Excel 2,079.
pub const LINK_SAFE: usize = 2_000;
/// The length of the longest link that is offered or opened.
pub const LINK_MAX: usize = 8_000;
/// The size in bytes at which unpacking and reading a file stop.
pub const TEXT_MAX: usize = 256_000;
const COMPRESSION_LEVEL: u8 = 9;
const BASE64: GeneralPurpose = GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));
const FILE_EXTENSION: &str = ".toml";

/// Where an attachment's text is.
#[derive(Debug, PartialEq, Eq)]
pub enum Source {
    Text(String),
    /// A file, relative to the site.
    File(String),
}

/// Packs a text. The result ends in a letter or digit, because mail programs and Markdown drop a final `-` or `_`.
pub fn pack(text: &str) -> String {
    let data = BASE64.encode(compress_to_vec(text.as_bytes(), COMPRESSION_LEVEL));
    // Only a full group of four can end so, and `AA` is then one more byte.
    let padding = if data.ends_with(['-', '_']) { "AA" } else { "" };
    format!("{VERSION}.{data}{padding}")
}

/// Removes escapes, and what wrapping and quoting a line put into it.
fn unwrapped(value: &str) -> String {
    let is_inserted = |c: char| c.is_whitespace() || matches!(c, '>' | '=' | '\\' | '\u{ad}' | '\u{200b}');
    percent_decode_str(value).decode_utf8_lossy().replace(is_inserted, "")
}

/// Decodes the base64 that `data` starts with.
fn leading_bytes(data: &str) -> Option<Vec<u8>> {
    let length = data.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(byte)).count();
    // A single character after the last group holds no byte.
    BASE64.decode(&data[..length - usize::from(length % 4 == 1)]).ok()
}

/// Reads an attachment's value. `noun` names its contents in errors.
///
/// # Errors
/// Returns sentences with the problem and its fix.
pub fn unpack(value: &str, noun: &str) -> Result<Source, String> {
    let plain = unwrapped(value);
    if plain.len() > LINK_MAX {
        return Err(too_large(noun));
    }

    let path = value.rfind(FILE_EXTENSION).map(|at| &value[..at + FILE_EXTENSION.len()]);
    let address = path.or(value.split('.').next()).unwrap_or_default();
    let is_absolute = unwrapped(address).contains(':') || address.trim_start().starts_with(['/', '\\']);
    if is_absolute {
        return Err(format!(
            "This {noun} is not on this site, so the page cannot fetch it. Download it, and open the file."
        ));
    }

    match path {
        Some(path) => Ok(Source::File(path.to_owned())),
        None => unpack_text(&plain, noun).map(Source::Text),
    }
}

/// Reverses [`pack`].
fn unpack_text(packed: &str, noun: &str) -> Result<String, String> {
    let (version, data) = packed.split_once('.').ok_or_else(|| incomplete(noun))?;
    if version != VERSION {
        return Err(if version.parse::<u32>().is_ok() { newer_version(noun) } else { incomplete(noun) });
    }

    let bytes = leading_bytes(data).ok_or_else(|| incomplete(noun))?;
    match decompress_to_vec_with_limit(&bytes, TEXT_MAX) {
        Ok(text) => String::from_utf8(text).map_err(|_| incomplete(noun)),
        Err(error) if error.status == TINFLStatus::HasMoreOutput => Err(too_large(noun)),
        Err(_) => Err(incomplete(noun)),
    }
}

fn too_large(noun: &str) -> String {
    format!("This link is too large to open. Ask the sender for the {noun} as a file.")
}

fn incomplete(noun: &str) -> String {
    format!("This link is incomplete, so its {noun} cannot be opened. Ask the sender for the whole link.")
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
        for elsewhere in [
            "https://example.org/a.toml",
            "//example.org/a.toml",
            "\t/example.org/a.toml",
            "https%3A%2F%2Fexample.org/a.toml",
        ] {
            assert!(error(elsewhere).contains("not on this site"));
        }
        assert_eq!(unpack("own/week6.toml", "story"), Ok(Source::File("own/week6.toml".to_owned())));
    }

    #[test]
    fn a_link_opens_if_all_its_data_has_arrived() {
        for text in (0..300).map(|n| format!("title = \"Week {}\"{}", n * n, char::from(n as u8))) {
            let link = pack(&text);
            assert!(link.ends_with(|c: char| c.is_ascii_alphanumeric()), "{link}");
            let appended =
                ["?ref=a:b", "%3E", "%20", "/", "%22", "%20Thanks", "x", "%E3%80%82"].map(|end| link.clone() + end);
            let wrapped = ["%20", "%0D%0A%3E%20", "%E2%80%8B"].map(|gap| format!("{}{gap}{}", &link[..9], &link[9..]));
            for damaged in appended.iter().chain(&wrapped) {
                assert_eq!(unpack(damaged, "story"), Ok(Source::Text(text.clone())), "{damaged}");
            }
        }
        assert_eq!(unpack("own/a%20b.toml%3E.", "story"), Ok(Source::File("own/a%20b.toml".to_owned())));
    }

    proptest! {
        #[test]
        fn any_text_round_trips(text in "\\PC{0,200}") {
            prop_assert!(pack(&text).ends_with(|c: char| c.is_ascii_alphanumeric()));
            prop_assert_eq!(unpack(&pack(&text), "story"), Ok(Source::Text(text)));
        }
    }
}
