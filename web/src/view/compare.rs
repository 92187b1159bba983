//! Two branches side by side on one clock, with a description of their first difference.

use slotscope_core::{
    sim::{Action, Invariant, Record, What},
    time::Instant,
};
use slotscope_tutorial::Rule;
use yew::prelude::*;

use super::{
    ViewContext,
    lab_actions::promised,
    stage, status,
    timeline::{self, Apart},
    versions,
};
use crate::{
    i18n::{Script, reason, seconds},
    model::{Judgement, Msg, Run},
    source::{
        branches::{first_otherwise, parting},
        history::{History, Mark},
    },
    t,
};

/// Renders the current branch and `beside`, in the order of their buttons.
pub(super) fn compare(s: ViewContext<'_>, beside: &Run, canvas: &NodeRef, other: &NodeRef) -> Html {
    let right = ViewContext { run: beside, ..s };
    let differences =
        Apart::of([s.run, beside].into_iter().map(|run| (&run.branches.here, &run.sim)));
    let rule =
        s.run.situation.as_ref().and_then(|one| one.rule.as_ref()).filter(|_| differences.ruled);
    let promise = rule.and_then(|rule| {
        Invariant::ALL.into_iter().find(|one| Some(one.id()) == rule.promise.as_deref())
    });
    let half = |side: ViewContext<'_>, class: &'static str, canvas: &NodeRef| {
        let name = timeline::name(side, &side.run.sim, &side.run.branches.here, differences);
        let judgement = side.run.judge(promise.as_slice());
        html! {
            <section class={classes!("half", class)} aria-label={name.clone()}>
                <h2>{ name }</h2>
                <p class="side-status">
                    { status::of_cluster(side) }{ " " }{ counts(side, &judgement) }<br />{ for told(side, judgement.took_over) }
                </p>
                { for judgement.promises.iter().map(|(one, state)| promised(side, *one, *state)) }
                { stage::stage(side, canvas) }
            </section>
        }
    };
    html! {
        <>
            <main class="comparing" data-testid="comparing">
                if let Some(rule) = rule {
                    { experiment(s, right, rule) }
                } else {
                    <p class="say" data-testid="difference">{ said(s, right, differences) }</p>
                }
                if beside.branches.here.id < s.run.branches.here.id {
                    { half(right, "here", other) }
                    { half(s, "there", canvas) }
                } else {
                    { half(s, "here", canvas) }
                    { half(right, "there", other) }
                }
                <div class="clock-row">
                    { timeline::transport(s) }
                    <button class="main quiet" data-testid="compare-end" onclick={s.on(Msg::Compared(None))}>{ t!(s.words, "compare-end") }</button>
                </div>
            </main>
            { timeline::timeline(s) }
        </>
    }
}

/// Renders the header for a run with and without a rule: the story on the left and, once the runs
/// diverge, the outcome on the right.
fn experiment(s: ViewContext<'_>, right: ViewContext<'_>, rule: &Rule) -> Html {
    let Some(situation) = &s.run.situation else { return Html::default() };
    html! {
        <>
            <p class="say cause">{ format!("{} ", situation.story) }<b>{ situation.question.clone() }</b>{ " " }{ versions::word(s, &versions::among(s, &situation.versions)) }</p>
            if let Some(differs) = without_rule(s, right) {
                <p class="say outcome">
                    <span data-testid="difference">{ differs }</span>{ " " }
                    <b data-testid="purpose">{ s.words.say(&format!("purpose-{}", rule.guard), &[]) }</b>
                </p>
            }
        </>
    }
}

/// Describes how the two branches differ.
fn said(s: ViewContext<'_>, right: ViewContext<'_>, differences: Apart) -> String {
    let w = s.words;
    if differences.sized {
        return t!(w, "compare-two");
    }
    if !differences.ruled {
        return difference(s, right);
    }
    without_rule(s, right).unwrap_or_else(|| t!(w, "compare-same"))
}

