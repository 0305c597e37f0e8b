//! A cache of lab reports, because many tests run the same few hundred queries.

use std::collections::BTreeMap;
use std::sync::Mutex;

use faultline::labs::{Exhibit, Report};

/// Returns a lab's report for a query, computing it only once.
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
