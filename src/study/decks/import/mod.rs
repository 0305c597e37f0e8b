//! Deck importers, one module per file format. Each turns its input into card drafts, which the parent module
//! validates.

mod anki;
mod choice_columns;
mod column_names;
mod gift;
mod headerless;
mod plain_text;
pub mod spreadsheet;
pub mod toml;
