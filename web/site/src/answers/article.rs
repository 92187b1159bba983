//! The page of one question or error message.

use anyhow::Result;
use slotscope_tutorial::{
    Span,
    answer::{Answer, AnswerRun, Block, Case, Section},
};
use slotscope_web::{
    i18n::Messages,
    model::{EMBED_PATH, Links},
    t,
};
use yew::prelude::*;

use super::{chart, frames::Frames, navigation, timeline, transcript, versions};
use crate::{Site, StaticPage, text::spans};

/// A longer error message gets a smaller heading, so that the answer stays on the first screen.
const LONG_ERROR_BYTES: usize = 90;

pub(super) fn page(site: &Site, answer: &Answer) -> Result<StaticPage> {
    let (messages, links) = (&site.messages, &site.links(&answer.path()));
    let article = Article { answer, messages, links };
    let figure = article.figure()?;
    // The article comes first, so that a keyboard reaches it before the lists of links.
    let body = html! {
        <main class="site-page answer-page">
            <article lang={(answer.lang != site.lang).then(|| answer.lang.tag())}>
                { article.head() }
                { figure }
                <div class="site-prose">
                    { for answer.sections.iter().map(|section| article.section(section)) }
                    { article.other_wordings() }
                    { navigation::related(site, answer, links) }
                    { for navigation::lesson_card(site, answer, links) }
                </div>
            </article>
            { navigation::contents(answer, messages) }
            { navigation::topics(site, answer, links) }
        </main>
    };
    let title = match &answer.error {
        Some(error) => t!(messages, "answers-error-title", error = first_sentence(error)),
        None => answer.title.as_ref().unwrap_or(&answer.question).clone(),
    };
    let run = answer.runs.first();
    Ok(StaticPage {
        script: Some("answer.js"),
        figure: run.map(|run| Frames::new(&run.frames, messages).combined()),
        embed: run.map(embed_path),
        ..StaticPage::new(answer.path(), title, plain(&answer.short), body)
    })
}

struct Article<'a> {
    answer: &'a Answer,
    messages: &'a Messages,
    links: &'a Links,
}

impl Article<'_> {
    fn head(&self) -> Html {
        let Self { answer, messages, links } = *self;
        let error_class = answer.error.as_ref().map(|error| {
            if error.len() > LONG_ERROR_BYTES { "answer-error answer-long" } else { "answer-error" }
        });
        html! {
            <header id="short">
                <p class="answer-topic">{ t!(messages, "answers-subject") }{ " · " }{ navigation::topic_link(answer.topic, messages, links) }</p>
                <h1 class={classes!("site-title", error_class)}>{ answer.heading() }</h1>
                <p class="answer-short">{ spans(&answer.short, links) }</p>
            </header>
        }
    }

    fn figure(&self) -> Result<Html> {
        let Self { answer, messages, links } = *self;
        let note = spans(&answer.figure_note, links);
        let Some(run) = answer.runs.first() else {
            return Ok(html! {
                <figure class="answer-recording">
                    { for answer.real.first().map(|real| transcript::real(real, messages)) }
                    if !answer.figure_note.is_empty() { <figcaption>{ note }</figcaption> }
                </figure>
            });
        };
        let (frames, timeline) =
            (Frames::new(&run.frames, messages), timeline::view(run, messages)?);
        Ok(html! {
            <figure class="answer-figure">
                <div class="answer-still">
                    <div class="answer-frames">{ for frames.separate().map(|frame| html! { <div>{ frame }</div> }) }</div>
                    { timeline }
                </div>
                <figcaption>
                    <button class="site-button filled needs-js" data-testid="play-run" data-src={links.page(&embed_path(run))} data-title={run.title.clone()}>
                        <svg class="site-icon" viewBox="0 0 16 16" aria-hidden="true"><path d="M5 3.5v9L12.5 8z" /></svg>
                        { t!(messages, "answers-play") }
                    </button>
                    <button class="site-button" data-testid="close-run" hidden=true>{ t!(messages, "answers-close-run") }</button>
                    <a class="site-button needs-js" href={self.lab_url(run)}>{ t!(messages, "answers-open-lab") }</a>
                    <p>{ note }<span>{ t!(messages, "answers-simulated", version = versions::display_name(&run.version)) }</span></p>
                </figcaption>
            </figure>
        })
    }

    fn section(&self, section: &Section) -> Html {
        let is_versions = section.id == versions::SECTION;
        let case = |case: &Case| {
            html! {
                <div class="answer-case">
                    <h3>{ spans(&case.title, self.links) }if is_versions { { " " }{ versions::marks(&plain(&case.title), self.messages) } }</h3>
                    <div>{ for case.blocks.iter().map(|block| self.block(block)) }</div>
                </div>
            }
        };
        html! {
            <section>
                <h2 id={section.id.clone()}>{ &section.title }</h2>
                { for section.blocks.iter().map(|block| self.block(block)) }
                if is_versions { { versions::selector(self.messages) } }
                { for section.cases.iter().map(case) }
            </section>
        }
    }

    fn block(&self, block: &Block) -> Html {
        let Self { answer, messages, links } = *self;
        match block {
            Block::Paragraph(text) => html! { <p>{ spans(text, links) }</p> },
            Block::List(items) => {
                html! { <ul>{ for items.iter().map(|item| html! { <li>{ spans(item, links) }</li> }) }</ul> }
            }
            Block::Command(lines) => {
                html! { <pre class="answer-command">{ for lines.iter().map(|line| html! { <code>{ line }{ "\n" }</code> }) }</pre> }
            }
            Block::Transcript(run) => transcript::simulated(&answer.runs[*run], messages),
            // It is already shown in place of the figure.
            Block::Real(0) if answer.runs.is_empty() => Html::default(),
            Block::Real(real) => transcript::real(&answer.real[*real], messages),
            Block::Chart(values) => chart::view(values, messages),
            Block::Mistake { claim, refutation, run } => html! {
                <div class="answer-mistake">
                    <svg class="site-icon" viewBox="0 0 16 16" aria-hidden="true"><path d="m4 4 8 8M12 4l-8 8" /></svg>
                    <q>{ spans(claim, links) }</q>
                    <p>
                        { spans(refutation, links) }{ " " }
                        if let Some(run) = answer.runs.get(*run) {
                            <a class="needs-js" href={self.lab_url(run)}>{ t!(messages, "answers-see-run") }</a>
                        }
                    </p>
                </div>
            },
        }
    }

    fn other_wordings(&self) -> Html {
        let wordings = &self.answer.other_errors;
        html! {
            if !wordings.is_empty() {
                <h2>{ t!(self.messages, "answers-other-wordings") }</h2>
                <ul class="answer-wordings">{ for wordings.iter().map(|text| html! { <li>{ text }</li> }) }</ul>
            }
        }
    }

    fn lab_url(&self, run: &AnswerRun) -> String {
        self.links.page(&format!("lab/#answer={}", run.id))
    }
}

fn embed_path(run: &AnswerRun) -> String {
    format!("{EMBED_PATH}#answer={}", run.id)
}

fn plain(text: &[Span]) -> String {
    text.iter().map(Span::text).collect()
}

fn first_sentence(text: &str) -> &str {
    text.split_once(". ").map_or(text, |(first, _)| first).trim_end_matches(['.', '!'])
}
