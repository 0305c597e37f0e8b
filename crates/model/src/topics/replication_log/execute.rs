//! Executes a statement against a table, on the leader or a follower.

use rand_xoshiro::rand_core::Rng;

use super::statement::{Condition, NUMBER_MAX, Operator, Statement, Term};
use super::table::{Cell, Change, Row, Table};
use crate::units::prng::SimRng;

/// `RANDOM()` returns a number below this.
const RANDOM_N: u64 = 100;

/// Values of a statement's nondeterministic terms. A replica evaluates those that are `None` itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct PinnedValues {
    pub now: Option<i32>,
    pub random: Option<i32>,
    pub id: Option<u8>,
}

/// A replica's sources of nondeterminism: its RNG and auto-increment counter.
#[derive(Clone, Debug)]
pub(super) struct Executor {
    pub rng: SimRng,
    /// The id of the next row.
    pub next_id: u8,
}

impl Executor {
    pub(super) fn new(rng: SimRng) -> Executor {
        Executor { rng, next_id: 1 }
    }

    /// Executes a statement at the replica's time `now`, using `pinned` values where present. Does not modify the
    /// table.
    pub(super) fn execute(&mut self, statement: &Statement, table: &Table, now: i32, pinned: &PinnedValues) -> Effect {
        let used = PinnedValues {
            now: statement.calls(Term::Now).then(|| pinned.now.unwrap_or(now)),
            random: statement.calls(Term::Random).then(|| pinned.random.unwrap_or_else(|| self.draw())),
            id: matches!(statement, Statement::Insert(..)).then(|| pinned.id.unwrap_or(self.next_id)),
        };
        if let Some(id) = used.id {
            self.next_id = self.next_id.max(id.saturating_add(1));
        }
        let changes = match statement {
            Statement::Insert(author, _) => {
                let row = Row { id: used.id.unwrap_or_default(), author: *author, likes: 0, at: 0 };
                vec![Change { id: row.id, before: None, after: Some(assign(row, statement, table, &used)) }]
            }
            Statement::Update(_, condition) | Statement::Delete(condition) => {
                let found = table.rows().iter().filter(|row| matches_condition(condition.as_ref(), row));
                found.map(|row| row_change(statement, table, &used, row)).collect()
            }
        };
        Effect { changes, used }
    }

    fn draw(&mut self) -> i32 {
        (self.rng.next_u64() % RANDOM_N) as i32
    }
}

/// The result of executing a statement.
pub(super) struct Effect {
    pub changes: Vec<Change>,
    /// The values used for function calls and for the new row's id.
    pub used: PinnedValues,
}

fn row_change(statement: &Statement, table: &Table, used: &PinnedValues, row: &Row) -> Change {
    let is_deleted = matches!(statement, Statement::Delete(_));
    let after = (!is_deleted).then(|| assign(*row, statement, table, used));
    Change { id: row.id, before: Some(*row), after }
}

/// Applies the statement's assignments to a row. All of them read the row's old values.
fn assign(before: Row, statement: &Statement, table: &Table, used: &PinnedValues) -> Row {
    let mut row = before;
    for set in statement.sets() {
        row.put(set.column, evaluate(set.to, before.cell(set.column), table, used));
    }
    row
}

fn evaluate(term: Term, before: Cell, table: &Table, used: &PinnedValues) -> Cell {
    let number = match (term, before) {
        (Term::Cell(cell), _) => return cell,
        (Term::Plus(by), Cell::Number(number)) => number.saturating_add(by),
        (Term::Times(by), Cell::Number(number)) => number.saturating_mul(by),
        (Term::Now, _) => used.now.unwrap_or_default(),
        (Term::Random, _) => used.random.unwrap_or_default(),
        (Term::Count, _) => i32::try_from(table.count()).unwrap_or(NUMBER_MAX),
        (Term::Plus(_) | Term::Times(_), Cell::Word(_)) => return before,
    };
    Cell::Number(number.clamp(-NUMBER_MAX, NUMBER_MAX))
}

fn matches_condition(condition: Option<&Condition>, row: &Row) -> bool {
    let Some(condition) = condition else { return true };
    let cell = row.cell(condition.column);
    match (cell, condition.cell) {
        (Cell::Number(left), Cell::Number(right)) => match condition.operator {
            Operator::Less => left < right,
            Operator::LessOrEqual => left <= right,
            Operator::Equal => left == right,
            Operator::GreaterOrEqual => left >= right,
            Operator::Greater => left > right,
            Operator::NotEqual => left != right,
        },
        (left, right) => (left == right) == (condition.operator == Operator::Equal),
    }
}
