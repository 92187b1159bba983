//! The person has gone back to bed. What do the processes do by themselves, and what does the same blow do to them?
//!
//! The steps and their times are those of a world (`tutorial/src/drill/trial.rs`). There the blow hits a copy;
//! here it hits the cluster itself, so everything else is looked at first.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use slotscope_core::{
    client::Value,
    config::{self, Config},
    sim::{Action, Habits},
    slot::{Slot, key_slot},
    time::Instant,
};
use slotscope_tutorial::drill::{
    AGAIN_MS, Again, Aim, Felt, Findings, GRACE_MS, LONGER_MS, Machine, SERVED_MS, Server, Setting,
};

use super::{app::Client, held, ledger::Promise, night::Night};
use crate::{
    client::ask::Silence,
    processes::place::Place,
    terminal::{complain, say},
};

/// The judge waits so long for a key.
const PATIENCE: Duration = Duration::from_secs(2);
/// A server that is silent is asked so often, a second each time: a job may have frozen it for a moment.
const KNOCKS: usize = 15;

/// Lets the quiet time pass, looks, and hits again.
pub(super) fn try_out(night: &Arc<Night>) -> Findings {
    let (rules, open) = (&night.drill.script.rules, night.drill.script.open);
    night.pass(night.clock.now().max(rules.settles).plus_ms(GRACE_MS), &|| true);
    let late = watch(night, rules.quiet_ms);
    let failing = if late.is_empty() { None } else { watch(night, rules.quiet_ms).pop() };
    let lost = gone(night, open);
    let felt = Felt { lost: lost.len() as u64, ..held(&night.ledger).felt(open) };
    let mut servers = servers(night);
    for (server, place) in servers.iter_mut().zip(&night.servers.places) {
        server.orphaned_keys = orphaned_keys(night, place, server).unwrap_or(0);
    }
    let again = (failing.is_none() && !rules.again.is_empty()).then(|| again(night, &lost));
    let state = held(&night.state);
    Findings {
        felt,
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
fn watch(night: &Night, ms: u64) -> Vec<String> {
    let from = night.clock.now();
    night.pass(from.plus_ms(ms), &|| true);
    held(&night.ledger).errors(from).map(|(_, error)| error.to_owned()).collect()
}

fn again(night: &Arc<Night>, before: &BTreeSet<Promise>) -> Again {
    let (script, from) = (&night.drill.script, night.clock.now());
    say(&night.drill.words.say("real-again"));
    for (delay, aim) in &script.rules.again {
        night.pass(from.plus_ms(*delay), &|| true);
        let kill = |ports: &[u16]| {
            ports.iter().filter_map(|it| script.host(*it)).map(Action::Kill).collect()
        };
        let actions: Vec<Action> = match aim {
            Aim::Does(action) => vec![action.clone()],
            Aim::Owner(slot) => kill(owner(&servers(night), *slot).as_slice()),
            Aim::Fullest => kill(
                Machine::fullest(&script.machines, &servers(night)).map_or(&[], |it| &it.ports),
            ),
        };
        // A server that does not come back, with a file that the person has edited, is a finding like any other.
        actions
            .iter()
            .filter_map(|action| night.act(action).err())
            .for_each(|why| complain(&format!("{why:#}")));
    }
    watch(night, AGAIN_MS - SERVED_MS);
    let is_served = (0..=LONGER_MS / SERVED_MS).any(|_| watch(night, SERVED_MS).is_empty());
    let lost = gone(night, from).difference(before).count() as u64;
    Again { felt: Felt { lost, ..held(&night.ledger).felt(from) }, is_served }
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
fn gone(night: &Night, since: Instant) -> BTreeSet<Promise> {
    let kept = held(&night.ledger).kept.clone();
    let mut client = Client::new(night, PATIENCE);
    let (mut lacking, mut there) = (BTreeSet::new(), BTreeSet::new());
    for (key, write) in kept {
        if let Ok(reply) = client.ask(&["GET", &key]) {
            let set = if Habits::found(&reply) < write { &mut lacking } else { &mut there };
            set.insert(Promise { key, write });
        }
    }
    let ledger = held(&night.ledger);
    let missed = ledger.missed.iter().filter(|(at, one)| *at >= since && !there.contains(one));
    lacking.extend(missed.map(|(_, one)| one.clone()));
    lacking
}

fn servers(night: &Night) -> Vec<Server> {
    let script = &night.drill.script;
    let server = |place: &Place| {
        let mut answers = (0..KNOCKS).map(|_| held(&night.survey).look(place).said);
        let view = answers.find(|said| !matches!(said, Err(Silence::Late))).and_then(Result::ok);
        let was_started = held(&night.state).started.contains(&place.port);
        Server {
            port: place.port,
            view,
            is_away: script.is_away(place.port, night.clock.now()),
            was_started,
            orphaned_keys: 0,
            settings: script
                .rules
                .directives()
                .filter_map(|name| setting(night, place, name))
                .collect(),
        }
    };
    night.servers.places.iter().map(server).collect()
}

/// Redis 8.8 neither lists nor counts the keys of a slot that it does not own, but `DBSIZE` includes them.
fn orphaned_keys(night: &Night, place: &Place, server: &Server) -> Option<u64> {
    server.has_own_data().then_some(())?;
    let mut survey = held(&night.survey);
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

fn setting(night: &Night, place: &Place, name: &str) -> Option<Setting> {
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
    let reply = held(&night.survey).ask(place, &["CONFIG", "GET", name]).ok();
    let in_force = reply.and_then(|reply| printed(Some(reply.as_array()?.get(1)?.as_str()?)));
    Some(Setting {
        name: name.into(),
        in_force: in_force.unwrap_or_else(|| on_disk.clone()),
        on_disk,
    })
}
