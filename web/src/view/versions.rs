//! Version-specific facts, and the controls for choosing a server version.
//!
//! Facts come with the "My servers are …" selector. For two versions side by side, see `twins.rs`.

use slotscope_core::config::Version;
use slotscope_tutorial::{Span, Text, versions::LocalizedFact};
use yew::prelude::*;

use super::{ViewContext, prose};
use crate::{
    model::{Msg, Overlay, Route, VERSIONS, VersionMsg},
    t,
};

/// Returns the display name of a version.
pub(super) fn name(s: ViewContext<'_>, version: Version) -> String {
    match version {
        Version::Slotscope => t!(s.words, "like-own"),
        Version::Redis7 => "Redis 7.0".into(),
        Version::Redis8 => "Redis 8".into(),
        Version::Valkey9 => "Valkey 9".into(),
    }
}

/// Renders one button per version, with `now` pressed.
pub(super) fn choice(
    s: ViewContext<'_>,
    id: &'static str,
    now: Option<Version>,
    chosen: &dyn Fn(Version) -> VersionMsg,
) -> Html {
    let button = |version: Version| {
        html! {
            <button type="button" data-testid={id} data-version={version.name()} aria-pressed={(now == Some(version)).to_string()} onclick={s.on(Msg::Version(chosen(version)))}>{ name(s, version) }</button>
        }
    };
    html! { <span class="choice" role="group" aria-label={s.words.say(id, &[])}>{ for VERSIONS.map(button) }</span> }
}

/// Renders the "My servers are …" selector. Clicking the selected version clears it.
pub(super) fn mine(s: ViewContext<'_>) -> Html {
    let now = s.page.settings.servers;
    let chosen = |version| VersionMsg::Mine(Some(version).filter(|_| now != Some(version)));
    html! {
        // Keep the click from closing the enclosing tooltip.
        <span class="mine" onmousedown={|event: MouseEvent| event.stop_propagation()}>
            { t!(s.words, "my-servers") }{ choice(s, "my-servers", now, &chosen) }
        </span>
    }
}

/// Renders a button that names the simulated version and opens the versions dialog.
pub(super) fn sign(s: ViewContext<'_>) -> Html {
    let like = s.run.like();
    html! {
        <button class="like" data-testid="like-sign" data-version={like.name()} onclick={s.on(Msg::Overlaid(Some(Overlay::Versions)))}>{ behaves(s) }</button>
    }
}

fn behaves(s: ViewContext<'_>) -> String {
    match s.run.like() {
        Version::Slotscope => t!(s.words, "like-own"),
        like => t!(s.words, "like-sign", version = name(s, like)),
    }
}

/// Returns the facts whose text appears in `lines`.
pub(super) fn among<'a>(s: ViewContext<'a>, lines: &[String]) -> Vec<&'a LocalizedFact> {
    s.page.by_version.iter().filter(|fact| fact.is_among(lines)).collect()
}

/// Returns the facts that affect the Why card with this ID.
pub(super) fn of_card<'a>(s: ViewContext<'a>, id: &str) -> Vec<&'a LocalizedFact> {
    s.page.by_version.iter().filter(|fact| fact.cards.iter().any(|card| card == id)).collect()
}

/// Renders a fact for every version. With `only_mine`, shows only the user's version if one is set.
fn lines(s: ViewContext<'_>, fact: &LocalizedFact, only_mine: bool) -> Html {
    let mine = s.page.settings.servers.map(|version| fact.on(version));
    let line = |line: &String| match mine {
        Some(mine) if mine == line.as_str() => Some(yours(s, fact)),
        Some(_) if only_mine => None,
        _ => Some(html! { <span class="on" data-testid="fact-line">{ line }</span> }),
    };
    html! { <span class="version-fact" data-fact={fact.id.clone()}>{ for fact.lines.iter().filter_map(line) }</span> }
}

/// Renders a fact for the user's version, highlighted.
fn yours(s: ViewContext<'_>, fact: &LocalizedFact) -> Html {
    html! {
        if let Some(version) = s.page.settings.servers {
            <span class="on yours" data-testid="fact-yours" data-version={version.name()}>
                <b>{ t!(s.words, "your-servers") }</b>{ " " }{ fact.on(version) }
            </span>
        }
    }
}

/// Renders facts as a block below a card or a story.
pub(super) fn block(s: ViewContext<'_>, facts: &[&LocalizedFact]) -> Html {
    html! {
        if !facts.is_empty() {
            <div class="versions" data-testid="by-version">
                { for facts.iter().map(|fact| lines(s, fact, true)) }{ mine(s) }
            </div>
        }
    }
}

/// Renders a tooltip with an optional definition and the facts for each version.
pub(super) fn note(s: ViewContext<'_>, definition: Option<&str>, facts: &[&LocalizedFact]) -> Html {
    html! {
        <span class="word-note">
            { for definition.map(|text| html! { <span class="version-fact">{ text }</span> }) }
            { for facts.iter().map(|fact| lines(s, fact, false)) }
            <span class="version-fact" data-testid="plays-like">{ t!(s.words, "plays-like", rules = behaves(s)) }</span>
            { mine(s) }
        </span>
    }
}

/// Renders a short label with the facts in a tooltip, for tight spaces.
pub(super) fn word(s: ViewContext<'_>, facts: &[&LocalizedFact]) -> Html {
    html! {
        if !facts.is_empty() {
            <span class="word fact" tabindex="0" onmousedown={prose::close} data-testid="fact">{ t!(s.words, "by-version") }{ note(s, None, facts) }</span>
        }
    }
}

/// Renders the facts in `texts` that differ between the user's version and the simulated one.
pub(super) fn otherwise(s: ViewContext<'_>, texts: &[&Text]) -> Html {
    let Some(mine) = s.page.settings.servers else { return Html::default() };
    let spans = || texts.iter().flat_map(|text| text.iter());
    let differs = |fact: &&LocalizedFact| {
        fact.on(mine) != fact.on(s.run.like())
            && spans().any(|span| matches!(span, Span::Fact { id, .. } if *id == fact.id))
    };
    let facts = s.page.by_version.iter().filter(differs);
    facts.map(|fact| html! { <p class="versions">{ yours(s, fact) }</p> }).collect()
}

/// Renders the body of the versions dialog.
pub(super) fn card(s: ViewContext<'_>) -> Html {
    let (w, like) = (s.words, s.run.like());
    let beside = |version: Version| {
        html! {
            <button data-testid="like-beside" data-version={version.name()} onclick={s.on(Msg::Version(VersionMsg::Beside(version)))}>{ name(s, version) }</button>
        }
    };
    let is_lab = matches!(s.page.route, Route::Lab { .. });
    html! {
        <div class="versions-card">
            if is_lab {
                <div class="mine">{ t!(w, "like") }{ choice(s, "like", Some(like), &VersionMsg::Like) }</div>
                <div class="mine">{ t!(w, "like-beside") }<span class="choice">{ for VERSIONS.into_iter().filter(|it| *it != like).map(beside) }</span></div>
                <p>{ t!(w, "like-about") }</p>
            }
            if !is_lab || like == Version::Slotscope { <p data-testid="own-rules">{ t!(w, "like-own-about") }</p> }
            { mine(s) }
            <p>{ t!(w, "my-servers-about") }</p>
            <details>
                <summary>{ t!(w, "versions-all") }</summary>
                <div class="versions">{ for s.page.by_version.iter().map(|fact| lines(s, fact, false)) }</div>
            </details>
        </div>
    }
}
