//! How is it written down what a line of a log means?
//!
//! `tutorial/logs/*.txt`, one entry a kind of line, with an empty line behind it:
//!
//! ```text
//! Failover auth granted to {who} for epoch {epoch}
//!   step 09 vote.granted
//!   en This master votes for {who}: …
//!   zh 这个主节点投给 {who}：……
//! ```
//!
//! First the line, as Redis 7.0 words it, with names in braces where such lines differ; then others that
//! mean the same. What older servers and Valkey call a master and a replica is in `dialects.txt`. Below them stands
//! how much it matters (`bad`, `new`, `step`), the lesson that teaches it (`-` if none does) and, where
//! there is one, the decision of the core that writes this line; then the explanation, which may use the
//! names, behind the tag of each language; English stands in for one that is missing. The first form that
//! fits counts. A comment begins with `#`. Diagnoses know a line by its decision, or by a line
//! `id replica.link-lost` below it; several entries may have one id.
//!
//! # Diagnoses
//!
//! `tutorial/logs/answers/*.txt`, what matters most first:
//!
//! ```text
//! case failover.won 09
//!   see election.won
//!   what en {I} became a master.
//! because manual shown
//!   before manual.asked.* within=60
//!   why en Somebody asked for it.
//!   do en Nothing.
//! ```
//!
//! A `case` has an id and a lesson. `see` finds its anchor: the latest line with one of these ids (`a|b`,
//! `a.*`) for which the other clauses hold. Then the first `because` whose clauses hold is the cause; the last
//! has none. Of cases whose ids are the same before the dot only one is told; those called `quiet`
//! only if the log has no error. A word behind the lesson says that a case matters more than others
//! (`lasting`), or less (`lesser`, then `usual`).
//!
//! A cause is presented as likely, unless the word behind its id says that its lines prove it (`shown`) or leave
//! it open (`undecided`, as `not-shown` always does). A row `candidates a b` lists causes that fit, each a block
//! `candidate` with `why` and, as `do`, the check that tells it from the others. A `do` that can cost data names
//! its procedure as `[repair:ID]`.
//!
//! | clause | holds if |
//! | --- | --- |
//! | `is IDS` | the anchor is such a line |
//! | `before IDS`, `after IDS`, `near IDS` | the same server wrote such a line within ten minutes |
//! | `no-before`, `no-after`, `no-near` | it did not; `no-after` looks to the end of the log |
//! | `until IDS` | as `no-after`; but if no case holds, it is told all the same, as something that has ended |
//! | `show-before`, `show-after`, `show-near` | always; the line is quoted if it is there |
//!
//! Behind the ids may stand `anyone` (any server), `within=SECONDS` or `ever`, `apart=SECONDS` (at least), `times=N`,
//! `servers=N` (that write), `subjects=N` (that are the `who` of the lines), `above=LABEL` (higher up in the text
//! than that line), `for=IDS` (only around such an anchor), `finished` (also lines of a sync, election, save or
//! migration that had succeeded before the anchor), `restarts` (those, and lines of the server's other runs), tests, and last `as LABEL`. A test is of a gap, of the
//! `line`, the `role` or the `process`:
//! `why~refused|no_route` in small letters, `addr~^:` for its beginning, `addr~@public` for an address on the
//! internet, `n~@huge` for a terabyte, `who=own.who`, `who=.who` for the anchor's, `!~`, `!=`.
//!
//! Sentences may use `{I}` for who wrote the anchor, its gaps, the same of a labelled line (`{own.I}`,
//! `{own.who}`), `{own.span}` for the time between that line and the anchor, and `{all}` for the servers that a
//! clause counted. A sentence with a gap that the log cannot fill is not said: the next cause is tried.
//!
//! `reason disk-full no space left|disk quota exceeded`, with `why` and `do`, says what these words of the
//! operating system mean in any line. It explains an error that no case covers, known or not, and adds its
//! `why` to causes called `system` or `said`, which only quote. If the anchor has one, it replaces a cause
//! called `not-shown`. A `topic` is written alike, and helps with an error that has neither case nor reason.
//!
//! # Findings
//!
//! What takes several servers or several runs of one to see is decided in code, on the timeline.
//! `tutorial/logs/findings` has its words: `finding ID LESSON` with `what`, `cause ID CERTAINTY` with `why` and
//! perhaps `do` and `candidates`, and `advice ID` with `do`. Lines that a finding explains begin no case.

use super::Weight;

const SOURCES: [&str; 12] = [
    // What the groups are called comes first.
    include_str!("../../../logs/headings.txt"),
    include_str!("../../../logs/failover.txt"),
    include_str!("../../../logs/cluster.txt"),
    include_str!("../../../logs/slots.txt"),
    include_str!("../../../logs/replication.txt"),
    include_str!("../../../logs/files.txt"),
    include_str!("../../../logs/sentinel.txt"),
    include_str!("../../../logs/server.txt"),
    include_str!("../../../logs/crashes.txt"),
    include_str!("../../../logs/modules.txt"),
    include_str!("../../../logs/around.txt"),
    include_str!("../../../logs/clients.txt"),
];

