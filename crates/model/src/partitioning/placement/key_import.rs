//! Streaming parser for a user's own keys, from a file or pasted text. It buffers only one row at a time.
//!
//! ```text
//! user-1            key,reads,writes,bytes        "Smith, John",120,3
//! user-2            user-1,120,3,900              "the ""great""",7,0
//! ```
//!
//! The first non-blank line determines the format:
//!
//! - It is a header if one of its fields is `key`, `reads`, `writes` or `bytes`. The key is in the column `key`, or
//!   else in the first column with another name. Other columns are ignored.
//! - It starts a table without a header if its first field is followed by one to three integers, or if it is a single
//!   quoted field.
//! - Otherwise each line is a key.
//!
//! Tables follow RFC 4180, with commas, semicolons or tabs as separators. Lines end in LF, CR or CRLF. A byte order
//! mark and blank lines are skipped.
//!
//! An invalid row is skipped and counted without affecting the others, and the first few are reported. A quote that is
//! not closed within [`ROW_BYTES_MAX`] bytes invalidates only its own line; the following lines are parsed again as
//! separate rows. Rows with the same key are merged into the first: requests are summed, and the largest size is kept.
//!
//! A caller that has inspected the file can pass an explicit [`Layout`], for example if the header is below a title or
//! the user has chosen the key column.
//!
//! Not supported: encodings other than UTF-8, and fractional or signed numbers.

use std::fmt;

use super::hash;
use super::keys::{BYTES_MAX, KEY_BYTES_MAX, Keys};
use crate::csv::{BadQuote, CellReader, CsvDialect, Precedence, find_separator};

/// Maximum number of imported keys.
pub const N_KEYS_MAX: usize = 5_000_000;
/// Maximum length of a row, in bytes.
pub const ROW_BYTES_MAX: usize = 4096;
/// Maximum number of invalid rows that are reported individually.
pub const N_EXPLAINED_MAX: usize = 20;

/// Result of an import: the keys and their optional columns.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImportedKeys {
    /// The format of the input; `None` if it was empty.
    pub format: Option<Format>,
    /// The distinct keys, in file order.
    pub keys: Keys,
    /// Reads per day of each key, if the file has that column.
    pub reads: Option<Vec<u32>>,
    /// Writes per day of each key, if the file has that column.
    pub writes: Option<Vec<u32>>,
    /// Size of each record in bytes, if the file has that column.
    pub bytes: Option<Vec<u32>>,
    /// The first bad rows, at most [`N_EXPLAINED_MAX`].
    pub bad: Vec<BadRow>,
    /// Total number of bad rows.
    pub n_bad: u32,
    /// Number of rows, including bad ones and duplicates but not the header or blank lines.
    pub n_rows: u32,
    /// Number of rows that repeat an earlier key.
    pub n_duplicates: u32,
}

/// Format of an imported text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Each line is a key.
    Lines,
    /// A table without a header.
    Table,
    /// A table whose header names the columns.
    TableWithHeader,
}

/// An invalid row that was skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadRow {
    /// Line number of the row's start, from 1.
    pub line: u32,
    /// The start of the row's text.
    pub text: String,
    pub error: RowError,
}

/// Reason why a row was skipped. Its message suggests a fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RowError {
    /// The key is empty.
    NoKey,
    /// The key is longer than [`KEY_BYTES_MAX`]; contains its length.
    LongKey(usize),
    /// The key is not UTF-8.
    NotUtf8,
    /// The row has a different number of fields from the first.
    Fields {
        /// Number of fields in the first row.
        expected: usize,
        /// Number of fields in this row.
        found: usize,
    },
    /// A field is not an integer below 2^32; contains the column name and the text.
    NotANumber(&'static str, String),
    /// A field begins with a quote that is not closed.
    OpenQuote,
    /// Something follows a field's closing quote.
    AfterQuote,
    /// The row is longer than [`ROW_BYTES_MAX`].
    LongRow,
    /// The file is longer than [`BYTES_MAX`]: this row and all after it were not read.
    LargeFile,
    /// There are more keys than [`N_KEYS_MAX`], or than the declared input size could contain.
    ManyKeys,
}

impl From<BadQuote> for RowError {
    fn from(bad: BadQuote) -> RowError {
        match bad {
            BadQuote::Open => RowError::OpenQuote,
            BadQuote::Followed => RowError::AfterQuote,
        }
    }
}

