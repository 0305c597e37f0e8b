//! Storage durability: what survives on disk after a crash.

pub mod formulas;
pub mod power_cut;
