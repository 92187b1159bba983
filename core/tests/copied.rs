//! Finding nodes in copied text, without silently dropping or merging anything.
//!
//! `copied-nodes/` has one small cluster in twelve layouts. The tests apply similar layouts to the
//! replies of real servers in `cluster-nodes/`.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{fmt::Write as _, fs, path::PathBuf};

use proptest::{prelude::*, test_runner::RngSeed};
use slotscope_core::{
    cluster::nodes_conf::{
        copied::{self, Copied, Remark, Trouble},
        syntax::{NodeLine, answer},
    },
    sim::{Plan, World, machines},
};

fn file(name: &str) -> String {
    fs::read_to_string(PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests").join(name)).unwrap()
}

fn shape(name: &str) -> String {
    file(&format!("copied-nodes/{name}.txt"))
}

fn real(name: &str) -> String {
    file(&format!("cluster-nodes/{name}"))
}

/// Masters, replicas, slots.
fn counts(found: &Copied) -> (usize, usize, u16) {
    let replicas = found.nodes.iter().filter(|node| node.is_replica()).count();
    let slots = found.nodes.iter().flat_map(|node| &node.slots);
    (found.nodes.len() - replicas, replicas, slots.map(|(a, b)| b.get() - a.get() + 1).sum())
}

/// The same text as editors, Windows and terminals save it.
fn encodings(text: &str) -> Vec<String> {
    let each = |change: &dyn Fn(&str) -> String| {
        text.lines().map(|line| change(line) + "\n").collect::<String>()
    };
    vec![
        text.into(),
        text.replace('\n', "\r\n"),
        text.replace('\n', "\r"),
        format!("\u{feff}{}", text.trim_end()),
        text.replace(' ', "\u{a0}"),
        text.replace(' ', "\t"),
        text.chars().flat_map(|c| [c, '\0']).collect(),
        each(&|line| format!("\x1b[1;32m{line}\x1b[0m  ")),
        each(&|line| format!("\"{line}\"")),
        text.replace('\n', "\n\n"),
    ]
}

#[test]
fn each_shape_gives_its_cluster_however_it_was_saved() {
    let whole = [
        "first-line-behind-the-command",
        "cluster-info-behind",
        "code-fence",
        "quoted",
        "line-numbers",
        "time-before",
        "narrow-window",
        "columns-aligned",
        "one-paragraph",
    ];
    let mut expected: Vec<_> = whole.map(|name| (name, (3, 1, 16384), vec![])).into();
    expected.push(("ghost", (3, 1, 16384), vec![Remark::Ghosts(1)]));
    expected.push(("narrow-window-between-slots", (1, 0, 16286), vec![Remark::Uncovered(98)]));
    for (name, cluster, remarks) in expected {
        for text in encodings(&shape(name)) {
            let found = copied::find(&text).unwrap_or_else(|why| panic!("{why:?} in {text:?}"));
            assert_eq!((counts(&found), &found.remarks), (cluster, &remarks), "{text:?}");
        }
    }
    let orphan = Trouble::NoMaster { line: 3, replica: "10.0.0.4:7000".into() };
    assert_eq!(copied::find(&shape("master-not-in-the-text")), Err(orphan));
}

const REAL: [&str; 6] = [
    "redis-3.0.txt",
    "redis-7.0-reshard.txt",
    "redis-7.0-failed.txt",
    "redis-7.0-thirty.txt",
    "redis-8.2-names.conf",
    "valkey-9.1.txt",
];

#[test]
fn a_window_of_any_width_breaks_nothing() {
    for name in REAL {
        let text = real(name);
        let nodes: Vec<NodeLine> = answer(&text).collect();
        for width in 45..=160 {
            let rows = text.lines().flat_map(|line| line.as_bytes().chunks(width));
            let hard: Vec<&str> = rows.map(|row| str::from_utf8(row).unwrap().trim()).collect();
            assert_eq!(copied::read(&hard.join("\n")).as_ref(), Ok(&nodes), "{name} at {width}");
            let (mut soft, mut used) = (String::from(">"), 0);
            for word in text.split_ascii_whitespace() {
                if used + word.len() > width {
                    soft.push_str("\n>");
                    used = 0;
                }
                write!(soft, " {word}").unwrap();
                used += word.len() + 1;
            }
            assert_eq!(copied::read(&soft).as_ref(), Ok(&nodes), "{name}, quoted at {width}");
        }
    }
}

#[test]
fn prefixes_and_suffixes_are_ignored() {
    let frames = [
        ("N) ", ""),
        ("N ", ""),
        ("N:", ""),
        ("+ echo '", "'"),
        ("redis-0  | ", ""),
        ("# ", " <-- this one"),
        ("[2026-01-0N 10:00:0N,123] INFO ", ""),
        ("| ", " |"),
        ("**", "**"),
        ("- ", ","),
        ("<p>", "</p>"),
        ("nodes.conf:", ""),
        ("{\"log\":\"", "\\n\",\"stream\":\"stdout\"}"),
    ];
    for name in REAL {
        let text = real(name);
        let nodes: Vec<NodeLine> = answer(&text).collect();
        for (before, after) in frames {
            let framed = |(n, line): (u32, &str)| {
                format!("{}{line}{after}", before.replace('N', &n.to_string()))
            };
            let framed: Vec<String> = (1..).zip(text.lines()).map(framed).collect();
            let text = format!("We have 3 shards:\n{}\n3 of them are slow.", framed.join("\n"));
            let found = copied::read(&text);
            assert_eq!(found.as_ref(), Ok(&nodes), "{name} in {before}…{after}");
        }
        assert_eq!(
            copied::read(&text.replace("\nvars", " vars").replace('\n', "")).as_ref().map(Vec::len),
            Ok(nodes.len()),
            "{name}, glued"
        );
    }
}

#[test]
fn hidden_names_and_addresses_still_make_a_cluster() {
    let text = "\
        aaaa1111... xxx.xxx.xxx.xxx:6379@16379 myself,master - 0 0 1 connected 0-8000\n\
        node-two redis_1.shop:6379@16379 master - 0 1 2 connected 8001-16383\n\
        3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c3c <hidden> slave aaaa1111aaaa1111aaaa1111aaaa1111aaaa1111 0 1 1 connected\n\
        d4 10.0.*.*:PORT slave node-two 0 1 2 connected";
    let found = copied::find(text).unwrap();
    assert_eq!((counts(&found), found.remarks.as_slice()), ((2, 2, 16384), &[][..]));
    let alike = shape("quoted").replace("10.0.0.1", "x.x").replace("10.0.0.2", "x.x");
    assert_eq!(copied::name(&copied::find(&alike).unwrap().nodes[1]), "2b2b2b2b:7000");
    assert_eq!(found.nodes[2].master, Some(found.nodes[0].id));
    World::new(Plan { nodes: machines(found.nodes), ..Plan::cluster(7, 3, 1) }).unwrap();
}

#[test]
fn one_listing_is_chosen_and_conflicts_are_reported() {
    let (healthy, failed) = (real("redis-7.0.txt"), real("redis-7.0-failed.txt"));
    let alone = copied::find(&healthy).unwrap().nodes;
    let several =
        |line| Remark::Several { answers: 2, line, whose: Some("127.0.70.1:7000".into()) };
    let twice = copied::find(&format!("{healthy}{healthy}")).unwrap();
    assert_eq!((&twice.nodes, twice.remarks), (&alone, vec![several(1)]));
    let two = copied::find(&format!("$ ask\n{healthy}$ ask again\n{failed}")).unwrap();
    assert_eq!(two.nodes, alone);
    assert!(matches!(&two.remarks[1], Remark::Differs { line: 9, .. }), "{:?}", two.remarks);
    let other = shape("one-paragraph").replace("myself,", "");
    assert_eq!(
        copied::find(&format!("{healthy}\nAnother cluster:\n{other}")).unwrap().nodes,
        alone
    );
    let part = healthy.lines().next().unwrap();
    let both = copied::find(&format!("{part}\n\n{healthy}")).unwrap();
    assert_eq!((&both.nodes, both.remarks), (&alone, vec![several(3)]));
    let each: String = healthy
        .replace("myself,", "")
        .replace(" master", " myself,master")
        .replace(" slave", " myself,slave");
    assert_eq!(counts(&copied::find(&each).unwrap()), (3, 3, 16384));
}

#[test]
fn partial_listings_are_reported() {
    let text = shape("quoted");
    let middle: Vec<&str> = text.lines().skip(1).take(2).collect();
    let remarks = copied::find(&middle.join("\n")).unwrap().remarks;
    assert_eq!(remarks, [Remark::NoMyself, Remark::Uncovered(5461)]);
    let truncated = format!("0 1700000000000 9 connected\n{text}");
    assert_eq!(copied::find(&truncated).unwrap().remarks, [Remark::Headless(1)]);
    let Err(Trouble::Line(cut)) = copied::find(text.trim_end().trim_end_matches("connected"))
    else {
        panic!("taken")
    };
    assert_eq!((cut.line, cut.what.as_str()), (4, "no link state: cut off?"));
    assert_eq!(copied::find(&"word ".repeat(300_000)), Err(Trouble::TooMuch));
    assert_eq!(copied::find(&"Call me later.\n".repeat(20_000)), Ok(Copied::default()));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    /// Random edits give either a world or an error, never a panic.
    #[test]
    fn random_edits_never_panic(edits in prop::collection::vec((0..700_usize, "[ \n\\-\\[\\]0-9a:@,é\x1b]{0,4}", 0..50_usize), 1..6)) {
        let mut text: Vec<char> = real("redis-7.0-reshard.txt").chars().collect();
        for (at, new, removed) in edits {
            let at = at.min(text.len());
            text.splice(at..(at + removed).min(text.len()), new.chars());
        }
        if let Ok(found) = copied::find(&text.into_iter().collect::<String>()) {
            drop(World::new(Plan { nodes: machines(found.nodes), ..Plan::cluster(7, 3, 1) }));
        }
    }
}
