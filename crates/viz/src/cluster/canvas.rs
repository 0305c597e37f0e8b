//! The picture of a run: one cluster view per system. Static elements are memoised and re-render only when
//! the state changes; messages re-render on every animation frame.

use std::rc::Rc;

use faultline_model::sim::scenario::Action;
use faultline_model::units::tick::Tick;
use faultline_platform::browser::IS_BROWSER;
use faultline_ui::memo::memo;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::actions::is_partitioned;
use super::draw;
use super::hit_targets::{self, HitTarget, hit_targets};
use super::instant::{Instant, RunKind};
use super::labels::{self, Anchor, Label, render_labels, visible_labels};
use super::layout::{BAND_HEIGHT, ClusterLayout, PictureStyle};
use super::snapshot::ClusterSnapshot;
use super::spotlight::Spotlight;
use super::view_model::{ClusterRun, Participant, Speech};
use super::viewpoint;
use crate::shapes::{Rect, centred_rect, centred_text, coord, translate, view_box};

/// A run and how to draw it.
#[derive(Clone)]
pub struct Canvas {
    pub run: ClusterRun,
    /// One for each panel of the run.
    pub layouts: Vec<Rc<ClusterLayout>>,
    /// The accessible name.
    pub label: &'static str,
    pub overlay: Overlay,
    /// `None` if nothing can be pressed.
    pub input: Option<CanvasInput>,
    /// Whether a question about the run is open.
    pub is_asking: bool,
    pub framing: StepFraming,
    /// The moment that is being explained.
    pub spotlight: Option<Rc<Spotlight>>,
    /// A lab's own controls, above everything else.
    pub handles: Html,
}

/// How a story step presents the picture.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct StepFraming {
    /// Replaces the system's title, unless it is empty.
    pub heading: String,
    /// The server whose part the student plays.
    pub role: Option<u8>,
    /// Whether the picture shows only what that server can know.
    pub is_fogged: bool,
    /// Whether the lab's overlay times the latest read.
    pub is_timed: bool,
}

impl StepFraming {
    /// Returns the server that cannot see the others.
    pub fn viewpoint(&self) -> Option<u8> {
        if self.is_fogged { self.role } else { None }
    }
}

/// Draws a lab's own SVG elements, above the servers and below the messages.
pub type Overlay = fn(&OverlayContext) -> Html;

/// The instant and the system that an [`Overlay`] draws.
pub struct OverlayContext<'a> {
    pub run: &'a ClusterRun,
    /// Index of the system.
    pub index: usize,
    pub layout: &'a Rc<ClusterLayout>,
    pub snapshot: &'a ClusterSnapshot,
    pub framing: &'a StepFraming,
    pub at: Tick,
    /// Whether a question about the run is open.
    pub is_asking: bool,
}

/// What the picture of one system shows at one time. The drawing and the description are both made from it.
pub struct SystemFrame<'a> {
    pub layout: &'a Rc<ClusterLayout>,
    pub snapshot: ClusterSnapshot,
    pub speeches: Vec<Speech>,
}

/// Height of the title above each of several systems in a static view.
const TITLE_HEIGHT: f64 = 28.0;

/// How a picture responds to presses.
#[derive(Clone)]
pub struct CanvasInput {
    /// A simulator lab handles it in `ClusterPageState::press`.
    ///
    /// It must be the same callback for the life of the page, because the hit targets are memoised.
    pub on_press: Callback<Press>,
    /// The action that a story suggests. Its target is highlighted.
    pub suggested: Option<Action>,
}

/// What the user pressed in the picture.
#[derive(Debug, Clone, PartialEq)]
pub enum Press {
    Act(Action),
    /// The menu of further actions for a server or client.
    Menu(Participant),
}

/// What a system's picture is to assistive technology.
#[derive(Clone, Copy)]
enum Role {
    Group,
    Image,
}

