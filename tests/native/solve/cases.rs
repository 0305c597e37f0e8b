//! Runs `faultline report solve/<kind>` on `solve-cases.json`, whose answers were computed without Faultline.

use std::process::{Command, Output};

use serde_json::Value;

fn report(args: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_faultline")).arg("report").args(args).output().expect("the command runs")
}

fn texts(list: &Value) -> Vec<&str> {
    list.as_array().unwrap().iter().map(|text| text.as_str().unwrap()).collect()
}

#[test]
fn the_report_solves_every_case() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("../solve-cases.json")).unwrap();
    assert_eq!(cases.len(), 27);

    for case in cases {
        let givens =
            case["givens"].as_object().unwrap().iter().map(|(key, text)| format!("&{key}={}", text.as_str().unwrap()));
        let query = format!("find={}{}", case["find"].as_str().unwrap(), givens.collect::<String>());
        let output = report(&["--json", "--strict", &format!("solve/{}", case["kind"].as_str().unwrap()), &query]);
        assert!(output.status.success(), "{query}: {}", String::from_utf8_lossy(&output.stderr));
        let found: Value = serde_json::from_slice(&output.stdout).unwrap();

        let answers = found["answers"].as_array().unwrap();
        let shown: Vec<&str> = answers.iter().map(|answer| answer["text"].as_str().unwrap()).collect();
        assert_eq!(shown, texts(&case["answers"]), "{query}");

        let values: Vec<f64> = answers.iter().filter_map(|answer| answer["value"].as_f64()).collect();
        let expected: Vec<f64> = case["values"].as_array().unwrap().iter().filter_map(Value::as_f64).collect();
        let is_near = |(found, expected): (&f64, &f64)| (found / expected - 1.0).abs() < 1e-8;
        assert!(values.len() == expected.len() && values.iter().zip(&expected).all(is_near), "{query}: {values:?}");

        let lines = texts(&found["lines"]).join("\n");
        for mention in texts(&case["mentions"]) {
            assert!(lines.contains(mention), "{query} lacks {mention}:\n{lines}");
        }
    }
}

#[test]
fn a_working_uses_no_repair_time_that_was_not_given() {
    let output = report(&["solve/availability", "find=downtime&d=a 99% > b 99%&days=365"]);
    let text = String::from_utf8(output.stdout).unwrap().to_lowercase();
    assert!(text.contains("answer: 174.324 h") && !text.contains("repair") && !text.contains("mttr"), "{text}");
}

#[test]
fn only_a_server_that_can_be_elected_is_said_to_overwrite_an_entry() {
    let working =
        |logs: &str| String::from_utf8(report(&["solve/raft", &format!("find=committed&logs={logs}")]).stdout).unwrap();

    let unelectable = working("S1: 1 2 4;S2: 1 2 5;S3: 1 2 5;S4: 1;S5: 1 3");
    assert!(unelectable.contains("only after term 2") && !unelectable.contains("overwrite"), "{unelectable}");

    let figure_8 = working("S1: 1 2 4;S2: 1 2;S3: 1 2;S4: 1;S5: 1 3");
    assert!(figure_8.contains("S5 could overwrite it"), "{figure_8}");
}

#[test]
fn the_report_takes_a_sheets_link_and_names_what_is_wrong() {
    let linked = report(&["https://example.org/faultline/solve/quorums/?find=r&n=8&w=6"]);
    assert!(String::from_utf8_lossy(&linked.stdout).contains("Answer: R = 3"));

    for (args, message) in [
        (&["solve/quorums", "n=3&w=4&r=1"][..], "w: expected a whole number from 1 to 3"),
        (&["solve/quorums", "n=7&w=4"], "r: not given"),
        (&["solve/quorums", "n=7&w=4&r=4&colour=red"], "colour: "),
        (&["solve/rings"], "the sheets are availability, "),
    ] {
        let output = report(args);
        assert_eq!(output.status.code(), Some(2), "{args:?}");
        assert!(output.stdout.is_empty(), "{args:?}: {output:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains(message), "{args:?}: {output:?}");
    }
}
