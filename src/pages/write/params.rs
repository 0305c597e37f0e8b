//! The protocol editor's query parameters: the challenge with any customisation by a teacher, the program if it differs
//! from the starter, and the scenario.
//!
//! ```text
//! c=wait-for-two                    the challenge
//!   &say=…&starter=…                a teacher's question and starter program
//!   &promise=one-copy&run=…         the guarantee to check, and a scenario that the program must pass
//! &p=function write…                the user's program
//!   &language=js&starter_language=js  their languages; without a marker, the legacy language
//! &seed=7&do=0 write c0 r0 x=1      the scenario being displayed
//! ```

use faultline_model::scenario::{Step, parse_steps, write_steps};
use faultline_script::challenges::{CHALLENGES, Challenge, GUARANTEES, Scenario, by_name};
use faultline_script::program::{Language, Program};

use crate::platform::query::{self, QueryParams, QueryWarning, truncate};
use crate::platform::query_values::step_error_message;

const KEYS: [&str; 10] = ["c", "say", "starter", "promise", "run", "p", "seed", "do", "language", "starter_language"];
/// The keys of a program's source and language.
const PROGRAM_KEYS: [&str; 2] = ["p", "language"];
const STARTER_KEYS: [&str; 2] = ["starter", "starter_language"];
/// The `<faultline-lab>` attribute that names the challenge, accepted as an alias of `c`.
const ELEMENT_KEY: &str = "write";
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
    pub starter: Option<Program>,
    /// The teacher's scenario, which the program must pass.
    pub run: Vec<Step>,
}

/// The task, the user's program and the scenario that it runs in.
#[derive(Debug, Clone, PartialEq)]
pub struct EditorParams {
    pub task: Task,
    pub program: Program,
    pub scenario: Scenario,
}

impl Task {
    /// Creates an uncustomised task.
    pub fn new(challenge: &Challenge) -> Task {
        Task { challenge: *challenge, question: None, starter: None, run: Vec::new() }
    }

    /// Returns the teacher's question, or else the challenge's.
    pub fn question(&self) -> &str {
        self.question.as_deref().unwrap_or(self.challenge.question)
    }

    /// Returns the teacher's starter program, or else the challenge's.
    pub fn starter(&self) -> Program {
        self.starter.clone().unwrap_or_else(|| Program::javascript(self.challenge.js_starter))
    }

    /// Returns whether a program is the task's unchanged starter, in either language.
    pub fn is_starter(&self, program: &Program) -> bool {
        *program == self.starter() || self.starter.is_none() && *program == Program::legacy(self.challenge.starter)
    }

    /// Returns the language of a program without a marker: that of the teacher's starter, and otherwise the legacy
    /// language, unless the challenge never had it.
    fn unmarked_language(&self) -> Language {
        match &self.starter {
            Some(starter) => starter.language,
            None if self.challenge.starter.is_empty() => Language::JavaScript,
            None => Language::Legacy,
        }
    }

    /// Returns whether a teacher customised the task, in which case the built-in hint and solution may not apply.
    pub fn is_custom(&self) -> bool {
        *self != Task::new(&self.challenge) || self.custom_guarantee().is_some()
    }

