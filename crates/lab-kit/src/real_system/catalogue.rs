//! The recordings that the labs show, each with its description and the same steps in the simulator.

use super::named_configs::{ETCD, NamedConfig, POSTGRES, RIAK, RIAK_STRICT, VALKEY};

/// A recorded scenario as a run of the model.
#[derive(Debug, Clone, Copy)]
pub struct Scenario {
    /// The recording's file name in `validation/recordings/`, without its extension.
    pub name: &'static str,
    pub lab: &'static str,
    pub config: Option<NamedConfig>,
    /// The steps, and any settings beyond the named configuration.
    pub query: &'static str,
}

impl Scenario {
    /// Returns the lab's complete query, not URL-encoded.
    pub fn full_query(&self) -> String {
        self.config.map_or_else(|| self.query.to_owned(), |config| config.extend(self.query))
    }
}

/// A recording that the tab "On a real system" offers.
#[derive(Debug, Clone, Copy)]
pub struct Exhibit {
    pub scenario: Scenario,
    pub recording: &'static str,
    /// The labs that offer it.
    pub labs: &'static [&'static str],
    pub title: &'static str,
    /// What happens. It may link glossary terms.
    pub summary: &'static str,
    /// Words from the caption of the step that is shown first.
    pub opens_at: &'static str,
    /// How the simulation compares.
    pub comparison: &'static str,
}

/// Includes a recording by its name.
macro_rules! recording {
    ($name:literal) => {
        include_str!(concat!("../../../../validation/recordings/", $name, ".tsv"))
    };
}

