use expect_test::expect;
use faultline_model::analysis::consistency::{FULL_BUDGET, History, Model, assess};
use proptest::prelude::*;

use super::*;

const CSV: &str = "client,op,key,value,expected,start,end,outcome\n\
    1,write,x,1,,0,3.5,ok\n2,read,x,,,1,2,\n1,cas,x,2,1.0,4,9,failed\n2,write,y,7,,5,,\n2,read,x,,,6,7,timeout\n";
const EDN: &str = "; A comment\n[{:process 0, :type :invoke, :f :write, :value 1}\n\
    {:process :nemesis, :type :info, :f :start, :value \"cut [\"}\n\
    {:process 1, :type :invoke, :f :read, :value nil, :latency 0.5}\n{:process 1, :type :ok, :f :read, :value nil}\n\
    {:process 0, :type :info, :f :write, :value 1}\n\
    {:process 1, :type :invoke, :f :cas, :value [1 2]}\n{:process 1, :type :fail, :f :cas, :value [1 2]}\n\
    {:process 2, :type :invoke, :f :read, :value nil}\n{:process 2, :type :ok, :f :read, :value 1}]\n";

fn describe(bytes: impl AsRef<[u8]>) -> String {
    match read(bytes.as_ref(), &Choices::default()) {
        Ok(imported) => {
            let mut history = History::clone(&imported.history);
            history.compact();
            history.to_text(" ; ")
        }
        Err(error) => error.to_string(),
    }
}

/// Returns the verdict on linearizability with everything that the user is told, or the error.
fn judge(text: &str) -> String {
    match read(text.as_bytes(), &Choices::default()) {
        Ok(ImportedHistory { history, summary, dependencies, .. }) => {
            let verdict = assess(&history, Model::Linearizable, FULL_BUDGET).verdict(Model::Linearizable).word();
            let told = summary.into_iter().chain(dependencies.into_iter().map(|it| it.sentence));
            told.fold(verdict.to_owned(), |text, line| text + "\n  " + &line)
        }
        Err(error) => error.to_string(),
    }
}

#[test]
fn each_sample_file_gets_its_verdict_and_its_notes() {
    let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/histories")).unwrap();
    let paths: std::collections::BTreeSet<_> = folder.map(|entry| entry.unwrap().path()).collect();
    let result = |path: &std::path::PathBuf| {
        format!("{}: {}\n", path.file_name().unwrap().display(), judge(&std::fs::read_to_string(path).unwrap()))
    };
    expect_test::expect_file!["sample_verdicts.txt"].assert_eq(&paths.iter().map(result).collect::<String>());
}

#[test]
fn one_run_is_read_alike_in_each_of_jepsens_formats() {
    let events = [
        (0, "invoke", "read", "nil", ""),
        (0, "ok", "read", "0", ""),
        (1, "invoke", "cas", "[0 1]", ""),
        (1, "fail", "cas", "[0 1]", ""),
        (1, "invoke", "cas", "[0 2]", ""),
        (1, "fail", "cas", "[0 2]", "no-leader"),
        (1, "invoke", "cas", "[5 3]", ""),
        (1, "fail", "cas", "[5 3]", "precondition-failed"),
    ];
    let edn = events.map(|(process, stage, f, value, error)| {
        let error = if error.is_empty() { String::new() } else { format!(":error [:{error} \"unexpected\"]") };
        format!("{{:process {process} :type :{stage} :f :{f} :value {value} {error}}}\n")
    });
    let log = events.map(|(process, stage, f, value, error)| format!("{process}\t:{stage}\t:{f}\t{value}\t{error}\n"));
    let json = events.map(|(process, stage, f, value, error)| {
        let value = value.replace(' ', ",").replace("nil", "null");
        let error = if error.is_empty() { "null".to_owned() } else { format!("\"{error}\"") };
        format!("{{\"process\": {process}, \"type\": \"{stage}\", \"f\": \"{f}\", \"value\": {value}, \"error\": {error}}}\n")
    });
    for file in [edn.concat(), log.concat(), log.concat().replace('\t', "   "), json.concat()] {
        assert_eq!(describe(&file), "P0: R(x)0@0..2 ; P1: CAS(x)5>3!@3..5", "{file}");
        assert!(judge(&file).ends_with("found another value, the history is not linearizable."), "{file}");
    }
}

