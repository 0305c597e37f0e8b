//! The cluster view of replay mode: replicas, clients, links and messages in flight.
//!
//! Nodes and links are drawn on each render. Messages are animated between renders on every frame, in the slots that
//! [`TraceIndex`] assigns. For screen readers the view is one image with a description; everything clickable can also
//! be selected in [`controls`].

pub mod edges;
pub mod layout;
pub mod message_path;
mod messages;
pub(super) mod nodes;

use std::cell::Cell;
use std::rc::Rc;

use faultline_model::ids::{Endpoint, OpId};
use faultline_model::network::Sites;
use faultline_model::tick::Tick;
use web_sys::Element;
use yew::prelude::*;

use super::captions::with_display_names;
use super::fault_menu::{ClusterControls, Selection};
use super::fault_state::ClusterState;
pub use super::message_style::{MessageStyle, Shape, legend};
use super::playback::Playhead;
use super::playback::trace_index::TraceIndex;
use super::replay_cluster::edges::links;
use super::replay_cluster::layout::{Layout, SiteBox, Size};
pub use super::replay_cluster::messages::static_marks;
use super::replay_cluster::messages::{message_at, moving_marks};
use super::replay_cluster::nodes::card;
pub use super::replay_cluster::nodes::{shorten_after, shorten_speech, speech, stale_lines};
use super::strings;
use crate::platform::browser::IS_BROWSER;
use crate::ui::widgets::by_key;

/// Inputs of the cluster view.
pub struct ClusterView<'a> {
    pub index: &'a Rc<TraceIndex>,
    /// Styles of the protocol's message types.
    pub styles: &'static [MessageStyle],
    /// Each replica's stored values, as short lines.
    pub holdings: &'a [Vec<String>],
    pub size: Size,
    /// The operations that violate a property, each with the time at which that became visible.
    pub violating: &'a [(OpId, Tick)],
    /// The replicas' data centres, if there are several.
    pub sites: Option<Sites>,
    /// Accessible name, unique on the page.
    pub label: &'static str,
}

/// Renders the interactive cluster view at the playhead.
pub fn cluster(cluster: &ClusterView, playhead: &Playhead, controls: &ClusterControls) -> Html {
    let layout = layout_of(cluster);
    // When prerendering, messages are part of the SVG. In the browser they are on a separate layer, so that the SVG is
    // not repainted.
    let marks = match IS_BROWSER {
        true => Html::default(),
        false => static_marks(cluster.index, cluster.styles, &layout, playhead.at),
    };
    let svg = drawing(cluster, &layout, playhead.at, controls, marks);
    animated(cluster, &layout, playhead, controls, svg)
}

/// Adds the animated message layer and pointer handling to a drawing: a click selects, and a drag draws a partition.
pub fn animated(
    cluster: &ClusterView,
    layout: &Layout,
    playhead: &Playhead,
    controls: &ClusterControls,
    svg: Html,
) -> Html {
    let stroke = playhead.cached(format!("stroke {}", cluster.label), Stroke::default);
    let onclick = {
        let (controls, stroke, layout) = (controls.clone(), stroke.clone(), layout.clone());
        let (index, playhead) = (cluster.index.clone(), playhead.clone());
        Callback::from(move |event: MouseEvent| {
            // Ignore the click that ends a drag.
            if stroke.is_line.take() {
                return;
            }
            let point = pointer_position(&event, layout.size).filter(|_| controls.partition().is_none());
            let message = point.and_then(|point| message_at(&index, &layout, playhead.now(), point));
            if let Some(selected) = message.map(Selection::Message).or_else(|| clicked_selection(&event)) {
                controls.select(selected);
            }
        })
    };
    let on_drag = partition_drag_handler(&stroke, layout, controls);
    let above = if IS_BROWSER { moving_marks(cluster, layout, playhead, controls) } else { Html::default() };
    html! {
        <div class="cluster" role="group" tabindex="0" aria-label={strings::CLUSTER} onkeydown={playhead.on_key()}
            {onclick} onpointerdown={on_drag.clone()} onpointermove={on_drag.clone()} onpointerup={on_drag}>
            { svg }
            { above }
        </div>
    }
}

/// A partition line that is being drawn.
#[derive(Default)]
struct Stroke {
    from: Cell<Option<(i32, i32)>>,
    /// Whether the pointer has moved far enough to count as a drag.
    is_line: Cell<bool>,
}

