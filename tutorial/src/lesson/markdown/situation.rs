//! Parses `situations/<name>.txt`, which has the rows of a world as in `plan.txt`.
//!
//! The text is the message `situation-<name>` of `locales/<language>/situations.ftl`, unless the file
//! has inline text in rows such as `en title: …`.
//!
//! `docs/writing-lessons.md` says what `open`, `ends`, `about`, `without`, `compare` and `beside` mean.

use std::{collections::BTreeSet, path::Path};

use slotscope_core::{
    config::{GUARDS, Version},
    explain::{Outcome, Reason, Why},
    sim::{HostIdx, Invariant, What, World},
    time::Instant,
};

use super::{Cause, LessonError, Wrong, inline, plan};
use crate::{
    Lang,
    action::micros,
    i18n::{Catalog, LOCALES},
    lesson::{
        player,
        situation::{About, Rule, Situation},
    },
    predicate::Predicate,
    text::{Span, Text, plain},
};

static MESSAGES: Catalog = Catalog::new(&LOCALES, "situations");

/// A situation in all its languages, with how it ends by itself.
#[derive(Debug)]
pub struct Written {
    /// Each language in which it is written, by its id; English first.
    pub langs: Vec<(String, Situation)>,
    /// A moment, and what holds then, if that was written down.
    pub ends: (Instant, Option<String>),
    /// What holds at that moment under the version beside it, if that was written down.
    pub beside: Option<String>,
}

/// Reads all situations in a folder, in the order of their names.
///
/// # Errors
/// The first file that cannot be read, with its line.
pub fn load_situations(folder: &Path) -> Result<Vec<Written>, LessonError> {
    super::sorted(folder)?
        .into_iter()
        .filter(|file| file.extension().is_some_and(|e| e == "txt"))
        .map(|file| {
            let text = super::text(&file)?;
            let id = file.file_stem().and_then(|name| name.to_str()).unwrap_or_default();
            read(id, &text).map_err(|wrong| wrong.within(&file))
        })
        .collect()
}

/// A language id, the name of a field such as `title`, and its text.
type TextField<'a> = (&'a str, &'a str, Text);

/// What a file says beside the rows of its world.
#[derive(Default)]
struct Rows<'a> {
    words: Vec<TextField<'a>>,
    ends: Option<(Instant, Option<String>)>,
    about: Option<(usize, &'a str)>,
    rule: Option<Rule>,
    other: Option<Version>,
    beside: Option<(usize, String)>,
    /// The rest. Other rows are blanked out, so that lines keep their numbers.
    world: String,
}

fn rows(text: &str) -> Result<Rows<'_>, Wrong> {
    let mut rows = Rows::default();
    for (line, row) in (1..).zip(text.lines()) {
        let wrong = |what: Cause| Wrong::at(line, what);
        let predicate = |what: &str| {
            Predicate::parse(what).map(|_| what.to_owned()).map_err(|why| wrong(why.into()))
        };
        let word = row.split_once(": ").and_then(|(key, value)| {
            let (lang, what) = key.split_once(' ')?;
            Lang::of_id(lang).map(|_| (lang, what, value.trim()))
        });
        if let Some((lang, what, value)) = word {
            rows.words.push((lang, what, inline::linked(value, lang).map_err(wrong)?));
        } else if let Some(rest) = row.strip_prefix("about ") {
            rows.about = Some((line, rest));
        } else if let Some(rest) = row.strip_prefix("without ") {
            rows.rule = Some(read_rule(rest).map_err(wrong)?);
        } else if let Some(rest) = row.strip_prefix("compare ") {
            let (own, other) = read_versions(rest).map_err(wrong)?;
            rows.world.extend(["config slotscope-like ", own.name()]);
            rows.other = Some(other);
        } else if let Some(rest) = row.strip_prefix("beside ") {
            rows.beside = Some((line, predicate(rest)?));
        } else if let Some(rest) = row.strip_prefix("ends ") {
            let (time, what) = rest.split_once(' ').map_or((rest, None), |(a, b)| (a, Some(b)));
            let us = micros(time).ok_or_else(|| wrong(Cause::InvalidEnds))?;
            let what = what.map(predicate).transpose()?;
            rows.ends = Some((Instant::from_micros(u64::from(us)), what));
        } else {
            rows.world.push_str(row);
        }
        rows.world.push('\n');
    }
    match (&rows.beside, rows.other) {
        (Some((line, _)), None) => Err(Wrong::at(*line, Cause::BesideWithoutCompare)),
        (_, Some(_)) if rows.about.is_some() || rows.rule.is_some() => {
            Err(Wrong::at(0, Cause::CompareConflict))
        }
        _ => Ok(rows),
    }
}

