//! Your own last outage: a field for `CLUSTER NODES`, then its servers, to tick those that died.

use slotscope_annex::drills::FIELD;
use slotscope_tutorial::drill::{
    Messages, Source, Variant,
    pasted_outage::{Candidate, Outage, servers},
};

use super::{heading, notice, root};
use crate::{
    runs,
    tree::{El, button, el, link},
};

pub(crate) fn outage_form(outage: &Outage, words: Messages) -> El {
    let field = el("textarea")
        .known_as("own-nodes")
        .with(FIELD, "paste")
        .with("spellcheck", "false")
        .with("aria-label", words.say("page-own-field"))
        .with("placeholder", words.say("page-own-field"));
    let read = (!outage.nodes.trim().is_empty()).then(|| match servers(&outage.nodes, words.0) {
        Ok((servers, remarks)) => questions(outage, &servers, &remarks, words),
        Err(why) => notice(&why),
    });
    root("own", words)
        .known_as("drills")
        .child(heading(&words.say("page-own")))
        .child(el("p.aside").prose(&words.say("page-own-how")))
        .child(field)
        .child(el("div").children(read))
}

fn questions(outage: &Outage, servers: &[Candidate], remarks: &[String], words: Messages) -> El {
    let tick = |test_id: &str, wish: String, is_on: bool| {
        button("tick", test_id, wish).with("role", "checkbox").with("aria-checked", is_on)
    };
    let server = |Candidate { port, name, master, is_down }: &Candidate| {
        let role = master
            .map_or_else(|| words.say("page-master"), |it| words.count("page-replica-of", it));
        let says =
            [name.clone(), role, if *is_down { words.say("page-was-down") } else { String::new() }];
        let wish = if *is_down { String::new() } else { format!("died {port}") };
        tick("own-died", wish, *is_down || outage.died.contains(port))
            .with("aria-disabled", is_down)
            .child(el("b").text(format!("{port} ")))
            .child(el("span").text(words.list(says.iter().filter(|it| !it.is_empty()))))
    };
    let begin = if outage.died.is_empty() {
        el("p.aside").text(words.say("own-nothing-died"))
    } else {
        let recording = runs::untouched(Source::Own(outage.clone()), Variant::default());
        link("main", "own-begin", runs::fragment(&recording)).text(words.say("page-own-begin"))
    };
    let what = words.say("page-own-died");
    el("div.own-questions")
        .children(remarks.iter().map(|remark| el("p").known_as("own-remark").prose(remark)))
        .child(el("h2").text(&what))
        .child(
            el("div.died")
                .with("role", "group")
                .with("aria-label", what)
                .children(servers.iter().map(server)),
        )
        .child(
            tick("own-for-good", "for-good".into(), outage.is_for_good)
                .text(words.say("page-own-for-good")),
        )
        .child(el("p.small-print").text(words.say("page-own-link")))
        .child(begin)
}
