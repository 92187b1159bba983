//! The screen of a lesson: its text and buttons on the left, the cluster on the right.

use slotscope_tutorial::{
    ActionButton, Check, Layer, LinkTarget, NextLink, Player, Press, Quiz, Screen as Step, Stop,
    StopContent, Text, course, plain_text, texts,
};
use yew::prelude::*;

use super::{
    ViewContext, album, app::Event, console, lab_actions, lesson_blocks, prose::spans,
    sorting_quiz, stage, terminal, versions,
};
use crate::{
    i18n::{format_seconds, reason},
    model::{ClockMsg, LessonMsg, Msg, Overlay, START_STORY_ID, is_task},
    platform,
    scene::NodeGlyph,
    source::history::MarkKind,
    t,
};

/// Playback that is sped up by at least this factor is labelled as shortened.
const MIN_LABELLED_SPEEDUP: u64 = 3;

/// With more task buttons than this, they are laid out side by side and none is the main button.
const MAX_MAIN_TASKS: usize = 3;

/// The most bytes of text that fit above the buttons on a projector at the normal font size.
const MAX_PROJECTOR_TEXT_BYTES: usize = 170;

/// Renders the text column and the stage.
pub(super) fn lesson_screen(cx: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let lesson = &cx.page.lesson;
    let Some((player, stop)) = lesson.player.as_ref().zip(lesson.stop()) else {
        return html! {
            <>
                <main class="text-column"><div class="narration"><p class="aside">{ t!(cx.messages, "lesson-loading") }</p></div></main>
                { stage::stage(cx, canvas) }
            </>
        };
    };
    let step = player.screen(stop);
    let moves = lesson.transition.is_some();
    html! {
        <>
            <main
                class={classes!("text-column", moves.then_some("moving"), is_crowded(step, stop).then_some("full"))}
                lang={cx.page.settings.lang.tag()}
                data-testid="lesson"
                data-lesson={player.lesson().id.clone()}
                data-screen={step.id.clone()}
                data-face={content_id(stop.content)}
                data-moving={(moves || lesson.is_computing).to_string()}
                data-ticks={player.ticks().len().to_string()}
            >
                <div class="narration" aria-live="polite">{ narration(cx, step, stop) }</div>
                <div class={classes!("action-area", has_many_tasks(step, stop).then_some("many"))}>
                    { action_area(cx, step, stop) }
                    if lesson.is_computing { <p class="working">{ t!(cx.messages, "working") }</p> }
                </div>
                { terminal::terminal(cx, step, stop) }
                { terminal::input_line(cx) }
                { progress_footer(cx, stop) }
            </main>
            { stage::stage(cx, canvas) }
        </>
    }
}

/// Lists the facts that differ on the user's server version. Not shown with a question, because
/// they could reveal the answer.
fn version_notes(cx: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    let mut all = texts(step, stop.content);
    all.push(&step.simplifications);
    versions::differing_facts(cx, &all)
}

/// Whether the screen has so much content that a projector needs a smaller font.
fn is_crowded(step: &Step, stop: &Stop) -> bool {
    let length: usize = texts(step, stop.content).iter().map(|text| plain_text(text).len()).sum();
    length > MAX_PROJECTOR_TEXT_BYTES || !step.next_links.is_empty() || !step.command.is_empty()
}

/// Whether the screen has too many task buttons for one to be the main button.
fn has_many_tasks(step: &Step, stop: &Stop) -> bool {
    matches!(stop.content, StopContent::Told)
        && step.buttons.iter().filter(|action| action.task.is_some()).count() > MAX_MAIN_TASKS
}

const fn content_id(face: StopContent) -> &'static str {
    match face {
        StopContent::Told => "told",
        StopContent::Asked(_) => "asked",
        StopContent::Answered { .. } => "answered",
    }
}

