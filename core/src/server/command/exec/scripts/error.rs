//! Scripting errors. Each message is a complete error reply, including its code.

use alloc::string::String;

/// Why a script could not be found or compiled.
#[derive(Debug, thiserror::Error)]
pub(super) enum LoadError {
    #[error("ERR scripting is not available: this server has no Lua interpreter")]
    NoEngine,
    #[error("NOSCRIPT No matching script. Please use EVAL.")]
    NotCached,
    #[error("ERR Invalid script shebang")]
    InvalidShebang,
    #[error("ERR Unexpected engine in script shebang: {0}")]
    UnknownEngine(String),
    #[error("ERR Unknown lua shebang option: {0}")]
    UnknownOption(String),
    #[error("ERR Unexpected flag in script shebang: {0}")]
    UnknownFlag(String),
    #[error("ERR Error compiling script (new function): {0}")]
    Compile(String),
}

/// Why a command that a script called was rejected before it ran.
#[derive(Debug, thiserror::Error)]
pub(super) enum CallError {
    #[error("ERR Unknown Redis command called from script")]
    UnknownCommand,
    #[error("ERR Wrong number of args calling Redis command from script")]
    WrongArity,
    #[error("ERR This Redis command is not allowed from script")]
    NotAllowed,
    #[error("ERR Can not execute the command on a stale replica")]
    StaleReplica,
    #[error("ERR Write commands are not allowed from read-only scripts.")]
    ReadOnlyScript,
    #[error("READONLY You can't write against a read only replica.")]
    ReadOnlyReplica,
    #[error("NOREPLICAS Not enough good replicas to write.")]
    NoReplicas,
    #[error("OOM command not allowed when used memory > 'maxmemory'.")]
    OutOfMemory,
    #[error(
        "TRYAGAIN Script attempted to write a key that is on its way to \
         another node"
    )]
    KeyLocked,
    #[error(
        "ERR Script attempted to execute a write command while the cluster is down \
         and readonly"
    )]
    ClusterReadOnly,
    #[error("ERR Script attempted to execute a command while the cluster is down")]
    ClusterDown,
    #[error("ERR Script attempted to access a non local key in a cluster node")]
    NonLocalKey,
    #[error("ERR Script attempted to access keys that do not hash to the same slot")]
    CrossSlot,
    #[error("{0}")]
    Disk(String),
}
