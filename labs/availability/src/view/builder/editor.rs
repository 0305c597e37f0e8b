//! The state of editing a diagram. A press is a plain value, and [`EditorState::press`] alone decides what it means.

use std::rc::Rc;

use faultline_model::reliability::block_diagram::{Block, BlockPath, Edit, Edited};
use faultline_platform::browser;
use yew::prelude::*;

use super::edits::{self, Addition};
use super::handles::part_selector;
use crate::picture::tree::PartRef;
use crate::run::crashes::crash_or_restart;
use crate::run::gain::Standing;
use crate::run::stages::stage_blocks;
use crate::settings::AvailabilityConfig;

#[derive(Debug, Clone, PartialEq)]
pub enum Press {
    /// Points at a "+", or away from it.
    Point(Option<Addition>),
    Add(Addition),
    /// Like `Add`, with a finger. That has had no preview, so it is shown the gain afterwards.
    Tap(Addition),
    /// Opens or closes a component's tools.
    Choose(PartRef),
    Select(Option<BlockPath>),
    Crash(PartRef),
    Remove(PartRef),
    StartRenaming,
    Rename(PartRef, String),
    /// Opens or closes the fields of the selected block.
    ToggleFields,
    Edit(Edit),
    /// Replaces the scene, and selects a block in it.
    Open(Box<AvailabilityConfig>, Option<BlockPath>),
}

#[derive(Debug, Clone, Default, PartialEq)]
pub struct EditorState {
    pub selection: Option<BlockPath>,
    /// The number of the replica that has the tools, if the selected component has several.
    pub replica: Option<usize>,
    pub has_tools: bool,
    pub is_renaming: bool,
    pub shows_fields: bool,
    pointed: Option<Addition>,
    /// What the last press left to say, with the scene that it holds for.
    remark: Option<(Rc<AvailabilityConfig>, Remark)>,
}

#[derive(Debug, Clone, PartialEq)]
pub enum Remark {
    Refused(String),
    /// A finger has added this block to a system that stood as given.
    Tapped(BlockPath, Standing),
}

/// What a press leads to.
#[derive(Debug, Default)]
pub struct Outcome {
    pub state: EditorState,
    pub scene: Option<AvailabilityConfig>,
    /// The block that takes the focus, because the pressed control has gone.
    pub focus: Option<BlockPath>,
}

/// What a "+" would do.
#[derive(Debug, PartialEq)]
pub struct Preview {
    pub addition: Addition,
    pub scene: AvailabilityConfig,
    /// The new block in that scene.
    pub added: BlockPath,
    pub standing: Standing,
}

impl Preview {
    pub fn new(config: &AvailabilityConfig, addition: &Addition) -> Option<Preview> {
        let (scene, added) = scene_after(config, addition.apply(&config.diagram)).ok()?;
        Some(Preview { addition: addition.clone(), standing: Standing::of(&scene)?, scene, added })
    }
}

/// Returns the scene with an edited diagram, and the block that the edit is about.
fn scene_after(
    config: &AvailabilityConfig,
    edited: Result<Edited, String>,
) -> Result<(AvailabilityConfig, BlockPath), String> {
    let Edited { diagram, selection } = edited?;
    let mut scene = AvailabilityConfig { trace: None, ..config.clone() };
    scene.set_diagram(diagram);
    scene.check()?;
    Ok((scene, selection))
}

impl EditorState {
    pub fn press(&self, config: &AvailabilityConfig, press: Press) -> Outcome {
        self.try_press(config, press).unwrap_or_else(|reason| {
            let remark = Some((Rc::new(config.clone()), Remark::Refused(reason)));
            Outcome { state: EditorState { remark, ..self.clone() }, ..Outcome::default() }
        })
    }

    fn try_press(&self, config: &AvailabilityConfig, press: Press) -> Result<Outcome, String> {
        let diagram = &config.diagram;
        let calm = EditorState { is_renaming: false, pointed: None, remark: None, ..self.clone() };
        let only = |state| Outcome { state, ..Outcome::default() };

        Ok(match press {
            Press::Point(pointed) => only(EditorState { pointed, ..self.clone() }),
            Press::Add(addition) => add(config, &addition)?.0,
            Press::Tap(addition) => tap(config, &addition)?,
            Press::Choose(part) if self.has_tools_at(&part) => Outcome::default(),
            Press::Choose(PartRef { path, replica, .. }) => {
                only(EditorState { selection: Some(path), replica, has_tools: true, ..calm })
            }
            Press::Select(None) => Outcome::default(),
            Press::Select(selection) => only(EditorState { selection, has_tools: false, ..calm }),
            Press::Crash(part) => Outcome { state: calm, scene: Some(with_crash(config, &part)), focus: None },
            Press::Remove(part) => {
                let (scene, neighbour) = scene_after(config, edits::apply(diagram, &edits::removal(diagram, &part)))?;
                Outcome { state: EditorState::default(), scene: Some(scene), focus: Some(neighbour) }
            }
            Press::StartRenaming => only(EditorState { is_renaming: true, ..calm }),
            Press::Rename(part, text) => {
                let (scene, _) = scene_after(config, edits::apply(diagram, &edits::renaming(&part.name, &text)?))?;
                Outcome { state: calm, scene: Some(keeping_crashes(scene, config)), focus: Some(part.path) }
            }
            Press::ToggleFields => only(EditorState { shows_fields: !self.shows_fields, ..calm }),
            Press::Edit(edit) => {
                let (scene, edited) = scene_after(config, edits::apply(diagram, &edit))?;
                let selection = self.selection.as_ref().map(|_| edited);
                Outcome { state: EditorState { selection, ..calm }, scene: Some(scene), focus: None }
            }
            Press::Open(scene, selection) => {
                scene.check()?;
                let scene = AvailabilityConfig { trace: None, ..*scene };
                Outcome { state: EditorState { selection, ..calm }, scene: Some(scene), focus: None }
            }
        })
    }

