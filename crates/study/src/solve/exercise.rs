//! How a lab declares a kind of exercise: its givens, and what can be found from them.

use super::{Givens, Inputs, Solved};

/// Givens, in the rows in which the sheet shows them.
pub type Rows = &'static [&'static [&'static Given]];

/// What one sheet can solve.
pub struct Exercise {
    /// The id of its sheet.
    pub id: &'static str,
    /// The first is chosen at the start.
    pub finds: &'static [&'static Find],
}

/// One unknown, and how to find it. Its label is in the catalogue.
pub struct Find {
    /// Its value of `find=`.
    pub id: &'static str,
    /// The ways to state the exercise. The student chooses one if there are several.
    pub forms: &'static [Form],
    /// The further givens that only this unknown needs.
    pub needs: Rows,
    /// The given of a form whose place the unknown takes.
    pub unknown: Option<&'static Given>,
    pub solve: fn(&Givens) -> Solved,
}

/// One way to state an exercise, such as by votes or by sets.
pub struct Form {
    /// Its value of `mode=`.
    pub id: &'static str,
    pub label: &'static str,
    pub rows: Rows,
}

/// A field of a sheet.
pub struct Given {
    /// Its query key.
    pub key: &'static str,
    pub label: &'static str,
    /// The text that it starts with. It is empty if the given is optional, or a choice.
    pub example: &'static str,
    pub field: Field,
    /// Returns whether the other givens make this one necessary. It is also shown while it has a text.
    pub is_needed: fn(&Inputs) -> bool,
}

/// The control of a given.
pub enum Field {
    Line,
    /// A text that may have several lines, with buttons that insert its symbols. Each is a label and its text.
    Lines(&'static [(&'static str, &'static str)]),
    /// A list of values with their labels, which may depend on the other givens. The first is chosen at the start.
    Choice(fn(&Inputs) -> Vec<(String, String)>),
}

impl Find {
    pub const fn new(id: &'static str, forms: &'static [Form], solve: fn(&Givens) -> Solved) -> Find {
        Find { id, forms, needs: &[], unknown: None, solve }
    }

    pub const fn needs(self, needs: Rows) -> Find {
        Find { needs, ..self }
    }

    pub const fn in_place_of(self, unknown: &'static Given) -> Find {
        Find { unknown: Some(unknown), ..self }
    }

    /// Returns whether a given of a form is this unknown.
    pub fn replaces(&self, given: &Given) -> bool {
        self.unknown.is_some_and(|unknown| unknown.key == given.key)
    }
}

impl Form {
    /// Creates the only form of an exercise.
    pub const fn only(rows: Rows) -> Form {
        Form { id: "", label: "", rows }
    }

    pub fn givens(&self) -> impl Iterator<Item = &'static Given> + use<> {
        self.rows.iter().flat_map(|row| row.iter().copied())
    }
}

impl Given {
    pub const fn line(key: &'static str, label: &'static str, example: &'static str) -> Given {
        Given { key, label, example, field: Field::Line, is_needed: |_| true }
    }

    /// Creates a given that may be pasted as a column, which a field of one line would join.
    pub const fn lines(key: &'static str, label: &'static str, example: &'static str) -> Given {
        Given { field: Field::Lines(&[]), ..Given::line(key, label, example) }
    }

    pub const fn choice(
        key: &'static str,
        label: &'static str,
        options: fn(&Inputs) -> Vec<(String, String)>,
    ) -> Given {
        Given { field: Field::Choice(options), ..Given::line(key, label, "") }
    }

    pub const fn with_symbols(self, symbols: &'static [(&'static str, &'static str)]) -> Given {
        Given { field: Field::Lines(symbols), ..self }
    }

    pub const fn only_if(self, is_needed: fn(&Inputs) -> bool) -> Given {
        Given { is_needed, ..self }
    }

    /// Hides a given that only a link from a lab sets.
    pub const fn link_only(self) -> Given {
        self.only_if(|_| false)
    }
}

impl PartialEq for Exercise {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}
