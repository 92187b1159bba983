//! Tests of how lines are correlated, and how answers are ranked.

use super::{answer_id, read, sentences};

/// Builds a log from each line's PID and role, time of day and message.
fn log(lines: &[(&str, &str, &str)]) -> String {
    lines
        .iter()
        .map(|(by, at, text)| [by, " 21 May 2025 ", at, ".000 # ", text, "\n"].concat())
        .collect()
}

const READY: &str = "Ready to accept connections";
const SAVE_FAILED: &str = "Background saving error";
const SAVED: &str = "Background saving terminated with success";
const WON: &str = "Failover election won: I'm the new master.";
const NO_TLS: &str = "Error accepting a client connection: wrong version number";

#[test]
fn one_server_proves_nothing_about_another_in_the_same_text() {
    // Two processes of one machine, and two containers whose logs follow each other.
    for (a, b) in [("410:M", "520:M"), ("1:M", "1:M")] {
        let report = read(log(&[
            (a, "10:00:00", READY),
            (a, "10:05:00", SAVE_FAILED),
            (b, "10:00:01", READY),
            (b, "10:04:59", "Write error saving DB on disk: No space left on device"),
            (b, "10:06:00", SAVED),
        ]));
        let answer = report.answer.unwrap();
        assert_eq!(answer.id, "save.failing/not-shown", "{a}");
        assert!(!answer.what.text.contains("ended"), "{answer:?}");
        assert_eq!(answer.what.proof[0].who, "Server 1");
    }
    let both = log(&[("1:S", "10:00:00", READY), ("1:S", "10:05:00", WON)]).repeat(2);
    assert!(sentences(&read(both)).starts_with("Server 1 and Server 2 became masters."));
}

#[test]
fn a_server_is_the_same_after_a_restart_and_in_its_children() {
    let report = read(log(&[
        ("410:M", "10:00:00", READY),
        ("411:C", "10:05:00", "Write error saving DB on disk: No space left on device"),
        ("410:M", "10:05:00", SAVE_FAILED),
        ("520:M", "10:06:00", READY),
        ("520:M", "10:07:00", SAVED),
    ]));
    let answer = report.answer.unwrap();
    assert_eq!((&*answer.id, &*answer.what.proof[0].who), ("save.failing/disk-full", ""));
    assert!(answer.what.text.contains("this ended"), "{answer:?}");
}

#[test]
fn a_sentinel_that_starts_does_not_mean_that_the_server_beside_it_did() {
    let lines = [
        ("1:M", "10:00:00", "Failed listening on port 6379 (tcp), aborting."),
        ("1:X", "10:00:01", "+monitor master shop 10.0.0.1 6379 quorum 2"),
    ];
    assert_eq!(answer_id(&read(log(&lines))), "start.port/not-shown");
}

#[test]
fn a_minor_problem_outranks_a_routine_event() {
    let copied = "Partial resynchronization not accepted: Replication ID mismatch (7)";
    let report = read(log(&[("1:M", "10:00:00", copied), ("1:M", "10:00:01", NO_TLS)]));
    assert_eq!(answer_id(&report), "clients.rejected/plain");
    assert_eq!(report.also[0].id, "copy.history/history");
}

#[test]
fn a_new_problem_outranks_an_old_one_unless_it_is_a_consequence() {
    let refused = "Error condition on socket for SYNC: Connection refused";
    let first = |began: &str| {
        let lines = [
            ("1:S", "03:00:00", SAVE_FAILED),
            ("1:S", began, refused),
            ("1:S", "10:00:00", refused),
        ];
        answer_id(&read(log(&lines))).to_owned()
    };
    assert_eq!(first("09:59:00"), "copy.unreachable/refused");
    assert_eq!(first("03:00:05"), "save.failing/not-shown");
    let two_clocks = [("410:S", "03:00:00", SAVE_FAILED), ("520:S", "11:00:00", refused)];
    assert_eq!(answer_id(&read(log(&two_clocks))), "save.failing/not-shown");
}

#[test]
fn truncated_and_tagged_lines_match_but_similar_lines_do_not() {
    let id = |text: &str| {
        let report = read(log(&[("1:S", "10:00:00", text)]));
        report.events.first().map(|event| event.id.clone()).unwrap_or_default()
    };
    assert_eq!(id("+odown master shop 10.0.0"), "sentinel.odown");
    assert_eq!(id("Received SIGTERM schedul"), "stop.signal");
    assert_eq!(id("Dual channel replication: Aborting dual channel sync"), "replica.aborted");
    assert_eq!(id("Failed trying to polish the keys"), "");
    assert_eq!(id("Failover auth denied to abc"), "");
}

