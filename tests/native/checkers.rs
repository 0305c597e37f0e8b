//! "Open this run as a history" shows users the verdicts of two linearizability checkers, so they must agree.

use faultline_lab_kit::sections::history_link::history_query;
use faultline_model::analysis::checks::{Finding, Property, check_with_awaited};
use faultline_model::analysis::consistency::{FULL_BUDGET, History, Model, assess};
use faultline_model::protocols::leaderless::Leaderless;
use faultline_model::sim::scenario::parse_steps;
use faultline_model::sim::world::{Setup, run};
use faultline_model::units::prng::Fnv1a;
use faultline_model::units::tick::Tick;
use faultline_platform::query::QueryParams;

#[test]
fn the_simulator_and_the_history_checker_agree_on_random_runs() {
    // Runs by verdict, for short histories and for long ones, which have a search of their own.
    let mut counts = [[0; 2]; 2];
    for seed in 0..400_u64 {
        let mut state = seed;
        let mut draw = |n: u64| {
            let mut hash = Fnv1a::default();
            hash.word(state);
            state = hash.finalize();
            (state >> 24) % n
        };
        let protocol = Leaderless::new(3, 1 + draw(2) as u8, 1 + draw(2) as u8);
        let step = |nth: u64| {
            let (client, replica) = (draw(3), draw(3));
            let action = match draw(10) {
                0 => format!("partition r{replica} | r{} r{}", (replica + 1) % 3, (replica + 2) % 3),
                1 => "heal".to_owned(),
                2..6 => format!("write c{client} r{replica} x={nth}"),
                _ => format!("read c{client} r{replica} x"),
            };
            format!("{} {action}", nth * 4 + draw(4))
        };
        let text = (1..10 + seed % 24).map(step).collect::<Vec<_>>().join(";");
        let (steps, errors) = parse_steps(&text);
        assert!(errors.is_empty(), "{text}");
        let run = run(&protocol, &Setup { steps, seed, n_clients: 3, ..Setup::default() });
        let verdicts = check_with_awaited(&run.trace, &run.origins(&protocol), &run.stored_values(&protocol), &[], 3);
        let holds = verdicts.iter().any(|it| it.property == Property::Linearizable && it.finding == Finding::Holds);

        let query = history_query("quorum", &run.trace.operations, Tick::HOUR).expect("a register's history");
        let history: History = QueryParams::parse(&query).take_text("h").unwrap().parse().expect("a valid history");
        let verdict = assess(&history, Model::Linearizable, FULL_BUDGET).verdict(Model::Linearizable);
        assert_eq!(verdict.is_allowed(), Some(holds), "seed {seed}: {text}\n{query}");
        counts[usize::from(history.is_long())][usize::from(holds)] += 1;
    }
    assert!(counts.as_flattened().iter().all(|n| *n >= 10), "{counts:?}");
}