/// Renders the headline and the text around it. During a transition, interim text replaces them.
fn narration(cx: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    let render = |text: &Text| spans(cx, stop, text);
    let lesson = &cx.page.lesson;
    // After a typed command, keep the task visible.
    let is_pressed = |player: &&Player| !matches!(player.presses().last(), Some(Press::Line(_)));
    if let Some((player, to)) = lesson.player.as_ref().filter(is_pressed).zip(lesson.target_stop())
    {
        return html! { <h1 class="say" data-testid="meanwhile">{ render(&player.caption(to)) }</h1> };
    }
    if !stop.is_reached {
        return html! { <p class="aside" data-testid="not-found">{ t!(cx.messages, "not-found") }</p> };
    }
    match stop.content {
        StopContent::Asked(at) => {
            let Some(quiz) = step.quizzes.get(at) else { return Html::default() };
            let lead = match at {
                _ if stop.is_missorted => sorting_quiz::wrong_column_feedback(cx, quiz),
                0 => step.paragraphs.clone(),
                _ => vec![quiz.intro.clone()],
            };
            html! {
                <>
                    { for lead.iter().map(|text| html! { <p class="aside">{ render(text) }</p> }) }
                    <h1 class="ask">{ render(&quiz.question) }</h1>
                </>
            }
        }
        StopContent::Answered { quiz, choice, right } => {
            let Some(quiz) = step.quizzes.get(quiz) else { return Html::default() };
            html! {
                <>
                    <p class="aside" data-testid="outcome" data-right={(right == Some(choice)).to_string()}>
                        { quiz_feedback(cx, stop, quiz, choice, right) }
                    </p>
                    <h1 class="say">{ render(&quiz.explanation) }</h1>
                    { lesson_blocks::command(step) }
                    { for step.checks.iter().filter_map(|check| task(cx, stop, check)) }
                    { for album::album(cx, stop) }
                    { lesson_blocks::limitations(cx, step, stop) }
                    { version_notes(cx, step, stop) }
                </>
            }
        }
        StopContent::Told => {
            let verdict =
                cx.page.lesson.player.as_ref().and_then(|player| player.guess_feedback(stop));
            // Report a takeover only if the lesson shows elections.
            let shows_takeover = cx.page.lesson.is_free() && cx.page.staging.shows(&Layer::Ballot);
            let news = shows_takeover.then(|| takeover_summary(cx)).flatten();
            let last = step.paragraphs.len().saturating_sub(1);
            // Once the user starts on the album, drop the introduction to make space for the
            // refusals.
            let is_collecting =
                step.checks.iter().any(|check| check.album) && !stop.ticked_buttons.is_empty();
            let from = if is_collecting { last } else { 0 };
            html! {
                <>
                    { for verdict.map(|text| html! { <p class="aside">{ render(text) }</p> }) }
                    { for step.paragraphs.iter().enumerate().skip(from).map(|(at, text)| if at == last {
                        html! { <>{ lesson_blocks::event_timeline(cx, step, stop) }<h1 class="say">{ render(text) }</h1></> }
                    } else {
                        html! { <p class="aside">{ render(text) }</p> }
                    }) }
                    { lesson_blocks::command(step) }
                    { for step.checks.iter().filter_map(|check| task(cx, stop, check)) }
                    { for album::album(cx, stop) }
                    { for news.map(|text| html! { <p class="aside" data-testid="news">{ text }</p> }) }
                    { for explain_last_error(cx, stop).map(|text| html! { <p class="aside" data-testid="gloss">{ text }</p> }) }
                    { lesson_blocks::limitations(cx, step, stop) }
                    { version_notes(cx, step, stop) }
                </>
            }
        }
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
pub(super) fn explain_last_error(cx: ViewContext<'_>, stop: &Stop) -> Option<String> {
    let answer = cx
        .run
        .details
        .exchanges
        .last()
        .filter(|_| !stop.ticked_buttons.is_empty())?
        .answer
        .as_ref()?;
    console::explain_error(cx.messages, answer)
}

/// Compares the user's quiz answer with the correct one.
fn quiz_feedback(
    cx: ViewContext<'_>,
    stop: &Stop,
    quiz: &Quiz,
    choice: usize,
    right: Option<usize>,
) -> Html {
    let w = cx.messages;
    let choice_text =
        |at: usize| quiz.choices.get(at).map_or_else(String::new, |it| plain_text(&it.text));
    let right = right.unwrap_or(choice);
    // On a projector the whole class answered, so "As you said" does not apply.
    if right == choice && !cx.page.settings.is_projected() {
        return html! { { t!(w, "as-you-said", answer = choice_text(choice)) } };
    }
    let why = quiz.choices.get(choice).filter(|it| right != choice && !it.feedback.is_empty());
    html! {
        <>
            if let Some(chosen) = why {
                { t!(w, "you-said", answer = choice_text(choice)) }{ spans(cx, stop, &chosen.feedback) }
            }
            { t!(w, "it-was", answer = choice_text(right)) }
        </>
    }
}

/// Renders a task with the hints requested so far.
fn task(cx: ViewContext<'_>, stop: &Stop, check: &Check) -> Option<Html> {
    if !is_task(check) {
        return None;
    }
    let lesson = &cx.page.lesson;
    let met = lesson.player.as_ref().is_some_and(|player| player.ticks().contains(&check.id));
    // Reveal one hint automatically once every task button has been tried.
    let step = lesson.screen()?;
    let mut tasks = (0..).zip(&step.buttons).filter(|(_, action)| action.task.is_some()).peekable();
    let tried = tasks.peek().is_some() && tasks.all(|(at, _)| stop.ticked_buttons.contains(&at));
    let shown = lesson.hints_of(&check.id) + usize::from(tried);
    let more = !met && shown < check.hints.len();
    Some(html! {
        <div class={classes!("task", met.then_some("met"))} data-testid="check" data-check={check.id.clone()} data-met={met.to_string()}>
            <p><span class="sign" aria-hidden="true" />{ spans(cx, stop, &check.text) }</p>
            { for progress(cx, check).filter(|_| !met) }
            if !met { { for check.hints.iter().take(shown).map(|hint| html! { <p class="hint">{ spans(cx, stop, hint) }</p> }) } }
            if more {
                <button class="again" data-testid="hint" onclick={cx.on(Msg::Lesson(LessonMsg::Hint(check.id.clone())))}>
                    { t!(cx.messages, "hint") }
                </button>
            }
        </div>
    })
}

/// Shows how much longer the check has to hold, or that it failed.
fn progress(cx: ViewContext<'_>, check: &Check) -> Option<Html> {
    let report = cx.page.lesson.player.as_ref()?.report(&check.id)?;
    let text = if report.is_missed() {
        let lost: u64 = cx.run.picture.ledgers.iter().map(|app| app.lost).sum();
        let errors: u64 = cx.run.picture.ledgers.iter().map(|app| app.errors).sum();
        t!(cx.messages, "task-missed", lost = lost, errors = errors)
    } else {
        let left_ms = report.clauses.iter().find_map(|clause| clause.left_ms)?;
        t!(cx.messages, "task-left", seconds = left_ms.div_ceil(1000))
    };
    Some(html! { <p class="hint">{ text }</p> })
}

/// Renders the screen's buttons. The main button comes first and keeps its position.
fn action_area(cx: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    let (lesson, w) = (&cx.page.lesson, cx.messages);
    let press = |press: Press| Msg::Lesson(LessonMsg::Pressed(press));
    if lesson.transition.is_some() {
        return html! { <>{ main_button(cx, "skips", t!(w, "skip"), Msg::Lesson(LessonMsg::SkipAnimation)) }{ for lesson.transition_lengths().map(|(simulated_ms, playback_ms)| html! { <p class="again">{ speedup_note(cx, simulated_ms, playback_ms) }</p> }) }</> };
    }
    if lesson.is_reviewing() {
        return html! {
            <>
                if step.plan.is_free_play { { free_play_controls(cx) } }
                if lesson.has_unfinished_task() { { main_button(cx, "", t!(w, "take-up"), Msg::Lesson(LessonMsg::ResumeTask)) } }
                { main_button(cx, if lesson.has_unfinished_task() { "quiet" } else { "" }, t!(w, "forth"), Msg::Lesson(LessonMsg::Forward)) }
                if lesson.has_repeatable_buttons() && !lesson.has_unfinished_task() { { main_button(cx, "quiet", t!(w, "try-again"), Msg::Lesson(LessonMsg::ResumeTask)) } }
                { replay_button(cx, stop) }
            </>
        };
    }
    let sorts = step.quizzes.iter().any(|quiz| quiz.is_sort);
    if let StopContent::Asked(at) = stop.content {
        if sorts {
            return sorting_quiz::columns(cx, step, Some(at));
        }
        let choices = step.quizzes.get(at).map(|quiz| quiz.choices.iter().enumerate());
        let choices: Vec<(usize, &Text)> =
            choices.into_iter().flatten().map(|(n, choice)| (n, &choice.text)).collect();
        // Show node icons only if every choice is a node; a single icon would stand out.
        let servers = choices.iter().all(|(_, text)| find_node(cx, text).is_some());
        return html! { <>{ for choices.iter().map(|(n, text)| answer_button(cx, stop, *n, text, servers)) }</> };
    }
    let wrong = matches!(stop.content, StopContent::Answered { quiz: 0, choice, right }
        if right.is_some_and(|right| right != choice) && step.quizzes.len() > 1);
    if wrong {
        return html! { <>{ main_button(cx, "", t!(w, "another-case"), press(Press::SecondQuiz)) }{ replay_button(cx, stop) }</> };
    }
    if !step.next_links.is_empty() {
        let player = lesson.player.as_ref();
        let has_manual_steps = player.is_some_and(|player| !player.lesson().worksheet.is_empty());
        return html! {
            <>
                { for step.next_links.iter().enumerate().map(|(at, item)| next_link(cx, stop, at, item)) }
                if has_manual_steps {
                    <p class="again">
                        <button data-testid="lesson-hands" onclick={cx.on(Msg::SetOverlay(Some(Overlay::Worksheet)))}>{ t!(w, "by-hand") }</button>
                        { for player.map(|player| terminal::copy_button(cx, player)) }
                    </p>
                }
            </>
        };
    }
    let tasks: Vec<(usize, &ActionButton)> =
        step.buttons.iter().enumerate().filter(|(_, action)| action.task.is_some()).collect();
    // While tasks remain, their buttons are the main ones.
    let is_busy = lesson.has_work_left();
    let leading = step.buttons.iter().enumerate().find(|(_, action)| action.task.is_none());
    html! {
        <>
            { for tasks.iter().map(|(at, item)| action_button(cx, *at, item, is_busy && !item.is_reset(), stop.ticked_buttons.contains(at))) }
            if step.plan.is_free_play { { free_play_controls(cx) } }
            if let Some((at, item)) = leading {
                { action_button(cx, at, item, true, false) }
            } else {
                { main_button(cx, if is_busy { "quiet" } else { "leads" }, if is_busy { t!(w, "leave-open") } else { t!(w, "go-on") }, press(Press::Next)) }
            }
            if !tasks.is_empty() && stop.animation_ms == 0 && !cx.page.settings.reduced_motion {
                // Reserve the replay button's space, so that nothing shifts after the first press.
                <p class="again" aria-hidden="true"><button class="hidden" disabled={true}>{ t!(w, "see-again") }</button></p>
            }
            { replay_button(cx, stop) }
            if sorts { { sorting_quiz::columns(cx, step, None) } }
        </>
    }
}

/// Renders a main button.
fn main_button(cx: ViewContext<'_>, class: impl Into<Classes>, label: String, msg: Msg) -> Html {
    html! {
        <button class={classes!("main", class.into())} key="main" data-testid="lesson-main" onclick={cx.on(msg)}>{ label }</button>
    }
}

fn replay_button(cx: ViewContext<'_>, stop: &Stop) -> Html {
    if stop.animation_ms == 0 || cx.page.settings.reduced_motion {
        return Html::default();
    }
    html! {
        <p class="again">
            <button data-testid="lesson-again" onclick={cx.on(Msg::Lesson(LessonMsg::ReplayAnimation))}>{ t!(cx.messages, "see-again") }</button>
            { speedup_note(cx, stop.at.ms_since(stop.from), stop.animation_ms) }
        </p>
    }
}

/// Renders a note if playback is much faster than simulated time.
fn speedup_note(cx: ViewContext<'_>, simulated_ms: u64, playback_ms: u64) -> Html {
    if simulated_ms < MIN_LABELLED_SPEEDUP * playback_ms {
        return Html::default();
    }
    let (passes, lasts) = (format_seconds(simulated_ms), format_seconds(playback_ms));
    html! { <span data-testid="shortened">{ t!(cx.messages, "shortened", passes = passes, lasts = lasts) }</span> }
}

/// Returns the node whose port is `text`.
fn find_node<'a>(cx: ViewContext<'a>, text: &Text) -> Option<&'a NodeGlyph> {
    cx.run.scene.by_port(plain_text(text).parse().ok()?)
}

