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
use faultline_model::scenario::{Action, Links, Step, ms, parse_steps, write_steps};
use faultline_model::tick::Tick;
use faultline_model::trace::Recording;
use faultline_model::world::Setup;

use super::settings::{CapConfig, Side};
use crate::lab_kit::live::{
    Board, Draft, End, Feeling, Felt, Goal, Hop, Living, Look, Mood, Panel, Record, Server, Speech, Target, Track,
    Words, holds, in_a_row, labelled_hops, named_together,
};

/// Simulated duration of a month.
const MONTH: Tick = Tick(56_000);
/// Lead-in of each month's run, during which the balance is written.
const BEFORE: Tick = Tick(60_000);
/// When Ana and Ben withdraw, from the start of the month.
const ANA_ASKS: Tick = Tick(2_000);
const BEN_ASKS: Tick = Tick(26_000);
/// The balance at the start of each month.
const BALANCE: i64 = 100;
/// The banks, in display order.
const BANKS: [(Side, &str); 2] = [(Side::Cp, "The careful bank"), (Side::Ap, "The eager bank")];
/// Number of recent months that the summary covers.
const N_LATELY: usize = 12;

impl Living for CapConfig {
    const WORDS: &'static Words = &Words {
        rows: &["Careful", "Eager", "You"],
        picture: "A bank with three servers",
        hint: "Press the dotted line to cut the network of both banks.",
        end: "Refuse somebody, or risk a wrong answer: a cut network leaves no third way.",
        invite: (Target::Divide, "Press to cut"),
        is_wide: true,
        has_news: false,
        haste: 1,
    };
    const RULES: &'static [&'static str] = &["each"];
    const GOALS: &'static [Goal] = &[
        Goal {
            text: "Make a bank pay out more than the account holds.",
            hint: "Cut the network, and wait for Ben.",
            key: "",
            n_needed: 1,
            n_reached: |tried| u32::from(tried.felt().any(|felt| felt.feeling == Feeling::Wronged)),
            solution: "do=180 partition r0 c0 | r1 r2 c1",
        },
        Goal {
            text: "Keep the network cut, and save the eager bank from losses for 2 months.",
            hint: "Cash machines do it with a limit: let Ana and Ben take less.",
            key: "each",
            n_needed: 2,
            n_reached: |tried| {
                let eager = tried.felt().filter(|felt| felt.row == 1);
                in_a_row(eager.map(|felt| {
                    let is_cut = tried.is_cut(felt.heard, End::Server(0), End::Server(1));
                    is_cut && felt.feeling == Feeling::Fine && !felt.has_refusal
                }))
            },
            solution: "set=170ms each=50&do=180 partition r0 c0 | r1 r2 c1",
        },
        Goal {
            text: "Can the eager bank turn people away, too? Find out how.",
            hint: "Crash the server that Ana asks.",
            key: "",
            n_needed: 1,
            n_reached: |tried| u32::from(tried.felt().any(|felt| felt.row == 1 && felt.has_refusal)),
            solution: "do=180 crash r0",
        },
    ];

    fn play(phases: &[(Tick, Self)], until: Tick) -> Record {
        let config = &phases[0].1;
        let mut played: BTreeMap<(usize, String), Rc<Month>> = BTreeMap::new();
        let mut all = Told::default();
        for (panel, _) in &mut all.panels {
            panel.tally.push(Tick::ZERO, ("0".to_owned(), "paid out".to_owned(), false));
        }
        let mut from = Tick::ZERO;
        while from <= until {
            let each =
                phases.iter().rev().find(|(since, _)| *since <= from).map_or(config.each, |(_, config)| config.each);
            let steps = config.month(from, each);
            for (bank, (side, _)) in BANKS.iter().enumerate() {
                let month =
                    played.entry((bank, steps.clone())).or_insert_with(|| Rc::new(config.run(*side, &steps))).clone();
                all.add(bank, from, each, &month);
            }
            from = from + MONTH;
        }
        all.record()
    }

    fn board(&self, _: &Record, _: usize, _: Tick, is_tall: bool) -> Board {
        board(is_tall)
    }

    fn sum(&self) -> String {
        "Each month begins with 100 in the account. Ana asks first, Ben a moment later.".to_owned()
    }

    fn changed(_: &str, value: &str) -> (String, String) {
        (format!("From next month on Ana and Ben want {value} each."), format!("{value} each"))
    }

    fn divide() -> Option<Links> {
        match parse_steps("0 partition r0 c0 | r1 r2 c1").0.pop()?.deed {
            Action::Partition(links) => Some(links),
            _ => None,
        }
    }

    fn summary(felt: &[Felt], _: Tick) -> Vec<(String, bool)> {
        let months = |row| felt.iter().rev().filter(move |felt| felt.row == row).take(N_LATELY);
        let refused = months(0).filter(|felt| felt.has_refusal).count();
        let lost = months(1).filter(|felt| felt.feeling == Feeling::Wronged).count();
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
    hops: Vec<Hop>,
    servers: Vec<Track<Server>>,
    /// The results of Ana's and Ben's withdrawals.
    asked: [Answer; 2],
    fingerprint: String,
}

