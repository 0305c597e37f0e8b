//! Extracts the text of saved emails (`.eml` and `.mbox`) and of web pages, using `mail-parser` for MIME.
//!
//! The library is large, so call [`read_mail`] only from a lazy-loaded chunk. [`needs_reader`] does not link it in.

use mail_parser::decoders::base64::base64_decode;
use mail_parser::decoders::html::html_to_text;
use mail_parser::decoders::quoted_printable::quoted_printable_decode;
use mail_parser::mailbox::mbox::MessageIterator;
use mail_parser::{Encoding, Message, MessageParser, MessagePart, MimeHeaders, PartType};

use super::encoding::Decoder;
use super::plain_text;

/// The start of each message in an mbox file.
const MBOX_SEPARATOR: &[u8] = b"From ";
/// The deepest nesting of forwarded messages that is read.
const DEPTH_MAX: usize = 8;
/// Tags that start a new line. `html_to_text` itself knows only a bare `<br>` and `</p>`.
const LINE_TAGS: [&str; 7] = ["br", "div", "p", "pre", "li", "tr", "blockquote"];

/// A message body or a text attachment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MailText {
    /// The sender's name, or else their address. Empty if the message has neither.
    pub sender: String,
    pub text: String,
}

/// Returns whether the bytes are an mbox file, or start with the header of an email that has a MIME field. Text that
/// was copied from a mail program, with only `From:` and `Subject:` above it, needs no decoding.
pub fn is_mail(bytes: &[u8]) -> bool {
    let starts_with =
        |line: &[u8], name: &[u8]| line.get(..name.len()).is_some_and(|start| start.eq_ignore_ascii_case(name));
    let mut header = without_bom(bytes).split(|byte| *byte == b'\n').take_while(|line| !line.trim_ascii().is_empty());
    let is_mbox = bytes.starts_with(MBOX_SEPARATOR) && header.clone().any(|line| starts_with(line, b"from:"));
    let is_mime_field =
        |line: &[u8]| starts_with(line, b"content-type:") || starts_with(line, b"content-transfer-encoding:");
    is_mbox || header.any(is_mime_field)
}

/// Returns whether the bytes are an email or HTML, which [`read_mail`] turns into text.
pub fn needs_reader(bytes: &[u8]) -> bool {
    is_mail(bytes) || is_html(bytes)
}

/// Returns whether the bytes start with a common tag. A chat log may start with `<ana>`.
fn is_html(bytes: &[u8]) -> bool {
    const FIRST_TAGS: [&str; 9] = ["!doctype", "?xml", "!--", "html", "head", "meta", "body", "table", "span"];
    // Skipping the other bytes reads the ASCII of UTF-16 too.
    let ascii = bytes.iter().take(200).filter(|byte| (1..128).contains(*byte));
    let start: String = ascii.map(|byte| char::from(byte.to_ascii_lowercase())).collect();
    let tag = start.trim_start().strip_prefix('<').and_then(|rest| rest.split(['>', ' ', '\r', '\n']).next());
    tag.is_some_and(|tag| FIRST_TAGS.contains(&tag) || LINE_TAGS.contains(&tag))
}

fn without_bom(bytes: &[u8]) -> &[u8] {
    bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes)
}

/// Returns the bodies and text attachments of one message or of an mbox file, including those of forwarded messages.
/// Of alternative bodies, it takes the plain text. An HTML file counts as a body without a sender.
pub fn read_mail(bytes: &[u8]) -> Vec<MailText> {
    if is_html(bytes) {
        return vec![MailText { sender: String::new(), text: html_lines(&plain_text(bytes)) }];
    }
    let mut texts = Vec::new();
    collect_file(bytes, 0, &mut texts);
    texts
}

fn collect_file(bytes: &[u8], depth: usize, texts: &mut Vec<MailText>) {
    let mut collect = |bytes: &[u8]| {
        if let Some(message) = MessageParser::default().parse(bytes) {
            collect_message(&message, depth, texts);
        }
    };
    if bytes.starts_with(MBOX_SEPARATOR) {
        MessageIterator::new(bytes).flatten().for_each(|message| collect(message.contents()));
    } else {
        collect(without_bom(bytes));
    }
}

fn collect_message(message: &Message, depth: usize, texts: &mut Vec<MailText>) {
    if depth > DEPTH_MAX || message.parts.is_empty() {
        return;
    }
    let from = message.from().and_then(|from| from.first());
    let sender = from.and_then(|from| from.name().or(from.address())).unwrap_or_default();
    for (part, id) in message.parts.iter().zip(0..) {
        if !message.text_body.contains(&id) && !message.attachments.contains(&id) {
            continue;
        }
        let text = match &part.body {
            PartType::Text(text) => repair_charset(text, part, message),
            PartType::Html(html) => html_lines(&repair_charset(html, part, message)),
            PartType::Binary(bytes) if is_mail(bytes) => {
                collect_file(bytes, depth + 1, texts);
                continue;
            }
            PartType::Binary(bytes) => plain_text(bytes),
            PartType::Message(forwarded) => {
                collect_message(forwarded, depth + 1, texts);
                continue;
            }
            PartType::InlineBinary(_) | PartType::Multipart(_) => continue,
        };
        texts.push(MailText { sender: sender.to_owned(), text });
    }
}

