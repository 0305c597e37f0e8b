//! Parser and writer for the inline Markdown subset used in user decks.
//!
//! ```text
//! *emphasis*  **strong**  `code`  [text](https://example.org/)  \*
//! ```
//!
//! Code may also stand between two fences of three backticks.
//!
//! Parsing never fails: anything unrecognised is literal text, HTML in particular. So are asterisks inside words, paths
//! and products, and backslashes that do not escape a markup character. URLs are shown as text rather than links,
//! because their targets have not been vetted.

use faultline_platform::content::Inline;

/// Maximum nesting depth of emphasis.
const DEPTH_MAX: usize = 4;
const FENCE: &str = "```";

/// Parses inline Markdown.
pub fn parse(text: &str) -> Vec<Inline> {
    parse_nested(&super::printable(text), DEPTH_MAX)
}

fn parse_nested(text: &str, depth: usize) -> Vec<Inline> {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some(c) = rest.chars().next() {
        let found = match c {
            '\\' => escape_sequence(rest),
            '`' => code(rest),
            '*' if depth > 0 && can_open_emphasis(&text[..text.len() - rest.len()]) => emphasis(rest, depth - 1),
            '[' => link(rest),
            _ => None,
        };
        let (part, length) = found.unwrap_or_else(|| {
            let plain = rest[c.len_utf8()..].find(['\\', '`', '*', '[']);
            let length = plain.map_or(rest.len(), |at| at + c.len_utf8());
            (Inline::Text(rest[..length].to_owned()), length)
        });
        push(&mut parts, part);
        rest = &rest[length..];
    }
    parts
}

/// Returns whether `c` is a markup character, which a backslash escapes.
pub fn is_markup(c: &char) -> bool {
    matches!(c, '\\' | '`' | '*' | '[')
}

/// Returns whether emphasis can start after `before`, which rules out words, paths and products.
fn can_open_emphasis(before: &str) -> bool {
    before.chars().next_back().is_none_or(|c| matches!(c, ' ' | '\n' | '(' | '"' | '“' | '‘' | '\'' | '—' | '–'))
}

fn push(parts: &mut Vec<Inline>, part: Inline) {
    match (parts.last_mut(), part) {
        (Some(Inline::Text(before)), Inline::Text(text)) => before.push_str(&text),
        (_, part) => parts.push(part),
    }
}

/// A parsed element and its length in bytes, or `None` if there is no match.
type Parsed = Option<(Inline, usize)>;

fn escape_sequence(rest: &str) -> Parsed {
    let c = rest[1..].chars().next().filter(is_markup)?;
    Some((Inline::Text(c.to_string()), 2))
}

fn code(rest: &str) -> Parsed {
    if let Some(fenced) = rest.strip_prefix(FENCE) {
        return fenced_code(fenced).or_else(|| Some((Inline::Text(FENCE.to_owned()), FENCE.len())));
    }
    let length = rest[1..].find('`').filter(|length| *length > 0)?;
    Some((Inline::Code(rest[1..=length].to_owned()), length + 2))
}

/// Parses what follows an opening fence. A word on the fence's own line names the language.
fn fenced_code(fenced: &str) -> Parsed {
    let (block, _) = fenced.split_once(FENCE)?;
    let is_language = |line: &str| line.chars().all(|c| c.is_ascii_alphanumeric() || "+#".contains(c));
    let below = block.split_once('\n').filter(|(first, below)| is_language(first) && !below.is_empty());
    let code = below.map_or(block, |(_, below)| below).trim_matches('\n');
    (!code.is_empty()).then(|| (Inline::Code(code.to_owned()), block.len() + 2 * FENCE.len()))
}

fn emphasis(rest: &str, depth: usize) -> Parsed {
    let delimiter = if rest.starts_with("**") { "**" } else { "*" };
    let inner = &rest[delimiter.len()..];
    let length = find_closing(inner, delimiter)?;
    let text = &inner[..length];
    // An asterisk between spaces is a multiplication sign.
    let is_in_word = inner[length + delimiter.len()..].starts_with(|c: char| c.is_ascii_alphanumeric());
    if text.is_empty() || text.starts_with(' ') || text.ends_with(' ') || is_in_word {
        return None;
    }
    let parts = parse_nested(text, depth);
    let part = if delimiter == "*" { Inline::Emphasis(parts) } else { Inline::Strong(parts) };
    Some((part, length + 2 * delimiter.len()))
}

