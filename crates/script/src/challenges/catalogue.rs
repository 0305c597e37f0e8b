//! The challenges' texts, programs and scenarios.

use faultline_model::analysis::checks::Property;

use super::{Challenge, FinalReads, GUARANTEES, N_SERVERS, Writers};
use crate::random_runs::RandomAction::*;

/// Includes a challenge's starter or solution.
macro_rules! program {
    ($number:literal, $kind:literal) => {
        include_str!(concat!("../../challenges/", $number, "-", $kind, ".js"))
    };
}

/// Figure 8 of the Raft paper, which exposes a leader that commits an old term's entries by counting replicas. A commits
/// two entries, E overwrites them with `$request`, and A then serves clients from what it believes is committed.
macro_rules! figure_8 {
    ($request:literal) => {
        concat!(
            "0 stand r0;10 write c0 r0 x=1;20 partition r0 r1 | r2 r3 r4;21 write c0 r0 x=2;22 write c1 r0 x=3;\
             30 stand r4;32.5 partition r4 | r2 r3;34 ",
            $request,
            ";40 heal;40 partition r0 r1 r2 | r3 | r4;41 stand r0;45 stand r0;160 heal;160 partition r0 | r1 r2 r3 r4;\
             161 stand r4;165 stand r4;169 stand r4;175 heal;350 stand r0;352.5 partition r0 | r1 r2 r3 r4;\
             354 write c0 r0 x=5;360 stand r4;364 stand r4;375 read c1 r4 x;410 heal"
        )
    };
}

// Runs that several challenges share. Their comments name the mistake that each exposes.

/// Giving up after a few retries.
const LONG_PARTITION: &str = "1 partition r0 | r1 r2;2 write c0 r0 x=1;1500 heal";
/// Keeping the value, or the duty to pass it on, only in memory.
const RESTART_IN_PARTITION: &str = "1 partition r0 | r1 r2;2 write c0 r0 x=1;5 crash r0;6 restart r0;7 heal";
/// Keeping every copy only in memory.
const ROLLING_RESTART: &str =
    "0 write c0 r0 x=1;10 crash r0;11 restart r0;12 crash r1;13 restart r1;14 crash r2;15 restart r2";
/// Taking the largest value for the newest.
const SMALLER_VALUE: &str = "0 write c0 r0 x=5;10 partition r1 | r0 r2;11 write c0 r0 x=3;20 heal;21 read c1 r1 x";
/// Letting a late message overwrite a newer value.
const REORDERED_WRITES: &str =
    "0 slow r1 20;0 write c0 r0 x=1;2 slow r1 0;10 partition r2 | r0 r1;11 write c0 r0 x=2;25 crash r0;26 heal";
/// Having no tie-break for equal versions.
const SIMULTANEOUS_WRITES: &str = "0 write c0 r0 x=1;0 write c1 r1 x=2";

const ONE_SERVER_DOWN: &str = "Availability: every request is still answered with one server down.";
const ONE_DOWN_WITH_WRITES_AT_A: &[&str] = &[
    "0 crash r2;5 write c0 r0 x=1;20 read c1 r1 x",
    "0 crash r1;5 write c0 r0 x=1;20 read c2 r2 x",
    "0 write c0 r0 x=1;15 crash r0;20 read c1 r1 x",
];

const FAILOVER: &str = "Failover: another server can take over from a leader that has crashed or is cut off.";
const FAILOVER_RUNS: &[&str] = &[
    "0 stand r0;10 write c0 r0 x=1;20 crash r0;200 stand r1;220 write c1 r1 x=2",
    "0 stand r1;10 write c1 r1 x=1;20 partition r1 | r0 r2;200 stand r2;220 write c2 r2 x=2",
];
const ELECTION_RUNS: &[&str] = &[
    // Voting twice in a term.
    "0 stand r0;0 stand r1;10 write c0 r0 x=1;10 write c1 r1 x=2",
    // Winning without a majority.
    "0 partition r0 | r1 r2;1 stand r0;1 stand r1;5 heal;10 write c0 r0 x=1;10 write c1 r1 x=2",
    // Acknowledging a write without asking the others.
    "0 stand r0;10 partition r0 | r1 r2;11 stand r1;20 write c0 r0 x=1;20 write c1 r1 x=2",
    // Forgetting a vote in a crash.
    "0 partition r2 | r0 r1;1 stand r0;5 crash r1;6 restart r1;7 heal;7 partition r0 | r1 r2;8 stand r2;12 heal;\
     15 write c0 r0 x=1;15 write c2 r2 x=2",
];

