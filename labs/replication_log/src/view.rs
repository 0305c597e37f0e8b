//! Page component of the replication log lab: the picture, with the story and the controls beside it.

use faultline_lab_kit::frame::{PageSlots, caption_of};
use faultline_lab_kit::layout::{LabLayout, use_layout};
use faultline_lab_kit::lazy_rest;
use faultline_lab_kit::page_state::session::{Session, use_session};
use faultline_lab_kit::rest::use_rest;
use faultline_platform::browser;
use faultline_ui::lazy::RenderFn;
use faultline_ui::term::with_emphasis;
use faultline_ui::undo_step::UndoStep;
use yew::prelude::*;

use super::caption::caption;
use super::controls::controls;
use super::scripts::Write;
use super::settings::LogConfig;
use super::svg::{Offers, render};
use super::tabs::{self, LogTabProps};
use super::view_model::{Concealed, LogPicture};
use super::{run, strings};

/// Where the focus goes when the pressed entry has gone: to an open question, another empty entry, or Undo.
const NEXT_FOCUS: &str = ".replication-log :is(.guide.asks .say, .stage .pressable, .player .undo)";

lazy_rest! { static REST: RenderFn<LogTabProps> = replication_log_rest(tabs::render_tabs); }

/// The lab's root component.
#[component]
pub fn ReplicationLogLab() -> Html {
    let session = use_session::<LogConfig>();
    let layout = use_layout(&session);
    let rest = use_rest(&REST, &layout);
    let config = &session.config;
    let is_asking = layout.is_asking();

    let is_user_edit = session.is_user_edit;
    // An edit of the script can remove the button that had the focus.
    use_effect_with(config.statements.clone(), move |_| {
        if is_user_edit {
            browser::focus_if_lost(NEXT_FOCUS);
        }
    });

    let run = run::replication(config);
    let picture = LogPicture::new(config, &run, concealed(&layout));
    // The latest entry is animated only while the log differs from that of the first render.
    let first_lines = use_state(|| picture.lines.clone());
    let animation_class = (*first_lines != picture.lines).then_some("changed");

    let offers = (!is_asking && !session.access.locks("script")).then(|| offers(&session));
    let caption = if is_asking {
        "A has written its log. B applies it once you have made your prediction.".to_owned()
    } else {
        caption(config, &run)
    };
    let svg = render(&picture, layout.viewport.is_narrow, offers.as_ref());
    let page = PageSlots {
        class: "replication-log",
        aria_labels: ["The log and the tables", strings::SETTINGS],
        fingerprint: Some(&|| run::fingerprint(&run.outcome)),
        picture: html! { <div class={classes!("squared", animation_class)}>{ svg }</div> },
        caption: caption_of(with_emphasis(&caption)),
        controls: controls(&session),
        tabs: rest.render(&LogTabProps { session: session.clone(), layout: layout.clone() }),
        ..PageSlots::default()
    };
    layout.view(&session, page)
}

fn concealed(layout: &LabLayout) -> Concealed {
    if !layout.is_asking() {
        Concealed::Nothing
    } else if layout.mode.is_story() {
        // The story has already shown the earlier entries.
        Concealed::LastEntry
    } else {
        Concealed::AllEntries
    }
}

fn offers(session: &Session<LogConfig>) -> Offers {
    let writes =
        Write::offered(&session.config).into_iter().map(|write| (write, write.name(&session.config))).collect();
    let session = session.clone();
    Offers {
        writes,
        on_press: Callback::from(move |write: Write| session.change(UndoStep::New, move |it| write.append(it))),
    }
}
