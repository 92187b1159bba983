//! Redacts passwords.
//!
//! Logs quote configuration files, commands and environment variables. The end of a password cannot
//! be detected, so everything after the keyword that introduces it is hidden.

const HIDDEN: &str = "(hidden)";
/// Everything after a word that contains one of these is secret.
const DIRECTIVES: [&str; 8] = [
    "requirepas",
    "masterauth",
    concat!("prim", "aryauth"),
    "auth-pass",
    "sentinel-pass",
    "file-pass",
    "--pass",
    "--auth",
];
/// A name with one of these suffixes introduces a secret if `=` or `:` follows.
const NAMES: [&str; 8] = ["password", "passwd", "pass", "pwd", "secret", "token", "auth", "密码"];
/// Words that follow AUTH in the servers' own messages.
const AFTER_AUTH: [&str; 6] = ["to", "<password>", "failed", "called", "command", "and"];
/// How a server before Redis 6.0 says that it has no password.
const NO_PASSWORD_SET: &str = "auth, but no password is set";
/// Lines that quote what clients sent.
const QUOTING: [&str; 3] = ["args beginning with:", "Latest backlog is:", "argv["];
/// A line without any of these needs no closer look.
const HINTS: [&str; 11] =
    ["pas", "auth", "pwd", "secret", "token", "密码", "://", "-a ", "user ", "arg", "backlog is"];

/// The line with its secret hidden, if it has one.
pub(crate) fn redact(line: &str) -> Option<String> {
    let lower = line.to_ascii_lowercase();
    if !HINTS.iter().any(|hint| lower.contains(hint)) {
        return None;
    }
    let quoted = QUOTING.iter().filter_map(|words| {
        let at = line.find(words)?;
        Some(at + line.get(at..)?.find(':')? + 1)
    });
    let from = quoted.chain(secret_start(line, &lower)).min()?;
    let (shown, secret) = line.split_at_checked(from)?;
    secret.contains(char::is_alphanumeric).then(|| format!("{} {HIDDEN}", shown.trim_end()))
}

/// The offset at which the first secret begins.
fn secret_start(line: &str, lower: &str) -> Option<usize> {
    let (is_command, is_acl) = (lower.contains("-cli"), lower.contains("user "));
    let mut at = 0;
    for word in lower.split(' ') {
        let end = at + word.len();
        let mut after = lower.get(end..)?.split(' ').skip(1);
        let next = after.next().unwrap_or_default();
        let bare = word.trim_matches(|c: char| !c.is_alphanumeric());
        if let Some(secret_in_word) = secret_in_word(word, next) {
            return Some(at + secret_in_word);
        }
        if is_acl && word.len() > 3 && word.starts_with(['>', '#']) && !bare.is_empty() {
            return Some(at);
        }
        let is_auth = bare == "auth"
            && !AFTER_AUTH.contains(&next)
            && !lower.get(at..)?.starts_with(NO_PASSWORD_SET)
            && (line.get(at..end)?.contains("AUTH") || !lower.get(..at)?.ends_with("failover "));
        let value = if next == "is" { after.next().unwrap_or_default() } else { next };
        let looks_like_secret =
            value.contains(|c: char| c.is_ascii_digit() || "\"'!@#$%".contains(c));
        let is_password = bare.ends_with("password") && looks_like_secret && !value.contains("-a'");
        if is_auth || is_password || is_command && word == "-a" {
            return Some(end);
        }
        at = end + 1;
    }
    None
}

/// The offset in `word` at which a secret begins. It may be the end of the word.
fn secret_in_word(word: &str, next: &str) -> Option<usize> {
    // A fast rejection, which applies to nearly every word.
    let has_separator = word.bytes().any(|b| b == b'=' || b == b':')
        || !word.is_ascii()
        || next.starts_with(['=', ':', '：']);
    if !has_separator && !word.contains("pas") && !word.contains("auth") {
        return None;
    }
    let directives = DIRECTIVES.iter().filter(|name| word.contains(**name)).filter_map(|name| {
        let end = word.find(name)? + name.len();
        Some(end + word.get(end..)?.bytes().take_while(u8::is_ascii_alphabetic).count())
    });
    let names = NAMES
        .iter()
        .filter(|name| word.contains(**name))
        .flat_map(|name| word.match_indices(name))
        .filter_map(|(at, name)| {
            let end = at + name.len();
            let after = word.get(end..)?.trim_start_matches(['"', '\'', '\\']);
            let separator = if after.is_empty() { next } else { after };
            separator.starts_with(['=', ':', '：']).then_some(end)
        });
    let address = word.find("://").map(|at| at + 3).filter(|&at| word.rfind('@') > Some(at));
    directives.chain(names).chain(address).min()
}
