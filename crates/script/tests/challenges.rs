//! The legacy language: its starters fail, its solutions pass, and every bad script gives a readable error.

use expect_test::expect;
use faultline_script::challenges::{CHALLENGES, Failure};

#[test]
fn legacy_starters_fail_only_with_faults_and_legacy_solutions_pass() {
    for challenge in CHALLENGES.iter().filter(|challenge| !challenge.starter.is_empty()) {
        let [starter, solution] =
            [challenge.starter, challenge.solution].map(|source| challenge.servers(source).expect("it compiles"));
        assert_eq!(challenge.check_happy_path(&starter), Ok(()), "{challenge:?}");
        let failure = challenge.play(&starter, challenge.breaking_steps()).expect("these are steps").trouble;
        assert!(matches!(failure, Some(Failure::Broken(_))), "{challenge:?}");
        challenge.check(&solution).unwrap_or_else(|error| panic!("{challenge:?}: {error:?}"));
    }
}

/// Scripts that exceed a limit or contain an error.
const BAD: [(&str, &str); 36] = [
    ("an infinite loop", "function read(key) {\n  while (true) { }\n}"),
    ("infinite recursion", "function read(key) {\n  read(key)\n}"),
    ("a string that doubles", "function read(key) {\n  let t = 'ab'\n  while (true) t += t\n}"),
    ("a list that grows", "function read(key) {\n  const list = []\n  while (true) list.push(1)\n}"),
    ("a list of lists", "function read(key) {\n  let list = [1]\n  while (true) list = [list, list]\n}"),
    ("a record that grows", "function read(key) {\n  let n = 0\n  while (true) { n += 1; disk['k' + n] = n }\n}"),
    ("a disk in itself", "function read(key) {\n  while (true) disk.a = disk\n}"),
    (
        "a chain of closures",
        "function read(key) {\n  let f = () => 1\n  while (true) { const g = f; f = () => g() }\n}",
    ),
    ("too many messages", "function read(key) {\n  while (true) send(others, key)\n}"),
    ("an echo", "function read(key) { send(others, key) }\nfunction message(m) { send(others, m) }"),
    ("an echo of itself", "function read(key) { send(me, key) }\nfunction message(m) { send(me, m) }"),
    ("timers that start timers", "function start() {\n  for (let i = 0; i < 20; i++) after(1, start)\n}"),
    (
        "a disk that grows slowly",
        "function start() {\n  for (let i = 0; i < 20; i++) disk['at ' + now + ' ' + i] = 1\n  after(1, start)\n}",
    ),
    ("an exhausted step budget", "function start() {\n  for (let i = 0; i < 2000; i++) { }\n  after(1, start)\n}"),
    ("a misspelt variable", "function read(key) {\n  reply(disc[key])\n}"),
    ("a misspelt function", "function read(key) {\n  repyl(disk[key])\n}"),
    ("a missing comma", "function read(key) {\n  send(others, { key: key value: 1 })\n}"),
    ("a missing bracket", "function read(key) {\n  reply(disk[key]\n}"),
    ("a missing brace", "function read(key) {\n  reply(disk[key])\n\nfunction write(key, value) {\n}"),
    ("an unclosed block", "function read(key) {\n  reply(disk[key])"),
    ("a single =", "function read(key) {\n  if (key = 'x') reply(1)\n}"),
    ("an assignment to disk", "function read(key) {\n  disk = 1\n}"),
    ("a variable called all", "function read(key) {\n  const all = 1\n}"),
    ("a server that is not there", "function read(key) {\n  send('D', key)\n}"),
    ("too many replies", "function read(key) {\n  ask(others, key, 3, () => reply(1))\n}"),
    ("a missing callback", "function read(key) {\n  ask(others, key, 1, reply(1))\n}"),
    ("an assignment to a captured variable", "function read(key) {\n  let n = 0\n  after(1, () => { n += 1 })\n}"),
    ("a change to an aliased record", "function read(key) {\n  disk.x = { n: 1 }\n  const x = disk.x\n  x.n = 2\n}"),
    ("a record as a client response", "function read(key) {\n  reply({ value: 1 })\n}"),
    ("a record as a number", "function read(key) {\n  reply({ a: 1 } + 1)\n}"),
    ("Python", "def read(key):\n  reply(disk[key])"),
    ("a top-level variable", "let n = 0\nfunction read(key) { }"),
    ("a template", "function read(key) {\n  reply(`${key}`)\n}"),
    ("a fractional number", "function read(key) {\n  after(0.5, read)\n}"),
    ("an empty script", ""),
    ("no handler", "function reed(key) { }"),
];

/// The interpreter's step budgets for one handler call, and for one server in a run.
const CALL_STEPS_MAX: u32 = 20_000;
const RUN_STEPS_MAX: u32 = 400_000;

