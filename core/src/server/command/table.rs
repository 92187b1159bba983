//! The types of the command table, and lookup by name. The rows are in `rows` and `subrows`.
//!
//! A row holds a command's metadata: arity, flags, key positions, ACL categories, the Redis version
//! that added it, and a summary. Dispatch, routing and `COMMAND` read the same rows, so they cannot
//! disagree.

pub(crate) use super::flag;
use super::{Args, Handler, rows::ROWS};
use crate::{config::Version, server::resp::parse_i64};

/// ACL categories that a row names itself; read, write, admin, dangerous, fast and slow also follow
/// from its flags.
pub(crate) mod acl {
    /// `@keyspace`
    pub const KEYSPACE: u32 = 1 << 0;
    /// `@read`
    pub const READ: u32 = 1 << 1;
    /// `@write`
    pub const WRITE: u32 = 1 << 2;
    /// `@string`
    pub const STRING: u32 = 1 << 3;
    /// `@admin`
    pub const ADMIN: u32 = 1 << 4;
    /// `@fast`
    pub const FAST: u32 = 1 << 5;
    /// `@slow`
    pub const SLOW: u32 = 1 << 6;
    /// `@dangerous`
    pub const DANGEROUS: u32 = 1 << 7;
    /// `@connection`
    pub const CONNECTION: u32 = 1 << 8;
    /// `@scripting`
    pub const SCRIPTING: u32 = 1 << 9;
    /// `@pubsub`
    pub const PUBSUB: u32 = 1 << 20;
    /// `@blocking`
    pub const BLOCKING: u32 = 1 << 21;
    /// `@transaction`
    pub const TRANSACTION: u32 = 1 << 22;
    /// `@set`
    pub const SET: u32 = 1 << 10;
    /// `@sortedset`
    pub const SORTEDSET: u32 = 1 << 11;
    /// `@list`
    pub const LIST: u32 = 1 << 12;
    /// `@hash`
    pub const HASH: u32 = 1 << 13;
    /// `@bitmap`
    pub const BITMAP: u32 = 1 << 14;
    /// `@hyperloglog`
    pub const HYPERLOGLOG: u32 = 1 << 15;

    /// Names in the order in which COMMAND lists them.
    pub const NAMES: [(u32, &str); 19] = [
        (KEYSPACE, "@keyspace"),
        (READ, "@read"),
        (WRITE, "@write"),
        (SET, "@set"),
        (SORTEDSET, "@sortedset"),
        (LIST, "@list"),
        (HASH, "@hash"),
        (STRING, "@string"),
        (BITMAP, "@bitmap"),
        (HYPERLOGLOG, "@hyperloglog"),
        (PUBSUB, "@pubsub"),
        (ADMIN, "@admin"),
        (FAST, "@fast"),
        (SLOW, "@slow"),
        (BLOCKING, "@blocking"),
        (DANGEROUS, "@dangerous"),
        (CONNECTION, "@connection"),
        (TRANSACTION, "@transaction"),
        (SCRIPTING, "@scripting"),
    ];
}

/// The documentation group of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Group {
    String,
    Hash,
    List,
    Set,
    SortedSet,
    Bitmap,
    Hyperloglog,
    Generic,
    Connection,
    Server,
    Cluster,
    Scripting,
    Transactions,
    Pubsub,
    Sentinel,
}

impl Group {
    /// The name in COMMAND DOCS.
    pub const fn name(self) -> &'static str {
        match self {
            Self::String => "string",
            Self::Hash => "hash",
            Self::List => "list",
            Self::Set => "set",
            Self::SortedSet => "sorted-set",
            Self::Bitmap => "bitmap",
            Self::Hyperloglog => "hyperloglog",
            Self::Generic => "generic",
            Self::Connection => "connection",
            Self::Server => "server",
            Self::Cluster => "cluster",
            Self::Scripting => "scripting",
            Self::Transactions => "transactions",
            Self::Pubsub => "pubsub",
            Self::Sentinel => "sentinel",
        }
    }
}