/// Finds the closing delimiter, skipping code spans and escapes. `*` does not match `**`.
fn find_closing(text: &str, delimiter: &str) -> Option<usize> {
    let bytes = text.as_bytes();
    let mut at = 0;
    while at < bytes.len() {
        match bytes[at] {
            b'\\' => at += 2,
            b'`' => at += code(&text[at..]).map_or(1, |(_, length)| length),
            b'*' => {
                let n = bytes[at..].iter().take_while(|byte| **byte == b'*').count();
                if n == delimiter.len() || (n > 2 && delimiter.len() == 2) {
                    return Some(at);
                }
                at += n;
            }
            _ => at += 1,
        }
    }
    None
}

fn link(rest: &str) -> Parsed {
    let (name, after) = rest[1..].split_once("](")?;
    let (url, _) = after.split_once(')')?;
    let is_valid = url.starts_with("https://") && !name.contains('[') && !url.contains([' ', '(']);
    is_valid.then(|| (Inline::Text(format!("{name} ({url})")), name.len() + url.len() + 4))
}

/// Serialises inline content as Markdown. Internal links become plain text; external links are kept.
pub fn write(text: &[Inline]) -> String {
    use faultline_platform::content::Target;
    let part = |part: &Inline| match part {
        Inline::Text(text) => escape(text),
        Inline::Code(code) if code.contains('`') => format!("{FENCE}\n{code}\n{FENCE}"),
        Inline::Code(code) => format!("`{code}`"),
        Inline::Emphasis(parts) => format!("*{}*", write(parts)),
        Inline::Strong(parts) => format!("**{}**", write(parts)),
        Inline::Link(Target::Web(url), parts) => format!("[{}]({url})", write(parts)),
        Inline::Link(_, parts) => write(parts),
    };
    text.iter().map(part).collect()
}

/// Escapes all markup characters.
fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for c in text.chars() {
        if is_markup(&c) {
            escaped.push('\\');
        }
        escaped.push(c);
    }
    escaped
}

#[cfg(test)]
mod tests {
    use faultline_platform::content::plain;
    use proptest::prelude::*;

    use super::*;

    /// Renders the parse tree with a distinct bracket for each kind of element.
    fn debug_tree(parts: &[Inline]) -> String {
        let part = |part: &Inline| match part {
            Inline::Text(text) => text.clone(),
            Inline::Code(code) => format!("‹{code}›"),
            Inline::Emphasis(parts) => format!("⟨{}⟩", debug_tree(parts)),
            Inline::Strong(parts) => format!("⟪{}⟫", debug_tree(parts)),
            Inline::Link(..) => "a link".to_owned(),
        };
        parts.iter().map(part).collect()
    }

    #[test]
    fn emphasis_code_and_links_are_parsed() {
        for (text, expect) in [
            ("plain", "plain"),
            ("*a* and **b** and `c*d`", "⟨a⟩ and ⟪b⟫ and ‹c*d›"),
            ("**a *b* c**", "⟪a ⟨b⟩ c⟫"),
            ("*a **b** c*", "⟨a ⟪b⟫ c⟩"),
            ("see [RFC 9110](https://example.org/9110)", "see RFC 9110 (https://example.org/9110)"),
            (r"2 \* 3 \` \\ \n", r"2 * 3 ` \ \n"),
            ("Run:\n```sh\nls *\n`pwd`\n```\nor ```ls```, not ```", "Run:\n‹ls *\n`pwd`›\nor ‹ls›, not ```"),
            ("`r + w > n`, *n*", "‹r + w > n›, ⟨n⟩"),
        ] {
            assert_eq!(debug_tree(&parse(text)), expect, "{text}");
        }
    }

    #[test]
    fn unrecognised_markup_is_literal() {
        for text in [
            "2 * 3 * 4",
            "a*",
            "**",
            "****",
            "`",
            "``",
            "*a",
            "[x]",
            "[x](javascript:alert(1))",
            "[x](http://example.org)",
            "<b onclick=alert(1)>bold</b>",
            "a_b_c",
            "What is 2*3*4?",
            "/var/*/log/*",
            r"^\d+\.\d+$",
            "all *.log and *.txt",
            "*a*b",
        ] {
            assert_eq!(debug_tree(&parse(text)), text);
        }
    }

    proptest! {
        #[test]
        fn parse_never_panics(text in "(\\*|`|\\[|\\]\\(|\\)|https://|\\\\|ö|a| ){0,40}") {
            let _ = parse(&text);
        }

        #[test]
        fn plain_text_round_trips(text in "[a-z*`\\[\\]()\\\\ <>&ö]{0,40}") {
            let parts = parse(&write(&[Inline::Text(text.clone())]));
            prop_assert_eq!(plain(&parts), text);
        }
    }
}
