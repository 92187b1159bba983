//! Who wrote a line?
//!
//! A server does not say its name; whoever gathers logs does. It is what remains of a prefix without times,
//! levels and signs (`redis-4 |`, `[pod/redis-0/redis]`, `May 21 19:06:01 host1 redis[88]:`), or it stands
//! above the lines: `==> 7001.log <==`, `$ kubectl logs redis-0`, `Log of replica 2:`.

use super::{pattern::clipped, secrets, time};

/// Longer names are cut.
const NAME_BYTES: usize = 64;
/// A prefix with more words than this is a sentence, and names nobody.
const WORDS: usize = 3;
/// The longest short name of a month: `juil.`
const MONTH_LETTERS: usize = 5;
/// A longer line is no heading.
const HEADING_BYTES: usize = 160;
/// Words of frames that are the same for every server.
const NOISE: &str = "stdout stderr out f p i w e d info warn warning notice error err debug trace verbose log \
    am pm utc gmt z cst cet cest est edt pst pdt ist jst mon tue wed thu fri sat sun message";
/// What syslog calls a server; its machine says more.
const PROGRAMS: &str = "redis redis-server valkey valkey-server keydb keydb-server";
/// Words of a heading that are not part of a name.
const FILLERS: &str =
    "log logs logfile output of the from on in for and here is are my its this file";
/// A heading has one of these, or a digit.
const ROLES: &str = "master slave replica sentinel node pod leader follower";
/// Options of `kubectl logs`, `docker logs`, `tail` and `journalctl` that have a value.
const VALUED: &str = "-n --namespace --tail --since --context -c --container --lines";

/// What a line above others says about who wrote them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Heading {
    /// `tail` names the file: that counts for more than a prefix, which is the same for all of them.
    File(String),
    /// A person or a prompt names the server.
    Name(String),
}

/// The name in a prefix; nothing if there is none.
pub(super) fn named(prefix: &str) -> String {
    let mut names: Vec<&str> = Vec::new();
    for word in without_month(prefix).split([' ', '|', ',', ';']) {
        // The end of a prefix of klog is `main.go:174]`.
        if word.is_empty() || is_clock(word) || word.ends_with(']') && !word.contains('[') {
            continue;
        }
        let word = word.trim_matches(|c: char| !c.is_alphanumeric());
        let (word, is_program) =
            word.split_once('[').map_or((word, false), |(name, _)| (name, true));
        let word = word.trim_end_matches(|c: char| !c.is_alphanumeric());
        let is_common = (is_program || prefix.ends_with(": ")) && among(PROGRAMS, word);
        if is_name(word) && (names.is_empty() || !is_common) {
            names.push(word.strip_prefix("pod/").unwrap_or_else(|| file_name(word)));
        }
    }
    names.dedup();
    let is_none = names.is_empty() || names.len() > WORDS || secrets::hidden(prefix).is_some();
    if is_none { String::new() } else { clipped(&names.join(" "), NAME_BYTES) }
}

/// `Ağu 03 14:02:28 host` has its month in the language of the machine.
fn without_month(prefix: &str) -> &str {
    let Some((month, rest)) = prefix.split_once(' ') else { return prefix };
    let mut words = rest.split_whitespace();
    let is_day = words.next().is_some_and(|day| day.parse().is_ok_and(|day: u8| day <= 31));
    let is_word = month.trim_end_matches('.').chars().all(char::is_alphabetic);
    let is_month = is_word && month.chars().count() <= MONTH_LETTERS;
    if is_month && is_day && words.next().is_some_and(is_clock) { rest } else { prefix }
}

/// The heading that a line is, if it is one.
pub(super) fn heading(line: &str) -> Option<Heading> {
    if line.len() > HEADING_BYTES || secrets::hidden(line).is_some() {
        return None;
    }
    if let Some((_, name)) = line.strip_suffix(" <==").and_then(|line| line.split_once("==> ")) {
        return Some(Heading::File(clipped(file_name(name), NAME_BYTES)));
    }
    let name = command(line).or_else(|| title(line))?;
    Some(Heading::Name(clipped(&name, NAME_BYTES)))
}

