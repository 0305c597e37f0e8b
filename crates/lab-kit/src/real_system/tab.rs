//! The section "On a real system", and the lines in the guide that connect a simulated run with a recording.

use faultline_model::analysis::checks::Property;
use faultline_platform::{browser, embed};
use faultline_ui::lazy::{Fetch, use_lazy_fn};
use faultline_ui::lazy_view;
use faultline_ui::memo::MemoKey;
use faultline_ui::widgets::{button, dynamic_text, placeholder};
use faultline_viz::cluster::cast::Cast;
use faultline_viz::cluster::layout::ClusterLayout;
use yew::prelude::*;

use super::catalogue::EXHIBITS;
use super::player::{self, Gallery};
use crate::cluster::tabs::props::ClusterTabProps;
use crate::frame::tabs::REAL_SYSTEM;
use crate::layout::{LabLayout, Tab};
use crate::page_state::scene;
use crate::scenario::SimConfig;

lazy_view! { static PLAYER: Gallery = real_system::real_system(player::render); }

/// Renders the tab's section. The recordings are fetched only once the tab is open.
pub fn real_system_section(layout: &LabLayout, picture: fn(&Cast, bool) -> ClusterLayout) -> Html {
    let gallery = Gallery { lab: layout.lab, picture };
    let player = layout.is_open(Tab::Theory).then(|| html! { <LazyPlayer {gallery} /> });
    html! { <section class="panel real-system" aria-label={REAL_SYSTEM} tabindex="-1"><h2>{ REAL_SYSTEM }</h2>{ for player }</section> }
}

#[derive(Properties, PartialEq)]
struct LazyPlayerProps {
    gallery: Gallery,
}

#[component]
fn LazyPlayer(LazyPlayerProps { gallery }: &LazyPlayerProps) -> Html {
    use_lazy_fn(&PLAYER, Fetch::Now).map_or_else(|message| message, |render| render(gallery))
}

/// Names the recording whose steps the picture simulates, if there is one.
pub fn simulated_recording<C: SimConfig>(page: &ClusterTabProps<C>) -> Option<Html> {
    if page.live().is_some() {
        return None;
    }
    let recorded = page.playhead.cached(MemoKey::new(C::LAB), || {
        let exhibits = EXHIBITS.iter().filter(|exhibit| exhibit.scenario.lab == C::LAB);
        exhibits.map(|it| (it.title, scene::parse::<C>(&it.scenario.full_query()))).collect::<Vec<_>>()
    });
    let (title, _) = recorded.iter().find(|(_, scene)| scene::is_same(page.config(), scene))?;
    let text = format!("This run simulates the steps of the recording “{title}”.");
    (!page.layout.is_asking()).then(|| html! { <p class="real-offer">{ dynamic_text(text) }</p> })
}

/// Offers the lab's first recording, which must be that of a lost write, once the run has lost a write.
pub fn lost_write_offer<C: SimConfig>(page: &ClusterTabProps<C>) -> Html {
    let layout = &page.layout;

    // A story may have gone on to the remedy, which would then seem to have lost the write.
    let is_misleading = layout.is_asking() || layout.mode.is_story();
    if !has_lost_write(page) || is_misleading || layout.is_open(Tab::Theory) || embed::is_embedded() {
        return placeholder();
    }

    let room = layout.room.clone();
    let onclick = Callback::from(move |_| {
        room.open(Some(Tab::Theory));
        browser::focus_after_render(".real-system".to_owned(), browser::focus_into_view);
    });
    html! {
        <p class="real-offer">
            { "Do real databases lose acknowledged writes, as in this run?" }
            { button("Watch PostgreSQL lose one", onclick) }
        </p>
    }
}

/// Returns whether the run has lost a write by the playhead.
fn has_lost_write<C: SimConfig>(page: &ClusterTabProps<C>) -> bool {
    let at = page.playhead.at;
    if let Some(live) = page.live() {
        return live.run.model.results.iter().any(|result| result.lost_at.is_some_and(|lost| lost <= at));
    }

    // Waiting for the last response keeps a prediction's answer secret.
    page.systems().iter().any(|system| {
        let mut responses = system.experiment.recording.operations().iter().filter_map(|it| it.returned);
        responses.all(|returned| returned <= at) && system.experiment.violates(Property::NoAckedWriteLost)
    })
}
