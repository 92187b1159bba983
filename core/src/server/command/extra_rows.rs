//! The command table for scripting, HyperLogLog, SORT, LCS, BITFIELD, sorted set operations and
//! conditional deletes. See `rows` for the syntax.

use super::{
    exec::{
        bitfield, compare_delete, container, hyperloglog, introspect, lcs, scripts, sort, zset_ops,
    },
    keyspecs::{
        BITFIELD, COUNT_ALL, DELETE, DELETE_IF, EXTEND, MERGE, NO_KEYS, PUT_FROM_COUNTED, READ,
        READ_COUNTED, READ_SECOND, READ_TWO, SCRIPT as KEYS_OF_SCRIPT, SCRIPT_READS, SCRIPT_SHA,
        SCRIPT_SHA_READS, SORT, SORT_READ,
    },
    rows::rows,
};

// `scripts` relies on the four EVAL commands being first.
rows!(pub(super) EXTRA_ROWS "":
    "eval" -3 [NOSCRIPT STALE SKIP_MONITOR MAY_REPLICATE NO_MANDATORY_KEYS MOVABLEKEYS] [SCRIPTING]
        KEYS_OF_SCRIPT []
        Scripting "2.6.0" "Runs a script." => scripts::eval;
    "evalsha" -3 [NOSCRIPT STALE SKIP_MONITOR MAY_REPLICATE NO_MANDATORY_KEYS MOVABLEKEYS]
        [SCRIPTING] SCRIPT_SHA []
        Scripting "2.6.0" "Runs a script that the node knows." => scripts::eval;
    "eval_ro" -3 [READONLY NOSCRIPT STALE SKIP_MONITOR NO_MANDATORY_KEYS MOVABLEKEYS] [SCRIPTING]
        SCRIPT_READS []
        Scripting "7.0.0" "Runs a script that writes nothing." => scripts::eval;
    "evalsha_ro" -3 [READONLY NOSCRIPT STALE SKIP_MONITOR NO_MANDATORY_KEYS MOVABLEKEYS]
        [SCRIPTING] SCRIPT_SHA_READS []
        Scripting "7.0.0" "Runs a script that the node knows and that writes nothing."
        => scripts::eval;
    "script" -2 [] [] NO_KEYS []
        Scripting "2.6.0" "Tells about and changes the scripts that the node knows."
        => container, SCRIPT;
    "pfadd" -2 [WRITE DENYOOM FAST] [HYPERLOGLOG] EXTEND []
        Hyperloglog "2.8.9" "Counts elements, roughly." emits ["pfadd"] => hyperloglog::pfadd;
    "pfcount" -2 [READONLY MAY_REPLICATE] [HYPERLOGLOG] COUNT_ALL []
        Hyperloglog "2.8.9" "How many different elements were counted, roughly."
        => hyperloglog::pfcount;
    "pfmerge" -2 [WRITE DENYOOM] [HYPERLOGLOG] MERGE []
        Hyperloglog "2.8.9" "Counts what others have counted."
        emits ["pfadd"] => hyperloglog::pfmerge;
    "pfdebug" 3 [WRITE DENYOOM ADMIN] [HYPERLOGLOG] READ_SECOND []
        Hyperloglog "2.8.9" "Looks inside a count." emits [nothing] => hyperloglog::pfdebug;
    "zunion" -3 [READONLY MOVABLEKEYS] [SORTEDSET] READ_COUNTED []
        SortedSet "6.2.0" "Lists what is in any of the sorted sets." => zset_ops::zunion;
    "zinter" -3 [READONLY MOVABLEKEYS] [SORTEDSET] READ_COUNTED []
        SortedSet "6.2.0" "Lists what is in all sorted sets." => zset_ops::zinter;
    "zdiff" -3 [READONLY MOVABLEKEYS] [SORTEDSET] READ_COUNTED []
        SortedSet "6.2.0" "Lists what is in the first sorted set only." => zset_ops::zdiff;
    "zunionstore" -4 [WRITE DENYOOM MOVABLEKEYS] [SORTEDSET] PUT_FROM_COUNTED []
        SortedSet "2.0.0" "Keeps what is in any of the sorted sets."
        emits ["zunionstore" or del] => zset_ops::zunionstore;
    "zinterstore" -4 [WRITE DENYOOM MOVABLEKEYS] [SORTEDSET] PUT_FROM_COUNTED []
        SortedSet "2.0.0" "Keeps what is in all sorted sets."
        emits ["zinterstore" or del] => zset_ops::zinterstore;
    "zdiffstore" -4 [WRITE DENYOOM MOVABLEKEYS] [SORTEDSET] PUT_FROM_COUNTED []
        SortedSet "6.2.0" "Keeps what is in the first sorted set only."
        emits ["zdiffstore" or del] => zset_ops::zdiffstore;
    "zintercard" -3 [READONLY MOVABLEKEYS] [SORTEDSET] READ_COUNTED []
        SortedSet "7.0.0" "Counts what is in all sorted sets." => zset_ops::zintercard;
    "bitfield" -2 [WRITE DENYOOM] [BITMAP] BITFIELD []
        Bitmap "3.2.0" "Reads and changes numbers of some bits."
        emits ["setbit"] => bitfield::bitfield;
    "bitfield_ro" -2 [READONLY FAST] [BITMAP] READ []
        Bitmap "6.0.0" "Reads numbers of some bits." => bitfield::bitfield_ro;
    "lcs" -3 [READONLY] [STRING] READ_TWO []
        String "7.0.0" "Finds what two strings have in common." => lcs::lcs;
    "sort" -2 [WRITE DENYOOM MOVABLEKEYS] [SET SORTEDSET LIST DANGEROUS] SORT []
        Generic "1.0.0" "Sorts the elements of a list, set or sorted set."
        emits [by handler] => sort::sort;
    "sort_ro" -2 [READONLY MOVABLEKEYS] [SET SORTEDSET LIST DANGEROUS] SORT_READ []
        Generic "7.0.0" "Sorts elements and only answers." => sort::sort_ro;
    "delex" -2 [WRITE FAST] [STRING] DELETE_IF []
        String "8.4.0" "Deletes a key; with IFEQ, only if it has the given value (Redis)."
        emits [by handler] => compare_delete::delex;
    "delifeq" 3 [WRITE FAST] [STRING] DELETE []
        String "9.0.0" "Deletes a key only if it has the given value (Valkey)."
        emits [by handler] => compare_delete::delifeq;
);

