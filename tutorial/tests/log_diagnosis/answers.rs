//! Tests that sample logs get the right answer, however they were saved.

use slotscope_tutorial::{Lang, diagnose::logs::Reader};

use super::{answer_id, read, read_chunks, sample, sentences};

/// A file, its answer ID, texts that the report must contain, and one that it must not.
const SAMPLES: [(&str, &str, &[&str], &str); 15] = [
    ("l01", "serving.down/not-shown", &["redis-1 stopped serving clients"], "redis-1 -"),
    ("l02", "serving.down/not-shown", &["host1 stopped serving clients"], "[88]"),
    ("l03", "serving.down/rejected", &["NOAUTH", "masterauth"], "2025"),
    ("l04", "failover.several/no-trigger", &["redis-4 and redis-5 became masters."], "redis-1"),
    ("l05", "failover.voted/not-shown", &["vote again in epoch 7"], "stdout"),
    ("l06", "failover.begun/not-shown", &["has begun an election", ": 16."], "I0521"),
    ("l07", "quiet.cluster/done", &["this server answers clients"], "\\"),
    ("l08", "serving.down/not-shown", &["stopped serving clients"], "\u{feff}"),
    ("l09", "failover.asked/manual", &["Somebody asked for the change"], "replica is down"),
    (
        "l10",
        "watch.not-elected/ghosts",
        &["SENTINEL SENTINELS shop", "its own attempt"],
        "too many",
    ),
    ("l11", "start.nodes-conf/line", &["rejected the message", "connected 0-5460"], "newer one"),
    ("l12", "save.failing/not-shown", &["NOAUTH", "LOADING", "could not load it"], "took over"),
    ("l13", "slots/permission", &["not allowed to run select"], "needs a full sync"),
    ("l14", "serving.down/not-shown", &["stopped serving clients"], "pid="),
    ("l15", "failover.no-votes/voters", &["masters that own slots"], "too many masters"),
];

fn utf16(text: &str, unit: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(unit).collect()
}

