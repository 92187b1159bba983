//! The Why card, which explains a decision by listing its guards in evaluation order.

use slotscope_tutorial::Situation;
use yew::prelude::*;

use slotscope_core::{
    explain::{
        Card, Fact, Guard, Number, Outcome, Reason, Relation, VoteRefusal, VoteVerdict, Why,
    },
    id::NodeId,
    node::Health,
    sim::{Change, Counterfactual, Forecaster, HostIdx, Record, TimedAction, What},
    time::Instant,
};

use super::{ViewContext, app::Event, status, versions, writes};
use crate::{
    i18n::{format_seconds, reason},
    model::{ClockMsg, Msg, WhyAnswer, WhyQuestion},
    scene::id_of,
    t,
};

/// How far before the point of no return a rescue attempt starts.
const RESCUE_LEAD_MS: u64 = 500;

/// Renders the open card.
pub(super) fn why(cx: ViewContext<'_>) -> Html {
    let situation = cx.run.situation.as_ref();
    // Show a situation's story only with the decision that it is about.
    let story = situation
        .filter(|one| one.about.is_some_and(|about| cx.run.question == Some(about.into())));
    html! {
        <>
            if let Some(one) = story {
                { for status::back_link(cx).map(|link| html! { <p class="back-link">{ link }</p> }) }
                <p class="aside" data-testid="watch">{ one.story.clone() }</p>
                <p class="ask">{ one.question.clone() }</p>
            }
            { answer(cx) }
            { for story.map(|one| situation_facts(cx, one)) }
        </>
    }
}

/// Renders the situation's version facts, except those already on the card.
fn situation_facts(cx: ViewContext<'_>, situation: &Situation) -> Html {
    let mut facts = versions::facts_in_lines(cx, &situation.versions);
    let card = match cx.run.question {
        Some(WhyQuestion::Record(seq)) => {
            cx.run.sim.history().decision(seq).map(|(_, it)| it.card().id)
        }
        _ => None,
    };
    facts.retain(|fact| fact.cards.iter().all(|id| Some(id.as_str()) != card));
    versions::fact_block(cx, &facts)
}

fn answer(cx: ViewContext<'_>) -> Html {
    let (page, w) = (cx.page, cx.messages);
    match cx.run.question {
        Some(WhyQuestion::Record(seq)) => match cx.run.sim.history().record(seq) {
            Some(record) => record_card(cx, record),
            None => html! { <p class="hint">{ t!(w, "why-gone") }</p> },
        },
        Some(WhyQuestion::Obsolete) => html! { <p class="hint">{ t!(w, "why-gone") }</p> },
        Some(WhyQuestion::Question(host, question)) => match page.run.answer(host, question) {
            Some(WhyAnswer::Past(record)) => record_card(cx, record),
            Some(WhyAnswer::Now(host, answer)) => card(cx, Some(host), &answer, None),
            None => html! { <p class="hint">{ t!(w, "why-no-answer") }</p> },
        },
        Some(WhyQuestion::LostWrite(app, write)) => writes::lost_write_card(cx, app, write),
        None => Html::default(),
    }
}

/// Renders what can be asked: questions about the selected server, and the recent events.
pub(super) fn choices(cx: ViewContext<'_>) -> Html {
    html! {
        <>
            { for cx.run.selected.map(|host| questions(cx, host)) }
            <p class="hint">{ t!(cx.messages, "why-none") }</p>
            { recent_events(cx) }
        </>
    }
}

fn record_card(cx: ViewContext<'_>, record: &Record) -> Html {
    // A log line belongs to the decision that printed it, if one did.
    if let Some((record, decided)) = cx.run.sim.history().decision(record.seq) {
        return card(cx, record.host, decided, Some(record));
    }
    event_card(cx, record)
}

