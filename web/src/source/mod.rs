//! The page's data sources: the simulator and its history, links, and live clusters.

pub mod app_counts;
pub mod branches;
pub mod history;
pub mod ledger;
pub mod link;
pub mod logs;
mod mark;
mod notable_events;
pub mod picture;
pub mod report;
pub mod shard_letters;
pub mod sim;
pub mod zip;

pub use slotscope_tutorial::base64;
