//! `faultline check`: which consistency models allow the history in a file.

use std::fs::File;
use std::io::Read;

use clap::{Args, ValueEnum};
use faultline_model::analysis::consistency::{Assessment, FULL_BUDGET, History, Model, Verdict, assess};
use faultline_platform::history_file::{self, BYTES_MAX, Change, Choices, Dependency, ImportedHistory};

/// The flags that settle what a file leaves open.
#[derive(Args, Debug, PartialEq)]
pub struct AssumptionArgs {
    /// The value with which every key starts [default: nil, or 0 if that explains more of the history]
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    initial: Option<String>,
    /// What a successful read of nil means [default: count]
    #[arg(long, value_name = "MEANING")]
    nil_reads: Option<NilReads>,
    /// What a CAS that failed without a reason did [default: ignore in Jepsen's formats, and compare in tables]
    #[arg(long, value_name = "MEANING")]
    failed_cas: Option<FailedCas>,
    /// What orders Jepsen entries whose `:time` contradicts the file [default: time if the file is grouped by process]
    #[arg(long, value_name = "BY")]
    order: Option<Order>,
}

#[derive(ValueEnum, Clone, Copy, Debug, PartialEq)]
enum NilReads {
    /// The key had no value
    Count,
    /// Nothing, as in Knossos
    Ignore,
}

#[derive(ValueEnum, Clone, Copy, Debug, PartialEq)]
enum FailedCas {
    /// It found another value than the expected one, as in Porcupine
    Compare,
    /// It never happened, as in Knossos
    Ignore,
}

#[derive(ValueEnum, Clone, Copy, Debug, PartialEq)]
enum Order {
    File,
    Time,
}

impl From<AssumptionArgs> for Choices {
    fn from(AssumptionArgs { initial, nil_reads, failed_cas, order }: AssumptionArgs) -> Choices {
        Choices {
            initial,
            ignores_nil_reads: nil_reads == Some(NilReads::Ignore),
            compares_failed_cas: failed_cas.map(|meaning| meaning == FailedCas::Compare),
            orders_by_time: order.map(|order| order == Order::Time),
        }
    }
}

/// The result of a check.
#[derive(Debug)]
pub struct Output {
    pub text: String,
    /// The lines for stderr, which JSON has no place for.
    pub notes: Vec<String>,
    /// 0 if the history is linearizable, 1 if it is not, and 2 if that is not decided.
    pub code: u8,
}

/// Checks a file.
pub fn check(file: &str, is_json: bool, choices: &Choices) -> Result<Output, String> {
    let mut bytes = Vec::new();
    // One more byte is enough to tell that the file is too large.
    let read = File::open(file).and_then(|opened| opened.take(BYTES_MAX + 1).read_to_end(&mut bytes));
    read.map_err(|error| format!("cannot read {file}: {error}"))?;
    check_bytes(&bytes, is_json, choices).map_err(|error| format!("{file}: {}", printable(&error)))
}

fn check_bytes(bytes: &[u8], is_json: bool, choices: &Choices) -> Result<Output, String> {
    let ImportedHistory { history, summary, dependencies, .. } =
        history_file::read(bytes, choices).map_err(|error| error.to_string())?;
    let assessment = assess(&history, Model::Linearizable, FULL_BUDGET);
    let code = assessment.verdict(Model::Linearizable).is_allowed().map_or(2, |is_allowed| u8::from(!is_allowed));
    let results = if is_json { Vec::new() } else { results(&history, &assessment) };
    let gap = (!is_json && !dependencies.is_empty()).then(String::new);
    let lines = summary.into_iter().chain(results).chain(gap).chain(dependencies.iter().map(advice));
    let lines: Vec<String> = lines.map(|line| printable(&line)).collect();
    let (text, notes) = if is_json { (json(&assessment), lines) } else { (lines.join("\n"), Vec::new()) };
    Ok(Output { text, notes, code })
}

