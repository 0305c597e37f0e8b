//! Undoes what mail programs, link scanners and newsletters do to a link.
//!
//! ```text
//! exam/?seed=1&amp;n=5                 exam/?seed=1&n=5
//! labs/cap/%23story%3D1.bZDB           labs/cap/#story=1.bZDB
//! labs/cap/#story=1.bZDB?utm_id=7      labs/cap/#story=1.bZDB&utm_id=7
//! ```
//!
//! Damage within an attachment's value is left to the code that unpacks it.

use percent_encoding::percent_decode_str;

use super::attachment::KEYS;
use super::query::is_tracking;

const ESCAPED_AMPERSANDS: [&str; 5] = ["&amp;", "&amp%3B", "&amp%3b", "&#38;", "&#038;"];
const NUMBER_SIGNS: [&str; 3] = ["#", "%23", "%2523"];

/// Repairs a URL, or its end from the path on. An intact one is unchanged.
pub fn repair(url: &str) -> String {
    let mut url = with_plain_fragment(url).unwrap_or_else(|| url.to_owned());
    while let Some(escaped) = ESCAPED_AMPERSANDS.iter().find(|escaped| url.contains(**escaped)) {
        url = url.replace(escaped, "&");
    }
    let mut pieces = url.split('?');
    let mut repaired = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let is_appended = is_tracking(piece) && repaired.contains('=');
        repaired.extend([if is_appended { "&" } else { "?" }, piece]);
    }
    repaired
}

/// Returns the URL with the start of its attachments restored, or `None` if it has none.
fn with_plain_fragment(url: &str) -> Option<String> {
    url.match_indices(['#', '%']).find_map(|(at, _)| {
        let (page, rest) = url.split_at(at);
        let fragment = NUMBER_SIGNS.iter().find_map(|sign| rest.strip_prefix(sign))?;
        let decoded = decode(&decode(fragment));
        let (key, value) = decoded.split_once('=').unwrap_or((&decoded, ""));
        let key = key.replace([' ', '>', '!'], "").to_ascii_lowercase();
        // A search for "#story" is no attachment.
        let is_attachment = KEYS.contains(&key.as_str()) && (rest.starts_with('#') || value.contains('.'));
        // If the equals sign is intact, any escapes after it belong to a file's name.
        let value = fragment.strip_prefix(&format!("{key}=")).unwrap_or(value);
        is_attachment.then(|| format!("{page}#{key}={value}"))
    })
}

fn decode(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn damage_is_undone() {
        for (damaged, expected) in [
            ("/labs/cap/#story%3D1.a", "/labs/cap/#story=1.a"),
            ("/labs/cap/%23story=1.a", "/labs/cap/#story=1.a"),
            ("/labs/cap/%2523story%253down%252Fa.toml", "/labs/cap/#story=own/a.toml"),
            ("/labs/cap/#Sto%20ry=1.a", "/labs/cap/#story=1.a"),
            ("/labs/cap/#story", "/labs/cap/#story="),
            ("/quiz/?upto=1%23course=1.a", "/quiz/?upto=1#course=1.a"),
            ("/exam/?n=5#deck%3D1.a%26deck%3D1.b", "/exam/?n=5#deck=1.a&deck=1.b"),
            ("/exam/?n=5&amp;amp;seed=1&#038;x=2#deck=1.a&amp;deck=1.b", "/exam/?n=5&seed=1&x=2#deck=1.a&deck=1.b"),
            ("/exam/?n=5?utm_id=7", "/exam/?n=5&utm_id=7"),
            ("/course/#course=a.toml?utm_id=7", "/course/#course=a.toml&utm_id=7"),
        ] {
            assert_eq!(repair(damaged), expected);
        }
    }

    #[test]
    fn an_intact_link_is_unchanged() {
        for url in [
            "/labs/availability/?down=app%231&d=a+99%25#main",
            "/search/?q=why?+%23story",
            "/course/?utm_id=7#course=own/q%26a.toml",
            "/faultline.html#/course/?course=1.a",
            "/faultline.html#/deck/",
        ] {
            assert_eq!(repair(url), url);
        }
    }

    proptest! {
        #[test]
        fn no_link_panics(url in "(%|23|#|story|=|&amp;|\\?|utm_|\\PC){0,20}") {
            repair(&url);
        }
    }
}
