//! A finite leaderless run in the picture of a live one, with its badges, labels and sentences.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_lab_kit::cluster::finite::FiniteRun;
use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_lab_kit::cluster::finite::system::System;
use faultline_lab_kit::cluster::{Notation, Participant, ServerView};
use faultline_model::analysis::checks::Property;
use faultline_model::analysis::explain::RunFacts;
use faultline_model::protocols::leaderless::{Conflicts, Leaderless};
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::sim::trace::Recording;
use faultline_model::sim::world::run_watched;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;
use faultline_viz::captions::result_sentence;
use faultline_viz::cluster::view_model::LabData;
use faultline_viz::names::Names;
use faultline_viz::wording::{Outlook, Wording};

use super::catch_up::CatchUp;
use super::hops::hops;
use super::rounds::{Coordinator, QuorumTrace, Round, marks, with_progress};
use crate::LAB;
use crate::picture::layout::{Contents, scene_layout};
use crate::settings::QuorumConfig;

/// Runs a finite scenario.
pub fn finite_run(config: &QuorumConfig, is_narrow: bool) -> FiniteRun {
    let protocol = config.protocol();
    let setup = config.setup();
    let (experiment, catch_up, timestamps) = simulate(config);
    let trace = experiment.trace::<Leaderless>();

    let facts = Rc::new(RunFacts::from_scenario(&protocol, &setup));
    let own: Vec<Vec<Value>> = trace.operations.iter().map(|read| own_values(&experiment, read)).collect();
    let coordinator = Coordinator::Server { n: protocol.n, own: &own };
    let rounds = QuorumTrace { trace, coordinator, phases: &[(Tick::ZERO, &protocol)], facts: &facts }.rounds();

    let timed_out = trace.operations.iter().filter(|operation| is_timed_out_read(operation, &facts));
    let experiment = experiment.clone().with_timed_out_reads(timed_out.map(|read| read.id).collect());
    let explanations = rounds.iter().map(|round| explanation(&*experiment.recording, &facts, round)).collect();

    let contents = Contents { catch_up: &catch_up, card_width: widest_cards(&experiment) };
    let system = System { explanations, timestamps: Rc::new(timestamps), ..System::new(LAB.title, experiment) };
    let mut finite = FiniteRun::with_picture(vec![system.with_facts(facts)], is_narrow, &|cast| {
        scene_layout(cast, config, contents, is_narrow)
    });

    let panel = finite.panel_mut(0);
    panel.hops = hops(trace, Notation::of(&trace.operations)).collect();
    for (server, views) in (0..).zip(&mut panel.servers) {
        *views = views.map(|view| ServerView { notes: config.server_notes(server), ..view.clone() });
    }
    let tells_times = false;
    for (client, said) in (0..).zip(&mut panel.speech) {
        *said = with_progress(said, &rounds, client, tells_times);
    }

    let (quorums, overlaps) = marks(&rounds);
    panel.quorums = quorums;
    panel.labels = catch_up.labels(&overlaps);
    panel.timeout = config.timeout + setup.network.client_delay + setup.network.client_delay;
    panel.lab_data = LabData::new(catch_up);
    finite
}

/// Runs the scenario. Also returns its hints, and its timestamps if last write wins has lost a write by them.
fn simulate(config: &QuorumConfig) -> (Experiment, CatchUp, BTreeMap<OpId, Tick>) {
    let protocol = config.protocol();
    let mut catch_up = CatchUp::default();
    let mut timestamps = BTreeMap::new();

    let experiment = Experiment::record(&protocol, config.n, |watch| {
        run_watched(&protocol, &config.setup(), &mut |snapshot| {
            watch(snapshot);
            catch_up.observe(snapshot.at, Participant::Server(snapshot.replica), snapshot.state);
            let versions = snapshot.state.stored().flat_map(|(_, versions)| versions);
            timestamps.extend(versions.map(|version| (version.op, version.stamp.clock)));
        })
    });
    catch_up.add_transfers(experiment.trace());

    if config.conflicts != Conflicts::LastWriteWins || !experiment.violates(Property::NoAckedWriteLost) {
        timestamps.clear();
    }
    (experiment.with_merging(config.conflicts == Conflicts::Merge), catch_up, timestamps)
}

/// Returns the most characters that a replica's values take side by side.
fn widest_cards(experiment: &Experiment) -> usize {
    let notation = Notation::of(experiment.recording.operations());
    let states = experiment.holdings.iter().flat_map(|series| series.values());
    let widths = states.map(|(values, _)| values.iter().map(|it| notation.text(it.key, &it.value).len() + 1).sum());
    widths.max().unwrap_or_default()
}

/// Returns whether a read that is recorded as refused has in fact waited for its timeout.
fn is_timed_out_read(operation: &Operation, facts: &RunFacts) -> bool {
    operation.command == Command::Read
        && matches!(operation.outcome, Outcome::Refused { .. })
        && !facts.is_refused(operation)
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

/// Returns what a request's coordinator stored when the request arrived.
fn own_values(experiment: &Experiment, request: &Operation) -> Vec<Value> {
    let state = request.received.and_then(|at| experiment.holdings[usize::from(request.replica)].at(at));
    let served = state.into_iter().flat_map(|(values, _)| values).filter(|it| it.key == request.key && !it.is_hint);
    served.map(|stored| stored.value.clone()).collect()
}

#[cfg(test)]
mod tests {

    use faultline_lab_kit::page_state::scene;
    use faultline_viz::cluster::labels::Anchor;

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
        assert_eq!(layout.arms[0].centre.0, layout.servers[2].centre.0);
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
            let bubble = model.panels[0].speech[0].at(end).expect("a bubble").text.to_lowercase();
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
