//! A cache of lab reports, because many tests run the same few hundred queries.

use std::collections::BTreeMap;
use std::sync::Mutex;

use faultline_lab_kit::descriptor::{LabDescriptor, Report};

/// Returns a lab's report for a query, computing it only once.
pub fn report(descriptor: &LabDescriptor, query: &str) -> Report {
    static CACHE: Mutex<BTreeMap<(&str, String), Report>> = Mutex::new(BTreeMap::new());
    let cache = || CACHE.lock().expect("the lock is never held during a run");
    let key = (descriptor.lab.id, query.to_owned());
    if let Some(report) = cache().get(&key) {
        return report.clone();
    }
    let report = (descriptor.report)(query);
    cache().insert(key, report.clone());
    report
}
