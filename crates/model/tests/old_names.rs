//! Names that the first release had and that newer ones replaced: programs that use them still compile.

#![allow(deprecated)]

use faultline_model::history::{Action, Value};
use faultline_model::maths::rhythm::{Rhythm, outages_per_year};
use faultline_model::placement::overload;
use faultline_model::placement::own::{Own, Reader};
use faultline_model::placement::rebalance::Meanwhile;
use faultline_model::protocol::Wish;
use faultline_model::protocols::leaderless::{Leaderless, Message};
use faultline_model::step::{Ask, Deed, Step};
use faultline_model::tick::Tick;
use faultline_model::trace::{Parcel, Told, What};
use faultline_model::world::{Setup, run};

#[test]
fn a_program_with_the_old_names_still_compiles_and_runs() {
    let key = "x".parse().unwrap();
    let write: Action = Action::Write(Value::Number(7));
    let ask: Deed = Deed::Ask(Ask { client: 0, replica: None, key, action: Some(write.clone()) });
    let setup = Setup { steps: vec![Step::once(Tick::ZERO, ask)], ..Setup::default() };
    let trace = run(&Leaderless::new(3, 2, 2), &setup).trace;
    let recording: &dyn Told = &trace;
    assert_eq!(recording.operations()[0].action, write);
    assert!(recording.events().iter().any(|event| matches!(event.what, What::Returned(_))));
    let first: &Parcel<Message> = &trace.parcels[0];
    assert!(matches!(first, Parcel::Request(_)));

    let wish: Wish<Leaderless> = Wish::Lead(1);
    assert!(matches!(wish, Wish::Lead(1)));
    let own: Own = Reader::new(0).finish();
    assert_eq!(own, Own::default());
    let rhythm = Rhythm { mtbf: Tick::YEAR, mttr: Tick::ZERO };
    assert_eq!(outages_per_year(rhythm), 1.0);
    assert_eq!(overload::What::Looks.to_string(), "the human looks");
    assert_ne!(Meanwhile::Nobody, Meanwhile::OldOwner);
}

#[test]
fn runs_and_outcomes_keep_their_plain_names() {
    use std::any::TypeId;

    use faultline_model::caching::morning;
    use faultline_model::placement::{rebalance, routing};
    use faultline_model::{alarm, codes, commit, delivery, platform, queueing, requests, statements};

    assert_eq!(TypeId::of::<platform::Outcome>(), TypeId::of::<platform::PlatformOutcome>());
    assert_eq!(TypeId::of::<queueing::Outcome>(), TypeId::of::<queueing::QueueOutcome>());
    assert_eq!(TypeId::of::<alarm::Outcome>(), TypeId::of::<alarm::AlarmOutcome>());
    assert_eq!(TypeId::of::<alarm::Run>(), TypeId::of::<alarm::AlarmJob>());
    assert_eq!(TypeId::of::<commit::Run>(), TypeId::of::<commit::CommitRun>());
    assert_eq!(TypeId::of::<rebalance::Outcome>(), TypeId::of::<rebalance::RebalanceOutcome>());
    assert_eq!(TypeId::of::<overload::Outcome>(), TypeId::of::<overload::OverloadOutcome>());
    assert_eq!(TypeId::of::<routing::Outcome>(), TypeId::of::<routing::RoutingOutcome>());
    assert_eq!(TypeId::of::<requests::Outcome>(), TypeId::of::<requests::ServiceOutcome>());
    assert_eq!(TypeId::of::<requests::Run>(), TypeId::of::<requests::ServiceJob>());
    assert_eq!(TypeId::of::<delivery::Run>(), TypeId::of::<delivery::DeliveryRun>());
    assert_eq!(TypeId::of::<codes::Outcome>(), TypeId::of::<codes::CheckOutcome>());
    assert_eq!(TypeId::of::<morning::Outcome>(), TypeId::of::<morning::MorningOutcome>());
    assert_eq!(TypeId::of::<statements::Outcome>(), TypeId::of::<statements::ReplayOutcome>());
}