/// The result of a withdrawal, with its time.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Answer {
    Paid(Tick),
    /// Declined for insufficient funds, with the remaining balance.
    Short(Tick, i64),
    None(Tick),
}

impl Answer {
    fn at(self) -> Tick {
        match self {
            Answer::Paid(at) | Answer::Short(at, _) | Answer::None(at) => at,
        }
    }
}

impl CapConfig {
    /// Returns the steps of the month that starts at `from`: the deposit, the active faults, the withdrawals and the
    /// user's actions in that month.
    fn month(&self, from: Tick, each: u32) -> String {
        let mut steps = parse_steps("0 write c0 r0 balance=100").0;
        let (earlier, later): (Vec<&Step>, Vec<&Step>) = self.script.steps.iter().partition(|step| step.at < from);
        steps.extend(standing(&earlier).into_iter().map(|action| Step::once(BEFORE, action)));
        let asks = format!(
            "{} withdraw c0 r0 balance={each};{} withdraw c1 r1 balance={each}",
            ms(BEFORE + ANA_ASKS),
            ms(BEFORE + BEN_ASKS)
        );
        steps.extend(parse_steps(&asks).0);
        let own = later.into_iter().filter(|step| step.at < from + MONTH);
        steps.extend(own.map(|step| Step::once(BEFORE + (step.at - from), step.deed.clone())));
        write_steps(&steps)
    }

    /// Simulates one month of one bank.
    fn run(&self, side: Side, steps: &str) -> Month {
        let setup = self.setup();
        let setup = Setup {
            n_replicas: 3,
            n_clients: 2,
            network: NetworkSetup { client_delay: Tick(3_000), ..setup.network },
            steps: parse_steps(steps).0,
            ..setup
        };
        match side {
            Side::Cp => month(self.consensus(), &setup),
            side => month(self.leaderless(side), &setup),
        }
    }
}

/// Returns the faults still active after these steps, each once.
fn standing(steps: &[&Step]) -> Vec<Action> {
    let mut standing: Vec<Action> = Vec::new();
    for step in steps {
        match &step.deed {
            Action::Restart(server) => standing.retain(|action| *action != Action::Crash(*server)),
            Action::Heal(_) => standing.retain(|action| !matches!(action, Action::Partition(_))),
            Action::Slow(server, by) => {
                standing.retain(|action| !matches!(action, Action::Slow(slow, _) if slow == server));
                standing.extend((*by > Tick::ZERO).then(|| step.deed.clone()));
            }
            deed @ (Action::Crash(_) | Action::Partition(_)) if !standing.contains(deed) => standing.push(deed.clone()),
            _ => {}
        }
    }
    standing
}

fn month<P: Protocol + Clone + 'static>(protocol: P, setup: &Setup) -> Month {
    let phase = Phase { from: Tick::ZERO, protocol: protocol.clone(), round: Round::default() };
    let mut servers = vec![Track::default(); usize::from(setup.n_replicas)];
    let run = play(setup, &[phase], BEFORE + MONTH + Tick(40_000), &mut |moment| {
        // Events of the lead-in count as time zero.
        let at = Tick(moment.at.0.saturating_sub(BEFORE.0));
        servers[usize::from(moment.replica)].push(at, holds(&protocol, moment, Look::Firm));
    });
    let trace = &run.trace;
    let answer = |client: u8| {
        let operation =
            trace.operations.iter().find(|it| it.client == client && matches!(it.action, Command::Withdraw(_)));
        operation.map_or(Answer::None(MONTH), answered)
    };
    let since = |at: Tick| Tick(at.0.saturating_sub(BEFORE.0));
    let hops = labelled_hops(trace).into_iter().filter(|hop| hop.sent >= BEFORE).map(|hop| hop.moved(since)).collect();
    Month { hops, servers, asked: [answer(0), answer(1)], fingerprint: trace.fingerprint() }
}

fn answered(operation: &Operation) -> Answer {
    let at = operation.returned.map_or(MONTH, |at| Tick(at.0.saturating_sub(BEFORE.0)).min(MONTH));
    match &operation.outcome {
        Outcome::Done(_) => Answer::Paid(at),
        Outcome::Declined(seen) => Answer::Short(at, Value::number(seen.first().map(|seen| &seen.value))),
        _ => Answer::None(at),
    }
}