impl Canvas {
    /// Creates a picture in which nothing can be pressed, with no question open.
    pub fn new(run: ClusterRun, layouts: Vec<Rc<ClusterLayout>>, label: &'static str, overlay: Overlay) -> Canvas {
        Canvas {
            run,
            layouts,
            label,
            overlay,
            input: None,
            is_asking: false,
            framing: StepFraming::default(),
            spotlight: None,
            handles: Html::default(),
        }
    }

    pub fn instant(&self, at: Tick) -> Instant<'_> {
        Instant::at(&self.run, at, self.is_asking)
    }

    /// Renders the systems at `at`, each under its title.
    pub fn view(&self, at: Tick) -> Html {
        let class = classes!("pictures", format!("n{}", self.layouts.len()), self.is_stacked().then_some("stacked"));
        let systems = (0..self.layouts.len()).map(|index| self.titled_svg(index, at));
        html! { <div {class}>{ for systems }</div> }
    }

    fn titled_svg(&self, index: usize, at: Tick) -> Html {
        // A lane draws its own title.
        let class = self.layouts[index].is_lane.then_some("hidden-name");
        let title = self.title(index);
        let heading = (!title.is_empty()).then(|| html! { <h2 {class}>{ dynamic_text(title.to_owned()) }</h2> });

        html! {
            <div key={index} class="scene">
                <div>{ for heading }</div>
                { self.svg(index, at) }
            </div>
        }
    }

    pub(super) fn title(&self, index: usize) -> &str {
        if self.framing.heading.is_empty() { self.run.model.panels[index].title } else { &self.framing.heading }
    }

    /// Returns whether the systems stand one above the other.
    fn is_stacked(&self) -> bool {
        let fills_phone = |layout: &ClusterLayout| layout.is_narrow && (380.0..400.0).contains(&layout.size.0);
        self.layouts.first().is_some_and(|layout| layout.is_lane || fills_phone(layout))
    }

    /// Renders one system at `at`.
    pub fn svg(&self, index: usize, at: Tick) -> Html {
        let help = if self.input.is_some() { " Arrow keys choose a part, and Enter presses it." } else { "" };
        let title = if self.title(index).is_empty() { self.label } else { self.title(index) };
        self.named_svg(Role::Group, format!("{title}.{help}"), index, at)
    }

    /// Renders one system at `at` as an image, in which nothing can be pressed.
    pub fn image(&self, index: usize, at: Tick, description: String) -> Html {
        self.named_svg(Role::Image, description, index, at)
    }

    fn named_svg(&self, role: Role, name: String, index: usize, at: Tick) -> Html {
        let (role, has_pressable_labels) = match role {
            Role::Group => ("group", true),
            Role::Image => ("img", false),
        };
        let (layers, is_divided) = self.layers(index, at, has_pressable_labels);
        html! {
            <svg class={classes!(self.layouts[index].style.class(), is_divided.then_some("divided"))} {role}
                aria-label={name} viewBox={view_box(self.layouts[index].size)}>
                { layers }{ self.handles.clone() }
            </svg>
        }
    }

    /// Renders all systems at `at` as one image, for lesson figures and previews.
    pub fn static_view(&self, at: Tick, description: String) -> Html {
        // A lane draws its own title.
        let has_titles = self.layouts.len() > 1 && !self.layouts[0].is_lane;
        let title_height = if has_titles { TITLE_HEIGHT } else { 0.0 };
        let has_pressable_labels = false;

        let mut width = 0.0;
        let mut height = 0.0_f64;
        let mut scenes = Vec::new();
        for (index, (layout, panel)) in self.layouts.iter().zip(&self.run.model.panels).enumerate() {
            let (x, y) = if self.is_stacked() { (0.0, height) } else { (width, 0.0) };
            width = x + layout.size.0;
            height = height.max(y + title_height + layout.size.1);

            let title = if has_titles { panel.title } else { "" };
            let (layers, _) = self.layers(index, at, has_pressable_labels);
            scenes.push(html! {
                <g key={index} transform={translate((x, y + title_height))}>
                    <text x={coord(layout.size.0 / 2.0)} y="-6" font-size="19">{ title }</text>
                    { layers }
                </g>
            });
        }
        html! {
            <svg class={self.layouts[0].style.class()} role="img" aria-label={description} viewBox={view_box((width, height))}>
                { for scenes }
            </svg>
        }
    }

    /// Returns what the picture of one system shows at `at`.
    pub(super) fn frame(&self, index: usize, at: Tick) -> SystemFrame<'_> {
        let ClusterRun { model, actions, stale_from, .. } = &self.run;
        let panel = &model.panels[index];
        let layout = panel.layouts.at(at).unwrap_or(&self.layouts[index]);
        let mut snapshot = ClusterSnapshot::at(panel, layout, actions, at, *stale_from);
        let mut speeches = self.instant(at).speeches(panel);
        if let Some(server) = self.framing.viewpoint() {
            viewpoint::restrict(server, layout, &mut snapshot, &mut speeches);
        }
        // Which side works is often the question, and a server in the fog cannot know it.
        if self.is_asking || self.framing.is_fogged {
            snapshot.sides.clear();
        }
        SystemFrame { layout, snapshot, speeches }
    }

    /// Returns the layers of one system, and whether its partition line is in force.
    fn layers(&self, index: usize, at: Tick, has_pressable_labels: bool) -> (Html, bool) {
        let panel = &self.run.model.panels[index];
        let SystemFrame { layout, mut snapshot, speeches } = self.frame(index, at);

        let labels = self.labels(index, at, layout, &snapshot, &speeches);
        clear_notes_under_labels(&mut snapshot, &labels, layout);
        let is_interactive = has_pressable_labels && self.spotlight.is_none();
        let label_layer = memo((layout.clone(), labels, is_interactive), |(layout, labels, is_interactive)| {
            render_labels(labels, layout, *is_interactive)
        });

        // Nothing can be pressed in a prerendered page.
        let input = if IS_BROWSER { self.input.as_ref() } else { None };
        let snapshot = Rc::new(snapshot);
        let partition = layout.partition_links.as_ref();
        let is_divided = partition.is_some_and(|links| is_partitioned(&self.run.actions, at, links));
        let has_client_menus = self.run.kind == RunKind::Finite;
        let hit_layer = input.map(|input| hit_layer(input, layout, &snapshot, is_divided, has_client_menus));

        let own_parts = self.own_parts(index, at, layout, &snapshot);
        let messages = match self.framing.viewpoint() {
            Some(server) => viewpoint::messages(server, panel, layout, at),
            None => draw::messages(panel, layout, at),
        };
        let rings = draw::rings(panel, layout, &speeches, at);
        let drawing_with = |own_parts| drawing(layout, snapshot, rings, own_parts, messages, speeches);
        let spotlight = self.spotlight_on(index);
        let is_spotlight_elsewhere = spotlight.is_none() && self.spotlight.is_some();
        let drawing = match spotlight {
            // A lab's own parts, such as its logs, are evidence, so a spotlight leaves them lit.
            Some(spotlight) => html! { <g>{ spotlight.apply(layout, drawing_with(Html::default())) }{ own_parts }</g> },
            None if is_spotlight_elsewhere => html! { <g class="unlit">{ drawing_with(own_parts) }</g> },
            None => drawing_with(own_parts),
        };

        (html! { <>{ drawing }<g>{ for hit_layer }</g>{ label_layer }</> }, is_divided)
    }

    /// Returns the spotlight, if it is on this system.
    fn spotlight_on(&self, index: usize) -> Option<&Spotlight> {
        self.spotlight.as_deref().filter(|spotlight| spotlight.system == index)
    }

    /// Returns a system's labels. While a moment is being explained, its spotlight chooses them.
    fn labels(
        &self,
        index: usize,
        at: Tick,
        layout: &ClusterLayout,
        snapshot: &ClusterSnapshot,
        speeches: &[Speech],
    ) -> Vec<Label> {
        let own = self.run.model.panels[index].labels.at(at).map_or(&[][..], Vec::as_slice);
        let labels = visible_labels(own, layout, snapshot, speeches);
        if self.spotlight.is_none() {
            return labels;
        }
        self.spotlight_on(index).map(|spotlight| spotlight.labels(&labels)).unwrap_or_default()
    }

    /// Renders a lane's title and the lab's overlay.
    fn own_parts(&self, index: usize, at: Tick, layout: &Rc<ClusterLayout>, snapshot: &ClusterSnapshot) -> Html {
        let title = self.title(index);
        let band = (layout.is_lane && !title.is_empty()).then(|| title_band(title, layout));
        let Canvas { run, framing, is_asking, .. } = self;
        let context = OverlayContext { run, index, layout, snapshot, framing, at, is_asking: *is_asking };

        html! {
            <>
                <g aria-hidden="true">{ for band }</g>
                <g>{ (self.overlay)(&context) }</g>
            </>
        }
    }
}

