//! Acting on a world without dropping its scheduled actions.
//!
//! [`World::act`] drops the scheduled actions, as the Lab needs. A drill needs the opposite: a
//! planned fault happens on time, whatever the user has typed.

use super::{Action, HostIdx, Operation, OperationError, World, conn::ConnEndRef};
use crate::{
    client::Value,
    config::Config,
    rng::{Rng, Seed},
};

impl World {
    /// Applies an action now, and keeps the scheduled ones. Returns the reply, if the action is a
    /// command that has one.
    pub fn interject(&mut self, action: Action) -> Option<Value> {
        self.keeping_schedule(|world| world.apply_now(action.into()))
    }

    /// Like [`World::apply`], but keeps the scheduled operations.
    ///
    /// # Errors
    /// As [`World::apply`].
    pub fn interject_operation(&mut self, operation: Operation) -> Result<(), OperationError> {
        self.keeping_schedule(|world| world.apply(operation))
    }

    fn keeping_schedule<R>(&mut self, apply: impl FnOnce(&mut Self) -> R) -> R {
        // First apply the operations that are due at this instant.
        self.seek(self.now());
        let scheduled = self.scheduled().to_vec();
        let result = apply(self);
        self.schedule(&scheduled);
        result
    }

    /// A cheap copy without past records, for experiments.
    #[must_use]
    pub fn without_past(&self) -> Self {
        self.clone_without_records()
    }

    /// Reseeds the network and the nodes. The journal does not record this, so it cannot replay
    /// such a run.
    pub fn change_luck(&mut self, seed: u64) {
        self.reseed(&mut Rng::new(Seed::from_u64(seed)));
    }

    /// How long a packet takes between two machines, without jitter; `None` if it never arrives.
    #[must_use]
    pub fn way_us(&self, from: HostIdx, to: HostIdx) -> Option<u32> {
        let net = &self.state().net;
        net.is_reachable(ConnEndRef::Host(from), ConnEndRef::Host(to))
            .then(|| net.latency_us(from, to))
    }

    /// The running configuration of a machine's server, or `None` while it is down.
    #[must_use]
    pub fn directives(&self, host: HostIdx) -> Option<&Config> {
        self.node(host).map(crate::Node::config)
    }

    /// The configuration that a machine's server will load at its next start.
    #[must_use]
    pub fn directives_on_disk(&self, host: HostIdx) -> Option<Config> {
        let host = self.state().hosts.get(usize::from(host.0))?;
        let saved = host.disk.directives.as_deref().cloned();
        Some(saved.unwrap_or_else(|| Config { port: host.port, ..self.base_config().clone() }))
    }
}

#[cfg(test)]
mod tests {
    use alloc::string::String;

    use super::*;
    use crate::{
        sim::{Plan, TimedAction},
        time::Instant,
    };

    fn run_command(world: &mut World, line: &str) -> String {
        let args = line.split(' ').map(String::from).collect();
        world.interject(Action::Command(HostIdx(5), args));
        world.seek(world.now().plus_ms(100));
        world.directives(HostIdx(5)).unwrap().value("masterauth").unwrap()
    }

    #[test]
    fn interject_keeps_scheduled_actions_and_replays() {
        let at = Instant::from_millis;
        let mut world = World::new(Plan::cluster(1, 3, 1)).unwrap();
        world.expect(&[TimedAction { at: at(9000), action: Action::Kill(HostIdx(2)) }]);
        world.seek(at(5000));
        world.interject(Action::Kill(HostIdx(4)));
        assert_eq!(world.ahead().len(), 1);
        world.seek(at(10_000));
        assert!(world.ahead().is_empty() && !world.hosts()[2].up && !world.hosts()[4].up);
        let again = World::replay(world.plan().clone(), world.journal(), world.now()).unwrap();
        assert_eq!(again.digest(), world.digest());
    }

    #[test]
    fn only_a_rewritten_setting_survives_a_restart() {
        let mut world = World::new(Plan::cluster(1, 3, 1)).unwrap();
        let restart = |world: &mut World| {
            world.interject(Action::Kill(HostIdx(5)));
            world.interject(Action::Restart(HostIdx(5)));
            run_command(world, "PING")
        };
        assert_eq!(run_command(&mut world, "CONFIG SET masterauth a"), "a");
        assert_eq!(restart(&mut world), "");
        run_command(&mut world, "CONFIG SET masterauth b");
        run_command(&mut world, "CONFIG REWRITE");
        assert_eq!(restart(&mut world), "b");
        // CONFIG REWRITE fails on a full disk.
        world.interject(Action::DiskFull(HostIdx(5), true));
        run_command(&mut world, "CONFIG SET masterauth c");
        run_command(&mut world, "CONFIG REWRITE");
        assert_eq!(world.directives_on_disk(HostIdx(5)).unwrap().value("masterauth").unwrap(), "b");
    }
}