/// Accumulates the months of both banks into a view model.
#[derive(Default)]
struct Told {
    panels: [(Panel, Draft); 2],
    /// Each result with its explanation.
    marks: Vec<(Felt, String)>,
    /// Per bank: the total paid out, the total overdraft and the number of refusals.
    sums: [(i64, i64, u32); 2],
    names: Vec<String>,
}

impl Told {
    fn add(&mut self, bank: usize, from: Tick, each: u32, month: &Month) {
        let each = i64::from(each);
        let (panel, draft) = &mut self.panels[bank];
        let within = month.hops.iter().filter(|hop| hop.sent < MONTH);
        panel.hops.extend(within.map(|hop| hop.moved(|at| from + at)));
        panel.servers.resize(month.servers.len(), Track::default());
        for (all, own) in panel.servers.iter_mut().zip(&month.servers) {
            for at in own.times().filter(|at| *at < MONTH).collect::<Vec<_>>() {
                all.push(from + at, own.at(at).cloned().unwrap_or_default());
            }
        }
        let (mut paid, mut refused) = (0, Vec::new());
        for (person, (asks, answer)) in (0..).zip([ANA_ASKS, BEN_ASKS].into_iter().zip(month.asked)) {
            draft.say(person, from, Speech::default());
            draft.say(person, from + asks, Speech::card("I want", each, Look::New, Mood::Calm));
            let speech = match answer {
                Answer::Paid(_) => {
                    paid += each;
                    Speech::card("Got", each, Look::New, Mood::Good)
                }
                Answer::Short(_, left) => Speech::card("Left:", left, Look::Old, Mood::Calm),
                Answer::None(_) => {
                    refused.push(["Ana", "Ben"][usize::from(person)]);
                    Speech::words("No answer", Mood::Empty)
                }
            };
            draft.say(person, from + answer.at(), speech);
        }
        let heard = from + month.asked.map(Answer::at).into_iter().max().unwrap_or_default();
        let (sum, over, n_refused) = &mut self.sums[bank];
        *sum += paid;
        *over += (paid - BALANCE).max(0);
        *n_refused += refused.len() as u32;
        let rest = match (*over, *n_refused) {
            (0, 0) => "paid out".to_owned(),
            (0, 1) => "paid out · 1 refusal".to_owned(),
            (0, n) => format!("paid out · {n} refusals"),
            (over, _) => format!("paid out · {over} of it never existed"),
        };
        panel.tally.push(heard, (sum.to_string(), rest, *over > 0));
        let feeling = match paid {
            0 => Feeling::Nothing,
            paid if paid > BALANCE => Feeling::Wronged,
            _ => Feeling::Fine,
        };
        let number = from.0 / MONTH.0 + 1;
        let name = BANKS[bank].1;
        let away =
            if refused.is_empty() { String::new() } else { format!(", and {} got no answer", refused.join(" and ")) };
        let felt = Felt {
            row: bank as u8,
            is_read: false,
            asked: from,
            heard,
            feeling,
            values: [(paid > 0).then_some(paid), None],
            wait: None,
            gone: None,
            has_refusal: !refused.is_empty(),
            caption: format!("Month {number}: {name} paid out {paid}{away}"),
        };
        let why = match (feeling, refused.is_empty()) {
            (Feeling::Wronged, _) => {
                format!("A could not ask the others. The eager bank paid out {paid}, though there were only {BALANCE}.")
            }
            (_, false) => format!("{name} did not serve {}, and paid out {paid}.", refused.join(" and ")),
            _ => format!("{name} paid out {paid} of {BALANCE}."),
        };
        self.marks.push((felt, why));
        self.names.push(month.fingerprint.clone());
    }

    fn record(self) -> Record {
        let Told { panels, marks, names, .. } = self;
        let panel = |((panel, draft), (_, title)): ((Panel, Draft), (Side, &'static str))| {
            let mut panel = Panel { says: draft.speeches(2), title, ..panel };
            panel.hops.sort_by_key(|hop| hop.sent);
            panel
        };
        let panels = panels.into_iter().zip(BANKS).map(panel).collect();
        Record::of(panels, marks, named_together(names))
    }
}

/// Returns one bank's layout. The partition line separates A from the others.
fn board(is_tall: bool) -> Board {
    Board { divide: Some(if is_tall { 137.0 } else { 158.0 }), ..Board::three(is_tall, false) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::{check_goals, check_what_is_kept};

    #[test]
    fn each_goal_is_reached_by_its_solution_and_not_by_waiting() {
        check_goals::<CapConfig>();
    }

    #[test]
    fn what_is_shown_after_a_deed_is_the_run_of_its_link() {
        check_what_is_kept::<CapConfig>();
    }
}