/// Stacks the clients' rings, the links and servers, a lab's `own` parts, the messages and the clients.
fn drawing(
    layout: &Rc<ClusterLayout>,
    snapshot: Rc<ClusterSnapshot>,
    rings: Html,
    own: Html,
    messages: Html,
    speeches: Vec<Speech>,
) -> Html {
    let topology = memo((layout.clone(), snapshot), |(layout, snapshot)| draw::topology(layout, snapshot));
    let clients = memo((layout.clone(), speeches), |(layout, speeches)| draw::clients(layout, speeches));

    // Screen readers get the description instead of these loose letters and numbers.
    html! {
        <>
            <g aria-hidden="true">{ rings }{ topology }</g>
            { own }
            <g aria-hidden="true">{ messages }{ clients }</g>
        </>
    }
}

/// Renders a lane's title. A phone has room only for the system's name, without the description after the colon.
fn title_band(title: &str, layout: &ClusterLayout) -> Html {
    let title = if layout.is_narrow { title.split(':').next().unwrap_or(title) } else { title };
    let band = Rect::new((layout.size.0 / 2.0, BAND_HEIGHT / 2.0), (layout.size.0, BAND_HEIGHT));
    html! {
        <>
            { centred_rect("title-band", band, 0.0) }
            { centred_text("start", (8.0, band.centre.1), 14.0, title.to_owned()) }
        </>
    }
}

