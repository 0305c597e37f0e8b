//! Says what has changed between two scenes, whichever control has changed it. Names stand between asterisks. Pure.

use std::cmp::Ordering;

use faultline_model::reliability::block_diagram::{Block, BlockAt, Diagram, Name};
use faultline_model::reliability::mission::hours;
use faultline_model::statistics::probability::Probability;
use faultline_platform::digits::in_hours;
use faultline_platform::format::with_percent_sign;

use crate::run::stages::stage_name;
use crate::run::working::k_of_n;
use crate::settings::AvailabilityConfig;
use crate::strings::{box_value, component_label, figures, join_names};

/// More components than this are counted rather than named.
const NAMES_MAX: usize = 3;

/// Returns the beginning of a sentence about a change: `With *database 2* in parallel`.
pub fn what_changed(before: &AvailabilityConfig, after: &AvailabilityConfig) -> String {
    let (old, new) = (&before.diagram, &after.diagram);
    match (&only_in(old, new)[..], &only_in(new, old)[..]) {
        ([], []) => {}
        ([], _) => return format!("With {}", what_is_added(old, new)),
        // Such a removal looks like a gain, but only for a system that can do without the component.
        ([removed], []) if is_in_series(old, removed) => {
            return format!("If no request needed *{}*", component_label(removed));
        }
        (removed, []) => return format!("Without {}", named(removed)),
        (removed, added) => return format!("With {} in place of {}", named(added), named(removed)),
    }

    let mut rerated = new.names();
    rerated.retain(|name| old.rating(name) != new.rating(name));
    if let Some(first) = rerated.first().filter(|first| rerated.iter().all(|it| new.spec(it) == new.spec(first))) {
        let is_all = rerated.len() > 1 && rerated.len() == new.names().len();
        let subject = if is_all { "*all components*".to_owned() } else { named(&rerated) };
        return format!("With {subject} at {}", box_value(after, first));
    }

    match recounted(old, new) {
        Some(sentence) => sentence,
        None if old != new => "With this diagram".to_owned(),
        None if after.beta.digits() == 0 => "If replicas fail independently".to_owned(),
        None => format!(
            "If {} of a replica’s downtime has a [common cause](term:common-cause)",
            with_percent_sign(after.beta)
        ),
    }
}

/// Names what an addition adds, and how it is joined: `*database 2* in parallel`.
pub fn what_is_added(old: &Diagram, new: &Diagram) -> String {
    let added = only_in(new, old);
    let [name] = &added[..] else {
        let what = if added.is_empty() { "one more replica".to_owned() } else { named(&added) };
        return format!("{what} [in parallel](term:parallel)");
    };

    let how = if is_in_series(new, name) { "[in series](term:series)" } else { "[in parallel](term:parallel)" };
    format!("*{}* {how}", component_label(name))
}

fn is_in_series(diagram: &Diagram, name: &Name) -> bool {
    let component = Block::Component(name.clone());
    let group = diagram.blocks().into_iter().map(|at| at.block).find(|group| group.children().contains(&component));
    matches!(group, Some(Block::Series(_)))
}

/// Names the new measure. It has no gain, because an availability and a reliability cannot be compared.
pub fn new_measure(config: &AvailabilityConfig, system: Probability) -> String {
    let change = match config.mission {
        Some(_) => "Without repair, the measure is [reliability](term:reliability), not availability.",
        None => "With repair, the measure is [availability](term:availability), not reliability.",
    };
    let time = config.mission.filter(|_| config.depends_on_time());
    let at = time.map(|time| format!(" at {}", in_hours(hours(time)))).unwrap_or_default();
    format!("{change} It is {}{at}.", figures::percent(config, system))
}

fn named(names: &[Name]) -> String {
    if names.len() > NAMES_MAX { format!("*{} components*", names.len()) } else { format!("*{}*", join_names(names)) }
}

/// Returns the components that `one` has and `other` lacks.
fn only_in(one: &Diagram, other: &Diagram) -> Vec<Name> {
    one.names().into_iter().filter(|name| other.spec(name).is_none()).collect()
}

/// Says how the k or the n of the first redundant group has changed.
fn recounted(old: &Diagram, new: &Diagram) -> Option<String> {
    new.blocks().into_iter().find_map(|BlockAt { path, block }| {
        let before = old.block(&path).filter(|before| before.drawn_components() == block.drawn_components())?;
        if [before, block].iter().any(|it| matches!(it, Block::Series(_))) {
            return None;
        }

        let name = stage_name(block);
        let ((old_k, old_n), (k, n)) = (k_of_n(before), k_of_n(block));
        match n.cmp(&old_n) {
            Ordering::Greater if new.as_standby(block).is_some() && n == old_n + 1 => {
                Some(format!("With one more [cold spare](term:cold-standby) for *{name}*"))
            }
            Ordering::Equal => (k != old_k).then(|| format!("If the *{name}* group needs {k} of {n}")),
            _ => Some(format!("With {n} of *{name}* instead of {old_n}")),
        }
    })
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;
    use faultline_platform::content::strip_terms;

    use super::*;

    #[test]
    fn each_kind_of_change_is_named() {
        for (before, after, expected) in [
            ("web 9% > db 9%", "web 9% > (db 9% | db_2 9%)", "With *db 2* in parallel"),
            ("a 9%", "a 9% > b 9%", "With *b* in series"),
            ("a 9% | b 9%", "a 9%", "Without *b*"),
            ("a 9% > b 9% | c 9%", "a 9% | c 9%", "If no request needed *b*"),
            ("a 9%", "b 9%", "With *b* in place of *a*"),
            ("a 9% > b 9%", "a 9% > b 8%", "With *b* at 8 %"),
            ("a 9% > b 9%", "a 8% > b 8%", "With *all components* at 8 %"),
            ("a 9%", "1 of 2 a 9%", "With 2 of *a* instead of 1"),
            ("2 of 4 a 9%", "2 of 3 a 9%", "With 3 of *a* instead of 4"),
            ("standby 2 a mttf 9h", "standby 3 a mttf 9h", "With one more cold spare for *a*"),
            ("db1 9% | db2 9%", "2 of (db1 9% | db2 9%)", "If the *db* group needs 2 of 2"),
            ("a 9% > b 9%", "b 9% > a 9%", "With this diagram"),
            ("a 9% | b 9%", "a 9% | b 9%&beta=5", "If 5 % of a replica’s downtime has a common cause"),
        ] {
            let [before, after] = [before, after].map(|diagram| scene::parse(&format!("d={diagram}")));
            assert_eq!(strip_terms(&what_changed(&before, &after)).replace('\u{a0}', " "), expected);
        }
    }
}
