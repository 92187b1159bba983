//! One run under two server versions, side by side. Every action applies to both.

use slotscope_core::config::Version;
use slotscope_tutorial::Situation;
use yew::prelude::*;

use super::{
    ViewContext, compare, console, inspector, lab_actions, log, matrix, shell::tab_name, stage,
    status, timeline, versions,
};
use crate::{
    model::{Msg, Run, Tab, VersionMsg},
    t,
};

/// The tabs available for both sides. Why cards and writes belong to a single run.
const TABS: [Tab; 4] = [Tab::Node, Tab::Log, Tab::Matrix, Tab::Console];

/// Renders the version comparison.
pub(super) fn twins(s: ViewContext<'_>, twin: &Run, canvas: &NodeRef, other: &NodeRef) -> Html {
    let open = if TABS.contains(&s.page.tab) { s.page.tab } else { Tab::Node };
    let story = s.run.situation.as_ref().filter(|one| one.beside.is_some());
    html! {
        <>
            <main class="twins" data-testid="twins">
                <h1 class="unseen">{ t!(s.words, "lab") }</h1>
                <div class="twins-intro">
                    if let Some(one) = story {
                        <p data-testid="story">{ &one.story }</p>
                        <p data-testid="watch"><b>{ t!(s.words, "watch-for") }</b>{ &one.watch }</p>
                        <p class="ask">{ &one.question }</p>
                        if status::opens(s) { { status::begin(s) } }
                    } else {
                        <p class="ask">{ t!(s.words, "twins") }</p>
                    }
                    // Narrow screens stack the sides, so summarise both here.
                    if s.page.settings.narrow && !status::opens(s) {
                        { for [s, ViewContext { run: twin, ..s }].map(result) }
                    } else {
                        { versions::mine(s) }
                    }
                </div>
                { inspector::tabs(s, open, &|tab| TABS.contains(&tab)) }
                <div class="sides" id="reading" role="tabpanel">
                    { side(s, open, story, canvas, ("like", VersionMsg::Like)) }
                    { side(ViewContext { run: twin, ..s }, open, story, other, ("like-beside", VersionMsg::Beside)) }
                </div>
                <div class="action-area">
                    { lab_actions::powers(s) }
                    { console::entry(s) }
                    <button class="link" data-testid="compare-end" onclick={s.on(Msg::Compared(None))}>{ t!(s.words, "compare-end") }</button>
                </div>
                if s.page.settings.narrow { { timeline::futures(s) } }
                { timeline::transport(s) }
            </main>
            { timeline::timeline(s) }
        </>
    }
}

fn result(s: ViewContext<'_>) -> Html {
    html! {
        <p data-testid="side-result">
            <b>{ versions::name(s, s.run.like()) }</b>{ " " }{ compare::counts(s, &s.run.judge(&[])) }
        </p>
    }
}

fn side(
    s: ViewContext<'_>,
    open: Tab,
    story: Option<&Situation>,
    canvas: &NodeRef,
    (id, chosen): (&'static str, fn(Version) -> VersionMsg),
) -> Html {
    let like = s.run.like();
    // Hide the version facts until the story ends, because they would reveal the answer.
    let finished_story = story.filter(|one| s.run.now() >= one.ends);
    let facts = finished_story.map(|one| versions::among(s, &one.versions)).unwrap_or_default();
    let is_mine = s.page.settings.servers == Some(like);
    let panel = match open {
        Tab::Log => log::log(s),
        Tab::Matrix => matrix::matrix(s),
        Tab::Console => console::said(s),
        Tab::Node | Tab::Why | Tab::Writes => html! {
            <>
                { for facts.iter().map(|fact| html! { <p class="so" data-testid="side-fact">{ fact.on(like) }</p> }) }
                { status::news(s) }
            </>
        },
    };
    html! {
        <section class="half" data-testid="side" data-version={like.name()} aria-label={versions::name(s, like)}>
            <div class="side-head">
                { versions::choice(s, id, Some(like), &chosen) }
                if like == Version::Slotscope { <b>{ versions::name(s, like) }</b> }
                if is_mine { <span class="yours"><b>{ t!(s.words, "your-servers") }</b></span> }
            </div>
            <p class="side-status">{ status::of_cluster(s) }<br />{ compare::counts(s, &s.run.judge(&[])) }</p>
            if matches!(open, Tab::Node | Tab::Console) { { stage::stage(s, canvas) } }
            <div class={classes!("side-reading", tab_name(open))} tabindex="0">{ panel }</div>
        </section>
    }
}
