//! Counterexample search UI: the "Find a run that breaks this" button next to each verdict.
//!
//! The search code is a chunk that is lazy-loaded on the first click. A counterexample becomes the lab's scenario, so
//! it plays at once, is stored in the URL and is checked like any other run.
//!
//! If the user's own run already violates the property, its length is shown and the button looks for a shorter one. The
//! result then stays hidden until the user asks for it, so as not to spoil the challenge.

pub mod goal;
mod search;
mod strings;

use std::rc::Rc;

use faultline_model::analysis::checks::Property;
use faultline_model::analysis::counterexample::length;
use faultline_ui::lazy::{LazyView, use_lazy};
use faultline_ui::widgets::dynamic_text;
use faultline_viz::verdicts::guarantees_panel_with;
use yew::prelude::*;

pub use self::search::search;
use super::panels::{sorted_verdicts, verdict_lines};
use super::props::ClusterTabProps;
use crate::cluster::finite::system::System;
use crate::scenario::SimConfig;

/// A request to search for a violation of a property.
pub struct SearchRequest<C: SimConfig> {
    pub page: ClusterTabProps<C>,
    /// Index of the system on the page.
    pub system: usize,
    pub property: Property,
}

/// Renders the search button for a property of the system with the given index.
pub type SearchButton<'a> = dyn Fn(usize, Property) -> Html + 'a;

type SearchableView<C> = Rc<dyn Fn(&ClusterTabProps<C>, &SearchButton) -> Html>;

/// Renders the verdicts of a page's only system as the Guarantees panel, each with a search button. `search` is the
/// lab's lazily loaded search view.
pub fn searchable_verdicts<C: SimConfig>(
    page: &ClusterTabProps<C>,
    search: &'static LazyView<SearchRequest<C>>,
) -> Html {
    let view = |page: &ClusterTabProps<C>, search_button: &SearchButton| {
        let experiment = &page.systems()[0].experiment;
        let verdicts = sorted_verdicts(experiment);
        guarantees_panel_with(&verdict_lines(experiment), &page.playhead, &|at| search_button(0, verdicts[at].property))
    };
    page.memo(move |page| searchable(page, search, view))
}

/// Renders any view that contains search buttons. It runs one search at a time.
pub fn searchable<C: SimConfig>(
    page: &ClusterTabProps<C>,
    search: &'static LazyView<SearchRequest<C>>,
    view: impl Fn(&ClusterTabProps<C>, &SearchButton) -> Html + 'static,
) -> Html {
    html! { <Searchable<C> page={page.clone()} {search} view={Rc::new(view) as SearchableView<C>} /> }
}

#[derive(Properties)]
struct SearchableProps<C: SimConfig + 'static> {
    page: ClusterTabProps<C>,
    search: &'static LazyView<SearchRequest<C>>,
    view: SearchableView<C>,
}

/// Never equal: the parent re-renders it only when the run changes.
impl<C: SimConfig> PartialEq for SearchableProps<C> {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The search that is currently open.
struct ActiveSearch {
    system: usize,
    property: Property,
    /// The settings when the search started. Changing them closes the search.
    settings: String,
    /// Whether the user's run already violated the property.
    wants_shorter: bool,
}

#[component]
fn Searchable<C: SimConfig + 'static>(SearchableProps { page, search, view }: &SearchableProps<C>) -> Html {
    let active = use_state(|| None::<ActiveSearch>);
    let settings = settings_key(page.config());
    let search_button = |system: usize, property: Property| {
        let user_run = violating_length(&page.systems()[system], property);
        let matches = |it: &&ActiveSearch| (it.system, it.property, &it.settings) == (system, property, &settings);
        let current = active.as_ref().filter(matches);
        let wants_shorter = current.map_or(user_run.is_some(), |active| active.wants_shorter);
        let setter = active.setter();
        let settings = settings.clone();
        let is_open = current.is_some();
        let onclick = Callback::from(move |_: MouseEvent| {
            let settings = settings.clone();
            setter.set((!is_open).then_some(ActiveSearch { system, property, settings, wants_shorter }));
        });
        let name = if page.systems().len() > 1 { page.systems()[system].name } else { "" };
        html! {
            <>
                { find_button(name, property, user_run.map(strings::own_run).unwrap_or_default(), (wants_shorter, is_open), onclick) }
                if is_open {
                    <LazySearch<C> page={page.clone()} {search} {system} {property} />
                }
            </>
        }
    };
    view(page, &search_button)
}

/// Returns the run's length in (steps, late messages) if it violates the property.
fn violating_length(system: &System, property: Property) -> Option<(usize, usize)> {
    let experiment = &system.experiment;
    experiment.violates(property).then(|| length(&*experiment.recording))
}

/// Renders the search button, preceded by the length of the user's own run.
fn find_button(
    system: &str,
    property: Property,
    user_run: String,
    (wants_shorter, is_open): (bool, bool),
    onclick: Callback<MouseEvent>,
) -> Html {
    let text = if wants_shorter { strings::SHORTER.to_owned() } else { strings::find(system) };
    let name = strings::accessible_name(&text, property, system);
    html! {
        <div class="breaking">
            { dynamic_text(user_run) }{ " " }
            <button type="button" class="find" {onclick} aria-label={name} aria-expanded={is_open.to_string()}>
                { text }
            </button>
        </div>
    }
}

/// Returns everything that a search depends on: the query string without steps and playhead.
fn settings_key<C: SimConfig>(config: &C) -> String {
    let mut config = config.without_playhead();
    config.scenario_mut().steps.clear();
    config.to_query()
}

#[derive(Properties)]
struct LazySearchProps<C: SimConfig + 'static> {
    page: ClusterTabProps<C>,
    search: &'static LazyView<SearchRequest<C>>,
    system: usize,
    property: Property,
}

impl<C: SimConfig> PartialEq for LazySearchProps<C> {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// Lazy-loads the search chunk and renders it.
#[component]
fn LazySearch<C: SimConfig + 'static>(LazySearchProps { page, search, system, property }: &LazySearchProps<C>) -> Html {
    use_lazy(search).render(&SearchRequest { page: page.clone(), system: *system, property: *property })
}
