//! Lines that protect a server: renamed commands, users, TLS.
//!
//! None of them is ignored silently. Renamed commands and the default user's password take effect.
//! A restriction of that user is rejected, because ignoring it would let clients do more than the
//! file allows.

use sha2::{Digest as _, Sha256};
use slotscope_core::{
    config::{Config, Renamed, ResolvedCommand},
    server::command::names_like,
};

use super::parser::Verdict;

/// Commands of Redis 8.8 and Valkey 9.1 that Slotscope lacks. Renaming one is harmless, whereas a
/// typo is an error.
const UNSUPPORTED_COMMANDS: &str = "\
    arcount ardel ardelrange arget argetrange argrep arinfo arinsert arlastitems arlen armget armset \
    arnext arop arring arscan arseek arset clusterscan commandlog digest fcall fcall_ro \
    geoadd geodist geohash geopos georadius georadius_ro georadiusbymember georadiusbymember_ro \
    geosearch geosearchstore hexpire hexpireat hexpiretime hgetdel hgetex hotkeys hpersist hpexpire \
    hpexpireat hpexpiretime hpttl hsetex httl increx msetex pfselftest trimslots vadd vcard vdim vemb \
    vgetattr vinfo vismember vlinks vrandmember vrange vrem vsetattr vsim waitaof xack xackdel xadd \
    xautoclaim xcfgset xclaim xdel xdelex xgroup xidmprecord xinfo xlen xnack xpending xrange xread \
    xreadgroup xrevrange xsetid xtrim";

/// ACL rules that restrict nothing.
const PERMISSIVE_RULES: [&str; 11] = [
    "on",
    "~*",
    "%rw~*",
    "&*",
    "+@all",
    "allkeys",
    "allchannels",
    "allcommands",
    "alldbs",
    "sanitize-payload",
    "skip-sanitize-payload",
];

/// Applies `rename-command`. The new name is as secret as a password.
pub(super) fn rename(renamed: &mut Renamed, values: &[&str]) -> Verdict {
    let reject = |reason: &str| Verdict::Refused(format!("'rename-command': {reason}"));
    let [old, new] = values else {
        return reject("it takes a command and its new name, or \"\" for none");
    };
    let command = |name: &str| match renamed.called(name.as_bytes()) {
        ResolvedCommand::Instead(original) => Some(original),
        ResolvedCommand::Gone => None,
        ResolvedCommand::AsUsual => (names_like(None, name).chain(["sentinel"]))
            .chain(UNSUPPORTED_COMMANDS.split_ascii_whitespace())
            .find(|known| known.eq_ignore_ascii_case(name)),
    };
    let Some(original) = command(old) else {
        return reject("there is no such command, or an earlier line has renamed it");
    };
    if command(new).is_some_and(|other| other != original) {
        return reject("another command has the new name already");
    }
    renamed.set(original, new);
    Verdict::Accepted
}

/// The verdict on a user other than `default`.
pub(super) fn other_user(values: &[&str]) -> Verdict {
    if values.is_empty() {
        return Verdict::Refused("'user' takes a name and its rules".into());
    }
    Verdict::Warning(
        "'user' is passed over: Slotscope has the default user only, so this one cannot log in"
            .into(),
    )
}

/// Warns if an accepted directive asks for a protection that Slotscope lacks.
pub(super) fn warn_if_unenforced(config: &Config, name: &str) -> Verdict {
    let value = || config.value(name).unwrap_or_default();
    let missing = match name {
        "tls-port" if value() != "0" => "Slotscope has no TLS, and does not listen on this port",
        "tls-cluster" if value() == "yes" => "the cluster bus is NOT encrypted",
        "tls-replication" if value() == "yes" => "replication is NOT encrypted",
        "aclfile" if !value().is_empty() => {
            "its users and their limits do NOT apply; only 'requirepass' keeps clients out"
        }
        _ => return Verdict::Accepted,
    };
    Verdict::Warning(format!("'{name}' is passed over: {missing}"))
}

/// The rules of `user default`. Servers and sentinels write this line themselves.
#[derive(Debug)]
pub(super) struct DefaultUser {
    is_limited: bool,
    /// Plain-text passwords.
    passwords: Vec<String>,
    /// SHA-256 hashes of passwords.
    hashes: Vec<String>,
}

impl DefaultUser {
    /// Parses the rules that follow the user name.
    pub(super) fn read(rules: &[&str]) -> Self {
        let has = |names: &[&str]| {
            rules.iter().any(|rule| names.iter().any(|name| name.eq_ignore_ascii_case(rule)))
        };
        // A user in a file begins with no rights at all.
        let has_all =
            has(&["on"]) && has(&["+@all", "allcommands"]) && has(&["~*", "%rw~*", "allkeys"]);
        let mut user = Self { is_limited: !has_all, passwords: Vec::new(), hashes: Vec::new() };
        for rule in rules {
            let lower = rule.to_ascii_lowercase();
            if let Some(password) = rule.strip_prefix('>') {
                user.passwords.push(password.into());
            } else if let Some(hash) = lower.strip_prefix('#') {
                user.hashes.push(hash.into());
            } else if lower != "nopass" && !PERMISSIVE_RULES.contains(&lower.as_str()) {
                user.is_limited = true;
            }
        }
        user.is_limited |= user.passwords.is_empty() && user.hashes.is_empty() && !has(&["nopass"]);
        user
    }

    /// Applies the user's password, or rejects rules that cannot be enforced.
    pub(super) fn apply(self, config: &mut Config) -> Verdict {
        let reject = |reason: &str| Verdict::Refused(format!("'user default' {reason}"));
        if self.is_limited {
            return reject(
                "limits what clients may do, and Slotscope cannot enforce that: take the line out, \
                 and protect the server with 'requirepass' and 'rename-command'",
            );
        }
        let digest = Sha256::digest(config.requirepass.as_bytes());
        let hash: String = digest.iter().map(|byte| format!("{byte:02x}")).collect();
        if !self.hashes.contains(&hash) && !self.passwords.contains(&config.requirepass) {
            match self.passwords.first() {
                Some(password) => config.requirepass.clone_from(password),
                None if self.hashes.is_empty() => {}
                None => {
                    return reject(
                        "has only the hash of a password: add that password with 'requirepass'",
                    );
                }
            }
        }
        if self.passwords.len() + self.hashes.len() > 1 {
            return Verdict::Warning(
                "'user default' has several passwords: only one works here".into(),
            );
        }
        Verdict::Accepted
    }
}