#[test]
fn a_stack_trace_names_a_suspect_but_not_a_thread_that_only_waits() {
    let crashed = log(&[("1:M", "10:00:00", "Redis 7.4.1 crashed by signal: 11, si_code: 1")]);
    let waits = "/lib/libc.so.6(pthread_cond_wait+0x1e8)[0x7f01]\n";
    for (frame, id, name) in [
        ("/opt/shop.so(+0xa2c)[0x7f02]\n", "crash.module/suspect", "/opt/shop"),
        ("redis-server *:6379(dictFind+0xb2)[0x5502]\n", "crash.bug/function", "dictFind"),
    ] {
        let report = read([&crashed, frame, waits].concat());
        assert_eq!(answer_id(&report), id);
        assert!(sentences(&report).contains(name), "{report:?}");
        assert_eq!(answer_id(&read([&crashed, waits, frame].concat())), "crash.bug/signal");
    }
}

#[test]
fn an_unknown_error_gets_the_advice_of_its_topic() {
    let report = read(log(&[("1:M", "10:00:00", "Failed to polish the TLS session")]));
    assert_eq!(answer_id(&report), "alarming/tls");
}

#[test]
fn a_warning_is_the_answer_only_when_there_is_nothing_else() {
    let warning = ("1:M", "10:00:00", "WARNING overcommit_memory is set to 0!");
    assert_eq!(answer_id(&read(log(&[warning]))), "quiet.advice/overcommit");
    let cut = log(&[("1:M", "10:00:00", "Server initialized"), warning]);
    assert_eq!(answer_id(&read(cut)), "quiet.starting/warnings");
}

#[test]
fn servers_that_fail_together_are_one_event_and_one_that_fails_twice_is_not() {
    let failed = |id: &str| format!("Marking node {} as failing (quorum reached).", id.repeat(40));
    let first = |second: &str, at: &str| {
        let report = read(log(&[("1:M", "10:00:00", &failed("a")), ("1:M", at, &failed(second))]));
        report.answer.unwrap().what.text
    };
    assert!(first("b", "10:00:01").starts_with("aaaaaaaa and bbbbbbbb went away together"));
    assert!(first("a", "10:00:01").starts_with("The cluster considers aaaaaaaa down"));
    assert!(first("b", "10:05:00").starts_with("The cluster considers bbbbbbbb down"));
}

#[test]
fn a_slow_load_is_reported_with_its_duration() {
    let loaded = |at: &str| {
        read(log(&[
            ("1:S", "10:00:00", "MASTER <-> REPLICA sync: Loading DB in memory"),
            ("1:S", at, "MASTER <-> REPLICA sync: Finished with success"),
        ]))
    };
    assert!(sentences(&loaded("10:34:10")).contains("loading it took 34 minutes."));
    assert_eq!(answer_id(&loaded("10:00:20")), "quiet.synced/done");
}

#[test]
fn an_absurd_allocation_means_corruption() {
    let asked =
        |n: &str| log(&[("1:M", "10:00:00", &format!("Out Of Memory allocating {n} bytes!"))]);
    assert_eq!(answer_id(&read(asked("18446744073709551615"))), "crash.absurd/length");
    assert_eq!(answer_id(&read(asked("536870912"))), "crash.memory/refused");
}

#[test]
fn an_undecided_cause_points_to_an_unknown_error() {
    let unknown = "Failed to polish the snapshot";
    let report = read(log(&[("1:M", "10:00:00", unknown), ("1:M", "10:00:00", SAVE_FAILED)]));
    let why = report.answer.unwrap().why;
    assert!(why.text.contains("does not recognise") && why.proof[0].line == unknown, "{why:?}");
}

#[test]
fn a_line_that_systemctl_has_shortened_still_gives_its_cause_in_any_language() {
    let line =
        "2:C 03 Aug 14:02:28.741 # Failed opening the RDB file a.rdb (in server ro... denied";
    for prefix in
        ["Ağu 03 14:02:28 shop1", "août 03 14:02:28 shop1", "14:02:28 local0.notice shop1"]
    {
        let answer = read(format!("{prefix} redis-server[1]: {line}")).answer.unwrap();
        assert_eq!((&*answer.id, &*answer.what.proof[0].who), ("save.failing/denied", "shop1"));
    }
}

#[test]
fn a_crash_of_the_saving_child_is_not_a_server_crash() {
    let crashed = |pid: u32| {
        let begun = "[41] 17 Mar 13:42:24.408 * Background saving started by pid 52";
        read(format!("{begun}\n[{pid}] 17 Mar 13:42:28.996 # Redis 2.8.4 crashed by signal: 11"))
    };
    assert_eq!(answer_id(&crashed(52)), "crash.forked/bug");
    assert_eq!(answer_id(&crashed(41)), "crash.bug/signal");
}
