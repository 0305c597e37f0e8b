//! Where everything is. Regions are columns and zones are rows. Nodes lie on both sides of their region's cable, so
//! that no message crosses a box.

use faultline_model::partitioning::store::{Client, Epoch, NewNode, Node, Part};
use faultline_viz::shapes::{Point, Rect};

/// The measurements of a format. Arrays are indexed by the number of regions, less one.
pub struct Metrics {
    pub width: f64,
    /// The width of the ring's panel on the left.
    pub panel: f64,
    /// The heights of the link between the regions, and of their upper and lower edges.
    pub link: f64,
    pub top: f64,
    pub bottom: f64,
    /// The heights of a region's and a zone's title.
    pub titles: (f64, f64),
    pub padding: f64,
    pub gaps: [f64; 3],
    /// The space around a region's cable.
    aisles: [f64; 3],
    /// The distance of Ana and Ben from the edges.
    pub inset: f64,
    /// The size of small text.
    pub font: f64,
}

const WIDE: Metrics = Metrics {
    width: 686.0,
    panel: 204.0,
    link: 69.0,
    top: 83.0,
    bottom: 278.0,
    titles: (19.0, 15.0),
    padding: 3.0,
    gaps: [0.0, 26.0, 12.0],
    aisles: [70.0, 44.0, 22.0],
    inset: 28.0,
    font: 12.5,
};
const NARROW: Metrics = Metrics {
    width: 390.0,
    panel: 0.0,
    link: 69.0,
    top: 83.0,
    bottom: 260.0,
    titles: (21.0, 15.0),
    padding: 3.0,
    gaps: [0.0, 16.0, 8.0],
    aisles: [40.0, 28.0, 14.0],
    inset: 26.0,
    font: 12.2,
};
/// On a phone, the room for one ring beside its region. Several regions have no rings there.
pub const RING_BESIDE: f64 = 146.0;

const REGION_WIDTH_MAX: f64 = 380.0;
const NODE_HEIGHT_MAX: f64 = 52.0;
/// The height of the bars, in font sizes.
const BARS_HEIGHT: f64 = 2.9;

/// A node's box.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct NodeBox {
    pub id: u8,
    pub region: u8,
    pub rect: Rect,
    /// Where its cable meets it.
    pub port: Point,
}

pub struct StoreLayout {
    pub is_narrow: bool,
    pub metrics: &'static Metrics,
    pub size: Point,
    /// The upper edge of the bars.
    pub bars_top: f64,
    pub regions: Vec<Rect>,
    pub zones: Vec<(Part, Rect)>,
    pub nodes: Vec<NodeBox>,
    /// The places where a node can be added.
    pub slots: Vec<(NewNode, Rect)>,
    /// The regions that can be cut off, each with the x of its link.
    pub cuts: Vec<(u8, f64)>,
}

/// Returns a region's column, from the left. Asia lies between the two regions that have a client.
pub fn column(region: u8, n_regions: u8) -> u8 {
    if n_regions == 3 { [0, 2, 1][usize::from(region)] } else { region }
}

impl StoreLayout {
    pub fn new(is_narrow: bool, epoch: &Epoch, can_join: bool) -> StoreLayout {
        let topology = epoch.cluster.topology();
        let mut layout = StoreLayout::with_empty_regions(is_narrow, topology.n_regions());

        // A free place is kept while another node joins, so that nothing moves.
        let settled = topology.without_joiner();
        for region in 0..topology.n_regions() {
            let has_place = can_join && topology.joiner().is_none_or(|joiner| joiner.region != region);
            let newcomer = if has_place { settled.newcomer(region, epoch.key.position) } else { None };
            let nodes: Vec<&Node> = topology.all_nodes().filter(|node| node.region == region).collect();
            layout.fill_region(region, &nodes, newcomer, topology.n_zones());
        }

        if topology.joiner().is_some() {
            layout.slots.clear();
        }
        layout
    }

    /// Ends the picture where the bars would begin.
    pub fn without_bars(self) -> StoreLayout {
        StoreLayout { size: (self.size.0, self.bars_top), ..self }
    }

    /// Places the regions, the cuts between them and the bars.
    fn with_empty_regions(is_narrow: bool, n_regions: u8) -> StoreLayout {
        let metrics = if is_narrow { &NARROW } else { &WIDE };
        let left = regions_left(is_narrow, n_regions);
        let right = metrics.width - 2.0 * metrics.padding;
        let middle = f64::midpoint(left, right);

        let gap = metrics.gaps[usize::from(n_regions) - 1];
        let n = f64::from(n_regions);
        let width = ((right - left - gap * (n - 1.0)) / n).min(REGION_WIDTH_MAX);
        let step = width + gap;
        let regions = (0..n_regions).map(|region| {
            let x = middle + (f64::from(column(region, n_regions)) - (n - 1.0) / 2.0) * step;
            Rect::new((x, f64::midpoint(metrics.top, metrics.bottom)), (width, metrics.bottom - metrics.top))
        });
        let cuts = (0..n_regions - 1).map(|region| (region, middle + (f64::from(region) - (n - 2.0) / 2.0) * step));

        let bars_top = metrics.bottom + 5.0;
        StoreLayout {
            is_narrow,
            metrics,
            size: (metrics.width, (bars_top + metrics.font * BARS_HEIGHT).round()),
            bars_top,
            regions: regions.collect(),
            zones: Vec::new(),
            nodes: Vec::new(),
            slots: Vec::new(),
            cuts: cuts.collect(),
        }
    }

