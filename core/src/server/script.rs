//! The script cache, and the interface to a Lua interpreter.
//!
//! A node caches scripts by SHA-1 and enforces their restrictions, but has no interpreter. The
//! driver provides a [`ScriptEngine`], which calls back into the node through [`ScriptHost`]. The
//! engine is not part of the node's state: a clone has none, and without one the scripting commands
//! return an error. Scripts are replicated by their effects, so the nodes of a cluster may use
//! different engines.
//!
//! Spec: Redis 7.0 documentation, "Scripting with Lua" and "Redis Lua API reference".

use alloc::{boxed::Box, collections::BTreeMap, string::String, sync::Arc, vec::Vec};
use core::fmt;

use crate::{
    id::ClientId,
    io::Level,
    server::resp::{Protocol, ReplyBuf},
};

/// An interpreter of Lua 5.1 as Redis runs it, with the same libraries.
///
/// An engine is `Send` and `Sync` because a node is. If the interpreter is not, implement this
/// trait for a handle to it.
pub trait ScriptEngine: fmt::Debug + Send + Sync {
    /// Compiles a script. The engine may cache the result under `sha`.
    ///
    /// # Errors
    /// Returns the compiler's message, with chunk name and line.
    fn check(&mut self, sha: &Sha, body: &[u8]) -> Result<(), String>;

    /// Runs a script to its end and writes exactly one reply.
    fn run(
        &mut self,
        script: &ScriptRun<'_>,
        host: &mut dyn ScriptHost,
        reply: &mut ReplyBuf,
    ) -> Ended;

    /// Drops all compiled scripts (`SCRIPT FLUSH`).
    fn forget(&mut self);

    /// The interpreter's memory usage in bytes, for INFO.
    fn memory(&self) -> u64;
}

/// The server operations that are available to a script.
pub trait ScriptHost {
    /// `redis.call`: runs a command and returns its RESP reply, which may be an error reply.
    ///
    /// # Errors
    /// The command was rejected before it ran. The message begins with the error code.
    fn call(&mut self, args: &[&[u8]], protocol: Protocol) -> Result<&[u8], String>;

    /// `redis.acl_check_cmd`: whether the client may run this command, or `None` if it is unknown.
    fn may(&mut self, args: &[&[u8]]) -> Option<bool>;

    /// `redis.log`.
    fn log(&mut self, level: Level, line: &[u8]);

    /// Handles another client's request once the script has run for longer than
    /// `busy-reply-threshold`.
    fn while_busy(&mut self, client: ClientId, args: &[&[u8]]) -> WhileBusy;

    /// The former name of [`Self::while_busy`].
    #[deprecated(since = "0.2.0", note = "it is `while_busy`")]
    fn meet(&mut self, client: ClientId, args: &[&[u8]]) -> WhileBusy {
        self.while_busy(client, args)
    }
}

/// The outcome of a request that arrives while a script is busy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WhileBusy {
    /// The request and the client's later input wait until the script ends.
    Later,
    /// Send this reply.
    Answered(Vec<u8>),
    /// Send this reply, and abort the script with an error.
    Killed(Vec<u8>),
    /// Exit the process immediately (`SHUTDOWN NOSAVE`).
    Exit,
}

/// One run of a script.
#[derive(Clone, Copy, Debug)]
pub struct ScriptRun<'a> {
    /// The SHA-1 of the script.
    pub sha: &'a Sha,
    /// The source, with the `#!` line blanked so that line numbers are preserved.
    pub body: &'a [u8],
    /// `KEYS`
    pub keys: &'a [&'a [u8]],
    /// `ARGV`
    pub args: &'a [&'a [u8]],
    /// `busy-reply-threshold`: the time after which other clients get a BUSY error; 0 means never.
    pub limit_ms: u64,
    /// In a cluster, the node timeout. A node sends nothing on the bus while a script runs, so
    /// after this time other nodes consider it failed.
    pub patience_ms: Option<u64>,
}

// The name in earlier releases.
pub use self::ScriptRun as Script;

/// How a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ended {
    /// The reply has not been counted in the error statistics.
    Plainly,
    /// The reply is a command's error that has already been counted.
    WithCountedError,
}

/// The SHA-1 of a script in lower-case hexadecimal.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Sha([u8; 40]);

impl Sha {
    /// Hashes `text`.
    #[must_use]
    pub fn of(text: &[u8]) -> Self {
        use sha1::Digest as _;
        const DIGITS: &[u8; 16] = b"0123456789abcdef";
        let sum: [u8; 20] = sha1::Sha1::digest(text).into();
        let mut name = [0; 40];
        for (pair, byte) in name.chunks_exact_mut(2).zip(sum) {
            pair[0] = DIGITS[usize::from(byte >> 4)];
            pair[1] = DIGITS[usize::from(byte & 15)];
        }
        Self(name)
    }

    /// Parses a digest sent by a client, ignoring case. Returns `None` unless it has 40 bytes.
    #[must_use]
    pub fn spelled(hex: &[u8]) -> Option<Self> {
        let name: [u8; 40] = hex.try_into().ok()?;
        Some(Self(name.map(|byte| byte.to_ascii_lowercase())))
    }

    /// The hexadecimal digits.
    #[must_use]
    pub const fn as_bytes(&self) -> &[u8] {
        &self.0
    }
}

impl fmt::Display for Sha {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(f, "{}", char::from(*byte)))
    }
}

impl fmt::Debug for Sha {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// The flags of a script after `#!lua`; a script without that line follows older rules.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "flags of the specification, each by itself")]
pub(crate) struct ScriptFlags {
    /// Whether the script has a `#!lua` line.
    pub declared: bool,
    /// `no-writes`
    pub no_writes: bool,
    /// `allow-oom`
    pub allow_oom: bool,
    /// `allow-stale`
    pub allow_stale: bool,
    /// `no-cluster`
    pub no_cluster: bool,
    /// `allow-cross-slot-keys`
    pub allow_cross_slot: bool,
}

/// A script in the cache.
#[derive(Clone, Debug)]
pub(crate) struct CachedScript {
    /// See [`ScriptRun::body`].
    pub body: Arc<[u8]>,
    pub flags: ScriptFlags,
}

/// The scripting state of a node.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a question of its own")]
pub(crate) struct Scripts {
    /// Scripts stay cached until SCRIPT FLUSH, as in Redis 7.0.
    pub cache: BTreeMap<Sha, CachedScript>,
    /// The total size of the cached sources.
    pub bytes: u64,
    /// The client sent ASKING before the running command: calls of a script may rely on it.
    pub asking: bool,
    /// Scripts may call `noscript` commands (`DEBUG SET-DISABLE-DENY-SCRIPTS`).
    pub allow_noscript: bool,
    /// A script is running.
    pub is_running: bool,
    /// The reply of the running command is an error that was counted already.
    pub is_error_counted: bool,
    pub engine: EngineSlot,
}

/// The engine, if the driver has one.
#[derive(Debug, Default)]
pub(crate) struct EngineSlot(pub Option<Box<dyn ScriptEngine>>);

impl Clone for EngineSlot {
    /// An engine is not state, so a copy of a node has none.
    fn clone(&self) -> Self {
        Self(None)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_is_named_by_its_sha1() {
        let name = Sha::of(b"return 1");
        assert_eq!(alloc::format!("{name}"), "e0e1f9fabfc9d4800c877a703b823ac0578ff8db");
        assert_eq!(Sha::spelled(b"E0E1F9FABFC9D4800C877A703B823AC0578FF8DB"), Some(name));
        assert_eq!(Sha::spelled(b"e0e1"), None);
    }
}
