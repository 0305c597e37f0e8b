//! The lab's stage: the picture with its results and buttons. It turns drags and keys into edits.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_model::consistency::{Assessment, History, Model, OpKind};
use yew::prelude::*;

use super::edit::{self, Edited};
use super::inspector::{OnEdit, add_buttons, inspector};
use super::settings::HistoryConfig;
use super::svg::{self, GRIP, Interaction, OP};
use super::view_model::{Geometry, Scene, Window, last_tick};
use super::{results, strings};
use crate::content::ViewOption;
use crate::lab_kit::controls::Controls;
use crate::lab_kit::editing::drag_surface::{DragSurface, Phase, Pointer, index_in, use_drag_surface};
use crate::lab_kit::frame::PageSlots;
use crate::lab_kit::page_state::Mode;
use crate::lab_kit::page_state::session::Session;
use crate::ui::widgets::placeholder;

/// What the stage is drawn from.
pub struct SheetProps {
    pub session: Session<HistoryConfig>,
    /// The history as it is drawn.
    pub history: Rc<History>,
    /// The history as it is checked.
    pub judged: Rc<History>,
    /// `None` while the verdicts are hidden or unknown.
    pub assessment: Option<Rc<Assessment>>,
    /// The caption if there is no assessment.
    pub status: &'static str,
    /// Whether a question is open, so that nothing may be changed.
    pub is_asking: bool,
    pub is_narrow: bool,
    /// The button that opens a file.
    pub open_button: Html,
}

/// The selection and the window. They lapse when something other than the sheet replaces the history.
#[derive(Clone, Default)]
struct ViewState {
    of: Option<Rc<History>>,
    selected: Option<usize>,
    /// `None` for the initial window.
    window: Option<Window>,
}

/// A press on an operation.
struct Drag {
    /// The history and the operation's index when it was pressed. Every move starts from them.
    history: Rc<History>,
    index: usize,
    /// The end of the bar that is held, if any.
    grip: Option<usize>,
    x: i32,
    was_selected: bool,
    has_moved: bool,
}

/// Everything that an input handler needs, as of the last render.
struct Editor {
    session: Session<HistoryConfig>,
    history: Rc<History>,
    geometry: Geometry,
    selected: Option<usize>,
    can_edit: bool,
    state: UseStateSetter<ViewState>,
    drag: Rc<RefCell<Option<Drag>>>,
    surface: DragSurface,
}

/// Returns the picture, its caption and its controls.
#[hook]
pub fn use_sheet(props: &SheetProps) -> PageSlots<'static> {
    let SheetProps { session, history, is_asking, is_narrow, .. } = props;
    let state = use_state(ViewState::default);
    let drag = use_mut_ref(|| None);
    let surface = use_drag_surface();
    let is_current = state.of.as_ref() == Some(&session.config.history) && !is_asking;
    let ViewState { selected, window, .. } = if is_current { (*state).clone() } else { ViewState::default() };
    let assessment = props.assessment.as_deref();
    let window = window.unwrap_or_else(|| Window::initial(history, assessment, *is_narrow));
    let scene = Scene::new(history, assessment, window, *is_narrow, true);
    let can_edit = edit::is_editable(history) && !is_asking && !session.access.locks("h");
    let geometry = scene.geometry;
    let state = state.setter();
    let editor = Rc::new(Editor {
        session: session.clone(),
        history: history.clone(),
        geometry,
        selected,
        can_edit,
        state,
        drag,
        surface,
    });
    let picture = editor.surface.view(
        svg::render(&scene, &Interaction { selected, blank: None, can_edit }),
        geometry.size,
        editor.callback(Editor::on_pointer),
        editor.callback(Editor::on_key),
    );
    let on_edit: Option<OnEdit> =
        can_edit.then(|| editor.callback(|editor, (history, selected)| editor.apply(history, selected, false)));
    let on_model =
        editor.callback(|editor, model: Model| editor.session.change(false, move |config| config.model = model));
    let overview = if window.from > 0 || window.span < last_tick(history) {
        results::overview(history, assessment, window, &editor.callback(|it, window| it.show(it.selected, window)))
    } else {
        placeholder()
    };
    let picture = html! {
        <div class={classes!("editor-sheet", "history-sheet", is_narrow.then_some("narrow"))} data-setting="h model">
            { picture }
            <div class="history-details">{ overview }</div>
            { results::hierarchy(shown_models(session), assessment, session.config.model, (!is_asking).then_some(on_model)) }
            <p id="history-keys" hidden=true>{ strings::KEYS }</p>
        </div>
    };
    let open_button = (*session.mode() == Mode::Play).then(|| props.open_button.clone());
    let tools = html! {
        <div class="sheet-row sheet-tools whole-row">{ add_buttons(history, selected, on_edit.as_ref()) }{ for open_button }</div>
    };
    let mut controls = Controls::default().with("h", tools);
    controls.figure = (assessment.is_some() && !history.is_long()).then(|| results::witness(history, assessment));
    let inspector = inspector(history, selected, on_edit.as_ref());
    let selection = selected.map(|_| inspector.clone());
    if selected.is_none() {
        controls.working = Some(inspector);
    }
    let caption = results::caption(&props.judged, assessment, session.config.model, props.status);
    PageSlots { picture, caption, controls, selection, ..PageSlots::default() }
}

