//! The edits behind the builder's buttons. Each returns the new diagram, or says why there is none. Pure.

use faultline_model::reliability::block_diagram::standby::STANDBY_UNITS_MAX;
use faultline_model::reliability::block_diagram::{Block, BlockPath, ComponentRef, Diagram, Edit, Edited, Name};
use faultline_platform::query_values::parse_builtin;

use crate::picture::tree::PartRef;
use crate::run::crashes::instance_ids;

/// Names for new components in series, in the order in which they are used.
const NEW_NAMES: [&str; 7] = ["load_balancer", "cache", "payments", "queue", "web_server", "database", "component"];

/// What a "+" adds, relative to a block.
#[derive(Debug, Clone, PartialEq)]
pub enum Addition {
    Before(BlockPath),
    After(BlockPath),
    /// A spare in parallel.
    Beside(BlockPath),
}

impl Addition {
    /// Makes the addition. A new component is rated as its neighbour is.
    pub fn apply(&self, diagram: &Diagram) -> Result<Edited, String> {
        let (Addition::Before(path) | Addition::After(path) | Addition::Beside(path)) = self;
        if let Addition::Beside(_) = self {
            return within_limits(diagram, diagram.with_spare(path).map_err(|error| error.to_string())?);
        }

        let like = diagram.block(path).unwrap_or(diagram.root()).drawn_components().swap_remove(0);
        let names = NEW_NAMES.map(parse_builtin::<Name>);
        let stem = names.iter().find(|name| diagram.spec(name).is_none()).unwrap_or(&names[NEW_NAMES.len() - 1]);
        let name = diagram.fresh_name(stem);
        let part = ComponentRef::New(name.clone(), parse_builtin("99%"));

        // A component in series with one replica would be replicated too.
        let path = replica_group(diagram, path).filter(|_| is_component(diagram, path)).unwrap_or_else(|| path.clone());
        let edit = match self {
            Addition::Before(_) => Edit::InsertBefore { path, part },
            _ => Edit::InsertAfter { path, part },
        };
        let Edited { diagram: longer, selection } = apply(diagram, &edit)?;
        let rated = longer.with_ratings(|other, _| diagram.rating(&like).filter(|_| *other == name).cloned());
        Ok(Edited { diagram: rated.map_err(|error| error.to_string())?, selection })
    }
}

pub fn apply(diagram: &Diagram, edit: &Edit) -> Result<Edited, String> {
    if let Edit::InsertAfter { path, .. }
    | Edit::InsertBefore { path, .. }
    | Edit::Replicate { path, .. }
    | Edit::Unwrap { path }
    | Edit::Remove { path }
    | Edit::Move { path, .. } = edit
        && diagram.enclosing_bridge(path).is_some()
    {
        return Err("a bridge has exactly five components. To change the whole bridge, press “More” and then “Select its group”".to_owned());
    }
    within_limits(diagram, diagram.apply(edit).map_err(|error| error.to_string())?)
}

/// Refuses an edit that has outgrown cold standby, because its spares would silently start to run.
fn within_limits(before: &Diagram, edited: Edited) -> Result<Edited, String> {
    let has_outgrown = |name: &Name| {
        before.standby_units(name).is_some()
            && edited.diagram.standby_units(name).is_none()
            && instance_ids(&edited.diagram, name).len() > instance_ids(before, name).len()
    };
    if before.names().iter().any(has_outgrown) {
        return Err(format!("cold standby takes at most {STANDBY_UNITS_MAX} units, all of one component"));
    }
    Ok(edited)
}

fn is_component(diagram: &Diagram, path: &BlockPath) -> bool {
    matches!(diagram.block(path), Some(Block::Component(_)))
}

/// Returns the path of the replicas of the block at `path`, if it is replicated on its own.
fn replica_group(diagram: &Diagram, path: &BlockPath) -> Option<BlockPath> {
    let (parent, _) = path.parent()?;
    matches!(diagram.block(&parent), Some(Block::Replicas { .. })).then_some(parent)
}

/// Returns the edit that removes a box: one replica, or else its component.
pub fn removal(diagram: &Diagram, part: &PartRef) -> Edit {
    let group = replica_group(diagram, &part.path);
    match group.as_ref().and_then(|path| Some((path, diagram.block(path)?))) {
        Some((path, Block::Replicas { k, n, .. })) => {
            Edit::Replicate { path: path.clone(), k: (n - 1).min(*k), n: n - 1 }
        }
        _ => Edit::Remove { path: part.path.clone() },
    }
}

/// Returns the edit that gives a component a typed name, or says why that is no name.
pub fn renaming(from: &Name, text: &str) -> Result<Edit, String> {
    // Names in the notation have no spaces, but users type "load balancer".
    let name = text.split_whitespace().collect::<Vec<_>>().join("_");
    Ok(Edit::Rename { from: from.clone(), to: name.parse::<Name>().map_err(|error| error.to_string())? })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(addition: fn(BlockPath) -> Addition, text: &str, path: &[u8]) -> String {
        let result = addition(BlockPath(path.to_vec())).apply(&parse_builtin(text));
        result.map_or_else(|reason| reason, |edited| edited.diagram.to_string())
    }

    #[test]
    fn a_spare_is_a_copy_of_the_last_branch() {
        for (text, path, expected) in [
            ("web 90% > db mttf 9h", &[1][..], "web 90% > (db mttf 9h | db_2 mttf 9h)"),
            ("db1 99%", &[], "db1 99% | db2 99%"),
            ("2 of 3 app 99%", &[0], "2 of 4 app 99%"),
            ("2 of (a 9% | b 8%)", &[], "2 of (a 9% | b 8% | b_2 8%)"),
            ("a1 9% > b1 8% | a2 9% > b2 8%", &[], "a1 9% > b1 8% | a2 9% > b2 8% | a3 9% > b3 8%"),
            ("a1 9% > db 8% | a2 9% > db", &[], "a1 9% > db 8% | a2 9% > db | a3 9% > db"),
            ("standby 2 u 9%", &[], "standby 3 u 9%"),
        ] {
            assert_eq!(after(Addition::Beside, text, path), expected);
        }
    }

    #[test]
    fn a_bridge_and_cold_standby_keep_their_shape() {
        let bridge = "bridge (a 90% | b 90% | c 90% | d 90% | e 90%)";
        assert!(after(Addition::Beside, bridge, &[2, 2]).starts_with("1 of 2 "));
        assert!(after(Addition::After, bridge, &[2, 2]).contains("five components"));
        assert!(after(Addition::Beside, "standby 9 u 9%", &[]).contains("at most 9 units"));
    }

    #[test]
    fn a_new_stage_stands_beside_a_group_instead_of_joining_it() {
        assert_eq!(after(Addition::After, "2 of 3 app 90%", &[0]), "2 of 3 app 90% > load_balancer 90%");
        assert_eq!(after(Addition::Before, "a 9% | b 8%", &[]), "load_balancer 9% > (a 9% | b 8%)");
    }
}