/// Renders the description and time of a record that is not a decision.
fn event_card(cx: ViewContext<'_>, record: &Record) -> Html {
    html! {
        <article class="why-card plain" data-testid="happened">
            <header>
                <h3>{ reason::describe_record(cx.messages, &cx.run.picture, record) }</h3>
                if let What::Violation(_, text) = &record.what { <p><code>{ with_ports(cx, text) }</code></p> }
                <p class="why-id">{ format!("#e{}  t={}", record.seq, record.at) }</p>
            </header>
            { cause_row(cx, record) }
        </article>
    }
}

/// Replaces the host indices in a simulator message with ports.
fn with_ports(cx: ViewContext<'_>, text: &str) -> String {
    // Go in reverse, because "node 1" is a prefix of "node 12".
    cx.run.picture.all_hosts().rev().fold(text.to_owned(), |text, host| {
        text.replace(&format!("node {}", host.0), &cx.run.picture.port(host).to_string())
    })
}

fn card(
    cx: ViewContext<'_>,
    who: Option<HostIdx>,
    decided: &Reason,
    record: Option<&Record>,
) -> Html {
    let w = cx.messages;
    let card = decided.card();
    let printed = record.and_then(|record| cx.run.sim.history().log_line(record));
    let failed = card.guards.iter().position(|g| g.outcome == Outcome::Failed);
    let place = match failed {
        Some(n) if card.guards.len() > 1 => {
            Some(t!(w, "guard-place", n = n + 1, of = card.guards.len()))
        }
        Some(_) | None => None,
    };
    let port = who.map(|h| cx.run.picture.port(h).to_string()).unwrap_or_default();
    let reached = card.guards.iter().position(|guard| guard.outcome == Outcome::NotReached);
    let (evaluated, rest) = card.guards.split_at(reached.unwrap_or(card.guards.len()));
    html! {
        <article
            class="why-card"
            data-testid="why-card"
            data-reason={card.id}
            data-node={port}
            data-taken={failed.is_none().to_string()}
        >
            <header><h3>{ reason::describe_decision(w, &cx.run.picture, who, &card) }</h3></header>
            { counterfactual_row(cx, &card) }
            { forecast_summary(cx) }
            if !evaluated.is_empty() {
                <ol class="guards">{ for evaluated.iter().map(|g| guard(cx, g)) }</ol>
                if evaluated.iter().any(|g| g.outcome == Outcome::Failed) {
                    <p class="hint signs-of">{ t!(w, "guard-signs") }</p>
                }
            }
            { for note(cx, &card, record) }
            { versions::fact_block(cx, &versions::facts_for_card(cx, card.id)) }
            <details>
                <summary>{ t!(w, "why-more") }</summary>
                <div>
                    if !rest.is_empty() { <ol class="guards">{ for rest.iter().map(|g| guard(cx, g)) }</ol> }
                    <p class="why-id">
                        { match record {
                            Some(r) => format!("#e{}  t={}", r.seq, r.at),
                            None => format!("t={}", cx.run.picture.now),
                        } }
                    </p>
                    <p class="why-decision">
                        <span class="term">{ t!(w, "why-decision") }</span>
                        <b>{ w.format(&reason::message_id("decision", card.decision), &[]) }</b>
                        if let Some(place) = place { <span class="place">{ place }</span> }
                    </p>
                    if !card.facts.is_empty() { { facts(cx, &card) } }
                    if let Some(record) = record { { cause_row(cx, record) } }
                    if let Some(line) = printed.or(card.log.as_ref()) {
                        <p class="why-row"><span class="term">{ t!(w, "why-log") }</span><code>{ line }</code></p>
                    }
                    <p class="why-row">
                        <span class="term">{ t!(w, "why-spec") }</span>
                        <span class="spec">{ format!("§ {}", card.spec) }</span>
                        <code class="reason-id">{ card.id }</code>
                    </p>
                </div>
            </details>
        </article>
    }
}