/// Renders a quiz choice, with the node's shape and colour if the choices are nodes.
fn answer_button(cx: ViewContext<'_>, stop: &Stop, at: usize, text: &Text, servers: bool) -> Html {
    let node = find_node(cx, text).filter(|_| servers);
    let port = node.map(|node| node.port);
    let point = |port: Option<u16>| cx.on(Msg::Lesson(LessonMsg::Hover(port)));
    let glyph = node.map(|node| {
        let class = classes!("glyph", node.role.id(), ViewContext::shard_class(node.shard));
        html! {
            <svg {class} width="26" height="26" viewBox="-13 -13 26 26" aria-hidden="true">
                if node.role == crate::scene::Role::Replica {
                    <rect class="body" x="-10.5" y="-10.5" width="21" height="21" rx="6" />
                } else {
                    <circle class="body" r="11" />
                }
            </svg>
        }
    });
    let pointed = port.is_some() && cx.page.lesson.hovered_port == port;
    html! {
        <button
            class={classes!("answer", pointed.then_some("meant"))}
            key={format!("answer-{at}")}
            data-testid="lesson-answer"
            data-value={at.to_string()}
            data-guess={cx.page.frame_mode.is_guess(at).then_some("")}
            onclick={cx.on(Msg::Lesson(LessonMsg::Pressed(Press::Answer(at))))}
            onmouseenter={port.map(|port| point(Some(port)))}
            onmouseleave={port.map(|_| point(None))}
        >{ for glyph }<span>{ spans(cx, stop, text) }</span></button>
    }
}

