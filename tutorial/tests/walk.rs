//! The walk: every screen and every answer of every lesson, played without a browser.
//!
//! It enforces the rules in `docs/writing-lessons.md`, and compares each number in the text with
//! the run. It reports all problems, each with its lesson, screen and sentence.

#![expect(clippy::unwrap_used, clippy::panic, reason = "what helpers cannot do ends the test")]

mod tasks;
mod typed;

use std::{collections::BTreeMap, path::Path, rc::Rc, time::Instant};

use slotscope_core::{sim::What, time::Instant as WorldTime};
use slotscope_tutorial::{
    ActionButton, Check, Layer, Lesson, LinkTarget, Player, Press, Quiz, Screen, Span, Stop,
    StopContent, Text, TimelineMoment, load_dir, plain_text, texts,
};

/// Words on a screen; a Chinese character counts as one.
const WORDS_MAX: [(&str, usize); 2] = [("en", 60), ("zh", 100)];
/// In the start story the reader can kill a server at any time. This many instants are tried.
const KILLS: u64 = 20;
const BETWEEN_KILLS_MS: u64 = 137;

/// The problems found so far, without duplicates.
#[derive(Default)]
struct Problems(Vec<String>);

impl Problems {
    fn add(&mut self, lesson: &Lesson, screen: &Screen, problem: impl AsRef<str>) {
        let line = format!("{} {} #{}: {}", lesson.id, lesson.lang, screen.id, problem.as_ref());
        if !self.0.contains(&line) {
            self.0.push(line);
        }
    }
}