fn guard(cx: ViewContext<'_>, g: &Guard) -> Html {
    let w = cx.messages;
    let (state, sign) = match g.outcome {
        Outcome::Passed => ("held", "✓"),
        Outcome::Failed => ("failed", "✗"),
        Outcome::NotReached => ("not-reached", "·"),
    };
    // A flag needs only the tick or cross; numbers are shown as a comparison.
    let flag = matches!((g.left, g.relation, g.right), (Number::Flag(_), Relation::Equal, _));
    // Also omit missing values and waits that have elapsed.
    let unknown =
        matches!((g.left, g.right), (Number::None, Number::None) | (Number::Ms(0), Number::Ms(0)));
    let numbers = match g.outcome {
        Outcome::NotReached => t!(w, "guard-not-reached"),
        Outcome::Passed | Outcome::Failed if flag || unknown => String::new(),
        Outcome::Failed if let (Number::Ms(left), Number::Ms(0)) = (g.left, g.right) => {
            t!(w, "guard-left", seconds = format_seconds(left))
        }
        Outcome::Passed | Outcome::Failed => {
            let number = |n| reason::format_card_value(w, &cx.run.picture, n);
            // Negate the relation of a failed guard, so that the printed comparison is true.
            let relation = if g.outcome == Outcome::Failed {
                negate(g.relation).sign()
            } else {
                g.relation.sign()
            };
            format!("{} {relation} {}", number(g.left), number(g.right))
        }
    };
    html! {
        <li class={state} data-testid="guard" data-state={state} data-guard={g.id}>
            <span class="sign" aria-label={state}>{ sign }</span>
            <span class="guard-text">{ w.format(&reason::message_id("guard", g.id), &[]) }</span>
            <span class="numbers">{ numbers }</span>
        </li>
    }
}

const fn negate(relation: Relation) -> Relation {
    match relation {
        Relation::Equal => Relation::NotEqual,
        Relation::NotEqual => Relation::Equal,
        Relation::AtLeast => Relation::Below,
        Relation::Below => Relation::AtLeast,
        Relation::AtMost => Relation::Above,
        Relation::Above => Relation::AtMost,
    }
}

fn facts(cx: ViewContext<'_>, card: &Card) -> Html {
    let row = |fact: &Fact| {
        html! {
            <>
                <dt>{ cx.messages.format(&reason::message_id("fact", fact.id), &[]) }</dt>
                <dd>{ reason::format_card_value(cx.messages, &cx.run.picture, fact.value) }</dd>
            </>
        }
    };
    html! { <dl class="facts">{ for card.facts.iter().map(row) }</dl> }
}

/// Renders a link to the message that caused `record`.
fn cause_row(cx: ViewContext<'_>, record: &Record) -> Html {
    let w = cx.messages;
    let Some(hop) = record.cause.and_then(|seq| cx.run.sim.history().arrival(seq)) else {
        return Html::default();
    };
    let name = super::kind_name(hop.kind);
    let text = t!(w, "brought-by", kind = name, port = cx.run.picture.port(hop.from).to_string());
    let sent_at = hop.sent_at;
    html! {
        <p class="why-row">
            <span class="term">{ t!(w, "why-cause") }</span>
            <button
                class="link"
                data-testid="cause"
                onclick={cx.link.callback(move |_| {
                    Event::Page(Msg::Clock(ClockMsg::To(sent_at)))
                })}
            >{ format!("{} {text}", super::kind_symbol(hop.kind)) }</button>
            <small>{ format!("t={sent_at}") }</small>
        </p>
    }
}

/// Renders the card's explanatory note, if it has one.
fn note(cx: ViewContext<'_>, card: &Card, record: Option<&Record>) -> Option<Html> {
    let key = reason::message_id("note", card.id);
    let name = |id: Option<_>| id.map(|id| cx.run.picture.name(id)).unwrap_or_default();
    let other = match record.map(|record| &record.what) {
        Some(What::Decided(Reason::Vote(vote)))
            if vote.refused == Some(VoteRefusal::AlreadyVoted) =>
        {
            Some(voted_for(cx, record?, vote)?)
        }
        _ => card.other,
    };
    let args = [("subject", name(card.subject).into()), ("other", name(other).into())];
    cx.messages
        .contains(&key)
        .then(|| html! { <p class="why-row">{ cx.messages.format(&key, &args) }</p> })
}