/// Minimum length of a drag, in SVG units.
const LINE_MIN: i32 = 20;

/// Handles the drag that draws a partition. Nodes beyond the line go to side B.
fn partition_drag_handler(stroke: &Rc<Stroke>, layout: &Layout, controls: &ClusterControls) -> Callback<PointerEvent> {
    let (stroke, layout, controls) = (stroke.clone(), layout.clone(), controls.clone());
    Callback::from(move |event: PointerEvent| {
        let (Some(draft), Some((x, y))) = (controls.partition(), pointer_position(&event, layout.size)) else { return };
        match (event.type_().as_str(), stroke.from.get()) {
            ("pointerdown", _) => {
                stroke.from.set(Some((x, y)));
                stroke.is_line.set(false);
            }
            ("pointermove", Some((x0, y0))) if (x - x0).abs() + (y - y0).abs() >= LINE_MIN => {
                stroke.is_line.set(true);
                controls.set_partition(Some(draft.split_by_line([(x0, y0), (x, y)], &layout.nodes)));
            }
            ("pointerup", _) => stroke.from.set(None),
            _ => {}
        }
    })
}

/// Converts a pointer position to SVG units.
fn pointer_position(event: &MouseEvent, size: Size) -> Option<(i32, i32)> {
    let target = event.target_dyn_into::<Element>()?;
    let bounds = target.closest(".cluster").ok()??.first_element_child()?.get_bounding_client_rect();
    let (width, height) = (f64::from(size.width), f64::from(size.height));
    let scale = (bounds.width() / width).min(bounds.height() / height);
    let x = (f64::from(event.client_x()) - bounds.left() - bounds.width() / 2.0) / scale + width / 2.0;
    let y = (f64::from(event.client_y()) - bounds.top() - bounds.height() / 2.0) / scale + height / 2.0;
    Some((x as i32, y as i32))
}

/// Renders the cluster view without interaction.
pub fn static_cluster(cluster: &ClusterView, at: Tick) -> Html {
    let layout = layout_of(cluster);
    let marks = static_marks(cluster.index, cluster.styles, &layout, at);
    drawing(cluster, &layout, at, &ClusterControls::default(), marks)
}

/// Returns the selection's position, in percent of the view's width and height.
pub fn selection_position(cluster: &ClusterView, selection: Selection, at: Tick) -> (i32, i32) {
    selection_position_in(&layout_of(cluster), cluster.index, selection, at)
}

/// Like [`selection_position`], for any layout.
pub fn selection_position_in(layout: &Layout, index: &TraceIndex, selection: Selection, at: Tick) -> (i32, i32) {
    let middle = |endpoint| {
        let node = layout.node(endpoint);
        (node.x, node.y)
    };
    let (x, y) = match selection {
        Selection::Replica(replica) => middle(Endpoint::Replica(replica)),
        Selection::Client(client) => middle(Endpoint::Client(client)),
        Selection::Link(from, to) => {
            let ((x0, y0), (x1, y1)) = (middle(from), middle(to));
            (x0.midpoint(x1), y0.midpoint(y1))
        }
        Selection::Message(message) if (message.0 as usize) < index.recording().journeys().len() => {
            let glyph = layout.message_path(index, message).glyph(at, false);
            (glyph.x / 10, glyph.y / 10)
        }
        Selection::Message(_) => (layout.size.width / 2, layout.size.height / 2),
    };
    (x * 100 / layout.size.width, y * 100 / layout.size.height)
}

fn layout_of(cluster: &ClusterView) -> Layout {
    let recording = cluster.index.recording();
    // Omit clients that send no requests, except for Ana and Ben.
    let n_active = recording.operations().iter().map(|operation| operation.client + 1).max().unwrap_or_default();
    let n_clients = n_active.max(cluster.sites.map_or(2, |sites| sites.n)).min(recording.n_clients());
    match cluster.sites {
        Some(sites) => Layout::at_sites(sites, n_clients, cluster.size),
        None => Layout::new(recording.n_replicas(), n_clients, cluster.size),
    }
}

/// Renders the cluster's text description.
pub fn summary(index: &TraceIndex, at: Tick) -> Html {
    let state = ClusterState::from_index(index, at);
    html! { <p class="summary">{ strings::summary(index, &state, at) }</p> }
}

