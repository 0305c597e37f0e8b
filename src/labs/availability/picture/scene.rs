//! The lab's picture: Ana, the block diagram with its term labels and the working.

use faultline_model::block_diagram::{Block, BlockKind};
use faultline_model::maths::probability::Probability;
use yew::prelude::*;

use super::diagram::block_tree;
use super::draw::{cause_boxes, wires};
use super::view_model::{BlockBox, Metrics, Replicas, ViewModel, view_model};
use crate::lab_kit::page_state::session::Session;
use crate::lab_kit::problem::equation::math;
use crate::labs::availability::run::causes;
use crate::labs::availability::run::causes::causes;
use crate::labs::availability::run::crashes::{is_single_point_of_failure, survives};
use crate::labs::availability::run::working::{Step, dependence, digits, k_of_n, steps};
use crate::labs::availability::settings::AvailabilityConfig;
use crate::labs::availability::strings;
use crate::labs::availability::view::context::EditorContext;
use crate::ui::term::with_terms;
use crate::ui::widgets::dynamic_text;
use crate::viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use crate::viz::cluster::labels::{Term, Tone, term_label};
use crate::viz::shapes::{path, spaced_text};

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

/// A diagram's place in the picture.
pub struct Scene {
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

impl Scene {
    /// Chooses the sizes, and makes room for Ana.
    pub fn new(config: &AvailabilityConfig, is_narrow: bool, unfolds_replicas: bool) -> Scene {
        let replicas = if unfolds_replicas { Replicas::Unfolded } else { Replicas::Stacked };
        let causes = causes(config);
        let lay_out = |metrics| view_model(&config.diagram, metrics, replicas, &causes);
        let (sizes, smallest) = if is_narrow {
            (&[(Metrics::COMPACT, COMPACT_MAX)][..], Metrics::TIGHT)
        } else {
            (&SIZES[..], Metrics::COMPACT)
        };
        let fitted = |&(metrics, width_max): &(Metrics, i32)| {
            Some(lay_out(metrics)).filter(|vm| vm.width <= width_max && vm.height <= 400)
        };
        let vm = sizes.iter().find_map(fitted).unwrap_or_else(|| lay_out(smallest));
        // Ana's width, the usual size of the picture, and the usual space above the wire.
        let (ana, [width_min, height_min], above) =
            if is_narrow { (46, [390, 176], 114) } else { (150, [856, 246], 156) };
        let top = (vm.ends[0].1 - above).min(0);
        let height = height_min.max(vm.height - top);
        let width = width_min.max(vm.width + ana);
        let view = [(vm.width - ana - width) / 2, top, width, height];
        Scene { vm, is_narrow, view }
    }

    /// Renders the picture. `system` is the exact result, or `None` if it is hidden or unknown. While the year
    /// plays, the downtime `so_far` takes the place of the working.
    pub fn view(&self, context: &EditorContext, system: Option<Probability>, so_far: Option<String>) -> Html {
        let config = &context.session.config;
        let [left, top, width, height] = self.view;
        let (steps, dependence) = match &self.vm.causes[..] {
            [] => (steps(config), dependence(config)),
            causes => (causes::steps(config, causes, digits(config)), None),
        };
        let is_dependent = dependence.is_some() || !self.vm.causes.is_empty();
        let inner_steps = steps.iter().filter(|step| dependence.is_none() && step.path.depth() > 0);
        let mut beside = Vec::new();
        let mut listed = Vec::new();
        for step in inner_steps {
            self.place_step(step, config, &mut beside, &mut listed);
        }
        let root = config.diagram.root();
        let is_series = root.kind() == BlockKind::Series;
        let (formula, reason) = match (&dependence, steps.last()) {
            (Some(dependence), Some(step)) => {
                (strings::symbol(config), strings::dependence(dependence, config, system.and(Some(step.value))))
            }
            (None, Some(step)) if is_dependent => {
                (step.formula.as_str(), strings::cause_share(config, &self.vm.causes, system))
            }
            (_, step) => (step.map_or(strings::symbol(config), |step| &step.formula), strings::rule(config, root)),
        };
        let equation = context.highlights.current().and_then(|highlight| highlight.equation.as_ref());
        let (formula, result) = match (so_far, equation) {
            (Some(downtime), _) => (strings::DOWN_SO_FAR.to_owned(), downtime),
            (_, Some(equation)) => (equation.left_side(), equation.result.clone()),
            _ => (format!("{formula} = "), system.map_or_else(|| "?".to_owned(), digits(config))),
        };
        let reason = equation.map_or_else(|| with_terms(&reason), |equation| math(&equation.title));
        // A diagram that would be illegible at the frame's size scrolls instead.
        let is_wide = width > if self.is_narrow { 500 } else { 1_300 };
        let is_tall = is_wide && self.is_narrow || height > if self.is_narrow { 380 } else { 560 };
        let is_up = survives(&config.diagram, &config.crashed) && system.is_none_or(|it| it.up > 0.0);
        let is_up = Some(is_up).filter(|_| !asks_about_crash(&context.session));
        // The wires would show whether a path is left.
        let wired =
            AvailabilityConfig { crashed: is_up.map(|_| config.crashed.clone()).unwrap_or_default(), ..config.clone() };
        let drawn_tenths = if self.is_narrow || is_tall && !is_wide { 9 } else { 7 };
        let drawn_width = (width * drawn_tenths / 10).to_string();
        html! {
            <div class="scene">
                <div class={classes!("picture", is_wide.then_some("wide"), is_tall.then_some("tall"))}>
                    <div>
                        <svg class="diagram" role="group" aria-label={strings::PICTURE_LABEL} width={drawn_width.clone()}
                            viewBox={format!("{left} {top} {width} {height}")}>
                            { wires(&self.vm, &wired) }
                            { cause_boxes(&self.vm) }
                            { self.ana(is_up) }
                            { block_tree(&self.vm, context, system.is_some()) }
                            <g aria-hidden="true">{ for beside }</g>
                            <g>{ for self.labels(config, system.is_some()) }</g>
                        </svg>
                        <svg class="diagram bracket" role="none" width={drawn_width} viewBox={format!("{left} 0 {width} {}", if is_series { 30 } else { 1 })}>
                            { for is_series.then(|| self.bracket()) }
                        </svg>
                    </div>
                </div>
                <section class="calculation" aria-label={strings::WORKING}>
                    <ul>{ for listed }</ul>
                    <p class={classes!("formula", (formula.chars().count() > 30).then_some("long"))}>
                        { math(&formula) }<b>{ dynamic_text(result) }</b>
                    </p>
                    <p class={classes!("reason", is_dependent.then_some("lit"))}>{ reason }</p>
                </section>
            </div>
        }
    }

