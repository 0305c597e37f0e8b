//! The native controls that lie over the picture, in reading order: each "+", each count and each component.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_model::reliability::block_diagram::{BlockPath, Edit, Name};
use faultline_ui::callback::filtered;
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::select_options;
use faultline_viz::shapes::{Point, Rect, distance};
use web_sys::wasm_bindgen::JsCast;
use web_sys::{Element, HtmlSelectElement};
use yew::prelude::*;

use super::editor::{Editor, Press};
use super::edits::Addition;
use super::{Drawing, Offer, floating, tools};
use crate::picture::draw::count;
use crate::picture::layout::{Column, Group, Layout};
use crate::picture::tree::{Header, Part};
use crate::run::stages::stage_name;
use crate::strings;

/// After a press, the next preview waits until the pointer has moved this far, so that the result can be read.
const REST_RADIUS: f64 = 12.0;

/// Returns the CSS selector of the first component in a block.
pub fn part_selector(path: &BlockPath) -> String {
    format!(".builder [data-path^='{}']", path_key(path))
}

fn path_key(path: &BlockPath) -> String {
    path.0.iter().fold(".".to_owned(), |key, step| format!("{key}{step}."))
}

pub struct Handles<'a> {
    pub layout: &'a Layout,
    /// The part of the picture that has not been scrolled away.
    pub in_view: &'a dyn Fn() -> Rect,
    pub editor: &'a Editor,
    pub drawing: &'a Drawing,
    pub offer: &'a Offer,
    /// The single points of failure.
    pub weak_points: &'a [Name],
    /// Where the pointer pressed a "+" last, until it moves on.
    pub pressed_at: Rc<RefCell<Option<Point>>>,
}

