//! A lab's page as a browser would show it for a state's URL, and ways to change that state.

use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::frame::Heading;
use faultline_lab_kit::page_state::{Action, HostOptions, Move, PageState, PressableConfig, scene};
use faultline_lab_kit::settings::setting::{Config, Control};
use faultline_platform::content;
use faultline_platform::navigation::{BaseUrl, Location, NavigationKind, Site};
use faultline_platform::route::Route;
use faultline_strict_html::{Element, ancestors, is_within, parse};
use faultline_ui::ssr::render;
use faultline_ui::undo_step::UndoStep;
use yew::prelude::*;

/// Opens a standalone page.
pub fn open<C: Config>(query: &str) -> PageState<C> {
    PageState::new(query, HostOptions::default())
}

pub fn press<C: Config>(state: &PageState<C>, pressed: Move) -> PageState<C> {
    state.reduce(Action::Move(pressed))
}

/// Sets a setting as its control does.
pub fn set<C: Config>(state: &PageState<C>, key: &str, text: &str) -> PageState<C> {
    let (row, text) = (C::SETTINGS.iter().find(|row| row.key == key).expect(key), text.to_owned());
    let change = Box::new(move |config: &mut C| drop(row.value.read(config, &text)));
    state.reduce(Action::Edit { undo_step: UndoStep::New, change })
}

/// Returns the values that a control offers, or `None` if any value can be typed or drawn.
pub fn offered_values(control: &Control) -> Option<Vec<String>> {
    Some(match control {
        Control::Slider { min, max, unit } => (*min..=*max).map(|number| format!("{number}{unit}")).collect(),
        Control::Stops(stops) => stops.iter().map(u32::to_string).collect(),
        Control::Choice(choices) => choices.iter().map(|(value, _)| (*value).to_owned()).collect(),
        Control::Checkbox { off, on } => vec![(*off).to_owned(), (*on).to_owned()],
        _ => return None,
    })
}

pub struct RenderedPage(Vec<Element>);

impl RenderedPage {
    pub fn new<C: LabSpec>(state: &PageState<C>) -> RenderedPage {
        RenderedPage::at::<C>(&state.to_query())
    }

    pub fn at<C: LabSpec>(query: &str) -> RenderedPage {
        RenderedPage::of_view(C::LAB, C::page, query)
    }

    /// Renders a lab's view with the contexts that the app gives it.
    pub fn of_view(lab: &'static str, view: fn() -> Html, query: &str) -> RenderedPage {
        let site = Site {
            root: BaseUrl::Relative("../../"),
            location: Location { route: Route::lab(lab), query: query.to_owned() },
            navigation_kind: NavigationKind::InPage,
            navigation_id: 0,
            push: Callback::noop(),
            push_in_page: Callback::noop(),
            replace_query: Callback::noop(),
            share: Callback::noop(),
        };
        let lab = content::lab(lab).expect("a lab");
        let heading = Heading {
            title: lab.title.into(),
            subtitle: lab.question,
            main_link: Html::default(),
            links: Html::default(),
        };

        RenderedPage(draw(move || {
            html! {
                <ContextProvider<Site> context={site.clone()}>
                    <div class="page lab">
                        <ContextProvider<Heading> context={heading.clone()}>{ view() }</ContextProvider<Heading>>
                    </div>
                </ContextProvider<Site>>
            }
        }))
    }

    pub fn has_class(&self, class: &str) -> bool {
        self.0.iter().any(|element| element.has_class(class))
    }

    /// Returns whether an element with this class lacks the `hidden` attribute.
    pub fn is_shown(&self, class: &str) -> bool {
        self.0.iter().any(|element| element.has_class(class) && element.get("hidden").is_none())
    }

