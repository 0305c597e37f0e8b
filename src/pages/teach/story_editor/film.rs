//! The row of all steps, each with its picture, its kind and the start of its text.

use faultline_lab_kit::descriptor::StaticViewProps;
use faultline_platform::query::encode_query;
use faultline_study::own::story_file::StoryStep;
use faultline_study::own::story_step::{kind, problem, scene};
use faultline_ui::icon::{self, icon};
use faultline_ui::lazy::{Fetch, LazyView, use_lazy_when};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::capture::without_fingerprint;
use super::state::{Editor, Place};
use crate::labs;

#[derive(Properties, PartialEq)]
pub struct FilmProps {
    pub editor: Editor,
}

#[component]
pub fn Film(FilmProps { editor }: &FilmProps) -> Html {
    let view = labs::static_view(editor.story.lab.get_ref()).map(ViewRef);
    let steps = editor.story.steps.iter().enumerate();
    let steps = steps.map(|(index, step)| tile(editor, Place::Step(index), step_content(index, step, view)));

    let named = |path, name: &'static str| html! { <>{ icon(path) }<b>{ name }</b></> };
    let new = Place::New { index: editor.story.steps.len(), has_origin: false };
    let last = [
        tile(editor, new, named(icon::PLUS, "New step")),
        tile(editor, Place::Learned, named(icon::TICK, "What you learned")),
    ];

    html! { <ol class="film" aria-label="Steps of your story">{ for steps.chain(last) }</ol> }
}

/// Renders the tile that opens the place `to`.
fn tile(editor: &Editor, to: Place, content: Html) -> Html {
    let place = editor.view.place;
    let is_current = to == place || matches!((to, place), (Place::New { .. }, Place::New { .. }));
    let (key, class) = match to {
        Place::Step(index) => (index.to_string(), ""),
        Place::New { .. } => ("new".to_owned(), "new"),
        Place::Learned => ("end".to_owned(), "end"),
    };
    let onclick = editor.callback(move |editor, _| {
        editor.open(to);
        if matches!(place, Place::New { has_origin: true, .. }) {
            editor.say("The changed picture was not kept. To keep one, add it as a step.".to_owned());
        }
    });

    html! {
        <li {key} {class}>
            <button type="button" aria-current={is_current.then_some("step")} {onclick}>{ content }</button>
        </li>
    }
}

fn step_content(index: usize, step: &StoryStep, view: Option<ViewRef>) -> Html {
    let picture = view.map(|view| html! { <Still {view} scene={without_fingerprint(scene(step))} /> });
    let problem = problem(step);
    let name = format!("{} · {}", index + 1, problem.unwrap_or(kind(step).name()));
    let text = [&step.say, &step.ask, &step.then].map(String::as_str).join(" ");

    html! {
        <>
            { for picture }
            <b class={classes!(problem.is_some().then_some("fault"))}>{ dynamic_text(name) }</b>
            { " " }
            { dynamic_text(text) }
        </>
    }
}

#[derive(Clone, Copy)]
struct ViewRef(&'static LazyView<StaticViewProps>);

/// The editor stays in one lab.
impl PartialEq for ViewRef {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

#[derive(Properties, PartialEq)]
struct StillProps {
    view: ViewRef,
    scene: String,
}

/// A step's picture. As a component, it is simulated again only when its scene changes.
#[component]
fn Still(StillProps { view, scene }: &StillProps) -> Html {
    let view = use_lazy_when(view.0, Fetch::WhenIdle);
    let props = StaticViewProps { query: encode_query(scene), ..StaticViewProps::default() };
    html! { <div class="thumbnail" aria-hidden="true" inert=true>{ view.render(&props) }</div> }
}