impl Handles<'_> {
    /// Renders the controls. Their keys outlast an edit, so that the focus does too.
    pub fn view(&self) -> Html {
        let columns = &self.layout.columns;
        let is_editing = *self.offer == Offer::Editing;
        let weak_points = if self.drawing.labels.weak_points { self.weak_points } else { &[] };

        let mut handles = Vec::new();
        handles.extend(is_editing.then(|| self.wire_plus(0)));
        for (nth, column) in columns.iter().enumerate() {
            let is_inside = |path: &BlockPath| path.0.starts_with(&column.path.0);
            let groups = self.layout.groups.iter().filter(|group| is_editing && is_inside(&group.path));
            handles.extend(groups.filter_map(|group| self.count(group)));

            for (index, (part, place)) in
                self.layout.parts.iter().enumerate().filter(|(_, it)| is_inside(&it.0.at.path))
            {
                handles.extend(self.part(index, weak_points));
                let has_tools = is_editing && self.editor.state.has_tools_at(&part.at);
                handles.extend(has_tools.then(|| tools::tools(self, part, *place)));
            }
            handles.extend(self.stage_plus(column));
            handles.extend(is_editing.then(|| self.wire_plus(nth + 1)));
        }

        html! {
            <div class="over-picture" role="group" aria-label={strings::DIAGRAM_LABEL}>
                <>{ for handles }</>
                <>{ for floating::gain_card(self) }</>
            </div>
        }
    }

    /// Returns the style that lays a control over a part of the picture, however that is scaled.
    pub fn style(&self, place: Rect) -> String {
        let (width, height) = self.layout.size;
        let [left, across] = [place.left(), place.size.0].map(|length| 100.0 * length / width);
        let [top, down] = [place.top(), place.size.1].map(|length| 100.0 * length / height);
        format!("left:{left:.2}%;top:{top:.2}%;width:{across:.2}%;height:{down:.2}%")
    }

    /// Returns the name of a block, and a key that only changes with its first component.
    fn name_and_key(&self, path: &BlockPath) -> (String, String) {
        let first = self.layout.parts.iter().position(|(part, _)| part.at.path.0.starts_with(&path.0));
        let name = self.editor.config.diagram.block(path).map(stage_name);
        (name.unwrap_or_default(), self.part_key(first.unwrap_or_default()))
    }

    /// Returns a component's id, numbered if it is drawn in several places.
    fn part_key(&self, index: usize) -> String {
        let at = &self.layout.parts[index].0.at;
        let earlier = self.layout.parts[..index].iter().filter(|(other, _)| other.at.name == at.name);
        format!("{} {}", at.name, earlier.count())
    }

    /// Returns what the "+" on the `nth` wire adds, and its place.
    pub fn wire_spot(&self, nth: usize) -> (Addition, Rect) {
        let Layout { columns, wire_y, metrics, .. } = self.layout;
        let (addition, x) = match nth.checked_sub(1) {
            Some(before) => (Addition::After(columns[before].path.clone()), columns[before].to),
            None => (Addition::Before(columns[0].path.clone()), columns[0].from),
        };
        (addition, Rect::new((x, *wire_y), (metrics.gap.min(44.0), 44.0)))
    }

    /// Returns the place of the "+" under a stage.
    pub fn stage_spot(&self, column: &Column) -> Rect {
        let metrics = &self.layout.metrics;
        let height = metrics.foot - 5.0;
        Rect::new((column.body.centre.0, column.body.bottom() + 5.0 + height / 2.0), (metrics.part.0, height))
    }

    fn wire_plus(&self, nth: usize) -> Html {
        let columns = &self.layout.columns;
        let (addition, place) = self.wire_spot(nth);
        let (name, key) = self.name_and_key(&columns[nth.saturating_sub(1)].path);
        let side = if nth == 0 { "before" } else { "after" };

        // The words must clear the boxes on both sides, and the rails of a group.
        let has_words = columns[0].body.left() - columns[0].from >= 40.0;
        let content = html! { <><i>{ icon(icon::PLUS) }</i><small hidden={!has_words}>{ "in series" }</small></> };
        let look = Look { class: "plus series toolbar", label: format!("Add in series {side} {name}"), content };
        self.adding_button(format!("{side} {key}"), look, Some(place), addition)
    }

    fn stage_plus(&self, column: &Column) -> Option<Html> {
        let (name, key) = self.name_and_key(&column.path);
        let key = format!("beside {key}");
        let place = self.stage_spot(column);

        // A story offers a spare before it has taught the word "parallel".
        let words = if self.drawing.labels.counts { "in parallel" } else { "a spare" };
        let content = html! { <i>{ icon(icon::PLUS) }<span hidden={place.size.0 < 94.0}>{ words }</span></i> };
        let look = Look { class: "plus parallel toolbar", label: format!("Add in parallel with {name}"), content };
        match self.offer {
            Offer::Editing => Some(self.adding_button(key, look, Some(place), Addition::Beside(column.path.clone()))),
            Offer::Spares(spares) => {
                let (_, on_press) = spares.iter().find(|(path, _)| *path == column.path)?;
                Some(html! {
                    <button {key} type="button" class={look.class} data-css={self.style(place)}
                        aria-label={format!("Add another {name}")} onclick={on_press.reform(|_| ())}>{ look.content }</button>
                })
            }
            Offer::Nothing | Offer::Parts { .. } => None,
        }
    }

    /// Renders a button that previews an addition while it is pointed at or focused, and makes it when pressed.
    pub fn adding_button(&self, key: String, look: Look, place: Option<Rect>, addition: Addition) -> Html {
        let on_press = &self.editor.on_press;
        let is_previewed = self.editor.preview.as_ref().as_ref().is_some_and(|preview| preview.addition == addition);
        let position = |event: &MouseEvent| (f64::from(event.client_x()), f64::from(event.client_y()));
        let point = {
            let addition = addition.clone();
            on_press.reform(move |()| Press::Point(Some(addition.clone())))
        };

        let pressed_at = self.pressed_at.clone();
        let onpointermove = filtered(&point, move |event: PointerEvent| {
            let mut pressed_at = pressed_at.borrow_mut();
            pressed_at.take_if(|at| distance(*at, position(&event)) >= REST_RADIUS);
            (pressed_at.is_none() && event.pointer_type() != "touch").then_some(())
        });
        let onfocus = filtered(&point, |event: FocusEvent| {
            event.target_unchecked_into::<Element>().matches(":focus-visible").unwrap_or(false).then_some(())
        });
        let pressed_at = self.pressed_at.clone();
        let onclick = on_press.reform(move |event: MouseEvent| {
            pressed_at.replace(Some(position(&event)));
            let is_touch = event.dyn_ref::<PointerEvent>().is_some_and(|event| event.pointer_type() == "touch");
            if is_touch { Press::Tap(addition.clone()) } else { Press::Add(addition.clone()) }
        });

        html! {
            <button {key} type="button" class={classes!(look.class, is_previewed.then_some("previewed"))}
                data-css={place.map(|place| self.style(place))} aria-label={look.label} {onclick} {onpointermove} {onfocus}
                onpointerleave={on_press.reform(|_| Press::Point(None))} onblur={on_press.reform(|_| Press::Point(None))}>
                { look.content }
            </button>
        }
    }

    /// Renders the drop-down that says how many of a group's members must be up. The picture shows its value.
    fn count(&self, group: &Group) -> Option<Html> {
        let Header::Count { k, n } = group.header else { return None };
        let (name, key) = self.name_and_key(&group.path);
        let (_, place) = count(group, [k, n], &self.layout.metrics);
        let options = (1..=n).map(|k| (k.to_string(), format!("{k} of {n} needed"))).collect();

        let path = group.path.clone();
        let onchange = filtered(&self.editor.on_press, move |event: Event| {
            let k = event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok()?;
            Some(Press::Edit(Edit::SetK { path: path.clone(), k }))
        });
        let depth = self.layout.groups.iter().filter(|outer| group.path.0.starts_with(&outer.path.0)).count();

        Some(html! {
            <span key={format!("count {key} {depth}")} class="need toolbar" data-css={self.style(place)}>
                <select aria-label={format!("How many of {name} must be up")} {onchange}>
                    { select_options(options, &k.to_string()) }
                </select>
                { icon(icon::DOWN) }
            </span>
        })
    }

    fn part(&self, index: usize, weak_points: &[Name]) -> Option<Html> {
        let (part, place) = &self.layout.parts[index];
        let at = part.at.clone();
        let mut label = part_name(part, self.drawing, weak_points);

        let (onclick, is_expanded, is_invited) = match self.offer {
            Offer::Editing => {
                let is_expanded = self.editor.state.has_tools_at(&at).to_string();
                (self.editor.on_press.reform(move |_| Press::Choose(at.clone())), Some(is_expanded), false)
            }
            Offer::Parts { on_press, invitation } => {
                let invitation = invitation.filter(|_| part.n_down == 0);
                label.extend(invitation.map(|invitation| format!(": {invitation}")));
                (on_press.reform(move |_| at.clone()), None, invitation.is_some())
            }
            Offer::Nothing | Offer::Spares(_) => return None,
        };

        let at = part.at.clone();
        let is_editing = is_expanded.is_some();
        let onkeydown = filtered(&self.editor.on_press, move |event: KeyboardEvent| {
            (is_editing && matches!(event.key().as_str(), "Delete" | "Backspace")).then(|| Press::Remove(at.clone()))
        });

        Some(html! {
            <button key={self.part_key(index)} type="button" class={classes!("part", is_invited.then_some("invited"))}
                data-css={self.style(*place)} data-path={path_key(&part.at.path)} title={part.label.clone()}
                aria-label={label} aria-expanded={is_expanded} {onclick} {onkeydown}></button>
        })
    }
}

/// The appearance and the name of a button.
pub struct Look {
    pub class: &'static str,
    pub label: String,
    pub content: Html,
}

/// Returns a component's accessible name. It begins with the visible text, so that voice control can address it.
fn part_name(part: &Part, drawing: &Drawing, weak_points: &[Name]) -> String {
    let mut name = format!("{}, {}", part.label, part.value);
    let spec = strings::entered_spec(&drawing.config, &part.at.name);
    if let Some(spec) =
        spec.filter(|spec| strings::spec_short(spec) == part.value && strings::spec_long(spec) != part.value)
    {
        name += &format!(": {}", strings::spec_long(spec));
    }
    if part.is_shared {
        name += ", shared";
    }
    if weak_points.contains(&part.at.name) {
        name += ", single point of failure";
    }
    name
}
