//! A finite leaderless run in the picture of a live one, with its badges, labels and sentences.

use std::rc::Rc;

use faultline_lab_kit::live::{ServerView, TimeSeries};
use faultline_lab_kit::sim::finite::FiniteRun;
use faultline_lab_kit::sim::message_styles::LEADERLESS;
use faultline_lab_kit::sim::stored_at;
use faultline_lab_kit::sim::system::System;
use faultline_model::analysis::explain::RunFacts;
use faultline_model::protocols::leaderless::Leaderless;
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::trace::Recording;
use faultline_model::sim::world::{Setup, Simulator};
use faultline_model::units::tick::Tick;
use faultline_viz::captions::result_sentence;
use faultline_viz::cluster::view_model::LabData;
use faultline_viz::names::Names;
use faultline_viz::narrated::Narrated;
use faultline_viz::wording::{Outlook, Wording};

use super::catch_up::CatchUp;
use super::rounds::{Coordinator, QuorumTrace, Round, marks};
use super::stored::replay;
use crate::LAB;
use crate::picture::layout::cluster_layout;
use crate::settings::QuorumConfig;

/// Runs a finite scenario.
pub fn finite_run(config: &QuorumConfig, is_narrow: bool) -> FiniteRun {
    let protocol = config.protocol();
    let setup = config.setup();
    let experiment = super::experiment(config);
    let recording = &*experiment.recording;
    let trace = Narrated::of(recording).and_then(Narrated::trace_as).expect("a simulated leaderless run");

    let mut catch_up = CatchUp::default();
    catch_up.add_transfers(trace);
    let servers = replay(config, &experiment, &mut catch_up);

    let facts = Rc::new(RunFacts::from_scenario(&protocol, &setup));
    let own = own_values(&protocol, &setup, recording.operations());
    let coordinator = Coordinator::Server { n: protocol.n, own: &own };
    let rounds = QuorumTrace { trace, coordinator, phases: &[(Tick::ZERO, &protocol)], facts: &facts }.rounds();
    let explanations = rounds.iter().map(|round| explanation(recording, &facts, round)).collect();

    let timed_out = recording.operations().iter().filter(|operation| is_timed_out_read(operation, &facts));
    let timed_out = timed_out.map(|read| read.id).collect();
    let experiment = experiment.with_timed_out_reads(timed_out);
    let stored_at = Rc::new(move |at| stored_at(&protocol, &setup, at));
    let system = System::new(LAB.title, experiment, LEADERLESS, stored_at).with_facts(facts);

    let mut finite = FiniteRun::with_picture(vec![System { explanations, ..system }], is_narrow, &|cast| {
        cluster_layout(cast, config.n, &catch_up, is_narrow)
    });
    fill_panel(&mut finite, &rounds, servers, catch_up);
    finite
}

/// Returns whether a read that is recorded as refused has in fact waited for its timeout.
fn is_timed_out_read(operation: &Operation, facts: &RunFacts) -> bool {
    operation.command == Command::Read
        && matches!(operation.outcome, Outcome::Refused { .. })
        && !facts.is_refused(operation)
}

/// Adds the badges and the labels and, if the run is drawn as a column, the servers' values and hints.
fn fill_panel(finite: &mut FiniteRun, rounds: &[Round], servers: Vec<TimeSeries<ServerView>>, catch_up: CatchUp) {
    let has_column = finite.layouts[0].is_in_pixels();
    let panel = finite.panel_mut(0);

    let (quorums, overlaps) = marks(rounds);
    panel.quorums = quorums;
    panel.labels = catch_up.labels(&overlaps);

    if has_column {
        panel.servers = servers;
        panel.lab_data = LabData::new(catch_up);
    }
}

/// Explains a result. Any client may write or read here, so a success first says whose it is.
fn explanation(recording: &dyn Recording, facts: &RunFacts, round: &Round) -> Option<String> {
    let operation = &round.operation;
    if !matches!(operation.command, Command::Read | Command::Write(_)) {
        return None;
    }
    let wording = Wording { facts, names: Names::LETTERS, is_live: false };
    let cause = match facts.anomaly_of(operation.id, operation.returned?) {
        Some(anomaly) if anomaly.kind.is_failure() => return Some(wording.cause(anomaly, Outlook::Told)),
        Some(anomaly) if anomaly.witness.is_some() => wording.cause(anomaly, Outlook::Told),
        _ => round.success(),
    };
    Some(format!("{}. {cause}", result_sentence(recording, operation)))
}

