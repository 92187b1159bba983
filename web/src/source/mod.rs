//! The page's data sources: the simulator and its history, links, and live clusters.

pub mod branches;
pub mod history;
pub mod ledger;
pub mod link;
pub mod logs;
mod mark;
pub mod picture;
pub mod report;
pub mod shard_letters;
pub mod sim;
pub mod zip;

pub use slotscope_tutorial::base64;
