//! Explicit-state model checker: breadth-first search over every message ordering of a small cluster.
//!
//! There is no time. In each state, any in-flight message may arrive next and any client may send its next request.
//! Within the limits of the [`Scope`], any timer may also fire, any message may be lost and any replica may crash and
//! restart. Clients are co-located with their replica, so an operation lasts exactly from the arrival of its request to
//! the response. Visited states are deduplicated by a hash of their `Debug` output.
//!
//! A property that holds in a small scope is not proved for larger ones, but most bugs show up in small ones (the small
//! scope hypothesis: Jackson, "Software Abstractions", 2006).
//!
//! The state space grows very fast. The practical limit is three replicas and two or three operations.
//!
//! Because the search is breadth-first, the first state that violates a property is a shortest counterexample
//! ([`State::path`]):
//!
//! ```
//! use faultline_model::analysis::explore::find;
//! use faultline_model::prelude::*;
//!
//! let cluster = Leaderless::new(3, 1, 1); // a read and a write wait for one of three copies
//! let scope = Scope::from_requests(&cluster, "write c0 r0 x=1; read c1 r1 x")?;
//! let stale = find(&cluster, &scope, |state| state.check().iter().any(Verdict::is_violated));
//! println!("{}", stale.expect("there is one").path().join("\n"));
//! # let stale = find(&cluster, &scope, |state| state.check().iter().any(Verdict::is_violated)).expect("there is one");
//! # assert_eq!(stale.path().first().map(String::as_str), Some("c0 write x=1 (asks r0)"));
//! # assert_eq!(stale.path().last().map(String::as_str), Some("c1 read x: nothing"));
//! # Ok::<(), SetupError>(())
//! ```

use std::collections::{BTreeSet, VecDeque};
use std::fmt::{self, Debug, Write};
use std::ops::ControlFlow;
use std::rc::Rc;

use crate::analysis::checks::{Verdict, WriteOrder, linearizable, monotonic_reads, read_your_writes, stale_read};
use crate::protocols::version::VersionVector;
use crate::sim::cluster::{Cluster, SetupError};
use crate::sim::history::{Command, Operation, Outcome, Value};
use crate::sim::protocol::{Answer, Effect, Outbox, Protocol, Request};
use crate::sim::scenario::{Action, BadStep, ClientRequest, Step, StepError};
use crate::sim::trace::reply_text;
use crate::units::ids::OpId;
use crate::units::prng::{Fnv1a, stream};
use crate::units::tick::Tick;

/// Bounds of a search.
#[derive(Clone, Debug)]
pub struct Scope {
    pub n_replicas: u8,
    /// Each client's requests, in order.
    pub scripts: Vec<Vec<ClientRequest>>,
    pub faults: Faults,
    /// Whether a reply is delivered (or lost) in the same transition as its request. This gives far fewer states.
    pub has_instant_replies: bool,
    /// Maximum number of states to visit.
    pub n_states_max: usize,
}

/// State limit of a scope built by [`Scope::from_requests`].
const STATES_MAX: usize = 1_000_000;

impl Scope {
    /// Parses client requests separated by newlines or semicolons: `write c0 r0 x=1; read c1 r1 x`. Each client sends
    /// its requests in order. There are no faults unless `faults` is changed.
    ///
    /// # Errors
    /// Returns the first line that is not a request or that names a replica outside the cluster.
    pub fn from_requests(cluster: &impl Cluster, requests: &str) -> Result<Scope, SetupError> {
        let n_replicas = cluster.n_replicas();
        let mut scripts: Vec<Vec<ClientRequest>> = Vec::new();
        for (at, line) in requests.split(['\n', ';']).enumerate().filter(|(_, line)| !line.trim().is_empty()) {
            let step_error = |error| SetupError::Step(BadStep { line: at + 1, text: line.trim().into(), error });
            let step: Step = format!("0 {}", line.trim()).parse().map_err(step_error)?;
            if let Some(replica) = step.unknown_replica(n_replicas) {
                return Err(SetupError::Replica { step, replica, n_replicas });
            }
            let Action::Request(request) = step.action else {
                return Err(step_error(StepError::Shape("read c1 r1 x")));
            };
            let client = usize::from(request.client);
            scripts.resize(scripts.len().max(client + 1), Vec::new());
            scripts[client].push(request);
        }
        let faults = Faults::default();
        Ok(Scope { n_replicas, scripts, faults, has_instant_replies: false, n_states_max: STATES_MAX })
    }
}