impl fmt::Display for RowError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RowError::NoKey => f.write_str("it has no key: write one, or take the row out"),
            RowError::LongKey(n) => write!(f, "its key has {n} bytes: shorten it to {KEY_BYTES_MAX}"),
            RowError::NotUtf8 => f.write_str("its key is not UTF-8: save the file in that encoding"),
            RowError::Fields { expected, found } if found < expected => {
                write!(f, "it has {found} of {expected} fields: write the others, or take the row out")
            }
            RowError::Fields { expected, found } => write!(
                f,
                "it has {found} fields and the first row {expected}: put a key that holds a separator in quotes, `\"a, b\"`"
            ),
            RowError::NotANumber(column, text) => {
                write!(f, "`{text}` is no number of {column}: write a whole one below 4,294,967,296, such as `120`")
            }
            RowError::OpenQuote => {
                f.write_str("a quote is not closed: add a `\"`, or write one inside a field as `\"\"`")
            }
            RowError::AfterQuote => {
                f.write_str("something follows a closing quote: write a quote inside a field as `\"\"`")
            }
            RowError::LongRow => {
                write!(f, "it is longer than {ROW_BYTES_MAX} bytes: is every key on a line of its own?")
            }
            RowError::LargeFile => {
                f.write_str("the file is larger than 50 MB: this row and all after it were left out")
            }
            RowError::ManyKeys => f.write_str("there are more than 5,000,000 keys: take a sample of them"),
        }
    }
}

/// Incremental key parser. The input may be split into chunks at any byte.
#[derive(Debug)]
pub struct Reader {
    layout: Option<Layout>,
    /// Number of leading lines to skip.
    n_skipped_lines: u32,
    /// The incomplete current row.
    row: Vec<u8>,
    /// Line on which the current row began.
    row_line: u32,
    /// Current line number.
    line: u32,
    cells: CellReader,
    /// Whether the last byte was a line-ending CR, so that a following LF is part of the same line ending.
    is_after_cr: bool,
    /// Whether the rest of the line is being skipped.
    is_skipping: bool,
    n_bytes: usize,
    index: KeyIndex,
    /// Reusable buffer for the unquoted key.
    key: Vec<u8>,
    imported: ImportedKeys,
}

impl Reader {
    /// Creates a parser for at most `n_bytes` of input. Allocates the deduplication table (at most 34 MB) up front, so
    /// that it never needs rehashing.
    pub fn new(n_bytes: usize) -> Reader {
        Reader {
            layout: None,
            n_skipped_lines: 0,
            row: Vec::new(),
            row_line: 1,
            line: 1,
            cells: cell_reader(b','),
            is_after_cr: false,
            is_skipping: false,
            n_bytes: 0,
            index: KeyIndex::new(n_bytes),
            key: Vec::new(),
            imported: ImportedKeys::default(),
        }
    }

    /// Uses an explicit layout and skips the first `n_skipped_lines` lines.
    pub fn with_layout(mut self, layout: Layout, n_skipped_lines: u32) -> Reader {
        self.set_layout(layout);
        self.n_skipped_lines = n_skipped_lines;
        self
    }

    fn set_layout(&mut self, layout: Layout) {
        self.layout = Some(layout);
        self.cells = cell_reader(layout.separator);
        self.imported.format = Some(layout.format);
        let [reads, writes, bytes] = layout.numbers.map(|column| column.map(|_| Vec::new()));
        self.imported.reads = reads;
        self.imported.writes = writes;
        self.imported.bytes = bytes;
    }

    /// Parses the next chunk of input.
    pub fn feed(&mut self, chunk: &[u8]) {
        let mut rest = chunk;
        while let Some((&byte, after)) = rest.split_first() {
            let n_plain = self.n_plain(rest);
            if n_plain > 0 {
                let (plain, after) = rest.split_at(n_plain);
                self.n_bytes += n_plain;
                self.row.extend_from_slice(plain);
                self.is_after_cr = false;
                rest = after;
                continue;
            }
            rest = after;
            self.n_bytes += 1;
            if self.n_bytes <= BYTES_MAX {
                self.feed_byte(byte);
            } else if self.n_bytes == BYTES_MAX + 1 {
                let truncated = std::mem::take(&mut self.row);
                self.record_error(self.row_line, &truncated, RowError::LargeFile);
            } else {
                return;
            }
        }
    }

