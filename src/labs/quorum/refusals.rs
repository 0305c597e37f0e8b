//! Tells a live run's refused requests from those that timed out, in the bubbles, the history and the counters.

use faultline_model::tick::Tick;

use crate::lab_kit::live::{ClientResult, CompletedOp, Expression, Participant, Speech, TimeSeries, participant_name};
use crate::ui::format::pluralise;
use crate::viz::cluster::clients::summarise_ops;
use crate::viz::cluster::labels::{Term, Tone};

const REFUSAL: Term = Term { text: "refusal", id: "refused-request", tone: Tone::Failure };

/// Marks these results as refusals, and changes what their clients say. They must be in time order.
pub fn relabel<'a>(
    refused: impl Iterator<Item = (&'a CompletedOp, &'a mut ClientResult)>,
    speech: &mut [TimeSeries<Speech>],
) {
    let mut times = vec![Vec::new(); speech.len()];
    for (op, result) in refused {
        let (client, request) = (Participant::Client(op.client), if op.is_read { "read" } else { "write" });
        result.caption = format!("{}’s {request} was refused", participant_name(client));
        result.has_refusal = true;
        times[usize::from(op.client)].push(result.returned);
    }
    let refusal = Speech { term: Some(&REFUSAL), ..Speech::from_text("Refused", Expression::Failed) };
    for (series, times) in speech.iter_mut().zip(times).filter(|(_, times)| !times.is_empty()) {
        let before = std::mem::take(series);
        for at in before.times() {
            let said = before.at(at).copied().unwrap_or_default();
            series.push(at, if times.binary_search(&at).is_ok() { refusal } else { said });
        }
    }
}

/// Like [`summarise_ops`], but counts refusals apart from timeouts.
pub fn summarise(results: &[ClientResult], now: Tick) -> Vec<(String, bool)> {
    let n_refused = results.iter().filter(|result| result.has_refusal).count();
    if n_refused == 0 {
        return summarise_ops(results, now);
    }
    let others: Vec<ClientResult> = results.iter().filter(|result| !result.has_refusal).cloned().collect();
    let mut parts = summarise_ops(&others, now);
    parts[0].0 = pluralise(results.len(), "request");
    let refusals = format!("[{}](term:{})", pluralise(n_refused, REFUSAL.text), REFUSAL.id);
    parts.extend([(" · ".to_owned(), false), (refusals, false)]);
    parts
}
