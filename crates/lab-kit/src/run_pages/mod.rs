//! The pages of the labs that play a run without a cluster.

pub mod queue_page;
pub mod timeline_page;
