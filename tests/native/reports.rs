//! Reports of runs, each worked out once: many tests ask about the same few hundred links.

use std::collections::BTreeMap;
use std::sync::Mutex;

use faultline::labs::{Exhibit, Report};

/// The report of a lab on a link's query.
pub fn report(exhibit: &Exhibit, query: &str) -> Report {
    static KNOWN: Mutex<BTreeMap<(&str, String), Report>> = Mutex::new(BTreeMap::new());
    let known = || KNOWN.lock().expect("no run is made while it is held");
    let key = (exhibit.lab.id, query.to_owned());
    if let Some(report) = known().get(&key) {
        return report.clone();
    }
    let report = (exhibit.report)(query);
    known().insert(key, report.clone());
    report
}
