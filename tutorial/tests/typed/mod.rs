//! The terminal next to a task accepts the commands that lessons print, and typed lines affect the
//! lesson's run.

use std::{collections::BTreeSet, path::Path, rc::Rc};

use slotscope_core::sim::Action;
use slotscope_tutorial::{
    Lang, Lesson, Player, Press, ScreenPresses, StopContent,
    drill::{LessonShell, LineResult},
    load_dir,
};

fn lessons() -> Vec<Rc<Lesson>> {
    let all = load_dir(&Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")).unwrap();
    all.into_iter().filter(|(lang, _)| lang == "en").map(|(_, one)| Rc::new(one)).collect()
}

fn at(id: &str, screen: &str) -> Player {
    let lesson = lessons().into_iter().find(|lesson| lesson.id == id).unwrap();
    Player::restore(&lesson, &[ScreenPresses::new(screen)]).unwrap()
}

fn typed(player: &mut Player, shell: &mut LessonShell, line: &str) -> LineResult {
    let result = shell.execute(player.line_request(line, Lang::En, false)).unwrap();
    player.press(&Press::Line(result.typed.clone())).unwrap();
    result
}

/// The right answer, or each button of this stop. The press that leaves the screen is last.
fn presses(player: &Player) -> Vec<Press> {
    let screen = player.screen(player.current_stop());
    if let StopContent::Asked(quiz) = player.current_stop().content {
        let right = screen.quizzes[quiz].choices.iter().position(|choice| choice.is_right);
        return vec![Press::Answer(right.unwrap_or(0))];
    }
    let press = |at: usize| {
        let blanks = screen.buttons[at].inputs.iter();
        Press::Button(at, blanks.map(|one| (one.name.clone(), one.values[0].clone())).collect())
    };
    let (tasks, leads): (Vec<_>, Vec<_>) =
        (0..screen.buttons.len()).partition(|at| screen.buttons[*at].task.is_some());
    tasks
        .into_iter()
        .map(press)
        .chain([leads.first().map_or(Press::Next, |at| press(*at))])
        .collect()
}

#[test]
fn every_line_that_a_lesson_prints_is_accepted() {
    let (mut problems, mut seen) = (Vec::new(), BTreeSet::new());
    for lesson in lessons() {
        let mut player = Player::open(Rc::clone(&lesson)).unwrap();
        while player.current_stop().screen + 1 < lesson.screens.len() {
            let before = player.clone();
            let mut lines = before.screen(before.current_stop()).command.clone();
            lines.retain(|line| line.starts_with("redis-cli "));
            for press in presses(&before) {
                player = before.clone();
                player.press(&press).unwrap();
                lines.extend(player.current_stop().shell_lines.clone());
            }
            for line in lines.into_iter().filter(|line| seen.insert(line.clone())) {
                let result = LessonShell::default()
                    .execute(before.line_request(&line, Lang::En, true))
                    .unwrap();
                // These errors come from the simulated cluster, so the shell did accept the line.
                let is_answered = ["Could not connect", "is already running"]
                    .iter()
                    .any(|it| result.output.contains(it));
                let has_run = !result.typed.actions.is_empty() || result.typed.duration_us > 0;
                let rejections = [
                    "unknown command",
                    "Unknown --cluster",
                    "Unrecognized",
                    "not found",
                    "There is no",
                ];
                if !(has_run || is_answered)
                    || rejections.iter().any(|it| result.output.contains(it))
                {
                    problems.push(format!("{} {line}: {}", lesson.id, result.output));
                }
            }
        }
    }
    assert!(
        problems.is_empty() && seen.len() > 50,
        "{} lines\n{}",
        seen.len(),
        problems.join("\n")
    );
}

#[test]
fn a_replica_is_added_by_hand_and_the_check_sees_it() {
    let (mut player, mut shell) = (at("14", "turn"), LessonShell::default());
    let add = "redis-cli --cluster add-node 127.0.0.1:7007 127.0.0.1:7000 --cluster-slave \
               --cluster-master-id $(redis-cli -p 7006 CLUSTER MYID)";
    let said = typed(&mut player, &mut shell, add).output;
    assert!(said.contains("[OK] New node added correctly"), "{said}");
    typed(&mut player, &mut shell, "sleep 8; kill -9 7006");
    assert!(!player.ticks().contains("turn"));
    typed(&mut player, &mut shell, "sleep 11");
    assert!(player.ticks().contains("turn"));
}

#[test]
fn a_query_takes_no_time_and_a_rejected_line_does_nothing() {
    let (mut player, mut shell) = (at("12", "turn"), LessonShell::default());
    let query = typed(&mut player, &mut shell, "redis-cli -p 7000 CLUSTER INFO | grep state");
    assert_eq!((query.output.as_str(), query.typed.duration_us), ("cluster_state:ok", 0));
    let long = format!("redis-cli -p 7000 SET a {}", "x".repeat(500));
    for (line, why) in
        [("kill -9 7001; sleep 999", "at most 180 s"), (&long, "500"), ("kill -9", "by its port")]
    {
        let LineResult { typed: keyed, output: said, .. } = typed(&mut player, &mut shell, line);
        assert!(said.contains(why) && keyed.actions.is_empty() && keyed.duration_us == 0, "{said}");
    }
    assert_eq!(typed(&mut player, &mut shell, "redis-cli -p 7001").prompt, "127.0.0.1:7001>");
    let ping = typed(&mut player, &mut shell, "PING");
    assert!(ping.output == "PONG" && matches!(ping.typed.actions[..], [(0, Action::Command(..))]));
}

#[test]
fn wait_on_another_master_does_not_confirm_the_write() {
    let (mut player, mut shell) = (at("06", "turn"), LessonShell::default());
    let reply = typed(&mut player, &mut shell, "redis-cli -p 7000 WAIT 1 1000").output;
    assert_eq!(reply, "(integer) 1");
    assert_eq!(player.current_stop().verdict.sentence, None);
}
