//! A live run's actions and requests in words, for the story editor.

use std::rc::Rc;

use faultline_model::sim::scenario::Action;
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_platform::content::strip_terms;
use faultline_viz::cluster::actions::{UserAction, UserActionKind, name_action};
use faultline_viz::cluster::view_model::{ClientResult, ClusterRun, RunViewModel};
use faultline_viz::names::Names;

use crate::cluster::{ClusterLab, fingerprint};
use crate::layout::run_handle::{LiveAction, LiveEvents, LiveRequest, ReplayedRun};
use crate::scenario::live_params::{config_at, phases};

/// Lists what happens after `since` in `run`, whose configuration is `config`.
pub fn live_events<C: ClusterLab>(config: &C, run: &ClusterRun, since: Tick) -> LiveEvents {
    let action = |action: &UserAction| {
        let name = match &action.kind {
            UserActionKind::Step(step) => name_action(run.model.server_names(), step),
            UserActionKind::Set(key, value) => name_change::<C>(key, value),
        };
        let config = config.clone();
        let removed = action.clone();
        LiveAction { at: action.at, name, without: Rc::new(move || without(config.clone(), &removed).to_query()) }
    };
    let is_request = |action: &UserAction| matches!(action.kind, UserActionKind::Step(Action::Request(_)));
    let actions = run.actions.iter().filter(|action| action.at > since && !is_request(action));
    LiveEvents { actions: actions.map(action).collect(), requests: requests(&run.model, since, run.stale_from) }
}

/// The lab's [`crate::layout::run_handle::Replay`].
pub fn replay<C: ClusterLab>(query: &str, since: Tick) -> Result<ReplayedRun, String> {
    let (config, warnings) = C::from_query(query);
    if let Some(warning) = warnings.first() {
        return Err(format!("{}: {}", warning.key, warning.message));
    }
    for step in &config.scenario().steps {
        if step.unknown_replica(config_at(&config, step.at).n_replicas()).is_some() {
            return Err("it acts on a server that would no longer exist".to_owned());
        }
    }
    let until = config.scenario().live.until.unwrap_or_default();
    let model = C::simulate(&phases(&config), until);
    let permalink = config.to_permalink_query(&fingerprint(&config));
    Ok(ReplayedRun { permalink, requests: requests(&model, since, until + Tick::from_micros(1)) })
}

fn name_change<C: ClusterLab>(key: &str, value: &str) -> String {
    let label = C::SETTINGS.iter().find(|setting| setting.key == key).map_or(key, |setting| setting.label);
    let value = C::choices(key).iter().find(|(known, _)| *known == value).map_or(value, |(_, name)| name);
    match key.len() {
        1 => format!("Set {} to {value}", key.to_uppercase()),
        _ => format!("{label}: {value}"),
    }
}

fn without<C: ClusterLab>(mut config: C, UserAction { at, kind }: &UserAction) -> C {
    let scenario = config.scenario_mut();
    match kind {
        UserActionKind::Step(action) => scenario.steps.retain(|step| step.at != *at || step.action != *action),
        UserActionKind::Set(key, _) => scenario.live.changes.retain(|change| change.at != *at || change.key != *key),
    }
    config.clear_fingerprint();
    config
}

fn requests(model: &RunViewModel, since: Tick, stale_from: Tick) -> Vec<LiveRequest> {
    let request = |(index, result): (usize, &ClientResult)| {
        let span = match &model.panels[..] {
            [only] => only.requests.until(result.returned).iter().rfind(|span| span.returned == Some(result.returned)),
            _ => None,
        };
        LiveRequest {
            invoked: result.invoked,
            returned: result.returned,
            client: span.map(|span| Names::LETTERS.name(Endpoint::Client(span.client))),
            is_read: result.is_read,
            status: result.status,
            value: result.values[0],
            caption: result.caption_at(result.returned),
            explanation: strip_terms(&model.explain_at(index, result.returned)).replace('\u{a0}', " "),
        }
    };
    let is_known = |(_, result): &(usize, &ClientResult)| result.returned > since && result.returned < stale_from;
    model.results.iter().enumerate().filter(is_known).map(request).collect()
}
