//! Live mode of the CAP lab: two banks process withdrawals month after month, under the same faults. The careful bank
//! (CP) asks a majority before it pays; the eager bank (AP) pays at once.
//!
//! Both banks begin each month with a balance of 100, whatever happened before. So each month is a short independent
//! run with the faults then active, and identical months are simulated only once.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_model::closed_loop::{Phase, Round, play};
use faultline_model::history::{Command, Operation, Outcome, Value};
use faultline_model::network::NetworkSetup;
use faultline_model::protocol::Protocol;
use faultline_model::scenario::{Action, Step, ms, parse_steps, write_steps};
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use faultline_model::world::Setup;

use super::settings::{CapConfig, Side};
use crate::lab_kit::live::{
    ClientResult, ClusterLayout, Expression, Goal, LiveLab, LiveStrings, LiveViewModel, MessageHop, OpStatus, Panel,
    Participant, READ_WRITE_GUARANTEES, ServerView, Speech, SpeechBuilder, TimeSeries, ValueStyle,
    combined_fingerprint, labelled_hops, single_value_server, streak,
};

/// Simulated duration of a month.
const MONTH: Tick = Tick(56_000);
/// Lead-in of each month's run, during which the balance is written.
const LEAD_IN: Tick = Tick(60_000);
/// When Ana and Ben withdraw, from the start of the month.
const ANA_WITHDRAWS_AT: Tick = Tick(2_000);
const BEN_WITHDRAWS_AT: Tick = Tick(26_000);
/// The balance at the start of each month.
const BALANCE: i64 = 100;
/// The banks, in display order.
const BANKS: [(Side, &str); 2] = [(Side::Cp, "The careful bank"), (Side::Ap, "The eager bank")];
/// Number of recent months that the summary covers.
const N_RECENT: usize = 12;

impl LiveLab for CapConfig {
    const STRINGS: &'static LiveStrings = &LiveStrings {
        rows: &["Careful", "Eager", "You"],
        label: "A bank with three servers",
        hint: "Press the dotted line to cut the network of both banks.",
        guarantees: READ_WRITE_GUARANTEES,
        has_wide_marks: true,
        explains_every_result: false,
        time_scale: 1,
    };
    const SETTING_KEYS: &'static [&'static str] = &["each"];
    const GOALS: &'static [Goal] = &[
        Goal {
            title: "",
            text: "Make a bank pay out more than the account holds.",
            hint: "Cut the network, and wait for Ben.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |context| u32::from(context.results().any(|result| result.status == OpStatus::Anomaly)),
            solution: "do=180 partition r0 c0 | r1 r2 c1",
        },
        Goal {
            title: "",
            text: "Keep the network cut, and save the eager bank from losses for 2 months.",
            hint: "Cash machines do it with a limit: let Ana and Ben take less.",
            why: "",
            start: "",
            n_needed: 2,
            n_reached: |context| {
                let eager = context.results().filter(|result| result.row == 1);
                streak(eager.map(|result| {
                    let is_partitioned =
                        context.is_link_down(result.returned, Participant::Server(0), Participant::Server(1));
                    is_partitioned && result.status == OpStatus::Ok && !result.has_refusal
                }))
            },
            solution: "set=170ms each=50&do=180 partition r0 c0 | r1 r2 c1",
        },
        Goal {
            title: "",
            text: "Can the eager bank turn people away, too? Find out how.",
            hint: "Crash the server that Ana asks.",
            why: "",
            start: "",
            n_needed: 1,
            n_reached: |context| u32::from(context.results().any(|result| result.row == 1 && result.has_refusal)),
            solution: "do=180 crash r0",
        },
    ];

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> LiveViewModel {
        let config = &phases[0].1;
        let mut cache: BTreeMap<(usize, String), Rc<Month>> = BTreeMap::new();
        let mut all = MonthsBuilder::default();
        for (panel, _) in &mut all.panels {
            panel.tally.push(Tick::ZERO, ("0".to_owned(), "paid out".to_owned(), false));
        }
        let mut from = Tick::ZERO;
        while from <= until {
            let each =
                phases.iter().rev().find(|(since, _)| *since <= from).map_or(config.each, |(_, config)| config.each);
            let steps = config.month_steps(from, each);
            for (bank, (side, _)) in BANKS.iter().enumerate() {
                let month = cache
                    .entry((bank, steps.clone()))
                    .or_insert_with(|| Rc::new(config.run_month(*side, &steps)))
                    .clone();
                all.add(bank, from, each, &month);
            }
            from = from + MONTH;
        }
        all.build()
    }

    fn layout(&self, _: &LiveViewModel, _: usize, _: Tick, is_narrow: bool) -> ClusterLayout {
        bank_layout(is_narrow)
    }

    fn explain_settings(&self) -> String {
        "Each month begins with 100 in the account. Ana asks first, Ben a moment later.".to_owned()
    }

    fn describe_change(_: &str, value: &str) -> (String, String) {
        (format!("From next month on Ana and Ben want {value} each."), format!("{value} each"))
    }

    fn summarise_results(results: &[ClientResult], _: Tick) -> Vec<(String, bool)> {
        let months = |row| results.iter().rev().filter(move |result| result.row == row).take(N_RECENT);
        let refused = months(0).filter(|result| result.has_refusal).count();
        let lost = months(1).filter(|result| result.status == OpStatus::Anomaly).count();
        if refused + lost == 0 {
            return vec![("Both banks serve everybody, and no money is missing.".to_owned(), false)];
        }
        let n = months(0).count();
        let careful = match refused {
            0 => "the careful bank served everybody, and ".to_owned(),
            refused => format!("the careful bank refused somebody in {refused}, and "),
        };
        let eager = match lost {
            0 => "the eager bank lost nothing".to_owned(),
            lost => format!("the eager bank lost money in {lost}"),
        };
        let months = if n == 1 { "In the last month, ".to_owned() } else { format!("In the last {n} months, ") };
        vec![(months + &careful, false), (eager, lost > 0), (".".to_owned(), false)]
    }
}

