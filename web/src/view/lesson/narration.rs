//! The text of a lesson's screen: the introduction, the large line, and notes on the run.

use slotscope_tutorial::{
    Layer, Screen, Span, Stop, StopContent, Text, lesson::VerdictSentence, plain_text, texts,
};
use yew::prelude::*;

use super::checks;
use crate::{
    i18n::reason,
    source::history::MarkKind,
    t,
    view::{ViewContext, album, code_page, lesson_blocks, prose::spans, terminal, versions},
};

/// Renders the large line and the text before it. On the way to another screen, a caption replaces them.
pub(super) fn narration(cx: ViewContext<'_>, screen: &Screen, stop: &Stop) -> Html {
    let lesson = &cx.page.lesson;
    let Some(player) = &lesson.player else { return Html::default() };
    if let Some(to) = lesson.target_stop().filter(|_| lesson.is_leaving_screen()) {
        return html! { <h1 class="say" data-testid="meanwhile">{ spans(cx, stop, &player.caption(to)) }</h1> };
    }
    if !stop.is_reached && !screen.is_interactive() {
        return not_reached(cx);
    }
    let mut all = paragraphs(screen);
    if let StopContent::Asked(index) | StopContent::Answered { quiz: index, .. } = stop.content
        && let Some(quiz) = screen.quizzes.get(index)
    {
        if index > 0 && !quiz.is_sort {
            all = vec![quiz.intro.clone()];
        }
        let is_sorted = quiz.is_sort && stop.content != StopContent::Asked(index);
        let (line, stop) = if is_sorted {
            (&quiz.explanation, stop)
        } else {
            (&quiz.question, lesson.question_stop().unwrap_or(stop))
        };
        return html! {
            <>
                { asides(cx, stop, &all) }
                <h1 class={classes!("ask", quiz.is_sort.then_some("lesson-fact"))} tabindex="-1">{ spans(cx, stop, line) }</h1>
            </>
        };
    }
    let large_line = all.pop();
    html! {
        <>
            { asides(cx, stop, player.guess_feedback(stop).into_iter().chain(&all)) }
            { lesson_blocks::event_timeline(cx, screen, stop) }
            if let Some(line) = large_line { <h1 class="say" tabindex="-1">{ spans(cx, stop, &line) }</h1> }
            if let Some(code) = &screen.code { { code_page::reasons(code, |text| spans(cx, stop, text)) } }
            { lesson_blocks::command(screen) }
            if !screen.is_interactive() { { notes(cx, screen, stop) } }
        </>
    }
}

/// The screen's paragraphs, without the sentences that the verdict card shows.
fn paragraphs(screen: &Screen) -> Vec<Text> {
    let has_card = screen.tasks().next().is_some();
    let stays = |span: &&Span| !has_card || VerdictSentence::from_span(span).is_none();
    let all = screen.paragraphs.iter().map(|text| text.iter().filter(stays).cloned().collect());
    all.filter(|text| !plain_text(text).trim().is_empty()).collect()
}

fn asides<'a>(cx: ViewContext<'_>, stop: &Stop, all: impl IntoIterator<Item = &'a Text>) -> Html {
    let all = all.into_iter().filter(|text| !text.is_empty());
    all.map(|text| html! { <p class="aside">{ spans(cx, stop, text) }</p> }).collect()
}

fn not_reached(cx: ViewContext<'_>) -> Html {
    html! { <p class="aside" data-testid="not-found">{ t!(cx.messages, "not-found") }</p> }
}

/// Renders what follows the main text. An open question has no notes: they could reveal the answer.
pub(super) fn notes(cx: ViewContext<'_>, screen: &Screen, stop: &Stop) -> Html {
    let is_explained = screen.explain(cx.page.lesson.verdict()).is_some();
    let shows_takeover = screen.plan.is_free_play && cx.page.staging.shows(&Layer::Ballot);
    let news = (shows_takeover && !is_explained).then(|| takeover_summary(cx)).flatten();
    let has_card = screen.tasks().next().is_some();
    let error = explain_last_error(cx, stop).filter(|_| !has_card);
    html! {
        <>
            if !stop.is_reached && !is_explained { { not_reached(cx) } }
            if stop.content != StopContent::Told { { lesson_blocks::command(screen) } }
            { checks::other_checks(cx, screen, stop) }
            { for album::album(cx, stop) }
            { for news.map(|text| html! { <p class="aside" data-testid="news">{ text }</p> }) }
            { for error.map(|text| html! { <p class="aside" data-testid="gloss">{ text }</p> }) }
            { lesson_blocks::limitations(cx, screen, stop) }
            { versions::differing_facts(cx, &texts(screen, stop.content)) }
        </>
    }
}

/// Summarises the result of the user's actions: the latest takeover and any lost writes.
fn takeover_summary(cx: ViewContext<'_>) -> Option<String> {
    let history = cx.run.sim.history();
    let mut past = history.marks().iter().filter(|mark| mark.at <= cx.run.now()).rev();
    let mark = past.find(|mark| mark.kind == MarkKind::Elected)?;
    let won = reason::describe_record(cx.messages, &cx.run.picture, history.record(mark.seq)?);
    let lost = cx.run.picture.ledgers.iter().map(|ledger| ledger.lost).sum::<u64>();
    let lost = (lost > 0).then(|| t!(cx.messages, "news-lost", n = lost));
    Some(format!("{won}{}{}", t!(cx.messages, "stop"), lost.unwrap_or_default()))
}

/// Explains why the user's last command failed.
pub(in crate::view) fn explain_last_error(cx: ViewContext<'_>, stop: &Stop) -> Option<String> {
    let answer = cx
        .run
        .details
        .exchanges
        .last()
        .filter(|_| !stop.ticked_buttons.is_empty())?
        .answer
        .as_ref()?;
    terminal::explain_error(cx.messages, answer)
}
