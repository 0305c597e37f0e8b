//! Histories whose clock is so coarse that many times are equal.

use faultline_model::analysis::consistency::{
    Evidence, FULL_BUDGET, History, Model, Obstacle, QUICK_BUDGET, Record, Verdict, assess,
};

use super::{arbitrary, check_key_orders, check_long, compare_searches, oracle, parse};

/// Rounds the times down to multiples of `step`, and changes nothing else.
fn rounded(history: &History, step: u32) -> History {
    let mut rounded = history.clone();
    rounded.ops.iter_mut().for_each(|op| (op.start, op.end) = (op.start / step * step, op.end / step * step));
    rounded
}

/// Reads the history as an importer does, from times that are too large to keep.
fn imported(history: &History) -> History {
    let record = |op: &faultline_model::analysis::consistency::Op| {
        let [start, end] = [op.start, op.end].map(|tick| (2_000_000_000 + tick).into());
        Record { client: history.clients[op.client].clone(), op: op.clone(), start, end }
    };
    History::from_records(&[], &history.ops.iter().map(record).collect::<Vec<_>>(), &history.initial).unwrap()
}

#[test]
fn equal_times_order_only_one_clients_own_operations() {
    let cases = [
        ("Ana: W(x)1@0..5; Ben: R(y)0@1..5 R(x)0@5..6", true),
        ("A: W(x)1@0..3 R(x)0@3..5", false),
        ("A: W(x)1@3..3 R(y)0@3..3 R(x)0@3..3; B: R(x)0@3..3", false),
        ("A: W(x)1@5..5 W(x)2@5..5 W(x)3@5..5; B: R(x)0@5..5 R(x)0@5..5 R(x)0@5..5 R(x)1@5..5", true),
        ("A: W(x)1@5..5 W(x)2@5..5 W(x)3@5..5; B: R(x)0@5..5 R(x)2@5..5 R(x)1@5..5", false),
        ("A: W(x)0@0..1 W(x)1@4..6 R(y)2@6..8; B: W(y)2@0..1 W(y)1@4..6 R(x)0@6..8", false),
        ("A: W(x)0@0..1 W(x)1@4..6 R(y)2@6..8; B: W(y)2@0..1 W(y)1@4..6 R(x)0@6..8; C: W(y)2?@0..", true),
        ("A: W(x)1@0..5 W(x)2?@5..; B: R(x)2@5..5 R(x)1@5..9", false),
    ];
    for (text, is_allowed) in cases {
        for history in [parse(text), imported(&parse(text))] {
            let verdicts =
                [assess(&history, Model::Linearizable, QUICK_BUDGET), check_long(&history)].map(|it| it.verdicts[0]);
            assert_eq!(verdicts.map(Verdict::is_allowed), [Some(is_allowed); 2], "{text}");
        }
    }
}

#[test]
fn a_crowded_instant_is_allowed_only_if_the_keys_orders_fit_together() {
    // Five pairs of clients each write one key, and at the same instant go on to read the other.
    let verdicts = |read: u8| {
        let pair =
            |[x, y]: [&str; 2]| format!("P{x}: W({x})1@0..2 R({y}){read}@2..4; P{y}: W({y})1@0..2 R({x}){read}@2..4;");
        let pairs = [["a", "b"], ["c", "d"], ["e", "f"], ["g", "h"], ["i", "j"]].map(pair);
        check_long(&parse(&pairs.concat())).verdicts
    };

    assert_eq!(verdicts(1), [Verdict::Allowed; 6]);
    assert_eq!(verdicts(0)[0], Verdict::Undecided(Obstacle::EqualTimes));
    assert_eq!(verdicts(0).map(Verdict::is_allowed), [None; 6]);
}

#[test]
fn rounding_down_the_times_of_a_linearizable_history_keeps_it_linearizable() {
    for (seed, step) in (0..20).flat_map(|seed| [2, 5, 20, 100].map(|step| (seed, step))) {
        let short = imported(&rounded(&arbitrary(seed, 14, u32::MAX), step));
        assert_eq!(assess(&short, Model::Linearizable, FULL_BUDGET).verdicts[0], Verdict::Allowed, "{seed} {step}");
        let long = imported(&rounded(&arbitrary(seed, 200, u32::MAX), step));
        match check_long(&long).evidence {
            Evidence::KeyOrders(orders) => check_key_orders(&long, &orders),
            // With dozens of each client's operations at one instant, the budget may run out.
            Evidence::None if step == 100 => {}
            _ => panic!("{seed} {step}: {}", long.to_text(" ; ")),
        }
    }
}

#[test]
fn both_searches_agree_with_the_oracle_when_times_are_rounded() {
    let mut n_forbidden = 0;
    for seed in 0..20_000 {
        let history = rounded(&arbitrary(seed, 4 + seed as u32 % 13, 3), 2 + seed as u32 % 7);
        n_forbidden += usize::from(compare_searches(&history));
        if history.ops.len() <= 6 {
            let is_allowed = oracle::allows(&history, Model::Linearizable, &(0..history.ops.len()).collect::<Vec<_>>());
            assert_eq!(assess(&history, Model::Linearizable, QUICK_BUDGET).verdicts[0].is_allowed(), Some(is_allowed));
        }
    }
    assert!((2_000..16_000).contains(&n_forbidden), "{n_forbidden}");
}

#[test]
fn importing_and_printing_keep_the_order_of_equal_times() {
    let order = |history: &History| -> Vec<bool> {
        let pairs = history.ops.iter().flat_map(|a| history.ops.iter().map(move |b| (a, b)));
        pairs.map(|(a, b)| a.client != b.client && !a.is_timed_out() && a.end < b.start).collect()
    };
    for seed in 0..3_000 {
        let history = rounded(&arbitrary(seed, 12, 3), 1 + seed as u32 % 8);
        let mut read = imported(&history);
        assert_eq!(order(&read), order(&history), "{}", history.to_text(" ; "));
        assert!(read.end() <= 3 * 12);
        assert_eq!(parse(&read.to_text(";")), read);
        read.spread();
        assert!(!read.has_instantaneous_ops());
    }
}
