//! The controls beside the picture: the cluster's sizes, the placement, the consistency levels, and their rule.

use faultline_model::store::{Cluster, Overlap};
use yew::prelude::*;

use crate::content::ViewOption;
use crate::lab_kit::controls::Controls;
use crate::lab_kit::controls::lockable::Lockable;
use crate::lab_kit::controls::switch_field::setting_switch;
use crate::lab_kit::controls::wrapper_classes;
use crate::lab_kit::page_state::session::Session;
use crate::lab_kit::settings::setting::Config;
use crate::labs::store::settings::StoreConfig;
use crate::labs::store::settings::query::{LEVELS, PLACEMENTS, RARE_LEVELS, is_even, value};
use crate::labs::store::strings;
use crate::ui::format::pluralise;
use crate::ui::term::with_terms;
use crate::ui::text_field::InputValue;
use crate::ui::widgets::{dynamic_text, select};
use crate::viz::description::{headline, overlap_sentence};

pub fn controls(session: &Session<StoreConfig>) -> Controls {
    let placements: Vec<(&str, &str)> = PLACEMENTS.iter().map(|(id, it)| (*id, strings::placement(*it))).collect();
    let mode = session.mode();
    let size = |all: Controls, (key, name)| all.with(key, stepper(session, key, name));
    let others = [("regions", "Regions"), ("zones", "Zones"), ("nodes", "Nodes")];
    // A brief has its sizes in one row. Play begins with the replicas and their levels.
    let (before, after) = others.split_at(if mode.goal().is_some() { others.len() } else { 0 });
    let mut controls = before.iter().copied().chain([("n", "Replicas")]).fold(Controls::default(), size);
    controls = match mode.goal() {
        Some(_) => controls.with("w", brief_level(session, "w")).with("r", brief_level(session, "r")),
        None => controls.basic_fields(session, &["w", "r"]),
    };
    controls = after.iter().copied().fold(controls, size);
    controls = controls
        .with("place", setting_switch(session, ["place", "Placement"], &placements, &value(&session.config, "place")));
    controls.settings = html! {
        <p class="hint">
            { "Zones, nodes and replicas are counted in each region. " }
            <span hidden={is_even(&session.config.scenario.topology)}>
                { "Changing the regions, zones or nodes replaces these tokens with evenly spaced ones." }
            </span>
        </p>
    };
    if mode.has_view(ViewOption::SizesOnly) {
        return controls.with_n_main(1);
    }
    // Every brief has all the controls, because a choice among them would give its design away.
    if mode.goal().is_some() {
        controls = controls.with_n_main(usize::MAX);
    }
    controls.with_result(if session.config.awaits_test(mode) {
        html! { <p class="working">{ headline(html! { "R + W > N?" }, "Is R plus W greater than N?".to_owned()) }<span>{ "Work it out, then test your design." }</span></p> }
    } else {
        rule(&session.config.scenario.cluster())
    })
}

/// Renders a level's dropdown without the rare levels, because a brief's par is that of the common ones.
fn brief_level(session: &Session<StoreConfig>, key: &'static str) -> Html {
    let selected = value(&session.config, key);
    let offered = LEVELS.iter().filter(|(id, _)| *id == selected || !RARE_LEVELS.contains(id));
    let options = offered.map(|(id, level)| ((*id).to_owned(), level.name().to_owned())).collect();
    let label = StoreConfig::SETTINGS.iter().find(|row| row.key == key).map_or("", |row| row.label);
    let class = wrapper_classes(session, key);
    let session = session.clone();
    let on_select = Callback::from(move |text| session.set(key, InputValue { text, is_gesture: false }));
    html! { <Lockable setting={key}><div {class} data-setting={key}>{ select(label, options, &selected, on_select) }</div></Lockable> }
}

fn stepper(session: &Session<StoreConfig>, key: &'static str, name: &'static str) -> Html {
    let config = &session.config;
    let size = session.config.size(key);
    let label = StoreConfig::SETTINGS.iter().find(|row| row.key == key).map(|row| row.label);
    let button = |sign: &'static str, verb: &str, next: u8| {
        let session = session.clone();
        let is_enabled = (1..=config.size_max(key)).contains(&next);
        let onclick = Callback::from(move |_| {
            if is_enabled {
                session.set(key, InputValue { text: next.to_string(), is_gesture: false });
            }
        });
        let name = format!("{verb} {}", name.to_ascii_lowercase());
        html! { <button type="button" aria-label={name} aria-disabled={(!is_enabled).to_string()} {onclick}>{ sign }</button> }
    };
    let is_uneven =
        key == "nodes" && config.scenario.topology.nodes().len() > usize::from(size * config.size("regions"));
    let is_per_region = key != "regions" && config.size("regions") > 1;
    let noun = name.to_ascii_lowercase();
    let noun = if size == 1 && !is_uneven { noun.trim_end_matches('s') } else { &noun };
    html! {
        <div class={classes!("size-stepper", wrapper_classes(session, key))} role="group" aria-label={label} data-setting={key}>
            <span aria-hidden="true">{ name }<small hidden={!is_per_region}>{ " per region" }</small></span>
            <div>
                { button("−", "Fewer", size - 1) }
                <span class="size-value" data-announce="">
                    { dynamic_text(format!("{size}{}", if is_uneven { "+" } else { "" })) }
                    <span class="hidden-name">{ dynamic_text(format!(" {noun}{}.", if is_per_region { " per region" } else { "" })) }</span>
                </span>
                { button("+", "More", size + 1) }
            </div>
        </div>
    }
}

/// Renders R + W > N for the design, counted inside one region if that is where the quorums overlap.
fn rule(cluster: &Cluster) -> Html {
    let overlap = cluster.overlap();
    let per_region = cluster.replication().n;
    let n_regions = cluster.topology().n_regions();
    let Overlap { n, w, r, shared_w, shared_r, .. } = overlap;
    let sign = if overlap.is_guaranteed() { ">" } else { "≤" };
    let replicas = pluralise(per_region.into(), "replica")
        + &if n_regions > 1 { format!(" × {n_regions} regions") } else { String::new() };
    let ((r, w, n), text) = match overlap.shared_region {
        Some(region) => (
            (shared_r, shared_w, per_region),
            format!(
                "Counted inside {}, where reads and writes [overlap](term:quorum-overlap).",
                strings::region(region)
            ),
        ),
        None if w.max(r) > n => ((r, w, n), format!("N = {replicas}, too few for this level.")),
        None if w == 0 => {
            ((r, w, n), format!("N = {replicas}. A hint is no replica, so a read can be [stale](term:stale-read)."))
        }
        None if overlap.is_guaranteed() => {
            ((r, w, n), format!("N = {replicas}. Reads and writes [overlap](term:quorum-overlap)."))
        }
        None => ((r, w, n), format!("N = {replicas}. A read can be [stale](term:stale-read).")),
    };
    let formula = html! { <>{ dynamic_text(format!("R + W {sign} N")) }{ " " }{ dynamic_text(format!("{r} + {w} {sign} {n}")) }</> };
    html! {
        <p class={classes!("working", overlap.is_guaranteed().then_some("lit"))}>
            { headline(formula, overlap_sentence(("R plus W", (r + w).into()), ("N", n.into()))) }
            <span>{ with_terms(&text) }</span>
        </p>
    }
}
