//! `faultline play` and `faultline hunt`: running a user's server script, and searching it for a counterexample.

use std::fmt::Write;

use faultline::platform::query;
use faultline::platform::route::{CLI_RUN, Route};
use faultline_model::checks::one_leader;
use faultline_model::job;
use faultline_model::run_file::{RecordedRun, RunFileError};
use faultline_model::scenario::write_steps;
use faultline_model::trace::Recording;
use faultline_script::challenges::{CHALLENGES, Challenge, by_name};
use faultline_script::search::{CounterexampleSearch, SearchMethod};

use super::serve::StartPage;

/// Returns the challenge used when none is named. It lets every client write to any server.
fn default_challenge() -> &'static Challenge {
    by_name("back-in-time").unwrap_or(&CHALLENGES[0])
}

/// Returns the page that shows `text`, which is a recorded run or a script. `file` is its name in error messages.
pub fn start_page(file: &str, text: String) -> Result<StartPage, String> {
    let [key, name] = CLI_RUN;
    match RecordedRun::from_text(&text) {
        Ok(_) => {
            let path = Route::Play.path();
            let run_file = (format!("{path}{name}"), text.into_bytes());
            return Ok(StartPage { url: format!("{path}?{key}=1"), extra_file: Some(run_file) });
        }
        Err(RunFileError::OtherFormat) => {}
        Err(error) => return Err(format!("cannot play {file}: {error}.")),
    }
    let challenge = default_challenge();
    if let Err(error) = challenge.servers(&text) {
        return Err(format!("{file} is neither a run recorded by `faultline-model` nor a server script. {error}"));
    }
    let query = query::write(&[("c", challenge.name.to_owned()), ("p", text)]);
    Ok(StartPage { url: format!("{}?{query}", Route::ProtocolEditor.path()), extra_file: None })
}

/// Runs a script through `steps`, and returns the trace followed by a verdict for each guarantee.
pub fn run(script: &str, steps: &str) -> Result<String, String> {
    let challenge = default_challenge();
    let cluster = challenge.servers(script).map_err(|error| error.to_string())?;
    let run = challenge.play(&cluster, steps).map_err(|error| error.to_string())?.run;
    let mut text = run.trace.story();
    for verdict in run.check(&cluster).iter().chain([&one_leader::check(&run.trace)]) {
        let _ = write!(text, "\n{}", verdict.sentence(&run.trace.operations));
    }
    Ok(text)
}

/// Searches for a run in which a script fails the named challenge, and describes the result.
pub fn search(script: &str, name: &str) -> Result<String, String> {
    let challenge = by_name(name).ok_or_else(|| {
        let names: Vec<&str> = CHALLENGES.iter().map(|challenge| challenge.name).collect();
        format!("unknown challenge `{name}`; the challenges are {}", names.join(", "))
    })?;
    let cluster = challenge.servers(script).map_err(|error| error.to_string())?;
    let result = job::run(CounterexampleSearch::new(challenge, cluster));
    let Some(found) = result.found else {
        return Ok(format!("No run out of {} breaks it. A longer one still might.", result.n_runs));
    };
    let method = match found.how {
        SearchMethod::Shortest => "the shortest run that breaks it",
        SearchMethod::ByLuck => "found by random search, then shrunk",
        SearchMethod::Prepared => "the known counterexample to the challenge's starter program",
    };
    Ok(format!("{}\n{} ({method}; {} runs tried)", found.trouble, write_steps(&found.scenario.steps), result.n_runs))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_can_be_run_and_searched() {
        let first = &CHALLENGES[0];
        let text = run(first.starter, "0 write c0 r0 x=1;9 read c1 r1 x").expect("it runs");
        assert!(text.contains("c1 read x: 1") && text.contains("\nno stale read: kept"), "{text}");
        let text = search(first.starter, first.name).expect("it runs");
        assert!(text.contains("the shortest run that breaks it"), "{text}");
    }

    #[test]
    fn runs_and_scripts_open_on_their_own_pages() {
        let run = RecordedRun::empty(3, 1).to_text();
        let page = start_page("my.run", run.clone()).expect("a run");
        assert_eq!(page.url, "play/?given=1");
        assert_eq!(page.extra_file, Some(("play/given.run".into(), run.into_bytes())));
        let page = start_page("my.js", CHALLENGES[0].starter.to_owned()).expect("a script");
        assert!(page.url.starts_with("write/?c=back-in-time&p=function"), "{}", page.url);
        let error = |text: &str| start_page("a.pdf", text.to_owned()).err().expect("neither");
        assert!(error("faultline-run 9").contains("use a newer Faultline"));
        assert!(error("%PDF").starts_with("a.pdf is neither a run recorded"));
    }

    #[test]
    fn invalid_input_is_explained() {
        assert_eq!(
            run("function read(", "").expect_err("a syntax error"),
            "Line 1: This ( is never closed. Put a ) where it ends."
        );
        assert!(search("", "nothing").expect_err("no such challenge").contains("tell-the-others"));
    }
}
