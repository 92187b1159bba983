//! The sentences about a pasted `CLUSTER NODES`, for both the page and the terminal.
//!
//! The core's `copied` finds the cluster, and what there is to say; `own/words.txt` has the words.

use slotscope_core::{
    cluster::nodes_conf::{
        copied::{NODES_MAX, Remark, Trouble, name},
        syntax::{ImageError, NodeLine},
    },
    node::Health,
};

use crate::Lang;

const WORDS: &str = include_str!("../../own/words.txt");

/// The text with this id, in English if the language lacks it; `{n}`, `{line}` and `{who}` are filled in.
#[must_use]
pub fn say(lang: Lang, id: &str, n: usize, line: usize, who: &str) -> String {
    let find = |lang: Lang| {
        let head = format!("{id} {} ", lang.id());
        WORDS.lines().find_map(|row| row.strip_prefix(&head))
    };
    let text = find(lang).or_else(|| find(Lang::FIRST)).unwrap_or(id);
    text.replace("{n}", &n.to_string()).replace("{line}", &line.to_string()).replace("{who}", who)
}

/// What was chosen, left out or missed; then which masters nobody could replace. A sentence or two each.
#[must_use]
pub fn remarks(lang: Lang, nodes: &[NodeLine], remarks: &[Remark]) -> Vec<String> {
    let works = |node: &&NodeLine| Health::of(node) == Health::Ok;
    let has_replica =
        |master: &NodeLine| nodes.iter().filter(works).any(|node| node.master == Some(master.id));
    let alone: Vec<&NodeLine> =
        nodes.iter().filter(works).filter(|node| node.has_slots() && !has_replica(node)).collect();
    // Of a part nobody knows.
    let is_part = remarks
        .iter()
        .any(|one| matches!(one, Remark::NoMyself | Remark::Headless(_) | Remark::Uncovered(_)));
    let risk = alone.first().filter(|_| !is_part).map(|first| match alone.len() {
        1 => say(lang, "alone", 0, 0, &name(first)),
        n => say(lang, "all-alone", n, 0, &name(first)),
    });
    remarks.iter().map(|one| remark(lang, one)).chain(risk).collect()
}

fn remark(lang: Lang, remark: &Remark) -> String {
    let (id, n, line, who) = match remark {
        Remark::Several { answers, line, whose: Some(who) } => {
            ("view-of", *answers, *line, who.as_str())
        }
        Remark::Several { answers, line, whose: None } => ("view-at", *answers, *line, ""),
        Remark::Differs { line, about } => ("differs", 0, *line, about.as_str()),
        Remark::Ghosts(n) => ("ghosts", *n, 0, ""),
        Remark::Handshakes(n) => ("handshakes", *n, 0, ""),
        Remark::Masterless(who) => ("masterless", 0, 0, who.as_str()),
        Remark::Headless(line) => ("headless", 0, *line, ""),
        Remark::NoMyself => ("no-myself", 0, 0, ""),
        Remark::Uncovered(n) => ("uncovered", usize::from(*n), 0, ""),
    };
    say(lang, id, n, line, who)
}

/// Why no cluster was made, and what to paste instead.
#[must_use]
pub fn trouble(lang: Lang, trouble: &Trouble) -> String {
    match trouble {
        Trouble::Line(ImageError { line, what }) => say(lang, "wrong", 0, *line, what),
        Trouble::NoMaster { line, replica } => say(lang, "no-master", 0, *line, replica),
        Trouble::TooMuch => say(lang, "too-much", NODES_MAX, 0, ""),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_text_is_there_in_chinese_with_the_same_gaps() {
        let ids = WORDS.lines().filter_map(|row| row.split_once(" en ")).map(|(id, _)| id);
        for id in ids {
            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| say(lang, id, 111, 222, "333"));
            assert_ne!(en, zh, "{id}");
            assert!(
                ["111", "222", "333"].iter().all(|gap| en.contains(gap) == zh.contains(gap)),
                "{id}"
            );
        }
    }
}
