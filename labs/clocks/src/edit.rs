//! Edits of a space-time diagram. Each returns `None` if the result would be impossible or too crowded.

use faultline_model::topics::logical_time::{Diagram, Event, EventKind, LAST_TICK};

/// The most events, and the most broadcasts, that can be added in the picture.
const EVENTS_MAX: usize = 24;
const BROADCASTS_MAX: usize = 4;

/// The directions for [`nudged`].
pub const EARLIER: [i8; 2] = [0, -1];
pub const LATER: [i8; 2] = [0, 1];
pub const UP: [i8; 2] = [-1, 0];
pub const DOWN: [i8; 2] = [1, 0];

/// A process and a tick.
pub type Slot = (usize, u8);
/// A diagram, and the event to select in it.
pub type Edited = (Diagram, Option<usize>);

fn changed(diagram: &Diagram, (process, tick): Slot, change: impl FnOnce(&mut Vec<Event>)) -> Option<Edited> {
    let mut events = diagram.events().to_vec();
    change(&mut events);
    let n_broadcasts = events.iter().filter(|event| event.kind == EventKind::Broadcast).count();
    if events.len() > diagram.events().len() && (events.len() > EVENTS_MAX || n_broadcasts > BROADCASTS_MAX) {
        return None;
    }
    let diagram = diagram.with_events(events).ok()?;
    let selected = diagram.at(process, tick);
    Some((diagram, selected))
}

fn event((process, tick): Slot, kind: EventKind, message: &str) -> Event {
    Event { process, tick, kind, message: message.to_owned() }
}

/// Returns the first free slot at or after this one.
fn free_from(diagram: &Diagram, (process, tick): Slot) -> Option<Slot> {
    (tick..=LAST_TICK).find(|tick| diagram.at(process, *tick).is_none()).map(|tick| (process, tick))
}

fn new_name(diagram: &Diagram) -> String {
    let mut names = (1..=diagram.events().len() + 1).map(|n| format!("m{n}"));
    names.find(|name| diagram.origin(name).is_none()).unwrap_or_default()
}

pub fn moved(diagram: &Diagram, index: usize, slot: Slot) -> Option<Edited> {
    changed(diagram, slot, |events| (events[index].process, events[index].tick) = slot)
}

/// Moves an event to the nearest possible slot in a direction, given in processes and ticks.
pub fn nudged(diagram: &Diagram, index: usize, [down, right]: [i8; 2]) -> Option<Edited> {
    let Event { process, tick, .. } = diagram.events()[index];
    (1..LAST_TICK as i8).find_map(|n| {
        let process = process.checked_add_signed((down * n).into()).filter(|it| *it < diagram.processes().len())?;
        moved(diagram, index, (process, tick.checked_add_signed(right * n)?))
    })
}

/// Adds a local event, or a broadcast that reaches the others soon after.
pub fn with_event(diagram: &Diagram, slot: Slot, is_broadcast: bool) -> Option<Edited> {
    if !is_broadcast {
        return changed(diagram, slot, |events| events.push(event(slot, EventKind::Local, "")));
    }
    let name = new_name(diagram);
    let arrival =
        |process| free_from(diagram, (process, slot.1 + 2)).or_else(|| free_from(diagram, (process, slot.1 + 1)));
    let arrivals: Vec<Slot> =
        (0..diagram.processes().len()).filter(|it| *it != slot.0).map(arrival).collect::<Option<_>>()?;
    changed(diagram, slot, |events| {
        events.push(event(slot, EventKind::Broadcast, &name));
        events.extend(arrivals.into_iter().map(|slot| event(slot, EventKind::Receive, &name)));
    })
}

/// Adds a message. A local event at `from` becomes its send.
pub fn with_message(diagram: &Diagram, from: Slot, to: Slot) -> Option<Edited> {
    connected(diagram, from, free_from(diagram, (to.0, to.1.max(from.1 + 1)))?)
}

/// Like [`with_message`], but a later local event at `to` becomes the receive.
pub fn with_drawn_message(diagram: &Diagram, from: Slot, to: Slot) -> Option<Edited> {
    let is_local = diagram.at(to.0, to.1).is_some_and(|event| diagram.events()[event].kind == EventKind::Local);
    if is_local && to.1 > from.1 { connected(diagram, from, to) } else { with_message(diagram, from, to) }
}

