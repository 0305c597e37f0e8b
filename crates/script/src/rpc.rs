//! The text protocol between the page and the script worker, which is a separate wasm module.
//!
//! A search takes seconds, so its first response only reports progress. [`ScriptService::poll`] advances it and returns
//! the next response.

use std::fmt::Write;

use faultline_model::job::Job;
use faultline_model::scenario::{Step, parse_steps, write_steps};

use crate::challenges::{Challenge, PROMISES, Scenario, Trouble, named};
use crate::error::Fault;
use crate::search::{Find, How, Hunt, Hunted};
use crate::transcript::Transcript;

/// A request about a script.
#[derive(Clone, Debug, PartialEq)]
pub enum Question {
    /// Runs a scenario.
    Play(Scenario),
    /// Searches for a counterexample, trying these steps first if there are any.
    Hunt(Vec<Step>),
}

/// A response to a [`Request`].
#[derive(Clone, Debug, PartialEq)]
pub enum Answer {
    /// The script does not compile.
    Fault(Fault),
    Run(Box<Transcript>),
    /// The search is still running. Progress is in thousandths.
    Underway(u16),
    Hunted(Hunted),
}

/// Serves requests and holds the running search. Requests to run a scenario do not interrupt it.
#[derive(Default)]
pub struct Workshop {
    hunt: Option<Hunt>,
}

/// The amount of search between two responses, in [`Job`] units.
const UNITS: u32 = 600;

impl Workshop {
    /// Handles a request about a script under a challenge's rules.
    pub fn ask(&mut self, challenge: &Challenge, program: &str, question: &Question) -> Answer {
        let servers = match challenge.servers(program) {
            Ok(servers) => servers,
            Err(fault) => return Answer::Fault(fault),
        };
        match question {
            Question::Play(scenario) => Answer::Run(Transcript::of(challenge, &servers, scenario).into()),
            Question::Hunt(first) => {
                self.hunt = Some(Hunt::new(challenge, servers).beginning_with(first.clone()));
                Answer::Underway(0)
            }
        }
    }

    /// Advances the running search.
    pub fn go_on(&mut self) -> Answer {
        let Some(hunt) = &mut self.hunt else { return Answer::Underway(0) };
        match hunt.advance(UNITS) {
            Some(hunted) => {
                self.hunt = None;
                Answer::Hunted(hunted)
            }
            None => Answer::Underway(hunt.done_permille()),
        }
    }

    /// Like [`handle`](Self::handle), with the request and response as text.
    pub fn ask_text(&mut self, text: &str) -> String {
        match read(text) {
            Some((challenge, program, question)) => self.ask(&challenge, program, &question).to_text(),
            None => Answer::Fault(Fault::new(0, "This question was not understood.")).to_text(),
        }
    }
}

/// Encodes a request as three parts on separate lines: the challenge and guarantee names, the command, and the script.
pub fn write(challenge: &Challenge, program: &str, question: &Question) -> String {
    let question = match question {
        Question::Play(Scenario { steps, seed }) => format!("play {seed} {}", write_steps(steps)),
        Question::Hunt(first) => format!("hunt {}", write_steps(first)),
    };
    let promise = PROMISES.iter().find(|(_, promise, _)| *promise == challenge.promise).map_or("", |(word, ..)| word);
    format!("{} {promise}\n{question}\n{program}", challenge.name)
}

fn read(text: &str) -> Option<(Challenge, &str, Question)> {
    let mut parts = text.splitn(3, '\n');
    let (name, promise) = parts.next()?.split_once(' ')?;
    let (_, promise, _) = PROMISES.iter().find(|(word, ..)| *word == promise)?;
    let (challenge, question, program) = (named(name)?.promising(*promise), parts.next()?, parts.next()?);
    let question = match question.strip_prefix("play ") {
        Some(scenario) => {
            let (seed, steps) = scenario.split_once(' ')?;
            Question::Play(Scenario { steps: parse_steps(steps).0, seed: seed.parse().ok()? })
        }
        None => Question::Hunt(parse_steps(question.strip_prefix("hunt ")?).0),
    };
    Some((challenge, program, question))
}

