//! The servers of a scenario over time: what each one holds, whether it is up, and whether it leads.

use faultline_model::sim::scenario::Action;
use faultline_model::units::ids::ShortStr;
use faultline_model::units::tick::Tick;

use super::view_model::{NEVER, ServerView, TimeSeries, ValueCard, ValueStyle};
use crate::playback::trace_index::TraceIndex;
use crate::strings;

/// A value that a server holds.
#[derive(Debug, Clone, PartialEq)]
pub struct Holding {
    pub card: ValueCard,
    /// Its key and when it was written, if that is known.
    pub written: Option<(ShortStr, Tick)>,
    /// When the values were written that are concurrent with it. None of those makes it stale.
    pub siblings: Vec<Tick>,
}

/// Returns each server's view over time. A value is stale while another server has a newer one for its key.
pub fn server_views(index: &TraceIndex, holdings: &[TimeSeries<Vec<Holding>>]) -> Vec<TimeSeries<ServerView>> {
    let is_down: Vec<TimeSeries<bool>> = (0..).zip(holdings).map(|(server, _)| downtimes(index, server)).collect();

    let leader_changes = index.leaderships().iter().flat_map(|it| it.to.into_iter().chain([it.from]));
    let mut times: Vec<Tick> = holdings.iter().flat_map(TimeSeries::times).chain(leader_changes).collect();
    times.extend(is_down.iter().flat_map(TimeSeries::times).chain([Tick::ZERO]));
    times.sort_unstable();
    times.dedup();

    let mut servers = vec![TimeSeries::default(); holdings.len()];
    for at in times {
        let held: Vec<&[Holding]> =
            holdings.iter().map(|series| series.at(at).map_or(&[][..], Vec::as_slice)).collect();
        for (server, views) in servers.iter_mut().enumerate() {
            let role = role(index, server as u8, at);
            let view = ServerView {
                is_down: is_down[server].at(at) == Some(&true),
                is_leader: role.is_some(),
                notes: Vec::from_iter(role),
                cards: held[server].iter().map(|holding| card(holding, held[server], &held)).collect(),
            };
            views.push(at, view);
        }
    }
    servers
}

fn downtimes(index: &TraceIndex, server: u8) -> TimeSeries<bool> {
    let changes = index.steps_until(NEVER).filter_map(|(at, step)| match step.action {
        Action::Crash(crashed) if crashed == server => Some((at, true)),
        Action::Restart(restarted) if restarted == server => Some((at, false)),
        _ => None,
    });
    changes.collect()
}

/// Returns the note of a server that leads.
fn role(index: &TraceIndex, server: u8, at: Tick) -> Option<String> {
    let own = index.leaderships().iter().find(|it| it.replica == server && it.is_at(at))?;

    // A term number means nothing until there is a second one.
    let has_elections = index.leaderships().iter().any(|it| it.term > 1 && it.from <= at);
    Some(if has_elections { strings::leader(own.term) } else { strings::LEADER.to_owned() })
}

/// Returns the card of one of a server's `own` values. A server that also holds the newest sibling is up to date.
fn card(holding: &Holding, own: &[Holding], all: &[&[Holding]]) -> ValueCard {
    let Some((key, _)) = holding.written else { return holding.card.clone() };
    let written_at = |it: &Holding| it.written.filter(|(other, _)| *other == key).map(|(_, at)| at);
    let own_newest = own.iter().filter_map(written_at).max();

    // An equal value is no news, however it came about.
    let is_news = |other: &Holding| {
        written_at(other).is_some_and(|at| Some(at) > own_newest && !holding.siblings.contains(&at))
            && own.iter().all(|it| it.card.text != other.card.text)
    };
    let style = if all.iter().copied().flatten().any(is_news) { ValueStyle::Stale } else { holding.card.style };
    ValueCard { style, ..holding.card.clone() }
}
