//! What the labs' solvers share with each other and with the sheets of Solve.
//!
//! [`view`] renders a solution, [`tab`] is a lab's Working tab, and [`drawing`] has the parts of the sheets' pictures.
//! [`versions`] is the one solver that two labs use.

pub mod drawing;
pub mod tab;
pub mod versions;
pub mod view;
