//! Worksheets: the steps of a lesson for real servers.
//!
//! ```text
//! step moved-redirect
//! $ redis-cli -p 7000 SET foo bar
//! > MOVED 12182
//! ```
//!
//! | row | meaning |
//! | --- | --- |
//! | `step id` | begins a step; its text is this message of `locales/<language>/worksheets.ftl` |
//! | `en text` | begins a step with inline text; rows for other languages may follow |
//! | `$ command` | a line to type; a test runs each one against Slotscope and Redis |
//! | `> output` | part of the command's output |
//! | `@ redis-7.0 valkey-9.1 > output` | the same, on these servers only: see [`ServerVersion`] |
//! | `= output` | output that lasts to the end of the sheet, and that no new cluster has: it proves the step to `slotscope verify` |
//! | `& output` | output that lasts to the end and proves nothing: `verify` only reports its absence |
//! | `? condition` | hidden; `verify` finds the next step with it (`native/src/commands/sheets/conditions.rs`) |
//! | `with start` | includes `lessons/start.txt` |

use serde::{Deserialize, Serialize};

use crate::{
    Lang,
    i18n::{Catalog, LOCALES},
    lesson::model::{CommandLine, VerifyCondition, WorksheetStep},
    repairs,
};

static MESSAGES: Catalog = Catalog::new(&LOCALES, "worksheets");

/// A server for which a worksheet can state its own output.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ServerVersion {
    /// `redis-7.0`
    Redis7,
    /// `redis-8.8`
    Redis8,
    /// `valkey-9.1`
    Valkey9,
    /// `slotscope`: our server, without `--like`.
    Slotscope,
}

impl ServerVersion {
    /// Every server that the tests run worksheets on.
    pub const ALL: [Self; 4] = [Self::Redis7, Self::Redis8, Self::Valkey9, Self::Slotscope];

    const fn title(self) -> &'static str {
        match self {
            Self::Redis7 => "Redis 7.0",
            Self::Redis8 => "Redis 8.8",
            Self::Valkey9 => "Valkey 9.1",
            Self::Slotscope => "Slotscope",
        }
    }

    fn parse(name: &str) -> Result<Self, WorksheetError> {
        let has_name = |version: &Self| version.title().to_lowercase().replace(' ', "-") == name;
        Self::ALL
            .into_iter()
            .find(has_name)
            .ok_or_else(|| WorksheetError::UnknownVersion(name.into()))
    }
}

/// What a command prints on some servers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VersionOutput {
    /// The servers.
    pub versions: Vec<ServerVersion>,
    /// Text that the output must contain on them.
    pub text: String,
}

impl CommandLine {
    /// Text that the output must contain on this server; may be empty.
    #[must_use]
    pub fn output_on(&self, version: ServerVersion) -> &str {
        let own = self.version_outputs.iter().find(|output| output.versions.contains(&version));
        own.map_or(&self.expected_output, |output| &output.text)
    }

    /// The lines to show below the command, such as `OK` or `Redis 8.8, Valkey 9.1: OK`.
    #[must_use]
    pub fn shown_outputs(&self) -> Vec<String> {
        let common = (!self.expected_output.is_empty()).then(|| self.expected_output.clone());
        let labelled = self.version_outputs.iter().map(|output| {
            let titles: Vec<_> = output.versions.iter().map(|version| version.title()).collect();
            format!("{}: {}", titles.join(", "), output.text)
        });
        common.into_iter().chain(labelled).collect()
    }
}

/// Why a row of a worksheet cannot be parsed.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum WorksheetError {
    #[error(
        "expected: step id | en words | the same behind the id of another language | $ command | \
         > what it shows | = what only this step leaves behind | & what is well again | \
         @ servers > what it shows on them | ? how the step is known | with name"
    )]
    UnknownRow,
    #[error("locales/en/worksheets.ftl has no message `{0}`")]
    MissingMessage(String),
    #[error("words come before their command")]
    CommandWithoutStep,
    #[error("a command comes before what it shows")]
    OutputWithoutCommand,
    #[error("only `redis-cli -p PORT` with a command that changes nothing can be asked again")]
    NotReadOnly,
    #[error("`{0}` is not one of redis-7.0, redis-8.8, valkey-9.1 and slotscope")]
    UnknownVersion(String),
    #[error("this command already has an output for {0}")]
    RepeatedVersion(&'static str),
}

/// Parses a worksheet whose `with` rows are already expanded. Malformed rows are skipped: they are
/// reported when the lesson is loaded.
#[must_use]
pub fn steps(text: &str, lang: &str) -> Vec<WorksheetStep> {
    let mut steps = Vec::new();
    for (row, lang) in rows(text, lang) {
        let _skipped = parse_row(row, lang, &mut steps);
    }
    steps
}

