//! Widgets and UI helpers shared by pages and labs. Nothing here depends on a protocol or a lab.

pub mod brand;
pub mod callback;
pub mod dialog;
pub mod evidence_link;
pub mod follow_up;
pub mod icon;
pub mod inline_input;
pub mod lazy;
pub mod memo;
pub mod notice;
pub mod portal;
pub mod presenter_link;
pub mod rich_text;
pub mod shortcuts;
pub mod size_watch;
pub mod slider;
pub mod sortable_list;
#[cfg(not(target_arch = "wasm32"))]
pub mod ssr;
pub mod table;
pub mod term;
pub mod text_field;
pub mod theme;
pub mod undo_step;
pub mod viewport;
pub mod widgets;
