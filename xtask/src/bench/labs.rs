//! How the labs feel in Chromium: from a step of a control to the next paint, frames while a run of the quorum lab
//! plays, and how long searches and long runs take.
//!
//! All trials are drawn before, as they are some seconds after the page was opened. Each is measured as it is and on a
//! processor slowed four times.

use super::{Row, in_chromium};
use crate::serve;
use anyhow::{Context, Result};
use std::{collections::BTreeMap, path::PathBuf};

/// How much the processor is slowed, how that is said, and what a step of a slider may take then, in milliseconds.
const SLOWDOWNS: [(&str, &str, f64); 2] = [("1x", "", 16.0), ("4x", ", processor slowed 4 times", 50.0)];
/// Frames in a second while a run plays.
const FRAMES_BUDGET: f64 = 60.0;
/// How many messages should be in flight while frames are counted.
const FLYING_AIM: f64 = 100.0;

/// Work that a press begins: what it is, its lab, the promise of a search as a pattern, and its budget in seconds.
const LONG: [(&str, &str, Option<&str>, f64); 3] = [
    ("Raft lab: the search for figure 8", "raft/?own=off&do=0+write+c0+r0+x%3D1", Some("write (is|was) lost"), 5.0),
    ("quorum lab: the search for a run that is not linearizable", "quorum/?do=", Some("Linearizable"), 0.5),
    ("Raft lab: a thousand runs", "raft/?seed=1", None, 5.0),
];

/// Runs that go on: nine servers, and ten minutes of traffic.
const LIVE: [(&str, &str); 2] =
    [("n=9&r=1&w=1&do=&live=160ms", "nine servers"), ("do=&live=6s", "after ten minutes of traffic")];

/// All measurements of the labs in a built site.
pub fn rows(dist: PathBuf) -> Result<Vec<Row>> {
    let pages = crate::assets::files(&dist.join("labs"))?;
    let site = serve::serve_folder(dist)?;
    let lab = format!("{site}labs/quorum/");
    let mut rows = Vec::new();
    for n in [3, 9] {
        let times = in_chromium(&["slide", "slide", &format!("{lab}?n={n}")])?;
        rows.extend(slide_rows(n, &times)?);
    }
    for (query, label) in [("", "two systems of three"), ("?side=levels&nodes=5", "three systems of five")] {
        let times = in_chromium(&["timeout", "timeout", &format!("{site}labs/cap/{query}")])?;
        rows.extend(step_rows(&format!("CAP lab, {label} replicas: its slider"), "timeout", &times)?);
    }
    for (query, label) in LIVE {
        let times = in_chromium(&["live", "live", &format!("{lab}?{query}")])?;
        rows.extend(step_rows(&format!("quorum lab going on, {label}: a press on a server"), "live", &times)?);
        rows.extend(live_rows(label, &times)?);
    }
    let frames = in_chromium(&["play", "play", &format!("{lab}?{}", busy_link())])?;
    rows.extend(frame_rows(&frames)?);
    for lab in pages.iter().filter_map(|page| page.strip_suffix("/index.html")) {
        let times = in_chromium(&["control", "control", &format!("{site}labs/{lab}/")])?;
        // Not every lab has a slider or a list beside its picture.
        if !times.is_empty() {
            rows.extend(step_rows(&format!("lab {lab}: its first control"), "control", &times)?);
        }
    }
    for (label, lab, promise, budget_s) in LONG {
        let (measure, address) = (promise.map_or("trials", |_| "search"), format!("{site}labs/{lab}"));
        rows.push(long_row(label, budget_s, &in_chromium(&[measure, "long", &address, promise.unwrap_or_default()])?)?);
    }
    Ok(rows)
}

fn long_row(label: &str, budget_s: f64, numbers: &BTreeMap<String, f64>) -> Result<Row> {
    let (seconds, frames) = (number(numbers, "long")? / 1_000.0, number(numbers, "long-frames")?);
    Ok(Row {
        label: label.into(),
        value: format!("{seconds:.2} s, at {frames:.0} frames a second"),
        against: format!("budget {budget_s} s"),
        ratio: seconds / budget_s,
    })
}

fn number(numbers: &BTreeMap<String, f64>, name: &str) -> Result<f64> {
    numbers.get(name).copied().with_context(|| format!("the browser measured no {name}"))
}

