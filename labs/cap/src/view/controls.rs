//! The CAP lab's usual controls. In the guide, its [board](super::board) takes the place of most.

use faultline_lab_kit::controls::Controls;
use faultline_lab_kit::layout::Tab;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::settings::setting::Config;

use crate::settings::{CapConfig, Workload};

pub fn controls(session: &Session<CapConfig>) -> Controls {
    let config = &session.config;
    let has_amount = config.is_live() && config.workload == Workload::Bank;
    let controls = Controls::default()
        .fields(session, &["side"])
        .fields(session, if has_amount { &["each"] } else { &[] })
        .fields(session, if config.split.is_some() { &["cut", "ana", "ben"] } else { &[] })
        .with_n_main(1 + usize::from(has_amount));

    // The board has its own sentence for each act.
    let prompt = config.acts().map(|_| "");
    Controls { lacks: &[Tab::Working], prompt, ..controls }
}