/// States a dependency with the flag that changes it.
fn advice(Dependency { change, sentence }: &Dependency) -> String {
    let (flag, value) = match *change {
        Change::Initial(ref value) => ("initial", value.as_str()),
        Change::IgnoresNilReads(is_on) => ("nil-reads", if is_on { "ignore" } else { "count" }),
        Change::ComparesFailedCas(is_on) => ("failed-cas", if is_on { "compare" } else { "ignore" }),
        Change::OrdersByTime(is_on) => ("order", if is_on { "time" } else { "file" }),
    };
    format!("{sentence} To assume that, pass `--{flag} {value}`.")
}

fn json(assessment: &Assessment) -> String {
    let member = |model: Model| {
        let verdict = assessment.verdict(model).is_allowed();
        format!("\"{}\": {}", model.id(), verdict.map_or("null".to_owned(), |is_allowed| is_allowed.to_string()))
    };
    format!("{{{}}}", Model::ALL.map(member).join(", "))
}

fn results(history: &History, assessment: &Assessment) -> Vec<String> {
    let mut lines = Model::ALL.map(|model| format!("{}: {}", model.name(), assessment.verdict(model).word())).to_vec();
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
        lines.extend(listed.iter().map(|op| format!("  line {}: {}", history.ops[*op].line, history.describe(*op))));
    }
    lines
}

/// Replaces the control characters of a file's text, which a terminal would obey.
fn printable(text: &str) -> String {
    text.replace(char::is_control, "\u{fffd}")
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;

    fn run(text: &str, is_json: bool) -> Result<Output, String> {
        check_bytes(text.as_bytes(), is_json, &Choices::default())
    }

    #[test]
    fn the_flag_that_a_dependency_names_reverses_the_verdict() {
        #[derive(clap::Parser)]
        struct Flags {
            #[command(flatten)]
            assumptions: AssumptionArgs,
        }
        let files = [
            include_str!("../../tests/histories/starts-at-zero.txt"),
            include_str!("../../tests/histories/lost-write-reads-nil.edn"),
            include_str!("../../tests/histories/grouped-by-process.edn"),
            "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :cas [1 2]\n0 :fail :cas [1 2]",
            "A: R(x)5@0..1",
        ];
        for file in files {
            let Output { notes, code, .. } = run(file, true).unwrap();
            let flag = notes.last().and_then(|note| note.split('`').nth(1)).expect(file);
            let flags: Flags = clap::Parser::parse_from(["check"].into_iter().chain(flag.split(' ')));
            assert_eq!(check_bytes(file.as_bytes(), true, &flags.assumptions.into()).unwrap().code, 1 - code, "{flag}");
        }
    }

    #[test]
    fn json_and_the_exit_code_agree_with_every_case() {
        let cases = include_str!("../../crates/model/tests/cases/histories.json");
        for case in serde_json::from_str::<Vec<serde_json::Value>>(cases).unwrap() {
            let Output { text: json, code, .. } = run(case["history"].as_str().unwrap(), true).unwrap();
            assert_eq!(serde_json::from_str::<serde_json::Value>(&json).unwrap(), case["expect"], "{}", case["name"]);
            assert_eq!([Some(true), Some(false), None][usize::from(code)], case["expect"]["linearizable"].as_bool());
        }
    }

    #[test]
    fn a_violation_is_explained_with_its_lines() {
        let text = run("Ana: W(x)1@0..3\nBen: R(x)0@5..8", false).unwrap().text;
        expect![[r#"
            Read 2 operations of 2 clients on 1 key as text. Keys start as 0.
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
        assert!(
            check("no-such-file.edn", true, &Choices::default())
                .unwrap_err()
                .starts_with("cannot read no-such-file.edn")
        );
        assert!(run("A: W(x)1\nB: oops", true).unwrap_err().starts_with("line 2: `oops` is not an operation"));
    }
}
