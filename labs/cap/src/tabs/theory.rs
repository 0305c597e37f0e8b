//! The CAP lab's Theory tab: the definitions, the proof and the PACELC classes, for the system in the picture.

use std::rc::Rc;

use faultline_lab_kit::cluster::tabs::props::ClusterTabProps;
use faultline_lab_kit::cluster::{
    Bubble, ClientSlot, ClusterLayout, Expression, Participant, Rect, ServerView, Speech, ValueCard, ValueStyle,
};
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::sections::theory::{Chapter, chapters, drawing};
use faultline_ui::term::with_emphasis;
use faultline_ui::widgets::{dynamic_text, placeholder};
use faultline_viz::cluster::draw;
use faultline_viz::cluster::instant::UNKNOWN;
use faultline_viz::cluster::snapshot::ClusterSnapshot;
use faultline_viz::cluster::view_model::SecondLine;
use yew::prelude::*;

use crate::settings::{CapConfig, Show, Side};
use crate::view::triangle::{Corner, disc};

/// Each PACELC class with what it does, and systems that are in it.
const CLASSES: [[&str; 3]; 4] = [
    ["PC/EC", "Refuses when cut off. Otherwise waits to be sure.", "etcd, HBase, VoltDB"],
    [
        "PC/EL",
        "Reads are fast, and may be stale. Refuses writes when cut off, rather than get less consistent.",
        "Yahoo’s PNUTS",
    ],
    ["PA/EC", "Copies may diverge in a partition. Otherwise consistent.", "MongoDB as it was in 2012"],
    ["PA/EL", "Answers when cut off. Otherwise favours speed.", "Dynamo, Cassandra, Riak"],
];

/// Renders the chapters, once the tab is open.
pub fn theory(page: &ClusterTabProps<CapConfig>) -> Html {
    if !page.layout.is_open(Tab::Theory) {
        return placeholder();
    }
    let is_ap = page.config().show == Show::Only(Side::Ap);
    chapters([meanings(is_ap), proof(is_ap), classes(is_ap)])
}

/// Defines C, A and P, and marks the one that an AP or a CP system gives up.
fn meanings(is_ap: bool) -> Chapter {
    let meanings = [
        meaning(
            'C',
            if is_ap { Corner::Violated } else { Corner::Promised },
            "*Consistency.* The system behaves like a single copy: no read misses a completed write \
             ([linearizability](term:linearizable)).",
        ),
        meaning(
            'A',
            if is_ap { Corner::Promised } else { Corner::Violated },
            "*Availability.* Every request to a running server gets an answer. An error does not count.",
        ),
        meaning(
            'P',
            Corner::Lit,
            "*Partition tolerance.* The guarantee holds even if the network loses every message between two groups \
             of servers.",
        ),
    ];
    let choice = if is_ap {
        "During a partition, an AP system gives up *consistency*."
    } else {
        "During a partition, a CP system gives up *availability*."
    };

    Chapter {
        part: "definitions",
        title: "What C, A and P mean",
        paragraphs: vec![
            "It is not “pick any two”. You cannot stop a network from splitting, so you only choose what to give up \
             when it does."
                .to_owned(),
            choice.to_owned(),
        ],
        figure: html! { <ul class="meanings">{ for meanings }</ul> },
        note: Html::default(),
    }
}

/// Renders a corner of the triangle beside its definition.
fn meaning(letter: char, state: Corner, text: &'static str) -> Html {
    let name = if state == Corner::Violated { format!("{letter}, given up") } else { letter.to_string() };
    html! { <li><span role="img" aria-label={name}>{ disc(letter, state) }</span><p>{ with_emphasis(text) }</p></li> }
}

fn proof(is_ap: bool) -> Chapter {
    Chapter {
        part: "",
        title: "The proof in three pictures",
        paragraphs: vec![
            "Suppose a system keeps both C and A during a partition. Then S1 must accept Ana’s write, and S3 must \
             answer Ben correctly."
                .to_owned(),
            "The first two pictures look the same to S3, but they need different answers. No such system can exist."
                .to_owned(),
        ],
        figure: html! { <div class="proof">{ for proof_steps(is_ap) }</div> },
        note: dynamic_text("After Gilbert and Lynch, 2002. S2 is on Ana’s side."),
    }
}

