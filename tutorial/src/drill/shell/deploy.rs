//! `deploy`: rolls out a prepared release of a drill's application.

use std::rc::Rc;

use super::{CommandError, CommandResult, Interpreter};

/// A rollout takes so long that finding the cause is faster than trying every release.
const ROLLOUT_MS: u64 = 120_000;

impl Interpreter<'_> {
    pub(super) fn deploy(&mut self, args: &[&str]) -> CommandResult {
        let drill = Rc::clone(&self.drill_world.drill);
        let releases = &drill.script.releases;
        let name = args.join(" ");
        let Some(operations) = releases.get(&name) else {
            let names = releases.keys().cloned().collect::<Vec<_>>().join(" | ");
            return Err(CommandError::Refused(self.messages.count("usage-deploy", names)));
        };
        self.drill_world.wait(ROLLOUT_MS.min(self.drill_world.remaining_ms()));
        for operation in operations {
            self.drill_world.apply(operation.clone()).map_err(CommandError::Operation)?;
        }
        Ok(self.messages.count("deployed", name))
    }
}
