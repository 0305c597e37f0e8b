//! At any instant of a live run, the bubbles and the caption describe that instant, and the counters equal the history.

use std::rc::Rc;

use faultline_lab_kit::cluster::ClusterLab;
use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::page_state::{Move, PageState, scene};
use faultline_lab_kit::scenario::actions::user_actions;
use faultline_lab_kit::scenario::live_params::phases;
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::units::prng;
use faultline_model::units::tick::Tick;
use faultline_platform::content::{self, strip_terms};
use faultline_platform::query::encode_query;
use faultline_viz::cluster::actions::UserActionKind;
use faultline_viz::cluster::caption::{CaptionOptions, caption};
use faultline_viz::cluster::clients::Summarise;
use faultline_viz::cluster::instant::{Instant, RunKind, UNKNOWN};
use faultline_viz::cluster::view_model::{ClusterRun, NEVER, OpStatus, Speech, ValueCard};
use rand::seq::IndexedRandom;
use rand::{Rng, RngExt};

use crate::live::Probe;
use crate::page::{RenderedPage, offered_values, open, press};

const N_SEEDS: u64 = 5;
const N_PRESSES: usize = 6;
const N_INSTANTS: usize = 300;
/// One second on screen, for a time scale of 1.
const SECOND: u64 = 10_000;

pub fn check<C: LabSpec + ClusterLab>() {
    check_from::<C>("mode=play");
}

/// Checks the live run at `query`, or the lab's default one if that is a finite scenario.
pub fn check_from<C: LabSpec + ClusterLab>(query: &str) {
    for seed in 0..N_SEEDS {
        let rng = &mut prng::stream(seed, "instants", C::LAB);
        let (state, until) = press_randomly::<C>(query, rng);
        let (config, time_scale) = (state.scene(), state.scene().strings().time_scale);
        let (model, actions) = (Rc::new(C::simulate(&phases(config), until)), Rc::new(user_actions(config)));
        let run = ClusterRun { model, actions, stale_from: NEVER, kind: RunKind::Live { time_scale } };
        let histories: Vec<&[Operation]> = run.model.traces.iter().map(|trace| trace.operations()).collect();
        for _ in 0..N_INSTANTS {
            let at = Tick(rng.random_range(0..until.0));
            let context = format!("{} at {}", state.to_query(), at.compact());
            for is_asking in [false, true] {
                let instant = Instant::at(&run, at, is_asking);
                for (panel, history) in run.model.panels.iter().zip(&histories) {
                    for (client, shown) in (0..).zip(instant.speeches(panel)) {
                        let bubble = Bubble { instant, is_asking, time_scale, history, client };
                        assert_eq!(bubble.problem(&shown), None, "{shown:?} of client {client}; {context}");
                    }
                }
            }
            let instant = Instant::at(&run, at, false);
            check_caption::<C>(&instant, rng.random(), &context);
            check_counters(config.summariser(), &instant, &histories.concat(), &context);
        }
    }
}

/// Presses faults, repairs and settings in Play, and returns the state with a time some way after the last press.
fn press_randomly<C: LabSpec + ClusterLab>(query: &str, rng: &mut impl Rng) -> (PageState<C>, Tick) {
    let (live, mut state) = (Probe::<C>::LIVE.expect("a live lab"), open::<C>(query));
    if scene::live_until(state.scene()).is_none() {
        state = open(&encode_query(C::LIVE_QUERY));
    }
    let time_scale = state.scene().strings().time_scale;
    let mut at = scene::live_until(state.scene()).expect("a live run");
    for _ in 0..N_PRESSES {
        at = at + Tick(rng.random_range(1_000..8 * SECOND) * time_scale);
        let row = C::SETTINGS.iter().filter(|row| live.timed_keys.contains(&row.key)).collect::<Vec<_>>();
        let row = row.choose(rng).filter(|_| rng.random_ratio(1, 3));
        let kind = match row.and_then(|row| Some((row.key, offered_values(&row.value.control(state.scene()))?))) {
            Some((key, values)) => UserActionKind::Set(key, values.choose(rng).expect("a control has values").clone()),
            None => UserActionKind::Step((live.pressable)(state.scene(), at).choose(rng).expect("a fault").clone()),
        };
        state = (live.act)(&state, at, kind);
    }
    (state, at + Tick(10 * SECOND * time_scale))
}

