//! Key specifications: the positions of a command's keys, and how it accesses them.
//!
//! `RO` reads, `RW` reads and writes, `OW` overwrites, and `RM` removes. `access` returns data to
//! the client, `insert` only adds, `update` changes, and `delete` deletes.

use super::table::{BeginSearch, FindKeys, KeySpec};

type Specs = &'static [KeySpec];

const fn at(flags: &'static [&'static str], first: usize, last: i64, step: usize) -> KeySpec {
    KeySpec {
        flags,
        notes: None,
        begin: BeginSearch::At(first),
        find: FindKeys::Range { last, step },
    }
}

const fn counted(flags: &'static [&'static str], first: usize) -> KeySpec {
    KeySpec { flags, notes: None, begin: BeginSearch::At(first), find: FindKeys::Keynum }
}

const READS: &[&str] = &["RO", "access"];
const INSPECTS: &[&str] = &["RO"];
const CHANGES: &[&str] = &["RW", "access", "update"];
const TAKES: &[&str] = &["RW", "access", "delete"];
const PUTS: &[&str] = &["OW", "update"];
const CREATES: &[&str] = &["OW", "insert"];

/// No key at all: never redirected.
pub(super) const NO_KEYS: Specs = &[];
/// Returns the value.
pub(super) const READ: Specs = &[at(READS, 1, 0, 1)];
/// Returns the values of several keys.
pub(super) const READ_ALL: Specs = &[at(READS, 1, -1, 1)];
/// Returns metadata, such as a length, but not the value.
pub(super) const INSPECT: Specs = &[at(INSPECTS, 1, 0, 1)];
/// Returns metadata of the key after a subcommand.
pub(super) const INSPECT_SECOND: Specs = &[at(INSPECTS, 2, 0, 1)];
/// Returns metadata of several keys.
pub(super) const INSPECT_ALL: Specs = &[at(INSPECTS, 1, -1, 1)];
/// Modifies and returns the value.
pub(super) const CHANGE: Specs = &[at(CHANGES, 1, 0, 1)];
/// Returns the value and may change its expiry.
pub(super) const READ_RENEW: Specs =
    &[KeySpec { notes: Some("it changes the expiry, not the value"), ..at(CHANGES, 1, 0, 1) }];
