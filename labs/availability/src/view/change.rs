//! Says what has changed between two scenes, whichever control has changed it. Names stand between asterisks. Pure.

use faultline_model::reliability::block_diagram::{Block, Diagram, Name};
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
        Some((name, (k, n))) => format!("If *{name}* needs {k} of {n}"),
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

/// Returns the first redundant group whose k or n has changed.
fn recounted(old: &Diagram, new: &Diagram) -> Option<(String, (usize, usize))> {
    let mut groups = new.blocks().into_iter().filter(|at| !matches!(at.block, Block::Series(_) | Block::Component(_)));
    let group = groups.find(|at| {
        old.block(&at.path).is_some_and(|before| {
            before.drawn_components() == at.block.drawn_components() && k_of_n(before) != k_of_n(at.block)
        })
    })?;
    Some((stage_name(group.block), k_of_n(group.block)))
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
            ("a 9%", "1 of 2 a 9%", "If *a* needs 1 of 2"),
            ("db1 9% | db2 9%", "2 of (db1 9% | db2 9%)", "If *db* needs 2 of 2"),
            ("a 9% > b 9%", "b 9% > a 9%", "With this diagram"),
            ("a 9% | b 9%", "a 9% | b 9%&beta=5", "If 5 % of a replica’s downtime has a common cause"),
        ] {
            let [before, after] = [before, after].map(|diagram| scene::parse(&format!("d={diagram}")));
            assert_eq!(strip_terms(&what_changed(&before, &after)).replace('\u{a0}', " "), expected);
        }
    }
}
