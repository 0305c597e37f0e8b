//! Challenge conditions of the consistency models lab: a model's verdict, or how far the history may differ from a
//! challenge's start.

use faultline_model::consistency::{History, Model, Op, OpKind, QUICK_BUDGET, assess_short};

use super::settings::HistoryConfig;
use super::{strings, view_model};
use crate::content;
use crate::lab_kit::guide::challenges::Condition;
use crate::lab_kit::settings::setting::Config;
use crate::platform::query::encode_query;

/// Evaluates one challenge condition. Returns `None` if its name is unknown or its value is invalid.
pub fn condition(name: &str, value: &str, config: &HistoryConfig) -> Option<Condition> {
    let history = &*config.history;
    if let Some(model) = Model::ALL.into_iter().find(|model| model.id() == name) {
        let nth = ["yes", "no"].iter().position(|word| *word == value)?;
        let is_met = !history.is_long() && assess_short(history, model, QUICK_BUDGET).verdict(model).word() == value;
        return Some(Condition::new(strings::model_text(model).verdicts[nth].trim_end_matches('.'), is_met));
    }
    let challenge = content::exercises(super::LAB.id).challenge(value)?;
    let start = view_model::drawn(&HistoryConfig::from_query(&encode_query(&challenge.scene.query)).0.history);
    let is_same_but = |forget: fn(&Op) -> Option<Op>| {
        let rest = |history: &History| {
            let ops = history
                .ops
                .iter()
                .filter_map(|op| Some((history.clients[op.client].clone(), Op { client: 0, line: 0, ..forget(op)? })));
            (history.initial.clone(), history.is_timed, ops.collect::<Vec<_>>())
        };
        rest(history) == rest(&start)
    };
    let (text, is_met) = match name {
        "only_times" => ("Only the times have changed", is_same_but(|op| Some(Op { start: 0, end: 0, ..op.clone() }))),
        "only_results" => (
            "Only the reads’ results have changed",
            is_same_but(|op| {
                Some(Op { value: if op.kind == OpKind::Read { String::new() } else { op.value.clone() }, ..op.clone() })
            }),
        ),
        "one_timeout" => (
            "One timed-out write is the only change",
            history.ops.len() == start.ops.len() + 1
                && is_same_but(|op| (!op.is_timed_out() || op.kind != OpKind::Write).then(|| op.clone())),
        ),
        _ => return None,
    };
    Some(Condition::new(text, is_met))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_solution_meets_its_goal_and_another_history_does_not() {
        for challenge in content::exercises(super::super::LAB.id).goals() {
            let solution = challenge.solution.as_deref().unwrap();
            let is_solved = |query: &str| {
                let config = HistoryConfig::from_query(&encode_query(query)).0;
                challenge.requirements().iter().all(|it| condition(&it.name, &it.value, &config).unwrap().is_met)
            };
            assert!(is_solved(solution), "{}", challenge.id);
            assert!(
                !is_solved(&format!("{};Eva: W(z)1@0..3", solution.split("&model").next().unwrap())),
                "{}",
                challenge.id
            );
        }
    }
}
