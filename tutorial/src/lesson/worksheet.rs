//! A lab sheet for real servers: what to type and what to expect. `markdown/worksheet.rs` describes its rows.

use crate::{
    Lang,
    lesson::model::{CommandLine, VerifyCondition, WorksheetStep},
    repairs,
};

/// Reads a whole sheet in one language; rows that make no sense are left out, as tests have seen to
/// it that there are none.
#[must_use]
pub fn steps(text: &str, lang: &str) -> Vec<WorksheetStep> {
    let mut steps = Vec::new();
    for (row, lang) in rows(text, lang) {
        let _known = take(row, lang, &mut steps);
    }
    steps
}

/// Each row with the language in which it is to be read: `lang`, and English where a step has no words in it.
pub(crate) fn rows<'a>(text: &'a str, lang: &'a str) -> Vec<(&'a str, &'a str)> {
    let lang_of = |row: &str| row.split_once(' ').and_then(|(key, _)| Lang::of_id(key));
    let all: Vec<&str> = text.lines().collect();
    let mut rows = Vec::new();
    for together in all.chunk_by(|a, b| lang_of(a).is_some() && lang_of(b).is_some()) {
        let has_own = together.iter().any(|row| lang_of(row).map(Lang::id) == Some(lang));
        let lang = if has_own { lang } else { Lang::FIRST.id() };
        rows.extend(together.iter().map(|row| (*row, lang)));
    }
    rows
}

/// A sheet is typed in a terminal, so a marker becomes the command that prints its procedure.
fn with_repairs(words: &str, lang: &str) -> String {
    let (open, close) = if lang == "zh" { ("（", "）") } else { (" (", ")") };
    let named = repairs::markers(words).fold(words.to_owned(), |words, id| {
        let marker = format!("[repair:{id}]");
        words.replace(&marker, &format!("{marker}{open}slotscope repairs {id}{close}"))
    });
    repairs::resolve(&named, Lang::of_id(lang).unwrap_or_default()).text
}

/// Reads one row.
///
/// # Errors
/// What was expected in its place.
pub fn take(row: &str, lang: &str, steps: &mut Vec<WorksheetStep>) -> Result<(), &'static str> {
    const EXPECTED: &str = "expected: en words | the same behind the id of another language | $ command | > what it shows | \
                            = what only this step leaves behind | & what is well again | \
                            ? how the step is known | with name";
    let Some((key, rest)) = row.split_once(' ') else {
        return if row.is_empty() { Ok(()) } else { Err(EXPECTED) };
    };
    let rest = rest.to_owned();
    match key {
        _ if key == lang => {
            steps.push(WorksheetStep { words: with_repairs(&rest, lang), typed: Vec::new() });
        }
        _ if Lang::of_id(key).is_some() => {}
        // For `slotscope verify` alone, which reads them itself.
        "?" => {}
        "$" => {
            let step = steps.last_mut().ok_or("words come before their command")?;
            step.typed.push(CommandLine {
                command: rest,
                shows: String::new(),
                proves: VerifyCondition::Nothing,
            });
        }
        ">" | "=" | "&" => {
            let typed = steps.last_mut().and_then(|step| step.typed.last_mut());
            let typed = typed.ok_or("a command comes before what it shows")?;
            typed.shows = rest;
            typed.proves = match key {
                "=" => VerifyCondition::Deed,
                "&" => VerifyCondition::Health,
                _ => VerifyCondition::Nothing,
            };
            if typed.proves != VerifyCondition::Nothing && question(&typed.command).is_none() {
                return Err("only `redis-cli -p PORT` with a command that changes nothing can be \
                            asked again");
            }
        }
        _ => return Err(EXPECTED),
    }
    Ok(())
}

/// A line that asks a server and changes nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question<'a> {
    /// Whom.
    pub port: u16,
    /// Whether redirections are followed.
    pub follows: bool,
    /// The command.
    pub words: Vec<&'a str>,
}

/// Commands that can be sent at any time.
const ASKS: [&str; 5] = ["DBSIZE", "EXISTS", "GET", "INFO", "ROLE"];
/// What CLUSTER may be asked for. The slot of a key is no question to a cluster: each gives the same answer.
const CLUSTER_ASKS: [&str; 3] = ["INFO", "NODES", "SLOTS"];

/// Reads `redis-cli -p 7002 ROLE`; `None` for everything that needs a shell or changes something.
#[must_use]
pub fn question(line: &str) -> Option<Question<'_>> {
    let mut words = line.split(' ').skip_while(|word| *word != "redis-cli").skip(1).peekable();
    let follows = words.next_if_eq(&"-c").is_some();
    words.next_if_eq(&"-p")?;
    let port = words.next()?.parse().ok()?;
    // PowerShell needs quotes around a word with braces.
    let words: Vec<&str> = words.map(|word| word.trim_matches('"')).collect();
    let asks = match words.as_slice() {
        ["CLUSTER", what, ..] => CLUSTER_ASKS.contains(what),
        ["CONFIG", what, ..] => *what == "GET",
        [name, ..] => ASKS.contains(name),
        [] => false,
    };
    let is_plain =
        line.starts_with("redis-cli ") && !line.contains(['|', ';', '$', '&', '>', '\'']);
    (asks && is_plain).then_some(Question { port, follows, words })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_plain_questions_can_be_asked_again() {
        let role = Question { port: 7002, follows: false, words: vec!["ROLE"] };
        assert_eq!(question("redis-cli -p 7002 ROLE"), Some(role));
        assert!(question("redis-cli -c -p 7000 GET foo").is_some_and(|asked| asked.follows));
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
            assert_eq!(question(line), None, "{line}");
        }
    }

    #[test]
    fn a_step_that_is_not_translated_is_said_in_english() {
        let sheet =
            "en Ask it.\nzh 问一问。\n$ redis-cli ROLE\nen Stop it.\n$ redis-cli SHUTDOWN\n";
        let words =
            |lang| steps(sheet, lang).into_iter().map(|step| step.words).collect::<Vec<_>>();
        assert_eq!(words("zh"), ["问一问。", "Stop it."]);
        assert_eq!(words("eo"), ["Ask it.", "Stop it."]);
    }

    #[test]
    fn a_sheet_is_read_in_one_language() {
        let sheet = "en Ask it.\nzh 问一问。\n$ redis-cli -p 7002 ROLE\n= slave\n";
        let [step] = steps(sheet, "zh").try_into().unwrap();
        assert_eq!(
            (step.words.as_str(), step.typed[0].proves),
            ("问一问。", VerifyCondition::Deed)
        );
        assert!(take("= slave", "en", &mut Vec::new()).is_err());
        let mut steps = steps("en Shut it down.\n$ redis-cli -p 7002 SHUTDOWN\n", "en");
        assert!(take("= slave", "en", &mut steps).is_err());
    }
}
