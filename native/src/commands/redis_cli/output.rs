//! Formats replies for a terminal, or as raw values, CSV or JSON.

use slotscope_core::client::{Value, quoted};

/// The output formats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    /// `"bar"`, `(integer) 1`, `(nil)`
    Terminal,
    /// The values alone.
    Raw,
    Csv,
    Json,
}

/// How replies are printed in this run.
#[derive(Clone, Debug)]
pub(super) struct Output {
    pub format: Format,
    /// Between the parts of a raw reply.
    pub delimiter: String,
    /// After a raw reply.
    pub terminator: String,
}

impl Output {
    /// Formats the reply to `command`, including its terminator.
    pub(super) fn reply(&self, reply: &Value, command: &[Vec<u8>]) -> Vec<u8> {
        let mut text = Vec::new();
        if is_text_report(command) {
            self.raw(reply, &mut text);
            return text;
        }
        match self.format {
            Format::Terminal => text.extend_from_slice(reply.to_quoted_text().as_bytes()),
            Format::Csv => csv(reply, &mut text),
            Format::Json => json(reply, &mut text),
            Format::Raw => {
                self.raw(reply, &mut text);
                text.extend_from_slice(self.terminator.as_bytes());
                return text;
            }
        }
        text.push(b'\n');
        text
    }

    fn raw(&self, value: &Value, text: &mut Vec<u8>) {
        match value {
            Value::Null => {}
            Value::Error(error) => {
                text.extend_from_slice(error.as_bytes());
                text.push(b'\n');
            }
            Value::Status(line) | Value::Double(line) | Value::Number(line) => {
                text.extend_from_slice(line.as_bytes());
            }
            Value::Bulk(bytes) | Value::Verbatim(bytes) => text.extend_from_slice(bytes),
            Value::Boolean(true) => text.extend_from_slice(b"(true)"),
            Value::Boolean(false) => text.extend_from_slice(b"(false)"),
            Value::Integer(n) => text.extend_from_slice(n.to_string().as_bytes()),
            Value::Array(items) | Value::Set(items) | Value::Push(items) => {
                write_separated(items, self.delimiter.as_bytes(), text, |item, text| {
                    self.raw(item, text);
                });
            }
            Value::Map(items) => {
                let pairs: Vec<&[Value]> = items.chunks(2).collect();
                write_separated(&pairs, self.delimiter.as_bytes(), text, |pair, text| {
                    write_separated(pair, b" ", text, |item, text| self.raw(item, text));
                });
            }
        }
    }
}

fn write_separated<T>(
    items: &[T],
    separator: &[u8],
    text: &mut Vec<u8>,
    mut write: impl FnMut(&T, &mut Vec<u8>),
) {
    for (n, item) in items.iter().enumerate() {
        if n > 0 {
            text.extend_from_slice(separator);
        }
        write(item, text);
    }
}

fn csv(value: &Value, text: &mut Vec<u8>) {
    match value {
        Value::Null => text.extend_from_slice(b"NULL"),
        Value::Error(error) => {
            text.extend_from_slice(b"ERROR,");
            text.extend_from_slice(quoted(error.as_bytes()).as_bytes());
        }
        Value::Status(line) => text.extend_from_slice(quoted(line.as_bytes()).as_bytes()),
        Value::Bulk(bytes) | Value::Verbatim(bytes) => {
            text.extend_from_slice(quoted(bytes).as_bytes());
        }
        Value::Boolean(flag) => text.extend_from_slice(flag.to_string().as_bytes()),
        Value::Integer(n) => text.extend_from_slice(n.to_string().as_bytes()),
        Value::Double(n) | Value::Number(n) => text.extend_from_slice(n.as_bytes()),
        Value::Array(items) | Value::Set(items) | Value::Push(items) | Value::Map(items) => {
            write_separated(items, b",", text, csv);
        }
    }
}

fn json(value: &Value, text: &mut Vec<u8>) {
    match value {
        Value::Null => text.extend_from_slice(b"null"),
        Value::Error(error) => {
            text.extend_from_slice(b"error:");
            json_string(error.as_bytes(), text);
        }
        Value::Status(line) => json_string(line.as_bytes(), text),
        Value::Bulk(bytes) | Value::Verbatim(bytes) => json_string(bytes, text),
        Value::Boolean(flag) => text.extend_from_slice(flag.to_string().as_bytes()),
        Value::Integer(n) => text.extend_from_slice(n.to_string().as_bytes()),
        Value::Double(n) | Value::Number(n) => text.extend_from_slice(n.as_bytes()),
        Value::Array(items) | Value::Set(items) | Value::Push(items) => {
            text.push(b'[');
            write_separated(items, b",", text, json);
            text.push(b']');
        }
        Value::Map(items) => {
            let pairs: Vec<&[Value]> = items.chunks(2).collect();
            text.push(b'{');
            write_separated(&pairs, b",", text, |pair, text| {
                if let [key, value] = pair {
                    json_key(key, text);
                    text.push(b':');
                    json(value, text);
                }
            });
            text.push(b'}');
        }
    }
}

