//! UI strings of the protocol editor.

use faultline_platform::format::format_thousands;
use faultline_script::search::{SearchMethod, SearchResult};
use faultline_viz::captions::with_display_names;

pub const CHALLENGES: &str = "Challenges";
pub const SOLVED: &str = "solved";
pub const STARTED: &str = "started";
pub const PROGRAM: &str = "Program";
pub const KEYS: &str = "Tab indents. To leave the editor, press Escape and then Tab.";
pub const RUN_VIEW: &str = "The run";
pub const CLUSTER: &str = "The servers that run your program";
pub const HISTORY: &str = "History of requests and faults";
pub const FAULTS: &str = "Faults";
pub const SHOW_MOMENT: &str = "Show this moment.";
pub const NARRATION: &str = "The run, step by step";
pub const CONSOLE: &str = "Console";
pub const RESULTS: &str = "Results";
pub const SEARCH: &str = "Find a run that breaks this";
pub const SEARCHING: &str = "Searching for a counterexample …";
pub const STOP: &str = "Stop";
pub const HINT: &str = "Hint";
pub const SOLUTION: &str = "Show a solution";
pub const RUN_SOLUTION: &str = "Run it";
pub const RESTORE: &str = "Restore my previous program";
pub const RESET_PROGRAM: &str = "Start again";
pub const RESET_SCENARIO: &str = "Remove all faults";
pub const REFERENCE: &str = "Server API and rules";
pub const NEEDED: &str = "Useful in this challenge";
pub const SERVER_STATE: &str = "Each server's disk and memory";
pub const COPY: &str = "Copy link";
pub const COPIED: &str = "Link copied. It contains your program and this run.";
pub const NOT_COPIED: &str = "The browser did not allow copying. Copy the address of this page instead.";
pub const TOO_LONG: &str = "This program is too long for a link. Shorten it, or copy its text instead.";
pub const NOT_SAVED: &str = "This page cannot use the browser’s storage, and the program is too long for the page’s link. Copy its text before you reload or leave.";
pub const NO_WORKER: &str = "The JavaScript engine could not be loaded. Check your connection, and reload the page.";
pub const NO_EDITOR: &str = "The editor could not be loaded. Check your connection, and reload the page.";

pub const FROM_LINK: &str =
    "This program came from a link. Your changes to it are saved under “Other versions”, so your own program is safe.";
pub const OPEN_OWN: &str = "Open my program";
pub const ADOPT: &str = "Save this one instead";
pub const STORAGE_FULL: &str =
    "The browser’s storage is full. Copy the program’s text before you leave, or free some space.";
pub const OTHER_TAB: &str = "This program was changed in another tab";
pub const ADOPTED: &str = "The editor now shows the latest version.";
pub const KEPT: &str = "Nothing is lost: that tab’s program is under “Other versions”, below the editor.";
pub const VERSIONS: &str = "Other versions";
pub const VERSIONS_HINT: &str = "These are your older programs, or came from another tab, a link or a backup. If you open one, it swaps with your current program, so nothing is lost.";
pub const OPEN_VERSION: &str = "Open this version";
pub const DELETE_VERSION: &str = "Delete this version";
pub const NEEDS_REWRITE: &str = "This program is in Faultline’s old language, and must be rewritten in JavaScript before it \
                                 can run. For example, a missing value is not 0: write disk[key]?.version ?? 0.";
pub const REWRITTEN: &str = "I have rewritten it";

pub const WRITE: &str = "Write a new value";
pub const READ: &str = "Read";
pub const LIKE: &str = "Like";

/// The first and last checks. The challenge's own requirements come between them.
pub const ANSWERS: &str = "The example run, which has no faults, passes.";
pub const IN_THIS_RUN: &str = "(In this run only.)";
pub const SEARCHED: &str = "The search finds no run that breaks the program.";

/// The homework form.
pub const HOMEWORK: &str = "Set it as homework";
pub const HOMEWORK_LEAD: &str =
    "Adapt the task, and give students the link or embed it in a course page. Both contain the whole task.";
pub const PACKAGES: &str = "Download the unchanged challenge as a course package that reports a score:";
pub const WITH_PROGRAM: &str = "Students start from the program in the editor";
pub const WITH_RUN: &str = "Their program must also pass the run on display";

/// Prompts for the next step.
pub const BEGIN: &str = "Every server runs this program. Press the button to search for faults that break it.";
pub const FIX: &str = "Change the program so that this cannot happen. It runs again as you type.";
pub const FIX_ERROR: &str = "Fix the error. The program runs again as you type.";
pub const FAILING_RUN: &str = "The failing run";
pub const RUN_GOES_ON: &str = "The history table shows the rest.";
pub const WATCH: &str = "Watch it happen";
pub const FIXED: &str = "The program passes this run. Press the button to search for another.";
pub const HAND_IN: &str = "To hand in your program, copy the link.";

/// Returns a check's status for screen readers.
pub fn check_status(is_ok: Option<bool>) -> &'static str {
    match is_ok {
        Some(true) => "Passed:",
        Some(false) => "Failed:",
        None => "Not checked yet:",
    }
}

/// Formats a violation (`line` 0) or a runtime error, using the servers' display names.
pub fn failure_message(line: u16, text: &str) -> String {
    let end = if text.ends_with(['.', '?', '!']) { "" } else { "." };
    match line {
        0 => format!("{}{end}", with_display_names(text)),
        line => format!("A server stopped at line {line}. {text}{end}"),
    }
}

/// Describes the result of a counterexample search, without the failure itself.
pub fn search_result(SearchResult { found, n_runs }: &SearchResult) -> String {
    match found.as_ref().map(|counterexample| counterexample.method) {
        Some(SearchMethod::Shortest) => "The program fails even without faults.".to_owned(),
        Some(SearchMethod::Random) => "Random testing found a counterexample.".to_owned(),
        Some(SearchMethod::Prepared) => "The search found a counterexample.".to_owned(),
        None => {
            let runs = format_thousands((*n_runs).into());
            format!("Your program passed {runs} runs. This is not a proof: another run may still break it.")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn violations_use_display_names_and_errors_keep_the_users_names() {
        assert_eq!(failure_message(0, "x is 1 at r0, and nothing at r1"), "x is 1 at A, and nothing at B.");
        assert_eq!(failure_message(3, "r0 is not defined."), "A server stopped at line 3. r0 is not defined.");
    }
}
