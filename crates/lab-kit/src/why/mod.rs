//! "Why?": Play pauses when something goes wrong, shows what caused it, and tests what would have prevented it.
//!
//! ```text
//! facts ──▶ notice ──Why?──▶ Inquiry ──▶ moments ──▶ changes ──press──▶ the changed run
//!                                                       ▲                     │
//!                                                       └────────Undo─────────┘
//! ```
//!
//! The facts are those of [`faultline_model::analysis::explain`], and [`faultline_viz::wording`] has their sentences. A lab implements
//! [`Explained`], which proposes the changes. Its page calls [`use_why`], and hands the result to the frame.
//! All the rest loads with the lab's tabs.

pub mod conflicts;
mod inquiry;
mod inquiry_view;
mod lab;
mod milestone;
mod notice;
mod notice_view;
mod offers;
mod open_inquiry;
mod page;
mod panel;
mod prevention;
mod price;
mod render;
mod report;
mod reruns;
mod runs;
mod state;
pub mod timeouts;
mod words;

pub use self::inquiry::{Inquiry, InquiryStep, Question, Subject, inquire};
pub use self::lab::{Case, Explained, Fault, Remedy, Rerun};
pub use self::milestone::Milestone;
pub use self::page::{RenderWhy, RunOnScreen, Why, WhyContext, use_why};
pub use self::render::render_why;
pub use self::report::{ChangeReport, Explain, Explanation, MomentReport, explain_query};
