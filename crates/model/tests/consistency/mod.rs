//! The consistency checkers, against a table of cases, a brute-force oracle and each other.

mod equal_times;
mod oracle;
mod spellings;

use expect_test::expect;
use faultline_model::analysis::consistency::generate::long_history;
use faultline_model::analysis::consistency::{
    Assessment, Completion, Evidence, FULL_BUDGET, History, LongCheck, Model, OPEN_MAX, Obstacle, Op, OpKind,
    POINTS_PER_TICK, QUICK_BUDGET, Time, Verdict, assess,
};
use faultline_model::job::{self, Job};
use faultline_model::units::prng::{self, between, pick};

fn parse(text: &str) -> History {
    text.parse().unwrap_or_else(|error| panic!("{text}: {error}"))
}

fn check_long(history: &History) -> Assessment {
    job::run(LongCheck::new(history.clone().into()))
}

/// Draws a history with repeated values, CAS, timeouts and touching operations. Results come from a correct register,
/// except for one in `one_in`.
fn arbitrary(seed: u64, n_ops: u32, one_in: u32) -> History {
    let rng = &mut prng::stream(seed, "arbitrary-history", "");
    let (keys, n_clients) = (pick(rng, &[&["x"][..], &["x"], &["x", "y"]]), between(rng, 2, 5) as usize);
    let (value_max, mut free, mut timed) = (between(rng, 1, 4), vec![0; n_clients], Vec::new());
    for _ in 0..n_ops {
        let client = between(rng, 1, n_clients as u32) as usize - 1;
        let start = free[client] + between(rng, 0, 2);
        let kind = pick(rng, &[OpKind::Read, OpKind::Read, OpKind::Write, OpKind::Write, OpKind::Cas]);
        let is_timed_out = kind != OpKind::Read && between(rng, 1, 5) == 1;
        free[client] = start + between(rng, u32::from(!is_timed_out), 4);
        let completion = if is_timed_out { Completion::TimedOut } else { Completion::Ok };
        let (key, value) = (pick(rng, keys).to_owned(), between(rng, 0, value_max).to_string());
        let expected = if kind == OpKind::Cas { between(rng, 0, value_max).to_string() } else { String::new() };
        let instant = between(rng, 8 * start + 1, if is_timed_out { 8 * start + 200 } else { 8 * free[client] - 1 });
        timed.push((
            instant,
            timed.len(),
            Op { client, kind, key, value, expected, completion, start, end: free[client], line: 1 },
        ));
    }
    timed.sort_by_key(|(instant, ..)| *instant);
    let mut registers = ["0".to_owned(), "0".to_owned()];
    for (.., op) in &mut timed {
        let register = &mut registers[usize::from(op.key == "y")];
        let seen = if between(rng, 1, one_in) == 1 { between(rng, 0, value_max).to_string() } else { register.clone() };
        match op.kind {
            OpKind::Read => op.value = seen,
            OpKind::Cas if seen != op.expected && op.is_timed_out() => {}
            OpKind::Cas if seen != op.expected => op.completion = Completion::Failed,
            _ => register.clone_from(&op.value),
        }
    }
    timed.sort_by_key(|(_, nth, op)| (op.client, *nth));
    let (clients, ops) =
        ((0..n_clients).map(|nth| format!("P{nth}")).collect(), timed.into_iter().map(|it| it.2).collect());
    History { clients, ops, initial: "0".to_owned(), is_timed: true }
}

/// Checks a witness order or a conflict against the definitions.
fn check_evidence(history: &History, Assessment { model, evidence, .. }: &Assessment) {
    let text = history.to_text(" ; ");
    match evidence {
        Evidence::Order(order) => assert!(oracle::is_witness(history, *model, order), "{model:?}: {text}"),
        Evidence::Conflict(conflict) => {
            assert!(conflict.is_minimal && !oracle::allows(history, *model, &conflict.ops), "{model:?}: {text}");
            for relaxed in &conflict.ops {
                let others: Vec<usize> = conflict.ops.iter().copied().filter(|op| op != relaxed).collect();
                assert!(oracle::allows(history, *model, &others), "{model:?} without {relaxed}: {text}");
            }
        }
        Evidence::Views { sources, .. } => {
            assert!(
                sources.iter().all(|(read, write)| history.ops[*read].can_read_from(&history.ops[*write])),
                "{text}"
            );
        }
        other => panic!("{model:?}: {text}: {other:?}"),
    }
}

