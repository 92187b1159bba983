//! The list of all answers. Errors come first, because a reader with an error is in a hurry.

use slotscope_tutorial::answer::{Answer, Topic};
use slotscope_web::{model::Links, t};
use yew::prelude::*;

use super::{INDEX_PATH, lesson_picture, navigation, topic_name};
use crate::{Site, StaticPage};

pub(super) fn page(site: &Site) -> StaticPage {
    let (messages, links) = (&site.messages, &site.links(INDEX_PATH));
    let title = t!(messages, "answers-title");
    let tile = |answer: &Answer| {
        html! {
            <a href={links.page(&answer.path())} title={answer.error.clone()}><b>{ navigation::short_name(answer) }</b>{ " " }{ &answer.verdict }</a>
        }
    };
    let body = html! {
        <main class="site-page answers-index">
            <header>
                <div>
                    <h1 class="site-title">{ &title }</h1>
                    <p class="site-lead">{ t!(messages, "answers-lead") }{ " " }<span class="needs-js">{ t!(messages, "answers-search-hint") }</span></p>
                </div>
                <nav aria-label={t!(messages, "answers-reference")}>{ navigation::reference_links(messages, links, Some("site-button")) }</nav>
            </header>
            <h2 id={Topic::Errors.id()}>{ t!(messages, "answers-got-error") }</h2>
            <div class="answers-errors">{ for site.answers.iter().filter(|it| it.topic == Topic::Errors).map(tile) }</div>
            <div class="answers-topics">{ for Topic::ALL.map(|topic| questions(site, topic, links)) }</div>
        </main>
    };
    StaticPage::new(INDEX_PATH, title, t!(messages, "answers-description"), body)
}

fn questions(site: &Site, topic: Topic, links: &Links) -> Html {
    let (lesson, view_box) = match topic {
        Topic::Errors => return Html::default(),
        Topic::Keys => ("02", "-3 4 186 84"),
        Topic::Clients => ("19", "-4 8 112 97"),
        Topic::LostWrites => ("06", "-4 14 112 84"),
        Topic::Failover => ("09", "-28 12 112 84"),
        Topic::Resharding => ("05", "-3 9 122 94"),
        Topic::Operations => ("14", "-3 11 144 84"),
    };
    let answers = site.answers.iter().filter(|answer| answer.topic == topic);
    html! {
        <section>
            <h2 id={topic.id()}>{ lesson_picture(lesson, view_box, links) }{ topic_name(topic, &site.messages) }</h2>
            <ul>{ for answers.map(|answer| html! { <li><a href={links.page(&answer.path())}>{ &answer.question }</a></li> }) }</ul>
        </section>
    }
}
