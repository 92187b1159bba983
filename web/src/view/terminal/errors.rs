//! Recognises errors in the terminal's output, and finds their explanations.

use yew::prelude::*;

use crate::{i18n::Messages, t, view::ViewContext};

/// How the errors of servers and of `redis-cli` begin.
const MARKERS: [&str; 8] = [
    "(error)",
    "ERR ",
    "[ERR]",
    "[WARNING]",
    "***",
    "Could not connect",
    "(no answer",
    "AUTH failed",
];

/// A part of an error, and the page that explains it. The first match counts.
const PAGES: &[(&str, &str)] = &[
    ("MOVED ", "errors/moved/"),
    ("ASK ", "errors/ask/"),
    ("CROSSSLOT ", "errors/crossslot/"),
    ("TRYAGAIN ", "errors/tryagain/"),
    ("CLUSTERDOWN Hash slot", "errors/slot-not-served/"),
    ("only accepts read", "errors/clusterdown-reads/"),
    ("CLUSTERDOWN ", "errors/clusterdown/"),
    ("READONLY ", "errors/readonly/"),
    ("NOREPLICAS ", "errors/noreplicas/"),
    ("MASTERDOWN ", "errors/masterdown/"),
    ("LOADING ", "errors/loading/"),
    ("MISCONF Errors writing", "errors/misconf-aof/"),
    ("MISCONF ", "errors/misconf-rdb/"),
    ("don't agree", "errors/nodes-dont-agree/"),
    ("slots are covered", "errors/slot-not-served/"),
    ("slots are open", "answers/stuck-migration/"),
    ("has slots in", "answers/stuck-migration/"),
    ("fix your cluster", "answers/stuck-migration/"),
    ("still hold keys", "answers/reshard-online/"),
    ("owner of hash slot", "answers/reshard-online/"),
    ("CLUSTER FAILOVER", "answers/force-vs-takeover/"),
    ("t forget", "answers/remove-node/"),
    ("Reshard data away", "answers/remove-node/"),
    ("is not empty", "answers/create-cluster/"),
    ("at least 3", "answers/how-many-masters/"),
    ("is not known", "answers/new-node-empty/"),
    ("not allowed in cluster mode", "answers/standalone-to-cluster/"),
];

/// Whether a line of output reports an error. In a pipe, a reply has no `(error)`.
pub(super) fn is_error(line: &str) -> bool {
    let codes = PAGES.iter().map(|(text, _)| *text).filter(|text| text.ends_with(' '));
    MARKERS.into_iter().chain(codes).any(|marker| line.starts_with(marker))
}

pub(super) fn answer_page(error: &str) -> Option<&'static str> {
    PAGES.iter().find(|(text, _)| error.contains(text)).map(|(_, page)| *page)
}

/// The link to the page about an error, if there is one. It opens a new tab, so the run stays.
pub(in crate::view) fn answer_link(cx: ViewContext<'_>, error: &str) -> Html {
    html! {
        if let Some(page) = answer_page(error) {
            <a class="terminal-answer" data-testid="terminal-answer" href={cx.links.page(page)} target="_blank" title={explain_error(cx.messages, error)}>
                { t!(cx.messages, "terminal-answer") }
            </a>
        }
    }
}

/// Returns a beginner's explanation of an error reply.
pub(in crate::view) fn explain_error(w: &Messages, answer: &str) -> Option<String> {
    let error = answer.strip_prefix("(error) ")?;
    Some(match error.split(' ').next()? {
        "MOVED" => t!(w, "gloss-moved"),
        "ASK" => t!(w, "gloss-ask"),
        "TRYAGAIN" => t!(w, "gloss-tryagain"),
        "CROSSSLOT" => t!(w, "gloss-crossslot"),
        "CLUSTERDOWN" => t!(w, "gloss-clusterdown"),
        "READONLY" => t!(w, "gloss-readonly"),
        "WRONGTYPE" => t!(w, "gloss-wrongtype"),
        _ if error.starts_with("ERR unknown command") => t!(w, "gloss-unknown"),
        _ if error.contains("send CLUSTER FAILOVER to a replica") => t!(w, "gloss-master"),
        _ if error.contains("CLUSTER FAILOVER FORCE") => t!(w, "gloss-force"),
        _ if error.contains("Unknown node") || error.contains("know about node") => {
            t!(w, "gloss-node")
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    #[test]
    fn errors_lead_to_pages_that_exist() {
        let answers = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tutorial/answers");
        for (_, page) in PAGES {
            assert!(answers.join(page.split_once('/').unwrap().1).is_dir(), "{page}");
        }
        assert_eq!(
            answer_page("(error) CLUSTERDOWN Hash slot not served"),
            Some("errors/slot-not-served/")
        );
        assert!(is_error("MOVED 1 127.0.0.1:7000") && !is_error("\"MOVED 1\""));
    }
}