/// Passes on what a receive has learned, by a message to the local event at `to`.
pub fn relayed(diagram: &Diagram, index: usize, to: Slot) -> Option<Edited> {
    let Event { process, tick, .. } = diagram.events()[index];
    diagram.at(to.0, to.1).filter(|event| to.0 != process && diagram.events()[*event].kind == EventKind::Local)?;
    with_drawn_message(diagram, free_from(diagram, (process, tick))?, to)
}

fn connected(diagram: &Diagram, from: Slot, to: Slot) -> Option<Edited> {
    let name = new_name(diagram);
    changed(diagram, to, |events| {
        events.retain(|event| ![from, to].contains(&(event.process, event.tick)) || event.kind != EventKind::Local);
        events.extend([event(from, EventKind::Send, &name), event(to, EventKind::Receive, &name)]);
    })
}

/// Applies `add` at the first slot where it is possible, preferably after the process's last event.
pub fn appended(diagram: &Diagram, process: usize, add: impl Fn(Slot) -> Option<Edited>) -> Option<Edited> {
    let last = diagram.lane(process).last().map_or(0, |event| diagram.events()[event].tick);
    let ticks = (last + 2..=LAST_TICK).chain((1..=LAST_TICK).rev());
    ticks.filter(|tick| diagram.at(process, *tick).is_none()).find_map(|tick| add((process, tick)))
}

/// Removes an event, together with the other ends of its message.
pub fn removed(diagram: &Diagram, index: usize) -> Option<Edited> {
    let gone = &diagram.events()[index];
    let is_kept = |event: &Event| event != gone && (gone.kind == EventKind::Local || event.message != gone.message);
    changed(diagram, (gone.process, gone.tick), |events| events.retain(is_kept))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(edited: Option<Edited>) -> String {
        edited.map_or("refused".to_owned(), |(diagram, _)| diagram.to_text("; "))
    }

    #[test]
    fn a_receive_stays_after_its_send_and_goes_with_it() {
        let diagram: Diagram = "A: local@1 send(m1)@3 ; B: recv(m1)@4 local@5".parse().unwrap();
        assert_eq!(text(nudged(&diagram, 2, [0, -1])), "refused");
        assert_eq!(text(nudged(&diagram, 2, [-1, 0])), "refused");
        assert_eq!(text(nudged(&diagram, 2, [0, 1])), "A: local@1 send(m1)@3; B: local@5 recv(m1)@6");
        assert_eq!(text(removed(&diagram, 2)), "A: local@1; B: local@5");
        assert_eq!(
            text(with_message(&diagram, (1, 5), (0, 2))),
            "A: local@1 send(m1)@3 recv(m2)@6; B: recv(m1)@4 send(m2)@5"
        );
    }

    #[test]
    fn additions_stop_at_the_limits() {
        for (is_broadcast, n_events) in [(false, EVENTS_MAX), (true, 2 * BROADCASTS_MAX)] {
            let mut diagram: Diagram = "A: ; B:".parse().unwrap();
            for process in [0, 1].repeat(20) {
                diagram = appended(&diagram, process, |slot| with_event(&diagram, slot, is_broadcast))
                    .map_or(diagram.clone(), |it| it.0);
            }
            assert_eq!(diagram.events().len(), n_events);
        }
    }

    #[test]
    fn an_edit_keeps_the_names_of_the_processes() {
        let diagram: Diagram = "P1: local@1 ; Alice:".parse().unwrap();
        assert_eq!(text(with_message(&diagram, (0, 1), (1, 3))), "P1: send(m1)@1; Alice: recv(m1)@3");
    }

    #[test]
    fn dragging_from_event_to_event_makes_a_chain() {
        let diagram: Diagram = "A: local@2; B: local@7; C: local@13".parse().unwrap();
        let (first, receive) = with_drawn_message(&diagram, (0, 2), (1, 7)).unwrap();
        assert_eq!(
            text(relayed(&first, receive.unwrap(), (2, 13))),
            "A: send(m1)@2; B: recv(m1)@7 send(m2)@8; C: recv(m2)@13"
        );
    }
}