    /// Returns the value of the first attribute with this name.
    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.0.iter().find_map(|element| element.get(name))
    }

    /// Returns whether a setting can be changed in or beside the picture, without opening a tab.
    pub fn has_control(&self, key: &str) -> bool {
        let is_out_of_sight = |element: &Element| element.has_class("drawer") || element.get("hidden").is_some();
        self.0.iter().enumerate().any(|(index, element)| {
            element.get("data-setting").is_some_and(|keys| keys.split(' ').any(|other| other == key))
                && !ancestors(&self.0, index).any(is_out_of_sight)
        })
    }

    /// Returns whether each control of a setting in the tabs is unfolded. A dropdown of examples does not count.
    pub fn controls_in_tabs(&self, key: &str) -> Vec<bool> {
        let is_control = |index: &usize| {
            let element = &self.0[*index];
            element.get("data-setting") == Some(key)
                && !element.has_class("example-list")
                && ancestors(&self.0, *index).any(|outer| outer.has_class("drawer"))
        };
        let conceals =
            |outer: &Element| outer.get("hidden").is_some() || outer.name == "details" && outer.get("open").is_none();
        (0..self.0.len()).filter(is_control).map(|index| !ancestors(&self.0, index).any(conceals)).collect()
    }

    /// Returns whether the open goal brings a text area or a step editor as one of its controls.
    pub fn offers_script(&self) -> bool {
        let is_script = |element: &Element| element.name == "textarea" || element.has_class("steps-panel");
        let mut scripts = (0..self.0.len()).filter(|index| is_script(&self.0[*index]));
        scripts.any(|index| ancestors(&self.0, index).any(|element| element.has_class("goal-controls")))
    }

    /// Returns the visible words and numbers of the picture and its caption.
    pub fn picture_text(&self) -> String {
        self.visible_text("stage")
    }

    /// Returns the visible words and numbers within the elements of a class.
    pub fn visible_text(&self, class: &str) -> String {
        let is_unseen = |element: &Element| {
            element.get("hidden").is_some() || element.has_class("hidden-name") || element.name == "details"
        };
        let is_seen = |index: &usize| {
            let chain = || std::iter::once(&self.0[*index]).chain(ancestors(&self.0, *index));
            let is_text = ["text", "p", "td", "th", "li", "button"].contains(&self.0[*index].name.as_str());
            is_text && chain().any(|element| element.has_class(class)) && !chain().any(is_unseen)
        };
        let words = (0..self.0.len()).filter(is_seen).flat_map(|index| self.0[index].text.split_whitespace());
        words.collect::<Vec<_>>().join(" ")
    }

    /// Returns what "Describe" says of the picture: its description, or else its own name.
    pub fn description(&self) -> String {
        let is_drawn = |index: &usize| ancestors(&self.0, *index).any(|outer| outer.has_class("canvas"));
        let drawn = || (0..self.0.len()).filter(is_drawn).map(|index| &self.0[index]);
        let mut texts: Vec<&str> =
            drawn().filter(|it| it.get("data-description").is_some()).map(|it| it.text.as_str()).collect();
        if texts.is_empty() {
            texts.extend(drawn().filter(|it| it.name == "svg").filter_map(|it| it.get("aria-label")));
        }
        texts.join(" ").split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Returns the text of the elements of a class, without the parts that screen readers skip.
    pub fn spoken_text(&self, class: &str) -> String {
        let spoken = |outer: usize| {
            let inner =
                (outer..self.0.len()).filter(|inner| is_within(&self.0, *inner, outer)).map(|inner| &self.0[inner]);
            let skipped = inner.filter(|element| element.get("aria-hidden") == Some("true"));
            skipped.fold(self.0[outer].text.clone(), |text, element| text.replacen(&element.text, "", 1))
        };
        let texts: Vec<String> =
            (0..self.0.len()).filter(|index| self.0[*index].has_class(class)).map(spoken).collect();
        texts.join(" ").split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Returns the open goal's checks, each as its condition's name, whether it is met and whether it is shown.
    pub fn checks(&self) -> Vec<(&str, bool, bool)> {
        let checks = self.0.iter().filter_map(|element| {
            let (name, _) = element.get("data-condition")?.split_once(':')?;
            Some((name, element.has_class("met") || element.has_class("kept"), element.get("hidden").is_none()))
        });
        checks.collect()
    }

    /// Returns the open goal's conditions without their measured values.
    pub fn goal_texts(&self) -> Vec<String> {
        self.0.windows(2).filter(|pair| pair[0].has_class("goal-text")).map(|pair| pair[1].text.clone()).collect()
    }

    /// Returns the SVG text within each element that has a class.
    pub fn texts_of_each(&self, class: &str) -> Vec<String> {
        let text = |outer: usize| {
            let inner = (outer..self.0.len())
                .filter(|inner| self.0[*inner].name == "text" && is_within(&self.0, *inner, outer));
            inner.flat_map(|index| self.0[index].text.split_whitespace()).collect::<Vec<_>>().join(" ")
        };
        (0..self.0.len()).filter(|index| self.0[*index].has_class(class)).map(text).collect()
    }

    /// Returns the text of every paragraph, cell and label, and every accessible name.
    pub fn sentences(&self) -> impl Iterator<Item = &str> {
        let is_text = |element: &&Element| ["p", "td", "th", "text", "figcaption"].contains(&element.name.as_str());
        let names = self.0.iter().filter_map(|element| element.get("aria-label"));
        self.0.iter().filter(is_text).map(|element| element.text.as_str()).chain(names)
    }

    /// Returns whether some text is in an element with one of these classes, and neither hidden nor folded away.
    pub fn shows(&self, classes: &[&str], text: &str) -> bool {
        let has_text = |element: &Element| element.text.split_whitespace().collect::<Vec<_>>().join(" ").contains(text);
        let conceals = |element: &Element| {
            element.get("hidden").is_some() || element.name == "details" && element.get("open").is_none()
        };
        let holders: Vec<usize> = (0..self.0.len()).filter(|index| has_text(&self.0[*index])).collect();
        let mut innermost = holders.iter().filter(|outer| holders.iter().all(|it| self.0[*it].parent != Some(**outer)));
        innermost.any(|index| {
            let chain = || std::iter::once(&self.0[*index]).chain(ancestors(&self.0, *index));
            !chain().any(conceals) && chain().any(|element| classes.iter().any(|class| element.has_class(class)))
        })
    }

    /// Returns the text and the accessible names within the first element that has one of these classes.
    pub fn text_of(&self, classes: &[&str]) -> String {
        let outer = self.0.iter().position(|element| classes.iter().any(|class| element.has_class(class)));
        let inner = (0..self.0.len())
            .filter(|inner| outer.is_some_and(|outer| *inner == outer || is_within(&self.0, *inner, outer)));
        let words = |index: usize| [self.0[index].get("aria-label").unwrap_or_default(), &self.0[index].text].join(" ");
        inner.map(words).collect::<Vec<_>>().join(" ").split_whitespace().collect::<Vec<_>>().join(" ")
    }
}

/// Presses a part of the picture, with the playhead where the scene has it.
pub fn press_part<C: PressableConfig>(state: &PageState<C>, part: C::Press) -> PageState<C> {
    let at = scene::playhead(state.scene()).unwrap_or_default();
    state.reduce(Action::Press { at, change: Box::new(move |config, at| config.press(&part, at)) })
}

#[derive(Properties, PartialEq)]
struct FrameProps {
    draw: Callback<(), Html>,
}

#[component]
fn Frame(props: &FrameProps) -> Html {
    props.draw.emit(())
}

/// Renders a view, and parses its markup.
pub fn draw(view: impl Fn() -> Html + 'static) -> Vec<Element> {
    parse(&render::<Frame>(FrameProps { draw: Callback::from(move |()| view()) })).expect("well-formed markup")
}
