//! SVG of log replication. Each line has the leader's row, the entry on the log's tape, and the follower's row.

use std::ops::Range;

use faultline_model::topics::replication_log::Column;
use faultline_ui::widgets::by_key;
use faultline_viz::avatar::{Expression, SpeakerSide, avatar, speech_bubble};
use faultline_viz::shapes::{
    self, SMALL, Tone, arrow, chip, disc, picture_size, pressable, rect, rounded_rect, server_box_with_overshoot,
    straight, stroke, text,
};
use yew::prelude::*;

use super::scripts::Write;
use super::text_fit::{self, FittedText, fit};
use super::view_model::{Effect, Line, LogPicture, Mark, N_SLOTS, Note, RowState, Server};

const TAPE_WIDTH: i32 = 244;
pub const ENTRY_SIZE: [i32; 2] = [TAPE_WIDTH - 26, 38];
/// The heights of a row and of its note in the narrow layout.
const NARROW_ROW: i32 = 20;
const NARROW_NOTE: i32 = 13;
/// The heights of the tape's heading and of a slot on it in the narrow layout.
const NARROW_HEADING: i32 = 25;
const NARROW_SLOT: i32 = 40;

/// The empty entries, each with its name, and what pressing one does.
pub struct Offers {
    pub writes: Vec<(Write, String)>,
    pub on_press: Callback<Write>,
}

/// Positions in one of the two layouts, in SVG units.
struct Geometry {
    is_narrow: bool,
    size: [i32; 2],
    /// The left edges of the leader and the follower.
    servers: [i32; 2],
    server_top: i32,
    server_size: [i32; 2],
    /// The tape's top left corner.
    tape: [i32; 2],
    /// The middle of each line's rows.
    rows: Vec<i32>,
    /// The slots for which the tape has room.
    slots: Range<usize>,
}

/// Renders the picture. With `offers`, its empty entries can be pressed.
pub fn render(picture: &LogPicture, is_narrow: bool, offers: Option<&Offers>) -> Html {
    let n_offers = offers.map_or(0, |offers| offers.writes.len());
    let geometry = if is_narrow { Geometry::narrow(&picture.lines, n_offers) } else { Geometry::wide() };
    let n_lines = picture.lines.len();
    let line = |(slot, line): (usize, &Line)| geometry.line(slot, line, slot + 1 == n_lines);
    let content = html! {
        <>
            { geometry.tape(picture) }
            { for (0..2).map(|side| geometry.server(side, &picture.servers[side])) }
            { by_key(picture.lines.iter().enumerate().map(line)) }
            { offers.map(|offers| geometry.offers(n_lines, offers)).unwrap_or_default() }
            if !is_narrow {
                { ana(picture.request.as_ref()) }
                { ben(picture) }
            }
        </>
    };
    let has_controls = offers.is_some_and(|offers| !offers.writes.is_empty());
    shapes::picture(
        geometry.size,
        picture.description(),
        has_controls,
        html! { <g class="log-picture">{ content }</g> },
    )
}

impl Geometry {
    fn wide() -> Geometry {
        Geometry {
            is_narrow: false,
            size: picture_size(false),
            servers: [6, 502],
            server_top: 66,
            server_size: [180, 246],
            tape: [208, 66],
            rows: (0..N_SLOTS as i32).map(|slot| 148 + slot * 46).collect(),
            slots: 0..N_SLOTS,
        }
    }

    /// Puts the servers above the tape. As their tables grow, the tape drops its oldest entries, but never the latest.
    fn narrow(lines: &[Line], n_offers: usize) -> Geometry {
        const TOP: i32 = 3;
        let mut rows = Vec::new();
        let mut bottom = TOP + 55;
        for line in lines {
            rows.push(bottom + NARROW_ROW / 2 + 1);
            let has_note = line.effects.iter().filter_map(Effect::note).any(|note| note.is_essential);
            bottom += NARROW_ROW + if has_note { NARROW_NOTE } else { 0 };
        }
        let size = picture_size(true);
        let tape_top = bottom + 9;
        let n_fitting = ((size[1] - tape_top - NARROW_HEADING) / NARROW_SLOT) as usize;
        let n_used = N_SLOTS.min(lines.len() + n_offers);
        let first = n_used.saturating_sub(n_fitting).min(lines.len().saturating_sub(1));
        Geometry {
            is_narrow: true,
            size,
            servers: [3, 183],
            server_top: TOP,
            server_size: [172, bottom + 4 - TOP],
            tape: [57, tape_top],
            rows,
            slots: first..N_SLOTS.min(first + n_fitting),
        }
    }

    /// Returns the centre of an entry.
    fn slot(&self, slot: usize) -> [i32; 2] {
        let nth = slot as i32 - self.slots.start as i32;
        let y = if self.is_narrow {
            self.tape[1] + NARROW_HEADING + nth * NARROW_SLOT + NARROW_SLOT / 2
        } else {
            self.rows[slot]
        };
        [self.tape[0] + TAPE_WIDTH / 2, y]
    }

