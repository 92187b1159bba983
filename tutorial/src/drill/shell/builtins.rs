//! The commands `echo`, `printf`, `seq`, `yes`, `false`, `read` and `xargs`.

use super::{CommandError, CommandResult, Interpreter, Pipes, TEXT_MAX, syntax::COUNT_MAX};

pub(super) const NAMES: [&str; 7] = ["echo", "printf", "seq", "yes", "false", "read", "xargs"];

/// The maximum field width of `printf`.
const WIDTH_MAX: usize = 200;

/// How `xargs` divides its input among commands.
#[derive(Clone, Copy)]
enum Batch<'a> {
    /// `-n`: this many words per command.
    Words(usize),
    /// `-L`: this many lines per command.
    Lines(usize),
    /// `-I`: one line per command, which replaces this placeholder.
    Replace(&'a str),
}

impl Interpreter<'_> {
    pub(super) fn builtin(&mut self, name: &str, args: &[&str], pipes: Pipes<'_>) -> CommandResult {
        let usage = |form: &str| CommandError::UnsupportedForm(form.into());
        match name {
            "echo" => Ok(echo(args)),
            "printf" => printf(args).ok_or_else(|| usage("printf '%s %d %05d %b\\n' VALUE …")),
            "seq" => {
                seq(args).ok_or_else(|| usage(&format!("seq [FIRST [STEP]] LAST (≤ {COUNT_MAX})")))
            }
            "yes" => Ok(format!("{}\n", args.first().unwrap_or(&"y")).repeat(8)),
            "xargs" => {
                let form = "xargs [-n N | -L N | -I {}] COMMAND";
                let (batch, command) = xargs_options(args).ok_or_else(|| usage(form))?;
                self.xargs(batch, command, pipes)
            }
            _ => {
                self.succeeded = name == "read" && self.read(args);
                Ok(String::new())
            }
        }
    }

    /// `read a b`: assigns a word to each variable, and the rest of the line to the last. Returns
    /// whether there was a line.
    fn read(&mut self, args: &[&str]) -> bool {
        let Some(line) = self.unread.pop_front() else { return false };
        let names: Vec<&str> = args.iter().copied().filter(|word| *word != "-r").collect();
        let (last, others) = names.split_last().unwrap_or((&"REPLY", &[]));
        let mut rest = line.trim();
        for name in others {
            let (word, after) = rest.split_once(char::is_whitespace).unwrap_or((rest, ""));
            self.shell.variables.insert((*name).into(), word.into());
            rest = after.trim_start();
        }
        self.shell.variables.insert((*last).into(), rest.into());
        true
    }

    fn xargs(&mut self, batch: Batch<'_>, command: &[&str], pipes: Pipes<'_>) -> CommandResult {
        // The input is never the command.
        let command = if command.is_empty() { &["echo"] } else { command };
        let input = pipes.input.unwrap_or_default();
        let lines = || input.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
        let (items, size): (Vec<&str>, usize) = match batch {
            Batch::Words(size) => (input.split_whitespace().collect(), size),
            Batch::Lines(size) => (lines(), size),
            Batch::Replace(_) => (lines(), 1),
        };
        let mut all = String::new();
        for chunk in items.chunks(size) {
            let args: Vec<String> = if let Batch::Replace(placeholder) = batch {
                command.iter().map(|word| word.replace(placeholder, chunk[0])).collect()
            } else {
                let added = chunk.iter().flat_map(|item| item.split_whitespace());
                command.iter().copied().chain(added).map(Into::into).collect()
            };
            let args: Vec<&str> = args.iter().map(String::as_str).collect();
            match self.command(&args, Pipes { input: None, ..pipes }) {
                Ok(text) if all.len() < TEXT_MAX => all += &text,
                Ok(_) => {}
                // Keep the output of the earlier commands.
                Err(error) if pipes.is_terminal => {
                    return Err(CommandError::AfterOutput(all, Box::new(error)));
                }
                Err(error) => return Err(error),
            }
        }
        Ok(all)
    }
}

