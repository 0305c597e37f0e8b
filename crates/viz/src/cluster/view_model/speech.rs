//! The clients' speech bubbles.

use faultline_model::units::tick::Tick;

use super::{QuorumKind, TimeSeries, ValueCard, ValueStyle};
use crate::cluster::labels::{LOST_WRITE, Term};

/// A client's facial expression.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Expression {
    #[default]
    Calm,
    Good,
    /// The request timed out or was refused.
    Failed,
    /// The client saw an anomaly.
    Bad,
}

/// The content of a client's speech bubble.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Speech {
    /// Empty if there is no bubble.
    pub text: &'static str,
    pub cards: Vec<ValueCard>,
    pub second_line: SecondLine,
    pub expression: Expression,
    /// The term for what happened to the client, shown as a label.
    pub term: Option<&'static Term>,
}

/// The second line of a speech bubble, which describes an anomaly or a wait.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum SecondLine {
    #[default]
    None,
    ShouldBe(String),
    /// The newer value that had already been read.
    After(String),
    /// How many replicas have answered, of those that the request needs.
    Progress {
        kind: QuorumKind,
        n_answered: u8,
        n_needed: u8,
    },
    /// How long the request took.
    Took(Tick),
    /// Any other few words: `no milk`.
    Note(String),
    /// The client's next request or result, which shares the bubble.
    Then(Box<Speech>),
}

impl Speech {
    /// Creates a bubble with text only.
    pub fn from_text(text: &'static str, expression: Expression) -> Speech {
        Speech { text, expression, ..Speech::default() }
    }

    /// Creates a bubble with text and a value card.
    pub fn with_value(text: &'static str, value: impl ToString, style: ValueStyle, expression: Expression) -> Speech {
        Speech { text, cards: vec![ValueCard::new(value, style)], expression, ..Speech::default() }
    }

    /// Returns whether the bubble reports a lost write.
    pub fn is_loss(&self) -> bool {
        self.text == LOST
    }
}

const LOST: &str = "Lost";

/// Builds the speech bubbles of a panel from events in any order.
#[derive(Default)]
pub struct SpeechBuilder {
    /// (client, start time, bubble), unsorted.
    bubbles: Vec<(u8, Tick, Speech)>,
}

impl SpeechBuilder {
    pub fn say(&mut self, client: u8, at: Tick, speech: Speech) {
        self.bubbles.push((client, at, speech));
    }

    /// Records that the client's acknowledged write of `value` was found to be lost at `at`.
    pub fn report_loss(&mut self, client: u8, at: Tick, value: String) {
        let speech = Speech::with_value(LOST, value, ValueStyle::Anomalous, Expression::Bad);
        self.say(client, at, Speech { term: Some(&LOST_WRITE), ..speech });
    }

    /// Returns one time series of bubbles per client. A loss stays for `loss_duration`, even if its client goes on. The
    /// last bubble that it hides follows it.
    pub fn build(mut self, n_clients: u8, loss_duration: Tick) -> Vec<TimeSeries<Speech>> {
        self.bubbles.sort_by_cached_key(|(_, at, speech)| (*at, speech.is_loss()));

        let mut own = vec![vec![(Tick::ZERO, Speech::default())]; n_clients.into()];
        let mut hidden_until = vec![Tick::ZERO; n_clients.into()];
        for (client, at, speech) in self.bubbles.into_iter().filter(|(client, ..)| *client < n_clients) {
            let client = usize::from(client);
            if speech.is_loss() {
                own[client].retain(|(from, _)| *from <= at);
                hidden_until[client] = at + loss_duration;
                own[client].push((at, speech));
            } else {
                own[client].push((at.max(hidden_until[client]), speech));
            }
        }
        own.into_iter().map(TimeSeries::from_iter).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lost_write_overrides_later_bubbles_for_a_while() {
        let mut builder = SpeechBuilder::default();
        builder.say(0, Tick(10), Speech::from_text("Write", Expression::Calm));
        builder.report_loss(0, Tick(20), "7".to_owned());
        builder.say(0, Tick(30), Speech::from_text("Saved", Expression::Good));
        builder.say(0, Tick(80), Speech::from_text("Write", Expression::Calm));

        let spoken = &builder.build(1, Tick(25))[0];
        let text = |at: u64| spoken.at(Tick(at)).map(|speech| speech.text);
        assert_eq!([5, 15, 25, 40, 70, 90].map(text), ["", "Write", "Lost", "Lost", "Saved", "Write"].map(Some));
    }
}