/// Fault budget of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Faults {
    /// Maximum number of lost messages.
    pub n_losses: u8,
    /// Maximum number of timers that fire, not counting those that have no effect.
    pub n_timers: u8,
    /// Maximum number of crashes. A crashed replica restarts immediately.
    pub n_crashes: u8,
}

/// A protocol whose state, messages and timers implement `Debug`, so that they can be hashed.
pub trait Explorable: Protocol<Replica: Debug, Message: Debug, Timer: Debug + Clone> {}

impl<P: Protocol<Replica: Debug, Message: Debug, Timer: Debug + Clone>> Explorable for P {}

/// A global state of the cluster.
pub struct State<P: Explorable> {
    history: Hashed<Vec<Operation>>,
    replicas: Vec<Hashed<P::Replica>>,
    in_flight: Vec<Hashed<Envelope<P::Message>>>,
    timers: Vec<Hashed<(u8, P::Timer)>>,
    contexts: Hashed<Vec<VersionVector>>,
    /// Number of requests that each client has sent.
    n_issued: Vec<usize>,
    /// Remaining fault budget.
    faults: Faults,
    path: Option<Rc<PathNode<P>>>,
}

/// The transitions that led to a state, as a linked list with the latest first. States share common prefixes.
struct PathNode<P: Explorable> {
    parent: Option<Rc<PathNode<P>>>,
    transition: Transition<P>,
}

enum Transition<P: Explorable> {
    Invoked(OpId),
    Returned(OpId),
    Delivered(Rc<Envelope<P::Message>>),
    /// The message was delivered, but the reply was lost.
    ReplyLost(Rc<Envelope<P::Message>>),
    Lost(Rc<Envelope<P::Message>>),
    TimerFired(Rc<(u8, P::Timer)>),
    Crashed(u8),
}

/// A copy-on-write part of a state, with its cached hash.
struct Hashed<T>(Rc<T>, u64);

/// An in-flight message.
#[derive(Debug)]
struct Envelope<M> {
    from: u8,
    to: u8,
    message: M,
}

/// An enabled transition. The payload is an index into the state's clients, messages, timers or replicas.
#[derive(Clone, Copy, Debug)]
enum Choice {
    Invoke(usize),
    Deliver(usize),
    Lose(usize),
    /// Delivers the message and drops the reply.
    LoseReply(usize),
    FireTimer(usize),
    Crash(u8),
}

/// Statistics of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Explored {
    pub n_states: usize,
    /// Whether every reachable state was visited.
    pub is_complete: bool,
}

/// Calls `visit` with every reachable state in breadth-first order.
pub fn explore<P: Explorable>(protocol: &P, scope: &Scope, mut visit: impl FnMut(&State<P>)) -> Explored {
    search(protocol, scope, &mut |state| {
        visit(state);
        ControlFlow::Continue(())
    })
}

/// Returns a state that satisfies `predicate` and has a shortest path, or `None` if the scope contains none.
pub fn find<P: Explorable>(
    protocol: &P,
    scope: &Scope,
    mut predicate: impl FnMut(&State<P>) -> bool,
) -> Option<State<P>> {
    let mut found = None;
    search(protocol, scope, &mut |state| {
        if !predicate(state) {
            return ControlFlow::Continue(());
        }
        found = Some(state.clone());
        ControlFlow::Break(())
    });
    found
}

fn search<P: Explorable>(protocol: &P, scope: &Scope, visit: &mut dyn FnMut(&State<P>) -> ControlFlow<()>) -> Explored {
    let start = State::new(protocol, scope);
    let mut visited = BTreeSet::from([start.hash()]);
    let mut frontier = VecDeque::from([start]);
    while let Some(state) = frontier.pop_front() {
        if visit(&state).is_break() {
            return Explored { n_states: visited.len(), is_complete: false };
        }
        for choice in state.choices(scope) {
            let mut next = state.clone();
            if next.apply(protocol, scope, choice) && visited.insert(next.hash()) {
                frontier.push_back(next);
            }
        }
        if visited.len() > scope.n_states_max {
            return Explored { n_states: visited.len(), is_complete: false };
        }
    }
    Explored { n_states: visited.len(), is_complete: true }
}