    /// Returns the middles of a server's columns.
    fn columns(&self, side: usize) -> [i32; 4] {
        let offsets = if self.is_narrow { [14, 47, 86, 135] } else { [15, 49, 90, 142] };
        offsets.map(|offset| self.servers[side] + offset)
    }

    fn tape(&self, picture: &LogPicture) -> Html {
        let [x, y] = self.tape;
        let height = self.size[1] - y - 2;
        let hole = |[x, y]: [i32; 2]| format!("M{} {y}a2 2 0 1 0 4 0a2 2 0 1 0-4 0", x - 2);
        let holes = (0..height / 14).flat_map(|nth| [x + 6, x + TAPE_WIDTH - 6].map(|x| hole([x, y + 10 + nth * 14])));
        let [title, contents] = picture.heading.clone();
        let title = if self.slots.start == 0 { title } else { "End of the log".to_owned() };
        let tone = if picture.is_large { Tone::Lit } else { Tone::Well };
        html! {
            <>
                { rounded_rect(Tone::Paper, [x, y], [TAPE_WIDTH, height], 0) }
                { stroke("thin", holes.collect(), Tone::Plain) }
                { text("start", [x + 15, y + 19], 15, title) }
                { chip([x + TAPE_WIDTH - 50, y + 14], [74, 19], tone, 14, &picture.size) }
                { text("start soft", [x + 15, y + 39], SMALL, if self.is_narrow { String::new() } else { contents }) }
            </>
        }
    }

    fn server(&self, side: usize, server: &Server) -> Html {
        let x = self.servers[side];
        let [width, height] = self.server_size;
        let (status, mark) = &server.status;
        let head = |(column, x): (Column, i32)| text("soft", [x, self.server_top + 52], SMALL, column.name());
        let centre = [x + width / 2, self.server_top + height / 2];
        html! {
            <>
                <g class="server">{ server_box_with_overshoot(centre, [width, height], 2) }</g>
                { text("start", [x + 7, self.server_top + 19], 15, ["A", "B"][side]) }
                { text("start soft", [x + 21, self.server_top + 19], 14, server.role.clone()) }
                { text(if *mark == Mark::Wrong { "start red" } else { "start" }, [x + 7, self.server_top + 35], SMALL, status.clone()) }
                { clock([x + width - 19, self.server_top + 20], server) }
                { for Column::ALL.into_iter().zip(self.columns(side)).map(head) }
            </>
        }
    }

    fn line(&self, slot: usize, line: &Line, is_last: bool) -> Html {
        let [x, y] = self.slot(slot);
        let transaction = line.transaction.map(|number| format!("T{number}")).unwrap_or_default();
        // A changed line is a new element, so that it is animated.
        html! {
            <g key={format!("{slot} {:?} {}", line.entry, line.transfer.0)} class={classes!(is_last.then_some("latest"))}>
                { self.effect(slot, 0, &line.effects[0]) }
                if self.slots.contains(&slot) {
                    { text("", [self.tape[0] - 11, y - 8], SMALL, transaction) }
                    <g class="logged">{ entry([x, y], line) }</g>
                }
                <g class="applied">{ self.effect(slot, 1, &line.effects[1]) }</g>
                if line.entry.is_some() && (is_last || !self.is_narrow) {
                    { self.arrows(y, line.transfer) }
                }
            </g>
        }
    }

