//! Lines that were typed at the prompt of a server, as lessons and drills store them.

use slotscope_core::server::command;

/// Splits `7000> GET foo` into the port and the rest.
#[must_use]
pub fn split_prompt(line: &str) -> Option<(u16, &str)> {
    let (port, rest) = line.split_once('>')?;
    Some((port.parse().ok()?, rest.trim_start()))
}

/// Whether a server has a command of this name.
#[must_use]
pub fn is_server_command(name: &str) -> bool {
    name.eq_ignore_ascii_case("sentinel")
        || command::names_like(None, name).any(|known| known.len() == name.len())
}
