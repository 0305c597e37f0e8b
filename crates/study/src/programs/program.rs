//! A user's server program.

/// The text of a server program, and whether it can be run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Program {
    pub source: String,
    /// Whether it was saved in Faultline's old language. That looks like JavaScript but behaves differently, so the
    /// program is not run until the user says that it is rewritten.
    pub needs_rewrite: bool,
}

impl Program {
    /// Creates a JavaScript program.
    pub fn new(source: impl Into<String>) -> Program {
        Program { source: source.into(), needs_rewrite: false }
    }
}
