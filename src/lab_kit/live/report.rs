//! Non-interactive output of a live run: a text report and a static rendering.

use std::rc::Rc;

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::actions::{Deed, What, deed_sentence, deeds_of};
use super::draw;
use super::lab::Living;
use super::run_cache::NEVER;
use super::snapshot::Standing;
use super::view_model::{Panel, Record};
use crate::lab_kit::descriptor::{PictureQuery, Report};
use crate::lab_kit::sim::live_params::{phases, settled};

/// Returns the report of the live run in `query`, or `None` if the query is not in live mode.
pub fn report_on<C: Living>(query: &str) -> Option<Report> {
    let (config, notes) = C::from_query(query);
    let until = config.script().live.until?;
    let record = C::play(&phases(&config), until);
    let text = report::<C>(&record, &deeds_of(&config), until);
    Some(Report { text, fingerprint: (record.fingerprint)(), notes })
}

/// Renders one instant of a live run, or returns `None` if the query is not in live mode.
pub fn still<C: Living>(shown: &PictureQuery) -> Option<Html> {
    let config = C::from_query(&shown.query).0;
    let script = config.script();
    let (until, is_tall) = (script.live.until?, shown.room.is_narrow);
    let at = script.at.unwrap_or(until).min(until);
    let record = C::play(&phases(&config), until);
    let (present, deeds) = (settled(&config, at), deeds_of(&config));
    let picture = |(place, panel): (usize, &Panel)| {
        let board = Rc::new(present.board(&record, place, at, is_tall));
        let standing = Standing::at(panel, &board, &deeds, at, NEVER);
        let (width, height) = board.size;
        let id = format!("still-{place}");
        html! {
            <svg key={place} class="people-picture" role="img" aria-label={C::WORDS.picture} viewBox={format!("0 0 {width} {height}")}>
                { draw::everything(panel, &board, &standing, at, &id) }
            </svg>
        }
    };
    Some(html! { <>{ for record.panels.iter().enumerate().map(picture) }</> })
}

/// Formats the run up to `now` as text: the client results by row, then the user actions.
pub fn report<C: Living>(record: &Record, deeds: &[Deed], now: Tick) -> String {
    let mut text = format!("A run that goes on, up to {}\n", now.compact());
    for (row, name) in (0_u8..).zip(C::WORDS.rows) {
        let felt = record.felt[..record.n_felt(now)].iter().filter(|felt| felt.row == row);
        let sentences: Vec<&str> = felt.map(|felt| felt.caption.as_str()).collect();
        if !sentences.is_empty() {
            text.push_str(&format!("{name}:\n  {}\n", sentences.join("\n  ")));
        }
    }
    for deed in deeds.iter().filter(|deed| deed.at <= now) {
        let sentence = match &deed.what {
            What::Step(action) => deed_sentence(action),
            What::Set(key, value) => C::changed(key, value).0,
        };
        text.push_str(&format!("{}: {sentence}\n", deed.at.compact()));
    }
    text
}