/// A lab opens the first one that it offers.
pub static EXHIBITS: [Exhibit; 11] = [
    Exhibit {
        scenario: Scenario {
            name: "postgres-lost-write",
            lab: "single_leader",
            config: Some(POSTGRES),
            // Fencing does what the operator does with pg_rewind.
            query: "fencing=on&followers=1&lag=0ms&do=0 write c0 r0 x=1;10 partition r0 | r1;11 write c0 r0 x=2;\
                    20 crash r0;25 heal;90 read c1 r1 x;100 restart r0;180 read c0 r0 x",
        },
        recording: recording!("postgres-lost-write"),
        labs: &["single_leader"],
        title: "PostgreSQL: a failover loses a write",
        summary: "Replication is asynchronous, which is the default. A acknowledges Ana’s 2 and crashes before B has \
                  it. B takes over, so the 2 is a [lost write](term:lost-write).",
        opens_at: "stale read",
        comparison: "The simulation gives the same answers, but its failover is automatic: here a script promoted B \
                     and rewound A.",
    },
    Exhibit {
        scenario: Scenario {
            name: "postgres-cancelled-commit",
            lab: "single_leader",
            config: Some(POSTGRES),
            query: "followers=1&acks=1&lag=0ms&timeout=150ms&do=0 write c0 r0 x=1;20 partition r0 | r1;\
                    21 write c0 r0 x=2;125 read c1 r0 x;130 crash r0;135 heal;400 read c1 r1 x",
        },
        recording: recording!("postgres-cancelled-commit"),
        labs: &["single_leader"],
        title: "PostgreSQL: a cancelled commit is lost",
        summary: "With [synchronous replication](term:synchronous-replication), Ana’s commit waits for B, which A \
                  cannot reach. She cancels it, and PostgreSQL reports success with a warning. A failover then loses \
                  her 2.",
        opens_at: "stale read",
        comparison: "The simulation differs: its clients cannot cancel, so Ana’s write times out and nobody sees the \
                     2.",
    },
    Exhibit {
        scenario: Scenario {
            name: "postgres-standby-ahead",
            lab: "single_leader",
            config: Some(POSTGRES),
            query: "acks=2&failover=off&lag=0ms&do=0 write c0 r0 x=1;10 crash r2;11 write c0 r0 x=2;120 read c1 r1 x;\
                    125 read c1 r0 x",
        },
        recording: recording!("postgres-standby-ahead"),
        labs: &["single_leader"],
        title: "PostgreSQL: a standby is ahead of its primary",
        summary: "A waits for both standbys, but C is down. B already shows Ana’s 2, while A hides it until C \
                  confirms. So Ben reads 2 and then 1.",
        opens_at: "non-monotonic read",
        comparison: "The simulation gives the same answers if its leader shows a write only once it is acknowledged.",
    },
    Exhibit {
        scenario: Scenario {
            name: "etcd-serializable-read",
            lab: "single_leader",
            config: None,
            query: "visible=acked&acks=1&lag=0ms&do=0 write c0 r0 x=1;20 partition r0 | r1 r2;21 write c0 r0 x=2;\
                    130 write c1 r1 x=3;150 read c2 r0 x",
        },
        recording: recording!("etcd-serializable-read"),
        labs: &["raft", "cap"],
        title: "etcd: a serializable read is stale",
        summary: "A is partitioned from the majority, which elects a new leader and commits Ben’s 3. Cleo asks A for a \
                  serializable read. A answers without asking the others, so she gets a [stale read](term:stale-read).",
        opens_at: "stale read",
        comparison: "The simulated Raft has only linearizable reads, but the single-leader lab gives the same answers.",
    },
    Exhibit {
        scenario: Scenario {
            name: "etcd-leader-partitioned",
            lab: "raft",
            config: Some(ETCD),
            query: "prevote=off&beat=100ms&wait=1s&spread=1s&lat=1ms&do=0 write c0 r0 x=1;50 partition r0 | r1 r2;\
                    60 write c0 r0 x=2;70 read c2 r0 x;4000 write c1 r1 x=3;7000 heal;9500 read c0 r0 x",
        },
        recording: recording!("etcd-leader-partitioned"),
        labs: &["raft", "cap"],
        title: "etcd: the minority times out",
        summary: "A is partitioned from the majority. It does not refuse Ana’s write or Cleo’s read: both time out \
                  after seven seconds. It refuses at once only when Ana’s request requires a leader.",
        opens_at: "x=2 timed out",
        comparison: "The simulated Raft times out too, but its old leader steps down only when the partition heals, \
                     and its clients cannot require a leader.",
    },
    Exhibit {
        scenario: Scenario {
            name: "valkey-split-brain",
            lab: "single_leader",
            config: Some(VALKEY),
            query: "lag=0ms&do=0 write c0 r0 x=1;10 partition r0 | r1 r2;11 write c0 r0 x=2;120 write c1 r1 x=3;\
                    130 write c0 r0 x=4;240 read c0 r0 x;250 heal;330 read c0 r0 x",
        },
        recording: recording!("valkey-split-brain"),
        labs: &["single_leader", "cap"],
        title: "Valkey with Sentinel: split brain",
        summary: "Three Sentinels, which are not drawn, lose contact with A and promote B. Both A and B now \
                  acknowledge writes: a [split brain](term:split-brain). When A is demoted, Ana’s writes are \
                  discarded.",
        opens_at: "x=4 was acknowledged",
        comparison: "The simulation gives the same answers, but its old leader steps down as soon as the partition \
                     heals, whereas the Sentinels took several more seconds.",
    },
    Exhibit {
        scenario: Scenario {
            name: "riak-minority",
            lab: "quorum",
            config: Some(RIAK_STRICT),
            query: "lat=2ms&do=0 write c0 r0 x=1;20 partition r0 | r1 r2;21 write c1 r1 x=2;40 write c0 r0 x=3;\
                    100 read c0 r0 x;160 read c2 r2 x;180 heal;181 hold r0 | r2;182 read c0 r0 x",
        },
        recording: recording!("riak-minority"),
        labs: &["quorum"],
        title: "Riak: the minority refuses a write",
        summary: "A is partitioned from B and C, and knows it. It cannot reach W = 2 replicas, so Ana’s 3 is \
                  [refused](term:refused-request) and stored nowhere. After the partition, she reads Ben’s 2.",
        opens_at: "A refuses",
        comparison: "The simulation gives the same answers if its coordinator knows who is down.",
    },
    Exhibit {
        scenario: Scenario {
            name: "riak-timed-out-write",
            lab: "quorum",
            config: Some(RIAK_STRICT),
            query: "detect=off&lat=2ms&do=0 write c0 r0 x=1;20 partition r0 | r1 r2;21 write c0 r0 x=2;80 heal;\
                    81 hold r0 | r2;82 read c2 r2 x;100 read c1 r0 x",
        },
        recording: recording!("riak-timed-out-write"),
        labs: &["quorum"],
        title: "Riak: a write times out, and is read later",
        summary: "A has not noticed the partition yet. It stores Ana’s 2 and waits for a second replica, until \
                  the write [times out](term:time-out). Later, Cleo reads the old 1, but Ben reads the 2.",
        opens_at: "from A returned 2",
        comparison: "The simulation gives the same answers if its coordinator does not know who is down.",
    },
    Exhibit {
        scenario: Scenario {
            name: "riak-stale-read",
            lab: "quorum",
            config: Some(RIAK_STRICT),
            query: "lat=2ms&r=1&w=1&do=0 write c0 r0 x=1;20 crash r1;21 write c0 r0 x=2;40 restart r1;\
                    41 hold r0 r2 | r1;42 read c1 r1 x",
        },
        recording: recording!("riak-stale-read"),
        labs: &["quorum"],
        title: "Riak: a stale read with R = W = 1",
        summary: "B is down while Ana writes 2. After its restart, B’s own reply is enough for Ben, so he gets a \
                  [stale read](term:stale-read).",
        opens_at: "stale read",
        comparison: "The simulation gives the same answers.",
    },
    Exhibit {
        scenario: Scenario {
            name: "riak-sloppy-alone",
            lab: "quorum",
            config: Some(RIAK),
            query: "lat=2ms&do=0 write c0 r0 x=1;30 partition r0 | r1 r2;31 write c0 r0 x=2;100 read c1 r1 x;\
                    160 heal;300 read c1 r1 x",
        },
        recording: recording!("riak-sloppy-alone"),
        labs: &["quorum"],
        title: "Riak: one server makes a sloppy quorum",
        summary: "By default, Riak’s quorums are [sloppy](term:sloppy-quorum). A stands in for B and C, and \
                  acknowledges Ana’s 2 alone. Although R + W > N, Ben reads the old 1 until A has handed the 2 \
                  off.",
        opens_at: "stale read",
        comparison: "The simulation gives the same answers if the coordinator’s own hints count.",
    },
    Exhibit {
        scenario: Scenario {
            name: "riak-reads-go-back",
            lab: "quorum",
            config: Some(RIAK_STRICT),
            query: "detect=off&lat=2ms&do=0 write c0 r0 x=1;20 partition r0 | r1 r2;21 write c0 r0 x=2;80 heal;\
                    81 hold r0 | r2;82 read c1 r0 x;100 read c2 r2 x;110 release;140 read c2 r2 x",
        },
        recording: recording!("riak-reads-go-back"),
        labs: &["quorum"],
        title: "Riak: quorum reads go back in time",
        summary: "Ana’s 2 times out, and only A has it. Ben’s quorum read returns the 2, but Cleo’s later one \
                  returns the 1. So quorums alone are not [linearizable](term:linearizable).",
        opens_at: "from C returned 1",
        comparison: "The simulation differs: its read repair starts after R replies, so Cleo gets the 2. Riak \
                     waits for all N replies before it repairs.",
    },
];
