//! What the processes do by themselves after the alert is closed, and what a second fault does to them.
//!
//! The steps and their times are those of a world (`tutorial/src/drill/aftermath.rs`). There the fault hits a copy;
//! here it hits the cluster itself, so everything else is looked at first.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use slotscope_core::{
    client::Value,
    config::{self, Config},
    sim::{Action, WorkloadOptions},
    slot::{Slot, key_slot},
    time::Instant,
};
use slotscope_tutorial::drill::{
    AGAIN_MS, ClientImpact, FaultTarget, Findings, GRACE_MS, LONGER_MS, Machine, SERVED_MS,
    SecondFault, Server, Setting,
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

/// Lets the quiet time pass, looks, and hits again.
pub(super) fn try_out(real_drill: &Arc<RealDrill>) -> Findings {
    let (rules, open) = (&real_drill.drill.script.rules, real_drill.drill.script.open);
    real_drill.pass(real_drill.clock.now().max(rules.settles).plus_ms(GRACE_MS), &|| true);
    let late = watch(real_drill, rules.quiet_ms);
    let failing = if late.is_empty() { None } else { watch(real_drill, rules.quiet_ms).pop() };
    let lost = gone(real_drill, open);
    let impact = ClientImpact { lost: lost.len() as u64, ..held(&real_drill.ledger).impact(open) };
    let mut servers = servers(real_drill);
    for (server, place) in servers.iter_mut().zip(&real_drill.servers.places) {
        server.orphaned_keys = orphaned_keys(real_drill, place, server).unwrap_or(0);
    }
    let again = (failing.is_none() && !rules.again.is_empty()).then(|| again(real_drill, &lost));
    let state = held(&real_drill.state);
    Findings {
        impact,
        late_errors: late.len() as u64,
        failing,
        servers,
        stopped_jobs: state.stopped_jobs.clone(),
        unmet: Vec::new(),
        again,
        has_looked: !state.typed.is_empty(),
    }
}

/// The errors of the time that comes now.
fn watch(real_drill: &RealDrill, ms: u64) -> Vec<String> {
    let from = real_drill.clock.now();
    real_drill.pass(from.plus_ms(ms), &|| true);
    held(&real_drill.ledger).errors(from).map(|(_, error)| error.to_owned()).collect()
}

fn again(real_drill: &Arc<RealDrill>, before: &BTreeSet<AckedWrite>) -> SecondFault {
    let (script, from) = (&real_drill.drill.script, real_drill.clock.now());
    say(&real_drill.drill.words.say("real-second-fault"));
    for (delay, aim) in &script.rules.again {
        real_drill.pass(from.plus_ms(*delay), &|| true);
        let kill = |ports: &[u16]| {
            ports.iter().filter_map(|it| script.host(*it)).map(Action::Kill).collect()
        };
        let actions: Vec<Action> = match aim {
            FaultTarget::Does(action) => vec![action.clone()],
            FaultTarget::Owner(slot) => kill(owner(&servers(real_drill), *slot).as_slice()),
            FaultTarget::Fullest => kill(
                Machine::fullest(&script.machines, &servers(real_drill))
                    .map_or(&[], |it| &it.ports),
            ),
        };
        // A server that does not come back, with a file that the person has edited, is a finding like any other.
        actions
            .iter()
            .filter_map(|action| real_drill.act(action).err())
            .for_each(|why| complain(&format!("{why:#}")));
    }
    watch(real_drill, AGAIN_MS - SERVED_MS);
    let is_served = (0..=LONGER_MS / SERVED_MS).any(|_| watch(real_drill, SERVED_MS).is_empty());
    let lost = gone(real_drill, from).difference(before).count() as u64;
    SecondFault {
        impact: ClientImpact { lost, ..held(&real_drill.ledger).impact(from) },
        is_served,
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
