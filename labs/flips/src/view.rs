//! Page component of the error-codes lab: the bits and each code's verdict, with the story beside them and the tabs.

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::frame::PageSlots;
use faultline_lab_kit::layout::{Outcomes, Tab, use_layout};
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::use_rest;
use faultline_lab_kit::{frame, lazy_rest};
use faultline_model::topics::error_codes::{CODES, Code, N_BITS};
use faultline_platform::browser;
use faultline_platform::content::ViewOption;
use faultline_ui::lazy::RenderFn;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{dynamic_text, tool_button};
use yew::prelude::*;

use super::bits::Bits;
use super::caption::{caption, question};
use super::run::{CodeResult, decode_all, fingerprint};
use super::settings::FlipsConfig;
use super::svg::render;
use super::tabs::{self, FlipsTabProps};
use super::{crc_view, strings};

lazy_rest! { static REST: RenderFn<FlipsTabProps> = flips_rest(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn FlipsLab() -> Html {
    let session = use_session::<FlipsConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);
    let config = &session.config;
    let results = use_memo(config.clone(), decode_all);

    let outcomes = layout.outcomes();
    let codes = shown_codes(session.mode());
    let shown: Vec<CodeResult> = results.iter().filter(|result| codes.contains(&result.code)).cloned().collect();
    let caption = if outcomes == Outcomes::Hidden { question(config) } else { caption(config, &shown) };
    let svg = picture(&session, &shown, layout.viewport.is_narrow, outcomes);

    let props = FlipsTabProps { session: session.clone(), results: results.clone(), layout: layout.clone() };
    let page = PageSlots {
        class: "flips simulated",
        aria_labels: ["The message and the five codes", strings::CONTROLS],
        fingerprint: Some(&|| fingerprint(config)),
        picture: frame::squared(svg),
        caption: frame::caption_of(dynamic_text(caption)),
        play_prompt: config
            .is_long()
            .then_some("Change the length of the message, and see how many flipped bits a CRC is sure to detect."),
        controls: controls(&session),
        tabs: rest.render(&props),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}

fn picture(session: &Session<FlipsConfig>, shown: &[CodeResult], is_narrow: bool, outcomes: Outcomes) -> Html {
    let config = &session.config;
    if config.is_long() {
        return crc_view::render(config.length, is_narrow, outcomes);
    }

    html! {
        <div class={classes!("with-bits", is_narrow.then_some("upright"))}>
            { render(config, shown, is_narrow, outcomes) }<Bits session={session.clone()} />
        </div>
    }
}

fn controls(session: &Session<FlipsConfig>) -> Controls {
    let controls = Controls { lacks: &[Tab::Settings, Tab::Run], ..Controls::default() };
    if session.config.is_long() {
        controls.fields(session, &["length"]).with("codes", back_button(session))
    } else {
        controls.fields(session, &["message", "lost"]).with("flips", restore_button(session))
    }
}

/// Returns the codes that the picture compares. The story introduces them one by one.
fn shown_codes(mode: &Mode) -> &'static [Code] {
    if mode.has_view(ViewOption::ParityOnly) {
        &[Code::Parity]
    } else if mode.has_view(ViewOption::SumsOnly) {
        &[Code::Parity, Code::Sum]
    } else if mode.has_view(ViewOption::EccOnly) {
        &[Code::Hamming]
    } else {
        &CODES
    }
}

/// Renders the button that restores the original message.
fn restore_button(session: &Session<FlipsConfig>) -> Html {
    let restore = {
        let session = session.clone();
        Callback::from(move |_| session.change(UndoStep::New, |config| config.flips = 0))
    };
    html! { <p class="tools undo-flips">{ tool_button("Undo all flips", session.config.flips != 0, restore) }</p> }
}

/// Renders the button that leaves a long message, unless a question or an embed has set the length.
fn back_button(session: &Session<FlipsConfig>) -> Html {
    let is_hidden = session.mode().is_scripted() || session.access.locks("length");
    let session = session.clone();
    let shorten = Callback::from(move |_| {
        session.change(UndoStep::New, |config| config.length = N_BITS);
        // The button disappears, so the one in its place takes the focus.
        browser::focus_after_render(".undo-flips button".to_owned(), browser::focus);
    });
    let is_enabled = true;
    html! { <p class="tools" hidden={is_hidden}>{ tool_button("Back to the five codes", is_enabled, shorten) }</p> }
}
