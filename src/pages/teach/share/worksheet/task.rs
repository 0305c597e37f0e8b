//! A worksheet's tasks: a story's questions and goals, or the run on screen.
//!
//! A lecturer's sentences come before the task that they lead to. Those of a built-in story are left out, because they
//! explain the answer before them.

use faultline_lab_kit::guide::choices::choice_order;
use faultline_lab_kit::settings::setting::FINGERPRINT_KEY;
use faultline_platform::content::{self, Answer, Exercise, PAPER_TASKS, strip_terms};
use faultline_platform::navigation::Site;
use faultline_platform::query::{Query, encode_query, with_value};
use faultline_platform::route::Route;
use faultline_platform::share_request::ShareRequest;

use crate::pages::teach::own_work::lockable;
use crate::pages::teach::share::picture::{Drawn, concealed_url, draw_for_paper, has_frames, question_url, still_url};

const ANY_SOLUTION: &str = "Any change that meets the goal is correct.";

/// One numbered task.
#[derive(Clone, Default, PartialEq)]
pub struct WorksheetTask {
    /// The number of its step in the story, from 1.
    pub step: usize,
    /// The steps whose answers its text or its picture tells.
    pub gives_away: &'static [usize],
    pub is_left_out: bool,
    /// Whether its picture is drawn without speech bubbles.
    pub is_silent: bool,
    /// Whether the settings are printed below its picture.
    pub shows_settings: bool,
    /// The sentence steps since the task before.
    pub lead_in: String,
    pub text: String,
    pub goal: Option<Goal>,
    /// The choices in the order that students see, each with whether it is correct.
    pub choices: Vec<(String, bool)>,
    pub answer: String,
    /// The page with its picture.
    pub url: Option<String>,
    /// For a goal, the page with its run as an open question. The goal's own page shows that run's results, which may
    /// answer another task on the sheet.
    pub concealed_url: Option<String>,
}

/// What a goal adds to its task.
#[derive(Clone, PartialEq)]
pub struct Goal {
    /// What it counts. Other conditions are read off its page.
    pub count: Option<String>,
    pub hint: String,
}

pub fn tasks(site: &Site, request: &ShareRequest) -> Vec<WorksheetTask> {
    let ShareRequest { route, query, story, .. } = request;
    let Route::Lab(lab) = route else { return Vec::new() };
    let (steps, attachment) = match story {
        Some(story) => (&story.exercises.story, query.as_str()),
        None if query.starts_with("step=") => (&content::exercises(lab.id).story, ""),
        None => return vec![WorksheetTask::about_run(site, request)],
    };

    let mut tasks = Vec::new();
    for (index, step) in steps.iter().enumerate().filter(|(_, step)| step.answer != Answer::None) {
        let mut task = WorksheetTask { step: index + 1, ..WorksheetTask::new(lab.id, step, steps.get(index + 1)) };
        if has_frames(site) {
            task.url = Some(still_url(site, route, &format!("step={}&{attachment}", index + 1)));
            task.concealed_url =
                concealed_scene(steps, step).map(|scene| concealed_url(site, route, &encode_query(scene)));
        }
        if story.is_some() {
            task.lead_in = last_sentences(&steps[..index]);
        } else {
            task.adapt_to_paper(lab.id);
            // Our wording states what is needed, and a setting such as "A bank in doubt: waits" is the answer.
            task.shows_settings = false;
            // A task or a goal starts from a run that has ended, whose result may answer an earlier question.
            task.is_silent = !step.is_question();
        }
        tasks.push(task);
    }
    tasks
}

/// Joins the sentence steps with which `steps` end. One that answers the question before it is left out.
pub fn last_sentences(steps: &[Exercise]) -> String {
    let start = match steps.iter().rposition(|step| step.answer != Answer::None) {
        Some(task) if steps[task].is_question() && steps[task].outcomes.is_empty() => task + 2,
        Some(task) => task + 1,
        None => 0,
    };
    let texts = steps.iter().skip(start).flat_map(|step| [&step.prompt, &step.takeaway]);
    texts.filter(|text| !text.is_empty()).map(|text| strip_terms(text)).collect::<Vec<_>>().join(" ")
}

