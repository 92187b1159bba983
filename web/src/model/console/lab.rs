//! The terminal of the Lab and of free play. Its transcript is part of the run, so rewinding
//! removes later commands.

use slotscope_core::{
    sim::{Action, Terminal},
    time::Instant,
};
use slotscope_tutorial::drill::{AddressBook, LabLine, LabShell, expand_node_id};

use super::{Row, transcript::exchanges};
use crate::{
    model::{Page, Run, addresses::Addresses},
    source::{picture::Picture, sim::AnnotationKind},
};

struct PastedAddresses<'a>(Addresses, &'a Picture);

impl AddressBook for PastedAddresses<'_> {
    fn port_at(&self, address: &str) -> Option<u16> {
        self.0.server_at(address).map(|host| self.1.port(host))
    }

    fn is_local(&self, host: &str) -> bool {
        self.0.is_local(host)
    }
}

impl Run {
    /// The commands up to the moment on the screen.
    #[must_use]
    pub fn transcript(&self) -> Vec<Row> {
        self.transcript_since(Instant::ZERO)
    }

    pub(super) fn transcript_since(&self, since: Instant) -> Vec<Row> {
        let (records, notes) = (self.sim.history().until(self.now()), self.sim.annotations());
        let records = &records[records.partition_point(|record| record.at < since)..];
        let notes = &notes[..notes.partition_point(|note| note.at <= self.now())];
        exchanges(records, notes, &self.picture).into_iter().map(Row::Command).collect()
    }
}

impl Page {
    pub(super) fn run_lab_line(&mut self, typed: &str) {
        let (port, line) = self.address_line(typed);
        match self.run.sim.world().terminal() {
            Terminal::Asks | Terminal::Busy if line == "^C" => self.act(Action::Interrupt),
            Terminal::Asks => {
                self.act(Action::Type(expand_node_id(self.run.sim.world(), &line).unwrap_or(line)));
                self.playback.playing = true;
            }
            _ if line.is_empty() || line == "^C" => {}
            _ if line.eq_ignore_ascii_case("clear") => self.clear_run_transcript(),
            Terminal::Free | Terminal::Busy => self.execute_lab_line(port, &line),
        }
    }

    fn clear_run_transcript(&mut self) {
        let twin = self.run.beside.as_mut().filter(|beside| beside.is_twin);
        for sim in twin.map(|twin| &mut twin.run.sim).into_iter().chain([&mut self.run.sim]) {
            sim.annotate_since(sim.position(), AnnotationKind::Clear);
        }
        self.lesson.terminal.clear();
        self.refresh();
    }

    fn execute_lab_line(&mut self, port: u16, line: &str) {
        self.run.sync_other();
        let execute = |shell: &mut LabShell, run: &Run| {
            let addresses =
                PastedAddresses(Addresses::new(&run.picture, &self.pasted_nodes), &run.picture);
            let state = (run.sim.world(), run.sim.history().until(run.sim.now()));
            (
                run.sim.position(),
                shell.execute(&format!("{port}> {line}"), state, &addresses, self.settings.lang),
            )
        };
        // The other version gets the same actions, but may answer differently.
        let of_twin =
            self.run.twin().map(|twin| execute(&mut self.console.lab_shell.clone(), twin));
        let (start, result) = execute(&mut self.console.lab_shell, &self.run);
        for entry in &result.actions {
            self.run.sim.seek(entry.at);
            self.run.act(vec![entry.operation.clone()]);
            self.playback.playing |=
                matches!(entry.operation.as_action(), None | Some(Action::Manage(_)))
                    && result.until == start.0;
        }
        if result.until > start.0 {
            self.run.sim.seek(result.until);
            self.after_seek();
        }
        let note = |LabLine { output, errors, .. }| AnnotationKind::Line {
            port,
            line: line.into(),
            output,
            errors,
        };
        self.run.sim.annotate_since(start, note(result));
        if let Some(((start, result), twin)) = of_twin.zip(self.run.beside.as_mut()) {
            twin.run.sim.annotate_since(start, note(result));
        }
        if let Some(connection) = self.console.lab_shell.connection() {
            self.set_connection(connection);
        }
        self.refresh();
    }
}