/// The prefix of a progress response.
pub const UNDERWAY: &str = "underway ";

impl Answer {
    /// Encodes the response.
    pub fn to_text(&self) -> String {
        match self {
            Answer::Fault(Fault { line, text }) => format!("fault {line} {text}"),
            Answer::Run(transcript) => transcript.to_text(),
            Answer::Underway(permille) => format!("{UNDERWAY}{permille}"),
            Answer::Hunted(Hunted { found, n_runs, n_steps }) => {
                let mut text = format!("hunted {n_runs} {n_steps}");
                if let Some(Find { scenario: Scenario { steps, seed }, trouble, how }) = found {
                    let (line, trouble) = match trouble {
                        Trouble::Program(fault) => (fault.line, fault.text.clone()),
                        Trouble::Storm => (0, String::new()),
                        Trouble::Broken(sentence) => (0, sentence.clone()),
                    };
                    let _ = write!(text, " {} {seed}\n{}\n{line} {trouble}", *how as u8, write_steps(steps));
                }
                text
            }
        }
    }

    /// Decodes a response. Returns `None` if it is malformed.
    pub fn from_text(text: &str) -> Option<Answer> {
        if let Some(permille) = text.strip_prefix(UNDERWAY) {
            return Some(Answer::Underway(permille.parse().ok()?));
        }
        if let Some(fault) = text.strip_prefix("fault ") {
            let (line, text) = fault.split_once(' ')?;
            return Some(Answer::Fault(Fault::new(line.parse().ok()?, text)));
        }
        let Some(hunted) = text.strip_prefix("hunted ") else {
            return Some(Answer::Run(Transcript::from_text(text)?.into()));
        };
        let mut lines = hunted.lines();
        let mut words = lines.next()?.split(' ');
        let (n_runs, n_steps) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
        let Some(how) = words.next() else { return Some(Answer::Hunted(Hunted { found: None, n_runs, n_steps })) };
        let how = [How::Shortest, How::ByLuck, How::Prepared].into_iter().find(|it| (*it as u8).to_string() == how)?;
        let seed = words.next()?.parse().ok()?;
        let steps = parse_steps(lines.next()?).0;
        let (line, trouble) = lines.next()?.split_once(' ')?;
        let trouble = match (line.parse().ok()?, trouble) {
            (0, "") => Trouble::Storm,
            (0, sentence) => Trouble::Broken(sentence.into()),
            (line, text) => Trouble::Program(Fault::new(line, text)),
        };
        let found = Some(Find { scenario: Scenario { steps, seed }, trouble, how });
        Some(Answer::Hunted(Hunted { found, n_runs, n_steps }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::challenges::LADDER;

    #[test]
    fn questions_and_answers_are_the_same_after_they_were_text() {
        let mut workshop = Workshop::default();
        let first = &LADDER[0];
        let play = Question::Play(Scenario { steps: parse_steps(first.breaks()).0, seed: 3 });
        let prepared = Question::Hunt(parse_steps(first.breaks()).0);
        for question in [play, Question::Hunt(Vec::new()), prepared] {
            let text = write(first, first.starter, &question);
            let (challenge, program, read) = read(&text).expect("a question");
            assert_eq!((challenge.name, program, &read), (first.name, first.starter, &question));
            let mut answer = workshop.ask(&challenge, program, &question);
            loop {
                assert_eq!(Answer::from_text(&answer.to_text()).as_ref(), Some(&answer));
                if !matches!(answer, Answer::Underway(_)) {
                    break;
                }
                answer = workshop.go_on();
            }
            assert!(
                matches!(answer, Answer::Run(_)) || matches!(answer, Answer::Hunted(Hunted { found: Some(_), .. }))
            );
        }
        let fault = workshop.ask(first, "function read(", &Question::Hunt(Vec::new()));
        assert_eq!(Answer::from_text(&fault.to_text()), Some(fault));
    }
}
