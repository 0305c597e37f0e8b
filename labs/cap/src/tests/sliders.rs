//! The switch in Play: its read-outs, and the new run that it starts.

use faultline_lab_kit::cluster::UserActionKind;
use faultline_lab_kit::page_state::PageState;
use faultline_lab_kit::scenario::SimConfig;
use faultline_lab_tests::live::{LiveControls, Probe};
use faultline_lab_tests::page::{RenderedPage, open};
use faultline_model::sim::scenario::parse_steps;
use faultline_model::units::tick::Tick;

use crate::CapConfig;

const CAP: LiveControls<CapConfig> = Probe::<CapConfig>::LIVE.expect("a live lab");

fn fault(text: &str) -> UserActionKind {
    UserActionKind::Step(parse_steps(&format!("0 {text}")).0.remove(0).action)
}

#[test]
fn cap_shows_each_price_before_the_cut_and_a_switch_keeps_the_partition() {
    let prices = |state: &PageState<CapConfig>| RenderedPage::new(state).spoken_text("read-outs");
    let cp = open::<CapConfig>("mode=play");
    assert!(prices(&cp).contains("18 ms") && prices(&cp).contains("Ben is refused"), "{}", prices(&cp));

    let cut = (CAP.act)(&cp, Tick::from_millis(90), fault("partition r0 r1 | r2"));
    let ap = (CAP.act)(&cut, Tick::from_millis(500), UserActionKind::Set("side", "ap".to_owned()));
    assert!(prices(&ap).contains("6 ms") && prices(&ap).contains("Ben gets old values"), "{}", prices(&ap));

    let scenario = ap.scene().scenario();
    assert_eq!(scenario.live.until, Some(Tick::from_millis(68)));
    assert!(RenderedPage::new(&ap).description().contains("The network is partitioned"));
}
