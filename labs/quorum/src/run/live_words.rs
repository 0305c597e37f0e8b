//! The words and the pace of the quorum lab's live run.

use faultline_lab_kit::cluster::Counter;
use faultline_lab_kit::cluster::{ClusterLab, LiveStrings, MONOTONIC_READS, READ_WRITE_GUARANTEES, RunViewModel};
use faultline_lab_kit::scenario::live_params::config_at;
use faultline_model::units::tick::Tick;

use super::{ClosedForm, report};
use crate::settings::QuorumConfig;
use crate::strings;

/// The strings of a run in which Ben writes too.
const TWO_WRITERS: &LiveStrings = &LiveStrings {
    rows: &["Ana saved", "Ben saved", "You"],
    label: "Ana and Ben take turns to write to the replicas",
    ..*<QuorumConfig as ClusterLab>::STRINGS
};

/// A run with a longer round trip plays faster, or a request would take many seconds on screen.
const NEAR_MAX: Tick = Tick::from_millis(30);
const FAR: &LiveStrings = &LiveStrings { time_scale: 5, ..*<QuorumConfig as ClusterLab>::STRINGS };
const TWO_WRITERS_FAR: &LiveStrings = &LiveStrings { time_scale: FAR.time_scale, ..*TWO_WRITERS };

/// With distances, a second shows 60 ms. The guide says what to press, so the caption introduces the scene.
const DISTANT: &LiveStrings = &LiveStrings {
    hint: "Ana writes, and Ben reads just after her. Far replicas take longer to reach.",
    time_scale: 6,
    ..*<QuorumConfig as ClusterLab>::STRINGS
};
const TWO_WRITERS_DISTANT: &LiveStrings = &LiveStrings { time_scale: DISTANT.time_scale, ..*TWO_WRITERS };

/// The history chart's scale for each millisecond to the farthest replica. A mark is then as long as its wait.
const CHART_SCALE_PER_MS: f64 = 0.036;

impl ClusterLab for QuorumConfig {
    const COUNTERS: &'static [Counter] = super::goals::COUNTERS;

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> RunViewModel {
        super::live::simulate(phases, until)
    }

    const STRINGS: &'static LiveStrings = &LiveStrings {
        rows: &["Ana saved", "Ben got", "You"],
        label: "Ana writes to the replicas, and Ben reads from them",
        hint: "Press a server to crash it, or a link to cut it.",
        guarantees: &[READ_WRITE_GUARANTEES[0], MONOTONIC_READS, READ_WRITE_GUARANTEES[2]],
        has_wide_marks: false,
        explains_every_result: false,
        time_scale: 1,
    };

    fn strings(&self) -> &'static LiveStrings {
        if self.distances.is_some() {
            return if self.ben_writes { TWO_WRITERS_DISTANT } else { DISTANT };
        }
        match (self.ben_writes, self.round_trips.slowest() > NEAR_MAX) {
            (false, false) => Self::STRINGS,
            (false, true) => FAR,
            (true, false) => TWO_WRITERS,
            (true, true) => TWO_WRITERS_FAR,
        }
    }

    fn chart_scale(&self) -> f64 {
        match self.distances {
            Some(distances) => (distances.far().0 as f64 / 1_000.0 * CHART_SCALE_PER_MS).max(1.0),
            None => self.strings().time_scale as f64,
        }
    }

    fn play_prompt(&self) -> Option<&'static str> {
        Some(if self.ben_writes {
            "Ana and Ben take turns to write. Press a server to crash it, or a link to cut it."
        } else {
            "Ana keeps writing and Ben keeps reading. Press a server to crash it, or a link to cut it."
        })
    }

    fn explain_settings(&self) -> String {
        let has_overlap = self.sizes_overlap();
        let plays_worst_case = self.has_head_start() && self.scenario.live.until.is_some();

        if has_overlap && self.is_sloppy() {
            strings::SLOPPY_OVERLAP.to_owned()
        } else if has_overlap {
            "Every read [overlaps](term:quorum-overlap) every completed write.".to_owned()
        } else if plays_worst_case {
            format!("A read can be [stale](term:stale-read). {}", strings::WORST_CASE)
        } else {
            "A read need not overlap the last write, so it can be [stale](term:stale-read).".to_owned()
        }
    }

    fn describe_change(key: &str, value: &str) -> (String, String) {
        let s = if value == "1" { "" } else { "s" };
        let (sentence, name) = match key {
            "r" => (format!("A read now needs {value} repl{}.", if value == "1" { "y" } else { "ies" }), "R"),
            "w" => (format!("A write now needs {value} confirmation{s}."), "W"),
            _ => (format!("Writes now go to {value} replica{s}."), "N"),
        };
        (sentence, format!("{name} = {value}"))
    }

    /// Without a fault, every replica would soon have held that value anyway.
    fn opening_note(&self) -> Option<String> {
        let has_kept_fault = self.scenario.steps.iter().any(|step| step.at == Tick::ZERO);
        let note = || {
            format!(
                "A new run, with the same faults. Every replica starts with the last saved value, {}.",
                self.initial
            )
        };
        (self.initial > 0 && has_kept_fault).then(note)
    }

    fn run_label(&self) -> Option<String> {
        Some(format!("Before: N = {}, W = {}, R = {}", self.n, self.w, self.r))
    }

    fn report_details(&self, _: &RunViewModel, now: Tick) -> String {
        let last = config_at(self, now);
        report::quorum_report(&last, &ClosedForm::new(&last)) + "\n"
    }
}
