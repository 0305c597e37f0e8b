//! Exam problems about a partition: the size of a majority, the servers that can write, and what Ben reads from a CP
//! and from an AP system. The answers come from runs. The other kinds are in `latency` and `healing`.

mod healing;
mod latency;
mod picture;

use std::rc::Rc;

use faultline_lab_kit::page_state::scene;
use faultline_lab_kit::problem::equation::Equation;
use faultline_lab_kit::problem::{self, Expected, Part, Posed, Problem, ProblemSource, SetQuestion, names};
use faultline_lab_kit::scenario::actions::user_actions;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::protocols::quorum_system::{first, members};
use faultline_model::sim::history::{Command, Operation, Outcome};
use faultline_model::sim::scenario::{Action, ClientRequest, Step};
use faultline_model::units::prng::{SimRng, between, pick};
use faultline_model::units::tick::Tick;
use faultline_platform::format::pluralise;
use faultline_study::problem::ProblemKind;
use faultline_ui::lazy_view;
use faultline_viz::avatar::Expression;
use yew::prelude::*;

use self::picture::{Between, ClientSide, picture};
use super::run::SideRun;
use super::run::verdict::connected_groups;
use super::settings::SERVER_NAMES;
use super::settings::{CapConfig, LIVE_NODES, Side};

/// The moment in [`Split::query`] that the problem's picture shows.
const JUST_PARTITIONED: Tick = Tick::from_millis(45);

pub const SOURCE: ProblemSource<CapConfig> = ProblemSource { numbered, ask };

lazy_view! { pub static PAGE: AttrValue = cap_problem::cap_problem(page); }
lazy_view! { pub static FOR_EXAMS: u32 => Option<Problem> = cap_problem::cap_for_exams(for_exams); }

fn page(query: &AttrValue) -> Html {
    problem::page(&SOURCE, query)
}

fn for_exams(number: &u32) -> Option<Problem> {
    numbered(*number).1.ok()
}

fn numbered(number: u32) -> (CapConfig, Posed) {
    let rng = &mut problem::stream::<CapConfig>(number);
    match ProblemKind::of_number(CapConfig::LAB, number).map(|kind| kind.id) {
        Some("problem-pacelc") => latency::pose(rng),
        Some("problem-healing") => healing::pose(rng),
        Some("problem-cut-off") => problem::generated(number, generate_cut_off, ask_about_reads),
        _ => problem::generated(number, generate, ask),
    }
}

/// A partition with Ana on one side and Ben on the other. Ana writes, and then Ben reads.
#[derive(Clone, Copy)]
pub struct Split {
    pub n: u8,
    /// The servers on Ana's side and on Ben's.
    pub sides: [u32; 2],
    pub old: u32,
    pub new: u32,
}

/// What happens in one system.
#[derive(Clone, Copy)]
pub struct SplitOutcome {
    pub is_saved: bool,
    read: Option<u32>,
}

fn generate(_: u32, rng: &mut SimRng) -> String {
    Split::draw(rng).query()
}

/// Draws three servers, of which either Ana's or Ben's is cut off.
fn generate_cut_off(_: u32, rng: &mut SimRng) -> String {
    let anas = pick(rng, &[0b001, 0b011]);
    Split { n: 3, sides: [anas, 0b111 & !anas], ..Split::draw(rng) }.query()
}

/// Returns the number that a read has returned, if it has.
pub fn value_read(read: &Operation) -> Option<u32> {
    match &read.outcome {
        Outcome::Done(values) => values.first()?.value.to_string().parse().ok(),
        _ => None,
    }
}

fn request_of(step: &Step) -> Option<&ClientRequest> {
    if let Action::Request(request) = &step.action { Some(request) } else { None }
}

/// Returns the value that a request writes, if that is a number of up to four digits.
fn small_number_written(request: &ClientRequest) -> Option<u32> {
    let Some(Command::Write(value)) = &request.action else { return None };
    value.to_string().parse().ok().filter(|value| *value < 10_000)
}

impl Split {
    pub fn draw(rng: &mut SimRng) -> Split {
        let n = pick(rng, &[3, 4, 4, 5, 5, 6, 7]);
        let anas = first(between(rng, 1, u32::from(n) - 1) as u8);
        let old = pick(rng, &[10, 20, 30]);
        Split { n, sides: [anas, first(n) & !anas], old, new: old + pick(rng, &[5, 10, 20]) }
    }

