//! The protocol editor's query parameters: the challenge with any customisation by a teacher, the program if it differs
//! from the starter, and the scenario.
//!
//! ```text
//! c=wait-for-two                    the challenge
//!   &say=…&starter=…                a teacher's question and starter program
//!   &promise=one-copy&run=…         the guarantee to check, and a scenario that the program must pass
//! &p=function write…                the user's program
//!   &language=js                    or `legacy`, for a saved program that needs a rewrite
//! &seed=7&do=0 write c0 r0 x=1      the scenario being displayed
//! ```

use faultline_model::sim::scenario::{Step, parse_steps, write_steps};
use faultline_model::units::prng::Fnv1a;
use faultline_platform::query::{self, QueryParams, QueryWarning, truncate};
use faultline_platform::query_values::step_error_message;
use faultline_script::challenges::{CHALLENGES, Challenge, GUARANTEES, Scenario, by_name};
use faultline_study::programs::Program;

const KEYS: [&str; 9] = ["c", "say", "starter", "promise", "run", "p", "language", "seed", "do"];
/// The values of `language` and `starter_language`.
const JAVASCRIPT: &str = "js";
const OLD_LANGUAGE: &str = "legacy";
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
    pub starter: Option<String>,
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
        Program::new(self.starter.as_deref().unwrap_or(self.challenge.starter))
    }

    /// Returns whether a program is the task's unchanged starter.
    pub fn is_starter(&self, program: &Program) -> bool {
        program.source == self.starter().source
    }

    /// Returns whether a teacher customised the task, in which case the built-in hint and solution may not apply.
    pub fn is_custom(&self) -> bool {
        *self != Task::new(&self.challenge) || self.custom_guarantee().is_some()
    }

    /// Returns the guarantee's query value if it differs from the challenge's default.
    fn custom_guarantee(&self) -> Option<&'static str> {
        let original = by_name(self.challenge.name).map(|challenge| challenge.guarantee);
        if original == Some(self.challenge.guarantee) {
            return None;
        }
        let (slug, ..) = GUARANTEES.iter().find(|(_, guarantee, _)| *guarantee == self.challenge.guarantee)?;
        Some(slug)
    }

    /// Returns the task's query parameters. Only the ids depend on `starter_language`.
    fn pairs(&self, starter_language: Option<&str>) -> Vec<(&'static str, String)> {
        let mut pairs = Vec::new();
        if self.challenge.name != CHALLENGES[0].name {
            pairs.push(("c", self.challenge.name.to_owned()));
        }
        pairs.extend(self.question.clone().map(|question| ("say", question)));
        if let Some(starter) = &self.starter {
            pairs.push(("starter", starter.clone()));
            pairs.extend(starter_language.map(|language| ("starter_language", language.to_owned())));
        }
        pairs.extend(self.custom_guarantee().map(|guarantee| ("promise", guarantee.to_owned())));
        if !self.run.is_empty() {
            pairs.push(("run", write_steps(&self.run)));
        }
        pairs
    }

    pub fn to_query(&self) -> String {
        query::write(&self.pairs(None))
    }

    /// Returns a unique id for use in storage keys. It must stay stable across releases.
    pub fn id(&self) -> String {
        if self.is_custom() { self.hashed_id(Some(JAVASCRIPT)) } else { self.challenge.name.to_owned() }
    }

    /// Returns the ids under which work is saved if the task's link did not mark its starter as JavaScript.
    pub fn former_ids(&self) -> [String; 2] {
        let with_starter = Task { starter: Some(self.starter().source), ..self.clone() };
        [None, Some(OLD_LANGUAGE)].map(|language| with_starter.hashed_id(language))
    }

    fn hashed_id(&self, starter_language: Option<&str>) -> String {
        let mut hash = Fnv1a::default();
        hash.bytes(query::write(&self.pairs(starter_language)).as_bytes());
        format!("{}.{:x}", self.challenge.name, hash.value())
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
        let needs_rewrite = names_old_language(&mut query_params, "language");
        // A program that is too long is kept, and the editor reports its length.
        if let Some(source) = query_params.take_text("p") {
            params.program = Program { source, needs_rewrite };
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
        let mut pairs = task.pairs(None);
        if *program != task.starter() {
            // An LMS package saves this query, and takes a program without a language for one in the old language.
            let language = if program.needs_rewrite { OLD_LANGUAGE } else { JAVASCRIPT };
            pairs.extend([("p", program.source.clone()), ("language", language.to_owned())]);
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

    task.starter = query_params.take_text("starter").filter(|starter| starter != task.challenge.starter);
    if names_old_language(query_params, "starter_language") {
        query_params.warn("starter_language", "this starter is in Faultline's old language; rewrite it in JavaScript");
    }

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

/// Consumes a language, and returns whether it is the old one.
fn names_old_language(query_params: &mut QueryParams, key: &str) -> bool {
    let find = |name: &str| [JAVASCRIPT, OLD_LANGUAGE].into_iter().find(|known| *known == name);
    let unknown = |name: &str| format!("programs are written in JavaScript, not `{name}`");
    query_params.take_known(key, find, unknown) == Some(OLD_LANGUAGE)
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
    use faultline_model::analysis::checks::Property;
    use faultline_study::programs::{ProgramTab, SavedProgram};
    use faultline_study::testing::FakeStorage;

    use super::*;

    #[test]
    fn query_omits_default_values() {
        for challenge in &CHALLENGES {
            let first = EditorParams::new(Task::new(challenge));
            let query = if *challenge == CHALLENGES[0] { String::new() } else { format!("c={}", challenge.name) };
            assert_eq!(first.to_query(), query);
            let scenario = Scenario { steps: parse_steps(challenge.breaking_steps()).0, seed: 7 };
            let params = EditorParams { program: Program::new(challenge.solution), scenario, ..first };
            assert_eq!(EditorParams::from_query(&params.to_query()), (params, Vec::new()));
        }
    }

    #[test]
    fn a_custom_task_round_trips_and_finds_its_saved_programs() {
        let mut task = Task::new(&CHALLENGES[2]);
        assert_eq!((task.is_custom(), task.id().as_str()), (false, "wait-for-two"));
        task.challenge = task.challenge.with_guarantee(Property::Converged);
        assert!(task.is_custom());
        task.question = Some("Does every server hear of it? <b>Try</b>".to_owned());
        task.starter = Some("function read(key) { reply(disk[key]) }".to_owned());
        task.run = parse_steps("1 crash r0;5 restart r0").0;
        let params = EditorParams::new(task);
        let (parsed, warnings) = EditorParams::from_query(&params.to_query());
        assert_eq!((&parsed, warnings), (&params, Vec::new()));
        assert_eq!(parsed.task.challenge.guarantee, Property::Converged);
        assert_eq!(parsed.task.id(), "wait-for-two.27a36d4952340a94", "saved programs are keyed by this id");

        // The key under which a student's work is saved if the link's starter was in the old language.
        let key = "faultline.write.wait-for-two.b3d71e67069cb8b4";
        let disk = FakeStorage::with(&[(key, include_str!("../../../tests/saved/program-1.txt"))]);
        let saved = ProgramTab::open(&disk.view(), parsed.task.id(), &parsed.task.former_ids()).saved;
        assert!(saved.is_solved && saved.program.as_ref().is_some_and(|program| program.needs_rewrite));
        assert_eq!(SavedProgram::read(&disk.view(), &parsed.task.id()), saved);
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
    fn a_program_is_javascript_unless_it_is_marked_as_old() {
        for (query, needs_rewrite) in [
            ("p=x", false),
            ("p=x&language=js", false),
            ("p=x&language=legacy", true),
            ("starter=x", false),
            ("starter=x&starter_language=js", false),
        ] {
            let (params, warnings) = EditorParams::from_query(query);
            let expected = Program { source: "x".to_owned(), needs_rewrite };
            assert_eq!((&params.program, warnings), (&expected, Vec::new()), "{query}");
            assert_eq!(EditorParams::from_query(&params.to_query()).0, params, "{query}");
        }
        assert_eq!(EditorParams::from_query("starter=x&starter_language=legacy").1[0].key, "starter_language");
    }
}
