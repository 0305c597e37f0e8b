//! View model of the picture: one run, and a verdict for each crash point.

use faultline_model::topics::two_phase_commit::{CommitEvent, Execution, Participant, Verdict};

use super::settings::CommitConfig;
use super::strings;

/// How much of a run the picture shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reveal {
    Everything,
    /// The events before the crash, for a question about what follows.
    UpToCrash,
    /// The protocol without a crash, for a question about all crash points.
    ProtocolOnly,
}

/// The kind of a crash point's label.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    Safe,
    Blocked,
    Violated,
    /// Bank B cannot tell this crash point from the one in the picture.
    LookAlike,
    Unknown,
}

/// View model of a crash point.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PointVm {
    pub crash: Option<usize>,
    /// One or two short lines.
    pub label: String,
    pub mark: Mark,
    /// The crash point and its label in full, for screen readers.
    pub name: String,
}

impl PointVm {
    /// Labels the crash point of `run`, in the picture of `shown`.
    fn new(run: &Execution, shown: &Execution, config: &CommitConfig, reveal: Reveal) -> PointVm {
        let crash = run.crash();
        let name = strings::crash_point(crash);
        if reveal != Reveal::Everything {
            return PointVm { crash, label: "?".to_owned(), mark: Mark::Unknown, name };
        }
        if !config.has_crash && run != shown {
            return PointVm { crash, label: "crash\nhere".to_owned(), mark: Mark::Unknown, name };
        }

        if config.is_view_of_b {
            let (label, mark) = compare_for_b(run, shown);
            let name = format!("{name}: {}", label.replace('\n', " "));
            return PointVm { crash, label: label.to_owned(), mark, name };
        }

        let (label, mark) = verdict(run);
        PointVm { crash, label, mark, name: strings::line(run) }
    }
}

/// View model of the picture.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PictureVm {
    pub run: Execution,
    /// The crash points in order of time.
    pub points: Vec<PointVm>,
    pub reveal: Reveal,
    pub is_view_of_b: bool,
}

impl PictureVm {
    pub fn new(config: &CommitConfig, reveal: Reveal) -> PictureVm {
        let crash = if reveal == Reveal::ProtocolOnly { None } else { config.crash() };
        let run = config.execute(crash);
        let points = config.execute_all().iter().map(|other| PointVm::new(other, &run, config, reveal)).collect();
        PictureVm { run, points, reveal, is_view_of_b: config.is_view_of_b }
    }

    /// Describes the picture for screen readers.
    pub fn description(&self) -> String {
        let events = shown_events(&self.run, self.reveal).iter();
        let events: Vec<String> = events.map(|event| strings::event(*event)).collect();
        let outcome = match self.reveal {
            Reveal::Everything => format!("{}.", strings::line(&self.run)),
            Reveal::UpToCrash | Reveal::ProtocolOnly => "The outcome of a crash is hidden.".to_owned(),
        };
        format!("Messages between a coordinator and two banks. {} {outcome}", events.join(" "))
    }
}

/// Returns the events of a run that the picture may show.
pub fn shown_events(run: &Execution, reveal: Reveal) -> &[CommitEvent] {
    let events = run.events();
    if reveal == Reveal::Everything {
        return events;
    }

    let crash = events.iter().position(|event| *event == CommitEvent::Crash);
    crash.map_or(events, |at| &events[..=at])
}

fn verdict(run: &Execution) -> (String, Mark) {
    match run.verdict() {
        Verdict::Agreed(decision) if run.blocks() => {
            (format!("wait, then\n{}", strings::verb(decision)), Mark::Blocked)
        }
        Verdict::Agreed(decision) => (format!("both\n{}", strings::verb(decision)), Mark::Safe),
        Verdict::AgainstLog(decision) => (format!("wrong\n{}", strings::verb(decision)), Mark::Violated),
        Verdict::NotAtomic => ("banks\ndisagree".to_owned(), Mark::Violated),
        _ => (format!("{}\nblocked", strings::blocked_banks(run)), Mark::Blocked),
    }
}

fn compare_for_b(other: &Execution, shown: &Execution) -> (&'static str, Mark) {
    if other.seen_by(Participant::B) != shown.seen_by(Participant::B) {
        ("differs\nfor B", Mark::Unknown)
    } else if other == shown {
        ("this\nrun", Mark::LookAlike)
    } else {
        ("same\nfor B", Mark::LookAlike)
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    fn picture(query: &str, reveal: Reveal) -> PictureVm {
        PictureVm::new(&CommitConfig::from_query(query).0, reveal)
    }

    fn labels(vm: &PictureVm) -> String {
        vm.points.iter().map(|point| point.label.replace('\n', " ")).collect::<Vec<_>>().join(" | ")
    }

    #[test]
    fn each_crash_point_has_its_verdict() {
        for (query, expected) in [
            ("", "both abort | A blocked | both blocked | both blocked | B blocked | both commit"),
            ("silence=abort", "both abort | both abort | both abort | wrong abort | banks disagree | both commit"),
            ("view=b", "differs for B | differs for B | same for B | same for B | this run | differs for B"),
            ("crash=off", "crash here | crash here | crash here | crash here | crash here | both commit"),
        ] {
            assert_eq!(labels(&picture(query, Reveal::Everything)), expected, "{query}");
        }
    }

    #[test]
    fn neither_a_contradicted_log_nor_a_wait_for_the_restart_is_marked_safe() {
        let mark = |query, at: usize| picture(query, Reveal::Everything).points[at].mark;
        assert_eq!(mark("silence=abort", 3), Mark::Violated);
        assert_eq!(mark("silence=commit&keeper=restart", 2), Mark::Violated);
        assert_eq!(mark("keeper=restart", 3), Mark::Blocked);
    }

    #[test]
    fn a_question_shows_nothing_that_follows_the_crash() {
        for reveal in [Reveal::UpToCrash, Reveal::ProtocolOnly] {
            let [waits, aborts] = ["", "silence=abort"].map(|query| picture(query, reveal));
            assert_eq!((waits.description(), &waits.points), (aborts.description(), &aborts.points));
            assert_eq!(labels(&waits), "? | ? | ? | ? | ? | ?");
        }
    }
}
