//! Tests that incidents on real servers are found in their logs, and have the same outcome in a
//! replay.

use std::{fs, path::Path};

use slotscope_core::{
    sim::{HostIdx, World},
    time::Instant,
};

use super::*;
use crate::{Lang, diagnose::logs::Reader};

/// The logs of a folder of `tests/data/incidents`, with their names.
fn logs(folder: &str) -> Vec<(String, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/data/incidents").join(folder);
    let log = |entry: fs::DirEntry| {
        (entry.file_name().into_string().unwrap(), fs::read_to_string(entry.path()).unwrap())
    };
    let mut logs: Vec<_> = fs::read_dir(folder).unwrap().flatten().map(log).collect();
    logs.sort();
    logs
}

fn from_logs(logs: &[(String, String)]) -> Option<Incident> {
    let mut reader = Reader::new(Lang::En);
    for (name, log) in logs {
        reader.begin(name);
        reader.feed(log.as_bytes()).unwrap();
    }
    Incident::from_report(&reader.finish())
}

fn from_text(text: &str) -> Option<Incident> {
    from_logs(&[(String::new(), text.into())])
}

/// The servers, each replica with `<` and the index of its master; `?` marks a guess. Then the
/// faults.
fn summarize(incident: &Incident) -> String {
    let server = |server: &Server| {
        let port = server.port.map_or_else(|| "_".into(), |port| port.to_string());
        let master = server.master.map(|master| format!("<{master}")).unwrap_or_default();
        format!("{port}{master}{}", if server.is_role_known { "" } else { "?" })
    };
    let fault = |fault: &Fault| {
        let back = fault.back_ms.map_or("", |_| " back");
        format!(
            "{} {:?}{}{back}",
            fault.server,
            fault.kind,
            if fault.provenance == Provenance::Known { "" } else { "?" }
        )
    };
    let servers: Vec<String> = incident.servers.iter().map(server).collect();
    let faults: Vec<String> = incident.faults.iter().map(fault).collect();
    let winners: Vec<usize> = incident.winners.iter().map(|(index, _)| *index).collect();
    format!("{} | {} | {winners:?} {}", servers.join(" "), faults.join(", "), incident.timeout_ms)
}

/// The indexes of the replicas that are masters when the replay is over.
fn promoted(incident: &Incident) -> Vec<usize> {
    let situation = incident.replay(Lang::En).situation;
    let mut world =
        World::replay_operations(situation.plan, &situation.journal, Instant::ZERO).unwrap();
    world.seek(situation.ends_at);
    let is_promoted = |index: &usize| {
        let view = world.snapshot(HostIdx(u16::try_from(*index).unwrap()));
        incident.servers[*index].master.is_some()
            && view.is_some_and(|view| view.myself().master.is_none())
    };
    (0..incident.servers.len()).filter(is_promoted).collect()
}

const KILLED: &str = "23100 23101 _? 23103<0 23104<1 _<2? | 0 Killed back | [3] 3000";

#[test]
fn real_incidents_are_found_and_replay_with_the_same_outcome() {
    for (folder, expected) in [
        ("killed", KILLED),
        ("frozen", "23110 _? _? 23115<0 _<1? _<2? | 0 Frozen? back | [3] 15000"),
        ("manual", "23120 _? _? 23125<0 _<1? _<2? | 3 ManualFailover(None) | [3] 15000"),
        ("two-killed", "23130 23132 23131 23133<0 23135<1 23134<2 | 2 Killed, 0 Killed | [] 15000"),
        ("no-replica", "_ 23301 _? | 0 Killed? | [] 15000"),
        (
            "valkey-shutdown",
            "23210 23212 23211 23216<0 23214<0 23213<1 23217<1 23215<2 23218<2 | 0 Shutdown | [4] 3000",
        ),
    ] {
        let incident = from_logs(&logs(folder)).expect(folder);
        assert_eq!(summarize(&incident), expected, "{folder}");
        let shard = |index: usize| incident.servers[index].master;
        let real: Vec<_> = incident.winners.iter().map(|(index, _)| shard(*index)).collect();
        let replayed: Vec<_> = promoted(&incident).into_iter().map(shard).collect();
        assert_eq!(replayed, real, "{folder}");
    }
}

#[test]
fn concatenated_logs_are_separated_even_if_all_have_pid_1() {
    let whole: String = logs("killed").into_iter().map(|(_, log)| log).collect();
    assert_eq!(summarize(&from_text(&whole).unwrap()), KILLED);
    assert_eq!(summarize(&from_logs(&[("all.log".into(), whole.clone())]).unwrap()), KILLED);
    let first = |line: &str| format!("1:{}\n", line.split_once(':').unwrap().1);
    assert_eq!(
        summarize(&from_text(&whole.lines().map(first).collect::<String>()).unwrap()),
        KILLED
    );
}

