//! What the lab reports for particular queries.

use faultline_lab_tests::reports::{Claim, check_claims};

use crate::PlacementConfig;

const CLAIMS: &[Claim] = &[
    Claim {
        statement: "a hot key overloads even a server that holds nothing else",
        query: "example=names&by=hash&cuts=9 50 75&requests=hot",
        lines: &["Server A: 0–8 holds ben; 76 writes", "Overloaded servers: A"],
    },
    Claim {
        statement: "key ranges overload one server, hashing spreads the data, and random placement reads from all",
        query: "",
        lines: &[
            "Key range, fixed: data 6.00 × the fair share on A",
            "Hash of key: data 1.03 × the fair share",
            "reads 6.00 × the fair share on all",
        ],
    },
];

#[test]
fn reports_support_every_claim() {
    check_claims::<PlacementConfig>(CLAIMS);
}
