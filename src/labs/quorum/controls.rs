//! The quorum lab's groups of controls: quorum sizes, replication and the network.

use yew::prelude::*;

use super::overlap::overlap;
use super::settings::QuorumConfig;
use super::{play, strings};
use crate::lab_kit::controls::{basic_fields, fields};
use crate::lab_kit::live::LiveLab;
use crate::lab_kit::page_state::{Mode, Phase};
use crate::lab_kit::session::Session;
use crate::lab_kit::setting::Config;
use crate::ui::lazy::{lazy_view, use_lazy_fn};
use crate::ui::term::with_terms;
use crate::ui::text_field::InputValue;
use crate::ui::widgets::{dynamic_text, hint, panel, placeholder};

type QuorumSession = Session<QuorumConfig>;

/// The view option of the story steps that come before R + W > N.
const NO_RULE: &str = "no-rule";

lazy_view! { static PLAY: QuorumSession => [Html; 2] = quorum_tabs::quorum_play(play::around_sizes); }

/// Renders the controls beside the picture.
pub fn sizes(session: &QuorumSession) -> Html {
    html! { <Sizes session={session.clone()} /> }
}

#[derive(Properties)]
struct SizesProps {
    session: QuorumSession,
}

/// Never equal, because the page memoises its controls.
impl PartialEq for SizesProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The N, W and R sliders, the overlap diagram and the rule. Play adds its panels above them, and has its own rules.
#[component]
fn Sizes(SizesProps { session }: &SizesProps) -> Html {
    let (config, is_play) = (&session.config, *session.mode() == Mode::Play);
    // The story lets the student find the rule first, even one who has taken over.
    let is_early = matches!(session.mode(), Mode::Story { step, phase: Phase::TakenOver, .. }
        if step.has_view(NO_RULE) && step.outcomes.iter().all(|outcome| outcome.shown.has_view(NO_RULE)));
    let hides_rule = is_early || session.mode().has_view(NO_RULE) || !config.counts_replicas();
    let [above, below] = match use_lazy_fn(&PLAY, is_play) {
        Ok(render) if is_play => render(session),
        _ => [Html::default(), rule(config, hides_rule)],
    };
    let sliders = match config.counts_replicas() {
        true => basic_fields(session, "sizes", &["n", "w", "r"]),
        false => basic_fields(&rerunning(session), "sizes", &["n", "w", "r"]),
    };
    html! {
        <>
            <div class="quorum-extras">{ for [above] }</div>
            // A move would let the paused read finish, and so answer the story's question.
            <fieldset class={classes!("quorum-sizes", hides_rule.then_some("alone"))}
                disabled={session.mode().is_story() && session.mode().is_asking()}>
                { sliders }{ if config.counts_replicas() { overlap(config) } else { placeholder() } }
            </fieldset>
            <div class="quorum-extras">{ for [below] }</div>
        </>
    }
}

/// Renders R + W > N with the values filled in.
fn rule(config: &QuorumConfig, hidden: bool) -> Html {
    let QuorumConfig { n, w, r, .. } = *config;
    let sign = if r + w > n { ">" } else { "≤" };
    html! {
        <p class={classes!("working", (r + w > n && !config.is_sloppy()).then_some("lit"))} {hidden}>
            <b>{ dynamic_text(format!("R + W {sign} N")) }{ " " }{ dynamic_text(format!("{r} + {w} {sign} {n}")) }</b>
            <span>{ with_terms(&config.explain_settings()) }</span>
        </p>
    }
}

/// Changes the quorums for the whole run, instead of from the playhead on. A live run keeps the faults of the replicas
/// that remain.
pub fn change_quorums(session: &QuorumSession, is_gesture: bool, change: impl FnOnce(&mut QuorumConfig) + 'static) {
    let current = session.config.clone();
    session.change(is_gesture, move |config| {
        *config = QuorumConfig { scenario: config.scenario.clone(), ..current };
        change(config);
        let (n, scenario) = (config.n, &mut config.scenario);
        if scenario.live.until.is_some() {
            scenario.live.changes.clear();
            scenario.steps.retain(|step| step.unknown_replica(n).is_none());
        }
    });
}

/// Returns the session in which the quorums' controls go through [`change_quorums`].
pub fn rerunning(session: &QuorumSession) -> QuorumSession {
    let own = session.clone();
    let on_set = Callback::from(move |(key, input): (&'static str, InputValue)| {
        let Some(setting) = QuorumConfig::SETTINGS.iter().find(|setting| setting.key == key) else { return };
        // The control has already validated the text.
        change_quorums(&own, input.is_gesture, move |config| drop(setting.value.read(config, &input.text)));
    });
    session.at_playhead(session.config.clone(), &["votes", "reads", "writes", "w", "r"], on_set)
}

/// Renders the settings for repair, conflict resolution and the timeout.
pub fn replication(session: &QuorumSession) -> Html {
    let keys = ["repair", "conflicts", "hints", "spares", "sync", "timeout", "ben"];
    let limit = session.config.version_vector_limit().map_or_else(placeholder, hint);
    let stand_ins = strings::stand_in_rule(&session.config).map_or_else(placeholder, hint);
    panel("replication", strings::REPLICATION, vec![fields(session, "", &keys), stand_ins, limit])
}

/// Renders the network latency.
pub fn network(session: &QuorumSession) -> Html {
    panel("network", strings::NETWORK, vec![fields(session, "", &["lat"])])
}
