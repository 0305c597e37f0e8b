//! The sentence under the picture, and the tally beside the player.

use faultline_model::partitioning::store::{Client, Epoch, Status};
use faultline_model::protocols::quorum_system::members;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{capitalised, pluralise};

use crate::run::frame::{Bubble, StoreFrame};
use crate::run::playable::Playable;
use crate::settings::query::TIME_MAX;
use crate::strings;

const LIMIT_REACHED: &str = "This run has reached its end. Press anything in the picture to carry on from here.";

/// Returns the caption. A problem comes first. Other requests are described only if `tells_all`, because they follow
/// each other faster than anybody can read.
pub fn caption(playable: &Playable, frame: &StoreFrame, at: Tick, tells_all: bool) -> String {
    let mut bubbles: Vec<&Bubble> = frame.bubbles.iter().flatten().collect();
    bubbles.sort_unstable_by_key(|bubble| bubble.request);
    let describe = |bubble: &&Bubble| match bubble.result {
        Some(_) => strings::result(playable, bubble.request),
        None => strings::pending(playable, &playable.run.requests()[bubble.request]),
    };
    let problem = bubbles.iter().rfind(|bubble| bubble.result.is_some_and(|(status, _)| status != Status::Ok));

    let epochs = playable.epochs_until(at);
    let change = epochs.windows(2).rev().find_map(|pair| Some((pair[1].from, strings::change(&pair[0], &pair[1])?)));
    let changed_at = change.as_ref().map_or(Tick::ZERO, |(at, _)| *at);
    let latest = bubbles
        .last()
        .filter(|it| tells_all && (it.result.is_some() || playable.run.requests()[it.request].invoked > changed_at));

    if at >= TIME_MAX {
        return LIMIT_REACHED.to_owned();
    }
    problem
        .map(describe)
        .or_else(|| joining(&frame.epoch))
        .or_else(|| latest.map(describe))
        .or(change.map(|(_, sentence)| sentence))
        .unwrap_or_else(|| situation(&frame.epoch))
}

/// Describes the faults and the selected key, and gives no outcome away.
pub fn situation(epoch: &Epoch) -> String {
    match strings::faults(&epoch.faults, epoch.cluster.topology()) {
        faults if faults.is_empty() => strings::key_placement(epoch),
        faults => format!("{}. {}", capitalised(faults), strings::key_placement(epoch)),
    }
}

/// Announces the run of a changed design. It names the sizes that follow when there are fewer nodes.
pub fn restart(epoch: &Epoch) -> String {
    let replicas = pluralise(epoch.cluster.replication().n.into(), "replica");
    let zones = pluralise(epoch.cluster.topology().n_zones().into(), "zone");
    format!("A new run starts, with {replicas} and {zones} per region. {}", situation(epoch))
}

fn joining(epoch: &Epoch) -> Option<String> {
    let cluster = &epoch.cluster;
    let topology = epoch.cluster.topology();
    let name = strings::opening(strings::subject(topology.joiner()?.name()));
    if let Some(blocker) = epoch.stream_blocker() {
        return Some(format!("{name} cannot finish joining while {} is down.", strings::named(topology, [blocker])));
    }
    let moving = cluster.ranges().iter().find(|range| range.leaving.is_some())?.last;
    let is_awaited = cluster.plan(Client::Writer, moving, &epoch.faults).n_needed() > cluster.overlap().w;
    Some(format!(
        "{name} is receiving {} of the keys from {}. Meanwhile, writes to those keys {} one extra replica.",
        strings::share(cluster.n_positions(|range| range.leaving.is_some()), topology.positions().count()),
        strings::named(topology, members(cluster.sources())),
        if is_awaited { "wait for" } else { "go to" }
    ))
}

/// Counts the requests that have ended by a time, and the problems among them.
pub fn tally(playable: &Playable, at: Tick) -> String {
    let ended =
        || playable.requests_until(at).iter().filter_map(|it| it.result).filter(|(returned, _)| *returned <= at);
    let count = |status| Some(ended().filter(|(_, other)| *other == status).count()).filter(|n| *n > 0);
    let parts = [
        Some(pluralise(ended().count(), "request")),
        count(Status::Stale).map(|n| pluralise(n, "stale read")),
        count(Status::Refused).map(|n| format!("{n} refused")),
        count(Status::TimedOut).map(|n| format!("{n} timed out")),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}
