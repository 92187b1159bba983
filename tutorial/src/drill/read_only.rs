//! Recognises read-only commands that servers flag as `admin`, like the commands that change them.

/// Read-only `admin` commands, with their subcommands. `None` matches any arguments.
const READ_ONLY: [(&str, Option<&[&str]>); 9] = [
    ("acl", Some(&["cat", "dryrun", "getuser", "log", "users", "whoami"])),
    ("cluster", Some(&["count-failure-reports", "getslotmigrations", "replicas", "slaves"])),
    ("commandlog", Some(&["len"])),
    ("debug", Some(&["digest", "digest-value", "htstats", "object", "sdslen"])),
    ("latency", Some(&["doctor", "graph", "histogram", "history", "latest"])),
    ("monitor", None),
    ("pfselftest", None),
    ("role", None),
    ("slowlog", Some(&["len"])),
];
/// Subcommands that are read-only under every command.
const READ_ONLY_SUBCOMMANDS: [&str; 4] = ["get", "help", "info", "list"];
/// Commands with subcommands: for others, the second word is a key.
const CONTAINERS: [&str; 9] =
    ["acl", "client", "cluster", "commandlog", "config", "hotkeys", "latency", "module", "slowlog"];

/// Whether this command changes nothing, even if it is flagged as `admin`.
#[must_use]
pub fn is_read_only(args: &[String]) -> bool {
    let arg = |n: usize| args.get(n).map(|arg| arg.to_ascii_lowercase()).unwrap_or_default();
    let (name, second) = (arg(0), arg(1));
    let is_listed = READ_ONLY.iter().any(|(known, subcommands)| {
        *known == name && subcommands.is_none_or(|all| all.contains(&second.as_str()))
    });
    is_listed
        || CONTAINERS.contains(&name.as_str()) && READ_ONLY_SUBCOMMANDS.contains(&second.as_str())
        || [name.as_str(), &second, &arg(2)] == ["cluster", "migration", "status"]
}
