//! Lazily loaded chunk of the logical clocks lab: the tabs, the buttons of Play mode and the text area.

use faultline_lab_kit::controls::advanced::{ADVANCED, advanced, has_advanced};
use faultline_lab_kit::controls::fields;
use faultline_lab_kit::controls::lockable::lockable;
use faultline_lab_kit::editing::editor_controls::{action_button, notation_field};
use faultline_lab_kit::frame::tabs::{TabSet, optional_section, section};
use faultline_lab_kit::layout::{LabLayout, Tab};
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::sections::theory::MAIN_IDEA;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_kit::solve::tab::WorkingTab;
use faultline_model::topics::logical_time::{Diagram, Messaging, random_diagram};
use faultline_model::units::prng;
use faultline_platform::browser;
use faultline_ui::table::{head, row, table};
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{hint, panel};
use yew::prelude::*;

use super::challenge::measures;
use super::settings::{ClocksConfig, ClocksView, Stamp};
use super::theory::theory;
use super::view_model::DiagramScene;
use super::{fingerprint, report, strings};

const RULES: &str = "A wall clock reads 100 ms, plus 10 ms for each tick, plus its skew. No message is lost or duplicated, \
                     and no process crashes. A sequence number reaches the others one tick after it is assigned.";

/// Props of the lazily loaded views.
#[derive(Clone)]
pub struct ClocksTabProps {
    pub session: Session<ClocksConfig>,
    pub layout: LabLayout,
}

const SETTINGS: &str = "More settings";

static TABS: TabSet<ClocksTabProps> = TabSet {
    sections: &[
        section(Tab::Theory, MAIN_IDEA, |props| theory(&props.session.config)),
        section(Tab::Theory, strings::DEFINITIONS, |_| {
            let rows = strings::ALL_DEFINITIONS
                .map(|[term, meaning, source]| row(term, vec![meaning.to_owned(), source.to_owned()]));
            let terms = table(strings::DEFINITIONS, &head(&["Term", "Definition", "Source"]), rows.to_vec());
            panel("definitions", strings::DEFINITIONS, vec![terms, hint(RULES)])
        }),
        section(Tab::Working, "", working),
        section(Tab::Run, strings::EVENTS, |props| {
            panel("timestamps", strings::EVENTS, vec![events(&props.session.config)])
        }),
        section(Tab::Settings, SETTINGS, |props| {
            panel("more-settings", SETTINGS, vec![fields(&props.session, "many", &["markers", "results"])])
        }),
        optional_section(
            Tab::Settings,
            ADVANCED,
            |props| has_advanced(&props.session),
            |props| advanced(&props.session),
        ),
    ],
    condition: |props, name, value| measures().evaluate(name, value, &props.session.config, &()),
    vocabulary: || measures().vocabulary,
    report: |props| report::report(&props.session.config),
};

fn working(props: &ClocksTabProps) -> Html {
    let is_shown =
        props.layout.is_open(Tab::Working) && props.session.config.shows_results && !props.layout.is_asking();
    let offer = is_shown.then(|| super::solve::offer(&props.session.config)).flatten();
    html! { <div>{ for offer.map(|offer| html! { <WorkingTab offers={vec![offer]} /> }) }</div> }
}

pub fn render_tabs(props: &ClocksTabProps) -> Html {
    props.layout.render_tabs(props, &TABS, &props.session.memo_key(), |props| {
        props.session.config.to_permalink_query(&fingerprint(&props.session.config))
    })
}

fn events(config: &ClocksConfig) -> Html {
    let scene = DiagramScene::new(config, config.shows_results);
    if scene.stamps.is_empty() {
        return hint("Timestamps are listed in the causality and cut views, unless the results are hidden.");
    }
    let rows = scene.stamps.iter().enumerate().map(|(event, stamp)| {
        let stamps = [Stamp::Wall, Stamp::Lamport, Stamp::Vector].map(|kind| strings::timestamp(stamp, kind));
        row(scene.diagram.name(event), [strings::action(&scene, event)].into_iter().chain(stamps).collect())
    });
    table(strings::EVENTS, &head(&["Event", "Action", "Wall clock", "Lamport", "Vector"]), rows.collect())
}

/// Renders the buttons that replace the diagram.
pub fn render_play(ClocksTabProps { session, .. }: &ClocksTabProps) -> Html {
    let random = replace_diagram(session, |config| {
        let rng = &mut prng::stream(browser::new_seed().unwrap_or_default(), "clocks", "");
        let messaging =
            if config.view == ClocksView::Broadcast { Messaging::Broadcast } else { Messaging::PointToPoint };
        Some(random_diagram(rng, messaging))
    });
    let clear = replace_diagram(session, |config| config.diagram().with_events(Vec::new()).ok());

    html! {
        <div class="moves">
            { action_button("primary", "Draw a random diagram", random) }{ action_button("plain", "Clear", clear) }
        </div>
    }
}

/// Returns the handler of a button that replaces the diagram, or `None` if the diagram is locked.
fn replace_diagram(
    session: &Session<ClocksConfig>,
    make: fn(&ClocksConfig) -> Option<Diagram>,
) -> Option<Callback<()>> {
    if session.access.locks(session.config.diagram_key()) {
        return None;
    }

    let session = session.clone();
    Some(Callback::from(move |()| {
        session.change(UndoStep::New, move |config| {
            if let Some(diagram) = make(config) {
                config.set_diagram(diagram, None);
            }
        });
    }))
}

const DIAGRAM_HINT: &str = "One line per process, up to four: “A: local send(m1)”, “B: recv(m1)”. Optional: \
    b=send(m1) names an event, @ gives its tick, and B(-40) a skew in ms.";

/// Renders the diagram as editable text.
pub fn render_notation(ClocksTabProps { session, .. }: &ClocksTabProps) -> Html {
    let text = session.config.diagram().to_text("\n");
    let session = session.clone();
    let key = session.config.diagram_key();
    let label =
        if session.config.view == ClocksView::Broadcast { strings::BROADCASTS_LABEL } else { strings::DIAGRAM_LABEL };
    let on_input = Callback::from(move |InputValue { text, undo_step }| {
        if let Ok(diagram) = text.parse() {
            session.change(undo_step, move |config| config.set_diagram(diagram, None));
        }
    });
    let canonical = |text: &str| Ok(text.parse::<Diagram>()?.to_text("\n"));
    lockable(key, notation_field([label, DIAGRAM_HINT], text, canonical, on_input))
}
