//! Logical clocks, cuts and broadcast, against a table of cases and against their definitions.

use expect_test::expect;
use faultline_model::topics::logical_time::{
    BroadcastRun, DeliveryOrder, Diagram, LAST_TICK, Messaging, Relation, lamport_order, random_diagram,
};
use faultline_model::units::prng;
use serde_json::{Value, json};

fn diagrams(messaging: Messaging) -> impl Iterator<Item = Diagram> {
    (0..300).map(move |seed| random_diagram(&mut prng::stream(seed, "test", ""), messaging))
}

/// Lamport's definition: a chain of steps along processes and messages leads from `a` to `b`.
fn happens_before(diagram: &Diagram, a: usize, b: usize) -> bool {
    let next_on_process = Some(a + 1).filter(|next| diagram.lane(diagram.events()[a].process).contains(next));
    let receipts = diagram.arrows().into_iter().filter(|[send, _]| *send == a).map(|[_, receipt]| receipt);
    receipts.chain(next_on_process).any(|next| next == b || happens_before(diagram, next, b))
}

fn describe_clocks(diagram: &Diagram, cuts: &Value) -> Value {
    let (stamps, events) = (diagram.timestamps(), 0..diagram.events().len());
    let by_name = |value: &dyn Fn(usize) -> Value| {
        Value::Object(events.clone().map(|it| (diagram.name(it), value(it))).collect())
    };
    let names = |events: Vec<usize>| json!(events.into_iter().map(|event| diagram.name(event)).collect::<Vec<_>>());
    let concurrent =
        |a: usize| events.clone().filter(|b| stamps[a].relation_to(&stamps[*b]) == Relation::Concurrent).collect();
    let cut = |case: &Value| {
        let cut: Vec<u8> = case["at"].as_array().unwrap().iter().map(|at| at.as_f64().unwrap() as u8).collect();
        let crossings = diagram.crossings(&cut);
        let messages = |receipts: &[usize]| {
            let mut names: Vec<&str> = receipts.iter().map(|it| diagram.events()[*it].message.as_str()).collect();
            names.sort_unstable();
            json!(names)
        };
        let (orphans, in_transit) = (messages(&crossings.orphans), messages(&crossings.in_transit));
        json!({ "at": case["at"], "consistent": crossings.is_consistent(), "orphans": orphans, "in_transit": in_transit })
    };
    json!({
        "lamport": by_name(&|event| json!(stamps[event].lamport)),
        "vector": by_name(&|event| json!(stamps[event].vector)),
        "wall": by_name(&|event| json!(stamps[event].wall_ms)),
        "lamport_order": names(lamport_order(&stamps)),
        "concurrent": by_name(&|event| names(concurrent(event))),
        "cuts": cuts.as_array().unwrap().iter().map(cut).collect::<Vec<_>>(),
    })
}

fn describe_broadcast(diagram: &Diagram, order: DeliveryOrder) -> Value {
    let run = diagram.deliver(order);
    let delivers = diagram.processes().iter().zip(&run.deliveries).map(|(process, deliveries)| {
        let each = deliveries.iter().map(|it| format!("{}@{}", diagram.events()[it.message].message, it.delivered));
        (process.name.to_string(), json!(each.collect::<Vec<_>>().join(" ")))
    });
    let [fifo, causal, total] = holds(&run);
    json!({ "delivers": Value::Object(delivers.collect()), "fifo": fifo, "causal": causal, "total": total })
}

fn holds(run: &BroadcastRun) -> [bool; 3] {
    [run.against_fifo, run.against_causal, run.against_total].map(|inversion| inversion.is_none())
}

#[test]
fn every_case_agrees() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("cases/diagrams.json")).unwrap();
    assert_eq!(cases.len(), 15);
    for case in cases {
        let diagram: Diagram = case["diagram"].as_str().unwrap().parse().unwrap();
        let actual = match diagram.is_broadcast() {
            false => describe_clocks(&diagram, &case["expect"]["cuts"]),
            true => json!({
                "none": describe_broadcast(&diagram, DeliveryOrder::Unordered),
                "fifo": describe_broadcast(&diagram, DeliveryOrder::Fifo),
                "causal": describe_broadcast(&diagram, DeliveryOrder::Causal),
                "total": describe_broadcast(&diagram, DeliveryOrder::Total),
            }),
        };
        assert_eq!(actual, case["expect"], "{}", case["name"]);
    }
}

