//! The challenges in JavaScript: starters and typical mistakes fail, and solutions pass.

use std::rc::Rc;

use expect_test::expect;
use faultline_model::job;
use faultline_model::sim::scenario::parse_steps;
use faultline_model::sim::trace::Recording;
use faultline_quickjs::QuickJs;
use faultline_script::challenges::{CHALLENGES, Challenge, Scenario, by_name};
use faultline_script::javascript::JsCluster;
use faultline_script::rpc::{Request, Response, ScriptService, encode_request};
use faultline_script::search::{CounterexampleSearch, SearchResult};
use faultline_script::transcript::Transcript;

fn cluster(challenge: &Challenge, source: &str) -> JsCluster {
    JsCluster::new(source, challenge, Rc::new(QuickJs::new())).expect("the program compiles")
}

fn verdict(challenge: &Challenge, source: &str) -> String {
    let SearchResult { found, n_runs } = job::run(CounterexampleSearch::new(challenge, cluster(challenge, source)));
    found.map_or(format!("passes {n_runs} runs"), |found| format!("run {n_runs}: {}", found.failure))
}

#[test]
fn starters_fail_only_with_faults() {
    let mut report = String::new();
    for challenge in &CHALLENGES {
        assert_eq!(challenge.check_happy_path(&cluster(challenge, challenge.starter)), Ok(()), "{challenge:?}");
        report += &format!("{challenge:?}: {}\n", verdict(challenge, challenge.starter));
    }
    expect![[r#"
        tell-the-others: run 2: x is 1 at r0, and nothing at r1
        the-newest-wins: run 2: x is 2 at r0, and 1 at r2
        wait-for-two: run 2: c0’s write of 1 was acknowledged, but no final read returns it: a lost write
        read-from-two: run 2: c1 read nothing from r1 at 6 ms, although c0’s write of 1 was already acknowledged: a stale read
        back-in-time: run 2: c2 read nothing from r2 at 11 ms, although c1 had already read the newer 1: not linearizable
        every-like-once: run 2: c1 read 2 from r0 at 5 ms, but the increments add up to only 1
        one-leader: run 2: r0 acknowledged c0’s write of 1 and r1 acknowledged c1’s write of 2 while both were leader: split brain
        vote-only-once: run 2: r0 acknowledged c0’s write of 1 and r2 acknowledged c1’s write of 2 while both were leader: split brain
        crdt-counter: run 2: All servers return 1, but the acknowledged increments add up to 2
        raft: run 2: c2 read 1 from r0 at 80 ms, although c1’s write of 2 was already acknowledged: a stale read
    "#]].assert_eq(&report);
}

/// `write.spec.js` expects the same numbers of runs in the browser.
#[test]
fn solutions_pass() {
    let line = |challenge: &Challenge| format!("{challenge:?}: {}\n", verdict(challenge, challenge.solution));
    expect![[r#"
        tell-the-others: passes 1189 runs
        the-newest-wins: passes 977 runs
        wait-for-two: passes 3009 runs
        read-from-two: passes 1278 runs
        back-in-time: passes 792 runs
        every-like-once: passes 3004 runs
        one-leader: passes 1602 runs
        vote-only-once: passes 2346 runs
        crdt-counter: passes 943 runs
        raft: passes 659 runs
    "#]]
    .assert_eq(&CHALLENGES.iter().map(line).collect::<String>());
}

/// Each mistake is a challenge, a part of its solution, and what a student might write instead.
const MISTAKES: [(&str, &str, &str); 19] = [
    ("the-newest-wins", "a.by > b.by", "false"),
    ("the-newest-wins", "a.version === b.version ? a.by > b.by : a.version > b.version", "a.value > b.value"),
    ("wait-for-two", "await ask", "ask"),
    ("wait-for-two", "disk[key], 1)", "disk[key], 2)"),
    ("wait-for-two", "copy.version > versionOf(copy.key)", "true"),
    ("read-from-two", "a.version > b.version", "(a.value ?? 0) > (b.value ?? 0)"),
    ("back-in-time", "by: request", "by: me"),
    ("back-in-time", "await ask(all, copy, 2)", "send(all, copy)"),
    ("back-in-time", "(await findNewest(key)).version + 1", "Date.now()"),
    ("every-like-once", "disk.answers", "memory.answers"),
    ("one-leader", "  lead(term)", ""),
    ("crdt-counter", "Math.max(disk[key][server] ?? 0, count)", "count"),
    ("crdt-counter", "disk", "memory"),
    ("raft", "!isUpToDate || ", ""),
    ("raft", "if (disk.log[index].term === disk.term) ", ""),
    ("raft", "disk.votedFor", "memory.votedFor"),
    ("raft", "disk.log", "memory.log"),
    ("raft", "append({ key })", "if (role === \"leader\") reply(store.get(key))"),
    ("raft", "electionTimer = setTimeout(stand, 150 + Math.random() * 150)", ""),
];

#[test]
fn typical_mistakes_fail() {
    let mut report = String::new();
    for (name, correct, wrong) in MISTAKES {
        let challenge = by_name(name).expect("a challenge");
        assert!(challenge.solution.contains(correct), "{name}: {correct}");
        let verdict = verdict(challenge, &challenge.solution.replace(correct, wrong));
        report += &format!("{name}, `{}`\n    {verdict}\n", correct.trim());
    }
    expect![[r#"
        the-newest-wins, `a.by > b.by`
            run 2: x is 1 at r0, and 2 at r1
        the-newest-wins, `a.version === b.version ? a.by > b.by : a.version > b.version`
            run 4: c0’s write of 3 was acknowledged, but all servers return 5: a lost write
        wait-for-two, `await ask`
            run 2: c0’s write of 1 was acknowledged, but no final read returns it: a lost write
        wait-for-two, `disk[key], 1)`
            run 3: c0’s write of 1 at r0 timed out with only r2 down
        wait-for-two, `copy.version > versionOf(copy.key)`
            run 8: c0’s write of 2 was acknowledged, but no final read returns it: a lost write
        read-from-two, `a.version > b.version`
            run 6: c1 read 5 from r1 at 21 ms, although c0’s write of 3 was already acknowledged: a stale read
        back-in-time, `by: request`
            run 10: c0 read 2 from r0 at 43.1 ms, which fits no single order of the operations: not linearizable
        back-in-time, `await ask(all, copy, 2)`
            run 9: c2 read nothing from r2 at 12 ms, although c1 had already read the newer 1: not linearizable
        back-in-time, `(await findNewest(key)).version + 1`
            run 11: c0 read 1 from r0 at 60 ms, although c1’s write of 2 was already acknowledged: a stale read
        every-like-once, `disk.answers`
            run 3: c0 read 2 from r0 at 46 ms, but the increments add up to only 1
        one-leader, `lead(term)`
            run 1: r0 acknowledged c0’s write of 1 without being the leader. A leader must call lead(term) first
        crdt-counter, `Math.max(disk[key][server] ?? 0, count)`
            run 8: likes is 3 at r0, and 4 at r2
        crdt-counter, `disk`
            run 4: All servers return 0, but the acknowledged increments add up to 1
        raft, `!isUpToDate ||`
            run 8: c1 read nothing from r4 at 60 ms, although c0’s write of 1 was already acknowledged: a stale read
        raft, `if (disk.log[index].term === disk.term)`
            run 10: c0 read 4 from r3 at 535 ms, which fits no single order of the operations: not linearizable
        raft, `disk.votedFor`
            run 6: r1 and r4 were both elected in term 1, which violates election safety
        raft, `disk.log`
            run 9: c0 read nothing from r0 at 95 ms, although c0’s write of 1 was already acknowledged: a stale read
        raft, `append({ key })`
            run 2: c2 read 1 from r0 at 80 ms, although c1’s write of 2 was already acknowledged: a stale read
        raft, `electionTimer = setTimeout(stand, 150 + Math.random() * 150)`
            run 3: c0’s write of 2 at r2 timed out with only r0 and r1 down
    "#]]
    .assert_eq(&report);
    assert!(!report.contains("passes"));
}

/// Correct programs in other styles than the solutions.
const ALTERNATIVES: [(&str, &str); 4] = [
    (
        "tell-the-others",
        "const write = (key, value) => { disk[key] = value; push(); reply(true) }
         const read = key => reply(disk[key] ?? null)
         const push = () => others.map(async peer => {
           while (!(await Promise.race([ask(peer, disk), after(500)])));
         })
         const message = data => { Object.assign(disk, data); reply() }
         push()",
    ),
    (
        "the-newest-wins",
        "disk.store ??= new Map()
         function merge(key, entry) {
           const { time = -Infinity, id = '' } = disk.store.get(key) ?? {}
           if (entry.time > time || (entry.time === time && entry.id > id)) disk.store.set(key, entry)
         }
         function write(key, val) { merge(key, { val, time: Date.now(), id: request }); reply('ok') }
         function read(key) { reply(disk.store.get(key)?.val) }
         function message(store) { store.forEach((entry, key) => merge(key, entry)) }
         setInterval(() => send(others[Math.floor(Math.random() * others.length)], disk.store), 30)",
    ),
    (
        "read-from-two",
        "class Quorum {
           #pending = new Map()
           call(m) {
             send(all, { ...m, id: request })
             return new Promise(resolve => this.#pending.set(request, { resolve, answers: [] }))
           }
           receive({ id, answer }) {
             const call = this.#pending.get(id)
             if (call?.answers.push(answer) === majority) call.resolve(call.answers)
           }
         }
         const quorum = new Quorum(), own = key => disk[key] ?? [0]
         async function write(key, value) { await quorum.call({ key, copy: [own(key)[0] + 1, value] }); reply('saved') }
         async function read(key) { reply((await quorum.call({ key })).sort((a, b) => b[0] - a[0])[0][1]) }
         function message(m, from) {
           if ('answer' in m) return quorum.receive(m)
           if (m.copy?.[0] > own(m.key)[0]) disk[m.key] = m.copy
           send(from, { id: m.id, answer: own(m.key) })
         }",
    ),
    (
        "every-like-once",
        "function increment() { (disk.seen ??= new Set()).add(request); reply('thanks') }
         function read() { reply(disk.seen?.size ?? 0) }",
    ),
];

#[test]
fn other_correct_programs_pass() {
    for (name, source) in ALTERNATIVES {
        let verdict = verdict(by_name(name).expect("a challenge"), source);
        assert!(verdict.starts_with("passes"), "{name}: {verdict}");
    }
}

#[test]
fn other_messages_do_not_hide_a_request_from_duplication() {
    let challenge = by_name("every-like-once").expect("a challenge");
    let source = format!("{}\nfunction start() {{ for (let i = 0; i < 20; i++) send(others, i) }}", challenge.starter);
    assert!(verdict(challenge, &source).ends_with("the increments add up to only 1"));
}

#[test]
fn transcripts_round_trip_through_text() {
    for challenge in &CHALLENGES {
        let servers = cluster(challenge, challenge.starter);
        let scenario = Scenario { steps: parse_steps(challenge.breaking_steps()).0, seed: 0 };
        let transcript = Transcript::record(challenge, &servers, &scenario);

        let parsed = Transcript::from_text(&transcript.to_text()).expect("a valid transcript");
        assert_eq!(parsed, transcript, "{challenge:?}");
        let trace = challenge.run_scenario(&servers, &scenario).run.trace;
        assert_eq!((parsed.fingerprint(), parsed.story()), (trace.fingerprint(), trace.story()));
    }
}

#[test]
fn requests_and_responses_round_trip_as_text() {
    let first = &CHALLENGES[0];
    let steps = parse_steps(first.breaking_steps()).0;
    for program in [first.starter, "function read( {", "function read() { throw 1 }", ""] {
        for request in [Request::Play(Scenario { steps: steps.clone(), seed: 3 }), Request::Search(steps.clone())] {
            let (mut direct, mut as_text) = (ScriptService::default(), ScriptService::default());
            let mut expected = direct.handle(first, program, &request, Rc::new(QuickJs::new()));
            let mut text = as_text.handle_text(&encode_request(first, program, &request), Rc::new(QuickJs::new()));
            loop {
                assert_eq!(Response::from_text(&text).as_ref(), Some(&expected));
                if !matches!(expected, Response::Running(_)) {
                    break;
                }
                (expected, text) = (direct.poll(), as_text.poll().to_text());
            }
        }
    }
}
