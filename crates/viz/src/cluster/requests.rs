//! When each client's requests start and end.

use faultline_model::sim::history::{Command, Operation, Value};
use faultline_model::units::ids::ShortStr;
use faultline_model::units::tick::Tick;

/// What a client asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestKind {
    Read,
    Write(i64),
    /// Any other change, such as a withdrawal.
    Update,
}

/// A request from its invocation to its response.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct RequestSpan {
    pub client: u8,
    pub kind: RequestKind,
    pub key: ShortStr,
    pub invoked: Tick,
    pub returned: Option<Tick>,
}

impl RequestSpan {
    pub fn is_read(&self) -> bool {
        self.kind == RequestKind::Read
    }

    /// Returns whether a request that has started is still waiting for its response at `at`.
    pub fn is_pending(&self, at: Tick) -> bool {
        self.returned.is_none_or(|returned| at < returned)
    }
}

/// The requests to one system, in the order of their invocation.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Requests {
    spans: Vec<RequestSpan>,
    n_clients: u8,
}

impl Requests {
    pub fn from_operations(operations: &[Operation]) -> Requests {
        let mut requests = Requests::default();
        for Operation { client, command, key, invoked, returned, .. } in operations {
            let kind = match command {
                Command::Read => RequestKind::Read,
                Command::Write(Value::Number(value)) => RequestKind::Write(*value),
                _ => RequestKind::Update,
            };
            requests.push(RequestSpan { client: *client, kind, key: *key, invoked: *invoked, returned: *returned });
        }
        requests
    }

    /// Returns whether one request is pending for the whole time from `from` to `to`.
    pub fn has_pending_throughout(&self, from: Tick, to: Tick) -> bool {
        self.spans.iter().any(|request| request.invoked <= from && request.is_pending(to))
    }

    /// Appends a request. Invocation times must not decrease.
    pub fn push(&mut self, request: RequestSpan) {
        self.n_clients = self.n_clients.max(request.client + 1);
        self.spans.push(request);
    }

    pub fn is_empty(&self) -> bool {
        self.spans.is_empty()
    }

    pub fn last(&self) -> Option<&RequestSpan> {
        self.spans.last()
    }

    /// Returns one more than the highest number of a client that sends a request.
    pub fn n_clients(&self) -> u8 {
        self.n_clients
    }

    /// Returns the requests that have started by `at`.
    pub fn until(&self, at: Tick) -> &[RequestSpan] {
        &self.spans[..self.spans.partition_point(|request| request.invoked <= at)]
    }

    pub fn latest_of(&self, client: u8, at: Tick) -> Option<&RequestSpan> {
        self.until(at).iter().rfind(|request| request.client == client)
    }

    /// Returns the requests that start after `from`, and no later than `to`.
    pub fn started_between(&self, from: Tick, to: Tick) -> &[RequestSpan] {
        self.until(to).get(self.until(from).len()..).unwrap_or_default()
    }

    pub fn next_after(&self, at: Tick) -> Option<&RequestSpan> {
        self.spans.get(self.until(at).len())
    }
}