/// The positions of keys in a request, and how the command accesses them.
#[derive(Clone, Copy, Debug)]
pub(crate) struct KeySpec {
    /// Access flags, as COMMAND names them.
    pub flags: &'static [&'static str],
    /// A remark on the flags.
    pub notes: Option<&'static str>,
    /// The `begin_search` step.
    pub begin: BeginSearch,
    /// The `find_keys` step.
    pub find: FindKeys,
}

/// Where the search for keys begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BeginSearch {
    /// At an argument index; the command name is 0.
    At(usize),
    /// Unknown, because the key names come from stored data.
    Unknown,
    /// After the last STORE among the options of SORT.
    SortStore,
    /// At MIGRATE's own key, unless that is empty.
    MigrateOne,
    /// After KEYS among the options of a MIGRATE whose own key is empty.
    MigrateMany,
}

/// Which arguments are keys, counted from where the search begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FindKeys {
    /// A range of arguments.
    Range {
        /// The offset of the last key from the first; -1 is the last argument.
        last: i64,
        /// The distance between keys.
        step: usize,
    },
    /// `numkeys`, followed by that many keys.
    Keynum,
}

impl KeySpec {
    /// Whether these are keys that the command may change.
    pub fn writes(&self) -> bool {
        !matches!(self.flags.first(), Some(&("RO" | "not_key")))
    }

    /// Where the keys of a request are: the first, one past the last, and the step.
    fn span(&self, args: Args<'_>) -> Result<(usize, usize, usize), InvalidNumkeys> {
        let arg_count = args.len();
        let begin = match self.begin {
            BeginSearch::At(first) => Some(first),
            BeginSearch::Unknown => None,
            BeginSearch::SortStore => sort_store(args),
            BeginSearch::MigrateOne => args.get(3).filter(|key| !key.is_empty()).map(|_| 3),
            BeginSearch::MigrateMany => migrate_keys(args),
        };
        let Some(first) = begin else { return Ok((0, 0, 1)) };
        match self.find {
            FindKeys::Range { last, step } => {
                let end = match usize::try_from(last) {
                    Ok(more) => first + more + 1,
                    Err(_) => {
                        let trailing =
                            usize::try_from(last.unsigned_abs() - 1).unwrap_or(arg_count);
                        arg_count.saturating_sub(trailing)
                    }
                };
                Ok((first, end.min(arg_count), step))
            }
            FindKeys::Keynum => {
                let count = args.get(first).and_then(|arg| parse_i64(arg));
                let count = count.and_then(|n| usize::try_from(n).ok()).filter(|n| *n > 0);
                let end = count.and_then(|n| n.checked_add(first + 1)).ok_or(InvalidNumkeys)?;
                if end > arg_count { Err(InvalidNumkeys) } else { Ok((first + 1, end, 1)) }
            }
        }
    }
}

/// `numkeys` is invalid, or larger than the number of arguments.
#[derive(Clone, Copy, Debug)]
struct InvalidNumkeys;

/// Where the keys after the option KEYS of MIGRATE begin.
fn migrate_keys(args: Args<'_>) -> Option<usize> {
    args.get(3).filter(|key| key.is_empty())?;
    let mut options = args.iter().enumerate().skip(6);
    options.find(|(_, arg)| arg.eq_ignore_ascii_case(b"KEYS")).map(|(at, _)| at + 1)
}

/// The key that SORT stores into; the last STORE wins, and arguments of other options are skipped.
fn sort_store(args: Args<'_>) -> Option<usize> {
    let (mut at, mut found) = (2, None);
    while at < args.len() {
        let is = |arg: &str| args[at].eq_ignore_ascii_case(arg.as_bytes());
        if is("STORE") && at + 1 < args.len() {
            found = Some(at + 1);
            at += 1;
        } else if is("LIMIT") {
            at += 2;
        } else if is("GET") || is("BY") {
            at += 1;
        }
        at += 1;
    }
    found
}

