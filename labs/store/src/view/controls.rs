//! The controls beside the picture: the cluster's sizes, the placement, the consistency levels, and their rule.

use faultline_lab_kit::controls::lockable::Lockable;
use faultline_lab_kit::controls::switch_field::setting_switch;
use faultline_lab_kit::controls::{Controls, wrapper_classes};
use faultline_lab_kit::page_state::Mode;
use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::settings::setting::Config;
use faultline_model::partitioning::store::{Cluster, Overlap, Placement};
use faultline_platform::content::ViewOption;
use faultline_platform::format::pluralise;
use faultline_platform::query_values::choice_name;
use faultline_ui::term::with_terms;
use faultline_ui::text_field::InputValue;
use faultline_ui::undo_step::UndoStep;
use faultline_ui::widgets::{checkbox, dynamic_text, select};
use faultline_viz::description::{headline, overlap_sentence};
use yew::prelude::*;

use crate::settings::StoreConfig;
use crate::settings::query::{LEVELS, PLACEMENTS, RARE_LEVELS, is_even, value};
use crate::strings;

/// The number of Play's main controls. Play opens with one region, so they include the regions.
const N_MAIN_IN_PLAY: usize = 4;

pub fn controls(session: &Session<StoreConfig>) -> Controls {
    let mode = session.mode();
    let is_brief = mode.goal().is_some();

    // A brief has its sizes in one row. Play begins with the replicas and their levels.
    let mut controls = if is_brief {
        with_cluster_sizes(Controls::default(), session)
            .with("n", stepper(session, "n", "Replicas"))
            .with("w", brief_level(session, "w"))
            .with("r", brief_level(session, "r"))
            .with("place", brief_placement(session))
    } else {
        let replicas = Controls::default().with("n", stepper(session, "n", "Replicas"));
        with_cluster_sizes(replicas.fields(session, &["w", "r"]), session).with("place", placement_switch(session))
    };
    controls.settings = sizes_hint(&session.config);

    if mode.step_has_view(ViewOption::SizesOnly) {
        return controls.with_n_main(1);
    }
    // Every brief has all the controls, because a choice among them would give its design away.
    if is_brief {
        controls = controls.with_n_main(usize::MAX);
    } else if *mode == Mode::Play {
        controls = controls.with_n_main(N_MAIN_IN_PLAY);
    }

    let result = if session.config.awaits_test(mode) { open_rule() } else { rule(&session.config.scenario.cluster()) };
    controls.with_result(result)
}

fn with_cluster_sizes(mut controls: Controls, session: &Session<StoreConfig>) -> Controls {
    for (key, name) in [("regions", "Regions"), ("zones", "Zones"), ("nodes", "Nodes")] {
        controls = controls.with(key, stepper(session, key, name));
    }
    controls
}

fn placement_switch(session: &Session<StoreConfig>) -> Html {
    let placements: Vec<(&str, &str)> = PLACEMENTS.iter().map(|(id, it)| (*id, strings::placement(*it))).collect();
    setting_switch(session, ["place", "Placement"], &placements, &value(&session.config, "place"))
}

/// Renders the placement as a checkbox, which on a phone fits beside the two levels.
fn brief_placement(session: &Session<StoreConfig>) -> Html {
    let is_per_zone = session.config.scenario.replication.placement == Placement::Zone;
    let class = classes!("brief-placement", wrapper_classes(session, "place"));

    let session = session.clone();
    let on_change = move |is_per_zone| {
        let placement = if is_per_zone { Placement::Zone } else { Placement::Ring };
        session
            .set("place", InputValue { text: choice_name(placement, PLACEMENTS).to_owned(), undo_step: UndoStep::New });
    };

    html! {
        <div {class} role="group" aria-label="Placement" data-setting="place">
            { checkbox("place", "One replica per zone".to_owned(), is_per_zone, on_change) }
        </div>
    }
}

fn sizes_hint(config: &StoreConfig) -> Html {
    html! {
        <p class="hint">
            { "Zones, nodes and replicas are counted in each region. " }
            <span hidden={is_even(&config.scenario.topology)}>
                { "Changing the regions, zones or nodes replaces these tokens with evenly spaced ones." }
            </span>
        </p>
    }
}

/// Renders a level's dropdown without the rare levels, because a brief's par is that of the common ones.
fn brief_level(session: &Session<StoreConfig>, key: &'static str) -> Html {
    let selected = value(&session.config, key);
    let offered = LEVELS.iter().filter(|(id, _)| *id == selected || !RARE_LEVELS.contains(id));
    let options = offered.map(|(id, level)| ((*id).to_owned(), level.name().to_owned())).collect();
    let label = StoreConfig::SETTINGS.iter().find(|row| row.key == key).map_or("", |row| row.label);
    let class = wrapper_classes(session, key);
    let session = session.clone();
    let on_select = Callback::from(move |text| session.set(key, InputValue { text, undo_step: UndoStep::New }));
    html! {
        <Lockable setting={key}>
            <div {class} data-setting={key}>{ select(label, options, &selected, on_select) }</div>
        </Lockable>
    }
}