    /// Returns the number of leading bytes without special meaning, which the fast path copies in bulk.
    fn n_plain(&self, bytes: &[u8]) -> usize {
        if self.layout.is_none() || self.is_skipping {
            return 0;
        }
        let n_max = (ROW_BYTES_MAX - self.row.len()).min(BYTES_MAX.saturating_sub(self.n_bytes)).min(bytes.len());
        bytes[..n_max].iter().position(|byte| matches!(byte, b'\n' | b'\r')).unwrap_or(n_max)
    }

    /// Ends the input and returns the result.
    pub fn finish(mut self) -> ImportedKeys {
        if self.is_in_quotes() {
            self.recover();
        }
        self.end_row();
        self.imported
    }

    fn feed_byte(&mut self, byte: u8) {
        let is_line_end = matches!(byte, b'\n' | b'\r');
        if std::mem::take(&mut self.is_after_cr) && byte == b'\n' {
            return;
        }
        if is_line_end && !self.is_in_quotes() {
            self.is_after_cr = byte == b'\r';
            self.line += 1;
            return self.end_row();
        }
        if self.is_skipping {
            return;
        }
        if self.row.len() == ROW_BYTES_MAX {
            self.recover();
            return self.feed_byte(byte);
        }
        let is_lf_of_crlf = byte == b'\n' && self.row.last() == Some(&b'\r');
        self.line += u32::from(is_line_end && !is_lf_of_crlf);
        self.row.push(byte);
        // A list in a link may start with the byte order mark of the file that it came from.
        if self.n_bytes == 3 && self.row == b"\xef\xbb\xbf" {
            self.row.clear();
        }
    }

    fn is_in_quotes(&mut self) -> bool {
        let is_lines = self.layout.is_some_and(|layout| layout.format == Format::Lines);
        !is_lines && self.row.contains(&b'"') && self.cells.is_open(&self.row)
    }

    fn end_row(&mut self) {
        if !std::mem::take(&mut self.is_skipping) {
            let mut row = std::mem::take(&mut self.row);
            self.parse_row(&row);
            row.clear();
            self.row = row;
        }
        self.row_line = self.line;
    }

    /// Recovers from a line that is too long or a quote that is not closed. In the second case, re-parses the buffered
    /// lines as separate rows and continues with the last.
    fn recover(&mut self) {
        let text = std::mem::take(&mut self.row);
        let mut start = 0;
        for (at, &byte) in text.iter().enumerate() {
            if matches!(byte, b'\n' | b'\r') {
                self.parse_row(&text[start..at]);
                start = at + 1;
                let is_cr_of_crlf = byte == b'\r' && text.get(start) == Some(&b'\n');
                self.row_line += u32::from(!is_cr_of_crlf);
            }
        }
        self.is_after_cr = text.last() == Some(&b'\r');
        self.row.extend_from_slice(&text[start..]);
        if self.row.len() == ROW_BYTES_MAX {
            let row = std::mem::take(&mut self.row);
            self.record_error(self.row_line, &row, RowError::LongRow);
            self.is_skipping = true;
        }
    }

    /// Parses a complete row.
    fn parse_row(&mut self, row: &[u8]) {
        // Spreadsheets export blank rows as bare separators.
        let separator =
            self.layout.filter(|layout| layout.format != Format::Lines).map_or(b' ', |layout| layout.separator);
        let is_blank = row.iter().all(|byte| byte.is_ascii_whitespace() || *byte == separator);
        if is_blank || self.row_line <= self.n_skipped_lines {
            return;
        }
        let layout = match self.layout {
            Some(layout) => layout,
            None => {
                let layout = Layout::detect(row);
                self.set_layout(layout);
                if layout.format == Format::TableWithHeader {
                    return;
                }
                layout
            }
        };
        match self.add(row, layout) {
            Ok(()) => self.imported.n_rows += 1,
            Err(error) => self.record_error(self.row_line, row, error),
        }
    }

    fn record_error(&mut self, line: u32, row: &[u8], error: RowError) {
        self.imported.n_rows += 1;
        self.imported.n_bad += 1;
        if self.imported.bad.len() < N_EXPLAINED_MAX {
            let start = String::from_utf8_lossy(&row[..row.len().min(160)]);
            let mut text: String = start.chars().take(40).collect();
            if text.len() < row.len() {
                text.push('…');
            }
            self.imported.bad.push(BadRow { line, text, error });
        }
    }

