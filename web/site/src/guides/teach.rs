//! The page for teachers. Its lesson plans are those that `slotscope class` offers.

use slotscope_tutorial::class::{
    MESSAGES,
    plans::{LessonPlan, PlanStep},
};
use slotscope_web::t;
use yew::prelude::*;

use super::{button, guide, paragraph, section, terminal};
use crate::{Site, StaticPage};

const PATH: &str = "teach/";

pub(super) fn page(site: &Site) -> StaticPage {
    let links = site.links(PATH);
    let p = |id| paragraph(site, id);
    let lecture = [
        terminal("slotscope class"),
        p("teach-lecture-serve"),
        p("teach-lecture-join"),
        p("teach-lecture-results"),
        p("teach-lecture-router"),
        button(site, links.page("install/"), "install-title"),
    ];
    let plans = [p("teach-plans-text"), plans(site)];
    let projector = [p("teach-projector-text"), button(site, links.page("lab/"), "teach-open-lab")];
    let room = [
        p("teach-room-sheets"),
        terminal("slotscope sheet failover --port 7100\nslotscope verify failover --port 7100"),
        p("teach-room-progress"),
        terminal("slotscope progress failover ada=7100 bo=7200 --watch"),
    ];
    let sections = [
        section(site, "lecture", "teach-lecture", &lecture),
        section(site, "plans", "teach-plans", &plans),
        section(site, "projector", "teach-projector", &projector),
        section(site, "lab-room", "teach-room", &room),
        section(site, "material", "teach-material", &[p("teach-embed"), p("teach-write")]),
    ];
    guide(site, PATH, "teach-title", "teach-lead", &sections)
}

fn plans(site: &Site) -> Html {
    let links = site.links(PATH);
    let step = |step: &PlanStep| {
        html! {
            <li>
                <a href={links.fragment(&step.target)}>{ MESSAGES.text(site.lang, &step.text) }</a>
                <span>{ t!(site.messages, "teach-minutes", n = step.minutes) }</span>
            </li>
        }
    };
    let plan = |(index, plan): (usize, &LessonPlan)| {
        html! {
            <details class="guide-plan" open={index == 0}>
                <summary>{ MESSAGES.text(site.lang, &plan.title) }</summary>
                <ol>{ for plan.steps.iter().map(step) }</ol>
            </details>
        }
    };
    LessonPlan::all().iter().enumerate().map(plan).collect()
}
