//! A minimal HTML scanner that yields opening tags, their attributes, and the bodies of scripts and styles.
//!
//! It reads only the site's own pages, so it does not support CDATA, or `>` in an unquoted attribute value.

/// An opening tag.
#[derive(Debug, PartialEq)]
pub struct Tag<'a> {
    /// The 1-based line number.
    pub line: usize,
    pub name: &'a str,
    /// Names and values in source order. A boolean attribute has an empty value.
    pub attributes: Vec<(&'a str, &'a str)>,
    /// The text up to the end tag. Empty except for `script` and `style`.
    pub body: &'a str,
}

impl<'a> Tag<'a> {
    /// Returns the value of an attribute.
    pub fn get(&self, name: &str) -> Option<&'a str> {
        let found = self.attributes.iter().find(|(key, _)| *key == name);
        found.map(|(_, value)| *value)
    }
}

/// Returns a page's opening tags in order, skipping the contents of comments, scripts and styles.
pub fn tags(page: &str) -> Vec<Tag<'_>> {
    let mut tags = Vec::new();
    let mut offset = 0;
    while let Some(open) = page[offset..].find('<').map(|i| offset + i) {
        let rest = &page[open..];
        if rest.starts_with("<!--") {
            offset = skip_past(page, open, "-->");
        } else if !rest[1..].starts_with(|c: char| c.is_ascii_alphabetic()) {
            offset = open + 1;
        } else {
            let (mut tag, end) = read_tag(page, open);
            offset = end;
            if matches!(tag.name, "script" | "style") {
                let close = page[end..].find("</").map_or(page.len(), |i| end + i);
                tag.body = &page[end..close];
                offset = close;
            }
            tags.push(tag);
        }
    }
    tags
}

/// Parses the tag that starts at `open`. Returns it and the offset of its end.
fn read_tag(page: &str, open: usize) -> (Tag<'_>, usize) {
    let ends_name = |c: char| c.is_whitespace() || matches!(c, '>' | '/' | '=');
    let name_end = |from: usize| page[from..].find(ends_name).map_or(page.len(), |i| from + i);
    let mut offset = name_end(open + 1);
    let mut tag = Tag {
        line: page[..open].matches('\n').count() + 1,
        name: &page[open + 1..offset],
        attributes: Vec::new(),
        body: "",
    };
    loop {
        offset +=
            page[offset..].len() - page[offset..].trim_start_matches(|c: char| c.is_whitespace() || c == '/').len();
        match page[offset..].chars().next() {
            None => return (tag, page.len()),
            Some('>') => return (tag, offset + 1),
            Some('=') => offset += 1, // a stray equals sign
            Some(_) => {
                let end = name_end(offset);
                let key = &page[offset..end];
                let (value, next) = read_value(page, end);
                tag.attributes.push((key, value));
                offset = next;
            }
        }
    }
}

/// Parses an optional `="value"` at `offset`. Returns the value and the offset of its end.
fn read_value(page: &str, offset: usize) -> (&str, usize) {
    let Some(value) = page[offset..].trim_start().strip_prefix('=') else {
        return ("", offset);
    };
    let value = value.trim_start();
    let start = page.len() - value.len();
    match value.chars().next() {
        Some(quote @ ('"' | '\'')) => {
            let end = value[1..].find(quote).map_or(page.len(), |i| start + 1 + i);
            (&page[start + 1..end], (end + 1).min(page.len()))
        }
        _ => {
            let ends = |c: char| c.is_whitespace() || c == '>';
            let end = value.find(ends).map_or(page.len(), |i| start + i);
            (&page[start..end], end)
        }
    }
}

fn skip_past(page: &str, from: usize, needle: &str) -> usize {
    page[from..].find(needle).map_or(page.len(), |i| from + i + needle.len())
}

/// Escapes text for an XML or HTML element, or for a double-quoted attribute.
pub fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(page: &str, expected: &[&str]) {
        let actual: Vec<String> = tags(page)
            .iter()
            .map(|tag| {
                let attributes: String = tag.attributes.iter().map(|(k, v)| format!(" {k}={v}")).collect();
                format!("{} {}{attributes}|{}", tag.line, tag.name, tag.body)
            })
            .collect();
        assert_eq!(actual, expected, "{page}");
    }

    #[test]
    fn parses_lines_names_and_attributes() {
        check(
            "<!doctype html>\n<html lang=\"en\">\n<a href='x > y' hidden>t</a><br/>",
            &["2 html lang=en|", "3 a href=x > y hidden=|", "3 br|"],
        );
        check("<input value=7 disabled><p\n id = \"z\">", &["1 input value=7 disabled=|", "1 p id=z|"]);
    }

    #[test]
    fn ignores_tags_in_comments_and_scripts() {
        check("<!-- <a> --><b>", &["1 b|"]);
        check("<script src=x>if (a<b) 1</script><i>", &["1 script src=x|if (a<b) 1", "1 i|"]);
        check("1 < 2 <u>", &["1 u|"]);
    }

    #[test]
    fn tolerates_truncated_input() {
        check("<a href=\"x", &["1 a href=x|"]);
        check("<a", &["1 a|"]);
        check("<!-- ", &[]);
        check("<", &[]);
    }
}
