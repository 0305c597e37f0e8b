//! Draws the example: keys, threads, the axis with its boundaries, the servers with their loads, and Ana.

use faultline_model::partitioning::placement::example::{
    Axis, ExampleOutcome, HOT_WRITES, KeySet, N_KEYS, N_SERVERS, Record, ServerLoad, TOTAL_WRITES, WRITE_LIMIT,
};
use faultline_platform::format::pluralise;
use faultline_ui::widgets::by_key;
use faultline_viz::avatar::Expression;
use faultline_viz::shapes::{
    self, Handle, SMALL, Tone, arrow, chip, disc, draggable, gliding, lines, picture_size, rounded_rect, straight,
    stroke, text,
};
use yew::prelude::*;

use super::super::parts::{ana, server_outline, side_panel};
use super::strings;
use super::view_model::{AXIS_HEIGHT, ExampleScene, Geometry, HASH_WIDTH, Highlight, KEY_SIZE, StoredChip};
use crate::settings::example::{ExampleConfig, Requests};
use crate::strings::overloaded_bubble;

/// The attribute with a key's index.
pub const KEY: &str = "data-key-index";
/// The attribute of the area in which a press chooses the nearest key.
pub const KEY_ROW: &str = "data-key-row";
/// Width of the panel on the left.
const PANEL_WIDTH: i32 = 104;
/// Mean width of a small letter, for keeping text inside its place.
const LETTER_WIDTH: i32 = 6;

/// The parts that the student can change.
#[derive(Default)]
pub struct Interaction {
    /// The key that takes the keyboard's focus, if keys can be pressed.
    pub current_key: Option<usize>,
    pub can_move_boundaries: bool,
}

/// Renders the example without interaction.
pub fn render_static(config: &ExampleConfig, is_narrow: bool) -> Html {
    render(&ExampleScene::new(config, is_narrow), &Interaction::default())
}

pub(super) fn render(scene: &ExampleScene, interaction: &Interaction) -> Html {
    let description = if scene.is_asking {
        format!("{}. {}", strings::setup(&scene.config).join(". "), strings::ASKING)
    } else {
        strings::report(&scene.config).replace('\n', ". ")
    };
    let is_narrow = scene.geometry.is_narrow;
    let content = html! {
        <>
            { side_panel(PANEL_WIDTH, is_narrow) }
            { for (0..N_SERVERS).map(|index| server(scene, index)) }
            <g>{ by_key(scene.stored_chips().into_iter().map(|chip| stored_chip(scene, chip))) }</g>
            { keys_and_axis(scene, interaction) }
            if !is_narrow {
                { client(scene) }
                { legend(scene) }
            }
        </>
    };
    let has_controls = interaction.current_key.is_some() || interaction.can_move_boundaries;
    shapes::picture(picture_size(is_narrow), description, has_controls, content)
}

/// Renders the upper half of the picture, from the keys down to the axis.
pub fn keys_and_axis(scene: &ExampleScene, interaction: &Interaction) -> Html {
    // The highlighted threads are drawn last, so that they lie on top.
    let [plain_threads, highlighted_threads] = [false, true].map(|are_highlighted| threads(scene, are_highlighted));
    html! {
        <>
            { steps(scene) }
            <g>{ plain_threads }</g>
            <g>{ highlighted_threads }</g>
            <g>{ for (0..N_KEYS).filter(|key| scene.is_hidden(*key)).map(|key| hidden_thread(scene, key)) }</g>
            { for (0..N_SERVERS).map(|index| range(scene, index)) }
            <g>{ for scene.records().map(|record| thread_end(scene, record)) }</g>
            <g>{ for scene.labelled_hashes().into_iter().map(|record| hash_label(scene, record)) }</g>
            { note(scene, interaction) }
            { keys(scene, interaction.current_key) }
            { for (0..N_SERVERS - 1).map(|index| boundary(scene, index, interaction.can_move_boundaries)) }
        </>
    }
}

