//! The CAP lab's bank: two banks process withdrawals month after month, under the same faults. The CP bank asks a
//! majority before it pays; the AP bank pays at once.
//!
//! Both banks begin each month with a balance of 100, whatever happened before. So each month is a short independent
//! run with the faults then active, and identical months are simulated only once.

mod statement;

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_lab_kit::cluster::{
    ClientResult, Expression, MessageHop, Notation, Panel, RunViewModel, ServerView, Speech, SpeechBuilder, TimeSeries,
    ValueStyle, single_value_server, trace_hops,
};
use faultline_model::sim::closed_loop::{Phase, Round, play};
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::sim::network::{NetworkSetup, for_each_link};
use faultline_model::sim::scenario::{Action, Links, Step, ms, parse_steps, write_steps};
use faultline_model::sim::trace::Recording;
use faultline_model::sim::world::Setup;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_viz::cluster::requests::{RequestKind, RequestSpan};
use faultline_viz::cluster::view_model::LabData;
use faultline_viz::narration::NarratedProtocol;

use self::statement::{Statement, Withdrawal};
use super::SystemData;
use super::verdict::Response;
use crate::settings::{CLIENT_DELAY, CapConfig, SERVER_NAMES, Side};
use crate::strings;

/// Simulated duration of a month.
const MONTH: Tick = Tick::from_millis(56);
/// Lead-in of each month's run, during which the balance is written.
const LEAD_IN: Tick = Tick::from_millis(60);
/// When Ana and Ben withdraw, from the start of the month.
const ANA_WITHDRAWS_AT: Tick = Tick::from_millis(2);
const BEN_WITHDRAWS_AT: Tick = Tick::from_millis(26);
/// The balance at the start of each month.
const BALANCE: i64 = 100;
/// The servers that Ana and Ben use.
pub const HOMES: [u8; 2] = [0, 1];
/// The banks, in display order.
const BANKS: [Side; 2] = [Side::Cp, Side::Ap];

/// Simulates both banks up to `until`. The fingerprint covers both, whichever is displayed.
pub fn simulate(phases: &[(Tick, CapConfig)], until: Tick) -> RunViewModel {
    let config = &phases[0].1;
    let mut cache: BTreeMap<String, Rc<[Month; 2]>> = BTreeMap::new();
    let mut all = MonthsBuilder::default();
    let mut from = Tick::ZERO;
    while from <= until {
        let each = phases.iter().rev().find(|(since, _)| *since <= from).map_or(config.each, |(_, config)| config.each);
        let months = cache
            .entry(config.month_steps(from, each))
            .or_insert_with_key(|steps| Rc::new(BANKS.map(|side| config.run_month(side, steps))));
        for (bank, month) in months.iter().enumerate() {
            all.add(bank, from, each, month);
        }
        from = from + MONTH;
    }
    all.build(config)
}

/// One bank's month, with times relative to its start.
struct Month {
    hops: Vec<MessageHop>,
    servers: Vec<TimeSeries<ServerView>>,
    /// The results of Ana's and Ben's withdrawals.
    withdrawals: [Withdrawal; 2],
    trace: Rc<dyn Recording>,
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
        steps.extend(this_month.map(|step| Step::once(LEAD_IN + (step.at - from), step.action.clone())));
        write_steps(&steps)
    }

    /// Simulates one month of one bank.
    fn run_month(&self, side: Side, steps: &str) -> Month {
        let setup = self.setup();
        let setup = Setup {
            n_replicas: 3,
            n_clients: 2,
            network: NetworkSetup { client_delay: CLIENT_DELAY, ..setup.network },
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
        match &step.action {
            Action::Restart(server) => active.retain(|action| *action != Action::Crash(*server)),
            Action::Heal(Some(links)) => active = after_repair(active, links),
            Action::Heal(None) => active.retain(|action| !matches!(action, Action::Partition(_))),
            Action::Slow(server, by) => {
                active.retain(|action| !matches!(action, Action::Slow(slow, _) if slow == server));
                active.extend((*by > Tick::ZERO).then(|| step.action.clone()));
            }
            fault @ (Action::Crash(_) | Action::Partition(_)) if !active.contains(fault) => active.push(fault.clone()),
            _ => {}
        }
    }
    active
}