    /// Returns the guarantee's query value if it differs from the challenge's default.
    fn custom_guarantee(&self) -> Option<&'static str> {
        let original = by_name(self.challenge.name).map(|challenge| challenge.promise);
        if original == Some(self.challenge.promise) {
            return None;
        }
        let (slug, ..) = GUARANTEES.iter().find(|(_, guarantee, _)| *guarantee == self.challenge.promise)?;
        Some(slug)
    }

    /// Returns the task's query parameters.
    fn pairs(&self) -> Vec<(&'static str, String)> {
        let mut pairs = Vec::new();
        if self.challenge.name != CHALLENGES[0].name {
            pairs.push(("c", self.challenge.name.to_owned()));
        }
        pairs.extend(self.question.clone().map(|question| ("say", question)));
        if let Some(starter) = &self.starter {
            push_program(&mut pairs, STARTER_KEYS, starter, Task::new(&self.challenge).unmarked_language());
        }
        pairs.extend(self.custom_guarantee().map(|guarantee| ("promise", guarantee.to_owned())));
        if !self.run.is_empty() {
            pairs.push(("run", write_steps(&self.run)));
        }
        pairs
    }

    pub fn to_query(&self) -> String {
        query::write(&self.pairs())
    }

    /// Returns a unique id for use in storage keys. It must stay stable across releases.
    pub fn id(&self) -> String {
        let name = self.challenge.name;
        if !self.is_custom() {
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

impl EditorParams {
    /// Creates the initial state for a task.
    pub fn new(task: Task) -> EditorParams {
        EditorParams { program: task.starter(), scenario: task.challenge.happy_path(), task }
    }

    /// Parses a query. Invalid values become warnings.
    pub fn from_query(query: &str) -> (EditorParams, Vec<QueryWarning>) {
        let mut query_params = QueryParams::parse(query);
        let task = read_task(&mut query_params);
        let mut params = EditorParams::new(task);
        if let Some(program) = program(&mut query_params, PROGRAM_KEYS, params.task.unmarked_language()) {
            params.program = program;
        }
        params.scenario.seed = query_params.take("seed", 0, |text| {
            text.parse::<u32>()
                .map(u64::from)
                .map_err(|_| format!("a seed is a whole number such as 7, not `{}`", truncate(text)))
        });
        if let Some(steps) = steps(&mut query_params, "do", &params.task.challenge) {
            params.scenario.steps = steps;
        }
        (params, query_params.finish(&KEYS))
    }

    /// Serialises the parameters, omitting defaults.
    pub fn to_query(&self) -> String {
        let EditorParams { task, program, scenario } = self;
        let mut pairs = task.pairs();
        if *program != task.starter() {
            push_program(&mut pairs, PROGRAM_KEYS, program, task.unmarked_language());
        }
        let initial = task.challenge.happy_path();
        if scenario.seed != initial.seed {
            pairs.push(("seed", scenario.seed.to_string()));
        }
        if scenario.steps != initial.steps {
            pairs.push(("do", write_steps(&scenario.steps)));
        }
        query::write(&pairs)
    }
}

fn read_task(query_params: &mut QueryParams) -> Task {
    let unknown = |name: &str| format!("there is no challenge `{name}`; this is the first one");
    let from_element = query_params.take_known(ELEMENT_KEY, by_name, unknown);
    let chosen = query_params.take_known("c", by_name, unknown).or(from_element);
    let mut task = Task::new(chosen.unwrap_or(&CHALLENGES[0]));

    let question = query_params.take_text("say").filter(|question| !question.trim().is_empty());
    task.question = question.map(|question| question.chars().take(QUESTION_MAX).collect());

    let starter = program(query_params, STARTER_KEYS, task.unmarked_language());
    task.starter = starter.filter(|starter| !task.is_starter(starter));

    if let Some(slug) = query_params.take_text("promise") {
        match judged_by(&task.challenge, &slug) {
            Ok(challenge) => task.challenge = challenge,
            Err(message) => query_params.warn("promise", message),
        }
    }

    task.run = steps(query_params, "run", &task.challenge).unwrap_or_default();
    task
}

/// Returns the challenge with the guarantee that `slug` names, or a warning that lists those that it supports.
fn judged_by(challenge: &Challenge, slug: &str) -> Result<Challenge, String> {
    let supported = || GUARANTEES.iter().filter(|(_, guarantee, _)| challenge.supports_guarantee(*guarantee));
    if let Some((_, guarantee, _)) = supported().find(|(known, ..)| *known == slug) {
        return Ok(challenge.with_guarantee(*guarantee));
    }

    let known: Vec<&str> = supported().map(|(slug, ..)| *slug).collect();
    Err(format!("this challenge cannot be judged by `{}`; it can be by {}", truncate(slug), known.join(", ")))
}

/// Appends a program. JavaScript is always marked. The legacy language is marked only where it must be, because the ids
/// of released tasks are hashes of their queries.
fn push_program(
    pairs: &mut Vec<(&'static str, String)>,
    keys: [&'static str; 2],
    program: &Program,
    unmarked: Language,
) {
    pairs.push((keys[0], program.source.clone()));
    if program.language == Language::JavaScript || program.language != unmarked {
        pairs.push((keys[1], program.language.marker().to_owned()));
    }
}

/// Consumes a program and its language. A program that is too long is kept, and the editor reports its length.
fn program(query_params: &mut QueryParams, [key, language_key]: [&str; 2], unmarked: Language) -> Option<Program> {
    let unknown = |marker: &str| format!("there is no language `{marker}`; use `js` or `legacy`");
    let language = query_params.take_known(language_key, Language::from_marker, unknown).unwrap_or(unmarked);
    Some(Program { language, source: query_params.take_text(key)? })
}

/// Consumes a list of steps. Invalid steps are dropped with a warning.
fn steps(query_params: &mut QueryParams, key: &str, challenge: &Challenge) -> Option<Vec<Step>> {
    let text = query_params.take_text(key)?;
    let (mut steps, bad) = parse_steps(&text);
    bad.iter().for_each(|bad| query_params.warn(key, step_error_message(bad)));
    steps.retain(|step| {
        let exists = step.unknown_replica(challenge.n_servers).is_none();
        if !exists {
            query_params.warn(key, format!("`{step}` names a server that is not there; ignored"));
        }
        exists
    });
    Some(steps)
}

#[cfg(test)]
mod tests {
    use faultline_model::checks::Property;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        for challenge in &CHALLENGES {
            let first = EditorParams::new(Task::new(challenge));
            let query = if *challenge == CHALLENGES[0] { String::new() } else { format!("c={}", challenge.name) };
            assert_eq!(first.to_query(), query);
            let scenario = Scenario { steps: parse_steps(challenge.breaking_steps()).0, seed: 7 };
            let params = EditorParams { program: Program::javascript(challenge.js_solution), scenario, ..first };
            assert_eq!(EditorParams::from_query(&params.to_query()), (params, Vec::new()));
        }
    }

    #[test]
    fn a_custom_task_round_trips_and_has_a_stable_id() {
        let mut task = Task::new(&CHALLENGES[2]);
        assert_eq!((task.is_custom(), task.id().as_str()), (false, "wait-for-two"));
        task.challenge = task.challenge.with_guarantee(Property::Converged);
        assert!(task.is_custom());
        task.question = Some("Does every server hear of it? <b>Try</b>".to_owned());
        task.starter = Some(Program::legacy("function read(key) { reply(disk[key]) }"));
        task.run = parse_steps("1 crash r0;5 restart r0").0;
        let params = EditorParams::new(task);
        let (parsed, warnings) = EditorParams::from_query(&params.to_query());
        assert_eq!((&parsed, warnings), (&params, Vec::new()));
        assert_eq!(parsed.task.challenge.promise, Property::Converged);
        assert_eq!(parsed.task.id(), "wait-for-two.b3d71e67069cb8b4", "saved programs are keyed by this id");
    }

    #[test]
    fn invalid_values_are_reported() {
        let (params, warnings) = EditorParams::from_query("c=nothing&seed=x&do=5 crash r7;fly&z=1&promise=one-leader");
        assert_eq!((params.task, params.scenario.steps), (Task::new(&CHALLENGES[0]), Vec::new()));
        let keys: Vec<&str> = warnings.iter().map(|note| note.key.as_str()).collect();
        assert_eq!(keys, ["c", "promise", "seed", "do", "do", "z"]);
        assert_eq!(EditorParams::from_query("write=one-leader"), EditorParams::from_query("c=one-leader"));
        assert_eq!(EditorParams::from_query("p=x&language=python").1[0].key, "language");
    }

    #[test]
    fn unmarked_programs_are_in_the_legacy_language() {
        let (js, legacy) = (Language::JavaScript, Language::Legacy);
        for (query, starter, program) in [
            ("", js, js),
            ("p=x", js, legacy),
            ("p=x&language=js", js, js),
            ("starter=x", legacy, legacy),
            ("starter=x&p=y&language=js", legacy, js),
            ("starter=x&starter_language=js&p=y", js, js),
            ("starter=x&starter_language=js&p=y&language=legacy", js, legacy),
            ("c=raft&starter=x&p=y", js, js),
        ] {
            let (params, warnings) = EditorParams::from_query(query);
            assert_eq!(
                (params.task.starter().language, params.program.language, warnings),
                (starter, program, Vec::new()),
                "{query}"
            );
            assert_eq!(EditorParams::from_query(&params.to_query()).0, params, "{query}");
        }
    }
}
