//! The Lab embedded in an article or a slide: cluster, status, clock, and a link to the whole Lab.

use slotscope_tutorial::answer::AnswerRun;
use yew::prelude::*;

use super::{ViewContext, projector, sentence, stage, status, timeline};
use crate::{model::Msg, t};

/// Renders the embedded Lab.
pub(super) fn embedded_lab(cx: ViewContext<'_>, canvas: &NodeRef) -> Html {
    // The selected node's status takes priority.
    let (lead, headline) = status::describe_selected(cx)
        .map_or_else(|| projector::captions(cx), |headline| (None, headline));
    html! {
        <>
            { stage::stage(cx, canvas) }
            <main class="text-column excerpt">
                <h1 class="unseen">{ t!(cx.messages, "title-lab") }</h1>
                <div class="narration" aria-live="polite">
                    if let Some(figure) = cx.run.unchanged_figure().filter(|_| cx.run.selected.is_none()) {
                        { figure_narration(cx, figure) }
                    } else {
                        { for lead.map(|text| html! { <p class="aside">{ sentence(cx, &text) }</p> }) }
                        <p class="say" data-testid="now">{ sentence(cx, &headline) }</p>
                    }
                </div>
                { timeline::playback_controls(cx) }
                <button class="link" data-testid="in-full" onclick={cx.on(Msg::OpenFullPage)}>{ t!(cx.messages, "in-full") }</button>
            </main>
        </>
    }
}

/// The latest caption and reply of an answer's figure.
fn figure_narration(cx: ViewContext<'_>, figure: &AnswerRun) -> Html {
    let now = cx.run.now();
    let frame = figure.frames.iter().rfind(|frame| frame.at <= now);
    let exchange = figure.exchanges.iter().rfind(|exchange| exchange.at <= now);
    html! {
        <>
            <p class="figure-context">
                { t!(cx.messages, "n-seconds", n = now.as_millis() / 1000) }
                if frame.is_some() { <span>{ " · " }{ &figure.title }</span> }
            </p>
            <p class="say" data-testid="now">{ sentence(cx, frame.map_or(&figure.title, |frame| &frame.caption)) }</p>
            if let Some(exchange) = exchange {
                <pre class="site-terminal" tabindex="0">{ format!("{}> {}\n{}", exchange.port, exchange.command, exchange.reply) }</pre>
            }
            if now >= figure.ends_at {
                <button class="link" data-testid="figure-again" onclick={cx.on(Msg::PlayFigure(Box::new(figure.clone())))}>{ t!(cx.messages, "see-again") }</button>
            }
        </>
    }
}

/// For the whole Lab: a link back to the answer, and the captions so far.
pub(super) fn figure_context(cx: ViewContext<'_>, figure: &AnswerRun) -> Html {
    let past = figure.frames.iter().filter(|frame| frame.at <= cx.run.now());
    let captions: Vec<&str> = past.map(|frame| frame.caption.as_str()).collect();
    html! {
        <p class="aside">
            <a href={cx.links.page(&figure.path)}>{ &figure.title }</a><br /><b>{ captions.join(" → ") }</b>
        </p>
    }
}