/// What a command that prints a log was asked for.
fn command(line: &str) -> Option<String> {
    let asks = ["kubectl ", "docker", "podman ", "oc "].iter().any(|tool| line.contains(tool));
    let verbs: &[&str] =
        if asks { &[" logs "] } else { &["$ cat ", "# cat ", "$ tail ", "# tail "] };
    let (_, rest) = verbs.iter().find_map(|verb| line.split_once(verb))?;
    let mut before = "";
    let name = rest.split(' ').take_while(|word| *word != "|").find(|word| {
        let is_value = among(VALUED, core::mem::replace(&mut before, word));
        !is_value && !word.starts_with('-')
    })?;
    Some(file_name(name.trim_start_matches("pod/")).to_owned())
}

/// `Replica 2:`, `### logs of node-1`
fn title(line: &str) -> Option<String> {
    let is_marked = line.ends_with([':', '：']) || line.starts_with(['#', '*', '-', '=']);
    if !is_marked && (line.split(' ').nth(WORDS).is_some() || line.contains(['=', '"', '('])) {
        return None;
    }
    let words = line.split(' ').map(|word| word.trim_matches(|c: char| !c.is_alphanumeric()));
    let words: Vec<&str> = words.filter(|word| !word.is_empty() && !among(FILLERS, word)).collect();
    let name = words.join(" ");
    let lower = name.to_lowercase();
    // `# Replication`, in the output of INFO, names no replica. Chinese has no blanks around its words.
    let is_role = |part: &str| {
        among(ROLES, part) || ["主", "从", "哨兵", "节点"].iter().any(|role| part.contains(role))
    };
    let has_role = lower.split(|c: char| !c.is_alphabetic()).any(is_role);
    let is_numbered = words.len() == 1 && name.contains(|c: char| c.is_ascii_digit());
    let is_server = lower.starts_with("redis") || lower.starts_with("valkey");
    let is_titled = is_marked || words.len() < line.split(' ').count();
    let is_servers_log = is_server && words.len() == 1 && line.to_lowercase().contains(" log");
    let names = has_role && is_titled
        || is_servers_log
        || is_numbered
            && (has_role
                || is_server
                || is_marked && name.contains(char::is_alphabetic)
                || line.ends_with(':'));
    // `* ` and `# ` are also how a server's own line begins.
    let limit = if line.ends_with(':') { WORDS } else { WORDS - 1 };
    // A Chinese sentence is one word here; its commas give it away. `# /` is root's prompt and a program.
    let is_name = !name.contains([':', '，', '。']) && !line.starts_with("# /");
    (names && words.len() <= limit && is_name).then_some(name)
}

fn is_name(word: &str) -> bool {
    if !word.contains(char::is_alphabetic) {
        // Of numbers only an address is a name.
        return word.split('.').count() == 4 && !word.contains(['-', '/']);
    }
    let is_time = is_clock(word) || is_month(word) || word.ends_with('月') || is_ordinal(word);
    // The level and the day, in klog: `I0521`.
    let is_klog =
        matches!(word.as_bytes(), [b'I' | b'W' | b'E' | b'F', b'0' | b'1', _, _, b'0'..=b'9']);
    // Facility and level, in syslog: `local0.notice`.
    let is_facility = word.split_once('.').is_some_and(|(facility, level)| {
        (facility.starts_with("local") || among("daemon user", facility)) && among(NOISE, level)
    });
    !is_time && !is_klog && !is_facility && !word.contains('=') && !among(NOISE, word)
}

/// `Apr` or `April`.
fn is_month(word: &str) -> bool {
    let long = "january february march april june july august september october november december";
    time::month(word).is_some() || among(long, word)
}

/// The day in `April 13th`.
fn is_ordinal(word: &str) -> bool {
    let suffix = word.trim_start_matches(|c: char| c.is_ascii_digit());
    suffix.len() < word.len() && among("st nd rd th", suffix)
}

/// `19:06:01`, alone or within a longer time.
fn is_clock(word: &str) -> bool {
    let is_digit = |b: &u8| b.is_ascii_digit();
    let bytes = word.as_bytes();
    bytes.first().is_some_and(is_digit)
        && bytes.windows(4).any(|four| matches!(four, [b':', _, _, b':']))
}

/// Of a path what tells logs apart: the name of the file, or its folder if all files are called alike.
fn file_name(path: &str) -> &str {
    let Some((stem, _)) = path.split_once(".log") else { return path };
    let mut parts = stem.rsplit(['/', '\\']);
    let name = parts.next().unwrap_or(stem);
    parts.next().filter(|folder| among(PROGRAMS, name) && !among(NOISE, folder)).unwrap_or(name)
}

fn among(list: &str, word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    list.contains(&word) && list.split(' ').any(|one| one == word)
}