/// The values of the fields that a challenge does not set.
const DEFAULTS: Challenge = Challenge {
    name: "",
    title: "",
    question: "",
    goal: "",
    availability: "",
    features: &[],
    hint: "",
    lesson: "",
    starter: "",
    solution: "",
    n_servers: N_SERVERS,
    guarantee: Property::Linearizable,
    writers: Writers::All,
    happy_path: "",
    breaking_steps: "",
    must_answer: &[],
    prepared: &[],
    final_reads: FinalReads::Everywhere,
    random_actions: &[],
    final_actions: &[],
    has_losses: false,
    is_on_time: false,
};

/// All challenges, in teaching order.
pub static CHALLENGES: [Challenge; 10] = [
    Challenge {
        name: "tell-the-others",
        title: "Anti-entropy",
        question: "Ana writes one value to server A. Ben reads from server B. How does the value reach B?",
        goal: GUARANTEES[0].2,
        features: &["start", "setInterval"],
        hint: "A sends one message to each server, and a message can be lost. Which server would notice?",
        lesson: "Servers that keep exchanging their data converge even if any one message is lost. This is anti-entropy.",
        starter: program!("1", "starter"),
        solution: program!("1", "solution"),
        guarantee: Property::Converged,
        writers: Writers::OnceAtA,
        happy_path: "0 write c0 r0 x=1;20 read c1 r1 x;30 read c2 r2 x",
        breaking_steps: "1 partition r0 | r1 r2;2 write c0 r0 x=1;5 heal",
        prepared: &[RESTART_IN_PARTITION, ROLLING_RESTART, LONG_PARTITION],
        random_actions: &[WriteAtA, Restart, Partition, Slow],
        ..DEFAULTS
    },
    Challenge {
        name: "the-newest-wins",
        title: "Last write wins",
        question: "Ana writes 1 to server A. If Ben also writes 2 to server B, which value remains?",
        goal: "Convergence: in the end, every server returns the same value, and a new write replaces the value on its server.",
        features: &["me"],
        hint: "How could a server tell which of two values is newer? And what if they are equally new?",
        lesson: "With a version number and a tie-break, all servers choose the same value. This is last write wins: \
                 the other write is lost, although it was acknowledged.",
        starter: program!("2", "starter"),
        solution: program!("2", "solution"),
        guarantee: Property::Converged,
        happy_path: "0 write c0 r0 x=1;40 read c1 r1 x;50 read c2 r2 x",
        breaking_steps: "2 write c0 r0 x=1;5 write c1 r1 x=2",
        prepared: &[
            SIMULTANEOUS_WRITES,
            "0 write c0 r0 x=5;50 write c0 r0 x=3",
            RESTART_IN_PARTITION,
            ROLLING_RESTART,
            LONG_PARTITION,
        ],
        random_actions: &[Write, Write, Read, Restart, Partition, Slow],
        ..DEFAULTS
    },
    Challenge {
        name: "wait-for-two",
        title: "Synchronous replication",
        question: "Ana writes to server A, and A acknowledges the write. Then A fails for good. Is her value safe?",
        goal: "Durability: some server still returns an acknowledged write, even if another never comes back.",
        availability: ONE_SERVER_DOWN,
        features: &["ask"],
        hint: "When may A acknowledge the write? This waits for one reply: await ask(others, copy, 1).",
        lesson: "To survive the loss of f servers, acknowledge a write only once f + 1 servers have stored it. \
                 This is synchronous replication, and its price is latency.",
        starter: program!("3", "starter"),
        solution: program!("3", "solution"),
        guarantee: Property::NoAckedWriteLost,
        writers: Writers::OnlyAtA,
        happy_path: "0 write c0 r0 x=1;10 write c0 r0 x=2;20 read c1 r0 x",
        breaking_steps: "1 partition r0 | r1 r2;2 write c0 r0 x=1;5 crash r0;6 heal",
        must_answer: ONE_DOWN_WITH_WRITES_AT_A,
        prepared: &[
            "1 partition r0 | r1 r2;2 write c0 r0 x=1;60 crash r0;61 heal",
            ROLLING_RESTART,
            REORDERED_WRITES,
            "0 write c0 r0 x=5;10 write c0 r0 x=3;20 crash r0",
        ],
        random_actions: &[WriteAtA, WriteAtA, Restart, PermanentCrash, Partition, Slow],
        has_losses: true,
        ..DEFAULTS
    },
    Challenge {
        name: "read-from-two",
        title: "Quorum reads",
        question: "Ana writes to server A, and two of the three servers store her value. Ben reads from the third. \
                   What does he get?",
        goal: GUARANTEES[2].2,
        availability: ONE_SERVER_DOWN,
        features: &["ask"],
        hint: "Any two of the three servers include one that has the new value. How many should a read ask?",
        lesson: "If reads and writes each wait for two of three servers, the two quorums always overlap: R + W > N.",
        starter: program!("4", "starter"),
        solution: program!("4", "solution"),
        guarantee: Property::NoStaleRead,
        writers: Writers::OnlyAtA,
        happy_path: "0 write c0 r0 x=1;10 read c1 r1 x;20 write c0 r0 x=2;30 read c2 r2 x",
        breaking_steps: "1 write c0 r0 x=1;1 hold m1;6 read c1 r1 x;9 release",
        must_answer: ONE_DOWN_WITH_WRITES_AT_A,
        prepared: &[SMALLER_VALUE, ROLLING_RESTART, REORDERED_WRITES],
        random_actions: &[WriteAtA, WriteAtA, Read, Read, Read, Restart, Partition, Slow],
        has_losses: true,
        ..DEFAULTS
    },
    Challenge {
        name: "back-in-time",
        title: "Linearizable reads",
        question: "Ben reads Ana's new value and tells Cleo. Cleo then reads the old value. How can that happen?",
        goal: GUARANTEES[3].2,
        availability: ONE_SERVER_DOWN,
        features: &["ask"],
        hint: "Ana's write had reached only one server when Ben read it. Could his read finish the write before it replies?",
        lesson: "A read that first writes its result back to a quorum makes the register linearizable. \
                 This is the ABD algorithm (Attiya, Bar-Noy and Dolev 1995).",
        starter: program!("5", "starter"),
        solution: program!("5", "solution"),
        happy_path: "0 write c0 r0 x=1;10 read c1 r1 x;20 write c2 r2 x=2;30 read c1 r1 x",
        breaking_steps: "0 write c0 r0 x=1;3.5 partition r0 | r1 r2;4.5 heal;5 read c1 r1 x;10 partition r0 | r1 r2;11 read c2 r2 x",
        must_answer: &[
            "0 crash r0;5 write c1 r1 x=1;20 read c2 r2 x",
            "0 crash r1;5 write c2 r2 x=1;20 read c0 r0 x",
            "0 crash r2;5 write c0 r0 x=1;20 read c1 r1 x",
        ],
        prepared: &[
            SIMULTANEOUS_WRITES,
            SMALLER_VALUE,
            ROLLING_RESTART,
            // Replying before the write-back has reached a quorum.
            "0 write c0 r0 x=1;3.5 partition r0 | r1 r2;4.5 heal;5 read c1 r0 x;8.5 partition r0 | r1 r2;12 read c2 r2 x",
            // Breaking ties by the server's name, although a server can coordinate two writes at once.
            "0 write c0 r0 x=1;0.2 write c1 r0 x=2;2.9 slow r1 10;3.1 slow r1 0",
            // Using the clock as the version.
            "0 skew r0 500;1 write c0 r0 x=1;20 write c1 r1 x=2",
        ],
        random_actions: &[Write, Write, Read, Read, Read, Read, Restart, Partition, Slow],
        has_losses: true,
        ..DEFAULTS
    },
    Challenge {
        name: "every-like-once",
        title: "Idempotent requests",
        question: "Ana presses Like once, but her request reaches server A twice. How many likes are there?",
        goal: "Idempotency: each like counts exactly once.",
        features: &["request", "disk"],
        hint: "request is the same for both copies of a request. Where must A remember it, if A can crash?",
        lesson: "A server that stores the id of each request can recognise a duplicate and repeat its first answer. \
                 That id is an idempotency key.",
        starter: program!("6", "starter"),
        solution: program!("6", "solution"),
        happy_path: "0 increment c0 r0 likes=1;10 increment c1 r0 likes=1;20 read c2 r0 likes",
        breaking_steps: "0 increment c0 r0 likes=1;0.5 duplicate m0;5 read c1 r0 likes",
        prepared: &[
            // Remembering requests only in memory.
            "0 increment c0 r0 likes=1;0.5 duplicate m0;1.2 hold c0 > r0;3 crash r0;4 restart r0;6 release",
            // Remembering only the latest request.
            "0 increment c0 r0 likes=1;0.5 duplicate m0;1.2 hold c0 > r0;3 increment c1 r0 likes=1;8 release",
        ],
        final_reads: FinalReads::AtA,
        random_actions: &[Like, Like, ReadLikes, Duplicate, Duplicate, RestartA],
        ..DEFAULTS
    },
    Challenge {
        name: "one-leader",
        title: "One leader at a time",
        question: "Server A is the leader. B hears nothing from A and takes over. How does A find out?",
        goal: GUARANTEES[4].2,
        availability: FAILOVER,
        features: &["disk", "lead"],
        hint: "Number the elections. How should a server answer a leader from an older election? Not at all.",
        lesson: "Each election gets a number, its term. A leader that needs a majority for every write is fenced off as \
                 soon as that majority has seen a newer term.",
        starter: program!("7", "starter"),
        solution: program!("7", "solution"),
        guarantee: Property::OneLeader,
        happy_path: "0 stand r0;10 write c0 r0 x=1;20 write c0 r0 x=2",
        breaking_steps: "1 stand r0;4 stand r1;7 write c0 r0 x=1;7 write c1 r1 x=2",
        must_answer: FAILOVER_RUNS,
        prepared: ELECTION_RUNS,
        final_reads: FinalReads::None,
        random_actions: &[Election, Election, Write, Partition],
        final_actions: &[WriteEverywhere],
        is_on_time: true,
        ..DEFAULTS
    },
    Challenge {
        name: "vote-only-once",
        title: "Durable votes",
        question: "B votes for A, crashes and restarts. Then C asks B for its vote. What does B answer?",
        goal: GUARANTEES[4].2,
        availability: FAILOVER,
        features: &["memory", "disk"],
        hint: "What has B forgotten after the crash?",
        lesson: "A vote must survive a crash, so Raft writes its term and its vote to disk before it replies.",
        starter: program!("8", "starter"),
        solution: program!("7", "solution"),
        guarantee: Property::OneLeader,
        happy_path: "0 stand r0;10 write c0 r0 x=1;20 write c0 r0 x=2",
        breaking_steps: "1 stand r0;1 hold m1;4 crash r1;5 restart r1;6 stand r2;10 write c0 r0 x=1;20 write c1 r2 x=2",
        must_answer: FAILOVER_RUNS,
        prepared: ELECTION_RUNS,
        final_reads: FinalReads::None,
        random_actions: &[Election, Election, Restart, Restart, Partition],
        final_actions: &[WriteEverywhere],
        is_on_time: true,
        ..DEFAULTS
    },
    Challenge {
        name: "crdt-counter",
        title: "A CRDT counter",
        question: "Ana likes a post on server A while Ben likes it on server B. Both servers count 1. \
                   How do they agree on 2?",
        goal: "Convergence: in the end, every server returns the sum of all increments.",
        availability: "Availability: a server accepts increments even when it is cut off from all others.",
        features: &["me"],
        hint: "A single total cannot say which increments it includes. What if each server counted only its own?",
        lesson: "Keep one count per server, merge by taking each maximum, and read the sum. Merging is commutative, \
                 associative and idempotent, so the servers converge. This CRDT is a G-Counter (Shapiro et al. 2011).",
        starter: program!("9", "starter"),
        solution: program!("9", "solution"),
        guarantee: Property::Converged,
        happy_path: "0 increment c0 r0 likes=1;50 increment c1 r1 likes=1",
        breaking_steps: "2 increment c0 r0 likes=1;5 increment c1 r1 likes=1",
        must_answer: &["0 partition r0 | r1 | r2;2 increment c0 r0 likes=1;5 increment c1 r1 likes=2;\
                        8 increment c2 r2 likes=3;70 heal"],
        prepared: &[
            // Keeping the counts only in memory.
            "1 partition r0 | r1 r2;2 increment c0 r0 likes=1;5 crash r0;6 restart r0;7 heal",
            // Counting a retransmitted increment again.
            "0 partition r1 > r0;2 increment c0 r0 likes=1;150 heal",
            "1 partition r0 | r1 r2;2 increment c0 r0 likes=1;1500 heal",
        ],
        random_actions: &[Like, Like, Like, ReadLikes, Restart, Partition, Slow],
        ..DEFAULTS
    },
    Challenge {
        name: "raft",
        title: "Raft",
        question: "Five servers, one log. Implement Raft's elections and log replication, following Figure 2 of the paper. \
                   Only the leader has to answer clients.",
        goal: "Linearizability: all reads and writes fit one order, and no term has two leaders.",
        availability: "Failover: if the leader and one follower crash, the others elect a leader within 1.5 seconds.",
        features: &["stand", "lead", "clearTimeout", "replyLater"],
        hint: "Put reads into the log too, and reply once the entry is committed. Vote only for a candidate whose log is \
               up to date. Count replicas only for entries of the current term.",
        lesson: "Every majority overlaps every other. So the election restriction puts each committed entry in the log of \
                 every later leader (Ongaro and Ousterhout 2014).",
        starter: program!("10", "starter"),
        solution: program!("10", "solution"),
        n_servers: 5,
        happy_path: "0 stand r0;20 write c0 r0 x=1;40 read c1 r0 x",
        breaking_steps: "0 stand r0;20 write c0 r0 x=1;40 partition r0 r1 | r2 r3 r4;41 stand r2;60 write c1 r2 x=2;\
                         80 read c2 r0 x;90 heal",
        must_answer: &["0 stand r0;20 write c0 r0 x=1;40 crash r0;40 crash r1;\
                        1540 write c0 r2 x=2;1540 write c1 r3 x=3;1540 write c2 r4 x=4"],
        prepared: &[
            // Voting twice in a term, winning without a majority, and forgetting a vote in a crash.
            "0 stand r0;0 stand r4",
            "0 partition r0 r1 | r2 r3 r4;1 stand r0;1 stand r4;20 heal",
            "10 partition r0 r1 r2 | r3 r4;11 stand r1;13.5 heal;13.5 partition r0 r1 | r2 r3 r4;15 crash r2;16 restart r2;\
             17 stand r4;30 heal",
            // Committing without a majority.
            "0 stand r0;10 partition r0 r1 | r2 r3 r4;20 write c0 r0 x=1;30 stand r2;50 read c1 r2 x;80 heal",
            // Voting for a candidate whose log is behind (section 5.4.1).
            "0 stand r0;10 partition r0 r1 r2 | r3 r4;20 write c0 r0 x=1;40 crash r0;41 heal;42 stand r4;60 read c1 r4 x",
            // Keeping the log only in memory.
            "0 stand r0;20 write c0 r0 x=1;40 crash r0;40 crash r1;40 crash r2;40 crash r3;40 crash r4;\
             45 restart r0;45 restart r1;45 restart r2;45 restart r3;45 restart r4",
            figure_8!("write c2 r4 x=4"),
            // A write that timed out may take effect late, which would excuse a later read of its value.
            figure_8!("read c2 r4 x"),
        ],
        final_reads: FinalReads::AfterElections,
        random_actions: &[Write, Write, Write, Read, Read, Election, Election, Restart, Partition, Partition, Slow],
        ..DEFAULTS
    },
];
