//! Converts HTML to plain text that means the same, with the tokeniser `html5gum`.
//!
//! ```text
//! 2<sup>32</sup> &le; x<sub>max</sub>      2³² ≤ x_(max)
//! <td>5</td><td>3</td>                     5 3
//! <ol><li>Ask<li><s>Wait</s></ol>          1. Ask⏎2. ~~Wait~~
//! if W<N and 2W>N                          if W<N and 2W>N
//! ```
//!
//! The tokeniser holds all named entities, so call this module only from a lazy-loaded chunk.

use html5gum::{DefaultEmitter, Error, StartTag, Token, Tokenizer};

/// The elements that stand on lines of their own.
const BLOCKS: &str = "address article aside blockquote caption center dd details div dl dt fieldset figcaption figure \
    footer form h1 h2 h3 h4 h5 h6 header hr li main nav ol p pre section summary table tr ul";
/// The pictures, sounds and formulas, which are left out and counted.
const MEDIA: &str = "audio canvas embed iframe img math object svg video";
/// The elements whose content is not shown.
const HIDDEN: &str = "script style template title xml";
/// The other elements of HTML.
const INLINE: &str = "a abbr acronym area b base bdi bdo big body br button cite code col colgroup data del dfn em font \
    head html i input ins kbd label legend link map mark meta nobr noscript optgroup option param picture q rb rp rt \
    ruby s samp select small source span strike strong sub sup tbody td textarea tfoot th thead time track tt u var wbr";
/// The elements that have no end tag.
const VOID: &str = "area base br col embed hr img input link meta param source track wbr";

/// The text of some HTML.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct HtmlText {
    /// Its lines keep the indentation that `&nbsp;` or `<pre>` gives them, as spaces.
    pub text: String,
    /// The number of pictures, sounds and formulas that were left out.
    pub n_media: usize,
}

/// Returns the text that a browser would show. What only looks like a tag, as in `W<N`, stays as it was typed.
pub fn to_text(html: &str) -> HtmlText {
    let mut writer = TextWriter::default();
    let mut n_read = 0;
    let mut ends_in_tag = false;
    for token in tokens(html) {
        let span = match token {
            Token::String(text) => {
                writer.write(&String::from_utf8_lossy(&text.value));
                text.span
            }
            Token::StartTag(tag) if is_element(&tag.name) => {
                writer.open(&tag);
                tag.span
            }
            Token::StartTag(tag) => {
                writer.write(html.get(tag.span.start..tag.span.end).unwrap_or_default());
                tag.span
            }
            Token::EndTag(tag) => {
                writer.close(&tag.name);
                tag.span
            }
            Token::Comment(comment) => comment.span,
            Token::Error(error) => {
                ends_in_tag |= error.value == Error::EofInTag;
                continue;
            }
            _ => continue,
        };
        n_read = span.end;
    }

    if ends_in_tag {
        writer.write(html.get(n_read..).unwrap_or_default());
    }
    writer.finish()
}

/// Returns whether a plain text has tags or entities, which suggest that it was meant as HTML.
pub fn has_markup(text: &str) -> bool {
    let is_tag = |token: Token<usize>| match token {
        Token::StartTag(tag) => is_in("br hr img", &tag.name),
        Token::EndTag(tag) => is_element(&tag.name),
        _ => false,
    };
    let is_entity = |(name, _): (&str, &str)| name.len() > 1 && to_text(&format!("&{name};")).text.chars().count() <= 1;

    let mut entities = text.split('&').skip(1).filter_map(|rest| rest.split_once(';'));
    text.contains('<') && tokens(text).any(is_tag) || entities.any(is_entity)
}

fn tokens(html: &str) -> impl Iterator<Item = Token<usize>> {
    let mut emitter = DefaultEmitter::new_with_span();
    // Makes the content of `<style>` and `<script>` raw text.
    emitter.naively_switch_states(true);
    Tokenizer::new_with_emitter(html, emitter).flatten()
}

fn is_in(names: &str, name: &[u8]) -> bool {
    names.split(' ').any(|known| known.as_bytes() == name)
}

/// Returns whether a name is that of an element, including those of other programs, such as `o:p` and `anki-mathjax`.
fn is_element(name: &[u8]) -> bool {
    let is_word = |part: &[u8]| !part.is_empty() && part.iter().all(u8::is_ascii_alphabetic);
    let parts = || name.split(|byte| matches!(byte, b':' | b'-'));
    let is_custom = parts().count() > 1 && parts().all(is_word);
    is_custom || [BLOCKS, MEDIA, HIDDEN, INLINE].iter().any(|names| is_in(names, name))
}

