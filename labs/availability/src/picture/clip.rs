//! The diagram as a card plays it: first without its result, then the working line by line, and then the result.

use std::rc::Rc;

use faultline_lab_kit::clip::RunClip;
use faultline_lab_kit::descriptor::StaticViewProps;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_ui::lazy_view;

use super::ledger::Reveal;
use super::static_view::static_diagram;
use crate::run::causes::causes;
use crate::run::{causes, working};
use crate::settings::AvailabilityConfig;
use crate::strings;

/// The room for a picture on a card on a phone. A larger card magnifies it.
const PHONE_CARD: (f64, f64) = (340.0, 256.0);

lazy_view! { pub static CLIP: StaticViewProps => RunClip = availability_static::availability_clip(clip); }

/// Returns a clip in which each second adds a line of the working.
fn clip(props: &StaticViewProps) -> RunClip {
    let config = AvailabilityConfig::from_query(&props.query).0;
    let lines = working_lines(&config);
    let end_s = lines.len().max(1) as u64;

    // The blocks of a common cause are the first step of the working.
    let without_common_cause = AvailabilityConfig { beta: Decimal::ZERO, ..config.clone() };
    let measure = if config.mission.is_some() { "Reliability" } else { "Availability" };
    let frame = move |at| {
        let unknown = Reveal::Only(format!("{measure} = ?"));
        let reveal = if second(at) < end_s { unknown } else { Reveal::Everything };
        let drawn = if second(at) == 0 { &without_common_cause } else { &config };
        static_diagram(drawn, PHONE_CARD, &reveal)
    };

    RunClip {
        stops: (0..=end_s).map(Tick::from_secs).collect(),
        frame: Rc::new(frame),
        caption: Rc::new(move |at| lines[..lines.len().min(second(at) as usize)].join("\n")),
        result: Rc::new(|_| None),
    }
}

fn second(at: Tick) -> u64 {
    at.0 / Tick::SECOND.0
}

/// Returns a line for each step of the working, or one that says why the formulas do not apply.
fn working_lines(config: &AvailabilityConfig) -> Vec<String> {
    let digits = working::digits(config);
    let causes = causes(config);

    let steps = if !causes.is_empty() {
        causes::steps(config, &causes, digits)
    } else if let Some(dependence) = working::dependence(config) {
        return vec![strip_terms(&strings::dependence(&dependence, config, None))];
    } else {
        working::steps(config)
    };
    steps.iter().map(|step| format!("{} = {}", step.formula, digits(step.value))).collect()
}
