//! Former names of released items. Documented names are never removed.

#[deprecated(note = "renamed to `error`")]
pub mod fault {
    pub use crate::error::*;
}

#[deprecated(note = "renamed to `search`")]
pub mod hunt {
    pub use crate::search::*;
}

#[deprecated(note = "renamed to `challenges`")]
pub mod ladder {
    pub use crate::challenges::*;
}

#[deprecated(note = "renamed to `runtime`")]
pub mod server {
    pub use crate::runtime::*;
}
