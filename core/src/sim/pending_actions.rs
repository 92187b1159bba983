//! Planned faults that still happen while somebody works on the cluster.
//!
//! [`World::act`] begins another future and drops the old one, as the Lab needs it. On call it is the other way
//! round: the backup runs at its hour, whatever was typed before.

use alloc::vec::Vec;

use super::{Action, HostIdx, TimedAction, World, conn::ConnEndRef};
use crate::{
    client::Value,
    config::Config,
    rng::{Rng, Seed},
};

impl World {
    /// The entries of the journal that are not carried out yet.
    #[must_use]
    pub fn ahead(&self) -> &[TimedAction] {
        self.journal().get(self.state().applied..).unwrap_or_default()
    }

    /// Does something now, and leaves what is planned in place. The reply, if it was a command that has one.
    pub fn interject(&mut self, action: Action) -> Option<Value> {
        // What is due at this instant is no longer ahead.
        self.seek(self.now());
        let ahead: Vec<TimedAction> = self.ahead().to_vec();
        let reply = self.do_now(action);
        self.expect(&ahead);
        reply
    }

    /// A copy without past records: a small one, to try something out.
    #[must_use]
    pub fn without_past(&self) -> Self {
        self.bare()
    }

    /// From here on, chance falls otherwise. No journal can tell such a run.
    pub fn change_luck(&mut self, luck: u64) {
        self.reseed(&mut Rng::new(Seed::from_u64(luck)));
    }

    /// How long a packet takes between two machines, without jitter; `None` if it never arrives.
    #[must_use]
    pub fn way_us(&self, from: HostIdx, to: HostIdx) -> Option<u32> {
        let net = &self.state().net;
        net.passable(ConnEndRef::Host(from), ConnEndRef::Host(to)).then(|| net.latency_us(from, to))
    }

    /// The directives that the server on a machine runs with; `None` while it is down.
    #[must_use]
    pub fn directives(&self, host: HostIdx) -> Option<&Config> {
        self.node(host).map(crate::Node::config)
    }

    /// The directives that it will find at its next start.
    #[must_use]
    pub fn directives_on_disk(&self, host: HostIdx) -> Option<Config> {
        let host = self.state().hosts.get(usize::from(host.0))?;
        let written = host.disk.directives.as_deref().cloned();
        Some(written.unwrap_or_else(|| Config { port: host.port, ..self.usual().clone() }))
    }
}

#[cfg(test)]
mod tests {
    use alloc::string::String;

    use super::*;
    use crate::{sim::Plan, time::Instant};

    fn tell(world: &mut World, line: &str) -> String {
        let words = line.split(' ').map(String::from).collect();
        world.interject(Action::Command(HostIdx(5), words));
        world.seek(world.now().plus_ms(100));
        world.directives(HostIdx(5)).unwrap().value("masterauth").unwrap()
    }

    #[test]
    fn a_planned_blow_falls_after_a_deed_and_the_journal_tells_both() {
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
    fn only_a_setting_that_was_written_down_survives_a_restart() {
        let mut world = World::new(Plan::cluster(1, 3, 1)).unwrap();
        let restart = |world: &mut World| {
            world.interject(Action::Kill(HostIdx(5)));
            world.interject(Action::Restart(HostIdx(5)));
            tell(world, "PING")
        };
        assert_eq!(tell(&mut world, "CONFIG SET masterauth a"), "a");
        assert_eq!(restart(&mut world), "");
        tell(&mut world, "CONFIG SET masterauth b");
        tell(&mut world, "CONFIG REWRITE");
        assert_eq!(restart(&mut world), "b");
        // A full disk takes no new file.
        world.interject(Action::DiskFull(HostIdx(5), true));
        tell(&mut world, "CONFIG SET masterauth c");
        tell(&mut world, "CONFIG REWRITE");
        assert_eq!(world.directives_on_disk(HostIdx(5)).unwrap().value("masterauth").unwrap(), "b");
    }
}
