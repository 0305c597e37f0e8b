//! [`UndoStep`]: how a change joins the undo history.

/// The undo step to which a change belongs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UndoStep {
    New,
    /// That of the change before, whose drag or burst of typing it continues.
    Same,
}

impl UndoStep {
    pub fn same_if(continues: bool) -> UndoStep {
        if continues { UndoStep::Same } else { UndoStep::New }
    }
}