/// A text as people, Windows and spreadsheets save it.
fn reencodings(text: &str) -> Vec<(&'static str, Vec<u8>)> {
    let each = |change: &dyn Fn(&str) -> String| {
        text.lines().map(|line| change(line) + "\n").collect::<String>()
    };
    let windows = text.replace('\n', "\r\n");
    let mut texts = vec![
        ("as it is", text.to_owned()),
        ("CRLF", windows.clone()),
        ("CR", text.replace('\n', "\r")),
        ("a mark", format!("\u{feff}{text}")),
        ("no last line end", text.trim_end().to_owned()),
        ("empty lines", text.replace('\n', "\n\n \n")),
        ("blanks around", each(&|line| format!("  \t{line}  "))),
        ("two blanks", text.replace(' ', "  ")),
        ("tabs", text.replace(' ', "\t")),
        ("blanks that do not break", text.replace(' ', "\u{a0}")),
        ("curly apostrophes", text.replace('\'', "’")),
        ("colours", each(&|line| format!("\x1b[1;31m{line}\x1b[0m"))),
        ("bold", each(&|line| format!("**{line}**"))),
        ("quoted", each(&|line| format!("> {line}"))),
        ("a code fence", format!("```text\n{text}```\n")),
        ("HTML", text.replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")),
        ("cells", each(&|line| format!("\"{}\",,", line.replace('"', "\"\"")))),
    ];
    texts.push(("newest first", text.lines().rev().map(|line| format!("{line}\n")).collect()));
    let mut all: Vec<_> = texts.into_iter().map(|(how, text)| (how, text.into_bytes())).collect();
    let marked = format!("\u{feff}{windows}");
    all.push(("UTF-16", utf16(&marked, u16::to_le_bytes)));
    all.push(("UTF-16, high byte first", utf16(&marked, u16::to_be_bytes)));
    all.push(("UTF-16 without a mark", utf16(&windows, u16::to_le_bytes)));
    all.push(("the same, high byte first", utf16(&windows, u16::to_be_bytes)));
    all
}

#[test]
fn each_sample_gets_its_answer_however_it_was_saved() {
    let mut wrong = Vec::new();
    for (number, id, texts, forbidden) in SAMPLES {
        let bytes = sample(number);
        let saved =
            str::from_utf8(&bytes).map_or_else(|_| vec![("as it is", bytes.clone())], reencodings);
        for (how, bytes) in saved {
            let report = read(bytes);
            let text = sentences(&report);
            let is_right =
                texts.iter().all(|part| text.contains(part)) && !text.contains(forbidden);
            if !is_right || answer_id(&report) != id || report.unknown_lines > 0 {
                wrong.push(format!(
                    "{number}, {how}: {}\n{text}{:?}",
                    answer_id(&report),
                    report.unknown
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_diagnosis_is_the_same_in_every_language() {
    for (number, id, ..) in SAMPLES {
        let bytes = sample(number);
        let report = read_chunks(Lang::Zh, [&bytes[..]]);
        assert_eq!(answer_id(&report), id);
        assert!(sentences(&report).lines().all(|line| !line.is_ascii()), "{report:?}");
        for lang in Lang::ALL {
            assert_eq!(answer_id(&read_chunks(lang, [&bytes[..]])), id);
        }
    }
}

#[test]
fn repeats_are_counted_and_their_writers_named() {
    let times = |number| {
        read(sample(number)).groups.into_iter().map(|group| (group.count, group.servers)).next()
    };
    assert_eq!(times("l03"), Some((2, vec![])));
    assert_eq!(times("l04"), Some((2, vec!["redis-4".into(), "redis-5".into()])));
}

#[test]
fn files_are_merged_in_chronological_order() {
    let id = "1f".repeat(20);
    let logs = [
        (
            "b",
            format!(
                "2:S 31 Dec 23:59:59.900 * FAIL message received from {} about {id} ()\n\
             2:S 01 Jan 00:00:00.700 # Failover election won: I'm the new master.",
                "2b".repeat(20)
            ),
        ),
        (
            "a",
            format!(
                "1:M 31 Dec 20:00:00.000 * Node configuration loaded, I'm {id}\n\
             1:M 31 Dec 23:59:40.000 # User requested shutdown..."
            ),
        ),
    ];
    let mut reader = Reader::new(Lang::En);
    for (name, log) in &logs {
        reader.begin(name);
        reader.feed(log.as_bytes()).unwrap();
    }
    let report = reader.finish();
    let events: Vec<_> =
        report.events.iter().map(|it| (&*it.server, &*it.id, it.role.unwrap())).collect();
    let expected = [
        ("a", "myself.loaded", 'M'),
        ("a", "stop.asked", 'M'),
        ("b", "failure.heard", 'S'),
        ("b", "election.won", 'S'),
    ];
    assert_eq!(events, expected);
    let answer = report.answer.clone().unwrap();
    assert_eq!(answer.what.text, "The master a stopped answering, and b took over.");
    assert!(answer.why.text.starts_with("a was told to shut down"), "{answer:?}");
    let quoted = answer.what.proof.iter().chain(&answer.why.proof).map(|it| (&*it.who, it.number));
    assert_eq!(quoted.collect::<Vec<_>>(), [("b", 1), ("b", 2), ("a", 2)]);
    assert_eq!(postcard::from_bytes(&postcard::to_allocvec(&report).unwrap()), Ok(report));
}

#[test]
fn a_cause_must_be_recent_and_an_ended_problem_is_marked() {
    let failed = "1:M 21 May 2025 19:06:01.000 # Background saving error\n";
    let cause = |time| {
        format!(
            "1:M 21 May 2025 {time}.000 # Write error saving DB on disk: No space left on device\n"
        )
    };
    assert_eq!(answer_id(&read(cause("19:06:00") + failed)), "save.failing/disk-full");
    assert_eq!(answer_id(&read(cause("09:06:00") + failed)), "save.failing/not-shown");
    let saved = "2:C 21 May 2025 22:00:00.000 * DB saved on disk\n";
    assert!(!sentences(&read(failed)).contains("this ended"));
    assert!(sentences(&read([failed, saved].concat())).contains("this ended"));
    assert!(!sentences(&read(format!("a | {failed}b | {saved}"))).contains("this ended"));
}

/// Redis 7.0 still replies MISCONF after a rewrite of its append only file.
#[test]
fn a_rewrite_ends_the_failure_of_a_rewrite_and_not_that_of_a_snapshot() {
    let has_ended = |failure: &str| {
        let report = read(format!(
            "1:M 21 May 2025 19:06:01.000 # {failure}\n\
             1:M 21 May 2025 19:07:01.000 * Background AOF rewrite finished successfully\n"
        ));
        assert!(answer_id(&report).starts_with("save.failing/"), "{failure}");
        sentences(&report).contains("this ended")
    };
    assert!(has_ended("Background AOF rewrite terminated with error"));
    assert!(!has_ended("Background saving error"));
}
