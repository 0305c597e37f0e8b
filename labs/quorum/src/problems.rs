//! Exam problems about a quorum system: the smallest read quorum, a minimal write quorum, the crashes that writes
//! survive, and their availability.

use std::rc::Rc;

use faultline_lab_kit::problem::tiles::{self, Tile};
use faultline_lab_kit::problem::{self, Expected, Figure, Part, Posed, Problem, ProblemSource, SetQuestion};
use faultline_lab_kit::scenario::live_params::config_at;
use faultline_lab_kit::settings::setting::{Config, SettingValue};
use faultline_model::protocols::quorum_system::{Family, Quorum, first, letters, members};
use faultline_model::sim::scenario::Action;
use faultline_model::units::prng::{SimRng, between, pick};
use faultline_platform::format::{self, pluralise, with_percent_sign};
use faultline_ui::lazy_view;
use yew::prelude::*;

use super::run::analysis::Analysis;
use super::run::node_availability;
use super::settings::counting::{Counting, SetsSetting};
use super::settings::{OpenPanel, QuorumConfig};
use super::solve::Op;
use super::solve::equal::Sizes;
use super::solve::sizes::Total;
use super::solve::system::System;
use super::solve::weighted::{self, Listing};
use super::strings::{GRID_NOTATION, NUMBERED_SETS};
use super::view::play::scenes::with_crashed;

/// The most minimal quorums that the statement lists.
const LISTED_MAX: usize = 10;

pub const SOURCE: ProblemSource<QuorumConfig> = ProblemSource { numbered, ask };

/// The set that has only replica A.
const REPLICA_A: u32 = 1;
/// The most replicas in a picture of one row.
const ONE_ROW_MAX: i32 = 6;

lazy_view! { pub static PAGE: AttrValue = quorum_problem::quorum_problem(page); }
lazy_view! { pub static FOR_EXAMS: u32 => Option<Problem> = quorum_problem::quorum_for_exams(for_exams); }

fn page(query: &AttrValue) -> Html {
    problem::page(&SOURCE, query)
}

fn for_exams(number: &u32) -> Option<Problem> {
    numbered(*number).1.ok()
}

fn numbered(number: u32) -> (QuorumConfig, Posed) {
    if problem::is_from_story::<QuorumConfig>(number) {
        problem::generated(number, generate_sizes, ask_about_sizes)
    } else {
        problem::generated(number, generate, ask)
    }
}

/// Draws equal replicas, any W that survives a crash, and the smallest R that overlaps it.
fn generate_sizes(_: u32, rng: &mut SimRng) -> String {
    let n = between(rng, 4, 9);
    let w = between(rng, 2, n - 1);
    format!("live=on&n={n}&w={w}&r={}", n + 1 - w)
}

/// Asks only what the story teaches: the rule R + W > N, and its price.
fn ask_about_sizes(config: &QuorumConfig) -> Posed {
    let QuorumConfig { n, w, r, .. } = *config;
    let sizes = Sizes { n, w, r };
    let parts = vec![
        Total::of_replicas(n).smallest(Op::Read, w).into_part("What is the smallest R with which no read is stale?"),
        sizes.crashes_survived(Op::Write).into_part("How many replicas can crash without stopping writes?"),
        sizes.crashes_survived(Op::Read).into_part("With the R from (a), how many can crash without stopping reads?"),
    ];

    let drawn = config.clone();
    let query = config.to_query();
    Ok(Problem {
        statement: format!(
            "A value is kept on N = {n} replicas. A write waits for W = {w} confirmations, and a read for R replies."
        ),
        remark: "",
        parts,
        picture: Box::new(move |figure| {
            let n_crashed = match figure.part {
                Some(1) if figure.is_done => n - w,
                Some(2) if figure.is_done => n - r,
                _ => 0,
            };
            let shows_quorums = figure.part.is_none() || figure.is_done && n_crashed == 0;
            let notes = (0..n).map(|nth| if shows_quorums { quorums_of(nth, sizes) } else { "" }.to_owned());
            labelled_picture(&drawn, figure, first(n_crashed), notes.collect())
        }),
        run: Box::new(move |_| query.clone()),
    })
}