fn read(id: &str, text: &str) -> Result<Written, Wrong> {
    let Rows { words, ends, about, rule, other, beside, world } = rows(text)?;
    let is_inline = !words.is_empty();
    let words =
        if is_inline { words } else { catalog_text(id).map_err(|cause| Wrong::at(0, cause))? };
    let script = plan::parse(&world)?;
    let world = player::open(&script.scenes[0]).map_err(|what| Wrong::at(0, what))?;
    let about = about.map(|(line, row)| {
        find(&world, row).ok_or_else(|| {
            let said = noes(&world);
            Wrong::at(line, Cause::UnknownDecision { row: row.into(), known: said })
        })
    });
    let (at, about) = match about.transpose()? {
        Some((at, about)) => (at, Some(about)),
        None => (world.now(), None),
    };
    let say = |lang: &str, what: &str| {
        let found = words.iter().find(|(l, w, _)| (*l, *w) == (lang, what));
        found.map(|(.., text)| plain(text)).ok_or_else(|| {
            let cause = if is_inline {
                Cause::MissingText { lang: lang.into(), field: what.into() }
            } else {
                Cause::MissingMessage(message_id(id, what))
            };
            Wrong::at(0, cause)
        })
    };
    let versions = |lang: &str| {
        let spans = words.iter().filter(|(of, ..)| *of == lang).flat_map(|(.., text)| text);
        let lines = spans.filter_map(|span| match span {
            Span::Fact { lines, .. } => Some(lines.clone()),
            _ => None,
        });
        lines.flatten().collect()
    };
    let head = |lang: &str, what: &str| match &rule {
        Some(_) => Ok(say(lang, what).unwrap_or_default()),
        None => say(lang, what),
    };
    let ends = ends.ok_or_else(|| Wrong::at(0, Cause::MissingEnds))?;
    let of = |lang: &str| {
        let situation = Situation {
            id: id.to_owned(),
            title: head(lang, "title")?,
            story: say(lang, "story")?,
            watch: head(lang, "watch")?,
            question: say(lang, "question")?,
            versions: versions(lang),
            plan: world.plan().clone(),
            journal: world.journal().to_vec(),
            at,
            ends: ends.0,
            about,
            rule: rule.clone(),
            beside: other.map(|version| version.name().into()),
        };
        Ok::<_, Wrong>((lang.to_owned(), situation))
    };
    // A language that has begun a situation has to finish it.
    let is_written = |id: &&str| *id == Lang::FIRST.id() || words.iter().any(|(of, ..)| of == id);
    let langs = Lang::ALL.map(Lang::id).into_iter().filter(is_written).map(of);
    Ok(Written {
        langs: langs.collect::<Result<_, _>>()?,
        ends,
        beside: beside.map(|(_, what)| what),
    })
}

fn message_id(situation: &str, field: &str) -> String {
    format!("situation-{situation}.{field}")
}

/// The text of a situation in every language.
fn catalog_text(id: &str) -> Result<Vec<TextField<'static>>, Cause> {
    let mut fields = Vec::new();
    for lang in Lang::ALL {
        for field in ["title", "story", "watch", "question"] {
            if let Some(text) = MESSAGES.try_format(lang, &message_id(id, field), &[]) {
                fields.push((lang.id(), field, inline::linked(&text, lang.id())?));
            }
        }
    }
    Ok(fields)
}

/// The version on the left, and the one on the right.
fn read_versions(row: &str) -> Result<(Version, Version), Cause> {
    match row.split_whitespace().map(Version::named).collect::<Vec<_>>()[..] {
        [Some(own), Some(other)] if own != other => Ok((own, other)),
        _ => Err(Cause::InvalidVersions),
    }
}

