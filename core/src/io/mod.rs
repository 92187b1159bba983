//! The driver interface: a node's inputs, its effects, and the order in which they are performed.

mod disk;
mod effect;
mod input;
mod outbox;
mod queue;
mod script;

pub use disk::{Dataset, DatasetForm, DiskOrder, DiskReport, Frozen, JobId};
pub use effect::{
    Durability, Effect, Exit, Frame, Framing, HangupReason, Image, Notice, Purpose, ReloadFrom,
};
pub use input::{DownReason, Input, Signal};
pub use outbox::Outbox;
pub use queue::{Leaving, Queue, Wait};
pub use script::{ScriptId, ScriptOrder, ScriptReport};

pub use crate::config::Level;
