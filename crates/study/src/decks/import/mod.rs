//! Deck importers: one module per file format, and the helpers that they share for column names and answer keys. Each
//! importer turns its input into named fields, which `card_draft` validates.

mod anki;
mod choice_columns;
mod cleaning;
mod column_names;
pub mod format;
mod gift;
mod headerless;
mod notes;
mod plain_text;
pub mod spreadsheet;
pub mod toml;