/// What an element does to its content.
#[derive(Clone, Copy, PartialEq)]
enum Effect {
    Plain,
    Hidden,
    Preformatted,
    StruckOut,
    Script(&'static Script),
    /// An ordered list, with the number of its next item.
    Numbered {
        next: u32,
        first_letter: Option<char>,
    },
}

impl Effect {
    fn of(tag: &StartTag<usize>) -> Effect {
        let attribute = |name: &str| {
            let value = tag.attributes.get(name.as_bytes());
            value.map(|value| String::from_utf8_lossy(value).replace(' ', "")).unwrap_or_default()
        };
        // Word processors write styles instead of `<sup>`, `<sub>` and `<s>`.
        let style = attribute("style");

        match tag.name.as_slice() {
            name if is_in(HIDDEN, name) || is_in(MEDIA, name) => Effect::Hidden,
            name if name == b"sup" || style.contains("vertical-align:super") => Effect::Script(&SUPERSCRIPT),
            name if name == b"sub" || style.contains("vertical-align:sub") => Effect::Script(&SUBSCRIPT),
            name if is_in("del s strike", name) || style.contains("line-through") => Effect::StruckOut,
            b"ol" => Effect::Numbered {
                next: attribute("start").parse().unwrap_or(1),
                first_letter: attribute("type").parse().ok().filter(|letter| matches!(letter, 'A' | 'a')),
            },
            name if name == b"pre" || style.contains("white-space:pre") => Effect::Preformatted,
            _ => Effect::Plain,
        }
    }
}

/// The characters that Unicode has raised or lowered, and the sign for all others. `static/workbook.js` has the same.
#[derive(PartialEq)]
struct Script {
    plain: &'static str,
    shifted: &'static str,
    sign: char,
}

const SUPERSCRIPT: Script =
    Script { plain: "0123456789+-−=()ni", shifted: "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾ⁿⁱ", sign: '^' };
const SUBSCRIPT: Script =
    Script { plain: "0123456789+-−=()", shifted: "₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎", sign: '_' };

impl Script {
    /// Writes a text as `³²`, `^k` or `^(k+1)`.
    fn apply(&self, text: &str) -> String {
        let shift = |c: char| self.shifted.chars().nth(self.plain.chars().position(|plain| plain == c)?);
        match text.chars().map(shift).collect() {
            Some(shifted) => shifted,
            None if text.chars().count() == 1 => format!("{}{text}", self.sign),
            None => format!("{}({text})", self.sign),
        }
    }
}

/// An element whose end tag has not come yet.
struct OpenElement {
    name: Vec<u8>,
    effect: Effect,
    /// Where its content starts in the text.
    start: usize,
}

#[derive(Default)]
struct TextWriter {
    text: String,
    n_media: usize,
    open: Vec<OpenElement>,
    /// Whether white space has been seen, which counts only if more text follows on the line.
    has_space: bool,
    /// The number of the list item that has just begun, to be written before its text.
    item_label: String,
}

impl TextWriter {
    fn is_within(&self, effect: Effect) -> bool {
        self.open.iter().any(|element| element.effect == effect)
    }

    fn is_at_line_start(&self) -> bool {
        self.text.is_empty() || self.text.ends_with('\n')
    }

    fn write(&mut self, text: &str) {
        if self.is_within(Effect::Hidden) {
            return;
        }

        let is_preformatted = self.is_within(Effect::Preformatted);
        for c in text.chars() {
            if c.is_ascii_whitespace() && !is_preformatted {
                self.has_space = true;
                continue;
            }
            if std::mem::take(&mut self.has_space) && !self.is_at_line_start() {
                self.text.push(' ');
            }
            self.text += &std::mem::take(&mut self.item_label);
            self.text.push(if c == '\u{a0}' { ' ' } else { c });
        }
    }

    fn open(&mut self, tag: &StartTag<usize>) {
        let name = tag.name.as_slice();
        if !self.is_within(Effect::Hidden) {
            self.n_media += usize::from(is_in(MEDIA, name));
            self.separate(name);
            if name == b"li" {
                self.number_item();
            }
        }

        if !tag.self_closing && !is_in(VOID, name) {
            self.open.push(OpenElement { name: name.to_vec(), effect: Effect::of(tag), start: self.text.len() });
        }
    }

    fn close(&mut self, name: &[u8]) {
        if is_in("li ol", name) {
            self.item_label.clear();
        }
        if let Some(depth) = self.open.iter().rposition(|element| element.name == name) {
            self.close_from(depth);
        }
        if !self.is_within(Effect::Hidden) {
            self.separate(name);
        }
    }

    /// Closes the element at this depth, and those within it that lack an end tag.
    fn close_from(&mut self, depth: usize) {
        for element in self.open.split_off(depth).into_iter().rev() {
            let content = &self.text[element.start..];
            let words = content.trim();
            let marked = match element.effect {
                _ if words.is_empty() => continue,
                Effect::Script(script) => script.apply(words),
                Effect::StruckOut => format!("~~{words}~~"),
                _ => continue,
            };

            let start = self.text.len() - content.trim_start().len();
            self.text.replace_range(start..start + words.len(), &marked);
        }
    }