/// Removes a server's notes where its label takes their place.
fn clear_notes_under_labels(snapshot: &mut ClusterSnapshot, labels: &[Label], layout: &ClusterLayout) {
    if !matches!(layout.style, PictureStyle::Column | PictureStyle::Sides) {
        return;
    }
    for (anchor, server) in (0..).map(Anchor::Server).zip(&mut snapshot.servers) {
        if labels.iter().any(|label| label.anchor == anchor) && labels::position(anchor, layout).is_some() {
            server.notes.clear();
        }
    }
}

/// Renders the hit targets over the drawing. They are memoised, so animation does not touch them.
fn hit_layer(
    input: &CanvasInput,
    layout: &Rc<ClusterLayout>,
    snapshot: &Rc<ClusterSnapshot>,
    is_divided: bool,
    has_client_menus: bool,
) -> Html {
    let on_press = input.on_press.clone();
    let snapshot = snapshot.clone();
    // Of the snapshot, the targets depend only on its faults.
    let servers_down = snapshot.servers.iter().map(|server| server.is_down);
    let faults: Vec<bool> = servers_down.chain(snapshot.is_link_down.iter().copied()).collect();
    memo(
        (layout.clone(), input.suggested.clone(), faults, is_divided, has_client_menus),
        move |(layout, suggested, ..)| {
            let targets = hit_targets(layout, &snapshot, is_divided, has_client_menus);
            let is_suggested =
                |hit: &HitTarget| matches!(&hit.press, Press::Act(action) if Some(action) == suggested.as_ref());
            hit_targets::buttons(&targets, layout, targets.iter().position(is_suggested), &on_press)
        },
    )
}
