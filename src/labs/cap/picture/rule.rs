//! The rule box beside the picture, which says what the triangles show.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::triangle::verdict_sentence;
use crate::labs::cap::run::verdict::{Corner, Network, Reply, Verdict};
use crate::ui::memo::memo;
use crate::ui::term::with_terms;
use crate::viz::cluster::canvas::Canvas;
use crate::viz::description::headline;

/// Renders the rule for the systems on screen.
pub fn rule_box(canvas: &Canvas, at: Tick) -> Html {
    let instant = &canvas.instant(at);
    let systems = canvas.run.model.panels.iter().zip(&canvas.layouts);
    let verdicts = systems.filter_map(|(panel, layout)| Verdict::at(instant, panel, layout.servers.len() as u8));
    let verdicts: Vec<Verdict> = verdicts.collect();
    let titles: Vec<&str> = canvas.run.model.panels.iter().map(|panel| panel.title).collect();
    memo((verdicts, titles), |(verdicts, titles)| {
        let (title, reason) = rule(verdicts);
        let is_split = verdicts.iter().any(|verdict| verdict.network == Network::Partitioned);
        html! {
            <p class={classes!("working", is_split.then_some("lit"))}>
                { headline(title.into(), sentences(verdicts, titles)) }<span>{ with_terms(reason) }</span>
            </p>
        }
    })
}

/// Says what each system has kept and lost. A single one goes unnamed, because the story names it only later.
fn sentences(verdicts: &[Verdict], titles: &[&str]) -> String {
    let sentence = |(verdict, title): (&Verdict, &&str)| {
        let name = title.split_once(':').map_or(*title, |(name, _)| name);
        verdict_sentence(*verdict, if verdicts.len() > 1 { name } else { "" })
    };
    verdicts.iter().zip(titles).map(sentence).collect::<Vec<_>>().join(" ")
}

/// Returns the title and the reason. Of several systems, it describes the harm that any of them has done.
fn rule(verdicts: &[Verdict]) -> (&'static str, &'static str) {
    let inconsistent = verdicts.iter().find(|it| matches!(it.consistency, Corner::Lost(..)));
    let unavailable = verdicts.iter().find(|it| matches!(it.availability, Corner::Lost(..)));
    let network = inconsistent.or(unavailable).or(verdicts.first()).map(|verdict| verdict.network);
    let keeps_both = |it: &Verdict| it.consistency == Corner::Kept && it.availability == Corner::Kept;
    match (inconsistent, unavailable, network.unwrap_or(Network::Connected)) {
        (Some(_), Some(_), _) if verdicts.len() == 1 => ("Both lost", "This system was unavailable and wrong too."),
        (Some(_), Some(_), _) => ("C or A", "One system was unavailable, and another answered wrongly."),
        (Some(verdict), None, network) => ("C lost", why_inconsistent(verdict.consistency, network)),
        (None, _, Network::Healed)
            if verdicts.iter().any(|it| it.answers_alone && keeps_both(it) && !it.was_lost[0]) =>
        {
            (
                "C or A",
                "AP kept C only in this run: a read during the partition could have been stale. CP refuses instead.",
            )
        }
        (None, Some(_), Network::Healed) => ("A lost", "The failed request had begun before the partition healed."),
        (None, Some(_), Network::Crashed(2..)) => {
            ("A lost", "Crashes are not a partition, but a server cannot tell them apart.")
        }
        (None, Some(_), _) if verdicts.iter().any(|it| it.availability == Corner::Kept) => {
            ("A lost", "One system failed a request, while another kept answering.")
        }
        (None, Some(_), _) => ("A lost", "A running server could not reach enough of the others in time."),
        (None, None, Network::Partitioned) if verdicts.iter().any(|it| it.early_client.is_some()) => {
            ("C or A", "A request that began before the last fault does not count. The next one will.")
        }
        (None, None, Network::Partitioned) => (
            "C or A",
            "In a [partition](term:network-partition), a cut-off server must give up consistency or availability.",
        ),
        (None, None, Network::OneSideDown) => {
            ("Side down", "No running server is cut off from another, so this is like a crash.")
        }
        (None, None, Network::Healed) => ("No harm", "No request was harmed by this partition."),
        _ if verdicts.iter().all(keeps_both) && verdicts.iter().any(|it| it.answers_alone) => {
            ("C and A", "For now. AP does not check, so a slow write can still make a read stale.")
        }
        _ if verdicts.iter().all(keeps_both) => ("C and A", "Without a partition, a system can offer both."),
        (None, None, Network::Crashed(_)) if verdicts.iter().all(|it| it.availability == Corner::Kept) => {
            ("A holds", "Only running servers count, and they answer. No read has tested C since the crash.")
        }
        (None, None, Network::Crashed(_)) => ("Not tested", "A crash is not a partition. Only running servers count."),
        _ => ("Not tested", "Further requests will show what holds."),
    }
}

fn why_inconsistent(corner: Corner, network: Network) -> &'static str {
    match (corner, network) {
        (Corner::Lost(_, Reply::LostWrite), _) => "An acknowledged write has been lost.",
        (Corner::Lost(_, Reply::Conflicting | Reply::SpentTwice), _) => {
            "No single copy could have given all of these answers."
        }
        (_, Network::Partitioned | Network::OneSideDown | Network::Healed) => {
            "A server answered without hearing from the other side."
        }
        _ => "A server answered before the write had reached it. That needs no partition.",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rule_denies_neither_a_timeout_nor_an_earlier_stale_read() {
        let timed_out = Verdict {
            network: Network::Healed,
            consistency: Corner::Kept,
            availability: Corner::Lost(0, Reply::TimedOut),
            early_client: None,
            unserved_client: None,
            has_changed: true,
            was_lost: [false; 2],
            answers_alone: false,
            is_lost_after_healing: false,
        };
        let both = Verdict { consistency: Corner::Lost(1, Reply::Stale), ..timed_out };
        let stale = Verdict { availability: Corner::Kept, ..both };
        for verdicts in [vec![timed_out], vec![both], vec![timed_out, stale]] {
            assert!(!rule(&verdicts).1.contains("refused"), "{verdicts:?}");
        }
        let lucky = Verdict { availability: Corner::Kept, answers_alone: true, ..timed_out };
        let recovered = Verdict { was_lost: [true, false], ..lucky };
        assert!(rule(&[timed_out, lucky]).1.starts_with("AP kept C"));
        assert!(!rule(&[timed_out, recovered]).1.starts_with("AP kept C"));
    }
}
