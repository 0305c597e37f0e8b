//! The protocol editor's query parameters: the challenge with any customisation by a teacher, the program if it differs
//! from the starter, and the scenario.
//!
//! ```text
//! c=wait-for-two                    the challenge
//!   &say=…&starter=…                a teacher's question and starter program
//!   &promise=one-copy&run=…         the guarantee to check, and a scenario that the program must pass
//! &p=function write…                the user's program
//! &seed=7&do=0 write c0 r0 x=1      the scenario being displayed
//! ```

use faultline_model::scenario::{Step, parse_steps, write_steps};
use faultline_script::challenges::{Challenge, LADDER, N_SERVERS, PROMISES, Scenario, named};
use faultline_script::parse::LENGTH_MAX;

use crate::platform::query::{self, Fields, Note, shortened};
use crate::platform::query_values::said_of;

const KEYS: [&str; 8] = ["c", "say", "starter", "promise", "run", "p", "seed", "do"];
/// The `<faultline-lab>` attribute that names the challenge, accepted as an alias of `c`.
const ELEMENT: &str = "write";
/// Maximum length of a teacher's question, in characters.
pub const QUESTION_MAX: usize = 600;

/// A challenge, optionally customised by a teacher.
#[derive(Debug, Clone, PartialEq)]
pub struct Task {
    /// The challenge, with the teacher's guarantee if one was chosen.
    pub challenge: Challenge,
    /// The teacher's wording of the question.
    pub question: Option<String>,
    /// The teacher's starter program.
    pub starter: Option<String>,
    /// The teacher's scenario, which the program must pass.
    pub run: Vec<Step>,
}

/// The task, the user's program and the scenario that it runs in.
#[derive(Debug, Clone, PartialEq)]
pub struct Draft {
    pub task: Task,
    pub program: String,
    pub scenario: Scenario,
}

impl Task {
    /// Creates an uncustomised task.
    pub fn of(challenge: &Challenge) -> Task {
        Task { challenge: *challenge, question: None, starter: None, run: Vec::new() }
    }

    /// Returns the teacher's question, or else the challenge's.
    pub fn question(&self) -> &str {
        self.question.as_deref().unwrap_or(self.challenge.question)
    }

    /// Returns the teacher's starter program, or else the challenge's.
    pub fn starter(&self) -> &str {
        self.starter.as_deref().unwrap_or(self.challenge.starter)
    }

    /// Returns whether a teacher customised the task, in which case the built-in hint and solution may not apply.
    pub fn is_own(&self) -> bool {
        *self != Task::of(&self.challenge) || self.promise().is_some()
    }

    /// Returns the guarantee's query value if it differs from the challenge's default.
    fn promise(&self) -> Option<&'static str> {
        let own = named(self.challenge.name).map(|challenge| challenge.promise);
        let (word, ..) = PROMISES.iter().find(|(_, promise, _)| *promise == self.challenge.promise)?;
        Some(*word).filter(|_| own != Some(self.challenge.promise))
    }

    /// Returns the task's query parameters.
    fn pairs(&self) -> Vec<(&'static str, String)> {
        let mut pairs = Vec::new();
        if self.challenge.name != LADDER[0].name {
            pairs.push((KEYS[0], self.challenge.name.to_owned()));
        }
        pairs.extend(self.question.clone().map(|question| (KEYS[1], question)));
        pairs.extend(self.starter.clone().map(|starter| (KEYS[2], starter)));
        pairs.extend(self.promise().map(|promise| (KEYS[3], promise.to_owned())));
        if !self.run.is_empty() {
            pairs.push((KEYS[4], write_steps(&self.run)));
        }
        pairs
    }

    pub fn to_query(&self) -> String {
        query::write(&self.pairs())
    }

    /// Returns a unique id for use in storage keys. It must stay stable across releases.
    pub fn id(&self) -> String {
        let name = self.challenge.name;
        if !self.is_own() {
            return name.to_owned();
        }
        // FNV-1a: short, and stable across compiler versions.
        let hash = self
            .to_query()
            .bytes()
            .fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3));
        format!("{name}.{hash:x}")
    }
}

impl Draft {
    /// Creates the initial state for a task.
    pub fn of(task: Task) -> Draft {
        Draft { program: task.starter().to_owned(), scenario: task.challenge.opens(), task }
    }

    /// Parses a query. Invalid values become warnings.
    pub fn from_query(query: &str) -> (Draft, Vec<Note>) {
        let mut fields = Fields::parse(query);
        let task = read_task(&mut fields);
        let mut draft = Draft::of(task);
        if let Some(program) = program(&mut fields, "p") {
            draft.program = program;
        }
        draft.scenario.seed = fields.take("seed", 0, |text| {
            text.parse::<u32>()
                .map(u64::from)
                .map_err(|_| format!("a seed is a whole number such as 7, not `{}`", shortened(text)))
        });
        if let Some(steps) = steps(&mut fields, "do") {
            draft.scenario.steps = steps;
        }
        (draft, fields.finish(&KEYS))
    }