/// One bank's month, with times relative to its start.
struct Month {
    hops: Vec<MessageHop>,
    servers: Vec<TimeSeries<ServerView>>,
    /// The results of Ana's and Ben's withdrawals.
    withdrawals: [Withdrawal; 2],
    fingerprint: String,
}

/// The result of a withdrawal, with its time.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Withdrawal {
    Paid(Tick),
    /// Declined for insufficient funds, with the remaining balance.
    Declined(Tick, i64),
    Failed(Tick),
}

impl Withdrawal {
    fn at(self) -> Tick {
        match self {
            Withdrawal::Paid(at) | Withdrawal::Declined(at, _) | Withdrawal::Failed(at) => at,
        }
    }
}

impl CapConfig {
    /// Returns the steps of the month that starts at `from`: the deposit, the active faults, the withdrawals and the
    /// user's actions in that month.
    fn month_steps(&self, from: Tick, each: u32) -> String {
        let mut steps = parse_steps("0 write c0 r0 balance=100").0;
        let (earlier, later): (Vec<&Step>, Vec<&Step>) = self.scenario.steps.iter().partition(|step| step.at < from);
        steps.extend(active_faults(&earlier).into_iter().map(|action| Step::once(LEAD_IN, action)));
        let withdrawals = format!(
            "{} withdraw c0 r0 balance={each};{} withdraw c1 r1 balance={each}",
            ms(LEAD_IN + ANA_WITHDRAWS_AT),
            ms(LEAD_IN + BEN_WITHDRAWS_AT)
        );
        steps.extend(parse_steps(&withdrawals).0);
        let this_month = later.into_iter().filter(|step| step.at < from + MONTH);
        steps.extend(this_month.map(|step| Step::once(LEAD_IN + (step.at - from), step.deed.clone())));
        write_steps(&steps)
    }

