//! Plays a simulated drill in the terminal. Lines may also come from a pipe, whose end closes the
//! alert.

use std::{
    io::{self, IsTerminal as _},
    rc::Rc,
};

use anyhow::Result;
use rustyline::{DefaultEditor, error::ReadlineError};
use slotscope_tutorial::drill::{Debrief, Drill, DrillSession, Prompt, Step, clock};

use super::output::{link, print_alert, print_effects, print_next_steps, print_verdict};
use crate::terminal::{print, say};

pub(super) fn play(drill: Drill, wants_post_mortem: bool) -> Result<()> {
    let messages = drill.words;
    let mut session = DrillSession::begin(Rc::new(drill))?;
    print_alert(session.drill());
    say(&messages.say("how-simulated"));
    let mut editor = io::stdin().is_terminal().then(DefaultEditor::new).transpose()?;
    loop {
        say("");
        let prompt = format!("{} {} ", clock(session.now()), session.prompt());
        let Some(line) = next_line(editor.as_mut(), &prompt) else { break };
        let step = match (line.trim(), session.prompt()) {
            ("" | "^C" | "clear", Prompt::Shell) => continue,
            ("repaired" | "done" | "exit" | "quit", Prompt::Shell) => break,
            ("alert", Prompt::Shell) => {
                print_alert(session.drill());
                continue;
            }
            ("hint", _) => Step::Hint,
            _ => Step::Line(line),
        };
        match session.take(step) {
            Ok(entry) if entry.step == Step::Hint => {
                let hint = entry.said.clone();
                say(&session.drill().say_hint(&hint));
            }
            Ok(entry) => entry.said.lines().for_each(say),
            Err(error) => say(&error.to_string()),
        }
    }
    let mut debrief = Debrief::of(session);
    debrief.finish();
    print_verdict(
        debrief.session.drill(),
        &debrief.headline(),
        &[debrief.own.judgement.sentences(messages), debrief.remarks()].concat(),
        &debrief.numbers(),
    );
    print_effects(&debrief);
    let link = link(&debrief);
    print_next_steps(debrief.session.drill(), link.as_deref());
    if wants_post_mortem {
        print(&format!("\n{}", debrief.post_mortem(link.as_deref())));
    }
    Ok(())
}

/// `None` at the end of the input.
fn next_line(editor: Option<&mut DefaultEditor>, prompt: &str) -> Option<String> {
    let Some(editor) = editor else {
        let mut line = Vec::new();
        io::BufRead::read_until(&mut io::stdin().lock(), b'\n', &mut line)
            .ok()
            .filter(|read| *read > 0)?;
        let line = String::from_utf8_lossy(&line).trim().to_owned();
        say(&format!("{prompt}{line}"));
        return Some(line);
    };
    match editor.readline(prompt) {
        Ok(line) => {
            drop(editor.add_history_entry(&line));
            Some(line)
        }
        Err(ReadlineError::Interrupted) => Some("^C".into()),
        Err(_) => None,
    }
}
