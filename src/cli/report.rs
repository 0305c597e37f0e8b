//! `faultline report` and `faultline embed-options`: a lab's results and embed options.

use faultline::labs::{self};
use faultline_platform::content::LABS;
use faultline_platform::query::{self, QueryParams};
use faultline_platform::{attachment, link_repair, permalink};
use serde_json::{Value, json};

use super::{solve, why};

/// The flags of `faultline report`.
#[derive(Clone, Copy)]
pub struct Options {
    pub json: bool,
    pub why: bool,
}

/// Runs a lab and returns its report. Fails if any part of the query cannot be used as given.
///
/// Without a `query`, `lab` may also be the URL of a lab. It may also name a sheet of Solve.
pub fn report(lab: &str, query: Option<&str>, options: Options) -> Result<String, String> {
    let link = link_repair::repair(lab);
    let (url, fragment) = link.split_once('#').unwrap_or((&link, ""));
    if let Some((sheet, linked_query)) = solve::split_url(url) {
        return solve::report(sheet, linked_query, query, options);
    }

    let (lab, linked_query) = if query.is_some() { (lab, "") } else { split_url(url) };
    let descriptor = labs::descriptor(lab).ok_or_else(|| unknown_lab(lab))?;
    let n_warnings = |query: &str| (descriptor.report)(query).warnings.len();
    let query = &query.map_or_else(|| linked_query.to_owned(), |query| encoded(query, n_warnings));

    let report = (descriptor.report)(query);
    let mut notes: Vec<String> = report.warnings.iter().map(ToString::to_string).collect();
    notes.extend(mismatch_note(query, &report.fingerprint));
    if attachment::value(fragment, attachment::STORY).is_some() {
        notes.push("story: a link’s own story is not run here; give the `scenario` of one of its steps".to_owned());
    }
    check_notes(&notes)?;

    let explanations = if options.why { Some(why::explain(descriptor, query)?) } else { None };
    if !options.json {
        let why = explanations.map(|explanations| format!("\n\n{}", why::to_text(&explanations))).unwrap_or_default();
        return Ok(format!("{}\nFingerprint: {}{why}", report.text, report.fingerprint));
    }

    let results: Value =
        (descriptor.numbers)(query).into_iter().map(|(key, value)| (key, json_number(value))).collect();
    let mut object = json!({
        "lab": lab,
        "query": (descriptor.canonical)(query),
        "fingerprint": report.fingerprint,
        "notes": [],
        "lines": report.text.lines().collect::<Vec<_>>(),
        "results": results,
    });
    if let Some(explanations) = explanations {
        object["why"] = explanations.iter().map(why::to_json).collect();
    }
    Ok(object.to_string())
}

/// Fails if there are notes, because the result would answer another question than the one that was asked.
pub(super) fn check_notes(notes: &[String]) -> Result<(), String> {
    if notes.is_empty() {
        return Ok(());
    }
    Err(format!(
        "the query cannot be run as given. A browser would open it with these notes:\n  {}",
        notes.join("\n  ")
    ))
}

/// Returns a note if the query is a permalink to a run with another fingerprint.
fn mismatch_note(query: &str, fingerprint: &str) -> Option<String> {
    let linked = QueryParams::parse(query).take_text("trace").filter(|trace| !trace.is_empty())?;
    let (title, text) = permalink::mismatch_warning(&linked, fingerprint)?;
    Some(format!("trace: {title}. {text}"))
}

/// Encodes a query from the command line, unless it is encoded already.
///
/// A space or a bare `%` shows that it is plain, and an escape that it is encoded. A `+` alone could be either, so it
/// stands for a space only if the lab then understands more.
pub(super) fn encoded(text: &str, n_warnings: impl Fn(&str) -> usize) -> String {
    let as_plain = query::encode_query(text);
    let is_escape = |after: &str| after.bytes().take_while(u8::is_ascii_hexdigit).count() >= 2;
    if text.contains(char::is_whitespace) || !text.split('%').skip(1).all(is_escape) {
        return as_plain;
    }
    let is_encoded = text.contains('%') || text.contains('+') && n_warnings(text) < n_warnings(&as_plain);
    if is_encoded { text.to_owned() } else { as_plain }
}

/// Writes a whole number without a fraction, so that typed languages can read a count as an integer.
pub(super) fn json_number(value: f64) -> Value {
    if value.fract() == 0.0 { json!(value as i64) } else { json!(value) }
}

/// Returns a lab's embed options, as tab-separated lines of kind, name and label.
pub fn embed_options(lab: &str) -> Result<String, String> {
    let descriptor = labs::descriptor(lab).ok_or_else(|| unknown_lab(lab))?;
    Ok(descriptor.embed_options_text().trim_end_matches('\n').to_owned())
}

