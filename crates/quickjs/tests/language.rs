//! Programs behave as JavaScript does, are deterministic and isolated, and end with a message when they go wrong.

use std::rc::Rc;
use std::time::Duration;

use expect_test::expect;
use faultline_model::sim::scenario::parse_steps;
use faultline_quickjs::{QuickJs, with_watchdog};
use faultline_script::challenges::{Challenge, CheckedRun, Failure, Scenario, by_name};
use faultline_script::javascript::JsCluster;
use serde_json::Value;

const READ: &str = "0 read c0 r0 x";

/// Returns a challenge that adds no final reads.
fn challenge() -> &'static Challenge {
    by_name("one-leader").expect("a challenge")
}

fn run(source: &str, steps: &str, seed: u64) -> Result<CheckedRun<JsCluster>, String> {
    let servers = JsCluster::new(source, challenge(), Rc::new(QuickJs::new())).map_err(|error| error.to_string())?;
    let checked = challenge().run_scenario(&servers, &Scenario { steps: parse_steps(steps).0, seed });
    match &checked.failure {
        Some(Failure::Program(error)) => Err(error.to_string()),
        Some(Failure::Storm) => Err(Failure::Storm.to_string()),
        _ => Ok(checked),
    }
}

/// Returns the console's lines, or the error.
fn console(source: &str, steps: &str) -> String {
    run(source, steps, 0).map_or_else(|error| error, |checked| checked.run.trace.notes.join("\n"))
}

/// Each snippet's `expected` is Node 20's result. `write.spec.js` runs the same file in the browser.
#[test]
fn snippets_give_nodes_results() {
    let snippets: Vec<Value> = serde_json::from_str(include_str!("snippets.json")).expect("valid JSON");
    assert_eq!(snippets.len(), 123);
    for snippet in snippets {
        let [name, code, expected] = ["name", "code", "expected"].map(|key| snippet[key].as_str().expect("a string"));
        let output = console(&format!("{code}\n{}", include_str!("run-snippet.js")), READ);
        assert_eq!(output.lines().last(), Some(format!("= {expected}").as_str()), "{name}");
    }
}

/// `write.spec.js` runs the same file in the browser.
#[test]
fn bad_programs_end_with_their_message() {
    let programs: Vec<Value> = serde_json::from_str(include_str!("bad-programs.json")).expect("valid JSON");
    assert!(programs.len() > 20);
    let mut wrong = Vec::new();
    for program in programs.iter().filter(|program| program["needsFuel"].is_null()) {
        let [code, expected] = ["code", "expected"].map(|key| program[key].as_str().expect("a string"));
        let message = console(code, "0 read c0 r0 x;100 heal");
        if !message.contains(expected) {
            wrong.push(format!("{code}: {message}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_watchdog_gives_up_on_a_slow_built_in_only() {
    let finishes = |source: &'static str, limit| {
        with_watchdog(limit, move |engine| {
            let servers = JsCluster::new(source, challenge(), Rc::new(engine)).expect("it compiles");
            challenge().play(&servers, READ).is_ok()
        })
    };
    assert_eq!(finishes("function read() { reply(1) }", Duration::from_secs(60)), Some(true));
    let slow = "function read() { 'a'.repeat(2e6).indexOf('a'.repeat(1e6) + 'b') }";
    assert_eq!(finishes(slow, Duration::from_millis(200)), None);
}

#[test]
fn reply_follows_await_and_reply_later() {
    let source = r#"
        const waiting = [], later = []
        const gate = () => new Promise(resolve => waiting.push(resolve))
        const nested = async () => { await gate(); await null }
        async function read(key) {
          if (key === "a") { await nested(); reply(1) }
          if (key === "b") Promise.all([gate(), after(2)]).then(() => reply(2))
          if (key === "c") later.push(replyLater())
        }
        function stand() { waiting.forEach(resolve => resolve()); later[0](3) }"#;
    let checked = run(source, "0 read c0 r0 a;1 read c1 r0 b;2 read c2 r0 c;9 stand r0", 0).unwrap();
    let results: Vec<String> = checked.run.trace.operations.iter().map(|read| read.outcome.to_string()).collect();
    assert_eq!(results, ["1", "2", "3"]);
}

#[test]
fn a_crash_keeps_only_the_disk_and_messages_are_copies() {
    let source = r#"
        let count = 0
        function write() {
          count++; memory.n = 1; setTimeout(() => console.log("a timer survived"), 20)
          disk.all = { set: new Set([1]), map: new Map([["k", [undefined]]]), min: -Infinity }
          send(me, disk.all)
        }
        function message(m) { console.log(m, m === disk.all) }
        function read() { console.log(count, memory, disk) }"#;
    expect![[r#"
        {set: Set {1}, map: Map {"k" => [undefined]}, min: -Infinity} false
        0 {} {all: {set: Set {1}, map: Map {"k" => [undefined]}, min: -Infinity}}"#]]
    .assert_eq(&console(source, "0 write c0 r0 x=1;5 crash r0;6 restart r0;30 read c1 r0 x"));
}

#[test]
fn timers_repeat_and_can_be_cancelled() {
    let source = r#"
        function read() {
          clearTimeout(setTimeout(() => console.log("cancelled"), 1))
          const id = setInterval(word => { console.log(word, now); if (now > 10) clearInterval(id) }, 5, "tick")
        }"#;
    assert_eq!(console(source, READ), "tick 6\ntick 11");
}

#[test]
fn the_console_shows_what_kind_of_object_a_value_is() {
    for (value, shown) in [
        ("ask(others, 1, 1), new Date()", "Promise {…} 2001-09-09T01:46:40.001Z"),
        ("{ reply: (async () => 1)(), at: new Date(NaN) }", "{reply: Promise {…}, at: Invalid Date}"),
        ("new Map([['a', new Set([1])]]), new RangeError('no')", r#"Map {"a" => Set {1}} RangeError: no"#),
        ("/a+/g, new Uint8Array(2), Object(1)", "/a+/g Uint8Array {0: 0, 1: 0} Number {1}"),
        ("new Map().keys(), new WeakSet(), Object.create(null)", "Map Iterator {} WeakSet {} {}"),
    ] {
        let output = console(&format!("function message() {{}}\nfunction read() {{ console.log({value}) }}"), READ);
        assert_eq!(output.lines().next(), Some(shown));
    }
}

#[test]
fn randomness_and_time_depend_only_on_the_scenario() {
    let source = "function read() { console.log(Math.random(), Date.now(), new Date().toISOString()) }";
    let [first, again, other] = [1, 1, 2].map(|seed| run(source, READ, seed).unwrap().run.trace.notes);
    assert!(first == again && first != other, "{first:?} {other:?}");
    assert!(console(source, READ).ends_with(" 1000000000001 2001-09-09T01:46:40.001Z"));
}

#[test]
fn servers_share_no_state_and_reach_nothing_outside() {
    let source = r#"
        const shared = () => [globalThis, Math, Object.prototype, Date, Date.now, reply, console, Promise.prototype.then,
          Object.getPrototypeOf([].values()), Function("return this")(), replyLater(), all, others]
        function stand() { for (const object of shared()) Reflect.set(object, "secret", 1) }
        function read() {
          console.log(shared().some(object => object.secret), typeof fetch, typeof require, typeof std, typeof postMessage)
        }"#;
    assert_eq!(console(source, "0 stand r0;5 read c0 r1 x"), "false undefined undefined undefined undefined");
}
