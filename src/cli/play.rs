//! `faultline play` and `faultline hunt`: running a user's server program, and searching it for a counterexample.

use std::fmt::Write;
use std::rc::Rc;
use std::time::Duration;

use faultline_model::analysis::checks::{Property, one_leader};
use faultline_model::job;
use faultline_model::sim::run_file::{RecordedRun, RunFileError};
use faultline_model::sim::scenario::write_steps;
use faultline_model::sim::trace::Recording;
use faultline_model::sim::world::Setup;
use faultline_platform::query::{self, QUERY_MAX};
use faultline_platform::route::{CLI_RUN, Route};
use faultline_quickjs::with_watchdog;
use faultline_script::challenges::{CHALLENGES, Challenge, Failure, Scenario, by_name};
use faultline_script::javascript::JsCluster;
use faultline_script::search::{CounterexampleSearch, SearchMethod, SearchResult};

use super::serve::StartPage;

/// How long one handler call may take before there is no verdict. A valid call takes a few milliseconds at most.
const CALL_TIME_MAX: Duration = Duration::from_secs(2);

/// A file's program, and the challenge to run it in.
pub struct Script {
    source: String,
    challenge: &'static Challenge,
}

impl Script {
    /// Reads a file in UTF-8, or in UTF-16 with a byte order mark.
    pub fn read(file: &str, challenge: &str) -> Result<Script, String> {
        let bytes = std::fs::read(file).map_err(|error| format!("cannot read {file}: {error}"))?;
        let source = faultline_platform::decode_file(&bytes);
        let source = source.map_err(|_| format!("{file} is not text in UTF-8; save it in that encoding"))?;
        Script::new(source.into_owned(), challenge)
    }

    fn new(source: String, name: &str) -> Result<Script, String> {
        let challenge = by_name(name).ok_or_else(|| {
            let names: Vec<&str> = CHALLENGES.iter().map(|challenge| challenge.name).collect();
            format!("unknown challenge `{name}`; the challenges are {}", names.join(", "))
        })?;
        Ok(Script { source, challenge })
    }

    /// Compiles the program and passes it to `job`.
    fn with_cluster<T: Send + 'static>(
        &self,
        job: impl FnOnce(JsCluster) -> Result<T, String> + Send + 'static,
    ) -> Result<T, String> {
        let source = self.source.clone();
        let challenge = self.challenge;
        let result = with_watchdog(CALL_TIME_MAX, move |engine| {
            job(JsCluster::new(&source, challenge, Rc::new(engine)).map_err(|error| error.to_string())?)
        });
        result
            .ok_or("no verdict: a handler is stuck in a built-in function. Does it work on a huge array or string?")?
    }

    /// Returns the page that shows the file, which may also be a recorded run. `file` is its name in error messages.
    pub fn start_page(self, file: &str) -> Result<StartPage, String> {
        let [key, name] = CLI_RUN;
        match RecordedRun::from_text(&self.source) {
            Ok(_) => {
                let path = Route::Play.path();
                let run_file = (format!("{path}{name}"), self.source.into_bytes());
                return Ok(StartPage { url: format!("{path}?{key}=1"), extra_file: Some(run_file) });
            }
            Err(RunFileError::OtherFormat) => {}
            Err(error) => return Err(format!("cannot play {file}: {error}.")),
        }
        if let Err(error) = self.with_cluster(|_| Ok(())) {
            return Err(format!("{file} is neither a run recorded by `faultline-model` nor a server script. {error}"));
        }
        let query = query::write(&[("c", self.challenge.name.to_owned()), ("p", self.source)]);
        if query.len() > QUERY_MAX {
            return Err(format!(
                "{file} is too long for a link. Run `faultline`, and paste it into Write it yourself."
            ));
        }
        Ok(StartPage { url: format!("{}?{query}", Route::ProtocolEditor.path()), extra_file: None })
    }

    /// Runs the program through `steps`, and returns the trace followed by a verdict for each guarantee.
    pub fn run(self, steps: String, seed: u32) -> Result<String, String> {
        let challenge = self.challenge;
        self.with_cluster(move |servers| report(challenge, &servers, &steps, seed))
    }

    /// Searches for a run in which the program fails. Returns whether it passed, and a description of the result.
    pub fn search(self) -> Result<(bool, String), String> {
        let challenge = self.challenge;
        self.with_cluster(|servers| {
            let result = job::run(CounterexampleSearch::new(challenge, servers));
            Ok((result.found.is_none(), describe(result)))
        })
    }
}

