//! What is wrong with a line, or a whole text, that no server would take.
//!
//! A word that is not a directive may be a password on a line of its own, so it is quoted only where
//! it looks like a directive.

use slotscope_core::config::{Directive, all};

use super::{foreign, reading::is_directive};

/// So many lines tell what kind of text it is.
const SAMPLE: usize = 200;
/// No directive has a longer name.
const NAME_MAX: usize = 60;

/// What a text is instead, if it is not a configuration. `lines` are those that are not comments.
pub(super) fn other_kind<'a>(lines: impl Iterator<Item = &'a str>) -> Option<&'static str> {
    let lines: Vec<&str> = lines.take(SAMPLE).collect();
    if lines.iter().any(|line| line.starts_with("apiVersion:")) {
        return Some("is a Kubernetes manifest: copy the configuration in it to a file of its own");
    }
    if lines.iter().any(|line| line.starts_with("vars currentEpoch")) {
        return Some("is a nodes.conf, which a node writes itself: name redis.conf instead");
    }
    let is_ours = |line: &&&str| {
        let end = |c: char| c.is_whitespace() || matches!(c, '=' | ':');
        is_directive(&line.split(end).next().unwrap_or_default().to_ascii_lowercase())
    };
    let ours = lines.iter().filter(is_ours).count();
    // A few short lines may all be typos, and each of them deserves its reason.
    let is_long = lines.len() > 4 || lines.iter().any(|line| line.split(' ').count() > 8);
    (is_long && ours * 4 < lines.len())
        .then_some("is not a configuration: its lines do not begin with directives such as 'port'")
}

/// Whether the line has to do with a password or a secret name.
pub(super) fn is_secret(line: &str) -> bool {
    let line = line.to_ascii_lowercase();
    ["pass", "auth", "user", "rename"].iter().any(|sign| line.contains(sign))
}

/// What to add to the reason why these values were refused.
pub(super) fn hint(values: &[&str]) -> &'static str {
    if values.iter().any(|value| value.contains("{{") || value.starts_with('$')) {
        " (a placeholder of a template was not filled in)"
    } else if values.iter().skip(1).any(|value| value.starts_with('#')) {
        " (a comment needs a line of its own)"
    } else if values.first() == Some(&"=") {
        " (write it without '=')"
    } else {
        ""
    }
}

/// Why a line that begins with `name` is refused.
pub(super) fn unknown(name: &str, values: &[&str], may_be_secret: bool) -> String {
    if let Some((name, _)) = name.split_once(['=', ':']).filter(|(name, _)| is_directive(name)) {
        return format!("'{name}': only a blank stands between a directive and its value");
    }
    let is_name = name.len() <= NAME_MAX
        && name.chars().all(|c| c.is_ascii_lowercase() || matches!(c, '-' | '_'));
    if !is_name || values.is_empty() || may_be_secret {
        return format!("this line does not begin with a directive{}", hint(&[name]));
    }
    let known = all().flat_map(Directive::names).chain(foreign::names());
    match known.map(|known| (distance(name, known), known)).min() {
        Some((slips, meant)) if slips <= 2 && slips * 2 <= name.len() => {
            format!("unknown directive '{name}': did you mean '{meant}'?")
        }
        Some(_) | None => format!("unknown directive '{name}'"),
    }
}

/// How many letters have to be added, dropped or changed to make one word of the other.
fn distance(one: &str, other: &str) -> usize {
    let mut row: Vec<usize> = (0..=other.len()).collect();
    for (done, letter) in one.bytes().enumerate() {
        let mut diagonal = std::mem::replace(&mut row[0], done + 1);
        for (at, theirs) in other.bytes().enumerate() {
            let best = (diagonal + usize::from(letter != theirs)).min(row[at].min(row[at + 1]) + 1);
            diagonal = std::mem::replace(&mut row[at + 1], best);
        }
    }
    row[other.len()]
}