    fn add(&mut self, row: &[u8], layout: Layout) -> Result<(), RowError> {
        self.key.clear();
        if layout.format == Format::Lines {
            self.key.extend_from_slice(row);
            return self.upsert([0; 3]);
        }
        let numbers = self.read_fields(row, layout)?;
        self.upsert(numbers)
    }

    /// Reads a table's row. Appends its key to `self.key`, and returns its numbers.
    fn read_fields(&mut self, row: &[u8], layout: Layout) -> Result<[u32; 3], RowError> {
        let mut numbers = [0; 3];
        let mut found = 0;
        let mut first_error = None;
        self.cells.read_row(row, |field| {
            if found == layout.key {
                self.key.extend_from_slice(field);
            }
            if let Some(column_index) = layout.numbers.iter().position(|&column| column == Some(found)) {
                match parse_number_field(field, layout, column_index) {
                    Ok(number) => numbers[column_index] = number,
                    Err(error) => first_error = first_error.take().or(Some(error)),
                }
            }
            found += 1;
        })?;

        if found != layout.n_fields {
            return Err(RowError::Fields { expected: layout.n_fields, found });
        }
        first_error.map_or(Ok(numbers), Err)
    }

    /// Inserts the current key with its reads, writes and bytes. If an earlier row has the same key, the reads and
    /// writes are added up, and the larger size is kept.
    fn upsert(&mut self, numbers: [u32; 3]) -> Result<(), RowError> {
        let key = &self.key;
        if key.is_empty() {
            return Err(RowError::NoKey);
        }
        if key.len() > KEY_BYTES_MAX {
            return Err(RowError::LongKey(key.len()));
        }
        str::from_utf8(key).map_err(|_| RowError::NotUtf8)?;

        let imported = &mut self.imported;
        let columns = [&mut imported.reads, &mut imported.writes, &mut imported.bytes];
        if let Some(earlier_row) = self.index.find_or_insert(key, &imported.keys)? {
            imported.n_duplicates += 1;
            for (column_index, (column, number)) in columns.into_iter().zip(numbers).enumerate() {
                if let Some(column) = column {
                    let before = column[earlier_row];
                    column[earlier_row] =
                        if column_index == BYTES_COLUMN { before.max(number) } else { before.saturating_add(number) };
                }
            }
            return Ok(());
        }

        if !imported.keys.push(key) {
            return Err(RowError::ManyKeys);
        }
        for (column, number) in columns.into_iter().zip(numbers) {
            if let Some(column) = column {
                column.push(number);
            }
        }
        Ok(())
    }
}

/// Fixed-size open-addressing hash table of key indices, for finding duplicates.
#[derive(Debug)]
struct KeyIndex {
    /// The index of a key plus one, or 0 for an empty slot.
    slots: Vec<u32>,
    bits: u32,
    n_max: usize,
}

impl KeyIndex {
    /// Sizes the table for the most keys that `n_bytes` of input can contain.
    fn new(n_bytes: usize) -> KeyIndex {
        let n_max = (n_bytes.min(BYTES_MAX) / 2 + 1).min(N_KEYS_MAX);
        // Keep the load factor at or below 3/4.
        let bits = (n_max * 4 / 3 + 1).next_power_of_two().ilog2();
        KeyIndex { slots: vec![0; 1 << bits], bits, n_max }
    }

    /// Returns the index of an equal key. If there is none, registers this key, which the caller must then append to
    /// `keys`.
    fn find_or_insert(&mut self, key: &[u8], keys: &Keys) -> Result<Option<usize>, RowError> {
        let mut slot = (hash::hash_key(key) >> (u64::BITS - self.bits)) as usize;
        while self.slots[slot] > 0 {
            let at = self.slots[slot] as usize - 1;
            if keys.get(at) == key {
                return Ok(Some(at));
            }
            slot = (slot + 1) % self.slots.len();
        }
        if keys.len() == self.n_max {
            return Err(RowError::ManyKeys);
        }
        self.slots[slot] = keys.len() as u32 + 1;
        Ok(None)
    }
}

/// Returns the parser of fields. A space before a quote is part of the key, because existing URLs contain lists that
/// rely on that.
fn cell_reader(separator: u8) -> CellReader {
    CellReader::new(CsvDialect { separator, is_spaced: false })
}

/// Names of the optional numeric columns.
pub const NUMBERS: [&str; 3] = ["reads", "writes", "bytes"];

