//! What the lab reports for particular queries.

use faultline_lab_tests::reports::{Claim, check_claims};

use crate::LogConfig;

const CLAIMS: &[Claim] = &[
    Claim {
        statement: "logged ids and values do not help a condition that matches other rows",
        query: "log=ids&version=newer&script=insert author=ana likes=1;T1: update likes=likes+10 where author=ben;\
                T2: update author=ben where id=1;commit T2;commit T1",
        lines: &["Follower B, row 1, likes: 11 instead of 1"],
    },
    Claim {
        statement: "a follower with a newer storage format cannot read a write-ahead log",
        query: "log=wal&version=newer&older=10000&script=update likes=0 where at<0",
        lines: &["Log size: 170 kB", "The followers cannot read the log"],
    },
];

#[test]
fn reports_support_every_claim() {
    check_claims::<LogConfig>(CLAIMS);
}
