//! The lab's picture: Ana, the block diagram with its term labels and the working.

use faultline_lab_kit::page_state::session::Session;
use faultline_lab_kit::problem::equation::math;
use faultline_model::reliability::block_diagram::{Block, BlockKind};
use faultline_model::statistics::probability::Probability;
use faultline_viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use faultline_viz::cluster::labels::{Term, Tone, term_label};
use faultline_viz::shapes::{path, spaced_text};
use yew::prelude::*;

use super::calculation::Calculation;
use super::diagram::block_tree;
use super::draw::{cause_boxes, wires};
use super::view_model::{BlockBox, Metrics, Replicas, ViewModel, view_model};
use crate::run::causes::causes;
use crate::run::crashes::{is_single_point_of_failure, survives};
use crate::run::working::{WorkingStep, digits, k_of_n};
use crate::settings::AvailabilityConfig;
use crate::strings;
use crate::view::context::EditorContext;

const SERIES: Term = Term { text: "in series", id: "series", tone: Tone::Plain };
const PARALLEL: Term = Term { text: "in parallel", id: "parallel", tone: Tone::Plain };
const K_OF_N: Term = Term { text: "k of n", id: "k-of-n", tone: Tone::Plain };
// These letters are wider than the label expects.
const TMR: Term = Term { text: "TMR\u{a0}", id: "tmr", tone: Tone::Plain };
const STANDBY: Term = Term { text: "cold standby\u{a0}", id: "cold-standby", tone: Tone::Plain };
const BRIDGE: Term = Term { text: "bridge network\u{a0}", id: "bridge", tone: Tone::Plain };
const SINGLE_POINT: Term =
    Term { text: "single point of failure", id: "single-point-of-failure", tone: Tone::Highlight };
const SPOF: Term = Term { text: "SPOF\u{a0}", ..SINGLE_POINT };
const OUTAGE: Term = Term { text: "outage", id: "downtime", tone: Tone::Anomaly };

/// The widest diagram that a phone draws in its usual size.
const COMPACT_MAX: i32 = 400;
/// The larger sizes for a wide page, each with the widest diagram that is drawn in it.
const SIZES: [(Metrics, i32); 2] = [(Metrics::WIDE, 700), (Metrics::MEDIUM, 960)];

/// The tallest diagram that is drawn in any but the smallest size.
const HEIGHT_MAX: i32 = 400;

/// What a picture keeps room for around its diagram.
struct Surround {
    ana_width: i32,
    /// The usual width and height of the picture.
    size_min: [i32; 2],
    /// The usual space above the wire.
    above_wire: i32,
}

const NARROW: Surround = Surround { ana_width: 46, size_min: [390, 176], above_wire: 114 };
const WIDE: Surround = Surround { ana_width: 150, size_min: [856, 246], above_wire: 156 };

/// Where Ana is drawn.
struct AnaLayout {
    at: [i32; 2],
    scale: &'static str,
    name_at: (i32, i32),
    name_size: i32,
    bubble_at: [i32; 2],
    bubble_size: [i32; 2],
    speech_size: i32,
    /// The place of the label "outage", if there is room for it.
    outage_at: Option<(i32, i32)>,
}

impl AnaLayout {
    /// Places Ana before the terminal at `(x, y)`.
    fn new((x, y): (i32, i32), is_narrow: bool) -> AnaLayout {
        if is_narrow {
            return AnaLayout {
                at: [x - 24, y - 2],
                scale: "0.58",
                name_at: (x - 24, y + 38),
                name_size: 14,
                bubble_at: [x - 14, y - 58],
                bubble_size: [76, 28],
                speech_size: 14,
                outage_at: None,
            };
        }
        AnaLayout {
            at: [x - 76, y + 4],
            scale: "1.15",
            name_at: (x - 76, y + 78),
            name_size: 18,
            bubble_at: [x - 76, y - 86],
            bubble_size: [136, 50],
            speech_size: 20,
            outage_at: Some((x - 76, y - 132)),
        }
    }
}

/// A diagram's place in the picture.
pub struct DiagramScene {
    pub vm: ViewModel,
    is_narrow: bool,
    /// Left, top, width and height of the view box.
    view: [i32; 4],
}

