//! `faultline report` and `faultline embed-options`: a lab's results and embed options as text.

use faultline::content::LABS;
use faultline::labs;
use faultline::platform::query;

/// Runs a lab and returns its report. Warnings about the query go to stderr.
///
/// Without a `query`, `lab` may also be the URL of a lab.
pub fn report(lab: &str, query: Option<&str>) -> Result<String, String> {
    let (lab, query) = match query {
        Some(query) => (lab, &*query::encode_query(query)),
        None => split_url(lab),
    };
    let descriptor = labs::descriptor(lab).ok_or_else(|| unknown_lab(lab))?;
    let report = (descriptor.report)(query);
    for warning in &report.warnings {
        eprintln!("note: {warning}");
    }
    Ok(format!("{}\nFingerprint: {}", report.text, report.fingerprint))
}

/// Returns a lab's embed options, as tab-separated lines of kind, name and label.
pub fn embed_options(lab: &str) -> Result<String, String> {
    let options = labs::embed_options(lab).ok_or_else(|| unknown_lab(lab))?;
    Ok(options.to_text().trim_end_matches('\n').to_owned())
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

    #[test]
    fn a_url_gives_the_same_report_as_its_lab_and_query() {
        let expected = report("quorum", Some("r=1&do=0 crash r2")).expect("a report");
        assert_eq!(report("https://example.org/course/labs/quorum/?r=1&do=0+crash+r2", None), Ok(expected.clone()));
        assert_eq!(report("quorum", None), report("quorum", Some("")));
        assert_ne!(report("quorum", None), Ok(expected));
    }

    #[test]
    fn an_unknown_lab_lists_the_known_ones() {
        let error = report("qorum", None).expect_err("no such lab");
        assert!(error.contains("`qorum`") && error.contains("quorum"), "{error}");
    }
}
