//! Lets the judge observe real processes after the alert is closed.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use slotscope_core::{
    client::Value,
    config::{self, Config},
    sim::{Action, HostIdx, WorkloadOptions},
    slot::{Slot, key_slot},
    time::Instant,
};
use slotscope_tutorial::drill::{
    ClientImpact, Findings, ObservedCluster, Server, Setting, observe,
};

use super::{app::Client, ledger::AckedWrite, lock, session::RealDrill};
use crate::{
    client::node_query::NoReply,
    processes::instance::Instance,
    terminal::{print_error, print_line},
};

/// The timeout for reading a key.
const READ_TIMEOUT: Duration = Duration::from_secs(2);
/// How often a silent server is queried, for a second each time. A job may have frozen it briefly.
const QUERY_ATTEMPTS: usize = 15;

/// Observes the cluster, which includes the second fault.
pub(super) fn collect_findings(real_drill: &Arc<RealDrill>) -> Findings {
    let (findings, _) = observe(&mut RealCluster(real_drill), &real_drill.drill.script);
    let state = lock(&real_drill.state);
    Findings {
        stopped_jobs: state.stopped_jobs.clone(),
        has_looked: !state.typed.is_empty(),
        ..findings
    }
}

struct RealCluster<'a>(&'a Arc<RealDrill>);

impl ObservedCluster for RealCluster<'_> {
    type Write = AckedWrite;

    fn now(&self) -> Instant {
        self.0.clock.now()
    }

    fn run_until(&mut self, until: Instant) {
        self.0.run_until(until, &|| true);
    }

    fn errors(&self, since: Instant) -> Vec<String> {
        lock(&self.0.ledger).errors(since).map(|(_, error)| error.to_owned()).collect()
    }

    fn impact(&self, since: Instant) -> ClientImpact {
        lock(&self.0.ledger).impact(since)
    }

    fn lost_writes(&self, since: Instant) -> BTreeSet<AckedWrite> {
        lost_writes(self.0, since)
    }

    fn servers(&self) -> Vec<Server> {
        servers(self.0)
    }

    fn count_orphaned_keys(&self, servers: &mut [Server]) {
        for (server, instance) in servers.iter_mut().zip(&self.0.servers.instances) {
            server.orphaned_keys = orphaned_keys(self.0, instance, server).unwrap_or(0);
        }
    }

    fn slot_owner(&self, slot: Slot) -> Option<HostIdx> {
        self.0.drill.script.host(owner_port(&self.servers(), slot)?)
    }

    fn prepare_second_fault(&self) -> Self {
        print_line(&self.0.drill.messages.text("real-second-fault"));
        Self(self.0)
    }

    fn inject(&mut self, action: Action) {
        // A server may fail to restart because the user edited its file. The drill is still judged.
        if let Err(error) = self.0.act(&action) {
            print_error(&format!("{error:#}"));
        }
    }
}

/// The port of the server that claims the slot with the highest epoch.
fn owner_port(servers: &[Server], slot: Slot) -> Option<u16> {
    let claims = servers.iter().filter_map(|server| {
        let own = server.view.as_ref()?.myself();
        let claims_slot = own.slots.iter().any(|(first, last)| (*first..=*last).contains(&slot));
        claims_slot.then_some((own.config_epoch, server.port))
    });
    claims.max().map(|(_, port)| port)
}

fn lost_writes(real_drill: &RealDrill, since: Instant) -> BTreeSet<AckedWrite> {
    let last_acked = lock(&real_drill.ledger).last_acked.clone();
    let mut client = Client::new(real_drill, READ_TIMEOUT);
    let (mut lost, mut present) = (BTreeSet::new(), BTreeSet::new());
    for (key, write) in last_acked {
        if let Ok(reply) = client.ask(&["GET", &key]) {
            let set = if WorkloadOptions::found(&reply) < write { &mut lost } else { &mut present };
            set.insert(AckedWrite { key, write });
        }
    }
    let ledger = lock(&real_drill.ledger);
    let missed =
        ledger.missed.iter().filter(|(at, acked)| *at >= since && !present.contains(acked));
    lost.extend(missed.map(|(_, acked)| acked.clone()));
    lost
}

fn servers(real_drill: &RealDrill) -> Vec<Server> {
    let script = &real_drill.drill.script;
    let server = |instance: &Instance| {
        let mut answers =
            (0..QUERY_ATTEMPTS).map(|_| lock(&real_drill.monitor).status(instance).view);
        let view =
            answers.find(|reply| !matches!(reply, Err(NoReply::TimedOut))).and_then(Result::ok);
        let was_started = lock(&real_drill.state).started.contains(&instance.port);
        Server {
            port: instance.port,
            view,
            is_unreachable: script.is_unreachable(instance.port, real_drill.clock.now()),
            was_started,
            orphaned_keys: 0,
            settings: script
                .rules
                .directives()
                .filter_map(|name| setting(real_drill, instance, name))
                .collect(),
        }
    };
    real_drill.servers.instances.iter().map(server).collect()
}

/// Redis 8.8 neither lists nor counts the keys of a slot that it does not own, but `DBSIZE` includes them.
fn orphaned_keys(real_drill: &RealDrill, instance: &Instance, server: &Server) -> Option<u64> {
    server.has_master_role().then_some(())?;
    let mut monitor = lock(&real_drill.monitor);
    // In one transaction: the applications keep writing.
    for command in [&["MULTI"][..], &["DBSIZE"], &["KEYS", "*"]] {
        monitor.ask(instance, command).ok()?;
    }
    let replies = monitor.ask(instance, &["EXEC"]).ok()?;
    drop(monitor);
    let [size, keys] = replies.as_array()? else { return None };
    let keys = keys.as_array()?.iter().filter_map(Value::as_bytes);
    let reachable = keys.filter(|key| server.owns_or_imports(key_slot(key))).count();
    u64::try_from(size.as_int()?).ok()?.checked_sub(reachable as u64)
}

fn setting(real_drill: &RealDrill, instance: &Instance, name: &str) -> Option<Setting> {
    let mut names = config::find(name)?.names().chain(crate::server::valkey_name(name));
    let written = names.find_map(|alias| instance.directive(alias));
    // Normalise the value: a file may have `1gb` where `CONFIG GET` returns bytes.
    let normalize = |value: Option<&str>| {
        let mut config = Config::default();
        match value.map_or(Ok(()), |value| config.set(name, &[value])) {
            Ok(()) => config.value(name),
            Err(_) => value.map(str::to_owned),
        }
    };
    let on_disk = normalize(written.as_deref())?;
    let reply = lock(&real_drill.monitor).ask(instance, &["CONFIG", "GET", name]).ok();
    let in_force = reply.and_then(|reply| normalize(Some(reply.as_array()?.get(1)?.as_str()?)));
    Some(Setting {
        name: name.into(),
        current: in_force.unwrap_or_else(|| on_disk.clone()),
        on_disk,
    })
}
