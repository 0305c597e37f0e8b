//! Scripts read `faultline report` by its labels, so a released label never changes.
//!
//! `report_labels.txt` lists each label below a link whose report has it. `UPDATE_EXPECT=1` does not rewrite that file.

use faultline::labs;

use crate::reports;

#[test]
fn released_labels_stay() {
    let mut n_labels = 0;
    for entry in include_str!("report_labels.txt").split("--- ").skip(1) {
        let (link, labels) = entry.split_once('\n').expect("a link and its labels");
        let (lab, query) = link.split_once('?').expect("a lab and a query");
        let text = reports::report(labs::descriptor(lab).expect("a released lab"), query).text;
        for label in labels.lines() {
            assert!(text.lines().any(|line| line.starts_with(label)), "{link} has lost the label `{label}`");
            n_labels += 1;
        }
    }
    assert!(n_labels > 300, "{n_labels} labels");
}
