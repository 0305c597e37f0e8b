//! The words that several files of the CAP lab share, and its text report.

use faultline_lab_kit::cluster::tabs::strings::{self, answered, duration, median, slowest};
use faultline_model::analysis::checks::{Finding, Property};
use faultline_platform::format::pluralise;

use super::run::{AllRuns, CapRun, SideRun};
use super::settings::{CapConfig, Side, Story};

pub const STORY: &str = "Example";
pub const NODES: &str = "Servers";
pub const CA: &str = "Why not “CA”?";
pub const DELAY: &str = "A delay that looks like a partition";
pub const PACELC: &str = "Without a partition: PACELC";
pub const LEVELS: &str = "Weak, eventual and strong consistency";
pub const DEFINITIONS: &str = "C, A and P, precisely";
pub const SYSTEMS: &str = "CP or AP: what real systems do";
pub const SETTINGS: &str = "Example and network";

/// Returns a system's name.
pub fn side(side: Side) -> &'static str {
    match side {
        Side::Cp => "CP",
        Side::Ap => "AP",
        Side::Ca => "CA",
        Side::Weak => "Weak",
        Side::Eventual => "Eventual",
        Side::Strong => "Strong",
    }
}

/// Returns the heading above a live system, which says in plain words what it does during a partition.
pub fn heading(side: Side) -> &'static str {
    if side == Side::Cp { "CP system: refuses if unsure" } else { "AP system: always answers" }
}

/// Returns the heading above a live bank.
pub fn bank_heading(side: Side) -> &'static str {
    if side == Side::Cp { "CP bank: refuses if unsure" } else { "AP bank: always answers" }
}

/// Returns the drop-down label for a story.
pub fn story(story: Story) -> &'static str {
    match story {
        Story::Register => "a single value",
        Story::Bank => "a bank account (CP bank and AP bank)",
        Story::Cart => "a shopping cart",
    }
}

/// Describes how a system serves requests.
pub fn protocol(config: &CapConfig, side: Side) -> String {
    let n = config.nodes;
    match side {
        Side::Cp | Side::Strong => format!("{} of {n} servers must agree on each write and each read", n / 2 + 1),
        Side::Ap | Side::Eventual => "any server answers alone, and later sends the others what they missed".to_owned(),
        Side::Ca => format!("all {n} servers must take each write, and any server answers reads"),
        Side::Weak => "any server answers alone, and the others never get what they missed".to_owned(),
    }
}

/// Formats the result as plain text. The tests also check cards' evidence against it.
pub fn report(config: &CapConfig, run: &CapRun) -> String {
    let mut report = String::new();
    for side_run in &run.sides {
        let prefix = side(side_run.side);
        for line in lines(config, side_run) {
            report += prefix;
            report += ": ";
            report += &line;
            report.push('\n');
        }
    }
    report.pop();
    report
}

fn lines(config: &CapConfig, run: &SideRun) -> Vec<String> {
    let mut lines = vec![format!("Replicas: {}", config.nodes), format!("Protocol: {}", protocol(config, run.side))];
    lines.extend(strings::outcome(&run.stats.experiment));
    lines.push(format!("Clients were answered: {}", answered(&run.stats)));
    lines.push(format!("Requests without an answer: {}", run.stats.n_refused()));
    lines.push(format!("Conflicts: {}", run.stats.conflicts.len()));
    lines.extend(run.stats.conflicts.iter().map(|conflict| strings::conflict(conflict, run.stats.operations())));
    lines.push(format!("Median answer: {}", median(&run.stats)));
    lines.push(format!("Slowest answer: {}", slowest(&run.stats)));
    if config.story == Story::Bank {
        lines.push(format!("Paid out: {}", run.paid_out()));
    }
    lines.push(format!("CAP: {}", cap_summary(run)));
    lines.extend(strings::log(&run.stats.experiment));
    lines
}

