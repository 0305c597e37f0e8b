//! The Raft lab's Theory tab: the voting rule, the commit rule and the size of a majority.

use faultline_model::protocols::raft::Raft;
use yew::prelude::*;

use crate::ui::term::with_terms;
use crate::ui::widgets::panel;

const VOTING: [&str; 2] = [
    "A server grants its vote if the candidate’s [term](term:leader-term) is current, the server has not voted for anyone else in that term, and the candidate’s log is at least as up to date as its own.",
    "To find the more up-to-date log, compare the last terms first, and then the lengths.",
];
const COMMITTING: [&str; 2] = [
    "An entry is committed when a [majority](term:majority) holds it and it belongs to the leader’s current term. That also commits all entries before it.",
    "A majority alone does not protect an entry from an earlier term. To see why, press “Set up the logs” and choose Figure 8 (c).",
];

pub fn view() -> Html {
    let paragraphs = |texts: [&str; 2]| texts.map(|text| html! { <p>{ with_terms(text) }</p> }).to_vec();
    let row = |n: u8| {
        let majority = Raft::new(n).quorum_size();
        html! { <tr><th scope="row">{ n }</th><td>{ majority }</td><td>{ u32::from(n) - majority }</td></tr> }
    };
    let sizes = html! {
        <table>
            <thead><tr>{ for ["Servers", "Majority", "Crashes tolerated"].map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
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
