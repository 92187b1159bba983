//! Rounds of random faults, each of which must end with one agreed master.
//!
//! Three sentinels, one of them real, watch three servers, one of them real. A master is killed, is
//! frozen, is cut off (alone, or together with a sentinel that goes on to believe in it), or is replaced
//! by order. Any four rounds in a row have each of these once.
//!
//! `SLOTSCOPE_ROUNDS=50` plays more of them, `SLOTSCOPE_SEED=7` others.

use std::{
    env,
    time::{Duration, Instant},
};

use slotscope_core::rng::{Rng, Seed};
use slotscope_tests::{
    ports,
    process::wait_for,
    relay::Relay,
    sentinel::{MonitorConfig, Sentinel},
    server::{Server, ServerKind},
};

/// Rounds of CI: all troubles, some of them twice.
const ROUNDS: u64 = 6;
/// The longest thing that is waited for is an old master's return: ten seconds, and a failover that has
/// to begin anew takes twenty more.
const PATIENCE: Duration = Duration::from_secs(60);

#[derive(Clone, Copy, Debug)]
enum Fault {
    Kill,
    Freeze,
    Cut,
    Order,
}

const ALL: [Fault; 4] = [Fault::Kill, Fault::Freeze, Fault::Cut, Fault::Order];

/// All servers and sentinels. They know each other only by the relay's ports.
struct Deployment {
    relay: Relay,
    servers: Vec<(u16, Server)>,
    sentinels: Vec<Sentinel>,
    rng: Rng,
}

impl Deployment {
    fn new(folder: &std::path::Path, rng: Rng) -> Self {
        let (ours, theirs) = (ServerKind::Slotscope, ServerKind::Redis);
        let relay = Relay::default();
        let known = ports::free_many(3);
        let server = |(make, known): (ServerKind, u16)| {
            let port = ports::free();
            let announced = known.to_string();
            let words = [
                "--repl-diskless-sync-delay",
                "0",
                "--replica-announce-port",
                &announced,
                "--replica-announce-ip",
                "127.0.0.1",
            ];
            relay.relay(known, port);
            (known, Server::start(make, port, folder, &words))
        };
        let servers: Vec<(u16, Server)> =
            [ours, theirs, ours].into_iter().zip(known.iter().copied()).map(server).collect();
        for (_, replica) in &servers[1..] {
            let output = replica.cli(&["REPLICAOF", "127.0.0.1", &known[0].to_string()]);
            assert_eq!(output.trim(), "OK");
        }
        let sentinel = |make: ServerKind| {
            let announced = ports::free();
            let watched = MonitorConfig {
                master: known[0],
                quorum: 2,
                down_after_ms: 1000,
                // A next failover may follow soon.
                more: format!(
                    "sentinel announce-ip 127.0.0.1\nsentinel announce-port {announced}\n\
                     sentinel failover-timeout master 10000\n"
                ),
            };
            let sentinel = Sentinel::start(make, folder, &watched);
            relay.relay(announced, sentinel.port);
            // An old master is told to copy the new one after ten seconds; here after two or three.
            let output = sentinel.cli(&[
                "SENTINEL",
                "DEBUG",
                "info-period",
                "2000",
                "publish-period",
                "500",
            ]);
            assert_eq!(output.trim(), "OK");
            sentinel
        };
        let sentinels = [ours, theirs, ours].map(sentinel).into_iter().collect();
        Self { relay, servers, sentinels, rng }
    }

    /// Waits until every sentinel sees all servers and sentinels as healthy.
    fn await_healthy(&self) {
        wait_for("everybody is content", PATIENCE, || {
            self.sentinels.iter().all(|one| one.sees_all_healthy(2, 2)).then_some(())
        });
    }

    /// The master that these sentinels name, if they name the same one.
    fn named_by(&self, sentinels: &[usize]) -> Option<u16> {
        let mut named = sentinels.iter().map(|&place| self.sentinels[place].master());
        let first = named.next()??;
        named.all(|one| one == Some(first)).then_some(first)
    }