#[test]
fn an_infinite_loop_stops_at_the_first_step_over_budget() {
    let servers = CHALLENGES[4].servers("function read(key) { while (true) { } }").expect("it compiles");
    let checked = CHALLENGES[4].play(&servers, "0 read c0 r0 x").expect("it is a step");
    assert_eq!(checked.run.replicas[0].0.n_steps(), CALL_STEPS_MAX + 1);
}

#[test]
fn bad_scripts_give_an_error_within_the_step_budget() {
    let mut report = String::new();
    for (name, source) in BAD {
        let failure = match CHALLENGES[4].servers(source) {
            Err(error) => error.to_string(),
            Ok(servers) => {
                let checked = CHALLENGES[4].play(&servers, "0 read c0 r0 x;100 heal").expect("it is a step");
                // The run's budget is checked after each call, so the last call can overshoot it.
                for (server, _) in &checked.run.replicas {
                    let n_steps = server.n_steps();
                    assert!(n_steps <= RUN_STEPS_MAX + CALL_STEPS_MAX, "{name} takes {n_steps} steps");
                }
                checked.trouble.map_or("nothing".into(), |failure| failure.to_string())
            }
        };
        report += &format!("{name}\n    {failure}\n");
    }
    expect![[r#"
        an infinite loop
            A server stops. Line 2: This goes on for too long. Does the loop ever end?
        infinite recursion
            A server stops. Line 1: This function calls itself without an end.
        a string that doubles
            A server stops. Line 3: This text has grown to more than 1000 letters. What makes it grow?
        a list that grows
            A server stops. Line 3: This list or record has grown to more than 500 things. What can be forgotten?
        a list of lists
            A server stops. Line 3: This list or record has grown to more than 500 things. What can be forgotten?
        a record that grows
            A server stops. Line 3: This list or record has grown to more than 500 things. What can be forgotten?
        a disk in itself
            A server stops. Line 2: Lists and records lie too deep in each other here. Does one of them contain itself?
        a chain of closures
            A server stops. Line 3: Lists and records lie too deep in each other here. Does one of them contain itself?
        too many messages
            A server stops. Line 2: One call may do 100 such things. Does a loop send too much?
        an echo
            The servers flooded the network. Do they answer each other's messages for ever?
        an echo of itself
            A server stops. A server sends messages to itself without an end.
        timers that start timers
            A server stops. Line 1: More than 50 timers run at once. Does each of them start several new ones?
        a disk that grows slowly
            A server stops. Line 2: This list or record has grown to more than 500 things. What can be forgotten?
        an exhausted step budget
            A server stops. Line 1: The server has worked too much in this run. What does it do again and again?
        a misspelt variable
            Line 2: disc is not known. Do you mean disk?
        a misspelt function
            Line 2: repyl is not known. Do you mean reply?
        a missing comma
            Line 2: value cannot stand here. Is something missing before it?
        a missing bracket
            Line 3: A ) is missing before this }: line 2 has opened a (.
        a missing brace
            Line 4: A function stands on its own. Is a } missing before it?
        an unclosed block
            Line 1: This { is never closed. Put a } where it ends.
        a single =
            Line 2: To compare, write ==. A single = puts a value somewhere.
        an assignment to disk
            Line 2: Put something into it instead: disk.count = 1, or memory.count = 1.
        a variable called all
            Line 2: all already means something else. Choose another name.
        a server that is not there
            A server stops. Line 2: There is no server D. The servers are A to C.
        too many replies
            A server stops. Line 2: You ask 2 servers, so wait for 1 to 2 replies.
        a missing callback
            A server stops. Line 2: Last comes what to do then, as a function: () => reply("saved").
        an assignment to a captured variable
            Line 3: This function is called later, when the variable is gone. Keep it in memory: memory.votes = 1.
        a change to an aliased record
            A server stops. Line 4: This also stands elsewhere, and would not change there. Change it there: disk[key].value = 1.
        a record as a client response
            A server stops. Line 2: A reader got a whole record. Reply with its value: reply(copy.value).
        a record as a number
            A server stops. Line 2: Nobody can calculate with a record and a number.
        Python
            Line 1: Put what the function does between { and }.
        a top-level variable
            Line 1: Only functions stand out here. What a server keeps goes into disk or memory: memory.count = 1.
        a template
            Line 2: Put texts between " and ", and join them with +: "key " + number.
        a fractional number
            Line 2: Numbers are whole here. Write milliseconds, not parts of a second.
        an empty script
            The servers do nothing yet. Begin with: function read(key) { reply(disk[key]) }
        no handler
            The servers do nothing yet. Begin with: function read(key) { reply(disk[key]) }
    "#]].assert_eq(&report);
}

#[test]
fn python_keywords_are_accepted() {
    let source =
        "def read(key) {\n  if not disk[key] and True { return reply(None) }  # nothing yet\n  reply(disk[key])\n}";
    let servers = CHALLENGES[0].servers(source).expect("the script compiles");
    assert_eq!(CHALLENGES[0].play(&servers, "0 read c0 r0 x").expect("a step").trouble, None);
}
