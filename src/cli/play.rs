//! `faultline play` runs a program that somebody has written, or opens it or a recorded run in the browser, and
//! `faultline hunt` looks for the run that breaks it.

use std::fmt::Write as _;
use std::fs;
use std::io::{self, Write as _};

use faultline::platform::query;
use faultline::platform::route::{CLI_RUN, Route};
use faultline_model::checks::one_leader;
use faultline_model::job;
use faultline_model::run_file::{RecordedRun, RunFileError};
use faultline_model::scenario::write_steps;
use faultline_model::trace::Recording;
use faultline_script::ScriptedCluster;
use faultline_script::challenges::{CHALLENGES, by_name};
use faultline_script::search::{CounterexampleSearch, SearchMethod};

use super::serve::Page;

/// The challenge in which everybody may write anywhere.
const FREE: &str = "back-in-time";

fn read(file: &str) -> Result<String, String> {
    fs::read_to_string(file).map_err(|error| format!("{file}: {error}"))
}

/// The page that shows what is in a file: a run, or else a program.
pub fn page(file: &str) -> Result<Page, String> {
    page_of(file, read(file)?)
}

fn page_of(file: &str, text: String) -> Result<Page, String> {
    let [key, name] = CLI_RUN;
    match RecordedRun::from_text(&text) {
        Ok(_) => {
            let path = Route::Play.path();
            let given = (format!("{path}{name}"), text.into_bytes());
            return Ok(Page { address: format!("{path}?{key}=1"), file: Some(given) });
        }
        Err(RunFileError::OtherFormat) => {}
        Err(why) => return Err(format!("{file} cannot be played: {why}.")),
    }
    let challenge = by_name(FREE).unwrap_or(&CHALLENGES[0]);
    if let Err(fault) = challenge.servers(&text) {
        return Err(format!(
            "{file} is neither a run that `faultline-model` recorded nor a program for servers. {fault}"
        ));
    }
    let query = query::write(&[("c", challenge.name.to_owned()), ("p", text)]);
    Ok(Page { address: format!("{}?{query}", Route::ProtocolEditor.path()), file: None })
}

fn print(text: &str) {
    // Whoever reads it may have seen enough: `faultline play … | head`.
    let _ = writeln!(io::stdout(), "{text}");
}

/// What happens in a run, and which promises it keeps.
pub fn play(file: &str, steps: &str) -> Result<(), String> {
    print(&played(&read(file)?, steps)?);
    Ok(())
}

fn played(program: &str, steps: &str) -> Result<String, String> {
    let challenge = by_name(FREE).unwrap_or(&CHALLENGES[0]);
    let servers: ScriptedCluster = challenge.servers(program).map_err(|fault| fault.to_string())?;
    let run = challenge.play(&servers, steps).map_err(|error| error.to_string())?.run;
    let mut text = run.trace.story();
    for verdict in run.check(&servers).iter().chain([&one_leader::check(&run.trace)]) {
        let _ = write!(text, "\n{}", verdict.sentence(&run.trace.operations));
    }
    Ok(text)
}

/// The run that breaks the promise of a challenge.
pub fn hunt(file: &str, challenge: &str) -> Result<(), String> {
    print(&hunted(&read(file)?, challenge)?);
    Ok(())
}

fn hunted(program: &str, name: &str) -> Result<String, String> {
    let challenge = by_name(name).ok_or_else(|| {
        let names: Vec<&str> = CHALLENGES.iter().map(|challenge| challenge.name).collect();
        format!("there is no challenge `{name}`; there are {}", names.join(", "))
    })?;
    let servers = challenge.servers(program).map_err(|fault| fault.to_string())?;
    let hunted = job::run(CounterexampleSearch::new(challenge, servers));
    let Some(find) = hunted.found else {
        return Ok(format!("No run out of {} breaks it. A longer one still might.", hunted.n_runs));
    };
    let how = match find.how {
        SearchMethod::Shortest => "the shortest run that breaks it",
        SearchMethod::ByLuck => "found by luck, and made shorter",
        SearchMethod::Prepared => "prepared for the first program of the challenge",
    };
    Ok(format!("{}\n{} ({how}; {} runs tried)", find.trouble, write_steps(&find.scenario.steps), hunted.n_runs))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_is_played_and_hunted() {
        let first = &CHALLENGES[0];
        let text = played(first.starter, "0 write c0 r0 x=1;9 read c1 r1 x").expect("it runs");
        assert!(text.contains("c1 read x: 1") && text.contains("\nno stale read: kept"), "{text}");
        let text = hunted(first.starter, first.name).expect("it runs");
        assert!(text.contains("the shortest run that breaks it"), "{text}");
    }

    #[test]
    fn a_run_or_a_program_is_opened_on_the_page_that_shows_it() {
        let run = RecordedRun::empty(3, 1).to_text();
        let page = page_of("my.run", run.clone()).expect("a run");
        assert_eq!(
            (page.address.as_str(), page.file),
            ("play/?given=1", Some(("play/given.run".into(), run.into_bytes())))
        );
        let page = page_of("my.js", CHALLENGES[0].starter.to_owned()).expect("a program");
        assert!(page.address.starts_with("write/?c=back-in-time&p=function"), "{}", page.address);
        let error_of = |text: &str| page_of("it", text.to_owned()).err().expect("neither");
        assert!(error_of("faultline-run 9").contains("use a newer Faultline"));
        assert!(error_of("%PDF").starts_with("it is neither a run that"));
    }

    #[test]
    fn what_cannot_be_played_is_named() {
        assert_eq!(
            played("function read(", "").expect_err("no program"),
            "Line 1: This ( is never closed. Put a ) where it ends."
        );
        assert!(hunted("", "nothing").expect_err("no challenge").contains("tell-the-others"));
    }
}
