//! The second line of a bubble, which counts a request's answers and then says how long it took.

use faultline_model::units::tick::Tick;
use faultline_viz::cluster::view_model::{Expression, QuorumKind, SecondLine, Speech, TimeSeries};

use super::Round;

/// Adds the progress of a client's requests to what it has `said`. `tells_times` adds how long each success took.
pub fn with_progress(said: &TimeSeries<Speech>, rounds: &[Round], client: u8, tells_times: bool) -> TimeSeries<Speech> {
    let own: Vec<&Round> = rounds.iter().filter(|round| round.operation.client == client).collect();
    let arrivals = own.iter().flat_map(|round| round.replies.iter().map(|reply| reply.arrived));
    let mut times: Vec<Tick> = said.times().chain(arrivals).collect();
    times.sort_unstable();

    let mut series = TimeSeries::default();
    for at in times {
        let mut speech = said.at(at).cloned().unwrap_or_default();
        let latest = own[..own.partition_point(|round| round.operation.invoked <= at)].last();
        if let Some(round) = latest
            && speech.second_line == SecondLine::None
        {
            speech.second_line = round.second_line(speech.expression, at, tells_times);
        }
        series.push(at, speech);
    }
    series
}

impl Round {
    /// Returns the second line of this request's bubble, whose first line has that `expression`.
    fn second_line(&self, expression: Expression, at: Tick, tells_times: bool) -> SecondLine {
        // Votes and stand-ins would make the count disagree with the result.
        let counts_replicas = self.size.is_some() && self.votes.is_none();
        let n_answered = self.replies.iter().filter(|reply| reply.arrived <= at).count();
        let is_short = counts_replicas && !self.is_refused && n_answered < self.n_needed;

        match (expression, self.operation.returned) {
            (Expression::Good, Some(returned)) if tells_times => SecondLine::Took(returned - self.operation.invoked),
            (Expression::Calm | Expression::Failed, _) if is_short => {
                let kind = if self.is_read() { QuorumKind::Read } else { QuorumKind::Write };
                SecondLine::Progress { kind, n_answered: n_answered as u8, n_needed: self.n_needed as u8 }
            }
            _ => SecondLine::None,
        }
    }
}
