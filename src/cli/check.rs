//! `faultline check`: which consistency models allow the history in a file.

use std::fs::File;
use std::io::Read;

use faultline::platform::history_file::{self, BYTES_MAX, ImportedHistory};
use faultline::ui::format::pluralise;
use faultline_model::consistency::{Assessment, FULL_BUDGET, History, Model, Verdict, assess};

/// Checks a file. Returns the text to print, and the exit code: 0 if the history is linearizable, 1 if it is not, and 2
/// if that is not decided.
pub fn check(file: &str, is_json: bool) -> Result<(String, u8), String> {
    let mut bytes = Vec::new();
    // One more byte is enough to tell that the file is too large.
    let read = File::open(file).and_then(|opened| opened.take(BYTES_MAX + 1).read_to_end(&mut bytes));
    read.map_err(|error| format!("cannot read {file}: {error}"))?;
    check_bytes(&bytes, is_json).map_err(|error| format!("{file}: {}", printable(&error)))
}

fn check_bytes(bytes: &[u8], is_json: bool) -> Result<(String, u8), String> {
    let imported = history_file::read(bytes).map_err(|error| error.to_string())?;
    let assessment = assess(&imported.history, Model::Linearizable, FULL_BUDGET);
    let code = assessment.verdict(Model::Linearizable).is_allowed().map_or(2, |is_allowed| u8::from(!is_allowed));
    Ok((if is_json { json(&assessment) } else { text(&imported, &assessment) }, code))
}

fn json(assessment: &Assessment) -> String {
    let member = |model: Model| {
        let verdict = assessment.verdict(model).is_allowed();
        format!("\"{}\": {}", model.id(), verdict.map_or("null".to_owned(), |is_allowed| is_allowed.to_string()))
    };
    format!("{{{}}}", Model::ALL.map(member).join(", "))
}

fn text(ImportedHistory { history, format, n_left_out }: &ImportedHistory, assessment: &Assessment) -> String {
    let History { ops, clients, initial, .. } = history;
    let (n_ops, n_clients) = (pluralise(ops.len(), "operation"), pluralise(clients.len(), "client"));
    let mut lines = vec![format!("Read {n_ops} of {n_clients} as {format}. Keys start as {initial}.")];
    lines.extend((*n_left_out > 0).then(|| format!("Left out {n_left_out} that failed or returned nothing.")));
    lines.extend(Model::ALL.map(|model| format!("{}: {}", model.name(), assessment.verdict(model).word())));
    let mut reasons: Vec<&str> = assessment
        .verdicts
        .iter()
        .filter_map(|verdict| if let Verdict::Undecided(obstacle) = verdict { Some(obstacle.sentence()) } else { None })
        .collect();
    reasons.dedup();
    lines.extend(reasons.into_iter().map(str::to_owned));
    if let Some(conflict) = assessment.conflict() {
        lines.extend([String::new(), conflict.sentence.replace('\u{a0}', " ")]);
        let listed = if conflict.is_minimal { &conflict.ops[..] } else { &[conflict.culprit] };
        lines.extend(listed.iter().map(|op| format!("  line {}: {}", ops[*op].line, history.describe(*op))));
    }
    lines.iter().map(|line| printable(line)).collect::<Vec<_>>().join("\n")
}

/// Replaces the control characters of a file's text, which a terminal would obey.
fn printable(text: &str) -> String {
    text.replace(char::is_control, "\u{fffd}")
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;

    #[test]
    fn json_and_the_exit_code_agree_with_every_case() {
        let cases = include_str!("../../crates/model/tests/cases/histories.json");
        for case in serde_json::from_str::<Vec<serde_json::Value>>(cases).unwrap() {
            let (json, code) = check_bytes(case["history"].as_str().unwrap().as_bytes(), true).unwrap();
            assert_eq!(serde_json::from_str::<serde_json::Value>(&json).unwrap(), case["expect"], "{}", case["name"]);
            assert_eq!([Some(true), Some(false), None][usize::from(code)], case["expect"]["linearizable"].as_bool());
        }
    }

    #[test]
    fn a_violation_is_explained_with_its_lines() {
        let (text, _) = check_bytes(b"Ana: W(x)1@0..3\nBen: R(x)0@5..8", false).unwrap();
        expect![[r#"
            Read 2 operations of 2 clients as text. Keys start as 0.
            Linearizable: no
            Sequential: yes
            Causal: yes
            PRAM: yes
            Read your writes: yes
            Monotonic reads: yes

            Ana’s W(x)1 finishes before Ben’s read starts, yet Ben gets the older value 0.
              line 1: Ana’s W(x)1
              line 2: Ben’s R(x)0"#]]
        .assert_eq(&text);
    }

    #[test]
    fn a_bad_file_is_an_error() {
        assert!(check("no-such-file.edn", true).unwrap_err().starts_with("cannot read no-such-file.edn"));
        assert!(check_bytes(b"A: W(x)1\nB: oops", true).unwrap_err().starts_with("line 2: `oops` is not an operation"));
    }
}