/// Describes the first decision that changes without the rule, if any.
fn without_rule(s: ViewContext<'_>, right: ViewContext<'_>) -> Option<String> {
    let (w, now) = (s.words, s.run.now());
    // Ignore the setup phase of a situation.
    let since = s.run.situation.as_ref().map_or(Instant::ZERO, |one| one.at);
    let both = (s.run.sim.history(), right.run.sim.history());
    let (a, b) = first_otherwise(both, since, now)?;
    let at = a.into_iter().chain(b).map(|record| record.at).min().unwrap_or_default();
    let describe = |side: ViewContext<'_>, record: Option<&Record>| {
        let what = match (record?, asked(side, record?)) {
            (_, Some(answer)) => answer,
            (record, None) => reason::record(w, &side.run.picture, record),
        };
        Some(match side.run.picture.without {
            None => t!(w, "compare-rule", what = what),
            Some(_) => t!(w, "compare-no-rule", what = what),
        })
    };
    let sentences = describe(s, a).into_iter().chain(describe(right, b));
    let separator = if w.lang().script() == Script::Han { "" } else { " " };
    let since = t!(w, "compare-since", seconds = at.to_string());
    Some(core::iter::once(since).chain(sentences).collect::<Vec<_>>().join(separator))
}

/// Describes a reply together with its command.
fn asked(s: ViewContext<'_>, record: &Record) -> Option<String> {
    let What::Answer(text) = &record.what else { return None };
    let mut past = s.run.sim.history().until(record.at).iter().rev();
    let args = past.find_map(|one| match &one.what {
        What::Did(Action::Command(_, args)) if one.seq < record.seq => Some(args.join(" ")),
        _ => None,
    });
    let port = s.run.picture.port(record.host?).to_string();
    Some(t!(s.words, "compare-answer", port = port, command = args?, text = text.as_str()))
}

/// Describes the event at a timeline mark.
fn told(s: ViewContext<'_>, mark: Option<Mark>) -> Option<String> {
    Some(reason::record(s.words, &s.run.picture, s.run.sim.history().item(mark?.seq)?))
}

/// Summarises the clients' errors, outage and lost writes so far.
pub(super) fn counts(s: ViewContext<'_>, judgement: &Judgement) -> String {
    let duration = seconds(judgement.outage_ms);
    t!(
        s.words,
        "compare-counts",
        errors = judgement.errors,
        seconds = duration,
        lost = judgement.lost
    )
}

/// Describes the first action, or else the first event, that only one branch has.
fn difference(left: ViewContext<'_>, right: ViewContext<'_>) -> String {
    let (a, b) = (left.run.sim.history(), right.run.sim.history());
    let now = left.run.now();
    let since = parting(&left.run.sim, &right.run.sim);
    let w = left.words;
    // The same action at a different time does not count as a difference.
    let unique_action = |side: ViewContext<'_>, other: ViewContext<'_>| {
        let actions = |s: ViewContext<'_>| {
            let all = s.run.sim.world().journal().to_vec().into_iter();
            let upto = all.filter(move |one| one.at >= since && one.at <= now);
            upto.filter(|one| one.action.is_deed()).collect::<Vec<_>>()
        };
        let theirs = actions(other);
        let only =
            actions(side).into_iter().find(|one| theirs.iter().all(|b| b.action != one.action))?;
        Some((only.at, reason::act(w, &side.run.picture, &only.action)))
    };
    let action = unique_action(left, right).into_iter().chain(unique_action(right, left)).min();
    if let Some((at, what)) = action {
        return t!(w, "compare-one", seconds = at.to_string(), what = what);
    }
    let Some((in_a, in_b)) = first_difference(a, b, since, now) else {
        return t!(w, "compare-same");
    };
    let at = in_a.into_iter().chain(in_b).map(|mark| mark.at).min().unwrap_or(since);
    let seconds = at.to_string();
    match (told(left, in_a), told(right, in_b)) {
        (Some(a), Some(b)) => t!(w, "compare-both", seconds = seconds, a = a, b = b),
        (one, other) => {
            t!(w, "compare-one", seconds = seconds, what = one.or(other).unwrap_or_default())
        }
    }
}

fn first_difference(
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