fn describe(SearchResult { found, n_runs }: SearchResult) -> String {
    let Some(found) = found else { return format!("No run out of {n_runs} breaks it. A longer one still might.") };
    let method = match found.method {
        SearchMethod::Shortest => "the fault-free run",
        SearchMethod::Random => "found by random search",
        SearchMethod::Prepared => "one of the challenge's prepared runs",
    };
    let Scenario { steps, seed } = found.scenario;
    let seed = if seed > 0 { format!("seed {seed}; ") } else { String::new() };
    format!("{}\n{} ({seed}{method}; {n_runs} runs tried)", found.failure, write_steps(&steps))
}

fn report(challenge: &Challenge, servers: &JsCluster, steps: &str, seed: u32) -> Result<String, String> {
    let steps = Setup::from_steps(servers, steps).map_err(|error| error.to_string())?.steps;
    let scenario = Scenario { steps, seed: seed.into() };
    let checked = challenge.run_scenario(servers, &scenario);
    let run = &checked.run;
    let mut text = checked.run.trace.story();
    if let Some(failure @ (Failure::Program(_) | Failure::Storm)) = &checked.failure {
        return Ok(format!("{text}\nThe run was cut short, so there are no verdicts. {failure}"));
    }
    for verdict in run.check(servers).iter().chain([&one_leader::check(&run.trace)]) {
        let property = verdict.property;
        // The model checks these two on stored data. The judge uses the final reads instead.
        let needs_final_reads = matches!(property, Property::NoAckedWriteLost | Property::Converged);
        let is_judged = property == challenge.guarantee || needs_final_reads && challenge.supports_guarantee(property);
        let _ = match is_judged.then(|| challenge.with_guarantee(property).run_scenario(servers, &scenario).failure) {
            Some(Some(failure)) => write!(text, "\n{property}: broken, {failure}"),
            Some(None) => write!(text, "\n{property}: kept"),
            None if challenge.supports_guarantee(Property::NoStaleRead) => {
                write!(text, "\n{}", verdict.sentence(&run.trace.operations))
            }
            None => Ok(()),
        };
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    const FIRST: &str = "tell-the-others";

    fn script(source: &str, challenge: &str) -> Script {
        Script::new(source.to_owned(), challenge).expect("a challenge")
    }

    #[test]
    fn a_program_can_be_run_and_searched() {
        let starter = || script(CHALLENGES[0].starter, FIRST);
        let text = starter().run("0 write c0 r0 x=1;9 read c1 r1 x".to_owned(), 0).expect("it runs");
        assert!(text.contains("c1 read x: 1") && text.contains("\nno stale read: kept"), "{text}");
        assert!(text.contains("\nno acknowledged write is lost: kept"), "{text}");

        let (has_passed, text) = starter().search().expect("it runs");
        assert!(!has_passed && text.starts_with("x is 1 at r0, and nothing at r1\n1 partition"), "{text}");
    }

    #[test]
    fn a_program_that_throws_in_javascript_fails() {
        let (_, source) = include_str!("../../tests/saved/program-1.txt").split_once('\n').expect("a header");
        let (has_passed, text) = script(source, "wait-for-two").search().expect("it runs");
        assert!(!has_passed && text.contains("cannot read property 'version' of undefined"), "{text}");
    }

    #[test]
    fn a_program_that_never_answers_or_never_ends_fails() {
        for source in ["function read() {}", "async function read() { for (;;); }"] {
            assert_eq!(script(source, FIRST).search().map(|(has_passed, _)| has_passed), Ok(false), "{source}");
        }
        let storm = "function read(k) { send(others, k) }\nfunction message(m) { send(others, m) }";
        let text = script(storm, FIRST).run("0 read c0 r0 x".to_owned(), 0).expect("it runs");
        assert!(text.contains("cut short") && !text.contains(": kept"));
    }

    #[test]
    fn runs_and_programs_open_on_their_own_pages() {
        let page = |text: &str| script(text, "back-in-time").start_page("a.pdf");
        let run = RecordedRun::empty(3, 1).to_text();
        let start = page(&run).expect("a run");
        assert_eq!(start.url, "play/?given=1");
        assert_eq!(start.extra_file, Some(("play/given.run".into(), run.into_bytes())));
        let url = page(CHALLENGES[3].starter).expect("a program").url;
        assert!(url.starts_with("write/?c=back-in-time&p=const"), "{url}");
        let error = |text: &str| page(text).err().expect("neither");
        assert!(error("faultline-run 9").contains("use a newer Faultline"));
        assert!(error("%PDF").starts_with("a.pdf is neither a run recorded"));
    }

    #[test]
    fn invalid_input_is_explained() {
        let error = script("function read(key) {\r\n  reply(‘a’)\r\n}", FIRST).search().expect_err("a syntax error");
        assert!(error.starts_with("Line 2: ‘ in column 9 is a curly quote"), "{error}");
        assert!(Script::new(String::new(), "nothing").err().expect("no such challenge").contains(FIRST));
    }
}
