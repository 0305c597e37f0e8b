//! One instant of a run, apart from the messages in flight. The picture and the caption both show it.

use faultline_model::store::{Client, Epoch, RequestRecord, Status, set_of};
use faultline_model::tick::Tick;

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
pub struct Frame {
    pub epoch: Epoch,
    /// Ana's and Ben's.
    pub bubbles: [Option<Bubble>; 2],
    /// The selected key's replicas, each with its value.
    pub values: Vec<(u8, i64)>,
    /// The key's latest acknowledged value.
    pub saved: i64,
}

impl Frame {
    /// A result goes when the system changes, and a read's value also when a newer write has been sent.
    pub fn at(playable: &Playable, at: Tick) -> Frame {
        let epoch = playable.epoch(at);
        let requests = playable.requests_until(at);
        let last_change = playable.epochs_until(at).iter().rfind(|it| it.change.is_some()).map(|it| it.from);
        let bubble = |client: Client| {
            let index = requests.iter().rposition(|request| request.client == client)?;
            let request = &requests[index];
            let result = request.result.filter(|(returned, _)| *returned <= at);
            let is_retired = result.is_some_and(|(returned, status)| {
                let is_overtaken = client == Client::Reader && status != Status::Refused && index + 1 < requests.len();
                is_overtaken || last_change >= Some(returned) && last_change > Some(request.invoked)
            });
            (!is_retired && playable.is_followed(request, at)).then(|| Bubble {
                request: index,
                value: request.value,
                result: result.map(|(returned, status)| (status, returned - request.invoked)),
                counted: set_of(request.counted.iter().filter(|(arrived, _)| *arrived <= at).map(|(_, node)| *node)),
            })
        };
        let stored = &playable.run.stored()[..playable.run.stored().partition_point(|write| write.at <= at)];
        let value = |&node: &u8| {
            (node, stored.iter().rfind(|it| (it.node, it.key) == (node, epoch.key.name)).map_or(0, |it| it.value))
        };
        let is_saved = |it: &&RequestRecord| {
            (it.client, it.key) == (Client::Writer, epoch.key.name)
                && it.result.is_some_and(|(returned, status)| status == Status::Ok && returned <= at)
        };
        Frame {
            bubbles: Client::BOTH.map(bubble),
            values: epoch.cluster.range(epoch.key.position).replicas.iter().map(value).collect(),
            saved: requests.iter().rfind(is_saved).map_or(0, |write| write.value),
            epoch: epoch.clone(),
        }
    }
}
