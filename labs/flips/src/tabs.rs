//! Lazy-loaded chunk of the error-codes lab: the tabs.

use std::rc::Rc;

use faultline_lab_kit::frame::tabs::{TabSet, section};
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::setting::Config;
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{hint, panel};
use yew::prelude::*;

use super::challenge::measures;
use super::run::{CodeResult, fingerprint};
use super::settings::FlipsConfig;
use super::{report, strings, theory};

/// Props of the lazy-loaded tabs.
#[derive(Clone)]
pub struct FlipsTabProps {
    pub session: Session<FlipsConfig>,
    pub results: Rc<Vec<CodeResult>>,
    pub layout: LabLayout,
}

static TABS: TabSet<FlipsTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory::main_idea(props.layout.viewport.is_narrow)),
        section(Tab::Theory, strings::PATTERNS, |props| patterns_tab(&props.session.config, &props.results)),
    ],
    condition: |props, name, value| measures().evaluate(name, value, &props.session.config, &()),
    vocabulary: || measures().vocabulary,
    report: |props| report::report(&props.session.config),
};

pub fn render_tabs(props: &FlipsTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.session.memo_key(), |props| {
        props.session.config.to_permalink_query(&fingerprint(&props.session.config))
    })
}

const PATTERNS_HINT: &str = "The outcome over all patterns with as many flipped bits as yours, including the check \
    bits, and no erasures. A range is the 95 % confidence interval of 10,000 random patterns; \
    all other figures are exact.";

/// Renders each code's outcomes over all error patterns with the current number of flipped bits.
fn patterns_tab(config: &FlipsConfig, all: &[CodeResult]) -> Html {
    if config.is_long() {
        return panel(
            "ways",
            strings::PATTERNS,
            vec![hint("Set the message length back to 64 bits to compare all five codes.")],
        );
    }
    let line = |result: &CodeResult| {
        let rates =
            result.rates.map(|rates| [rates.corrected, rates.detected, rates.silent_corruption].map(strings::rate));
        let cells = std::iter::once(result.code.n_check().to_string()).chain(rates.unwrap_or_default());
        row(strings::code(result.code), cells.collect())
    };
    let rows = all.iter().map(line).collect();
    let has_rates = all.iter().any(|result| result.rates.is_some());
    panel(
        "ways",
        strings::PATTERNS,
        vec![
            hint(if has_rates { PATTERNS_HINT } else { "Flip a bit to fill in this table." }),
            table(
                strings::PATTERNS,
                &head(&["Code", "Check bits", "Corrected", "Detected only", "Missed or miscorrected"]),
                rows,
            ),
        ],
    )
}
