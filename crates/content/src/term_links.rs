//! Glossary links in the labs' plain text: `a [stale read](term:stale-read)`.
//!
//! Stories and challenges are not Markdown, because a lab would need the bundle decoder to read them.

/// Splits text into pieces, each with the id of the glossary term that it links to, if any.
///
/// ```
/// use faultline_content::term_links::split_terms;
///
/// let pieces: Vec<_> = split_terms("Log [1, 2] has [copies](term:replica).").collect();
/// assert_eq!(pieces, [("Log [1, 2] has ", None), ("copies", Some("replica")), (".", None)]);
/// ```
pub fn split_terms(text: &str) -> impl Iterator<Item = (&str, Option<&str>)> {
    let mut pieces = Vec::new();
    let mut rest = text;
    while let Some((before, words, id, after)) = first_link(rest) {
        pieces.extend([(before, None), (words, Some(id))]);
        rest = after;
    }
    pieces.push((rest, None));
    pieces.into_iter().filter(|(piece, _)| !piece.is_empty())
}

/// Returns the text with each glossary link replaced by its words.
pub fn strip_terms(text: &str) -> String {
    split_terms(text).map(|(piece, _)| piece).collect()
}

/// Splits at the first link into the text before it, its words, its term's id and the text after it.
fn first_link(text: &str) -> Option<(&str, &str, &str, &str)> {
    let (left, right) = text.split_once("](term:")?;
    let (before, words) = left.rsplit_once('[')?;
    let (id, after) = right.split_once(')')?;
    Some((before, words, id, after))
}
