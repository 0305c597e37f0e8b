// @generated from content/. Update it with `UPDATE_EXPECT=1 cargo test --test native content_index`.
pub static TOPICS: &[Topic] = &[
    Topic { id: "reliability", title: "Reliability and availability", is_published: true, labs: &["availability"], n_cards: 69, n_essential: 17 },
    Topic { id: "fault-tolerance", title: "Fault tolerance", is_published: true, labs: &[], n_cards: 74, n_essential: 22 },
    Topic { id: "single-leader", title: "Single-leader replication", is_published: true, labs: &["single_leader", "replication_log"], n_cards: 84, n_essential: 25 },
    Topic { id: "multi-leader", title: "Multi-leader replication", is_published: true, labs: &["multi_leader"], n_cards: 45, n_essential: 14 },
    Topic { id: "quorums", title: "Leaderless replication and quorums", is_published: true, labs: &["quorum", "families"], n_cards: 67, n_essential: 17 },
    Topic { id: "cap", title: "CAP and consistency", is_published: true, labs: &["cap"], n_cards: 56, n_essential: 20 },
    Topic { id: "sharding", title: "Sharding", is_published: true, labs: &["placement"], n_cards: 62, n_essential: 16 },
    Topic { id: "rebalancing", title: "Rebalancing", is_published: true, labs: &["rebalancing"], n_cards: 53, n_essential: 13 },
    Topic { id: "consensus", title: "Consensus", is_published: true, labs: &["raft"], n_cards: 18, n_essential: 10 },
    Topic { id: "membership", title: "Failure detection and membership", is_published: true, labs: &["membership"], n_cards: 18, n_essential: 10 },
    Topic { id: "traffic", title: "Traffic", is_published: true, labs: &["storm", "balancing"], n_cards: 42, n_essential: 15 },
    Topic { id: "messaging", title: "Messaging", is_published: true, labs: &["once", "commit"], n_cards: 45, n_essential: 15 },
    Topic { id: "durability", title: "Durability", is_published: true, labs: &["saved", "flips"], n_cards: 27, n_essential: 11 },
    Topic { id: "operations", title: "Operations", is_published: true, labs: &["healing", "alarm"], n_cards: 24, n_essential: 19 },
    Topic { id: "scaling", title: "Scaling", is_published: true, labs: &["queues", "cache"], n_cards: 39, n_essential: 14 },
    Topic { id: "clocks", title: "Time and order", is_published: true, labs: &["clocks"], n_cards: 23, n_essential: 10 },
    Topic { id: "consistency", title: "Consistency guarantees", is_published: true, labs: &["history"], n_cards: 22, n_essential: 11 },
    Topic { id: "store", title: "System design: a key-value store", is_published: true, labs: &["store"], n_cards: 24, n_essential: 11 },
];
pub static PARTS: &[Part] = &[
    Part { title: "Failures", tagline: "Parts fail. What does a spare buy you?", topics: &["reliability", "fault-tolerance", "membership"] },
    Part { title: "Replication", tagline: "Keep copies, and keep them honest.", topics: &["single-leader", "clocks", "multi-leader", "quorums"] },
    Part { title: "Agreement", tagline: "What can replicas guarantee, and how do they agree?", topics: &["consistency", "cap", "consensus", "messaging"] },
    Part { title: "Partitioning", tagline: "Spread the data, and end the main course by designing a store.", topics: &["sharding", "rebalancing", "store"] },
    Part { title: "Running in production", tagline: "A second track: keep it running, on a bad day too.", topics: &["scaling", "traffic", "durability", "operations"] },
];
pub static OUTLINES: &[Outline] = &[
    Outline { topic: "reliability", question: "How often does a system fail, and how much does a spare part help?", summary: "What reliable, available and redundant mean, and how to calculate the availability of a system from its parts: in series, in parallel, and k of n.", pillars: &["availability"], lesson_minutes: 4 },
    Outline { topic: "fault-tolerance", question: "How does a system keep working when some of its parts fail?", summary: "A server dies at night: who notices, who takes over, what is lost, and what would have helped. At the end stand the ten pillars of a reliable system.", pillars: &["fault-tolerance", "consistency", "availability", "partition-tolerance", "scalability", "durability", "observability", "self-healing", "loose-coupling", "idempotency"], lesson_minutes: 6 },
    Outline { topic: "single-leader", question: "If one server takes all writes, what do readers see, and what is lost when it crashes?", summary: "A leader, its followers and the log between them: waiting for copies or not, failover, replication lag, and what a user can rely on in spite of it.", pillars: &["consistency", "availability", "durability"], lesson_minutes: 6 },
    Outline { topic: "multi-leader", question: "If several servers accept writes, what happens when two of them change the same data?", summary: "Every data centre accepts writes, so writes can conflict. Three ways to deal with that: last write wins, version vectors, and your own merge.", pillars: &["consistency", "availability"], lesson_minutes: 5 },
    Outline { topic: "quorums", question: "How many replicas must answer before you can trust a read?", summary: "What N, R and W mean, what you can rely on when reads and writes overlap, and how a server that missed a write catches up.", pillars: &["consistency", "availability"], lesson_minutes: 5 },
    Outline { topic: "cap", question: "When the network is partitioned, do you want an answer or the right answer?", summary: "What a network partition is, why a system must then choose between consistency and availability, and the levels of consistency from weak to strong.", pillars: &["consistency", "availability", "partition-tolerance"], lesson_minutes: 5 },
    Outline { topic: "sharding", question: "How do you divide data over many servers, so that none of them does all the work?", summary: "Sharding by key range and by hash, what hot spots are, how many shards to make, and how a request finds the right server.", pillars: &["scalability"], lesson_minutes: 6 },
    Outline { topic: "rebalancing", question: "When a server joins or leaves, how much data has to move?", summary: "Hash mod N, fixed and dynamic shards, consistent hashing with virtual nodes, and whether a person should start the move.", pillars: &["scalability", "availability"], lesson_minutes: 5 },
    Outline { topic: "consensus", question: "How do servers agree on one value, even if some of them crash?", summary: "Why a majority decides, how Raft elects a leader and keeps a log, how Paxos is related, and when the servers must wait.", pillars: &["consistency", "fault-tolerance"], lesson_minutes: 4 },
    Outline { topic: "membership", question: "How does a cluster notice that a server is down, and how often is it wrong?", summary: "Heartbeats, time-outs and gossip: how news spreads, what a suspicion is worth, and why there are always some false alarms.", pillars: &["fault-tolerance", "self-healing"], lesson_minutes: 4 },
    Outline { topic: "traffic", question: "How do you spread requests over servers, and what do you do when there are too many?", summary: "Proxies, load balancers, retries, circuit breakers and rate limits: what each of them protects, and what harm it can do.", pillars: &["availability", "fault-tolerance"], lesson_minutes: 6 },
    Outline { topic: "messaging", question: "What happens when a message arrives twice, late or never?", summary: "Message queues and logs, delivery at least once or at most once, idempotent receivers and two-phase commit, and when to use gRPC, GraphQL or WebSocket.", pillars: &["loose-coupling", "idempotency"], lesson_minutes: 5 },
    Outline { topic: "durability", question: "When is data really saved?", summary: "How data survives a crash, a broken disk and the loss of a whole site: logs, checkpoints, checksums, error-correcting codes, copies and backups, with Redis as an example.", pillars: &["durability"], lesson_minutes: 4 },
    Outline { topic: "operations", question: "How do you notice that something is wrong, and how is it repaired?", summary: "What to measure, when to wake a person, how Kubernetes repairs itself, and how to change a running system without breaking it.", pillars: &["observability", "self-healing"], lesson_minutes: 5 },
    Outline { topic: "scaling", question: "If twice as many users come, what do you add, and when does adding stop helping?", summary: "Why waiting grows long before a server is full, why more machines can make a system slower, what a cache does, and how to choose between SQL and NoSQL.", pillars: &["scalability"], lesson_minutes: 5 },
    Outline { topic: "clocks", question: "Which came first, when no two clocks agree?", summary: "Why clocks cannot order events, and what can: happens-before, Lamport and vector clocks, consistent snapshots, and FIFO, causal and total order broadcast.", pillars: &["consistency"], lesson_minutes: 4 },
    Outline { topic: "consistency", question: "Which answers may a replicated system give?", summary: "Linearizability, sequential and causal consistency, PRAM and the session guarantees: what each allows, what it costs, and how to check a history.", pillars: &["consistency"], lesson_minutes: 4 },
    Outline { topic: "store", question: "How do sharding, replication and quorums fit together in one system?", summary: "Design a store from its requirements: replicas on a ring, across zones and regions, five consistency levels, and what a fault or a joining node does to a request.", pillars: &["scalability", "availability", "consistency", "partition-tolerance"], lesson_minutes: 5 },
];
pub static CARD_IDS: &[(&str, &[&str])] = &[
    ("reliability", &["reliability-wrong-basket", "reliability-four-expectations", "reliability-always-503", "reliability-one-week-a-year", "reliability-a-second-every-hour", "reliability-often-or-long", "reliability-double-or-halve", "reliability-planned-maintenance", "reliability-three-incidents", "reliability-peak-load", "explain-availability", "explain-reliability", "nines-three-a-year", "nines-four-a-week", "nines-of-995", "nines-month-or-year", "nines-a-perfect-year", "series-two-at-three-nines", "series-ten-services", "series-promise-on-dependencies", "parallel-two-at-three-nines", "parallel-unequal", "parallel-how-many-for-six-nines", "parallel-same-database", "parallel-behind-a-switch", "parallel-where-to-double", "k-of-n-two-or-three-of-three", "k-of-n-poor-parts", "improve-first-web-shop", "common-cause-pair", "common-cause-third-server", "redundancy-two-power-supplies", "mtbf-survive", "mtbf-disk-fleet", "mtbf-pair-without-repair", "mtbf-two-of-three-without-repair", "performance-which-figure", "performance-fast-and-fragile", "performance-one-user-at-night", "performance-fast-until-noon", "performance-mixed-machines", "predict-doubled-web-server", "predict-two-of-three-at-ninety", "number-downtime", "number-availability-measured", "number-availability-of-repair", "number-mtbf-needed", "number-outages", "number-without-a-failure", "number-series", "number-parallel", "interview-series", "interview-parallel", "composite-sla-two-services", "composite-sla-fallback-queue", "error-budget-thirty-days", "solve-series-for-one-part", "mttf-rates-in-series", "mttf-survive-half", "mttf-three-in-parallel", "tmr-reliability", "tmr-mttf", "tmr-crossover", "standby-mttf", "standby-against-parallel", "cut-set-define", "cut-set-series-and-pair", "cut-set-count-three-of-four", "bridge-two-cases"]),
    ("fault-tolerance", &["fault-error-failure", "fault-tolerance-cart", "fault-tolerance-against-reliability", "fault-tolerance-limits", "explain-fault-tolerance", "failure-same-release", "failure-heisenbug", "failure-wrong-bytes", "failure-no-answer", "failure-expired-certificate", "failure-most-frequent", "checkpoint-what-is-lost", "checkpoint-and-log", "log-before-or-after", "failover-where-the-time-goes", "failover-hot-or-cold", "failover-heartbeat-cable", "failover-impatient", "failover-lost-orders", "active-active-at-70", "active-active-or-passive", "consensus-four-nodes", "consensus-what-it-gives", "retries-three-layers", "retries-which-failure", "correct-or-resend", "quorum-writes-of-five", "quorum-all-must-acknowledge", "isolation-thread-pool", "primary-replica-leader-crash", "peer-to-peer-price", "microservices-for-free", "shards-without-copies", "cloud-lost-region", "cloud-one-login", "load-balancer-dead-server", "load-balancer-fastest-server", "self-healing-liveness", "degrade-gracefully", "alert-on-what", "recovery-backup-never-tried", "k8s-node-crash-how-soon", "k8s-bare-pod", "pillar-consistency-statefulset", "k8s-etcd-agreement", "k8s-etcd-split", "k8s-node-cut-off", "k8s-rolling-update-readiness", "k8s-hpa-arithmetic", "scaling-the-wrong-part", "k8s-file-in-container", "k8s-green-dashboards", "observability-which-tool", "k8s-restart-same-bug", "k8s-queue-outage", "loose-coupling-chain-of-calls", "idempotent-which", "idempotent-kubectl", "k8s-payment-timeout", "explain-k8s-node-crash", "explain-k8s-node-unreachable", "explain-k8s-rolling-update", "explain-k8s-autoscale", "explain-k8s-persistent-volume", "explain-k8s-monitoring", "explain-k8s-restart", "explain-k8s-message-queue", "explain-k8s-idempotent-payment", "order-raft-election", "order-rolling-update", "order-node-lost", "number-k-of-n", "number-retries-in-layers", "number-byzantine"]),
    ("single-leader", &["replicate-what-it-buys", "replicate-five-nodes", "replicate-more-writes", "replicate-same-rack", "replicate-no-backup", "replicate-near-users", "explain-database-replication", "leader-one-order", "leader-write-at-follower", "leader-names", "leader-two-masters", "explain-leader-based-replication", "ack-asynchronous-leader-dies", "ack-all-one-down", "ack-one-of-two", "ack-kth-quickest", "ack-received-not-applied", "ack-too-few", "ack-fallback", "explain-synchronous-replication", "explain-asynchronous-replication", "failover-three-steps", "failover-who", "failover-longest-log", "failover-alone", "failover-discarded", "failover-ids-again", "split-brain-two-acks", "fencing-old-leader", "fencing-reads", "vote-without-fencing", "timeout-load-spike", "timeout-long", "explain-failover-limitations", "standby-what-is-lost", "standby-both-active", "standby-load-balancers", "lag-same-query", "lag-how-long", "lag-relational-database", "explain-replication-lag", "ryw-vanished", "ryw-whose-writes", "ryw-own-profile", "ryw-position", "ryw-two-devices", "ryw-after-failover", "explain-read-your-writes", "explain-implement-read-your-writes", "monotonic-two-followers", "monotonic-hash", "monotonic-or-own", "monotonic-frozen", "prefix-answer-first", "prefix-for-free", "explain-monotonic-reads", "explain-achieve-monotonic-reads", "log-now", "log-counter", "log-rollback", "log-condition", "log-followers-agree", "log-rows-size", "log-upgrade", "log-which-kind", "explain-statement-based-replication", "explain-statement-based-limitations", "price-far-leader", "price-cut-from-leader", "explain-single-leader-disadvantages", "order-failover", "order-old-leader", "predict-only-copy-gone", "predict-two-of-three-lose", "predict-ids-in-the-log", "predict-condition-in-a-log-of-rows", "number-read-replicas", "number-writes-at-risk", "interview-asynchronous-failover", "interview-read-your-writes", "interview-split-brain", "least-lost-write", "log-deterministic-update", "log-shipping-random"]),
    ("multi-leader", &["multi-local-write", "multi-or-single-latency", "multi-link-cut", "multi-site-down", "multi-reads-afar", "multi-calendar", "multi-dangers", "explain-multi-leader-replication", "explain-multi-leader-advantages", "conflict-when-noticed", "conflict-why-not-ask", "conflict-hours-apart", "conflict-user-name", "conflict-counter-ids", "explain-multi-leader-limitations", "compare-before", "compare-concurrent", "compare-then-what", "settle-keep-the-last", "settle-lww-skew", "settle-lww-how-many", "settle-siblings", "settle-cart", "settle-likes-lww", "settle-likes-sum", "settle-balance", "settle-which-rule", "home-one-leader", "home-fails", "home-shared-record", "explain-multi-leader-conflicts", "topology-ring", "topology-round-and-round", "topology-overtaken", "families-cut", "families-peers", "families-choose", "order-conflict", "predict-three-likes", "predict-ring-mended", "predict-half-are-writes", "predict-leader-down-three-families", "number-on-the-way-between-sites", "interview-last-write-wins", "least-lost-in-conflict"]),
    ("quorums", &["leaderless-one-replica-down", "leaderless-who-gets-the-write", "leaderless-back-with-old-data", "leaderless-which-answer", "explain-leaderless-replication", "explain-leaderless-reads-and-writes", "quorum-half-and-half", "quorum-three-crashes-for-reads", "quorum-w-equals-n", "quorum-r-equals-n", "quorum-two-and-two-of-five", "quorum-fourth-replica", "quorum-read-availability", "explain-quorum-consensus", "quorum-slow-replica", "quorum-tail-of-three", "quorum-both-always", "staleness-one-of-three", "staleness-published-figure", "staleness-is-a-chance", "quorum-new-then-old", "quorum-failed-write-surfaces", "quorum-concurrent-one-lost", "quorum-sloppy-stale", "quorum-backwards-in-time", "quorum-is-no-lock", "quorum-write-back", "quorum-dynamo-family", "explain-quorum-limitations", "versions-compare-two", "versions-same-coordinator", "versions-resolve-siblings", "lww-clock-ahead", "lww-when-safe", "lww-cassandra", "conflict-merge-carts", "explain-last-write-wins", "repair-cold-key", "repair-by-somebody-elses-read", "hints-counted-or-not", "hints-are-not-enough", "merkle-three-of-a-million", "order-read-repair", "order-hinted-handoff", "predict-smaller-side-reads", "predict-half-informed-writer", "number-crashes-survived", "number-overlap", "number-smallest-quorum", "number-blind-read", "interview-quorum", "interview-majority", "least-stale-read", "least-two-copies", "families-write-beside-the-leader", "families-three-adds-at-once", "families-partition-without-conflict", "votes-minimal-read-quorums", "votes-heavy-replica-down", "votes-smallest-read-quorum", "votes-second-rule", "votes-count-legal-pairs", "grid-row-and-column", "refused-write-is-not-stored", "refused-or-timed-out-retry", "refused-needs-detection", "quorum-fewest-replicas"]),
    ("cap", &["consistency-replica-behind", "consistency-of-acid", "consistency-which-pattern", "strong-with-one-crashed", "strong-new-then-old", "eventual-which-value", "eventual-how-soon", "weak-against-eventual", "eventual-both-were-told-done", "explain-consistency", "explain-strong-consistency", "explain-eventual-consistency", "partition-or-crash", "partition-one-way", "partition-tolerance-means", "partition-retries", "explain-partition-tolerance", "cap-in-a-sound-network", "cap-formal-availability", "cap-ca-asked-for", "cap-proof", "explain-cap-theorem", "cp-who-is-served", "cp-even-split", "raft-how-many-agree", "cp-failed-and-done", "ap-accepts-what", "ap-bank", "ap-cart", "ap-cart-removal", "ap-cash-machine", "delay-beyond-the-time-out", "delay-longer-time-out", "pacelc-price", "pacelc-stale", "pacelc-class-answers-alone", "pacelc-class-waits-for-majority", "pacelc-class-is-a-configuration", "latency-little", "latency-batching", "latency-which-time", "sync-one-is-silent", "async-acknowledged-and-gone", "async-with-an-answer", "systems-etcd-serializable", "systems-cassandra-quorum", "systems-mongodb-w1", "systems-dynamodb", "explain-etcd-consistency", "order-agreement", "predict-majority-loses-one", "predict-fast-clock-in-a-cut", "number-majority", "interview-cap", "interview-eventual-consistency", "least-refused"]),
    ("sharding", &["shard-what-copies-cure", "shard-one-record", "shard-copies-or-shards", "shard-busiest-decides", "shard-what-is-given-up", "shard-three-questions", "explain-partitioning", "explain-partitioning-challenges", "explain-increase-throughput", "strategy-names-by-letter", "strategy-time-comes-first", "strategy-sensor-comes-first", "strategy-hundred-neighbours", "strategy-random-look-ups", "strategy-random-hot-key", "strategy-users-week", "strategy-everybodys-week", "strategy-thousand-keys", "strategy-which-hash", "explain-partitioning-strategies", "hot-bound-of-one-key", "hot-another-hash", "hot-reads-or-writes", "salting-hundred-on-ten", "salting-reads", "salting-at-the-end", "salting-not-all", "hot-split-by-the-system", "explain-hot-spots", "shards-move-one", "shards-hundred-times-the-data", "shards-twelve-on-ten", "shards-more-nodes-than-shards", "shards-why-not-a-million", "shards-by-splitting", "explain-number-of-partitions", "routing-any-node", "routing-three-places", "routing-old-table", "routing-gossip-or-consensus", "routing-dns-is-half", "explain-service-discovery", "unequal-equal-shares", "unequal-weighted-shards", "unequal-weight-by-disk", "database-node-lost", "database-all-shards-up", "load-name-the-parameters", "load-hit-rate", "load-at-the-database", "load-which-parameter", "scale-slow-for-one", "scale-axes", "scale-one-counter", "explain-scalability", "order-old-table", "predict-hot-key-on-twenty", "predict-fifteen-on-ten", "number-report-over-all-shards", "number-search-over-all-shards", "interview-hot-spot", "strategy-busy-users"]),
    ("rebalancing", &["rebalance-the-least", "rebalance-why", "rebalance-time-of-a-newcomer", "rebalance-time-after-a-failure", "mod-n-ten-to-eleven", "mod-n-larger-cluster", "mod-n-doubled", "mod-n-how-long", "fixed-thousand-shards", "fixed-what-grows", "dynamic-empty", "dynamic-move-one", "per-node-doubles", "per-node-half-a-share", "explain-rebalancing-strategies", "ring-by-hand-owner", "ring-by-hand-join", "ring-by-hand-leave", "ring-ten-caches", "ring-the-word-consistent", "ring-steps", "ring-different-nodes", "explain-consistent-hashing", "ring-largest-of-ten", "ring-hundred-tokens", "ring-who-gets-the-load", "ring-fewer-tokens", "ring-weights", "ring-in-name", "ring-agreement", "rendezvous-node-leaves", "jump-node-crashes", "bounded-loads", "meanwhile-who-answers", "meanwhile-writes", "automatic-eighty-five", "automatic-slow-node", "automatic-a-person-waits", "automatic-gently", "automatic-dead-node", "automatic-one-minute", "automatic-in-between", "automatic-re-mirroring", "explain-automatic-rebalancing", "order-move-a-shard", "order-ring-look-up", "predict-mod-n-one-leaves", "predict-one-token-fails", "predict-twelve-shards-eleventh-node", "number-mod-moved", "number-ring-moved", "number-ring-unevenness", "interview-mod-n"]),
    ("consensus", &["consensus-define", "consensus-why-majority", "consensus-two-crashes", "raft-random-timeouts", "raft-longer-log", "raft-pre-vote", "raft-commit-latency", "order-raft-write", "raft-older-term", "predict-raft-after-the-cut", "order-raft-cut-off-leader", "raft-read-from-old-leader", "consensus-lock-and-pause", "paxos-what-to-propose", "predict-paxos-unconfirmed", "consensus-flp", "consensus-where-used", "paxos-competing-proposers"]),
    ("membership", &["detector-slow-leader", "detector-patience-price", "detector-two-properties", "detector-phi", "detector-own-network", "watch-all-to-all", "watch-swim-detection", "gossip-what-is-it", "gossip-rounds", "gossip-push-pull", "gossip-lost-messages", "gossip-who-decides", "witnesses-indirect", "witnesses-two-say-so", "witnesses-incarnation", "membership-what-may-be-done", "order-swim-suspicion", "number-gossip-rounds"]),
    ("traffic", &["proxy-three-kinds", "proxy-school", "proxy-forward-tls", "proxy-reverse-client-address", "gateway-what-belongs", "gateway-in-series", "explain-forward-proxy", "explain-reverse-proxy", "explain-api-gateway", "balancer-what-for", "balancer-one-fails", "balancer-grpc-layer-4", "balancer-by-path", "balancer-two-choices", "balancer-herd", "balancer-fails-at-once", "balancer-round-robin-slow", "balancer-sticky", "explain-load-balancer", "explain-load-balancing-algorithms", "retry-back-off-steady", "storm-still-down", "storm-short-outage", "storm-half-the-load", "breaker-states", "breaker-threads", "breaker-against-retry", "breaker-shards", "limiter-what-for", "limiter-token-bucket", "limiter-window-edge", "limiter-four-gateways", "overload-which-guard", "order-circuit-breaker", "number-token-bucket", "number-back-off", "interview-load-balancing", "interview-rate-limit", "balancer-p99-count", "balancer-avoids-slow-server", "balancer-stale-data-unaffected", "retry-budget-spare-capacity"]),
    ("messaging", &["queue-what-is-it", "queue-slower-than-arrivals", "queue-wait", "queue-acknowledge-when", "queue-visibility", "queue-poison", "events-what-is-it", "events-listener-down", "events-new-listener", "exactly-once-effect", "key-of-each-try", "key-with-an-error", "outbox", "kafka-what-is-it", "kafka-order", "kafka-consumers", "kafka-acks-all", "kafka-exactly-once", "two-phase-steps", "two-phase-in-doubt", "two-phase-is-no-quorum", "two-phase-saga", "cache-two-phase-why-not", "cache-delete-or-set", "cache-stale-set", "cache-delete-first", "explain-two-phase-commit-in-caching", "grpc-what-is-it", "grpc-deadline", "grpc-field-numbers", "graphql-what-is-it", "graphql-n-plus-one", "graphql-errors", "websocket-what-is-it", "websocket-against-polling", "websocket-deploy", "websocket-missed", "call-which", "order-two-phase-commit", "order-outbox", "number-drain-a-queue", "interview-idempotency", "two-phase-one-votes-no", "two-phase-who-stays-locked", "key-stored-first"]),
    ("durability", &["durable-write-or-fsync", "durable-fsync-error", "durable-ladder", "log-group-commit", "log-half-written", "checkpoint-best-interval", "code-reed-solomon", "code-detect-correct", "code-ecc-three-bits", "code-sum-swapped", "checksum-end-to-end", "checksum-scrubbing", "backup-rpo-rto", "backup-replica-delayed", "copies-common-cause", "redis-rdb-aof", "redis-wait", "redis-lock-pause", "order-commit-with-a-log", "order-recovery", "number-storage-overhead", "number-checkpoint-interval", "code-parity-three-flips", "code-parity-or-sum", "code-burst-or-scattered", "log-redo-before-pages", "log-pages-before-fsync"]),
    ("operations", &["monitoring-what-and-why", "monitoring-fast-errors", "monitoring-outside", "monitoring-which-of-three", "monitoring-labels", "monitoring-average-percentile", "monitoring-counter-reset", "monitoring-silence", "monitoring-burn-rate", "alarm-when-all-fail", "alarm-short-window", "alarm-small-service", "monitoring-false-alarms", "controller-loop", "controller-restarts-seen", "canary-how-long", "operations-restore-first", "number-error-budget", "healing-before-detection", "healing-mttr-sum", "healing-no-headroom", "healing-n-plus-one", "healing-shorter-eviction-delay", "alarm-budget-lasts"]),
    ("scaling", &["load-parameters-named", "performance-parameters-named", "little-threads", "queueing-90-to-95", "queueing-common-queue", "queueing-uneven-work", "queueing-slow-machine", "tail-fan-out", "tail-hedging-cost", "scaling-best-number", "cache-what-is-it", "cache-mean-time", "cache-cold", "cache-stampede", "cache-ttl-hit-ratio", "cache-write-behind", "eviction-rules", "eviction-loop", "eviction-scan", "eviction-belady-anomaly", "explain-caching-algorithms", "redis-what-is-it", "redis-one-at-a-time", "redis-full", "sql-nosql-differences", "sql-nosql-copied-name", "sql-nosql-scale", "sql-nosql-schema", "sql-nosql-transactions", "order-cache-aside", "number-threads", "number-response-time", "number-slowest-of-many", "number-cached-time", "interview-cache", "queueing-utilisation-from-rate", "queueing-twice-as-fast", "eviction-lru-after-a-hit", "queueing-share-that-waits"]),
    ("clocks", &["clocks-arrives-before-sent", "clocks-measure-a-duration", "clocks-synchronised-enough", "clocks-chain-of-messages", "clocks-earlier-is-not-before", "clocks-three-rules", "clocks-concurrency-not-transitive", "clocks-lamport-receive", "clocks-lamport-converse", "clocks-lamport-tie", "clocks-lamport-total-order", "clocks-vector-receive", "clocks-vector-compare", "clocks-vector-counts-past", "clocks-vector-or-version-vector", "clocks-cut-orphan", "clocks-cut-in-transit", "clocks-chandy-lamport", "clocks-fifo-is-not-causal", "clocks-causal-is-not-total", "clocks-total-order-sender-waits", "clocks-total-order-and-consensus", "clocks-fifo-holds-back"]),
    ("consistency", &["history-read-during-write", "history-stale-read", "history-new-old-inversion", "history-two-locks", "history-check-by-hand", "history-longer-operations", "history-timeout-takes-effect", "history-what-is-recorded", "history-sequential-definition", "history-opposite-orders", "history-both-miss", "history-answer-before-question", "history-causal-dependencies", "history-hierarchy", "history-own-write-missing", "history-back-in-time", "history-pram-order", "history-partition", "history-eventual-has-no-violation", "history-not-serializability", "history-retried-write", "history-one-passing-test"]),
    ("store", &["store-shard-crash", "store-preference-list", "store-replicas-use-capacity", "store-zone-outage", "store-zone-aware-walk", "store-two-zones", "store-alone-in-a-zone", "store-explain-zones", "store-five-levels", "store-quorum-of-three-regions", "store-local-quorum-stale", "store-quorum-latency", "store-partition-quorum", "store-survive-a-region", "store-each-quorum-overlap", "store-quorum-then-local-read", "store-fast-writes-fresh-reads", "store-refused-write", "store-refused-or-timed-out", "store-join-confirmations", "store-join-requests", "store-join-steps", "store-conflicting-requirements", "store-design-method"]),
];
pub static ESSENTIAL_CARDS: &[&[&str]] = &[
    &["reliability-wrong-basket", "reliability-planned-maintenance", "reliability-three-incidents", "reliability-peak-load", "explain-availability", "explain-reliability", "nines-three-a-year", "series-two-at-three-nines", "parallel-two-at-three-nines", "parallel-same-database", "k-of-n-two-or-three-of-three", "common-cause-third-server", "mtbf-survive", "performance-which-figure", "performance-one-user-at-night", "predict-doubled-web-server", "number-availability-of-repair"],
    &["fault-error-failure", "fault-tolerance-against-reliability", "explain-fault-tolerance", "failure-same-release", "failure-wrong-bytes", "failure-expired-certificate", "checkpoint-what-is-lost", "failover-hot-or-cold", "failover-heartbeat-cable", "active-active-or-passive", "retries-which-failure", "isolation-thread-pool", "primary-replica-leader-crash", "peer-to-peer-price", "microservices-for-free", "cloud-lost-region", "load-balancer-dead-server", "degrade-gracefully", "k8s-etcd-split", "idempotent-which", "explain-k8s-message-queue", "explain-k8s-idempotent-payment"],
    &["replicate-what-it-buys", "explain-database-replication", "leader-two-masters", "explain-leader-based-replication", "ack-asynchronous-leader-dies", "ack-all-one-down", "ack-one-of-two", "explain-synchronous-replication", "explain-asynchronous-replication", "failover-three-steps", "split-brain-two-acks", "fencing-old-leader", "explain-failover-limitations", "standby-load-balancers", "lag-same-query", "explain-replication-lag", "explain-read-your-writes", "explain-implement-read-your-writes", "monotonic-or-own", "explain-monotonic-reads", "explain-achieve-monotonic-reads", "log-now", "explain-statement-based-replication", "explain-statement-based-limitations", "explain-single-leader-disadvantages"],
    &["multi-local-write", "explain-multi-leader-replication", "explain-multi-leader-advantages", "conflict-when-noticed", "conflict-hours-apart", "explain-multi-leader-limitations", "compare-concurrent", "settle-lww-skew", "settle-cart", "explain-multi-leader-conflicts", "topology-ring", "families-choose", "order-conflict", "interview-last-write-wins"],
    &["leaderless-one-replica-down", "leaderless-back-with-old-data", "leaderless-which-answer", "explain-leaderless-replication", "explain-leaderless-reads-and-writes", "quorum-half-and-half", "quorum-w-equals-n", "explain-quorum-consensus", "quorum-new-then-old", "quorum-failed-write-surfaces", "quorum-sloppy-stale", "explain-quorum-limitations", "explain-last-write-wins", "repair-cold-key", "order-read-repair", "number-crashes-survived", "number-smallest-quorum"],
    &["consistency-replica-behind", "consistency-which-pattern", "eventual-how-soon", "explain-consistency", "explain-strong-consistency", "explain-eventual-consistency", "partition-or-crash", "explain-partition-tolerance", "cap-in-a-sound-network", "cap-ca-asked-for", "cap-proof", "explain-cap-theorem", "cp-even-split", "ap-accepts-what", "pacelc-stale", "pacelc-class-answers-alone", "latency-batching", "async-with-an-answer", "explain-etcd-consistency", "interview-cap"],
    &["shard-one-record", "explain-partitioning", "explain-partitioning-challenges", "explain-increase-throughput", "strategy-hundred-neighbours", "strategy-users-week", "explain-partitioning-strategies", "hot-another-hash", "salting-reads", "explain-hot-spots", "explain-number-of-partitions", "explain-service-discovery", "unequal-equal-shares", "scale-axes", "explain-scalability", "interview-hot-spot"],
    &["rebalance-why", "fixed-thousand-shards", "dynamic-empty", "explain-rebalancing-strategies", "ring-by-hand-owner", "ring-ten-caches", "ring-steps", "explain-consistent-hashing", "ring-weights", "automatic-slow-node", "explain-automatic-rebalancing", "predict-one-token-fails", "interview-mod-n"],
    &["consensus-define", "consensus-why-majority", "consensus-two-crashes", "raft-random-timeouts", "raft-longer-log", "order-raft-write", "predict-raft-after-the-cut", "raft-read-from-old-leader", "paxos-what-to-propose", "consensus-flp"],
    &["detector-slow-leader", "detector-patience-price", "detector-two-properties", "watch-all-to-all", "gossip-what-is-it", "gossip-rounds", "gossip-lost-messages", "gossip-who-decides", "witnesses-two-say-so", "order-swim-suspicion"],
    &["proxy-three-kinds", "explain-forward-proxy", "explain-reverse-proxy", "explain-api-gateway", "balancer-one-fails", "balancer-by-path", "explain-load-balancer", "explain-load-balancing-algorithms", "retry-back-off-steady", "storm-still-down", "breaker-against-retry", "limiter-what-for", "order-circuit-breaker", "number-token-bucket", "balancer-avoids-slow-server"],
    &["queue-what-is-it", "queue-acknowledge-when", "exactly-once-effect", "outbox", "kafka-what-is-it", "kafka-order", "two-phase-in-doubt", "two-phase-saga", "explain-two-phase-commit-in-caching", "grpc-what-is-it", "graphql-what-is-it", "websocket-what-is-it", "order-two-phase-commit", "interview-idempotency", "two-phase-one-votes-no"],
    &["durable-write-or-fsync", "log-half-written", "code-reed-solomon", "code-detect-correct", "code-sum-swapped", "backup-rpo-rto", "backup-replica-delayed", "order-commit-with-a-log", "order-recovery", "code-parity-three-flips", "log-redo-before-pages"],
    &["monitoring-what-and-why", "monitoring-which-of-three", "monitoring-burn-rate", "alarm-short-window", "controller-loop", "operations-restore-first", "number-error-budget", "healing-before-detection", "healing-mttr-sum", "healing-n-plus-one", "k8s-rolling-update-readiness", "k8s-hpa-arithmetic", "explain-k8s-node-crash", "explain-k8s-node-unreachable", "explain-k8s-rolling-update", "explain-k8s-autoscale", "explain-k8s-persistent-volume", "explain-k8s-monitoring", "explain-k8s-restart"],
    &["load-parameters-named", "performance-parameters-named", "tail-fan-out", "cache-what-is-it", "cache-mean-time", "cache-stampede", "explain-caching-algorithms", "redis-what-is-it", "sql-nosql-differences", "order-cache-aside", "number-threads", "number-response-time", "queueing-utilisation-from-rate", "eviction-lru-after-a-hit"],
    &["clocks-arrives-before-sent", "clocks-three-rules", "clocks-lamport-receive", "clocks-lamport-converse", "clocks-vector-receive", "clocks-vector-compare", "clocks-cut-orphan", "clocks-chandy-lamport", "clocks-fifo-is-not-causal", "clocks-causal-is-not-total"],
    &["history-read-during-write", "history-new-old-inversion", "history-what-is-recorded", "history-sequential-definition", "history-opposite-orders", "history-causal-dependencies", "history-own-write-missing", "history-pram-order", "history-partition", "history-not-serializability", "history-one-passing-test"],
    &["store-preference-list", "store-replicas-use-capacity", "store-zone-outage", "store-explain-zones", "store-five-levels", "store-local-quorum-stale", "store-quorum-latency", "store-partition-quorum", "store-refused-or-timed-out", "store-join-steps", "store-design-method"],
];
pub static EXTRA_CARDS: &[&[&str]] = &[
    &["reliability-four-expectations", "reliability-always-503", "reliability-one-week-a-year", "reliability-a-second-every-hour", "reliability-often-or-long", "reliability-double-or-halve", "nines-of-995", "nines-month-or-year", "nines-a-perfect-year", "series-ten-services", "series-promise-on-dependencies", "parallel-unequal", "parallel-how-many-for-six-nines", "parallel-behind-a-switch", "parallel-where-to-double", "k-of-n-poor-parts", "improve-first-web-shop", "common-cause-pair", "redundancy-two-power-supplies", "mtbf-disk-fleet", "mtbf-pair-without-repair", "mtbf-two-of-three-without-repair", "performance-fast-and-fragile", "performance-fast-until-noon", "performance-mixed-machines", "predict-two-of-three-at-ninety", "number-downtime", "number-availability-measured", "number-mtbf-needed", "number-outages", "number-without-a-failure", "number-series", "number-parallel", "interview-series", "interview-parallel", "composite-sla-two-services", "composite-sla-fallback-queue", "error-budget-thirty-days", "solve-series-for-one-part", "mttf-rates-in-series", "mttf-survive-half", "mttf-three-in-parallel", "tmr-reliability", "tmr-mttf", "tmr-crossover", "standby-mttf", "standby-against-parallel", "cut-set-define", "cut-set-series-and-pair", "cut-set-count-three-of-four", "bridge-two-cases"],
    &["fault-tolerance-cart", "fault-tolerance-limits", "failure-heisenbug", "failure-no-answer", "checkpoint-and-log", "log-before-or-after", "failover-where-the-time-goes", "failover-impatient", "failover-lost-orders", "active-active-at-70", "consensus-four-nodes", "consensus-what-it-gives", "retries-three-layers", "correct-or-resend", "quorum-writes-of-five", "quorum-all-must-acknowledge", "shards-without-copies", "cloud-one-login", "load-balancer-fastest-server", "alert-on-what", "recovery-backup-never-tried", "k8s-etcd-agreement", "observability-which-tool", "k8s-queue-outage", "loose-coupling-chain-of-calls", "k8s-payment-timeout", "order-raft-election", "number-k-of-n", "number-retries-in-layers", "number-byzantine"],
    &["replicate-five-nodes", "replicate-more-writes", "replicate-same-rack", "replicate-no-backup", "replicate-near-users", "leader-one-order", "leader-write-at-follower", "leader-names", "ack-kth-quickest", "ack-received-not-applied", "ack-too-few", "ack-fallback", "failover-who", "failover-longest-log", "failover-alone", "failover-discarded", "failover-ids-again", "fencing-reads", "vote-without-fencing", "timeout-load-spike", "timeout-long", "standby-what-is-lost", "standby-both-active", "lag-how-long", "lag-relational-database", "ryw-vanished", "ryw-whose-writes", "ryw-own-profile", "ryw-position", "ryw-two-devices", "ryw-after-failover", "monotonic-two-followers", "monotonic-hash", "monotonic-frozen", "prefix-answer-first", "prefix-for-free", "log-counter", "log-rollback", "log-condition", "log-followers-agree", "log-rows-size", "log-upgrade", "log-which-kind", "price-far-leader", "price-cut-from-leader", "order-failover", "order-old-leader", "predict-only-copy-gone", "predict-two-of-three-lose", "predict-ids-in-the-log", "predict-condition-in-a-log-of-rows", "number-read-replicas", "number-writes-at-risk", "interview-asynchronous-failover", "interview-read-your-writes", "interview-split-brain", "least-lost-write", "log-deterministic-update", "log-shipping-random"],
    &["multi-or-single-latency", "multi-link-cut", "multi-site-down", "multi-reads-afar", "multi-calendar", "multi-dangers", "conflict-why-not-ask", "conflict-user-name", "conflict-counter-ids", "compare-before", "compare-then-what", "settle-keep-the-last", "settle-lww-how-many", "settle-siblings", "settle-likes-lww", "settle-likes-sum", "settle-balance", "settle-which-rule", "home-one-leader", "home-fails", "home-shared-record", "topology-round-and-round", "topology-overtaken", "families-cut", "families-peers", "predict-three-likes", "predict-ring-mended", "predict-half-are-writes", "predict-leader-down-three-families", "number-on-the-way-between-sites", "least-lost-in-conflict"],
    &["leaderless-who-gets-the-write", "quorum-three-crashes-for-reads", "quorum-r-equals-n", "quorum-two-and-two-of-five", "quorum-fourth-replica", "quorum-read-availability", "quorum-slow-replica", "quorum-tail-of-three", "quorum-both-always", "staleness-one-of-three", "staleness-is-a-chance", "quorum-concurrent-one-lost", "quorum-backwards-in-time", "quorum-is-no-lock", "quorum-write-back", "quorum-dynamo-family", "versions-compare-two", "versions-same-coordinator", "versions-resolve-siblings", "lww-clock-ahead", "lww-when-safe", "lww-cassandra", "conflict-merge-carts", "repair-by-somebody-elses-read", "hints-counted-or-not", "hints-are-not-enough", "merkle-three-of-a-million", "order-hinted-handoff", "predict-smaller-side-reads", "predict-half-informed-writer", "number-overlap", "number-blind-read", "interview-quorum", "interview-majority", "least-stale-read", "least-two-copies", "families-write-beside-the-leader", "families-three-adds-at-once", "families-partition-without-conflict", "votes-minimal-read-quorums", "votes-heavy-replica-down", "votes-smallest-read-quorum", "votes-second-rule", "votes-count-legal-pairs", "grid-row-and-column", "refused-write-is-not-stored", "refused-or-timed-out-retry", "refused-needs-detection", "quorum-fewest-replicas"],
    &["consistency-of-acid", "strong-with-one-crashed", "strong-new-then-old", "eventual-which-value", "weak-against-eventual", "eventual-both-were-told-done", "partition-one-way", "partition-tolerance-means", "partition-retries", "cap-formal-availability", "cp-who-is-served", "raft-how-many-agree", "cp-failed-and-done", "ap-bank", "ap-cart", "ap-cart-removal", "ap-cash-machine", "delay-beyond-the-time-out", "delay-longer-time-out", "pacelc-price", "pacelc-class-waits-for-majority", "pacelc-class-is-a-configuration", "latency-little", "latency-which-time", "sync-one-is-silent", "async-acknowledged-and-gone", "systems-etcd-serializable", "systems-cassandra-quorum", "systems-mongodb-w1", "systems-dynamodb", "order-agreement", "predict-majority-loses-one", "predict-fast-clock-in-a-cut", "number-majority", "interview-eventual-consistency", "least-refused"],
    &["shard-what-copies-cure", "shard-copies-or-shards", "shard-busiest-decides", "shard-what-is-given-up", "shard-three-questions", "strategy-names-by-letter", "strategy-time-comes-first", "strategy-sensor-comes-first", "strategy-random-look-ups", "strategy-random-hot-key", "strategy-everybodys-week", "strategy-thousand-keys", "strategy-which-hash", "hot-bound-of-one-key", "hot-reads-or-writes", "salting-hundred-on-ten", "salting-at-the-end", "salting-not-all", "hot-split-by-the-system", "shards-move-one", "shards-hundred-times-the-data", "shards-twelve-on-ten", "shards-more-nodes-than-shards", "shards-why-not-a-million", "shards-by-splitting", "routing-any-node", "routing-three-places", "routing-old-table", "routing-gossip-or-consensus", "routing-dns-is-half", "unequal-weighted-shards", "unequal-weight-by-disk", "database-node-lost", "database-all-shards-up", "load-name-the-parameters", "load-hit-rate", "load-at-the-database", "load-which-parameter", "scale-slow-for-one", "scale-one-counter", "order-old-table", "predict-hot-key-on-twenty", "predict-fifteen-on-ten", "number-report-over-all-shards", "number-search-over-all-shards", "strategy-busy-users"],
    &["rebalance-the-least", "rebalance-time-of-a-newcomer", "rebalance-time-after-a-failure", "mod-n-ten-to-eleven", "mod-n-larger-cluster", "mod-n-doubled", "mod-n-how-long", "fixed-what-grows", "dynamic-move-one", "per-node-doubles", "per-node-half-a-share", "ring-by-hand-join", "ring-by-hand-leave", "ring-the-word-consistent", "ring-different-nodes", "ring-largest-of-ten", "ring-who-gets-the-load", "ring-fewer-tokens", "ring-in-name", "ring-agreement", "rendezvous-node-leaves", "meanwhile-who-answers", "meanwhile-writes", "automatic-eighty-five", "automatic-a-person-waits", "automatic-dead-node", "automatic-one-minute", "automatic-in-between", "order-move-a-shard", "order-ring-look-up", "predict-mod-n-one-leaves", "predict-twelve-shards-eleventh-node", "number-mod-moved", "number-ring-moved"],
    &["raft-pre-vote", "raft-commit-latency", "raft-older-term", "order-raft-cut-off-leader", "consensus-lock-and-pause", "predict-paxos-unconfirmed", "consensus-where-used", "paxos-competing-proposers"],
    &["detector-phi", "detector-own-network", "watch-swim-detection", "gossip-push-pull", "witnesses-indirect", "witnesses-incarnation", "membership-what-may-be-done", "number-gossip-rounds"],
    &["proxy-school", "proxy-forward-tls", "proxy-reverse-client-address", "gateway-what-belongs", "gateway-in-series", "balancer-what-for", "balancer-grpc-layer-4", "balancer-two-choices", "balancer-herd", "balancer-fails-at-once", "balancer-round-robin-slow", "balancer-sticky", "storm-short-outage", "storm-half-the-load", "breaker-states", "breaker-threads", "breaker-shards", "limiter-token-bucket", "limiter-window-edge", "limiter-four-gateways", "overload-which-guard", "number-back-off", "interview-load-balancing", "interview-rate-limit", "balancer-p99-count", "balancer-stale-data-unaffected", "retry-budget-spare-capacity"],
    &["queue-slower-than-arrivals", "queue-wait", "queue-visibility", "queue-poison", "events-what-is-it", "events-listener-down", "events-new-listener", "key-of-each-try", "kafka-consumers", "kafka-acks-all", "kafka-exactly-once", "two-phase-steps", "two-phase-is-no-quorum", "cache-two-phase-why-not", "cache-delete-or-set", "cache-stale-set", "cache-delete-first", "grpc-deadline", "graphql-n-plus-one", "graphql-errors", "websocket-against-polling", "websocket-deploy", "websocket-missed", "call-which", "order-outbox", "number-drain-a-queue", "two-phase-who-stays-locked", "key-stored-first"],
    &["durable-ladder", "log-group-commit", "code-ecc-three-bits", "checksum-end-to-end", "checksum-scrubbing", "copies-common-cause", "redis-rdb-aof", "redis-wait", "redis-lock-pause", "number-storage-overhead", "code-parity-or-sum", "code-burst-or-scattered", "log-pages-before-fsync"],
    &["monitoring-fast-errors", "monitoring-outside", "monitoring-labels", "monitoring-average-percentile", "monitoring-silence", "alarm-when-all-fail", "alarm-small-service", "monitoring-false-alarms", "controller-restarts-seen", "canary-how-long", "healing-no-headroom", "healing-shorter-eviction-delay", "alarm-budget-lasts", "self-healing-liveness", "k8s-node-crash-how-soon", "k8s-bare-pod", "pillar-consistency-statefulset", "k8s-node-cut-off", "scaling-the-wrong-part", "k8s-file-in-container", "k8s-green-dashboards", "k8s-restart-same-bug", "idempotent-kubectl", "order-rolling-update", "order-node-lost"],
    &["little-threads", "queueing-90-to-95", "queueing-common-queue", "queueing-uneven-work", "queueing-slow-machine", "tail-hedging-cost", "scaling-best-number", "cache-cold", "cache-ttl-hit-ratio", "cache-write-behind", "eviction-rules", "eviction-loop", "eviction-scan", "eviction-belady-anomaly", "redis-one-at-a-time", "redis-full", "sql-nosql-copied-name", "sql-nosql-scale", "sql-nosql-schema", "sql-nosql-transactions", "number-slowest-of-many", "number-cached-time", "interview-cache", "queueing-twice-as-fast", "queueing-share-that-waits"],
    &["clocks-measure-a-duration", "clocks-synchronised-enough", "clocks-chain-of-messages", "clocks-earlier-is-not-before", "clocks-concurrency-not-transitive", "clocks-lamport-tie", "clocks-lamport-total-order", "clocks-vector-counts-past", "clocks-vector-or-version-vector", "clocks-cut-in-transit", "clocks-total-order-sender-waits", "clocks-total-order-and-consensus", "clocks-fifo-holds-back"],
    &["history-stale-read", "history-two-locks", "history-check-by-hand", "history-longer-operations", "history-timeout-takes-effect", "history-both-miss", "history-answer-before-question", "history-hierarchy", "history-back-in-time", "history-eventual-has-no-violation", "history-retried-write"],
    &["store-shard-crash", "store-zone-aware-walk", "store-two-zones", "store-alone-in-a-zone", "store-quorum-of-three-regions", "store-survive-a-region", "store-each-quorum-overlap", "store-quorum-then-local-read", "store-fast-writes-fresh-reads", "store-refused-write", "store-join-confirmations", "store-join-requests", "store-conflicting-requirements"],
];
pub static TRIVIA_CARDS: &[&str] = &["nines-four-a-week", "failure-most-frequent", "staleness-published-figure", "ring-hundred-tokens", "jump-node-crashes", "bounded-loads", "automatic-gently", "automatic-re-mirroring", "number-ring-unevenness", "key-with-an-error", "grpc-field-numbers", "durable-fsync-error", "checkpoint-best-interval", "number-checkpoint-interval", "monitoring-counter-reset"];
pub static PROBLEM_COUNTS: &[u8] = &[
    8,
    3,
    2,
    1,
    4,
    1,
    2,
    2,
    0,
    1,
    2,
    1,
    1,
    1,
    4,
    0,
    0,
    0,
];
pub static GRADABLE_COUNTS: &[u16] = &[
    57,
    55,
    67,
    38,
    58,
    45,
    45,
    38,
    16,
    14,
    29,
    30,
    20,
    19,
    31,
    17,
    17,
    20,
];
pub static PILLARS: &[Pillar] = &[
    Pillar { id: "fault-tolerance", title: "Fault tolerance", line: "The system keeps working when some of its parts fail." },
    Pillar { id: "consistency", title: "Consistency", line: "Readers get the values that the system promises, whichever replica they ask." },
    Pillar { id: "availability", title: "Availability", line: "Users get a useful answer whenever they ask." },
    Pillar { id: "partition-tolerance", title: "Partition tolerance", line: "The system keeps its guarantees even when the network is partitioned." },
    Pillar { id: "scalability", title: "Scalability", line: "More machines can handle more load, without a new design." },
    Pillar { id: "durability", title: "Durability", line: "Data that was confirmed as saved survives crashes." },
    Pillar { id: "observability", title: "Observability", line: "You can tell from outside what is going on inside, with metrics, logs and traces." },
    Pillar { id: "self-healing", title: "Self-healing", line: "The system notices its failures and repairs itself before anybody is called." },
    Pillar { id: "loose-coupling", title: "Loose coupling", line: "Parts depend little on each other, so trouble in one does not spread to the next." },
    Pillar { id: "idempotency", title: "Idempotency", line: "Doing an operation twice has the same effect as doing it once, so a retry is safe." },
];
pub static LABS: &[Lab] = &[
    rows::AVAILABILITY,
    rows::SINGLE_LEADER,
    rows::REPLICATION_LOG,
    rows::MULTI_LEADER,
    rows::QUORUM,
    rows::CAP,
    rows::CLOCKS,
    rows::HISTORY,
    rows::RAFT,
    rows::FAMILIES,
    rows::PLACEMENT,
    rows::REBALANCING,
    rows::MEMBERSHIP,
    rows::STORM,
    rows::BALANCING,
    rows::QUEUES,
    rows::CACHE,
    rows::ONCE,
    rows::COMMIT,
    rows::SAVED,
    rows::FLIPS,
    rows::HEALING,
    rows::ALARM,
    rows::STORE,
];
pub static LAB_SUMMARIES: &[LabSummary] = &[
    LabSummary { minutes: 10, key_terms: "availability, series, parallel, single point of failure, redundancy" },
    LabSummary { minutes: 12, key_terms: "leader, follower, asynchronous, synchronous, replication lag, failover, lost write" },
    LabSummary { minutes: 8, key_terms: "statement-based, row-based, non-deterministic, replica, diverge, log shipping" },
    LabSummary { minutes: 10, key_terms: "multi-leader, write conflict, last write wins, converge, version vector, sibling" },
    LabSummary { minutes: 12, key_terms: "replica, quorum, stale read, overlap, R + W > N, availability" },
    LabSummary { minutes: 10, key_terms: "partition, consistency, availability, CP, AP, CAP theorem" },
    LabSummary { minutes: 15, key_terms: "Lamport clock, vector clock, concurrent, consistent cut, causal broadcast" },
    LabSummary { minutes: 15, key_terms: "linearizable, sequential consistency, causal consistency" },
    LabSummary { minutes: 15, key_terms: "election, term, candidate, majority, committed, log repair" },
    LabSummary { minutes: 8, key_terms: "single-leader, multi-leader, leaderless, failover, conflict, split brain" },
    LabSummary { minutes: 10, key_terms: "shard, partitioning, hot spot, hot key, skew, range query, scatter-gather" },
    LabSummary { minutes: 8, key_terms: "hash mod N, consistent hashing, ring, successor, virtual node, rebalancing" },
    LabSummary { minutes: 10, key_terms: "heartbeat, timeout, suspect, false positive, failure detector, gossip" },
    LabSummary { minutes: 12, key_terms: "retry storm, timeout, goodput, metastable failure, circuit breaker, graceful degradation" },
    LabSummary { minutes: 10, key_terms: "round robin, least connections, power of two choices, herd effect, utilisation, p99, health check" },
    LabSummary { minutes: 10, key_terms: "utilisation, arrival rate, service time, response time, M/M/1, Little’s law, percentile" },
    LabSummary { minutes: 12, key_terms: "hit ratio, miss, eviction, stale, invalidation, stampede, request coalescing" },
    LabSummary { minutes: 10, key_terms: "at-most-once, at-least-once, exactly-once, acknowledge, redeliver, idempotent, consumer" },
    LabSummary { minutes: 8, key_terms: "two-phase commit, participant, prepare, commit, abort, in doubt, blocking, atomicity" },
    LabSummary { minutes: 10, key_terms: "write-ahead log, fsync, torn write, atomicity, durability, recovery" },
    LabSummary { minutes: 8, key_terms: "checksum, error detection, error correction, parity, bit flip, burst error" },
    LabSummary { minutes: 10, key_terms: "desired state, control loop, heartbeat, evict, reschedule, headroom, N+1, MTTR" },
    LabSummary { minutes: 10, key_terms: "SLO, SLI, error budget, burn rate, alert, multi-window" },
    LabSummary { minutes: 20, key_terms: "sharding, preference list, availability zone, correlated failure, region, stale read, PACELC" },
];
pub static THUMBNAIL_QUERIES: &[&str] = &[
    "d=web_server 99% > (database 99% | database_2 99%)&mttr=6h",
    "live=75ms&lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&do=43.1 crash r0",
    "followers=1&lag=3s&script=insert author=ana likes=3 at=1000;insert author=ana at=NOW();insert author=ana likes=RANDOM() at=3000",
    "story=cart&followers=0&do=0 add c0 cart=bread;60 partition r0 | r1;70 add c0 cart=milk;80 add c1 cart=eggs;90 heal r0 | r1&at=460ms",
    "live=69ms&seed=2&r=1&lat=6ms..7ms&timeout=24ms&do=33.1 partition c0 | r2",
    "live=95ms&side=cp&workload=value&lat=3ms&timeout=14ms&do=47 partition r0 r1 | r2",
    "pick=b3",
    "",
    "live=72ms&logs=-;-;-;-;-&beat=8ms&wait=20ms&spread=16ms&lat=4ms&seed=22&do=",
    "between=20ms&acks=0&run=cut",
    "example=names&by=hash&requests=hot",
    "data=photos",
    "live=680ms&watch=monitor&every=100ms&silence=250ms&lat=65ms..85ms&loss=10&seed=4&do=400 crash r0",
    "load=4&capacity=5&random=off&vary=off&for=0s&run=15s&breaker=simple&do=2s stall;5s fallback on;6s resume&at=7s",
    "rule=chance",
    "example=burst",
    "show=photos&do=get cat;get boat;get tree;get cat;get moon",
    "row=2",
    "",
    "pages=2",
    "flips=44",
    "pods=6&tolerate=60&trouble=none&run=4&do=20s off C&at=2m15s",
    "six=off&ticket=off&short=off&at=653s",
    "regions=1&nodes=6&down=eu2&at=15ms",
];
pub static STORY_CARDS: &[&[&str]] = &[
    &["series-two-at-three-nines", "parallel-two-at-three-nines", "nines-three-a-year", "predict-doubled-web-server", "parallel-same-database"],
    &["ack-asynchronous-leader-dies", "lag-same-query", "leader-one-order", "ack-one-of-two", "ack-all-one-down"],
    &["log-now", "log-rows-size", "log-deterministic-update", "log-upgrade", "log-shipping-random"],
    &["multi-local-write", "settle-lww-how-many", "conflict-when-noticed", "interview-last-write-wins", "order-conflict"],
    &["leaderless-back-with-old-data", "leaderless-which-answer", "quorum-half-and-half", "quorum-w-equals-n", "quorum-two-and-two-of-five"],
    &["interview-cap", "cp-who-is-served", "ap-accepts-what", "cap-in-a-sound-network", "pacelc-stale"],
    &["clocks-arrives-before-sent", "clocks-cut-orphan", "clocks-vector-compare", "clocks-fifo-is-not-causal", "clocks-lamport-converse"],
    &["history-read-during-write", "history-sequential-definition", "history-stale-read", "history-opposite-orders", "history-pram-order"],
    &["raft-random-timeouts", "consensus-two-crashes", "order-raft-write", "predict-raft-after-the-cut", "order-raft-cut-off-leader"],
    &["conflict-merge-carts", "leaderless-one-replica-down", "families-write-beside-the-leader", "families-three-adds-at-once", "families-partition-without-conflict"],
    &["interview-hot-spot", "strategy-hundred-neighbours", "hot-another-hash", "salting-reads", "strategy-users-week"],
    &["ring-by-hand-owner", "predict-one-token-fails", "interview-mod-n", "ring-ten-caches", "fixed-thousand-shards"],
    &["detector-patience-price", "detector-slow-leader", "witnesses-two-say-so", "detector-own-network", "detector-two-properties"],
    &["storm-short-outage", "interview-rate-limit", "breaker-states", "storm-half-the-load", "storm-still-down"],
    &["balancer-p99-count", "balancer-avoids-slow-server", "balancer-herd", "balancer-stale-data-unaffected", "balancer-two-choices"],
    &["queueing-utilisation-from-rate", "number-response-time", "queueing-90-to-95", "queueing-twice-as-fast", "queueing-common-queue"],
    &["eviction-lru-after-a-hit", "eviction-loop", "cache-cold", "cache-stampede", "cache-mean-time"],
    &["interview-idempotency", "queue-acknowledge-when", "exactly-once-effect", "key-of-each-try", "queue-visibility"],
    &["two-phase-one-votes-no", "two-phase-in-doubt", "two-phase-who-stays-locked", "order-two-phase-commit", "two-phase-steps"],
    &["log-redo-before-pages", "log-half-written", "durable-write-or-fsync", "order-commit-with-a-log", "log-pages-before-fsync"],
    &["code-sum-swapped", "code-ecc-three-bits", "code-parity-three-flips", "code-burst-or-scattered", "code-parity-or-sum"],
    &["healing-before-detection", "healing-mttr-sum", "healing-no-headroom", "healing-n-plus-one", "healing-shorter-eviction-delay"],
    &["number-error-budget", "alarm-budget-lasts", "alarm-when-all-fail", "monitoring-burn-rate", "alarm-short-window"],
    &["store-shard-crash", "store-zone-outage", "store-local-quorum-stale", "store-quorum-latency", "store-partition-quorum"],
];
pub static GUIDES: &[Guide] = &[
    Guide { minutes: 10, aim: "Work out the availability of parts in series and in parallel, and find the part to improve first.", belief: "A system is as available as its weakest part.", ask: "Two parts of 99 % are both needed. How long is the shop down in a year?" },
    Guide { minutes: 12, aim: "Explain how asynchronous replication can lose an acknowledged write, and what synchronous replication costs.", belief: "A confirmed write is safe.", ask: "The leader confirms a write and crashes. What does the next reader get?" },
    Guide { minutes: 8, aim: "Explain why statement-based replication can make replicas diverge, and row-based replication cannot.", belief: "The same statements in the same order give the same tables.", ask: "Which SQL statements give a different result a moment later?" },
    Guide { minutes: 10, aim: "Recognise a conflict, and compare ways to resolve it.", belief: "If all copies agree in the end, nothing was lost.", ask: "Two people are both told “saved”. Whose value is there a minute later?" },
    Guide { minutes: 12, aim: "Choose N, W and R, and explain how overlapping quorums prevent stale reads.", belief: "Once a write is confirmed, every read returns it.", ask: "A read waits for one reply. Can it return a stale value?" },
    Guide { minutes: 10, aim: "Explain why a network partition forces a choice between consistency and availability.", belief: "You pick any two of consistency, availability and partition tolerance.", ask: "The network is partitioned, and two people each withdraw 80 from a balance of 100. What should the bank do?" },
    Guide { minutes: 15, aim: "Order events with happens-before, compute Lamport and vector timestamps, and judge cuts and delivery orders.", belief: "The event with the smaller timestamp happened before the other.", ask: "Two events have the Lamport timestamps 3 and 7. Could the first have caused the second? Must it have?" },
    Guide { minutes: 15, aim: "Decide which consistency models allow a history, and justify it with an order or a conflict.", belief: "Under causal consistency, writes by different clients may be seen in any order.", ask: "Ben reads Ana’s 1 and then writes 2. Dev reads 2 and then 1. Is that causally consistent?" },
    Guide { minutes: 15, aim: "Say for each rule of Raft what goes wrong without it.", belief: "Any server may lead if a majority votes for it.", ask: "A server that missed a write asks for votes. What happens if it wins?" },
    Guide { minutes: 8, aim: "Compare single-leader, multi-leader and leaderless replication by latency, availability and lost writes.", belief: "More leaders make a system better in every way.", ask: "Which of the three would you choose for a bank, and which for a shopping cart?" },
    Guide { minutes: 10, aim: "Choose between ranges and hashes, and recognise a hot key.", belief: "A good hash spreads any load evenly.", ask: "Most writes are for one user. How many servers share them?" },
    Guide { minutes: 8, aim: "Explain why consistent hashing moves few keys when a server joins, and hash mod N moves most.", belief: "A new server moves only its own share of the keys.", ask: "Keys are placed by hash mod N. An eleventh server joins. How many keys move?" },
    Guide { minutes: 10, aim: "Weigh detection time against false positives when choosing a timeout.", belief: "A server that does not answer has crashed.", ask: "How long would you wait for a silent server, and what does the wait cost?" },
    Guide { minutes: 12, aim: "Explain how retries keep a service down, and how a circuit breaker brings it back.", belief: "Retries make a service reliable.", ask: "The outage lasts four seconds. When does the service recover?" },
    Guide { minutes: 10, aim: "Compare load-balancing algorithms, including when the load figures are stale.", belief: "The emptiest server is always the best choice.", ask: "The balancer’s figures are a second old. Where do all requests go?" },
    Guide { minutes: 10, aim: "Estimate a response time from the servers’ utilisation.", belief: "Waiting time grows in proportion to the load.", ask: "A server is busy half of the time, then three quarters. How much longer do people wait?" },
    Guide { minutes: 12, aim: "Work out what a cache spares the database, and what happens when it is empty.", belief: "A site without its cache is only slower.", ask: "The cache answers nine of ten requests. How much load hits the database when the cache is cold?" },
    Guide { minutes: 10, aim: "Explain at-least-once delivery, and how an idempotent consumer avoids duplicates.", belief: "The right order of steps makes a payment happen exactly once.", ask: "Would you record the payment first, or take the money first?" },
    Guide { minutes: 8, aim: "Follow two-phase commit, and say when it blocks.", belief: "A bank that hears nothing can safely give up.", ask: "Both banks have voted yes, and the coordinator is silent. What may they do?" },
    Guide { minutes: 10, aim: "Put the steps of a write-ahead log in order, and say when a change is safe.", belief: "What a program has written is on the disk.", ask: "At which step may the program say “saved”?" },
    Guide { minutes: 8, aim: "Distinguish error detection from error correction.", belief: "A checksum notices every change.", ask: "Two characters are swapped. Which checksum detects it?" },
    Guide { minutes: 10, aim: "Explain a control loop, add up the delays between a node failure and its repair, and plan N+1 headroom.", belief: "Kubernetes replaces a failed node at once.", ask: "A node loses power. How many pods does the controller see 30 seconds later?" },
    Guide { minutes: 10, aim: "Derive a multi-window burn-rate alert from an error budget.", belief: "An alert should fire whenever the error rate is above the SLO’s limit.", ask: "The errors have stopped. How long does the alert keep firing?" },
    Guide { minutes: 20, aim: "Choose the replica placement and the consistency levels that meet a set of requirements, and recognise requirements that no design can meet.", belief: "Three replicas survive any single failure.", ask: "Every key has three replicas, and one of three zones loses power. How many keys are unavailable?" },
];
pub static LISTED_CHALLENGES: &[&[&str]] = &[
    &["survive-a-crash", "series-eats-nines", "parallel-multiplies", "behind-a-switch", "four-nines-from-three", "two-of-three", "web-shop", "six-cheap-parts"],
    &["lost-write", "safe-failover", "follower-stops-writes", "own-write-not-there", "own-data-from-the-leader", "back-in-time", "split-brain", "fencing"],
    &["log-diverge", "log-equal-and-small", "statement-ids", "statement-update-where", "log-rolling-upgrade"],
    &["cart-lost-write", "cart-nothing-lost", "siblings-until-read", "home-avoids", "likes-lost", "likes-add-up", "star-without-its-middle", "cart-older-write-wins"],
    &["stale-read", "overlap-works", "fresh-despite-partition", "one-crash-too-many", "survive-two-crashes", "failed-write-surfaces", "sloppy-quorum", "new-then-old"],
    &["lose-consistency", "minority-refuses", "refuse-a-write", "one-link-down", "even-split", "stale-in-a-sound-network", "overdraw-ap-bank", "ca-asked-for"],
    &["busy-process", "through-a-third", "far-apart-yet-concurrent", "build-a-vector", "two-in-transit", "markers", "sequencer", "causal-but-not-total"],
    &["make-it-linearizable", "sequential-only", "late-write", "applied-twice", "monotonic-only", "causal-only", "pram-only", "late-unlock"],
    &["new-leader", "no-majority", "no-chance", "answer-first", "elect-anyone", "lose-committed-entry", "forget-the-vote", "figure-eight"],
    &["families-leader-down", "families-no-waiting", "families-quiet-day", "only-multi-leader-survives", "families-keep-all", "families-lose-nothing"],
    &["query-one-server", "ranges-before-data", "eight-shards-on-six", "more-nodes-do-not-cool", "salt-and-key-ranges", "few-sub-keys", "unlucky-sub-keys", "a-week-in-one-place"],
    &["rebalancing-relieve-b", "mod-n-one-more", "ring-one-more", "fixed-shards", "too-few-shards", "empty-database", "one-token", "rebalancing-four-each"],
    &["detect-a-crash", "false-positive", "late-not-lost", "quick-and-careful", "a-crash-among-ten", "slow-not-dead", "cut-in-two"],
    &["storm-back-off", "storm-half-the-load", "storm-four-tries", "storm-breaker", "storm-shortest-outage", "storm-refuse-nobody"],
    &["balancing-slow-server", "balancing-old-news", "balancing-live-with-old-news", "balancing-failing-server", "balancing-hundred-a-minute"],
    &["queues-nearly-full", "queues-same-power", "queues-uneven-work", "queues-in-time"],
    &["cache-beat-lru", "cache-90-to-95"],
    &["once-whatever-happens", "lost-though-done-is-last", "number-for-each-try", "the-day-after", "poison-message", "without-the-number"],
    &["half-a-payment", "both-said-yes", "a-saga", "ask-each-other", "nobody-waits"],
    &["log-with-checksum", "pages-before-the-log", "disk-that-lies", "repair-the-order", "lost-after-the-force", "one-force-is-enough"],
    &["fool-parity-and-sum", "half-the-message-gone", "twelve-bits-repaired", "three-are-too-many", "the-cheap-one-knows"],
    &["healing-bug-at-each-start", "healing-two-minutes", "healing-no-readiness-probe", "healing-update-unnoticed", "healing-broken-version", "healing-nobody-feels-the-five-minutes", "healing-ten-times-the-load"],
    &["alarm-one-in-a-hundred", "alarm-quiet-after-ten-minutes", "alarm-only-a-ticket", "alarm-under-the-radar", "alarm-ten-an-hour", "alarm-let-her-sleep"],
    &["photo-thumbnails", "user-accounts", "region-lost", "shopping-cart", "overlap-in-one-region", "price-list", "concert-tickets", "payment-ledger"],
];
pub static STORY_LENGTHS: &[u8] = &[
    8,
    8,
    7,
    6,
    8,
    6,
    8,
    6,
    8,
    7,
    7,
    7,
    8,
    7,
    8,
    6,
    7,
    5,
    7,
    8,
    6,
    7,
    6,
    8,
];
pub mod rows {
use super::Lab;
pub const AVAILABILITY: Lab = Lab { id: "availability", title: "Availability in series and parallel", question: "How often is a system down if its parts fail now and then?" };
pub const SINGLE_LEADER: Lab = Lab { id: "single_leader", title: "Single-leader replication", question: "The leader crashes. Are the writes it confirmed still there?" };
pub const REPLICATION_LOG: Lab = Lab { id: "replication_log", title: "Replication logs", question: "Followers replay the leader’s log. Do they end up with the same data?" };
pub const MULTI_LEADER: Lab = Lab { id: "multi_leader", title: "Multi-leader replication", question: "Two people change the same value at once. Who wins?" };
pub const QUORUM: Lab = Lab { id: "quorum", title: "Quorums (N, W, R)", question: "How many replicas must answer before you can trust a read?" };
pub const CAP: Lab = Lab { id: "cap", title: "CAP theorem", question: "The network splits. Do you refuse to answer, or risk a wrong answer?" };
pub const CLOCKS: Lab = Lab { id: "clocks", title: "Logical clocks", question: "Which came first, when no two clocks agree?" };
pub const HISTORY: Lab = Lab { id: "history", title: "Consistency models", question: "Could a single copy have given these answers?" };
pub const RAFT: Lab = Lab { id: "raft", title: "Raft consensus", question: "Raft is a handful of rules. What breaks if you take one away?" };
pub const FAMILIES: Lab = Lab { id: "families", title: "Replication models compared", question: "One leader, several or none: what do you give up?" };
pub const PLACEMENT: Lab = Lab { id: "placement", title: "Sharding and hot keys", question: "Which server gets which key?" };
pub const REBALANCING: Lab = Lab { id: "rebalancing", title: "Consistent hashing", question: "A server joins. How many keys have to move?" };
pub const MEMBERSHIP: Lab = Lab { id: "membership", title: "Failure detectors", question: "A server goes silent. How soon is it declared dead, and how often wrongly?" };
pub const STORM: Lab = Lab { id: "storm", title: "Retry storms", question: "A busy service stops for a few seconds. What do the retries do to it?" };
pub const BALANCING: Lab = Lab { id: "balancing", title: "Load balancing", question: "Which server should get the next request?" };
pub const QUEUES: Lab = Lab { id: "queues", title: "Queueing and utilisation", question: "Why do waits explode long before a server is full?" };
pub const CACHE: Lab = Lab { id: "cache", title: "Caching", question: "How much does a cache spare the database, and what if it is empty?" };
pub const ONCE: Lab = Lab { id: "once", title: "Delivery guarantees and idempotency", question: "A server crashes. Does Ana pay twice?" };
pub const COMMIT: Lab = Lab { id: "commit", title: "Two-phase commit", question: "Two banks must commit together, and the coordinator crashes. What then?" };
pub const SAVED: Lab = Lab { id: "saved", title: "Write-ahead logging", question: "The power fails. Is everything you saved still there?" };
pub const FLIPS: Lab = Lab { id: "flips", title: "Error detection and correction", question: "A few bits flip on the way. Which code notices?" };
pub const HEALING: Lab = Lab { id: "healing", title: "Self-healing in Kubernetes", question: "A node fails. How long do your users feel it?" };
pub const ALARM: Lab = Lab { id: "alarm", title: "SLO alerts", question: "Some requests are failing. When should somebody be woken up?" };
pub const STORE: Lab = Lab { id: "store", title: "Design a key-value store", question: "Where do the copies go, and what can you afford to lose?" };
}
#[cfg(lab = "all")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { availability AVAILABILITY availability_static, single_leader SINGLE_LEADER single_leader_static, replication_log REPLICATION_LOG replication_log_static, multi_leader MULTI_LEADER multi_leader_static, quorum QUORUM quorum_static, cap CAP cap_static, clocks CLOCKS clocks_static, history HISTORY history_static, raft RAFT raft_static, families FAMILIES families_static, placement PLACEMENT placement_static, rebalancing REBALANCING rebalancing_static, membership MEMBERSHIP membership_static, storm STORM storm_static, balancing BALANCING balancing_static, queues QUEUES queues_static, cache CACHE cache_static, once ONCE once_static, commit COMMIT commit_static, saved SAVED saved_static, flips FLIPS flips_static, healing HEALING healing_static, alarm ALARM alarm_static, store STORE store_static } }; }
#[cfg(lab = "availability")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { availability AVAILABILITY availability_static } }; }
#[cfg(lab = "single_leader")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { single_leader SINGLE_LEADER single_leader_static } }; }
#[cfg(lab = "replication_log")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { replication_log REPLICATION_LOG replication_log_static } }; }
#[cfg(lab = "multi_leader")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { multi_leader MULTI_LEADER multi_leader_static } }; }
#[cfg(lab = "quorum")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { quorum QUORUM quorum_static } }; }
#[cfg(lab = "cap")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { cap CAP cap_static } }; }
#[cfg(lab = "clocks")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { clocks CLOCKS clocks_static } }; }
#[cfg(lab = "history")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { history HISTORY history_static } }; }
#[cfg(lab = "raft")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { raft RAFT raft_static } }; }
#[cfg(lab = "families")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { families FAMILIES families_static } }; }
#[cfg(lab = "placement")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { placement PLACEMENT placement_static } }; }
#[cfg(lab = "rebalancing")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { rebalancing REBALANCING rebalancing_static } }; }
#[cfg(lab = "membership")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { membership MEMBERSHIP membership_static } }; }
#[cfg(lab = "storm")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { storm STORM storm_static } }; }
#[cfg(lab = "balancing")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { balancing BALANCING balancing_static } }; }
#[cfg(lab = "queues")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { queues QUEUES queues_static } }; }
#[cfg(lab = "cache")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { cache CACHE cache_static } }; }
#[cfg(lab = "once")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { once ONCE once_static } }; }
#[cfg(lab = "commit")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { commit COMMIT commit_static } }; }
#[cfg(lab = "saved")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { saved SAVED saved_static } }; }
#[cfg(lab = "flips")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { flips FLIPS flips_static } }; }
#[cfg(lab = "healing")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { healing HEALING healing_static } }; }
#[cfg(lab = "alarm")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { alarm ALARM alarm_static } }; }
#[cfg(lab = "store")] #[macro_export] macro_rules! with_labs { ($then:ident) => { $then! { store STORE store_static } }; }
