//! Live mode of the failure-detector lab: servers send heartbeats ten times a second, either to one monitor or to each
//! other. Simulated time runs ten times as fast as in the other labs.

use std::rc::Rc;

use faultline_lab_kit::cluster::{
    ClientResult, ClusterLab, Counter, LiveStrings, Liveness, MessageGlyph, Notation, OpStatus, Panel, Participant,
    RunViewModel, ServerView, TimeSeries, trace_hops,
};
use faultline_model::protocols::membership::{Membership, MembershipViews, State};
use faultline_model::sim::closed_loop::{Phase, Round, play};
use faultline_model::sim::scenario::{AT_MAX, Step};
use faultline_model::sim::trace::Trace;
use faultline_model::sim::world::{EVENTS_MAX, Setup};
use faultline_model::units::tick::Tick;
use faultline_platform::format::milliseconds;
use faultline_viz::cluster::clients::Summarise;
use faultline_viz::cluster::draw::LINGER;
use faultline_viz::cluster::view_model::LabData;

use super::monitor::{self, MONITOR, Monitor};
use super::observations::{self, WatchVerdict, downtime_bands, last_transition, name};
use super::record::{Beliefs, ClusterRecord};
use crate::settings::{DetectorKind, MembershipConfig, Watcher};

const ONE_MONITOR: LiveStrings = LiveStrings {
    rows: &["Down", "Detected (ms)", "False\u{a0}positive", "You"],
    label: "Three servers send heartbeats to a monitor",
    hint: "Every heartbeat that arrives sets its server’s bar back to zero.",
    guarantees: &[("Accuracy: no [false positives](term:false-positive)", |result, _| {
        result.status == OpStatus::Anomaly
    })],
    has_wide_marks: true,
    explains_every_result: true,
    time_scale: 10,
};

impl ClusterLab for MembershipConfig {
    const COUNTERS: &'static [Counter] = super::goals::COUNTERS;

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> RunViewModel {
        let config = &phases[0].1;
        let steps = &config.scenario.steps;
        let has_monitor = config.watcher == Watcher::Monitor;
        let (record, trace) = play_phases(phases, until, has_monitor);

        let trace = Rc::new(trace);

        let probes = trace_hops(&*trace, Notation::default()).filter(|hop| !matches!(hop.glyph, MessageGlyph::Name(_)));
        let hops = probes.filter(|hop| !has_monitor || hop.to == Participant::Server(MONITOR)).collect();
        let servers = (0..trace.n_replicas).map(|server| server_views(steps, server)).collect();
        let mut panel =
            Panel { hops, servers, linger: Some(Tick(LINGER.0 * ONE_MONITOR.time_scale)), ..Panel::default() };

        let marks = if let Some(record) = record {
            let marks = observations::marks(&record.views, config.detector, &trace.messages, steps);
            panel.lab_data = LabData::new(Rc::new(record));
            marks
        } else {
            let views = MembershipViews::from_trace(&trace);
            let (monitor, marks, narration) = monitor::observe(phases, &views, &trace.messages, until);
            panel.lab_data = LabData::new(monitor);
            panel.narration = narration;
            marks
        };

        let view_model = RunViewModel::new(vec![panel], marks, vec![trace.clone()]);
        RunViewModel { bands: downtime_bands(steps), ..view_model }
    }

    fn liveness(model: &RunViewModel, at: Tick) -> Option<Liveness> {
        let names: Vec<String> =
            undetected(&model.panels[0], at).into_iter().map(|server| name(server).to_string()).collect();
        let awaited =
            (!names.is_empty()).then(|| format!("Not every watcher has detected the crash of {}.", names.join(", ")));
        Some(Liveness { name: "Completeness: a watched server’s crash is eventually detected", awaited })
    }

    const STRINGS: &'static LiveStrings = &ONE_MONITOR;
    const RELEASED_ROW_NAMES: &'static [(&'static str, &'static str)] =
        &[(ONE_MONITOR.rows[1], "Found (ms)"), (ONE_MONITOR.rows[2], "False positive")];