    /// Serialises the parameters, omitting defaults.
    pub fn to_query(&self) -> String {
        let Draft { task, program, scenario } = self;
        let mut pairs = task.pairs();
        if program != task.starter() {
            pairs.push(("p", program.clone()));
        }
        let opens = task.challenge.opens();
        if scenario.seed != opens.seed {
            pairs.push(("seed", scenario.seed.to_string()));
        }
        if scenario.steps != opens.steps {
            pairs.push(("do", write_steps(&scenario.steps)));
        }
        query::write(&pairs)
    }
}

fn read_task(fields: &mut Fields) -> Task {
    let unknown = |name: &str| format!("there is no challenge `{name}`; this is the first one");
    let framed = fields.take_known(ELEMENT, named, unknown);
    let chosen = fields.take_known(KEYS[0], named, unknown).or(framed);
    let mut task = Task::of(chosen.unwrap_or(&LADDER[0]));
    let question = fields.take_text("say").filter(|question| !question.trim().is_empty());
    task.question = question.map(|question| question.chars().take(QUESTION_MAX).collect());
    task.starter = program(fields, "starter").filter(|starter| *starter != task.challenge.starter);
    if let Some(word) = fields.take_text("promise") {
        let can_be = |promise| task.challenge.can_promise(promise);
        match PROMISES.iter().find(|(known, promise, _)| *known == word && can_be(*promise)) {
            Some((_, promise, _)) => task.challenge = task.challenge.promising(*promise),
            None => {
                let known: Vec<&str> =
                    PROMISES.iter().filter(|(_, promise, _)| can_be(*promise)).map(|(word, ..)| *word).collect();
                let (word, known) = (shortened(&word), known.join(", "));
                fields.note("promise", format!("this challenge cannot be judged by `{word}`; it can be by {known}"));
            }
        }
    }
    task.run = steps(fields, "run").unwrap_or_default();
    task
}

/// Consumes a program parameter. One that is too long is ignored with a warning.
fn program(fields: &mut Fields, key: &str) -> Option<String> {
    let program = fields.take_text(key)?;
    if program.len() > LENGTH_MAX {
        fields.note(key, format!("the program is longer than {LENGTH_MAX} letters; used the first one instead"));
        return None;
    }
    Some(program)
}

/// Consumes a list of steps. Invalid steps are dropped with a warning.
fn steps(fields: &mut Fields, key: &str) -> Option<Vec<Step>> {
    let text = fields.take_text(key)?;
    let (mut steps, bad) = parse_steps(&text);
    bad.iter().for_each(|bad| fields.note(key, said_of(bad)));
    steps.retain(|step| {
        let is_there = step.missing(N_SERVERS).is_none();
        if !is_there {
            fields.note(key, format!("`{step}` names a server that is not there; ignored"));
        }
        is_there
    });
    Some(steps)
}

#[cfg(test)]
mod tests {
    use faultline_model::checks::Property;

    use super::*;

    #[test]
    fn a_link_holds_what_differs_from_the_beginning_of_its_challenge() {
        for challenge in &LADDER {
            let first = Draft::of(Task::of(challenge));
            let query = if *challenge == LADDER[0] { String::new() } else { format!("c={}", challenge.name) };
            assert_eq!(first.to_query(), query);
            let scenario = Scenario { steps: parse_steps(challenge.breaks()).0, seed: 7 };
            let draft = Draft { program: challenge.solution.to_owned(), scenario, ..first };
            assert_eq!(Draft::from_query(&draft.to_query()), (draft, Vec::new()));
        }
    }

    #[test]
    fn a_teachers_task_travels_with_the_link_and_has_a_name_of_its_own() {
        let mut task = Task::of(&LADDER[2]);
        assert_eq!((task.is_own(), task.id().as_str()), (false, "wait-for-two"));
        task.challenge = task.challenge.promising(Property::Converged);
        assert!(task.is_own());
        task.question = Some("Does every server hear of it? <b>Try</b>".to_owned());
        task.starter = Some("function read(key) { reply(disk[key]) }".to_owned());
        task.run = parse_steps("1 crash r0;5 restart r0").0;
        let draft = Draft::of(task);
        let (read, notes) = Draft::from_query(&draft.to_query());
        assert_eq!((&read, notes), (&draft, Vec::new()));
        assert_eq!(read.task.challenge.promise, Property::Converged);
        assert_eq!(read.task.id(), "wait-for-two.b3d71e67069cb8b4", "what students have kept has this name");
    }

    #[test]
    fn what_cannot_be_used_is_named() {
        let (draft, notes) = Draft::from_query("c=nothing&seed=x&do=5 crash r7;fly&z=1&promise=one-leader");
        assert_eq!((draft.task, draft.scenario.steps), (Task::of(&LADDER[0]), Vec::new()));
        let keys: Vec<&str> = notes.iter().map(|note| note.key.as_str()).collect();
        assert_eq!(keys, ["c", "promise", "seed", "do", "do", "z"]);
        assert_eq!(Draft::from_query("write=one-leader"), Draft::from_query("c=one-leader"));
        let long = format!("p={}", "a".repeat(LENGTH_MAX + 1));
        assert_eq!(Draft::from_query(&long).0, Draft::of(Task::of(&LADDER[0])));
    }
}