/// Says which of C, A and P a run exhibited.
pub fn cap_summary(run: &SideRun) -> String {
    let properties = run.properties();
    let consistent = match properties.is_consistent {
        Finding::Holds => "consistent",
        Finding::Violated => "not consistent",
        Finding::Undecided => "consistency not decided",
    };
    let available = if properties.is_available { "available" } else { "not available" };
    let network = if properties.was_cut { "while the network was cut" } else { "and the network was never cut" };
    format!("{consistent}, {available}, {network}")
}

fn requests(n: usize) -> String {
    if n == 1 { "1 request".to_owned() } else { format!("{n} requests") }
}

/// Describes the outcome of the "CA" system.
pub fn ca(run: &SideRun) -> String {
    let properties = run.properties();
    let is_consistent = properties.is_consistent == Finding::Holds;
    if properties.was_partitioned {
        return ca_in_partition(run, is_consistent, properties.is_available);
    }
    if is_consistent && properties.is_available {
        let answered = answered(&run.stats);
        return format!(
            "There is no partition, so you get both. {answered} requests are answered, and no answer is wrong."
        );
    }
    format!("The system is {}.", cap_summary(run))
}

fn ca_in_partition(run: &SideRun, is_consistent: bool, is_available: bool) -> String {
    let unanswered = requests(run.stats.n_refused());
    let differ = if run.stats.experiment.violates(Property::Converged) {
        " The servers differ, because some writes reached only one side."
    } else {
        ""
    };

    match (is_consistent, is_available) {
        (true, true) => "The network is partitioned, but no request needed the other side.".to_owned(),
        (true, false) => format!(
            "The network is partitioned, and {unanswered} got no answer. So the system is not available, although \
             nobody chose that.{differ}"
        ),
        (false, true) => format!(
            "The network is partitioned, and the answers do not match a single copy. So the system is not \
             consistent.{differ}"
        ),
        (false, false) => format!(
            "The network is partitioned, and the system loses both. {unanswered} got no answer, and the other answers \
             do not match a single copy.{differ}"
        ),
    }
}

/// Describes the timeout's effect on a network without partitions.
pub fn delay(config: &CapConfig, all: &AllRuns) -> String {
    let cp = &all.fault_free.0;
    let timeout = duration(config.timeout);
    match cp.stats.n_refused() {
        0 => format!(
            "CP answers {}. The slowest answer took {}, and the timeout is {timeout}.",
            answered(&cp.stats),
            slowest(&cp.stats)
        ),
        n => format!(
            "CP does not answer {n} of {}. Its servers waited {timeout} for a majority, as they do in a partition. AP answers {}.",
            requests(cp.stats.counts.n_asked),
            answered(&all.fault_free.1.stats)
        ),
    }
}

