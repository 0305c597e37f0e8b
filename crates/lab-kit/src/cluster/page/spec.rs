//! The parts that a simulator lab supplies to its page.

use faultline_model::units::tick::Tick;
use yew::Html;

use super::history_strip::{StripProps, history_strip};
use super::stage::{MenuProps, StageView, server_menu};
use crate::cluster::finite::FiniteRun;
use crate::cluster::tabs::props::ClusterTabProps;
use crate::cluster::{ClusterLab, fingerprint};
use crate::controls::Controls;
use crate::layout::LabLayout;
use crate::page_state::session::Session;
use crate::rest::LazyRest;
use crate::why::RenderWhy;

/// What a lab supplies to its page, besides its [`ClusterLab`] implementation.
pub struct ClusterSpec<C: ClusterLab> {
    /// The lab's CSS class.
    pub class: &'static str,
    /// Returns the controls of the lab's first screen.
    pub controls: fn(&Session<C>) -> Controls,
    pub rest: &'static LazyRest<ClusterRest<C>>,
}

/// The functions of a simulator lab that load after its first screen. The lab lists them in a `lazy_rest!` beside its
/// [`ClusterSpec`].
pub struct ClusterRest<C: ClusterLab> {
    /// Returns all the lab's controls, in place of [`ClusterSpec::controls`].
    pub controls: fn(&Session<C>) -> Controls,
    /// The lab's `finite_run`, which runs a finite scenario.
    pub finite: fn(&C, is_narrow: bool) -> FiniteRun,
    /// The menu of faults and requests in a finite scenario.
    pub action_menu: fn(&ClusterTabProps<C>) -> Html,
    pub tabs: fn(&ClusterTabProps<C>) -> Html,
    /// `None` if the lab has no requests to explain.
    pub why: Option<RenderWhy<C>>,
    /// Adds the lab's own board and handles to the stage.
    pub extend_stage: Option<fn(&Session<C>, &LabLayout, &mut StageView)>,
    pub shared: SharedRest<C>,
}

/// The part of a [`ClusterRest`] that is the same in every lab. The lab names it, so that it lands in the lab's chunk.
pub struct SharedRest<C: ClusterLab> {
    /// Computes the fingerprint of a live run.
    pub(super) fingerprint: fn(&C) -> String,
    /// The history chart, which no story step or prediction shows.
    pub(super) history: fn(&StripProps) -> Html,
    /// The menu of a server in a live run.
    pub(super) server_menu: fn(&MenuProps) -> Html,
    /// Describes the read-outs, which come with the rest's controls.
    pub(super) describe_read_outs: fn(&C, Tick) -> Vec<String>,
}

impl<C: ClusterLab> SharedRest<C> {
    pub const NEW: SharedRest<C> =
        SharedRest { fingerprint, history: history_strip, server_menu, describe_read_outs: C::describe_read_outs };
}