impl<P: Explorable> State<P> {
    fn new(protocol: &P, scope: &Scope) -> State<P> {
        let mut state = State {
            history: Hashed::new(Vec::new()),
            replicas: (0..scope.n_replicas).map(|id| Hashed::new(protocol.replica(id))).collect(),
            in_flight: Vec::new(),
            timers: Vec::new(),
            contexts: Hashed::new(vec![VersionVector::default(); scope.scripts.len()]),
            n_issued: vec![0; scope.scripts.len()],
            faults: scope.faults,
            path: None,
        };
        (0..scope.n_replicas).for_each(|id| state.handle(id, |replica, out| protocol.on_start(replica, out)));
        state
    }

    /// Returns the client history. Its times are logical: they count invocations and responses.
    pub fn history(&self) -> &[Operation] {
        &self.history.0
    }

    /// Returns a hash of the history.
    pub fn history_hash(&self) -> u64 {
        self.history.1
    }

    /// Returns the replicas' current states.
    pub fn replicas(&self) -> impl Iterator<Item = &P::Replica> {
        self.replicas.iter().map(|replica| &*replica.0)
    }

    /// Returns the transitions that led to this state, one line each, such as `r0 → r1 Copy x=1`.
    pub fn path(&self) -> Vec<String> {
        let mut path = Vec::new();
        let mut node = self.path.as_deref();
        while let Some(PathNode { parent, transition }) = node {
            path.push(self.describe(transition));
            node = parent.as_deref();
        }
        path.reverse();
        path
    }

    /// Checks the history so far against the client-visible guarantees. Times count invocations and responses.
    pub fn check(&self) -> Vec<Verdict> {
        let order = WriteOrder::new(self.history());
        let checks = [stale_read::check, read_your_writes::check, monotonic_reads::check, linearizable::check];
        checks.into_iter().map(|check| check(&order)).collect()
    }

    fn describe(&self, transition: &Transition<P>) -> String {
        let operation = |op: &OpId| &self.history()[op.0 as usize];
        let arrow =
            |envelope: &Envelope<P::Message>| format!("r{} → r{} {}", envelope.from, envelope.to, envelope.message);
        match transition {
            Transition::Invoked(op) => format!("{} (asks r{})", operation(op), operation(op).replica),
            Transition::Returned(op) => {
                format!("{}: {}", operation(op), reply_text(&operation(op).command, &operation(op).outcome))
            }
            Transition::Delivered(envelope) => arrow(envelope),
            Transition::ReplyLost(envelope) => format!("{}, and the answer is lost", arrow(envelope)),
            Transition::Lost(envelope) => format!("{} is lost", arrow(envelope)),
            Transition::TimerFired(timer) => format!("r{}: the timer {:?} runs out", timer.0, timer.1),
            Transition::Crashed(replica) => format!("r{replica} crashes and starts again"),
        }
    }

    fn record(&mut self, transition: Transition<P>) {
        self.path = Some(Rc::new(PathNode { parent: self.path.take(), transition }));
    }

    /// Returns whether no message is in flight.
    pub fn is_quiet(&self) -> bool {
        self.in_flight.is_empty()
    }

    fn choices(&self, scope: &Scope) -> Vec<Choice> {
        let ready_clients = (0..scope.scripts.len()).filter(|client| self.can_invoke(scope, *client));
        let mut choices: Vec<Choice> = ready_clients.map(Choice::Invoke).collect();
        choices.extend((0..self.in_flight.len()).map(Choice::Deliver));

        if self.faults.n_losses > 0 {
            choices.extend((0..self.in_flight.len()).map(Choice::Lose));
            if scope.has_instant_replies {
                choices.extend((0..self.in_flight.len()).map(Choice::LoseReply));
            }
        }
        if self.faults.n_timers > 0 {
            choices.extend((0..self.timers.len()).map(Choice::FireTimer));
        }
        if self.faults.n_crashes > 0 {
            choices.extend((0..self.replicas.len()).map(|id| Choice::Crash(id as u8)));
        }
        choices
    }

    /// Returns whether a client has a request left in its script, and awaits no response.
    fn can_invoke(&self, scope: &Scope, client: usize) -> bool {
        let has_more = self.n_issued[client] < scope.scripts[client].len();
        has_more && !self.history().iter().any(|op| usize::from(op.client) == client && op.returned.is_none())
    }

