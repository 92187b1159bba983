//! Can processes of this machine play this drill? Asked before anything is started.

use std::{
    env, fs,
    os::unix::fs::PermissionsExt as _,
    path::{self, Path, PathBuf},
};

use anyhow::{Context as _, Result, bail};
use slotscope_core::sim::{Action, Habits, Runs};
use slotscope_tutorial::drill::{Aim, Blow, Drill, Script, Words};

use super::lines;
use crate::processes::is_free;

/// The cluster bus listens so much higher.
const BUS_DISTANCE: u16 = 10_000;
/// A plan with slower lines than this tells a story about them.
const LATENCY_MAX_US: u32 = 50_000;
/// Other ports are advised in steps of this, up to what `--port` takes.
const PORT_STEP: usize = 100;
const PORT_MAX: u16 = 54_000;

const NETWORK: &str = "lacks-network";
const WORLD: &str = "lacks-world";

/// What the drill needs and processes cannot give, as the id of a sentence.
pub(in crate::drill) fn lack(script: &Script) -> Option<&'static str> {
    let first = script.blows.iter().find_map(|blow| match blow.action {
        Action::Cut(..) if is_history(script, blow) => None,
        _ => lack_of(&blow.action),
    });
    let again = script.rules.again.iter().find_map(|(_, aim)| match aim {
        Aim::Does(action) => lack_of(action),
        Aim::Owner(_) | Aim::Fullest => None,
    });
    let is_slow = script.plan.net.latency_us > LATENCY_MAX_US;
    let is_plain = script.plan.nodes.iter().all(|node| node.runs == Runs::Member)
        && script.rules.checks.is_empty();
    first.or(again).or(is_slow.then_some(NETWORK)).or((!is_plain).then_some(WORLD))
}

fn lack_of(action: &Action) -> Option<&'static str> {
    match action {
        Action::Kill(_)
        | Action::Restart(_)
        | Action::Freeze(_)
        | Action::Thaw(_)
        | Action::Command(..)
        | Action::Join(..)
        | Action::Heal
        | Action::App(_)
        | Action::AppWith(_, Habits { beside: None, shares: None, .. }) => None,
        Action::Cut(..)
        | Action::Partition(_)
        | Action::Latency(..)
        | Action::Loss(..)
        | Action::AppWith(..) => Some(NETWORK),
        Action::DiskFull(..) => Some("lacks-disk"),
        Action::ClockStep(..)
        | Action::Move(..)
        | Action::Fix
        | Action::Leave(..)
        | Action::Add(_)
        | Action::Remove(_)
        | Action::AppEnds(_)
        | Action::Manage(_)
        | Action::Type(_)
        | Action::Interrupt
        | Action::PlainApp(..) => Some(WORLD),
    }
}

/// Whether this cuts a replica from its master and is mended before the alert: `lines` can do no more.
fn is_history(script: &Script, cut: &Blow) -> bool {
    let Action::Cut(one, other) = cut.action else { return false };
    let mends = |blow: &Blow| {
        (cut.at..=script.open).contains(&blow.at)
            && [Action::Heal, Action::Join(one, other)].contains(&blow.action)
    };
    lines::pair(&script.plan, one, other).is_some() && script.blows.iter().any(mends)
}

/// Ports that the plan lets a server announce, and at which nobody may listen.
pub(super) fn dead_ports(script: &Script) -> Vec<u16> {
    let commands = script.blows.iter().filter_map(|blow| match &blow.action {
        Action::Command(_, words) => Some(words),
        _ => None,
    });
    let pairs =
        commands.flat_map(|words| words.windows(2)).filter(|pair| pair[0].ends_with("-port"));
    let ports = pairs.filter_map(|pair| pair[1].parse().ok());
    ports.filter(|port| *port > 0 && script.host(*port).is_none()).collect()
}

/// Refuses ports that somebody has, and names others.
pub(super) fn need_free_ports(drill: &Drill) -> Result<()> {
    let own = drill.script.ports();
    let buses = own.iter().map(|port| port.saturating_add(BUS_DISTANCE));
    let all: Vec<u16> = own.iter().copied().chain(buses).chain(dead_ports(&drill.script)).collect();
    let Some(taken) = all.iter().find(|port| !is_free(**port)) else { return Ok(()) };
    let first = drill.cast.first_port.unwrap_or(own[0]);
    let has_room =
        |other: &u16| all.iter().all(|port| port.checked_add(other - first).is_some_and(is_free));
    let other = (first..=PORT_MAX).step_by(PORT_STEP).skip(1).find(has_room);
    let other = other.map_or_else(|| "PORT".into(), |port| port.to_string());
    bail!(drill.words.with("real-port-taken", &[("port", taken), ("other", &other)]))
}

/// Where a program is, by its name or its path.
pub(super) fn program(name: &str, words: Words) -> Result<PathBuf> {
    find(name).with_context(|| words.with("real-no-program", &[("name", &name)]))
}

/// As a shell finds it. Links stay links: some programs act by the name that they were called by.
pub(super) fn find(name: &str) -> Option<PathBuf> {
    let can_run = |path: &PathBuf| {
        fs::metadata(path).is_ok_and(|it| it.is_file() && it.permissions().mode() & 0o111 != 0)
    };
    let found = if name.contains('/') {
        Some(Path::new(name).to_owned()).filter(can_run)
    } else {
        env::split_paths(&env::var_os("PATH")?).map(|folder| folder.join(name)).find(can_run)
    };
    path::absolute(found?).ok()
}
