//! Settings of the logical clocks lab and their query-string encoding.

use std::rc::Rc;

use faultline_lab_kit::settings::setting::{
    BoolSetting, ChoiceSetting, Config, Control, IntegerSetting, Setting, TextSetting, row, state_row,
};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::logical_time::{DeliveryOrder, Diagram, EventKind, LAST_TICK};
use faultline_platform::query::truncate;
use faultline_platform::query_values::{Choices, parse_builtin};
use faultline_study::problem::NUMBER_MAX;

use super::strings;

const MESSAGES: &str = "A: local@1 send(m1)@3 local@7 recv(m3)@14 ; B(-40): local@2 recv(m1)@5 send(m2)@8 local@11 ; \
                        C(+20): local@2 local@5 recv(m2)@10 send(m3)@12";
const BROADCASTS: &str = "A: bcast(m1)@1 recv(m2)@9 ; B: recv(m1)@3 bcast(m2)@5 ; C: recv(m2)@8 recv(m1)@14";
/// Where the cut crosses a process that the configuration gives no tick for.
const CUT_TICK: u8 = 7;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClocksView {
    Causality,
    Cut,
    Broadcast,
}

/// The timestamps that are written beside the events.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stamp {
    None,
    Wall,
    Lamport,
    Vector,
}

pub const VIEWS: Choices<ClocksView> =
    &[("causality", ClocksView::Causality), ("cut", ClocksView::Cut), ("broadcast", ClocksView::Broadcast)];
pub const STAMPS: Choices<Stamp> =
    &[("none", Stamp::None), ("wall", Stamp::Wall), ("lamport", Stamp::Lamport), ("vector", Stamp::Vector)];
pub const ORDERS: Choices<DeliveryOrder> = &[
    ("none", DeliveryOrder::Unordered),
    ("fifo", DeliveryOrder::Fifo),
    ("causal", DeliveryOrder::Causal),
    ("total", DeliveryOrder::Total),
];

#[derive(Debug, Clone, PartialEq)]
pub struct ClocksConfig {
    pub view: ClocksView,
    /// The diagram of the causality and cut views.
    pub messages: Rc<Diagram>,
    /// The diagram of the broadcast view.
    pub broadcasts: Rc<Diagram>,
    pub stamp: Stamp,
    pub order: DeliveryOrder,
    /// Each process's last tick inside the cut.
    pub cut: Vec<u8>,
    /// Whether the Chandy–Lamport algorithm determines the cut, starting from the first process's tick.
    pub has_markers: bool,
    /// The name of the selected event, or empty.
    pub pick: String,
    pub shows_results: bool,
    /// The number of the problem that a link opens in the place of the lab, or 0. Reports and fingerprints include it.
    pub exam: u32,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for ClocksConfig {
    fn default() -> Self {
        ClocksConfig {
            view: ClocksView::Causality,
            messages: Rc::new(parse_builtin(MESSAGES)),
            broadcasts: Rc::new(parse_builtin(BROADCASTS)),
            stamp: Stamp::None,
            order: DeliveryOrder::Causal,
            cut: vec![CUT_TICK; 3],
            has_markers: false,
            pick: String::new(),
            shows_results: true,
            exam: 0,
            trace: None,
        }
    }
}

impl ClocksConfig {
    /// Returns the diagram of the current view.
    pub fn diagram(&self) -> &Rc<Diagram> {
        if self.view == ClocksView::Broadcast { &self.broadcasts } else { &self.messages }
    }

    /// Returns the query key of the current view's diagram.
    pub fn diagram_key(&self) -> &'static str {
        if self.view == ClocksView::Broadcast { "b" } else { "d" }
    }

    /// Replaces a diagram and selects an event. Changes to a view that can show it.
    pub fn set_diagram(&mut self, diagram: Diagram, selected: Option<usize>) {
        if diagram.is_broadcast() {
            self.view = ClocksView::Broadcast;
        } else if self.view == ClocksView::Broadcast && !diagram.events().is_empty() {
            self.view = ClocksView::Causality;
        }
        self.pick = selected.map(|event| diagram.name(event)).unwrap_or_default();
        *(if self.view == ClocksView::Broadcast { &mut self.broadcasts } else { &mut self.messages }) = diagram.into();
    }

    /// Returns the cut with one tick for each process of the diagram.
    pub fn padded_cut(&self) -> Vec<u8> {
        (0..self.messages.processes().len()).map(|process| self.cut.get(process).copied().unwrap_or(CUT_TICK)).collect()
    }
}

