//! The lines that control simulated applications in the Lab, such as `lock start A`.

use slotscope_core::sim::{
    Event, Operation, OperationError, Unit,
    apps::{
        APPLICATIONS_MAX, AppEvent, AppRefusal,
        load::{FILLED_BYTES_MAX, LoadEvent},
    },
};

use super::{CommandError, CommandResult, Interpreter, Place};
use crate::drill::Messages;

impl Interpreter<'_> {
    /// Runs a line for applications. Returns `None` for any other command.
    pub(super) fn application_command(
        &mut self,
        name: &str,
        rest: &[&str],
    ) -> Option<CommandResult> {
        let name = name.to_ascii_lowercase();
        let world = &self.drill_world.world;
        let is_operation = match (name.as_str(), rest) {
            _ if self.is_drill() => false,
            ("help", ["apps"]) => return Some(Ok(self.messages.text("apps-help") + "\n")),
            // `stop` also takes a port, and `SYNC` is a command of the server.
            ("stop", [app]) => world.applications().iter().any(|known| known.name == *app),
            ("stop", _) | ("sync", []) => false,
            _ => Operation::is_keyword(&name),
        };
        is_operation.then(|| self.apply_line(&[&[name.as_str()], rest].concat()))
    }

    fn apply_line(&mut self, args: &[&str]) -> CommandResult {
        if self.shell.place != Place::Lab {
            return Err(CommandError::Usage("apps-only-in-lab"));
        }
        let world = &self.drill_world.world;
        let since = world.next_seq();
        for operation in Operation::parse(args, &world.ports()).map_err(CommandError::Operation)? {
            self.drill_world.apply(operation).map_err(CommandError::Operation)?;
        }
        let mut events = self.drill_world.world.events(since).iter();
        match events.find_map(|record| self.messages.refusal(&record.event)) {
            Some(message) => Err(CommandError::Refused(message)),
            None => Ok("OK\n".into()),
        }
    }
}

impl Messages {
    /// Says why an operation is not valid.
    #[must_use]
    pub fn operation_error(self, error: &OperationError) -> String {
        match error {
            OperationError::Usage(form) => self.format("apps-usage", &[("form", form)]),
            OperationError::Limit { what, min, max, unit } => self.format(
                "apps-limit",
                &[("name", what), ("min", &unit.format(*min)), ("max", &unit.format(*max))],
            ),
            OperationError::UnknownServer(name) => self.count("apps-no-server", name),
            other => other.to_string(),
        }
    }

    /// If this event says that a valid operation had no effect, gives the reason.
    #[must_use]
    pub fn refusal(self, event: &Event) -> Option<String> {
        Some(match event {
            Event::App(AppEvent::Refused { app, reason, .. }) => match reason {
                AppRefusal::TooMany => self.count("apps-too-many", APPLICATIONS_MAX),
                AppRefusal::OtherKind => self.count("apps-other-kind", app),
                AppRefusal::Busy => self.count("apps-busy", app),
                _ => self.count("apps-not-running", app),
            },
            Event::Load(LoadEvent::FillRefused) => {
                self.count("apps-too-much-data", Unit::Bytes.format(FILLED_BYTES_MAX))
            }
            _ => return None,
        })
    }
}