/// Renders the threads of the keys that are highlighted, or of those that are not.
fn threads(scene: &ExampleScene, are_highlighted: bool) -> Html {
    let records = scene.records().filter(|it| (scene.highlight(it.key) != Highlight::None) == are_highlighted);
    records.map(|record| thread(scene, record)).collect()
}

fn thread_end(scene: &ExampleScene, record: &Record) -> Html {
    let tone = match tone_of(scene, record.key) {
        Tone::Plain => Tone::Solid,
        highlight => highlight,
    };
    disc([scene.record_x(record), scene.geometry.axis_y - 4], 3, tone)
}

fn hash_label(scene: &ExampleScene, record: &Record) -> Html {
    let Geometry { left, width, axis_y, .. } = scene.geometry;
    let x = scene.record_x(record).clamp(HASH_WIDTH / 2 + 1, left + width - 6);
    chip([x, axis_y - 9], [HASH_WIDTH, 17], tone_of(scene, record.key), SMALL, &record.position.to_string())
}

fn tone_of(scene: &ExampleScene, key: usize) -> Tone {
    match scene.highlight(key) {
        Highlight::None => Tone::Plain,
        Highlight::Busy => Tone::Pen,
        Highlight::Queried => Tone::Lit,
    }
}

/// Renders the names of the steps from a key to a range, on the left. A phone has no room for them.
fn steps(scene: &ExampleScene) -> Html {
    let [rule, ranges] = axis_labels(scene.config.ranges.axis());
    let steps = (!scene.geometry.is_narrow).then(|| {
        html! {
            <>
                { text("start", [10, 38], 13, "Keys, in order") }
                { stroke("thin", "M22 48V68".to_owned(), Tone::Plain) }
                { text("start pen", [10, 86], 13, rule) }
                { arrow("thin", straight([22, 96], [22, 122]), Tone::Plain) }
                { text("start", [10, 139], 13, ranges) }
            </>
        }
    });
    html! { <g>{ for steps }</g> }
}

/// Returns the name of the rule that gives a key its position, and that of the ranges.
fn axis_labels(axis: Axis) -> [&'static str; 2] {
    match axis {
        Axis::FirstLetter => ["first letter", "Key ranges"],
        Axis::Minute => ["time", "Key ranges"],
        _ => ["hash(key)", "Hash ranges"],
    }
}

/// Renders the line from a key to its position. That of a busy key is as thick as its writes.
fn thread(scene: &ExampleScene, record: &Record) -> Html {
    let Geometry { fan_y, axis_y, .. } = scene.geometry;
    let [x, y] = scene.geometry.key_at(record.key);
    let end_x = scene.record_x(record);
    let bend = (fan_y + axis_y - 4) / 2;
    let path = format!("M{x} {y}V{fan_y}C{x} {bend} {end_x} {bend} {end_x} {}", axis_y - 4);
    let line = |tone: Tone, tenths: u32| {
        let width = format!("{}.{}", tenths / 10, tenths % 10);
        html! { <path class={classes!("key-thread", tone.class())} d={path.clone()} stroke-width={width} /> }
    };
    match scene.highlight(record.key) {
        Highlight::None => line(Tone::Plain, 12),
        Highlight::Busy => line(Tone::Pen, 10 + record.writes * 5 / 6),
        Highlight::Queried => html! { <g>{ line(Tone::Lit, 60) }{ line(Tone::Glow, 12) }</g> },
    }
}

/// Renders a thread that ends in a question mark.
fn hidden_thread(scene: &ExampleScene, key: usize) -> Html {
    let [x, y] = scene.geometry.key_at(key);
    let end_y = scene.geometry.fan_y + if scene.geometry.is_narrow { 16 } else { 26 };
    html! {
        <g>
            { stroke("dashed", format!("M{x} {y}V{end_y}"), Tone::Ink) }
            { chip([x, end_y], [HASH_WIDTH, 20], tone_of(scene, key), 14, "?") }
        </g>
    }
}

