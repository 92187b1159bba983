//! Parses a recorded session with a real server: `# server`, then `$ command` rows and their output.

use super::error::{Cause, FileErrors};
use crate::answer::model::{RealStep, RealTranscript};

pub(super) fn load(name: &str, file: &mut FileErrors<'_>) -> Option<RealTranscript> {
    let text = file.read()?;
    let mut rows = text.lines().peekable();
    let server = rows.next().and_then(|row| row.strip_prefix("# "));
    let server = file.ok(1, server.ok_or(Cause::Expected("`# ` and the server's version")))?;
    let mut steps = Vec::new();
    while let Some(command) = rows.next().and_then(|row| row.strip_prefix("$ ")) {
        let output = std::iter::from_fn(|| rows.next_if(|row| !row.starts_with("$ ")));
        steps
            .push(RealStep { command: command.into(), output: output.map(String::from).collect() });
    }
    if steps.is_empty() {
        file.push(2, Cause::Expected("`$ ` and a command"));
    }
    Some(RealTranscript { name: name.into(), server: server.into(), steps })
}
