//! Judges a goal on the run that is on screen.

use std::rc::Rc;

use faultline_platform::content::{Answer, Exercise, Requirement};
use faultline_ui::memo::MemoKey;

use super::{ConditionText, Vocabulary};

/// One condition of a goal, evaluated against the current run.
#[derive(Debug, Clone, PartialEq)]
pub struct Condition {
    pub text: ConditionText,
    pub is_met: bool,
}

impl Condition {
    pub fn new(text: impl Into<ConditionText>, is_met: bool) -> Condition {
        Condition { text: text.into(), is_met }
    }
}

/// What a lab can say about the run on screen. Each function returns `None` for what it cannot judge.
#[derive(Clone)]
pub enum Judge {
    /// Evaluates a condition on a finished run, from its name and value. The key identifies the settings and the run.
    Finished { memo_key: MemoKey, condition: Rc<ConditionFn>, vocabulary: fn() -> Vocabulary },
    /// Follows what has happened in a live run since the start of a goal, and evaluates the conditions
    /// that depend on its settings alone.
    Live { attempt: Rc<AttemptFn>, condition: Rc<ConditionFn>, vocabulary: fn() -> Vocabulary },
}

type ConditionFn = dyn Fn(&str, &str) -> Option<Condition>;
type AttemptFn = dyn Fn(&Exercise, &str) -> Option<Attempt>;

/// What the student has achieved in a live run, towards a goal that counts.
#[derive(Debug, Clone, PartialEq)]
pub struct Attempt {
    pub count: u32,
    /// The steps towards the goal, and then the goal.
    pub checklist: Vec<Condition>,
    /// What the student's moves have failed to do, as a clause, once they have had time to take effect.
    pub missed: Option<&'static str>,
}

/// How far a run is from a goal.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Judgement {
    /// The goal's conditions that the lab could evaluate.
    pub conditions: Vec<(Requirement, Condition)>,
    /// Whether the goal has other conditions too. It is then never met.
    pub is_incomplete: bool,
    /// In a live run, the count so far and the count that is needed.
    pub count: Option<(u32, u32)>,
    pub attempt: Option<Attempt>,
}

impl Judge {
    pub fn condition(&self, name: &str, value: &str) -> Option<Condition> {
        let (Judge::Finished { condition, .. } | Judge::Live { condition, .. }) = self;
        condition(name, value)
    }

    /// Returns the function that lists the lab's conditions, including those that this run cannot be judged on.
    pub fn vocabulary(&self) -> fn() -> Vocabulary {
        let (Judge::Finished { vocabulary, .. } | Judge::Live { vocabulary, .. }) = self;
        *vocabulary
    }

    pub fn judge(&self, goal: &Exercise) -> Judgement {
        match (self, &goal.answer) {
            (_, Answer::Requirements(requirements)) => {
                let evaluate = |it: &Requirement| Some((it.clone(), self.condition(&it.name, &it.value)?));
                let conditions: Vec<_> = requirements.iter().filter_map(evaluate).collect();
                let is_incomplete = conditions.len() < requirements.len();
                Judgement { conditions, is_incomplete, ..Judgement::default() }
            }
            (Judge::Live { attempt, .. }, Answer::Count { of, needed }) => {
                let attempt = attempt(goal, of);
                let count = attempt.as_ref().map(|attempt| (attempt.count.min(*needed), *needed));
                Judgement { count, attempt, ..Judgement::default() }
            }
            _ => Judgement::default(),
        }
    }
}

impl Judgement {
    pub fn is_met(&self) -> bool {
        match self.count {
            Some((n, needed)) => n >= needed,
            None if self.is_incomplete || self.conditions.is_empty() => false,
            None => self.conditions.iter().all(|(_, condition)| condition.is_met),
        }
    }
}