    /// Takes the last partition of a scene, or else the one that the lab would make, and its first two values.
    fn from_config(config: &CapConfig) -> Option<Split> {
        let mut usual = config.clone();
        usual.scenario.steps = vec![Step::once(Tick::ZERO, Action::Partition(config.partition()))];
        let mut sides: [u32; 2] = last_partition(config).or_else(|| last_partition(&usual))?.try_into().ok()?;

        let requests = || config.scenario.steps.iter().filter_map(request_of);
        let anas_server = requests().filter(|request| request.client == 0).find_map(|request| request.replica);
        if anas_server.is_some_and(|server| sides[1] >> server & 1 == 1) {
            sides.reverse();
        }

        let mut values = requests().filter_map(small_number_written);
        let old = values.next().unwrap_or(1);
        let new = values.find(|value| *value != old).unwrap_or(old + 1);
        Some(Split { n: (sides[0] | sides[1]).count_ones() as u8, sides, old, new })
    }

    pub fn servers(set: u32) -> String {
        members(set).map(|nth| format!("r{nth}")).collect::<Vec<_>>().join(" ")
    }

    fn query(self) -> String {
        let Split { n, old, new, .. } = self;
        let [anas, bens] = self.sides.map(Split::servers);
        let writer = self.sides[0].trailing_zeros();
        let reader = self.sides[1].ilog2();
        format!(
            "nodes={n}&do=0 write c0 r{writer} x={old};40 partition {anas} c0 | {bens} c1;\
             50 write c0 r{writer} x={new};300 read c1 r{reader} x"
        )
    }

    pub fn outcome(self, side: Side) -> SplitOutcome {
        let run = SideRun::new(&scene::parse(&self.query()), side);
        let operations = run.stats.operations();
        SplitOutcome {
            is_saved: operations.get(1).is_some_and(|it| it.outcome.is_done()),
            read: operations.get(2).and_then(value_read),
        }
    }

    /// Returns the servers at which the CP system acknowledges a write.
    fn writable(self) -> u32 {
        let [anas, bens] = self.sides.map(Split::servers);
        let accepts = |server: &u8| {
            let query = format!("nodes={}&do=0 partition {anas} | {bens};10 write c0 r{server} x=1", self.n);
            SideRun::new(&scene::parse(&query), Side::Cp).stats.operations().iter().all(|it| it.outcome.is_done())
        };
        (0..self.n).filter(accepts).fold(0, |set, server| set | 1 << server)
    }

    pub fn majority(self) -> u32 {
        u32::from(self.n) / 2 + 1
    }

    fn names(self) -> Vec<String> {
        SERVER_NAMES[..self.n.into()].iter().map(|name| (*name).to_owned()).collect()
    }
}

fn ask(config: &CapConfig) -> Posed {
    pose(config, |split| vec![majority(split), writable(split)])
}

/// Asks only what the story teaches: what Ben reads.
fn ask_about_reads(config: &CapConfig) -> Posed {
    let problem = pose(config, |_| Vec::new())?;
    let statement = format!("{} A CP system serves a request only if two servers confirm it.", problem.statement);
    Ok(Problem { statement, ..problem })
}

/// Poses a problem with some `first_parts`, which are followed by Ben's two reads.
fn pose(config: &CapConfig, first_parts: fn(Split) -> Vec<Part>) -> Posed {
    let split = Split::from_config(config)
        .ok_or("Its partition has more than two sides. Repair links until two sides are left.")?;
    let Split { n, old, new, .. } = split;
    let [cp, ap] = [Side::Cp, Side::Ap].map(|side| split.outcome(side));
    let servers = if n == 2 { "Both servers".to_owned() } else { format!("All {n} servers") };

    let mut parts = first_parts(split);
    let cp_part = parts.len();
    parts.extend([cp_read(split, cp), ap_read(split, ap)]);

    Ok(Problem {
        statement: format!(
            "{servers} hold x = {old} when the network is partitioned as shown. Ana then tries to write x = {new} \
             on her side. Afterwards, Ben reads x on his side."
        ),
        remark: remark(config),
        parts,
        picture: Box::new(move |figure| {
            let outcome = match figure.part {
                Some(part) if figure.is_done && part == cp_part => Some(cp),
                Some(part) if figure.is_done && part > cp_part => Some(ap),
                _ => None,
            };
            picture([0, 1].map(|client| client_side(split, client, outcome)), Between::Partition, figure)
        }),
        run: Box::new(move |_| {
            scene::with_playhead(scene::parse::<CapConfig>(&split.query()), JUST_PARTITIONED).to_query()
        }),
    })
}

/// Says how the problem differs from its scene, if it does.
fn remark(config: &CapConfig) -> &'static str {
    let has_crash = config.scenario.steps.iter().any(|step| matches!(step.action, Action::Crash(_)));
    match (last_partition(config).is_some(), has_crash) {
        (true, false) => "",
        (true, true) => "The crashes of the run are left out.",
        (false, _) => "The run had no partition, so this one was added. Any other faults are left out.",
    }
}