/// Merges the keys' orders into one that keeps real time and program order, as far as that is possible.
fn interleaved(history: &History, orders: &[Vec<usize>]) -> Vec<usize> {
    let precedes = |a: usize, b: usize| {
        let (first, second) = (&history.ops[a], &history.ops[b]);
        !first.is_timed_out() && (first.end < second.start || (first.client == second.client && a < b))
    };

    let mut rests: Vec<&[usize]> = orders.iter().map(Vec::as_slice).collect();
    let mut merged = Vec::new();
    loop {
        let is_free = |op: &usize| !rests.iter().copied().flatten().any(|other| precedes(*other, *op));
        let Some(key) = rests.iter().position(|rest| rest.first().is_some_and(is_free)) else { return merged };
        merged.push(rests[key][0]);
        rests[key] = &rests[key][1..];
    }
}

/// Checks that the keys' orders are linearizations that fit together, and that their points lie within the operations.
fn check_key_orders(history: &History, orders: &[Vec<usize>]) {
    if orders.len() > 1 {
        let order = interleaved(history, orders);
        assert!(oracle::is_witness(history, Model::Linearizable, &order), "{}", history.to_text(" ; "));
    }

    for order in orders {
        let Some(key) = order.first().map(|op| &history.ops[*op].key) else { continue };
        let mut one_key = history.clone();
        // Operations on other keys become optional.
        let others: Vec<usize> = (0..history.ops.len()).filter(|op| history.ops[*op].key != *key).collect();
        others.iter().for_each(|op| one_key.ops[*op].completion = Completion::TimedOut);
        assert!(oracle::is_witness(&one_key, Model::Linearizable, order), "{}", history.to_text(" ; "));
        let points = history.linearization_points(order);
        assert!(points.is_sorted());
        for (op, point) in order.iter().map(|op| &history.ops[*op]).zip(points) {
            let [start, end] = [op.start, op.end].map(|tick| u64::from(tick) * POINTS_PER_TICK);
            assert!(start <= point && (point <= end || op.is_timed_out()), "{op} at {point}");
        }
    }
}

#[test]
fn every_case_gets_its_six_verdicts() {
    let cases: Vec<serde_json::Value> = serde_json::from_str(include_str!("../cases/histories.json")).unwrap();
    assert_eq!(cases.len(), 60);
    for case in cases {
        let history = parse(case["history"].as_str().unwrap());
        let expected = Model::ALL.map(|model| case["expect"][model.id()].as_bool());
        for model in Model::ALL {
            assert_eq!(
                assess(&history, model, QUICK_BUDGET).verdicts.map(Verdict::is_allowed),
                expected,
                "{}",
                case["name"]
            );
        }
        if history.is_timed {
            assert_eq!(check_long(&history).verdicts[0].is_allowed(), expected[0], "{}", case["name"]);
        }
    }
}

#[test]
fn verdicts_witnesses_and_conflicts_agree_with_the_oracle() {
    let mut patterns = std::collections::BTreeSet::new();
    for seed in 0..2_500 {
        let history = arbitrary(seed, 3 + seed as u32 % 5, 2);
        let all: Vec<usize> = (0..history.ops.len()).collect();
        let expected = Model::ALL.map(|model| Some(oracle::allows(&history, model, &all)));
        for model in Model::ALL {
            let assessment = assess(&history, model, QUICK_BUDGET);
            assert_eq!(assessment.verdicts.map(Verdict::is_allowed), expected, "{}", history.to_text(" ; "));
            check_evidence(&history, &assessment);
        }
        patterns.insert(expected);
    }
    assert!(patterns.len() >= 7, "the histories separate too few models: {patterns:?}");
}