/// What a client's bubble is checked against: the simulator's history, not the view model.
struct Bubble<'a> {
    instant: Instant<'a>,
    is_asking: bool,
    time_scale: u64,
    history: &'a [Operation],
    client: u8,
}

impl Bubble<'_> {
    fn problem(&self, speech: &Speech) -> Option<&'static str> {
        let at = self.instant.at;
        let started = || self.history.iter().filter(|operation| operation.invoked <= at);
        let end = |operation: &Operation| operation.returned.filter(|returned| *returned <= at);
        let latest = started().rfind(|operation| operation.client == self.client);
        if speech.text == UNKNOWN {
            let is_waiting = latest.is_some_and(|latest| end(latest).is_none());
            let next = self.history.iter().find(|operation| operation.invoked > at);
            let reads_next = next.is_some_and(|next| next.client == self.client && !next.command.is_write());
            return (!(self.is_asking && (is_waiting || reads_next))).then_some("asks for no reason");
        }
        let Some(latest) = latest else { return (!speech.text.is_empty()).then_some("speaks before any request") };
        let has_card = |value| speech.cards.iter().any(|card| card.number() == Some(value));
        let is_loss = speech.is_loss();
        let Some(returned) = end(latest) else {
            let is_right = match written(latest) {
                Some(value) => speech.text == "Write" && has_card(value),
                None => speech.text == "Read",
            };
            return match () {
                () if self.is_asking && !self.follows_change() => Some("waits without a question mark"),
                // A loss outlasts the start of the next request, until something changes.
                () if is_right || is_loss || speech.text.is_empty() && self.has_lost_write() => None,
                () => Some("is not the pending request"),
            };
        };
        let has_changed =
            !self.is_asking && self.instant.run.actions.iter().any(|action| returned < action.at && action.at <= at);
        let was_read = self.is_asking || at.0 >= returned.0 + SECOND * self.time_scale;
        let is_overtaken = !latest.command.is_write()
            && started().any(|it| it.command.is_write() && it.invoked > returned && (was_read || end(it).is_some()));
        let is_right = match (latest.outcome.is_done(), written(latest)) {
            (true, Some(value)) => speech.text == "Saved" && has_card(value),
            (true, None) => speech.text == "Got" && has_card(value_read(latest)),
            (false, _) => ["Timed out", "Refused"].contains(&speech.text),
        };
        match () {
            () if is_loss => (!self.has_lost_write()).then_some("reports a loss that has not happened"),
            () if speech.text.is_empty() => {
                (!(has_changed || is_overtaken || self.has_lost_write())).then_some("has lost its result")
            }
            () if has_changed => Some("has outlasted a change"),
            () if is_overtaken => Some("has outlasted a newer write"),
            () => (!is_right).then_some("is not the latest result"),
        }
    }

    /// Returns whether the user has acted since the latest result.
    fn follows_change(&self) -> bool {
        let Instant { run, at, .. } = self.instant;
        let latest = run.model.results.iter().rfind(|result| result.returned <= at);
        latest.is_some_and(|latest| run.actions.iter().any(|action| latest.returned < action.at && action.at <= at))
    }

    fn has_lost_write(&self) -> bool {
        let is_own = |invoked| self.history.iter().any(|it| it.client == self.client && it.invoked == invoked);
        let mut results = self.instant.results().iter();
        results.any(|result| result.lost_at.is_some_and(|lost_at| lost_at <= self.instant.at) && is_own(result.invoked))
    }
}

fn written(operation: &Operation) -> Option<i64> {
    if let Command::Write(value) = &operation.command { Some(Value::number(Some(value))) } else { None }
}