/// Returns the faults that outlast the repair of some links, with a partition for each directed link that is still cut.
fn after_repair(faults: Vec<Action>, repaired: &Links) -> Vec<Action> {
    let mut remaining = Vec::new();
    let mut handled = Vec::new();
    for_each_link(repaired, &mut |from, to| handled.push((from, to)));
    for fault in faults {
        match fault {
            Action::Partition(links) => for_each_link(&links, &mut |from, to| {
                if !handled.contains(&(from, to)) {
                    handled.push((from, to));
                    remaining.push(Action::Partition(Links::From(vec![from], vec![to])));
                }
            }),
            other => remaining.push(other),
        }
    }
    remaining
}

fn simulate_month<P: NarratedProtocol + Clone>(protocol: P, setup: &Setup) -> Month {
    let phase = Phase { from: Tick::ZERO, protocol: protocol.clone(), round: Round::default() };
    let mut servers = vec![TimeSeries::default(); usize::from(setup.n_replicas)];
    let run = play(setup, &[phase], LEAD_IN + MONTH + Tick::from_millis(40), &mut |snapshot| {
        let server = single_value_server(&protocol, snapshot, ValueStyle::Committed);
        servers[usize::from(snapshot.replica)].push(since_lead_in(snapshot.at), server);
    });

    let trace = Rc::new(run.trace);
    let hops = trace_hops(&*trace, Notation::counting_from(0)).filter(|hop| hop.sent >= LEAD_IN);
    let hops = hops.map(|hop| hop.map_times(since_lead_in)).collect();
    let withdrawals = [0, 1].map(|client| withdrawal_of(trace.operations(), client));
    Month { hops, servers, withdrawals, trace }
}

/// Converts a time in a month's run to a time in the month. Events of the lead-in count as time zero.
fn since_lead_in(at: Tick) -> Tick {
    Tick(at.0.saturating_sub(LEAD_IN.0))
}

fn withdrawal_of(operations: &[Operation], client: u8) -> Withdrawal {
    let operation = operations.iter().find(|it| it.client == client && matches!(it.command, Command::Withdraw(_)));
    operation.map_or(Withdrawal::TimedOut(MONTH), withdrawal)
}

fn withdrawal(operation: &Operation) -> Withdrawal {
    let at = operation.returned.map_or(MONTH, |at| since_lead_in(at).min(MONTH));
    match &operation.outcome {
        Outcome::Done(_) => Withdrawal::Paid(at),
        Outcome::Declined(seen) => Withdrawal::Declined(at, Value::number(seen.first().map(|seen| &seen.value))),
        Outcome::Refused { .. } => Withdrawal::Refused(at),
        _ => Withdrawal::TimedOut(at),
    }
}

/// Accumulates the months of both banks into a view model.
#[derive(Default)]
struct MonthsBuilder {
    banks: [BankBuilder; 2],
    /// Each result with its explanation.
    results: Vec<(ClientResult, String)>,
    traces: Vec<Rc<dyn Recording>>,
}

impl MonthsBuilder {
    /// Adds a month that begins at `from`.
    fn add(&mut self, bank: usize, from: Tick, each: u32, month: &Month) {
        let statement = Statement::new(from, each.into(), month.withdrawals);
        self.banks[bank].add(month, &statement);
        self.results.push((statement.result(bank), statement.explanation(BANKS[bank])));
        self.traces.push(month.trace.clone());
    }

    /// Builds the view model of the banks that are displayed.
    fn build(self, config: &CapConfig) -> RunViewModel {
        let shown = config.show.live_sides();
        let MonthsBuilder { banks, mut results, traces } = self;
        let shown_banks = banks.into_iter().zip(BANKS).filter(|(_, side)| shown.contains(side));
        let panels = shown_banks.map(|(bank, side)| bank.build(side, config)).collect();

        results.retain_mut(|(result, _)| {
            let side = BANKS[usize::from(result.row)];
            let Some(row) = shown.iter().position(|other| *other == side) else { return false };
            result.row = row as u8;
            true
        });
        RunViewModel::new(panels, results, traces)
    }
}