#[test]
fn a_few_seconds_of_each_log_are_enough() {
    let is_near = |line: &&str| ("18:28:16".."18:28:22").contains(&line.split(' ').nth(4).unwrap());
    let cut = |(log, name): ((String, String), &str)| {
        (name.into(), log.1.lines().filter(is_near).collect::<Vec<_>>().join("\n"))
    };
    let cut: Vec<_> = logs("killed").into_iter().zip(["a", "b", "c"]).map(cut).collect();
    let incident = from_logs(&cut).unwrap();
    assert_eq!(summarize(&incident), "23100 _ _? _<0 _<1? _<2? | 0 Killed | [3] 3000");
    assert_eq!((&*incident.servers[1].name, &*incident.servers[3].name), ("b", "c"));
}

#[test]
fn a_failed_master_that_logs_an_outage_was_isolated() {
    let [old, new] = ["a", "b"].map(|digit| digit.repeat(40));
    let incident = from_text(&format!(
        "redis-0 | 1:M 21 May 2025 19:00:00.000 * Node configuration loaded, I'm {old}
         redis-0 | 1:M 21 May 2025 19:06:01.000 # Cluster state changed: fail
         redis-1 | 1:M 21 May 2025 19:06:02.000 * Marking node {old} as failing (quorum reached).
         redis-1 | 1:M 21 May 2025 19:06:02.000 # Cluster state changed: fail
         redis-1 | 1:M 21 May 2025 19:06:03.000 # Failover auth granted to {new} for epoch 7
         redis-1 | 1:M 21 May 2025 19:06:03.010 # Cluster state changed: ok
         redis-0 | 1:M 21 May 2025 19:06:30.000 # Configuration change detected. Reconfiguring myself as a replica of {new}"
    ))
    .unwrap();
    assert_eq!(summarize(&incident), "_ _ _? _<0 _<1? _<2? | 0 Isolated back | [3] 15000");
    assert_eq!(promoted(&incident), [3]);
    let facts = incident.replay(Lang::En).facts;
    assert!(facts.contains(&Fact { is_known: true, text: "7000 is redis-0, a master.".into() }));
}

#[test]
fn facts_from_an_uninvolved_server_are_marked_as_guesses() {
    let [old, new] = ["a", "b"].map(|digit| digit.repeat(40));
    let vote = format!("1:M 21 May 2025 19:06:03.000 # Failover auth granted to {new} for epoch 7");
    assert_eq!(
        summarize(&from_text(&vote).unwrap()),
        "_ _ _? _<0 _<1? _<2? | 3 ManualFailover(None)? | [] 15000"
    );
    let recovered = from_text(&format!(
        "1:S 21 May 2025 19:06:02.000 * FAIL message received from {new} about {old}
         1:S 21 May 2025 19:06:02.000 # Cluster state changed: fail
         1:S 21 May 2025 19:06:03.010 # Cluster state changed: ok"
    ));
    assert_eq!(summarize(&recovered.unwrap()), "_ _? _? _<0? _<1? _<2? | 0 Killed? | [3] 15000");
}

#[test]
fn the_latest_failure_is_preferred_to_a_later_manual_failover() {
    let later = |(name, log): (String, String)| (name, log.replace("25 Dec", "26 Dec"));
    let both = [logs("killed"), logs("manual").into_iter().map(later).collect()].concat();
    let incident = from_logs(&both).unwrap();
    assert_eq!((summarize(&incident).as_str(), incident.others), (KILLED, 1));
}

#[test]
fn logs_without_trouble_or_without_a_cluster_have_no_incident() {
    let is_calm = |line: &&str| line.split(' ').nth(4).unwrap() < "18:28:14";
    for (_, log) in [logs("killed"), logs("valkey-shutdown")].concat() {
        assert_eq!(from_text(&log.lines().filter(is_calm).collect::<Vec<_>>().join("\n")), None);
    }
    let plain = "1:S 21 May 2025 19:06:01.000 # Connection with master lost.
                 1:S 21 May 2025 19:06:01.100 # Error condition on socket for SYNC: Connection refused";
    assert_eq!(from_text(plain), None);
}

/// Whichever lines are missing, the cluster starts and its facts are complete sentences.
#[test]
fn any_part_of_the_logs_gives_a_cluster_that_starts_or_none() {
    let mut incidents = 0;
    for folder in ["killed", "manual", "two-killed", "valkey-shutdown"] {
        for step in 2..6 {
            let thin = |(name, log): (String, String)| {
                (name, log.lines().step_by(step).collect::<Vec<_>>().join("\n"))
            };
            let thinned: Vec<_> = logs(folder).into_iter().map(thin).collect();
            let Some(replay) = from_logs(&thinned).map(|one| one.replay(Lang::Zh)) else {
                continue;
            };
            World::replay_operations(
                replay.situation.plan,
                &replay.situation.journal,
                Instant::ZERO,
            )
            .unwrap();
            assert!(
                replay.facts.iter().all(|fact| fact.text.ends_with('。')),
                "{:?}",
                replay.facts
            );
            incidents += 1;
        }
    }
    assert!(incidents > 8, "{incidents}");
}