/// The index of `bytes` in [`NUMBERS`].
const BYTES_COLUMN: usize = 2;

/// Column layout of the input. By default it is detected from the first row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Layout {
    pub format: Format,
    /// The field separator.
    pub separator: u8,
    pub n_fields: usize,
    /// The column of the key.
    pub key: usize,
    /// The columns of [`NUMBERS`].
    pub numbers: [Option<usize>; 3],
}

impl Layout {
    /// Each line is a key.
    pub const LINES: Layout =
        Layout { format: Format::Lines, separator: b',', n_fields: 1, key: 0, numbers: [None; 3] };

    /// Detects the layout from the first row.
    pub fn detect(first: &[u8]) -> Layout {
        // A line with pipes is a key, such as `user|42`.
        let table = |separator| if separator == '|' { None } else { Layout::detect_table(first, separator as u8) };
        find_separator(Precedence::CommaFirst, table).unwrap_or(Layout::LINES)
    }

    fn detect_table(first: &[u8], separator: u8) -> Option<Layout> {
        let mut names = Vec::new();
        cell_reader(separator).read_row(first, |name| names.push(name.trim_ascii().to_ascii_lowercase())).ok()?;
        let n_fields = names.len();
        let column = |name: &str| names.iter().position(|field| field == name.as_bytes());
        let numbers = NUMBERS.map(column);
        let is_other = |name: &[u8]| !NUMBERS.iter().any(|number| number.as_bytes() == name);
        let key = column("key").or_else(|| names.iter().position(|name| is_other(name)));
        let table = Layout { format: Format::TableWithHeader, separator, n_fields, key: key?, numbers };
        if column("key").is_some() || numbers.iter().any(Option::is_some) {
            return Some(table);
        }
        let has_numbers = (2..=4).contains(&n_fields) && names[1..].iter().all(|name| parse_digits(name).is_some());
        let is_quoted = n_fields == 1 && first.starts_with(b"\"");
        let numbers = [1, 2, 3].map(|at| (at < n_fields).then_some(at));
        (has_numbers || is_quoted).then_some(Layout { format: Format::Table, key: 0, numbers, ..table })
    }
}

/// Parses a field of the column with this index in [`NUMBERS`].
fn parse_number_field(text: &[u8], layout: Layout, column_index: usize) -> Result<u32, RowError> {
    const QUOTED_CHARS_MAX: usize = 20;

    parse_number(text, layout.separator).ok_or_else(|| {
        let start = String::from_utf8_lossy(text).chars().take(QUOTED_CHARS_MAX).collect();
        RowError::NotANumber(NUMBERS[column_index], start)
    })
}

/// Parses an integer, also accepting forms such as `30.0` and `1 200`; an empty field is 0. A comma groups thousands
/// only in comma-separated tables, and a point only in semicolon-separated ones; elsewhere they are decimal marks.
fn parse_number(text: &[u8], separator: u8) -> Option<u32> {
    let text = text.trim_ascii();
    parse_digits(text).or_else(|| parse_grouped(text, separator))
}

/// Parses a number whose digits are in groups of three.
fn parse_grouped(text: &[u8], separator: u8) -> Option<u32> {
    let text = std::str::from_utf8(text).ok()?;
    let thousands_separator = if separator == b';' { '.' } else { char::from(separator) };
    let grouping = [thousands_separator, ' ', '\u{a0}', '\u{202f}', '\'', '’'];

    let (first, rest) = text.split_once(grouping)?;
    let is_grouped = (1..=3).contains(&first.len()) && rest.split(grouping).all(|group| group.len() == 3);
    if !is_grouped {
        return None;
    }
    parse_digits(text.replace(grouping, "").as_bytes())
}

