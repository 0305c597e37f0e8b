//! What the clients' speech bubbles say.

use faultline_platform::format::{join_words, rounded_ms};

use super::SystemState;
use crate::cluster::draw::participant_name;
use crate::cluster::instant::UNKNOWN;
use crate::cluster::labels::{REFUSAL, TIMEOUT};
use crate::cluster::view_model::{Participant, SecondLine, Speech};
use crate::description::value_in_words;

impl SystemState<'_> {
    /// Says which server each client uses, if it has only one, and what it is doing or last got.
    pub fn clients(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        for (client, _) in (0..).zip(&self.frame.layout.clients).filter(|(_, slot)| slot.is_some()) {
            let name = participant_name(Participant::Client(client));
            if self.n_servers() > 1
                && let [server] = self.servers_of(client)[..]
            {
                sentences.push(format!("{name} uses {}.", self.name(server)));
            }
            let speech = self.frame.speeches.get(usize::from(client));
            sentences.extend(speech.and_then(|speech| describe_speech(name, speech)));
        }
        sentences
    }

    /// Returns the servers to which a client's links are drawn.
    pub(super) fn servers_of(&self, client: u8) -> Vec<u8> {
        let link = |server| self.frame.layout.find_link(Participant::Client(client), Participant::Server(server));
        (0..self.n_servers()).filter(|server| link(*server).is_some_and(|(link, _)| !link.is_quiet)).collect()
    }
}

/// Turns a speech bubble into a sentence about its speaker. Returns `None` if there is no bubble.
fn describe_speech(name: &str, speech: &Speech) -> Option<String> {
    let action = predicate(speech.text, !speech.cards.is_empty())?;
    let values: Vec<String> = speech.cards.iter().map(|card| value_in_words(&card.text)).collect();
    let mut sentence = format!("{name} {action} {}", join_words(&values, "and")).trim_end().to_owned();

    match &speech.second_line {
        SecondLine::ShouldBe(value) => sentence += &format!(" instead of {}", value_in_words(value)),
        SecondLine::After(value) => sentence += &format!(" after {} had been read", value_in_words(value)),
        SecondLine::Progress { n_answered, n_needed, .. } => {
            sentence += &format!(", with {n_answered} of {n_needed} answers");
        }
        SecondLine::Took(time) => sentence += &format!(" after {}", rounded_ms(time.0 as f64, 0)),
        SecondLine::None | SecondLine::Then(_) => {}
        SecondLine::Note(note) => sentence += &format!(" ({note})"),
    }

    // The verb has already named a timeout or a refusal.
    if let Some(term) = speech.term.filter(|term| ![TIMEOUT, REFUSAL].contains(term)) {
        sentence += &format!(": {}", term.text.trim_end());
    }
    if let SecondLine::Then(next) = &speech.second_line {
        return Some(format!("{sentence}. {}", describe_speech(name, next)?));
    }
    Some(sentence + ".")
}

/// Turns the words of a bubble into what follows its speaker's name.
fn predicate(words: &str, has_values: bool) -> Option<String> {
    let predicate = match words {
        "" => return None,
        UNKNOWN => "has no answer yet",
        "Read" if has_values => "is reading the key",
        "Read" => "is reading",
        "Write" => "is writing",
        "Add" => "is adding",
        "Withdraw" | "I want" | "Take" => "is withdrawing",
        "Refused" => "was refused",
        "Read refused" => "had a read refused",
        "Write refused" => "had a write refused",
        "Write failed" => "had a write fail",
        "Debit" => "had a debit of",
        "Declined" => "was declined",
        past_tense => return Some(past_tense.to_ascii_lowercase()),
    };
    Some(predicate.to_owned())
}