/// A guard, and perhaps a promise.
fn read_rule(row: &str) -> Result<Rule, Cause> {
    let (guard, promise) = row.split_once(' ').map_or((row, None), |(a, b)| (a, Some(b)));
    let known = promise.is_none_or(|id| Invariant::ALL.iter().any(|promise| promise.id() == id));
    if !GUARDS.contains(&guard) || !known {
        return Err(Cause::InvalidGuard);
    }
    Ok(Rule { guard: guard.into(), promise: promise.map(Into::into) })
}

/// The decision of this id at this port, with its moment.
fn find(world: &World, row: &str) -> Option<(Instant, About)> {
    let mut words = row.split_whitespace();
    let id = words.next()?;
    let mut host = || {
        let port = words.next()?.parse::<u16>().ok()?;
        (0..).zip(world.hosts()).find(|(_, one)| one.port == port).map(|(n, _)| HostIdx(n))
    };
    let (who, of) = (host()?, host());
    let decided = world.records(0).iter().rev().find(|record| {
        let is_meant = |reason: &Reason| reason.card().id == id;
        record.host == Some(who) && matches!(&record.what, What::Decided(one) if is_meant(one))
    });
    if let Some(record) = decided {
        return Some((record.at, About::Decided(record.seq)));
    }
    let view = world.snapshot(who)?;
    let mut peers = view.peers.iter().map(|peer| peer.id);
    let third = of.and_then(|of| peers.find(|peer| world.host_of(*peer) == Some(of)));
    let questions = third.map(Why::NotFailed).into_iter().chain([Why::NotElected, Why::Serving]);
    let is_meant = |why: &Why| world.why(who, *why).is_some_and(|answer| answer.card().id == id);
    Some((world.now(), About::Asked(who, questions.into_iter().find(is_meant)?)))
}

/// What was refused to whom up to now, for who writes a situation.
fn noes(world: &World) -> BTreeSet<String> {
    let all = world.records(0).iter().filter_map(|record| match &record.what {
        What::Decided(reason) => {
            Some((world.hosts()[usize::from(record.host?.0)].port, reason.card()))
        }
        _ => None,
    });
    let noes = all.filter(|(_, card)| card.guards.iter().any(|one| one.outcome == Outcome::Failed));
    noes.map(|(port, card)| format!("{} {port}", card.id)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn with(rows: &str) -> Result<Written, LessonError> {
        let words = "en title: a\nen story: b\nen watch: c\nen question: d\n";
        let text = format!("{words}{rows}\nseed 1\ncluster 3 0\nopen 1s\nends 2s\n");
        read("test", &text).map_err(|wrong| wrong.within(Path::new("test.txt")))
    }

    #[test]
    fn of_two_versions_the_first_is_that_of_the_plan() {
        let written = with("compare redis-8 valkey-9\nbeside L: lost == 0").unwrap();
        let one = &written.langs[0].1;
        assert!(one.plan.config.contains(&("slotscope-like".into(), "redis-8".into())));
        assert_eq!(one.beside.as_deref(), Some("valkey-9"));
        assert_eq!(written.beside.as_deref(), Some("L: lost == 0"));
    }

    #[test]
    fn a_situation_without_text_names_the_missing_message() {
        let error = read("90-new", "cluster 3 0\nends 2s\n").unwrap_err().cause.to_string();
        assert_eq!(error, "locales/en/situations.ftl has no message `situation-90-new.title`");
    }

    #[test]
    fn what_cannot_be_compared_is_refused_with_its_cause() {
        for (rows, cause) in [
            ("compare redis-8", "two different ones of"),
            ("compare redis-8 redis-8", "two different ones of"),
            ("compare redis-8 valkey-7", "valkey-9"),
            ("beside L: lost == 0", "needs a row `compare`"),
            ("compare redis-8 valkey-9\nwithout no-quorum", "neither"),
        ] {
            let said = with(rows).unwrap_err().to_string();
            assert!(said.contains(cause), "{said}");
        }
    }
}