/// Returns what each read's coordinator stored when the request arrived. A trace does not record that.
fn own_values(protocol: &Leaderless, setup: &Setup, operations: &[Operation]) -> Vec<Vec<Value>> {
    let reads = operations.iter().filter(|operation| !operation.command.is_write());
    let mut reads: Vec<(Tick, &Operation)> = reads.filter_map(|read| Some((read.received?, read))).collect();
    reads.sort_by_cached_key(|(at, _)| *at);

    let mut simulator = Simulator::new(protocol, setup);
    let mut values = vec![Vec::new(); operations.len()];
    for (at, read) in reads {
        simulator.advance(at);
        let stored = simulator.replicas().nth(read.replica.into()).map(|(replica, _)| protocol.holdings(replica));
        let served = stored.into_iter().flatten().filter(|entry| entry.key == read.key && !entry.is_hint);
        values[read.id.0 as usize] = served.map(|entry| entry.value).collect();
    }
    values
}

#[cfg(test)]
mod tests {

    use faultline_lab_kit::page_state::scene;
    use faultline_viz::cluster::labels::Anchor;
    use faultline_viz::cluster::snapshot::ClusterSnapshot;

    use super::*;

    /// Runs a read at C, which has missed the second write.
    fn run(r: u8) -> FiniteRun {
        let steps = "0 write c0 r0 x=1;50 partition r0 | r2;60 write c0 r0 x=2;100 read c1 r2 x";
        finite_run(&scene::parse(&format!("r={r}&do={steps}")), false)
    }

    #[test]
    fn the_coordinator_has_an_arm_and_counts_towards_its_quorum() {
        let finite = run(2);
        let (panel, end) = (&finite.run.model.panels[0], finite.timeline.end());
        let labels =
            |at| panel.labels.at(at).into_iter().flatten().map(|it| (it.term.text, it.anchor)).collect::<Vec<_>>();
        let layout = panel.layouts.at(Tick(100_000)).expect("a layout");
        assert!(layout.arms[0].overlaps(layout.servers[2], (0.0, 0.0)));
        assert_eq!(labels(end), [("quorum overlap", Anchor::Server(1))]);
        let quorums = panel.quorums.at(end).expect("quorums");
        assert_eq!((&quorums.write[..], &quorums.read[..]), (&[0, 1][..], &[2, 1][..]));
        let expected = "Ben’s read of x returned 2. C returned 1 and B returned 2. Ben keeps the newer value, 2.";
        assert_eq!(finite.run.model.explain_at(2, end), expected);
    }

    #[test]
    fn a_stale_read_names_its_cause() {
        let text = run(1).run.model.explain_at(2, Tick::ZERO);
        assert!(
            text.contains("C replied first, but had missed the 2 because its link to A was cut. That is a"),
            "{text}"
        );
    }

    #[test]
    fn a_read_is_refused_only_if_its_coordinator_does_not_try() {
        for (detect, said, unsaid) in [("off", "timed out", "refused"), ("on", "refused", "timed out")] {
            let query = format!("detect={detect}&do=0 partition r0 | r1 r2;1 read c0 r0 x");
            let finite = finite_run(&scene::parse(&query), false);
            let (model, end) = (&finite.run.model, finite.timeline.end());
            let recording = finite.systems[0].index.recording();
            let replay = model.panels[0].replay.as_ref().expect("a finite run");
            let snapshot = ClusterSnapshot::at(&model.panels[0], &finite.layouts[0], &finite.run.actions, end, end);
            let bubble =
                replay.0(&model.panels[0], &finite.layouts[0], &snapshot, end).utterances[0].speech.text.to_lowercase();
            let events =
                recording.events().iter().map(|event| faultline_viz::captions::event_caption(recording, event));
            let labels = (0..recording.messages().len() as u32)
                .map(|id| recording.label(faultline_model::units::ids::MessageId(id)));
            let [events, labels] = [events.collect::<String>(), labels.collect()];
            for text in [bubble, model.results[0].caption.clone(), model.explain_at(0, end), events, labels] {
                assert!(text.contains(said) && !text.contains(unsaid), "{text}");
            }
        }
    }
}
