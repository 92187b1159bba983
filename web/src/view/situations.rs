//! The catalogue of prepared situations, each with something to watch for and a question.

use slotscope_core::config::Version;
use slotscope_tutorial::Situation;
use yew::prelude::*;

use super::{ViewContext, versions};
use crate::{i18n::reason, model::Msg, source::sim::plan_version, t};

/// Renders the catalogue.
pub(super) fn situations(cx: ViewContext<'_>) -> Html {
    // Mark the current situation, so that a returning user continues from there.
    let chosen = cx.run.situation.as_ref().map(|one| &one.id);
    let rule = |(at, one): (usize, &Situation)| {
        let guard = &one.guard_demo.as_ref()?.guard;
        Some(html! {
            <button
                class="situation rule"
                key={one.id.clone()}
                data-testid="rule"
                id={(chosen == Some(&one.id) && one.about.is_none()).then_some("chosen")}
                data-rule={guard.clone()}
                title={cx.messages.format(&format!("purpose-{guard}"), &[])}
                onclick={cx.on(Msg::CompareWithoutRule(at))}
            >
                { reason::describe_guard(cx.messages, guard) }
            </button>
        })
    };
    let card = |(at, one): (usize, &Situation)| {
        html! {
            <button
                class="situation"
                key={one.id.clone()}
                data-testid="situation"
                id={(chosen == Some(&one.id)).then_some("chosen")}
                data-situation={one.id.clone()}
                onclick={cx.on(Msg::OpenSituation(at))}
            >
                <b>{ one.title.clone() }</b>
                if let Some(other) = one.compared_version.as_deref().and_then(Version::named) {
                    <i>{ versions::display_name(cx, plan_version(&one.plan)) }{ " | " }{ versions::display_name(cx, other) }</i>
                }
                <span class="aside">{ one.story.clone() }</span>
                <span><i>{ t!(cx.messages, "watch-for") }</i>{ one.watch.clone() }</span>
                <span class="question">{ one.question.clone() }</span>
            </button>
        }
    };
    let all = || cx.page.situations.iter().enumerate();
    let pairs = || all().filter(|(_, one)| one.compared_version.is_some());
    let titled = all().filter(|(_, one)| !one.title.is_empty() && one.compared_version.is_none());
    let (refusals, others): (Vec<_>, Vec<_>) = titled.partition(|(_, one)| one.about.is_some());
    html! {
        <main class="map" data-testid="situations">
            <div class="map-head"><h1 class="say">{ t!(cx.messages, "situations-title") }</h1></div>
            <div class="situation-grid">{ for others.into_iter().map(card) }</div>
            if pairs().next().is_some() {
                <h2 class="say">{ t!(cx.messages, "situations-versions") }</h2>
                { versions::user_version_selector(cx) }
                <div class="situation-grid" data-testid="situations-versions">{ for pairs().map(card) }</div>
            }
            if !refusals.is_empty() {
                <h2 class="say">{ t!(cx.messages, "situations-no") }</h2>
                <div class="situation-grid">{ for refusals.into_iter().map(card) }</div>
                <h2 class="say">{ t!(cx.messages, "situations-rules") }</h2>
                <div class="situation-grid rules">{ for all().filter_map(rule) }</div>
            }
        </main>
    }
}