/// Decodes a part again if the library could not: it has no tables for East Asian charsets, and attachments often
/// declare no charset.
fn repair_charset(text: &str, part: &MessagePart, message: &Message) -> String {
    let is_garbled = text.contains([char::REPLACEMENT_CHARACTER, '\0', '\x1b']);
    if is_garbled && let Some(decoded) = decode_part(part, message) {
        return decoded;
    }
    text.to_owned()
}

fn decode_part(part: &MessagePart, message: &Message) -> Option<String> {
    let raw = message.raw_message.get(part.offset_body as usize..part.offset_end as usize)?;
    let bytes = match part.encoding {
        Encoding::None => raw.to_vec(),
        Encoding::QuotedPrintable => quoted_printable_decode(raw)?,
        Encoding::Base64 => base64_decode(raw)?,
    };

    let charset = part.content_type().and_then(|content_type| content_type.attribute("charset"));
    // These two are defaults, which mail programs also declare for files in other encodings.
    let charset = charset.filter(|label| !["utf-8", "us-ascii"].contains(&label.to_ascii_lowercase().as_str()));
    let text = charset.map(|label| Decoder::decode_all(label, &bytes)).filter(|text| !text.is_empty());
    Some(text.unwrap_or_else(|| plain_text(&bytes)))
}

/// Converts HTML to text, keeping the line breaks that a reader sees.
fn html_lines(html: &str) -> String {
    // Every piece but the first is a tag without its `<`, followed by the text up to the next tag.
    let mut pieces = html.split('<');
    let mut with_breaks = pieces.next().unwrap_or_default().to_owned();
    let mut is_preformatted = false;

    for piece in pieces {
        let tag = piece.trim_start_matches('/').split(|c: char| !c.is_ascii_alphanumeric()).next().unwrap_or_default();
        let tag = tag.to_ascii_lowercase();
        if tag == "pre" {
            is_preformatted = !piece.starts_with('/');
        }

        let text = if LINE_TAGS.contains(&tag.as_str())
            && let Some((_, after_tag)) = piece.split_once('>')
        {
            // Adjacent blocks are one line break apart, and a wrapped answer must not be split by a blank line.
            if tag == "br" || !with_breaks.trim_end().ends_with("<br>") {
                with_breaks += "<br>";
            }
            after_tag
        } else {
            with_breaks.push('<');
            piece
        };

        if is_preformatted {
            with_breaks += &text.replace('\n', "<br>");
        } else {
            with_breaks += text;
        }
    }
    html_to_text(&with_breaks)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn texts(bytes: &[u8]) -> Vec<String> {
        assert!(is_mail(bytes));
        read_mail(bytes).into_iter().map(|mail| format!("{}: {}", mail.sender, mail.text.trim())).collect()
    }

    #[test]
    fn declared_charsets_are_decoded() {
        for (charset, name) in [("iso-8859-1", "Zoë"), ("shift_jis", "山田"), ("iso-2022-jp", "山田"), ("gbk", "王")]
        {
            let header = format!("From: a@example.org\r\nContent-Type: text/plain; charset={charset}\r\n\r\n");
            let body = encoding_rs::Encoding::for_label(charset.as_bytes()).expect("a known charset").encode(name).0;
            assert_eq!(
                texts(&[header.as_bytes(), &body[..]].concat()),
                [format!("a@example.org: {name}")],
                "{charset}"
            );
        }
    }

    #[test]
    fn an_unknown_charset_falls_back_to_detection() {
        let mail = b"From: a@example.org\nContent-Type: text/plain; charset=unknown-8bit\n\nJ\xfcrgen";
        assert_eq!(texts(mail), ["a@example.org: Jürgen"]);
    }

    #[test]
    fn an_mbox_file_gives_every_message() {
        let message =
            |name: &str| format!("From x Sat Jan  3 01:05:34 2026\nFrom: {name} <a@example.org>\n\nHello\n\n");
        assert_eq!(texts((message("Ana") + &message("Ben")).as_bytes()), ["Ana: Hello", "Ben: Hello"]);
    }

    #[test]
    fn html_keeps_its_visible_line_breaks() {
        let html = "<div>a\nb</div><div>c<br class=x>d &amp; e</div><pre>f\n<b>g</b>\nh</pre>";
        assert_eq!(html_lines(html).trim(), "a b\nc\nd & e\nf\ng\nh");
    }

    #[test]
    fn ordinary_text_is_not_mail() {
        for text in ["", "Name: Ana\nFaultline: 1 of 2", "From Ana:\nName: Ana", "Hello\n\nContent-Type: text/plain"] {
            assert!(!is_mail(text.as_bytes()), "{text}");
        }
    }

    proptest! {
        #[test]
        fn a_truncated_mail_never_panics(length in 0..3_000_usize) {
            let forwarded = include_bytes!("../../../tests/samples/report-forwarded.eml").as_slice();
            for mail in [forwarded, include_bytes!("../../../tests/samples/report-attached.eml")] {
                prop_assert!(read_mail(&mail[..length.min(mail.len())]).len() <= 3);
            }
        }
    }
}