/// Renders an action button with its input fields.
fn action_button(
    cx: ViewContext<'_>,
    at: usize,
    action: &ActionButton,
    is_main: bool,
    done: bool,
) -> Html {
    let state = &cx.page.lesson;
    let value = |blank: usize| {
        let typed = state.fields.get(&(at, blank)).cloned();
        typed.unwrap_or_else(|| action.inputs[blank].values.first().cloned().unwrap_or_default())
    };
    let press = |filled: Vec<(String, String)>| {
        Msg::Lesson(LessonMsg::Pressed(if action.actions.is_empty() {
            Press::Next
        } else {
            Press::Button(at, filled)
        }))
    };
    let label = plain_text(&action.label);
    // The value most recently picked on this screen.
    let picked = state.player.as_ref().filter(|_| done).and_then(|player| {
        let mut presses = player.presses().iter().rev();
        presses.find_map(|press| match press {
            Press::Button(of, filled) if *of == at => {
                filled.first().map(|(_, value)| value.clone())
            }
            _ => None,
        })
    });
    if let Some(picks) = action.inputs.first().filter(|blank| blank.is_picker) {
        return html! {
            <fieldset class="picks">
                <legend>{ label.clone() }</legend>
                <div class="one-of">{ for picks.values.iter().map(|pick| html! {
                    <button
                        class={classes!("main", (!is_main || picked.is_some()).then_some("quiet"), (picked.as_ref() == Some(pick)).then_some("picked"))}
                        aria-pressed={(picked.as_ref() == Some(pick)).to_string()}
                        data-testid="lesson-pick"
                        data-action={at.to_string()}
                        data-value={pick.clone()}
                        aria-label={format!("{label} {pick}")}
                        onclick={cx.on(press(vec![(picks.name.clone(), pick.clone())]))}
                    >{ pick.clone() }</button>
                }) }</div>
            </fieldset>
        };
    }
    let filled: Vec<(String, String)> =
        (0..action.inputs.len()).map(|n| (action.inputs[n].name.clone(), value(n))).collect();
    let go = press(filled);
    let entered = go.clone();
    let onkeydown = cx.link.batch_callback(move |e: KeyboardEvent| {
        (e.key() == "Enter").then(|| Event::Page(entered.clone()))
    });
    let fields = (0..action.inputs.len()).map(|n| {
        let oninput = cx.link.callback(move |e: InputEvent| {
            Event::Page(Msg::Lesson(LessonMsg::SetField(at, n, platform::value_of_input(&e))))
        });
        html! {
            <input
                class="field"
                data-testid="lesson-field"
                aria-label={format!("{label} {}", n + 1)}
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                value={value(n)}
                {oninput}
                onfocus={Callback::from(|e: FocusEvent| platform::select_all(&e))}
                onkeydown={onkeydown.clone()}
            />
        }
    });
    let class = match (is_main, action.is_destructive()) {
        (false, _) => "quiet",
        (true, true) => "breaks",
        (true, false) => "",
    };
    html! {
        <div class="action-row">
            { for fields }
            // No tick after a failed check: it would reward the action that caused the failure.
            { main_button(cx, classes!(class, (done && !state.has_missed()).then_some("did")), label, go) }
        </div>
    }
}