fn parse_diagram(text: &str, is_broadcast: bool) -> Result<Rc<Diagram>, String> {
    let diagram: Diagram = text.parse()?;
    match (diagram.is_broadcast(), is_broadcast) {
        (true, false) => Err("a diagram with broadcasts goes in `b`, together with `view=broadcast`".to_owned()),
        (false, true) if diagram.events().iter().any(|event| event.kind != EventKind::Broadcast) => {
            Err("a diagram without broadcasts goes in `d`".to_owned())
        }
        _ => Ok(diagram.into()),
    }
}

fn parse_cut(text: &str) -> Result<Vec<u8>, String> {
    let ticks: Option<Vec<u8>> = text.split('.').map(|tick| tick.parse().ok().filter(|it| *it <= LAST_TICK)).collect();
    ticks.filter(|ticks| (2..=4).contains(&ticks.len())).ok_or_else(|| {
        format!("expected each process's last tick from 0 to {LAST_TICK}, such as 8.6.10, not `{}`", truncate(text))
    })
}

fn parse_pick(text: &str) -> Result<String, String> {
    let is_suffix =
        |bytes: &[u8]| bytes.len() <= 3 && bytes.iter().all(|it| it.is_ascii_alphanumeric() || *it == b'\'');
    match text.as_bytes() {
        [] => Ok(String::new()),
        [letter, suffix @ ..] if letter.is_ascii_alphabetic() && is_suffix(suffix) => Ok(text.to_owned()),
        _ => Err(format!("expected the name of an event, such as b3, not `{}`", truncate(text))),
    }
}

impl Config for ClocksConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row(
            "view",
            strings::VIEW_LABEL,
            &ChoiceSetting { lens: lens!(view), choices: VIEWS, name: strings::view_name },
        ),
        row(
            "stamp",
            strings::STAMP_LABEL,
            &ChoiceSetting { lens: lens!(stamp), choices: STAMPS, name: strings::stamp_name },
        ),
        row(
            "order",
            strings::ORDER_LABEL,
            &ChoiceSetting { lens: lens!(order), choices: ORDERS, name: strings::order_name },
        ),
        row(
            "d",
            strings::DIAGRAM_LABEL,
            &TextSetting {
                lens: lens!(messages),
                parse: |text| parse_diagram(text, false),
                format: |diagram| diagram.to_text(";"),
                control: Control::Hidden,
            },
        ),
        row(
            "b",
            strings::BROADCASTS_LABEL,
            &TextSetting {
                lens: lens!(broadcasts),
                parse: |text| parse_diagram(text, true),
                format: |diagram| diagram.to_text(";"),
                control: Control::Hidden,
            },
        ),
        row(
            "cut",
            "Last ticks inside the cut",
            &TextSetting {
                lens: lens!(cut),
                parse: parse_cut,
                format: |cut| cut.iter().map(u8::to_string).collect::<Vec<_>>().join("."),
                control: Control::Hidden,
            },
        ),
        row(
            "markers",
            "Let Chandy–Lamport choose the cut",
            &BoolSetting { lens: lens!(has_markers), is_inverted: false },
        ),
        state_row(
            "pick",
            &TextSetting { lens: lens!(pick), parse: parse_pick, format: String::clone, control: Control::Hidden },
        ),
        row(
            "results",
            "Show timestamps, verdicts and deliveries",
            &BoolSetting { lens: lens!(shows_results), is_inverted: false },
        ),
        // It has no control, because a problem replaces the lab's page.
        row("exam", "Problem number", &IntegerSetting { lens: lens!(exam), min: 0, max: NUMBER_MAX, stops: &[] }),
    ];

    fingerprint_field!(trace);
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_is_canonicalised_and_invalid_values_are_reported() {
        settings::check::<ClocksConfig>(
            "pick=b1&cut=0.15&d=A: SEND(x)@1 ; B(-10): recv(x)@2&view=cut",
            expect![[r#"
                view=cut&d=A:+send(x)@1;B(-10):+recv(x)@2&cut=0.15&pick=b1
            "#]],
        );
        settings::check::<ClocksConfig>(
            "cut=16.1&pick=3&d=A: bcast(m)@1;B: recv(m)@2&b=A: local@1;B:",
            expect![[r#"

                d: a diagram with broadcasts goes in `b`, together with `view=broadcast`; used A: local@1 send(m1)@3 local@7 recv(m3)@14;B(-40): local@2 recv(m1)@5 send(m2)@8 local@11;C(+20): local@2 local@5 recv(m2)@10 send(m3)@12 instead
                b: a diagram without broadcasts goes in `d`; used A: bcast(m1)@1 recv(m2)@9;B: recv(m1)@3 bcast(m2)@5;C: recv(m2)@8 recv(m1)@14 instead
                cut: expected each process's last tick from 0 to 15, such as 8.6.10, not `16.1`; used 7.7.7 instead
                pick: expected the name of an event, such as b3, not `3`; ignored"#]],
        );
    }
}
