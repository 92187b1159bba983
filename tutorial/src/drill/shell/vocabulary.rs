//! The names of commands, for completion and for hints about typing mistakes.

use slotscope_core::server::command;

use super::{builtins, filters};

const TOOLS: &str = "redis-cli valkey-cli redis-server help clear connect log app map ping jobs \
                     start stop restart kill sleep ls du df rm deploy";

/// The programs of the shell.
pub fn programs() -> impl Iterator<Item = &'static str> {
    TOOLS.split(' ').chain(filters::NAMES).chain(builtins::NAMES)
}

pub(super) fn is_program(name: &str) -> bool {
    programs().any(|known| known == name)
}

/// The command that `name` is probably a misspelling of.
pub(super) fn nearest_command(name: &str) -> Option<String> {
    if command::names_like(Some("cluster"), name).any(|known| known.len() == name.len()) {
        return Some(format!("CLUSTER {}", name.to_ascii_uppercase()));
    }
    // Among equally near names, the common ones win.
    let commands = ["get", "set"].into_iter().chain(command::names_like(None, ""));
    nearest(name, commands.map(str::to_ascii_uppercase).chain(programs().map(Into::into)))
}

/// The subcommand of `container` that `name` is probably a misspelling of.
pub(super) fn nearest_subcommand(container: &str, name: &str) -> Option<String> {
    let found = nearest(name, command::names_like(Some(container), "").map(Into::into))?;
    Some(format!("{container} {found}").to_ascii_uppercase())
}

fn nearest(name: &str, candidates: impl Iterator<Item = String>) -> Option<String> {
    let limit = if name.len() > 5 { 2 } else { 1 };
    let name = name.to_ascii_lowercase();
    candidates
        .filter(|known| known.len().abs_diff(name.len()) <= limit)
        .map(|known| (edit_distance(name.as_bytes(), known.to_ascii_lowercase().as_bytes()), known))
        .filter(|(distance, _)| (1..=limit).contains(distance))
        // `hlep` is nearer to `help`, which has the same letters, than to `HLEN`.
        .min_by_key(|(distance, known)| {
            (*distance, known.chars().filter(|ch| !name.contains(ch.to_ascii_lowercase())).count())
        })
        .map(|(_, known)| known)
}

/// The number of insertions, deletions, replacements and swaps of neighbours between two words.
fn edit_distance(a: &[u8], b: &[u8]) -> usize {
    let mut table: Vec<Vec<usize>> = (0..=a.len()).map(|i| (i..=i + b.len()).collect()).collect();
    for i in 1..=a.len() {
        for j in 1..=b.len() {
            let replaced = table[i - 1][j - 1] + usize::from(a[i - 1] != b[j - 1]);
            table[i][j] = replaced.min(table[i - 1][j] + 1).min(table[i][j - 1] + 1);
            if i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] {
                table[i][j] = table[i][j].min(table[i - 2][j - 2] + 1);
            }
        }
    }
    table[a.len()][b.len()]
}