rows!(SCRIPT "script|":
    "load" 3 [NOSCRIPT STALE] [SCRIPTING] NO_KEYS
        ["request_policy:all_nodes" "response_policy:all_succeeded"]
        Scripting "2.6.0" "Makes a script known, and tells its name." => scripts::load;
    "exists" -3 [NOSCRIPT] [SCRIPTING] NO_KEYS
        ["request_policy:all_shards" "response_policy:agg_logical_and"]
        Scripting "2.6.0" "Which scripts the node knows." => scripts::exists;
    "flush" -2 [NOSCRIPT] [SCRIPTING] NO_KEYS
        ["request_policy:all_nodes" "response_policy:all_succeeded"]
        Scripting "2.6.0" "Forgets all scripts." => scripts::flush;
    "kill" 2 [NOSCRIPT ALLOW_BUSY] [SCRIPTING] NO_KEYS
        ["request_policy:all_shards" "response_policy:one_succeeded"]
        Scripting "2.6.0" "Ends a script that runs for too long and has written nothing." => scripts::kill;
    "debug" 3 [NOSCRIPT] [SCRIPTING] NO_KEYS []
        Scripting "3.2.0" "There is no debugger." => scripts::debug;
    "help" 2 [LOADING STALE] [SCRIPTING] NO_KEYS []
        Scripting "5.0.0" "Lists these subcommands." => introspect::help;
);
