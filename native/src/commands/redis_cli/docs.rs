//! Which commands are there, and what do they do? The server tells: `help` prints it, and Tab
//! completes with it.

use slotscope_core::client::Value;

use super::session::Session;
use crate::terminal::print;

/// What the server says of its commands, in the order of their names.
#[derive(Clone, Debug, Default)]
pub(super) struct Docs(Vec<Entry>);

/// A command or a subcommand.
#[derive(Clone, Debug, Default)]
struct Entry {
    /// `CONFIG GET`
    name: String,
    arguments: String,
    summary: String,
    since: String,
    group: String,
}

const HELP: &str = "\
Type a command, or:
      help @GROUP         the commands of a group: help @string
      help COMMAND        what a command does: help GET
      help, then Tab      all that there is help for
      connect HOST PORT   talk to another server
      5 COMMAND           do it five times
      clear, quit
";

/// `help` and `?` are answered here, not by the server.
pub(super) fn is_help(command: &[Vec<u8>]) -> bool {
    command
        .first()
        .is_some_and(|word| word.eq_ignore_ascii_case(b"help") || word.as_slice() == b"?")
}

/// Prints what was asked for; without a topic, how to ask.
pub(super) fn answer(command: &[Vec<u8>], session: &mut Session) {
    let topic: Vec<String> =
        command.iter().skip(1).map(|word| String::from_utf8_lossy(word).to_uppercase()).collect();
    if topic.is_empty() {
        return print(HELP);
    }
    if session.is_connected() || session.connect().is_ok() {
        let is_colored = session.is_on_terminal();
        crate::terminal::print_raw(&Docs::load(session).about(&topic, is_colored));
    }
}

