//! Two branches side by side on one clock, with a description of their first difference.

use slotscope_core::{
    sim::{Action, Invariant, Record, What},
    time::Instant,
};
use slotscope_tutorial::GuardDemo;
use yew::prelude::*;

use super::{
    ViewContext,
    lab_actions::invariant_status,
    stage, status,
    timeline::{self, BranchDifferences},
    versions,
};
use crate::{
    i18n::{Script, applications, format_seconds, reason},
    model::{Judgement, Msg, Run},
    source::{
        branches::{divergence_time, first_difference},
        history::{History, Mark},
    },
    t,
};

/// Renders the current branch and `beside`, in the order of their buttons.
pub(super) fn compare(
    cx: ViewContext<'_>,
    beside: &Run,
    canvas: &NodeRef,
    other: &NodeRef,
) -> Html {
    let right = ViewContext { run: beside, ..cx };
    let differences = BranchDifferences::from_branches(
        [cx.run, beside].into_iter().map(|run| (&run.branches.current, &run.sim)),
    );
    let rule = cx
        .run
        .situation
        .as_ref()
        .and_then(|one| one.guard_demo.as_ref())
        .filter(|_| differences.has_disabled_rule);
    let promise = rule.and_then(|rule| {
        Invariant::ALL.into_iter().find(|one| Some(one.id()) == rule.invariant.as_deref())
    });
    let half = |side: ViewContext<'_>, class: &'static str, canvas: &NodeRef| {
        let name =
            timeline::branch_label(side, &side.run.sim, &side.run.branches.current, differences);
        let judgement = side.run.judge(promise.as_slice());
        html! {
            <section class={classes!("half", class)} aria-label={name.clone()}>
                <h2>{ name }</h2>
                <p class="side-status">
                    { status::describe_cluster(side) }{ " " }{ client_summary(side, &judgement) }<br />{ for describe_mark(side, judgement.last_election) }
                </p>
                { for judgement.invariants.iter().map(|(one, state)| invariant_status(side, *one, *state)) }
                { stage::stage(side, canvas) }
            </section>
        }
    };
    html! {
        <main class="comparing" data-testid="comparing">
            if let Some(rule) = rule {
                { rule_header(cx, right, rule) }
            } else {
                <p class="say" data-testid="difference">{ describe_difference(cx, right, differences) }</p>
            }
            if beside.branches.current.id < cx.run.branches.current.id {
                { half(right, "here", other) }
                { half(cx, "there", canvas) }
            } else {
                { half(cx, "here", canvas) }
                { half(right, "there", other) }
            }
            <div class="playback">
                { timeline::playback_controls(cx) }
                { timeline::timeline(cx) }
                <button class="main quiet" data-testid="compare-end" onclick={cx.on(Msg::CompareBranch(None))}>{ t!(cx.messages, "compare-end") }</button>
            </div>
        </main>
    }
}

/// Renders the header for a run with and without a rule: the story on the left and, once the runs
/// diverge, the outcome on the right.
fn rule_header(cx: ViewContext<'_>, right: ViewContext<'_>, rule: &GuardDemo) -> Html {
    let Some(situation) = &cx.run.situation else { return Html::default() };
    html! {
        <>
            <p class="say cause">{ format!("{} ", situation.story) }<b>{ situation.question.clone() }</b>{ " " }{ versions::tooltip_label(cx, &versions::facts_in_lines(cx, &situation.versions)) }</p>
            if let Some(differs) = describe_rule_effect(cx, right) {
                <p class="say outcome">
                    <span data-testid="difference">{ differs }</span>{ " " }
                    <b data-testid="purpose">{ cx.messages.format(&format!("purpose-{}", rule.guard), &[]) }</b>
                </p>
            }
        </>
    }
}

/// Describes how the two branches differ.
fn describe_difference(
    cx: ViewContext<'_>,
    right: ViewContext<'_>,
    differences: BranchDifferences,
) -> String {
    let w = cx.messages;
    if differences.has_mixed_sizes {
        return t!(w, "compare-two");
    }
    if !differences.has_disabled_rule {
        return describe_divergence(cx, right);
    }
    describe_rule_effect(cx, right).unwrap_or_else(|| t!(w, "compare-same"))
}