fn drawing(cluster: &ClusterView, layout: &Layout, at: Tick, controls: &ClusterControls, marks: Html) -> Html {
    let Size { width, height } = layout.size;
    let state = ClusterState::from_index(cluster.index, at);
    let summary = with_display_names(&strings::summary(cluster.index, &state, at));
    let stale = stale_lines(cluster.index.recording(), cluster.holdings, at);
    html! {
        <svg class={classes!("cluster-picture", controls.partition().is_some().then_some("cutting"))} role="img"
            aria-label={format!("{}. {summary}", cluster.label)} viewBox={format!("0 0 {width} {height}")}>
            { by_key(layout.sites.iter().enumerate().map(site)) }
            { links(cluster.index, layout, &state, controls) }
            { by_key(layout.nodes.iter().map(|node| card(node, cluster, &stale, &state, at, controls))) }
            { marks }
        </svg>
    }
}

/// Renders a site's box and name.
fn site((at, site_box): (usize, &SiteBox)) -> Html {
    let SiteBox { x, y, width, height } = *site_box;
    html! {
        <g key={at} class="site">
            <rect x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="10" />
            <text x={(x + width / 2).to_string()} y={(y + 16).to_string()}>{ strings::site(at) }</text>
        </g>
    }
}

/// Returns the element that was clicked.
fn clicked_selection(event: &MouseEvent) -> Option<Selection> {
    let hit = event.target_dyn_into::<Element>()?.closest("[data-pick]").ok()??;
    Selection::from_name(&hit.get_attribute("data-pick")?)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ssg::render;
    use crate::viz::test_trace::{ms, small_run};

    const STYLES: &[MessageStyle] = &[MessageStyle { label: "Fetch", shape: Shape::Diamond, is_reply: false }];

    #[derive(Properties, PartialEq)]
    struct PageProps {
        at: Tick,
    }

    #[component]
    fn Page(props: &PageProps) -> Html {
        let index = small_run().index();
        let holdings = vec![vec!["x=7".to_owned()], ["a=1", "b=2", "c=3", "d=4", "e=5"].map(str::to_owned).to_vec()];
        let view = ClusterView {
            index: &index,
            styles: STYLES,
            holdings: &holdings,
            size: Size::WIDE,
            violating: &[],
            sites: None,
            label: "Cluster",
        };
        cluster(&view, &Playhead::paused(std::slice::from_ref(&index), props.at), &ClusterControls::default())
    }

    fn page(at: Tick) -> String {
        let html = render::<Page>(PageProps { at });
        assert!(!html.contains("style="), "{html}");
        html
    }

    #[test]
    fn the_view_has_a_text_alternative() {
        let html = page(ms(8));
        let sentence = "Cluster. At 8 ms: A, B up; C down; some links are cut; some messages are held back; \
                        2 messages in flight: B → A Fetched x=7, C → B Gossip.";
        assert!(html.contains(sentence), "{html}");
    }

    #[test]
    fn faults_are_drawn_and_not_only_coloured() {
        let html = page(ms(8));
        assert!(html.contains("class=\"card down\"") && html.contains(">down</text>"), "{html}");
        assert!(html.contains("d=\"M-66 -40L66 40"), "the card is crossed: {html}");
        assert!(["held", "lost", "crack"].iter().all(|class| html.contains(&format!("class=\"{class}\""))), "{html}");
        let is_marked = |html: &str, class: &str| {
            let end = html.find(&format!("\" class=\"{class}\"")).expect("the marks are one path");
            !html[..end].ends_with("d=\"")
        };
        assert!(is_marked(&html, "cut-mark") && is_marked(&html, "held-mark"), "{html}");
        let healed = page(ms(12));
        assert!(!is_marked(&healed, "cut-mark") && !healed.contains("card down"), "{healed}");
    }

    #[test]
    fn clients_show_their_request_and_then_its_result() {
        assert!(page(ms(8)).contains(">What is x?</text>"));
        assert!(page(ms(12)).contains(">Got 7</text>"));
    }

    #[test]
    fn lines_that_overflow_a_card_are_counted() {
        let html = page(ms(3));
        assert!(html.contains(">a=1</text>") && html.contains(">+ 2 more</text>"), "{html}");
        assert!(html.contains("B, up: a=1, b=2, c=3, d=4, e=5"), "the title lists every value: {html}");
    }
}
