//! Building blocks shared by all lab pages. Nothing here depends on a specific lab.
//!
//! - [`descriptor`], [`clip`], [`guest`]: a lab's interfaces to the app, to cards and to a lecturer's own story
//! - [`page_state`]: what the page shows and allows, its reducer, and the views' handle to it
//! - [`frame`]: the page into which a lab puts its parts
//! - [`guide`], [`settings`], [`sections`], [`editing`]: what fills the frame
//! - [`goals`]: the table of a lab's goal conditions, and their evaluator
//! - [`problem`]: exam problems and their working
//! - [`sim`], [`live`], [`cluster_page`]: finite scenarios, live runs and their page, for the labs that run the simulator
//! - [`why`]: the pause at an anomaly, its causes, and the changes that would have prevented it
//! - [`run_pages`]: the pages of the other labs that play a run
//! - [`real_system`]: recordings of real databases, and the settings that imitate them

pub mod clip;
pub mod cluster_page;
pub mod descriptor;
pub mod editing;
pub mod frame;
pub mod goals;
pub mod guest;
pub mod guide;
pub mod live;
pub mod page_state;
pub mod problem;
pub mod real_system;
pub mod rest;
pub mod run_pages;
pub mod sections;
pub mod settings;
pub mod sim;
pub mod why;