/// Returns the candidate that the refusing node had already voted for.
fn voted_for(cx: ViewContext<'_>, refusal: &Record, refused: &VoteVerdict) -> Option<NodeId> {
    let mut past = cx.run.sim.history().until(refusal.at).iter().rev();
    past.find_map(|record| match &record.what {
        What::Decided(Reason::Vote(vote))
            if record.host == refusal.host
                && vote.refused.is_none()
                && vote.request_epoch == refused.last_vote_epoch =>
        {
            Some(vote.candidate)
        }
        _ => None,
    })
}

/// Renders the smallest change that would alter the decision: a link to a counterfactual run if one
/// was found, or else a general description.
fn counterfactual_row(cx: ViewContext<'_>, card: &Card) -> Html {
    let (w, turning) = (cx.messages, &cx.run.counterfactual);
    if let Some(counterfactual) = turning.found().filter(|_| turning.is_about(card)) {
        return html! {
            <p class="change">
                { describe_counterfactual(cx, counterfactual) }{ " " }
                <button class="link" data-testid="turn" onclick={cx.on(Msg::OpenCounterfactual)}>{ t!(w, "turn-see") }</button>
            </p>
        };
    }
    let key = reason::message_id("change", card.id);
    let name = |id: Option<_>| id.map(|id| cx.run.picture.name(id)).unwrap_or_default();
    let args = [("subject", name(card.subject).into()), ("other", name(card.other).into())];
    match (turning.is_running(), w.contains(&key)) {
        (true, _) => {
            html! { <p class="change" data-testid="turn-looks">{ t!(w, "turn-looks") }</p> }
        }
        (false, true) => {
            html! { <p class="change">{ t!(w, "why-change") }{ " " }{ w.format(&key, &args) }</p> }
        }
        (false, false) => Html::default(),
    }
}

/// Reports the time from which every sampled future has the same bad outcome.
pub(super) fn forecast_summary(cx: ViewContext<'_>) -> Html {
    let (w, forecast) = (cx.messages, &cx.run.forecast);
    let Some(alone) = &forecast.unrepaired else { return Html::default() };
    if forecast.is_running() {
        return html! { <p class="change" data-testid="doom-looks">{ t!(w, "doom-looks") }</p> };
    }
    let Some(since) = alone.inevitable() else { return Html::default() };
    let sum = |sure: bool| {
        let these = alone.odds().iter().filter(|odds| (odds.at >= since) == sure);
        these.fold((0, 0), |(bad, of), odds| (bad + odds.bad, of + odds.of))
    };
    let ((all, _), (bad, of)) = (sum(true), sum(false));
    let late = forecast.repaired.as_ref().and_then(Forecaster::inevitable);
    html! {
        <>
            <p class="change" data-testid="doom" data-since-us={since.as_micros().to_string()}>
                <i class="swatch" />
                { match describe_action_at(cx, since) {
                    Some(action) => t!(w, "doom-action", at = since.to_string(), n = all, action = action),
                    None => t!(w, "doom-since", at = since.to_string(), n = all),
                } }
                if bad > 0 { { " " }{ t!(w, "doom-before", bad = bad, n = of) } }
            </p>
            if let Some(at) = late {
                <p class="change"><i class="swatch helped" />{ t!(w, "doom-helped", at = at.to_string()) }{ " " }
                    if cx.run.now() < at {
                        <b>{ t!(w, "doom-now") }{ " " }{ t!(w, "rescue-hint") }</b>
                    } else {
                        <button class="link" data-testid="doom-try" onclick={cx.on(Msg::Clock(ClockMsg::To(at.minus_ms(RESCUE_LEAD_MS))))}>{ t!(w, "doom-try") }</button>
                    }
                </p>
            }
        </>
    }
}

