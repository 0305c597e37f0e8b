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

use faultline_model::checks::Property;
use faultline_model::counterexample::length;
use yew::prelude::*;

pub use self::search::search;
pub use self::strings::run_sentences;
use super::panels::{ranked, verdict_lines};
use super::replay::{Scene, System};
use super::scenario::Scripted;
use crate::ui::lazy::{Later, use_wanted};
use crate::ui::widgets::changing;
use crate::viz::verdicts::folded_with;

/// A request to search for a violation of a property.
pub struct Quest<C: Scripted> {
    pub scene: Scene<C>,
    /// Index of the system on the page.
    pub system: usize,
    pub property: Property,
}

/// Renders the search button for a property of the system with the given index.
pub type Breaking<'a> = dyn Fn(usize, Property) -> Html + 'a;

type View<C> = Rc<dyn Fn(&Scene<C>, &Breaking) -> Html>;

/// Renders the verdicts of a page's only system as a collapsible summary, each with a search button. `search` is the
/// lab's lazily loaded search view.
pub fn breakable_promises<C: Scripted>(scene: &Scene<C>, search: &'static Later<Quest<C>>) -> Html {
    let view = |scene: &Scene<C>, breaking: &Breaking| {
        let experiment = &scene.systems[0].experiment;
        let verdicts = ranked(experiment);
        folded_with(&verdict_lines(experiment), &scene.playhead, &|at| breaking(0, verdicts[at].property))
    };
    scene.still("promises", move |scene| breakable(scene, search, view))
}

/// Renders any view that contains search buttons. It runs one search at a time.
pub fn breakable<C: Scripted>(
    scene: &Scene<C>,
    search: &'static Later<Quest<C>>,
    view: impl Fn(&Scene<C>, &Breaking) -> Html + 'static,
) -> Html {
    html! { <Breakable<C> scene={scene.clone()} {search} view={Rc::new(view) as View<C>} /> }
}

#[derive(Properties)]
struct BreakableProps<C: Scripted + 'static> {
    scene: Scene<C>,
    search: &'static Later<Quest<C>>,
    view: View<C>,
}

/// Never equal: the parent re-renders it only when the run changes.
impl<C: Scripted> PartialEq for BreakableProps<C> {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The search that is currently open.
struct Asked {
    system: usize,
    property: Property,
    /// The settings when the search started. Changing them closes the search.
    settings: String,
    /// Whether the user's run already violated the property.
    is_contest: bool,
}

#[component]
fn Breakable<C: Scripted + 'static>(BreakableProps { scene, search, view }: &BreakableProps<C>) -> Html {
    let asked = use_state(|| None::<Asked>);
    let settings = settings(scene.config());
    let breaking = |system: usize, property: Property| {
        let own = own_length(&scene.systems[system], property);
        let is_asked = |it: &&Asked| (it.system, it.property, &it.settings) == (system, property, &settings);
        let known = asked.as_ref().filter(is_asked);
        let is_contest = known.map_or(own.is_some(), |asked| asked.is_contest);
        let (setter, settings, is_open) = (asked.setter(), settings.clone(), known.is_some());
        let onclick = Callback::from(move |_: MouseEvent| {
            let settings = settings.clone();
            setter.set((!is_open).then_some(Asked { system, property, settings, is_contest }));
        });
        let name = if scene.systems.len() > 1 { scene.systems[system].name } else { "" };
        html! {
            <>
                { asking(name, property, own.map(strings::own).unwrap_or_default(), (is_contest, is_open), onclick) }
                if is_open {
                    <Fetched<C> scene={scene.clone()} {search} {system} {property} />
                }
            </>
        }
    };
    view(scene, &breaking)
}

/// Returns the run's length in (steps, late messages) if it violates the property.
fn own_length(system: &System, property: Property) -> Option<(usize, usize)> {
    let experiment = &system.experiment;
    experiment.breaks(property).then(|| length(&*experiment.recording))
}

/// Renders the search button, preceded by the length of the user's own run.
fn asking(
    system: &str,
    property: Property,
    own: String,
    (is_contest, is_open): (bool, bool),
    onclick: Callback<MouseEvent>,
) -> Html {
    let text = if is_contest { strings::SHORTER.to_owned() } else { strings::find(system) };
    let name = strings::named(&text, property, system);
    html! {
        <div class="breaking">
            { changing(own) }{ " " }
            <button type="button" class="find" {onclick} aria-label={name} aria-expanded={is_open.to_string()}>
                { text }
            </button>
        </div>
    }
}