    /// Simulates one month of one bank.
    fn run_month(&self, side: Side, steps: &str) -> Month {
        let setup = self.setup();
        let setup = Setup {
            n_replicas: 3,
            n_clients: 2,
            network: NetworkSetup { client_delay: Tick(3_000), ..setup.network },
            steps: parse_steps(steps).0,
            ..setup
        };
        match side {
            Side::Cp => simulate_month(self.consensus(), &setup),
            side => simulate_month(self.leaderless(side), &setup),
        }
    }
}

/// Returns the faults still active after these steps, each once.
fn active_faults(steps: &[&Step]) -> Vec<Action> {
    let mut active: Vec<Action> = Vec::new();
    for step in steps {
        match &step.deed {
            Action::Restart(server) => active.retain(|action| *action != Action::Crash(*server)),
            Action::Heal(_) => active.retain(|action| !matches!(action, Action::Partition(_))),
            Action::Slow(server, by) => {
                active.retain(|action| !matches!(action, Action::Slow(slow, _) if slow == server));
                active.extend((*by > Tick::ZERO).then(|| step.deed.clone()));
            }
            fault @ (Action::Crash(_) | Action::Partition(_)) if !active.contains(fault) => active.push(fault.clone()),
            _ => {}
        }
    }
    active
}

fn simulate_month<P: Protocol + Clone + 'static>(protocol: P, setup: &Setup) -> Month {
    let phase = Phase { from: Tick::ZERO, protocol: protocol.clone(), round: Round::default() };
    let mut servers = vec![TimeSeries::default(); usize::from(setup.n_replicas)];
    let run = play(setup, &[phase], LEAD_IN + MONTH + Tick(40_000), &mut |snapshot| {
        // Events of the lead-in count as time zero.
        let at = Tick(snapshot.at.0.saturating_sub(LEAD_IN.0));
        servers[usize::from(snapshot.replica)]
            .push(at, single_value_server(&protocol, snapshot, ValueStyle::Committed));
    });
    let trace = &run.trace;
    let answer = |client: u8| {
        let operation =
            trace.operations.iter().find(|it| it.client == client && matches!(it.action, Command::Withdraw(_)));
        operation.map_or(Withdrawal::Failed(MONTH), withdrawal)
    };
    let since = |at: Tick| Tick(at.0.saturating_sub(LEAD_IN.0));
    let hops =
        labelled_hops(trace).into_iter().filter(|hop| hop.sent >= LEAD_IN).map(|hop| hop.map_times(since)).collect();
    Month { hops, servers, withdrawals: [answer(0), answer(1)], fingerprint: trace.fingerprint() }
}

fn withdrawal(operation: &Operation) -> Withdrawal {
    let at = operation.returned.map_or(MONTH, |at| Tick(at.0.saturating_sub(LEAD_IN.0)).min(MONTH));
    match &operation.outcome {
        Outcome::Done(_) => Withdrawal::Paid(at),
        Outcome::Declined(seen) => Withdrawal::Declined(at, Value::number(seen.first().map(|seen| &seen.value))),
        _ => Withdrawal::Failed(at),
    }
}

/// Accumulates the months of both banks into a view model.
#[derive(Default)]
struct MonthsBuilder {
    panels: [(Panel, SpeechBuilder); 2],
    /// Each result with its explanation.
    results: Vec<(ClientResult, String)>,
    /// Per bank: the total paid out, the total overdraft and the number of refusals.
    totals: [(i64, i64, u32); 2],
    fingerprints: Vec<String>,
}

