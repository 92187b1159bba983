//! The catalogue of prepared situations, with filters by topic, kind and word.

mod filter;

use std::iter::once;

use slotscope_core::config::Version;
use slotscope_tutorial::{Situation, course, lesson::SituationKind};
use yew::prelude::*;

use self::filter::Filter;
use super::{ViewContext, app::Event, diagram::cluster_thumbnail, icon::Icon, map, versions};
use crate::{
    i18n::reason,
    model::{Msg, Route},
    platform,
    source::sim::plan_version,
    t,
};

/// Renders the catalogue.
pub(super) fn situations(cx: ViewContext<'_>) -> Html {
    let (all, w) = (&cx.page.situations, cx.messages);
    let filter = match &cx.page.route {
        Route::Situations { filter: Some(text), .. } => Filter::decode(text),
        _ => Filter::default(),
    };
    let labels: Vec<String> = all.iter().map(|one| labels(cx, one)).collect();
    let option = |group: &str, id: Option<&'static str>, other: Filter| {
        let id = id.unwrap_or("all");
        html! {
            <button
                type="button"
                data-testid={format!("situations-{group}")}
                data-value={id}
                aria-pressed={(other == filter).to_string()}
                onclick={cx.on(Msg::FilterSituations(other.encode()))}
            >
                { t!(w, &format!("situations-by-{group}-{id}")) }{ " " }
                <small>{ all.iter().zip(&labels).filter(|(one, labels)| other.matches(one, labels)).count() }</small>
            </button>
        }
    };
    let topics = once(None)
        .chain(Situation::TOPICS.map(Some))
        .map(|topic| option("topic", topic, Filter { topic, ..filter.clone() }));
    let kinds = once(None)
        .chain(SituationKind::ALL.map(Some))
        .map(|kind| option("kind", kind.map(SituationKind::id), Filter { kind, ..filter.clone() }));
    let shown: Vec<_> =
        all.iter().enumerate().filter(|(at, one)| filter.matches(one, &labels[*at])).collect();
    html! {
        <main class="site-page course" data-testid="situations">
            { map::header(cx, &t!(w, "situations-lead")) }
            <div class="situations-layout">
                <div class="situations-side needs-js">
                    { word_field(cx, &filter) }
                    <div class="situations-topics" role="group" aria-label={t!(w, "situations-topics")}>{ for topics }</div>
                </div>
                <div class="situations-results">
                    <div class="situations-kinds needs-js" role="group" aria-label={t!(w, "situations-kinds")}>{ for kinds }</div>
                    <p class="unseen" role="status">{ t!(w, "situations-count", n = shown.len()) }</p>
                    if shown.is_empty() && !all.is_empty() {
                        <p class="situations-empty">
                            { t!(w, "situations-none") }
                            <button class="site-button" data-testid="situations-reset" onclick={cx.on(Msg::FilterSituations(None))}>{ t!(w, "situations-reset") }</button>
                        </p>
                    }
                    <ul class="situations-cards">{ for shown.iter().map(|(at, one)| card(cx, *at, one)) }</ul>
                </div>
            </div>
        </main>
    }
}

/// The names of a situation's topic and lesson, and synonyms of its words: what people filter by.
fn labels(cx: ViewContext<'_>, situation: &Situation) -> String {
    let topic =
        situation.topic.as_ref().map(|id| t!(cx.messages, &format!("situations-by-topic-{id}")));
    let lesson =
        cx.page.course_map.iter().find(|(entry, _)| situation.lesson.as_ref() == Some(&entry.id));
    let names =
        format!("{} {}", topic.unwrap_or_default(), lesson.map_or("", |(entry, _)| &entry.title));
    let text = format!("{names} {} {}", situation.title, situation.story).to_lowercase();
    let synonyms = t!(cx.messages, "situations-synonyms");
    let used = synonyms.lines().filter(|row| row.split(' ').any(|word| text.contains(word)));
    used.chain([names.as_str()]).collect::<Vec<_>>().join(" ")
}

fn word_field(cx: ViewContext<'_>, filter: &Filter) -> Html {
    let Filter { topic, kind, .. } = *filter;
    let (label, value) = (t!(cx.messages, "situations-words"), filter.words.clone());
    let oninput = cx.link.callback(move |event: InputEvent| {
        let words = platform::value_of_input(&event);
        Event::Page(Msg::FilterSituations(Filter { topic, kind, words }.encode()))
    });
    html! {
        <div class="situations-words">
            { Icon::Search.view() }
            <input type="search" maxlength="200" data-testid="situations-words" aria-label={label.clone()} placeholder={label} {value} {oninput} />
        </div>
    }
}

fn card(cx: ViewContext<'_>, at: usize, one: &Situation) -> Html {
    let w = cx.messages;
    // Mark the current situation, so that a returning user continues from there.
    let is_chosen = cx.run.situation.as_ref().is_some_and(|open| open.id == one.id);
    let guard = one.guard_demo.as_ref().map(|demo| demo.guard.clone());
    let rule = guard.as_ref().map(|guard| reason::describe_guard(w, guard));
    let title = rule.as_ref().filter(|_| one.title.is_empty()).unwrap_or(&one.title).clone();
    let is_rule = one.kind == SituationKind::Rule;
    let open = cx.on(if is_rule { Msg::CompareWithoutRule(at) } else { Msg::OpenSituation(at) });
    // A plain click goes straight to the Lab, so that the browser's Back button returns to this list.
    let onclick = move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
            event.prevent_default();
            open.emit(());
        }
    };
    html! {
        <li key={one.id.clone()} id={is_chosen.then_some("chosen")} data-testid={one.compared_version.as_ref().map(|_| "situations-versions")}>
            <a
                href={cx.links.route(&Route::Situations { id: Some(one.id.clone()), filter: None })}
                title={one.story.clone()}
                data-testid={if is_rule { "rule" } else { "situation" }}
                data-situation={one.id.clone()}
                data-rule={guard.clone()}
                {onclick}
            >
                <div class="situations-picture" aria-hidden="true">{ cluster_thumbnail(&one.snapshot) }</div>
                <b>{ title }</b>
                <p>{ &one.question }</p>
                <small>{ details(cx, one) }</small>
            </a>
            if guard.is_some() && !is_rule {
                <button class="needs-js" data-testid="rule" data-rule={guard} title={rule} onclick={cx.on(Msg::CompareWithoutRule(at))}>
                    { t!(w, "situations-without-rule") }
                </button>
            }
        </li>
    }
}

/// The kind of a situation, or the versions that it compares, and the lesson to read first.
fn details(cx: ViewContext<'_>, one: &Situation) -> String {
    let w = cx.messages;
    let kind = match one.compared_version.as_deref().and_then(Version::named) {
        Some(other) => {
            let [one, other] =
                [plan_version(&one.plan), other].map(|it| versions::display_name(cx, it));
            t!(w, "situations-compared", one = one, other = other)
        }
        None => t!(w, &format!("situations-by-kind-{}", one.kind.id())),
    };
    match &one.lesson {
        Some(id) => format!("{kind} · {}", t!(w, "situations-after", n = course::shown_number(id))),
        None => kind,
    }
}
