//! The CAP lab's bank: two banks process withdrawals month after month, under the same faults. The CP bank asks a
//! majority before it pays; the AP bank pays at once.
//!
//! Both banks begin each month with a balance of 100, whatever happened before. So each month is a short independent
//! run with the faults then active, and identical months are simulated only once.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_model::closed_loop::{Phase, Round, play};
use faultline_model::history::{Command, Operation, Outcome, Value};
use faultline_model::network::{NetworkSetup, for_each_link};
use faultline_model::protocol::Protocol;
use faultline_model::scenario::{Action, Links, Step, ms, parse_steps, write_steps};
use faultline_model::tick::Tick;
use faultline_model::world::Setup;

use super::verdict::{Reply, Response, Responses};
use crate::lab_kit::live::{
    ClientResult, Essential, Expression, LiveViewModel, MessageHop, OpStatus, Panel, ServerView, Speech, SpeechBuilder,
    TimeSeries, ValueStyle, essential_hops, single_value_server,
};
use crate::labs::cap::picture::layout::SERVER_NAMES;
use crate::labs::cap::picture::measures::{Measures, Meter};
use crate::labs::cap::picture::triangle::UNAVAILABLE;
use crate::labs::cap::settings::{CapConfig, Side};
use crate::labs::cap::strings;
use crate::platform::query_values::parse_builtin;
use crate::viz::cluster::labels;
use crate::viz::cluster::requests::{RequestKind, RequestSpan};
use crate::viz::cluster::view_model::AnyTrace;
use crate::viz::time_order::sort_by_time;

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
pub fn simulate(phases: &[(Tick, CapConfig)], until: Tick) -> LiveViewModel {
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
    all.build(config.show.live_sides())
}

/// One bank's month, with times relative to its start.
struct Month {
    hops: Vec<MessageHop>,
    servers: Vec<TimeSeries<ServerView>>,
    /// The results of Ana's and Ben's withdrawals.
    withdrawals: [Withdrawal; 2],
    trace: AnyTrace,
}

/// The result of a withdrawal, with its time.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Withdrawal {
    Paid(Tick),
    /// Declined for insufficient funds, with the remaining balance.
    Declined(Tick, i64),
    /// Refused for lack of a majority.
    Refused(Tick),
    /// The client or its server gave up, and the account may still be debited.
    TimedOut(Tick),
}