/// A server that does not run comes before data at risk, and that before who is the master.
const ANSWERS: [&str; 18] = [
    include_str!("../../../logs/findings/findings.txt"),
    include_str!("../../../logs/findings/causes.txt"),
    include_str!("../../../logs/findings/candidates.txt"),
    include_str!("../../../logs/findings/advice.txt"),
    include_str!("../../../logs/findings/summary.txt"),
    include_str!("../../../logs/answers/phrases.txt"),
    include_str!("../../../logs/answers/reasons.txt"),
    include_str!("../../../logs/answers/topics.txt"),
    include_str!("../../../logs/answers/server.txt"),
    include_str!("../../../logs/answers/cluster.txt"),
    include_str!("../../../logs/answers/slots.txt"),
    include_str!("../../../logs/answers/members.txt"),
    include_str!("../../../logs/answers/sentinel.txt"),
    include_str!("../../../logs/answers/replication.txt"),
    include_str!("../../../logs/answers/rest.txt"),
    include_str!("../../../logs/answers/clients.txt"),
    include_str!("../../../logs/answers/usual.txt"),
    include_str!("../../../logs/answers/quiet.txt"),
];

/// The language that every entry has.
const FIRST_LANGUAGE: &str = "en";

const DIALECTS: &str = include_str!("../../../logs/dialects.txt");

/// A kind of line, as it is written down.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// The lines that mean this.
    pub forms: Vec<&'static str>,
    /// `bad`, `new` or `step`.
    pub weight: &'static str,
    /// Two digits, or nothing.
    pub lesson: &'static str,
    /// The decision of the core that it tells of, or nothing.
    pub rule: &'static str,
    /// What diagnoses call it, or nothing.
    pub id: &'static str,
    /// What it means, by language.
    pub words: Vec<(&'static str, &'static str)>,
}

/// All entries, those of the headings first.
pub fn entries() -> impl Iterator<Item = Entry> {
    // The files may have been checked out with Windows line ends.
    let paragraphs = SOURCES.into_iter().flat_map(|source| source.split("\n\n"));
    let paragraphs = paragraphs.flat_map(|text| text.split("\r\n\r\n"));
    paragraphs.map(entry).filter(|entry| !entry.words.is_empty())
}

fn entry(paragraph: &'static str) -> Entry {
    let mut entry = Entry::default();
    for line in paragraph.lines().filter(|line| !line.starts_with('#') && !line.is_empty()) {
        let Some(about) = line.strip_prefix("  ") else {
            entry.forms.push(line);
            continue;
        };
        let (key, rest) = about.split_once(' ').unwrap_or((about, ""));
        if key == "id" {
            entry.id = rest;
        } else if Weight::of(key).is_some() {
            let (lesson, rule) = rest.split_once(' ').unwrap_or((rest, ""));
            (entry.weight, entry.rule) = (key, rule);
            entry.lesson = if lesson == "-" { "" } else { lesson };
        } else {
            entry.words.push((key, rest));
        }
    }
    if entry.id.is_empty() {
        entry.id = entry.rule;
    }
    entry
}

/// A case, a finding, a cause, a reason or a phrase, as it is written down.
#[derive(Debug, Default)]
pub(super) struct Block {
    pub(super) sort: &'static str,
    pub(super) id: &'static str,
    /// The rest of its first line.
    pub(super) about: &'static str,
    pub(super) clauses: Vec<&'static str>,
    /// Which sentence, in which language, and its words.
    pub(super) words: Vec<(&'static str, &'static str, &'static str)>,
}

pub(super) fn blocks() -> Vec<Block> {
    let mut blocks: Vec<Block> = Vec::new();
    let lines = ANSWERS.into_iter().flat_map(str::lines);
    for line in lines.filter(|line| !line.starts_with('#') && !line.is_empty()) {
        let mut words = line.trim_start().splitn(3, ' ');
        let [first, second, rest] = [(); 3].map(|()| words.next().unwrap_or_default());
        match blocks.last_mut().filter(|_| line.starts_with(' ')) {
            None => {
                blocks.push(Block { sort: first, id: second, about: rest, ..Block::default() });
            }
            Some(block) if matches!(first, "what" | "why" | "do" | "say") => {
                block.words.push((first, second, rest));
            }
            Some(block) => block.clauses.push(line.trim_start()),
        }
    }
    blocks
}

/// Everything in one language, for [`super::RuleSet::read`]: an entry a line, its fields separated by tabs.
#[must_use]
pub fn edition(lang: &str) -> String {
    let mut text = format!("lang\t{lang}\n");
    for Entry { forms, weight, lesson, rule, id, words } in entries() {
        let mut fields: Vec<String> =
            [weight, id, lesson, rule, said(&words, lang)].map(String::from).into();
        fields.extend(forms.into_iter().flat_map(dialects));
        text.push_str(&fields.join("\t"));
        text.push('\n');
    }
    for Block { sort, id, about, clauses, words } in blocks() {
        let part = |name: &str| {
            let of_part = words.iter().filter(|(part, ..)| *part == name);
            said(&of_part.map(|&(_, lang, words)| (lang, words)).collect::<Vec<_>>(), lang)
        };
        let statement = [part("what"), part("why"), part("say")].concat();
        let fields = [sort, id, about.trim_start_matches('-'), &statement, part("do")];
        text.push_str(&[&fields[..], &clauses].concat().join("\t"));
        text.push('\n');
    }
    text
}

fn said(words: &[(&str, &'static str)], lang: &str) -> &'static str {
    let of = |lang: &str| words.iter().find(|(tag, _)| *tag == lang);
    of(lang).or_else(|| of(FIRST_LANGUAGE)).map_or("", |(_, words)| words)
}

/// A line as servers of all ages say it: some have other words for a master and a replica.
fn dialects(form: &str) -> Vec<String> {
    let lines = DIALECTS.lines().filter(|line| !line.starts_with('#'));
    let said = lines.map(|line| {
        let words = line.split(' ').filter_map(|pair| pair.split_once('='));
        words.fold(form.to_owned(), |text, (from, to)| text.replace(from, to))
    });
    let mut all: Vec<String> = core::iter::once(form.to_owned()).chain(said).collect();
    all.dedup();
    all
}
