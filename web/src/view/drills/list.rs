//! The list of drills, grouped by level.

use std::collections::BTreeSet;

use slotscope_tutorial::{
    course,
    drill::{Messages, Verdict},
};
use yew::prelude::*;

use super::parts::{error_notice, heading, labelled, prose, short_number};
use crate::{
    model::Links,
    worker::drill::{
        PASTED_OUTAGE_ID,
        report::DrillSummary,
        screen::{DrillList, ListedDrill},
    },
};

pub(super) fn list(list: &DrillList, links: &Links, messages: Messages) -> Html {
    let levels: BTreeSet<u8> = list.drills.iter().map(|drill| drill.summary.level).collect();
    html! {
        <>
            { for list.error.as_ref().map(error_notice) }
            <div class="drill-list-head">
                { heading(&messages.text("page-shelf"), None) }
                <p class="aside">{ messages.text("page-shelf-how") }</p>
                if let Some(run) = &list.unfinished {
                    <a class="main" data-testid="drill-go-on" href={links.fragment(&run.fragment)}>
                        { messages.count("page-go-on", short_number(&run.number)) }
                    </a>
                }
            </div>
            <div class="link-cards">
                if let Some(drill) = &list.monthly {
                    <a class="link-card" data-testid="drill-month" href={links.fragment(&drill.fragment)}>
                        <b>{ messages.format("page-month", &[("month", &drill.month)]) }</b>
                        { prose(&labelled(&drill.from, &drill.alert, messages)) }
                        <br />
                        { messages.text("page-month-same") }
                    </a>
                }
                <a class="link-card" data-testid="drill-own" href={links.fragment(&format!("#/drills/{PASTED_OUTAGE_ID}"))}>
                    <b>{ messages.text("page-own") }</b>
                    { messages.text("page-own-short") }
                </a>
            </div>
            for level in levels {
                <section class="level">
                    <h2>{ messages.text(&format!("page-level-{level}")) }</h2>
                    for drill in list.drills.iter().filter(|drill| drill.summary.level == level) {
                        { card(drill, links, messages) }
                    }
                </section>
            }
        </>
    }
}

fn card(
    ListedDrill { summary, best, fragment }: &ListedDrill,
    links: &Links,
    messages: Messages,
) -> Html {
    html! {
        <a
            class="page"
            href={links.fragment(fragment)}
            data-testid="drill-cell"
            data-drill={summary.number.clone()}
            data-verdict={best.map_or("", Verdict::id)}
        >
            <span class="from"><i>{ short_number(&summary.number) }</i>{ format!(" {}", summary.from) }</span>
            <b>{ prose(&summary.alert) }</b>
            <span class="needs">{ requirements(summary, messages) }</span>
            if let Some(verdict) = best {
                <span class="played"><strong>{ verdict.label(messages) }</strong>{ format!(" · {}", summary.title) }</span>
            }
        </a>
    }
}

/// How long a drill takes, and the lessons that it builds on.
fn requirements(summary: &DrillSummary, messages: Messages) -> String {
    let minutes = messages.count("page-minutes", summary.minutes);
    let lessons = course::shown_numbers(&summary.lessons);
    let id = match lessons.len() {
        0 => return minutes,
        1 => "page-after-one",
        _ => "page-after",
    };
    let lessons = messages.join_names(lessons);
    format!("{minutes} · {}", messages.format(id, &[("lessons", &lessons)]))
}
