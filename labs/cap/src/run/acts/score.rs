//! What a system cost Ana and Ben in each act. The scoreboard and the captions are worded from that.

use faultline_lab_kit::cluster::tabs::conflicts::Resolution;
use faultline_model::analysis::checks::Property;
use faultline_model::sim::history::{Command, Operation, Value};
use faultline_model::units::tick::Tick;

use crate::run::SideRun;
use crate::settings::{Act, CapConfig, Schedule, Show, Side};

/// What went wrong with the requests of one act.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Harm {
    /// The clients that had a request without an answer, in ascending order.
    pub refused: Vec<u8>,
    pub has_stale_read: bool,
}

/// What became of the writes of the partition.
#[derive(Debug, Clone, PartialEq)]
pub enum Aftermath {
    NothingLost,
    /// The bank paid out this much, which is more than the account held.
    Overdrawn(u64),
    /// This acknowledged write is gone.
    Lost(Operation),
    Merged,
    Siblings,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Score {
    /// How long Ben's first read took, if it was answered.
    pub wait: Option<Tick>,
    harms: [Harm; 3],
    pub aftermath: Aftermath,
}

impl Score {
    /// Runs the acts of `config` under a system.
    pub fn of_system(config: &CapConfig, side: Side) -> Option<Score> {
        let mut config = config.clone();
        config.rewrite(|config| config.show = Show::Only(side));
        let (_, schedule) = config.acts()?;
        Some(Score::new(&SideRun::new(&config, side), schedule))
    }

    pub fn new(run: &SideRun, schedule: Schedule) -> Score {
        let first_read = run.stats.operations().iter().find(|operation| operation.command == Command::Read);
        let answered = first_read.filter(|read| read.outcome.is_answer());
        Score {
            wait: answered.and_then(|read| Some(read.returned? - read.invoked)),
            harms: Act::ALL.map(|act| harm(run, schedule, act)),
            aftermath: aftermath(run),
        }
    }

    pub fn harm(&self, act: Act) -> &Harm {
        &self.harms[act as usize]
    }
}

fn harm(run: &SideRun, schedule: Schedule, act: Act) -> Harm {
    let requests = || run.stats.operations().iter().filter(|request| schedule.act_at(request.invoked) == act);
    let is_refused = |client: &u8| requests().any(|request| request.client == *client && !request.outcome.is_answer());
    let is_stale_read =
        |it: &Operation| it.command == Command::Read && run.stats.is_violating(it, Property::NoStaleRead);
    Harm { refused: (0..2).filter(is_refused).collect(), has_stale_read: requests().any(is_stale_read) }
}

fn aftermath(run: &SideRun) -> Aftermath {
    let operations = run.stats.operations();
    let balance = operations.first().and_then(|opening| opening.command.apply(None));
    let paid = run.paid_out();
    if paid as i64 > Value::number(balance.as_ref()) {
        return Aftermath::Overdrawn(paid);
    }
    if let Some(lost) = operations.iter().find(|write| run.stats.is_lost(write.id)) {
        return Aftermath::Lost(lost.clone());
    }

    match run.stats.conflicts.first().map(|conflict| conflict.resolution) {
        Some(Resolution::Merged) => Aftermath::Merged,
        Some(Resolution::Siblings) => Aftermath::Siblings,
        _ => Aftermath::NothingLost,
    }
}
