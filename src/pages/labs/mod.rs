//! The gallery of labs, and the page around each lab.

pub mod card_origin;
pub mod gallery;
pub mod lab;
