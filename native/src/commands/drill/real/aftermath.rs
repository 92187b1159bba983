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

use super::{app::Client, held, ledger::AckedWrite, session::RealDrill};
use crate::{
    client::node_query::NoReply,
    processes::instance::Instance,
    terminal::{complain, say},
};

/// The judge waits so long for a key.
const PATIENCE: Duration = Duration::from_secs(2);
/// A server that is silent is asked so often, a second each time: a job may have frozen it for a moment.
const KNOCKS: usize = 15;

/// Observes the cluster, which includes the second fault.
pub(super) fn collect_findings(real_drill: &Arc<RealDrill>) -> Findings {
    let (findings, _) = observe(&mut RealCluster(real_drill), &real_drill.drill.script);
    let state = held(&real_drill.state);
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
        self.0.pass(until, &|| true);
    }

    fn errors(&self, since: Instant) -> Vec<String> {
        held(&self.0.ledger).errors(since).map(|(_, error)| error.to_owned()).collect()
    }

    fn impact(&self, since: Instant) -> ClientImpact {
        held(&self.0.ledger).impact(since)
    }

    fn lost_writes(&self, since: Instant) -> BTreeSet<AckedWrite> {
        gone(self.0, since)
    }

    fn servers(&self) -> Vec<Server> {
        servers(self.0)
    }

    fn count_orphaned_keys(&self, servers: &mut [Server]) {
        for (server, place) in servers.iter_mut().zip(&self.0.servers.places) {
            server.orphaned_keys = orphaned_keys(self.0, place, server).unwrap_or(0);
        }
    }

    fn slot_owner(&self, slot: Slot) -> Option<HostIdx> {
        self.0.drill.script.host(owner(&self.servers(), slot)?)
    }

    fn prepare_second_fault(&self) -> Self {
        say(&self.0.drill.words.say("real-second-fault"));
        Self(self.0)
    }

    fn inject(&mut self, action: Action) {
        // A server may fail to restart because the user edited its file. The drill is still judged.
        if let Err(error) = self.0.act(&action) {
            complain(&format!("{error:#}"));
        }
    }
}

/// Of those that claim a slot, the one with the highest epoch.
fn owner(servers: &[Server], slot: Slot) -> Option<u16> {
    let claims = servers.iter().filter_map(|server| {
        let own = server.view.as_ref()?.myself();
        let has_it = own.slots.iter().any(|(first, last)| (*first..=*last).contains(&slot));
        has_it.then_some((own.config_epoch, server.port))
    });
    claims.max().map(|(_, port)| port)
}

/// The confirmed writes that an application has missed since that moment, or whose slot is served without them
/// now. One that was missed and is there again is not gone.
fn gone(real_drill: &RealDrill, since: Instant) -> BTreeSet<AckedWrite> {
    let kept = held(&real_drill.ledger).kept.clone();
    let mut client = Client::new(real_drill, PATIENCE);
    let (mut lacking, mut there) = (BTreeSet::new(), BTreeSet::new());
    for (key, write) in kept {
        if let Ok(reply) = client.ask(&["GET", &key]) {
            let set =
                if WorkloadOptions::found(&reply) < write { &mut lacking } else { &mut there };
            set.insert(AckedWrite { key, write });
        }
    }
    let ledger = held(&real_drill.ledger);
    let missed = ledger.missed.iter().filter(|(at, one)| *at >= since && !there.contains(one));
    lacking.extend(missed.map(|(_, one)| one.clone()));
    lacking
}

fn servers(real_drill: &RealDrill) -> Vec<Server> {
    let script = &real_drill.drill.script;
    let server = |place: &Instance| {
        let mut answers = (0..KNOCKS).map(|_| held(&real_drill.survey).look(place).said);
        let view = answers.find(|said| !matches!(said, Err(NoReply::Late))).and_then(Result::ok);
        let was_started = held(&real_drill.state).started.contains(&place.port);
        Server {
            port: place.port,
            view,
            is_away: script.is_away(place.port, real_drill.clock.now()),
            was_started,
            orphaned_keys: 0,
            settings: script
                .rules
                .directives()
                .filter_map(|name| setting(real_drill, place, name))
                .collect(),
        }
    };
    real_drill.servers.places.iter().map(server).collect()
}

/// Redis 8.8 neither lists nor counts the keys of a slot that it does not own, but `DBSIZE` includes them.
fn orphaned_keys(real_drill: &RealDrill, place: &Instance, server: &Server) -> Option<u64> {
    server.has_own_data().then_some(())?;
    let mut survey = held(&real_drill.survey);
    // In one transaction: the applications keep writing.
    for command in [&["MULTI"][..], &["DBSIZE"], &["KEYS", "*"]] {
        survey.ask(place, command).ok()?;
    }
    let replies = survey.ask(place, &["EXEC"]).ok()?;
    drop(survey);
    let [size, keys] = replies.as_array()? else { return None };
    let keys = keys.as_array()?.iter().filter_map(Value::as_bytes);
    let at_home = keys.filter(|key| server.is_home_of(key_slot(key))).count();
    u64::try_from(size.as_int()?).ok()?.checked_sub(at_home as u64)
}

fn setting(real_drill: &RealDrill, place: &Instance, name: &str) -> Option<Setting> {
    let mut names = config::find(name)?.names().chain(crate::server::valkey_name(name));
    let written = names.find_map(|it| place.directive(it));
    // A file may say `1gb` where a server says the number.
    let printed = |value: Option<&str>| {
        let mut config = Config::default();
        match value.map_or(Ok(()), |value| config.set(name, &[value])) {
            Ok(()) => config.value(name),
            Err(_) => value.map(str::to_owned),
        }
    };
    let on_disk = printed(written.as_deref())?;
    let reply = held(&real_drill.survey).ask(place, &["CONFIG", "GET", name]).ok();
    let in_force = reply.and_then(|reply| printed(Some(reply.as_array()?.get(1)?.as_str()?)));
    Some(Setting {
        name: name.into(),
        in_force: in_force.unwrap_or_else(|| on_disk.clone()),
        on_disk,
    })
}
