//! Error replies for unknown commands and wrong arity.

use core::fmt;

use super::{
    Args,
    table::{Command, Unknown},
};
use crate::server::resp::ReplyBuf;

/// Replies that the command or subcommand is unknown.
pub(super) fn reply_unknown(unknown: Unknown, args: Args<'_>, reply: &mut ReplyBuf) {
    let name = |at: usize| LossyUtf8(args.get(at).map_or(&[][..], |arg| truncate(arg, SHOWN_MAX)));
    match unknown {
        Unknown::Command => {
            let rest = QuotedArgs(args.get(1..).unwrap_or_default());
            reply.error_fmt(format_args!(
                "ERR unknown command '{}', with args beginning with: {rest}",
                name(0)
            ));
        }
        Unknown::Subcommand(container) => reply.error_fmt(format_args!(
            "ERR unknown subcommand '{}'. Try {} HELP.",
            name(1),
            Upper(container.name)
        )),
    }
}

/// Replies that the number of arguments is wrong.
pub(super) fn reply_wrong_arity(command: &Command, reply: &mut ReplyBuf) {
    reply.error_fmt(format_args!(
        "ERR wrong number of arguments for '{}{}' command",
        command.container, command.name
    ));
}

/// How many bytes of a request an error repeats.
const SHOWN_MAX: usize = 128;

fn truncate(arg: &[u8], max: usize) -> &[u8] {
    arg.get(..max).unwrap_or(arg)
}

/// Displays bytes, replacing invalid UTF-8.
pub(super) struct LossyUtf8<'a>(pub &'a [u8]);

impl fmt::Display for LossyUtf8<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for chunk in self.0.utf8_chunks() {
            f.write_str(chunk.valid())?;
            if !chunk.invalid().is_empty() {
                f.write_str("\u{FFFD}")?;
            }
        }
        Ok(())
    }
}

/// Displays the first [`SHOWN_MAX`] bytes of the arguments, each quoted and followed by a space.
struct QuotedArgs<'a>(&'a [&'a [u8]]);

impl fmt::Display for QuotedArgs<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut used = 0;
        for arg in self.0 {
            if used >= SHOWN_MAX {
                break;
            }
            let part = truncate(arg, SHOWN_MAX - used);
            write!(f, "'{}' ", LossyUtf8(part))?;
            used += part.len() + 3;
        }
        Ok(())
    }
}

struct Upper(&'static str);

impl fmt::Display for Upper {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for letter in self.0.chars() {
            fmt::Write::write_char(f, letter.to_ascii_uppercase())?;
        }
        Ok(())
    }
}
