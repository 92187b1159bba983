//! The state of MIGRATE commands in progress, and their cached connections.
//!
//! `handlers/migrate` sends the keys and handles the replies. `pauses` postpones writes to those keys
//! in the meantime.

use alloc::{
    collections::{BTreeMap, VecDeque},
    string::{String, ToString as _},
    vec::Vec,
};

use crate::{
    endpoint::Target,
    fnv::Fnv,
    id::{ClientId, LinkId},
    server::store::Key,
    time::Instant,
};

/// The connections that MIGRATE has opened to other servers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Migrations {
    pub links: BTreeMap<LinkId, Link>,
    dialled: u64,
}

/// A connection to a target. It is cached after its task, because the next one often has the same
/// target.
#[derive(Clone, Debug)]
pub(crate) struct Link {
    pub to: Target,
    pub stage: Stage,
    /// The AUTH command that was sent on this link.
    pub auth: Option<Vec<Vec<u8>>>,
    /// The database that was selected on this link.
    pub database: Option<i64>,
    /// Whether the target has ever replied on this link.
    pub has_replied: bool,
    /// The I/O deadline or, for an idle link, the time to close it.
    pub deadline: Instant,
    /// Received bytes that do not form a complete reply yet.
    inbox: Vec<u8>,
}

/// The state of a link.
#[derive(Clone, Debug)]
pub(crate) enum Stage {
    /// Connecting, for this task.
    Dialling(Task),
    /// The keys were sent and replies are pending.
    Sent(Task),
    /// Cached for reuse.
    Idle,
}

/// One MIGRATE command in progress.
#[derive(Clone, Debug)]
pub(crate) struct Task {
    /// The blocked client.
    pub client: ClientId,
    /// The keys that are locked against writes.
    pub keys: Vec<Key>,
    /// Keys whose RESTORE has no reply yet, in the order sent.
    pub pending: VecDeque<Key>,
    /// Keys that the target has restored.
    pub restored: Vec<Key>,
    /// Outstanding replies to AUTH and SELECT, which precede those to RESTORE.
    pub setup_replies: u32,
    /// The number of replies received.
    pub replies: u32,
    /// AUTH or SELECT was refused.
    pub setup_failed: bool,
    /// The first error reply from the target.
    pub error: Option<String>,
    /// The source database.
    pub source_database: u32,
    /// The target database.
    pub database: i64,
    pub copy: bool,
    pub replace: bool,
    pub auth: Option<Vec<Vec<u8>>>,
    pub timeout_ms: u64,
}

impl Migrations {
    /// Allocates the ID of a new link.
    pub fn next_link_id(&mut self) -> LinkId {
        self.dialled += 1;
        LinkId(MIGRATION_LINK | self.dialled)
    }

    /// Finds an idle link to `to` with the same credentials.
    pub fn find_idle(&self, to: &Target, auth: Option<&Vec<Vec<u8>>>) -> Option<LinkId> {
        let is_match = |link: &Link| {
            matches!(link.stage, Stage::Idle) && link.to == *to && link.auth.as_ref() == auth
        };
        self.links.iter().find(|(_, link)| is_match(link)).map(|(id, _)| *id)
    }

    /// The earliest deadline of any link.
    pub fn next_deadline(&self) -> Instant {
        self.links.values().map(|link| link.deadline).min().unwrap_or(Instant::NEVER)
    }

    /// Adds this state to the node's digest.
    pub fn hash_into(&self, hash: &mut Fnv) {
        hash.u64(self.dialled);
        for (id, link) in &self.links {
            hash.u64(id.0);
            hash.u64(link.deadline.as_micros());
            hash.bytes(link.to.to_string().as_bytes());
            hash.bytes(&link.inbox);
            let (stage, task) = match &link.stage {
                Stage::Dialling(task) => (1, Some(task)),
                Stage::Sent(task) => (2, Some(task)),
                Stage::Idle => (0, None),
            };
            hash.u64(stage);
            for key in task.into_iter().flat_map(|task| task.keys.iter().chain(&task.pending)) {
                hash.bytes(key);
            }
        }
    }
}

impl Link {
    /// A link that is being dialled for a task.
    pub const fn dialling(to: Target, task: Task, until: Instant) -> Self {
        Self {
            to,
            stage: Stage::Dialling(task),
            auth: None,
            database: None,
            has_replied: false,
            deadline: until,
            inbox: Vec::new(),
        }
    }

    /// The current task, if any.
    pub fn task_mut(&mut self) -> Option<&mut Task> {
        match &mut self.stage {
            Stage::Dialling(task) | Stage::Sent(task) => Some(task),
            Stage::Idle => None,
        }
    }

    /// Removes the current task and makes the link idle.
    pub fn take_task(&mut self) -> Option<Task> {
        match core::mem::replace(&mut self.stage, Stage::Idle) {
            Stage::Dialling(task) | Stage::Sent(task) => Some(task),
            Stage::Idle => None,
        }
    }

    /// Buffers received bytes. Returns `false` if the buffer limit is exceeded.
    pub fn receive(&mut self, bytes: &[u8]) -> bool {
        self.inbox.extend_from_slice(bytes);
        self.inbox.len() <= INBOX_MAX
    }

    /// Takes the next reply, without its line ending. Every command sent here has a one-line reply.
    pub fn next_reply(&mut self) -> Option<String> {
        let end = memchr::memchr(b'\n', &self.inbox)?;
        let line = self.inbox[..end].strip_suffix(b"\r").unwrap_or(&self.inbox[..end]);
        let line = String::from_utf8_lossy(line).into_owned();
        self.inbox.drain(..=end);
        Some(line)
    }

    /// Whether unread bytes remain.
    pub fn has_more(&self) -> bool {
        !self.inbox.is_empty()
    }
}

impl Task {
    /// Records one reply.
    pub fn on_reply(&mut self, line: &str) {
        let error = line.strip_prefix('-').map(String::from);
        self.replies += 1;
        if self.setup_replies > 0 {
            self.setup_replies -= 1;
            self.setup_failed |= error.is_some();
        } else if let Some(key) = self.pending.pop_front() {
            // After a failed SELECT, an OK means that the key went to the wrong database.
            if error.is_none() && !self.setup_failed {
                self.restored.push(key);
            }
        }
        if self.error.is_none() {
            self.error = error;
        }
    }

    /// Whether any reply has arrived.
    pub fn has_replies(&self) -> bool {
        self.replies > 0
    }

    /// Whether all replies have arrived.
    pub fn is_complete(&self) -> bool {
        self.setup_replies == 0 && self.pending.is_empty()
    }
}

/// Bit 61 marks migration links among a node's outbound links.
const MIGRATION_LINK: u64 = 1 << 61;
/// Replies are short lines; no real server sends this much.
const INBOX_MAX: usize = 1 << 20;