/// Renders the node actions and clock controls of a free-play screen.
fn free_play_controls(cx: ViewContext<'_>) -> Html {
    let (w, playing) = (cx.messages, cx.page.playback.playing);
    html! {
        <>
            <div class="by-hand">{ lab_actions::basic_action_panel(cx) }</div>
            <div class="clock-row">
                <button data-testid="play" aria-pressed={playing.to_string()} onclick={cx.on(Msg::Clock(ClockMsg::TogglePlay))}>
                    { if playing { t!(w, "pause") } else { t!(w, "play") } }
                </button>
                <button data-testid="begin-again" onclick={cx.on(Msg::Lesson(LessonMsg::ReplayAnimation))}>{ t!(w, "begin-again") }</button>
                <span class="clock" data-testid="clock">{ t!(w, "n-seconds", n = format_seconds(cx.run.now().as_millis())) }</span>
            </div>
        </>
    }
}

/// Renders a link to the next lesson, the course map or the Lab.
fn next_link(cx: ViewContext<'_>, stop: &Stop, at: usize, link: &NextLink) -> Html {
    let w = cx.messages;
    let (to, destination) = match &link.to {
        LinkTarget::Lesson(id) => {
            (format!("lesson-{id}"), t!(w, "door-lesson", n = course::shown_number(id)))
        }
        LinkTarget::Map => ("map".into(), t!(w, "learn")),
        LinkTarget::Situation(_) => ("lab".into(), t!(w, "door-lab-scene")),
        LinkTarget::Lab(None) => ("lab".into(), t!(w, "door-lab")),
        LinkTarget::Lab(Some(_)) => ("lab".into(), t!(w, "door-lab-scene")),
    };
    html! {
        <button
            class={classes!("link-card", (at == 0).then_some("first"))}
            key={format!("door-{at}")}
            data-testid="lesson-door"
            data-to={to}
            onclick={cx.on(Msg::Lesson(LessonMsg::FollowLink(at)))}
        >
            <b>{ spans(cx, stop, &link.label) }</b>{ destination }
            <svg class="go" width="20" height="14" viewBox="0 0 20 14" aria-hidden="true"><path d="M1 7h17M12 1l6 6-6 6" /></svg>
        </button>
    }
}