/// Returns the run to draw for a goal in a story with questions. If the goal starts where the answer to one of them
/// ends, that is the question's run.
fn concealed_scene<'a>(steps: &'a [Exercise], goal: &'a Exercise) -> Option<&'a str> {
    if !goal.is_goal() || !steps.iter().any(Exercise::is_question) {
        return None;
    }

    let goal_run = run_key(goal);
    let mut questions = steps.iter().filter(|step| step.is_question());
    let answered = questions.find(|step| step.outcome(None).is_some_and(|answer| run_key(&answer.shown) == goal_run));
    Some(&answered.unwrap_or(goal).scene.query)
}

/// Returns a text that is the same for all steps that show the same run, wherever they stop it.
fn run_key(step: &Exercise) -> String {
    let settings = with_value(&with_value(&step.scene.query, "at", None), FINGERPRINT_KEY, None);
    let mut pairs: Vec<&str> = Query::new(&settings).pairs().collect();
    pairs.sort_unstable();
    pairs.join("&")
}

/// Names the settings that a step locks, after a space.
fn locks_sentence(lab: &str, step: &Exercise) -> String {
    let settings = lockable(lab, &step.scene.query);
    let locked = settings.iter().filter(|(key, _)| step.locked.iter().any(|it| it == key)).map(|(_, label)| *label);
    let locked = locked.collect::<Vec<_>>().join("; ");
    if locked.is_empty() { String::new() } else { format!(" Do not change: {locked}.") }
}

/// Returns a step's answer. That of a question without outcomes is in the `next` step.
fn answer_text(step: &Exercise, next: Option<&Exercise>) -> String {
    if matches!(step.answer, Answer::Decision { .. }) && !step.outcomes.is_empty() {
        return consequences(step);
    }

    let sentence = match (step.outcome(None), next) {
        (Some(outcome), _) => outcome.shown.takeaway.clone(),
        (None, Some(next)) if step.is_question() => format!("{} {}", next.prompt, next.takeaway),
        _ => step.takeaway.clone(),
    };
    let value = answer_value(step).map(|value| format!("{value}. ")).unwrap_or_default();

    let answer = value + &for_paper(&sentence);
    if answer.is_empty() && step.is_goal() { ANY_SOLUTION.to_owned() } else { answer }
}

/// Says what follows from each choice of a decision.
fn consequences(decision: &Exercise) -> String {
    let choices = decision.choices().iter().zip(&decision.outcomes);
    let sentences = choices.map(|(choice, outcome)| format!(" {choice}: {}", for_paper(&outcome.shown.takeaway)));
    format!("No choice is wrong.{}", sentences.collect::<String>())
}

/// Returns the number that answers a step, or the setting of N, W or R. On screen, a control shows it.
fn answer_value(step: &Exercise) -> Option<String> {
    if let Answer::Number { answer, .. } = &step.answer {
        return Some(answer.clone());
    }
    let (key, value) = step.outcome(None)?.change.split_once('=')?;
    (key.len() == 1).then(|| format!("{} = {value}", key.to_uppercase()))
}

/// Removes the links from a text, and a last sentence that only introduces a table.
fn for_paper(text: &str) -> String {
    let text = strip_terms(text);
    match text.rsplit_once(". ") {
        Some((earlier, last)) if last.ends_with(':') => format!("{earlier}."),
        _ => text,
    }
}

impl WorksheetTask {
    /// Creates a step's task, without its picture.
    fn new(lab: &str, step: &Exercise, next: Option<&Exercise>) -> WorksheetTask {
        let is_right =
            |nth: usize| step.outcomes.get(nth).map_or(step.correct() == Some(nth), |outcome| outcome.is_right);
        let choices = choice_order(step).into_iter().map(|nth| (step.choices()[nth].clone(), is_right(nth))).collect();

        let text = strip_terms(&step.prompt) + &locks_sentence(lab, step);
        let count = content::exercises(lab).count_condition(step);
        let goal = step.is_goal().then(|| Goal { count, hint: step.hint.clone() });
        let answer = answer_text(step, next);
        WorksheetTask { text, goal, choices, answer, shows_settings: true, ..WorksheetTask::default() }
    }

