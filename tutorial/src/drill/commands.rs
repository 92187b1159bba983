//! Does a command only read? Servers flag some that do as `admin`, like those that change them.

/// Commands and subcommands that are flagged so. `None` stands for the command with any arguments.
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
/// Subcommands that read, whatever their command is.
const READING: [&str; 4] = ["get", "help", "info", "list"];
/// Commands with subcommands: for others, the second word is a key.
const CONTAINERS: [&str; 9] =
    ["acl", "client", "cluster", "commandlog", "config", "hotkeys", "latency", "module", "slowlog"];

/// Whether this command changes nothing, even if it is flagged as `admin`.
#[must_use]
pub fn is_read_only(words: &[String]) -> bool {
    let word = |n: usize| words.get(n).map(|word| word.to_ascii_lowercase()).unwrap_or_default();
    let (name, second) = (word(0), word(1));
    let is_listed = READ_ONLY.iter().any(|(known, subcommands)| {
        *known == name && subcommands.is_none_or(|all| all.contains(&second.as_str()))
    });
    is_listed
        || CONTAINERS.contains(&name.as_str()) && READING.contains(&second.as_str())
        || [name.as_str(), &second, &word(2)] == ["cluster", "migration", "status"]
}