    /// Writes the line break or the space that stands at a tag.
    fn separate(&mut self, name: &[u8]) {
        // Adjacent blocks are one line break apart.
        if name == b"br" || is_in(BLOCKS, name) && !self.is_at_line_start() {
            self.text.push('\n');
        }
        self.has_space |= is_in("td th", name);
    }

    /// Gives an item its number or letter, if its list has them.
    fn number_item(&mut self) {
        let list = self.open.iter_mut().rfind(|element| is_in("ol ul", &element.name));
        let Some(Effect::Numbered { next, first_letter }) = list.map(|list| &mut list.effect) else { return };

        let letter = first_letter.filter(|_| (1..=26).contains(next)).and_then(|a| (a..).nth(*next as usize - 1));
        let label = letter.map_or_else(|| next.to_string(), String::from);
        *next = next.saturating_add(1);
        self.item_label = format!("{label}. ");
    }

    fn finish(mut self) -> HtmlText {
        self.close_from(0);
        HtmlText { text: self.text.trim_end().to_owned(), n_media: self.n_media }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(cases: &[(&str, &str)]) {
        for (html, expected) in cases {
            assert_eq!(to_text(html).text, *expected, "{html}");
        }
    }

    #[test]
    fn superscripts_and_subscripts_stay_apart() {
        check(&[
            ("2<sup>32</sup>", "2³²"),
            ("10<SUP>&minus;3</SUP> s, 2<sup><b>n</b>-1</sup>", "10⁻³ s, 2ⁿ⁻¹"),
            ("log<sub>2</sub> n, p<sup>k</sup>, T<sub>max </sub>x", "log₂ n, p^k, T_(max) x"),
            ("2<sup>2<sup>n</sup></sup>", "2^(2ⁿ)"),
            ("2<span style=\"vertical-align: super\">8</span>", "2⁸"),
            ("2<sup>8", "2⁸"),
            ("<s>3</s> 5", "~~3~~ 5"),
        ]);
    }

    #[test]
    fn what_is_no_tag_stays() {
        for text in [
            "If R + W < N + 1",
            "If W < N and 2W > N",
            "If W<N and 2W>N",
            "R+W<N",
            "1 < 2 & R+W<N for all",
            "<N",
            "1 <2, a <= b, c <- d",
            "Vec<String> from <ana@example.org>",
            "R&D; a & b",
        ] {
            check(&[(text, text)]);
        }
        check(&[("<b>ö &lt;</b> W<N", "ö < W<N"), ("<!-- x -->a &lt; W<N", "a < W<N")]);
    }

    #[test]
    fn all_entities_are_decoded() {
        check(&[("&le; &rsquo; &times; &rarr; &apos; &uuml; &#8594; &#x3a9; &amp;lt;", "≤ ’ × → ' ü → Ω &lt;")]);
    }

    #[test]
    fn cells_lines_and_items_stay_apart() {
        check(&[
            ("<table><tr><td>5</td><td>3</td></tr><tr><th>a<th>b</table>c", "5 3\na b\nc"),
            ("<h1>a</h1>b<div>c</div><div><br></div><div>d\ne</div>", "a\nb\nc\n\nd e"),
            ("<ol><li>a<ul><li>b</ul><li><p>c</p></ol><ol type=A start=2><li>d</ol>", "1. a\nb\n2. c\nB. d"),
            ("<pre>if a:\n    b()</pre>if c:<br>&nbsp; &nbsp; d()", "if a:\n    b()\nif c:\n    d()"),
        ]);
    }

    #[test]
    fn what_a_browser_hides_is_left_out() {
        check(&[
            ("<style>p{color:red}</style><!-- a > b -->Yes", "Yes"),
            ("<!doctype html><title>T</title><script>if (a<b) x()</script><o:p>Yes</o:p>", "Yes"),
        ]);
        let media = to_text("a<img alt=\"x > y\"><svg><text>t</text><svg/></svg><video><source>old</video>b");
        assert_eq!(media, HtmlText { text: "ab".to_owned(), n_media: 3 });
    }

    #[test]
    fn markup_is_told_from_comparisons() {
        for text in ["a<br>b", "2<sup>32</sup>", "a &le; b", "a&nbsp;b"] {
            assert!(has_markup(text), "{text}");
        }
        for text in ["a<b and c>d", "Vec<T>", "R&D; a & b;", "n=3&lt=2;x"] {
            assert!(!has_markup(text), "{text}");
        }
    }

    proptest::proptest! {
        #[test]
        fn any_tag_soup_is_read(html in "(</?(sup|s|ol|li|p|pre|svg|x)>|<|>|&|;|<!--|&nbsp;|ö|1| |\n){0,40}") {
            proptest::prop_assert!(to_text(&html).n_media <= html.matches("<svg").count());
        }
    }
}
