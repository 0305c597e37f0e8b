//! The main idea of the single-leader lab: the moment of the acknowledgement decides what a failover can lose.

use yew::prelude::*;

use super::settings::LeaderConfig;
use crate::lab_kit::sections::sequence_figure::{Sent, Sequence};
use crate::lab_kit::sections::theory::{Chapter, main_idea};
use crate::viz::shapes::Tone;

pub fn theory(config: &LeaderConfig, is_narrow: bool) -> Html {
    main_idea(Chapter {
        part: "",
        title: "When does the leader say “saved”?",
        paragraphs: vec![
            "With [asynchronous replication](term:asynchronous-replication), it says so at once. For a while, an \
             acknowledged write exists *only on the leader*, and a [failover](term:failover) in that time loses it."
                .to_owned(),
            "With [synchronous replication](term:synchronous-replication), it waits for followers first. The write then \
             survives the leader’s crash, but it takes longer, and times out if those followers do not answer."
                .to_owned(),
        ],
        figure: one_write(config.n_awaited(), config.followers - config.n_awaited()).view(is_narrow),
        note: "One write with your number of synchronous followers. Time runs to the right, and is not to scale.".into(),
    })
}

fn one_write(n_synchronous: u8, n_asynchronous: u8) -> Sequence {
    let followers =
        |n: u8, kind: &str| (n > 0).then(|| format!("{n} {kind}\nfollower{}", if n == 1 { "" } else { "s" }));
    let groups = [followers(n_synchronous, "sync"), followers(n_asynchronous, "async")];
    let lanes: Vec<String> =
        ["Ana".to_owned(), "Leader".to_owned()].into_iter().chain(groups.into_iter().flatten()).collect();
    let mut messages = vec![Sent::new((0, 2), (1, 14), "write")];
    messages.extend((n_asynchronous > 0).then(|| Sent::new((1, 68), (lanes.len() as i32 - 1, 92), "copy")));
    let (description, interval, interval_label, interval_tone) = if n_synchronous == 0 {
        messages.push(Sent::new((1, 24), (0, 36), "saved"));
        (
            "The leader acknowledges the write, and copies it to the followers later.",
            [36, 92],
            "A failover loses the write",
            Tone::Bad,
        )
    } else {
        messages.extend([
            Sent::new((1, 16), (2, 30), "copy"),
            Sent::new((2, 40), (1, 54), "stored"),
            Sent::new((1, 56), (0, 68), "saved"),
        ]);
        (
            "The leader acknowledges the write only after the synchronous followers have stored it.",
            [2, 68],
            "Ana waits",
            Tone::Glow,
        )
    };
    Sequence { description: description.to_owned(), lanes, messages, interval, interval_label, interval_tone }
}
