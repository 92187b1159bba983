//! Incidents that were done to real servers: are they found in the logs, and do they happen again?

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

fn found(logs: &[(String, String)]) -> Option<Incident> {
    let mut reader = Reader::new(Lang::En);
    for (name, log) in logs {
        reader.begin(name);
        reader.feed(log.as_bytes()).unwrap();
    }
    Incident::of(&reader.finish())
}

fn pasted(text: &str) -> Option<Incident> {
    found(&[(String::new(), text.into())])
}

/// The servers, each replica with `<` and the place of its master; `?` marks a guess. Then the faults.
fn sketch(incident: &Incident) -> String {
    let server = |server: &Server| {
        let port = server.port.map_or_else(|| "_".into(), |port| port.to_string());
        let master = server.master.map(|master| format!("<{master}")).unwrap_or_default();
        format!("{port}{master}{}", if server.is_placed { "" } else { "?" })
    };
    let fault = |fault: &Fault| {
        let back = fault.back_ms.map_or("", |_| " back");
        format!(
            "{} {:?}{}{back}",
            fault.server,
            fault.kind,
            if fault.sure == Provenance::Known { "" } else { "?" }
        )
    };
    let servers: Vec<String> = incident.servers.iter().map(server).collect();
    let faults: Vec<String> = incident.faults.iter().map(fault).collect();
    let winners: Vec<usize> = incident.winners.iter().map(|(place, _)| *place).collect();
    format!("{} | {} | {winners:?} {}", servers.join(" "), faults.join(", "), incident.timeout_ms)
}

/// The places of the replicas that are masters when the replay is over.
fn promoted(incident: &Incident) -> Vec<usize> {
    let situation = incident.replay(Lang::En).situation;
    let mut world = World::replay(situation.plan, &situation.journal, Instant::ZERO).unwrap();
    world.seek(situation.ends);
    let has_risen = |place: &usize| {
        let view = world.snapshot(HostIdx(u16::try_from(*place).unwrap()));
        incident.servers[*place].master.is_some()
            && view.is_some_and(|view| view.myself().master.is_none())
    };
    (0..incident.servers.len()).filter(has_risen).collect()
}

const KILLED: &str = "23100 23101 _? 23103<0 23104<1 _<2? | 0 Died back | [3] 3000";

#[test]
fn what_was_done_to_real_servers_is_found_and_ends_the_same_on_the_stage() {
    for (folder, wanted) in [
        ("killed", KILLED),
        ("frozen", "23110 _? _? 23115<0 _<1? _<2? | 0 Froze? back | [3] 15000"),
        ("manual", "23120 _? _? 23125<0 _<1? _<2? | 3 Asked(None) | [3] 15000"),
        ("two-killed", "23130 23132 23131 23133<0 23135<1 23134<2 | 2 Died, 0 Died | [] 15000"),
        ("no-replica", "_ 23301 _? | 0 Died? | [] 15000"),
        (
            "valkey-shutdown",
            "23210 23212 23211 23216<0 23214<0 23213<1 23217<1 23215<2 23218<2 | 0 Stopped | [4] 3000",
        ),
    ] {
        let incident = found(&logs(folder)).expect(folder);
        assert_eq!(sketch(&incident), wanted, "{folder}");
        let shard = |place: usize| incident.servers[place].master;
        let there: Vec<_> = incident.winners.iter().map(|(place, _)| shard(*place)).collect();
        let here: Vec<_> = promoted(&incident).into_iter().map(shard).collect();
        assert_eq!(here, there, "{folder}");
    }
}

#[test]
fn logs_in_one_text_are_told_apart_also_when_all_are_process_1() {
    let whole: String = logs("killed").into_iter().map(|(_, log)| log).collect();
    assert_eq!(sketch(&pasted(&whole).unwrap()), KILLED);
    assert_eq!(sketch(&found(&[("all.log".into(), whole.clone())]).unwrap()), KILLED);
    let first = |line: &str| format!("1:{}\n", line.split_once(':').unwrap().1);
    assert_eq!(sketch(&pasted(&whole.lines().map(first).collect::<String>()).unwrap()), KILLED);
}

