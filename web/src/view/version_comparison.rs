//! One run under two server versions, side by side. Every action applies to both.

use slotscope_core::config::Version;
use yew::prelude::*;

use super::{ViewContext, compare, stage, status, versions};
use crate::{
    model::{Msg, Run, VersionMsg},
    t,
};

/// Renders both stages in the place of the Lab's one.
pub(super) fn sides(cx: ViewContext<'_>, twin: &Run, canvas: &NodeRef, other: &NodeRef) -> Html {
    html! {
        <div class="lab-twins">
            { side(cx, canvas, "like", VersionMsg::Simulate) }
            { side(ViewContext { run: twin, ..cx }, other, "like-beside", VersionMsg::CompareWith) }
            <button class="link" data-testid="compare-end" onclick={cx.on(Msg::CompareBranch(None))}>{ t!(cx.messages, "compare-end") }</button>
        </div>
    }
}

fn side(
    cx: ViewContext<'_>,
    canvas: &NodeRef,
    id: &'static str,
    choose: fn(Version) -> VersionMsg,
) -> Html {
    let version = cx.run.version();
    // Hide the version facts until the story ends, because they would reveal the answer.
    let story = cx.page.run.situation.as_ref();
    let story = story.filter(|it| it.compared_version.is_some() && cx.run.now() >= it.ends_at);
    let facts = story.map(|it| versions::facts_in_lines(cx, &it.versions)).unwrap_or_default();
    html! {
        <section class="lab-twin" data-testid="side" data-version={version.name()} aria-label={versions::display_name(cx, version)}>
            { versions::version_selector(cx, id, Some(versions::nominal(version)), &choose) }
            { stage::stage(cx, canvas) }
            <p data-testid="side-result">{ status::describe_cluster(cx) }<br />{ compare::client_summary(cx, &cx.run.judge(&[])) }</p>
            { for facts.iter().map(|fact| html! { <p class="lab-twin-fact" data-testid="side-fact">{ fact.line_for(version) }</p> }) }
        </section>
    }
}
