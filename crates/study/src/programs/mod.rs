//! The server programs that users write in the protocol editor. `saved` has the storage format, and `tab` the rules
//! that keep one tab from overwriting another's work.
//!
//! The editor's undo history ends when it opens another challenge or another version, so undo cannot overwrite either.

mod program;
mod saved;
mod tab;

pub use program::Program;
pub use saved::{SavedProgram, restore};
pub use tab::ProgramTab;