#[test]
fn a_few_seconds_of_each_log_are_enough() {
    let is_near = |line: &&str| ("18:28:16".."18:28:22").contains(&line.split(' ').nth(4).unwrap());
    let cut = |(log, name): ((String, String), &str)| {
        (name.into(), log.1.lines().filter(is_near).collect::<Vec<_>>().join("\n"))
    };
    let cut: Vec<_> = logs("killed").into_iter().zip(["a", "b", "c"]).map(cut).collect();
    let incident = found(&cut).unwrap();
    assert_eq!(sketch(&incident), "23100 _ _? _<0 _<1? _<2? | 0 Died | [3] 3000");
    assert_eq!((&*incident.servers[1].name, &*incident.servers[3].name), ("b", "c"));
}

#[test]
fn a_master_that_complains_while_it_is_missed_was_cut_off() {
    let [old, new] = ["a", "b"].map(|digit| digit.repeat(40));
    let incident = pasted(&format!(
        "redis-0 | 1:M 21 May 2025 19:00:00.000 * Node configuration loaded, I'm {old}
         redis-0 | 1:M 21 May 2025 19:06:01.000 # Cluster state changed: fail
         redis-1 | 1:M 21 May 2025 19:06:02.000 * Marking node {old} as failing (quorum reached).
         redis-1 | 1:M 21 May 2025 19:06:02.000 # Cluster state changed: fail
         redis-1 | 1:M 21 May 2025 19:06:03.000 # Failover auth granted to {new} for epoch 7
         redis-1 | 1:M 21 May 2025 19:06:03.010 # Cluster state changed: ok
         redis-0 | 1:M 21 May 2025 19:06:30.000 # Configuration change detected. Reconfiguring myself as a replica of {new}"
    ))
    .unwrap();
    assert_eq!(sketch(&incident), "_ _ _? _<0 _<1? _<2? | 0 CutOff back | [3] 15000");
    assert_eq!(promoted(&incident), [3]);
    let facts = incident.replay(Lang::En).facts;
    assert!(facts.contains(&Fact { is_known: true, text: "7000 is redis-0, a master.".into() }));
}

#[test]
fn what_a_bystander_saw_is_marked_as_a_guess() {
    let [old, new] = ["a", "b"].map(|digit| digit.repeat(40));
    let vote = format!("1:M 21 May 2025 19:06:03.000 # Failover auth granted to {new} for epoch 7");
    assert_eq!(sketch(&pasted(&vote).unwrap()), "_ _ _? _<0 _<1? _<2? | 3 Asked(None)? | [] 15000");
    let recovered = pasted(&format!(
        "1:S 21 May 2025 19:06:02.000 * FAIL message received from {new} about {old}
         1:S 21 May 2025 19:06:02.000 # Cluster state changed: fail
         1:S 21 May 2025 19:06:03.010 # Cluster state changed: ok"
    ));
    assert_eq!(sketch(&recovered.unwrap()), "_ _? _? _<0? _<1? _<2? | 0 Died? | [3] 15000");
}

#[test]
fn the_latest_failure_is_shown_rather_than_the_failover_that_put_things_back() {
    let later = |(name, log): (String, String)| (name, log.replace("25 Dec", "26 Dec"));
    let both = [logs("killed"), logs("manual").into_iter().map(later).collect()].concat();
    let incident = found(&both).unwrap();
    assert_eq!((sketch(&incident).as_str(), incident.others), (KILLED, 1));
}

#[test]
fn logs_without_trouble_or_without_a_cluster_have_no_incident() {
    let is_calm = |line: &&str| line.split(' ').nth(4).unwrap() < "18:28:14";
    for (_, log) in [logs("killed"), logs("valkey-shutdown")].concat() {
        assert_eq!(pasted(&log.lines().filter(is_calm).collect::<Vec<_>>().join("\n")), None);
    }
    let plain = "1:S 21 May 2025 19:06:01.000 # Connection with master lost.
                 1:S 21 May 2025 19:06:01.100 # Error condition on socket for SYNC: Connection refused";
    assert_eq!(pasted(plain), None);
}

/// Whichever lines are missing, the result is a cluster that starts, told in whole sentences.
#[test]
fn any_part_of_the_logs_gives_a_cluster_that_starts_or_none() {
    let mut incidents = 0;
    for folder in ["killed", "manual", "two-killed", "valkey-shutdown"] {
        for step in 2..6 {
            let thin = |(name, log): (String, String)| {
                (name, log.lines().step_by(step).collect::<Vec<_>>().join("\n"))
            };
            let thinned: Vec<_> = logs(folder).into_iter().map(thin).collect();
            let Some(replay) = found(&thinned).map(|one| one.replay(Lang::Zh)) else { continue };
            World::replay(replay.situation.plan, &replay.situation.journal, Instant::ZERO).unwrap();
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
