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
pub(super) fn version_comparison(
    cx: ViewContext<'_>,
    twin: &Run,
    canvas: &NodeRef,
    other: &NodeRef,
) -> Html {
    let open = if TABS.contains(&cx.page.tab) { cx.page.tab } else { Tab::Node };
    let story = cx.run.situation.as_ref().filter(|one| one.compared_version.is_some());
    html! {
        <>
            <main class="twins" data-testid="twins">
                <h1 class="unseen">{ t!(cx.messages, "lab") }</h1>
                <div class="twins-intro">
                    if let Some(one) = story {
                        <p data-testid="story">{ &one.story }</p>
                        <p data-testid="watch"><b>{ t!(cx.messages, "watch-for") }</b>{ &one.watch }</p>
                        <p class="ask">{ &one.question }</p>
                        if status::is_at_situation_start(cx) { { status::start_button(cx) } }
                    } else {
                        <p class="ask">{ t!(cx.messages, "twins") }</p>
                    }
                    // Narrow screens stack the sides, so summarise both here.
                    if cx.page.settings.narrow && !status::is_at_situation_start(cx) {
                        { for [cx, ViewContext { run: twin, ..cx }].map(side_summary) }
                    } else {
                        { versions::user_version_selector(cx) }
                    }
                </div>
                { inspector::tabs(cx, open, &|tab| TABS.contains(&tab)) }
                <div class="sides" id="reading" role="tabpanel">
                    { side(cx, open, story, canvas, ("like", VersionMsg::Simulate)) }
                    { side(ViewContext { run: twin, ..cx }, open, story, other, ("like-beside", VersionMsg::CompareWith)) }
                </div>
                <div class="action-area">
                    { lab_actions::action_panel(cx) }
                    { console::input_line(cx) }
                    <button class="link" data-testid="compare-end" onclick={cx.on(Msg::CompareBranch(None))}>{ t!(cx.messages, "compare-end") }</button>
                </div>
                if cx.page.settings.narrow { { timeline::branch_selector(cx) } }
                { timeline::playback_controls(cx) }
            </main>
            { timeline::timeline(cx) }
        </>
    }
}

fn side_summary(cx: ViewContext<'_>) -> Html {
    html! {
        <p data-testid="side-result">
            <b>{ versions::display_name(cx, cx.run.version()) }</b>{ " " }{ compare::client_summary(cx, &cx.run.judge(&[])) }
        </p>
    }
}

fn side(
    cx: ViewContext<'_>,
    open: Tab,
    story: Option<&Situation>,
    canvas: &NodeRef,
    (id, chosen): (&'static str, fn(Version) -> VersionMsg),
) -> Html {
    let like = cx.run.version();
    // Hide the version facts until the story ends, because they would reveal the answer.
    let finished_story = story.filter(|one| cx.run.now() >= one.ends_at);
    let facts =
        finished_story.map(|one| versions::facts_in_lines(cx, &one.versions)).unwrap_or_default();
    let is_mine = cx.page.settings.reader_version == Some(like);
    let panel = match open {
        Tab::Log => log::log(cx),
        Tab::Matrix => matrix::matrix(cx),
        Tab::Console => console::transcript(cx),
        Tab::Node | Tab::Why | Tab::Writes => html! {
            <>
                { for facts.iter().map(|fact| html! { <p class="so" data-testid="side-fact">{ fact.line_for(like) }</p> }) }
                { status::event_list(cx) }
            </>
        },
    };
    html! {
        <section class="half" data-testid="side" data-version={like.name()} aria-label={versions::display_name(cx, like)}>
            <div class="side-head">
                { versions::version_selector(cx, id, Some(like), &chosen) }
                if like == Version::Slotscope { <b>{ versions::display_name(cx, like) }</b> }
                if is_mine { <span class="yours"><b>{ t!(cx.messages, "your-servers") }</b></span> }
            </div>
            <p class="side-status">{ status::describe_cluster(cx) }<br />{ compare::client_summary(cx, &cx.run.judge(&[])) }</p>
            if matches!(open, Tab::Node | Tab::Console) { { stage::stage(cx, canvas) } }
            <div class={classes!("side-reading", tab_name(open))} tabindex="0">{ panel }</div>
        </section>
    }
}
