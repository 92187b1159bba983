//! The walk: every screen and every answer of every lesson, played without a browser.
//!
//! It holds the rules that keep a beginner from getting lost (`docs/writing-lessons.md` lists them), and
//! compares each number in the prose with the run's. It names lesson, screen and sentence, and
//! lists everything that it finds, not only the first.

#![expect(clippy::unwrap_used, clippy::panic, reason = "what helpers cannot do ends the test")]

mod tasks;
mod typed;

use std::{collections::BTreeMap, path::Path, rc::Rc, time::Instant};

use slotscope_core::{sim::What, time::Instant as WorldTime};
use slotscope_tutorial::{
    ActionButton, Check, Layer, Lesson, LinkTarget, Player, Press, Quiz, Screen, Span, Stop,
    StopContent, Text, TimelineMoment, load_dir, plain, texts,
};

/// Words on a screen; a Chinese character counts as one.
const WORDS_MAX: [(&str, usize); 2] = [("en", 60), ("zh", 100)];
/// The start story may be killed at any of so many instants, this far apart.
const KILLS: u64 = 20;
const BETWEEN_KILLS_MS: u64 = 137;

/// What the walk complains about.
#[derive(Default)]
struct Complaints(Vec<String>);

impl Complaints {
    fn add(&mut self, lesson: &Lesson, screen: &Screen, what: impl AsRef<str>) {
        let line = format!("{} {} #{}: {}", lesson.id, lesson.lang, screen.id, what.as_ref());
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
    let mut complaints = Complaints::default();
    for (lang, lesson) in lessons {
        if only.as_ref().is_some_and(|only| *only != lesson.id) {
            continue;
        }
        let began = Instant::now();
        let lesson = Rc::new(lesson);
        shape(&lesson, &ids, &mut complaints);
        // The runs of both languages are the same; `lessons.rs` holds that.
        let stops = if lang == "en" {
            walk(&lesson, &mut complaints)
        } else {
            main_way(&lesson, &mut complaints)
        };
        let took = began.elapsed().as_secs_f32();
        println!("lesson {} in {lang}: {stops} stops, {took:.1} s", lesson.id);
    }
    let all = complaints.0.join("\n  ");
    assert!(complaints.0.is_empty(), "{} complaints:\n  {all}", complaints.0.len());
}

/// `TRACE=yes LESSON=04` tells what happens on the way: for who writes a lesson.
fn trace(player: &Player) {
    if std::env::var_os("TRACE").is_none() {
        return;
    }
    let (stop, screen) = (player.last(), player.screen(player.last()));
    println!("{} {:?}, from {} to {}", screen.id, stop.face, stop.from, stop.at);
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

/// What can be seen without a run.
fn shape(lesson: &Lesson, ids: &[String], complaints: &mut Complaints) {
    let mut since_deed = 0;
    for screen in &lesson.screens {
        let acts =
            screen.deeds.iter().any(|deed| !deed.acts.is_empty()) || !screen.quizzes.is_empty();
        let is_busy = acts || screen.clock.free || !screen.doors.is_empty();
        since_deed = if is_busy { 0 } else { since_deed + 1 };
        if since_deed == 3 {
            complaints.add(lesson, screen, "three screens in a row without a deed or a question");
        }
        if screen.quizzes.len() > 2 && !screen.quizzes[0].sorts {
            complaints.add(lesson, screen, "more than a question and its second situation");
        }
        for span in screen.told.iter().flatten() {
            // A repair procedure opens beside the lesson, for the reader's own cluster.
            if let Span::Link { to, .. } = span
                && !to.starts_with("#/repairs/")
            {
                complaints.add(lesson, screen, format!("a link leads away: {to}"));
            }
        }
    }
    let Some(last) = lesson.screens.last() else { return };
    if !(2..=3).contains(&last.doors.len()) {
        complaints.add(lesson, last, "the last screen has two or three doors");
    }
    let next = ids.iter().skip_while(|id| **id != lesson.id).nth(1);
    let first = last.doors.first().map(|door| &door.to);
    if let Some(next) = next.filter(|next| first != Some(&LinkTarget::Lesson((*next).clone()))) {
        complaints.add(lesson, last, format!("the first door is `to: next`, to lesson {next}"));
    }
    for door in &last.doors {
        match &door.to {
            LinkTarget::Lesson(id) if !ids.contains(id) => {
                complaints.add(lesson, last, format!("there is no lesson {id}"));
            }
            LinkTarget::Lab(Some(scene)) if lesson.scene(Some(scene)).is_none() => {
                complaints.add(lesson, last, format!("there is no scene {scene}"));
            }
            LinkTarget::Lab(_) if door.done.is_empty() && lesson.part > 0 => {
                complaints.add(lesson, last, "a door into the lab has a goal: `done`");
            }
            LinkTarget::Situation(name) => {
                let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("situations");
                if !folder.join(format!("{name}.txt")).exists() {
                    complaints.add(lesson, last, format!("there is no situation {name}"));
                }
            }
            LinkTarget::Lesson(_) | LinkTarget::Map | LinkTarget::Lab(_) => {}
        }
    }
    if last.leaves_out.is_empty() && lesson.part > 0 {
        complaints.add(lesson, last, "the last screen says what the model leaves out");
    }
}

/// From the first to the last screen with right answers; at every question all other answers too.
fn walk(lesson: &Rc<Lesson>, complaints: &mut Complaints) -> usize {
    let mut player = Player::open(Rc::clone(lesson)).unwrap();
    if lesson.screens[0].clock.runs {
        for n in 1..KILLS {
            let mut early = player.clone();
            let at = early.last().at.plus_ms(n * BETWEEN_KILLS_MS);
            early.catch_up(at);
            through(&mut early, complaints, false);
        }
    }
    let stops = through(&mut player, complaints, true);
    again(&player, complaints);
    stops
}

/// One way through the lesson: for a language whose runs were walked already.
fn main_way(lesson: &Rc<Lesson>, complaints: &mut Complaints) -> usize {
    through(&mut Player::open(Rc::clone(lesson)).unwrap(), complaints, false)
}

/// Plays on to the end; `every_answer` tries all answers and buttons on the way.
fn through(player: &mut Player, complaints: &mut Complaints, every_answer: bool) -> usize {
    let mut stops = 0;
    loop {
        look(player, complaints);
        trace(player);
        stops += 1;
        let stop = player.last().clone();
        let screen = player.screen(&stop).clone();
        let lesson = player.lesson().clone();
        if let StopContent::Asked(quiz) = stop.face {
            let quiz = &screen.quizzes[quiz];
            if quiz.sorts {
                stops += sorted(player, quiz, complaints);
                continue;
            }
            if quiz.rule.is_empty() {
                for choice in 1..quiz.choices.len() {
                    press(&mut player.clone(), &Press::Answer(choice), complaints);
                }
                press(player, &Press::Answer(0), complaints);
                continue;
            }
            press(player, &Press::Answer(0), complaints);
            let StopContent::Answered { right, .. } = player.last().face else { continue };
            let Some(right) = right else {
                let what = format!("not exactly one answer is right: {}", plain(&quiz.question));
                complaints.add(&lesson, &screen, what);
                continue;
            };
            expected(quiz, right, &lesson, &screen, complaints);
            let mut is_tried = !every_answer || screen.quizzes.len() < 2;
            for choice in (0..quiz.choices.len()).filter(|choice| *choice != right) {
                let mut other = player.clone();
                other.instead(choice);
                look(&other, complaints);
                stops += 1;
                if !core::mem::replace(&mut is_tried, true) {
                    press(&mut other, &Press::Again, complaints);
                    second(&mut other, complaints, &mut stops);
                }
            }
            player.instead(right);
            trace(player);
            look(player, complaints);
        }
        if player.last().screen + 1 == lesson.screens.len() {
            return stops;
        }
        stops += tasks(player, complaints, every_answer);
        on(player, complaints, every_answer);
    }
}

/// A fact goes into the wrong column first, then into the right one.
fn sorted(player: &mut Player, quiz: &Quiz, complaints: &mut Complaints) -> usize {
    for wrong in [true, false] {
        let column = quiz.choices.iter().position(|choice| choice.right != wrong);
        press(player, &Press::Answer(column.unwrap()), complaints);
        assert_eq!(player.last().missed, wrong, "{}", plain(&quiz.question));
        look(player, complaints);
    }
    1
}

/// What is said after the outcome fits only one answer.
fn expected(
    quiz: &Quiz,
    right: usize,
    lesson: &Lesson,
    screen: &Screen,
    complaints: &mut Complaints,
) {
    if !quiz.choices[right].right {
        let is = plain(&quiz.choices[right].text);
        complaints.add(
            lesson,
            screen,
            format!("the run answers “{is}”, and the rule is written for another answer"),
        );
    }
}

/// All answers of a second question; then the way on must be open.
fn second(player: &mut Player, complaints: &mut Complaints, stops: &mut usize) {
    look(player, complaints);
    let quiz = player.screen(player.last()).quizzes[1].clone();
    press(player, &Press::Answer(0), complaints);
    if matches!(player.last().face, StopContent::Answered { right: None, .. }) {
        let (lesson, screen) = (player.lesson(), player.screen(player.last()));
        complaints.add(lesson, screen, "not exactly one answer of the second question is right");
    }
    if let StopContent::Answered { right: Some(right), .. } = player.last().face {
        expected(&quiz, right, player.lesson(), player.screen(player.last()), complaints);
    }
    trace(player);
    for choice in 0..quiz.choices.len() {
        player.instead(choice);
        look(player, complaints);
        *stops += 1;
    }
    on(player, complaints, false);
}

/// The buttons that stay on their screen, each with all that can be picked.
fn tasks(player: &mut Player, complaints: &mut Complaints, every_answer: bool) -> usize {
    let screen = player.screen(player.last()).clone();
    let is_task =
        |check: &&Check| !check.clauses.is_empty() && !check.hints.is_empty() && !check.album;
    for check in screen.checks.iter().filter(is_task) {
        if player.ticks().contains(&check.id) {
            let what = format!("met before it is tried: {}", plain(&check.words));
            complaints.add(player.lesson(), &screen, what);
        }
    }
    let mut stops = 0;
    for (at, deed) in screen.deeds.iter().enumerate().filter(|(_, deed)| deed.task.is_some()) {
        let picks = ways(deed);
        for filled in picks.iter().skip(1).filter(|_| every_answer) {
            let mut other = player.clone();
            press(&mut other, &Press::Deed(at, filled.clone()), complaints);
            look(&other, complaints);
            stops += 1;
        }
        // The nth task takes the nth pick, so that two of them do not do the same.
        let filled = picks.get(at).or(picks.first()).cloned().unwrap_or_default();
        press(player, &Press::Deed(at, filled), complaints);
        look(player, complaints);
        stops += 1;
    }
    for check in screen.checks.iter().filter(|check| !check.optional) {
        if !player.ticks().contains(&check.id) {
            let what = format!("not met on the main way: {}", plain(&check.words));
            complaints.add(player.lesson(), &screen, what);
        }
    }
    stops
}

/// To the next screen, in every way that there is.
fn on(player: &mut Player, complaints: &mut Complaints, every_answer: bool) {
    let screen = player.screen(player.last()).clone();
    let leading = screen.deeds.iter().enumerate().find(|(_, deed)| deed.task.is_none());
    let Some((at, deed)) = leading else { return press(player, &Press::On, complaints) };
    let ways = ways(deed);
    for filled in ways.iter().skip(1).filter(|_| every_answer) {
        let mut other = player.clone();
        press(&mut other, &Press::Deed(at, filled.clone()), complaints);
        look(&other, complaints);
    }
    press(player, &Press::Deed(at, ways[0].clone()), complaints);
}

/// Everything that the blanks of a button can be.
fn ways(deed: &ActionButton) -> Vec<Vec<(String, String)>> {
    let mut ways = vec![Vec::new()];
    for blank in &deed.blanks {
        let values =
            if blank.picks { &blank.values[..] } else { &blank.values[blank.values.len() - 1..] };
        ways = ways
            .iter()
            .flat_map(|way: &Vec<(String, String)>| {
                values.iter().map(move |value| {
                    let mut way = way.clone();
                    way.push((blank.name.clone(), value.clone()));
                    way
                })
            })
            .collect();
    }
    ways
}

fn press(player: &mut Player, press: &Press, complaints: &mut Complaints) {
    let ticks = player.ticks().clone();
    let (lesson, screen) = (player.lesson().clone(), player.screen(player.last()).clone());
    if let Err(what) = player.press(press) {
        panic!("{} #{}: {press:?}: {what}", lesson.id, screen.id);
    }
    if !player.last().found {
        let at = player.last().at;
        let what = format!("no stop within a minute after {press:?} (the world is at {at})");
        complaints.add(&lesson, player.screen(player.last()), what);
    }
    if !player.ticks().is_superset(&ticks) {
        complaints.add(&lesson, &screen, "something that was achieved is taken back");
    }
    let to_come = lesson.screens.iter().skip(player.last().screen + 1).flat_map(|one| &one.checks);
    for check in to_come.filter(|check| !check.album && player.ticks().contains(&check.id)) {
        complaints.add(&lesson, &screen, format!("`{}` is ticked before it is asked", check.id));
    }
}

/// What a reader has in front of them: not too much, and every number true.
fn look(player: &Player, complaints: &mut Complaints) {
    let stop = player.last();
    let (lesson, screen) = (player.lesson(), player.screen(stop));
    let said = texts(screen, stop.face);
    // Of the sentences that say what came of a press there is one at a time: each has its own limit.
    let outcomes = || said.iter().copied().flatten().filter(|span| tasks::is_outcome(span));
    let stays = |text: &Text| -> Text {
        text.iter().filter(|span| !tasks::is_outcome(span)).cloned().collect()
    };
    let length: usize = said.iter().map(|text| count(&plain(&stays(text)))).sum();
    let limit = WORDS_MAX.iter().find(|(lang, _)| *lang == lesson.lang).map_or(60, |(_, max)| *max);
    if length > limit && screen.doors.is_empty() {
        complaints.add(lesson, screen, format!("{length} words at once, {limit} are enough"));
    }
    for words in outcomes().map(Span::words).filter(|words| count(words) > limit / 2) {
        complaints.add(lesson, screen, format!("more than half a screen of words: {words}"));
    }
    let terms = said.iter().flat_map(|text| text.iter());
    if terms.filter(|span| matches!(span, Span::Term { .. })).count() > 1 {
        complaints.add(lesson, screen, "two new words at once");
    }
    ports(player, stop, &said, complaints);
}

/// Numbers of the run as the text has them: only on the main way, where the text was written, and
/// before a task changed them.
fn numbers(player: &Player, stop: &Stop, complaints: &mut Complaints) {
    if !stop.done.is_empty() {
        return;
    }
    let screen = player.screen(stop);
    let spans = texts(screen, stop.face).into_iter().flatten();
    for span in spans.filter(|span| !tasks::is_outcome(span)) {
        let Span::Run { text, ask } = span else { continue };
        let said = stop.number(ask).unwrap_or("nothing");
        if said != text {
            let what = format!("the text says {text}, the run says {said}: {ask}");
            complaints.add(player.lesson(), screen, what);
        }
    }
    let when =
        |beat: &TimelineMoment| stop.number(&beat.ask).and_then(|said| said.parse::<u64>().ok());
    let times: Vec<Option<u64>> = screen.beats.iter().map(when).collect();
    let is_told = !matches!(stop.face, StopContent::Asked(_));
    if is_told && !(times.iter().all(Option::is_some) && times.is_sorted()) {
        complaints.add(player.lesson(), screen, format!("the line of time is none: {times:?}"));
    }
}

/// Whatever the words name stands on the stage.
fn ports(player: &Player, stop: &Stop, said: &[&Text], complaints: &mut Complaints) {
    let words: String = said.iter().map(|text| plain(text) + " ").collect();
    let scene = &player.scene_of(stop).plan;
    let layers = player.layers(stop);
    for number in words.split(|c: char| !c.is_ascii_digit()).filter_map(|n| n.parse::<u16>().ok()) {
        let named = (7000..7100).contains(&number);
        if named && !scene.nodes.iter().any(|node| node.port == number) {
            let what = format!("{number} is not on the stage");
            complaints.add(player.lesson(), player.screen(stop), what);
        }
        if named && !layers.iter().any(|layer| matches!(layer, Layer::Nodes | Layer::Owners)) {
            let what = format!("{number} is named, and no server is shown");
            complaints.add(player.lesson(), player.screen(stop), what);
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

/// Numbers are true, and the same presses make the same run: this is how a reader comes back.
fn again(player: &Player, complaints: &mut Complaints) {
    for stop in player.stops() {
        numbers(player, stop, complaints);
    }
    let lesson = Rc::new(player.lesson().clone());
    if lesson.screens[0].clock.runs {
        return;
    }
    let json = serde_json::to_string(player.presses()).unwrap();
    let presses: Vec<Press> = serde_json::from_str(&json).unwrap();
    let back = Player::replay(Rc::clone(&lesson), &presses).unwrap();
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
    let same = back.stops() == player.stops() && back.ticks() == player.ticks();
    if !same || digests(&back) != digests(player) {
        complaints.add(&lesson, &lesson.screens[0], "coming back leads to another run");
    }
    assert!(player.last().at > WorldTime::ZERO);
}