    /// Applies a transition. Returns `false` for a timer that has no effect, since it could equally fire later.
    fn apply(&mut self, protocol: &P, scope: &Scope, choice: Choice) -> bool {
        match choice {
            Choice::Invoke(client) => self.invoke(protocol, scope, client),
            Choice::Deliver(at) => self.deliver_message(protocol, scope, at),
            Choice::LoseReply(at) => self.lose_reply(protocol, at),
            Choice::Lose(at) => self.lose_message(at),
            Choice::FireTimer(at) => return self.fire_timer(protocol, at),
            Choice::Crash(id) => self.crash_and_restart(protocol, id),
        }
        true
    }

    fn deliver_message(&mut self, protocol: &P, scope: &Scope, at: usize) {
        let envelope = self.in_flight.swap_remove(at);
        let n_before = self.in_flight.len();
        self.record(Transition::Delivered(envelope.0.clone()));
        self.deliver(protocol, &envelope);
        if scope.has_instant_replies {
            let replies = self.take_replies(n_before, &envelope);
            replies.iter().for_each(|reply| self.deliver(protocol, reply));
        }
    }

    fn lose_reply(&mut self, protocol: &P, at: usize) {
        let envelope = self.in_flight.swap_remove(at);
        let n_before = self.in_flight.len();
        self.record(Transition::ReplyLost(envelope.0.clone()));
        self.deliver(protocol, &envelope);
        self.take_replies(n_before, &envelope);
        self.faults.n_losses -= 1;
    }

    fn lose_message(&mut self, at: usize) {
        let envelope = self.in_flight.swap_remove(at);
        self.record(Transition::Lost(envelope.0));
        self.faults.n_losses -= 1;
    }

    /// Fires a timer, and returns whether that had an effect.
    fn fire_timer(&mut self, protocol: &P, at: usize) -> bool {
        let fired = self.timers.swap_remove(at).0;
        self.record(Transition::TimerFired(fired.clone()));

        let (id, timer) = &*fired;
        let before = self.hash();
        self.handle(*id, |replica, out| protocol.on_timer(replica, timer.clone(), out));
        if self.hash() == before {
            return false;
        }
        self.faults.n_timers -= 1;
        true
    }

    fn crash_and_restart(&mut self, protocol: &P, id: u8) {
        self.faults.n_crashes -= 1;
        self.record(Transition::Crashed(id));
        self.timers.retain(|timer| timer.0.0 != id);
        self.handle(id, |replica, out| {
            protocol.on_crash(replica);
            protocol.on_start(replica, out);
        });
    }

    fn deliver(&mut self, protocol: &P, envelope: &Hashed<Envelope<P::Message>>) {
        let Envelope { from, to, message } = &*envelope.0;
        self.handle(*to, |replica, out| protocol.on_message(replica, *from, message, out));
    }

    /// Removes and returns the replies to `to` among the in-flight messages from index `n_before` on.
    fn take_replies(
        &mut self,
        n_before: usize,
        to: &Hashed<Envelope<P::Message>>,
    ) -> Vec<Hashed<Envelope<P::Message>>> {
        let new = self.in_flight.split_off(n_before);
        let (replies, others) = new.into_iter().partition(|envelope| envelope.0.to == to.0.from);
        self.in_flight.extend::<Vec<_>>(others);
        replies
    }

    /// Issues the next request in a client's script, which reaches its replica at once.
    fn invoke(&mut self, protocol: &P, scope: &Scope, client_index: usize) {
        let queued = scope.scripts[client_index][self.n_issued[client_index]].clone();
        self.n_issued[client_index] += 1;

        let op = OpId(self.history().len() as u32);
        let client = client_index as u8;
        let replica = queued.replica.unwrap_or(client) % scope.n_replicas;
        let key = queued.key;
        // A write without a value gets a unique one.
        let action = queued.action.unwrap_or(Command::Write(Value::Number(op.0.into())));
        let has_written = self
            .history()
            .iter()
            .any(|earlier| earlier.client == client && earlier.key == key && earlier.command.is_write());

        let now = self.now();
        let operation = Operation {
            id: op,
            client,
            replica,
            key,
            command: action.clone(),
            invoked: now,
            received: Some(now),
            returned: None,
            outcome: Outcome::Pending,
            after: Vec::new(),
        };
        self.history.change(|history| history.push(operation));
        self.record(Transition::Invoked(op));

        let request = Request { op, client, key, action, context: self.contexts.0[client_index], has_written };
        self.handle(replica, |replica, out| protocol.on_request(replica, &request, out));
    }

