//! The start page below its first screen: one section for each part of the site.

use slotscope_tutorial::{course, drill::Folder};
use slotscope_web::{
    model::{Links, Route},
    t,
    view::{diagram::cluster_thumbnail, icon::Icon},
};
use yew::prelude::*;

use crate::Site;

const QUESTIONS: [&str; 4] = ["lock-failover", "why-16384", "failover-time", "moved-vs-ask"];
const ERRORS: [&str; 7] =
    ["moved", "ask", "crossslot", "clusterdown", "tryagain", "readonly", "noreplicas"];
const SITUATIONS: [&str; 3] = ["05-copy-behind", "06-wrong-side", "03-two-of-three-dead"];

const DRILL_SAMPLE: &str = "$ redis-cli -p 7002 SET order:81 paid\n(error) CLUSTERDOWN The cluster is down\n\
    $ redis-cli -p 7002 CLUSTER INFO | head -3\ncluster_state:fail\ncluster_slots_assigned:16384\ncluster_slots_ok:5461";
const LOG_SAMPLE: &str =
    "# Cluster state changed: fail\n# Failover election won\n# Cluster state changed: ok";
const INSTALL_SAMPLE: &str = "$ cargo install --locked --path native\n$ slotscope create-cluster start\n$ slotscope create-cluster create";

pub(crate) fn overview(site: &Site, links: &Links) -> Html {
    let counts = [
        ("lessons", site.lessons.len().into()),
        ("situations", site.situations.len().into()),
        ("drills", Folder::built_in().len().into()),
    ];
    let text =
        |name: &str, part: &str| site.messages.format(&format!("overview-{name}-{part}"), &counts);
    let section = |name: &str, label: &str, path: &str, sample: Html| {
        html! {
            <section>
                <div>
                    <p class="overview-label">{ site.messages.format(label, &[]) }</p>
                    <h2>{ text(name, "title") }</h2>
                    <p>{ text(name, "text") }</p>
                    <a class="overview-link" href={links.page(path)}>{ text(name, "link") }{ Icon::Next.view() }</a>
                </div>
                { sample }
            </section>
        }
    };
    let shortcuts =
        [("course", "learn/"), ("answers", "answers/"), ("lab", "lab/"), ("drills", "drills/")];
    html! {
        <aside class="overview" aria-label={t!(site.messages, "overview")}>
            <div class="overview-shortcuts">
                { for shortcuts.iter().map(|(name, path)| html! {
                    <a href={links.page(path)}><b class="overview-link">{ text(name, "action") }{ Icon::Next.view() }</b>{ text(name, "note") }</a>
                }) }
            </div>
            { section("course", "learn", "learn/", core_lessons(site, links)) }
            { section("answers", "nav-answers", "answers/", questions(site, links)) }
            { section("lab", "lab", "lab/", situations(site, links)) }
            { section("drills", "nav-drills", "drills/", html! { <pre class="site-terminal">{ DRILL_SAMPLE }</pre> }) }
            <div class="overview-tools">
                { section("cluster", "nav-your-cluster", "your-cluster/", html! { <pre>{ LOG_SAMPLE }</pre> }) }
                { section("teach", "nav-teach", "teach/", html! { <pre>{ "$ slotscope class" }</pre> }) }
                { section("install", "nav-install", "install/", html! { <pre>{ INSTALL_SAMPLE }</pre> }) }
            </div>
            <p class="overview-end">
                <span class="grow">{ t!(site.messages, "overview-licence") }</span>
                <a href={links.page("glossary/")}>{ t!(site.messages, "nav-glossary") }</a>
                <a href={links.page("repairs/")}>{ t!(site.messages, "repairs") }</a>
            </p>
        </aside>
    }
}

fn core_lessons(site: &Site, links: &Links) -> Html {
    html! {
        <div class="overview-lessons">
            { for site.lessons.iter().filter(|lesson| course::is_core(&lesson.id)).map(|lesson| html! {
                <a href={links.route(&Route::Lesson { id: lesson.id.clone(), at: None })}>
                    <svg viewBox="0 0 200 112" aria-hidden="true"><use href={links.asset(&format!("lessons/{}.svg#picture", lesson.id))} /></svg>
                    <span>{ course::shown_number(&lesson.id) }</span>{ " " }{ &lesson.title }
                </a>
            }) }
        </div>
    }
}

fn questions(site: &Site, links: &Links) -> Html {
    let find = |slug: &&str| site.answers.iter().find(|answer| answer.slug == *slug);
    html! {
        <div>
            <div class="site-qa">
                { for QUESTIONS.iter().filter_map(find).map(|answer| html! {
                    <a href={links.page(&answer.path())}>{ &answer.question }<span>{ &answer.verdict }</span></a>
                }) }
            </div>
            <div class="overview-errors">
                { for ERRORS.iter().filter_map(find).map(|answer| html! {
                    <a href={links.page(&answer.path())}>{ answer.slug.to_uppercase() }</a>
                }) }
            </div>
        </div>
    }
}

fn situations(site: &Site, links: &Links) -> Html {
    html! {
        <div class="overview-situations">
            { for site.situations.iter().filter(|it| SITUATIONS.contains(&it.id.as_str())).map(|situation| html! {
                <a href={links.route(&Route::Situations { id: Some(situation.id.clone()), filter: None })}>
                    { cluster_thumbnail(&situation.snapshot) }{ &situation.title }
                </a>
            }) }
        </div>
    }
}
