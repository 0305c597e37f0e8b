//! Claims about the model that no card, preset or story makes, each checked against a lab's report.
//!
//! A browser test should check that a control reaches the model and that the result reaches the page. What the model
//! computes for further inputs belongs here. `faultline report <LAB> <QUERY>` prints the report of a new row.

use faultline::labs;
use faultline::platform::query::encode_query;

use crate::reports;

/// A statement about a run, with the report lines that prove it.
struct Claim {
    statement: &'static str,
    lab: &'static str,
    /// The lab's query, unescaped as in the content files.
    query: &'static str,
    /// Text that the report must contain.
    lines: &'static [&'static str],
}

const CLAIMS: &[Claim] = &[
    Claim {
        statement: "without a partition, CP and AP answer every request and have no conflict",
        lab: "cap",
        query: "do=0 write c0 x=1;50 write c0 x=2;80 read c2 x",
        lines: &[
            "CP: Requests answered: 3 of 3",
            "AP: Requests answered: 3 of 3",
            "CP: Conflicts: 0",
            "AP: Conflicts: 0",
        ],
    },
    Claim {
        statement: "in a partition, a bank account pays out once under CP and twice under AP",
        lab: "cap",
        query: "story=bank",
        lines: &["CP: Paid out: 80", "AP: Paid out: 160"],
    },
    Claim {
        statement: "a row and a column of a 4 × 4 grid are 7 replicas, with a load of 7/16",
        lab: "quorum",
        query: "grid=4x4",
        lines: &[
            "Quorum size: 7 replicas",
            "Load: 43.75 %",
            "Choose each of the 16 minimal quorums equally often. The busiest replica serves 7 of every 16",
            "Write-write overlap: yes",
            "is a write quorum, so it is saved",
        ],
    },
    Claim {
        statement: "in the grid protocol, a write needs a column more than a read",
        lab: "quorum",
        query: "r=cover 3x3&w=column 3x3 > cover 3x3",
        lines: &["Quorum size: reads 3 replicas, writes 5 replicas", "Load: reads 33.33 %, writes 55.56 %"],
    },
    Claim {
        statement: "the best strategy need not be uniform",
        lab: "quorum",
        query: "votes=2 1 1 1",
        lines: &[
            "Quorum size: 2 to 3 replicas",
            "Load: 60 %",
            "send 1 to AB, 1 to AC, 1 to AD and 2 to BCD",
            "A=2, B=1, C=1, D=1, every quorum weighs at least 3 of 5",
        ],
    },
    Claim {
        statement: "a replica that is in every quorum serves every request",
        lab: "quorum",
        query: "r={1,2},{2,3}&w={1,2},{2,3}",
        lines: &["Minimal read quorums: 2: AB BC", "Load: 100 %", "B is in every quorum"],
    },
    Claim {
        statement: "with W = 1, a write waits for the nearest replica",
        lab: "quorum",
        query: "rtt=4 70 160&w=1",
        lines: &["Write latency: 4 ms", "so it is saved. It took 4 ms.", "W=1 4 ms, W=2 70 ms, W=3 160 ms"],
    },
    Claim {
        statement: "with W = 2, a write waits for the second nearest replica",
        lab: "quorum",
        query: "rtt=160 4 70&w=2",
        lines: &[
            "Write latency: 70 ms",
            "after 70 ms, B and C have answered, which meets W = 2",
            "so it is saved. It took 70 ms.",
        ],
    },
    Claim {
        statement: "with W = 3, a write waits for the furthest replica, also if a server coordinates",
        lab: "quorum",
        query: "rtt=4 70 160&w=3&do=0 write c0 r0 x=1",
        lines: &["Write latency: 160 ms", "160     c0 write x=1: done"],
    },
    Claim {
        statement: "three outages of 8 h in all within 200 h give an MTTF of 64 h, and 99 % needs an MTTR of 0.646 h",
        lab: "availability",
        query: "d=a down 1, 2 and 5 h in 200 h&target=99&solve=a",
        lines: &[
            "Availability: 96 %",
            "MTTF of a: 64 h",
            "MTTR of a: 2.66667 h",
            "Mean time between outages: 66.6667 h",
            "Needed MTTR of a: 0.646465 h",
            "Needed MTTF of a: 264 h",
            "(200 − 8) / 3 = 64 h",
            "64 × 0.01 / 0.99 = 0.646465 h",
        ],
    },
    Claim {
        statement: "among 10,000 disks that last a million hours, one fails about every four days",
        lab: "availability",
        query: "d=disk mttf 1000000h&month=30d&fleet=10000",
        lines: &["Fleet failures per year: 87.6\n", "Mean time between fleet failures: 100 h"],
    },
    Claim {
        statement: "a typed year has 8,760 h when a year has 365 days",
        lab: "availability",
        query: "d=c mttf 1y mttr 10d&month=30d",
        lines: &["8760 / (8760 + 240)", "A year has 365 days"],
    },
    Claim {
        statement: "the failure rates of 20 disks in series add up",
        lab: "availability",
        query: "d=20 of 20 disk mttf 100000h&t=1y&month=30d",
        lines: &["Mission time: 8760 h", "MTTF: 5000 h", "1 / (20 × 0.00001) = 1 / 0.0002 = 5,000 h"],
    },
    Claim {
        statement: "twelve months at 0.01 failures a month are survived with probability e^(−0.12), in either calendar",
        lab: "availability",
        query: "d=a rate 0.01/month&t=12 months&month=30d",
        lines: &["Mission time: 8640 h", "Reliability: 88.692 %"],
    },
    Claim {
        statement: "on a ring of 32, node 11 has the fingers 20, 20, 20, 20 and 27, and 27 takes over when 20 leaves",
        lab: "store",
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
        lab: "store",
        query: "ring=100&tokens=n1: 10, n2: 40, n3: 70&n=2&keys=50&join=n4: 60&down=n1",
        lines: &["Key 50 at 50: n3 n1; pending n4"],
    },
    Claim {
        statement: "under the same traffic, one leader misses a request but loses no write, and several miss none",
        lab: "families",
        query: "",
        lines: &[
            "Single-leader: Requests without an answer: 1",
            "Single-leader: Acknowledged writes lost: 0",
            "Multi-leader: Requests without an answer: 0",
        ],
    },
    Claim {
        statement: "merging keeps both of two concurrent additions in every design",
        lab: "families",
        query: "between=20ms&acks=0&conflicts=merge&run=both",
        lines: &[
            "Single-leader: Acknowledged writes lost: 0",
            "Multi-leader: Acknowledged writes lost: 0",
            "Leaderless: Acknowledged writes lost: 0",
        ],
    },
    Claim {
        statement: "one synchronous follower is not enough against stale reads at the other",
        lab: "families",
        query: "between=20ms&do=0 hold r0 > r1;10 add c0 cart=milk;100 read c1 cart;150 release",
        lines: &["Single-leader: Stale reads: 1", "Leaderless: Stale reads: 0"],
    },
    Claim {
        statement: "a lookup under hash mod N gives the division and its remainder",
        lab: "rebalancing",
        query: "scheme=mod&n=4&key=photo-6&do=",
        lines: &["hash mod 4 = 3, so it is on D."],
    },
    Claim {
        statement: "the ideal of the goal “An even ring” is within its limit of 10 %",
        lab: "rebalancing",
        query: "n=11&v=4&do=add",
        lines: &["even spread 8.33 %"],
    },
    Claim {
        statement: "a dynamically sharded database starts on one server, and splits as it grows",
        lab: "rebalancing",
        query: "scheme=dynamic&n=5&gb=5&split=10&do=grow 10",
        lines: &["A: 10,000 keys before", "B: 0 keys before", "Dynamic shards: 8 shards in the end"],
    },
    Claim {
        statement: "with virtual nodes, several servers share the photos of one that leaves",
        lab: "rebalancing",
        query: "data=photos&v=4&do=remove n1",
        lines: &["5 of 20 keys move, to A, C and D."],
    },
    Claim {
        statement: "with the reader's region down, a read at ONE is served by the other region",
        lab: "store",
        query: "nodes=3&w=one&r=one&down=us&at=100ms",
        lines: &[
            "Ben can read: 360 of 360",
            "can reach 3 (A, B and C). The level is met after 82 ms.",
            "got the latest value",
        ],
    },
    Claim {
        statement: "with the reader's region down, a read at LOCAL_ONE is refused",
        lab: "store",
        query: "nodes=3&w=one&r=local_one&down=us&at=100ms",
        lines: &[
            "Ben can read: 0 of 360",
            "Read level: LOCAL_ONE needs 1 of the 3 replicas of “cart” in America, and Ben can reach none.",
            "Ben’s read is refused: LOCAL_ONE needs 1 replica in America",
        ],
    },
    Claim {
        statement: "a write at ANY succeeds with every replica down, and even a read at ALL can then miss it",
        lab: "store",
        query: "regions=1&nodes=3&w=any&r=all&down=eu&do=5 restart eu&at=20ms",
        lines: &["Write availability: 100.000000 %", "Stale reads: possible", "kept the 1 as a hint", "a stale read"],
    },
    Claim {
        statement: "two replicas meet TWO, and never THREE",
        lab: "store",
        query: "regions=1&n=2&w=three&r=two&at=20ms",
        lines: &["Write latency: always refused", "Write availability: 0.000000 %", "Ben can read: 360 of 360"],
    },
    Claim {
        statement: "only a level that needs another region waits for the round trip, however long it is",
        lab: "store",
        query: "w=quorum&r=three&rtt=300ms&at=320ms",
        lines: &["Write latency: 300 ms", "Read latency: 2 ms", "saved after 300 ms"],
    },
    Claim {
        statement: "with five of six replicas in sync and a minimum of two, acks=all waits for five",
        lab: "single_leader",
        query: "followers=5&kafka=all&minisr=2&do=0 crash r5;1 write c0 r0 x=1;60 write c0 r0 x=2",
        lines: &[
            "In-sync replicas: 5 (A, B, C, D and E)",
            "Replicas that must store a write: 5,",
            "hears that 4 followers hold x=2",
            "c0 write x=2: done",
        ],
    },
    Claim {
        statement: "acks=all refuses a write below the minimum, and accepts one when a follower has caught up",
        lab: "single_leader",
        query: "kafka=all&do=0 crash r1;0 crash r2;1 write c0 r0 x=1;60 write c1 r0 x=2;70 restart r1;150 write c1 r0 x=3",
        lines: &["c1 write x=2: refused", "c1 write x=3: done", "In-sync replicas: 2 (A and B)"],
    },
    Claim {
        statement: "Kafka's controller elects the only follower, because it is in sync",
        lab: "single_leader",
        query: "kafka=all&followers=1&minisr=1&do=1 write c0 x=1;30 crash r0;300 read c1 x",
        lines: &["Failovers: 1", "In-sync replicas: 1 (B)", "c1 read x: 1", "Acknowledged writes lost: 0"],
    },
    Claim {
        statement: "Kafka's controller elects the last of three replicas",
        lab: "single_leader",
        query: "kafka=all&minisr=1&do=1 write c0 x=1;30 crash r0;30 crash r1;300 read c2 x",
        lines: &["Failovers: 1", "In-sync replicas: 1 (C)", "c2 read x: 1", "Acknowledged writes lost: 0"],
    },
    Claim {
        statement: "Kafka's controller elects no replica that is out of sync, so the write is unavailable and not lost",
        lab: "single_leader",
        query: "kafka=all&minisr=1&do=0 crash r1;0 crash r2;1 write c0 r0 x=1;30 crash r0;31 restart r1;31 restart r2;\
                200 write c1 r1 y=2",
        lines: &["c0 write x=1: done", "Failovers: 0", "c1 write y=2: timed out", "Acknowledged writes lost: 0"],
    },
    Claim {
        statement: "acks=1 ignores the minimum",
        lab: "single_leader",
        query: "kafka=1&do=0 crash r1;0 crash r2;1 write c0 r0 x=1;60 write c1 r0 x=2",
        lines: &["c1 write x=2: done", "In-sync replicas: 1 (A)", "Replicas that must store a write: 1,"],
    },
    Claim {
        statement: "a live run's in-sync set shrinks, and its leader then refuses writes",
        lab: "single_leader",
        query: "live=250ms&kafka=all&minisr=3&lag=0ms&reads=leader&lat=4ms&do=40 crash r2",
        lines: &[
            "That covers every in-sync replica",
            "Too few replicas were in sync",
            "Minimum in sync: 3, which is not met",
        ],
    },
    Claim {
        statement: "a leader that hides unacknowledged writes can be behind its follower",
        lab: "single_leader",
        query: "visible=acked&acks=2&failover=off&lag=0ms&do=0 write c0 r0 x=7;10 crash r2;11 write c0 r0 x=8;\
                120 read c1 r1 x;125 read c1 r0 x",
        lines: &["c1 read x: 8", "c1 read x: 7"],
    },
    Claim {
        statement: "a failover without a majority of the replicas loses a write that two of three have",
        lab: "single_leader",
        query: "majority=off&acks=1&lag=0ms&do=0 write c0 r0 x=1;10 partition r0 r2 | r1;11 write c0 r0 x=2;120 heal;\
                250 read c1 r1 x",
        lines: &["c0 write x=2: done", "c1 read x: 1", "Acknowledged writes lost: 1"],
    },
    Claim {
        statement: "logged ids and values do not help a condition that matches other rows",
        lab: "replication_log",
        query: "log=ids&version=newer&script=insert author=ana likes=1;T1: update likes=likes+10 where author=ben;\
                T2: update author=ben where id=1;commit T2;commit T1",
        lines: &["Follower B, row 1, likes: 11 instead of 1"],
    },
    Claim {
        statement: "a follower with a newer storage format cannot read a write-ahead log",
        lab: "replication_log",
        query: "log=wal&version=newer&older=10000&script=update likes=0 where at<0",
        lines: &["Log size: 170 kB", "The followers cannot read the log"],
    },
    Claim {
        statement: "with leader stickiness, one cut link does not depose the leader",
        lab: "raft",
        query: "sticky=on&do=0 partition r0 | r2;10..910/100 write c1 r1 x",
        lines: &["r2 hears no leader, and stands for election", "Elections won: 0", "Without a working leader: 0"],
    },
    Claim {
        statement: "a remote data centre writes quickly to its own leader and slowly to a single leader",
        lab: "multi_leader",
        query: "do=0 write c0 x=1;200 write c1 x=2",
        lines: &["Data centre 2, write: 2 ms; with one leader: 103 ms"],
    },
    Claim {
        statement: "banks that both abort on a timeout can contradict the coordinator's log",
        lab: "commit",
        query: "point=tell-a&silence=abort",
        lines: &["The coordinator logs “commit”.", "Crash before tell A: neither", "Both banks follow the log: broken"],
    },
    Claim {
        statement: "a restarted coordinator aborts unless it has logged commit, and the banks wait either way",
        lab: "commit",
        query: "keeper=restart",
        lines: &[
            "Crash before decide: neither, after waiting",
            "Crash before tell B: both, after waiting",
            "Nobody waits: broken",
        ],
    },
    Claim {
        statement: "a hot key overloads even a server that holds nothing else",
        lab: "placement",
        query: "example=names&by=hash&cuts=9 50 75&requests=hot",
        lines: &["Server A: 0–8 holds ben; 76 writes", "Overloaded servers: A"],
    },
    Claim {
        statement: "key ranges overload one server, hashing spreads the data, and random placement reads from all",
        lab: "placement",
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
    for Claim { statement, lab, query, lines } in CLAIMS {
        let descriptor = labs::descriptor(lab).unwrap_or_else(|| panic!("unknown lab `{lab}`"));
        let report = reports::report(descriptor, &encode_query(query));
        assert!(report.warnings.is_empty(), "{statement}: the {lab} lab rejects part of `{query}`");
        for line in *lines {
            assert!(report.text.contains(line), "{statement}: `{line}` is missing from the report:\n{}", report.text);
        }
    }
}
