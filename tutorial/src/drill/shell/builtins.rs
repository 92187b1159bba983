//! What makes text, and what runs commands for each line of it: `echo`, `printf`, `seq`, `yes`, `read`, `xargs`.

use super::{CommandError, Line, Pipes, Printed, TEXT_MAX, syntax::COUNT_MAX};

pub(super) const NAMES: [&str; 7] = ["echo", "printf", "seq", "yes", "false", "read", "xargs"];

/// `printf` pads no field to more characters.
const WIDTH_MAX: usize = 200;

/// How `xargs` divides its input among commands.
#[derive(Clone, Copy)]
enum Batch<'a> {
    /// So many words for each: `-n`.
    Words(usize),
    /// So many lines for each: `-L`.
    Lines(usize),
    /// One line for each, in the place of this mark: `-I`.
    Replace(&'a str),
}

impl Line<'_> {
    pub(super) fn builtin(&mut self, name: &str, words: &[&str], pipes: Pipes<'_>) -> Printed {
        let usage = |form: &str| CommandError::UnsupportedForm(form.into());
        match name {
            "echo" => Ok(echo(words)),
            "printf" => printf(words).ok_or_else(|| usage("printf '%s %d %05d %b\\n' VALUE …")),
            "seq" => {
                seq(words).ok_or_else(|| usage(&format!("seq [FIRST [STEP]] LAST (≤ {COUNT_MAX})")))
            }
            "yes" => Ok(format!("{}\n", words.first().unwrap_or(&"y")).repeat(8)),
            "xargs" => {
                let form = "xargs [-n N | -L N | -I {}] COMMAND";
                let (batch, command) = xargs_options(words).ok_or_else(|| usage(form))?;
                self.xargs(batch, command, pipes)
            }
            _ => {
                self.is_good = name == "read" && self.read(words);
                Ok(String::new())
            }
        }
    }

    /// `read a b`: a word for each variable, and the rest of the line for the last. Whether there was a line.
    fn read(&mut self, words: &[&str]) -> bool {
        let Some(line) = self.unread.pop_front() else { return false };
        let names: Vec<&str> = words.iter().copied().filter(|word| *word != "-r").collect();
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

    fn xargs(&mut self, batch: Batch<'_>, command: &[&str], pipes: Pipes<'_>) -> Printed {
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
        for some in items.chunks(size) {
            let words: Vec<String> = if let Batch::Replace(mark) = batch {
                command.iter().map(|word| word.replace(mark, some[0])).collect()
            } else {
                let added = some.iter().flat_map(|item| item.split_whitespace());
                command.iter().copied().chain(added).map(Into::into).collect()
            };
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            match self.command(&words, Pipes { input: None, ..pipes }) {
                Ok(text) if all.len() < TEXT_MAX => all += &text,
                Ok(_) => {}
                // What the commands before have printed is not lost with the one that fails.
                Err(complaint) if pipes.is_terminal => {
                    return Err(CommandError::AfterOutput(all, Box::new(complaint)));
                }
                Err(complaint) => return Err(complaint),
            }
        }
        Ok(all)
    }
}

/// The options of `xargs`, and its command.
fn xargs_options<'a, 'b>(mut words: &'b [&'a str]) -> Option<(Batch<'a>, &'b [&'a str])> {
    let mut batch = Batch::Words(usize::MAX);
    while let [option, rest @ ..] = words
        && option.starts_with('-')
    {
        words = rest;
        if ["-r", "--no-run-if-empty"].contains(option) {
            continue;
        }
        let (letter, mut value) = option.split_at_checked(2)?;
        if value.is_empty() {
            (value, words) = words.split_first().map(|(value, rest)| (*value, rest))?;
        }
        let count = || value.parse().ok().filter(|count| *count > 0);
        batch = match (letter, batch) {
            ("-I", _) if !value.is_empty() => Batch::Replace(value),
            // One after the other is as good as in parallel.
            ("-P", _) | ("-n" | "-L", Batch::Replace(_)) => batch,
            ("-n", _) => Batch::Words(count()?),
            ("-L", _) => Batch::Lines(count()?),
            _ => return None,
        };
    }
    Some((batch, words))
}

fn echo(words: &[&str]) -> String {
    let is_option = |word: &&&str| {
        word.strip_prefix('-')
            .is_some_and(|it| !it.is_empty() && it.chars().all(|c| "neE".contains(c)))
    };
    let (options, words) = words.split_at(words.iter().take_while(is_option).count());
    let (options, text) = (options.concat(), words.join(" "));
    let text = if options.rfind('e') > options.rfind('E') { unescaped(&text) } else { text };
    if options.contains('n') { text } else { text + "\n" }
}

/// `None` for a format that is not known here. It is used again until all values are printed.
fn printf(words: &[&str]) -> Option<String> {
    let (format, mut values) = words.strip_prefix(&["--"]).unwrap_or(words).split_first()?;
    let mut text = String::new();
    loop {
        let (mut rest, left) = (*format, values.len());
        while let Some((before, after)) = rest.split_once('%') {
            let (flags, after) =
                after.split_at(after.find(|c: char| c != '-' && !c.is_ascii_digit())?);
            let (kind, after) = after.split_at_checked(1)?;
            let value = if kind == "%" { None } else { values.split_off_first() };
            text += &(unescaped(before) + &field(flags, kind, value.unwrap_or(&""))?);
            rest = after;
        }
        text += &unescaped(rest);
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
        "b" => unescaped(value),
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

fn seq(words: &[&str]) -> Option<String> {
    let numbers: Vec<i32> = words.iter().map(|word| word.parse().ok()).collect::<Option<_>>()?;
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
pub(super) fn unescaped(text: &str) -> String {
    let (mut plain, mut signs) = (String::new(), text.chars().peekable());
    while let Some(sign) = signs.next() {
        plain.push(match signs.next_if(|next| sign == '\\' && "nrt\\".contains(*next)) {
            Some('n') => '\n',
            Some('r') => '\r',
            Some('t') => '\t',
            Some(_) | None => sign,
        });
    }
    plain
}
