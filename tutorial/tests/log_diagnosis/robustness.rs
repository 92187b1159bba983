//! Tests with arbitrary bytes and chunk sizes: no panic, no leaked secret, and a report of bounded
//! size.

use slotscope_tutorial::{
    Lang,
    diagnose::logs::{Reader, Refusal},
};

use super::{read, read_chunks, sample};

const STAMP: &str = "1:M 21 May 2025 19:06:01.458 #";

/// A seeded random number generator.
struct Rng(u64);

impl Rng {
    fn below(&mut self, limit: usize) -> usize {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % limit
    }
}

/// A random mix of parts of real logs, tokens that the reader looks for, and arbitrary bytes.
fn mixture(rng: &mut Rng, samples: &[Vec<u8>]) -> Vec<u8> {
    let tokens = "\n~\r~\r\n~\0~ ~\x1b[~m~**~\\~\"~{\"log\":\"~\\u00~:M ~] 1~[~é~中~😀~İ~ | ~==> ~ <==~pass=~AUTH ~://~@~99:99~\
                 :signal-handler (~9999999999999 ~0000-00-00T~&lt;~`~'~kubectl logs ~.log~：";
    let tokens: Vec<&str> = tokens.split('~').collect();
    let mut bytes = Vec::new();
    for _ in 0..rng.below(60) {
        let sample = &samples[rng.below(samples.len())];
        match rng.below(8) {
            0 => bytes.push(u8::try_from(rng.below(256)).unwrap()),
            1 => bytes.extend(sample),
            2 | 3 => {
                bytes.extend(sample.iter().skip(rng.below(sample.len())).take(rng.below(90)));
            }
            _ => bytes.extend(tokens[rng.below(tokens.len())].bytes()),
        }
    }
    if rng.below(4) == 0 {
        bytes = String::from_utf8_lossy(&bytes).encode_utf16().flat_map(u16::to_le_bytes).collect();
    }
    bytes
}

#[test]
fn arbitrary_bytes_never_panic_and_chunking_changes_nothing() {
    let samples: Vec<Vec<u8>> = (1..=15).map(|n| sample(&format!("l{n:02}"))).collect();
    let mut answered = 0;
    for seed in 0..800 {
        let mut rng = Rng(seed);
        let bytes = mixture(&mut rng, &samples);
        let whole = read(&bytes);
        let size = if seed % 4 == 0 { 1 } else { 2 + rng.below(300) };
        assert_eq!(read_chunks(Lang::En, bytes.chunks(size)), whole, "seed {seed}");
        let mut texts = whole
            .groups
            .iter()
            .chain(&whole.unknown)
            .map(|group| &group.line)
            .chain(&whole.servers);
        assert!(texts.all(|text| !text.contains(char::is_control)), "seed {seed}");
        answered += usize::from(whole.answer.is_some());
    }
    assert!(answered > 400, "only {answered} mixtures were logs");
}

#[test]
fn other_input_is_rejected_early() {
    let novel = "Accepted by all, she walked at 10:30 to the river, and the master said nothing.\n";
    let mut rng = Rng(1);
    let picture: Vec<u8> = (0..9000).map(|_| u8::try_from(rng.below(256)).unwrap()).collect();
    let inputs: [(&[u8], _); 4] = [
        (novel.as_bytes(), Refusal::NotALog),
        (&picture, Refusal::NotText),
        (&[0; 512], Refusal::NotALog),
        (b"\x1f\x8b\x08 packed", Refusal::Compressed),
    ];
    for (chunk, refusal) in inputs {
        let mut reader = Reader::new(Lang::En);
        let fed = (0..300_000 / chunk.len()).try_for_each(|_| reader.feed(chunk));
        assert_eq!((fed, reader.finish().refusal), (Err(refusal), Some(refusal)));
        assert!(!refusal.message(Lang::En).is_empty());
    }
    // Among random bytes, some line always looks like a server's.
    let mut reader = Reader::new(Lang::En);
    let noise = [format!("{STAMP} Cluster state changed: ok\n").as_bytes(), &picture].concat();
    assert_eq!(reader.feed(&noise), Err(Refusal::NotText));
    assert_eq!(read(novel).refusal, Some(Refusal::NotALog));
    assert_eq!(read("").refusal, None);
}

#[test]
fn a_server_is_found_late_in_the_log_of_a_machine() {
    let others = "May 21 19:06:01 host1 sshd[7]: session opened\n".repeat(6000);
    let report = read(others + "May 21 19:06:02 host1 redis[88]: Cluster state changed: fail\n");
    assert_eq!((report.events.len(), report.unknown.len(), report.unknown_lines), (1, 1, 6000));
}

#[test]
fn a_report_does_not_grow_with_its_log() {
    let size = |lines: usize| {
        let log: String = (0..lines)
            .map(|n| {
                let unknown = format!("{n:b}").replace('0', "x").replace('1', "y");
                format!(
                    "s{n} | {STAMP} FAIL message received from a about {n}\n{STAMP} {unknown}\n"
                )
            })
            .collect();
        let report = read(log);
        let counted: u64 =
            report.groups.iter().chain(&report.unknown).map(|it| u64::from(it.count)).sum();
        assert_eq!(counted + report.unknown_left_out, 2 * lines as u64);
        assert_eq!(report.events.last().unwrap().value("who"), Some(&*(lines - 1).to_string()));
        [report.groups.len(), report.unknown.len(), report.events.len(), report.servers.len()]
    };
    assert_eq!(size(1000), size(3000));
}

#[test]
fn an_endless_line_is_cut_and_the_next_one_read() {
    let log = format!("{STAMP} {}\n{STAMP} Cluster state changed: fail", "é中 ".repeat(100_000));
    let report = read(&log);
    assert_eq!((report.cut_lines, report.events[0].number), (1, 2));
    assert!(report.unknown[0].line.len() < 1000);
    assert_eq!(read_chunks(Lang::En, log.as_bytes().chunks(4099)), report);
}

#[test]
fn passwords_are_redacted() {
    let lines = [
        ">>> 'requirepass hunter2'",
        ">>> 'requirepas \"two hunter2\"'",
        ">>> 'user app on >hunter2 ~* +@all'",
        "masterauth hunter2",
        "+set master shop 10.0.0.1 6379 auth-pass hunter2",
        "sentinel auth-pass shop hunter2",
        "about to run the command: redis-cli -h a -a hunter2 ping",
        "redis-server --requirepass hunter2",
        "REDIS_PASSWORD=hunter2",
        "REDISCLI_AUTH=hunter2",
        "password: hunter2",
        "{\"password\":\"hunter2\"}",
        "my password is hunter2",
        "connecting to redis://:hunter2@10.0.0.1:6379",
        "AUTH app hunter2",
        "argv[1]: '\"hunter2\"'",
        "Latest backlog is: '\"hunter2\"'",
        "Unable to AUTH to MASTER: -ERR unknown command 'AUTH', with args beginning with: 'hunter2'",
        "PASSWORD=hunter2 Cluster state changed: fail",
    ];
    for line in lines {
        for log in
            [format!("{STAMP} {line}"), format!("{line}\n{STAMP} x"), format!("{line} {STAMP} x")]
        {
            let report = read(&log);
            assert!(
                report.lines > 0 && !format!("{report:?}").contains("hunter2"),
                "{log}\n{report:?}"
            );
        }
    }
    let harmless =
        "Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair or user is disabled.";
    assert_eq!(read(format!("{STAMP} {harmless}")).groups[0].line, harmless);
}
