//! Parses a list of keys that arrives in pieces, in any encoding.

use faultline_model::placement::key_import::Reader;

use crate::platform::file_import::{ImportBlocked, ImportOptions, Importers};

const UTF_8: &str = "utf-8";
const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";
/// The most bytes that follow the first one of a character in UTF-8.
const CONTINUATION_BYTES_MAX: usize = 3;

/// Converts a piece to text. The flag marks the last piece.
type Decoder = Box<dyn FnMut(&[u8], bool) -> String>;

/// A [`Reader`] with the decoder that its input needs.
pub struct PieceParser {
    pub reader: Reader,
    /// `None` for UTF-8.
    pub decoder: Option<Decoder>,
    /// Whether the reader needs no help with the encoding or the layout.
    pub is_plain: bool,
}

impl PieceParser {
    pub fn plain(n_bytes: usize) -> PieceParser {
        PieceParser { reader: Reader::new(n_bytes), decoder: None, is_plain: true }
    }

    /// Returns the parser for a file of `n_bytes` that starts with `first_piece`.
    pub fn detect(
        importers: &Importers,
        first_piece: &[u8],
        n_bytes: usize,
        options: ImportOptions,
    ) -> Result<PieceParser, ImportBlocked> {
        let format = (importers.keys)(first_piece, options)?;

        let mut reader = Reader::new(n_bytes);
        if let Some((layout, n_above)) = format.layout {
            reader = reader.with_layout(layout, n_above);
        }

        let decoder = (format.encoding != UTF_8).then(|| (importers.decoder)(format.encoding));
        let is_plain = decoder.is_none() && format.layout.is_none();
        Ok(PieceParser { reader, decoder, is_plain })
    }

    pub fn feed(&mut self, piece: &[u8], is_first: bool, is_last: bool) {
        match &mut self.decoder {
            Some(decoder) => self.reader.feed(decoder(piece, is_last).as_bytes()),
            // Strip the byte order mark, which would become part of the first key.
            None if is_first => self.reader.feed(piece.strip_prefix(BYTE_ORDER_MARK).unwrap_or(piece)),
            None => self.reader.feed(piece),
        }
    }
}

/// Returns the encoding of a piece from the middle of a file, unless it is UTF-8.
pub fn late_encoding(
    importers: &Importers,
    piece: &[u8],
    options: ImportOptions,
) -> Result<Option<&'static str>, ImportBlocked> {
    // The piece may start in the middle of a character.
    let n_continuation = piece.iter().take(CONTINUATION_BYTES_MAX).take_while(|byte| **byte & 0xc0 == 0x80).count();

    match (importers.keys)(&piece[n_continuation..], ImportOptions { encoding: None, selection: Some(0) }) {
        Ok(format) => Ok((format.encoding != UTF_8).then_some(format.encoding)),
        Err(ImportBlocked::Ambiguous(mut ambiguity)) => {
            for (_, answer) in &mut ambiguity.candidates {
                answer.selection = options.selection;
            }
            Err(ImportBlocked::Ambiguous(ambiguity))
        }
        Err(error) => Err(error),
    }
}
