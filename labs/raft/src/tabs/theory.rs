//! The Raft lab's Theory tab: why majorities matter, the voting rule, the commit rule and the size of a majority.

use faultline_lab_kit::sections::theory::{Chapter, main_idea};
use faultline_model::protocols::raft::Raft;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::panel;
use faultline_viz::shapes::{Tone, chip, inert_picture, stroke, text};
use yew::prelude::*;

use crate::run::narration::name;

const VOTING: [&str; 2] = [
    "A server grants its vote if the candidate’s [term](term:leader-term) is current, the server has not voted for anyone else in that term, and the candidate’s log is at least as up to date as its own.",
    "To find the more up-to-date log, compare the last terms first, and then the lengths.",
];
const COMMITTING: [&str; 2] = [
    "An entry is committed when a [majority](term:majority) holds it and it belongs to the leader’s current term. That also commits all entries before it.",
    "A majority alone does not protect an entry from an earlier term. To see why, press “Set up the logs” and choose Figure 8 (c).",
];

pub fn overlapping_majorities(n_servers: u8, is_narrow: bool) -> Html {
    main_idea(Chapter {
        part: "",
        title: "Any two majorities share a server",
        paragraphs: vec![
            "A leader commits an entry of its term once a [majority](term:majority) stores it. The next leader needs \
             the votes of a majority too. So *at least one voter has the entry*."
                .to_owned(),
            "That voter refuses a candidate whose log is less up to date. Every new leader therefore has every committed \
             entry."
                .to_owned(),
        ],
        figure: majorities(n_servers, if is_narrow { 350 } else { 640 }),
        note: "The leader completeness property. Ongaro and Ousterhout, 2014, section 5.4.".into(),
    })
}

/// Draws the two majorities that overlap least.
fn majorities(n_servers: u8, width: i32) -> Html {
    let n = i32::from(n_servers);
    let majority = Raft::new(n_servers).quorum_size() as i32;
    let pitch = (width / n).min(90);
    let edge = |nth: i32| (width - n * pitch) / 2 + nth * pitch;

    let servers = (0..n_servers).map(|server| {
        let nth = i32::from(server);
        let is_in_both = (n - majority..majority).contains(&nth);
        let tone = if is_in_both { Tone::Lit } else { Tone::Ink };
        chip([edge(nth) + pitch / 2, 70], [pitch - 12, 44], tone, 20, name(server))
    });
    let content = html! {
        <>
            { brace([edge(0), edge(majority)], 42, -10, 22, "store the entry") }
            { for servers }
            { brace([edge(n - majority), edge(n)], 98, 10, 128, "elect the next leader") }
        </>
    };

    let description = format!(
        "Of {n} servers, {majority} store the entry and {majority} vote, so at least {} do both.",
        2 * majority - n
    );
    inert_picture([width, 138], description, content)
}

/// Draws a labelled bracket over or under the servers between two edges. A negative `bend` goes upwards.
fn brace([from, to]: [i32; 2], y: i32, bend: i32, label_y: i32, label: &'static str) -> Html {
    let left = from + 6;
    let right = to - 6;
    html! {
        <>
            { stroke("", format!("M{left} {y}v{bend}H{right}V{y}"), Tone::Pen) }
            { text("", [(left + right) / 2, label_y], 15, label) }
        </>
    }
}

pub fn view() -> Html {
    let paragraphs = |texts: [&str; 2]| texts.map(|text| html! { <p>{ with_terms(text) }</p> }).to_vec();
    let row = |n: u8| {
        let majority = Raft::new(n).quorum_size();
        html! { <tr><th scope="row">{ n }</th><td>{ majority }</td><td>{ u32::from(n) - majority }</td></tr> }
    };
    let headings = ["Servers", "Majority", "Crashes tolerated"].map(|name| html! { <th scope="col">{ name }</th> });
    let sizes = html! {
        <table>
            <thead><tr>{ for headings }</tr></thead>
            <tbody>{ for (3..=7).map(row) }</tbody>
        </table>
    };
    html! {
        <div class="panels">
            <div class="column">
                { panel("voting", "Who gets a vote?", paragraphs(VOTING)) }
                { panel("committing", "When is an entry committed?", paragraphs(COMMITTING)) }
            </div>
            { panel("cluster-size", "How many servers?", vec![sizes]) }
        </div>
    }
}
