//! A cache of lab reports, because many tests run the same few hundred queries.

use std::collections::BTreeMap;
use std::sync::Mutex;

use faultline::lab_kit::page_state::scene_in_link;
use faultline::labs::{self, LabDescriptor, LabSpec, Report};
use faultline::platform::query::QueryWarning;

/// Returns a lab's report for a query, computing it only once for all queries of the same config.
pub fn report(descriptor: &LabDescriptor, query: &str) -> Report {
    static CACHE: Mutex<BTreeMap<(&str, String), Report>> = Mutex::new(BTreeMap::new());
    let cache = || CACHE.lock().expect("the lock is never held during a run");
    let key = (descriptor.lab.id, query.to_owned());
    if let Some(report) = cache().get(&key) {
        return report.clone();
    }
    let report = match respelling_in(descriptor.lab.id, query) {
        Some(Respelling { canonical, warnings }) => Report { warnings, ..report(descriptor, &canonical) },
        None => (descriptor.report)(query),
    };
    cache().insert(key, report.clone());
    report
}

/// A query that is not in canonical form, but gives exactly the same config as that form.
struct Respelling {
    canonical: String,
    warnings: Vec<QueryWarning>,
}

fn respelling<L: LabSpec>(query: &str) -> Option<Respelling> {
    let is_problem = L::PROBLEMS.is_some_and(|source| source.parse(query).is_some());
    let (config, warnings) = scene_in_link::<L>(query);
    let canonical = config.to_query();
    let is_respelt = !is_problem && canonical != query && scene_in_link::<L>(&canonical).0 == config;
    is_respelt.then_some(Respelling { canonical, warnings })
}

macro_rules! respelling_in {
    ($($lab:ident $row:ident $static_chunk:ident),*) => {
        fn respelling_in(lab: &str, query: &str) -> Option<Respelling> {
            match lab {
                $(stringify!($lab) => respelling::<labs::$lab::Spec>(query),)*
                _ => None,
            }
        }
    };
}

faultline::with_labs!(respelling_in);
