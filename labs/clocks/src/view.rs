//! Page component of the logical clocks lab.

use faultline_lab_kit::editing::editor_controls::definition;
use faultline_lab_kit::frame::PageSlots;
use faultline_lab_kit::layout::use_layout;
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::session::use_session;
use faultline_lab_kit::rest::use_rest;
use faultline_ui::widgets::placeholder;
use yew::prelude::*;

use super::settings::{ClocksConfig, ClocksView};
use super::sheet::{SheetProps, use_sheet};
use super::strings::Definition;
use super::tabs::{self, ClocksTabProps};
use super::{fingerprint, strings};

/// What the lab's first screen does without.
struct ClocksRest {
    tabs: fn(&ClocksTabProps) -> Html,
    play: fn(&ClocksTabProps) -> Html,
    notation: fn(&ClocksTabProps) -> Html,
}

lazy_rest! {
    static REST: ClocksRest = clocks_rest(ClocksRest {
        tabs: tabs::render_tabs,
        play: tabs::render_play,
        notation: tabs::render_notation,
    });
}

/// The lab's root component.
#[component]
pub fn ClocksLab() -> Html {
    let session = use_session::<ClocksConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);

    let config = &session.config;
    let is_asking = layout.is_asking();
    let props = ClocksTabProps { session: session.clone(), layout: layout.clone() };
    let is_narrow = layout.viewport.is_narrow;
    let mut sheet = use_sheet(&SheetProps { session: session.clone(), is_asking, is_narrow });
    if !is_asking {
        let [term, meaning, source] = definition_for(config);
        sheet.controls.settings = rest.get().map_or_else(placeholder, |rest| (rest.notation)(&props));
        sheet.controls.working = Some(definition(term, meaning, source));
    }

    let play = if layout.mode == Mode::Play { rest.require().map(|rest| (rest.play)(&props)) } else { None };
    let page = PageSlots {
        class: "clocks editor-lab simulated",
        aria_labels: ["The space-time diagram", strings::CONTROLS],
        fingerprint: Some(&|| fingerprint(&session.config)),
        play_prompt: match config.view {
            ClocksView::Causality => None,
            ClocksView::Cut => Some("Move the cut, and see which messages cross it in each direction."),
            ClocksView::Broadcast => Some("Drag the arrivals, and see which messages each delivery order holds back."),
        },
        play: play.unwrap_or_default(),
        tabs: rest.view(|rest| (rest.tabs)(&props)),
        ..sheet
    };
    layout.view(&session, page)
}

fn definition_for(config: &ClocksConfig) -> Definition {
    strings::ALL_DEFINITIONS[match config.view {
        ClocksView::Causality => config.stamp as usize,
        ClocksView::Cut => 4,
        ClocksView::Broadcast => 5 + config.order as usize,
    }]
}
