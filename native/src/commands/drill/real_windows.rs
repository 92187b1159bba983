//! Takes the place of `real` on Windows. A drill on processes runs in the person's Unix shell, so here every drill
//! is simulated.

use std::process::ExitCode;

use anyhow::{Result, bail};
use slotscope_tutorial::drill::{Drill, Script};

use super::RealArgs;

const LACK: &str = "lacks-unix";

/// Why the drill is simulated, as the id of a sentence.
pub(super) const fn lack(_: &Script) -> Option<&'static str> {
    Some(LACK)
}

pub(super) fn play(drill: Drill, _: &RealArgs, _: bool) -> Result<()> {
    bail!({ drill }.words.say(LACK))
}

/// No shell of a drill calls this program by a tool's name.
pub(crate) const fn tool(_: &str, _: &[String]) -> Option<ExitCode> {
    None
}
