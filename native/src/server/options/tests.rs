//! Tests with realistic configuration files.

use slotscope_core::config::ResolvedCommand;

use super::*;

fn args(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}

#[test]
fn the_command_line_wins_over_the_file() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("redis.conf");
    let more = dir.path().join("more.conf");
    fs::write(&path, format!("port 7000\ninclude {}\ntimeout 3\n", more.display())).unwrap();
    fs::write(&more, "cluster-enabled yes\ntimeout 9\n").unwrap();
    let named = path.display().to_string();
    let options =
        parse(&args(&[&named, "--port", "7001", "--save", "", "--bind", "127.0.0.1", "::1"]))
            .unwrap();
    assert_eq!(options.config.port, 7001);
    assert_eq!(options.config.timeout_s, 3);
    assert!(options.config.cluster_enabled);
    assert_eq!(options.config.bind, ["127.0.0.1", "::1"]);
    assert!(options.config.save_points().is_empty());
    assert_eq!(options.file.as_deref(), Some(named.as_str()));
}

#[test]
fn errors_say_where() {
    let refused = |words: &[&str]| parse(&args(words)).unwrap_err().to_string();
    assert_eq!(refused(&["--foo", "1"]), "on the command line: unknown directive 'foo'");
    assert!(refused(&["/nonexistent.conf"]).starts_with("/nonexistent.conf"));
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("a.conf");
    fs::write(&path, "port 1\nport x\n").unwrap();
    let named = path.display().to_string();
    assert_eq!(
        refused(&[&named]),
        format!("{named}, line 2: 'port': argument couldn't be parsed into an integer")
    );
    fs::write(&path, format!("include {named}\n")).unwrap();
    assert!(refused(&[&named]).contains("too deeply"));
}

const RENAMED: &str = include_str!("../../../../tests/data/configurations/c01-rename-command.conf");
const NEWER: &str = include_str!("../../../../tests/data/configurations/c02-newer-default.conf");

/// Parses a file with these bytes. Messages call it `a.conf`.
fn parse_with(
    reader: fn(&[String]) -> anyhow::Result<Options>,
    bytes: &[u8],
) -> anyhow::Result<Options> {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("a.conf").display().to_string();
    fs::write(&path, bytes).unwrap();
    let short = |text: &String| text.replace(&path, "a.conf");
    let mut options = reader(std::slice::from_ref(&path))
        .map_err(|error| anyhow!(short(&format!("{error:#}"))))?;
    options.notes = options.notes.iter().map(short).collect();
    Ok(options)
}

fn server(text: &str) -> anyhow::Result<Options> {
    parse_with(parse, text.as_bytes())
}

/// The text as editors, Windows and web pages save it.
fn encodings(text: &str) -> Vec<Vec<u8>> {
    let wide = |text: &str, unit: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(unit).collect();
    let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    vec![
        text.into(),
        text.trim_end().into(),
        text.replace('\n', "\r").into(),
        text.replace('\n', " \r\r\n").into(),
        text.replace(' ', "\t").into(),
        text.replace(' ', "\u{a0}").into(),
        [text.as_bytes(), b"# caf\xe9\n\x1a"].concat(),
        wide(&windows, u16::to_le_bytes),
        wide(&windows, u16::to_be_bytes),
        wide(text, u16::to_le_bytes),
        windows.into(),
    ]
}

#[test]
fn it_makes_no_difference_how_a_file_was_saved() {
    for bytes in encodings(RENAMED) {
        assert_eq!(
            parse_with(parse, &bytes).unwrap().config.renamed.called(b"flushall"),
            ResolvedCommand::Gone
        );
    }
    let ignored = "is passed over: it is a setting of newer servers, and Slotscope runs without it";
    for bytes in encodings(NEWER) {
        assert_eq!(
            parse_with(parse, &bytes).unwrap().notes,
            [
                format!("a.conf, line 1: 'locale-collate' {ignored}"),
                format!("a.conf, line 2: 'set-max-listpack-entries' {ignored}"),
            ]
        );
    }
    for bytes in
        encodings("port 5000\nsentinel monitor m 127.0.0.1 1 1\nsentinel parallel-syncs x 1\n")
    {
        let refused = parse_with(parse_sentinel, &bytes).unwrap_err().to_string();
        assert!(refused.contains("at line 3\n") && refused.contains("No such master"), "{refused}");
    }
}

#[test]
fn all_errors_are_reported_together() {
    let text = "prot 7000\nserver-threads 2\nappendonly yes # safe\nport=1\nactive-replica yes\n\
                set-max-listpack-entrys 1\ntimeout {{ .Values.timeout }}\nrename-command FLUSHAL \"\"\n";
    let refused = server(text).unwrap_err().to_string();
    let expected = [
        "7 lines",
        "line 1: unknown directive 'prot': did you mean 'port'?",
        "line 3: 'appendonly': wrong number of arguments (a comment needs a line of its own)",
        "line 4: 'port': only a blank",
        "line 5: 'active-replica' asks for",
        "line 6: unknown directive 'set-max-listpack-entrys': did you mean 'set-max-listpack-entries'",
        "line 7: 'timeout': wrong number of arguments (a placeholder",
        "line 8: 'rename-command': there is no such command",
    ];
    assert_eq!(refused.lines().count(), expected.len(), "{refused}");
    for (line, expected) in refused.lines().zip(expected) {
        assert!(line.contains(expected), "{line}");
    }
}

