//! Finds the name of the server that wrote a line.
//!
//! A server does not log its name, but log collectors add one. The name is the prefix without
//! times, levels and punctuation (`redis-4 |`, `[pod/redis-0/redis]`, `May 21 19:06:01 host1
//! redis[88]:`), or comes from a heading: `==> 7001.log <==`, `$ kubectl logs redis-0`, `Log of
//! replica 2:`.

use super::{pattern::truncate, secrets, time};

/// Longer names are cut.
const NAME_BYTES: usize = 64;
/// A prefix with more words than this is a sentence, not a name.
const WORDS_MAX: usize = 3;
/// The length of the longest abbreviated month: `juil.`
const MONTH_LETTERS: usize = 5;
/// A longer line is not a heading.
const HEADING_BYTES: usize = 160;
/// Words in prefixes that are the same for every server.
const NOISE: &str = "stdout stderr out f p i w e d info warn warning notice error err debug trace verbose log \
    am pm utc gmt z cst cet cest est edt pst pdt ist jst mon tue wed thu fri sat sun message";
/// Program names in syslog. The host name next to them is more specific.
const PROGRAMS: &str = "redis redis-server valkey valkey-server keydb keydb-server";
/// Words of a heading that are not part of a name.
const FILLERS: &str =
    "log logs logfile output of the from on in for and here is are my its this file";
/// A heading has one of these, or a digit.
const ROLES: &str = "master slave replica sentinel node pod leader follower";
/// Options of `kubectl logs`, `docker logs`, `tail` and `journalctl` that have a value.
const OPTIONS_WITH_VALUE: &str = "-n --namespace --tail --since --context -c --container --lines";

/// A line that names the server of the lines below it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Heading {
    /// A file name from `tail`. It overrides the prefix, which is the same for all files.
    File(String),
    /// A person or a prompt names the server.
    Name(String),
}

/// The name in a prefix, or an empty string.
pub(super) fn from_prefix(prefix: &str) -> String {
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
        let is_common = (is_program || prefix.ends_with(": ")) && is_listed(PROGRAMS, word);
        if is_name(word) && (names.is_empty() || !is_common) {
            names.push(word.strip_prefix("pod/").unwrap_or_else(|| file_name(word)));
        }
    }
    names.dedup();
    let is_none = names.is_empty() || names.len() > WORDS_MAX || secrets::redact(prefix).is_some();
    if is_none { String::new() } else { truncate(&names.join(" "), NAME_BYTES) }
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

/// Parses a line as a heading.
pub(super) fn parse_heading(line: &str) -> Option<Heading> {
    if line.len() > HEADING_BYTES || secrets::redact(line).is_some() {
        return None;
    }
    if let Some((_, name)) = line.strip_suffix(" <==").and_then(|line| line.split_once("==> ")) {
        return Some(Heading::File(truncate(file_name(name), NAME_BYTES)));
    }
    let name = from_command(line).or_else(|| from_title(line))?;
    Some(Heading::Name(truncate(&name, NAME_BYTES)))
}

/// The pod, container or file in a command that prints a log.
fn from_command(line: &str) -> Option<String> {
    let is_container_tool =
        ["kubectl ", "docker", "podman ", "oc "].iter().any(|tool| line.contains(tool));
    let verbs: &[&str] =
        if is_container_tool { &[" logs "] } else { &["$ cat ", "# cat ", "$ tail ", "# tail "] };
    let (_, rest) = verbs.iter().find_map(|verb| line.split_once(verb))?;
    let mut before = "";
    let name = rest.split(' ').take_while(|word| *word != "|").find(|word| {
        let is_value = is_listed(OPTIONS_WITH_VALUE, core::mem::replace(&mut before, word));
        !is_value && !word.starts_with('-')
    })?;
    Some(file_name(name.trim_start_matches("pod/")).to_owned())
}

/// `Replica 2:`, `### logs of node-1`
fn from_title(line: &str) -> Option<String> {
    let is_marked = line.ends_with([':', '：']) || line.starts_with(['#', '*', '-', '=']);
    if !is_marked && (line.split(' ').nth(WORDS_MAX).is_some() || line.contains(['=', '"', '('])) {
        return None;
    }
    let words = line.split(' ').map(|word| word.trim_matches(|c: char| !c.is_alphanumeric()));
    let words: Vec<&str> =
        words.filter(|word| !word.is_empty() && !is_listed(FILLERS, word)).collect();
    let name = words.join(" ");
    let lower = name.to_lowercase();
    // `# Replication` in the output of INFO is not a role. Chinese has no spaces between words.
    let is_role = |part: &str| {
        is_listed(ROLES, part)
            || ["主", "从", "哨兵", "节点"].iter().any(|role| part.contains(role))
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
    let limit = if line.ends_with(':') { WORDS_MAX } else { WORDS_MAX - 1 };
    // A Chinese sentence counts as one word, so check its punctuation. `# /` is root's prompt and a
    // program.
    let is_name = !name.contains([':', '，', '。']) && !line.starts_with("# /");
    (names && words.len() <= limit && is_name).then_some(name)
}

fn is_name(word: &str) -> bool {
    if !word.contains(char::is_alphabetic) {
        // The only names without letters are IP addresses.
        return word.split('.').count() == 4 && !word.contains(['-', '/']);
    }
    let is_time = is_clock(word) || is_month(word) || word.ends_with('月') || is_ordinal(word);
    // The level and the day, in klog: `I0521`.
    let is_klog =
        matches!(word.as_bytes(), [b'I' | b'W' | b'E' | b'F', b'0' | b'1', _, _, b'0'..=b'9']);
    // Facility and level, in syslog: `local0.notice`.
    let is_facility = word.split_once('.').is_some_and(|(facility, level)| {
        (facility.starts_with("local") || is_listed("daemon user", facility))
            && is_listed(NOISE, level)
    });
    !is_time && !is_klog && !is_facility && !word.contains('=') && !is_listed(NOISE, word)
}

/// `Apr` or `April`.
fn is_month(word: &str) -> bool {
    let long = "january february march april june july august september october november december";
    time::month(word).is_some() || is_listed(long, word)
}

/// The day in `April 13th`.
fn is_ordinal(word: &str) -> bool {
    let suffix = word.trim_start_matches(|c: char| c.is_ascii_digit());
    suffix.len() < word.len() && is_listed("st nd rd th", suffix)
}

/// `19:06:01`, alone or within a longer time.
fn is_clock(word: &str) -> bool {
    let is_digit = |b: &u8| b.is_ascii_digit();
    let bytes = word.as_bytes();
    bytes.first().is_some_and(is_digit)
        && bytes.windows(4).any(|four| matches!(four, [b':', _, _, b':']))
}

/// The distinctive part of a log's path: the file name, or the folder if the file has a generic
/// name.
fn file_name(path: &str) -> &str {
    let Some((stem, _)) = path.split_once(".log") else { return path };
    let mut parts = stem.rsplit(['/', '\\']);
    let name = parts.next().unwrap_or(stem);
    parts
        .next()
        .filter(|folder| is_listed(PROGRAMS, name) && !is_listed(NOISE, folder))
        .unwrap_or(name)
}

fn is_listed(list: &str, word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    list.contains(&word) && list.split(' ').any(|one| one == word)
}
