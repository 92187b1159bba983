//! Command lines for the user to type, in the syntax of their shell.
//!
//! Sheets are written for a POSIX shell, and use only the few constructs that [`Shell::translate`] knows.

use std::path::Path;

use clap::ValueEnum;

use crate::platform;

/// A family of shells.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Shell {
    /// bash, zsh, fish, and Git Bash on Windows.
    Sh,
    /// Windows PowerShell and PowerShell 7.
    #[value(name = "powershell")]
    Pwsh,
    /// The Windows command prompt.
    Cmd,
}

impl Shell {
    /// The shell that started this program, or else the system's default.
    pub(crate) fn detect() -> Self {
        let from_name = |name: &str| match name {
            "sh" | "bash" | "zsh" | "fish" => Some(Self::Sh),
            "powershell" | "pwsh" => Some(Self::Pwsh),
            "cmd" => Some(Self::Cmd),
            _ => None,
        };
        let parent = platform::process::parent_name();
        parent
            .as_deref()
            .and_then(from_name)
            .or_else(|| from_name(platform::DEFAULT_SHELL))
            .unwrap_or(Self::Sh)
    }

    /// Quotes a path as one argument.
    pub(crate) fn quote(self, path: &Path) -> String {
        let text = path.display().to_string();
        let is_plain =
            |c: char| c.is_alphanumeric() || "/._-:".contains(c) || c == '\\' && self != Self::Sh;
        match self {
            _ if text.chars().all(is_plain) => text,
            Self::Sh => format!("'{}'", text.replace('\'', r"'\''")),
            Self::Pwsh => format!("'{}'", text.replace('\'', "''")),
            Self::Cmd => format!("\"{text}\""),
        }
    }

    /// The line that renames a file or folder.
    pub(crate) fn rename(self, from: &Path, to: &Path) -> String {
        let verb = if self == Self::Cmd { "move" } else { "mv" };
        format!("{verb} {} {}", self.quote(from), self.quote(to))
    }

    /// The line that copies a file.
    pub(crate) fn copy(self, from: &Path, to: &Path) -> String {
        let verb = if self == Self::Cmd { "copy" } else { "cp" };
        format!("{verb} {} {}", self.quote(from), self.quote(to))
    }

    /// The line that adds a folder to `PATH`.
    pub(crate) fn add_to_path(self, folder: &Path) -> String {
        match self {
            Self::Sh => format!("export PATH={}:\"$PATH\"", self.quote(folder)),
            Self::Pwsh => {
                let folder = folder.display().to_string().replace('\'', "''");
                format!("$env:PATH += [IO.Path]::PathSeparator + '{folder}'")
            }
            Self::Cmd => format!("set \"PATH=%PATH%;{}\"", folder.display()),
        }
    }

    /// A line of a sheet for this shell. A line may have one of these: `printf 'A\nB\n'` before `|` or `>`,
    /// `| grep WORD`, `$(command)`, an empty word `""`, or `mkdir`, `rmdir` or `rm` with their names.
    pub(crate) fn translate(self, line: &str) -> String {
        match self {
            Self::Sh => line.to_owned(),
            Self::Pwsh => for_powershell(line),
            Self::Cmd => for_cmd(line),
        }
    }
}

fn for_powershell(line: &str) -> String {
    if let Some((lines, target)) = split_printf(line) {
        // `>` would write UTF-16 in Windows PowerShell.
        return format!("'{}' {}", lines.join("', '"), target.replacen("> ", "| Set-Content ", 1));
    }
    match line.split_once(' ') {
        Some((verb @ ("mkdir" | "rmdir" | "rm"), names)) => {
            format!("{verb} {}", names.replace(' ', ", "))
        }
        // Windows PowerShell drops an empty argument, unless `--%` has turned its parser off.
        _ => line.replace(" | grep ", " | Select-String ").replacen(" \"\"", " --% \"\"", 1),
    }
}

fn for_cmd(line: &str) -> String {
    if let Some((lines, target)) = split_printf(line) {
        return format!("(echo {}) {target}", lines.join("& echo "));
    }
    if let Some((command, word)) = line.split_once(" | grep ") {
        return format!("{command} | find \"{word}\"");
    }
    match line.split_once(' ') {
        Some(("rm", names)) => format!("del {names}"),
        Some(("mkdir" | "rmdir", _)) => line.replace('/', "\\"),
        _ => with_for_loops(line),
    }
}

/// `for /f` is the only way in which cmd uses one command's output in another.
fn with_for_loops(line: &str) -> String {
    let mut parts = line.split("$(");
    let (mut loops, mut command) = (String::new(), parts.next().unwrap_or_default().to_owned());
    for (variable, part) in ('a'..).zip(parts) {
        let (inner, after) = part.split_once(')').unwrap_or((part, ""));
        loops += &format!("for /f %{variable} in ('{inner}') do @");
        command += &format!("%{variable}{after}");
    }
    loops + &command
}

/// Splits `printf 'A\nB\n' | rest` into the lines and `| rest`.
fn split_printf(line: &str) -> Option<(Vec<&str>, &str)> {
    let (text, target) = line.strip_prefix("printf '")?.split_once("' ")?;
    Some((text.split_terminator(r"\n").collect(), target))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_construct_has_its_form_in_each_shell() {
        for [sh, powershell, cmd] in [
            ["cli SET \"{a}\" 1"; 3],
            [r"printf 'A\nB c\n' | cli", "'A', 'B c' | cli", "(echo A& echo B c) | cli"],
            [r"printf 'a 2\n' > f", "'a 2' | Set-Content f", "(echo a 2) > f"],
            ["cli | grep up", "cli | Select-String up", "cli | find \"up\""],
            ["cli SET a \"\"", "cli SET a --% \"\"", "cli SET a \"\""],
            ["mkdir a/1 b", "mkdir a/1, b", r"mkdir a\1 b"],
            ["rm a b", "rm a, b", "del a b"],
            [
                "x $(id 1) y $(id 2) z",
                "x $(id 1) y $(id 2) z",
                "for /f %a in ('id 1') do @for /f %b in ('id 2') do @x %a y %b z",
            ],
        ] {
            let all = [Shell::Sh, Shell::Pwsh, Shell::Cmd].map(|shell| shell.translate(sh));
            assert_eq!(all, [sh, powershell, cmd]);
        }
    }

    #[test]
    fn a_path_stays_one_word() {
        let quoted =
            |path: &str| [Shell::Sh, Shell::Pwsh, Shell::Cmd].map(|it| it.quote(path.as_ref()));
        assert_eq!(quoted("实验/7000"), ["实验/7000"; 3]);
        assert_eq!(quoted("Li's lab"), [r"'Li'\''s lab'", "'Li''s lab'", "\"Li's lab\""]);
        assert_eq!(quoted(r"C:\lab"), [r"'C:\lab'", r"C:\lab", r"C:\lab"]);
    }
}