#[test]
fn a_sentinel_reports_each_error_once() {
    let text = "prot 1\nsentinel monitor m 127.0.0.1 1 0\nsentinel parallel-syncs m 1\n\
                sentinel monitor n 127.0.0.1 2 1\nsentinel failover-timeout n 0\n";
    let refused = parse_with(parse_sentinel, text.as_bytes()).unwrap_err().to_string();
    let reported: Vec<u32> = (1..=5).filter(|n| refused.contains(&format!("line {n}"))).collect();
    assert_eq!(reported, [1, 2, 5], "{refused}");
}

#[test]
fn security_directives_are_enforced_or_reported() {
    for line in [
        "tls-port 6380",
        "tls-cluster yes",
        "tls-replication yes",
        "aclfile users.acl",
        "user app on >x ~app:* +get",
        "loadmodule /opt/ldap.so\nldap.servers a",
    ] {
        let notes = server(line).unwrap().notes;
        assert_eq!(notes.len(), line.lines().count(), "{line}");
        assert!(notes[0].starts_with("a.conf, line 1: '"), "{notes:?}");
    }
    for rules in
        ["off", "on nopass ~* +@all -flushall", "on nopass +@all", "on ~* +@all", "on #ab ~* +@all"]
    {
        assert!(server(&format!("user default {rules}")).is_err(), "{rules}");
    }
    let password = |text: &str| server(text).unwrap().config.requirepass;
    assert_eq!(password("user default on nopass sanitize-payload ~* &* +@all"), "");
    assert_eq!(password("user default on >abc ~* &* +@all"), "abc");
    let abc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
    assert_eq!(password(&format!("user default on #{abc} ~* &* +@all\nrequirepass abc")), "abc");
    assert_eq!(server("primaryauth abc").unwrap().config.masterauth, "abc");
}

#[test]
fn commands_can_swap_names_but_not_share_one() {
    let text = "rename-command GET x\nrename-command SET get\nrename-command x set\nrename-command XADD ''";
    let renamed = server(text).unwrap().config.renamed;
    assert_eq!(renamed.called(b"GET"), ResolvedCommand::Instead("set"));
    assert_eq!(renamed.called(b"set"), ResolvedCommand::Instead("get"));
    assert_eq!(
        (renamed.called(b"x"), renamed.called(b"")),
        (ResolvedCommand::AsUsual, ResolvedCommand::AsUsual)
    );
    assert!(server("rename-command GET set").unwrap_err().to_string().contains("another command"));
}

#[test]
fn no_message_has_a_password() {
    for text in [
        "requirepass sesame street",
        "requirepass \"sesame",
        "requirepass=sesame",
        "requirepas sesame",
        "requirepass\nsesame street",
        "sesame",
        "user default on >sesame -get",
        "user app on >sesame",
        "rename-command sesame CONFIG",
        "loadmodule a.so password sesame",
        "sentinel auth-pass nobody sesame",
        "sentinel auth-pas m sesame",
        "sentinel sentinel-pass=sesame",
    ] {
        for reader in [parse, parse_sentinel] {
            let message = parse_with(reader, text.as_bytes())
                .map_or_else(|reason| reason.to_string(), |ok| ok.notes.concat());
            assert!(message.contains("line") && !message.contains("sesame"), "{text}: {message}");
        }
    }
    assert!(
        !parse(&args(&["--requirepass", "sesame", "street"]))
            .unwrap_err()
            .to_string()
            .contains("sesame")
    );
}

#[test]
fn other_files_get_one_sentence() {
    let novel =
        "It was late, and the ship\nlay in the harbour. Nobody\nsave the cook was awake.\n\nThe \
                 cook's cat\nwas not.\n"
            .repeat(2000);
    for (bytes, expected) in [
        (novel.as_bytes(), "a.conf is not a configuration: its lines"),
        (
            b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\x01\0\x08",
            "a.conf is not a configuration: it is not text",
        ),
        (
            b"apiVersion: v1\ndata:\n  redis.conf: |-\n    port 1\n",
            "a.conf is a Kubernetes manifest",
        ),
    ] {
        for reader in [parse, parse_sentinel] {
            let message = parse_with(reader, bytes).unwrap_err().to_string();
            assert!(message.starts_with(expected) && !message.contains('\n'), "{message}");
        }
    }
    assert!(text::read("zeros", io::repeat(0)).unwrap_err().to_string().contains("16 MB"));
}

#[test]
fn a_pattern_includes_files_in_the_order_of_their_names() {
    let dir = tempfile::tempdir().unwrap();
    for (name, text) in [("2.conf", "port 2"), ("1.conf", "port 1\ntimeout 1"), ("3.old", "x")] {
        fs::write(dir.path().join(name), text).unwrap();
    }
    let folder = dir.path().display();
    let config =
        server(&format!("include {folder}/*.conf\ninclude {folder}/*.none")).unwrap().config;
    assert_eq!((config.port, config.timeout_s), (2, 1));
}

#[test]
fn foreign_names_are_unique_and_unsupported() {
    let mut seen = std::collections::HashSet::new();
    for name in foreign::names() {
        assert!(seen.insert(name) && slotscope_core::config::find(name).is_none(), "{name}");
    }
}

#[test]
fn a_sentinel_starts_from_the_file_that_valkey_has_written() {
    let file = include_bytes!("../../../../tests/data/configurations/valkey-sentinel.conf");
    let options = parse_with(parse_sentinel, file).unwrap();
    assert_eq!((options.config.port, options.notes.len()), (26_380, 0));
}