fn proof_steps(is_ap: bool) -> [Html; 3] {
    let silent = Speech::default();
    let saved = Speech::with_value("Saved", 2, ValueStyle::Latest, Expression::Good);
    let waiting = Speech::from_text(UNKNOWN, Expression::Calm);

    let answer = if is_ap {
        let stale = Speech::with_value("Got", 1, ValueStyle::Anomalous, Expression::Bad);
        Speech { second_line: SecondLine::ShouldBe(2.to_string()), ..stale }
    } else {
        Speech::from_text("Refused", Expression::Bad)
    };
    let price =
        if is_ap { "Yours answers 1 both times, and loses C." } else { "Yours refuses both times, and loses A." };

    [
        proof_step(
            1,
            [silent, waiting.clone()],
            "Ana writes nothing.",
            "S3 holds 1 and hears nothing. The right answer is 1.",
        ),
        proof_step(
            2,
            [saved.clone(), waiting],
            "Ana saves 2, then Ben asks.",
            "S3 holds 1 and hears nothing. The right answer is 2.",
        ),
        proof_step(2, [saved, answer], "S3 cannot tell which.", price),
    ]
}

fn proof_step(value: i64, speeches: [Speech; 2], title: &'static str, text: &'static str) -> Html {
    html! {
        <div>
            { partitioned_pair(value, speeches, title) }
            <p><b>{ title }</b>{ " " }{ dynamic_text(text) }</p>
        </div>
    }
}

/// Draws Ana above S1, which holds `value`, and Ben above S3, which holds 1, with a partition between them.
fn partitioned_pair(value: i64, speeches: [Speech; 2], description: &str) -> Html {
    let layout = Rc::new(pair_layout());
    let snapshot = ClusterSnapshot {
        servers: vec![server_holding(value), server_holding(1)],
        is_link_down: vec![false; 2],
        ..ClusterSnapshot::default()
    };

    let rift = "M112 8l-5 27 10 27-10 27 10 27-10 27 10 27-5 27";
    let content = html! {
        <>
            <g class="rift"><path class="glow" d={rift} /><path d={rift} /></g>
            { draw::topology(&layout, &snapshot) }
            { draw::clients(&layout, &speeches) }
        </>
    };
    drawing(layout.size, description.to_owned(), content)
}

/// Lays out two clients side by side, each above its server.
fn pair_layout() -> ClusterLayout {
    let mut layout = ClusterLayout { size: (224.0, 204.0), is_narrow: true, ..ClusterLayout::default() };
    layout.server_names = &["S1", "S3"];
    for (nth, x) in (0..).zip([52.0, 172.0]) {
        let bubble = Bubble::new((x - 46.0, 3.0), (92.0, 50.0), 15.5, (x, 61.0));
        layout.clients.push(Some(ClientSlot { at: (x, 86.0), scale: 0.5, bubble }));
        layout.servers.push(Rect::new((x, 174.0), (76.0, 44.0)));
        let curve = [(x, 130.0), (x, 138.0), (x, 144.0), (x, 152.0)];
        let can_partition = false;
        layout.add_link(Participant::Client(nth), Participant::Server(nth), curve, can_partition);
    }
    layout
}

fn server_holding(value: i64) -> ServerView {
    ServerView { cards: vec![ValueCard::new(value, ValueStyle::Latest)], ..ServerView::default() }
}

fn classes(is_ap: bool) -> Chapter {
    let own = if is_ap { "PA/EL" } else { "PC/EC" };
    Chapter {
        part: "pacelc",
        title: "Real systems: PACELC",
        paragraphs: vec![
            "In a *P*artition, a system favours *A*vailability or *C*onsistency. *E*lse, it favours low *L*atency or \
             *C*onsistency."
                .to_owned(),
            "A class describes a configuration. For example, etcd also offers faster reads that may be stale."
                .to_owned(),
        ],
        figure: html! { <ul class="classes">{ for CLASSES.map(|class| class_card(class, own)) }</ul> },
        note: html! {
            <>
                { "Default settings in 2012, as classed by " }
                <a href="https://www.cs.umd.edu/~abadi/papers/abadi-pacelc.pdf" target="_blank" rel="noopener">{ "Abadi" }</a>
                { ". We classed etcd from its " }
                <a href="https://etcd.io/docs/v3.5/learning/api_guarantees/" target="_blank" rel="noopener">{ "API guarantees" }</a>
                { "." }
            </>
        },
    }
}

/// Renders a PACELC class, marked if it is the one named `own`.
fn class_card([name, behaviour, systems]: [&'static str; 3], own: &str) -> Html {
    html! {
        <li class={classes!((name == own).then_some("own"))}>
            <h3>{ name }{ " " }<small hidden={name != own}>{ "selected" }</small></h3>
            <p>{ behaviour }</p>
            <b>{ systems }</b>
        </li>
    }
}
