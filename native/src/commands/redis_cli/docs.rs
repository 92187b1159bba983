//! Command documentation from the server, for `help` and tab completion.

use slotscope_core::client::Value;

use super::session::Session;
use crate::terminal::print;

/// The server's commands, sorted by name.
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
    command.first().is_some_and(|arg| arg.eq_ignore_ascii_case(b"help") || arg.as_slice() == b"?")
}

/// Prints the help for a topic, or the usage of `help`.
pub(super) fn print_help(command: &[Vec<u8>], session: &mut Session) {
    let topic: Vec<String> =
        command.iter().skip(1).map(|arg| String::from_utf8_lossy(arg).to_uppercase()).collect();
    if topic.is_empty() {
        return print(HELP);
    }
    if session.is_connected() || session.connect().is_ok() {
        let is_colored = session.is_on_terminal();
        crate::terminal::print_raw(&Docs::load(session).help_text(&topic, is_colored));
    }
}

impl Docs {
    /// Fetches the documentation. It is empty if the server does not answer.
    pub(super) fn load(session: &mut Session) -> Self {
        let ask = |session: &mut Session, args: &[&str]| {
            let args: Vec<String> = args.iter().map(ToString::to_string).collect();
            session.ask(&args).ok().filter(|reply| reply.as_error().is_none())
        };
        let mut entries = Vec::new();
        if let Some(docs) = ask(session, &["COMMAND", "DOCS"]) {
            add_entries(&docs, &mut entries);
        } else if let Some(list) = ask(session, &["COMMAND"]) {
            // Servers before version 7 report only the names.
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

    /// The completions of `line`, each as a full line.
    pub(super) fn completions(&self, line: &str) -> Vec<String> {
        let has_prefix = |name: &str, prefix: &str| {
            name.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
        };
        let names = self.0.iter().map(|entry| entry.name.clone());
        if !has_prefix(line, "help ") {
            return names.filter(|name| has_prefix(name, line)).collect();
        }
        let (help, topic) = line.split_at(5);
        let mut groups: Vec<String> =
            self.0.iter().map(|entry| format!("@{}", entry.group)).collect();
        groups.sort();
        groups.dedup();
        let topics =
            groups.into_iter().chain(names).filter(|name| has_prefix(name, topic.trim_start()));
        topics.map(|name| format!("{help}{name}")).collect()
    }

    fn help_text(&self, topic: &[String], is_colored: bool) -> String {
        let group = topic.first().and_then(|arg| arg.strip_prefix('@'));
        let is_match = |entry: &&Entry| match group {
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
        for entry in self.0.iter().filter(is_match) {
            let (name, arguments) = (paint("1", &entry.name), paint("90", &entry.arguments));
            text.push_str(&format!("\n  {name} {arguments}\n"));
            let mut field = |name: &str, value: &str| {
                if !value.is_empty() {
                    text.push_str(&format!("  {} {value}\n", paint("33", name)));
                }
            };
            field("summary:", &entry.summary);
            field("since:", &entry.since);
            if group.is_none() {
                field("group:", &entry.group);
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
fn add_entries(docs: &Value, to: &mut Vec<Entry>) {
    for (name, fields) in pairs(docs) {
        let mut entry = Entry { name: name.to_uppercase().replace('|', " "), ..Entry::default() };
        for (field, value) in pairs(fields) {
            let text = || value.as_str().unwrap_or_default().to_owned();
            match field {
                "summary" => entry.summary = text(),
                "since" => entry.since = text(),
                "group" => entry.group = text(),
                "arguments" => entry.arguments = format_arguments(value, " "),
                "subcommands" => add_entries(value, to),
                _ => {}
            }
        }
        to.push(entry);
    }
}

fn format_arguments(arguments: &Value, separator: &str) -> String {
    let arguments = arguments.as_array().unwrap_or_default().iter();
    arguments.map(format_argument).collect::<Vec<_>>().join(separator)
}

/// `[EX seconds|PX milliseconds]`, `key [key ...]`
fn format_argument(spec: &Value) -> String {
    let field = |name: &str| pairs(spec).find(|(field, _)| *field == name).map(|(_, value)| value);
    let text = |name: &str| field(name).and_then(Value::as_str).unwrap_or_default();
    let flags = field("flags").and_then(Value::as_array).unwrap_or_default();
    let has_flag = |flag: &str| flags.iter().any(|set| set.as_str() == Some(flag));
    let value = match text("type") {
        "pure-token" => String::new(),
        "oneof" => field("arguments").map(|parts| format_arguments(parts, "|")).unwrap_or_default(),
        "block" => field("arguments").map(|parts| format_arguments(parts, " ")).unwrap_or_default(),
        _ => text("name").to_owned(),
    };
    let token = match text("token") {
        "" if field("token").is_some() => "\"\"",
        token => token,
    };
    let space = if token.is_empty() || value.is_empty() { "" } else { " " };
    let mut syntax = format!("{token}{space}{value}");
    if has_flag("multiple") {
        let repetition = if has_flag("multiple_token") { syntax.clone() } else { value };
        syntax.push_str(&format!(" [{repetition} ...]"));
    }
    if has_flag("optional") { format!("[{syntax}]") } else { syntax }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn docs() -> Docs {
        let text = |text: &str| Value::Bulk(text.into());
        let fields = |group: &str, more: Vec<Value>| {
            Value::Array([vec![text("group"), text(group)], more].concat())
        };
        let key = vec![text("name"), text("key"), text("type"), text("key")];
        let many = vec![text("flags"), Value::Set(vec![Value::Status("multiple".into())])];
        let arguments = Value::Array(vec![Value::Array([key, many].concat())]);
        let list = Value::Map(vec![
            text("del"),
            fields("generic", vec![text("arguments"), arguments]),
            text("config"),
            fields(
                "server",
                vec![
                    text("subcommands"),
                    Value::Map(vec![text("config|get"), fields("server", Vec::new())]),
                ],
            ),
        ]);
        let mut entries = Vec::new();
        add_entries(&list, &mut entries);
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
            docs.help_text(&["DEL".into()], false),
            "\n  DEL key [key ...]\n  group: generic\n\n"
        );
        assert_eq!(docs.help_text(&["@SERVER".into()], false), "\n  CONFIG \n\n  CONFIG GET \n\n");
        assert_eq!(docs.help_text(&["NOSUCH".into()], false), "\n");
    }
}
