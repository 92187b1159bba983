//! Plays a simulated drill in the terminal. Lines may also come from a pipe, whose end closes the
//! alert.

use std::{
    io::{self, IsTerminal as _},
    rc::Rc,
};

use anyhow::Result;
use rustyline::{DefaultEditor, error::ReadlineError};
use slotscope_tutorial::drill::{Debrief, Drill, DrillSession, Prompt, Step, format_clock};

use super::output::{link, print_alert, print_effects, print_next_steps, print_verdict};
use crate::terminal::{print, print_line};

pub(super) fn play(drill: Drill, wants_post_mortem: bool) -> Result<()> {
    let messages = drill.messages;
    let mut session = DrillSession::start(Rc::new(drill))?;
    print_alert(session.drill());
    print_line(&messages.text("how-simulated"));
    let mut editor = io::stdin().is_terminal().then(DefaultEditor::new).transpose()?;
    loop {
        print_line("");
        let prompt = format!("{} {} ", format_clock(session.now()), session.prompt());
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
        match session.execute(step) {
            Ok(entry) if entry.step == Step::Hint => {
                let hint = entry.output.clone();
                print_line(&session.drill().format_hint(&hint));
            }
            Ok(entry) => entry.output.lines().for_each(print_line),
            Err(error) => print_line(&error.to_string()),
        }
    }
    let mut debrief = Debrief::new(session);
    debrief.finish();
    print_verdict(
        debrief.session.drill(),
        &debrief.headline(),
        &[debrief.outcome.judgement.sentences(messages), debrief.remarks()].concat(),
        &debrief.impact_rows(),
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
        print_line(&format!("{prompt}{line}"));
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
