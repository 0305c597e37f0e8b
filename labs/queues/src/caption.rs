//! The caption and the working of the queueing lab: what the current settings lead to, and why.

use faultline_lab_kit::run_pages::queue_page::untypical_run;
use faultline_model::topics::queueing::ServiceTimeDist;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{self, fixed};

use super::run::QueuesRun;
use super::strings::{self, utilisation};

/// Explains the run's response time, or why its queue is unstable. `target` is the p99 target, if it is on screen.
pub fn caption(run: &QueuesRun, target: Option<Tick>) -> String {
    if !run.is_stable() {
        return format!("{} So the queue grows without bound.", strings::stability_sentence(run));
    }

    let mean = format::response_time(run.mean.value);
    let parts = match run.setup.slowness {
        1 if is_wait_tiny(run) => ", with hardly any wait on average".to_owned(),
        1 => format!(", including {} in the queue", strings::mean_wait(run)),
        n => format!(", with one server {n} times slower than normal"),
    };
    let verdict = target.map(|target| target_verdict(run, target)).unwrap_or_default();
    let cause = cause_of_waits(run);
    let caveat = untypical_run(run.mean, run.closed_form.as_ref().ok().map(|closed| closed.mean_us()));
    format!("The mean [response time](term:response-time) is {mean}{parts}.{verdict}{cause}{caveat}")
}

/// Returns whether the mean wait is less than a hundredth of the service time.
fn is_wait_tiny(run: &QueuesRun) -> bool {
    run.mean_wait.0 < run.setup.service.0 / 100
}

fn target_verdict(run: &QueuesRun, target: Tick) -> String {
    let p99 = format::response_time(run.p99().0 as f64);
    let verb = if run.p99() <= target { "meets" } else { "misses" };
    format!(" The [p99](term:percentile) is {p99}, which {verb} your target.")
}

fn cause_of_waits(run: &QueuesRun) -> &'static str {
    let setup = &run.setup;
    let has_waits = run.outcome.n_waited > 0;
    if setup.service_time_distribution == ServiceTimeDist::Hyperexponential && has_waits {
        " A few very slow requests hold up the rest."
    } else if setup.n_queues > 1 {
        " A request can wait while another server is idle."
    } else if setup.n_servers <= 1 {
        ""
    } else if has_waits && setup.slowness == 1 && is_wait_tiny(run) {
        " Requests wait only in rare peaks, when every server is busy."
    } else {
        " A request waits only if every server is busy."
    }
}

/// Returns the formulae with the run's numbers, or nothing if the queue is unstable or the servers differ in speed.
pub fn working(run: &QueuesRun) -> Vec<String> {
    let setup = &run.setup;
    if !run.is_stable() || setup.slowness > 1 {
        return Vec::new();
    }

    let n = setup.n_queues * setup.n_servers;
    let service = setup.service.0 as f64;
    let rho = run.workload().busy_permille() as f64 / 1_000.0;
    let rate = 1e9 / run.workload().gap_ns() as f64;
    let response = run.closed_form.as_ref().map_or(run.mean.value, |closed| closed.mean_us());

    let lambda = decimal(rate, if rate < 1.0 { 4 } else { 2 });
    let s = format::response_time(service);
    let r = format::response_time(response);
    let first = match (n, setup.service_time_distribution) {
        (1, ServiceTimeDist::Exponential) => format!("M/M/1: R = {s} / (1 − {}) = {r}", decimal(rho, 3)),
        _ => format!("Utilisation: {lambda}/s × {s} / {n} = {}\u{a0}%", utilisation(run)),
    };

    let n_present = rate * response / 1e6;
    // At least two significant figures.
    let present = decimal(n_present, (1..7).find(|n| n_present * f64::from(10_u32.pow(*n)) >= 10.0).unwrap_or(7));
    vec![first, format!("[Little’s law](term:littles-law): L = {lambda}/s × {r} = {present}")]
}

/// Formats a number with at most `decimals` decimals, which must be at least one.
fn decimal(number: f64, decimals: u32) -> String {
    fixed(number, decimals).trim_end_matches('0').trim_end_matches('.').to_owned()
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;
    use crate::settings::QueuesConfig;

    fn run(query: &str) -> std::rc::Rc<QueuesRun> {
        QueuesRun::compute(&QueuesConfig::from_query(query).0)
    }

    #[test]
    fn the_response_time_includes_the_wait() {
        let text = caption(&run("busy=50&work=even"), None).replace('\u{a0}', " ");
        assert!(text.contains("is 150 ms, including 50.5 ms in the queue"), "{text}");
    }

    #[test]
    fn only_a_run_far_from_the_formula_is_called_untypical() {
        let is_untypical = |query| caption(&run(query), None).contains("too short to be typical");
        assert_eq!(["busy=75", "busy=95&seed=3", "busy=99"].map(is_untypical), [false, false, true]);
    }

    #[test]
    fn working_fills_in_the_formulae() {
        let lines = |query| working(&run(query)).join("; ").replace('\u{a0}', " ");
        assert_eq!(
            lines("busy=75"),
            "M/M/1: R = 100 ms / (1 − 0.75) = 400 ms; [Little’s law](term:littles-law): L = 7.5/s × 400 ms = 3"
        );
        assert!(lines("n=10").starts_with("Utilisation: 80/s × 100 ms / 10 = 80 %"));
        assert_eq!(lines("busy=110"), "");
    }

    #[test]
    fn the_p99_is_compared_with_the_users_target() {
        let run = run("load=5");
        assert!(caption(&run, Some(run.p99())).contains("meets your target"));
        assert!(caption(&run, Some(Tick(run.p99().0 - 1))).contains("misses your target"));
    }

    #[test]
    fn slow_requests_hold_up_nobody_while_servers_are_free() {
        let config = QueuesConfig {
            n: 50,
            busy: 10,
            service_time_distribution: ServiceTimeDist::Hyperexponential,
            ..QueuesConfig::default()
        };
        let text = caption(&QueuesRun::compute(&config), None);
        assert!(text.contains("hardly any wait") && !text.contains("hold up"), "{text}");
    }

    #[test]
    fn littles_law_keeps_two_figures_at_a_light_load() {
        assert!(working(&run("busy=5"))[1].ends_with("= 0.053"));
    }
}