/// Returns the sides of the last partition of a scene.
fn last_partition(config: &CapConfig) -> Option<Vec<u32>> {
    let n = if config.scenario.live.until.is_some() { LIVE_NODES } else { config.nodes };
    let actions = user_actions(config);
    actions.iter().rev().map(|action| connected_groups(&actions, action.at, n)).find(|groups| groups.len() > 1)
}

fn majority(split: Split) -> Part {
    let n = f64::from(split.n);
    let right = split.majority();
    let mistakes = [
        (n / 2.0, "Exactly half is not a majority. It takes more than half, and a whole number of servers."),
        (n, "You required every server, but any two majorities already overlap."),
        (f64::from(right - 1), "You rounded down. A majority is more than half."),
    ];
    let title = "A majority is more than half of all the servers, reachable or not".to_owned();
    Part::new(
        "A CP system uses majority quorums. How many servers must agree on each request?",
        Expected::Count { right, unit: "servers", mistakes: mistakes.map(|(n, text)| (n, text.to_owned())).into() },
        vec![Equation::new(title, format!("⌊{n} / 2⌋ + 1"), right.to_string())],
    )
}

fn writable(split: Split) -> Part {
    let right = split.writable();
    let options = split.names();
    let needed = split.majority();

    let [anas, bens] = split.sides.map(|side| side.count_ones() as usize);
    let title = format!("Ana’s side has {} and Ben’s has {bens}. A write needs {needed}", pluralise(anas, "server"));
    let working = vec![Equation::new(title, String::new(), names(&options, right))];
    Part::new(
        "Select every server that can still accept a write in the CP system, if there are any.",
        Expected::Set(SetQuestion {
            options,
            example: right,
            is_only: true,
            may_be_empty: true,
            judge: Rc::new(move |set| objection(split, right, set)),
        }),
        working,
    )
}

/// Says why `set` is not `right`, the set of servers that can write, or returns `None` if it is.
fn objection(split: Split, right: u32, set: u32) -> Option<String> {
    if set == first(split.n) {
        return Some("Only an AP system accepts writes on both sides of a partition.".to_owned());
    }
    if let Some(server) = members(set & !right).next() {
        let [anas, bens] = split.sides;
        let side = if anas >> server & 1 == 1 { anas } else { bens };
        let size = side.count_ones();
        let needed = split.majority();
        let name = SERVER_NAMES[usize::from(server)];
        return Some(format!("{name} is running, but its side has only {size} of the {needed} servers needed."));
    }
    if set == right {
        return None;
    }
    if set == 0 {
        return Some("A CP system does not stop everywhere: a side with a majority carries on.".to_owned());
    }
    Some("Every server that can reach a majority can accept a write.".to_owned())
}

fn cp_read(Split { old, new, .. }: Split, outcome: SplitOutcome) -> Part {
    let options = vec![
        (old.to_string(), "Ben’s side cannot tell whether its value is still the latest.".to_owned()),
        (new.to_string(), "Ana’s write cannot cross the partition.".to_owned()),
        ("A refusal".to_owned(), "Ben’s side has a majority, so it can answer.".to_owned()),
    ];
    let right = if outcome.read.is_some() { 0 } else { 2 };

    let title = match outcome.read {
        Some(read) => format!("Ana’s write was refused, so {read} is still the latest value"),
        None => "Ben’s side has no majority, so it gives up availability".to_owned(),
    };
    let result = outcome.read.map_or("refused".to_owned(), |read| read.to_string());
    Part::new(
        "What does Ben’s read get from the CP system?",
        Expected::Choice { options, right },
        vec![Equation::new(title, String::new(), result)],
    )
}

fn ap_read(Split { old, new, .. }: Split, outcome: SplitOutcome) -> Part {
    let right = outcome.read.unwrap_or(old);
    let mistake = "Ana’s write is saved, but it cannot reach Ben’s side until the partition heals.".to_owned();
    let title = format!("Ana’s side saves {new}, but Ben’s side answers from its own copy: a stale read");
    Part::new(
        "Now the same happens in an AP system. Which value does Ben read?",
        Expected::Count { right, unit: "", mistakes: vec![(f64::from(new), mistake)] },
        vec![Equation::new(title, String::new(), right.to_string())],
    )
}

