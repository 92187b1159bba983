//! From where on might a line hold a password?
//!
//! Logs quote lines of configuration files, commands and environments. Nobody can tell where a password
//! ends, so everything behind the word that announces one is hidden.

const HIDDEN: &str = "(hidden)";
/// Whatever follows a word with one of these in it is secret.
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
/// Names that end so are secret when `=` or `:` follows.
const NAMES: [&str; 8] = ["password", "passwd", "pass", "pwd", "secret", "token", "auth", "密码"];
/// What servers themselves say behind the word AUTH.
const AFTER_AUTH: [&str; 6] = ["to", "<password>", "failed", "called", "command", "and"];
/// How a server before Redis 6.0 says that it has no password.
const NEEDLESS: &str = "auth, but no password is set";
/// Lines that quote what clients sent.
const QUOTING: [&str; 3] = ["args beginning with:", "Latest backlog is:", "argv["];
/// A line without any of these needs no closer look.
const HINTS: [&str; 11] =
    ["pas", "auth", "pwd", "secret", "token", "密码", "://", "-a ", "user ", "arg", "backlog is"];

/// The line with its secret hidden, if it has one.
pub(crate) fn hidden(line: &str) -> Option<String> {
    let lower = line.to_ascii_lowercase();
    if !HINTS.iter().any(|hint| lower.contains(hint)) {
        return None;
    }
    let quoted = QUOTING.iter().filter_map(|words| {
        let at = line.find(words)?;
        Some(at + line.get(at..)?.find(':')? + 1)
    });
    let from = quoted.chain(announced(line, &lower)).min()?;
    let (shown, secret) = line.split_at_checked(from)?;
    secret.contains(char::is_alphanumeric).then(|| format!("{} {HIDDEN}", shown.trim_end()))
}

/// Where the first word that announces a secret ends.
fn announced(line: &str, lower: &str) -> Option<usize> {
    let (is_command, is_acl) = (lower.contains("-cli"), lower.contains("user "));
    let mut at = 0;
    for word in lower.split(' ') {
        let end = at + word.len();
        let mut behind = lower.get(end..)?.split(' ').skip(1);
        let next = behind.next().unwrap_or_default();
        let bare = word.trim_matches(|c: char| !c.is_alphanumeric());
        if let Some(inside) = inside(word, next) {
            return Some(at + inside);
        }
        if is_acl && word.len() > 3 && word.starts_with(['>', '#']) && !bare.is_empty() {
            return Some(at);
        }
        let is_auth = bare == "auth"
            && !AFTER_AUTH.contains(&next)
            && !lower.get(at..)?.starts_with(NEEDLESS)
            && (line.get(at..end)?.contains("AUTH") || !lower.get(..at)?.ends_with("failover "));
        let value = if next == "is" { behind.next().unwrap_or_default() } else { next };
        let is_odd = value.contains(|c: char| c.is_ascii_digit() || "\"'!@#$%".contains(c));
        let is_told = bare.ends_with("password") && is_odd && !value.contains("-a'");
        if is_auth || is_told || is_command && word == "-a" {
            return Some(end);
        }
        at = end + 1;
    }
    None
}

/// Where a secret begins within a word, or right behind it.
fn inside(word: &str, next: &str) -> Option<usize> {
    // Nearly every word is let go here, which is much quicker than finding places.
    let has_sign = word.bytes().any(|b| b == b'=' || b == b':')
        || !word.is_ascii()
        || next.starts_with(['=', ':', '：']);
    if !has_sign && !word.contains("pas") && !word.contains("auth") {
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
            let behind = word.get(end..)?.trim_start_matches(['"', '\'', '\\']);
            let sign = if behind.is_empty() { next } else { behind };
            sign.starts_with(['=', ':', '：']).then_some(end)
        });
    let address = word.find("://").map(|at| at + 3).filter(|&at| word.rfind('@') > Some(at));
    directives.chain(names).chain(address).min()
}
