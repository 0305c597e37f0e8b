//! Links into presenter mode, which the `present` parameter of a lab's URL turns on.
//!
//! ```text
//! labs/quorum/?present=3               step 3 of the lab's story
//! labs/quorum/?r=1&do=…&present=on     a custom run
//! labs/quorum/?r=1&do=…&present=What+will+Ben+get%3F    a custom run with a question for the audience
//! labs/quorum/?present=some-name       one of the lab's predictions or goals
//! ```

/// The parameter's name.
pub const KEY: &str = "present";
/// Its value for a run without a question or name.
pub const ON: &str = "on";
/// The button label.
pub const PRESENT: &str = "Present";
