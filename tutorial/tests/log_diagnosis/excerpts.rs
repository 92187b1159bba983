//! Lines as people quote them in their notes: cut, commented, or from another system.

use super::{answer_id, read, sentences};

const STAMP: &str = "7:S 21 May 2025 19:06:01.458 #";

#[test]
fn the_no_password_error_is_not_redacted() {
    let refused = |why: &str| read(format!("{STAMP} Unable to AUTH to MASTER: -ERR {why}"));
    let report = refused("Client sent AUTH, but no password is set");
    assert_eq!(answer_id(&report), "copy.password/needless");
    assert!(!format!("{:?}", refused("Client sent AUTH, hunter2")).contains("hunter2"));
}

#[test]
fn comments_and_commands_name_no_server() {
    let under = |line: &str| read(format!("{line}\n{STAMP} Connection with master lost.")).servers;
    assert_eq!(under("# 从节点2"), ["从节点2"]);
    assert_eq!(under("# 主节点停了，从节点这样说"), [""; 0]);
    assert_eq!(under("# /usr/bin/redis-sentinel /etc/sentinel.conf"), [""; 0]);
}

#[test]
fn a_replica_that_is_cut_off_is_known_by_the_end_of_the_line() {
    let end = "scheduled to be closed ASAP for overcoming of output buffer limits.";
    for rest in ["psync", "mem=70000000 events=rw cmd=replconf"] {
        assert_eq!(answer_id(&read(format!("{rest} {end}"))), "copy.buffer/limit", "{rest}");
    }
}

#[test]
fn a_rejected_setting_is_reported_with_its_reason() {
    for (row, reason, cause) in [
        ("sentinel parallel-syncs shop 1", "No such master with specified name.", "unknown-master"),
        ("sentinel monitor shop 10.0.0.1 6379 0", "Quorum must be 1 or greater.", "reason"),
        ("maxmemory much", "argument must be a memory value", "values"),
    ] {
        let report = read(format!("*** FATAL CONFIG FILE ERROR ***\n>>> '{row}'\n{reason}"));
        assert_eq!(answer_id(&report), format!("start.config/{cause}"));
    }
}

#[test]
fn a_stack_trace_of_macos_names_its_module() {
    let crashed = |caller: &str| {
        read(format!(
            "{STAMP} Redis 7.2.4 crashed by signal: 11, si_code: 2\n\
             1   shapes.so      0x0000000100001000 readShape + 32\n\
             2   redis-server   0x0000000100002000 rdbLoadObject + 64\n\
             3   redis-server   0x0000000100003000 {caller} + 96\n"
        ))
    };
    assert_eq!(answer_id(&crashed("rdbLoadRio")), "crash.module/loading");
    // Data from a client's RESTORE is not in any file, so the next start is safe.
    let sent = crashed("restoreCommand");
    assert_eq!(answer_id(&sent), "crash.module/suspect");
    assert!(sentences(&sent).contains("code of shapes"));
}

#[test]
fn a_missing_module_is_not_a_damaged_file() {
    let report = read(format!(
        "{STAMP} Internal error in RDB reading offset 0, function at rdb.c:9 -> The RDB file \
         contains module data I can't load: no matching module type 'shapes-01'"
    ));
    assert_eq!(answer_id(&report), "start.data/module");
}

#[test]
fn a_server_that_replicates_itself_is_reported() {
    let following = |master: &str| {
        read(format!(
            "{STAMP} REPLICAOF {master}:6379 enabled (user request from 'id=5 addr=10.0.0.9:50000 \
             laddr=10.0.0.1:6379 fd=8 name=')\n\
             {STAMP} Master is currently unable to PSYNC but should be in the future: -NOMASTERLINK"
        ))
    };
    assert_eq!(answer_id(&following("10.0.0.1")), "copy.not-ready/itself");
    assert_eq!(answer_id(&following("10.0.0.2")), "copy.not-ready/no-master");
}