/// Returns the models whose verdicts are listed. The story introduces them one by one, the strongest first.
fn shown_models(session: &Session<HistoryConfig>) -> &'static [Model] {
    let selected = Model::ALL.iter().position(|model| *model == session.config.model);
    match selected.filter(|_| session.mode().has_view(ViewOption::ModelsSoFar)) {
        Some(last) => &Model::ALL[..=last],
        None => &Model::ALL,
    }
}

impl Editor {
    fn callback<T: 'static>(self: &Rc<Self>, handle: fn(&Editor, T)) -> Callback<T> {
        let editor = self.clone();
        Callback::from(move |input| handle(&editor, input))
    }

    fn show(&self, selected: Option<usize>, window: Option<Window>) {
        self.state.set(ViewState { of: Some(self.session.config.history.clone()), selected, window });
    }

    /// Replaces the history, and keeps the selected operation in view.
    fn apply(&self, history: History, selected: Option<usize>, is_gesture: bool) {
        let mut window = self.geometry.window;
        if let Some(op) = selected.filter(|_| self.drag.borrow().is_none()).map(|op| &history.ops[op]) {
            window = window.including(op.start, op.end);
        }
        if selected.is_none() && self.selected.is_some() {
            // The focus may be on the operation that has been deleted, or on its buttons.
            self.surface.focus(OP, self.selected.unwrap_or_default().saturating_sub(1));
        }
        let history = Rc::new(history);
        self.state.set(ViewState { of: Some(history.clone()), selected, window: Some(window) });
        self.session.change(is_gesture, move |config| config.set_history(history));
    }

    /// Applies an edit from the picture, and keeps the focus on the operation.
    fn edit(&self, (history, index): Edited, is_gesture: bool) {
        self.apply(history, Some(index), is_gesture);
        self.surface.focus(OP, index);
    }

    fn on_pointer(&self, Pointer { phase, at: [x, y], event }: Pointer) {
        match (phase, self.drag.take()) {
            (Phase::Down, _) => {
                let pressed = index_in(&event, OP);
                let grip = index_in(&event, GRIP);
                let history = self.history.clone();
                let was_selected = pressed == self.selected;
                let drag = pressed.map(|index| Drag { history, index, grip, x, was_selected, has_moved: false });
                self.drag.replace(drag.filter(|_| self.can_edit));
                self.show(pressed, Some(self.geometry.window));
                pressed.into_iter().for_each(|index| self.surface.focus(OP, index));
            }
            (Phase::Move, Some(drag)) => {
                let by = self.geometry.ticks(x - drag.x);
                let own = drag.history.ops[drag.index].client;
                let client =
                    if drag.grip.is_some() { own } else { self.geometry.row_at(y).min(drag.history.clients.len() - 1) };
                let shifts = [0, 1].map(|end| if drag.grip.is_none_or(|grip| grip == end) { by } else { 0 });
                let moved = [client, own]
                    .into_iter()
                    .find_map(|client| edit::dragged(&drag.history, drag.index, client, shifts));
                let back = || drag.has_moved.then(|| (History::clone(&drag.history), drag.index));
                let edited = moved.or_else(back).filter(|(it, _)| *it != *self.history);
                let is_gesture = drag.has_moved;
                self.drag.replace(Some(Drag { has_moved: is_gesture || edited.is_some(), ..drag }));
                edited.into_iter().for_each(|edited| self.edit(edited, is_gesture));
            }
            (Phase::Up, Some(Drag { history, index, was_selected: true, has_moved: false, .. })) => {
                let edited = edit::with_next_value(&history, index).filter(|_| history.ops[index].kind == OpKind::Read);
                edited.into_iter().for_each(|edited| self.edit(edited, false));
            }
            _ => {}
        }
    }

    fn on_key(&self, event: KeyboardEvent) {
        let has_modifier = event.alt_key() || event.ctrl_key() || event.meta_key();
        let Some(index) = index_in(&event, OP).filter(|_| !has_modifier) else { return };
        let history = &self.history;
        let shift = |by: i32| {
            edit::shifted(history, index, history.ops[index].client, [if event.shift_key() { 0 } else { by }, by])
        };
        let edited = match event.key().as_str() {
            "Escape" => return self.show(None, Some(self.geometry.window)),
            "Enter" | " " if self.selected != Some(index) || !self.can_edit => None,
            _ if !self.can_edit => return,
            "Enter" | " " => edit::with_next_value(history, index),
            "ArrowLeft" => shift(-1),
            "ArrowRight" => shift(1),
            "ArrowUp" => edit::to_next_client(history, index, -1),
            "ArrowDown" => edit::to_next_client(history, index, 1),
            "Delete" | "Backspace" => {
                self.surface.focus(OP, index.saturating_sub(1));
                return self.apply(edit::removed(history, index), None, false);
            }
            _ => return,
        };
        event.prevent_default();
        match edited {
            Some(edited) => self.edit(edited, false),
            None => self.show(Some(index), Some(self.geometry.window)),
        }
    }
}
