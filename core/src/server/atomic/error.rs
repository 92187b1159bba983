//! Errors of atomic slot migration.
//!
//! The messages match Valkey 9.1 where it has the same error. They are part of the protocol:
//! `handoff_timeout` looks for some of them in the target's reply.

use alloc::string::String;

use super::export::JOBS_MAX;
use crate::{cluster::log_wording::ONLY_MASTERS, server::command::ApplyError, slot::Slot};

/// Why a migration command was rejected, or a job failed. Replies add the `ERR` code.
#[derive(Debug, thiserror::Error)]
pub(crate) enum MigrationError {
    #[error("syntax error")]
    Syntax,
    #[error("{ONLY_MASTERS}")]
    NotMaster,
    #[error("Invalid or out of range slot")]
    InvalidSlot,
    #[error("No end slot for final slot range")]
    MissingEndSlot,
    #[error("Start slot number {0} is greater than end slot number {1}.")]
    ReversedRange(Slot, Slot),
    #[error("Slot range {0}-{1} overlaps with a previous range.")]
    OverlappingRange(Slot, Slot),
    #[error("No slot ranges specified")]
    NoRanges,
    #[error("Slot {0} has no node served.")]
    UnassignedSlot(Slot),
    #[error("Requested slots span multiple shards")]
    MultipleShards,
    #[error("Slots are being manually imported")]
    ManualImport,
    #[error("Slots are being manually migrated")]
    ManualMigration,
    #[error("Slot import in progress.")]
    ImportInProgress,
    #[error("I am already migrating slot {0}.")]
    AlreadyMigrating(Slot),
    #[error("Slot ranges in migrations overlap")]
    OverlappingJobs,
    #[error("No more than {JOBS_MAX} slot migrations at once")]
    TooManyExports,
    #[error("Slots are not served by this node.")]
    NotOwner,
    #[error("Invalid node name: {0}")]
    InvalidNode(String),
    #[error("Unknown node name: {0}")]
    UnknownNode(String),
    #[error("Target node can not be this node.")]
    TargetIsSelf,
    #[error("No migrations ongoing")]
    NothingToCancel,
    #[error("Too late to cancel: the target may own the slots already")]
    TooLateToCancel,
    #[error("Failed to AUTH to target node: {0}")]
    Auth(String),
    #[error("Received error during handshake to target: {0}")]
    Handshake(String),
    #[error("Received error from target: {0}")]
    Target(String),
    #[error("Unexpected state machine transition")]
    UnexpectedMessage,
    #[error("Unpaused before failover completed")]
    PauseExpired,
    #[error("Target node does not know the source node")]
    UnknownSource,
    #[error("Source node is target node itself")]
    SourceIsSelf,
    #[error("Target node does not agree about current slot ownership")]
    OwnerMismatch,
    #[error("Slot is already being imported on the target by a different migration")]
    AlreadyImporting,
    #[error("A slot on the target node is being manually imported or migrated")]
    OpenSlotOnTarget,
    #[error("Slot export in progress.")]
    ExportInProgress,
    #[error("Too many slot migrations at once")]
    TooManyImports,
    #[error("DB index is out of range")]
    InvalidDatabase,
    #[error("The source sent '{0}', which is no write to the migrating slots")]
    ForbiddenCommand(&'static str),
    #[error("Ran out of memory (OOM) during slot import")]
    OutOfMemory,
    #[error("The go-ahead came too late: the source may be taking writes again")]
    LateGrant,
    #[error("CLUSTER SYNCSLOTS {0} should only be used by slot migration clients")]
    NotSource(String),
    #[error("{0}")]
    Disk(String),
    #[error(transparent)]
    Command(#[from] ApplyError),
}
