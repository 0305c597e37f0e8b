//! The text protocol between the page and the script worker, which is a separate wasm module.
//!
//! A search takes seconds, so its first response only reports progress. [`ScriptService::poll`] advances it and returns
//! the next response.

use std::fmt::Write;
use std::rc::Rc;

use faultline_model::job::Job;
use faultline_model::sim::scenario::{Step, parse_steps, write_steps};

use crate::challenges::{Challenge, Failure, GUARANTEES, Scenario, by_name};
use crate::error::ScriptError;
use crate::javascript::{Engine, JsCluster};
use crate::search::{Counterexample, CounterexampleSearch, SearchMethod, SearchResult, UNITS_PER_RUN};
use crate::transcript::Transcript;

/// A request about a script.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    /// Runs a scenario.
    Play(Scenario),
    /// Searches for a counterexample, trying these steps first if there are any.
    Search(Vec<Step>),
}

/// A response to a [`Request`].
#[derive(Clone, Debug, PartialEq)]
pub enum Response {
    /// The script does not compile.
    Error(ScriptError),
    Run(Box<Transcript>),
    /// The search is still running. Progress is in thousandths.
    Running(u16),
    SearchDone(SearchResult),
}

/// Serves requests and holds the running search. Requests to run a scenario do not interrupt it.
#[derive(Default)]
pub struct ScriptService {
    search: Option<CounterexampleSearch<JsCluster>>,
}

impl ScriptService {
    /// Handles a request about a script under a challenge's rules, on an unused engine.
    pub fn handle(
        &mut self,
        challenge: &Challenge,
        source: &str,
        request: &Request,
        engine: Rc<dyn Engine>,
    ) -> Response {
        let servers = match JsCluster::new(source, challenge, engine) {
            Ok(servers) => servers,
            Err(error) => return Response::Error(error),
        };
        match request {
            Request::Play(scenario) => Response::Run(Transcript::record(challenge, &servers, scenario).into()),
            Request::Search(first) => {
                self.search = Some(CounterexampleSearch::new(challenge, servers).with_initial_steps(first.clone()));
                Response::Running(0)
            }
        }
    }

    /// Advances the running search by one run.
    pub fn poll(&mut self) -> Response {
        let Some(search) = &mut self.search else { return Response::Running(0) };
        match search.advance(UNITS_PER_RUN) {
            Some(result) => {
                self.search = None;
                Response::SearchDone(result)
            }
            None => Response::Running(search.done_permille()),
        }
    }

    /// Like [`handle`](Self::handle), with the request and response as text.
    pub fn handle_text(&mut self, text: &str, engine: Rc<dyn Engine>) -> String {
        match decode_request(text) {
            Some((challenge, source, request)) => self.handle(&challenge, source, &request, engine).to_text(),
            None => Response::Error(ScriptError::new(0, "The request is malformed. Reload the page.")).to_text(),
        }
    }
}

/// Encodes a request as three parts on separate lines: the challenge and guarantee, the command, and the source.
pub fn encode_request(challenge: &Challenge, source: &str, request: &Request) -> String {
    let request = match request {
        Request::Play(Scenario { steps, seed }) => format!("play {seed} {}", write_steps(steps)),
        Request::Search(first) => format!("search {}", write_steps(first)),
    };
    let guarantee =
        GUARANTEES.iter().find(|(_, guarantee, _)| *guarantee == challenge.guarantee).map_or("", |(word, ..)| word);
    format!("{} {guarantee}\n{request}\n{source}", challenge.name)
}

fn decode_request(text: &str) -> Option<(Challenge, &str, Request)> {
    let mut parts = text.splitn(3, '\n');
    let (name, guarantee) = parts.next()?.split_once(' ')?;
    let (_, guarantee, _) = GUARANTEES.iter().find(|(word, ..)| *word == guarantee)?;
    let challenge = by_name(name)?.with_guarantee(*guarantee);
    let request = parts.next()?;
    let source = parts.next()?;
    let request = match request.strip_prefix("play ") {
        Some(scenario) => {
            let (seed, steps) = scenario.split_once(' ')?;
            Request::Play(Scenario { steps: parse_steps(steps).0, seed: seed.parse().ok()? })
        }
        None => Request::Search(parse_steps(request.strip_prefix("search ")?).0),
    };
    Some((challenge, source, request))
}

/// The prefix of a progress response.
const RUNNING_PREFIX: &str = "underway ";

impl Response {
    /// Encodes the response.
    pub fn to_text(&self) -> String {
        match self {
            Response::Error(ScriptError { line, text }) => format!("error {line} {text}"),
            Response::Run(transcript) => transcript.to_text(),
            Response::Running(permille) => format!("{RUNNING_PREFIX}{permille}"),
            Response::SearchDone(SearchResult { found, n_runs }) => {
                let mut text = format!("searched {n_runs}");
                if let Some(Counterexample { scenario: Scenario { steps, seed }, failure, method }) = found {
                    let failure = match failure {
                        Failure::Program(error) => format!("{} {}", error.line, error.text),
                        Failure::Storm => "storm ".to_owned(),
                        Failure::Violated(sentence) => format!("violation {sentence}"),
                    };
                    let _ = write!(text, " {} {seed}\n{}\n{failure}", *method as u8, write_steps(steps));
                }
                text
            }
        }
    }

    /// Decodes a response. Returns `None` if it is malformed.
    pub fn from_text(text: &str) -> Option<Response> {
        if let Some(permille) = text.strip_prefix(RUNNING_PREFIX) {
            return Some(Response::Running(permille.parse().ok()?));
        }
        if let Some(error) = text.strip_prefix("error ") {
            let (line, text) = error.split_once(' ')?;
            return Some(Response::Error(ScriptError::new(line.parse().ok()?, text)));
        }
        if let Some(result) = text.strip_prefix("searched ") {
            return Some(Response::SearchDone(decode_search_result(result)?));
        }
        Some(Response::Run(Transcript::from_text(text)?.into()))
    }
}

fn decode_search_result(text: &str) -> Option<SearchResult> {
    let mut lines = text.lines();
    let mut fields = lines.next()?.split(' ');
    let n_runs = fields.next()?.parse().ok()?;
    let Some(method) = fields.next() else {
        return Some(SearchResult { found: None, n_runs });
    };

    let method = decode_method(method)?;
    let seed = fields.next()?.parse().ok()?;
    let (steps, _) = parse_steps(lines.next()?);
    let failure = decode_failure(lines.next()?)?;
    let found = Counterexample { scenario: Scenario { steps, seed }, failure, method };
    Some(SearchResult { found: Some(found), n_runs })
}

fn decode_method(text: &str) -> Option<SearchMethod> {
    let methods = [SearchMethod::Shortest, SearchMethod::Random, SearchMethod::Prepared];
    methods.into_iter().find(|method| (*method as u8).to_string() == text)
}

fn decode_failure(text: &str) -> Option<Failure> {
    Some(match text.split_once(' ')? {
        ("storm", _) => Failure::Storm,
        ("violation", sentence) => Failure::Violated(sentence.into()),
        (line, text) => Failure::Program(ScriptError::new(line.parse().ok()?, text)),
    })
}
