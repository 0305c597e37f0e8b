//! Helpers for labs that run several systems side by side, with the same clients and user actions.

use std::rc::Rc;

use faultline_model::closed_loop::Moment;
use faultline_model::history::Value;
use faultline_model::prng::{Fnv1a, short_name};
use faultline_model::protocol::Protocol;

use super::view_model::{Card, Look, Server};

/// Returns the view of a server that stores a single value, drawn in `style`.
pub fn holds<P: Protocol>(protocol: &P, moment: &Moment<P>, look: Look) -> Server {
    let holdings = protocol.holdings(moment.state);
    let held = holdings.iter().find(|holding| !holding.is_hint).map(|holding| Value::number(Some(&holding.value)));
    let cards = held.map(|value| Some(Card { value, look })).into_iter().collect();
    Server { is_down: !moment.is_up, cards, ..Server::default() }
}

/// Combines the fingerprints of several runs into one.
pub fn named_together(names: Vec<String>) -> Rc<dyn Fn() -> String> {
    Rc::new(move || {
        let mut hash = Fnv1a::default();
        names.iter().for_each(|name| hash.bytes(name.as_bytes()));
        short_name(hash.mixed())
    })
}
