//! What a bank did with the two withdrawals of one month, and how that is worded.

use faultline_lab_kit::cluster::{ClientResult, Expression, OpStatus, Speech, ValueStyle};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::labels;

use super::{BALANCE, BANKS, MONTH};
use crate::run::register::UNAVAILABLE;
use crate::run::verdict::Reply;
use crate::settings::Side;
use crate::strings;

/// The result of a withdrawal, with its time.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Withdrawal {
    Paid(Tick),
    /// Declined for insufficient funds, with the remaining balance.
    Declined(Tick, i64),
    /// Refused for lack of a majority.
    Refused(Tick),
    /// The client or its server gave up, and the account may still be debited.
    TimedOut(Tick),
}

impl Withdrawal {
    pub fn at(self) -> Tick {
        match self {
            Withdrawal::Paid(at) | Withdrawal::Declined(at, _) | Withdrawal::Refused(at) | Withdrawal::TimedOut(at) => {
                at
            }
        }
    }

    fn has_failed(self) -> bool {
        matches!(self, Withdrawal::Refused(_) | Withdrawal::TimedOut(_))
    }
}

/// The withdrawals of one month at one bank. Arrays have Ana's first, then Ben's.
pub struct Statement {
    /// The start of the month.
    pub from: Tick,
    /// The amount of each withdrawal.
    pub each: i64,
    pub withdrawals: [Withdrawal; 2],
    pub replies: [Reply; 2],
    /// The amount paid out in all.
    paid: i64,
}

impl Statement {
    pub fn new(from: Tick, each: i64, withdrawals: [Withdrawal; 2]) -> Statement {
        let mut paid = 0;
        let replies = withdrawals.map(|withdrawal| match withdrawal {
            Withdrawal::Paid(_) => {
                paid += each;
                if paid > BALANCE { Reply::Inconsistent } else { Reply::Correct }
            }
            Withdrawal::Declined(..) => Reply::Correct,
            Withdrawal::Refused(_) => Reply::Refused,
            Withdrawal::TimedOut(_) => Reply::TimedOut,
        });
        Statement { from, each, withdrawals, replies, paid }
    }

    /// Returns the number of the month, counting from 1.
    pub fn number(&self) -> u64 {
        self.from.0 / MONTH.0 + 1
    }

    /// Returns what a client says about its response.
    pub fn speech(&self, client: usize) -> Speech {
        let withdrew = |expression| Speech::with_value("Withdrew", self.each, ValueStyle::Latest, expression);
        match self.withdrawals[client] {
            Withdrawal::Paid(_) if self.replies[client] == Reply::Inconsistent => {
                Speech { term: Some(&labels::STALE_BALANCE), ..withdrew(Expression::Bad) }
            }
            Withdrawal::Paid(_) => withdrew(Expression::Good),
            Withdrawal::Declined(..) => Speech::from_text("Declined", Expression::Calm),
            Withdrawal::Refused(_) => {
                Speech { term: Some(&UNAVAILABLE), ..Speech::from_text("Refused", Expression::Bad) }
            }
            Withdrawal::TimedOut(_) => {
                Speech { term: Some(&labels::TIMEOUT), ..Speech::from_text("Timed out", Expression::Failed) }
            }
        }
    }

    /// Returns the month's mark in the history strip. `bank` is an index into [`BANKS`].
    pub fn result(&self, bank: usize) -> ClientResult {
        let Statement { from, withdrawals: [anas, bens], paid, .. } = *self;
        let status = match paid {
            0 => OpStatus::Failed,
            paid if paid > BALANCE => OpStatus::Anomaly,
            _ => OpStatus::Ok,
        };

        ClientResult {
            row: bank as u8,
            is_read: false,
            invoked: from,
            returned: from + anas.at().max(bens.at()),
            status,
            values: [(paid > 0).then_some(paid), None],
            wait: None,
            lost_at: None,
            has_refusal: anas.has_failed() || bens.has_failed(),
            goes_back: false,
            origin: None,
            caption: format!("Month {}: the {} bank paid out {paid}", self.number(), strings::side(BANKS[bank])),
        }
    }

    /// Says what the bank did with both withdrawals.
    pub fn explanation(&self, side: Side) -> String {
        format!("The {} bank {} and {}.", strings::side(side), self.clause(0), self.clause(1))
    }

    /// Says what the bank did with a client's withdrawal, as a predicate: `paid Ana 80`.
    fn clause(&self, client: usize) -> String {
        let who = ["Ana", "Ben"][client];
        let each = self.each;
        match self.withdrawals[client] {
            Withdrawal::Paid(_) if self.replies[client] == Reply::Inconsistent => {
                format!("paid {who} {each} from a stale balance")
            }
            Withdrawal::Paid(_) => format!("paid {who} {each}"),
            Withdrawal::Declined(_, left) => format!("declined {who} (only {left} left)"),
            Withdrawal::Refused(_) => format!("refused {who} (no majority)"),
            Withdrawal::TimedOut(_) => format!("did not answer {who}"),
        }
    }
}
