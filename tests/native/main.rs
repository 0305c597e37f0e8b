//! Integration tests: the content is true, links and images are stable, every page is well-formed, and the source
//! follows the project's conventions.
//!
//! Most tests loop over [`faultline_platform::content::LABS`] and the content, so a new lab, card or page is covered
//! automatically. Update golden files with `UPDATE_EXPECT=1 cargo test --test native`.

mod architecture;
mod card_pictures;
mod checkers;
mod content_errors;
mod content_index;
mod corpus;
mod doc_tables;
mod embed;
mod embed_options;
mod evidence;
mod exams;
mod goal_measures;
mod golden_images;
mod guessing;
mod library;
mod links;
mod own_material;
mod pages;
mod parity;
mod project;
mod real_systems;
mod report_labels;
mod reports;
mod solve;
mod syllabus;
mod template;
mod term_links;
mod typed_input;

use faultline_strict_html as markup;