/// Returns whether an open question may be about what the crashes do. In the lab's own story, that is the premise.
pub fn asks_about_crash(session: &Session<AvailabilityConfig>) -> bool {
    let is_built_in = session.mode().is_story() && session.state.own_story().is_none();
    session.mode().is_asking() && !is_built_in && !session.config.crashed.is_empty()
}

/// Lays out the diagram in the largest size that fits.
fn fitted(config: &AvailabilityConfig, is_narrow: bool, replicas: Replicas) -> ViewModel {
    let causes = causes(config);
    let sizes: &[(Metrics, i32)] = if is_narrow { &[(Metrics::COMPACT, COMPACT_MAX)] } else { &SIZES };
    for &(metrics, width_max) in sizes {
        let vm = view_model(&config.diagram, metrics, replicas, &causes);
        if vm.width <= width_max && vm.height <= HEIGHT_MAX {
            return vm;
        }
    }

    let smallest = if is_narrow { Metrics::TIGHT } else { Metrics::COMPACT };
    view_model(&config.diagram, smallest, replicas, &causes)
}

/// Returns whether Ana's request gets through, or `None` while a question hides that.
fn is_up(session: &Session<AvailabilityConfig>, system: Option<Probability>) -> Option<bool> {
    if asks_about_crash(session) {
        return None;
    }
    let config = &session.config;
    Some(survives(&config.diagram, &config.crashed) && system.is_none_or(|it| it.up > 0.0))
}

impl DiagramScene {
    /// Chooses the sizes, and makes room for Ana.
    pub fn new(config: &AvailabilityConfig, is_narrow: bool, unfolds_replicas: bool) -> DiagramScene {
        let replicas = if unfolds_replicas { Replicas::Unfolded } else { Replicas::Stacked };
        let vm = fitted(config, is_narrow, replicas);

        let Surround { ana_width, size_min: [width_min, height_min], above_wire } =
            if is_narrow { NARROW } else { WIDE };
        let top = (vm.ends[0].1 - above_wire).min(0);
        let height = height_min.max(vm.height - top);
        let width = width_min.max(vm.width + ana_width);
        let view = [(vm.width - ana_width - width) / 2, top, width, height];
        DiagramScene { vm, is_narrow, view }
    }

    /// Renders the picture. `system` is the exact result, or `None` if it is hidden or unknown. While the year
    /// plays, the downtime `so_far` takes the place of the working.
    pub fn view(&self, context: &EditorContext, system: Option<Probability>, so_far: Option<String>) -> Html {
        let config = &context.session.config;
        let calculation = Calculation::new(config, &self.vm.causes);
        let mut beside = Vec::new();
        let mut listed = Vec::new();
        for step in calculation.inner_steps() {
            self.place_step(step, config, &mut beside, &mut listed);
        }

        html! {
            <div class="scene">
                <div class={classes!("picture", self.is_wide().then_some("wide"), self.is_tall().then_some("tall"))}>
                    <div>
                        { self.diagram(context, system, beside) }
                        { self.bracket_strip(config) }
                    </div>
                </div>
                { calculation.view(context, system, so_far, listed) }
            </div>
        }
    }

    /// Returns whether the diagram would be illegible at the frame's width, and so scrolls instead.
    fn is_wide(&self) -> bool {
        let [_, _, width, _] = self.view;
        width > if self.is_narrow { 500 } else { 1_300 }
    }

    /// Returns whether the diagram would be illegible at the frame's height, and so scrolls instead.
    fn is_tall(&self) -> bool {
        let [.., height] = self.view;
        if self.is_narrow { self.is_wide() || height > 380 } else { height > 560 }
    }

    /// Returns the `width` attribute of the diagram and of its bracket.
    fn drawn_width(&self) -> String {
        let [_, _, width, _] = self.view;
        let tenths = if self.is_narrow || self.is_tall() && !self.is_wide() { 9 } else { 7 };
        (width * tenths / 10).to_string()
    }