    /// Places a region's zones, and in them its nodes and the slot for a newcomer.
    fn fill_region(&mut self, region: u8, nodes: &[&Node], newcomer: Option<NewNode>, n_zones: u8) {
        let outer = self.regions[usize::from(region)];
        let aisle = self.metrics.aisles[self.regions.len() - 1];
        let (region_title, zone_title) = self.metrics.titles;
        let padding = self.metrics.padding;
        let zones: Vec<ZoneSeats> = (0..n_zones)
            .map(|zone| ZoneSeats::new(zone, nodes, newcomer.as_ref()))
            .filter(|zone| !zone.seats.is_empty())
            .collect();

        let room_for_rows = outer.size.1 - region_title - zones.len() as f64 * (zone_title + padding);
        let row_height = room_for_rows / zones.iter().map(ZoneSeats::n_rows).sum::<f64>();
        let widest = if self.regions.len() > 1 { 86.0 } else { 112.0 };
        let node_width = ((outer.size.0 - aisle) / 2.0 - 2.0 * padding - 1.0).min(widest);
        let node_height = (row_height - padding - 4.0).min(NODE_HEIGHT_MAX);

        let x = outer.centre.0;
        let mut y = outer.top() + region_title;
        for zone in zones {
            let height = zone_title + zone.n_rows() * row_height;
            let place = Rect::new((x, y + height / 2.0), (outer.size.0 - 2.0 * padding, height));
            self.zones.push((Part::Zone(region, zone.zone), place));

            for (nth, seat) in zone.seats.into_iter().enumerate() {
                // The seats alternate between the left and the right of the aisle.
                let side = if nth % 2 == 0 { -0.5 } else { 0.5 };
                let middle = y + zone_title + ((nth / 2) as f64 + 0.5) * row_height - 2.0;
                let rect = Rect::new((x + side * (aisle + node_width), middle), (node_width, node_height));
                match seat {
                    Some(id) => self.nodes.push(NodeBox { id, region, rect, port: (x + side * aisle, middle) }),
                    None => self.slots.extend(newcomer.clone().map(|new| (new, rect))),
                }
            }
            y += height + padding;
        }
    }

    pub fn node(&self, id: u8) -> Option<&NodeBox> {
        self.nodes.iter().find(|node| node.id == id)
    }

    /// Returns where a client's cable begins.
    pub fn client(&self, client: Client) -> Point {
        let Metrics { width, panel, inset, link, .. } = self.metrics;
        (if client == Client::Writer { panel + inset } else { width - inset }, link - 9.0)
    }

    /// Returns where a region's coordinator is.
    pub fn coordinator(&self, region: u8) -> Point {
        (self.regions[usize::from(region)].centre.0, self.metrics.link)
    }

    /// Returns the cable from a node's coordinator to the node.
    pub fn drop(&self, node: &NodeBox) -> [Point; 3] {
        let top = self.coordinator(node.region);
        [top, (top.0, node.port.1), node.port]
    }

    /// Returns the way from a client to a node.
    pub fn route(&self, client: Client, node: &NodeBox) -> [Point; 5] {
        let start = self.client(client);
        let [top, corner, port] = self.drop(node);
        [start, (start.0, top.1), top, corner, port]
    }
}

/// Returns the left edge of the room for the regions, which leaves room for the ring if there is one.
fn regions_left(is_narrow: bool, n_regions: u8) -> f64 {
    if !is_narrow {
        return WIDE.panel + 7.0;
    }
    if n_regions == 1 { RING_BESIDE } else { 5.0 }
}

/// The boxes in a zone, two to a row.
struct ZoneSeats {
    zone: u8,
    /// The nodes' ids, and `None` for the free slot.
    seats: Vec<Option<u8>>,
}

impl ZoneSeats {
    fn new(zone: u8, nodes: &[&Node], newcomer: Option<&NewNode>) -> ZoneSeats {
        let taken = nodes.iter().filter(|node| node.zone == zone).map(|node| Some(node.id));
        let has_free_slot = newcomer.is_some_and(|new| new.zone == zone);
        ZoneSeats { zone, seats: taken.chain(has_free_slot.then_some(None)).collect() }
    }

    fn n_rows(&self) -> f64 {
        self.seats.len().div_ceil(2) as f64
    }
}