impl Docs {
    /// Asks the server; empty if it does not answer.
    pub(super) fn load(session: &mut Session) -> Self {
        let ask = |session: &mut Session, words: &[&str]| {
            let words: Vec<String> = words.iter().map(ToString::to_string).collect();
            session.ask(&words).ok().filter(|reply| reply.as_error().is_none())
        };
        let mut entries = Vec::new();
        if let Some(docs) = ask(session, &["COMMAND", "DOCS"]) {
            read(&docs, &mut entries);
        } else if let Some(list) = ask(session, &["COMMAND"]) {
            // Before version 7 a server knows no more than the names.
            let commands = list.as_array().unwrap_or_default().iter();
            let names = commands.filter_map(|command| command.as_array()?.first()?.as_str());
            entries
                .extend(names.map(|name| Entry { name: name.to_uppercase(), ..Entry::default() }));
        }
        entries.sort_by(|a, b| a.name.cmp(&b.name));
        Self(entries)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The whole lines that `line` may become.
    pub(super) fn completions(&self, line: &str) -> Vec<String> {
        let begins = |name: &str, with: &str| {
            name.get(..with.len()).is_some_and(|start| start.eq_ignore_ascii_case(with))
        };
        let names = self.0.iter().map(|entry| entry.name.clone());
        if !begins(line, "help ") {
            return names.filter(|name| begins(name, line)).collect();
        }
        let (help, topic) = line.split_at(5);
        let mut groups: Vec<String> =
            self.0.iter().map(|entry| format!("@{}", entry.group)).collect();
        groups.sort();
        groups.dedup();
        let topics =
            groups.into_iter().chain(names).filter(|name| begins(name, topic.trim_start()));
        topics.map(|name| format!("{help}{name}")).collect()
    }

    fn about(&self, topic: &[String], is_colored: bool) -> String {
        let group = topic.first().and_then(|word| word.strip_prefix('@'));
        let is_meant = |entry: &&Entry| match group {
            Some(group) => entry.group.eq_ignore_ascii_case(group),
            None => {
                let name: Vec<&str> = entry.name.split(' ').collect();
                topic.len() <= name.len() && topic.iter().zip(name).all(|(a, b)| a == b)
            }
        };
        let paint = |color: &str, text: &str| {
            if is_colored { format!("\x1b[{color}m{text}\x1b[0m") } else { text.to_owned() }
        };
        let mut text = String::new();
        for entry in self.0.iter().filter(is_meant) {
            let (name, arguments) = (paint("1", &entry.name), paint("90", &entry.arguments));
            text.push_str(&format!("\n  {name} {arguments}\n"));
            let mut fact = |name: &str, value: &str| {
                if !value.is_empty() {
                    text.push_str(&format!("  {} {value}\n", paint("33", name)));
                }
            };
            fact("summary:", &entry.summary);
            fact("since:", &entry.since);
            if group.is_none() {
                fact("group:", &entry.group);
            }
        }
        text.push('\n');
        text
    }
}

/// The pairs of a map, in either version of the protocol.
fn pairs(map: &Value) -> impl Iterator<Item = (&str, &Value)> {
    let items = map.as_array().unwrap_or_default().chunks(2);
    items.filter_map(|pair| Some((pair.first()?.as_str()?, pair.get(1)?)))
}

/// Reads commands and, below them, their subcommands.
fn read(docs: &Value, to: &mut Vec<Entry>) {
    for (name, facts) in pairs(docs) {
        let mut entry = Entry { name: name.to_uppercase().replace('|', " "), ..Entry::default() };
        for (fact, value) in pairs(facts) {
            let text = || value.as_str().unwrap_or_default().to_owned();
            match fact {
                "summary" => entry.summary = text(),
                "since" => entry.since = text(),
                "group" => entry.group = text(),
                "arguments" => entry.arguments = all(value, " "),
                "subcommands" => read(value, to),
                _ => {}
            }
        }
        to.push(entry);
    }
}

fn all(arguments: &Value, by: &str) -> String {
    let arguments = arguments.as_array().unwrap_or_default().iter();
    arguments.map(argument).collect::<Vec<_>>().join(by)
}

/// `[EX seconds|PX milliseconds]`, `key [key ...]`
fn argument(about: &Value) -> String {
    let fact = |name: &str| pairs(about).find(|(fact, _)| *fact == name).map(|(_, value)| value);
    let text = |name: &str| fact(name).and_then(Value::as_str).unwrap_or_default();
    let flags = fact("flags").and_then(Value::as_array).unwrap_or_default();
    let is = |flag: &str| flags.iter().any(|set| set.as_str() == Some(flag));
    let value = match text("type") {
        "pure-token" => String::new(),
        "oneof" => fact("arguments").map(|parts| all(parts, "|")).unwrap_or_default(),
        "block" => fact("arguments").map(|parts| all(parts, " ")).unwrap_or_default(),
        _ => text("name").to_owned(),
    };
    let token = match text("token") {
        "" if fact("token").is_some() => "\"\"",
        token => token,
    };
    let space = if token.is_empty() || value.is_empty() { "" } else { " " };
    let mut whole = format!("{token}{space}{value}");
    if is("multiple") {
        let again = if is("multiple_token") { whole.clone() } else { value };
        whole.push_str(&format!(" [{again} ...]"));
    }
    if is("optional") { format!("[{whole}]") } else { whole }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn docs() -> Docs {
        let text = |text: &str| Value::Bulk(text.into());
        let facts = |group: &str, more: Vec<Value>| {
            Value::Array([vec![text("group"), text(group)], more].concat())
        };
        let key = vec![text("name"), text("key"), text("type"), text("key")];
        let many = vec![text("flags"), Value::Set(vec![Value::Status("multiple".into())])];
        let arguments = Value::Array(vec![Value::Array([key, many].concat())]);
        let list = Value::Map(vec![
            text("del"),
            facts("generic", vec![text("arguments"), arguments]),
            text("config"),
            facts(
                "server",
                vec![
                    text("subcommands"),
                    Value::Map(vec![text("config|get"), facts("server", Vec::new())]),
                ],
            ),
        ]);
        let mut entries = Vec::new();
        read(&list, &mut entries);
        entries.sort_by(|a, b| a.name.cmp(&b.name));
        Docs(entries)
    }

    #[test]
    fn a_line_is_completed_to_commands_and_topics() {
        let docs = docs();
        assert_eq!(docs.completions("co"), ["CONFIG", "CONFIG GET"]);
        assert_eq!(docs.completions("config g"), ["CONFIG GET"]);
        assert_eq!(docs.completions("help @"), ["help @generic", "help @server"]);
        assert!(docs.completions("ä").is_empty());
    }

    #[test]
    fn help_is_found_by_command_and_by_group() {
        let docs = docs();
        assert_eq!(
            docs.about(&["DEL".into()], false),
            "\n  DEL key [key ...]\n  group: generic\n\n"
        );
        assert_eq!(docs.about(&["@SERVER".into()], false), "\n  CONFIG \n\n  CONFIG GET \n\n");
        assert_eq!(docs.about(&["NOSUCH".into()], false), "\n");
    }
}
