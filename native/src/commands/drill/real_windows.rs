//! Replaces `real` on Windows. A real drill needs a Unix shell, so every drill is simulated here.

use std::process::ExitCode;

use anyhow::{Result, bail};
use slotscope_tutorial::drill::{Drill, Script};

use super::RealArgs;

const REASON: &str = "lacks-unix";

/// The ID of the message that says why the drill is simulated.
pub(super) const fn unsupported_reason(_: &Script) -> Option<&'static str> {
    Some(REASON)
}

pub(super) fn play(_: Drill, _: &RealArgs, _: bool) -> Result<()> {
    bail!("drills on real processes need a Unix shell")
}

/// Always `None`, because there is no drill shell that could call a tool.
pub(crate) const fn tool(_: &str, _: &[String]) -> Option<ExitCode> {
    None
}
