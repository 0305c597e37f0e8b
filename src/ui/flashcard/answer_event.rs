//! The `answer` message that an embedded flashcard posts to its host page. Nothing is sent outside an iframe.

use wasm_bindgen::JsValue;

use crate::content;
use crate::platform::embed;
use crate::study::progress::{How, Rating};

/// An answer to a card, as reported to the host page. All texts are plain.
pub struct Answered<'a> {
    pub card: &'a str,
    pub how: How,
    /// Whether the answer was correct; `None` for a self-rated card.
    pub is_right: Option<bool>,
    pub rating: Rating,
    /// The student's answer; empty for a recall card.
    pub given: &'a str,
    /// The correct answer.
    pub expected: &'a str,
}

impl Answered<'_> {
    /// Posts the event to the host page.
    pub fn tell(&self) {
        if !embed::is_on() {
            return;
        }
        let text = JsValue::from_str;
        let topic = content::topic_of_card(self.card).map_or("", |topic| topic.id);
        embed::tell(
            "answer",
            &[
                ("card", text(self.card)),
                ("topic", text(topic)),
                ("kind", text(self.how.word())),
                ("correct", self.is_right.map_or(JsValue::NULL, JsValue::from_bool)),
                ("rating", text(self.rating.word())),
                ("given", text(self.given)),
                ("expected", text(self.expected)),
            ],
        );
    }
}
