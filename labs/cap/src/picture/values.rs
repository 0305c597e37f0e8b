//! Gives each value of a finite run its author's colour, and a cart's items their icons.

use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_lab_kit::cluster::{MessageGlyph, MessageHop, Panel, Participant, ValueCard};
use faultline_model::sim::history::{Command, Operation};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::view_model::Pictogram;

/// The items that have an icon. A cart with any other is written out.
const ICONS: [(&str, &str); 3] = [
    ("milk", "M-2.5-8H2.5V-5L5-1.5V8H-5V-1.5L-2.5-5ZM-5 2H5"),
    ("bread", "M-6 7V-1C-10-3-8-7-4-7H4C8-7 10-3 6-1V7Z"),
    ("eggs", "M0-8C4-8 6.2-1.5 6.2 2A6.2 6 0 0 1-6.2 2C-6.2-1.5-4-8 0-8Z"),
];

/// Colours the values on the servers, in the bubbles and in flight.
pub fn colour_values(panel: &mut Panel, run: &Experiment) {
    for (server, views) in (0..).zip(&mut panel.servers) {
        views.update(|view, at| colour(&mut view.cards, Participant::Server(server), at, run));
    }
    for (client, said) in (0..).zip(&mut panel.speech) {
        said.update(|speech, at| colour(&mut speech.cards, Participant::Client(client), at, run));
    }

    let coloured = |hop: &MessageHop| {
        let mut hop = hop.clone();
        if let MessageGlyph::Value(card) | MessageGlyph::Reply(card) = &mut hop.glyph {
            colour(std::slice::from_mut(card), hop.from, hop.sent, run);
        }
        hop
    };
    panel.hops = panel.hops.iter().map(coloured).collect();
}

/// Colours the cards that `holder` has at a time.
fn colour(cards: &mut [ValueCard], holder: Participant, at: Tick, run: &Experiment) {
    for card in cards {
        card.author = author(&card.text, holder, at, run).unwrap_or_default();
        card.pictograms = pictograms(&card.text, run.recording.operations()).unwrap_or_default();
    }
}

/// Finds who wrote a value. Two clients may write equal ones, so what the holder itself has or asks for comes first.
fn author(text: &str, holder: Participant, at: Tick, run: &Experiment) -> Option<u8> {
    let operations = run.recording.operations();
    let mut started = operations.iter().rev().filter(|operation| operation.invoked <= at);

    let write = match holder {
        Participant::Server(server) => {
            let (values, _) = run.holdings[usize::from(server)].at(at)?;
            values.iter().find(|stored| stored.value.to_string() == text).map(|stored| stored.write)
        }
        Participant::Client(client) => {
            let latest = started.clone().find(|operation| operation.client == client)?;
            let seen = latest.outcome.seen().iter().find(|seen| seen.value.to_string() == text);
            if latest.command.is_write() { Some(latest.id) } else { seen.map(|seen| seen.write) }
        }
    };

    let writes_it = |it: &&Operation| matches!(&it.command, Command::Write(value) if value.to_string() == text);
    let write = write.and_then(|write| operations.get(write.0 as usize)).or_else(|| started.find(writes_it));
    write.map(|write| write.client)
}

/// Returns the icons of a cart or of one item, in the order of their addition, if all have one.
pub fn pictograms(text: &str, operations: &[Operation]) -> Option<Vec<Pictogram>> {
    let pictogram = |item: &str| {
        let (_, path) = ICONS.into_iter().find(|(name, _)| *name == item)?;
        let adds_it = |it: &&Operation| matches!(&it.command, Command::Add(added) if added.to_string() == item);
        let addition = operations.iter().find(adds_it)?;
        Some((addition.id, Pictogram { path, author: addition.client }))
    };

    let mut items: Vec<_> = text.trim_matches(['{', '}']).split(", ").map(pictogram).collect::<Option<_>>()?;
    items.sort_by_cached_key(|(addition, _)| *addition);
    Some(items.into_iter().map(|(_, pictogram)| pictogram).collect())
}