/// Only strings can be keys in JSON, so other keys are put in quotes.
fn json_key(key: &Value, text: &mut Vec<u8>) {
    let from = text.len();
    json(key, text);
    if !text[from..].contains(&b'"') {
        text.insert(from, b'"');
        text.push(b'"');
    }
}

/// Writes a JSON string. Invalid UTF-8 passes through, because JSON cannot escape it.
fn json_string(bytes: &[u8], text: &mut Vec<u8>) {
    text.push(b'"');
    for byte in bytes {
        match byte {
            b'"' | b'\\' => text.extend_from_slice(&[b'\\', *byte]),
            b'\n' => text.extend_from_slice(b"\\n"),
            b'\r' => text.extend_from_slice(b"\\r"),
            b'\t' => text.extend_from_slice(b"\\t"),
            0x08 => text.extend_from_slice(b"\\b"),
            0x0c => text.extend_from_slice(b"\\f"),
            0..0x20 => text.extend_from_slice(format!("\\u{byte:04x}").as_bytes()),
            _ => text.push(*byte),
        }
    }
    text.push(b'"');
}

/// Whether the command's reply is a text report, which is always printed raw.
fn is_text_report(command: &[Vec<u8>]) -> bool {
    let args: Vec<String> =
        command.iter().take(2).map(|arg| String::from_utf8_lossy(arg).to_lowercase()).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match args.as_slice() {
        ["info" | "lolwut", ..] => true,
        ["memory", "malloc-stats" | "doctor"]
        | ["client", "list" | "info"]
        | ["debug", "htstats" | "htstats-key" | "client-eviction"] => true,
        ["cluster", "nodes" | "info"] | ["latency", "doctor"] => command.len() == 2,
        ["latency", "graph"] => command.len() == 3,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn render(format: Format, reply: &Value) -> String {
        let output = Output { format, delimiter: "|".into(), terminator: "$".into() };
        String::from_utf8(output.reply(reply, &[b"GET".to_vec()])).unwrap()
    }

    #[test]
    fn each_format_handles_all_types() {
        let bulk = |text: &str| Value::Bulk(text.into());
        let reply = Value::Array(vec![
            bulk("a\"\n"),
            Value::Null,
            Value::Integer(-1),
            Value::Map(vec![
                bulk("k"),
                Value::Boolean(true),
                bulk("l"),
                Value::Double("1.5".into()),
            ]),
            Value::Error("ERR x".into()),
        ]);
        assert_eq!(render(Format::Raw, &reply), "a\"\n||-1|k (true)|l 1.5|ERR x\n$");
        assert_eq!(
            render(Format::Csv, &reply),
            "\"a\\\"\\n\",NULL,-1,\"k\",true,\"l\",1.5,ERROR,\"ERR x\"\n"
        );
        assert_eq!(
            render(Format::Json, &reply),
            "[\"a\\\"\\n\",null,-1,{\"k\":true,\"l\":1.5},error:\"ERR x\"]\n"
        );
        assert_eq!(render(Format::Terminal, &Value::Integer(1)), "(integer) 1\n");
    }

    #[test]
    fn json_strings_round_trip() {
        let text: String = ('\0'..='~').chain(['键']).collect();
        let json = render(Format::Json, &Value::Bulk(text.as_str().into()));
        assert_eq!(serde_json::from_str::<String>(&json).unwrap(), text);
    }

    #[test]
    fn text_reports_are_printed_raw() {
        let args = |line: &str| -> Vec<Vec<u8>> { line.split(' ').map(Into::into).collect() };
        for report in ["INFO", "info server", "cluster nodes", "CLIENT LIST ID 1"] {
            assert!(is_text_report(&args(report)), "{report}");
        }
        for value in ["GET info", "cluster slots", "client", "config get x"] {
            assert!(!is_text_report(&args(value)), "{value}");
        }
    }
}
