//! `rename-command`: renaming and disabling commands.
//!
//! A request's original command name is restored before dispatch, so the rest of the server never
//! sees the new names.
//!
//! Differs from Redis: replicas and the append only file get a command under its original name.

use alloc::{string::String, vec::Vec};

/// The renamed commands, as pairs of original and new name. An empty new name disables the command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Renamed(Vec<(&'static str, String)>);

/// The result of looking up a request's command name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResolvedCommand {
    /// The name is not affected by any renaming.
    AsUsual,
    /// The name is the new name of this command.
    Instead(&'static str),
    /// The command has been renamed or disabled.
    Gone,
}

impl Renamed {
    /// Renames the command `original` to `name`.
    pub fn set(&mut self, original: &'static str, name: &str) {
        self.0.retain(|(command, _)| *command != original);
        self.0.push((original, name.into()));
    }

    /// Looks up a command name, ignoring case.
    #[must_use]
    pub fn called(&self, command: &[u8]) -> ResolvedCommand {
        let is = |name: &str| !name.is_empty() && name.as_bytes().eq_ignore_ascii_case(command);
        match self.0.iter().find(|(_, name)| is(name)) {
            Some((original, _)) => ResolvedCommand::Instead(original),
            None if self.0.iter().any(|(original, _)| is(original)) => ResolvedCommand::Gone,
            None => ResolvedCommand::AsUsual,
        }
    }

    /// Restores the original command name in a request, using `buffer` if it differs. Returns
    /// `None` if the command is not available under this name.
    pub(crate) fn resolve_args<'a, 'w>(
        &self,
        args: &'a [&'w [u8]],
        buffer: &'a mut Vec<&'w [u8]>,
    ) -> Option<&'a [&'w [u8]]> {
        let Some((first, rest)) = args.split_first() else { return Some(args) };
        match self.called(first) {
            ResolvedCommand::AsUsual => Some(args),
            ResolvedCommand::Gone => None,
            ResolvedCommand::Instead(original) => {
                buffer.push(original.as_bytes());
                buffer.extend(rest);
                Some(buffer)
            }
        }
    }
}