/// Accumulates the months of one bank into its panel.
#[derive(Default)]
struct BankBuilder {
    panel: Panel,
    hops: Vec<MessageHop>,
    speech: SpeechBuilder,
    responses: Vec<Response>,
}

impl BankBuilder {
    fn add(&mut self, month: &Month, statement: &Statement) {
        self.add_cluster(statement.from, month);
        for client in [0, 1] {
            self.add_withdrawal(statement, client);
        }
        self.narrate(statement);
    }

    /// Adds the messages and the servers' states of a month that begins at `from`.
    fn add_cluster(&mut self, from: Tick, month: &Month) {
        let within = month.hops.iter().filter(|hop| hop.sent < MONTH);
        self.hops.extend(within.map(|hop| hop.map_times(|at| from + at)));

        self.panel.servers.resize(month.servers.len(), TimeSeries::default());
        for (all, series) in self.panel.servers.iter_mut().zip(&month.servers) {
            for at in series.times().filter(|at| *at < MONTH) {
                all.push(from + at, series.at(at).cloned().unwrap_or_default());
            }
        }
    }

    /// Adds a client's request, its response, and what the client says about them.
    fn add_withdrawal(&mut self, statement: &Statement, client: u8) {
        let Statement { from, each, withdrawals, replies, .. } = *statement;
        let nth = usize::from(client);
        let invoked = from + [ANA_WITHDRAWS_AT, BEN_WITHDRAWS_AT][nth];
        let returned = from + withdrawals[nth].at();

        let key = parse_builtin("balance");
        let request = RequestSpan { client, kind: RequestKind::Update, key, invoked, returned: Some(returned) };
        self.panel.requests.push(request);
        let reply = replies[nth];
        self.responses.push(Response { client, server: HOMES[nth], invoked, returned, reply });

        self.speech.say(client, from, Speech::default());
        self.speech.say(client, invoked, Speech::with_value("I want", each, ValueStyle::Latest, Expression::Calm));
        self.speech.say(client, returned, statement.speech(nth));
    }

    fn narrate(&mut self, statement: &Statement) {
        let Statement { from, each, .. } = *statement;
        let number = statement.number();
        let narration = &mut self.panel.narration;
        // A sentence may still be showing once the money has been paid, so it is in the past tense.
        narration.push(from, format!("Month {number} began with a fresh balance of {BALANCE}."));
        narration
            .push(from + ANA_WITHDRAWS_AT, format!("In month {number}, Ana asked for {each} of a fresh {BALANCE}."));
        narration.push(from + BEN_WITHDRAWS_AT, format!("Later in month {number}, Ben asked for {each}."));
    }

    fn build(self, side: Side, config: &CapConfig) -> Panel {
        Panel {
            title: strings::bank_heading(side),
            server_names: SERVER_NAMES,
            hops: self.hops.into_iter().collect(),
            speech: self.speech.build(2, Tick::ZERO),
            lab_data: LabData::new(SystemData::new(config.latency, self.responses)),
            servers_needed: side.servers_needed_from(Tick::ZERO),
            timeout: config.timeout + CLIENT_DELAY + CLIENT_DELAY,
            ..self.panel
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repairing_one_link_leaves_the_others_cut() {
        let active = |text: &str| active_faults(&parse_steps(text).0.iter().collect::<Vec<_>>());
        let still_cut = active("1 partition r0 > r2;2 partition r2 > r0");
        assert_eq!(still_cut.len(), 2);
        assert_eq!(active("1 partition r0 | r1;2 partition r0 | r2;3 heal r0 | r1"), still_cut);
        assert_eq!(active("1 partition r0 | r1 r2;2 heal r0 | r1"), still_cut);
        assert_eq!(active("1 crash r1;2 partition r0 | r1 r2;3 heal r0 | r1 r2"), [Action::Crash(1)]);
    }
}
