//! The `answer` message that an embedded card posts to its host page. Nothing is sent outside an iframe.

use faultline_platform::{content, embed};
use faultline_study::progress::{AnswerMode, Rating};
use wasm_bindgen::JsValue;

/// An answer to a card, as reported to the host page. All texts are plain.
pub struct AnswerEvent<'a> {
    pub card: &'a str,
    pub mode: AnswerMode,
    /// Whether the answer was correct; `None` for a self-rated card.
    pub is_right: Option<bool>,
    pub rating: Rating,
    /// The student's answer; empty for a recall card.
    pub given: &'a str,
    /// The correct answer.
    pub expected: &'a str,
}

impl AnswerEvent<'_> {
    /// Posts the event to the host page.
    pub fn post(&self) {
        if !embed::is_embedded() {
            return;
        }
        let text = JsValue::from_str;
        let topic = content::topic_of_card(self.card).map_or("", |topic| topic.id);
        embed::post_to_host(
            "answer",
            &[
                ("card", text(self.card)),
                ("topic", text(topic)),
                ("kind", text(self.mode.name())),
                ("correct", self.is_right.map_or(JsValue::NULL, JsValue::from_bool)),
                ("rating", text(self.rating.name())),
                ("given", text(self.given)),
                ("expected", text(self.expected)),
            ],
        );
    }
}
