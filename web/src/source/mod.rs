//! Where steps come from: a world in this tab, its history, and a run in a link.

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
