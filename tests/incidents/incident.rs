//! Stages one incident, from an empty network namespace to its folder of logs.

use std::{
    fs,
    path::{Path, PathBuf},
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context as _, Result, bail, ensure};
use slotscope_tests::incidents::{TRUTH_FILE, Truth};
use slotscope_tutorial::diagnose::status::State;

use crate::{
    cluster::Cluster,
    harmless,
    kinds::Kind,
    network::run_tool,
    observe::{self, Health},
    random::Random,
    server::{Server, wait_until},
    setup::{Setup, Version},
};

/// Stages an incident in this process's namespaces. The folder is written only if all went as the kind says.
pub fn stage(kind: &Kind, seed: u64, program: &Path, scratch: &Path, folder: &Path) -> Result<()> {
    run_tool("ip", &["link", "set", "lo", "up"])?;
    run_tool("mount", &["-t", "tmpfs", "none", &scratch.to_string_lossy()])?;
    let program = at_neutral_path(program, scratch)?;
    let mut random = Random::new(seed);
    let mut setup = Setup::draw(Version::of_seed(seed), &mut random);
    kind.needs.iter().for_each(|need| need(&mut setup, &mut random));
    let cluster = &mut Cluster::create(setup, random, &program, scratch)?;

    if cluster.setup.allows_planned_failover && cluster.random.percent(20) {
        harmless::planned_failover(cluster)?;
    }
    let count = cluster.random.number(0..=3);
    harmless::while_up(cluster, count)?;
    cluster.random.pause(1000..=4000);
    check_no_accident(cluster)?;

    let began = Instant::now();
    cluster.note("the incident begins");
    let cause = (kind.stage)(cluster)?;
    if observe::health(&cluster.servers).state == State::Up {
        let count = cluster.random.number(0..=2);
        harmless::while_up(cluster, count)?;
    } else {
        harmless::meanwhile(cluster)?;
    }

    let (health, logs) = settle(cluster)?;
    cluster.note("the logs end");
    check_no_accident(cluster)?;
    let (mut keys, outage) = cluster.writer.stop(began);
    keys.append(&mut cluster.first_keys);
    let (keys_lost, keys_unavailable) = observe::count_missing(&mut cluster.servers, &keys)?;
    let truth = Truth {
        kind: kind.name.to_owned(),
        version: cluster.setup.version.name().to_owned(),
        seed,
        cause,
        servers: cluster.involved.iter().map(|&server| cluster.name(server).to_owned()).collect(),
        keys_written: keys.len(),
        keys_lost,
        keys_unavailable,
        state: health.state,
        problems: health.problems,
        outage,
        setup: cluster.setup.describe(),
        steps: cluster.steps.clone(),
    };
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    for (server, log) in cluster.servers.iter().zip(logs) {
        fs::write(folder.join(format!("{}.log", server.name)), log)?;
    }
    Ok(fs::write(folder.join(TRUTH_FILE), serde_json::to_string_pretty(&truth)? + "\n")?)
}

/// A crash report names the program and its libraries, and a log should not tell where they were installed.
fn at_neutral_path(program: &Path, scratch: &Path) -> Result<PathBuf> {
    let Some(prefix) = program.parent().and_then(Path::parent) else { return Ok(program.into()) };
    let neutral = scratch.join("server");
    fs::create_dir(&neutral)?;
    run_tool("mount", &["--bind", &prefix.to_string_lossy(), &neutral.to_string_lossy()])?;
    Ok(neutral.join(program.strip_prefix(prefix)?))
}

/// Takes the logs at a moment when the state has held for more than a node timeout, and still does.
fn settle(cluster: &Cluster) -> Result<(Health, Vec<String>)> {
    let steady = Duration::from_millis(cluster.setup.node_timeout_ms * 3 / 2);
    let (mut health, mut since) = (observe::health(&cluster.servers), Instant::now());
    let mut logs = Vec::new();
    wait_until("the state stops changing", || {
        thread::sleep(Duration::from_millis(400));
        let is_due = since.elapsed() > steady;
        if is_due {
            logs = cluster.servers.iter().map(Server::log).collect();
        }
        let before = health.state;
        health = observe::health(&cluster.servers);
        if health.state != before {
            since = Instant::now();
        }
        is_due && health.state == before
    })?;
    Ok((health, logs))
}

/// A server that starved or crashed by itself would be a second cause, which the truth does not tell.
fn check_no_accident(cluster: &mut Cluster) -> Result<()> {
    let logs: String = cluster.servers.iter().map(Server::log).collect();
    let failures: Vec<&str> = logs.lines().filter(|line| line.contains("as failing")).collect();
    for index in cluster.all_but(&cluster.involved) {
        let server = &cluster.servers[index];
        if let Some(line) = failures.iter().find(|line| line.contains(server.id())) {
            bail!("{} failed by accident: {line}", server.name);
        }
    }
    for server in &mut cluster.servers {
        let is_expected = server.is_running();
        ensure!(!(is_expected && server.has_exited()), "{} exited by accident", server.name);
    }
    Ok(())
}