#[test]
fn vector_clocks_characterise_happens_before_and_lamport_clocks_respect_it() {
    for diagram in diagrams(Messaging::PointToPoint) {
        assert_eq!(diagram.to_text(";").parse().as_ref(), Ok(&diagram));
        let stamps = diagram.timestamps();
        for (a, b) in (0..stamps.len()).flat_map(|a| (0..stamps.len()).map(move |b| (a, b))) {
            let is_before = happens_before(&diagram, a, b);
            assert_eq!(stamps[a].relation_to(&stamps[b]) == Relation::Before, is_before, "{}", diagram.to_text(";"));
            assert!(!is_before || stamps[a].lamport < stamps[b].lamport);
        }
    }
}

#[test]
fn a_cut_is_consistent_exactly_if_it_is_closed_under_happens_before() {
    let rng = &mut prng::stream(1, "cuts", "");
    for diagram in diagrams(Messaging::PointToPoint) {
        let cut = [0; 3].map(|_| prng::between(rng, 0, LAST_TICK.into()) as u8);
        let events = diagram.events();
        let (inside, outside): (Vec<usize>, Vec<usize>) =
            (0..events.len()).partition(|it| events[*it].tick <= cut[events[*it].process]);
        let is_closed = inside.iter().all(|b| outside.iter().all(|a| !happens_before(&diagram, *a, *b)));
        assert_eq!(diagram.crossings(&cut).is_consistent(), is_closed, "{cut:?} {}", diagram.to_text(";"));
    }
}

#[test]
fn a_snapshot_over_fifo_channels_is_consistent() {
    for diagram in diagrams(Messaging::PointToPoint) {
        for start in 0..=LAST_TICK {
            let Ok(snapshot) = diagram.snapshot(0, start) else { continue };
            assert!(diagram.crossings(&snapshot.cut).is_consistent(), "{start}: {}", diagram.to_text(";"));
            assert_eq!((snapshot.cut[0], snapshot.markers.len()), (start, 6));
        }
    }
    let overtaken: Diagram = "A: send(m1)@1 send(m2)@3 ; B: recv(m2)@5 recv(m1)@7".parse().unwrap();
    let error = overtaken.snapshot(0, 2).unwrap_err();
    assert_eq!([error.fast, error.slow].map(|event| overtaken.name(event)), ["b1", "b2"]);
}

#[test]
fn each_order_delivers_everything_and_keeps_its_guarantees() {
    use DeliveryOrder::{Causal, Fifo, Total, Unordered};
    for diagram in diagrams(Messaging::Broadcast) {
        for (n_kept, order) in [Unordered, Fifo, Causal, Total].into_iter().enumerate() {
            let run = diagram.deliver(order);
            assert!(run.deliveries.iter().all(|deliveries| deliveries.len() == 3));
            assert!(run.deliveries.iter().flatten().all(|it| (it.delivered > it.arrived) == it.awaited.is_some()));
            assert!(holds(&run)[..n_kept].iter().all(|holds| *holds), "{order:?}: {}", diagram.to_text(";"));
        }
    }
}

