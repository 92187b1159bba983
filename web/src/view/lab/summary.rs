//! One sentence and three facts about the selected server, or else about the cluster.

use slotscope_core::{node::Health, sim::Ledger};
use yew::prelude::*;

use super::actions::selected;
use crate::{
    model::{LabMsg, Msg},
    scene::{NodeGlyph, Role},
    t,
    view::{ViewContext, sentence, shard_letter, status},
};

/// How many Latin characters fit the headline. A longer sentence gets smaller type.
const TWO_LINES: usize = 56;

/// A labelled value.
pub(super) struct Fact {
    label: &'static str,
    value: String,
    is_bad: bool,
}

pub(super) fn fact(label: &'static str, value: &dyn ToString, is_bad: bool) -> Fact {
    Fact { label, value: value.to_string(), is_bad }
}

/// Renders the role, the sentence and the facts.
pub(super) fn summary(cx: ViewContext<'_>) -> Html {
    let (node, text) = if cx.run.has_only_independent_servers() {
        (None, t!(cx.messages, "lab-independent"))
    } else {
        (
            selected(cx),
            status::describe_selected(cx).unwrap_or_else(|| status::describe_cluster(cx)),
        )
    };
    let is_long = text.chars().map(|c| if c.is_ascii() { 1 } else { 2 }).sum::<usize>() > TWO_LINES;
    let facts = node.map_or_else(|| cluster_facts(cx), |node| server_facts(cx, node));
    html! {
        <>
            <p class={classes!("say", is_long.then_some("long"))} data-testid="now" aria-live="polite">{ sentence(cx, &text) }</p>
            { fact_list(cx, facts) }
        </>
    }
}

pub(super) fn fact_list(cx: ViewContext<'_>, facts: impl IntoIterator<Item = Fact>) -> Html {
    let facts = facts.into_iter().map(|Fact { label, value, is_bad }| html! {
        <div data-testid={label}><dt>{ cx.messages.format(label, &[]) }</dt><dd class={classes!(is_bad.then_some("bad"))}>{ value }</dd></div>
    });
    html! { <dl class="lab-facts">{ for facts }</dl> }
}

/// Names the server that the actions apply to.
pub(super) fn subject(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let Some(node) = selected(cx) else {
        return html! { <p class="lab-subject">{ t!(w, "lab-select") }</p> };
    };
    let is_replaced =
        cx.run.replacement_of(node.host).is_some() || status::find_successor(cx, node).is_some();
    let id = match node.role {
        _ if is_replaced => "lab-old-master",
        Role::Voter => "lab-master",
        Role::Replica if node.shard.is_some() => "lab-replica",
        Role::Replica | Role::Empty | Role::Standalone | Role::Sentinel => "lab-server",
    };
    html! {
        <p class="lab-subject">
            <i class={ViewContext::shard_class(node.shard)} />
            { t!(w, id, port = node.port.to_string(), shard = shard_letter(node.shard)) }
            <button class="link" data-testid="deselect" onclick={cx.on(Msg::Lab(LabMsg::Deselect))}>{ t!(w, "lab-whole-cluster") }</button>
        </p>
    }
}

fn cluster_facts(cx: ViewContext<'_>) -> [Fact; 3] {
    let picture = &cx.run.picture;
    let all = picture.present_hosts().count();
    let running = picture.present_hosts().filter(|host| picture.is_up(*host)).count();
    let total = |label, count: fn(&Ledger) -> u64| {
        let total: u64 = picture.ledgers.iter().map(count).sum();
        fact(label, &total, total > 0)
    };
    [
        fact(
            "lab-fact-running",
            &t!(cx.messages, "lab-n-of", n = running, of = all),
            running < all,
        ),
        total("lab-fact-errors", |app| app.errors),
        total("lab-fact-lost", |app| app.lost),
    ]
}

fn server_facts(cx: ViewContext<'_>, node: &NodeGlyph) -> [Fact; 3] {
    let (w, run, host) = (cx.messages, cx.run, node.host);
    let or_none = |text: Option<String>| text.unwrap_or_else(|| t!(w, "lab-none"));
    let port = |host| run.picture.port(host).to_string();
    let successor = run.replacement_of(host).or(status::find_successor(cx, node).map(|it| it.host));
    let replicas = run.scene.nodes.iter().filter(|it| it.master == Some(host) && it.up);
    let replicas =
        replicas.map(|it| it.port.to_string()).reduce(|all, one| format!("{all}, {one}"));
    let partner = match successor {
        Some(successor) => fact("lab-fact-successor", &port(successor), false),
        None if node.role == Role::Replica => {
            fact("lab-fact-master", &or_none(node.master.map(port)), false)
        }
        None => fact("lab-fact-replicas", &or_none(replicas), false),
    };
    if node.up && node.role != Role::Replica && run.is_in_minority(host) {
        let reached = t!(w, "lab-n-of", n = run.masters_on_side_of(host), of = run.scene.voters);
        let at_risk = run.writes_at_risk(host);
        return [
            fact("lab-fact-reaches", &reached, false),
            partner,
            fact("lab-fact-at-risk", &at_risk, at_risk > 0),
        ];
    }
    let state = match (run.picture.view(host).filter(|_| !node.frozen), node.health) {
        (Some(view), Health::Ok) => fact("lab-fact-keys", &w.format_number(view.keys), false),
        (None, Health::Ok) => fact("lab-fact-health", &t!(w, "matrix-ok"), false),
        (_, Health::Pfail) => fact("lab-fact-health", &t!(w, "lab-pfail"), true),
        (_, Health::Fail) => fact("lab-fact-health", &t!(w, "lab-fail"), true),
    };
    if let Some(repl) = node.repl {
        return [partner, state, fact("lab-fact-offset", &w.format_number(repl.offset), false)];
    }
    let mut ranges = run.scene.ruler.iter().filter(|segment| segment.owner == Some(host));
    let slots = ranges.next().map(|first| match ranges.next() {
        None => format!("{}–{}", first.from, first.to),
        Some(_) => t!(w, "slots-count", n = run.slot_count(host)),
    });
    [fact("lab-fact-slots", &or_none(slots), false), state, partner]
}