/// Checks that the long search gives the short one's verdict on each key, with valid evidence. Returns whether it
/// forbids the history.
fn compare_searches(history: &History) -> bool {
    let (long, text) = (check_long(history), history.to_text(" ; "));
    let is_allowed = assess(history, long.model, FULL_BUDGET).verdicts[0] == Verdict::Allowed;
    assert_eq!(long.verdicts[0].is_allowed(), Some(is_allowed), "{text}");
    match &long.evidence {
        Evidence::KeyOrders(orders) => check_key_orders(history, orders),
        Evidence::Conflict(conflict) if history.ops.len() <= 7 => {
            assert!(!oracle::allows(history, long.model, &conflict.ops), "{text}");
        }
        _ => {}
    }
    !is_allowed
}

#[test]
fn the_long_check_agrees_with_the_short_one() {
    let n_forbidden = (0..20_000).filter(|seed| compare_searches(&arbitrary(*seed, 4 + *seed as u32 % 13, 4))).count();
    assert!((4_000..16_000).contains(&n_forbidden), "{n_forbidden}");
}

#[test]
fn the_culprit_is_the_earliest_response_that_cannot_be_explained() {
    // Returns what the clients know just after `tick`.
    let prefix = |history: &History, tick: u32| {
        let mut prefix = history.clone();
        prefix.ops.retain(|op| op.start <= tick && (op.end <= tick || op.writes()));
        prefix.ops.iter_mut().filter(|op| op.end > tick).for_each(|op| op.completion = Completion::TimedOut);
        assess(&prefix, Model::Linearizable, FULL_BUDGET).verdicts[0]
    };
    for seed in 0..1_000 {
        let mut history = arbitrary(seed, 14, 3);
        history.compact();
        let Some(end) = check_long(&history).conflict().map(|conflict| history.ops[conflict.culprit].end) else {
            continue;
        };
        let verdicts = [prefix(&history, end - 1), prefix(&history, end)];
        assert_eq!(verdicts, [Verdict::Allowed, Verdict::Forbidden], "{}", history.to_text(" ; "));
    }
}

#[test]
fn long_histories_of_a_correct_register_are_linearizable() {
    for history in (0..20).map(|seed| arbitrary(seed, 1_500, u32::MAX)).chain([long_history(1, 5_000, false)]) {
        let Evidence::KeyOrders(orders) = check_long(&history).evidence else { panic!("{}", history.to_text(" ; ")) };
        check_key_orders(&history, &orders);
    }
}

#[test]
fn one_bad_read_in_five_thousand_operations_is_found_however_the_job_is_sliced() {
    let (good, bad) = (long_history(1, 5_000, false), long_history(1, 5_000, true));
    let assessment = check_long(&bad);
    let conflict = assessment.conflict().expect("a violation");
    assert_eq!(Some(conflict.culprit), (0..5_000).find(|op| good.ops[*op] != bad.ops[*op]));
    assert!(conflict.is_minimal && conflict.ops.len() == 2, "{conflict:?}");
    assert_eq!(assessment.verdicts[1..], [Verdict::Undecided(Obstacle::TooLong); 5]);
    let mut sliced = LongCheck::new(bad.into());
    assert_eq!(std::iter::repeat_with(|| sliced.advance(7)).flatten().next(), Some(assessment));
}

#[test]
fn a_search_that_reaches_a_limit_is_undecided() {
    let writers = |n: usize| (1..=n).map(|nth| format!("P{nth}: W(x){nth}@0..9;")).collect::<String>();
    let verdict = |text: String, budget| assess(&parse(&text), Model::Linearizable, budget).verdicts[0];
    assert_eq!(verdict(writers(OPEN_MAX), FULL_BUDGET), Verdict::Allowed);
    assert_eq!(verdict(writers(OPEN_MAX + 1), FULL_BUDGET), Verdict::Undecided(Obstacle::TooConcurrent));
    let torn = "A: R(x)1@10..11; B: R(x)2@12..13";
    assert_eq!(verdict(writers(40) + torn, FULL_BUDGET), Verdict::Undecided(Obstacle::Budget));
    assert_eq!(verdict(writers(10) + torn, 100), Verdict::Undecided(Obstacle::Budget));
    assert_eq!(verdict(writers(10) + torn, FULL_BUDGET), Verdict::Forbidden);
    assert_eq!(verdict(format!("A: {}", "W(x)1 ".repeat(17)), FULL_BUDGET), Verdict::Undecided(Obstacle::NoTimes));
}