    /// The master that all sentinels name, if it is one and the others copy it.
    fn only_master(&self) -> Option<u16> {
        let master = self.named_by(&[0, 1, 2])?;
        let is_right = |(known, server): &(u16, Server)| {
            if *known == master {
                return server.info("role").as_deref() == Some("master");
            }
            server.info("master_port") == Some(master.to_string())
                && server.info("master_link_status").as_deref() == Some("up")
        };
        self.servers.iter().all(is_right).then_some(master)
    }

    /// One round: the trouble comes, ends, and leaves one master with two replicas.
    fn play(&mut self, fault: Fault, round: u64) {
        self.await_healthy();
        let before = self.sentinels[0].master().unwrap();
        let place = self.servers.iter().position(|(known, _)| *known == before).unwrap();
        let key = format!("round:{round}");
        // Two replicas have it before anything happens.
        let output =
            self.servers[place].1.cli_script(&format!("SET {key} {round}\nWAIT 2 10000\n"));
        assert_eq!(output.split_whitespace().collect::<Vec<_>>(), ["OK", "2"]);
        let chosen = self.rng.index(3);
        let with_company = self.rng.chance(500);
        println!("round {round}: {fault:?} of {before}, sentinel {chosen}, {with_company}");
        let began = Instant::now();
        let old = &mut self.servers[place].1;
        let mut judges = vec![0, 1, 2];
        match fault {
            Fault::Kill => old.kill(),
            Fault::Freeze => old.process().signal("STOP"),
            Fault::Cut => {
                self.relay.isolate(old.port, &before.to_string());
                if with_company {
                    let one = &self.sentinels[chosen];
                    let id = one.cli(&["SENTINEL", "MYID"]);
                    self.relay.isolate(one.port, &id[..8]);
                    judges.retain(|judge| *judge != chosen);
                }
            }
            Fault::Order => {
                let output = self.sentinels[chosen].cli(&["SENTINEL", "FAILOVER", "master"]);
                assert_eq!(output.trim(), "OK");
            }
        }
        wait_for("a new master that all agree on who can", PATIENCE, || {
            self.named_by(&judges).filter(|port| *port != before)
        });
        let took = began.elapsed();
        match fault {
            Fault::Kill => self.servers[place].1.restart(),
            Fault::Freeze => self.servers[place].1.process().signal("CONT"),
            Fault::Cut => self.relay.heal(),
            Fault::Order => {}
        }
        let after = wait_for("one master, and the others copy it", PATIENCE, || self.only_master());
        for (_, server) in &self.servers {
            assert_eq!(server.cli(&["GET", &key]).trim(), round.to_string(), "it was on all three");
        }
        let epochs: Vec<_> = self.sentinels.iter().map(|one| one.field("config-epoch")).collect();
        assert!(epochs.iter().all(|epoch| *epoch == epochs[0]), "{epochs:?}");
        println!("round {round}: {after} after {:.1} s", took.as_secs_f32());
    }
}

#[test]
fn every_fault_ends_with_one_master() {
    let number = |name: &str| env::var(name).ok().map(|text| text.parse::<u64>().unwrap());
    let (seed, rounds) =
        (number("SLOTSCOPE_SEED").unwrap_or(1), number("SLOTSCOPE_ROUNDS").unwrap_or(ROUNDS));
    println!(
        "again: SLOTSCOPE_SEED={seed} SLOTSCOPE_ROUNDS={rounds} \
         cargo test --workspace --test sentinel rounds -- --nocapture"
    );
    let folder = tempfile::tempdir().unwrap();
    let mut town = Deployment::new(folder.path(), Rng::new(Seed::from_u64(seed)));
    let mut left: Vec<Fault> = Vec::new();
    for round in 1..=rounds {
        if left.is_empty() {
            left = ALL.to_vec();
        }
        let fault = left.swap_remove(town.rng.index(left.len()));
        town.play(fault, round);
    }
}
