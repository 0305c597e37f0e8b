//! UI strings of the protocol editor.

use faultline_script::challenges::Failure;
use faultline_script::search::{SearchMethod, SearchResult};

use crate::ui::format::format_thousands;
use crate::viz::captions::with_display_names;

pub const CHALLENGES: &str = "Challenges";
pub const SOLVED: &str = "solved";
pub const BEGUN: &str = "begun";
pub const PROGRAM: &str = "Program";
pub const KEYS: &str = "Tab indents. To leave the program with the keyboard, press Escape, then Tab.";
pub const RUN_VIEW: &str = "What happens";
pub const CLUSTER: &str = "The servers that run your program";
pub const HISTORY: &str = "What people got, in the order of time";
pub const FAULTS: &str = "Broke";
pub const SHOW_MOMENT: &str = "Show this moment.";
pub const NARRATION: &str = "What happened, step by step";
pub const RESULTS: &str = "How good is it?";
pub const SEARCH: &str = "Find a run that breaks this";
pub const SEARCHING: &str = "Trying runs …";
pub const STOP: &str = "Stop";
pub const HINT: &str = "Hint";
pub const SOLUTION: &str = "Show a solution";
pub const RUN_SOLUTION: &str = "Run it";
pub const RESTORE: &str = "Back to my program";
pub const RESET_PROGRAM: &str = "Start again";
pub const RESET_SCENARIO: &str = "Repair everything";
pub const HELP: &str = "All words of the language";
pub const NEEDED: &str = "Words that help here";
pub const SERVER_STATE: &str = "What each server keeps";
pub const COPY: &str = "Copy the link";
pub const COPIED: &str = "Link copied. It holds your program and this run.";
pub const NOT_COPIED: &str = "The browser did not allow copying. Copy the address of this page instead.";
pub const NO_WORKER: &str =
    "The servers could not be started here. Reload the page, or open it on the web if this is a saved copy.";

pub const WRITE: &str = "Write a new value";
pub const READ: &str = "Read";
pub const LIKE: &str = "Like";

/// Two of the three checks. The other is the challenge's own goal.
pub const ANSWERS: &str = "Everybody gets an answer when nothing breaks.";
pub const SEARCHED: &str = "No run that we try breaks it.";

/// The homework form.
pub const HOMEWORK: &str = "Set it as homework";
pub const HOMEWORK_LEAD: &str =
    "Change what you like, and give students the link or a page with the element. Both hold the whole task.";
pub const PACKAGES: &str = "The challenge as it is, as a course package that reports a score: ";
pub const WITH_PROGRAM: &str = "Students begin with the program that stands above now";
pub const WITH_RUN: &str = "Their program also has to withstand the run that is shown now";

/// Prompts for the next step.
pub const BEGIN: &str =
    "This program runs on three servers. It works as long as nothing breaks. Press the button to see what breaks it.";
pub const FIX: &str = "Now change the program so that this cannot happen. It runs again as you type.";
pub const WATCH: &str = "Watch it happen";
pub const FIXED: &str = "This run no longer breaks it. Does another one? Press the button again.";
pub const HAND_IN: &str = "To hand it in, copy the link: it holds your program.";

/// The handlers that a script can define, and when each is called.
pub const HANDLERS: [(&str, &str); 6] = [
    ("write(key, value)", "Somebody asks this server to save a value."),
    ("read(key)", "Somebody asks this server for a value."),
    ("increment(key, by)", "Somebody presses Like."),
    ("message(m, from)", "Another server has sent m."),
    ("start()", "The server starts, also after a crash."),
    ("stand()", "The server is to stand for election."),
];

/// The built-in functions and variables.
pub const BUILTINS: [(&str, &str); 10] = [
    ("reply(value)", "Answers the person or the server that asked, now or later."),
    ("send(others, what)", "Sends a message and expects nothing."),
    ("ask(all, what, 2, replies => …)", "Asks servers, and goes on once two of them have replied."),
    ("after(50, () => …)", "Goes on after 50 milliseconds."),
    ("lead(term), follow()", "Shows in the picture who leads."),
    ("disk.x", "What a server keeps. A crash leaves it."),
    ("memory.x", "The same, but a crash takes it."),
    ("me, others, all", "This server, the other ones, and all of them."),
    ("request", "The name of the request. It is the same if the request is sent twice."),
    ("nothing", "No value. It counts as 0, and is older than every version."),
];

pub const LANGUAGE: &str = "It is a small part of JavaScript. Semicolons may be left out.";

/// Returns a check's status for screen readers.
pub fn check_status(is_ok: Option<bool>) -> &'static str {
    match is_ok {
        Some(true) => "Holds:",
        Some(false) => "Broken:",
        None => "Not tried yet:",
    }
}

/// Formats a violation (`line` 0) or a runtime error, using the servers' display names.
pub fn failure_message(line: u16, text: &str) -> String {
    let text = with_display_names(text);
    let end = if text.ends_with(['.', '?', '!']) { "" } else { "." };
    match line {
        0 => format!("{text}{end}"),
        line => format!("A server has stopped at line {line}. {text}{end}"),
    }
}

/// Describes the result of a counterexample search.
pub fn search_result(SearchResult { found, n_runs, n_steps }: &SearchResult) -> String {
    let runs = format!("{} run{}", format_thousands((*n_runs).into()), if *n_runs == 1 { "" } else { "s" });
    let Some(counterexample) = found else {
        let all = match n_steps {
            0 => String::new(),
            n => format!(" Among them were all runs of up to {n} steps, with a late message or none."),
        };
        return format!("Your program held in {runs}.{all} This is no proof: a longer run may still break it.");
    };
    let failure = match &counterexample.trouble {
        Failure::Program(error) => failure_message(error.line, &error.text),
        Failure::Storm => Failure::Storm.to_string(),
        Failure::Broken(sentence) => failure_message(0, sentence),
    };
    let method = match counterexample.how {
        SearchMethod::Shortest => format!("This is the shortest run that breaks it. We tried {runs}."),
        SearchMethod::ByLuck => {
            format!("We tried {runs}, most of them at random, and made this one as short as we could.")
        }
        SearchMethod::Prepared => {
            format!(
                "We tried {runs}. This one was prepared for the program that you began with, and breaks yours, too."
            )
        }
    };
    format!("Broken: {failure} {method}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failures_use_display_names() {
        assert_eq!(failure_message(0, "x is 1 at r0, and nothing at r1"), "x is 1 at A, and nothing at B.");
        assert_eq!(
            failure_message(3, "Does the loop ever end?"),
            "A server has stopped at line 3. Does the loop ever end?"
        );
    }

    #[test]
    fn an_unsuccessful_search_states_its_limits() {
        let sentence = search_result(&SearchResult { found: None, n_runs: 2_345, n_steps: 3 });
        assert!(
            sentence.starts_with("Your program held in 2,345 runs. Among them were all runs of up to 3 steps"),
            "{sentence}"
        );
        assert!(sentence.ends_with("This is no proof: a longer run may still break it."), "{sentence}");
    }
}
