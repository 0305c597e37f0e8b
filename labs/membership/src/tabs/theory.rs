//! The main idea of the failure-detector lab: silence does not tell a crash from a lost or slow message.

use faultline_lab_kit::sections::sequence_figure::{Sent, Sequence};
use faultline_lab_kit::sections::theory::{Chapter, main_idea};
use faultline_viz::shapes::Tone;
use yew::prelude::*;

/// The time between two heartbeats in the figure, and the time that one travels.
const INTERVAL: i32 = 27;
const DELAY: i32 = 12;

pub fn theory(is_narrow: bool) -> Html {
    main_idea(Chapter {
        part: "",
        title: "Silence does not prove a crash",
        paragraphs: vec![
            "A monitor sees only that no [heartbeats](term:heartbeat) arrive. The server may have crashed, or its \
             messages may be slow or lost. After a [timeout](term:time-out), the monitor has to guess."
                .to_owned(),
            "A short timeout detects a crash sooner, but declares more healthy servers dead. Every detector trades \
             *detection time* against these *false positives*."
                .to_owned(),
        ],
        figure: lost_heartbeats().view(is_narrow),
        note:
            "The figure shows a false positive, with a timeout of 2½ intervals. Chandra and Toueg, 1996, name the two \
               goals completeness and accuracy."
                .into(),
    })
}

fn lost_heartbeats() -> Sequence {
    let heartbeats = (0..4).map(|nth| {
        let sent = 2 + nth * INTERVAL;
        let is_lost = matches!(nth, 1 | 2);
        Sent { from: (0, sent), to: (1, sent + DELAY), label: if is_lost { "lost" } else { "alive" }, is_lost }
    });
    let first_arrival = 2 + DELAY;

    Sequence {
        description: "Two heartbeats in a row are lost, so the timeout runs out just before the next one arrives."
            .to_owned(),
        lanes: vec!["Healthy\nserver".to_owned(), "Monitor".to_owned()],
        messages: heartbeats.collect(),
        interval: [first_arrival, first_arrival + INTERVAL * 5 / 2],
        interval_label: "Timeout, then declared dead",
        interval_tone: Tone::Glow,
    }
}