    fn strings(&self) -> &'static LiveStrings {
        if self.has_monitor() {
            &ONE_MONITOR
        } else {
            &LiveStrings {
                label: "Servers that watch each other",
                hint: "Every server watches the others. Press one to crash it, and see who notices.",
                ..ONE_MONITOR
            }
        }
    }

    fn play_prompt(&self) -> Option<&'static str> {
        Some("Press a server to crash it. Which timeout detects that quickly, with few false positives?")
    }

    fn explain_settings(&self) -> String {
        let [interval, timeout] = [self.interval, self.heartbeat_timeout].map(milliseconds);
        format!("Each server sends a heartbeat every {interval}, and is declared dead after {timeout} of silence.")
    }

    fn describe_change(_: &str, value: &str) -> (String, String) {
        let value = value.replace("ms", " ms");
        (format!("The timeout is now {value}, from each server’s next heartbeat on."), format!("timeout {value}"))
    }

    fn choices(_: &str) -> &'static [(&'static str, &'static str)] {
        &[
            ("110ms", "110 ms"),
            ("150ms", "150 ms"),
            ("200ms", "200 ms"),
            ("300ms", "300 ms"),
            ("500ms", "500 ms"),
            ("1s", "1 s"),
        ]
    }

    fn summariser(&self) -> Summarise {
        summarise
    }
}

/// Runs the simulator. A run with a monitor has no record, because its picture shows no probes or beliefs.
fn play_phases(
    phases: &[(Tick, MembershipConfig)],
    until: Tick,
    has_monitor: bool,
) -> (Option<ClusterRecord>, Trace<Membership>) {
    let setup = Setup { settle: AT_MAX, n_events_max: EVENTS_MAX, ..simulated(&phases[0].1, has_monitor).setup() };
    let phases = phases.iter().map(|(from, config)| {
        let protocol = simulated(config, has_monitor).protocol();
        Phase { from: *from, protocol, round: Round::default() }
    });
    let phases: Vec<Phase<Membership>> = phases.collect();

    let mut beliefs = (!has_monitor).then(|| Beliefs::new(phases[0].protocol));
    let run = play(&setup, &phases, until, &mut |snapshot| beliefs.iter_mut().for_each(|it| it.observe(snapshot)));
    (beliefs.map(|beliefs| beliefs.finish(&run.trace)), run.trace)
}

/// Returns the cluster that the simulator runs, in which a monitor is one more server.
fn simulated(config: &MembershipConfig, has_monitor: bool) -> MembershipConfig {
    if has_monitor {
        MembershipConfig { servers: MONITOR + 1, detector: DetectorKind::Timeout, ..config.clone() }
    } else {
        config.clone()
    }
}

/// Returns the servers that are down at `at`, and that not all their watchers count as dead.
fn undetected(panel: &Panel, at: Tick) -> Vec<u8> {
    let n = panel.servers.len();
    let is_down = |server: usize| panel.servers[server].at(at).is_some_and(|view| view.is_down);
    let matrix = panel.lab_data.get::<Rc<ClusterRecord>>().map(|record| record.views.at(at));
    let is_missed = |server: usize| match (panel.lab_data.get::<Monitor>(), &matrix) {
        (Some(monitor), _) => monitor.servers.get(server).is_some_and(|watched| {
            !matches!(watched.verdict.at(at), Some(WatchVerdict::Dead | WatchVerdict::FalsePositive))
        }),
        (_, Some(matrix)) => (0..n).any(|other| !is_down(other) && matrix[other * n + server] != State::Dead),
        _ => false,
    };
    (0..n).filter(|server| is_down(*server) && is_missed(*server)).map(|server| server as u8).collect()
}

/// Gives the latest detection time, and counts the false positives.
fn summarise(results: &[ClientResult], _: Tick) -> Vec<(String, bool)> {
    let latest = results.iter().rev().find_map(|result| result.values[0]);
    let detection = latest.map_or_else(|| "No detection".to_owned(), |ms| format!("Last detection: {ms} ms"));
    let false_positives = match results.iter().filter(|result| result.status == OpStatus::Anomaly).count() {
        0 => ("no false positives".to_owned(), false),
        n => (format!("[{n} false positive{}](term:false-positive)", if n == 1 { "" } else { "s" }), true),
    };
    vec![(detection + " · ", false), false_positives]
}