#[test]
fn every_lesson_can_be_walked() {
    let lessons = load_dir(&Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")).unwrap();
    // In the order of the map.
    let mut ids: Vec<String> = lessons.iter().map(|(_, lesson)| lesson.id.clone()).collect();
    ids.dedup();
    let only = std::env::var("LESSON").ok();
    let mut problems = Problems::default();
    for (lang, lesson) in lessons {
        if only.as_ref().is_some_and(|only| *only != lesson.id) {
            continue;
        }
        let began = Instant::now();
        let lesson = Rc::new(lesson);
        check_structure(&lesson, &ids, &mut problems);
        tasks::feedback::check_texts(&lesson, &mut problems);
        // All languages have the same runs; `lessons.rs` checks that.
        let stops = if lang == "en" {
            walk(&lesson, &mut problems)
        } else {
            walk_main_path(&lesson, &mut problems)
        };
        let took = began.elapsed().as_secs_f32();
        println!("lesson {} in {lang}: {stops} stops, {took:.1} s", lesson.id);
    }
    let all = problems.0.join("\n  ");
    assert!(problems.0.is_empty(), "{} complaints:\n  {all}", problems.0.len());
}

/// With `TRACE=yes`, prints the actions and replies that led to the current stop, for lesson
/// authors.
fn trace(player: &Player) {
    if std::env::var_os("TRACE").is_none() {
        return;
    }
    let (stop, screen) = (player.current_stop(), player.screen(player.current_stop()));
    println!("{} {:?}, from {} to {}", screen.id, stop.content, stop.from, stop.at);
    let mut world = player.world(stop);
    world.seek(stop.at);
    for record in world.records(0).iter().filter(|record| record.at > stop.from) {
        match &record.what {
            What::Did(action) => println!("  {} {action}", record.at),
            What::Answer(text) => println!("  {} {text}", record.at),
            _ => {}
        }
    }
}

/// Checks the rules that need no run.
fn check_structure(lesson: &Lesson, ids: &[String], problems: &mut Problems) {
    let mut passive_screens = 0;
    for screen in &lesson.screens {
        let acts = screen.buttons.iter().any(|button| !button.actions.is_empty())
            || !screen.quizzes.is_empty();
        let is_interactive = acts || screen.plan.is_free_play || !screen.next_links.is_empty();
        passive_screens = if is_interactive { 0 } else { passive_screens + 1 };
        if passive_screens == 3 {
            problems.add(lesson, screen, "three screens in a row without a deed or a question");
        }
        if screen.quizzes.len() > 2 && !screen.quizzes[0].is_sort {
            problems.add(lesson, screen, "more than a question and its second situation");
        }
        for span in screen.paragraphs.iter().flatten() {
            // A repair procedure opens beside the lesson, for the reader's own cluster.
            if let Span::Link { to, .. } = span
                && !to.starts_with("#/repairs/")
            {
                problems.add(lesson, screen, format!("a link leads away: {to}"));
            }
        }
    }
    let Some(last) = lesson.screens.last() else { return };
    if !(2..=3).contains(&last.next_links.len()) {
        problems.add(lesson, last, "the last screen has two or three doors");
    }
    let next = ids.iter().skip_while(|id| **id != lesson.id).nth(1);
    let first = last.next_links.first().map(|link| &link.to);
    if let Some(next) = next.filter(|next| first != Some(&LinkTarget::Lesson((*next).clone()))) {
        problems.add(lesson, last, format!("the first door is `to: next`, to lesson {next}"));
    }
    for link in &last.next_links {
        match &link.to {
            LinkTarget::Lesson(id) if !ids.contains(id) => {
                problems.add(lesson, last, format!("there is no lesson {id}"));
            }
            LinkTarget::Lab(Some(scene)) if lesson.scene_index(Some(scene)).is_none() => {
                problems.add(lesson, last, format!("there is no scene {scene}"));
            }
            LinkTarget::Lab(_) if link.goal.is_empty() && lesson.part > 0 => {
                problems.add(lesson, last, "a door into the lab has a goal: `done`");
            }
            LinkTarget::Situation(name) => {
                let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("situations");
                if !folder.join(format!("{name}.txt")).exists() {
                    problems.add(lesson, last, format!("there is no situation {name}"));
                }
            }
            LinkTarget::Lesson(_) | LinkTarget::Map | LinkTarget::Lab(_) => {}
        }
    }
    if last.simplifications.is_empty() && lesson.part > 0 {
        problems.add(lesson, last, "the last screen says what the model leaves out");
    }
}

/// Plays the lesson with right answers, and also tries every other answer.
fn walk(lesson: &Rc<Lesson>, problems: &mut Problems) -> usize {
    let mut player = Player::open(Rc::clone(lesson)).unwrap();
    if lesson.screens[0].plan.keeps_running {
        for n in 1..KILLS {
            let mut early = player.clone();
            let at = early.current_stop().at.plus_ms(n * BETWEEN_KILLS_MS);
            early.catch_up(at);
            play_to_end(&mut early, problems, false);
        }
    }
    let stops = play_to_end(&mut player, problems, true);
    check_replay(&player, problems);
    stops
}

/// Plays only the main path, for a translation of a lesson that was already walked.
fn walk_main_path(lesson: &Rc<Lesson>, problems: &mut Problems) -> usize {
    play_to_end(&mut Player::open(Rc::clone(lesson)).unwrap(), problems, false)
}

/// Plays on to the end; `every_answer` tries all answers and buttons on the way.
fn play_to_end(player: &mut Player, problems: &mut Problems, every_answer: bool) -> usize {
    let mut stops = 0;
    loop {
        check_text(player, problems);
        trace(player);
        stops += 1;
        let stop = player.current_stop().clone();
        let screen = player.screen(&stop).clone();
        let lesson = player.lesson().clone();
        if let StopContent::Asked(quiz) = stop.content {
            let quiz = &screen.quizzes[quiz];
            if quiz.is_sort {
                stops += sort_fact(player, quiz, problems);
                continue;
            }
            if quiz.explanation.is_empty() {
                for choice in 1..quiz.choices.len() {
                    press(&mut player.clone(), &Press::Answer(choice), problems);
                }
                press(player, &Press::Answer(0), problems);
                continue;
            }
            press(player, &Press::Answer(0), problems);
            let StopContent::Answered { right, .. } = player.current_stop().content else {
                continue;
            };
            let Some(right) = right else {
                let problem =
                    format!("not exactly one answer is right: {}", plain_text(&quiz.question));
                problems.add(&lesson, &screen, problem);
                continue;
            };
            check_right_choice(quiz, right, &lesson, &screen, problems);
            let mut is_tried = !every_answer || screen.quizzes.len() < 2;
            for choice in (0..quiz.choices.len()).filter(|choice| *choice != right) {
                let mut other = player.clone();
                other.replace_answer(choice);
                check_text(&other, problems);
                stops += 1;
                if !core::mem::replace(&mut is_tried, true) {
                    press(&mut other, &Press::SecondQuiz, problems);
                    play_second_quiz(&mut other, problems, &mut stops);
                }
            }
            player.replace_answer(right);
            trace(player);
            check_text(player, problems);
        }
        if player.current_stop().screen + 1 == lesson.screens.len() {
            return stops;
        }
        stops += tasks(player, problems, every_answer);
        advance(player, problems, every_answer);
    }
}

/// A fact goes into the wrong column first, then into the right one.
fn sort_fact(player: &mut Player, quiz: &Quiz, problems: &mut Problems) -> usize {
    for wrong in [true, false] {
        let column = quiz.choices.iter().position(|choice| choice.is_right != wrong);
        press(player, &Press::Answer(column.unwrap()), problems);
        assert_eq!(player.current_stop().is_missorted, wrong, "{}", plain_text(&quiz.question));
        check_text(player, problems);
    }
    1
}

/// Checks that the run confirms the choice for which the explanation is written.
fn check_right_choice(
    quiz: &Quiz,
    right: usize,
    lesson: &Lesson,
    screen: &Screen,
    problems: &mut Problems,
) {
    if !quiz.choices[right].is_right {
        let answer = plain_text(&quiz.choices[right].text);
        problems.add(
            lesson,
            screen,
            format!("the run answers “{answer}”, and the rule is written for another answer"),
        );
    }
}

/// Tries all answers of a second quiz, then goes to the next screen.
fn play_second_quiz(player: &mut Player, problems: &mut Problems, stops: &mut usize) {
    check_text(player, problems);
    let quiz = player.screen(player.current_stop()).quizzes[1].clone();
    press(player, &Press::Answer(0), problems);
    if matches!(player.current_stop().content, StopContent::Answered { right: None, .. }) {
        let (lesson, screen) = (player.lesson(), player.screen(player.current_stop()));
        problems.add(lesson, screen, "not exactly one answer of the second question is right");
    }
    if let StopContent::Answered { right: Some(right), .. } = player.current_stop().content {
        check_right_choice(
            &quiz,
            right,
            player.lesson(),
            player.screen(player.current_stop()),
            problems,
        );
    }
    trace(player);
    for choice in 0..quiz.choices.len() {
        player.replace_answer(choice);
        check_text(player, problems);
        *stops += 1;
    }
    advance(player, problems, false);
}

/// Presses each button that stays on its screen, with all its inputs.
fn tasks(player: &mut Player, problems: &mut Problems, every_answer: bool) -> usize {
    let screen = player.screen(player.current_stop()).clone();
    let is_task =
        |check: &&Check| !check.clauses.is_empty() && !check.hints.is_empty() && !check.album;
    for check in screen.checks.iter().filter(is_task) {
        if player.ticks().contains(&check.id) {
            let problem = format!("met before it is tried: {}", plain_text(&check.text));
            problems.add(player.lesson(), &screen, problem);
        }
    }
    if every_answer {
        tasks::feedback::check_verdicts(player, problems);
    }
    let mut stops = 0;
    for (at, button) in
        screen.buttons.iter().enumerate().filter(|(_, button)| button.task.is_some())
    {
        let picks = input_combinations(button);
        for inputs in picks.iter().skip(1).filter(|_| every_answer) {
            let mut other = player.clone();
            press(&mut other, &Press::Button(at, inputs.clone()), problems);
            check_text(&other, problems);
            stops += 1;
        }
        // The nth task takes the nth pick, so that two of them do not do the same.
        let inputs = picks.get(at).or(picks.first()).cloned().unwrap_or_default();
        press(player, &Press::Button(at, inputs), problems);
        check_text(player, problems);
        stops += 1;
    }
    for check in screen.checks.iter().filter(|check| !check.optional) {
        if !player.ticks().contains(&check.id) {
            let problem = format!("not met on the main way: {}", plain_text(&check.text));
            problems.add(player.lesson(), &screen, problem);
        }
    }
    stops
}

/// Goes to the next screen, trying each input of the button.
fn advance(player: &mut Player, problems: &mut Problems, every_answer: bool) {
    let screen = player.screen(player.current_stop()).clone();
    let leading = screen.buttons.iter().enumerate().find(|(_, button)| button.task.is_none());
    let Some((at, button)) = leading else { return press(player, &Press::Next, problems) };
    let combinations = input_combinations(button);
    for inputs in combinations.iter().skip(1).filter(|_| every_answer) {
        let mut other = player.clone();
        press(&mut other, &Press::Button(at, inputs.clone()), problems);
        check_text(&other, problems);
    }
    press(player, &Press::Button(at, combinations[0].clone()), problems);
}

/// All combinations of a button's inputs.
fn input_combinations(button: &ActionButton) -> Vec<Vec<(String, String)>> {
    let mut combinations = vec![Vec::new()];
    for input in &button.inputs {
        let values = if input.is_picker {
            &input.values[..]
        } else {
            &input.values[input.values.len() - 1..]
        };
        combinations = combinations
            .iter()
            .flat_map(|combination: &Vec<(String, String)>| {
                values.iter().map(move |value| {
                    let mut combination = combination.clone();
                    combination.push((input.name.clone(), value.clone()));
                    combination
                })
            })
            .collect();
    }
    combinations
}

fn press(player: &mut Player, press: &Press, problems: &mut Problems) {
    let ticks = player.ticks().clone();
    let (lesson, screen) = (player.lesson().clone(), player.screen(player.current_stop()).clone());
    if let Err(problem) = player.press(press) {
        panic!("{} #{}: {press:?}: {problem}", lesson.id, screen.id);
    }
    if !player.current_stop().is_reached {
        let at = player.current_stop().at;
        let problem = format!("no stop within a minute after {press:?} (the world is at {at})");
        problems.add(&lesson, player.screen(player.current_stop()), problem);
    }
    if !player.ticks().is_superset(&ticks) {
        problems.add(&lesson, &screen, "something that was achieved is taken back");
    }
    let upcoming =
        lesson.screens.iter().skip(player.current_stop().screen + 1).flat_map(|one| &one.checks);
    for check in upcoming.filter(|check| !check.album && player.ticks().contains(&check.id)) {
        problems.add(&lesson, &screen, format!("`{}` is ticked before it is asked", check.id));
    }
}

/// Checks the visible text: its length, its new terms and its ports.
fn check_text(player: &Player, problems: &mut Problems) {
    let stop = player.current_stop();
    let (lesson, screen) = (player.lesson(), player.screen(stop));
    let visible = texts(screen, stop.content);
    // Only one verdict is visible at a time, so each has its own limit.
    let outcomes = || visible.iter().copied().flatten().filter(|span| tasks::is_outcome(span));
    let without_outcomes = |text: &Text| -> Text {
        text.iter().filter(|span| !tasks::is_outcome(span)).cloned().collect()
    };
    let length: usize =
        visible.iter().map(|text| count(&plain_text(&without_outcomes(text)))).sum();
    let limit = WORDS_MAX.iter().find(|(lang, _)| *lang == lesson.lang).map_or(60, |(_, max)| *max);
    if length > limit && screen.next_links.is_empty() {
        problems.add(lesson, screen, format!("{length} words at once, {limit} are enough"));
    }
    for words in outcomes().map(Span::text).filter(|words| count(words) > limit / 2) {
        problems.add(lesson, screen, format!("more than half a screen of words: {words}"));
    }
    let terms = visible.iter().flat_map(|text| text.iter());
    if terms.filter(|span| matches!(span, Span::Term { .. })).count() > 1 {
        problems.add(lesson, screen, "two new words at once");
    }
    if let Some(problem) = tasks::feedback::disagreement(player) {
        problems.add(lesson, screen, problem);
    }
    check_ports(player, stop, &visible, problems);
}

/// Compares the numbers in the text with the run. They are written for the main path, before any
/// task.
fn check_numbers(player: &Player, stop: &Stop, problems: &mut Problems) {
    if !stop.ticked_buttons.is_empty() {
        return;
    }
    let screen = player.screen(stop);
    let spans = texts(screen, stop.content).into_iter().flatten();
    for span in spans.filter(|span| !tasks::is_outcome(span)) {
        let Span::Run { text, ask } = span else { continue };
        let actual = stop.value(ask).unwrap_or("nothing");
        if actual != text {
            let problem = format!("the text says {text}, the run says {actual}: {ask}");
            problems.add(player.lesson(), screen, problem);
        }
    }
    let when = |moment: &TimelineMoment| {
        stop.value(&moment.query).and_then(|actual| actual.parse::<u64>().ok())
    };
    let times: Vec<Option<u64>> = screen.timeline.iter().map(when).collect();
    let is_visible = !matches!(stop.content, StopContent::Asked(_));
    if is_visible && !(times.iter().all(Option::is_some) && times.is_sorted()) {
        problems.add(player.lesson(), screen, format!("the line of time is none: {times:?}"));
    }
}

/// Checks that every server in the text is on the stage.
fn check_ports(player: &Player, stop: &Stop, visible: &[&Text], problems: &mut Problems) {
    let words: String = visible.iter().map(|text| plain_text(text) + " ").collect();
    let scene = &player.scene_of(stop).plan;
    let layers = player.layers(stop);
    for number in words.split(|c: char| !c.is_ascii_digit()).filter_map(|n| n.parse::<u16>().ok()) {
        let named = (7000..7100).contains(&number);
        if named && !scene.nodes.iter().any(|node| node.port == number) {
            let problem = format!("{number} is not on the stage");
            problems.add(player.lesson(), player.screen(stop), problem);
        }
        if named && !layers.iter().any(|layer| matches!(layer, Layer::Nodes | Layer::Owners)) {
            let problem = format!("{number} is named, and no server is shown");
            problems.add(player.lesson(), player.screen(stop), problem);
        }
    }
}

fn count(text: &str) -> usize {
    let is_wide = |c: char| u32::from(c) >= 0x2E80;
    let is_mark = |c: char| "，。：；？！「」、（）".contains(c);
    let words = text.split(|c: char| is_wide(c) || c.is_whitespace());
    let latin = words.filter(|word| word.chars().any(char::is_alphanumeric)).count();
    latin + text.chars().filter(|c| is_wide(*c) && !is_mark(*c)).count()
}

/// Checks the numbers, and that replaying the presses gives the same run, which saved progress
/// relies on.
fn check_replay(player: &Player, problems: &mut Problems) {
    for stop in player.stops() {
        check_numbers(player, stop, problems);
    }
    let lesson = Rc::new(player.lesson().clone());
    if lesson.screens[0].plan.keeps_running {
        return;
    }
    let json = serde_json::to_string(player.presses()).unwrap();
    let presses: Vec<Press> = serde_json::from_str(&json).unwrap();
    let replayed = Player::replay(Rc::clone(&lesson), &presses).unwrap();
    let digests = |player: &Player| -> BTreeMap<usize, u64> {
        let stops = player.stops().iter().enumerate();
        stops
            .map(|(at, stop)| {
                let mut world = player.world(stop);
                world.seek(stop.at);
                (at, world.digest())
            })
            .collect()
    };
    let same = replayed.stops() == player.stops() && replayed.ticks() == player.ticks();
    if !same || digests(&replayed) != digests(player) {
        problems.add(&lesson, &lesson.screens[0], "coming back leads to another run");
    }
    assert!(player.current_stop().at > WorldTime::ZERO);
}