impl Withdrawal {
    fn at(self) -> Tick {
        match self {
            Withdrawal::Paid(at) | Withdrawal::Declined(at, _) | Withdrawal::Refused(at) | Withdrawal::TimedOut(at) => {
                at
            }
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
            network: NetworkSetup { client_delay: Tick::from_millis(3), ..setup.network },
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
            Action::Heal(Some(links)) => active = after_repair(active, links),
            Action::Heal(None) => active.retain(|action| !matches!(action, Action::Partition(_))),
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

fn simulate_month<P: Protocol<Message: Essential> + Clone + 'static>(protocol: P, setup: &Setup) -> Month {
    let phase = Phase { from: Tick::ZERO, protocol: protocol.clone(), round: Round::default() };
    let mut servers = vec![TimeSeries::default(); usize::from(setup.n_replicas)];
    let run = play(setup, &[phase], LEAD_IN + MONTH + Tick::from_millis(40), &mut |snapshot| {
        // Events of the lead-in count as time zero.
        let at = Tick(snapshot.at.0.saturating_sub(LEAD_IN.0));
        servers[usize::from(snapshot.replica)]
            .push(at, single_value_server(&protocol, snapshot, ValueStyle::Committed));
    });
    let trace = &run.trace;
    let answer = |client: u8| {
        let operation =
            trace.operations.iter().find(|it| it.client == client && matches!(it.action, Command::Withdraw(_)));
        operation.map_or(Withdrawal::TimedOut(MONTH), withdrawal)
    };
    let since = |at: Tick| Tick(at.0.saturating_sub(LEAD_IN.0));
    let hops =
        essential_hops(trace).into_iter().filter(|hop| hop.sent >= LEAD_IN).map(|hop| hop.map_times(since)).collect();
    let withdrawals = [answer(0), answer(1)];
    Month { hops, servers, withdrawals, trace: Rc::new(run.trace) }
}

fn withdrawal(operation: &Operation) -> Withdrawal {
    let at = operation.returned.map_or(MONTH, |at| Tick(at.0.saturating_sub(LEAD_IN.0)).min(MONTH));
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
    panels: [(Panel, SpeechBuilder); 2],
    /// Each result with its explanation.
    results: Vec<(ClientResult, String)>,
    responses: [Vec<Response>; 2],
    meters: [TimeSeries<Meter>; 2],
    traces: Vec<AnyTrace>,
}

impl MonthsBuilder {
    /// Adds a month that begins at `from`.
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
        let key = parse_builtin("balance");
        let mut paid = 0;
        let mut n_failed = 0;
        let mut clauses = Vec::new();
        for (client, (offset, outcome)) in
            (0..).zip([ANA_WITHDRAWS_AT, BEN_WITHDRAWS_AT].into_iter().zip(month.withdrawals))
        {
            builder.say(client, from, Speech::default());
            builder.say(
                client,
                from + offset,
                Speech::with_value("I want", each, ValueStyle::Latest, Expression::Calm),
            );
            let invoked = from + offset;
            let returned = Some(from + outcome.at());
            panel.requests.push(RequestSpan { client, kind: RequestKind::Update, key, invoked, returned });
            let who = ["Ana", "Ben"][usize::from(client)];
            let withdrew = |expression| Speech::with_value("Withdrew", each, ValueStyle::Latest, expression);
            let reply = match outcome {
                Withdrawal::Paid(_) if paid + each > BALANCE => Reply::SpentTwice,
                Withdrawal::Paid(_) | Withdrawal::Declined(..) => Reply::Correct,
                Withdrawal::Refused(_) => Reply::Refused,
                Withdrawal::TimedOut(_) => Reply::TimedOut,
            };
            let server = HOMES[usize::from(client)];
            let returned = from + outcome.at();
            self.responses[bank].push(Response { client, server, is_read: true, invoked, returned, reply });
            let (speech, term, clause) = match outcome {
                Withdrawal::Paid(_) if reply == Reply::SpentTwice => (
                    withdrew(Expression::Bad),
                    Some(&labels::STALE_BALANCE),
                    format!("paid {who} {each} from a stale balance"),
                ),
                Withdrawal::Paid(_) => (withdrew(Expression::Good), None, format!("paid {who} {each}")),
                Withdrawal::Declined(_, left) => (
                    Speech::from_text("Declined", Expression::Calm),
                    None,
                    format!("declined {who} (only {left} left)"),
                ),
                Withdrawal::Refused(_) => (
                    Speech::from_text("Refused", Expression::Bad),
                    Some(&UNAVAILABLE),
                    format!("refused {who} (no majority)"),
                ),
                Withdrawal::TimedOut(_) => (
                    Speech::from_text("Timed out", Expression::Failed),
                    Some(&labels::TIMEOUT),
                    format!("did not answer {who}"),
                ),
            };
            paid += if matches!(outcome, Withdrawal::Paid(_)) { each } else { 0 };
            n_failed += u32::from(matches!(outcome, Withdrawal::Refused(_) | Withdrawal::TimedOut(_)));
            clauses.push(clause);
            builder.say(client, from + outcome.at(), Speech { term, ..speech });
        }
        let returned = from + month.withdrawals.map(Withdrawal::at).into_iter().max().unwrap_or_default();
        let number = from.0 / MONTH.0 + 1;
        let mut payments: Vec<(u8, Withdrawal)> =
            (0..).zip(month.withdrawals).filter(|(_, it)| matches!(it, Withdrawal::Paid(_))).collect();
        sort_by_time(&mut payments, |(_, payment)| payment.at());
        let amounts: Vec<(u8, i64)> = payments.iter().map(|(client, _)| (*client, each)).collect();
        for (n, at) in std::iter::once(Tick::ZERO).chain(payments.iter().map(|(_, payment)| payment.at())).enumerate() {
            let meter = Meter::payouts(&amounts[..n], BALANCE, 2 * each);
            self.meters[bank].push(from + at, Meter { label: format!("Month {number}: {}", meter.label), ..meter });
        }
        panel
            .narration
            .push(from, format!("Month {number} began with a fresh balance of {BALANCE}. Ana asks for {each}."));
        panel.narration.push(from + BEN_WITHDRAWS_AT, format!("Later in month {number}, Ben asks for {each}."));
        let status = match paid {
            0 => OpStatus::Failed,
            paid if paid > BALANCE => OpStatus::Anomaly,
            _ => OpStatus::Ok,
        };
        let name = strings::side(BANKS[bank]);
        let result = ClientResult {
            row: bank as u8,
            is_read: false,
            invoked: from,
            returned,
            status,
            values: [(paid > 0).then_some(paid), None],
            wait: None,
            lost_at: None,
            has_refusal: n_failed > 0,
            goes_back: false,
            origin: None,
            caption: format!("Month {number}: the {name} bank paid out {paid}"),
        };
        let explanation = format!("The {name} bank {}.", clauses.join(" and "));
        self.results.push((result, explanation));
        self.traces.push(month.trace.clone());
    }

    /// Builds the view model of the banks in `shown`.
    fn build(self, shown: &[Side]) -> LiveViewModel {
        let MonthsBuilder { panels, mut results, responses, mut meters, traces } = self;
        let panel = |(((panel, builder), responses), side): (((Panel, SpeechBuilder), Vec<Response>), Side)| {
            let measures =
                Measures { meter: std::mem::take(&mut meters[usize::from(side == BANKS[1])]), latency: None };
            let mut panel = Panel { speech: builder.build(2), title: strings::bank_heading(side), ..panel };
            panel.lab_data = Responses::lab_data(side, &HOMES, responses, measures);
            panel.server_names = SERVER_NAMES;
            sort_by_time(&mut panel.hops, |hop| hop.sent);
            panel
        };
        let panels = panels.into_iter().zip(responses).zip(BANKS);
        let panels = panels.filter(|(_, side)| shown.contains(side)).map(panel).collect();
        results.retain_mut(|(result, _)| {
            let row = shown.iter().position(|side| *side == BANKS[usize::from(result.row)]);
            row.inspect(|row| result.row = *row as u8).is_some()
        });
        LiveViewModel::new(panels, results, traces)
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