fn slide_rows(n: u8, times: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    for slider in ["r", "n"] {
        let label = format!("quorum lab at N={n}: slider {}", slider.to_uppercase());
        rows.extend(step_rows(&label, &format!("slide-{slider}"), times)?);
    }
    Ok(rows)
}

/// A slider's steps, as they are and slowed.
fn step_rows(slider: &str, name: &str, times: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    for (slow, how, budget) in SLOWDOWNS {
        for (mark, which) in [("", "median"), ("-worst", "worst")] {
            let value = number(times, &format!("{name}-{slow}{mark}"))?;
            rows.push(Row {
                label: format!("{slider} to paint{how}, {which} of 24"),
                value: format!("{value:.1} ms"),
                against: format!("budget {budget:.0} ms"),
                ratio: value / budget,
            });
        }
    }
    Ok(rows)
}

/// Nine replicas of which each writes and reads for a client of its own, one after the other.
fn busy_link() -> String {
    let steps = (0..9).map(|client| {
        let (write, read, neighbour) = (12 * client, 12 * client + 60, (client + 1) % 9);
        let who = format!("c{client}+r{client}");
        format!("{write}..1400/120+write+{who}+k{client};{read}..1400/120+read+{who}+k{neighbour}")
    });
    format!("n=9&r=1&w=1&lat=20ms..60ms&do={}", steps.collect::<Vec<_>>().join(";"))
}

fn live_rows(label: &str, numbers: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let row = |(slow, how, _): (&str, &str, f64)| {
        let value = number(numbers, &format!("live-frames-{slow}"))?;
        Ok(Row {
            label: format!("quorum lab going on, {label}{how}: frames in a second"),
            value: format!("{value:.1}"),
            against: format!("budget {FRAMES_BUDGET:.0}"),
            ratio: value / FRAMES_BUDGET,
        })
    };
    SLOWDOWNS.into_iter().map(row).collect()
}

fn frame_rows(frames: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    for (slow, how, _) in SLOWDOWNS {
        let value = number(frames, &format!("play-{slow}"))?;
        let late = number(frames, &format!("play-{slow}-late"))?;
        rows.push(Row {
            label: format!(
                "quorum lab playing, 9 replicas{how}: frames in a second ({late:.0} % after more than 20 ms)"
            ),
            value: format!("{value:.1}"),
            against: format!("budget {FRAMES_BUDGET:.0}"),
            ratio: value / FRAMES_BUDGET,
        });
    }
    let flying = number(frames, "play-1x-flying")?;
    rows.push(Row {
        label: "the same: messages in flight, as the page says, median".into(),
        value: format!("{flying:.0}"),
        against: format!("aim {FLYING_AIM:.0}"),
        ratio: flying / FLYING_AIM,
    });
    Ok(rows)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bench::named_numbers;

    #[test]
    fn every_number_of_the_browser_becomes_a_row_beside_its_budget() {
        let mut text = String::from("play-1x 60\nplay-1x-late 0\nplay-4x 30\nplay-4x-late 50\nplay-1x-flying 90\n");
        for slider in ["r", "n"] {
            for (slow, ms) in [("1x", 8), ("4x", 100)] {
                text += &format!("slide-{slider}-{slow} {ms}\nslide-{slider}-{slow}-worst {}\n", 2 * ms);
            }
        }
        let numbers = named_numbers(&text);
        let ratios = |rows: Vec<Row>| rows.iter().map(|row| row.ratio).collect::<Vec<_>>();
        let of_slider = [0.5, 1.0, 2.0, 4.0];
        assert_eq!(ratios(slide_rows(3, &numbers).expect("all numbers")), [of_slider, of_slider].concat());
        let live = named_numbers("live-frames-1x 60\nlive-frames-4x 30\n");
        assert_eq!(ratios(live_rows("nine servers", &live).expect("all numbers")), [1.0, 0.5]);
        assert_eq!(ratios(frame_rows(&numbers).expect("all numbers")), [1.0, 0.5, 0.9]);
        let error = frame_rows(&BTreeMap::new()).err().expect("numbers are missing");
        assert!(error.to_string().contains("measured no play-1x"), "{error}");
    }
}
