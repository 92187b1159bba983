//! Version-specific facts, and the controls for choosing a server version.
//!
//! For two versions side by side, see `version_comparison.rs`.

use slotscope_core::config::Version;
use slotscope_tutorial::{Span, Text, versions::LocalizedFact};
use yew::prelude::*;

use super::{ViewContext, lab::menu, prose};
use crate::{
    model::{Menu, Msg, Overlay, Route, VERSIONS, VersionMsg},
    t,
};

/// The version under whose name a run is shown. The version menu mentions the differences.
pub(super) fn nominal(version: Version) -> Version {
    if version == Version::Slotscope { Version::Redis7 } else { version }
}

/// Returns the display name of a version.
pub(super) fn display_name(cx: ViewContext<'_>, version: Version) -> String {
    match version {
        Version::Slotscope | Version::Redis7 => t!(cx.messages, "version-redis-7"),
        Version::Redis8 => t!(cx.messages, "version-redis-8"),
        Version::Valkey9 => t!(cx.messages, "version-valkey-9"),
    }
}

/// Renders one button per version, with `now` pressed.
pub(super) fn version_selector(
    cx: ViewContext<'_>,
    id: &'static str,
    now: Option<Version>,
    chosen: &dyn Fn(Version) -> VersionMsg,
) -> Html {
    let button = |version: Version| {
        html! {
            <button type="button" data-testid={id} data-version={version.name()} aria-pressed={(now == Some(version)).to_string()} onclick={cx.on(Msg::Version(chosen(version)))}>{ display_name(cx, version) }</button>
        }
    };
    html! { <span class="choice" role="group" aria-label={cx.messages.format(id, &[])}>{ for VERSIONS.map(button) }</span> }
}

/// Renders the "My servers are …" selector. Clicking the selected version clears it.
pub(super) fn user_version_selector(cx: ViewContext<'_>) -> Html {
    let now = cx.page.settings.reader_version;
    let chosen =
        |version| VersionMsg::SetReaderVersion(Some(version).filter(|_| now != Some(version)));
    html! {
        // Keep the click from closing the enclosing tooltip.
        <span class="mine" onmousedown={|event: MouseEvent| event.stop_propagation()}>
            { t!(cx.messages, "my-servers") }{ version_selector(cx, "my-servers", now, &chosen) }
        </span>
    }
}

/// Renders the version menu of the Lab and of lessons.
pub(super) fn version_button(cx: ViewContext<'_>) -> Html {
    let label = t!(cx.messages, "version-is", version = display_name(cx, cx.run.version()));
    menu::menu(cx, Menu::Version, label, || version_entries(cx))
}

fn version_entries(cx: ViewContext<'_>) -> Html {
    let (w, own) = (cx.messages, nominal(cx.run.version()));
    let is_lab = matches!(cx.page.route, Route::Lab { .. });
    let chosen = cx.page.settings.reader_version.filter(|_| !is_lab).unwrap_or(own);
    let choice = |version: Version| {
        html! {
            <button
                class="lab-entry"
                data-testid="version"
                data-version={version.name()}
                aria-pressed={(version == chosen).to_string()}
                onclick={cx.on(Msg::Version(VersionMsg::Choose(version)))}
            >{ display_name(cx, version) }{ menu::tick(version == chosen) }</button>
        }
    };
    let comparison = |version: Version| {
        html! {
            <button class="lab-entry" data-testid="version-compare" data-version={version.name()} onclick={cx.on(Msg::Version(VersionMsg::CompareWith(version)))}>
                { t!(w, "version-pair", a = display_name(cx, own), b = display_name(cx, version)) }
            </button>
        }
    };
    let about = if is_lab { "version-in-lab" } else { "version-in-lesson" };
    html! {
        <>
            <p class="lab-menu-note">{ t!(w, about, version = display_name(cx, own)) }</p>
            { for VERSIONS.map(choice) }
            if is_lab {
                <hr />
                <p class="lab-menu-title">{ t!(w, "version-compare") }</p>
                { for VERSIONS.into_iter().filter(|it| *it != own).map(comparison) }
            }
            <hr />
            { menu::entry(cx, "versions-all", Msg::SetOverlay(Some(Overlay::Versions))) }
            if cx.run.version() != own { <p class="lab-menu-note" data-testid="own-rules">{ t!(w, "version-simplified") }</p> }
        </>
    }
}