/// Each row with the language to parse it in: `lang`, or English for inline text that lacks `lang`.
pub(crate) fn rows<'a>(text: &'a str, lang: &str) -> Vec<(&'a str, Lang)> {
    let lang = Lang::of_id(lang).unwrap_or_default();
    let row_lang = |row: &str| row.split_once(' ').and_then(|(key, _)| Lang::of_id(key));
    let lines: Vec<&str> = text.lines().collect();
    let mut rows = Vec::new();
    for group in lines.chunk_by(|a, b| row_lang(a).is_some() && row_lang(b).is_some()) {
        let is_untranslated = group.iter().all(|row| row_lang(row).is_some_and(|own| own != lang));
        let lang = if is_untranslated { Lang::FIRST } else { lang };
        rows.extend(group.iter().map(|row| (*row, lang)));
    }
    rows
}

/// A terminal has no links, so each `[repair:ID]` gets the command that prints the procedure.
fn resolve_repairs(text: &str, lang: Lang) -> String {
    let text = repairs::markers(text).fold(text.to_owned(), |text, id| {
        let marker = format!("[repair:{id}]");
        let reference =
            MESSAGES.format(lang, "repair-reference", &[("title", &marker), ("id", &id)]);
        text.replace(&marker, &reference)
    });
    repairs::resolve(&text, lang).text
}

/// Parses one row, and adds it to `steps`.
pub(crate) fn parse_row(
    row: &str,
    lang: Lang,
    steps: &mut Vec<WorksheetStep>,
) -> Result<(), WorksheetError> {
    let Some((key, rest)) = row.split_once(' ') else {
        return if row.is_empty() { Ok(()) } else { Err(WorksheetError::UnknownRow) };
    };
    let new_step =
        |text: &str| WorksheetStep { text: resolve_repairs(text, lang), commands: Vec::new() };
    match key {
        "step" => {
            let text = MESSAGES.try_format(lang, rest.trim(), &[]);
            steps.push(new_step(&text.ok_or_else(|| WorksheetError::MissingMessage(rest.into()))?));
        }
        _ if key == lang.id() => steps.push(new_step(rest)),
        _ if Lang::of_id(key).is_some() => {}
        // `slotscope verify` parses these rows itself.
        "?" => {}
        "$" => {
            let step = steps.last_mut().ok_or(WorksheetError::CommandWithoutStep)?;
            step.commands.push(CommandLine {
                command: rest.into(),
                expected_output: String::new(),
                version_outputs: Vec::new(),
                proves: VerifyCondition::Nothing,
            });
        }
        "@" => {
            let line = steps.last_mut().and_then(|step| step.commands.last_mut());
            add_version_output(rest, line.ok_or(WorksheetError::OutputWithoutCommand)?)?;
        }
        ">" | "=" | "&" => {
            let line = steps.last_mut().and_then(|step| step.commands.last_mut());
            let line = line.ok_or(WorksheetError::OutputWithoutCommand)?;
            line.expected_output = rest.into();
            line.proves = match key {
                "=" => VerifyCondition::StepDone,
                "&" => VerifyCondition::Health,
                _ => VerifyCondition::Nothing,
            };
            if line.proves != VerifyCondition::Nothing && parse_read_only(&line.command).is_none() {
                return Err(WorksheetError::NotReadOnly);
            }
        }
        _ => return Err(WorksheetError::UnknownRow),
    }
    Ok(())
}

/// Parses the text after `@`.
fn add_version_output(row: &str, line: &mut CommandLine) -> Result<(), WorksheetError> {
    let (names, text) = row.split_once(" > ").ok_or(WorksheetError::UnknownRow)?;
    let versions = names.split(' ').map(ServerVersion::parse).collect::<Result<Vec<_>, _>>()?;
    if let Some(version) = versions.iter().find(|version| !line.output_on(**version).is_empty()) {
        return Err(WorksheetError::RepeatedVersion(version.title()));
    }
    line.version_outputs.push(VersionOutput { versions, text: text.into() });
    Ok(())
}

/// A `redis-cli` line that changes nothing on the server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadOnlyCommand<'a> {
    /// The server's port.
    pub port: u16,
    /// Whether redirections are followed.
    pub follows_redirects: bool,
    /// The command and its arguments.
    pub args: Vec<&'a str>,
}

/// Commands that can be sent at any time.
const READ_ONLY_COMMANDS: [&str; 5] = ["DBSIZE", "EXISTS", "GET", "INFO", "ROLE"];
/// Allowed subcommands of CLUSTER. KEYSLOT is left out: its reply says nothing about a cluster's
/// state.
const READ_ONLY_CLUSTER_COMMANDS: [&str; 3] = ["INFO", "NODES", "SLOTS"];