/// Draws weighted votes for odd numbers, and otherwise equal replicas and a grid in turn.
fn generate(number: u32, rng: &mut SimRng) -> String {
    let node = pick(rng, &[80, 90, 95]);
    let quorums = match number % 4 {
        0 => format!("reads={}", pick(rng, &["AB | CD", "ABC | DEF", "AB | CD | EF", "AB | CDE", "A | BC | DE"])),
        2 => {
            let n = between(rng, 4, 7);
            format!("n={n}&{}", draw_sizes(rng, n))
        }
        _ => {
            let votes = draw_votes(number, rng);
            let listed: Vec<String> = votes.iter().map(u32::to_string).collect();
            format!("votes={}&{}", listed.join(" "), draw_sizes(rng, votes.iter().sum()))
        }
    };
    format!("live=on&{quorums}&node={node}")
}

/// Draws a W of at least a majority, with the smallest R that overlaps it, as a query.
fn draw_sizes(rng: &mut SimRng, total: u32) -> String {
    let w = total / 2 + pick(rng, &[1, 1, 2]);
    format!("w={w}&r={}", total + 1 - w)
}

/// Draws the votes of four to six replicas, the heaviest first.
fn draw_votes(number: u32, rng: &mut SimRng) -> Vec<u32> {
    let n_drawn = between(rng, 2, 4);
    let drawn = (0..n_drawn).map(|_| pick(rng, &[1, 1, 2, 2, 3]));
    let heaviest = 3 + number / 2 % 2;

    let mut votes: Vec<u32> = drawn.chain([heaviest, 1]).collect();
    votes.sort_unstable_by(|a, b| b.cmp(a));
    votes
}

/// Poses a problem about the quorums at the playhead, or explains why they do not suit one.
fn ask(config: &QuorumConfig) -> Posed {
    // In a live run, the sliders' moves are timed changes.
    let now = config.scenario.at.or(config.scenario.live.until).unwrap_or_default();
    let config = &config_at(config, now);
    if config.spares > 0 {
        return Err("A sloppy quorum has no fixed replicas. Set the spares to 0 under Settings.".to_owned());
    }
    if config.is_sloppy() {
        return Err("A sloppy quorum has no fixed replicas. Switch hinted handoff off under Settings.".to_owned());
    }

    let config = Rc::new(config.clone());
    let analysis = Analysis::of(&config);
    let writes = &analysis.writes;
    let blocking_set = writes.smallest_blocking().unwrap_or(0);

    let system = System::of(&config);
    let mut parts: Vec<Part> = smallest_read_quorum(&config).into_iter().collect();
    parts.push(minimal_write_quorum(&config, &system, writes));
    let crashes_part_index = parts.len();
    parts.push(crashes_survived(&config, &system));
    parts.extend(write_availability(&config, &system));

    let has_faults =
        config.scenario.steps.iter().any(|step| matches!(step.action, Action::Crash(_) | Action::Partition(_)));
    let drawn = config.clone();
    Ok(Problem {
        statement: statement(&config),
        remark: if has_faults { "The faults of the run are left out." } else { "" },
        parts,
        picture: Box::new(move |figure| {
            let shows_worst_case = figure.is_done && figure.part == Some(crashes_part_index);
            let crashed_set = if shows_worst_case { blocking_set } else { 0 };
            picture(&drawn, figure, crashed_set)
        }),
        run: Box::new(move |quorum| query_with_only(&config, quorum)),
    })
}