/// Splits `https://…/labs/quorum/?r=1`, or any suffix of it that includes the lab's id, into the id and the query.
fn split_url(url: &str) -> (&str, &str) {
    let rest = url.rsplit_once("labs/").map_or(url, |(_, rest)| rest);
    let (lab, query) = rest.split_once('?').unwrap_or((rest, ""));
    (lab.trim_end_matches('/'), query)
}

fn unknown_lab(lab: &str) -> String {
    let ids: Vec<&str> = LABS.iter().map(|lab| lab.id).collect();
    format!("unknown lab `{lab}`; the labs are {}", ids.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: Options = Options { json: false, why: false };
    const JSON: Options = Options { json: true, why: false };

    #[test]
    fn a_url_gives_the_same_report_as_its_lab_and_query() {
        let expected = report("quorum", Some("r=1&do=0 crash r2"), TEXT).expect("a report");
        assert_eq!(
            report("https://example.org/course/labs/quorum/?r=1&do=0+crash+r2", None, TEXT),
            Ok(expected.clone())
        );
        assert_eq!(report("quorum", None, TEXT), report("quorum", Some(""), TEXT));
        assert_ne!(report("quorum", None, TEXT), Ok(expected));
    }

    fn json_report(url: &str) -> Value {
        report(url, None, JSON).expect("a report").parse().expect("valid JSON")
    }

    #[test]
    fn only_a_trace_that_differs_is_refused() {
        let copied = json_report("labs/quorum/?live=156ms&r=1&do=&at=100ms&trace=2.v0nc2w6#main");
        assert_eq!((&copied["fingerprint"], &copied["notes"]), (&json!("v0nc2w6"), &json!([])));
        let note = report("quorum?r=1&trace=2.aaaaaaa", None, TEXT).expect_err("another run");
        assert!(note.contains("aaaaaaa") && note.contains("9nbp71g"), "{note}");
    }

    #[test]
    fn the_json_has_the_lines_of_the_text_and_the_query_that_ran() {
        let (json, text) = (json_report("quorum?seed=1&r=1"), report("quorum", Some("r=1"), TEXT).unwrap());
        assert_eq!((&json["lab"], &json["query"]), (&json!("quorum"), &json!("r=1")));
        assert_eq!(json["lines"], json!(text.rsplit_once('\n').unwrap().0.lines().collect::<Vec<_>>()));
        assert_eq!(json_report("commit")["results"], json!({}));
    }

    #[test]
    fn the_results_are_right_and_documented() {
        let manual = include_str!("../../docs/reports.md");
        for (url, key, expected) in [
            ("quorum", "read_availability", 0.999_702),
            ("quorum?live=156ms&r=1&do=&set=100ms+r=3", "overlap", 2.0),
            ("cap", "cp_failed_requests", 2.0),
            ("cap?live=150ms&workload=value&do=49+partition+r0+r1+|+r2", "cp_failed_requests", 1.0),
            ("cap?live=on&workload=bank", "cp_overdrawn_months", 0.0),
            ("availability?d=a+99%25+>+b+99%25", "availability", 0.9801),
        ] {
            let results = &json_report(url)["results"];
            assert!((results[key].as_f64().expect(key) - expected).abs() < 1e-12, "{url}: {results}");
            for key in results.as_object().unwrap().keys() {
                let key = key.trim_start_matches("cp_").trim_start_matches("ap_");
                assert!(manual.contains(&format!("`{key}`")), "docs/reports.md lacks {key}");
            }
        }
    }

    #[test]
    fn an_unknown_lab_lists_the_known_ones() {
        let error = report("qorum", None, TEXT).expect_err("no such lab");
        assert!(error.contains("`qorum`") && error.contains("quorum"), "{error}");
    }

    #[test]
    fn a_query_that_is_not_understood_gives_no_result() {
        for (url, key) in [
            ("availability?d=a+99%25+>", "d: "),
            ("quorum?colour=red", "colour: "),
            ("quorum?w=99&r=1", "w: "),
            ("quorum?r=1&trace=2.aaaaaaa", "trace: "),
            ("labs/quorum/#story=1.abc", "story: "),
        ] {
            for options in [TEXT, JSON] {
                assert!(report(url, None, options).is_err_and(|error| error.contains(key)), "{url}");
            }
        }
        assert_eq!(report("quorum?r=1&amp;w=1", None, TEXT), report("quorum", Some("r=1&w=1"), TEXT));
    }

    #[test]
    fn the_query_in_the_json_gives_the_same_report() {
        for (lab, plain) in [
            ("availability", "d=a 90% > b 90%"),
            ("availability", "d=a mttf 100h"),
            ("quorum", "r=1&do=0 crash r2"),
            ("quorum", "r=a*b+c*d"),
        ] {
            let expected = report(lab, Some(plain), JSON).expect(plain);
            let json: Value = expected.parse().unwrap();
            assert_eq!(report(lab, json["query"].as_str(), JSON), Ok(expected));
        }
    }
}
