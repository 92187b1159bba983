//! The buttons that switch between the branches of a run, and their labels.

use slotscope_core::{sim::Plan, time::Instant};
use yew::prelude::*;

use crate::{
    i18n::{applications, format_seconds, reason},
    model::Msg,
    source::{
        branches::Origin,
        picture::{self, Picture},
        sim::{Sim, plan_version},
    },
    t,
    view::{ViewContext, versions},
};

/// Renders one button per branch of the run.
pub(in crate::view) fn branch_selector(cx: ViewContext<'_>) -> Html {
    let mut all = cx.run.branches.all(&cx.run.sim);
    let beside = cx.run.other().filter(|_| cx.run.twin().is_none());
    all.extend(beside.map(|beside| (beside.branches.current.clone(), &beside.sim)));
    all.sort_by_key(|(origin, _)| origin.id);
    if all.len() < 2 {
        return Html::default();
    }
    let here = cx.run.branches.current.id;
    let there = beside.map(|beside| beside.branches.current.id);
    let differences =
        BranchDifferences::from_branches(all.iter().map(|(origin, sim)| (origin, *sim)));
    let chips = all.iter().map(|(origin, sim)| {
        let text = branch_label(cx, sim, origin, differences);
        let is_here = origin.id == here || Some(origin.id) == there;
        let title = t!(
            cx.messages,
            "future-since",
            what = text.clone(),
            seconds = origin.forked_at.to_string()
        );
        html! {
            <button
                key={origin.id.to_string()}
                data-testid="branch"
                data-branch={origin.id.to_string()}
                aria-pressed={is_here.to_string()}
                {title}
                onclick={cx.on(Msg::SelectBranch(origin.id))}
            ><span>{ text }</span></button>
        }
    });
    let other = all.iter().rev().find(|(origin, _)| origin.id != here).map(|(origin, _)| origin.id);
    html! {
        <div class="branch-list" role="group" aria-label={t!(cx.messages, "futures")}>
            { for chips }
            if there.is_none() {
                <button class="quiet" data-testid="compare" onclick={cx.on(Msg::CompareBranch(other))}>{ t!(cx.messages, "compare") }</button>
            }
        </div>
    }
}

/// The ways in which a set of branches differ, which determine their labels.
#[derive(Clone, Copy)]
pub(in crate::view) struct BranchDifferences {
    /// The clusters have different sizes.
    pub has_mixed_sizes: bool,
    /// Some branch has a rule disabled.
    pub has_disabled_rule: bool,
    /// Some branch omits an action, so the first branch is the original run.
    pub has_omitted_action: bool,
    /// The branches simulate different server versions.
    pub has_mixed_versions: bool,
}

impl BranchDifferences {
    pub(in crate::view) fn from_branches<'s>(
        all: impl Iterator<Item = (&'s Origin, &'s Sim)>,
    ) -> Self {
        let all: Vec<(&Origin, &Sim)> = all.collect();
        let plans: Vec<&Plan> = all.iter().map(|(_, sim)| sim.world().plan()).collect();
        Self {
            has_mixed_sizes: plans.windows(2).any(|two| two[0].nodes.len() != two[1].nodes.len()),
            has_mixed_versions: plans
                .windows(2)
                .any(|two| plan_version(two[0]) != plan_version(two[1])),
            has_omitted_action: all.iter().any(|(origin, _)| origin.omitted.is_some()),
            has_disabled_rule: plans
                .into_iter()
                .any(|plan| picture::disabled_guard(plan).is_some()),
        }
    }
}

/// Returns a label that distinguishes a branch from the others.
pub(in crate::view) fn branch_label(
    cx: ViewContext<'_>,
    sim: &Sim,
    origin: &Origin,
    differences: BranchDifferences,
) -> String {
    let what = describe_branch(cx, sim, origin, differences);
    if !differences.has_mixed_versions {
        return what;
    }
    format!("{} · {what}", versions::display_name(cx, plan_version(sim.world().plan())))
}

/// Returns a branch's label without the version.
fn describe_branch(
    cx: ViewContext<'_>,
    sim: &Sim,
    origin: &Origin,
    differences: BranchDifferences,
) -> String {
    let BranchDifferences {
        has_mixed_sizes: sized,
        has_disabled_rule: ruled,
        has_omitted_action: changed,
        ..
    } = differences;
    if changed && origin.forked_at == Instant::ZERO {
        return t!(cx.messages, "future-first");
    }
    // Branches that the user forked later are still named after their action.
    if ruled && origin.forked_at == Instant::ZERO {
        return match picture::disabled_guard(sim.world().plan()) {
            Some(guard) => t!(
                cx.messages,
                "future-no-rule",
                rule = reason::describe_guard(cx.messages, &guard)
            ),
            None => t!(cx.messages, "future-rules"),
        };
    }
    // Host indices are specific to each branch.
    let picture = Picture { hosts: sim.world().hosts(), ..Picture::default() };
    let describe = |action| reason::describe_action(cx.messages, &picture, action);
    let without = origin.omitted.as_ref();
    let without = without.map(|action| t!(cx.messages, "future-without", what = describe(action)));
    let forked_at = origin.forked_at;
    let first = sim.first_change_since(forked_at, origin.shared);
    let action = without
        .or_else(|| first.map(|it| applications::describe_operation(cx.messages, &picture, it)));
    let masters = sim.world().plan().nodes.iter().filter(|node| !node.slots.is_empty()).count();
    let w = cx.messages;
    let size = (sized && masters > 0).then(|| t!(w, "future-size", n = masters));
    let action = action.or_else(|| {
        size.is_none().then(|| match forked_at.as_millis() {
            0 => t!(w, "future-untouched"),
            ms => t!(w, "future-plain", seconds = format_seconds(ms)),
        })
    });
    let lost: u64 = (0..sim.world().apps()).filter_map(|n| Some(sim.world().ledger(n)?.lost)).sum();
    let lost = (lost > 0).then(|| t!(w, "app-lost", n = lost));
    // The distinguishing part comes first, because long labels are truncated.
    action.into_iter().chain(lost).chain(size).collect::<Vec<_>>().join(" · ")
}
