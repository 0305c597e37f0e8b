//! One instant of a run, apart from the messages in flight. The picture and the caption both show it.

use faultline_model::partitioning::store::{Client, Epoch, RequestRecord, Status, set_of};
use faultline_model::units::tick::Tick;

use super::playable::Playable;

/// A request that a speech bubble shows.
#[derive(Debug, Clone, PartialEq)]
pub struct Bubble {
    /// Its index in the run.
    pub request: usize,
    pub value: i64,
    /// How it ended, and how long it took.
    pub result: Option<(Status, Tick)>,
    /// The set of nodes whose replies have counted.
    pub counted: u32,
}

#[derive(Debug, Clone, PartialEq)]
pub struct StoreFrame {
    pub epoch: Epoch,
    /// Ana's and Ben's.
    pub bubbles: [Option<Bubble>; 2],
    /// The selected key's replicas, each with its value.
    pub values: Vec<(u8, i64)>,
    /// The key's latest acknowledged value.
    pub saved: i64,
}

impl StoreFrame {
    pub fn at(playable: &Playable, at: Tick) -> StoreFrame {
        let epoch = playable.epoch(at);
        let replicas = &epoch.cluster.range(epoch.key.position).replicas;
        let writes = playable.run.stored();
        let stored = &writes[..writes.partition_point(|write| write.at <= at)];
        let values = replicas.iter().map(|&node| {
            let latest = stored.iter().rfind(|write| write.node == node && write.key == epoch.key.name);
            (node, latest.map_or(0, |write| write.value))
        });

        let mut requests = playable.requests_until(at).iter();
        let last_saved = requests.rfind(|request| request.key == epoch.key.name && is_saved_write(request, at));
        StoreFrame {
            bubbles: Client::BOTH.map(|client| Bubble::at(playable, client, at)),
            values: values.collect(),
            saved: last_saved.map_or(0, |write| write.value),
            epoch: epoch.clone(),
        }
    }
}

impl Bubble {
    /// Returns the bubble for a client's latest request.
    ///
    /// A result goes when the system changes, and a read's value also when a newer write has been sent.
    fn at(playable: &Playable, client: Client, at: Tick) -> Option<Bubble> {
        let requests = playable.requests_until(at);
        let index = requests.iter().rposition(|request| request.client == client)?;
        let request = &requests[index];
        if !playable.is_followed(request, at) {
            return None;
        }

        let result = request.result.filter(|(returned, _)| *returned <= at);
        if let Some((returned, status)) = result {
            let is_overtaken = client == Client::Reader && status != Status::Refused && index + 1 < requests.len();
            let last_change = playable.epochs_until(at).iter().rfind(|epoch| epoch.change.is_some());
            let is_outdated = last_change.is_some_and(|epoch| epoch.from >= returned && epoch.from > request.invoked);
            if is_overtaken || is_outdated {
                return None;
            }
        }

        let replies = request.counted.iter().filter(|(arrived, _)| *arrived <= at);
        Some(Bubble {
            request: index,
            value: request.value,
            result: result.map(|(returned, status)| (status, returned - request.invoked)),
            counted: set_of(replies.map(|(_, node)| *node)),
        })
    }
}

fn is_saved_write(request: &RequestRecord, at: Tick) -> bool {
    request.client == Client::Writer
        && request.result.is_some_and(|(returned, status)| status == Status::Ok && returned <= at)
}