/// Returns the facts whose text appears in `lines`.
pub(super) fn facts_in_lines<'a>(cx: ViewContext<'a>, lines: &[String]) -> Vec<&'a LocalizedFact> {
    cx.page.version_facts.iter().filter(|fact| fact.is_contained_in(lines)).collect()
}

/// Returns the facts that affect the Why card with this ID.
pub(super) fn facts_for_card<'a>(cx: ViewContext<'a>, id: &str) -> Vec<&'a LocalizedFact> {
    cx.page.version_facts.iter().filter(|fact| fact.cards.iter().any(|card| card == id)).collect()
}

/// Renders a fact for every version. With `only_mine`, shows only the user's version if one is set.
fn fact_lines(cx: ViewContext<'_>, fact: &LocalizedFact, only_mine: bool) -> Html {
    let mine = cx.page.settings.reader_version.map(|version| fact.line_for(version));
    let line = |line: &String| match mine {
        Some(mine) if mine == line.as_str() => Some(user_fact_line(cx, fact)),
        Some(_) if only_mine => None,
        _ => Some(html! { <span class="on" data-testid="fact-line">{ line }</span> }),
    };
    html! { <span class="version-fact" data-fact={fact.id.clone()}>{ for fact.lines.iter().filter_map(line) }</span> }
}

/// Renders a fact for the user's version, highlighted.
fn user_fact_line(cx: ViewContext<'_>, fact: &LocalizedFact) -> Html {
    html! {
        if let Some(version) = cx.page.settings.reader_version {
            <span class="on yours" data-testid="fact-yours" data-version={version.name()}>
                <b>{ t!(cx.messages, "your-servers") }</b>{ " " }{ fact.line_for(version) }
            </span>
        }
    }
}

/// Renders facts as a block below a card or a story.
pub(super) fn fact_block(cx: ViewContext<'_>, facts: &[&LocalizedFact]) -> Html {
    html! {
        if !facts.is_empty() {
            <div class="versions" data-testid="by-version">
                { for facts.iter().map(|fact| fact_lines(cx, fact, true)) }
            </div>
        }
    }
}

/// Renders a tooltip with an optional definition and the facts for each version.
pub(super) fn tooltip(
    cx: ViewContext<'_>,
    definition: Option<&str>,
    facts: &[&LocalizedFact],
) -> Html {
    html! {
        <span class="word-note">
            { for definition.map(|text| html! { <span class="version-fact">{ text }</span> }) }
            { for facts.iter().map(|fact| fact_lines(cx, fact, false)) }
            <span class="version-fact" data-testid="plays-like">{ t!(cx.messages, "plays-like", version = display_name(cx, cx.run.version())) }</span>
            { user_version_selector(cx) }
        </span>
    }
}

/// Renders a short label with the facts in a tooltip, for tight spaces.
pub(super) fn tooltip_label(cx: ViewContext<'_>, facts: &[&LocalizedFact]) -> Html {
    html! {
        if !facts.is_empty() {
            <span class="word fact" tabindex="0" onmousedown={prose::close_tooltip} data-testid="fact">{ t!(cx.messages, "by-version") }{ tooltip(cx, None, facts) }</span>
        }
    }
}

/// Renders the facts in `texts` that differ between the user's version and the simulated one.
pub(super) fn differing_facts(cx: ViewContext<'_>, texts: &[&Text]) -> Html {
    let Some(mine) = cx.page.settings.reader_version else { return Html::default() };
    let spans = || texts.iter().flat_map(|text| text.iter());
    let differs = |fact: &&LocalizedFact| {
        fact.line_for(mine) != fact.line_for(cx.run.version())
            && spans().any(|span| matches!(span, Span::Fact { id, .. } if *id == fact.id))
    };
    let facts = cx.page.version_facts.iter().filter(differs);
    facts.map(|fact| html! { <p class="versions">{ user_fact_line(cx, fact) }</p> }).collect()
}

/// Renders the body of the versions dialog.
pub(super) fn versions_dialog(cx: ViewContext<'_>) -> Html {
    html! {
        <div class="versions-card">
            { user_version_selector(cx) }
            <p>{ t!(cx.messages, "my-servers-about") }</p>
            <div class="versions">{ for cx.page.version_facts.iter().map(|fact| fact_lines(cx, fact, false)) }</div>
        </div>
    }
}
