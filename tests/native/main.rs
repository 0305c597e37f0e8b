//! Integration tests: the content is true, links and images are stable, every page is well-formed, and the source
//! follows the project's conventions.
//!
//! Most tests loop over [`faultline::content::LABS`] and the content, so a new lab, card or page is covered
//! automatically. Update golden files with `UPDATE_EXPECT=1 cargo test --test native`.

mod architecture;
mod availability_cases;
mod card_pictures;
mod checkers;
mod content_errors;
mod content_index;
mod corpus;
mod doc_tables;
mod embed;
mod embed_options;
mod evidence;
mod golden_images;
mod guessing;
mod lab_claims;
mod laws;
mod library;
mod links;
mod one_picture;
mod own_material;
mod page_tests;
mod pages;
mod parity;
mod project;
mod quorum_cases;
mod real_systems;
mod reasons;
mod report_labels;
mod reports;
mod seeds;
mod solve;
mod source;
mod store_cases;
mod syllabus;
mod template;
mod term_links;
mod typed_input;
mod verdicts;
mod why;

use faultline_strict_html as markup;