/// Renders a server's part of the axis, with the longest label that fits between the boundaries.
fn range(scene: &ExampleScene, server: usize) -> Html {
    let [from, to] = scene.geometry.range_x(scene.config.ranges, server);
    let y = scene.geometry.axis_y;
    let labels = [strings::range_label(&scene.config, server), strings::range(&scene.config, server)];
    let label = labels.into_iter().find(|label| to - from > label.chars().count() as i32 * LETTER_WIDTH + 16);
    let tone = if scene.load(server).is_some_and(|load| load.is_queried) { Tone::Glow } else { Tone::Ink };
    html! {
        <g>
            { rounded_rect(tone, [from, y], [to - from, AXIS_HEIGHT], 0) }
            { lines("", [(from + to) / 2, y + AXIS_HEIGHT / 2], 13, &label.unwrap_or_default()) }
        </g>
    }
}

fn boundary(scene: &ExampleScene, index: usize, can_move: bool) -> Html {
    let ranges = scene.config.ranges;
    let y = scene.geometry.axis_y;
    let position = ranges.boundaries()[index];
    let x = scene.geometry.edge_x(ranges.axis(), position);
    if !can_move {
        return rounded_rect(Tone::Solid, [x - 2, y - 1], [4, AXIS_HEIGHT + 2], 0);
    }
    let [label, value_text] = boundary_lines(&scene.config, index);
    let room = ranges.room_for(index);
    let range = i32::from(room.start)..=i32::from(room.end) - 1;
    let grip = html! {
        <>
            { rounded_rect(Tone::Pen, [x - 6, y + 1], [12, 30], 5) }
            <path class="boundary-grip" d={format!("M{} {}v12m4 0v-12", x - 2, y + 10)} />
        </>
    };
    draggable(Handle { index, label, range, value: position.into(), value_text, at: [x, y + 16] }, grip)
}

/// Returns a boundary's accessible name and value.
fn boundary_lines(config: &ExampleConfig, index: usize) -> [String; 2] {
    let [left, right] = [index, index + 1].map(strings::server);
    let value = format!(
        "{left} owns {}, and {right} owns {}",
        strings::range_label(config, index),
        strings::range_label(config, index + 1)
    );
    [format!("Boundary between {left} and {right}"), value]
}

/// Renders a rounded label around the origin.
fn pill([width, height]: [i32; 2], tone: Tone, font_size: i32, label: &str) -> Html {
    html! {
        <g class={tone.class()}>
            { rounded_rect(tone, [-width / 2, -height / 2], [width, height], height / 2) }
            { lines("toned", [0, 0], font_size, label) }
        </g>
    }
}

const HOW_TO_TYPE: &str =
    "Keys. Arrows choose a key, Enter makes it hot, and Shift with an arrow queries a range of keys.";

/// Renders the row of keys. If they can be pressed, they are a toolbar with a single tab stop, at `current`.
fn keys(scene: &ExampleScene, current: Option<usize>) -> Html {
    let key = |index: usize| {
        let [x, y] = scene.geometry.key_at(index);
        let label = scene.config.key(index);
        let is_pressed = scene.config.hot() == Some(index) || scene.highlight(index) == Highlight::Queried;
        html! {
            <g class={current.map(|_| "pressable")} role={current.map(|_| "button")} transform={format!("translate({x} {y})")}
                tabindex={current.map(|current| if current == index { "0" } else { "-1" })}
                aria-pressed={current.map(|_| is_pressed.to_string())} data-key-index={current.map(|_| index.to_string())}>
                { pill(KEY_SIZE, tone_of(scene, index), 13, label) }
            </g>
        }
    };
    if current.is_none() {
        return html! { <g>{ for (0..N_KEYS).map(key) }</g> };
    }
    let [x, width, height] = [scene.geometry.left, scene.geometry.width, scene.geometry.fan_y].map(|n| n.to_string());
    html! {
        <g class="key-row draggable" role="toolbar" aria-label={HOW_TO_TYPE} data-key-row="0">
            <rect class="touch-target" {x} y="10" {width} {height} />
            { for (0..N_KEYS).map(key) }
        </g>
    }
}

