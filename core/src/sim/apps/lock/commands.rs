//! The commands of a lock application, in the form that each version accepts.
//!
//! Redis 7.0 has no command that compares and changes a key. Real clients use a Lua script there.
//! The simulator has no Lua, so it uses `WATCH`, `GET` and a transaction, with the same effect.

use alloc::{
    string::{String, ToString as _},
    vec,
    vec::Vec,
};

use super::LockOptions;
use crate::{
    client::Value,
    config::Version,
    sim::{
        HostIdx,
        apps::{Failure, Request, Target},
    },
    slot::{Slot, key_slot},
};

/// The key of the lock. In a new cluster of three masters, 7002 owns it.
pub const LOCK_KEY: &str = "lock:7";

/// The counter of `fencing incr`, in the same slot.
pub const TOKEN_KEY: &str = "{lock:7}:token";

/// How long `WAIT` blocks. The request's own timeout is longer.
const WAIT_TIMEOUT_MS: &str = "1000";

/// Redlock gives each server this part of the lease, so that a silent one cannot use it up.
const REDLOCK_TIMEOUT_DIVISOR: u64 = 20;

/// But it leaves time to connect.
const REDLOCK_TIMEOUT_MS_MIN: u64 = 200;

/// A command of a lock application, and its reply.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Exchange {
    /// The application.
    pub app: String,
    /// The server.
    pub server: HostIdx,
    /// The command, without a `WATCH` or a transaction around it.
    pub args: Vec<String>,
    /// Its reply.
    pub result: Result<Value, Failure>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Command {
    Lock,
    Wait,
    Incr,
    Del,
    Delex,
    Delifeq,
    SetIfEqual,
    /// Watches and reads the key. The change follows if it has the holder's value.
    Watch(Change),
    Exec(Change),
}

/// What only the holder may do to the key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Change {
    Delete,
    Renew,
}

impl Command {
    /// The command that makes a change only if the key has the holder's value.
    pub const fn if_equal(change: Change, version: Version) -> Self {
        match (version, change) {
            (Version::Slotscope | Version::Redis7, _) => Self::Watch(change),
            (Version::Redis8, Change::Delete) => Self::Delex,
            (Version::Valkey9, Change::Delete) => Self::Delifeq,
            (Version::Redis8 | Version::Valkey9, Change::Renew) => Self::SetIfEqual,
        }
    }

    pub fn args(self, value: &str, options: &LockOptions) -> Vec<String> {
        let (lease, replicas) = (options.lease_ms.to_string(), options.wait.to_string());
        let args: Vec<&str> = match self {
            Self::Lock => vec!["SET", LOCK_KEY, value, "NX", "PX", &lease],
            Self::Wait => vec!["WAIT", &replicas, WAIT_TIMEOUT_MS],
            Self::Incr => vec!["INCR", TOKEN_KEY],
            Self::Del | Self::Exec(Change::Delete) => vec!["DEL", LOCK_KEY],
            Self::Delex => vec!["DELEX", LOCK_KEY, "IFEQ", value],
            Self::Delifeq => vec!["DELIFEQ", LOCK_KEY, value],
            Self::SetIfEqual => vec!["SET", LOCK_KEY, value, "IFEQ", value, "PX", &lease],
            Self::Watch(_) => vec!["GET", LOCK_KEY],
            Self::Exec(Change::Renew) => vec!["PEXPIRE", LOCK_KEY, &lease],
        };
        args.into_iter().map(String::from).collect()
    }

    pub fn request(self, target: Target, value: &str, options: &LockOptions) -> Request {
        let args = self.args(value, options);
        let request = if let Self::Watch(_) = self {
            // An earlier comparison that failed has left its WATCH behind.
            Request::new(target, &["UNWATCH"]).then(&["WATCH", LOCK_KEY]).then(&args)
        } else if let Self::Exec(_) = self {
            Request::new(target, &["MULTI"]).then(&args).then(&["EXEC"])
        } else {
            Request::new(target, &args)
        };
        if options.redlock.is_empty() {
            return request;
        }
        let timeout_ms = u64::from(options.lease_ms) / REDLOCK_TIMEOUT_DIVISOR;
        request.timeout_ms(timeout_ms.max(REDLOCK_TIMEOUT_MS_MIN))
    }
}

pub(super) fn lock_slot() -> Slot {
    key_slot(LOCK_KEY.as_bytes())
}

/// The reply of a command, also if it was the only one in a transaction.
pub(super) fn own_reply(reply: Value) -> Value {
    if let Some([only]) = reply.as_array() { only.clone() } else { reply }
}