impl MonthsBuilder {
    fn add(&mut self, bank: usize, from: Tick, each: u32, month: &Month) {
        let each = i64::from(each);
        let (panel, builder) = &mut self.panels[bank];
        let within = month.hops.iter().filter(|hop| hop.sent < MONTH);
        panel.hops.extend(within.map(|hop| hop.map_times(|at| from + at)));
        panel.servers.resize(month.servers.len(), TimeSeries::default());
        for (all, series) in panel.servers.iter_mut().zip(&month.servers) {
            for at in series.times().filter(|at| *at < MONTH).collect::<Vec<_>>() {
                all.push(from + at, series.at(at).cloned().unwrap_or_default());
            }
        }
        let (mut paid, mut refused) = (0, Vec::new());
        for (client, (offset, outcome)) in
            (0..).zip([ANA_WITHDRAWS_AT, BEN_WITHDRAWS_AT].into_iter().zip(month.withdrawals))
        {
            builder.say(client, from, Speech::default());
            builder.say(
                client,
                from + offset,
                Speech::with_value("I want", each, ValueStyle::Latest, Expression::Calm),
            );
            let speech = match outcome {
                Withdrawal::Paid(_) => {
                    paid += each;
                    Speech::with_value("Got", each, ValueStyle::Latest, Expression::Good)
                }
                Withdrawal::Declined(_, left) => Speech::with_value("Left:", left, ValueStyle::Stale, Expression::Calm),
                Withdrawal::Failed(_) => {
                    refused.push(["Ana", "Ben"][usize::from(client)]);
                    Speech::from_text("No answer", Expression::Failed)
                }
            };
            builder.say(client, from + outcome.at(), speech);
        }
        let returned = from + month.withdrawals.map(Withdrawal::at).into_iter().max().unwrap_or_default();
        let (sum, overdraft, n_refused) = &mut self.totals[bank];
        *sum += paid;
        *overdraft += (paid - BALANCE).max(0);
        *n_refused += refused.len() as u32;
        let rest = match (*overdraft, *n_refused) {
            (0, 0) => "paid out".to_owned(),
            (0, 1) => "paid out · 1 refusal".to_owned(),
            (0, n) => format!("paid out · {n} refusals"),
            (overdraft, _) => format!("paid out · {overdraft} of it never existed"),
        };
        panel.tally.push(returned, (sum.to_string(), rest, *overdraft > 0));
        let status = match paid {
            0 => OpStatus::Failed,
            paid if paid > BALANCE => OpStatus::Anomaly,
            _ => OpStatus::Ok,
        };
        let number = from.0 / MONTH.0 + 1;
        let name = BANKS[bank].1;
        let refusal_text =
            if refused.is_empty() { String::new() } else { format!(", and {} got no answer", refused.join(" and ")) };
        let result = ClientResult {
            row: bank as u8,
            is_read: false,
            invoked: from,
            returned,
            status,
            values: [(paid > 0).then_some(paid), None],
            wait: None,
            lost_at: None,
            has_refusal: !refused.is_empty(),
            caption: format!("Month {number}: {name} paid out {paid}{refusal_text}"),
        };
        let explanation = match (status, refused.is_empty()) {
            (OpStatus::Anomaly, _) => {
                format!("A could not ask the others. The eager bank paid out {paid}, though there were only {BALANCE}.")
            }
            (_, false) => format!("{name} did not serve {}, and paid out {paid}.", refused.join(" and ")),
            _ => format!("{name} paid out {paid} of {BALANCE}."),
        };
        self.results.push((result, explanation));
        self.fingerprints.push(month.fingerprint.clone());
    }

    fn build(self) -> LiveViewModel {
        let MonthsBuilder { panels, results, fingerprints, .. } = self;
        let panel = |((panel, builder), (_, title)): ((Panel, SpeechBuilder), (Side, &'static str))| {
            let mut panel = Panel { speech: builder.build(2), title, ..panel };
            panel.hops.sort_by_key(|hop| hop.sent);
            panel
        };
        let panels = panels.into_iter().zip(BANKS).map(panel).collect();
        LiveViewModel::new(panels, results, combined_fingerprint(fingerprints))
    }
}

/// Returns one bank's layout. The partition line separates A from the others.
fn bank_layout(is_narrow: bool) -> ClusterLayout {
    ClusterLayout {
        partition_links: match parse_steps("0 partition r0 c0 | r1 r2 c1").0.pop().map(|step| step.deed) {
            Some(Action::Partition(links)) => Some(links),
            _ => None,
        },
        partition_y: Some(if is_narrow { 137.0 } else { 158.0 }),
        ..ClusterLayout::three_servers(is_narrow, false)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_run_cache};

    #[test]
    fn each_goal_needs_its_solution() {
        check_goals::<CapConfig>();
    }

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<CapConfig>();
    }
}