/// Renders the note above the highlighted keys, or else how to highlight some.
fn note(scene: &ExampleScene, interaction: &Interaction) -> Html {
    let Geometry { left, width, .. } = scene.geometry;
    match note_text(&scene.config) {
        Some(note) => {
            let half = note.chars().count() as i32 * LETTER_WIDTH / 2;
            let class = if scene.config.queried().is_some() { "" } else { "pen" };
            text(class, [scene.note_x().clamp(left + half, left + width - half), 15], SMALL, note)
        }
        None => text(
            "soft",
            [left + width / 2, 15],
            SMALL,
            interaction.current_key.map_or("", |_| "Press a key to make it hot, or drag across keys to query them"),
        ),
    }
}

/// Returns the note above the highlighted keys, if there are any.
fn note_text(config: &ExampleConfig) -> Option<String> {
    let key = config.key(config.hot_key);
    Some(match config.requests {
        Requests::RangeQuery if config.scan[0] == config.scan[1] => "Ana’s lookup".to_owned(),
        Requests::RangeQuery => "Ana’s range query".to_owned(),
        Requests::HotKey if config.n_sub_keys > 1 => format!("{key}#00 to {key}#{:02}", config.n_sub_keys - 1),
        Requests::HotKey => format!("hot key: {HOT_WRITES} writes/s"),
        Requests::Ordinary if config.keys == KeySet::Timestamps => "newest: all the writes".to_owned(),
        Requests::Ordinary => return None,
    })
}

/// Renders a server with the funnel from its range, and its loads below it.
fn server(scene: &ExampleScene, index: usize) -> Html {
    let Geometry { axis_y, servers_y: y, server_size: [width, height], .. } = scene.geometry;
    let x = scene.geometry.server_x(index);
    let [from, to] = scene.geometry.range_x(scene.config.ranges, index);
    let load = scene.load(index);
    let (is_overloaded, is_queried) = load.map_or((false, false), |load| (load.is_overloaded(), load.is_queried));
    let tone = match (is_queried, is_overloaded) {
        (true, _) => Tone::Glow,
        (false, true) => Tone::Bad,
        (false, false) => Tone::Paper,
    };
    let funnel = format!("M{} {}L{} {y}H{}L{} {1}Z", from + 1, axis_y + AXIS_HEIGHT, x + 8, x + width - 8, to - 1);
    let status = load.map_or_else(|| "?".to_owned(), server_status);
    html! {
        <g>
            <path class={classes!("range-funnel", tone.class())} d={funnel} />
            { server_outline([x, y], [width, height], if is_queried { Tone::Glow } else { Tone::Plain }) }
            { text("start", [x + 6, y + 16], 16, strings::server(index)) }
            { text(if is_overloaded { "end red" } else { "end soft" }, [x + width - 6, y + 15], SMALL, status) }
            { loads(scene, index, [x, y + height + 11]) }
        </g>
    }
}

/// Returns what stands beside a server's name.
fn server_status(load: &ServerLoad) -> String {
    if load.is_overloaded() { "hot spot".to_owned() } else { pluralise(load.n_records, "key") }
}

const READS: &str = "reads/s";
const WRITES: &str = "writes/s";

/// Renders a server's writes with their limit, and below them its reads or its part in the range query.
fn loads(scene: &ExampleScene, server: usize, [x, y]: [i32; 2]) -> Html {
    let load = scene.load(server);
    let width = scene.geometry.server_size[0];
    let is_narrow = scene.geometry.is_narrow;
    let bars = RateBars { x, width, is_narrow };
    let [writes_y, reads_y] = if is_narrow { [y + 7, y + 27] } else { [y, y + 18] };

    let writes_tone = if load.is_some_and(|load| load.is_overloaded()) { Tone::Red } else { Tone::Pen };
    let limit = format!("M{} {}v{}", x + bars.length(WRITE_LIMIT), writes_y - 2, bars.thickness() + 4);

    let second_row = if scene.config.queried().is_some() {
        let tone = if load.is_some_and(|load| load.is_queried) { Tone::Glow } else { Tone::Ghost };
        let label = load.map_or_else(|| "?".to_owned(), strings::query_result);
        chip([x + width / 2, y + 24], [width + 2, 16], tone, SMALL, &label)
    } else {
        bars.bar(reads_y, load.map(|load| load.reads), READS, Tone::Grey)
    };

    html! {
        <>
            { bars.bar(writes_y, load.map(|load| load.writes), WRITES, writes_tone) }
            { stroke("", limit, Tone::Ink) }
            { second_row }
        </>
    }
}