/// Returns the query of a live run in which only the replicas in `quorum` are up.
fn query_with_only(config: &QuorumConfig, quorum: u32) -> String {
    let scene = with_crashed(config, first(config.n) & !quorum);
    QuorumConfig { open_panel: OpenPanel::MinimalSets, ..scene }.to_query()
}

/// Returns what R and W count.
fn unit(config: &QuorumConfig) -> &'static str {
    if config.counts_replicas() { "replica" } else { "vote" }
}

fn replica_names(config: &QuorumConfig) -> Vec<String> {
    (0..config.n).map(|replica| letters(1 << replica)).collect()
}

/// Returns the replicas or the votes in a set.
fn weight(config: &QuorumConfig, set: u32) -> usize {
    config.quorums().write.votes_of(set).unwrap_or(set.count_ones()) as usize
}

/// Quotes sets as they were typed, and explains their notation.
fn with_notation(sets: &str) -> String {
    let notation = if ["grid", "row", "column", "cover"].iter().any(|word| sets.contains(word)) {
        GRID_NOTATION
    } else if sets.contains(|symbol: char| symbol.is_ascii_digit()) && sets.contains('{') {
        NUMBERED_SETS
    } else {
        "Adjacent letters and `>` mean “and”, and `|` means “or”."
    };
    format!("`{sets}`. {notation}")
}

fn statement(config: &QuorumConfig) -> String {
    let quorum = match &config.counting {
        Counting::Sets([_, Some(_)]) => format!("A write needs {}", with_notation(&SetsSetting(1).write(config))),
        Counting::Sets(_) => {
            let reads: Vec<String> = Analysis::of(config).reads.minimal().iter().map(|set| letters(*set)).collect();
            let needs = match reads.len() {
                ..=LISTED_MAX => format!("{}.", format::join_words(&reads, "or")),
                _ => with_notation(&SetsSetting(0).write(config)),
            };
            format!("A read needs {needs} A write quorum must overlap every read quorum.")
        }
        _ => format!("A write needs W = {}.", pluralise(config.w.into(), unit(config))),
    };
    format!(
        "A file has {}{}. {quorum} Each replica is up {} of the time, independently of the others.",
        pluralise(config.n.into(), "replica"),
        if config.votes().is_empty() { "" } else { ", with the votes shown" },
        with_percent_sign(config.node)
    )
}

fn smallest_read_quorum(config: &QuorumConfig) -> Option<Part> {
    let total = match &config.counting {
        Counting::Replicas => Total::of_replicas(config.n),
        Counting::Votes(votes) => Total::of_votes(votes),
        Counting::Sets(_) => return None,
    };
    let question = "By the quorum rule, what is the smallest R for which every read overlaps every write?";
    Some(total.smallest(Op::Read, config.w).into_part(question))
}

fn minimal_write_quorum(config: &Rc<QuorumConfig>, system: &System, writes: &Family) -> Part {
    // With the heaviest replica, a quorum is too easy to find.
    let has_votes = !config.votes().is_empty();
    let without_a = writes.minimal().iter().copied().find(|set| has_votes && set & REPLICA_A == 0);
    let forbids_a = without_a.is_some();

    let own = config.clone();
    let quorum = config.quorums().write;
    let question = SetQuestion {
        options: replica_names(config),
        example: without_a.or(writes.minimal().first().copied()).unwrap_or(0),
        is_only: false,
        may_be_empty: false,
        judge: Rc::new(move |set| objection(&own, &quorum, set, forbids_a)),
    };

    Part::new(
        format!("Select a minimal write quorum{}.", if forbids_a { " that does not include A" } else { "" }),
        Expected::Set(question),
        weighted::quorums(system, Op::Write, Listing::Minimal).steps,
    )
}

