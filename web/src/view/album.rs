//! A lesson's album of collectible checks: one entry for each reason to refuse a vote. Entries
//! accumulate over all runs of the lesson and are never removed.

use slotscope_core::{
    explain::Reason,
    sim::{Action, Record, What},
};
use slotscope_tutorial::{Check, Stop, plain_text, refusal_id};
use yew::prelude::*;

use super::{ViewContext, lesson::explain_last_error, prose::spans};
use crate::{
    model::{LessonMsg, Msg},
    t,
};

/// The maximum number of refusal reasons listed below the lesson text.
const MAX_REFUSALS: usize = 3;

/// The refusal ID for a node that is not allowed to vote.
const NOT_VOTER: &str = "not_voter";

/// Renders the entries collected so far. A screen with album checks also shows the next missing
/// entry, and the last screen lists all entries.
pub(super) fn album(cx: ViewContext<'_>, stop: &Stop) -> Option<Html> {
    let player = cx.page.lesson.player.as_ref()?;
    let entries: Vec<&Check> = player.lesson().album().collect();
    let is_found = |check: &Check| player.ticks().contains(&check.id);
    let found = entries.iter().filter(|check| is_found(check)).count();
    let screen = player.screen(stop);
    let is_collecting = screen.checks.iter().any(|check| check.album);
    if entries.is_empty() || (found == 0 && !is_collecting) {
        return None;
    }
    let frames = (1..).zip(&entries).map(|(n, check)| {
        let found = is_found(check);
        html! { <i class={found.then_some("found")} title={found.then(|| plain_text(&check.text))}>{ n.to_string() }</i> }
    });
    let missing = (1..).zip(&entries).find(|(_, check)| is_collecting && !is_found(check));
    let all = (!screen.next_links.is_empty()).then(|| {
        let lines = entries.iter().map(|check| {
            html! { <li class={is_found(check).then_some("found")}>{ spans(cx, stop, &check.text) }</li> }
        });
        html! { <ol class="reasons">{ for lines }</ol> }
    });
    Some(html! {
        <div class="album" data-testid="album" data-found={found.to_string()} data-of={entries.len().to_string()}>
            { for refusal_rows(cx, stop, is_collecting || found > 2) }
            { for (is_collecting && !stop.ticked_buttons.is_empty()).then(|| outcome(cx, stop)).flatten() }
            if let Some(all) = all { { all } } else {
                <p class="frames" aria-hidden="true">{ for frames }</p>
                <p class="label">{ t!(cx.messages, "album-label", n = found, of = entries.len()) }</p>
            }
            { for missing.map(|(n, check)| missing_entry(cx, stop, n, check)) }
        </div>
    })
}

/// Describes the result of the last action: a replica took over, its votes never arrived, or it did
/// not request any.
fn outcome(cx: ViewContext<'_>, stop: &Stop) -> Option<Html> {
    let past = cx.run.sim.history().until(cx.run.picture.now);
    let since = &past[past.partition_point(|record| record.at <= stop.from)..];
    let sent_failover = since.iter().any(|record| {
        matches!(&record.what, What::Did(Action::Command(_, args)) if args.iter().any(|word| word == "FAILOVER"))
    });
    let decided = |record: &Record| match &record.what {
        What::Decided(Reason::Elected { .. }) => record.host,
        _ => None,
    };
    let requested_votes =
        since.iter().any(|record| matches!(record.what, What::Decided(Reason::VotesAsked { .. })));
    let mut votes = since.iter().filter_map(|record| match &record.what {
        What::Decided(Reason::Vote(vote)) => Some(vote.refused.as_ref().map(refusal_id)),
        _ => None,
    });
    // Every eligible voter that was asked granted its vote.
    let all_granted = votes.clone().any(|refusal| refusal.is_none())
        && votes.all(|refusal| refusal.is_none_or(|refusal| refusal == NOT_VOTER));
    let text = match since.iter().find_map(decided) {
        Some(winner) => {
            t!(cx.messages, "took-over", port = cx.run.picture.port(winner).to_string())
        }
        // While the simulation is running, the votes may still be in flight.
        None if sent_failover && all_granted && cx.page.lesson.transition.is_none() => {
            t!(cx.messages, "votes-unheard")
        }
        // A failed command is explained by the lesson view.
        None if sent_failover && !requested_votes && explain_last_error(cx, stop).is_none() => {
            t!(cx.messages, "asks-nobody")
        }
        None => return None,
    };
    Some(html! { <p class="voter">{ text }</p> })
}

/// Renders the next missing entry with its hints.
fn missing_entry(cx: ViewContext<'_>, stop: &Stop, n: u32, check: &Check) -> Html {
    let shown = 1 + cx.page.lesson.hints_of(&check.id);
    html! {
        <div class="task" data-testid="check" data-check={check.id.clone()} data-met="false">
            <p><b>{ n }{ " " }</b>{ spans(cx, stop, &check.text) }</p>
            { for check.hints.iter().take(shown).map(|hint| html! { <p class="hint">{ spans(cx, stop, hint) }</p> }) }
            if shown < check.hints.len() {
                <button class="again" data-testid="hint" onclick={cx.on(Msg::Lesson(LessonMsg::Hint(check.id.clone())))}>
                    { t!(cx.messages, "hint") }
                </button>
            }
        </div>
    }
}

/// Lists the refusals since the last action, grouped by reason and numbered as in the album.
fn refusal_rows(cx: ViewContext<'_>, stop: &Stop, skip_non_voters: bool) -> Vec<Html> {
    let page = cx.page;
    let Some(player) = &page.lesson.player else { return Vec::new() };
    let entries: Vec<&Check> = player.lesson().album().collect();
    let mut refusals: Vec<(usize, Vec<u16>)> = Vec::new();
    for record in cx.run.sim.history().until(cx.run.picture.now) {
        let What::Decided(Reason::Vote(vote)) = &record.what else { continue };
        let Some(refusal) = vote.refused.as_ref().filter(|_| record.at > stop.from) else {
            continue;
        };
        let Some(n) = entries.iter().position(|check| check.id == refusal_id(refusal)) else {
            continue;
        };
        // Mention only once that replicas do not vote.
        if skip_non_voters && entries[n].id == NOT_VOTER {
            continue;
        }
        let voter = record.host.map_or(0, |host| cx.run.picture.port(host));
        match refusals.iter_mut().find(|(known, _)| *known == n) {
            Some((_, voters)) if voters.contains(&voter) => {}
            Some((_, voters)) => voters.push(voter),
            None => refusals.push((n, vec![voter])),
        }
    }
    let line = |(n, voters): &(usize, Vec<u16>)| {
        let voters: Vec<String> = voters.iter().map(u16::to_string).collect();
        html! {
            <p class="voter">
                <i>{ n + 1 }</i><span><b>{ voters.join(" ") }{ " " }</b>{ spans(cx, stop, &entries[*n].text) }</span>
            </p>
        }
    };
    refusals.iter().take(MAX_REFUSALS).map(line).collect()
}