/// The bars below a server. A phone has no legend, so there each bar is thin and has its rate and unit above it.
struct RateBars {
    x: i32,
    width: i32,
    is_narrow: bool,
}

impl RateBars {
    fn thickness(&self) -> i32 {
        if self.is_narrow { 5 } else { 10 }
    }

    fn full_length(&self) -> i32 {
        if self.is_narrow { self.width } else { self.width - 24 }
    }

    fn length(&self, rate: u32) -> i32 {
        self.full_length() * rate.min(TOTAL_WRITES) as i32 / TOTAL_WRITES as i32
    }

    /// Renders one bar. Its `rate` is `None` while it is hidden.
    fn bar(&self, y: i32, rate: Option<u32>, unit: &str, tone: Tone) -> Html {
        let x = self.x;
        let number = rate.map_or_else(|| "?".to_owned(), |rate| rate.to_string());
        let class = if tone == Tone::Red { "start red" } else { "start" };
        let label = if self.is_narrow {
            text(class, [x, y - 4], SMALL, format!("{number} {unit}"))
        } else {
            text(class, [x + self.width - 20, y + 9], SMALL, number)
        };

        let strip = |tone, length| rounded_rect(tone, [x, y], [length, self.thickness()], 1);
        let filled = rate.filter(|rate| *rate > 0).map(|rate| strip(tone, self.length(rate)));
        html! { <g>{ strip(Tone::Well, self.full_length()) }{ for filled }{ label }</g> }
    }
}

fn stored_chip(scene: &ExampleScene, StoredChip { key, id, label, at, size }: StoredChip) -> Html {
    gliding(id, at, pill(size, tone_of(scene, key), SMALL, &label))
}

fn client(scene: &ExampleScene) -> Html {
    let ExampleScene { config, outcome, .. } = scene;
    let is_overloaded = outcome.servers[outcome.busiest()].is_overloaded();
    let n_queried = outcome.n_queried();
    let has_range_query = n_queried > 0;
    let has_high_fan_out = n_queried > N_SERVERS / 2 || config.n_sub_keys > 1;
    let expression = if scene.is_asking {
        Expression::Calm
    } else if is_overloaded && !has_range_query {
        Expression::Bad
    } else if is_overloaded || has_high_fan_out {
        Expression::Calm
    } else {
        Expression::Good
    };
    let words = if scene.is_asking { ["?".to_owned(), String::new()] } else { bubble_lines(config, outcome) };
    let is_narrow = false;
    ana([PANEL_WIDTH / 2, 236], is_narrow, PANEL_WIDTH - 16, expression, words)
}

/// Returns the two lines of Ana's speech bubble.
fn bubble_lines(config: &ExampleConfig, outcome: &ExampleOutcome) -> [String; 2] {
    let busiest = outcome.busiest();
    let n_queried = outcome.n_queried();
    if n_queried > 0 {
        [format!("I ask {n_queried} of"), format!("{N_SERVERS} servers")]
    } else if outcome.servers[busiest].is_overloaded() {
        overloaded_bubble(&strings::server(busiest))
    } else if config.n_sub_keys > 1 {
        ["One read is".to_owned(), format!("{} lookups", config.n_sub_keys)]
    } else {
        ["No waiting".to_owned(), String::new()]
    }
}

/// Renders the names of the two rows below the servers.
fn legend(scene: &ExampleScene) -> Html {
    let second = if scene.config.queried().is_some() { "Ana’s query" } else { READS };
    html! {
        <>
            { text("start pen", [9, 292], SMALL, writes_legend()) }
            { text("start soft", [9, 311], SMALL, second) }
        </>
    }
}

fn writes_legend() -> String {
    format!("{WRITES}, max {WRITE_LIMIT}")
}