    /// Renders the arrows from the leader to an entry, and from there to the follower.
    fn arrows(&self, y: i32, (verb, mark): (&'static str, Mark)) -> Html {
        let [left, right] = [self.tape[0] - 1, self.tape[0] + TAPE_WIDTH + 1];
        let below = self.tape[1] - 4;
        let [into, out] = if self.is_narrow {
            [[[20, below], [20, y], [20, y], [left, y]], [[right, y], [340, y], [340, y], [340, below]]]
        } else {
            [
                straight([self.servers[0] + self.server_size[0] + 2, y], [left, y]),
                straight([right, y], [self.servers[1] - 2, y]),
            ]
        };
        let (tone, class) = if mark == Mark::Wrong { (Tone::Red, "red") } else { (Tone::Pen, "soft") };
        html! {
            <>
                { arrow("", into, Tone::Pen) }
                <g class="applied">
                    { arrow("", out, tone) }
                    { text(class, [right + 24, if self.is_narrow { y + 16 } else { y - 8 }], SMALL, verb) }
                </g>
            </>
        }
    }

    fn effect(&self, slot: usize, side: usize, effect: &Effect) -> Html {
        let left = self.servers[side];
        let width = self.server_size[0];
        let y = self.rows[slot];
        let rule = format!("M{} {}h{}", left + 5, y - if self.is_narrow { NARROW_ROW / 2 } else { 23 }, width - 10);
        let content = match effect {
            Effect::Message(message, mark) => text(text_class(*mark), [left + width / 2, y + 5], 14, message.clone()),
            // So that the table lists each row once, with its final values.
            Effect::Row { cells: [(id, _), ..], state: RowState::Replaced, .. } => {
                text("soft", [left + width / 2, y + 4], SMALL, format!("row {id}: changed below"))
            }
            Effect::Row { cells, state, note } => {
                let note = note.as_ref().filter(|note| note.is_essential || !self.is_narrow);
                let y = if note.is_some() && !self.is_narrow { y - 7 } else { y };
                let cell = |((value, mark), x): (&(String, Mark), i32)| cell([x, y], value, *mark);
                html! {
                    <>
                        { for cells.iter().zip(self.columns(side)).map(cell) }
                        { note.map(|note| self.note(side, y, cells, note)).unwrap_or_default() }
                        if *state == RowState::Deleted {
                            { stroke("thin", format!("M{} {y}h{}", left + 5, width - 10), Tone::Ink) }
                        }
                    </>
                }
            }
        };
        html! { <>{ stroke("thin", rule, Tone::Well) }{ content }</> }
    }

    /// Renders a note below the cell that it is about, or else below the middle of its row.
    fn note(&self, side: usize, y: i32, cells: &[(String, Mark); 4], note: &Note) -> Html {
        let left = self.servers[side];
        let width = self.server_size[0];
        let about = cells.iter().position(|(_, mark)| *mark == note.mark && *mark != Mark::Plain);
        let margin = (text_fit::width(&note.text, SMALL) / 2 + 6).min(width / 2);
        let x =
            about.map_or(left + width / 2, |nth| self.columns(side)[nth].clamp(left + margin, left + width - margin));
        text(text_class(note.mark), [x, y + if self.is_narrow { 20 } else { 23 }], SMALL, note.text.clone())
    }

    /// Renders the empty entries. They are keyed by position, so that the focus stays in the picture after a press.
    fn offers(&self, first_slot: usize, offers: &Offers) -> Html {
        let offer = |(nth, (slot, (write, name))): (usize, (usize, &(Write, String)))| {
            let write = *write;
            let [x, y] = self.slot(slot);
            let face = html! {
                <>
                    { rect(Tone::Ghost, [x - ENTRY_SIZE[0] / 2, y - ENTRY_SIZE[1] / 2], ENTRY_SIZE) }
                    { text("pen", [x, y + 5], 14, format!("+ {name}")) }
                </>
            };
            html! { <g key={nth}>{ pressable(name.clone(), None, offers.on_press.reform(move |()| write), face) }</g> }
        };
        by_key((first_slot..self.slots.end).zip(&offers.writes).enumerate().map(offer))
    }
}

fn ana(request: Option<&[String; 2]>) -> Html {
    let width = 376;
    let x = 66 + width / 2;
    let bubble = |request: &[String; 2]| {
        let whole = request.join(" ");
        let fitted = fit(request, width - 12, 0);
        let words = if text_fit::width(&whole, 14) <= width - 12 {
            sql("", [x, 33], 14, &whole)
        } else {
            (0..).zip(&fitted.lines).map(|(nth, line)| sql("", [x, 25 + nth * 15], fitted.font_size, line)).collect()
        };
        let outline =
            speech_bubble([x, 28], [width, 38], SpeakerSide::Left, Expression::Good, SMALL, Default::default());
        html! { <>{ outline }{ words }</> }
    };
    html! { <>{ person(0, 28, Expression::Good) }{ request.map(bubble).unwrap_or_default() }</> }
}

fn ben(picture: &LogPicture) -> Html {
    let expression = match picture.is_consistent {
        None => Expression::Calm,
        Some(true) => Expression::Good,
        Some(false) => Expression::Bad,
    };
    let verdict = [picture.verdict.clone().into(), AttrValue::default()];
    let bubble = speech_bubble([537, 28], [170, 38], SpeakerSide::Right, expression, 13, verdict);
    html! { <>{ person(1, 660, expression) }{ bubble }</> }
}

fn person(client: u8, x: i32, expression: Expression) -> Html {
    let name = ["Ana", "Ben"][usize::from(client)];
    html! { <>{ avatar(client, [x, 24], "0.46", expression) }{ text("", [x, 58], SMALL, name) }</> }
}

/// Renders a clock just after noon, with a second hand.
fn clock([x, y]: [i32; 2], server: &Server) -> Html {
    let (sin, cos) = (f64::from(server.clock) * std::f64::consts::TAU / 60_000.0).sin_cos();
    let [right, up] = [sin, cos].map(|share| (share * 12.0).round() as i32);
    html! {
        <>
            { disc([x, y], 14, if server.has_read_clock { Tone::Glow } else { Tone::Ink }) }
            { stroke("", format!("M{x} {y}v-8"), Tone::Ink) }
            { stroke("", format!("M{x} {y}l{right} {}", -up), Tone::Pen) }
        </>
    }
}

fn text_class(mark: Mark) -> &'static str {
    match mark {
        Mark::Plain => "soft",
        Mark::Computed => "pen",
        Mark::Wrong => "red",
    }
}

