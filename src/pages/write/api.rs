//! The reference of the server API, for the page and for the editor's completions.

/// A signature and its description.
pub type Entry = (&'static str, &'static str);

/// The sections of the reference, each with its heading.
pub const SECTIONS: [(&str, &[Entry]); 5] = [
    (
        "Handlers that you define",
        &[
            ("write(key, value)", "Called when a client writes a value. Any reply acknowledges the write."),
            ("read(key)", "Called when a client reads. Reply with the value, or with undefined if there is none."),
            ("increment(key, by)", "Called when a client adds to a counter. Any reply acknowledges the increment."),
            ("message(m, from)", "Called when the message m arrives from the server named from."),
            ("start()", "Called when the server starts, and again after each crash."),
            ("stand()", "Called when the server should start an election at once."),
        ],
    ),
    (
        "Messages",
        &[
            (
                "reply(value)",
                "Answers the client or server whose request is being handled, also after await or in a callback of ask \
                 or a timer. Every reply counts as a yes, even false. To refuse, do not reply.",
            ),
            (
                "replyLater()",
                "Returns a function that answers the current request. Store it to reply from another handler.",
            ),
            ("send(to, message)", "Sends a message to one server or an array of servers, without waiting for a reply."),
            (
                "ask(to, message, count)",
                "Sends a message, and returns a promise of the first count replies: const [a, b] = await ask(all, m, 2). \
                 Without count it waits for all of them. It neither retries nor times out. A callback may follow count.",
            ),
        ],
    ),
    (
        "State",
        &[
            ("disk", "An object that survives a crash: disk[key] = value. It starts empty."),
            ("memory", "An object that a crash empties. Your top-level variables and timers are lost in a crash too."),
            ("me", "This server's name, such as \"A\"."),
            ("others", "An array of the other servers' names."),
            ("all", "An array of all servers' names. A message to this server arrives at once."),
            ("majority", "The smallest number of servers that is more than half."),
            ("request", "The id of the current client request, as a string. A duplicate has the same id."),
        ],
    ),
    (
        "Time",
        &[
            ("setTimeout(callback, ms)", "Calls the function after ms milliseconds. Returns the timer's id."),
            ("setInterval(callback, ms)", "Calls the function every ms milliseconds. Returns the timer's id."),
            ("clearTimeout(id)", "Cancels a timer."),
            ("clearInterval(id)", "Cancels a repeating timer."),
            ("after(ms)", "Returns a promise that resolves after ms milliseconds. A callback may follow ms."),
            ("now", "This server's clock in milliseconds, like Date.now(). The servers' clocks may disagree."),
        ],
    ),
    (
        "Leaders and logging",
        &[
            ("lead(term)", "Announces that this server has become the leader for a term."),
            ("follow()", "Announces that this server is no longer the leader."),
            ("console.log(…)", "Adds a line to the console below the picture."),
        ],
    ),
];

/// The rules of the simulation and of the judge.
pub const RULES: [&str; 4] = [
    "Every server runs its own copy of your program, as strict-mode JavaScript. Math.random and Date are simulated, so \
     a run always repeats. Built-in objects are frozen, and there is no import, fetch or DOM.",
    "Messages and the disk hold data: JSON values, undefined, Map and Set, but no functions or class methods.",
    "A message takes 1 to 10 ms, and can be lost, delayed or reordered. A client times out after 50 ms.",
    "Your program is judged only by what clients observe. Each run ends with the network repaired and with final reads, \
     except in challenges 7 and 8. The servers get three seconds to agree. A read of a value that nobody wrote always fails.",
];

pub fn entries() -> impl Iterator<Item = &'static Entry> {
    SECTIONS.iter().flat_map(|(_, entries)| *entries)
}

/// Returns the name that a signature starts with.
pub fn name(signature: &str) -> &str {
    signature.split('(').next().unwrap_or(signature)
}

/// Returns a line for each entry, with its signature and description separated by a tab.
pub fn completions() -> String {
    entries().map(|(signature, description)| format!("{signature}\t{description}")).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use faultline_script::challenges::CHALLENGES;

    use super::super::run::record_natively;
    use super::*;

    #[test]
    fn every_documented_global_exists_and_every_suggested_one_is_documented() {
        let globals: Vec<&str> = entries().skip(SECTIONS[0].1.len()).map(|(signature, _)| name(signature)).collect();
        let program = format!("function start() {{ [{}] }}", globals.join(", "));
        let transcript = record_natively(&CHALLENGES[0], &program, &CHALLENGES[0].happy_path()).expect("it compiles");
        assert!(!transcript.is_aborted, "{:?}", transcript.failure);
        for feature in CHALLENGES.iter().flat_map(|challenge| challenge.features) {
            assert!(entries().any(|(signature, _)| name(signature) == *feature), "{feature}");
        }
    }
}
