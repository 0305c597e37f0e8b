//! Renders inline content as standalone HTML, for display in other tools.

use std::fmt::Write;

use faultline_platform::content::{Inline, Target};
use faultline_platform::query;
pub use html_escape::encode_double_quoted_attribute as escape;

/// Renders inline content, with internal links made absolute under `root`. Glossary terms become plain text, because
/// their definitions are not exported.
pub fn html(text: &[Inline], root: &str) -> String {
    let mut html = String::new();
    text.iter().for_each(|part| push(&mut html, part, root));
    html
}

fn push(html: &mut String, part: &Inline, root: &str) {
    let mut wrap = |tag: &str, parts: &[Inline]| {
        let _ = write!(html, "<{tag}>{}</{tag}>", self::html(parts, root));
    };
    match part {
        Inline::Text(text) => *html += &escape(text).replace('\n', "<br>"),
        Inline::Emphasis(parts) => wrap("em", parts),
        Inline::Strong(parts) => wrap("strong", parts),
        Inline::Code(code) => {
            let _ = write!(html, "<code>{}</code>", escape(code));
        }
        Inline::Link(target, parts) => {
            let label = self::html(parts, root);
            let _ = match link_url(target, root) {
                Some(url) => write!(html, "<a href=\"{}\">{label}</a>", escape(&url)),
                None => write!(html, "{label}"),
            };
        }
    }
}

fn link_url(target: &Target, root: &str) -> Option<String> {
    match target {
        Target::Term(_) => None,
        Target::Myth(id) => Some(format!("{root}doubts/?doubt={id}")),
        Target::Topic(id) => Some(format!("{root}topics/{id}/")),
        Target::Cards(id) => Some(format!("{root}cards/{id}/")),
        Target::Lab(id, query) => Some(format!("{root}labs/{id}/?{}", query::encode_query(query))),
        Target::Web(url) => Some(url.clone()),
    }
}
