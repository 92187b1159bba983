//! Tests of the simulated shell and its error messages.

use slotscope_tutorial::drill::{Debrief, DrillSession, LINE_MS, Prompt, Step};

use crate::session_after;

fn run(session: &mut DrillSession, line: &str) -> String {
    session.execute(Step::Line(line.into())).unwrap().output.clone()
}

#[test]
fn lines_print_what_a_shell_would() {
    let mut session = session_after("00", &[]);
    for (line, printed) in [
        ("redis-cli -p 7000 PING", "PONG"),
        ("valkey-cli -h localhost -p 7000 ECHO 'a b'", "\"a b\""),
        ("redis-cli -p 7000 CONFIG GET appendonly | tail -1", "yes"),
        ("for p in 700{0..2}; do echo $p; done | wc -l", "3"),
        (
            "for p in $(seq 7000 7001); do echo \"${p}:\" `redis-cli -p $p PING`; done",
            "7000: PONG\n7001: PONG",
        ),
        (
            "ID=$(redis-cli -p 7000 CLUSTER MYID); redis-cli -p 7001 CLUSTER NODES | grep -c $ID",
            "2",
        ),
        (
            "redis-cli -p 7000 CLUSTER NODES | awk '/myself/ {print $2, $3}'",
            "127.0.0.1:7000@17000 myself,master",
        ),
        (
            "redis-cli -p 7000 CLUSTER NODES | cut -d' ' -f3 | sort | uniq -c | head -n 1",
            "      2 master",
        ),
        ("redis-cli -p 7000 INFO | grep -iE '^(ROLE|nothing):' 2>&1", "role:master"),
        (
            "redis-cli -p 7000 INFO | grep '^role\\|^nothing' -A 1",
            "role:master\nconnected_slaves:1",
        ),
        ("echo a | grep b && echo found || echo none", "none"),
        ("echo DBSIZE | redis-cli -p 7003 | wc -l", "1"),
        ("grep appendonly 7000/redis.conf", "appendonly yes"),
        (
            "redis-cli -c -p 7000 SET foo 1",
            "-> Redirected to slot [12182] located at 127.0.0.1:7005\nOK",
        ),
        ("redis-cli -p 7000 SUBSCRIBE news | wc -l; redis-cli -p 7000 PING", "3\nPONG"),
        ("seq 7000 7001 | xargs -I{} redis-cli -p {} PING | cut -c 1-2", "PO\nPO"),
        ("redis-cli -p 7005 --scan --pattern 'fo*' | xargs -n 1 echo key", "key foo"),
        (r"printf 'PING\nECHO %s\n' a b | redis-cli -p 7000 | xargs", "PONG a PONG b"),
        (r"printf '%-3s|%03d%%\n' a 7", "a  |007%"),
        (r#"echo -e "MULTI\nPING\nEXEC" | redis-cli -p 7000 | cat"#, "OK\nQUEUED\nPONG"),
        (r"echo 'a\nb'; echo -n c; echo $'d\te'", "a\\nb\ncd\te"),
        ("echo -n hello | redis-cli -p 7000 -x ECHO", "\"hello\""),
        (
            r"printf '*1\r\n$4\r\nPING\r\nPING\r\n' | redis-cli -p 7000 --pipe",
            "errors: 0, replies: 2",
        ),
        (r#"seq 600 | awk '{print "ECHO n" $1}' | redis-cli -p 7000 | tail -1"#, "n600"),
        (r"seq 5 -2 1 | sed 's/^/ECHO /' | redis-cli -p 7000 | tr '\n' ,", "5,3,1,"),
        ("echo a b c | while read -r x y; do echo $y $x; done", "b c a"),
        ("until app | grep -q failed; do sleep 1; done; echo {t}:{1..2} > /dev/null", ""),
        ("echo {t}:{1..2}", "{t}:1 {t}:2"),
        // Input from phones, Chinese keyboards and the clipboard.
        ("$ Redis-cli -p 7000 ECHO “a b” ｜ head -1", "a b"),
        ("redis-cli —cluster info localhost:7000 | grep -c slots", "3"),
    ] {
        assert_eq!(run(&mut session, line), printed, "{line}");
    }
}

#[test]
fn a_mistake_is_explained_and_takes_no_time() {
    let mut session = session_after("04", &[]);
    let open = session.now();
    for (line, reason) in [
        ("frobnicate", "command not found"),
        ("CLUSTER NODES", "redis-cli -p 7000 cluster"),
        ("redis-cli PING", "Say which server"),
        ("redis-cli -p 7009 PING", "There is no server 7009"),
        ("start", "start 7000"),
        ("start 9", "The servers are 7000, 7001"),
        ("rm 7002/nodes.conf", "was not removed"),
        ("rm -rf 7002/old/../appendonlydir", "was not removed"),
        ("rm -rf /", "was not removed"),
        ("jobs stop nobody", "There is no job nobody"),
        ("echo 'open", "A quote is not closed"),
        ("echo $(open", "A bracket is not closed"),
        ("log |", "each side"),
        ("for p in 1 2", "Write a loop on one line"),
        ("echo $($($($($($(echo))))))", "nested too deeply"),
        ("redis-cli -p 7000 CLUSTER FORGET <id>", "placeholder"),
        ("echo a | grep -E '('", "It knows: grep"),
        ("vim 7000/redis.conf", "CONFIG REWRITE"),
        ("for a in {1..99}; do for b in {1..99}; do echo; done; done", "at most 5000 commands"),
        ("while true; do true; done", "at most 5000 commands"),
        ("printf %q a", "It knows: printf"),
        ("echo 7000 | xargs -0 stop", "It knows: xargs"),
    ] {
        let output = run(&mut session, line);
        assert!(output.contains(reason), "{line}: {output}");
        assert_eq!(session.now(), open, "{line}");
    }
    assert!(
        session
            .execute(Step::Line("x".repeat(3000)))
            .unwrap_err()
            .to_string()
            .contains("Nothing was run")
    );
    run(&mut session, "df");
    assert_eq!(session.now(), open.plus_ms(LINE_MS));
    run(&mut session, "redis-cli --cluster call 127.0.0.1:7000 DBSIZE");
    assert!(session.entries().iter().all(|entry| !entry.is_change));
}

#[test]
fn interactive_programs_read_the_input_until_they_exit() {
    let mut session = session_after("00", &["redis-cli -p 7000"]);
    assert_eq!(session.prompt().to_string(), "127.0.0.1:7000>");
    assert_eq!(run(&mut session, "ping"), "PONG");
    run(&mut session, "exit");
    assert!(run(&mut session, "redis-cli --cluster reshard 127.0.0.1:7000").ends_with('?'));
    assert_eq!(session.prompt(), Prompt::Answer);
    assert!(run(&mut session, "1").contains("receiving node"));
    run(&mut session, "^C");
    assert_eq!(session.prompt(), Prompt::Shell);
}

#[test]
fn log_folds_repeated_lines() {
    let mut session = session_after("08", &[]);
    let [folded, whole] = ["log 7005", "cat 7005/redis.log"].map(|command| {
        run(&mut session, &format!("{command} | grep -c 'Connection refused'"))
            .parse::<u32>()
            .unwrap()
    });
    assert!(folded == 1 && whole > 10, "{folded} {whole}");
}

#[test]
fn a_stopped_job_finishes_its_pass_and_can_run_again() {
    // The backup has just paused 7002.
    let mut session = session_after("10", &["sleep 47", "jobs stop backup", "sleep 5"]);
    assert_eq!(run(&mut session, "redis-cli -p 7002 PING"), "PONG");
    run(&mut session, "jobs start backup; sleep 40");
    assert!(run(&mut session, "redis-cli -p 7002 PING").contains("no answer"));
}

#[test]
fn an_expired_session_is_still_judged() {
    let mut session = session_after("00", &["sleep 60m"]);
    assert!(session.execute(Step::Wait(1)).unwrap_err().to_string().contains("This drill is over"));
    assert_eq!(Debrief::new(session).outcome.findings.impact.errors, 0);
}

/// Random lines never panic, and their recording replays identically.
#[test]
fn random_lines_never_panic() {
    use slotscope_core::rng::{Rng, Seed};
    let pieces: Vec<&str> = "redis-cli -p 7002 7002/ old --cluster call fix 127.0.0.1:7000 $( ) ` ' \" \\ | ; && \
         for in do done $p ${ grep head cut awk tr uniq -n -d -f -A - 99999999999999999999 {1..3} 好 rm ls cat log \
         stop ping jobs MULTI MONITOR BLPOP 0 DEBUG SHUTDOWN = * [ \n"
        .split(' ')
        .collect();
    let mut rng = Rng::new(Seed::from_u64(28));
    let first = session_after("04", &[]);
    for _ in 0..12 {
        let mut session = first.clone();
        for _ in 0..150 {
            let count = 1 + rng.below(6);
            let mut piece = || pieces[rng.below(u32::try_from(pieces.len()).unwrap()) as usize];
            run(&mut session, &(0..count).map(|_| piece()).collect::<Vec<_>>().join(" "));
        }
        assert_eq!(first.replay(&session.recording(false).steps).entries(), session.entries());
    }
}

#[test]
fn xargs_never_runs_its_input() {
    let mut session = session_after("00", &[]);
    for options in ["", "-n 2", "-r", "-L1"] {
        assert_eq!(run(&mut session, &format!("echo stop 7000 | xargs {options}")), "stop 7000");
    }
    assert!(session.entries().iter().all(|entry| !entry.is_change));
}

#[test]
fn a_loop_reaches_every_one_of_hundreds_of_keys() {
    let mut session = session_after("00", &[]);
    let (cli, keys) = ("redis-cli -p 7005", "redis-cli -p 7005 --scan --pattern '{foo}*'");
    for (line, count) in [
        (format!("for n in $(seq 496); do {cli} SET {{foo}}$n 1 >/dev/null; done"), "496"),
        (format!("{keys} | while read key; do {cli} DEL $key; done"), "0"),
        (format!("printf 'SET %s 1\\n' {{foo}}{{1..496}} | {cli}"), "496"),
        (format!("{keys} | xargs -n1 {cli} DEL"), "0"),
    ] {
        run(&mut session, &line);
        assert_eq!(run(&mut session, &format!("{keys} | grep -c foo")), count, "{line}");
    }
}

#[test]
fn key_scans_find_the_hot_key_and_the_big_key() {
    let mut session = session_after("00", &["redis-cli -p 7005 SADD foo a b c"]);
    let mut cli = |args: &str| run(&mut session, &format!("redis-cli -p 7005 {args}"));
    assert!(cli("--bigkeys").contains("set found '\"foo\"' has 3 members"));
    assert!(cli("--hotkeys | grep keyname").contains("policy is not selected"));
    cli("CONFIG SET maxmemory-policy allkeys-lfu lfu-log-factor 0");
    cli(&format!("TOUCH{}", " foo".repeat(100)));
    assert!(cli("--hotkeys | grep keyname | head -1").ends_with("\"foo\""));
}