/// Renders the Back button and one progress bar per screen, ticked if a task was completed there.
fn progress_footer(cx: ViewContext<'_>, stop: &Stop) -> Html {
    let Some(player) = &cx.page.lesson.player else { return Html::default() };
    let back = (stop.screen > 0).then(|| html! {
        <button data-testid="lesson-back" onclick={cx.on(Msg::Lesson(LessonMsg::Back))}>{ t!(cx.messages, "back") }</button>
    });
    if player.lesson().id == START_STORY_ID {
        return html! { <nav class="foot">{ for back }</nav> };
    }
    let reached = player.current_stop().screen;
    let bars = player.lesson().screens.iter().enumerate().map(|(at, step)| {
        // Only tasks earn a tick; visiting a screen does not.
        let mut tasks = step.checks.iter().filter(|check| is_task(check));
        let ticked = tasks.any(|check| player.ticks().contains(&check.id));
        let class = classes!(
            (at <= reached).then_some("seen"),
            (at == stop.screen).then_some("now"),
            ticked.then_some("tick"),
        );
        html! { <i {class} title={step.title.clone()} /> }
    });
    let place =
        t!(cx.messages, "lesson-place", n = stop.screen + 1, of = player.lesson().screens.len());
    html! {
        <nav class="foot" aria-label={t!(cx.messages, "lesson-screens")}>
            { for back }
            <span class="screens" role="img" aria-label={place}>{ for bars }</span>
            { versions::version_button(cx) }
        </nav>
    }
}