/// Parses a line such as `redis-cli -p 7002 ROLE`. Returns `None` if the line needs a shell or may
/// change data.
#[must_use]
pub fn parse_read_only(line: &str) -> Option<ReadOnlyCommand<'_>> {
    let mut words = line.split(' ').skip_while(|arg| *arg != "redis-cli").skip(1).peekable();
    let follows = words.next_if_eq(&"-c").is_some();
    words.next_if_eq(&"-p")?;
    let port = words.next()?.parse().ok()?;
    // PowerShell needs quotes around a word with braces.
    let words: Vec<&str> = words.map(|arg| arg.trim_matches('"')).collect();
    let is_read_only = match words.as_slice() {
        ["CLUSTER", subcommand, ..] => READ_ONLY_CLUSTER_COMMANDS.contains(subcommand),
        ["CONFIG", subcommand, ..] => *subcommand == "GET",
        [name, ..] => READ_ONLY_COMMANDS.contains(name),
        [] => false,
    };
    let is_plain =
        line.starts_with("redis-cli ") && !line.contains(['|', ';', '$', '&', '>', '\'']);
    (is_read_only && is_plain).then_some(ReadOnlyCommand {
        port,
        follows_redirects: follows,
        args: words,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_plain_read_only_lines_can_be_repeated() {
        let role = ReadOnlyCommand { port: 7002, follows_redirects: false, args: vec!["ROLE"] };
        assert_eq!(parse_read_only("redis-cli -p 7002 ROLE"), Some(role));
        assert!(
            parse_read_only("redis-cli -c -p 7000 GET foo")
                .is_some_and(|command| command.follows_redirects)
        );
        for line in [
            "redis-cli -p 7002 SET foo bar",
            "redis-cli -p 7002 CLUSTER FAILOVER",
            "redis-cli -p 7002 CLUSTER RESET HARD",
            "redis-cli -p 7002 CONFIG SET save 1",
            "redis-cli -p $replica ROLE",
            "redis-cli -p 7002 ROLE; rm -r 7002",
            "redis-cli -p 7002",
            "kill redis-cli -p 7002 ROLE",
        ] {
            assert_eq!(parse_read_only(line), None, "{line}");
        }
    }

    #[test]
    fn output_can_depend_on_the_server() {
        let sheet = "en Ask.\n$ redis-cli X\n@ redis-7.0 slotscope > ERR\n@ redis-8.8 > 0\n";
        let mut steps = steps(sheet, "en");
        let line = &steps[0].commands[0];
        assert_eq!(ServerVersion::ALL.map(|it| line.output_on(it)), ["ERR", "0", "", "ERR"]);
        assert_eq!(line.shown_outputs(), ["Redis 7.0, Slotscope: ERR", "Redis 8.8: 0"]);
        for (row, error) in [
            ("@ redis-6 > 1", WorksheetError::UnknownVersion("redis-6".into())),
            ("@ redis-8.8 > 1", WorksheetError::RepeatedVersion("Redis 8.8")),
            ("@ valkey-9.1 1", WorksheetError::UnknownRow),
        ] {
            assert_eq!(parse_row(row, Lang::En, &mut steps), Err(error));
        }
    }

    #[test]
    fn untranslated_inline_text_falls_back_to_english() {
        let sheet =
            "en Ask it.\nzh 问一问。\n$ redis-cli ROLE\nen Stop it.\n$ redis-cli SHUTDOWN\n";
        let texts = |lang| steps(sheet, lang).into_iter().map(|step| step.text).collect::<Vec<_>>();
        assert_eq!(texts("zh"), ["问一问。", "Stop it."]);
        assert_eq!(texts("eo"), ["Ask it.", "Stop it."]);
    }

    #[test]
    fn a_step_row_takes_its_text_from_the_catalog() {
        let text = |lang| steps("step sentinel-stop\n", lang).remove(0).text;
        assert_eq!([text("en"), text("tlh")], ["Stop all servers and Sentinels."; 2]);
        assert_ne!(text("zh"), text("en"));
        let unknown = parse_row("step nothing", Lang::En, &mut Vec::new());
        assert_eq!(unknown, Err(WorksheetError::MissingMessage("nothing".into())));
    }

    #[test]
    fn a_sheet_is_read_in_one_language() {
        let sheet = "en Ask it.\nzh 问一问。\n$ redis-cli -p 7002 ROLE\n= slave\n";
        let [step] = steps(sheet, "zh").try_into().unwrap();
        assert_eq!(
            (step.text.as_str(), step.commands[0].proves),
            ("问一问。", VerifyCondition::StepDone)
        );
        assert!(parse_row("= slave", Lang::En, &mut Vec::new()).is_err());
        let mut steps = steps("en Shut it down.\n$ redis-cli -p 7002 SHUTDOWN\n", "en");
        assert!(parse_row("= slave", Lang::En, &mut steps).is_err());
    }
}