/// Says why `set` is not the minimal write quorum that was asked for, or returns `None` if it is.
fn objection(config: &QuorumConfig, quorum: &Quorum, set: u32, forbids_a: bool) -> Option<String> {
    if forbids_a && set & REPLICA_A != 0 {
        return Some("Your set includes A.".to_owned());
    }
    if let Some(spare) = members(set).find(|replica| quorum.is_met(set ^ 1 << replica)) {
        let name = letters(1 << spare);
        return Some(format!("That is a quorum, but it is not minimal: it is still one without {name}."));
    }
    if quorum.is_met(set) {
        return None;
    }
    if config.total().is_none() {
        return Some("Those replicas are not enough for a write.".to_owned());
    }
    Some(format!("That is only {}, but a write needs {}.", pluralise(weight(config, set), unit(config)), config.w))
}

fn crashes_survived(config: &QuorumConfig, system: &System) -> Part {
    let QuorumConfig { n, w, r, .. } = *config;
    let worked = match config.counting {
        Counting::Replicas => Sizes { n, w, r }.crashes_survived(Op::Write),
        _ => weighted::crashes_survived(system, Op::Write),
    };
    worked.into_part("How many crashes can writes survive, whichever replicas crash?")
}

fn write_availability(config: &QuorumConfig, system: &System) -> Option<Part> {
    let chances = weighted::chances(system, Op::Write, node_availability(config));
    if !problem::is_markable(chances.availability) {
        return None;
    }
    let part = chances.worked(Op::Write).into_part("What is the probability that a write quorum is up?");
    // Released exam reports have these digits.
    Some(Part { answer: format::probability(chances.availability), ..part })
}

/// Draws the replicas in one or two rows. Those in `down` have crashed.
fn picture(config: &QuorumConfig, figure: &Figure, down: u32) -> Html {
    let votes = (0..config.n.into()).map(|nth| votes_in_words(config, nth).unwrap_or_default());
    labelled_picture(config, figure, down, votes.collect())
}

/// Names the quorums that a replica is in, if a write takes the first replicas and a read the last.
fn quorums_of(nth: u8, Sizes { n, w, r }: Sizes) -> &'static str {
    match (nth < w, nth >= n - r) {
        (true, true) => "W and R",
        (true, false) => "W",
        (false, true) => "R",
        (false, false) => "",
    }
}

/// Draws the replicas, each with its note below its name.
fn labelled_picture(config: &QuorumConfig, figure: &Figure, down: u32, notes: Vec<String>) -> Html {
    let n = i32::from(config.n);
    let [width, _] = tiles::size(figure);
    let n_columns = if n > ONE_ROW_MAX { (n + 1) / 2 } else { n };
    let n_rows = (n + n_columns - 1) / n_columns;
    let dx = ((width - 12) / n_columns).min(140);
    let dy = if figure.is_narrow { 76 } else { 110 };
    let height = n_rows * dy + dy / 3;

    let tiles = replica_names(config).into_iter().zip(notes).enumerate().map(|(nth, (name, note))| {
        let row = nth as i32 / n_columns;
        let column = nth as i32 % n_columns;
        let middle = [width / 2 + (2 * column + 1 - n_columns) * dx / 2, dy / 6 + row * dy + dy / 2];
        let is_down = down >> nth & 1 == 1;
        Tile { nth, middle, size: [dx * 5 / 6, dy * 3 / 4], name, note, is_down }.view(figure)
    });
    tiles::picture([width, height], describe_replicas(config), tiles.collect())
}

fn describe_replicas(config: &QuorumConfig) -> String {
    let replicas = replica_names(config).into_iter().enumerate().map(|(nth, name)| match votes_in_words(config, nth) {
        Some(votes) => format!("{name} with {votes}"),
        None => name,
    });
    format!("Replicas {}", replicas.collect::<Vec<_>>().join(", "))
}

