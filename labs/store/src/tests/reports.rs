//! What the lab reports for particular queries.

use faultline_lab_tests::reports::{Claim, check_claims};

use crate::StoreConfig;

const CLAIMS: &[Claim] = &[
    Claim {
        statement: "on a ring of 32, node 11 has the fingers 20, 20, 20, 20 and 27, and 27 takes over when 20 leaves",
        query: "ring=32&tokens=3,11,20,27&names=position&n=1&keys=15&leave=20",
        lines: &[
            "Key 15 at 15: 20",
            "Fingers of 11: 20, 20, 20, 20, 27",
            "Finger starts of 11: 12, 13, 15, 19, 27",
            "Leaving: node 20 hands (11, 20] to node 27",
            "Key 15 after node 20 leaves: 27",
            "Fingers of 11 after node 20 leaves: 27, 27, 27, 27, 27",
        ],
    },
    Claim {
        statement: "nodes keep the names that an exercise gives them",
        query: "ring=100&tokens=n1: 10, n2: 40, n3: 70&n=2&keys=50&join=n4: 60&down=n1",
        lines: &["Key 50 at 50: n3 n1; pending n4"],
    },
    Claim {
        statement: "with the reader's region down, a read at ONE is served by the other region",
        query: "nodes=3&w=one&r=one&down=us&at=100ms",
        lines: &[
            "Ben can read: 360 of 360",
            "can reach 3 (A, B and C). The level is met after 82 ms.",
            "got the latest value",
        ],
    },
    Claim {
        statement: "with the reader's region down, a read at LOCAL_ONE is refused",
        query: "nodes=3&w=one&r=local_one&down=us&at=100ms",
        lines: &[
            "Ben can read: 0 of 360",
            "Read level: LOCAL_ONE needs 1 of the 3 replicas of “cart” in America, and Ben can reach none.",
            "Ben’s read is refused: LOCAL_ONE needs 1 replica in America",
        ],
    },
    Claim {
        statement: "a write at ANY succeeds with every replica down, and even a read at ALL can then miss it",
        query: "regions=1&nodes=3&w=any&r=all&down=eu&do=5 restart eu&at=20ms",
        lines: &["Write availability: 100.000000 %", "Stale reads: possible", "kept the 1 as a hint", "a stale read"],
    },
    Claim {
        statement: "two replicas meet TWO, and never THREE",
        query: "regions=1&n=2&w=three&r=two&at=20ms",
        lines: &["Write latency: always refused", "Write availability: 0.000000 %", "Ben can read: 360 of 360"],
    },
    Claim {
        statement: "only a level that needs another region waits for the round trip, however long it is",
        query: "w=quorum&r=three&rtt=300ms&at=320ms",
        lines: &["Write latency: 300 ms", "Read latency: 2 ms", "saved after 300 ms"],
    },
];

#[test]
fn reports_support_every_claim() {
    check_claims::<StoreConfig>(CLAIMS);
}