    pub fn has_tools_at(&self, part: &PartRef) -> bool {
        let is_replica = part.replica.is_none_or(|number| number == self.replica.unwrap_or(1));
        self.has_tools && self.selection.as_ref() == Some(&part.path) && is_replica
    }
}

/// Makes an addition, and returns the new block too. The "+" under a stage stays, and so keeps the focus.
fn add(config: &AvailabilityConfig, addition: &Addition) -> Result<(Outcome, BlockPath), String> {
    let (scene, added) = scene_after(config, addition.apply(&config.diagram))?;
    let stages = stage_blocks(&config.diagram);
    let stays = stages.into_iter().any(|(path, _)| *addition == Addition::Beside(path));

    let focus = (!stays).then(|| added.clone());
    Ok((Outcome { state: EditorState::default(), scene: Some(scene), focus }, added))
}

fn tap(config: &AvailabilityConfig, addition: &Addition) -> Result<Outcome, String> {
    let (mut outcome, added) = add(config, addition)?;
    let remark = Standing::of(config).map(|before| Remark::Tapped(added, before));
    outcome.state.remark = outcome.scene.clone().map(Rc::new).zip(remark);
    Ok(outcome)
}

/// Crashes what a box stands for, or restarts it.
pub fn with_crash(config: &AvailabilityConfig, part: &PartRef) -> AvailabilityConfig {
    let mut scene = AvailabilityConfig { trace: None, ..config.clone() };
    let id = part.id();
    match part.replica {
        Some(_) if scene.crashed.contains(&id) => scene.crashed.retain(|other| *other != id),
        Some(_) => scene.crashed.push(id),
        None => crash_or_restart(&mut scene, &part.name),
    }
    scene
}

/// Carries the crashes over to a scene in which a component has another name.
fn keeping_crashes(renamed: AvailabilityConfig, before: &AvailabilityConfig) -> AvailabilityConfig {
    let pairs = before.diagram.instances().into_iter().zip(renamed.diagram.instances());
    let crashed = pairs.filter(|(old, _)| before.crashed.contains(&old.id)).map(|(_, new)| new.id).collect();
    AvailabilityConfig { crashed, ..renamed }
}

/// The editor in one render.
#[derive(Clone, PartialEq)]
pub struct Editor {
    pub config: Rc<AvailabilityConfig>,
    pub state: EditorState,
    pub preview: Rc<Option<Preview>>,
    pub on_press: Callback<Press>,
}

impl Editor {
    /// Returns the selected block with its path. Undo or navigation can have removed it.
    pub fn selected(&self) -> Option<(&BlockPath, &Block)> {
        let path = self.state.selection.as_ref()?;
        Some((path, self.config.diagram.block(path)?))
    }

    /// Returns what the last press left to say, for as long as its scene stays.
    pub fn remark(&self) -> Option<&Remark> {
        self.state.remark.as_ref().filter(|(scene, _)| *scene == self.config).map(|(_, remark)| remark)
    }
}

/// Creates an editor of `config`. Its owner gets each new scene through `on_change`, and keeps the undo history.
#[hook]
pub fn use_editor(config: &AvailabilityConfig, on_change: Callback<AvailabilityConfig>) -> Editor {
    let latest = use_mut_ref(EditorState::default);
    let update = use_force_update();
    let config = use_memo(config.clone(), AvailabilityConfig::clone);

    let state = latest.borrow().clone();
    let preview =
        use_memo((config.clone(), state.pointed.clone()), |(config, pointed)| Preview::new(config, pointed.as_ref()?));

    // Until the new scene has been rendered, a path names a block of the old one.
    let to_focus = use_mut_ref(|| None::<BlockPath>);
    let (pending, is_due) = (to_focus.clone(), to_focus.borrow().is_some());
    use_effect(move || {
        if let Some(path) = pending.borrow_mut().take_if(|_| is_due) {
            browser::focus_after_render(part_selector(&path), browser::focus_into_view);
        }
    });

    let scene = config.clone();
    let on_press = Callback::from(move |press| {
        let Outcome { state, scene, focus } = latest.borrow().press(&scene, press);
        if focus.is_some() {
            to_focus.replace(focus);
        }
        if latest.replace(state) != *latest.borrow() {
            update.force_update();
        }
        if let Some(scene) = scene {
            on_change.emit(scene);
        }
    });
    Editor { config, state, preview, on_press }
}