#[test]
fn valid_edn_that_is_rarely_written_is_read() {
    let file = |value: &str| {
        format!("{{:process 0 :type :invoke :f :write :value {value} :note \\\" :at #inst \"2026\"}} ; \"")
    };
    let values = ["1N", "1.5M", "123456789012345678901234567890", "\"d\\u00e9j\\u00e0 \\ud83d\\ude00\"", "\"1N\""];
    expect![[r#"
        init nil ; P0: W(x)1?@0..
        init nil ; P0: W(x)1.5?@0..
        init nil ; P0: W(x)123456789012345678901234567890?@0..
        init nil ; P0: W(x)"déjà 😀"?@0..
        init nil ; P0: W(x)1N?@0.."#]]
    .assert_eq(&values.map(|value| describe(file(value))).join("\n"));
}

#[test]
fn each_format_is_recognised_and_read() {
    let files = [
        CSV,
        EDN,
        "#jepsen.history.Op{:process 0 :type :invoke :f :cas :value [:k [0 1]]}\n\
         #jepsen.history.Op{:process 0 :type :ok :f :cas :value [:k [0 1]]}\n\
         #jepsen.history.Op{:process 0 :type :invoke :f :read :value [:k nil]}\n\
         #jepsen.history.Op{:process 0 :type :ok :f :read :value [:k 1]}",
        "INFO  jepsen.core - Starting\nINFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\tnil\n\
         INFO  jepsen.util - :nemesis\t:info\t:start\tnil\n\
         INFO  jepsen.util - 1\t:invoke\t:cas\t[1 2]\nINFO  jepsen.util - 1\t:fail\t:cas\t[1 2]\n\
         INFO  jepsen.util - 1\t:invoke\t:write\t3\nINFO  jepsen.util - 1\t:info\t:write\t:timed-out\n",
        "{\"client\": \"Ana\", \"op\": \"write\", \"value\": 1, \"start\": 1764000000000000001, \"end\": 1764000000000000002}\n\
         {\"client\": \"Ben\", \"op\": \"read\", \"value\": null, \"start\": 1764000000000000003, \"end\": 1764000000000000004}",
        "[{\"process\": 0, \"type\": \"invoke\", \"f\": \"cas\", \"value\": [0, 1]},\n\
         {\"process\": 0, \"type\": \"ok\", \"f\": \"cas\", \"value\": [0, 1]}]",
        "# Stale\nAna: W(x)1@0..3\n1 :r(x)0@5..8",
    ];
    expect![[r#"
        init nil ; P1: W(x)1@0..2 CAS(x)1>2!@3..5 ; P2: R(x)nil@0..2 W(y)7?@3..
        init nil ; P0: W(x)1?@0..2 ; P1: R(x)nil@0..2 ; P2: R(x)1@3..5
        P0: CAS(k)0>1@0..2 R(k)1@3..5
        init nil ; P0: R(x)nil@0..2 ; P1: W(x)3?@3..5
        init nil ; Ana: W(x)1@0..2 ; Ben: R(x)nil@3..5
        P0: CAS(x)0>1@0..2
        Ana: W(x)1@0..2 ; 1: R(x)0@3..5"#]]
    .assert_eq(&files.map(describe).join("\n"));
}

#[test]
fn a_stale_zero_that_nobody_wrote_is_the_initial_value() {
    assert_eq!(
        describe("client,op,value,start,end\nA,write,1,0,10\nB,read,0,20,30\n"),
        "A: W(x)1@0..2 ; B: R(x)0@3..5"
    );
}

#[test]
fn the_summary_says_what_a_separator_was_taken_to_mean() {
    for (times, meaning) in [("900,\"1,100\"", "thousands"), ("\"1,100\",900", "decimals")] {
        let file = format!("client,op,value,start,end\nA,write,1,{times}\nB,read,1,\"1,200\",\"1,300\"\n");
        let summary = faultline_model::job::run(start_reading(file.as_bytes(), &Choices::default()).unwrap()).summary;
        assert!(summary.iter().any(|line| line.contains(&format!("taken to mark {meaning}"))), "{summary:?}");
    }
}

#[test]
fn full_width_digits_are_the_same_value() {
    let file = "client,op,value,start,end\nA,write,1,0,1\nB,read,1,2,3\n";
    assert_eq!(describe(file.replace("write,1", "write,１")), describe(file));
}

#[test]
fn a_file_in_a_legacy_encoding_is_refused() {
    let message = describe(b"client,op,value,start,end\nZo\xeb,write,1,0,1\n");
    assert!(message.contains("“CSV UTF-8”"), "{message}");
}

#[test]
fn files_are_read_as_spreadsheets_and_windows_save_them() {
    for original in [CSV, EDN] {
        let utf16: Vec<u8> = format!("\u{feff}{original}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert_eq!(describe(utf16), describe(original));
        assert_eq!(describe(format!("\u{feff}{}", original.replace('\n', "\r\n"))), describe(original));
    }
    let variants = [
        CSV.replace(',', ";").replace("3.5", "3,5"),
        CSV.replace(',', "\t"),
        format!("Run 7\n\n{}\n,,,\n", CSV.replace("client,op", "Client, Operation").replace("start", "Start (ms)")),
        format!("```csv\n{CSV}```\n"),
        format!("sep=,\n{CSV}Total,,,11,,23,22.5,\n"),
        CSV.replace("outcome\n", "outcome\n,,,,,ms,ms,\n"),
        CSV.replace("ok\n", "OK.\n").replace("failed", "ｆａｉｌｅｄ").replace("3.5", "３．５"),
        CSV.replace("3.5", "3.5E+00").replace(",9,", ",9.0,").replace("\n2,", "\n2.0,"),
        CSV.replace("3.5", "\"3,5\""),
        CSV.replace(",9,", ",\"9,000.5\","),
        CSV.replace(',', ";").replace("3.5", "3,5").replace(";9;", ";9.000;"),
        CSV.replace(',', ";").replace("3.5", "3,5").replace(";9;", ";9\u{a0}000,5;"),
        CSV.replace("client,op,key", "thread,type,register").replace("start,end,outcome", "start_ns,End time,type"),
    ];
    for variant in variants {
        assert_eq!(describe(&variant), describe(CSV), "{variant}");
    }
}

#[test]
fn a_malformed_file_gets_the_line_and_the_fix() {
    let files = [
        String::new(),
        "PK\u{3}\u{4}".to_owned(),
        "name,age\nAna,7".to_owned(),
        CSV.replace(",end", ",until"),
        CSV.replace("3.5", "3,5"),
        CSV.replace("3.5", "soon"),
        CSV.replace("3.5", "1.76E+12"),
        CSV.replace("3.5", "12:00:03"),
        CSV.replace("3.5", "4.5"),
        "client,op,value,start,end,outcome\n1,write,1,0,1,failed\n1,read,,2,,timeout".to_owned(),
        CSV.replace("failed", "maybe"),
        CSV.replace("cas", "append"),
        EDN.replace("}]", "}"),
        EDN.replace(":value [1 2]}", ":value [1 2}"),
        EDN.replace(":f :cas", ":f :txn"),
        EDN.replace(":process 2, :type :ok", ":process 3, :type :ok"),
        EDN.replace(":process 2, :type :ok", ":process 2, :type :invoke"),
        EDN.replace(":value 1}]", ":value #{1 2}}]"),
        "0\t:invoke\t:read\tnil\n0\t:ok\t:read".to_owned(),
        "{\"client\": 1, \"op\": \"read\", \"value\": 1, \"start\": 0, \"end\": 1}\n{\"client\": 1,}".to_owned(),
        "{\"client\": 1, \"op\": \"read\", \"start\": 0, \"end\": 1}".to_owned(),
    ];
    expect![[r#"
        the file has no operations; write one such as `A: W(x)1@0..3`
        this is not a text file; unpack it, or save the table as CSV
        line 1: `name,age` needs a client in front, as in `P1: W(x)1`; a table needs a header with `client`, `op`, `value`, `start` and `end`
        line 1: the header needs a column `end`
        line 2: this row has more cells than the header; put any `,` in quotes
        line 2: the `end` is `soon`; write a plain number such as 1200.5, in any one unit
        line 2: a spreadsheet has rounded the `end` to `1.76E+12`; use the original file
        line 2: the `end` is the clock time `12:00:03`; convert it to a number, such as milliseconds since the start
        line 4: P1 starts CAS(x)1→2 before W(x)1 has ended; a client does one thing at a time, so correct the times or give one of them to another client
        there is nothing to check, because every operation failed or returned nothing
        line 4: `maybe` is not an outcome; use `ok`, `failed` or `timeout`
        line 4: `append` is not an operation on a register; use `read`, `write` or `cas`
        line 11: a bracket or a string is not closed, or a key has no value; is the file cut short?
        line 7: `}` has no opening bracket; remove it
        line 7: transactions (`txn`) cannot be checked; only `read`, `write` and `cas` on registers can
        line 10: process 3 completes an operation that it did not start; add its `invoke`
        line 10: process 2 is still waiting for its operation on line 9; add its completion
        line 10: the value is not that of a register; use a number or a word, or `[key value]`
        line 2: this entry is incomplete; it needs a type, an operation and a value
        line 2: this is not valid JSON; check column 14
        line 1: the `value` is missing; write `null` for nil"#]].assert_eq(&files.map(describe).join("\n"));
}

#[test]
fn files_beyond_the_limits_are_refused() {
    let rows =
        |n: usize| (0..n).fold("client,op,value,start,end\n".to_owned(), |csv, at| csv + &format!("1,w,1,{at},{at}\n"));
    assert!(read(rows(20_000).as_bytes(), &Choices::default()).is_ok());
    assert!(describe(rows(20_001)).starts_with("line 20002: the history has more than 20,000 operations"));
    assert!(
        describe("0 :invoke :write 1\n0 :ok :write 1\n".repeat(20_001)).starts_with("line 40001: the history has more")
    );
    assert_eq!(describe(vec![b' '; BYTES_MAX as usize + 1]), TOO_LARGE);
}

/// One file in each format.
const FORMATS: [&str; 6] = [
    CSV,
    EDN,
    include_str!("../../../../../tests/histories/current-jepsen-log.txt"),
    include_str!("../../../../../tests/histories/grouped-by-process.edn"),
    "{\"process\": 0, \"type\": \"invoke\", \"f\": \"cas\", \"key\": 1, \"value\": [0, 1], \"time\": 5}",
    "init x=5\nAna: W(x)1@0..3 CAS(x)1>2!@3..3; Ben: get(x) => \"a\"@1..9",
];

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), cases: 4_000, ..ProptestConfig::default() })]

    #[test]
    fn a_damaged_file_is_read_or_explained(
        format in 0..FORMATS.len(),
        at in 0..400_usize,
        n_cut in 0..20_usize,
        junk in r#"(\PC|[\]\[{}(),;:"\\\t\n.#0-9N]|E\+|\\u){0,4}"#,
    ) {
        let (original, at) = (FORMATS[format], at % FORMATS[format].len());
        let text = [&original[..at], &junk, original.get(at + n_cut..).unwrap_or_default()].concat();
        match read(text.as_bytes(), &Choices::default()) {
            Ok(imported) => prop_assert!(imported.history.ops.is_sorted_by_key(|op| (op.client, op.start))),
            Err(error) => prop_assert!(error.line as usize <= text.lines().count() + 1 && !error.message.is_empty()),
        }
    }

    #[test]
    fn any_bytes_are_read_or_explained(bytes: Vec<u8>) {
        prop_assert!(!describe(bytes).is_empty());
    }
}
