//! The sentences of simulated runs.

use faultline_model::protocols::caspaxos::CasPaxos;
use faultline_model::protocols::leaderless::{Leaderless, Note};
use faultline_model::sim::history::Value;
use faultline_model::sim::scenario::parse_steps;
use faultline_model::sim::world::Setup;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_viz::captions::event_caption;
use faultline_viz::narration::NarratedNote;

use super::experiment::Experiment;

fn log(experiment: &Experiment) -> Vec<String> {
    let recording = &*experiment.recording;
    recording.events().iter().map(|event| event_caption(recording, event)).collect()
}

fn setup(n_replicas: u8, steps: &str) -> Setup {
    Setup { n_replicas, steps: parse_steps(steps).0, ..Setup::default() }
}

#[test]
fn quorum_messages_and_notes_are_sentences() {
    let protocol = Leaderless { spares: 1, has_hints: true, ..Leaderless::new(3, 2, 3) };
    let steps = "0 partition r0 | r1;1 write c0 r0 x=7;200 read c0 r0 x;300 heal";
    let log = log(&Experiment::simulate(&protocol, &setup(4, steps), 3));
    for expected in [
        "A asks C to store x=7",
        "A asks D to hold a hint: x=7 for B",
        "D hands the hint x=7 off to B",
        "A has a write quorum (W=3) for x=7",
        "A asks B for its value of x, but the link is cut",
        "C replies to A with x=7",
        "A has a read quorum (R=2) for x and returns 7",
    ] {
        assert!(log.iter().any(|line| line == expected), "{expected} in {log:#?}");
    }
    let gives_up = Note::WriteFails { key: parse_builtin("x"), value: Value::Number(1), n_answers: 1, w: 2 };
    let expected = "A gives up on the write of x=1: 1 of the 2 required replicas answered";
    assert_eq!(gives_up.sentence("A").as_deref(), Some(expected));
}

#[test]
fn server_names_change_the_sentences_and_not_the_run() {
    let lettered = Experiment::simulate(
        &CasPaxos { timeout: Tick(50_000), retry_pause_max: Tick(10_000), n_tries_max: 8 },
        &setup(3, "0 write c0 r0 x=7"),
        3,
    );
    let named = lettered.clone().with_server_names(&["S1", "S2", "S3"]);
    assert!(log(&named).contains(&"S1 sends S3 a prepare request for x".to_owned()));
    assert_eq!(named.recording.story(), lettered.recording.story());
    assert_eq!(named.recording.fingerprint(), lettered.recording.fingerprint());
}