/// Returns when a server is up and when it is down.
fn server_views(steps: &[Step], server: u8) -> TimeSeries<ServerView> {
    let mut times: Vec<Tick> = steps.iter().map(|step| step.at).chain([Tick::ZERO]).collect();
    times.sort_unstable();
    let mut views = TimeSeries::default();
    for at in times {
        views.push(at, ServerView { is_down: last_transition(steps, server, at).is_down, ..ServerView::default() });
    }
    views
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::cluster::live_summary;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_lab_tests::run_cache::check_run_cache;
    use faultline_platform::query::encode_query;

    use super::*;
    use crate::run::observations::LATE;

    fn report(query: &str) -> String {
        live_summary(&MembershipConfig::from_query(&encode_query(query)).0).expect("a live run").text
    }

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<MembershipConfig>();
    }

    #[test]
    fn a_crash_is_no_false_positive_even_if_the_server_restarts_later() {
        let text = report("live=3s&servers=5&way=timeout&every=100ms&silence=300ms&do=1100 crash r2;2000 restart r2");
        assert!(text.contains("C crashed.") && !text.contains("is running, but"), "{text}");
    }

    #[test]
    fn a_detection_under_an_earlier_timeout_says_so() {
        let query = "live=2s&watch=monitor&every=100ms&silence=250ms&lat=20ms&loss=0&do=500 crash r0";
        assert!(report(&format!("{query}&set=600ms silence=550ms")).contains("earlier timeout of 250 ms"));
        assert!(!report(query).contains("earlier timeout"));
    }

    #[test]
    fn a_detection_after_the_monitors_outage_says_so() {
        let query = "live=2s&watch=monitor&every=100ms&silence=250ms&lat=20ms&loss=0&do=500 crash r0";
        assert!(report(&format!("{query};510 crash r3;900 restart r3")).contains("only when it restarted"));
        assert!(!report(query).contains("only when it restarted"));
    }

    #[test]
    fn a_monitor_that_is_down_notices_nothing() {
        let query = "live=2s&watch=monitor&every=100ms&silence=250ms&lat=80ms&loss=30&do=500 crash r3;900 crash r0";
        let (config, end) = (MembershipConfig::from_query(&encode_query(query)).0, Tick(2_000_000));
        let model = MembershipConfig::simulate(&[(Tick::ZERO, config)], end);
        let (since, caption) = model.panels[0].narration.entry_at(end).expect("a caption");
        assert_eq!(*since, Tick(900_000), "a sentence from before the latest action is not shown");
        assert!(caption.starts_with("The monitor itself is down"), "{caption}");
    }

    #[test]
    fn a_false_positive_names_its_cause() {
        for (steps, cause) in [
            ("500 partition r1 | r3", "lost at the cut link"),
            ("500 hold r1 | r3", LATE),
            ("500 slow r3 500", LATE),
            ("500 crash r1;740 restart r1", "restarted too recently"),
        ] {
            let text = report(&format!("live=2s&watch=monitor&every=100ms&silence=250ms&lat=80ms&do={steps}"));
            assert!(text.contains(cause), "{steps}: {text}");
        }
    }

    #[test]
    fn a_server_already_declared_dead_is_not_detected_at_once() {
        let query = "live=3s&servers=3&way=timeout&every=100ms&silence=300ms";
        for (cut_off, is_detected) in [("r0", true), ("r0 r1", false)] {
            let text = report(&format!("{query}&do=500 partition {cut_off} | r2;1500 crash r2"));
            assert!(!text.contains("after 0 ms"), "{text}");
            assert_eq!(text.contains("Some had already declared it dead"), is_detected, "{text}");
        }
    }

    #[test]
    fn completeness_waits_until_a_crash_is_detected() {
        for (query, in_the_end) in [
            ("watch=monitor&do=500 crash r0", &[][..]),
            ("watch=monitor&do=400 crash r3;500 crash r0", &[0]),
            ("servers=3&way=timeout&do=500 crash r0", &[]),
        ] {
            let config =
                MembershipConfig::from_query(&encode_query(&format!("live=2s&every=100ms&silence=250ms&{query}"))).0;
            let model = MembershipConfig::simulate(&[(Tick::ZERO, config)], Tick(2_000_000));
            assert_eq!(undetected(&model.panels[0], Tick(510_000)), [0], "{query}");
            assert_eq!(undetected(&model.panels[0], Tick(2_000_000)), in_the_end, "{query}");
        }
    }
}
