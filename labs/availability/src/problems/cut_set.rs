//! The part of an exam problem that asks for a minimal cut set. A set is a bit mask of instances.

use std::rc::Rc;

use faultline_lab_kit::problem::{Expected, Part, SetQuestion, names};
use faultline_model::protocols::quorum_system::members;
use faultline_model::reliability::block_diagram::Structure;
use faultline_platform::format::pluralise;

use crate::solve::results::{as_masks, cut_sets_step};
use crate::strings::instance_label;

pub fn cut_set_part(structure: &Structure) -> Option<Part> {
    // If only the failure of every component stops the system, there is nothing to choose.
    let sets = structure.minimal_sets().filter(|sets| sets.cuts.len() > 1)?;
    let cuts = as_masks(&sets.cuts);
    let paths = as_masks(&sets.paths);
    let example = *cuts.last()?;
    let size = example.count_ones() as usize;

    let options: Vec<String> = structure.instances.iter().map(|instance| instance_label(&instance.id)).collect();
    let working = vec![cut_sets_step(&cuts, &options)];

    let labels = options.clone();
    let judge = Rc::new(move |set| objection(set, size, &paths, &labels));
    Some(Part::new(
        format!("Select a minimal cut set of {}.", pluralise(size, "component")),
        Expected::Set(SetQuestion { options, example, is_only: false, may_be_empty: false, judge }),
        working,
    ))
}

/// Says why `set` is not a minimal cut set of this size, or returns `None` if it is.
fn objection(set: u32, size: usize, paths: &[u32], labels: &[String]) -> Option<String> {
    let working_path = |down: u32| paths.iter().copied().find(|path| path & down == 0);
    if let Some(path) = working_path(set) {
        return Some(format!("The system still works through {}.", names(labels, path)));
    }
    if let Some(spare) = members(set).find(|nth| working_path(set ^ 1 << nth).is_none()) {
        let label = &labels[usize::from(spare)];
        return Some(format!("That is a cut set, but it is not minimal: the system is down even if {label} works."));
    }

    let n = set.count_ones() as usize;
    (n != size).then(|| format!("That is a minimal cut set of {}. Find one of {size}.", pluralise(n, "component")))
}