/// Changes the value or its expiry.
pub(super) const UPDATE: Specs = &[at(&["RW", "update"], 1, 0, 1)];
/// Returns data and deletes it.
pub(super) const TAKE: Specs = &[at(TAKES, 1, 0, 1)];
/// Adds to the value.
pub(super) const EXTEND: Specs = &[at(&["RW", "insert"], 1, 0, 1)];
/// Overwrites the value.
pub(super) const PUT: Specs = &[at(PUTS, 1, 0, 1)];
/// Overwrites the values of key and value pairs.
pub(super) const PUT_PAIRS: Specs = &[at(PUTS, 1, -1, 2)];
/// Creates the key if it does not exist.
pub(super) const CREATE: Specs = &[at(CREATES, 1, 0, 1)];
/// Creates the keys of key and value pairs if they do not exist.
pub(super) const CREATE_PAIRS: Specs = &[at(CREATES, 1, -1, 2)];
/// Deletes several keys.
pub(super) const DELETE_ALL: Specs = &[at(&["RM", "delete"], 1, -1, 1)];
/// Deletes one key.
pub(super) const DELETE: Specs = &[at(&["RM", "delete"], 1, 0, 1)];
/// Deletes one key, and reads it first if the request has a condition.
pub(super) const DELETE_IF: Specs = &[at(&["RW", "delete", "variable_flags"], 1, 0, 1)];
/// Deletes one key and overwrites another.
pub(super) const RENAME: Specs = &[at(TAKES, 1, 0, 1), at(PUTS, 2, 0, 1)];
/// Deletes one key and creates another if it does not exist.
pub(super) const RENAME_NEW: Specs = &[at(TAKES, 1, 0, 1), at(CREATES, 2, 0, 1)];
/// Deletes one key, or all keys after KEYS.
pub(super) const MIGRATE: Specs = &[
    KeySpec { begin: BeginSearch::MigrateOne, ..at(TAKES, 3, 0, 1) },
    KeySpec {
        flags: &["RW", "access", "delete", "incomplete"],
        begin: BeginSearch::MigrateMany,
        ..at(TAKES, 3, -1, 1)
    },
];
/// SET, which reads only with one of its options.
pub(super) const SET: Specs = &[KeySpec {
    flags: &["RW", "access", "update", "variable_flags"],
    notes: Some("it reads the old value only with the option GET"),
    ..at(CHANGES, 1, 0, 1)
}];
/// The name of a channel: it has a slot, but is not a key.
pub(super) const CHANNEL: Specs = &[at(&["not_key"], 1, 0, 1)];
/// Several channel names.
pub(super) const CHANNELS: Specs = &[at(&["not_key"], 1, -1, 1)];
/// Removes elements.
pub(super) const REDUCE: Specs = &[at(&["RW", "delete"], 1, 0, 1)];
/// Reads two keys.
pub(super) const READ_TWO: Specs = &[at(READS, 1, 1, 1)];
/// Reads several keys, with `numkeys` in argument 1.
pub(super) const READ_COUNTED: Specs = &[counted(READS, 1)];
/// Pops from one of several keys, with `numkeys` in argument 1.
pub(super) const TAKE_COUNTED: Specs = &[counted(TAKES, 1)];
/// Pops from one of several keys, with `numkeys` in argument 2.
pub(super) const TAKE_COUNTED_SECOND: Specs = &[counted(TAKES, 2)];
/// Pops from one of several keys. The last argument is the timeout.
pub(super) const TAKE_BUT_LAST: Specs = &[at(TAKES, 1, -2, 1)];
/// Takes from one key and adds to another.
pub(super) const MOVE: Specs = &[at(TAKES, 1, 0, 1), at(&["RW", "insert"], 2, 0, 1)];
/// Overwrites the first key from the second.
pub(super) const PUT_FROM: Specs = &[at(PUTS, 1, 0, 1), at(READS, 2, 0, 1)];
/// Overwrites the first key from all others.
pub(super) const PUT_FROM_ALL: Specs = &[at(PUTS, 1, 0, 1), at(READS, 2, -1, 1)];
/// Like [`PUT_FROM_ALL`], with the flags that Redis reports for SINTERSTORE.
pub(super) const UPDATE_FROM_ALL: Specs = &[at(&["RW", "update"], 1, 0, 1), at(READS, 2, -1, 1)];
/// Overwrites the first key from others, with `numkeys` in argument 2.
pub(super) const PUT_FROM_COUNTED: Specs = &[at(PUTS, 1, 0, 1), counted(READS, 2)];
/// Overwrites the key after the operator from all others.
pub(super) const BITOP: Specs = &[at(PUTS, 2, 0, 1), at(READS, 3, -1, 1)];
/// Copies the first key to the second.
pub(super) const COPY: Specs = &[at(READS, 1, 0, 1), at(PUTS, 2, 0, 1)];
/// BITFIELD, which is read-only if every operation is GET.
pub(super) const BITFIELD: Specs = &[KeySpec {
    flags: &["RW", "access", "update", "variable_flags"],
    notes: Some("it writes unless all it is asked for is GET"),
    ..at(CHANGES, 1, 0, 1)
}];
const SORT_PATTERNS: KeySpec = KeySpec {
    flags: READS,
    notes: Some("what BY and GET read: the content of the key says which keys those are"),
    begin: BeginSearch::Unknown,
    find: FindKeys::Range { last: 0, step: 1 },
};
/// SORT without STORE.
pub(super) const SORT_READ: Specs = &[at(READS, 1, 0, 1), SORT_PATTERNS];
/// SORT.
pub(super) const SORT: Specs = &[
    at(READS, 1, 0, 1),
    SORT_PATTERNS,
    KeySpec {
        flags: PUTS,
        notes: Some("what STORE names, wherever it stands"),
        begin: BeginSearch::SortStore,
        find: FindKeys::Range { last: 0, step: 1 },
    },
];
/// PFCOUNT, which may cache its result in the value.
pub(super) const COUNT_ALL: Specs = &[KeySpec {
    notes: Some("what was counted may be noted in the value"),
    ..at(&["RW", "access"], 1, -1, 1)
}];
/// EVAL.
pub(super) const SCRIPT: Specs =
    &[KeySpec { notes: Some("what a script does to them shows when it runs"), ..SCRIPT_SHA[0] }];
/// EVALSHA.
pub(super) const SCRIPT_SHA: Specs = &[counted(CHANGES, 2)];
/// EVAL_RO.
pub(super) const SCRIPT_READS: Specs = &[KeySpec {
    notes: Some("what a script does with them shows when it runs"),
    ..SCRIPT_SHA_READS[0]
}];
/// EVALSHA_RO.
pub(super) const SCRIPT_SHA_READS: Specs = &[counted(READS, 2)];
/// Merges all other keys into the first.
pub(super) const MERGE: Specs = &[at(&["RW", "access", "insert"], 1, 0, 1), at(READS, 2, -1, 1)];
/// Accesses the key after a subcommand.
pub(super) const READ_SECOND: Specs = &[at(&["RW", "access"], 2, 0, 1)];