    /// Writes a group's working above the group if it fits there, and otherwise in the list below the diagram.
    fn place_step(&self, step: &Step, config: &AvailabilityConfig, beside: &mut Vec<Html>, listed: &mut Vec<Html>) {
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
            listed.push(html! { <li>{ math(&format!("{}: {line}", strings::group_name(config, group))) }</li> });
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
        let diagram = &config.diagram;
        let mut labels = Vec::new();
        // Neighbours' labels would overlap, except in the largest size. On a phone, Ana's bubble is above the first.
        let is_tight = self.vm.metrics == Metrics::TIGHT;
        let alternates = self.vm.metrics != Metrics::WIDE;
        let mut is_below = alternates && self.is_narrow;
        for block in &self.vm.blocks {
            let x = block.centre().0;
            let y = block.y + 12;
            match diagram.block(&block.path) {
                Some(Block::Component(name)) => {
                    if shows_outcome && self.has_room_above(block) && is_single_point_of_failure(diagram, name) {
                        let is_stage = block.path.depth() <= 1;
                        let y = if is_below && is_stage { block.y + block.height + 20 } else { block.y - 20 };
                        // Clear of Ana's name.
                        let shift = if is_below && self.is_narrow && !is_tight { 18 } else { 0 };
                        labels.push(self.label(if is_tight { &SPOF } else { &SINGLE_POINT }, (x + shift, y)));
                        is_below = alternates && !is_below;
                    }
                }
                Some(Block::Parallel(_)) => labels.push(self.label(&PARALLEL, (x, y))),
                Some(Block::Series(_)) | None => {}
                Some(group) if group.as_bridge().is_some() => labels.push(self.label(&BRIDGE, (x, y))),
                Some(group) => {
                    let (k, n) = k_of_n(group);
                    let count = spaced_text("count", (x - 46, y + 6), self.vm.metrics.font_size, format!("{k} of {n}"));
                    let (term, offset) = match (k, n) {
                        _ if diagram.as_standby(group).is_some() => (&STANDBY, 50),
                        (1, _) => (&PARALLEL, 40),
                        (2, 3) if config.mission.is_some() => (&TMR, 26),
                        _ => (&K_OF_N, 26),
                    };
                    labels.extend([count, self.label(term, (x + offset, y))]);
                }
            }
        }
        labels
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
        html! { <>{ path("brace", format!("M{inset} 3v12H{}v-12", width - inset)) }{ self.label(&SERIES, (width / 2, 15)) }</> }
    }

    /// Renders Ana, whose request enters at the first terminal. `is_up` is `None` while a question hides it.
    fn ana(&self, is_up: Option<bool>) -> Html {
        let (x, y) = self.vm.ends[0];
        let (expression, words) = match is_up {
            Some(true) => (Expression::Good, "It works"),
            Some(false) => (Expression::Bad, "It’s down"),
            None => (Expression::Calm, "?"),
        };
        let bubble = |at, size, side, font_size| {
            speech_bubble(at, size, side, expression, font_size, [words.into(), AttrValue::default()])
        };
        let (at, scale, name, bubble, outage) = if self.is_narrow {
            let bubble = bubble([x - 14, y - 58], [76, 28], SpeakerSide::Below, 14);
            ([x - 24, y - 2], "0.58", (x - 24, y + 38), bubble, None)
        } else {
            let bubble = bubble([x - 76, y - 86], [136, 50], SpeakerSide::Below, 20);
            ([x - 76, y + 4], "1.15", (x - 76, y + 78), bubble, Some((x - 76, y - 132)))
        };
        html! {
            <g>
                <g class="people-picture" aria-hidden="true">
                    { avatar(0, at, scale, expression) }
                    { spaced_text("", name, if self.is_narrow { 14 } else { 18 }, "Ana".to_owned()) }
                    { bubble }
                </g>
                { for outage.filter(|_| is_up == Some(false)).map(|at| self.label(&OUTAGE, at)) }
            </g>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::TextBundle;

    #[test]
    fn every_label_is_in_the_glossary() {
        let glossary = TextBundle::Glossary.texts().expect("the glossary is embedded");
        for term in [SERIES, PARALLEL, K_OF_N, TMR, STANDBY, BRIDGE, SINGLE_POINT, OUTAGE] {
            assert!(glossary.terms.iter().any(|entry| entry.id == term.id), "{}", term.id);
        }
    }
}