    /// Creates the task that asks about the run on screen.
    fn about_run(site: &Site, request: &ShareRequest) -> WorksheetTask {
        WorksheetTask {
            text: "What happens, and why?".to_owned(),
            answer: request.run.as_ref().map(|run| run.report.clone()).unwrap_or_default(),
            url: question_url(site, request),
            shows_settings: true,
            ..WorksheetTask::default()
        }
    }

    /// Applies what `content/worksheets.toml` says about a step of a built-in story.
    fn adapt_to_paper(&mut self, lab: &str) {
        let Some(paper) = PAPER_TASKS.iter().find(|paper| paper.lab == lab && paper.step == self.step) else { return };
        self.gives_away = paper.gives_away;
        self.is_left_out = paper.is_left_out;
        if !paper.text.is_empty() {
            paper.text.clone_into(&mut self.text);
        }
    }

    pub async fn draw(&self) -> Option<Drawn> {
        let drawn = draw_for_paper(self.url.as_ref()?, self.is_silent).await.ok()?;
        let Some(url) = &self.concealed_url else { return Some(drawn) };

        let is_silent = true;
        Some(Drawn { pictures: draw_for_paper(url, is_silent).await.ok()?.pictures, ..drawn })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn built_in_tasks(lab: &str) -> Vec<WorksheetTask> {
        let steps = (1..).zip(&content::exercises(lab).story).filter(|(_, step)| step.answer != Answer::None);
        let mut tasks: Vec<_> =
            steps.map(|(step, it)| WorksheetTask { step, ..WorksheetTask::new(lab, it, None) }).collect();
        tasks.iter_mut().for_each(|task| task.adapt_to_paper(lab));
        tasks
    }

    #[test]
    fn every_entry_is_about_tasks_that_exist() {
        for paper in PAPER_TASKS {
            let tasks = built_in_tasks(paper.lab);
            for step in paper.gives_away.iter().chain([&paper.step]) {
                assert!(tasks.iter().any(|task| task.step == *step), "{} has no task at step {step}", paper.lab);
            }
        }
    }

    #[test]
    fn the_key_names_the_setting_and_covers_both_sides_of_a_decision() {
        let answer = |lab, step| built_in_tasks(lab).into_iter().find(|task| task.step == step).unwrap().answer;
        assert!(answer("quorum", 8).starts_with("W = 3. Ana pays"));
        assert_eq!(
            answer("cap", 5).replace('\u{a0}', " "),
            "No choice is wrong. Check first: Ben gets the 2, but waits 18 ms instead of 6. Answer at once: Ben waits \
             6 ms instead of 18, but gets the old 1."
        );
    }

    #[test]
    fn by_default_no_task_gives_away_another() {
        for lab in content::LABS {
            let mut tasks = built_in_tasks(lab.id);
            tasks.retain(|task| !task.is_left_out);
            assert!(!tasks.is_empty(), "{}", lab.id);
            for task in &tasks {
                assert!(tasks.iter().all(|other| !task.gives_away.contains(&other.step)), "{} {}", lab.id, task.step);
            }
        }
    }

    #[test]
    fn every_task_can_be_answered_with_a_pen() {
        for lab in content::LABS {
            for task in built_in_tasks(lab.id) {
                let text = task.text.to_lowercase();
                let is_for_screen =
                    ["press ", "drag ", "slider", "try again", "go back"].iter().any(|word| text.contains(word));
                let has_question = text.contains('?') || ["draw ", "mark "].iter().any(|word| text.contains(word));
                assert!(has_question && !is_for_screen, "reword step {} of {} in worksheets.toml", task.step, lab.id);
            }
        }
    }
}