/// The keyspace events of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Events {
    /// The default, which is not allowed for write commands.
    Undeclared,
    /// The command writes, but has no per-key event.
    None,
    /// The handler emits the events.
    ByHandler,
    /// The events of the propagated command: BLPOP emits those of LPOP.
    AsPropagated,
    /// This event for each written key, followed by `del` if the key was deleted.
    One(&'static str),
    /// This event, or only `del` if the key was deleted (SINTERSTORE with an empty result).
    OneOrDel(&'static str),
}

/// One command or subcommand.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Command {
    /// The lower-case name, without the container for a subcommand.
    pub name: &'static str,
    /// The name of the container and `|`, for a subcommand; else empty.
    pub container: &'static str,
    /// The number of arguments, including the name. A negative value is a minimum.
    pub arity: i32,
    /// A set of [`flag`] bits.
    pub flags: u32,
    /// The [`acl`] categories that do not follow from the flags.
    pub categories: u32,
    pub keys: &'static [KeySpec],
    /// Hints for clients.
    pub tips: &'static [&'static str],
    pub group: Group,
    /// The Redis version that added the command.
    pub since: &'static str,
    /// The description in COMMAND DOCS and HELP.
    pub summary: &'static str,
    pub events: Events,
    pub handler: Handler,
    pub subcommands: &'static [Self],
}

impl Command {
    /// Whether the command has any of these flags.
    pub const fn has_flag(&self, flag: u32) -> bool {
        self.flags & flag != 0
    }

    /// Whether `arg_count` satisfies the arity.
    pub fn accepts_arity(&self, arg_count: usize) -> bool {
        let needed = usize::try_from(self.arity.unsigned_abs()).unwrap_or(usize::MAX);
        if self.arity < 0 { arg_count >= needed } else { arg_count == needed }
    }

    /// Whether the command runs a script, which may do more than the flags indicate.
    pub fn is_script(&self) -> bool {
        self.group == Group::Scripting && !self.keys.is_empty()
    }

    /// Whether this is a subcommand of CLUSTER.
    pub fn is_cluster_subcommand(&self) -> bool {
        self.container == "cluster|"
    }

    /// Whether the command takes a shard channel, which has a slot but is not a key.
    pub fn is_shard_channel(&self) -> bool {
        self.has_flag(flag::PUBSUB) && !self.keys.is_empty()
    }

    /// All ACL categories.
    pub const fn all_categories(&self) -> u32 {
        let mut all = self.categories;
        if self.has_flag(flag::WRITE) {
            all |= acl::WRITE;
        }
        // A container reads nothing by itself, so only the flag makes it a reading command.
        if self.has_flag(flag::READONLY) {
            all |= acl::READ;
        }
        if self.has_flag(flag::ADMIN) {
            all |= acl::ADMIN | acl::DANGEROUS;
        }
        if self.has_flag(flag::PUBSUB) {
            all |= acl::PUBSUB;
        }
        if self.has_flag(flag::BLOCKING) {
            all |= acl::BLOCKING;
        }
        all | if self.has_flag(flag::FAST) { acl::FAST } else { acl::SLOW }
    }

    /// The index of the key, for a command that always has exactly one.
    pub const fn single_key_index(&self) -> Option<usize> {
        match self.keys {
            [
                KeySpec {
                    begin: BeginSearch::At(at), find: FindKeys::Range { last: 0, .. }, ..
                },
            ] => Some(*at),
            _ => None,
        }
    }

    /// The indexes of the keys in a request, with their specs. Empty if `numkeys` is invalid, which
    /// the handler rejects.
    pub fn key_positions(&self, args: Args<'_>) -> impl Iterator<Item = (usize, &'static KeySpec)> {
        let specs =
            if self.keys.iter().all(|spec| spec.span(args).is_ok()) { self.keys } else { &[] };
        specs.iter().flat_map(move |spec| {
            let (first, end, step) = spec.span(args).unwrap_or_default();
            (first..end).step_by(step.max(1)).map(move |at| (at, spec))
        })
    }