    /// Renders the diagram with Ana, the labels, and the steps that stand `beside` their groups.
    fn diagram(&self, context: &EditorContext, system: Option<Probability>, beside: Vec<Html>) -> Html {
        let config = &context.session.config;
        let [left, top, width, height] = self.view;
        let is_up = is_up(&context.session, system);

        // The wires would show whether a path is left.
        let mut wired = config.clone();
        if is_up.is_none() {
            wired.crashed.clear();
        }

        html! {
            <svg
                class="diagram"
                role="group"
                aria-label="The system’s components"
                width={self.drawn_width()}
                viewBox={format!("{left} {top} {width} {height}")}
            >
                { wires(&self.vm, &wired) }
                { cause_boxes(&self.vm) }
                { self.ana(is_up) }
                { block_tree(&self.vm, context, system.is_some()) }
                <g aria-hidden="true">{ for beside }</g>
                <g>{ for self.labels(config, system.is_some()) }</g>
            </svg>
        }
    }

    /// Renders the strip under the diagram, which has a bracket if the system is a series.
    fn bracket_strip(&self, config: &AvailabilityConfig) -> Html {
        let [left, _, width, _] = self.view;
        let is_series = config.diagram.root().kind() == BlockKind::Series;
        let height = if is_series { 30 } else { 1 };
        let view_box = format!("{left} 0 {width} {height}");
        html! {
            <svg class="diagram bracket" role="none" width={self.drawn_width()} viewBox={view_box}>
                { for is_series.then(|| self.bracket()) }
            </svg>
        }
    }

    /// Writes a group's working above the group if it fits there, and otherwise in the list below the diagram.
    fn place_step(
        &self,
        step: &WorkingStep,
        config: &AvailabilityConfig,
        beside: &mut Vec<Html>,
        listed: &mut Vec<Html>,
    ) {
        let Metrics { font_size, header, gap, .. } = self.vm.metrics;
        let block = self.vm.blocks.iter().find(|block| block.path == step.path);
        let Some((block, group)) = block.zip(config.diagram.block(&step.path)) else {
            return;
        };
        let decimal = digits(config);
        let line = format!("{} = {}", step.formula, decimal(step.value));

        let room = block.width + if step.path.depth() == 1 { gap / 2 } else { 0 };
        let size = font_size.min(room * 9 / 4 / line.chars().count() as i32);
        let fits = block.kind != BlockKind::Series && size >= font_size * 3 / 4 && !line.contains('^');

        // With a common cause, the value is not that of the group alone.
        if !fits || !self.vm.causes.is_empty() {
            listed.push(html! { <li>{ math(&format!("{}: {line}", group_name(config, group))) }</li> });
        }
        if block.kind != BlockKind::Series && self.vm.causes.is_empty() {
            let (size, line) = if fits { (size, line) } else { (font_size, decimal(step.value)) };
            beside.push(spaced_text("step", (block.centre().0, block.y + header - 12), size, line));
        }
    }

    fn label(&self, term: &Term, (x, y): (i32, i32)) -> Html {
        let [left, _, width, _] = self.view;
        let font_size = if self.is_narrow { 13.0 } else { 15.0 };
        let label = term_label(term, (f64::from(x - left), f64::from(y)), font_size, f64::from(width));
        html! { <g transform={format!("translate({left})")}>{ label }</g> }
    }

    /// Labels each redundant group, and each single point of failure.
    fn labels(&self, config: &AvailabilityConfig, shows_outcome: bool) -> Vec<Html> {
        // Neighbours' labels would overlap, except in the largest size. On a phone, Ana's bubble is above the first.
        let alternates = self.vm.metrics != Metrics::WIDE;
        let mut is_below = alternates && self.is_narrow;

        let mut labels = Vec::new();
        for block in &self.vm.blocks {
            let header = (block.centre().0, block.y + 12);
            match config.diagram.block(&block.path) {
                Some(Block::Component(name)) => {
                    if shows_outcome && self.has_room_above(block) && is_single_point_of_failure(&config.diagram, name)
                    {
                        labels.push(self.weak_point_label(block, is_below));
                        is_below = alternates && !is_below;
                    }
                }
                Some(Block::Parallel(_)) => labels.push(self.label(&PARALLEL, header)),
                Some(Block::Series(_)) | None => {}
                Some(group) if group.as_bridge().is_some() => labels.push(self.label(&BRIDGE, header)),
                Some(group) => labels.extend(self.counted_group_labels(config, group, header)),
            }
        }
        labels
    }