/// Returns the run's evidence on C, A and P, for the definitions table.
pub fn cap_evidence(run: &SideRun) -> [String; 3] {
    let properties = run.properties();
    let cause = if properties.was_cut && !properties.was_partitioned { "a cut link" } else { "the partition" };
    let consistent = match properties.is_consistent {
        Finding::Holds => "linearizable",
        Finding::Violated => "not linearizable",
        Finding::Undecided => "not decided",
    };
    let counts = run.stats.counts;
    [
        consistent.to_owned(),
        format!(
            "{} of {} received requests answered; clients count {}",
            counts.n_received_answered,
            counts.n_received,
            answered(&run.stats)
        ),
        format!("{} lost to {cause}", pluralise(run.n_dropped(), "message")),
    ]
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use faultline_lab_kit::cluster::tabs::strings::{client_result, request};
    use faultline_lab_kit::settings::setting::Config;
    use faultline_model::sim::history::Operation;

    use super::*;

    fn all(query: &str) -> (CapConfig, AllRuns) {
        let config = CapConfig::from_query(&faultline_platform::query::encode_query(query)).0;
        let all = AllRuns::new(&config);
        (config, all)
    }

    /// Breaks text into one clause per line.
    fn lines(text: &str) -> String {
        text.replace(". ", ".\n").replace(": ", ":\n")
    }

    #[test]
    fn describes_each_clients_result() {
        let (_, all) = all("");
        let answers = |run: &SideRun| -> Vec<String> {
            let describe =
                |operation: &Operation| format!("{} → {}", request(operation), client_result(&run.stats, operation).1);
            run.stats.operations().iter().map(describe).collect()
        };
        let check = |run: &SideRun, expect: Expect| expect.assert_eq(&answers(run).join("\n"));
        check(
            &all.cp,
            expect![[r#"
                0 ms: Ana’s write of x=1 → done · 22 ms
                50 ms: Ana’s write of x=2 → done · 22 ms
                60 ms: Cleo’s read of x → ✗ refused · 52 ms
                120 ms: Ana’s write of x=3 → done · 22 ms
                120 ms: Cleo’s write of x=4 → ✗ refused · 52 ms
                330 ms: Ana’s read of x → 3 · 22 ms
                380 ms: Cleo’s read of x → 3 · 22 ms"#]],
        );
        check(
            &all.ap,
            expect![[r#"
                0 ms: Ana’s write of x=1 → done · 2 ms
                50 ms: Ana’s write of x=2 → done, and lost · 2 ms
                60 ms: Cleo’s read of x → 1, stale · 2 ms
                120 ms: Ana’s write of x=3 → done, and lost · 2 ms
                120 ms: Cleo’s write of x=4 → done · 2 ms
                330 ms: Ana’s read of x → 4 · 2 ms
                380 ms: Cleo’s read of x → 4 · 2 ms"#]],
        );
    }

    #[test]
    fn ca_fails_at_the_first_partition() {
        let check = |query: &str, expect: Expect| expect.assert_eq(&lines(&ca(&all(query).1.ca)));
        check(
            "do=0 write c0 x=1;20 read c1 x",
            expect![[r#"
                There is no partition, so you get both.
                2 of 2 requests are answered, and no answer is wrong."#]],
        );
        check(
            "",
            expect![[r#"
                The network is partitioned, and 3 requests got no answer.
                So the system is not available, although nobody chose that.
                The servers differ, because some writes reached only one side."#]],
        );
        check(
            "do=0 write c0 x=1;30 partition r0 c0 | r1 r2 c1;40 write c0 x=2;100 read c0 x;110 read c1 x;120 read c0 x",
            expect![[r#"
                The network is partitioned, and the system loses both.
                1 request got no answer, and the other answers do not match a single copy.
                The servers differ, because some writes reached only one side."#]],
        );
    }

    #[test]
    fn a_cut_link_with_a_way_round_is_not_called_a_partition() {
        let (_, all) = all("do=0 partition r0 | r2;5 write c0 r0 x=1");
        assert!(!ca(&all.ca).contains("is partitioned"));
        assert!(cap_evidence(&all.ca)[2].ends_with("lost to a cut link"));
    }

    #[test]
    fn a_delay_beyond_the_timeout_acts_like_a_partition() {
        let check = |query: &str, expect: Expect| {
            let (config, all) = all(query);
            expect.assert_eq(&lines(&delay(&config, &all)));
        };
        check(
            "do=0 write c0 x=1",
            expect![[r#"
                CP answers 1 of 1.
                The slowest answer took 22 ms, and the timeout is 50 ms."#]],
        );
        check(
            "do=0 write c0 x=1&lat=20ms",
            expect![[r#"
                CP does not answer 1 of 1 request.
                Its servers waited 50 ms for a majority, as they do in a partition.
                AP answers 1 of 1."#]],
        );
        check(
            "do=0 write c0 x=1&lat=20ms&timeout=100ms",
            expect![[r#"
                CP answers 1 of 1.
                The slowest answer took 82 ms, and the timeout is 100 ms."#]],
        );
    }
}