fn parse_digits(text: &[u8]) -> Option<u32> {
    text.strip_suffix(b".0").unwrap_or(text).iter().try_fold(0u32, |sum, &digit| {
        digit.is_ascii_digit().then_some(())?;
        sum.checked_mul(10)?.checked_add(u32::from(digit - b'0'))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::{Expect, expect};

    fn read(text: &[u8]) -> ImportedKeys {
        let mut reader = Reader::new(text.len());
        reader.feed(text);
        reader.finish()
    }

    /// Formats an import: the format, each key with its numbers, and the bad rows.
    fn import_lines(imported: &ImportedKeys) -> String {
        let numbers = |at: usize| {
            let columns = [("reads", &imported.reads), ("writes", &imported.writes), ("bytes", &imported.bytes)];
            columns
                .map(|(name, column)| column.as_ref().map_or(String::new(), |column| format!(" {name}={}", column[at])))
        };
        let mut lines = vec![format!("{:?}", imported.format)];
        let keys = imported.keys.iter().enumerate();
        lines.extend(keys.map(|(at, key)| format!("{:?}{}", String::from_utf8_lossy(key), numbers(at).concat())));
        lines.extend(imported.bad.iter().map(|bad| format!("line {}, `{}`: {}", bad.line, bad.text, bad.error)));
        let counts = (imported.n_rows, imported.n_bad, imported.n_duplicates);
        lines.push(format!("{} rows, {} bad, {} again", counts.0, counts.1, counts.2));
        lines.join("\n") + "\n"
    }

    fn check(text: &str, expect: Expect) {
        expect.assert_eq(&import_lines(&read(text.as_bytes())));
    }

    #[test]
    fn lines_are_keys() {
        check(
            "user-1\nuser-2, and more\n\n  \nuser-3",
            expect![[r#"
            Some(Lines)
            "user-1"
            "user-2, and more"
            "user-3"
            3 rows, 0 bad, 0 again
        "#]],
        );
    }

    #[test]
    fn a_header_names_the_columns() {
        check(
            "Writes,note,key,bytes\n5,x,a,100\n,,b,7\n",
            expect![[r#"
            Some(TableWithHeader)
            "a" writes=5 bytes=100
            "b" writes=0 bytes=7
            2 rows, 0 bad, 0 again
        "#]],
        );
        check(
            "id;reads\na;1\nb;2\n",
            expect![[r#"
            Some(TableWithHeader)
            "a" reads=1
            "b" reads=2
            2 rows, 0 bad, 0 again
        "#]],
        );
    }

    #[test]
    fn a_table_needs_no_header() {
        check(
            "a,1\n\"b, \"\"c\"\"\",2\n\"d\ne\",3",
            expect![[r#"
            Some(Table)
            "a" reads=1
            "b, \"c\"" reads=2
            "d\ne" reads=3
            3 rows, 0 bad, 0 again
        "#]],
        );
        check(
            "\"a, b\"\n\"c\"\nd",
            expect![[r#"
            Some(Table)
            "a, b"
            "c"
            "d"
            3 rows, 0 bad, 0 again
        "#]],
        );
        check(
            "a\t1\t2\t3",
            expect![[r#"
            Some(Table)
            "a" reads=1 writes=2 bytes=3
            1 rows, 0 bad, 0 again
        "#]],
        );
    }

    #[test]
    fn all_line_endings_and_a_byte_order_mark_are_accepted() {
        check(
            "\u{feff}key,reads\r\na,1\r\n\r\nb,2\rc,3\n\rd,x",
            expect![[r#"
            Some(TableWithHeader)
            "a" reads=1
            "b" reads=2
            "c" reads=3
            line 7, `d,x`: `x` is no number of reads: write a whole one below 4,294,967,296, such as `120`
            4 rows, 1 bad, 0 again
        "#]],
        );
        check(
            "\u{feff}\"a\",1",
            expect![[r#"
            Some(Table)
            "a" reads=1
            1 rows, 0 bad, 0 again
        "#]],
        );
    }

    #[test]
    fn thousands_separators_are_accepted_but_decimals_are_not() {
        check(
            "key,reads\na,\"1,200\"\nb,12 345 678\nc,1.200\nd,\"12,00\"\n",
            expect![[r#"
                Some(TableWithHeader)
                "a" reads=1200
                "b" reads=12345678
                line 4, `c,1.200`: `1.200` is no number of reads: write a whole one below 4,294,967,296, such as `120`
                line 5, `d,"12,00"`: `12,00` is no number of reads: write a whole one below 4,294,967,296, such as `120`
                4 rows, 2 bad, 0 again
            "#]],
        );
        check(
            "key;reads\na;1.200\nb;1,200\n",
            expect![[r#"
                Some(TableWithHeader)
                "a" reads=1200
                line 3, `b;1,200`: `1,200` is no number of reads: write a whole one below 4,294,967,296, such as `120`
                2 rows, 1 bad, 0 again
            "#]],
        );
    }

    #[test]
    fn a_bad_row_is_explained_and_the_others_are_read() {
        check(
            "key,reads\na,1\nb,x\nc\nd,1,2\n,3\n\"e\"f,1\ng,4294967296\nh,-1\ni, 12 \n\"\",5",
            expect![[r#"
                Some(TableWithHeader)
                "a" reads=1
                "i" reads=12
                line 3, `b,x`: `x` is no number of reads: write a whole one below 4,294,967,296, such as `120`
                line 4, `c`: it has 1 of 2 fields: write the others, or take the row out
                line 5, `d,1,2`: it has 3 fields and the first row 2: put a key that holds a separator in quotes, `"a, b"`
                line 6, `,3`: it has no key: write one, or take the row out
                line 7, `"e"f,1`: something follows a closing quote: write a quote inside a field as `""`
                line 8, `g,4294967296`: `4294967296` is no number of reads: write a whole one below 4,294,967,296, such as `120`
                line 9, `h,-1`: `-1` is no number of reads: write a whole one below 4,294,967,296, such as `120`
                line 11, `"",5`: it has no key: write one, or take the row out
                10 rows, 8 bad, 0 again
            "#]],
        );
    }

    #[test]
    fn unclosed_quote_invalidates_only_its_line() {
        check(
            "key,reads\n\"a,1\nb,2\nc,3\n",
            expect![[r#"
            Some(TableWithHeader)
            "b" reads=2
            "c" reads=3
            line 2, `"a,1`: a quote is not closed: add a `"`, or write one inside a field as `""`
            3 rows, 1 bad, 0 again
        "#]],
        );
        let many: String = (0..2000).map(|at| format!("k{at},{at}\n")).collect();
        let imported = read(format!("a,1\n\"b,2\n{many}").as_bytes());
        assert_eq!((imported.keys.len(), imported.n_bad, imported.bad[0].line), (2001, 1, 2));
        assert_eq!(imported.reads.expect("a column")[1..], (0..2000).collect::<Vec<_>>());
    }

    #[test]
    fn duplicate_keys_are_merged() {
        check(
            "a,1,10,5\nb,2,20,6\na,3,30,4\n",
            expect![[r#"
            Some(Table)
            "a" reads=4 writes=40 bytes=5
            "b" reads=2 writes=20 bytes=6
            3 rows, 0 bad, 1 again
        "#]],
        );
    }

    #[test]
    fn invalid_keys_are_reported() {
        let long = "x".repeat(KEY_BYTES_MAX + 1);
        let text = [b"ok\n\xff\xfe\n", long.as_bytes(), b"\n", &[b'y'; 10_000], b"\nlast"].concat();
        expect![[r#"
            Some(Lines)
            "ok"
            "last"
            line 2, `��`: its key is not UTF-8: save the file in that encoding
            line 3, `xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx…`: its key has 257 bytes: shorten it to 256
            line 4, `yyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyyy…`: it is longer than 4096 bytes: is every key on a line of its own?
            5 rows, 3 bad, 0 again
        "#]].assert_eq(&import_lines(&read(&text)));
    }

    #[test]
    fn only_the_first_bad_rows_are_explained() {
        let imported = read(format!("a,1\n{}", "b\n".repeat(1000)).as_bytes());
        assert_eq!((imported.n_bad, imported.n_rows, imported.bad.len()), (1000, 1001, N_EXPLAINED_MAX));
    }

    #[test]
    fn empty_input_gives_no_keys() {
        assert_eq!(read(b""), ImportedKeys::default());
        assert_eq!(read(b"\n \r\n\t"), ImportedKeys::default());
    }

    #[test]
    fn input_beyond_the_limits_is_rejected() {
        let mut reader = Reader::new(0);
        reader.feed(b"a\nb\nc\n");
        let imported = reader.finish();
        assert_eq!((imported.keys.len(), &imported.bad[0].error, imported.n_bad), (1, &RowError::ManyKeys, 2));

        let row = [b'x'; 99].as_slice();
        let mut reader = Reader::new(BYTES_MAX);
        (0..BYTES_MAX / 100).for_each(|_| reader.feed(&[row, b"\n"].concat()));
        reader.feed(b"more\nand more");
        let imported = reader.finish();
        assert_eq!((imported.keys.len(), imported.n_duplicates, imported.n_bad), (1, BYTES_MAX as u32 / 100 - 1, 1));
        assert_eq!((imported.bad[0].line, &imported.bad[0].error), (BYTES_MAX as u32 / 100 + 1, &RowError::LargeFile));
    }
}