/// The options of `xargs`, and its command.
fn xargs_options<'a, 'b>(mut args: &'b [&'a str]) -> Option<(Batch<'a>, &'b [&'a str])> {
    let mut batch = Batch::Words(usize::MAX);
    while let [option, rest @ ..] = args
        && option.starts_with('-')
    {
        args = rest;
        if ["-r", "--no-run-if-empty"].contains(option) {
            continue;
        }
        let (letter, mut value) = option.split_at_checked(2)?;
        if value.is_empty() {
            (value, args) = args.split_first().map(|(value, rest)| (*value, rest))?;
        }
        let count = || value.parse().ok().filter(|count| *count > 0);
        batch = match (letter, batch) {
            ("-I", _) if !value.is_empty() => Batch::Replace(value),
            // `-P` is accepted, but the commands run in sequence.
            ("-P", _) | ("-n" | "-L", Batch::Replace(_)) => batch,
            ("-n", _) => Batch::Words(count()?),
            ("-L", _) => Batch::Lines(count()?),
            _ => return None,
        };
    }
    Some((batch, args))
}

fn echo(args: &[&str]) -> String {
    let is_option = |word: &&&str| {
        word.strip_prefix('-')
            .is_some_and(|flags| !flags.is_empty() && flags.chars().all(|c| "neE".contains(c)))
    };
    let (options, args) = args.split_at(args.iter().take_while(is_option).count());
    let (options, text) = (options.concat(), args.join(" "));
    let text = if options.rfind('e') > options.rfind('E') { unescape(&text) } else { text };
    if options.contains('n') { text } else { text + "\n" }
}

/// Repeats the format until all values are printed. Returns `None` for an unsupported format.
fn printf(args: &[&str]) -> Option<String> {
    let (format, mut values) = args.strip_prefix(&["--"]).unwrap_or(args).split_first()?;
    let mut text = String::new();
    loop {
        let (mut rest, left) = (*format, values.len());
        while let Some((before, after)) = rest.split_once('%') {
            let (flags, after) =
                after.split_at(after.find(|c: char| c != '-' && !c.is_ascii_digit())?);
            let (kind, after) = after.split_at_checked(1)?;
            let value = if kind == "%" { None } else { values.split_off_first() };
            text += &(unescape(before) + &field(flags, kind, value.unwrap_or(&""))?);
            rest = after;
        }
        text += &unescape(rest);
        if values.is_empty() || values.len() == left || text.len() > TEXT_MAX {
            return Some(text);
        }
    }
}

/// A value as `%-8s` or `%03d` prints it.
fn field(flags: &str, kind: &str, value: &str) -> Option<String> {
    let width = flags.trim_start_matches('-').parse().unwrap_or(0).min(WIDTH_MAX);
    let value = match kind {
        "%" => "%".into(),
        "s" => value.into(),
        "b" => unescape(value),
        "d" | "i" if value.is_empty() => "0".into(),
        "d" | "i" => value.parse::<i64>().ok()?.to_string(),
        _ => return None,
    };
    Some(match flags.chars().next() {
        Some('-') => format!("{value:<width$}"),
        Some('0') => format!("{value:0>width$}"),
        Some(_) | None => format!("{value:>width$}"),
    })
}

fn seq(args: &[&str]) -> Option<String> {
    let numbers: Vec<i32> = args.iter().map(|word| word.parse().ok()).collect::<Option<_>>()?;
    let (first, step, last) = match numbers[..] {
        [last] => (1, 1, last),
        [first, last] => (first, 1, last),
        [first, step, last] if step != 0 => (first, step, last),
        _ => return None,
    };
    let numbers = std::iter::successors(Some(first), |n| n.checked_add(step));
    let numbers = numbers.take_while(|n| if step > 0 { *n <= last } else { *n >= last });
    let lines: Vec<String> =
        numbers.take(COUNT_MAX as usize + 1).map(|n| format!("{n}\n")).collect();
    (lines.len() <= COUNT_MAX as usize).then(|| lines.concat())
}

/// A text with `\n`, `\r`, `\t` and `\\` replaced by what they stand for.
pub(super) fn unescape(text: &str) -> String {
    let (mut plain, mut chars) = (String::new(), text.chars().peekable());
    while let Some(ch) = chars.next() {
        plain.push(match chars.next_if(|next| ch == '\\' && "nrt\\".contains(*next)) {
            Some('n') => '\n',
            Some('r') => '\r',
            Some('t') => '\t',
            Some(_) | None => ch,
        });
    }
    plain
}
