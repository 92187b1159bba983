//! Command flags. Those that COMMAND shows have their Redis names.

/// May change the data.
pub(crate) const WRITE: u32 = 1 << 0;
/// Reads data only.
pub(crate) const READONLY: u32 = 1 << 1;
/// Rejected when memory is over `maxmemory`.
pub(crate) const DENYOOM: u32 = 1 << 2;
/// An administrative command.
pub(crate) const ADMIN: u32 = 1 << 3;
/// Not allowed in scripts.
pub(crate) const NOSCRIPT: u32 = 1 << 4;
/// Allowed while the dataset is loading.
pub(crate) const LOADING: u32 = 1 << 5;
/// Allowed on a replica whose master link is down.
pub(crate) const STALE: u32 = 1 << 6;
/// Constant or logarithmic time.
pub(crate) const FAST: u32 = 1 << 7;
/// Allowed before AUTH.
pub(crate) const NO_AUTH: u32 = 1 << 8;
/// Not allowed during asynchronous loading.
pub(crate) const NO_ASYNC_LOADING: u32 = 1 << 9;
/// Not allowed in a transaction.
pub(crate) const NO_MULTI: u32 = 1 << 10;
/// Allowed while a script is busy.
pub(crate) const ALLOW_BUSY: u32 = 1 << 11;
/// A Pub/Sub command.
pub(crate) const PUBSUB: u32 = 1 << 12;
/// May block the client.
pub(crate) const BLOCKING: u32 = 1 << 13;
/// Never in the slow log.
pub(crate) const SKIP_SLOWLOG: u32 = 1 << 14;
/// Writes nothing, but may go to replicas; COMMAND does not show this flag.
pub(crate) const MAY_REPLICATE: u32 = 1 << 15;
/// The key positions depend on the request, so first key, last key and step do not cover them.
pub(crate) const MOVABLEKEYS: u32 = 1 << 16;
/// Implies ASKING.
pub(crate) const ASKING: u32 = 1 << 17;
/// Runs at once in a transaction, instead of being queued.
pub(crate) const NO_QUEUE: u32 = 1 << 20;
/// Allowed for a RESP2 subscriber.
pub(crate) const ALLOW_SUBSCRIBED: u32 = 1 << 21;
/// Dispatch does not send the command to MONITOR. EVAL does so itself, before the script's
/// commands.
pub(crate) const SKIP_MONITOR: u32 = 1 << 18;
/// Keys are optional.
pub(crate) const NO_MANDATORY_KEYS: u32 = 1 << 19;

// Internal flags, which COMMAND does not show.
/// Runs the queued commands (EXEC).
pub(crate) const RUNS_QUEUE: u32 = 1 << 22;
/// Does not clear the ASKING flag (MULTI).
pub(crate) const KEEPS_ASKING: u32 = 1 << 23;
/// Refused like a write while the disk fails, so that health checks notice.
pub(crate) const HEALTH_CHECK: u32 = 1 << 24;
/// Is not redirected in a migrating or importing slot (MIGRATE).
pub(crate) const MOVES_KEYS: u32 = 1 << 25;
/// The handler notifies watching and blocked clients, because it changes another database.
pub(crate) const NOTIFIES: u32 = 1 << 26;
/// Empties the client's database.
pub(crate) const FLUSHES_DB: u32 = 1 << 27;
/// Empties all databases.
pub(crate) const FLUSHES_ALL: u32 = 1 << 28;
/// Sets the reply mode (CLIENT REPLY).
pub(crate) const SETS_REPLIES: u32 = 1 << 29;

/// Names in the order in which COMMAND lists them.
pub(crate) const NAMES: [(u32, &str); 19] = [
    (WRITE, "write"),
    (READONLY, "readonly"),
    (DENYOOM, "denyoom"),
    (ADMIN, "admin"),
    (PUBSUB, "pubsub"),
    (NOSCRIPT, "noscript"),
    (BLOCKING, "blocking"),
    (LOADING, "loading"),
    (STALE, "stale"),
    (SKIP_MONITOR, "skip_monitor"),
    (SKIP_SLOWLOG, "skip_slowlog"),
    (ASKING, "asking"),
    (FAST, "fast"),
    (NO_AUTH, "no_auth"),
    (NO_MANDATORY_KEYS, "no_mandatory_keys"),
    (NO_ASYNC_LOADING, "no_async_loading"),
    (NO_MULTI, "no_multi"),
    (MOVABLEKEYS, "movablekeys"),
    (ALLOW_BUSY, "allow_busy"),
];
