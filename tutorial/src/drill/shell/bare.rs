//! Commands without `redis-cli`, which go to the server of the prompt: `7000> GET foo`.
//!
//! Only a line that begins with such a prompt has a server. So the lines in older recordings keep
//! their meaning.

use slotscope_core::{config, sim::World};

use super::{
    CommandError, CommandResult, Interpreter, Pipes,
    error::SyntaxError,
    syntax::{self, Stage},
    vocabulary::is_program,
};
use crate::prompt::{is_server_command, split_prompt};

/// A shorter prefix of a node ID could be mistaken for a port or a slot.
pub(in crate::drill) const ID_PREFIX_MIN: usize = 6;

/// The server that gets bare commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Connection {
    /// Its port.
    pub port: u16,
    /// Whether redirections are followed, as after `redis-cli -c`.
    pub follows: bool,
}

/// Removes a pasted prompt from a line, and returns its port if it has one.
#[must_use]
pub fn strip_prompt(line: &str) -> (Option<u16>, String) {
    let plain = syntax::normalize(line);
    match split_prompt(plain.trim_start_matches("127.0.0.1:").trim_start_matches("localhost:")) {
        Some((port, "")) => (None, format!("connect {port}")),
        Some((port, rest)) => (Some(port), rest.into()),
        // The values of a command that was typed in ASCII keep their full-width punctuation.
        None if has_literal_values(line.trim()) => (None, line.trim().into()),
        None => (None, plain),
    }
}

/// The node ID that a word abbreviates, with or without an ellipsis.
#[must_use]
pub fn expand_node_id(world: &World, word: &str) -> Option<String> {
    let prefix = word.trim_end_matches(['…', '.']);
    let mut ids =
        world.names().iter().map(|(id, _)| id.as_str()).filter(|id| id.starts_with(prefix));
    ids.next().filter(|_| prefix.len() >= ID_PREFIX_MIN && ids.next().is_none()).map(Into::into)
}

fn has_literal_values(line: &str) -> bool {
    line.split(' ').next().is_some_and(is_server_command)
        && line.chars().any(|ch| ('\u{4e00}'..='\u{9fff}').contains(&ch))
        && !line.contains(['“', '‘', '\u{3000}', '｜', '｛'])
}

impl Interpreter<'_> {
    /// The server of the prompt. Asking for it marks the line as one that depends on its prompt.
    pub(super) fn connection(&mut self) -> Option<Connection> {
        self.needs_prompt |= self.has_prompt;
        self.shell.connection.filter(|_| self.has_prompt)
    }

    /// Runs a line that is neither an answer nor typed inside `redis-cli`.
    pub(super) fn run_line(&mut self, typed: &str) -> CommandResult {
        let line = syntax::normalize(typed);
        let words: Vec<&str> = line.split_whitespace().collect();
        if self.is_for_server(&words, None) && !self.uses_shell_syntax(&line) {
            // Quoting is that of `redis-cli`, in which `$`, `<` and `&` are ordinary characters.
            (self.is_single_command, self.needs_prompt) = (true, true);
            let args = config::words(if has_literal_values(typed) { typed } else { &line })
                .map_err(|_| CommandError::Syntax(SyntaxError::UnclosedQuote))?;
            let args: Vec<&str> = args.iter().map(String::as_str).collect();
            return self.send_bare(&args, Pipes { input: None, is_terminal: true });
        }
        let script = syntax::parse(&line).map_err(CommandError::Syntax)?;
        self.is_single_command =
            matches!(&script[..], [(_, stages)] if matches!(stages[..], [Stage::Command(_)]));
        Ok(self.run_script(&script, true))
    }

    /// Whether a line has a substitution, a known variable, or a second command.
    fn uses_shell_syntax(&self, line: &str) -> bool {
        let first_word = |text: &'_ str| -> String {
            let text = text.trim_start_matches([' ', '{']);
            text.chars().take_while(|ch| syntax::is_name(*ch) || *ch == '-').collect()
        };
        let is_substitution = |rest: &str| {
            rest.starts_with('(') || self.shell.variables.contains_key(&first_word(rest))
        };
        let is_command = |rest: &str| {
            let name = first_word(rest);
            rest.starts_with(' ') || is_program(&name) || is_server_command(&name)
        };
        let unquoted: String = line.split(['"', '\'']).step_by(2).collect();
        line.split('$').skip(1).any(is_substitution)
            || unquoted.split(['|', ';', '&']).skip(1).any(is_command)
            || unquoted.ends_with(" |")
    }

    /// Whether a command is for the prompt's server. A few names are also those of programs.
    pub(super) fn is_for_server(&self, args: &[&str], input: Option<&str>) -> bool {
        let [name, rest @ ..] = args else { return false };
        if !self.has_prompt || input.is_some() || !is_server_command(name) {
            return false;
        }
        match name.to_ascii_lowercase().as_str() {
            "quit" => false,
            _ if !name.contains(char::is_lowercase) => true,
            "echo" => false,
            "ping" => rest.first().is_none_or(|word| self.port(word).is_err()),
            "wait" => rest.len() == 2,
            "time" => rest.is_empty(),
            "sync" => rest.is_empty() || self.is_drill(),
            "sort" => !rest.iter().any(|word| word.contains('/')),
            _ => true,
        }
    }

    /// `connect 7001`, or `redis-cli -p 7001` without a command.
    pub(super) fn switch_server(&mut self, port: u16, follows: bool) -> String {
        self.shell.connection = Some(Connection { port, follows });
        self.messages.count(if follows { "connected-following" } else { "connected" }, port)
    }

    /// `connect PORT`, a port alone, and `exit`. `None` for any other command.
    pub(super) fn prompt_command(&mut self, name: &str, args: &[&str]) -> Option<CommandResult> {
        let target = match (name, args) {
            ("exit" | "quit", []) => {
                let port = self.connection()?.port;
                self.disconnect(port);
                return Some(Ok(self.switch_server(port, false)));
            }
            ("connect", []) => Err(CommandError::Usage("usage-connect")),
            ("connect", _) => self.port(&args.join(":")),
            (_, []) if name.parse::<u16>().is_ok() => self.port(name),
            _ => return None,
        };
        let follows = self.connection()?.follows;
        Some(target.map(|port| self.switch_server(port, follows)))
    }

    /// Expands the node IDs in a word such as `a,b` or `a=1`.
    pub(super) fn expand_node_ids(&mut self, word: &str) -> String {
        let expand = |part: &str| {
            let prefix = part.trim_end_matches([',', '=']);
            let separator = &part[prefix.len()..];
            expand_node_id(&self.drill_world.world, prefix)
                .map_or_else(|| part.into(), |id| id + separator)
        };
        let expanded: String = word.split_inclusive([',', '=']).map(expand).collect();
        if expanded != word && self.connection().is_some() { expanded } else { word.into() }
    }
}
