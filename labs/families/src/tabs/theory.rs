//! The main idea with which the Theory tab begins: what each design waits for, and what it may lose.

use faultline_lab_kit::layout::Outcomes;
use faultline_lab_kit::sections::theory::{Chapter, figure_width, main_idea};
use faultline_model::units::tick::Tick;
use faultline_viz::playback::Timeline;
use faultline_viz::shapes::{Tone, chip, inert_picture, rect, text};
use yew::prelude::*;

use crate::picture::scorecard::tone;
use crate::picture::view_model::Client;
use crate::picture::words::{Wording, client_name, status};
use crate::run::comparison::Comparison;
use crate::run::lane::Lane;
use crate::run::score::{Score, scores};
use crate::settings::FamiliesConfig;
use crate::settings::cases::Case;
use crate::strings::family;

const PARAGRAPHS: [&str; 3] = [
    "*Single-leader:* one server puts all writes in order, so they do not conflict. Distant clients wait for that server, and writes stop during a [failover](term:failover).",
    "*Multi-leader:* the nearest server accepts a write at once, even in a partition. Two leaders can then accept [conflicting writes](term:write-conflict).",
    "*Leaderless:* a request waits for a [quorum](term:quorum), so no failover is needed. If W + R > N, the quorums overlap. They do not put writes in order, so conflicts remain.",
];
const NOTE: &str = "The figure shows the cases “No fault” and “Both at once” with your settings. Adding to a cart takes two leaderless rounds: a read, then a write. In the designs with leaders, clients read their nearest server; reading from the single leader would avoid stale reads while it leads.";
const FONT_SIZE: i32 = 14;
const ROW_HEIGHT: i32 = 72;

const HEADER_HEIGHT: i32 = 28;
/// The part of the figure's width that the longest bar leaves for the text and the score.
const BESIDE_BARS: u64 = 215;

pub fn chapter(config: &FamiliesConfig, is_narrow: bool) -> Html {
    main_idea(Chapter {
        part: "",
        title: "The designs differ in who may accept a write",
        paragraphs: PARAGRAPHS.map(str::to_owned).to_vec(),
        figure: figure(config, figure_width(is_narrow) as i32),
        note: html! { { NOTE } },
    })
}

/// Draws how long each client waits without a fault, beside what becomes of two concurrent writes.
fn figure(config: &FamiliesConfig, width: i32) -> Html {
    let without_fault = Comparison::new(&Case::NoFault.applied_to(config), Tick::ZERO);
    let concurrent_scores = scores(config, Case::BothAtOnce);
    let end = without_fault.end();
    let waits = without_fault.lanes.iter().flat_map(|lane| clients(lane, end)).map(|client| client.waited);
    let figure = WaitFigure { width, end, longest: waits.max().unwrap_or_default().max(Tick::from_micros(1)) };

    let designs = || without_fault.lanes.iter().zip(&concurrent_scores);
    let content = html! {
        <>
            { text("start soft", [2, 16], FONT_SIZE, "Time to add an item") }
            { text("soft", [width - 52, 16], FONT_SIZE, "Both at once") }
            { for (0..).zip(designs()).map(|(row, (lane, score))| figure.row(row, lane, score)) }
        </>
    };
    let description = designs().map(|(lane, score)| figure.describe_row(lane, score)).collect();
    inert_picture([width, HEADER_HEIGHT + 3 * ROW_HEIGHT], description, content)
}

/// What the rows of the figure share.
struct WaitFigure {
    width: i32,
    /// The end of the run without a fault.
    end: Tick,
    /// The longest wait of any client in that run.
    longest: Tick,
}

impl WaitFigure {
    fn row(&self, row: i32, lane: &Lane, score: &Score) -> Html {
        let top = HEADER_HEIGHT + row * ROW_HEIGHT;
        html! {
            <>
                { text("start", [2, top + 16], FONT_SIZE + 1, family(lane.family)) }
                { for (0..).zip(clients(lane, self.end)).map(|(nth, client)| self.bar(top, nth, &client)) }
                { chip([self.width - 52, top + 41], [96, 34], tone(score.grade), FONT_SIZE, &score.text) }
            </>
        }
    }

    fn bar(&self, row_top: i32, nth: i32, client: &Client) -> Html {
        let y = row_top + 24 + nth * 20;
        let length = (client.waited.0 * (self.width as u64 - BESIDE_BARS) / self.longest.0) as i32 + 1;
        html! {
            <>
                { text("start soft", [2, y + 12], FONT_SIZE, client_name(client.operation().client)) }
                { rect(if nth == 0 { Tone::Pen } else { Tone::Wash }, [36, y], [length, 14]) }
                { text("start", [42 + length, y + 12], FONT_SIZE, status(client, Wording::Short)) }
            </>
        }
    }

    fn describe_row(&self, lane: &Lane, score: &Score) -> String {
        let waits: Vec<String> = clients(lane, self.end)
            .map(|client| format!("{}: {}", client_name(client.operation().client), status(&client, Wording::Full)))
            .collect();
        format!("{}. {}. Both at once: {}. ", family(lane.family), waits.join(". "), score.text)
    }
}

fn clients(lane: &Lane, at: Tick) -> impl Iterator<Item = Client<'_>> {
    lane.requests.iter().map(move |request| Client::at(request, at, Outcomes::Shown))
}