fn cell([x, y]: [i32; 2], value: &str, mark: Mark) -> Html {
    let is_long = value.len() > if value.contains(':') { 8 } else { 4 };
    let font_size = if is_long { SMALL } else { 14 };
    let size = [text_fit::width(value, font_size) + if is_long { 7 } else { 12 }, 18];
    match mark {
        Mark::Plain => shapes::lines("", [x, y], font_size, value),
        Mark::Computed => chip([x, y], size, Tone::Wash, font_size, value),
        Mark::Wrong => html! { <g class="wrong-cell">{ chip([x, y], size, Tone::Bad, font_size, value) }</g> },
    }
}

/// Renders a line's log entry around its centre.
pub fn entry([x, y]: [i32; 2], line: &Line) -> Html {
    let Some(lines) = &line.entry else { return text("soft", [x, y + 4], 13, "no row changed: nothing to log") };
    let [width, height] = ENTRY_SIZE;
    let left = x - width / 2;
    let top = y - height / 2;
    let fitted = fit_entry(lines, &line.size);
    let baselines = [y - 4, y + 12];
    let sheets: &[i32] = if line.is_stack { &[4, 2, 0] } else { &[0] };
    html! {
        <>
            { for sheets.iter().map(|offset| rect(Tone::Ink, [left + offset, top + offset], ENTRY_SIZE)) }
            { for (0..2).map(|nth| sql("start", [left + 6, baselines[nth]], fitted.font_size, &fitted.lines[nth])) }
            { text("end soft", [left + width - 5, baselines[fitted.shorter]], SMALL, line.size.clone()) }
        </>
    }
}

fn fit_entry(lines: &[String; 2], size: &str) -> FittedText {
    fit(lines, ENTRY_SIZE[0] - 11, text_fit::width(size, SMALL) + 5)
}

/// Renders a line of SQL, with its function calls underlined.
fn sql(class: &'static str, [x, y]: [i32; 2], font_size: i32, line: &str) -> Html {
    let piece = |piece: &str| match piece.strip_suffix("()") {
        Some(before) => {
            let (plain, call) = piece.split_at(before.trim_end_matches(|it: char| it.is_ascii_uppercase()).len());
            html! { <>{ plain.to_owned() }<tspan class="call">{ call.to_owned() }</tspan></> }
        }
        None => html! { <>{ piece.to_owned() }</> },
    };
    let [x, y, font_size] = [x, y, font_size].map(|n| n.to_string());
    html! { <text {class} {x} {y} font-size={font_size}>{ for line.split_inclusive("()").map(piece) }</text> }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_platform::content;

    use super::*;
    use crate::run::replication;
    use crate::scripts::EXAMPLES;
    use crate::settings::{LOG_FORMATS, LogConfig};
    use crate::view_model::Concealed;

    #[test]
    fn the_narrow_tape_has_room_for_the_latest_entry_of_every_example() {
        for example in EXAMPLES.iter() {
            let mut config = LogConfig::default();
            example.load(&mut config);
            let lines = LogPicture::new(&config, &replication(&config), Concealed::Nothing).lines;
            for latest in 0..lines.len() {
                let geometry = Geometry::narrow(&lines[..=latest], N_SLOTS);
                assert!(geometry.slots.contains(&latest));
                assert!(geometry.slot(geometry.slots.end - 1)[1] + ENTRY_SIZE[1] / 2 < geometry.size[1]);
            }
        }
    }

    #[test]
    fn no_entry_of_an_example_or_an_exercise_is_cut_off_in_any_format() {
        let exercises = content::exercises(LogConfig::LAB);
        let scenes = exercises.story.iter().chain(&exercises.challenges).map(|it| scene::parse(&it.scene.query));
        let examples = EXAMPLES.iter().map(|example| {
            let mut config = LogConfig::default();
            example.load(&mut config);
            config
        });
        for config in scenes.chain(examples) {
            for &(_, format) in LOG_FORMATS {
                let config = LogConfig { format, ..config.clone() };
                for line in LogPicture::new(&config, &replication(&config), Concealed::Nothing).lines {
                    let Some(entry) = &line.entry else { continue };
                    assert_eq!(fit_entry(entry, &line.size).lines.join(" ").trim(), entry.join(" ").trim());
                }
            }
        }
    }
}