/// Describes the action taken at `at`, if any.
fn describe_action_at(cx: ViewContext<'_>, at: Instant) -> Option<String> {
    let past = cx.run.sim.history().until(at).iter().rev();
    let mut near = past.take_while(|record| at.ms_since(record.at) <= 1);
    near.find_map(|record| match &record.what {
        What::Did(action) => Some(reason::describe_action(cx.messages, &cx.run.picture, action)),
        _ => None,
    })
}

fn describe_counterfactual(cx: ViewContext<'_>, counterfactual: &Counterfactual) -> String {
    let w = cx.messages;
    let describe = |entry: &TimedAction| reason::describe_action(w, &cx.run.picture, &entry.action);
    match &counterfactual.change {
        Change::Wait => t!(w, "turn-wait", at = counterfactual.at.to_string()),
        Change::Without(entry) => t!(w, "turn-without", what = describe(entry)),
        Change::Later(entry, ms) => {
            t!(w, "turn-later", what = describe(entry), seconds = format_seconds(*ms))
        }
        Change::Also(entry) => {
            t!(w, "turn-also", what = describe(entry), at = entry.at.to_string())
        }
    }
}

/// Lists recent events as starting points.
fn recent_events(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let marks = cx.run.sim.history().key_events();
    let upto = marks.partition_point(|m| m.at <= cx.run.picture.now);
    let rows = marks[..upto].iter().rev().take(8).filter_map(|mark| {
        let record = cx.run.sim.history().record(mark.seq)?;
        let (seq, at) = (mark.seq, mark.at);
        Some(html! {
            <li>
                <button class="link" onclick={cx.on(Msg::Clock(ClockMsg::ToRecord(seq, at)))}>
                    <small>{ format!("{at}") }</small>
                    { " " }
                    { reason::describe_record(w, &cx.run.picture, record) }
                </button>
            </li>
        })
    });
    let rows: Vec<Html> = rows.collect();
    if rows.is_empty() {
        return Html::default();
    }
    html! { <><h4>{ t!(w, "why-recent") }</h4><ul class="recent">{ for rows }</ul></> }
}

/// Questions about what did not happen, for the selected node.
fn questions(cx: ViewContext<'_>, host: HostIdx) -> Html {
    let w = cx.messages;
    let port = cx.run.picture.port(host).to_string();
    let button = |id: &'static str, at: HostIdx, why: Why, text: String| {
        html! {
            <button data-testid="why-not" data-question={id} onclick={cx.on(Msg::AskWhy(at, why))}>
                { text }
            </button>
        }
    };
    let replica = cx.run.scene.node(host).is_some_and(|n| n.master.is_some());
    let own = cx.run.picture.view(host).is_some();
    // Offer to ask each running master why it has not marked this node as failed.
    let id = id_of(&cx.run.picture, host);
    let observers = cx.run.picture.all_hosts().filter(|o| {
        *o != host && cx.run.scene.node(*o).is_some_and(|n| n.role == crate::scene::Role::Voter)
    });
    let about = observers.filter_map(|observer| {
        let id = id?;
        let peer = cx.run.picture.view(observer)?.peer(id)?;
        let by = cx.run.picture.port(observer).to_string();
        let text = match peer.health {
            Health::Ok => t!(w, "ask-not-pfail", by = by, port = port.clone()),
            Health::Pfail => t!(w, "ask-not-fail", by = by, port = port.clone()),
            Health::Fail => return None,
        };
        Some(button("failed", observer, Why::NotFailed(id), text))
    });
    html! {
        <div class="questions">
            if own && replica {
                { button("elected", host, Why::NotElected, t!(w, "ask-not-elected", port = port.clone())) }
            }
            if own { { button("serving", host, Why::Serving, t!(w, "ask-serving", port = port.clone())) } }
            { for about }
        </div>
    }
}
