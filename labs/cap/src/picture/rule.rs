//! The rule box beside the picture, which says what the triangles show.

use faultline_model::units::tick::Tick;
use faultline_ui::memo::memo;
use faultline_ui::term::with_terms;
use faultline_viz::cluster::canvas::Canvas;
use faultline_viz::description::headline;
use yew::prelude::*;

use super::triangle::verdict_sentence;
use crate::run::verdict::{CapVerdict, Corner, Network, Reply};

/// Renders the rule for the systems on screen.
pub fn rule_box(canvas: &Canvas, at: Tick) -> Html {
    let instant = &canvas.instant(at);
    let systems = canvas.run.model.panels.iter().zip(&canvas.layouts);
    let verdicts = systems.filter_map(|(panel, layout)| CapVerdict::at(instant, panel, layout.servers.len() as u8));
    let verdicts: Vec<CapVerdict> = verdicts.collect();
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
fn sentences(verdicts: &[CapVerdict], titles: &[&str]) -> String {
    let sentence = |(verdict, title): (&CapVerdict, &&str)| {
        let name = title.split_once(':').map_or(*title, |(name, _)| name);
        verdict_sentence(*verdict, if verdicts.len() > 1 { name } else { "" })
    };
    verdicts.iter().zip(titles).map(sentence).collect::<Vec<_>>().join(" ")
}

/// Returns the title and the reason. Of several systems, it describes the harm that any of them has done.
fn rule(verdicts: &[CapVerdict]) -> (&'static str, &'static str) {
    let inconsistent = verdicts.iter().find(|it| matches!(it.consistency, Corner::Lost(..)));
    let unavailable = verdicts.iter().find(|it| matches!(it.availability, Corner::Lost(..)));
    let described = inconsistent.or(unavailable).or(verdicts.first());
    let network = described.map_or(Network::Connected, |verdict| verdict.network);

    if inconsistent.is_some() && unavailable.is_some() {
        return match verdicts {
            [_] => ("Both lost", "This system was unavailable and wrong too."),
            _ => ("C or A", "One system was unavailable, and another answered wrongly."),
        };
    }
    if let Some(verdict) = inconsistent {
        return ("C lost", why_inconsistent(verdict.consistency, network));
    }
    if network == Network::Healed && verdicts.iter().any(held_by_chance) {
        let reason =
            "AP kept C only in this run: a read during the partition could have been stale. CP refuses instead.";
        return ("C or A", reason);
    }
    if unavailable.is_some() {
        return ("A lost", why_unavailable(verdicts, network));
    }
    rule_without_harm(verdicts, network)
}

fn keeps_both(verdict: &CapVerdict) -> bool {
    verdict.consistency == Corner::Kept && verdict.availability == Corner::Kept
}

/// Returns whether a system has never lost consistency, although its servers answer alone.
fn held_by_chance(verdict: &CapVerdict) -> bool {
    let [was_inconsistent, _] = verdict.was_lost;
    verdict.answers_alone && keeps_both(verdict) && !was_inconsistent
}

/// Returns the title and the reason if no system has lost a corner.
fn rule_without_harm(verdicts: &[CapVerdict], network: Network) -> (&'static str, &'static str) {
    match network {
        Network::Partitioned if verdicts.iter().any(|it| it.early_client.is_some()) => {
            ("C or A", "A request that began before the last fault does not count. The next one will.")
        }
        Network::Partitioned => (
            "C or A",
            "In a [partition](term:network-partition), a cut-off server must give up consistency or availability.",
        ),
        Network::OneSideDown => ("Side down", "No running server is cut off from another, so this is like a crash."),
        Network::Healed => ("No harm", "No request was harmed by this partition."),
        Network::Crashed(_) | Network::CutLink | Network::Connected => rule_without_partition(verdicts, network),
    }
}

fn rule_without_partition(verdicts: &[CapVerdict], network: Network) -> (&'static str, &'static str) {
    let all_keep_both = verdicts.iter().all(keeps_both);
    let has_crash = matches!(network, Network::Crashed(_));

    if all_keep_both && verdicts.iter().any(|it| it.answers_alone) {
        ("C and A", "For now. AP does not check, so a slow write can still make a read stale.")
    } else if all_keep_both {
        ("C and A", "Without a partition, a system can offer both.")
    } else if has_crash && verdicts.iter().all(|it| it.availability == Corner::Kept) {
        ("A holds", "Only running servers count, and they answer. No read has tested C since the crash.")
    } else if has_crash {
        ("Not tested", "A crash is not a partition. Only running servers count.")
    } else {
        ("Not tested", "Further requests will show what holds.")
    }
}

fn why_unavailable(verdicts: &[CapVerdict], network: Network) -> &'static str {
    let is_any_available = verdicts.iter().any(|it| it.availability == Corner::Kept);
    match network {
        Network::Healed => "The failed request had begun before the partition healed.",
        Network::Crashed(2..) => "Crashes are not a partition, but a server cannot tell them apart.",
        _ if is_any_available => "One system failed a request, while another kept answering.",
        _ => "A running server could not reach enough of the others in time.",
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
        let timed_out = CapVerdict {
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
        let both = CapVerdict { consistency: Corner::Lost(1, Reply::Stale), ..timed_out };
        let stale = CapVerdict { availability: Corner::Kept, ..both };
        for verdicts in [vec![timed_out], vec![both], vec![timed_out, stale]] {
            assert!(!rule(&verdicts).1.contains("refused"), "{verdicts:?}");
        }
        let by_chance = CapVerdict { availability: Corner::Kept, answers_alone: true, ..timed_out };
        let recovered = CapVerdict { was_lost: [true, false], ..by_chance };
        assert!(rule(&[timed_out, by_chance]).1.starts_with("AP kept C"));
        assert!(!rule(&[timed_out, recovered]).1.starts_with("AP kept C"));
    }
}
