//! The drill shell, as used in the Lab.
//!
//! A line runs in a copy of the world, and the Lab repeats its actions. The Lab's clock keeps
//! running, so a single command is not waited for: the rest of its output arrives as records.

use std::rc::Rc;

use slotscope_core::{
    sim::{NodePlan, Record, TimedOperation, World},
    time::Instant,
};

use super::{
    Connection, Messages,
    lesson_shell::drill,
    monitoring::Monitoring,
    shell::{Place, Shell},
    world::DrillWorld,
};
use crate::{Lang, TypedLine};

/// The real addresses of a pasted cluster.
pub trait AddressBook {
    /// The simulated port of the server at `host:port`.
    fn port_at(&self, address: &str) -> Option<u16>;
    /// Whether the ports on this host are the simulated ones.
    fn is_local(&self, host: &str) -> bool;
}

/// The result of a line in the Lab.
#[derive(Clone, Debug)]
pub struct LabLine {
    /// The actions for the Lab to repeat.
    pub actions: Vec<TimedOperation>,
    /// When the line ended.
    pub until: Instant,
    /// The terminal's output.
    pub output: String,
    /// The shell's own error messages in the output.
    pub errors: Vec<String>,
}

/// The shell of the Lab, which keeps its state between lines.
#[derive(Clone, Debug, Default)]
pub struct LabShell(Shell);

impl LabShell {
    /// The server of the prompt after the last line.
    #[must_use]
    pub const fn connection(&self) -> Option<Connection> {
        self.0.connection
    }

    /// Runs a line that begins with its prompt. `past` has the records up to the world's present.
    pub fn execute(
        &mut self,
        line: &str,
        (world, past): (&World, &[Record]),
        addresses: &dyn AddressBook,
        lang: Lang,
    ) -> LabLine {
        let (mut plan, messages) = (world.plan().clone(), Messages(lang));
        // The shell finds servers in the plan, which lacks those that were added since.
        if let Some(template) = plan.nodes.first().cloned() {
            let nodes = world.hosts().into_iter();
            plan.nodes = nodes
                .map(|host| NodePlan { port: host.port, runs: host.runs, ..template.clone() })
                .collect();
        }
        let mut monitoring = Monitoring::default();
        monitoring.read(past, world);
        monitoring.printed.clear();
        let mut drill_world = DrillWorld {
            drill: Rc::new(drill(plan, Vec::new(), world.now(), messages)),
            world: world.without_past(),
            monitoring,
            stopped: Vec::new(),
            changes: 0,
            performed: Some(Vec::new()),
        };
        self.0.enter(Place::Lab, false);
        let outcome = self.0.execute(line, &mut drill_world, Some(addresses));
        let until = drill_world.now();
        if until.ms_since(world.now()) > TypedLine::MAX_DURATION_MS {
            let output = messages.count("practice-too-long", TypedLine::MAX_DURATION_MS / 1000);
            let errors = vec![output.clone()];
            return LabLine { actions: Vec::new(), until: world.now(), output, errors };
        }
        let actions = drill_world.performed.unwrap_or_default();
        LabLine { actions, until, output: outcome.output, errors: outcome.errors }
    }
}
