//! What the picture, the caption and the report of the logical clocks lab show, and where it goes in the picture.

use faultline_model::topics::logical_time::{
    BroadcastRun, Crossings, Diagram, LAST_TICK, Marker, Overtaking, Relation, Timestamp,
};

use super::settings::{ClocksConfig, ClocksView, Stamp};

/// A diagram with the results of its view. They are empty while they are hidden.
pub struct DiagramScene<'a> {
    pub config: &'a ClocksConfig,
    pub diagram: &'a Diagram,
    pub shows_results: bool,
    pub selected: Option<usize>,
    /// The events that a problem is about.
    pub marked: &'a [usize],
    /// Empty in the broadcast view.
    pub stamps: Vec<Timestamp>,
    /// The timestamps to write beside the events.
    pub stamp: Stamp,
    /// Empty outside the cut view, and while the markers' cut is hidden.
    pub cut: Vec<u8>,
    pub crossings: Crossings,
    pub markers: Vec<Marker>,
    /// Why the Chandy–Lamport algorithm cannot run.
    pub overtaking: Option<Overtaking>,
    pub run: Option<BroadcastRun>,
}

impl<'a> DiagramScene<'a> {
    /// Computes what the view shows. Without `shows_results`, it leaves out the timestamps, the deliveries and the cut
    /// that the markers find.
    pub fn new(config: &'a ClocksConfig, shows_results: bool) -> DiagramScene<'a> {
        let diagram = &**config.diagram();
        let view = config.view;

        let mut cut = if view == ClocksView::Cut { config.padded_cut() } else { Vec::new() };
        let mut markers = Vec::new();
        let mut overtaking = None;
        if config.has_markers
            && let Some(&start) = cut.first()
        {
            let initiator = 0;
            match diagram.snapshot(initiator, start) {
                // The cut that the markers find is a result.
                Ok(_) if !shows_results => cut.clear(),
                Ok(snapshot) => {
                    cut = snapshot.cut;
                    markers = snapshot.markers;
                }
                Err(problem) => overtaking = Some(problem),
            }
        }

        let has_stamps = shows_results && view != ClocksView::Broadcast;
        DiagramScene {
            selected: diagram.find(&config.pick),
            marked: &[],
            stamps: if has_stamps { diagram.timestamps() } else { Vec::new() },
            stamp: if has_stamps { config.stamp } else { Stamp::None },
            crossings: if has_stamps && view == ClocksView::Cut {
                diagram.crossings(&cut)
            } else {
                Crossings::default()
            },
            run: (shows_results && view == ClocksView::Broadcast).then(|| diagram.deliver(config.order)),
            config,
            diagram,
            shows_results,
            cut,
            markers,
            overtaking,
        }
    }

    /// Computes the scene with its results, even if the page hides them.
    pub fn with_results(config: &'a ClocksConfig) -> DiagramScene<'a> {
        let shows_results = true;
        DiagramScene::new(config, shows_results)
    }

    /// Returns the event whose past and future are shaded.
    pub fn centre(&self) -> Option<usize> {
        let is_shaded = self.shows_results && self.config.view == ClocksView::Causality;
        if is_shaded { self.selected } else { None }
    }

    /// Returns how an event is related to the centre.
    pub fn relation(&self, event: usize) -> Option<Relation> {
        self.centre().map(|centre| self.stamps[event].relation_to(&self.stamps[centre]))
    }

    /// Returns the events that have this relation to the centre.
    pub fn related(&self, relation: Relation) -> Vec<usize> {
        (0..self.diagram.events().len()).filter(|event| self.relation(*event) == Some(relation)).collect()
    }

    /// Returns whether the wall clocks are shown, and say that a message arrives before it was sent.
    pub fn is_backwards(&self, [send, receive]: [usize; 2]) -> bool {
        self.stamp == Stamp::Wall
            && self.config.view == ClocksView::Causality
            && self.stamps[receive].wall_ms < self.stamps[send].wall_ms
    }

    pub fn message(&self, event: usize) -> &str {
        &self.diagram.events()[event].message
    }

    pub fn process_name(&self, process: usize) -> &'a str {
        self.diagram.process_name(process)
    }
}

/// The layout of the picture, in the units of its view box.
#[derive(Clone, Copy)]
pub struct Geometry {
    pub size: [i32; 2],
    pub is_narrow: bool,
    pub left: i32,
    /// The width of a tick.
    pub unit: i32,
    pub radius: i32,
    top: i32,
    /// The distance between two processes.
    pub pitch: i32,
    n_processes: i32,
}

impl Geometry {
    pub fn new(scene: &DiagramScene, is_narrow: bool) -> Geometry {
        let (size, left, top, radius) = if is_narrow { ([360, 264], 14, 50, 10) } else { ([740, 310], 30, 54, 14) };
        let n_processes = scene.diagram.processes().len() as i32;
        let n_chars = (0..n_processes).map(|it| scene.process_name(it as usize).chars().count()).max().unwrap_or(1);
        // A phone has no room for a margin, so it turns long names on their side.
        let left = match (n_chars, is_narrow) {
            (1, _) => left,
            (_, true) => left + 6,
            (_, false) => 14 + 10 * n_chars as i32,
        };
        // Deliveries need a tick more on the right, and room for their tags at the bottom.
        let (ticks, bottom) = if scene.config.view == ClocksView::Broadcast { (17, top + 26) } else { (16, top + 4) };
        let pitch = (size[1] - top - bottom) / (n_processes - 1);
        Geometry { size, is_narrow, left, unit: (size[0] - left) / ticks, radius, top, pitch, n_processes }
    }

    pub fn x(&self, tick: u8) -> i32 {
        self.left + i32::from(tick) * self.unit
    }

    /// Returns the position halfway to the next tick, where a cut crosses a line.
    pub fn x_after(&self, tick: u8) -> i32 {
        self.x(tick) + self.unit / 2
    }

    pub fn y(&self, process: usize) -> i32 {
        self.top + process as i32 * self.pitch
    }

    /// Returns the nearest process and tick.
    pub fn slot_at(&self, [x, y]: [i32; 2]) -> (usize, u8) {
        let process = ((y - self.top + self.pitch / 2) / self.pitch).clamp(0, self.n_processes - 1);
        (process as usize, self.tick_before(x + self.unit / 2).max(1))
    }

    /// Returns the last tick that is not right of `x`, or 0.
    pub fn tick_before(&self, x: i32) -> u8 {
        ((x - self.left) / self.unit).clamp(0, LAST_TICK.into()) as u8
    }
}
