//! The part of a report that `--why` adds.

use faultline::labs;
use faultline_lab_kit::descriptor::LabDescriptor;
use faultline_lab_kit::why::{ChangeReport, Explanation, MomentReport};
use faultline_model::analysis::explain::Verdict;
use faultline_model::sim::history::Value as Stored;
use faultline_model::units::tick::Tick;
use faultline_platform::content::LABS;
use serde_json::{Value, json};

use super::report::json_number;

/// Explains the run of a query.
///
/// # Errors
/// If the lab has no explanations.
pub fn explain(descriptor: &LabDescriptor, query: &str) -> Result<Vec<Explanation>, String> {
    let Some(explain) = descriptor.why else {
        let explains = |id: &&str| labs::descriptor(id).is_some_and(|lab| lab.why.is_some());
        let ids: Vec<&str> = LABS.iter().map(|lab| lab.id).filter(explains).collect();
        return Err(format!("`{}` cannot explain its runs; --why works for {}", descriptor.lab.id, ids.join(", ")));
    };
    Ok(explain(query))
}

pub fn to_text(explanations: &[Explanation]) -> String {
    if explanations.is_empty() {
        return "Why: no anomaly".to_owned();
    }
    explanations.iter().map(lines).collect::<Vec<_>>().join("\n\n")
}

fn lines(explanation: &Explanation) -> String {
    let mut lines = vec![format!("{} at {}: {}", explanation.name, explanation.at.compact(), explanation.sentence)];
    lines.extend((1..).zip(&explanation.moments).map(|(number, moment)| format!("{number}. {}", moment.sentence)));
    lines.extend(explanation.rule.clone());
    lines.extend(explanation.cause_sentence.clone());
    let change = |change: &ChangeReport| {
        let verdict = change.verdict_label.to_lowercase();
        let rule = if change.rule.is_empty() { String::new() } else { format!("\n    {}", change.rule) };
        format!("{} ({verdict}): {}{rule}", change.title, change.sentence)
    };
    lines.extend(explanation.changes.iter().map(change));
    lines.extend(explanation.no_remedy.map(str::to_owned));
    lines.join("\n  ")
}

pub fn to_json(explanation: &Explanation) -> Value {
    let value = explanation.value.as_ref().map(|value| match value {
        Stored::Number(number) => json!(number),
        other => json!(other.to_string()),
    });
    json!({
        "kind": explanation.kind.name(),
        "at_ms": in_ms(explanation.at),
        "value": value,
        "sentence": explanation.sentence,
        "cause": explanation.cause,
        "necessary": explanation.necessary,
        "moments": explanation.moments.iter().map(moment_to_json).collect::<Value>(),
        "changes": explanation.changes.iter().map(change_to_json).collect::<Value>(),
    })
}

fn in_ms(at: Tick) -> Value {
    json_number(at.0 as f64 / 1_000.0)
}

fn moment_to_json(moment: &MomentReport) -> Value {
    json!({ "at_ms": in_ms(moment.at), "fact": moment.fact, "servers": moment.servers, "sentence": moment.sentence })
}

fn change_to_json(change: &ChangeReport) -> Value {
    let price: serde_json::Map<String, Value> =
        change.price.iter().map(|(kind, n)| (kind.name().to_owned(), json!(n))).collect();
    let mut object = json!({
        "change": change.notation,
        "verdict": change.verdict.name(),
        "price": price,
        "query": change.query,
        "sentence": change.sentence,
    });
    if let Verdict::TimingDependent { recurs, .. } = change.verdict {
        object["recurs"] = json!(recurs);
    }
    object
}

#[cfg(test)]
mod tests {
    use faultline_platform::query::encode_query;

    use super::*;

    fn explained(lab: &str, query: &str) -> Vec<Explanation> {
        explain(labs::descriptor(lab).unwrap(), &encode_query(query)).unwrap()
    }