fn stepper(session: &Session<StoreConfig>, key: &'static str, name: &'static str) -> Html {
    let config = &session.config;
    let size = config.size(key);
    let label = StoreConfig::SETTINGS.iter().find(|row| row.key == key).map(|row| row.label);
    let is_uneven =
        key == "nodes" && config.scenario.topology.nodes().len() > usize::from(size * config.size("regions"));
    let is_per_region = key != "regions" && config.size("regions") > 1;

    let plural = name.to_ascii_lowercase();
    let noun = if size == 1 && !is_uneven { plural.trim_end_matches('s') } else { &plural };
    let shown_size = format!("{size}{}", if is_uneven { "+" } else { "" });
    let spoken_unit = format!(" {noun}{}.", if is_per_region { " per region" } else { "" });

    html! {
        <div class={classes!("size-stepper", wrapper_classes(session, key))} role="group" aria-label={label}
            data-setting={key}>
            <span aria-hidden="true">{ name }<small hidden={!is_per_region}>{ "/region" }</small></span>
            <div>
                { step_button(session, key, "−", format!("Fewer {plural}"), size - 1) }
                <span class="size-value" data-announce="">
                    { dynamic_text(shown_size) }
                    <span class="hidden-name">{ dynamic_text(spoken_unit) }</span>
                </span>
                { step_button(session, key, "+", format!("More {plural}"), size + 1) }
            </div>
        </div>
    }
}

/// Renders a button that sets a size to `next`, if that is within its range.
fn step_button(session: &Session<StoreConfig>, key: &'static str, sign: &'static str, name: String, next: u8) -> Html {
    let is_enabled = (1..=session.config.size_max(key)).contains(&next);
    let session = session.clone();
    let onclick = Callback::from(move |_| {
        if is_enabled {
            session.set(key, InputValue { text: next.to_string(), undo_step: UndoStep::New });
        }
    });
    html! {
        <button type="button" aria-label={name} aria-disabled={(!is_enabled).to_string()} {onclick}>{ sign }</button>
    }
}

/// Renders R + W > N as a question, for a design that has not been tested.
fn open_rule() -> Html {
    html! {
        <p class="working">
            { headline(html! { "R + W > N?" }, "Is R plus W greater than N?".to_owned()) }
            <span>{ "Work it out, then test your design." }</span>
        </p>
    }
}

/// Renders R + W > N for the design, counted inside one region if that is where the quorums overlap.
fn rule(cluster: &Cluster) -> Html {
    let overlap = cluster.overlap();
    let is_in_one_region = overlap.shared_region.is_some();
    let n = if is_in_one_region { cluster.replication().n } else { overlap.n };
    let w = if is_in_one_region { overlap.shared_w } else { overlap.w };
    let r = if is_in_one_region { overlap.shared_r } else { overlap.r };

    let sign = if overlap.is_guaranteed() { ">" } else { "≤" };
    let formula = html! {
        <>{ dynamic_text(format!("R + W {sign} N")) }{ " " }{ dynamic_text(format!("{r} + {w} {sign} {n}")) }</>
    };
    html! {
        <p class={classes!("working", overlap.is_guaranteed().then_some("lit"))}>
            { headline(formula, overlap_sentence(("R plus W", (r + w).into()), ("N", n.into()))) }
            <span>{ with_terms(&explain_rule(cluster, overlap)) }</span>
        </p>
    }
}

fn explain_rule(cluster: &Cluster, overlap: Overlap) -> String {
    if let Some(region) = overlap.shared_region {
        let region = strings::region(region);
        return format!("Counted inside {region}, where reads and writes [overlap](term:quorum-overlap).");
    }

    let n_regions = cluster.topology().n_regions();
    let mut replicas = pluralise(cluster.replication().n.into(), "replica");
    if n_regions > 1 {
        replicas += &format!(" × {n_regions} regions");
    }

    if overlap.w.max(overlap.r) > overlap.n {
        format!("N = {replicas}, too few for this level.")
    } else if overlap.w == 0 {
        format!("N = {replicas}. A hint is no replica, so a read can be [stale](term:stale-read).")
    } else if overlap.is_guaranteed() {
        format!("N = {replicas}. Reads and writes [overlap](term:quorum-overlap).")
    } else {
        format!("N = {replicas}. A read can be [stale](term:stale-read).")
    }
}