fn value_read(operation: &Operation) -> i64 {
    operation.outcome.seen().iter().map(|seen| Value::number(Some(&seen.value))).max().unwrap_or_default()
}

/// A caption that explains a result needs a bubble with that result, and never explains one that is still to come.
fn check_caption<C: LabSpec + ClusterLab>(instant: &Instant, explains_every_result: bool, context: &str) {
    let options = CaptionOptions {
        hint: "hint",
        describe_change: C::describe_change,
        explains_every_result,
        prefers_latest: false,
        narrate: Some(faultline_viz::wording::Narrate::FULL),
    };
    let (text, model, at) = (caption(instant, &options), &instant.run.model, instant.at);
    let subjects: Vec<_> = (0..model.results.len()).filter(|nth| model.explain_at(*nth, at) == text).collect();
    let bubbles: Vec<_> = model.panels.iter().flat_map(|panel| instant.speeches(panel)).collect();
    let is_shown = |nth: &usize| {
        let result = &model.results[*nth];
        let shows = |speech: &Speech| match result.status {
            OpStatus::Failed => ["Timed out", "Refused"].contains(&speech.text),
            _ => {
                ["Saved", "Got", "Lost"].contains(&speech.text)
                    && speech.cards.first().and_then(ValueCard::number) == result.values[0]
            }
        };
        result.returned <= at && (bubbles.is_empty() || bubbles.iter().any(shows))
    };
    assert!(subjects.is_empty() || subjects.iter().any(is_shown), "“{text}” beside {bubbles:?}; {context}");
    for (verb, request) in [(" is reading", "Read"), (" is writing", "Write")] {
        let is_waiting = bubbles.iter().any(|bubble| [request, "Lost", ""].contains(&bubble.text));
        assert!(!text.contains(verb) || is_waiting, "“{text}” beside {bubbles:?}; {context}");
    }
}

fn check_counters(summarise: Summarise, instant: &Instant, history: &[Operation], context: &str) {
    let (at, model) = (instant.at, &instant.run.model);
    let marks: Vec<_> = model.results.iter().filter(|result| result.returned <= at).cloned().collect();
    let counters = summarise(instant.results(), at);
    assert_eq!(counters, summarise(&marks, at), "{context}");
    let ended = || history.iter().filter(|operation| operation.returned.is_some_and(|returned| returned <= at));
    let n_refused = ended().filter(|it| matches!(it.outcome, Outcome::Refused { .. } | Outcome::Failed { .. })).count();
    let counts_refusals = counters.iter().any(|(text, _)| text.contains("refusal"));
    for (text, _) in counters {
        let text = strip_terms(&text);
        let Some((number, noun)) = text.split_once(' ') else { continue };
        let expected = match noun.trim_end_matches('s') {
            "request" => ended().count(),
            "timeout" => {
                ended().filter(|operation| !operation.outcome.is_done()).count()
                    - if counts_refusals { n_refused } else { 0 }
            }
            "refusal" => n_refused,
            "failed request" => marks.iter().filter(|mark| mark.status != OpStatus::Ok).count(),
            "stale read" => marks.iter().filter(|mark| mark.status == OpStatus::Anomaly).count(),
            "lost write" => marks.iter().filter(|mark| mark.lost_at.is_some_and(|lost_at| lost_at <= at)).count(),
            _ => continue,
        };
        assert_eq!(number.parse().unwrap_or(0), expected, "{text}; {context}");
    }
}

/// Returns the bubbles at the end of a story step, counted from 1.
pub fn bubbles_of_step<C: LabSpec>(step: usize) -> Vec<String> {
    RenderedPage::new(&open::<C>(&format!("step={step}"))).texts_of_each("bubble")
}

pub fn prediction<C: LabSpec>(id: &str) -> (RenderedPage, RenderedPage) {
    let question = content::exercises(C::LAB).predictions().find(|question| question.id == id).expect(id);
    let asked = press(&open::<C>(""), Move::OpenChallenge(question));
    (RenderedPage::new(&asked), RenderedPage::new(&press(&asked, Move::Answer(question.correct()))))
}