    /// First key, last key and step, the short form that older clients read. It joins the specs
    /// that are plain ranges, as far as they follow one another.
    pub fn key_range(&self) -> (i64, i64, i64) {
        let ranges = || {
            self.keys.iter().filter_map(|spec| match (spec.begin, spec.find) {
                (BeginSearch::MigrateOne, _) => Some((3, 3, 1)),
                (BeginSearch::At(first), FindKeys::Range { last, step }) => {
                    let first = i64::try_from(first).unwrap_or(i64::MAX);
                    let last = if last < 0 { last } else { first + last };
                    Some((first, last, i64::try_from(step).unwrap_or(i64::MAX)))
                }
                _ => None,
            })
        };
        let mut ranges = ranges();
        let Some(mut all) = ranges.next() else { return (0, 0, 0) };
        for (first, last, step) in ranges {
            if all.2 != 1 || step != 1 || all.1 != first - 1 {
                break;
            }
            all.1 = last;
        }
        all
    }
}

/// The rows of all commands.
pub(crate) fn all() -> &'static [Command] {
    ROWS
}

/// Why a command lookup failed.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Unknown {
    /// No command has this name.
    Command,
    /// The container exists but the subcommand does not.
    Subcommand(&'static Command),
}

/// The row of a request; letter case does not matter.
pub(crate) fn lookup(args: &[&[u8]]) -> Result<&'static Command, Unknown> {
    let command = args.first().and_then(|name| find(name)).ok_or(Unknown::Command)?;
    match args.get(1) {
        Some(arg) if !command.subcommands.is_empty() => {
            subcommand(command, arg).ok_or(Unknown::Subcommand(command))
        }
        _ => Ok(command),
    }
}

/// Like [`lookup`], but a command that `version` does not have is unknown.
pub(crate) fn lookup_in(version: Version, args: &[&[u8]]) -> Result<&'static Command, Unknown> {
    let command = lookup(args)?;
    if version.has_command(command.name) {
        return Ok(command);
    }
    let container = find(command.container.trim_end_matches('|').as_bytes());
    Err(container.map_or(Unknown::Command, Unknown::Subcommand))
}

/// The row of a command by its name alone.
pub(crate) fn find(name: &[u8]) -> Option<&'static Command> {
    let mut at = bucket(name);
    loop {
        match INDEX[at] {
            0 => return None,
            n => {
                let command = &ROWS[n as usize - 1];
                if command.name.as_bytes().eq_ignore_ascii_case(name) {
                    return Some(command);
                }
            }
        }
        at = (at + 1) % INDEX_SIZE;
    }
}

/// The row of a subcommand by its name.
pub(crate) fn subcommand(container: &Command, name: &[u8]) -> Option<&'static Command> {
    container.subcommands.iter().find(|sub| sub.name.as_bytes().eq_ignore_ascii_case(name))
}

/// Every write command must declare its events.
const _: () = {
    let mut row = 0;
    while row < ROWS.len() {
        let is_declared = !matches!(ROWS[row].events, Events::Undeclared);
        assert!(
            is_declared || !ROWS[row].has_flag(flag::WRITE),
            "a write command must declare `emits`"
        );
        row += 1;
    }
};

/// More than twice the rows, so that probing ends soon.
const INDEX_SIZE: usize = 1024;

/// An open-addressing hash index, built at compile time. 0 is empty; other entries are row indexes
/// plus one.
static INDEX: [u16; INDEX_SIZE] = index();