#[test]
fn printing_and_compacting_keep_the_verdicts() {
    for seed in 0..3_000 {
        let history = arbitrary(seed, 9, 3);
        assert_eq!(parse(&history.to_text(";")), history);
        let mut compact = history.clone();
        compact.compact();
        assert_eq!(parse(&compact.to_text(";")), compact);
        assert!(compact.end() <= 3 * 9);
        let verdicts = |history| assess(history, Model::Linearizable, QUICK_BUDGET).verdicts;
        assert_eq!(verdicts(&compact), verdicts(&history), "{}", history.to_text(" ; "));
    }
}

#[test]
fn textbook_notations_are_read_and_mistakes_are_named() {
    let texts = [
        "P1: w(x,1), R(x)=1 cas(x,1,2) # comment\nP2: CAS(x)0→-1! CAS(x)1->2? R(x) NIL",
        "init NIL; A: R(k)null@0.5..1.25 W(k)1.5@1.25..1.25; B: W(k)2?@1..",
        "W(x)1",
        "A: W(x)1\nB: X(x)1",
        "A: W(x)1>2",
        "A: W(x)1!",
        "A: R(x)1?",
        "A: W(x)1@3..",
        "A: W(x)1@3..2",
        "A: W(x)1@3",
        "A: W(x)1@0..3 R(x)1",
        "A: W(x)1@0..3\nA: R(x)1@2..4",
        "init 1; init 2",
    ];
    let result = |text: &str| text.parse::<History>().map_or_else(|error| error.to_string(), |it| it.to_text(" ; "));
    expect![[r#"
        P1: W(x)1 R(x)1 CAS(x)1>2 ; P2: CAS(x)0>-1! CAS(x)1>2? R(x)0
        init nil ; A: R(k)nil@0..2 W(k)1.5@3..5 ; B: W(k)2?@0..
        line 1: `W(x)1` needs a client in front, as in `P1: W(x)1`
        line 2: `X(x)1` is not an operation; try `W(x)1`, `R(x)0` or `CAS(x)0>1`
        line 1: `W(x)1>2` has the wrong number of values; only a CAS takes two, as in `CAS(x)0>1`
        line 1: `W(x)1!` cannot fail: `!` marks a failed CAS; leave out an operation that was refused
        line 1: `R(x)1?` timed out, so it returned nothing; leave it out
        line 1: `W(x)1@3..` needs an end, or a `?` if it timed out
        line 1: `W(x)1@3..2` must end after it starts
        line 1: `W(x)1@3` needs a start and an end, as in `@2..5`
        line 1: `R(x)1` differs from the first operation; give times such as `@2..5` to all or to none
        line 2: A starts R(x)1 before W(x)1 has ended; a client does one thing at a time, so correct the times or give one of them to another client
        line 1: `init` appears twice; all keys start with one value"#]].assert_eq(&texts.map(result).join("\n"));
    assert!(result(&format!("A: {}", "W(x)1 ".repeat(20_001))).contains("more than 20,000 operations"));
}

#[test]
fn times_are_compared_exactly() {
    let ascending = [
        "-2",
        "-0.5",
        "0",
        "1e-5",
        ".1",
        "0.30000000000000004",
        "2",
        "1.5E3",
        "1764000000000000001",
        "1764000000000000002",
    ];
    assert!(ascending.map(|text| Time::parse(text).expect(text)).is_sorted_by(|a, b| a < b));
    assert_eq!(["", ".", "1,5", "x", "1e99", "1..2"].map(Time::parse), [None; 6]);
}

#[test]
fn conflicts_are_explained_in_a_sentence() {
    let cases: Vec<serde_json::Value> = serde_json::from_str(include_str!("../cases/histories.json")).unwrap();
    let mut lines = String::new();
    for history in cases[..52].iter().map(|case| parse(case["history"].as_str().unwrap())) {
        // The weakest model that forbids it has the most specific conflict.
        let conflict = |model| assess(&history, model, QUICK_BUDGET).conflict().cloned();
        if let Some((model, conflict)) = Model::ALL.into_iter().rev().find_map(|model| Some((model, conflict(model)?)))
        {
            lines += &format!("{}\n  {}: {}\n", history.to_text(" ; "), model.id(), conflict.sentence);
        }
    }
    expect_test::expect_file!["../cases/conflicts.txt"].assert_eq(&lines);
}