#[test]
fn mistakes_in_a_diagram_are_named() {
    let texts = [
        "A: local@1",
        "local@1; B:",
        "1: local@1; B:",
        "A(2s): ; B:",
        "Alice: local@1 local@1; Bob:",
        "A: ; A:",
        "A(60): ; B:",
        "A: jump@1; B:",
        "A: local@300; B:",
        "A: local@1 local@1; B:",
        "A: recv(m1)@2; B:",
        "A: send(m1)@2; B:",
        "A: send(m1)@2; B: recv(m1)@2",
        "A: send(m1)@2 recv(m1)@3; B:",
        "A: send(m1)@2 send(m1)@3; B: recv(m1)@5",
        "A: bcast(m1)@2; B: recv(m1)@3; C:",
        "A: bcast(m1)@2 local@4; B: recv(m1)@3",
        "A: send(m)@1; B: recv(m)@2; C: recv(m)@2",
        "A: send(m)@1; B: recv(m)",
        "A: recv(b) send(a); B: recv(a) send(b)",
    ];
    expect![[r#"
        a diagram needs two to four processes, as in `A: local ; B: local`
        `local@1` needs a process and a colon in front, as in `A: local`
        `1` is not a name for a process; start with a letter and use up to 12 letters and digits, as in `P1` or `Alice`
        `A(2s)` needs a skew in whole milliseconds, as in `B(-40)` or `B(40ms)`
        Alice has two events at time 1; move one of them
        A has two lines; join them
        A’s clock can be off by at most 50 ms
        `jump@1` is not an event; try `local`, `send(m1)` or `recv(m1)`, with up to 4 characters for a message and 3 for an event’s name, as in `b=send(m1)`
        times run from 1 to 15
        A has two events at time 1; move one of them
        nobody sends m1; add `send(m1)` to another process
        m1 never arrives; add its `recv`, or write a lost message as `local`, which has the same timestamps
        m1 must arrive after it is sent
        m1 must go to another process
        m1 is sent twice; give each message its own name
        m1 needs one `recv` at every other process
        a diagram with `bcast` can have only `bcast` and `recv` events
        m arrives twice; send a separate message to each receiver
        `recv(m)` has no tick; give one such as `@2` to all events or to none
        the messages form a cycle, so one would arrive before it is sent; move its `recv` later"#]]
    .assert_eq(&texts.map(|text| text.parse::<Diagram>().unwrap_err()).join("\n"));
}

#[test]
fn processes_keep_their_names_and_their_events_get_distinct_ones() {
    for (typed, printed, events) in [
        ("P1: send(m)@1; P2: receive(m)@2", "P1: send(m)@1; P2: recv(m)@2", ["a1", "b1"]),
        ("Alice: broadcast(m)@1; Carol(−5 ms): rcv(m)@2", "Alice: bcast(m)@1; Carol(-5): recv(m)@2", ["a1", "c1"]),
        ("P1: recv(m) local; P2: local send(m)", "P1: recv(m)@10 local@14; P2: local@2 send(m)@6", ["a1", "a2"]),
        ("A(40ms): local@1; q: local@1", "A(+40): local@1; q: local@1", ["a1", "q1"]),
        ("Client:; Database: local; Cache: local", "Client:; Database: local@8; Cache: local@8", ["b1", "c1"]),
        ("Ana: local@1; A: local@1", "Ana: local@1; A: local@1", ["b1", "a1"]),
        ("Node 1: local@1; Éva: local@1", "Node 1: local@1; Éva: local@1", ["a1", "b1"]),
    ] {
        let diagram: Diagram = typed.parse().unwrap();
        assert_eq!(diagram.to_text("; "), printed);
        assert_eq!([0, 1].map(|event| diagram.name(event)), events);
        assert_eq!(printed.parse::<Diagram>().as_ref(), Ok(&diagram));
        let edited = diagram.with_events(Vec::new()).unwrap().with_skew(0, 7).unwrap();
        assert!(printed.starts_with(edited.process_name(0)) && printed.contains(edited.process_name(1)));
    }
}

#[test]
fn events_keep_the_names_that_a_textbook_gives_them() {
    let names =
        |diagram: &Diagram| (0..diagram.events().len()).map(|it| diagram.name(it)).collect::<Vec<_>>().join(" ");
    let diagram: Diagram = "p1: a, b = send(m1)\np2: c:recv(m1) d=send(m2)\np3: e f=recv(m2)".parse().unwrap();
    assert_eq!(names(&diagram), "a b c d e f");
    assert_eq!(diagram.to_text(";").parse(), Ok(diagram.clone()));
    let mut events = diagram.events().to_vec();
    events[0].tick = 15;
    assert_eq!(names(&diagram.with_events(events).unwrap()), "b a c d e f");
    assert_eq!(names(&diagram.with_events(diagram.events()[1..].to_vec()).unwrap()), "b c d e f");
    assert_eq!(names(&"A: local a1; B:".parse().unwrap()), "a1' a1");
    assert_eq!("A: x; B: x".parse::<Diagram>(), Err("two events are called x; rename one".to_owned()));
    assert!(["A: rcv m1; B:", "A: a B: b; C:", "A: snd(m1); B:"].iter().all(|text| text.parse::<Diagram>().is_err()));
}

#[test]
fn a_misspelt_kind_is_not_taken_for_a_local_event() {
    for word in ["snd", "rec", "tx"] {
        let error = format!("A: {word} m1; B:").parse::<Diagram>().unwrap_err();
        assert!(error.starts_with(&format!("`{word}` is not an event")), "{error}");
    }
    assert_eq!("A: e12 ack=local; B:".parse::<Diagram>().unwrap().to_text("; "), "A: e12=local@4 ack=local@12; B:");
}