    /// Returns whether `actual` has everything in `expected`. A price must be equal.
    fn contains(actual: &Value, expected: &Value) -> bool {
        match (actual, expected) {
            (_, Value::Object(fields)) => fields.iter().all(|(key, value)| match key.as_str() {
                "price" => actual[key] == *value,
                "at_ms" => (actual[key].as_f64().unwrap() - value.as_f64().unwrap()).abs() <= 0.1,
                _ => contains(&actual[key], value),
            }),
            (Value::Array(all), Value::Array(wanted)) => {
                all.len() == wanted.len() && all.iter().zip(wanted).all(|(one, other)| contains(one, other))
            }
            _ => actual == expected,
        }
    }

    #[test]
    fn every_case_is_explained_as_expected() {
        let file: Value = serde_json::from_str(include_str!("../../tests/why/cases.json")).unwrap();
        let mut failures = Vec::new();
        for case in file["cases"].as_array().unwrap() {
            let explanations = explained(case["lab"].as_str().unwrap(), case["query"].as_str().unwrap());
            let entries: Vec<Value> = explanations.iter().map(to_json).collect();
            let sorted = |mut kinds: Vec<Value>| {
                kinds.sort_by_key(Value::to_string);
                kinds
            };
            let kinds = sorted(
                entries.iter().map(|entry| entry["kind"].clone()).filter(|kind| kind != "two_leaders").collect(),
            );
            let entry = entries.iter().find(|entry| entry["kind"] == case["expect"]["kind"]).unwrap_or(&Value::Null);
            let last_servers =
                entry["moments"].as_array().and_then(|moments| moments.last()).map(|last| &last["servers"]);
            let is_right = kinds == sorted(case["kinds"].as_array().unwrap().clone())
                && contains(entry, &case["expect"])
                && case.get("last_servers").is_none_or(|servers| Some(servers) == last_servers);
            if !is_right {
                failures.push(format!("{}: {kinds:?}\n{entry}", case["id"]));
            }
        }
        assert!(failures.is_empty(), "{}", failures.join("\n\n"));
    }

    #[test]
    fn the_text_has_the_moments_the_cause_and_the_changes() {
        let text = to_text(&explained("quorum", "live=260ms&r=1&lat=6ms..7ms&timeout=24ms&do=157 partition c0 | r2"));
        expect_test::expect![[r#"
            Stale read at 206.187ms: Ben got 5, although 6 was already saved.
              1. C missed the 6, because you cut its link to Ana.
              2. A and B confirmed the 6. That meets W = 2, so Ana was told “Saved”.
              3. C replied first, without the 6. That meets R = 1, so Ben got 5.
              R + W ≤ N, so a read can miss every replica that confirmed a write.
              Your cut caused it.
              R = 2 (guaranteed): No stale read, but every read waits for 2 replies.
                When R + W > N (2 + 2 > 3), every read overlaps every saved write.
              W = 3 (guaranteed): No stale read, but Ana cannot save while the cut lasts.
                When R + W > N (1 + 3 > 3), every read overlaps every saved write.
              Background read repair (not enough): It still happens.
                Read repair updates stale replicas after the read has been answered, so it can help only later reads.
              Without your cut (works here): Ben’s read is not stale."#]]
        .assert_eq(&text);
    }

    #[test]
    fn a_sloppy_quorum_names_its_stand_in() {
        let query =
            "live=260ms&lat=6ms..7ms&timeout=24ms&hints=on&sloppy=on&do=157 partition c0 | r0;158 partition c0 | r1";
        assert!(to_text(&explained("quorum", query)).contains("C (also standing in for"));
    }

    #[test]
    fn a_run_without_an_anomaly_and_a_lab_without_explanations_say_so() {
        assert_eq!(to_text(&explained("quorum", "live=260ms&do=")), "Why: no anomaly");
        let error = explain(labs::descriptor("cache").unwrap(), "").err().unwrap();
        assert!(error.contains("--why works for") && error.contains("quorum"), "{error}");
    }
}
