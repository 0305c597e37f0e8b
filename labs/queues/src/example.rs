//! The one-second examples: a few requests with chosen arrivals, which start at an idle server.

use faultline_lab_kit::settings::service_inputs::from_ms;
use faultline_model::topics::queueing::Request;
use faultline_model::topics::queueing::schedule::{Arrival, serve};
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_model::units::tick::Tick;

use super::presses::Press;
use super::settings::QueuesConfig;

/// The range of the number of requests.
pub const COUNT_MIN: u8 = 5;
pub const COUNT_MAX: u8 = 9;
/// The time within which they arrive.
pub const PERIOD_MS: u32 = 1_000;
/// The service times of a normal and of a slow request.
pub const SERVICE: Tick = from_ms(100);
pub const SLOW_SERVICE: Tick = from_ms(400);
/// Arrivals that were chosen to form a burst. An example takes as many as it needs from the front.
const BURST_MS: [u32; COUNT_MAX as usize] = [150, 180, 210, 400, 880, 330, 540, 270, 460];

/// Returns the longest wait that both pictures draw as acceptable: twice the mean service time.
pub fn wait_limit(service: Tick) -> Tick {
    service + service
}

/// How an example's requests arrive.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Pattern {
    Even,
    Burst,
}

impl Pattern {
    /// Returns the arrival times in ascending order.
    fn times_ms(self, count: u8) -> Vec<u32> {
        let mut times: Vec<u32> = match self {
            Pattern::Even => (0..count).map(|nth| u32::from(nth) * PERIOD_MS / u32::from(count)).collect(),
            Pattern::Burst => BURST_MS[..count.into()].to_vec(),
        };
        times.sort_unstable();
        times
    }
}

/// An example after it has been served.
#[derive(Debug, Clone, PartialEq)]
pub struct ExampleRun {
    /// The requests by their index, which a moved arrival keeps.
    pub requests: Vec<Request>,
    pub n_servers: u16,
}

impl ExampleRun {
    /// Serves the configuration's example. Returns `None` if it shows the long run.
    pub fn new(config: &QueuesConfig) -> Option<ExampleRun> {
        let times = config.example?.times_ms(config.count);
        let mut arrivals: Vec<Arrival> = times.into_iter().map(|ms| Arrival::new(from_ms(ms), SERVICE)).collect();
        let mut n_servers = 1;
        for press in config.presses.as_slice() {
            match *press {
                Press::Slow { index } => arrivals[index].service = SLOW_SERVICE,
                Press::Move { index, to_ms } => arrivals[index].at = from_ms(to_ms),
                Press::Server => n_servers = 2,
            }
        }
        Some(ExampleRun { requests: serve(&arrivals, n_servers), n_servers })
    }

    /// Returns the index of Ana's request, which lies within the burst however many requests there are.
    pub fn ana(&self) -> usize {
        if self.requests.len() > 6 { 5 } else { 2 }
    }

    pub fn anas_wait(&self) -> Tick {
        self.requests[self.ana()].wait()
    }

    /// Returns the label of a request's row.
    pub fn name(&self, index: usize) -> String {
        if index == self.ana() { "Ana".to_owned() } else { (index + 1).to_string() }
    }

    /// Returns the end of the time axis. It has room for a request that arrives last and need not wait.
    pub fn end(&self) -> Tick {
        let last_done = self.requests.iter().map(|request| request.done).fold(from_ms(PERIOD_MS) + SERVICE, Tick::max);
        last_done + from_ms(20)
    }

    pub fn n_waited(&self) -> usize {
        self.requests.iter().filter(|request| request.wait() > Tick::ZERO).count()
    }

    pub fn mean_wait(&self) -> Tick {
        let total: u64 = self.requests.iter().map(|request| request.wait().0).sum();
        Tick(total / self.requests.len() as u64)
    }

    /// Returns the work that arrives in the second, as a percentage of what the servers can do in it.
    pub fn utilisation_percent(&self) -> u64 {
        let work: u64 = self.requests.iter().map(|request| (request.done - request.began).0).sum();
        100 * work / (from_ms(PERIOD_MS).0 * u64::from(self.n_servers))
    }

    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for request in &self.requests {
            hash.word(request.arrived.0);
            hash.word(request.done.0);
        }
        base32_id(hash.finalize())
    }
}
