//! The terminal: what was typed and what it answered, the line, and for a phone words to tap.

use slotscope_annex::drills::LINE;
use slotscope_tutorial::drill::{DrillSession, Entry, Messages, Prompt, Step, clock};

use crate::tree::{El, button, el};

/// The same words in every drill, so that they give nothing away.
const PROGRAMS: &str =
    "log,app,redis-cli --cluster,help,start,stop,restart,| grep,| tail,map,jobs,df,ping,ls,du,rm";
const COMMANDS: &str = "CLUSTER,NODES,FAILOVER,FORCE,TAKEOVER,INFO,replication,CONFIG,GET,SET,REWRITE,\
                        DBSIZE,REPLICATE,FORGET,persistence,cluster-*,cluster-node-timeout,\
                        cluster-require-full-coverage,cluster-announce-port,masterauth,appendonly,yes,no,''";
/// What the cluster manager begins with.
const MANAGER: [&str; 3] = ["check", "fix", "call"];
/// The letters of a node's ID; of so many a word to tap shows the first.
const ID_LETTERS: usize = 40;
const ID_SHOWN: usize = 8;

/// The entries from `first` on.
pub(super) fn log(session: &DrillSession, first: usize) -> El {
    let words = session.drill().words;
    let entries = session.entries().get(first..).unwrap_or_default();
    let log = el("div.drill-log").known_as("drill-log").with("role", "log").with("tabindex", "0");
    log.with("aria-label", words.say("page-output"))
        .children(entries.iter().map(|one| entry(one, words)))
}

fn entry(Entry { step, at, prompt, said, .. }: &Entry, words: Messages) -> El {
    let time = el("time").with("aria-hidden", "true").text(clock(*at));
    let entry = el("div.step").known_as("drill-entry").child(time);
    match step {
        Step::Line(line) => entry
            .child(el("b").text(format!("{prompt} {line}")))
            .children((!said.is_empty()).then(|| printed(said))),
        Step::Hint => entry
            .child(el("p").text(what(step, words)).child(el("span.heard").text(" ").prose(said))),
        Step::Wait(_) | Step::Stage => entry.child(el("p").text(what(step, words))),
    }
}

/// Row by row: one that does not fit goes on indented, so that the next one is found.
fn printed(text: &str) -> El {
    el("pre").known_as("drill-said").children(text.lines().map(|row| el("span").text(row)))
}

/// A step in a few words; a line as it was typed.
pub(super) fn what(step: &Step, words: Messages) -> String {
    match step {
        Step::Line(line) => line.clone(),
        Step::Wait(ms) => words.count("waited", ms / 1000),
        Step::Hint => words.say("asked"),
        Step::Stage => words.say("looked"),
    }
}

/// What an empty terminal says.
pub(super) fn welcome(session: &DrillSession) -> El {
    let drill = session.drill();
    let port = drill.script.ports().first().copied().unwrap_or_default();
    el("p.welcome")
        .known_as("drill-welcome")
        .prose(&drill.words.with("page-welcome", &[("port", &port)]))
}

pub(super) fn line(session: &DrillSession) -> El {
    let words = session.drill().words;
    let mut input =
        el("input").with("id", LINE).known_as(LINE).with("aria-describedby", "drill-prompt");
    for name in ["autocapitalize", "autocomplete", "autocorrect"] {
        input = input.with(name, "off");
    }
    let input = input.with("spellcheck", "false").with("enterkeyhint", "send");
    let send = el("button").with("type", "submit").known_as("drill-send");
    el("form.typing")
        .child(
            el("span")
                .with("id", "drill-prompt")
                .known_as("drill-prompt")
                .text(session.prompt().to_string()),
        )
        .child(input.with("aria-label", words.say("page-line")))
        .child(send.with("aria-label", words.say("page-send")).text("↵"))
}

pub(super) fn taps(session: &DrillSession) -> El {
    let (drill, prompt) = (session.drill(), session.prompt());
    let tap = |word: &str| button("tap", "drill-tap", format!("tap {word}")).text(word);
    let key = |sign: &str, wish: &str| {
        let label = drill.words.say(&format!("page-key-{wish}"));
        button("tap", &format!("drill-{wish}"), wish).with("aria-label", label).text(sign)
    };
    let ports = drill.script.ports();
    let each = |before: &'static str| ports.iter().map(move |port| tap(&format!("{before}{port}")));
    let first = match prompt {
        Prompt::Shell => {
            el("div").child(tap("redis-cli -p")).children(PROGRAMS.split(',').map(tap))
        }
        Prompt::Cli { .. } => el("div").child(key("^C", "interrupt")).child(tap("exit")),
        Prompt::Answer => el("div").child(key("^C", "interrupt")).children(["yes", "no"].map(tap)),
    };
    let numbers = el("div")
        .child(key("⌫", "rub"))
        .child(key("↑", "earlier"))
        .children(each(""))
        .children(seen(session));
    let commands = el("div").children(COMMANDS.split(',').map(tap));
    let numbers = numbers.children(MANAGER.map(tap)).children(each("127.0.0.1:"));
    el("div.taps")
        .with("role", "group")
        .with("aria-label", drill.words.say("page-taps"))
        .child(first)
        .child(el("div.two-rows").child(numbers).child(commands))
}

/// Words to tap that the last answer has shown: IDs of nodes, each with its port, and names of jobs.
fn seen(session: &DrillSession) -> Vec<El> {
    let tap =
        |word: &str, text: String| button("tap", "drill-seen", format!("tap {word}")).text(text);
    let jobs = &session.drill().script.jobs;
    let word = |row: &str| {
        let mut words = row.split([' ', '"', '：']).filter(|word| !word.is_empty());
        let first = words.next()?.trim_end_matches(':');
        if first.len() == ID_LETTERS && first.bytes().all(|letter| letter.is_ascii_hexdigit()) {
            let port =
                words.next().and_then(|address| address.split('@').next()?.rsplit(':').next());
            return Some(tap(
                first,
                format!("{}… {}", &first[..ID_SHOWN], port.unwrap_or_default()),
            ));
        }
        jobs.iter().any(|job| job.name == first).then(|| tap(first, first.into()))
    };
    let said = session.entries().last().map_or("", |entry| &entry.said);
    said.lines().filter_map(word).take(session.drill().script.plan.nodes.len() + 2).collect()
}