    /// Returns the logical time: the number of invocations and responses so far.
    fn now(&self) -> Tick {
        let n_answers = self.history().iter().filter(|operation| operation.returned.is_some()).count();
        Tick((self.history().len() + n_answers) as u64)
    }

    fn handle(&mut self, id: u8, call: impl FnOnce(&mut P::Replica, &mut Outbox<P>)) {
        // A fixed RNG and a logical clock, so that otherwise equal states are deduplicated.
        let mut rng = stream(0, "explore", "");
        let mut effects = Vec::new();
        let clock = self.now();
        let n_replicas = self.replicas.len() as u8;
        let mut out = Outbox { me: id, n_replicas, clock, now: clock, rng: &mut rng, effects: &mut effects };
        self.replicas[usize::from(id)].change(|replica| call(replica, &mut out));
        for effect in effects {
            match effect {
                Effect::Send(to, message) => self.in_flight.push(Hashed::new(Envelope { from: id, to, message })),
                Effect::Timer(_, timer) | Effect::Background(_, timer) => self.timers.push(Hashed::new((id, timer))),
                Effect::Note(_) | Effect::Lead(_) | Effect::Follow => {}
                Effect::Answer(client, answer) => self.answer(client, answer),
            }
        }
    }

    fn answer(&mut self, client: u8, Answer { op, outcome, context }: Answer) {
        if self.history()[op.0 as usize].returned.is_some() {
            return;
        }
        let now = self.now();
        self.contexts.change(|contexts| contexts[usize::from(client)].join(&context));
        self.history.change(|history| {
            let operation = &mut history[op.0 as usize];
            operation.returned = Some(now);
            operation.outcome = outcome;
        });
        self.record(Transition::Returned(op));
    }

    /// Hashes the state, ignoring the order in which messages were sent.
    fn hash(&self) -> u64 {
        let mut hash = Fnv1a::default();
        self.replicas.iter().for_each(|replica| hash.word(replica.1));
        hash.word(self.in_flight.iter().fold(0, |sum, envelope| sum.wrapping_add(envelope.1)));
        hash.word(self.timers.iter().fold(0, |sum, timer| sum.wrapping_add(timer.1)));
        hash.word(self.history.1);
        hash.word(self.contexts.1);
        self.n_issued.iter().for_each(|n| hash.word(*n as u64));
        let Faults { n_losses, n_timers, n_crashes } = self.faults;
        hash.bytes(&[n_losses, n_timers, n_crashes]);
        hash.finalize()
    }
}

impl<T: Debug> Hashed<T> {
    fn new(value: T) -> Hashed<T> {
        let hash = debug_hash(&value);
        Hashed(Rc::new(value), hash)
    }

    fn change(&mut self, change: impl FnOnce(&mut T))
    where
        T: Clone,
    {
        change(Rc::make_mut(&mut self.0));
        self.1 = debug_hash(&*self.0);
    }
}

/// Hashes a value's `Debug` output.
fn debug_hash(value: &impl Debug) -> u64 {
    struct HashWriter(Fnv1a);

    impl Write for HashWriter {
        fn write_str(&mut self, text: &str) -> fmt::Result {
            self.0.bytes(text.as_bytes());
            Ok(())
        }
    }

    let mut hasher = HashWriter(Fnv1a::default());
    let _ = write!(hasher, "{value:?}");
    hasher.0.finalize()
}

impl<T> Clone for Hashed<T> {
    fn clone(&self) -> Hashed<T> {
        Hashed(self.0.clone(), self.1)
    }
}

impl<P: Explorable> Clone for State<P> {
    fn clone(&self) -> State<P> {
        State {
            history: self.history.clone(),
            replicas: self.replicas.clone(),
            in_flight: self.in_flight.clone(),
            timers: self.timers.clone(),
            contexts: self.contexts.clone(),
            n_issued: self.n_issued.clone(),
            faults: self.faults,
            path: self.path.clone(),
        }
    }
}