    /// Labels a single point of failure. Only the label of a whole stage can go below.
    fn weak_point_label(&self, block: &BlockBox, is_below: bool) -> Html {
        let is_tight = self.vm.metrics == Metrics::TIGHT;
        let is_stage = block.path.depth() <= 1;
        let y = if is_below && is_stage { block.y + block.height + 20 } else { block.y - 20 };
        // Clear of Ana's name.
        let shift = if is_below && self.is_narrow && !is_tight { 18 } else { 0 };
        self.label(if is_tight { &SPOF } else { &SINGLE_POINT }, (block.centre().0 + shift, y))
    }

    /// Returns a group's "k of n", and the term for its arrangement.
    fn counted_group_labels(&self, config: &AvailabilityConfig, group: &Block, (x, y): (i32, i32)) -> [Html; 2] {
        let (k, n) = k_of_n(group);
        let count = spaced_text("count", (x - 46, y + 6), self.vm.metrics.font_size, format!("{k} of {n}"));

        let term = if config.diagram.as_standby(group).is_some() {
            self.label(&STANDBY, (x + 50, y))
        } else if k == 1 {
            self.label(&PARALLEL, (x + 40, y))
        } else if (k, n) == (2, 3) && config.mission.is_some() {
            self.label(&TMR, (x + 26, y))
        } else {
            self.label(&K_OF_N, (x + 26, y))
        };
        [count, term]
    }

    /// Returns whether a label above a component would cover neither another component nor a group's working.
    fn has_room_above(&self, block: &BlockBox) -> bool {
        self.vm.blocks.iter().all(|other| {
            let is_near = other.x < block.x + block.width && block.x < other.x + other.width;
            match other.kind {
                BlockKind::Component => !is_near || !(0..40).contains(&(block.y - other.y - other.height)),
                BlockKind::KOfN | BlockKind::Replicas => !block.path.0.starts_with(&other.path.0),
                _ => true,
            }
        })
    }

    /// Renders the bracket under the stages of the whole system.
    fn bracket(&self) -> Html {
        let width = self.vm.width;
        let inset = self.vm.metrics.lead * 3 / 4;
        html! {
            <>
                { path("brace", format!("M{inset} 3v12H{}v-12", width - inset)) }
                { self.label(&SERIES, (width / 2, 15)) }
            </>
        }
    }

    /// Renders Ana, whose request enters at the first terminal. `is_up` is `None` while a question hides it.
    fn ana(&self, is_up: Option<bool>) -> Html {
        let (expression, words) = match is_up {
            Some(true) => (Expression::Good, "It works"),
            Some(false) => (Expression::Bad, "It’s down"),
            None => (Expression::Calm, "?"),
        };
        let ana = AnaLayout::new(self.vm.ends[0], self.is_narrow);
        let lines = [words.into(), AttrValue::default()];
        let bubble =
            speech_bubble(ana.bubble_at, ana.bubble_size, SpeakerSide::Below, expression, ana.speech_size, lines);
        let outage_at = if is_up == Some(false) { ana.outage_at } else { None };

        html! {
            <g>
                <g class="people-picture" aria-hidden="true">
                    { avatar(0, ana.at, ana.scale, expression) }
                    { spaced_text("", ana.name_at, ana.name_size, "Ana".to_owned()) }
                    { bubble }
                </g>
                { for outage_at.map(|at| self.label(&OUTAGE, at)) }
            </g>
        }
    }
}

/// Names a group by its components: `web and db, in series`.
fn group_name(config: &AvailabilityConfig, group: &Block) -> String {
    let names = strings::join_names(&group.drawn_components());
    match group {
        Block::Series(members) if members.iter().any(|member| !matches!(member, Block::Component(_))) => {
            format!("The branch with {names}")
        }
        _ => format!("{names}, {}", strings::arrangement(config, group)),
    }
}

#[cfg(test)]
mod tests {
    use faultline_platform::content::TextBundle;

    use super::*;

    #[test]
    fn every_label_is_in_the_glossary() {
        let glossary = TextBundle::Glossary.texts().expect("the glossary is embedded");
        for term in [SERIES, PARALLEL, K_OF_N, TMR, STANDBY, BRIDGE, SINGLE_POINT, OUTAGE] {
            assert!(glossary.terms.iter().any(|entry| entry.id == term.id), "{}", term.id);
        }
    }
}
