//! `rename-command`: what clients and scripts have to call a command, and which ones are gone.
//!
//! A request gets its usual name back before anything else looks at it, so the rest of the server
//! knows nothing of other names.
//!
//! Differs from Redis: replicas and the append only file get a command under its usual name.

use alloc::{string::String, vec::Vec};

/// The commands that have another name, each by its usual one; an empty name is none at all.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Renamed(Vec<(&'static str, String)>);

/// What the first word of a request stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResolvedCommand {
    /// Whatever it stands for on any server.
    AsUsual,
    /// The command of this usual name.
    Instead(&'static str),
    /// Nothing: its command has another name, or none.
    Gone,
}

impl Renamed {
    /// From now on the command that is usually called `usual` answers to `name` only.
    pub fn set(&mut self, usual: &'static str, name: &str) {
        self.0.retain(|(command, _)| *command != usual);
        self.0.push((usual, name.into()));
    }

    /// What `word` stands for; letter case does not matter.
    #[must_use]
    pub fn called(&self, word: &[u8]) -> ResolvedCommand {
        let is = |name: &str| !name.is_empty() && name.as_bytes().eq_ignore_ascii_case(word);
        match self.0.iter().find(|(_, name)| is(name)) {
            Some((usual, _)) => ResolvedCommand::Instead(usual),
            None if self.0.iter().any(|(usual, _)| is(usual)) => ResolvedCommand::Gone,
            None => ResolvedCommand::AsUsual,
        }
    }

    /// A request with the usual name of its command, kept in `spare` if that is another one; `None`
    /// if the command is gone.
    pub(crate) fn usual<'a, 'w>(
        &self,
        words: &'a [&'w [u8]],
        spare: &'a mut Vec<&'w [u8]>,
    ) -> Option<&'a [&'w [u8]]> {
        let Some((first, rest)) = words.split_first() else { return Some(words) };
        match self.called(first) {
            ResolvedCommand::AsUsual => Some(words),
            ResolvedCommand::Gone => None,
            ResolvedCommand::Instead(usual) => {
                spare.push(usual.as_bytes());
                spare.extend(rest);
                Some(spare)
            }
        }
    }
}