/// Returns everything that a search depends on: the query string without steps and playhead.
fn settings<C: Scripted>(config: &C) -> String {
    let mut config = config.timeless();
    config.script_mut().steps.clear();
    config.to_query()
}

#[derive(Properties)]
struct FetchedProps<C: Scripted + 'static> {
    scene: Scene<C>,
    search: &'static Later<Quest<C>>,
    system: usize,
    property: Property,
}

impl<C: Scripted> PartialEq for FetchedProps<C> {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// Lazy-loads the search chunk and renders it.
#[component]
fn Fetched<C: Scripted + 'static>(FetchedProps { scene, search, system, property }: &FetchedProps<C>) -> Html {
    use_wanted(search).of(&Quest { scene: scene.clone(), system: *system, property: *property })
}

#[cfg(test)]
pub mod testing {
    use std::fmt::Debug;
    use std::path::Path;

    use faultline_model::checks::Property;
    use faultline_model::counterexample::{Question, Scope, Search, length};
    use faultline_model::job;
    use faultline_model::protocol::Protocol;
    use faultline_model::scenario::write_steps;

    use crate::content::plain;
    use crate::lab_kit::sim::Experiment;
    use crate::lab_kit::sim::scenario::Scripted;
    use crate::platform::query::from_readable;

    /// Searches for a violation of each property under the given settings, and returns the violated properties.
    ///
    /// Asserts that replaying each counterexample from its URL violates the property and has the length that the search
    /// reported.
    pub fn broken<C: Scripted, P: Protocol<Replica: Debug>>(
        query: &str,
        question: fn(&C, Property) -> Question<P>,
        experiment: fn(&C) -> Experiment,
    ) -> Vec<Property> {
        let config = C::from_query(&from_readable(query)).0;
        let properties: Vec<Property> = experiment(&config).verdicts().iter().map(|verdict| verdict.property).collect();
        let is_broken = |property: &Property| {
            let Some(found) = job::run(Search::new(question(&config, *property))).found else { return false };
            let mut config = config.timeless();
            let counted = found.length();
            config.script_mut().steps = found.steps;
            let link = config.to_query();
            let experiment = experiment(&C::from_query(&link).0);
            assert!(experiment.breaks(*property), "{property}: {link}");
            assert_eq!(length(&*experiment.recording), counted, "{property}: {link}");
            true
        };
        properties.into_iter().filter(is_broken).collect()
    }

    /// Identifies the cards whose evidence is a shortest counterexample.
    const ASKED: &str = "What is the least that must happen";

    /// Asserts that the evidence of each such card is exactly the run that the search finds. `cards` lists their ids
    /// and properties.
    pub fn least<C: Scripted, P: Protocol<Replica: Debug>>(
        cards: &[(&str, Property)],
        question: fn(&C, Property) -> Question<P>,
    ) {
        let content = faultline_content::load(&Path::new(env!("CARGO_MANIFEST_DIR")).join("content"));
        let words = content.expect("the content is sound").words();
        let of_lab = words.cards().filter_map(|(_, card)| Some((card, card.evidence.as_ref()?)));
        let of_lab = of_lab.filter(|(card, run)| run.lab == C::LAB && plain(&card.prompt).contains(ASKED));
        let mut asked = Vec::new();
        for (card, run) in of_lab {
            let named = cards.iter().find(|(id, _)| *id == card.id);
            let (id, property) = named.unwrap_or_else(|| panic!("`{}` names no promise here", card.id));
            let config = C::from_query(&from_readable(&run.scenario)).0;
            // Like the page, try shorter runs first.
            let found = (2..=3).find_map(|n_steps| {
                let question = question(&config, *property);
                let scope = Scope { n_steps, ..question.scope };
                job::run(Search::new(Question { scope, ..question })).found.map(|found| found.steps)
            });
            assert_eq!(write_steps(&found.unwrap_or_default()), write_steps(&config.script().steps), "{id}");
            asked.push(*id);
        }
        assert_eq!(asked, cards.iter().map(|(id, _)| *id).collect::<Vec<_>>());
    }
}