/// Returns a client with its request or, given an `outcome`, its result.
fn client_side(split: Split, client: usize, outcome: Option<SplitOutcome>) -> ClientSide {
    let value = if client == 0 && outcome.is_some_and(|it| it.is_saved) { split.new } else { split.old };
    let (expression, words) = match (client, outcome) {
        (0, None) => (Expression::Calm, ["Write".to_owned(), split.new.to_string()]),
        (_, None) => (Expression::Calm, ["Read".to_owned(), "x".to_owned()]),
        (0, Some(SplitOutcome { is_saved: true, .. })) => {
            (Expression::Good, ["Saved".to_owned(), split.new.to_string()])
        }
        (1, Some(SplitOutcome { read: Some(read), is_saved })) => {
            if is_saved {
                (Expression::Bad, [format!("Got {read}"), "stale".to_owned()])
            } else {
                (Expression::Good, [format!("Got {read}"), String::new()])
            }
        }
        _ => (Expression::Bad, ["Refused".to_owned(), String::new()]),
    };
    ClientSide { servers: split.sides[client], value, expression, words }
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::problems::{check_answers, check_generated, check_numbered, report};

    use super::*;

    #[test]
    fn a_number_keeps_its_problem() {
        expect![[r#"
            Problem: All 6 servers hold x = 20 when the network is partitioned as shown. Ana then tries to write x = 30 on her side. Afterwards, Ben reads x on his side.
            Question a: A CP system uses majority quorums. How many servers must agree on each request?
            Answer a: 4
            Question b: Select every server that can still accept a write in the CP system, if there are any.
            Answer b: S1, S2, S3 and S4
            Question c: What does Ben’s read get from the CP system?
            Answer c: A refusal
            Question d: Now the same happens in an AP system. Which value does Ben read?
            Answer d: 20
            Problem: All 5 servers hold x = 30 when the network is partitioned as shown. Ana then tries to write x = 35 on her side. Afterwards, Ben reads x on his side.
            Question a: A CP system uses majority quorums. How many servers must agree on each request?
            Answer a: 3
            Question b: Select every server that can still accept a write in the CP system, if there are any.
            Answer b: S1, S2, S3 and S4
            Question c: What does Ben’s read get from the CP system?
            Answer c: A refusal
            Question d: Now the same happens in an AP system. Which value does Ben read?
            Answer d: 30
        "#]].assert_eq(&[1, 2].map(|number| report(&SOURCE, &format!("exam={number}"))).concat());
    }

    #[test]
    fn generated_problems_accept_their_answers() {
        check_generated(&SOURCE, 12, |_, problem| assert_eq!(problem.parts.len(), 4));
        for number in 10_000_001..10_000_013 {
            check_numbered(&SOURCE, number);
        }
    }

    #[test]
    fn a_released_report_s_wording_of_an_option_is_still_understood() {
        let expected = &numbered(1).1.unwrap().parts.remove(2).expected;
        let responses = ["20", "The old 20", "The new 30"].map(|said| expected.response_for(said));
        assert_eq!(responses, [0, 0, 1].map(|at| Some(faultline_study::question::Response::Choice(at))));
    }

    #[test]
    fn the_runs_agree_with_the_working_for_every_split() {
        for (n, k) in (2..=7).flat_map(|n| (1..n).map(move |k| (n, k))) {
            let split = Split { n, sides: [first(k), first(n) & !first(k)], old: 3, new: 4 };
            let has_majority = split.sides.map(|side| side.count_ones() >= split.majority());
            let majority = split.sides.into_iter().find(|side| side.count_ones() >= split.majority());
            let [cp, ap] = [Side::Cp, Side::Ap].map(|side| split.outcome(side));
            assert_eq!(split.writable(), majority.unwrap_or(0), "{k} of {n}");
            assert_eq!((cp.is_saved, cp.read), (has_majority[0], has_majority[1].then_some(3)), "{k} of {n}");
            assert_eq!((ap.is_saved, ap.read), (true, Some(3)), "{k} of {n}");
        }
    }

    #[test]
    fn a_scene_needs_a_two_way_partition_or_none() {
        for query in ["", "live=on", "live=48ms&workload=value&do=", "nodes=4&do=0 partition r1 r3 | r0 r2 c0"] {
            check_answers::<CapConfig>(&ask(&scene::parse(query)).expect(query), query);
        }
        assert!(ask(&scene::parse("do=0 partition r0 | r1 | r2")).is_err());
    }

    #[test]
    fn single_cuts_add_up_to_a_partition() {
        let sides = |steps: &str| {
            Split::from_config(&scene::parse(&format!("live=90ms&workload=value&do={steps}"))).map(|it| it.sides)
        };
        assert_eq!(sides("5 partition r0 | r1;9 partition r0 | r2"), Some([0b001, 0b110]));
        assert_eq!(sides("5 partition r0 | r1;9 partition r1 | r2;20 heal"), Some([0b101, 0b010]));
        assert_eq!(sides("5 partition r0 | r1"), Some([0b011, 0b100]));
        let said = |steps: &str| remark(&scene::parse(&format!("live=90ms&workload=value&do={steps}")));
        assert!(said("5 crash r1;9 crash r2").contains("no partition") && said("5 partition r0 | r1 r2").is_empty());
    }
}