/// Describes the first decision that changes without the rule, if any.
fn describe_rule_effect(cx: ViewContext<'_>, right: ViewContext<'_>) -> Option<String> {
    let (w, now) = (cx.messages, cx.run.now());
    // Ignore the setup phase of a situation.
    let since = cx.run.situation.as_ref().map_or(Instant::ZERO, |one| one.at);
    let both = (cx.run.sim.history(), right.run.sim.history());
    let (a, b) = first_difference(both, since, now)?;
    let at = a.into_iter().chain(b).map(|record| record.at).min().unwrap_or_default();
    let describe = |side: ViewContext<'_>, record: Option<&Record>| {
        let what = match (record?, describe_reply(side, record?)) {
            (_, Some(answer)) => answer,
            (record, None) => reason::describe_record(w, &side.run.picture, record),
        };
        Some(match side.run.picture.disabled_guard {
            None => t!(w, "compare-rule", what = what),
            Some(_) => t!(w, "compare-no-rule", what = what),
        })
    };
    let sentences = describe(cx, a).into_iter().chain(describe(right, b));
    let separator = if w.lang().script() == Script::Han { "" } else { " " };
    let since = t!(w, "compare-since", seconds = at.to_string());
    Some(core::iter::once(since).chain(sentences).collect::<Vec<_>>().join(separator))
}

/// Describes a reply together with its command.
fn describe_reply(cx: ViewContext<'_>, record: &Record) -> Option<String> {
    let What::Answer(text) = &record.what else { return None };
    let mut past = cx.run.sim.history().until(record.at).iter().rev();
    let args = past.find_map(|one| match &one.what {
        What::Did(Action::Command(_, args)) if one.seq < record.seq => Some(args.join(" ")),
        _ => None,
    });
    let port = cx.run.picture.port(record.host?).to_string();
    Some(t!(cx.messages, "compare-answer", port = port, command = args?, text = text.as_str()))
}

/// Describes the event at a timeline mark.
fn describe_mark(cx: ViewContext<'_>, mark: Option<Mark>) -> Option<String> {
    Some(reason::describe_record(
        cx.messages,
        &cx.run.picture,
        cx.run.sim.history().record(mark?.seq)?,
    ))
}

/// Summarises the clients' errors, outage and lost writes so far.
pub(super) fn client_summary(cx: ViewContext<'_>, judgement: &Judgement) -> String {
    let duration = format_seconds(judgement.outage_ms);
    t!(
        cx.messages,
        "compare-counts",
        errors = judgement.errors,
        seconds = duration,
        lost = judgement.lost
    )
}

/// Describes the first action, or else the first event, that only one branch has.
fn describe_divergence(left: ViewContext<'_>, right: ViewContext<'_>) -> String {
    let (a, b) = (left.run.sim.history(), right.run.sim.history());
    let now = left.run.now();
    let since = divergence_time(&left.run.sim, &right.run.sim);
    let w = left.messages;
    // The same action at a different time does not count as a difference.
    let unique_action = |side: ViewContext<'_>, other: ViewContext<'_>| {
        let actions = |s: ViewContext<'_>| {
            let all = s.run.sim.world().operations().to_vec().into_iter();
            let upto = all.filter(move |one| one.at >= since && one.at <= now);
            upto.filter(|one| one.operation.is_mutating()).collect::<Vec<_>>()
        };
        let theirs = actions(other);
        let only = actions(side)
            .into_iter()
            .find(|one| theirs.iter().all(|b| b.operation != one.operation))?;
        Some((only.at, applications::describe_operation(w, &side.run.picture, &only.operation)))
    };
    let action = unique_action(left, right).into_iter().chain(unique_action(right, left)).min();
    if let Some((at, what)) = action {
        return t!(w, "compare-one", seconds = at.to_string(), what = what);
    }
    let Some((in_a, in_b)) = first_differing_marks(a, b, since, now) else {
        return t!(w, "compare-same");
    };
    let at = in_a.into_iter().chain(in_b).map(|mark| mark.at).min().unwrap_or(since);
    let seconds = at.to_string();
    match (describe_mark(left, in_a), describe_mark(right, in_b)) {
        (Some(a), Some(b)) => t!(w, "compare-both", seconds = seconds, a = a, b = b),
        (one, other) => {
            t!(w, "compare-one", seconds = seconds, what = one.or(other).unwrap_or_default())
        }
    }
}

fn first_differing_marks(
    a: &History,
    b: &History,
    since: Instant,
    now: Instant,
) -> Option<(Option<Mark>, Option<Mark>)> {
    let later = |history: &History| -> Vec<Mark> {
        let marks = history.marks().iter();
        marks.filter(|mark| mark.at >= since && mark.at <= now).copied().collect()
    };
    let (a, b) = (later(a), later(b));
    let same = |one: &Mark, other: &Mark| {
        (one.at, one.kind, one.host) == (other.at, other.kind, other.host)
    };
    let shared = a.iter().zip(&b).take_while(|(one, other)| same(one, other)).count();
    let (in_a, in_b) = (a.get(shared).copied(), b.get(shared).copied());
    // If the two marks have different times, only the earlier one is the difference.
    let first = in_a.into_iter().chain(in_b).map(|mark| mark.at).min()?;
    let then = |mark: Option<Mark>| mark.filter(|mark| mark.at == first);
    Some((then(in_a), then(in_b)))
}
