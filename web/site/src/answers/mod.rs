//! The index of answers, and the page of each question and error message.

mod article;
mod chart;
mod frames;
mod index;
mod navigation;
mod timeline;
mod transcript;
mod versions;
pub(crate) mod wrap;

use anyhow::{Context as _, Result};
use slotscope_tutorial::answer::Topic;
use slotscope_web::{
    i18n::{Messages, format_seconds},
    model::Links,
    t,
};
use yew::prelude::*;

use crate::{Site, StaticPage};

const INDEX_PATH: &str = "answers/";

pub(crate) fn pages(site: &Site) -> Result<Vec<StaticPage>> {
    let mut pages = vec![index::page(site)];
    for answer in &site.answers {
        pages.push(
            article::page(site, answer)
                .with_context(|| format!("cannot render {}", answer.path()))?,
        );
    }
    Ok(pages)
}

fn topic_name(topic: Topic, messages: &Messages) -> String {
    match topic {
        Topic::Errors => t!(messages, "answers-topic-errors"),
        Topic::Keys => t!(messages, "answers-topic-keys"),
        Topic::Clients => t!(messages, "answers-topic-clients"),
        Topic::LostWrites => t!(messages, "answers-topic-lost-writes"),
        Topic::Failover => t!(messages, "answers-topic-failover"),
        Topic::Resharding => t!(messages, "answers-topic-resharding"),
        Topic::Operations => t!(messages, "answers-topic-operations"),
    }
}

fn seconds(messages: &Messages, ms: u64) -> String {
    t!(messages, "figure-seconds", seconds = format_seconds(ms))
}

/// The part `view_box` of a lesson's picture.
fn lesson_picture(id: &str, view_box: &'static str, links: &Links) -> Html {
    html! { <svg viewBox={view_box} aria-hidden="true"><use href={links.asset(&format!("lessons/{id}.svg#picture"))} /></svg> }
}
