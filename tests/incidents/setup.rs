//! The servers of an incident, and their configuration.

use std::path::PathBuf;

use slotscope_tests::conda_servers;

use crate::random::Random;

/// A real server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Version {
    Redis7,
    Redis8,
    Valkey9,
}

impl Version {
    pub const ALL: [Self; 3] = [Self::Redis7, Self::Redis8, Self::Valkey9];

    pub fn of_seed(seed: u64) -> Self {
        Self::ALL[usize::try_from(seed % Self::ALL.len() as u64).expect("a remainder is small")]
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::Redis7 => "redis-7.0",
            Self::Redis8 => "redis-8.8",
            Self::Valkey9 => "valkey-9.1",
        }
    }

    /// Installs it if need be.
    pub fn program(self) -> PathBuf {
        match self {
            Self::Redis7 => "redis-server".into(),
            Self::Redis8 => conda_servers::redis_8(),
            Self::Valkey9 => conda_servers::valkey(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Persistence {
    Off,
    Rdb,
    Aof,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Addressing {
    /// All use one port, as pods do.
    IpPerServer,
    OneIp,
}

/// What the seed has chosen. A kind then changes what it cannot work with.
#[derive(Clone, Debug)]
pub struct Setup {
    pub version: Version,
    pub masters: usize,
    pub replicas_per_master: usize,
    /// Whether the last master has only a few slots.
    pub has_small_shard: bool,
    pub addressing: Addressing,
    pub persistence: Persistence,
    pub node_timeout_ms: u64,
    pub password: Option<String>,
    /// Whether a planned failover may be among the harmless events.
    pub allows_planned_failover: bool,
    /// More lines of each server's configuration.
    pub directives: Vec<String>,
}

impl Setup {
    pub fn draw(version: Version, random: &mut Random) -> Self {
        let mut directives = vec![
            format!("repl-diskless-sync {}", random.pick(&["yes", "yes", "no"])),
            format!("repl-diskless-sync-delay {}", random.pick(&[0, 0, 1, 2])),
        ];
        if random.percent(20) {
            directives.push("repl-diskless-load swapdb".to_owned());
        }
        Self {
            version,
            masters: random.pick(&[3, 3, 3, 3, 4]),
            replicas_per_master: 1,
            has_small_shard: false,
            addressing: if random.percent(70) {
                Addressing::IpPerServer
            } else {
                Addressing::OneIp
            },
            persistence: random.pick(&[Persistence::Off, Persistence::Rdb, Persistence::Aof]),
            node_timeout_ms: random.pick(&[2000, 2500, 3000]),
            password: random.percent(25).then(|| format!("secret-{}", random.number(0..=999_999))),
            allows_planned_failover: true,
            directives,
        }
    }

    /// A configuration file, without the address.
    pub fn config(&self) -> String {
        let mut lines = vec![
            "cluster-enabled yes".to_owned(),
            format!("cluster-node-timeout {}", self.node_timeout_ms),
            "protected-mode no".to_owned(),
            "enable-debug-command yes".to_owned(),
        ];
        match self.persistence {
            Persistence::Off => lines.push("save \"\"".to_owned()),
            Persistence::Rdb => lines.push("save 3600 1 300 100".to_owned()),
            Persistence::Aof => lines.push("appendonly yes".to_owned()),
        }
        if let Some(password) = &self.password {
            lines.extend([format!("requirepass {password}"), format!("masterauth {password}")]);
        }
        lines.extend(self.directives.iter().cloned());
        lines.join("\n") + "\n"
    }

    /// One line for the truth.
    pub fn describe(&self) -> String {
        format!(
            "{} masters, {} replicas, {:?}, persistence {:?}, node timeout {} ms, {} password, {}",
            self.masters,
            self.masters * self.replicas_per_master,
            self.addressing,
            self.persistence,
            self.node_timeout_ms,
            if self.password.is_some() { "a" } else { "no" },
            self.directives.join(", "),
        )
    }
}