const fn index() -> [u16; INDEX_SIZE] {
    assert!(2 * ROWS.len() < INDEX_SIZE, "the index is at most half full");
    let mut index = [0; INDEX_SIZE];
    let mut row = 0;
    while row < ROWS.len() {
        let mut at = bucket(ROWS[row].name.as_bytes());
        while index[at] != 0 {
            at = (at + 1) % INDEX_SIZE;
        }
        #[expect(clippy::cast_possible_truncation, reason = "asserted above")]
        let number = row as u16 + 1;
        index[at] = number;
        row += 1;
    }
    index
}

/// FNV-1a of the lower-case name: short, and computable at compile time.
const fn bucket(name: &[u8]) -> usize {
    let mut hash: u32 = 0x811C_9DC5;
    let mut at = 0;
    while at < name.len() && at < 24 {
        hash = (hash ^ name[at].to_ascii_lowercase() as u32).wrapping_mul(0x0100_0193);
        at += 1;
    }
    (hash ^ (hash >> 15)) as usize % INDEX_SIZE
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_row_is_found_in_any_case() {
        for row in all() {
            for name in [row.name.to_ascii_lowercase(), row.name.to_ascii_uppercase()] {
                assert_eq!(find(name.as_bytes()).map(|found| found.name), Some(row.name));
            }
            for sub in row.subcommands {
                let name = sub.name.to_ascii_uppercase();
                let found = lookup(&[row.name.as_bytes(), name.as_bytes()]);
                assert_eq!(found.ok().map(|found| found.name), Some(sub.name));
                assert_eq!(sub.container, alloc::format!("{}|", row.name));
            }
        }
        assert!(find(b"nosuch").is_none());
        assert!(find(b"").is_none());
        assert!(find(&[b'a'; 5000]).is_none());
        assert!(matches!(lookup(&[b"config", b"nosuch"]), Err(Unknown::Subcommand(_))));
    }

    #[test]
    fn key_specs_find_the_keys() {
        let indexes = |args: &[&[u8]]| -> alloc::vec::Vec<usize> {
            let row = lookup(args).expect("known");
            row.key_positions(args).map(|(at, _)| at).collect()
        };
        assert_eq!(indexes(&[b"get", b"k"]), [1]);
        assert_eq!(indexes(&[b"del", b"a", b"b", b"c"]), [1, 2, 3]);
        assert_eq!(indexes(&[b"mset", b"a", b"1", b"b", b"2"]), [1, 3]);
        assert_eq!(indexes(&[b"rename", b"a", b"b"]), [1, 2]);
        assert_eq!(indexes(&[b"object", b"encoding", b"k"]), [2]);
        assert_eq!(indexes(&[b"ping"]), [0; 0]);
        assert_eq!(indexes(&[b"zunion", b"2", b"a", b"b", b"weights", b"1", b"2"]), [2, 3]);
        assert_eq!(indexes(&[b"zunionstore", b"d", b"1", b"a"]), [1, 3]);
        assert_eq!(indexes(&[b"zunionstore", b"d", b"3", b"a"]), [0; 0]);
        assert_eq!(indexes(&[b"zunion", b"9223372036854775807", b"a"]), [0; 0]);
        assert_eq!(indexes(&[b"lmpop", b"-1", b"a", b"left"]), [0; 0]);
        assert_eq!(indexes(&[b"bitop", b"and", b"d", b"a", b"b"]), [2, 3, 4]);
        assert_eq!(indexes(&[b"lcs", b"a", b"b", b"len"]), [1, 2]);
        assert_eq!(indexes(&[b"sort", b"k", b"get", b"store", b"STORE", b"d"]), [1, 5]);
        assert_eq!(indexes(&[b"sort", b"k", b"store"]), [1]);
        assert_eq!(indexes(&[b"migrate", b"h", b"1", b"k", b"0", b"5", b"copy"]), [3]);
        let args: &[&[u8]] = &[b"migrate", b"h", b"1", b"", b"0", b"5", b"keys", b"a", b"b"];
        assert_eq!(indexes(args), [7, 8]);
        assert_eq!(indexes(&args[..6]), [0; 0]);
    }
}