/// Formats the votes of the `nth` replica, if the quorums count votes.
fn votes_in_words(config: &QuorumConfig, nth: usize) -> Option<String> {
    config.votes().get(nth).map(|votes| pluralise((*votes).into(), "vote"))
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_kit::cluster::live_report;
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_tests::problems::{check_answers, check_generated, mistake, report};

    use super::*;

    #[test]
    fn a_number_keeps_its_problem() {
        expect![[r#"
            Problem: A file has 6 replicas, with the votes shown. A write needs W = 7 votes. Each replica is up 90 % of the time, independently of the others.
            Question a: By the quorum rule, what is the smallest R for which every read overlaps every write?
            Answer a: 6
            Question b: Select a minimal write quorum that does not include A.
            Answer b: B, C and D
            Question c: How many crashes can writes survive, whichever replicas crash?
            Answer c: 1
            Question d: What is the probability that a write quorum is up?
            Answer d: 98.196 %
            Problem: A file has 7 replicas. A write needs W = 4 replicas. Each replica is up 95 % of the time, independently of the others.
            Question a: By the quorum rule, what is the smallest R for which every read overlaps every write?
            Answer a: 4
            Question b: Select a minimal write quorum.
            Answer b: A, B, C and D
            Question c: How many crashes can writes survive, whichever replicas crash?
            Answer c: 3
            Question d: What is the probability that a write quorum is up?
            Answer d: 99.98064 %
            Problem: A file has 5 replicas. A read needs AB or CDE. A write quorum must overlap every read quorum. Each replica is up 80 % of the time, independently of the others.
            Question a: Select a minimal write quorum.
            Answer a: A and C
            Question b: How many crashes can writes survive, whichever replicas crash?
            Answer b: 1
            Question c: What is the probability that a write quorum is up?
            Answer c: 95.232 %
        "#]].assert_eq(&[1, 2, 4].map(|number| report(&SOURCE, &format!("exam={number}"))).concat());
    }

    #[test]
    fn a_teachers_own_scene_gets_the_textbook_answers() {
        let query = "exam=this&votes=2 1 1&r=2&w=3&node=99";
        let text = report(&SOURCE, query);
        for line in ["Answer a: 2", "Answer b: A and B", "Answer c: 0", "Answer d: 98.99 %"] {
            assert!(text.contains(line), "{line} in {text}");
        }
        assert!(mistake(&SOURCE, query, 3, "0.999702").is_some_and(|it| it.contains("majority of the replicas")));
    }

    #[test]
    fn a_live_scene_is_asked_about_as_the_sliders_show_it() {
        let text = report(&SOURCE, "exam=this&live=165.3ms&r=1&do=&set=162.2ms n=5;165.3ms w=4");
        assert!(text.contains("has 5 replicas. A write needs W = 4"), "{text}");
    }

    #[test]
    fn exactly_the_minimal_quorums_are_accepted_and_running_one_saves_a_write() {
        check_generated(&SOURCE, 40, |config, problem| {
            let Some(Expected::Set(set)) =
                problem.parts.iter().map(|it| &it.expected).find(|it| matches!(it, Expected::Set(_)))
            else {
                panic!("no set");
            };
            let accepted: Vec<u32> = (1..=first(config.n)).filter(|it| (set.judge)(*it).is_none()).collect();
            let minimal = Analysis::of(config).writes.minimal().to_vec();
            assert!(accepted.iter().all(|it| minimal.contains(it)));
            assert!(minimal.iter().all(|it| accepted.contains(it) || it & 1 == 1));
            let report = live_report(&QuorumConfig::from_query(&(problem.run)(set.example)).0).expect("a live run");
            assert!(report.contains("it is saved"), "{report}");
        });
    }

    #[test]
    fn any_quorum_system_can_be_asked_about() {
        for query in [
            "n=1",
            "n=12&w=1",
            "n=12&w=12&node=100",
            "votes=0 9&w=1",
            "r=2 of (A | B | C | D | E | F)",
            "w=A > (B | C)",
        ] {
            check_answers::<QuorumConfig>(&ask(&scene::parse(query)).expect(query), query);
        }
        assert!(ask(&scene::parse("spares=1")).is_err());
    }
}
