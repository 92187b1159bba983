//! `redis-cli --hotkeys` and `--bigkeys` against a simulated server.
//!
//! A scan sends a command or two for each key. They run in a copy of the world, or every replay
//! and every shared link would have to contain them.

use slotscope_core::{
    client::Value,
    sim::{Action, HostIdx, World},
};

use super::{CommandError, CommandResult, Interpreter};
use crate::key_scan::{KeyScan, ScanIo};

/// The most commands of one scan, so that the page stays responsive. It is enough for the 20,000
/// keys of the largest `load fill`.
const SCAN_COMMANDS_MAX: u32 = 50_000;

impl Interpreter<'_> {
    pub(super) fn scan_keys(&mut self, host: HostIdx, scan: KeyScan) -> CommandResult {
        let world = self.drill_world.world.without_past();
        let mut io = SimulatedIo { world, host, commands: 0, output: String::new() };
        match scan.run(None, &mut io) {
            Ok(()) => Ok(io.output),
            Err(_) if io.commands > SCAN_COMMANDS_MAX => {
                Err(CommandError::TooManyCommands { limit: SCAN_COMMANDS_MAX })
            }
            Err(error) => {
                // As on standard error, a filter must not hide it.
                self.terminal += &format!("{error}\n");
                self.succeeded = false;
                Ok(String::new())
            }
        }
    }
}

struct SimulatedIo {
    world: World,
    host: HostIdx,
    commands: u32,
    output: String,
}

impl ScanIo for SimulatedIo {
    fn request(&mut self, args: &[&[u8]]) -> Option<Value> {
        self.commands += 1;
        if self.commands > SCAN_COMMANDS_MAX {
            return None;
        }
        let args = args.iter().map(|arg| String::from_utf8_lossy(arg).into_owned()).collect();
        self.world.interject(Action::Command(self.host, args))
    }

    fn print(&mut self, text: &str) -> Option<()> {
        self.output += text;
        Some(())
    }
}
