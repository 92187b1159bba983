//! Error messages for lines and files that no server would accept.
//!
//! A word that is not a directive may be a password on a line of its own, so it is quoted only where
//! it looks like a directive.

use slotscope_core::config::{Directive, all};

use super::{foreign, parser::is_directive};

/// The number of lines that are used to guess the kind of file.
const SAMPLE_LINES: usize = 200;
/// No directive has a longer name.
const NAME_MAX: usize = 60;

/// Describes a file that is not a configuration. `lines` excludes comments.
pub(super) fn detect_other_format<'a>(
    lines: impl Iterator<Item = &'a str>,
) -> Option<&'static str> {
    let lines: Vec<&str> = lines.take(SAMPLE_LINES).collect();
    if lines.iter().any(|line| line.starts_with("apiVersion:")) {
        return Some("is a Kubernetes manifest: copy the configuration in it to a file of its own");
    }
    if lines.iter().any(|line| line.starts_with("vars currentEpoch")) {
        return Some("is a nodes.conf, which a node writes itself: name redis.conf instead");
    }
    let starts_with_directive = |line: &&&str| {
        let end = |c: char| c.is_whitespace() || matches!(c, '=' | ':');
        is_directive(&line.split(end).next().unwrap_or_default().to_ascii_lowercase())
    };
    let directives = lines.iter().filter(starts_with_directive).count();
    // A few short lines may all be typos, and each of them deserves its reason.
    let is_long = lines.len() > 4 || lines.iter().any(|line| line.split(' ').count() > 8);
    (is_long && directives * 4 < lines.len())
        .then_some("is not a configuration: its lines do not begin with directives such as 'port'")
}

/// Whether the line may contain a password or a secret command name.
pub(super) fn is_secret(line: &str) -> bool {
    let line = line.to_ascii_lowercase();
    ["pass", "auth", "user", "rename"].iter().any(|keyword| line.contains(keyword))
}

/// A hint at the likely mistake in rejected values.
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

/// The message for an unknown directive.
pub(super) fn unknown_directive(name: &str, values: &[&str], may_be_secret: bool) -> String {
    if let Some((name, _)) = name.split_once(['=', ':']).filter(|(name, _)| is_directive(name)) {
        return format!("'{name}': only a blank stands between a directive and its value");
    }
    let is_name = name.len() <= NAME_MAX
        && name.chars().all(|c| c.is_ascii_lowercase() || matches!(c, '-' | '_'));
    if !is_name || values.is_empty() || may_be_secret {
        return format!("this line does not begin with a directive{}", hint(&[name]));
    }
    let known = all().flat_map(Directive::names).chain(foreign::names());
    match known.map(|known| (edit_distance(name, known), known)).min() {
        Some((edits, suggestion)) if edits <= 2 && edits * 2 <= name.len() => {
            format!("unknown directive '{name}': did you mean '{suggestion}'?")
        }
        Some(_) | None => format!("unknown directive '{name}'"),
    }
}

/// The Levenshtein distance.
fn edit_distance(a: &str, b: &str) -> usize {
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, a_byte) in a.bytes().enumerate() {
        let mut diagonal = std::mem::replace(&mut row[0], i + 1);
        for (j, b_byte) in b.bytes().enumerate() {
            let best = (diagonal + usize::from(a_byte != b_byte)).min(row[j].min(row[j + 1]) + 1);
            diagonal = std::mem::replace(&mut row[j + 1], best);
        }
    }
    row[b.len()]
}
