//! Extracts the text of saved emails (`.eml` and `.mbox`) and of web pages, using `mail-parser` for MIME and
//! charsets. Its own conversion of HTML joins the lines of `<div>` elements, so [`mod@html`] does that.
//!
//! The libraries are large, so call [`read_mail`] only from a lazy-loaded chunk.

use mail_parser::decoders::base64::base64_decode;
use mail_parser::decoders::quoted_printable::quoted_printable_decode;
use mail_parser::mailbox::mbox::MessageIterator;
use mail_parser::{Encoding, Message, MessageParser, MessagePart, PartType};

use super::{DecodeError, decode, html, plain_text};

/// The start of each message in an mbox file.
const MBOX_SEPARATOR: &[u8] = b"From ";
/// The deepest nesting of forwarded messages that is read.
const DEPTH_MAX: usize = 8;

/// A message body or a text attachment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MailText {
    /// The sender's name, or else their address. Empty if the message has neither.
    pub sender: String,
    pub text: Result<String, DecodeError>,
}

/// Returns whether the bytes are an mbox file, or start with the header of an email that has a MIME field. Text that
/// was copied from a mail program, with only `From:` and `Subject:` above it, needs no decoding.
pub fn is_mail(bytes: &[u8]) -> bool {
    let starts_with =
        |line: &[u8], name: &[u8]| line.get(..name.len()).is_some_and(|start| start.eq_ignore_ascii_case(name));
    let mut header = bytes.split(|byte| *byte == b'\n').take_while(|line| !line.trim_ascii().is_empty());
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
    const FIRST_TAGS: &str = "!doctype ?xml !-- html head meta body table span br div p pre li tr blockquote";
    // Skipping the other bytes reads the ASCII of UTF-16 too.
    let ascii = bytes.iter().take(200).filter(|byte| (1..128).contains(*byte));
    let start: String = ascii.map(|byte| char::from(byte.to_ascii_lowercase())).collect();
    let tag = start.trim_start().strip_prefix('<').and_then(|rest| rest.split(['>', ' ', '\r', '\n']).next());
    tag.is_some_and(|tag| FIRST_TAGS.split(' ').any(|known| known == tag))
}

/// Returns the bodies and text attachments of one message or of an mbox file, including those of forwarded messages.
/// Of alternative bodies, it takes the plain text. An HTML file counts as a body without a sender.
pub fn read_mail(bytes: &[u8]) -> Vec<MailText> {
    if is_html(bytes) {
        return vec![MailText { sender: String::new(), text: plain_text(bytes).map(html_text) }];
    }

    // An editor may have added a byte order mark. A file that is not Unicode as a whole has a charset for each part.
    let text = decode(bytes);
    let mut texts = Vec::new();
    collect_file(text.as_deref().map_or(bytes, str::as_bytes), 0, &mut texts);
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
        collect(bytes);
    }
}

fn collect_message(message: &Message, depth: usize, texts: &mut Vec<MailText>) {
    if depth > DEPTH_MAX || message.parts.is_empty() {
        return;
    }
    let from = message.from().and_then(|from| from.first());
    let name = from.and_then(|from| from.name()).filter(|name| !is_garbled(name));
    let sender = name.or(from.and_then(|from| from.address())).unwrap_or_default();
    for (part, id) in message.parts.iter().zip(0..) {
        if !message.text_body.contains(&id) && !message.attachments.contains(&id) {
            continue;
        }
        let text = match &part.body {
            PartType::Text(text) => part_text(text, part, message),
            PartType::Html(html) => part_text(html, part, message).map(html_text),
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

/// Returns whether a text was decoded with the wrong charset.
fn is_garbled(text: &str) -> bool {
    text.contains([char::REPLACEMENT_CHARACTER, '\0'])
}

/// Returns a part's `text` as the library has decoded it. An attachment in UTF-16 often declares no charset, so a
/// garbled part is read like any other file.
fn part_text(text: &str, part: &MessagePart, message: &Message) -> Result<String, DecodeError> {
    if !is_garbled(text) {
        return Ok(text.to_owned());
    }

    let raw = message.raw_message.get(part.offset_body as usize..part.offset_end as usize);
    let bytes = raw.and_then(|raw| match part.encoding {
        Encoding::None => Some(raw.to_vec()),
        Encoding::QuotedPrintable => quoted_printable_decode(raw),
        Encoding::Base64 => base64_decode(raw),
    });
    let text = bytes.and_then(|bytes| plain_text(&bytes).ok());
    text.ok_or(DecodeError::NotUtf8)
}

fn html_text(html: String) -> String {
    html::to_text(&html).text
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn texts(bytes: &[u8]) -> Vec<String> {
        assert!(is_mail(bytes));
        let describe =
            |mail: MailText| format!("{}: {}", mail.sender, mail.text.as_deref().map_or("refused", str::trim));
        read_mail(bytes).into_iter().map(describe).collect()
    }

    #[test]
    fn a_body_is_decoded_with_its_charset_or_refused() {
        for (charset, body, expected) in [
            ("iso-8859-1", b"Zo\xeb".as_slice(), "Zoë"),
            ("windows-1251", b"\xc0\xed\xff", "Аня"),
            ("utf-8", b"Zo\xeb", "refused"),
            ("unknown-8bit", b"J\xfcrgen", "refused"),
            ("shift_jis", b"\x8e\x52\x93\x63", "山田"),
            ("iso-2022-jp", b"\x1b$B;3ED\x1b(B", "山田"),
        ] {
            let header = format!("From: a@example.org\r\nContent-Type: text/plain; charset={charset}\r\n\r\n");
            assert_eq!(texts(&[header.as_bytes(), body].concat()), [format!("a@example.org: {expected}")], "{charset}");
        }
    }

    #[test]
    fn a_byte_order_mark_does_not_hide_the_sender() {
        assert_eq!(texts("\u{feff}From: Ana <a@example.org>\nContent-Type: text/plain\n\nHi".as_bytes()), ["Ana: Hi"]);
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
        assert_eq!(read_mail(html.as_bytes())[0].text.as_deref(), Ok("a b\nc\nd & e\nf\ng\nh"));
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
            let forwarded = include_bytes!("../../../../tests/samples/report-forwarded.eml").as_slice();
            for mail in [forwarded, include_bytes!("../../../../tests/samples/report-attached.eml")] {
                prop_assert!(read_mail(&mail[..length.min(mail.len())]).len() <= 3);
            }
        }
    }
}
