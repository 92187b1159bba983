//! The links around an answer: other answers, the page's own sections, and the lesson.

use slotscope_tutorial::answer::{Answer, Topic};
use slotscope_web::{i18n::Messages, model::Links, t, view::icon::Icon};
use yew::prelude::*;

use super::{INDEX_PATH, lesson_picture, topic_name, versions};
use crate::Site;

pub(super) fn short_name(answer: &Answer) -> &str {
    answer.label.as_deref().unwrap_or(&answer.question)
}

pub(super) fn topic_link(topic: Topic, messages: &Messages, links: &Links) -> Html {
    html! { <a href={links.page(&format!("{INDEX_PATH}#{}", topic.id()))}>{ topic_name(topic, messages) }</a> }
}

pub(super) fn reference_links(
    messages: &Messages,
    links: &Links,
    class: Option<&'static str>,
) -> Html {
    html! {
        <>
            <a {class} href={links.page("glossary/")}>{ t!(messages, "answers-glossary") }</a>
            <a {class} href={links.page("settings/")}>{ t!(messages, "answers-settings") }</a>
            <a {class} href={links.page("versions/")}>{ t!(messages, "answers-versions") }</a>
        </>
    }
}

/// All topics, with the answers of the current one.
pub(super) fn topics(site: &Site, current: &Answer, links: &Links) -> Html {
    let item = |answer: &Answer| {
        html! {
            <li><a href={links.page(&answer.path())} aria-current={(answer.slug == current.slug).then_some("page")}>{ short_name(answer) }</a></li>
        }
    };
    let topic = |topic: Topic| {
        html! {
            <>
                { topic_link(topic, &site.messages, links) }
                if topic == current.topic {
                    <ul>{ for site.answers.iter().filter(|answer| answer.topic == topic).map(item) }</ul>
                }
            </>
        }
    };
    html! {
        <nav class="answer-side answer-topics" aria-labelledby="all-answers">
            <p id="all-answers">{ t!(site.messages, "answers-all") }</p>
            { for Topic::ALL.map(topic) }
            { reference_links(&site.messages, links, None) }
        </nav>
    }
}

pub(super) fn contents(answer: &Answer, messages: &Messages) -> Html {
    html! {
        <nav class="answer-side answer-contents" aria-labelledby="on-this-page">
            <p id="on-this-page">{ t!(messages, "answers-on-this-page") }</p>
            <a href="#short">{ t!(messages, "answers-short") }</a>
            { for answer.sections.iter().map(|section| html! { <a href={format!("#{}", section.id)}>{ &section.title }</a> }) }
            if !answer.related.is_empty() { <a href="#related">{ t!(messages, "answers-related") }</a> }
            if answer.sections.iter().any(|section| section.id == versions::SECTION) { { versions::selector(messages) } }
        </nav>
    }
}

pub(super) fn related(site: &Site, answer: &Answer, links: &Links) -> Html {
    let others = answer
        .related
        .iter()
        .filter_map(|slug| site.answers.iter().find(|other| other.slug == *slug));
    html! {
        if !answer.related.is_empty() {
            <h2 id="related">{ t!(site.messages, "answers-related") }</h2>
            <div class="site-qa">
                { for others.map(|other| html! { <a href={links.page(&other.path())}>{ &other.question }<span>{ &other.verdict }</span></a> }) }
            </div>
        }
    }
}

pub(super) fn lesson_card(site: &Site, answer: &Answer, links: &Links) -> Option<Html> {
    let target = answer.lesson.as_ref()?;
    let lesson = site.lessons.iter().find(|lesson| lesson.id == target.id)?;
    let screen = target.screen.as_ref().map(|screen| format!("?at={screen}")).unwrap_or_default();
    Some(html! {
        <a class="answer-lesson" href={links.fragment(&format!("#/learn/{}{screen}", lesson.id))}>
            { lesson_picture(&lesson.id, "-4 0 200 112", links) }
            <span>{ t!(site.messages, "answers-lesson", number = lesson.number(), minutes = lesson.minutes) }<b>{ &lesson.title }</b></span>
            { Icon::Next.view() }
        </a>
    })
}
