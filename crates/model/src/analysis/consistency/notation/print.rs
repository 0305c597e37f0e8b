//! Prints a history in its notation.

use std::fmt::Write;

use super::cursor::Cursor;
use super::{DEFAULT_INITIAL, is_nil};
use crate::analysis::consistency::{History, Op, OpKind};

fn is_word(text: &str) -> bool {
    Cursor(text).word() == Some(text)
}

/// Returns a key or a value, in quotes unless it is a word.
fn atom(text: &str) -> String {
    if is_word(text) { text.to_owned() } else { format!("\"{text}\"") }
}

fn can_quote(text: &str) -> bool {
    !text.contains(|c: char| c.is_control() || matches!(c, '"' | ';' | '#'))
}

impl History {
    /// Formats the history in its notation, with `separator` between the clients.
    ///
    /// Fingerprints in released URLs depend on this text, so it must not change.
    pub fn to_text(&self, separator: &str) -> String {
        let mut parts: Vec<String> = self.clients.iter().map(|client| format!("{client}:")).collect();
        for op in &self.ops {
            let mark = ["", "!", "?"][op.completion as usize];
            let key = atom(&op.key);
            let value = atom(&op.value);
            let part = &mut parts[op.client];
            // Writing to a string cannot fail.
            let _ = match op.kind {
                OpKind::Read => write!(part, " R({key}){value}{mark}"),
                OpKind::Write => write!(part, " W({key}){value}{mark}"),
                OpKind::Cas => write!(part, " CAS({key}){}>{value}{mark}", atom(&op.expected)),
            };
            let _ = match (self.is_timed, op.start < op.end || !op.is_timed_out()) {
                (false, _) => Ok(()),
                (true, false) => write!(part, "@{}..", op.start),
                (true, true) => write!(part, "@{}..{}", op.start, op.end),
            };
        }
        if self.initial != DEFAULT_INITIAL {
            parts.insert(0, format!("init {}", atom(&self.initial)));
        }
        parts.join(separator)
    }

    /// Returns whether [`Self::to_text`] parses as the same history. Names and values from a file may have characters
    /// that the notation reserves.
    pub fn has_notation(&self) -> bool {
        self.can_print_value(&self.initial)
            && self.clients.iter().all(|client| client.split(' ').all(is_word))
            && self.ops.iter().all(|op| self.can_print_op(op))
    }

    fn can_print_op(&self, op: &Op) -> bool {
        can_quote(&op.key)
            && self.can_print_value(&op.value)
            && (op.kind != OpKind::Cas || self.can_print_value(&op.expected))
    }

    fn can_print_value(&self, text: &str) -> bool {
        // The parser replaces nil by the initial value.
        let is_read_back_unchanged = !is_nil(text) || (text == "nil" && self.initial == text);
        can_quote(text) && is_read_back_unchanged
    }
}
